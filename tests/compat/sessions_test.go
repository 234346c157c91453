package compat

import (
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/session"
	"raftplay/server/storage"
)

// hubAt returns a server's sessions, kept in a directory. Policies are cut soon.
func hubAt(t testing.TB, dir string) *session.Hub {
	t.Helper()
	limits := api.DefaultLimits()
	limits.Moves, limits.Actions, limits.Nodes = 30, 1e6, raft.MaxNodes
	store := must[storage.Store](t)(storage.Open(dir, 64<<20))
	return session.NewHub(limits, session.NewMetrics(prometheus.NewRegistry()), slog.New(slog.NewTextHandler(io.Discard, nil)), store)
}

// branchShown is a branch as a reader is shown it, with the events of its own.
type branchShown struct {
	ID      int               `json:"id"`
	Name    string            `json:"name"`
	Parent  int               `json:"parent"`
	At      int               `json:"at"`
	Script  json.RawMessage   `json:"script,omitempty"`
	Differs *sim.Difference   `json:"differs,omitempty"`
	Events  []json.RawMessage `json:"-"`
}

// shown returns what a new reader is shown of a session's branches.
func shown(t testing.TB, s *session.Session) []branchShown {
	t.Helper()
	r, welcome, err := s.Join("", s.ViewKey, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Leave()
	var told struct{ Branches []branchShown }
	if err := json.Unmarshal(welcome, &told); err != nil {
		t.Fatal(err)
	}
	r.Refresh()
	for f := r.Next(); f != nil; f = r.Next() {
		var frame struct {
			Is     string
			Branch int
			Events []json.RawMessage
		}
		if json.Unmarshal(f, &frame) == nil && frame.Is == "events" {
			b := &told.Branches[frame.Branch-1]
			b.Events = append(b.Events, frame.Events...)
		}
	}
	return told.Branches
}

// meddle does so many random things to a session: it acts, goes back, starts
// branches, names them and plays scripts on.
func meddle(t testing.TB, s *session.Session, seed uint64, requests int) {
	t.Helper()
	chance := rand.New(rand.NewPCG(seed, 2))
	r, _, err := s.Join("", s.Key, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Leave()
	info := must[api.Session](t)(s.Info(s.Key))
	nodes := *info.Config.Nodes
	done := 0
	for range requests {
		branches := must[api.Session](t)(s.Info(s.Key)).Branches
		b := branches[chance.IntN(len(branches))]
		at, fork := b.Length, false
		if chance.IntN(6) == 0 {
			at, fork = chance.IntN(at+1), true
		}
		node := raft.NodeID(1 + chance.IntN(nodes))
		act := func(a sim.Action) error {
			_, err := r.Do(session.Act{Branch: b.ID, At: &at, Fork: fork, Action: &a})
			return err
		}
		var err error
		switch chance.IntN(10) {
		case 0, 1:
			err = act(sim.Action{Do: sim.Timeout, Node: node})
		case 2:
			err = act(sim.Action{Do: sim.RunPolicy, Policy: sim.Random})
		case 3:
			err = act(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 500})
		case 4, 5:
			err = act(sim.Action{Do: sim.Ask, Node: node, Command: fmt.Sprintf("set x %d", chance.IntN(9))})
		case 6:
			err = act([]sim.Action{{Do: sim.Crash, Node: node}, {Do: sim.Restart, Node: node}}[chance.IntN(2)])
		case 7:
			_, err = r.Do(session.NameBranch{Branch: b.ID, Name: fmt.Sprint("what if ", chance.IntN(100))})
		case 8:
			_, err = r.Do(session.PlayScript{Branch: b.ID, To: session.OneStep})
		case 9:
			_, err = r.Do(session.PlayScript{Branch: b.ID, To: session.OneSection})
		}
		if err == nil {
			done++
		}
	}
	if done < requests/4 {
		t.Fatalf("only %d of %d requests did something", done, requests)
	}
}

// failing is a scenario whose last step but one is never over: it fails in its middle.
const failing = `title: A step that fails
timers: {mode: running}
steps:
  - timeout: N-1
  - expect: {leaders: N-1}
  - timed
  - crash: N-2
`

// makeSessions starts the sessions of a wing in a server and returns their ids.
func makeSessions(t testing.TB, h *session.Hub) (names, ids []string) {
	t.Helper()
	keepOne := must[*session.Session](t)
	add := func(name string, s *session.Session, requests int) {
		names, ids = append(names, name), append(ids, s.ID)
		if requests > 0 {
			meddle(t, s, uint64(len(ids)), requests)
		}
	}
	config := func(change func(*sim.Config)) sim.Config {
		c := sim.DefaultConfig()
		change(&c)
		return c
	}
	startRun := func(r link.Run) *session.Session {
		s, _, err := h.StartRun(nil, r)
		return keepOne(s, err)
	}
	follow := func(text string) *session.Session {
		return keepOne(h.StartScenario(nil, must[*scenarios.Scenario](t)(scenarios.Parse("own.yaml", []byte(text)))))
	}
	add("untouched", keepOne(h.Start(nil, sim.DefaultConfig())), 0)
	add("by-hand", keepOne(h.Start(nil, sim.DefaultConfig())), 60)
	add("a-bug", keepOne(h.Start(nil, config(func(c *sim.Config) { c.Rules.VotesOncePerTerm = false }))), 60)
	add("timers", keepOne(h.Start(nil, config(func(c *sim.Config) { c.Timers.Running, c.Nodes = true, 5 }))), 50)
	add("production", keepOne(h.Start(nil, config(func(c *sim.Config) { c.Rules, c.HeldSending = raft.Profiles[1].Rules, true }))), 60)
	add("raftengine", keepOne(h.Start(nil, config(func(c *sim.Config) { c.Rules, c.Seed = raft.Profiles[2].Rules, 7 }))), 60)
	for _, name := range []string{"first-election", "commit-rule", "timers", "votesOncePerTerm"} {
		source := must[[]byte](t)(scenarios.Source(name))
		story := must[*scenarios.Scenario](t)(scenarios.Parse(name+".yaml", source))
		add("lesson-"+name, keepOne(h.StartScenario(nil, story)), 40)
	}
	add("own-words", follow(ownWords), 40)
	fails := follow(failing)
	r, _, err := fails.Join("", fails.Key, nil)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := r.Do(session.PlayScript{Branch: 1, To: session.ToTheEnd}); err == nil {
		t.Fatal("the step that fails does not")
	}
	r.Leave()
	add("a-step-that-fails", fails, 0)

	run := clicked(t, begin(t, "paper", func(c *sim.Config) { c.Nodes = 5 }), 60, 50)
	add("from-a-link", startRun(link.Of(run, 20)), 40)
	lesson := keepOne(h.StartScenario(nil, must[*scenarios.Scenario](t)(scenarios.Load("leader-crash"))))
	r, _, err = lesson.Join("", lesson.Key, nil)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := r.Do(session.PlayScript{Branch: 1, To: session.OneSection}); err != nil {
		t.Fatal(err)
	}
	r.Leave()
	add("a-lesson-begun", lesson, 0)
	passed := must[link.Run](t)(lesson.Link(nil, lesson.Key, 1, 4))
	add("from-a-lessons-link", startRun(passed), 40)
	return names, ids
}
