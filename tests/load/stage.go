package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"sync"
	"time"
)

// stage is a session in which one acts and others watch.
type stage struct {
	*liveSession
	actor  *live
	length int
	done   chan frame // answers to the actor
	failed chan error // the first reason why the stage is of no more use

	mu  sync.Mutex
	due []time.Time // when each action was
}

func newStage(ctx context.Context, v *visitor) (*stage, error) {
	s, err := v.start(ctx, running(nil))
	return &stage{liveSession: s, done: make(chan frame, 1), failed: make(chan error, 1)}, err
}

// join connects one who acts or watches, and notes from then on when events arrive.
func (s *stage) join(ctx context.Context, v *visitor, acts bool, arrived *figures) error {
	key := s.ViewKey
	if acts {
		key = s.Key
	}
	l, err := v.connect(ctx, s.liveSession, key, 0)
	if err != nil {
		return err
	}
	if acts {
		s.actor, s.length = l, l.length
	}
	_ = l.SetReadDeadline(time.Time{}) // it reads until the end
	go func() {
		select {
		case s.failed <- s.read(l, arrived):
		default:
		}
	}()
	return nil
}

// read reads until it cannot, and returns why.
func (s *stage) read(l *live, arrived *figures) error {
	for seen := 0; ; {
		text, err := l.next()
		switch {
		case err != nil:
			return err
		case bytes.HasPrefix(text, []byte(`{"is":"events"`)):
			for last := lastAction(text); seen < last; seen++ { // one who is slow gets several at once
				s.mu.Lock()
				due := s.due[seen]
				s.mu.Unlock()
				arrived.note(due, "", nil)
			}
		case bytes.HasPrefix(text, []byte(`{"is":"done"`)), bytes.HasPrefix(text, []byte(`{"is":"rejected"`)):
			var f frame
			if err := json.Unmarshal(text, &f); err != nil {
				return err
			}
			s.done <- f
		}
	}
}

// lastAction returns the number of the action that a frame's last event belongs
// to. Only events have the key "a".
func lastAction(frame []byte) int {
	_, after, found := bytes.Cut(frame[max(0, bytes.LastIndex(frame, []byte(`"a":`))):], []byte(`"a":`))
	if !found {
		return 0
	}
	end := bytes.IndexAny(after, ",}")
	n, _ := strconv.Atoi(string(after[:max(0, end)])) // 0 if there is none
	return n
}

// act has the actor act at a moment, and again every so often until the end. An action
// is answered before the next one is sent, which may then be late.
func (s *stage) act(due, end time.Time, every time.Duration) error {
	for ; due.Before(end); due = due.Add(every) {
		time.Sleep(time.Until(due))
		s.mu.Lock()
		s.due = append(s.due, due)
		s.mu.Unlock()
		if err := s.actor.WriteJSON(map[string]any{"do": "act", "id": 1, "branch": 1, "at": s.length, "action": timed(3)}); err != nil {
			return err
		}
		select {
		case f := <-s.done:
			if f.Is != "done" {
				return fmt.Errorf("not done: %w", f.rejection)
			}
			s.length = f.Length
		case err := <-s.failed:
			return err
		}
	}
	return nil
}
