package sim_test

import (
	"fmt"
	"log"

	"raftplay/raft"
	"raftplay/raft/sim"
)

// This example elects a leader in a three-node cluster, replicates a command, and then forks the
// run to see what happens if the leader crashes before it receives that command.
func Example() {
	run, err := sim.NewRun(sim.DefaultConfig())
	if err != nil {
		log.Fatal(err)
	}
	apply := func(run *sim.Run, actions ...sim.Action) {
		for _, a := range actions {
			if err := run.Apply(a); err != nil {
				log.Fatal(err)
			}
		}
	}
	deliverAll := sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}

	// Timers are manual by default, so nothing happens until an action fires one.
	apply(run, sim.Action{Do: sim.Timeout, Node: 1}, deliverAll)
	afterElection := run.Journal().Len()

	apply(run, sim.Action{Do: sim.Request, Node: 1, Command: "set x 1"}, deliverAll)
	leader := run.Cluster().Observe(1)
	fmt.Printf("N-1 is %s in term %d with commitIndex %d\n", leader.Role, leader.CurrentTerm, leader.CommitIndex)

	// A fork shares the run's history up to an event and then continues independently.
	fork, err := run.Fork(afterElection)
	if err != nil {
		log.Fatal(err)
	}
	apply(fork, sim.Action{Do: sim.Crash, Node: 1}, sim.Action{Do: sim.Timeout, Node: 2}, deliverAll)
	fmt.Println("N-2 is leader in the fork:", fork.Cluster().Observe(2).Role == raft.Leader)

	// An impossible action returns an error and changes nothing.
	fmt.Println(fork.Apply(sim.Action{Do: sim.Heartbeat, Node: 1}))

	// Output:
	// N-1 is leader in term 1 with commitIndex 2
	// N-2 is leader in the fork: true
	// N-1 is down: restart it first
}
