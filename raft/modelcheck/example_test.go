package modelcheck_test

import (
	"context"
	"fmt"
	"log"

	"raftplay/raft/invariant"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
)

// This example lets nodes forget their vote in a crash, and finds the shortest trace in which two
// leaders are elected in the same term.
func Example() {
	config := sim.DefaultConfig()
	config.Rules.PersistsVote = false
	run, err := sim.NewRun(config)
	if err != nil {
		log.Fatal(err)
	}

	result, err := modelcheck.Search(context.Background(), modelcheck.Options{
		Start:  run,
		Goals:  modelcheck.ViolationGoals(invariant.ElectionSafety),
		Budget: modelcheck.Budget{Timeouts: 2, Crashes: 1},
		Bounds: modelcheck.Bounds{Terms: 1},
	})
	if err != nil {
		log.Fatal(err)
	}

	for _, trace := range result.Counterexamples {
		explanation, err := modelcheck.Explain(run, trace)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Printf("%s is violated after %d steps:\n", trace.Goal.Name, trace.Steps)
		for _, phase := range explanation.Phases {
			fmt.Printf("- %s (%d steps)\n", phase.Title, phase.Steps)
		}
	}
	// Output:
	// Election Safety is violated after 8 steps:
	// - N-1 is elected without a vote from N-3 (3 steps)
	// - N-2 crashes and restarts (2 steps)
	// - N-3 is elected in the same term as N-1 (3 steps)
}
