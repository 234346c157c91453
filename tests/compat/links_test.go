package compat

import (
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/link"
)

// ownWords is a scenario that the library does not have, with settings of every kind.
const ownWords = `title: "A lesson of one's own: <T> & ü"
about: |
  What a link carries **with** it.
tags: [own]
nodes: 4
profile: production
rules: {preVote: false, maxEntries: 2}
timers: {mode: running, election: 100-200, heartbeat: 30}
links: {latency: 2-30, loss: 20, duplicate: 20, reorder: true}
sending: held
seed: 18446744073709551615
sections:
  - title: Time passes
    prose: Somebody *leads*.
    uses: [elections]
    tests: [elections]
    steps:
      - wait: 500
      - ask: {node: N-1, command: add x 5, hold: answer}
      - wait: 200
      - expect: {violations: none}
`

// madeLink is a shared run, and the payload that carries it.
type madeLink struct {
	name, payload string
	run           *sim.Run
}

// makeLinks returns the links of a wing.
func makeLinks(t testing.TB) (made []madeLink) {
	t.Helper()
	add := func(name string, run *sim.Run, cursor int, words func(*link.Run)) {
		r := link.Of(run, cursor)
		if words != nil {
			words(&r)
		}
		made = append(made, madeLink{name, must[string](t)(r.Pack()), run})
	}
	plain := func(name string, run *sim.Run) { add(name, run, run.Journal().Len(), nil) }
	for i, p := range raft.Profiles {
		plain("three-clicks-"+p.Name, clicked(t, begin(t, p.Name, nil), 3, uint64(i)))
		plain("clicks-"+p.Name, clicked(t, begin(t, p.Name, func(c *sim.Config) { c.Nodes = 5 }), 200, uint64(10+i)))
		plain("held-"+p.Name, clicked(t, begin(t, p.Name, func(c *sim.Config) { c.HeldSending = true }), 120, uint64(20+i)))
		plain("timers-"+p.Name, clicked(t, begin(t, p.Name, func(c *sim.Config) {
			c.Nodes, c.Timers.Running, c.Seed = 4, true, 9
			c.Links.Loss, c.Links.Duplicate, c.Links.Reorder = 30, 30, true
		}), 60, uint64(30+i)))
	}
	plain("nothing-done", begin(t, "paper", nil))
	plain("one-node", clicked(t, begin(t, "paper", func(c *sim.Config) { c.Nodes = 1 }), 10, 40))
	plain("fifteen-nodes", clicked(t, begin(t, "production", func(c *sim.Config) { c.Nodes = raft.MaxNodes }), 150, 41))
	plain("a-thousand-clicks", clicked(t, begin(t, "paper", func(c *sim.Config) { c.Nodes = 5 }), 1000, 42))
	add("every-verb", everyVerb(t), 30, nil)
	plain("every-verb-of-office", everyVerbOfOffice(t))
	plain("every-rule-the-other-way", clicked(t, begin(t, "paper", func(c *sim.Config) {
		for _, rule := range raft.RuleList {
			rule.Set(&c.Rules, !rule.On(c.Rules))
		}
		c.Rules.MaxEntries = 3
	}), 150, 43))
	whole := begin(t, "paper", func(c *sim.Config) { c.Nodes = 5 })
	all(t, whole, sim.Action{Do: sim.Timeout, Node: 2}, sim.Action{Do: sim.RunPolicy, Policy: sim.Random})
	cut := must[*sim.Run](t)(whole.Fork(20)) // in the middle of a policy's run
	all(t, cut, sim.Action{Do: sim.Campaign, Node: 3}, sim.Action{Do: sim.RunPolicy, Policy: sim.Drain})
	plain("a-policy-cut", cut)
	own := must[*scenarios.Scenario](t)(scenarios.Parse("own.yaml", []byte(ownWords)))
	add("own-words", must[*scenarios.Player](t)(own.Play()).Run(), 7, func(r *link.Run) { r.Source = ownWords })
	for _, name := range scenarios.List() {
		story := must[*scenarios.Scenario](t)(scenarios.Load(name))
		add("scenario-"+name, must[*scenarios.Player](t)(story.Play()).Run(), 5, func(r *link.Run) { r.Scenario = name })
	}
	return made
}
