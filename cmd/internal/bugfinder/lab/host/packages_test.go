package host

import (
	"testing"
	"testing/synctest"
)

func TestResetPackagesZeroesVariablesAndRunsInitializersInOrder(t *testing.T) {
	t.Cleanup(func() { packageVariables, initializers, isReinitialized = nil, nil, false })
	counter, base, derived := 7, 7, 7
	AddVariable("counter (raft.go:1)", &counter, true)
	AddVariable("derived (raft.go:2)", &derived, false)
	AddVariable("base (raft.go:3)", &base, false)
	AddInitializer(2, "raft.go:2", func() { derived = base + 1 })
	AddInitializer(1, "raft.go:3", func() { base = 1 })
	synctest.Test(t, func(t *testing.T) {
		runner := NewRunner(1)
		defer runner.Stop()
		if fault := runner.Run(0, ResetPackages); fault != nil {
			t.Fatal(fault.Message)
		}
	})
	if got, want := [3]int{counter, base, derived}, [3]int{0, 1, 2}; got != want {
		t.Errorf("counter, base and derived are %v, want %v", got, want)
	}
}
