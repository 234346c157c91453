package external_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/export"
	"raftplay/raft/external"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/invariant"
	"raftplay/raft/modelcheck"
	"raftplay/raft/nodeproto"
	"raftplay/raft/sim"
	"raftplay/raft/why/checklist"
	"raftplay/raft/why/violation"
	"raftplay/tests/randomrun"
)

// forgeLog makes reply report a random log whose snapshot has an invented digest.
func forgeLog(reply *nodeproto.Reply, random *rand.Rand) {
	log := &nodeproto.Log{Snapshot: nodeproto.Position{Index: random.Uint64N(6), Term: random.Uint64N(3)}}
	for range random.IntN(5) {
		log.Entries = append(log.Entries, nodeproto.Entry{Term: random.Uint64N(2)})
	}
	reply.State.Log, reply.State.CommitIndex = log, new(random.Uint64N(9))
	if random.IntN(3) == 0 {
		reply.State.Role = "leader"
	}
	data := fmt.Sprintf(`{"index":%d,"log":{"digest":%d}}`, log.Snapshot.Index, 1+random.IntN(2))
	reply.Applied = []nodeproto.Applied{{Index: random.Uint64N(9), Snapshot: &data}}
}

func searchOneStep(t *testing.T, run *sim.Run) error {
	_, err := modelcheck.Search(t.Context(), modelcheck.Options{Start: run, Goals: modelcheck.ViolationGoals(invariant.Invariants[:]...),
		Budget: modelcheck.Budget{Timeouts: 1}, Bounds: modelcheck.Bounds{Depth: 1}})
	return err
}

func TestForgedSnapshotsCauseNoPanic(t *testing.T) {
	for seed := range uint64(40) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			run := newRunOf(t, func() (nodeproto.Node, error) {
				var history uint64 // The forgery depends only on the node's requests, so that it is deterministic.
				return externaltest.New(externaltest.Options{Intercept: func(id int, request *nodeproto.Request, reply *nodeproto.Reply) error {
					if history = raft.MixString(history+uint64(id), string(request.Op)+request.Payload); request.Op == nodeproto.Start {
						history = 0
					} else {
						forgeLog(reply, rand.New(rand.NewPCG(seed, history)))
					}
					return nil
				}}), nil
			})
			randomrun.New(seed, faults).Try(run, 30)
			violation.Explain(violation.RunOf(run), invariant.CheckJournal(run.Journal()).Violations(), nil)
			checklist.Suggest(run, invariant.CheckJournal(run.Journal()))
			for _, format := range export.Formats {
				if _, err := export.Export(format, export.Document{Journal: run.Journal()}, 0); err != nil {
					t.Errorf("%s: %v", format, err)
				}
			}
			_ = searchOneStep(t, run) // The search may refuse the run.
		})
	}
}

func TestRecordingWithLargeSnapshotsIsRejected(t *testing.T) {
	timeouts := slices.Repeat([]sim.Action{at(1, sim.Timeout)}, 50)
	for name, change := range map[string]func(*nodeproto.Reply){
		"moving snapshot": func(r *nodeproto.Reply) { r.State.Log.Snapshot.Index = 3000 + *r.State.Term },
		"truncation": func(r *nodeproto.Reply) {
			r.State.Log = &nodeproto.Log{Snapshot: nodeproto.Position{Index: 3000}, Entries: []nodeproto.Entry{{Term: *r.State.Term}}}
		},
	} {
		implementation := newImplementation(t, externaltest.Options{Intercept: on(nodeproto.ElectionTimeout, change)})
		recording, err := external.Play(recordRun(newRun(t, implementation, timeouts...)))
		if err != nil {
			t.Fatal(err)
		}
		run := newRun(t, recording)
		for i := 0; i < len(timeouts) && err == nil; i++ {
			err = run.Apply(timeouts[i])
		}
		if err == nil || !strings.Contains(err.Error(), "entries in total") {
			t.Errorf("%s: the error is %v", name, err)
		}
	}
}

func TestModelCheckerRefusesRecordingsAndLongRuns(t *testing.T) {
	run := newElectedRun(t, externaltest.Options{})
	recording, err := external.Play(recordRun(run))
	if err != nil {
		t.Fatal(err)
	}
	if err := searchOneStep(t, newRun(t, recording)); err == nil || !strings.Contains(err.Error(), "new steps in a recording") {
		t.Errorf("a search from a recording returned %v", err)
	}
	for run.Journal().Len() <= 2000 {
		apply(t, run, at(1, sim.Heartbeat), drain)
	}
	if err := searchOneStep(t, run); err == nil || !strings.Contains(err.Error(), "start from an earlier event") {
		t.Errorf("a search from a long run returned %v", err)
	}
}
