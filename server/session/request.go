package session

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"unicode/utf8"

	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/budget"
	"raftplay/server/sanitize"
	"raftplay/server/storage"
)

// Request asks a session to change one of its branches: [Act], [PlayScript],
// [PlayAgain] or [NameBranch]. Each has the form of the frame that asks for it.
type Request interface {
	// asked returns the branch that it is about.
	asked() int
	// apply returns the branch that it changed, which need not be the one asked for,
	// and what is to be kept of it; no branch if it changed none.
	apply(*Work, *Session, *branch) (*branch, change, error)
}

// Do has the session carry a request out. The error says why it was not, and then
// nothing has changed; of a script, the steps before one that fails were played.
func (p *Participant) Do(r Request) (done api.Done, err error) {
	if p.may != api.MayAct {
		return done, api.Errorf(api.Rights, "%s", cmp.Or(p.session.damaged, "this link may only watch: start a session of your own to act"))
	}
	over := p.session.do(func() { done, err = p.session.handle(p.who, r) })
	return done, errors.Join(over, err)
}

// handle carries a request out and keeps what it changed. If another server was first, it is carried out on what came of that.
func (s *Session) handle(who string, r Request) (done api.Done, err error) {
	if !s.rate.Allow() {
		return done, api.Errorf(api.Rate, "more than %g requests per second: wait a moment", s.hub.Limits.Actions)
	}
	s.postponeEnd()
	done, err = s.handleOnce(who, r)
	for errors.Is(err, storage.ErrConflict) {
		if err = s.reload(who); err == nil {
			done, err = s.handleOnce(who, r)
		}
	}
	return done, err
}

// handleOnce carries a request out on what the session is here. ErrConflict: another server has kept something in between.
func (s *Session) handleOnce(who string, r Request) (done api.Done, err error) {
	switch id := r.asked(); {
	case id < 1 || id > len(s.branches):
		return done, api.Errorf(api.Impossible, "there is no branch %d: the session has %d", id, len(s.branches))
	case s.bytes >= s.hub.Limits.SessionBytes:
		return done, api.Errorf(api.Limit, "the session has as many actions as the server keeps of one: share its run, and go on from that link")
	}
	var b *branch
	var c change
	events := 0
	err = s.hub.Work(context.Background(), who, func(w *Work) (err error) {
		if b, c, err = r.apply(w, s, s.branches[r.asked()-1]); b != nil {
			events = c.record(w, b)
			s.weigh() // before what was charged for the work is given back
		}
		return err
	})
	if b == nil {
		return done, err
	}
	if lost := s.keep(b, c, events); lost != nil {
		return done, lost
	}
	if err != nil {
		return done, err
	}
	return api.Done{Is: "done", Branch: b.id, Length: b.length()}, nil
}

// Act is an action. At the end of a branch it goes on with the branch; at an
// earlier event, and on a branch whose script is not over, it starts a new one.
type Act struct {
	api.FrameHead
	Branch int         `json:"branch"`
	At     *int        `json:"at"`     // events that its sender looks at
	Fork   bool        `json:"fork"`   // it may start a branch
	Beside bool        `json:"beside"` // it starts one at the end, too
	Action *sim.Action `json:"action"`
}

// Check returns an error unless everything is there that an action needs.
func (r Act) Check() error {
	if r.Action == nil || r.At == nil {
		return api.Errorf(api.Frame, "act needs an action, and at: the number of events that the page looks at")
	}
	return nil
}

func (r Act) asked() int { return r.Branch }

func (r Act) apply(w *Work, s *Session, b *branch) (*branch, change, error) {
	c := change{Branch: b.id}
	switch {
	case *r.At > b.length() || *r.At < 0:
		return nil, c, api.Errorf(api.Stale, "the run has %d events: there is no event %d to act at", b.length(), *r.At)
	case *r.At < b.length() && !r.Fork:
		return nil, c, api.Errorf(api.Stale, "the run has moved on to event %d: look at it, or start a branch at event %d", b.length(), *r.At)
	}
	scripted := b.script != nil && !b.script.Progress.Done
	if scripted || r.Beside || *r.At < b.length() {
		err := s.roomForBranch()
		if err == nil {
			c.Fork = r.At
			b, err = s.holder(b, *r.At).fork(len(s.branches)+1, *r.At)
		}
		if err != nil {
			return nil, c, err
		}
	}
	action := r.Action.Plain()
	if err := api.CheckTexts(action); err != nil {
		return nil, c, err
	}
	if err := s.roomFor(w, b, action); err != nil {
		return nil, c, err
	}
	if err := s.hub.Limits.Allow(b.run.Config(), action); err != nil {
		return nil, c, err
	}
	if err := b.run.ApplyWhile(action, s.mayMoveOn(w, b)); err != nil {
		return nil, c, api.Errorf(api.Impossible, "%v", err)
	}
	w.Cut()
	done := b.run.LastAction()
	c.Action = &done
	s.hub.Metrics.Actions.WithLabelValues(string(done.Do)).Inc()
	s.addBranch(b)
	return b, c, nil
}

// Extent is how far a script is played on.
type Extent string

// The extents.
const (
	OneStep    Extent = "step"
	OneSection Extent = "section" // to the end of the section that the next step belongs to
	ToTheEnd   Extent = "end"
)

// PlayScript plays a branch's script on.
type PlayScript struct {
	api.FrameHead
	Branch int    `json:"branch"`
	To     Extent `json:"to"`
	Ask    bool   `json:"ask"` // its sender asks questions: it stops behind one. Else they are passed over
}

func (r PlayScript) asked() int { return r.Branch }

func (r PlayScript) apply(w *Work, s *Session, b *branch) (*branch, change, error) {
	c := change{Branch: b.id}
	switch {
	case b.script == nil:
		return nil, c, api.Errorf(api.Impossible, "branch %q follows no script", b.name)
	case b.script.Progress.Done:
		return nil, c, api.Errorf(api.Impossible, "the script has been played to its end")
	case r.To != OneStep && r.To != OneSection && r.To != ToTheEnd:
		return nil, c, api.Errorf(api.Frame, "a script is played on to %q: it must be step, section or end", r.To)
	}
	b.script.SpendBy(w.Spend)
	defer b.script.SpendBy(nil)
	for {
		err := s.roomFor(w, b, sim.Action{})
		if err == nil {
			c.Steps++
			if err = b.script.Step(); err != nil && w.Short() != nil { // elsewhere it would stop at another place
				s.ending = &api.Ending{Code: api.CloseRestart, Why: "the session goes on as it was: " + w.Short().Error()}
				return nil, c, w.Short()
			}
		}
		switch {
		case err != nil && c.Steps < 2 && b.run.Journal().Len() == b.length():
			return nil, c, err
		case err != nil, b.script.Progress.Done, r.Ask && b.script.Asks(),
			r.To == OneStep && !b.script.Asks(), r.To == OneSection && b.script.SectionEnds():
			return b, c, err
		}
	}
}

// maxName is how many characters a branch's name may have.
const maxName = 60

// NameBranch gives a branch a name.
type NameBranch struct {
	api.FrameHead
	Branch int    `json:"branch"`
	Name   string `json:"name"`
}

func (r NameBranch) asked() int { return r.Branch }

func (r NameBranch) apply(_ *Work, _ *Session, b *branch) (*branch, change, error) {
	c := change{Branch: b.id, Name: strings.TrimSpace(r.Name)}
	if n := utf8.RuneCountInString(c.Name); n < 1 || n > maxName || !sanitize.Line(c.Name) {
		return nil, c, api.Errorf(api.Impossible, "a branch's name has 1 to %d printable characters, and none that nobody sees", maxName)
	}
	b.name = c.Name
	return b, c, nil
}

// roomForBranch returns an error if the session has as many branches as it may.
func (s *Session) roomForBranch() error {
	if n := len(s.branches); n >= s.hub.Limits.Branches {
		return api.Errorf(api.Limit, "the session has %d branches, which is the limit: go on in one of them", n)
	}
	return nil
}

// roomFor returns an error if b has as many events or actions as a run may have that can be
// shared, or the visitor as many events.
func (s *Session) roomFor(w *Work, b *branch, next sim.Action) error {
	const wayOut = "which is the limit: go back and start a branch, or a new run"
	if j := b.run.Journal(); j.Weight() >= s.hub.Limits.Events {
		return api.Errorf(api.Limit, "the run has %d events (large ones count as several), %s", j.Weight(), wayOut)
	}
	if !b.told.Fits(b.run, next) {
		return api.Errorf(api.Limit, "the run has %d actions, as many as a link can carry, %s", b.run.Acted(), wayOut)
	}
	w.Spend(0)
	return w.Short()
}

// mayMoveOn returns a function that tells after each move of a policy in b whether
// it may make one more.
func (s *Session) mayMoveOn(w *Work, b *branch) func() bool {
	moves, cost := 0, budget.New(b.run.Journal(), s.hub.Limits.Events)
	cost.Spend = w.Spend
	return func() bool { moves++; return moves < s.hub.Limits.Moves && cost.Left() }
}
