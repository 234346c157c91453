package session

import (
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/storage"
)

// changeVersion is the version of what is kept of a change. Version 1 had Hash in
// the place of Digest.
const changeVersion = 2

// mostMoves is more than any policy's run that is kept has moves.
const mostMoves = 1 << 17

// change is what one request did to a session, as it is kept: an action, so many
// steps of a script, or a name. It tells what came of it, so that a server which
// makes it again notices if that is something else. What was played again under other
// rules is kept as the run that it became. Or it is what a session
// was found to be when it was taken up again, if that was something else.
type change struct {
	Version int           `json:"v"`
	Engine  string        `json:"engine,omitempty"` // that made it, if it is not the one that the session began with
	Branch  int           `json:"branch"`           // asked for
	Fork    *int          `json:"fork,omitempty"`   // on a new branch, from this event of the one asked for
	Action  *sim.Action   `json:"action,omitempty"` // if it was cut, with the count of its moves
	Steps   int           `json:"steps,omitempty"`  // tried; the last one may have failed in its middle
	Name    string        `json:"name,omitempty"`
	Run     *link.Run     `json:"run,omitempty"`     // on a new branch beside the one asked for, with rules of its own and this name
	Stopped string        `json:"stopped,omitempty"` // of Run: which action of the other branch was not possible, and why
	Length  int           `json:"length"`            // of the branch after it
	Digest  *trace.Digest `json:"digest,omitempty"`  // of what happened in the events that it brought
	Hash    string        `json:"hash,omitempty"`    // of their JSON, in version 1
	Found   []foundBranch `json:"found,omitempty"`   // all branches as they were found; ids of later changes mean these
}

// foundBranch is a branch as it was found when the session was taken up again.
type foundBranch struct {
	Was    int `json:"was"` // its id, or that of the one it goes on from, in the changes before
	Length int `json:"length"`
}

func readChange(text []byte) (c change, err error) {
	if err := json.Unmarshal(text, &c); err != nil {
		return c, err
	}
	if c.Version < 1 || c.Version > changeVersion {
		return c, fmt.Errorf("it has version %d, and this program knows those up to %d", c.Version, changeVersion)
	}
	return c, nil
}

// holder returns the branch that event at of a branch belongs to: it, or one that it
// shares the event, and its rules, with.
func (s *Session) holder(b *branch, at int) *branch {
	for at < b.from && !s.playedAgain(b) {
		b = s.branches[b.parent-1]
	}
	return b
}

// addBranch makes a branch part of the session, if it is a new one.
func (s *Session) addBranch(b *branch) {
	if b.id > len(s.branches) {
		s.branches = append(s.branches, b)
	}
}

// record notes what came of a change, and returns how many events it brought.
func (c *change) record(w *Work, b *branch) int {
	before := b.length()
	b.record(w)
	c.Length, c.Digest = b.length(), nil
	if c.Length > before {
		d := b.run.Journal().Digest(before, c.Length, w.Pause)
		c.Digest = &d
	}
	return c.Length - before
}

// keep takes up what a change did to a branch. Once it is kept, it is shown. It brought so many events. If it
// cannot be kept, the session leaves memory, so that it can be found again as it
// was. ErrConflict: others were first, and it is to be taken up anew.
func (s *Session) keep(b *branch, c change, events int) error {
	c.Version, c.Engine = changeVersion, s.engineNow()
	began := time.Now()
	err := s.append(s.found) // before what is done to the branches that were found
	if err == nil {
		s.found = nil
		err = s.append(api.Encode(c))
	}
	if errors.Is(err, storage.ErrConflict) {
		return err
	}
	if err != nil {
		s.hub.Log.Error("a change was not kept", "session", s.ID[:6], "error", err)
		s.ending = &api.Ending{Code: api.CloseRestart, Why: "the session goes on as it was: the last change could not be kept"}
		switch {
		case errors.Is(err, storage.ErrNone):
			s.ending = &api.Ending{Code: api.CloseEnded, Why: "the session has ended: it is no longer kept"}
			return api.Errorf(api.NotFound, "it was not done: the session is no longer kept")
		case errors.Is(err, storage.ErrUnsure):
			return api.Errorf(api.Broken, "nobody knows whether it was done, because the store does not answer: look when the session is back")
		case errors.Is(err, storage.ErrFull):
			return api.Errorf(api.Limit, "it was not done: the server is full, and this session is all that it keeps. Share its run, and go on from that link")
		}
		return api.Errorf(api.Broken, "it was not done, because it could not be kept: %v", err)
	}
	s.hub.Metrics.Append.Observe(time.Since(began).Seconds())
	s.hub.Metrics.Events.Add(float64(events))
	s.changed(b, events > 0)
	return nil
}

// append keeps one more entry, if there is one.
func (s *Session) append(entry []byte) error {
	if entry == nil {
		return nil
	}
	if err := s.hub.Store.Append(s.ID, s.entries, entry); err != nil {
		return err
	}
	s.entries++
	s.bytes += int64(len(entry))
	return nil
}

// engineNow returns the engine that plays, "" if it is the one that the session
// began with.
func (s *Session) engineNow() string {
	if now := sim.Newest().Version; now != s.engine {
		return now
	}
	return ""
}
