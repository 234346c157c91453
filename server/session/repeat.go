package session

import (
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"math"
	"slices"

	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/server/api"
	"raftplay/server/budget"
)

// repetition makes the kept changes of a session again. Where one comes out
// otherwise than it did, the branch that it was made to stays as it was before, and
// what comes of it now is a new branch, on which later changes go on. So ids in
// kept changes are those of that time, and not those of the session.
type repetition struct {
	session *Session
	work    *Work
	kept    []*branch // by their ids in the changes, nil for one that can no longer begin
	was     map[*branch]int
	begun   map[*branch]bool // comes out otherwise from its beginning on
	another map[*branch]bool // comes out otherwise, and is not compared any more
	ended   map[*branch]bool // a change to it is no longer possible: none that follows is made
}

// newRepetition returns one for a session that has just begun.
func newRepetition(s *Session, w *Work) *repetition {
	r := &repetition{session: s, work: w}
	r.number(s.branches)
	if main := s.branches[0]; main.differs != nil && main.differs.Event > 0 {
		r.begun[main] = true
	}
	return r
}

// number begins to count branches anew: the changes that follow mean these.
func (r *repetition) number(kept []*branch) {
	r.kept = slices.Clone(kept)
	r.was, r.begun, r.another, r.ended = map[*branch]int{}, map[*branch]bool{}, map[*branch]bool{}, map[*branch]bool{}
	for i, b := range kept {
		r.was[b] = i + 1
	}
}

// take makes a kept change again. The error tells of one that cannot be read.
func (r *repetition) take(entry []byte) error {
	c, err := readChange(entry)
	if err != nil {
		return err
	}
	if c.Engine == "" {
		c.Engine = r.session.engine
	}
	r.session.entries++
	r.session.bytes += int64(len(entry))
	switch {
	case c.Found != nil:
		r.find(c)
		return nil
	case c.Branch < 1 || c.Branch > len(r.kept):
		return fmt.Errorf("there is no branch %d: the session has %d", c.Branch, len(r.kept))
	case c.Run != nil:
		r.beside(r.kept[c.Branch-1], c)
		return nil
	case c.Action == nil && c.Steps < 1 && c.Name == "":
		return errors.New("it says nothing that can be done")
	case c.Fork != nil && *c.Fork < 0:
		return fmt.Errorf("there is no event %d to start a branch at", *c.Fork)
	}
	b := r.kept[c.Branch-1]
	if c.Fork != nil {
		if b != nil && *c.Fork > b.length() && !r.another[b] && !r.begun[b] {
			return fmt.Errorf("there is no event %d to start a branch at", *c.Fork)
		}
		b = r.fork(b, *c.Fork)
		r.kept = append(r.kept, b)
		if b != nil {
			r.was[b] = len(r.kept)
		}
	}
	if b != nil {
		r.make(b, c)
	}
	return nil
}

// fork returns a new branch of the session, nil if there is no such event any more.
func (r *repetition) fork(b *branch, at int) *branch {
	if b == nil || at > b.length() {
		return nil
	}
	b = r.session.holder(b, at)
	if parent := r.session.branches[max(b.parent, 1)-1]; at == b.from && r.was[parent] == r.was[b] {
		b = parent // it was split there
	}
	f, err := b.fork(len(r.session.branches)+1, at)
	if err != nil {
		return nil
	}
	r.session.branches = append(r.session.branches, f)
	if r.another[b] && f.differs != nil {
		r.another[f] = true
	}
	return f
}

// beside adds a branch that was played from another one's actions, under rules of its own.
func (r *repetition) beside(parent *branch, c change) {
	s := r.session
	if parent == nil {
		parent = s.branches[0] // to share with it what is the same
	}
	limits := budget.Unlimited()
	limits.Spend = r.work.Spend
	played, err := c.Run.Play(limits)
	if err != nil {
		r.kept = append(r.kept, nil)
		return
	}
	b := parent.beside(len(s.branches)+1, c, played.Run)
	b.record(r.work)
	b.differs = played.Differs
	s.branches, r.kept = append(s.branches, b), append(r.kept, b)
	s.actedOn(b)
	r.was[b], r.begun[b] = len(r.kept), b.differs != nil
}

// make makes a change to a branch.
func (r *repetition) make(b *branch, c change) {
	b.rev++
	if c.Name != "" {
		b.name = c.Name
		return
	}
	if r.ended[b] {
		return
	}
	before := b.length()
	what, err := b.repeat(r.work, c)
	b.record(r.work)
	if b.length() > before {
		r.session.actedOn(b)
	}
	if r.another[b] {
		r.ended[b] = err != nil
		return
	}
	differs := c.differs(b, before)
	if err != nil {
		differs = sim.EndsBefore(differs, c.Engine, b.length(), len(b.run.Actions())+1, what, err)
		r.ended[b] = true
	}
	switch {
	case differs == nil:
		return
	case differs.Event == 0: // it may be the same
		if b.differs == nil {
			b.differs = differs
		}
		return
	}
	r.another[b] = true
	if r.begun[b] {
		return // and says so
	}
	if b.length() > before && before > b.from && b.run.Journal().Event(before).Action > 0 {
		r.split(b, before)
	}
	b.differs = differs
}

// split leaves what a branch was before event at to a branch of its id, and lets it
// go on as another one.
func (r *repetition) split(b *branch, at int) {
	s := r.session
	name := fmt.Sprintf("%.30s, by engine %.20s", b.name, sim.Newest().Version)
	old, err := b.split(at, len(s.branches)+1, name)
	if err != nil { // it stays one branch
		return
	}
	s.branches[old.id-1] = old
	s.branches = append(s.branches, b)
	r.was[old] = r.was[b]
}

// find goes on with the branches as they were found when the session was taken up
// again before: by this engine or another one, which may have split others.
func (r *repetition) find(c change) {
	taken := map[int]int{}
	var kept []*branch
	for _, found := range c.Found {
		var same []*branch // of that id, in order
		for _, b := range r.session.branches {
			if r.was[b] == found.Was {
				same = append(same, b)
			}
		}
		var b *branch
		if len(same) > 0 {
			b = same[min(taken[found.Was], len(same)-1)]
			taken[found.Was]++
		}
		kept = append(kept, b)
	}
	r.number(kept)
	for i, found := range c.Found {
		b := kept[i]
		if b == nil || b.length() == found.Length {
			continue
		}
		r.another[b] = true
		if b.differs == nil {
			b.differs = sim.OtherLength(c.Engine, b.from, b.length(), found.Length)
		}
	}
}

// settle has the session keep what its branches are found to be, before the next
// change, if any is another.
func (r *repetition) settle() {
	s := r.session
	if len(r.another) == 0 && len(r.ended) == 0 && !slices.Contains(r.kept, nil) {
		return
	}
	c := change{Version: changeVersion, Engine: s.engineNow()}
	for _, b := range s.branches {
		c.Found = append(c.Found, foundBranch{r.was[b], b.length()})
	}
	s.found = api.Encode(c)
	s.hub.Log.Warn("a session comes out otherwise than it did", "session", s.ID[:min(6, len(s.ID))], "engine", s.engine)
}

// repeat makes a kept change again in the branch's run. The error tells why that is
// not possible, and what is the action.
func (b *branch) repeat(w *Work, c change) (what string, err error) {
	if c.Action != nil {
		cost, moves := budget.New(b.run.Journal(), math.MaxInt), 0
		cost.Spend = w.Spend
		err = b.run.ApplyWhile(*c.Action, func() bool { moves++; return moves != mostMoves && cost.Left() })
		return string(c.Action.Do), err
	}
	what = "a step of the scenario"
	if b.script != nil {
		b.script.SpendBy(w.Spend)
		defer b.script.SpendBy(nil)
	}
	for n := 1; n <= c.Steps; n++ {
		switch {
		case b.script == nil:
			return what, errors.New("no scenario is played here")
		case b.script.Progress.Done:
			return what, errors.New("the scenario is shorter")
		}
		if err := b.script.Step(); err != nil && n < c.Steps {
			return what, err
		}
	}
	return what, nil
}

// differs compares what the branch has after event before with what the change
// brought when it was made, nil if it is the same.
func (c *change) differs(b *branch, before int) *sim.Difference {
	switch {
	case c.Digest != nil:
		return b.run.Differs(c.Engine, before, *c.Digest)
	case b.length() != c.Length:
		return sim.OtherLength(c.Engine, before, b.length(), c.Length)
	case c.Version == 1 && hash1(b.run.Journal(), before) != c.Hash:
		return sim.Untold(c.Engine)
	}
	return nil
}

// hash1 returns what version 1 kept of the events that a change brought: 72 bits of
// the SHA-256 of their JSON, in base64url.
func hash1(j *trace.Journal, before int) string {
	if before == j.Len() {
		return ""
	}
	h := sha256.New()
	for e := range j.Events(before) {
		h.Write(e.AppendFormerJSON(nil, sim.EngineVersions[0].Knows))
	}
	return base64.RawURLEncoding.EncodeToString(h.Sum(nil)[:9])
}
