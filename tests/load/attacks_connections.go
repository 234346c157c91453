package main

import (
	"bytes"
	"context"
	"encoding/binary"
	"io"
	"strings"
	"time"
)

// Attacks by live connections: by their number, and by what they send or do not read.

func (a *attacker) watchers(ctx context.Context) {
	crew(ctx, 1200, func(int) error {
		l, err := a.watch(ctx, "connections")
		if err != nil {
			return err
		}
		defer l.leave()
		_ = l.SetReadDeadline(time.Time{}) // until it is let go
		_, err = io.Copy(io.Discard, l.NetConn())
		return err
	})
}

// watch joins the class.
func (a *attacker) watch(ctx context.Context, as string) (*live, error) {
	l, err := a.connect(ctx, &a.class, a.class.ViewKey, 0)
	return l, a.tried(ctx, as, err)
}

// piece returns a frame of WebSocket by its first byte, masked with zeros.
func piece(first byte, text string) []byte {
	b := []byte{first, 0x80 | byte(len(text))}
	if len(text) > 125 {
		b = binary.BigEndian.AppendUint16([]byte{first, 0x80 | 126}, uint16(len(text)))
	}
	return append(append(b, 0, 0, 0, 0), text...)
}

// The first bytes of frames.
const (
	wholeText = 0x81
	textBegin = 0x01
	goesOn    = 0x00
	ping      = 0x89
)

func (a *attacker) junkFrames(ctx context.Context) {
	junk := `{"do":"act","id":1,"junk":[` + strings.Repeat(`{"a":[1]},`, 5600) + `0]}`
	a.shout(ctx, "frames", 1, nil, piece(wholeText, junk))
}

func (a *attacker) fragments(ctx context.Context) {
	const times = 1000
	some := append(bytes.Repeat(piece(goesOn, ""), 9), piece(ping, "")...)
	a.shout(ctx, "pieces", 10*times, piece(textBegin, ""), bytes.Repeat(some, times))
}

// shout has ten viewers of the class say something, which counts as so many, again and
// again, and read no answers.
func (a *attacker) shout(ctx context.Context, what string, times int, first, more []byte) {
	crew(ctx, 10, func(int) error {
		l, err := a.watch(ctx, "viewers")
		if err != nil {
			return err
		}
		defer l.leave()
		_ = l.SetReadDeadline(time.Time{})                      // it reads for as long as it writes
		go func() { _, _ = io.Copy(io.Discard, l.NetConn()) }() // until the connection ends
		for _, err = l.NetConn().Write(first); err == nil; a.count(what, times) {
			_, err = l.NetConn().Write(more)
		}
		return err
	})
}

func (a *attacker) names(ctx context.Context) {
	crew(ctx, 190, func(int) error {
		_, l, err := a.playground(ctx, nil)
		if a.tried(ctx, "sessions", err) != nil {
			return err
		}
		defer l.leave()
		n := 0
		return a.again(ctx, "names", func() error {
			n++
			return l.ask(map[string]any{"do": "name", "branch": 1, "name": strings.Repeat(string(rune('一'+n%5000)), 60)})
		})
	})
}

func (a *attacker) catchUps(ctx context.Context) {
	s := a.grown(ctx, 150_000)
	crew(ctx, 100, func(int) error {
		l, err := a.connect(ctx, s, s.Key, 0)
		if err == nil {
			// At one visitor's pace, none of a hundred may end in time.
			a.count("readings begun", 1)
			err = l.ask(map[string]any{"do": "name", "branch": 1, "name": "read"}) // the answer comes behind all events
			l.leave()
		}
		return a.tried(ctx, "readings", err)
	})
}

func (a *attacker) deafViewers(ctx context.Context) {
	s := a.grown(ctx, 150_000)
	crew(ctx, 1000, func(int) error {
		l, err := a.connect(ctx, s, s.ViewKey, 0)
		if a.tried(ctx, "connections", err) != nil {
			return err
		}
		defer l.leave()
		return hold(ctx, l.NetConn(), string(piece(ping, "")))
	})
}

func (a *attacker) churn(ctx context.Context) {
	crew(ctx, 64, func(int) error {
		l, err := a.dial(ctx, "/api/sessions/NOSUCHSESSION/live")
		if a.tried(ctx, "connections", err) != nil {
			return err
		}
		freePortAtOnce(l.NetConn())
		l.leave()
		return nil
	})
}
