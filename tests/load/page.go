package main

import (
	"context"
	"encoding/json"
	"fmt"
	"hash/maphash"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"
)

// account is what pages have gone through together.
type account struct {
	answers    *figures // to what was asked for, from the moment at which it was due
	reconnects *figures // from the loss of a connection to the welcome of the next
	done       atomic.Int64

	mu       sync.Mutex
	wrong    []string       // what must not be
	goodbyes map[string]int // what servers have said when they ended connections, and how often
}

func newAccount() *account {
	return &account{answers: newFigures(), reconnects: newFigures(), goodbyes: map[string]int{}}
}

func (a *account) goodbye(why string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.goodbyes[why]++
}

func (a *account) complain(format string, args ...any) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.wrong = append(a.wrong, fmt.Sprintf(format, args...))
}

// page shows a session, as the page of the playground does: it connects again whenever its connection is lost, and says
// what it has.
type page struct {
	*visitor
	*account
	session *liveSession
	key     string
	live    *live
	events  []uint64     // sums of all that it was shown, as they came
	told    int          // events that an answer has spoken of
	shown   atomic.Int64 // len(events), for others
}

// sums has equal events be known by equal sums.
var sums = maphash.MakeSeed()

// How long a page waits before it connects again, at first and at most.
const (
	firstWait   = 250 * time.Millisecond
	longestWait = 8 * time.Second
)

// come connects until the page is welcome.
func (p *page) come(ctx context.Context) error {
	lost, again := time.Now(), p.live != nil
	for wait := firstWait; ; wait = min(2*wait, longestWait) {
		if again {
			p.live.leave()
			sleep(ctx, time.Duration((0.75+rand.Float64()/2)*float64(wait)))
		}
		l, err := p.connect(ctx, p.session, p.key, len(p.events))
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			if !again {
				return err
			}
			continue
		}
		_ = l.SetReadDeadline(time.Time{}) // it reads until the end
		p.live = l
		if again {
			p.reconnects.note(lost, "", nil)
		}
		if l.length < max(p.told, len(p.events)) {
			p.complain("a session has %d events: %d were answered for, %d were shown", l.length, p.told, len(p.events))
		}
		return nil
	}
}

// read takes in frames up to an answer, or to the loss of the connection.
func (p *page) read() (f frame, err error) {
	for {
		text, err := p.live.next()
		if err != nil {
			return f, err
		}
		f = frame{}
		if err := json.Unmarshal(text, &f); err != nil {
			return f, err
		}
		switch f.Is {
		case "events":
			if f.From != len(p.events) {
				p.complain("events after %d came to a page that had %d", f.From, len(p.events))
			}
			for _, e := range f.Events {
				p.events = append(p.events, maphash.Bytes(sums, e))
			}
			p.shown.Store(int64(len(p.events)))
		case "goodbye":
			p.goodbye(f.Why)
		case "done", "rejected":
			return f, nil
		}
	}
}

// watch shows the session until ctx ends.
func (p *page) watch(ctx context.Context) {
	for err := error(nil); err == nil; err = p.come(ctx) {
		_, _ = p.read() // until it is lost
	}
}

// act has the page's session go on every so often until the time is over.
func (p *page) act(ctx context.Context, over <-chan struct{}, every time.Duration) {
	for due := time.Now(); ; due = due.Add(every) {
		sleep(ctx, time.Until(due))
		select {
		case <-over:
			return
		case <-ctx.Done():
			return
		default:
		}
		var f frame
		err := p.live.WriteJSON(map[string]any{"do": "act", "id": 1, "branch": 1, "at": len(p.events), "action": timed(3)})
		if err == nil {
			f, err = p.read()
		}
		switch {
		case err != nil:
			if p.come(ctx) != nil {
				return
			}
		case f.Is == "done":
			p.told = f.Length
			p.done.Add(1)
			p.answers.note(due, "", nil)
		case f.Code != "stale": // what was done when no answer came is known by then
			p.answers.note(due, "to act", f.rejection)
		}
	}
}
