package session

import (
	"cmp"
	"fmt"

	"raftplay/raft/check"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/script"
)

// checkedEvery is how many events lie between two copies of a branch's checker: a
// fork reads no more than these again.
const checkedEvery = 2048

// branch is one line of a session's tree: a run of its own that shares its first
// events with its parent.
type branch struct {
	id      int
	name    string
	parent  int
	from    int // events shared with the parent
	run     *sim.Run
	checker *check.Checker
	checked []*check.Checker   // checked[k] stands after event (k+1)*checkedEvery
	script  *script.Script     // plays the session's scenario here, nil on other branches
	differs *sim.Difference    // where it comes out otherwise than it did, nil if it does not
	told    link.Told          // of the run, in its link
	attempt *scenarios.Attempt // at the scenario's challenge, nil if it does not go on from its start
	stopped string             // which action was not possible when it was played again, and why, see [script.Again]

	weighed int // events whose weight is in weight
	weight  int
	text    int // bytes of events

	rev    int
	events api.Texts
	latest []byte
	missed int
}

func newBranch(w *Work, id int, run *sim.Run, script *script.Script) *branch {
	b := &branch{id: id, name: "main", run: run, script: script, checker: check.New(run.Config().Nodes)}
	b.record(w)
	return b
}

// fork returns a branch that starts as this one was after event at, to the end of
// that event's move.
func (b *branch) fork(id, at int) (*branch, error) {
	run, err := b.run.Fork(at)
	if err != nil {
		return nil, api.Errorf(api.Stale, "%v", err)
	}
	f := &branch{id: id, name: fmt.Sprintf("branch %d", id), parent: b.id, run: run, from: run.Journal().Len(), weighed: run.Journal().Len()}
	f.checkLike(b)
	f.attempt = b.attemptAt(run)
	if b.differs != nil && b.differs.Event <= f.from {
		f.differs = b.differs
	}
	return f, nil
}

// checkLike gives the branch, which is at its end like another one was there, the
// checker that it needs to go on.
func (b *branch) checkLike(other *branch) {
	k := b.length() / checkedEvery
	b.checked, b.checker = other.checked[:k:k], check.New(b.run.Config().Nodes)
	if k > 0 {
		b.checker = b.checked[k-1].Clone()
	}
	for i := k * checkedEvery; i < b.length(); i++ {
		b.checker.Check(b.run.Journal().Event(i + 1))
	}
}

// split leaves the branch's own events up to event at, where an action ends, to a
// branch of its id and its name, which it returns. The branch itself goes on from
// there under another id and name.
func (b *branch) split(at, id int, name string) (*branch, error) {
	run, err := b.run.Fork(at)
	if err != nil {
		return nil, err
	}
	first, others := b.events.Cut(at - b.from)
	old := &branch{id: b.id, name: b.name, parent: b.parent, from: b.from, run: run, weighed: b.from, events: first, missed: at, differs: b.differs, stopped: b.stopped}
	old.checkLike(b)
	old.attempt = b.attemptAt(run)
	b.id, b.name, b.parent, b.from, b.events = id, name, old.id, at, others
	for _, e := range old.events.All() {
		old.text += len(e)
	}
	b.text -= old.text
	b.weighed, b.weight, b.latest, b.missed, b.stopped = at, 0, nil, at, ""
	b.rev++
	return old, nil
}

func (b *branch) length() int { return b.from + b.events.Len() }

// size returns what the branch counts for against the limits of events.
func (b *branch) size() int {
	b.weigh(b.run.Journal().Len())
	return b.from + b.weight
}

// weigh sees to it that the events up to one are weighed.
func (b *branch) weigh(seq int) {
	for ; b.weighed < seq; b.weighed++ {
		b.weight += b.run.Journal().Event(b.weighed + 1).Weight()
	}
}

// memory returns how many bytes the branch takes, about, beside what it shares.
func (b *branch) memory() int64 { return int64(b.size()-b.from)*eventOwnBytes + int64(b.text) }

// attemptAt returns the branch's attempt as it was where the given run ends, which shares
// its first events.
func (b *branch) attemptAt(run *sim.Run) *scenarios.Attempt {
	if b.attempt == nil {
		return nil
	}
	return b.attempt.Fork(run)
}

// record takes up what came of the run.
func (b *branch) record(w *Work) {
	b.write(w)
	if b.attempt == nil && b.script != nil {
		b.attempt = b.script.Attempt()
	}
	if b.attempt != nil {
		b.attempt.Follow(b.run, b.checker.Violations())
	}
}

// write takes up what the run's journal has and the branch's frames do not.
func (b *branch) write(w *Work) {
	journal := b.run.Journal()
	if journal.Len() == b.length() {
		return
	}
	b.missed, b.latest = b.length(), nil
	texts := api.Writer{Texts: b.events}
	for seq := b.missed + 1; seq <= journal.Len(); seq++ {
		e := journal.Event(seq)
		b.checker.Check(e)
		if seq%checkedEvery == 0 {
			b.checked = append(b.checked, b.checker.Clone())
		}
		texts.Add(e)
		b.weigh(seq)
		w.Pause()
	}
	texts.End()
	b.events = texts.Texts
	b.text += texts.Bytes
	if f, at := eventsFrame(b.id, b.missed, b.events, b.missed-b.from); at == b.length() {
		b.latest = f
	}
	b.rev++
}

func (s *Session) info(b *branch) api.BranchInfo {
	info := api.BranchInfo{
		ID: b.id, Name: b.name, Parent: b.parent, At: b.from, Length: b.length(),
		Violations: api.ViolationsOf(b.checker), Warnings: api.WarningsOf(b.checker), Unjudged: b.checker.Unjudged(), Last: b == s.last, Differs: b.differs, Stopped: cmp.Or(s.damaged, b.stopped),
	}
	if config := b.run.Config(); config != s.config {
		settings := sim.SettingsOf(config)
		info.Config = &settings
	}
	if b.script != nil {
		info.Script = &b.script.Progress
	}
	if b.attempt != nil {
		info.Attempt = b.attempt.Judgement()
	}
	return info
}
