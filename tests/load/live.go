package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/gorilla/websocket"

	"raftplay/server/api"
)

// live is a connection to a session, as web/PROTOCOL.md describes it. It belongs to
// one goroutine.
type live struct {
	*websocket.Conn
	branch int // that was acted on last
	length int // its events
	read   bytes.Buffer
	asked  int
	forget func() bool
}

// frame is what is read of any of the server's frames.
type frame struct {
	Is string `json:"is"`
	rejection
	Length int               `json:"length"`
	From   int               `json:"from"`
	Events []json.RawMessage `json:"events"`
}

// answer is what is read of a welcome, and of what answers a request: in other frames a branch is more than its number.
type answer struct {
	frame
	Branch   int `json:"branch"`
	Branches []struct {
		Length int `json:"length"`
	} `json:"branches"`
}

// rejection is what the server says when it does not do something.
type rejection struct {
	Code string `json:"code"`
	Why  string `json:"why"`
}

func (r rejection) Error() string { return r.Why }

// lost reports whether an error means that a connection is of no more use. After a
// mere rejection it is as good as before; a goodbye has no code.
func lost(err error) bool {
	var no rejection
	return err != nil && (!errors.As(err, &no) || no.Code == "")
}

// connect opens a connection, as somebody who has so many events of the first branch
// already. It ends with ctx.
func (v *visitor) connect(ctx context.Context, s *liveSession, key string, have int) (*live, error) {
	for {
		l, err := v.dial(ctx, s.path("/live"))
		if err != nil {
			return nil, err
		}
		if err = l.hello(key, have); err == nil {
			return l, nil
		}
		_, _, ending := l.NextReader()
		l.leave()
		if !websocket.IsCloseError(ending, api.CloseRestart) { // else it is there again at once
			return nil, err
		}
	}
}

// dial opens a connection and says nothing yet.
func (v *visitor) dial(ctx context.Context, path string) (*live, error) {
	dialer := websocket.Dialer{NetDialContext: v.through, ReadBufferSize: 1024, WriteBufferSize: 512, HandshakeTimeout: patience}
	conn, answer, err := dialer.DialContext(ctx, "ws://"+v.base.Host+path, v.headers(""))
	if err != nil {
		if answer != nil && answer.StatusCode != http.StatusSwitchingProtocols {
			err = fmt.Errorf("%s: %w", answer.Status, err)
		}
		return nil, err
	}
	return &live{Conn: conn, forget: context.AfterFunc(ctx, func() { conn.Close() })}, nil
}

// hello says who connects, and waits to be welcome.
func (l *live) hello(key string, have int) error {
	if err := l.WriteJSON(map[string]any{"do": "hello", "v": 1, "key": key, "have": map[string]int{"1": have}}); err != nil {
		return err
	}
	welcome, err := l.until("welcome")
	if err == nil && len(welcome.Branches) > 0 {
		l.branch, l.length = 1, welcome.Branches[0].Length
	}
	return err
}

// leave closes the connection.
func (l *live) leave() {
	l.forget()
	l.Close()
}

// next reads one message, which is good until the next one.
func (l *live) next() ([]byte, error) {
	_, message, err := l.NextReader()
	if err != nil {
		return nil, err
	}
	l.read.Reset()
	_, err = l.read.ReadFrom(message)
	return l.read.Bytes(), err
}

// passing are the beginnings of frames that bring what somebody only looks at.
var passing = [][]byte{[]byte(`{"is":"events"`), []byte(`{"is":"branch"`), []byte(`{"is":"viewers"`)}

// until reads up to a frame of a kind. The error says why none will come.
func (l *live) until(kind string) (a answer, err error) {
	_ = l.SetReadDeadline(time.Now().Add(patience)) // reading will tell
	for {
		text, err := l.next()
		if err != nil {
			return a, err
		}
		if slices.ContainsFunc(passing, func(kind []byte) bool { return bytes.HasPrefix(text, kind) }) {
			continue
		}
		a = answer{}
		if err := json.Unmarshal(text, &a); err != nil {
			return a, err
		}
		switch a.Is {
		case kind:
			return a, nil
		case "rejected", "goodbye":
			return a, a.rejection
		}
	}
}

// ask has the session do something, and waits until it is done.
func (l *live) ask(request map[string]any) error {
	l.asked++
	request["id"] = l.asked
	if err := l.WriteJSON(request); err != nil {
		return err
	}
	done, err := l.until("done")
	if err == nil {
		l.branch, l.length = done.Branch, done.Length
	}
	return err
}

// act applies an action at the end of the branch that was acted on last.
func (l *live) act(action map[string]any) error {
	return l.ask(map[string]any{"do": "act", "branch": l.branch, "at": l.length, "action": action})
}

// timed is the action that lets so many things happen that are due.
func timed(count int) map[string]any {
	return map[string]any{"do": "run", "policy": "timed", "count": count}
}
