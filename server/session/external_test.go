package session

import (
	"testing"

	"raftplay/raft/external"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/sim"
)

func TestHistoryOfAnotherImplementationIsChargedOnce(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	impl, err := external.New("double", externaltest.Factory(externaltest.Options{}), external.Options{BuiltIn: true})
	if err != nil {
		t.Fatal(err)
	}
	config := sim.DefaultConfig()
	config.Implementation = impl
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	for range 50 {
		if err := run.Apply(timeout); err != nil {
			t.Fatal(err)
		}
	}
	main := newBranch(nil, 1, run, nil)
	fork, err := main.fork(2, main.length())
	if err != nil {
		t.Fatal(err)
	}
	got, _ := (&Session{branches: []*branch{main, fork}}).memoryUsage()
	history := run.Cluster().HistoryBytes()
	if want := main.memoryBytes() + fork.memoryBytes() + fork.copiedStateBytes() + history; got != want || history < 50*1000 {
		t.Errorf("the session is charged %d bytes, want %d, including %d for the history", got, want, history)
	}
}
