package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"

	"raftplay/raft/external"
	"raftplay/raft/sim"
	"raftplay/server/budget"
	"raftplay/server/player"
	"raftplay/tests/randomrun"
)

// whatIfsPerRun is the number of what-ifs to attempt on each random run.
const whatIfsPerRun = 8

// writeWhatIfs prints a random run, and then some what-ifs on it. Each what-if is followed by {"instead":…}.
func writeWhatIfs(out *bufio.Writer, seed uint64) {
	config := sim.DefaultConfig()
	config.Nodes, config.Seed, config.Timers.Running = 3+2*int(seed%2), seed, seed%3 != 0
	config.Network.Reorder = seed%7 == 0
	if seed%5 == 4 { // These runs alternate between etcd and nodes that hide their state.
		impl, err := external.New("foreign", foreignNodes[seed/10%2], external.Options{BuiltIn: true})
		if err != nil {
			log.Fatal(err)
		}
		config.Implementation = impl
	}
	run, err := sim.NewRun(config)
	if err != nil {
		log.Fatal(err)
	}
	generator := randomrun.New(seed, randomrun.PlaygroundMix(config.Timers.Running))
	generator.Try(run, 10+int(seed%4)*10)
	writeRun(out, config, run.Journal())
	for range whatIfsPerRun {
		changes := generator.WhatIf(run.Journal())
		result, err := player.WhatIf(run, changes, budget.DefaultLimits())
		if err != nil { // Some messages cannot be changed, such as those of a client while timers are manual.
			continue
		}
		writeRun(out, config, result.Run.Journal())
		instead, err := json.Marshal(changes)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Fprintf(out, "{\"instead\":%s}\n", instead)
	}
}
