package main

import (
	"log"

	"raftplay/raft/external"
	"raftplay/raft/external/etcd"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/raft/sim"
	"raftplay/tests/randomrun"
)

// foreignNodes create the nodes of implementations that report different amounts of their state.
var foreignNodes = []func() (nodeproto.Node, error){
	func() (nodeproto.Node, error) { return etcd.New(), nil },
	externaltest.Factory(externaltest.Options{Opaque: true}),
	externaltest.Factory(externaltest.Options{Opaque: true, NoInferred: true, NoViews: true}),
	externaltest.Factory(externaltest.Options{Intercept: hideStateAfterHeartbeat}),
}

// hideStateAfterHeartbeat makes values that were known become unknown for one step.
func hideStateAfterHeartbeat(_ int, request *nodeproto.Request, reply *nodeproto.Reply) error {
	if request.Op == nodeproto.HeartbeatTimeout {
		reply.State = nodeproto.State{Role: reply.State.Role, Term: reply.State.Term}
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
	mix := randomrun.Mix{}.Moves(3, randomrun.Policy(sim.Random, 12)).Moves(1, randomrun.Request("add x 1")).
		Verbs(1, sim.Tick, sim.Transfer, sim.Timeout, sim.Heartbeat, sim.Crash, sim.Compact, sim.Wipe).Verbs(2, sim.Restart)
	randomrun.New(seed, mix).Try(run, actions)
	return run
}
