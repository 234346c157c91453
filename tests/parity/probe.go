//go:build probe

package main

import (
	"log"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// The probe build tag adds a test-only message type. Include a run that uses it, so that the
// JavaScript model is compared on that type too.
func init() {
	extraJournals = append(extraJournals, func() *trace.Journal { return probeRun().Journal() })
}

// probingImplementation wraps package raft so that leaders send Probe messages after every
// heartbeat.
type probingImplementation struct{}

func (probingImplementation) Name() string { return "probing" }
func (probingImplementation) Capabilities() engine.Capabilities {
	return engine.Raftplay{}.Capabilities()
}
func (probingImplementation) New(o engine.Options) engine.Node {
	return probingNode{engine.Raftplay{}.New(o)}
}

type probingNode struct{ engine.Node }

func (s probingNode) Clone() engine.Node     { return probingNode{s.Node.Clone()} }
func (s probingNode) Successor() engine.Node { return probingNode{s.Node.Successor()} }

func (s probingNode) Step(in *engine.Input) *engine.Output {
	out := s.Node.Step(in)
	if in.Kind == engine.HeartbeatTimeout {
		v := s.Observe().Visible
		out.Messages = append(out.Messages, raft.Probes(v.ID, v.CurrentTerm, v.CommitIndex, probeText)...)
	}
	return out
}

const probeText = "is \"anyone\" <there>?"

// probeRun returns a three-node run in which the leader sends two probes, one of which is lost.
func probeRun() *sim.Run {
	config := sim.DefaultConfig()
	config.Implementation = probingImplementation{}
	run, err := sim.NewRun(config)
	if err != nil {
		log.Fatal(err)
	}
	for _, a := range []sim.Action{
		{Do: sim.BeginSection, Title: "Probes"},
		{Do: sim.Timeout, Node: 1},
		{Do: sim.RunPolicy, Policy: sim.Drain},
		{Do: sim.CutLink, Node: 1, To: 3},
		{Do: sim.Heartbeat, Node: 1},
		{Do: sim.RunPolicy, Policy: sim.Drain, Until: &sim.StopCondition{When: sim.Handled, Type: raft.Probe}},
		{Do: sim.RunPolicy, Policy: sim.Drain},
		{Do: sim.Request, Node: 1, Command: "get x"},
	} {
		if err := run.Apply(a); err != nil {
			log.Fatalf("%s: %v", a.Do, err)
		}
	}
	return run
}
