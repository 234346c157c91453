package main

import (
	"log"
	"math/rand/v2"

	"raftplay/raft"
	"raftplay/raft/external"
	"raftplay/raft/external/etcd"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/external/protocol"
	"raftplay/raft/sim"
)

// foreignNodes create the nodes of implementations that report different amounts of their state.
var foreignNodes = []func() (protocol.Node, error){
	func() (protocol.Node, error) { return etcd.New(), nil },
	externaltest.Factory(externaltest.Options{Opaque: true}),
	externaltest.Factory(externaltest.Options{Opaque: true, NoInferred: true, NoViews: true}),
	externaltest.Factory(externaltest.Options{Intercept: hideStateAfterHeartbeat}),
}

// hideStateAfterHeartbeat makes values that were known become unknown for one step.
func hideStateAfterHeartbeat(_ int, request *protocol.Request, reply *protocol.Reply) error {
	if request.Op == protocol.HeartbeatTimeout {
		reply.State = protocol.State{Role: reply.State.Role, Term: reply.State.Term}
	}
	return nil
}

// playForeignRun attempts the given number of random actions on one of [foreignNodes].
func playForeignRun(seed uint64, actions int) *sim.Run {
	impl, err := external.New("foreign", foreignNodes[seed%uint64(len(foreignNodes))], external.Options{BuiltIn: true})
	if err != nil {
		log.Fatal(err)
	}
	config := sim.DefaultConfig()
	config.Implementation, config.Seed = impl, seed
	run, err := sim.NewRun(config)
	if err != nil {
		log.Fatal(err)
	}
	r := rand.New(rand.NewPCG(seed, 1))
	for range actions {
		node := raft.NodeID(1 + r.IntN(config.Nodes))
		deliver := sim.Action{Do: sim.RunPolicy, Policy: sim.Random, Count: 1 + r.IntN(12)}
		choices := []sim.Action{deliver, deliver, deliver, {Do: sim.Request, Node: node, Command: "add x 1"},
			{Do: sim.Tick, Node: node, Ms: 200}, {Do: sim.Transfer, Node: node, To: node%3 + 1}}
		for _, verb := range []sim.Verb{sim.Timeout, sim.Heartbeat, sim.Crash, sim.Restart, sim.Restart, sim.Compact} {
			choices = append(choices, sim.Action{Do: verb, Node: node})
		}
		_ = run.Apply(choices[r.IntN(len(choices))]) // A rejected action leaves the run unchanged.
	}
	return run
}
