package builtin

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
	"raftplay/tests/randomrun"
	"raftplay/tests/testenv"
)

var (
	schedules = flag.Int("schedules", 40, "the number of random schedules")
	firstSeed = flag.Uint64("seed", 1, "the seed of the first random schedule")
)

var names = []string{"etcd", "etcd-prevote"}

func TestScenariosPassWithIdenticalJournals(t *testing.T) {
	files, _ := filepath.Glob("testdata/*.yaml")
	if len(files) == 0 {
		t.Fatal("there are no scenarios in testdata")
	}
	for _, file := range testenv.Sample(files) {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range names {
			scenario, err := lang.Parse(file, fmt.Appendf(nil, "implementation: %s\n%s", name, source))
			if err != nil {
				t.Fatal(err)
			}
			first := playScenario(t, scenario)
			if wantsPreVote := name == "etcd-prevote"; !bytes.Contains(first, []byte("MsgVote")) || bytes.Contains(first, []byte("MsgPreVote")) != wantsPreVote {
				t.Errorf("%s did not run on %s", file, name)
			}
			for run := 2; run <= 100; run++ {
				if !bytes.Equal(playScenario(t, scenario), first) {
					t.Fatalf("%s on %s: run %d has a different journal", file, name, run)
				}
			}
		}
	}
}

// playScenario returns the encoded journal, including the debug output.
func playScenario(t *testing.T, scenario *lang.Scenario) (encoded []byte) {
	t.Helper()
	player, err := scenario.Play()
	if err != nil {
		t.Fatal(err)
	}
	if failures, violations := player.Failures(), player.Violations(); len(failures)+len(violations) > 0 {
		t.Fatalf("%s: %v %v", scenario.Title, failures, violations)
	}
	journal := player.Run().Journal()
	for seq := 1; seq <= journal.Len(); seq++ {
		encoded = journal.Event(seq).AppendJSON(encoded)
	}
	return encoded
}

// Nodes that have been wiped may panic and break Raft's guarantees, but the simulator must be able to go on.
func TestWipeEmptiesTheDiskInRandomSchedules(t *testing.T) {
	mix := mostlyProgress.Verbs(1, sim.Crash).Verbs(3, sim.Wipe)
	lostSnapshot, hasPanicked := false, false
	for seed := range uint64(20) {
		config, err := sim.Settings{Implementation: names[seed%2], Seed: &seed}.Config()
		if err != nil {
			t.Fatal(err)
		}
		run, err := sim.NewRun(config)
		if err != nil {
			t.Fatal(err)
		}
		actions := randomrun.New(seed, mix)
		for range 300 {
			if nodeErr, ok := run.Apply(actions.Next(run.Journal().Last())).(*sim.NodeError); ok {
				t.Fatalf("seed %d: %v", seed, nodeErr)
			}
		}
		invariant.CheckJournal(run.Journal())
		for e := range run.Journal().Events(0) {
			hasPanicked = hasPanicked || strings.HasPrefix(e.Text, "panic: tocommit(")
			if e.Kind != trace.Wipe {
				continue
			}
			lostSnapshot = lostSnapshot || run.Journal().StateAt(e.Seq - 1).Nodes[e.Node].Log.SnapshotIndex > 0
			n := run.Journal().StateAt(e.Seq).Nodes[e.Node]
			if got := fmt.Sprintf("%t %d %d %d %d", n.Up, n.CurrentTerm, n.VotedFor, n.CommitIndex, n.Log.LastIndex()); got != "false 0 0 0 0" {
				t.Fatalf("seed %d, event %d: up, term, vote, commit index and last index are %s", seed, e.Seq, got)
			}
		}
	}
	if !lostSnapshot || !hasPanicked {
		t.Errorf("a wipe erased a snapshot: %t; a node panicked: %t", lostSnapshot, hasPanicked)
	}
}

func TestRandomSchedulesKeepInvariants(t *testing.T) {
	sent := map[string]bool{}
	for seed := *firstSeed; seed < *firstSeed+uint64(testenv.SampleSize(*schedules)); seed++ {
		if err := playRandomSchedule(seed, sent); err != nil {
			t.Fatalf("%v\nTo replay: go test ./raft/external/builtin -run RandomSchedules -schedules 1 -seed %d", err, seed)
		}
	}
	for _, name := range []string{"MsgPreVote", "MsgApp", "MsgSnap", "MsgTimeoutNow", "configuration"} {
		if !sent[name] && testenv.SampleSize(*schedules) >= 40 {
			t.Errorf("no schedule sent a %s", name)
		}
	}
}

// playRandomSchedule checks one run, and adds the names of its messages to sent.
func playRandomSchedule(seed uint64, sent map[string]bool) error {
	actions := randomrun.New(seed, mostlyProgress)
	config, err := sim.Settings{Implementation: names[seed%2], Nodes: new(3 + actions.Rand.IntN(3)), Seed: &seed}.Config()
	if err != nil {
		return err
	}
	run, err := sim.NewRun(config)
	if err != nil {
		return err
	}
	for range 400 {
		// Most errors only say that the action is impossible in the current state.
		err := run.Apply(actions.Next(run.Journal().Last()))
		if nodeErr, ok := err.(*sim.NodeError); ok {
			return nodeErr
		}
	}
	checker := invariant.NewChecker(config.Nodes)
	for seq := 1; seq <= run.Journal().Len(); seq++ {
		e := run.Journal().Event(seq)
		if e.Kind == trace.Fault {
			return fmt.Errorf("event %d is a fault: %q", seq, e.Debug)
		}
		for _, m := range e.NewMessages {
			if m.Foreign != nil {
				sent[m.Foreign.Name] = true
			}
			if len(m.Entries) > 0 && m.Entries[0].Kind == raft.ConfigurationEntry {
				sent["configuration"] = true
			}
		}
		checker.Check(e)
	}
	if violations, warnings := checker.Violations(), checker.Warnings(); len(violations)+len(warnings) > 0 {
		return fmt.Errorf("violations %+v, warnings %+v", violations, warnings)
	}
	return nil
}

// mostlyProgress seldom disrupts the cluster, so that logs grow long enough for snapshots. Every write has
// a different value.
var mostlyProgress = randomrun.Mix{}.Verbs(3, sim.Deliver).Verbs(1, sim.Drop, sim.Duplicate, sim.Release, sim.Restart).
	Moves(1, randomrun.Verb(sim.Delay).With(func(_ *randomrun.Draw, a *sim.Action) { a.Ms = 0 })).
	Moves(1, randomrun.Policy(sim.Drain, 20), randomrun.Policy(sim.Drain, 60), randomrun.Request("get x")).
	Moves(1, randomrun.Verb(sim.Heartbeat).AtLeader(), randomrun.Verb(sim.Compact).AtLeader()).
	Moves(1, randomrun.Plain(sim.Request).AtLeader().With(func(d *randomrun.Draw, a *sim.Action) { a.Command = fmt.Sprint("set x ", d.State.Seq) })).
	Moves(2, disruptions.Pick)

var disruptions = randomrun.Mix{}.Verbs(2, sim.Timeout).Verbs(1, sim.Crash, sim.Compact).
	Moves(1, randomrun.Verb(sim.Transfer).AtLeader(), randomrun.Request("join NODE", "leave NODE", "learner NODE", "promote NODE", "demote NODE").AtLeader())
