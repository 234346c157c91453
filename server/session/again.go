package session

import (
	"fmt"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/script"
)

// PlayAgain plays a branch's actions again with some rules switched, on a new branch
// beside it. The new branch has these rules, and so has what begins on it.
type PlayAgain struct {
	api.FrameHead
	Branch int             `json:"branch"`
	Rules  map[string]bool `json:"rules"` // those to switch, by their names
}

func (r PlayAgain) asked() int { return r.Branch }

func (r PlayAgain) apply(w *Work, s *Session, b *branch) (*branch, change, error) {
	c := change{Branch: b.id}
	was := b.run.Config()
	config, err := was.Switch(r.Rules)
	switch {
	case err != nil:
		return nil, c, api.Errorf(api.Impossible, "%v", err)
	case config == was:
		return nil, c, api.Errorf(api.Impossible, "branch %q has these rules already: switch one that differs", b.name)
	}
	if err = s.roomForBranch(); err != nil {
		return nil, c, err
	}
	events := b.run.Journal().Weight()
	if !w.Spend(events) { // it is played once more, beside the new one
		return nil, c, w.Short()
	}
	w.Long(events)
	again, err := script.PlayAgain(b.run, s.words(b), config, w.Limits().Budget())
	if err == nil {
		err = w.Short()
	}
	if err != nil {
		return nil, c, err
	}
	run := link.OfPausing(again.Run, 0, w.Pause)
	if n := len(run.Actions); n > link.MaxActions {
		return nil, c, api.Errorf(api.Limit, "the run has %d actions: one of at most %d can be played again; go back and start a branch earlier", n, link.MaxActions)
	}
	c.Run, c.Name, c.Stopped = &run, nameOf(was.Rules, config.Rules), again.Stopped
	f := b.beside(len(s.branches)+1, c, again.Run)
	s.addBranch(f)
	return f, c, nil
}

// nameOf returns a name for a branch with other rules than the one that it was played from.
func nameOf(was, now raft.Rules) string {
	words := map[bool]string{true: "with ", false: "without "}
	var changed []string
	for _, rule := range raft.RuleList {
		if on := rule.On(now); on != rule.On(was) {
			changed = append(changed, words[on]+rule.Name)
		}
	}
	if name := strings.Join(changed, ", "); len(name) <= maxName {
		return name
	}
	return fmt.Sprintf("with %d other rules", len(changed))
}

// beside returns a new branch for a run that was played from this one's actions. It
// shares the events that both have, though not their memory.
func (b *branch) beside(id int, c change, run *sim.Run) *branch {
	shared := run.Journal().Len()
	if first := trace.FirstDifference(b.run.Journal(), run.Journal()); first > 0 {
		shared = first - 1
	}
	f := &branch{id: id, name: c.Name, parent: b.id, run: run, from: shared, weighed: shared, stopped: c.Stopped}
	f.checkLike(b)
	return f
}

// playedAgain reports whether a branch has other rules than its parent: then it is a run
// of its own, and what begins on it goes on with its rules.
func (s *Session) playedAgain(b *branch) bool {
	return b.parent > 0 && s.branches[b.parent-1].run.Config() != b.run.Config()
}
