package bugs_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/sim"
	"raftplay/tests/randomrun"
	"raftplay/tests/testenv"
)

// Whenever a node behaves differently because of a misconfigured rule, a note of that step names
// the rule, and no other note cites the rule's section. The test checks each rule in its bug
// scenario and in random runs with a second rule changed.
func TestEveryDeviationIsReportedInANote(t *testing.T) {
	w := &deviationChecker{t: t, named: map[string]int{}}
	for _, rule := range prescribedRules() {
		s := load(t, rule.Name)
		s.Config.Implementation = w
		if _, err := s.Play(); err != nil {
			t.Fatal(err)
		}
		if w.named[rule.Name] == 0 {
			t.Errorf("no step of the scenario %s reports a deviation from its rule", rule.Name)
		}
		for seed := range testenv.SampleSize(uint64(8)) {
			rng := rand.New(rand.NewPCG(seed, uint64(rule.ID)))
			config := s.Config
			config.Seed, config.Timers.Running = seed, true
			config.Network = sim.Network{LatencyMin: 1, LatencyMax: 80, Loss: 50, Duplicate: 100, Reorder: true}
			other := prescribedRules()[rng.IntN(len(prescribedRules()))]
			other.Set(&config.Rules, rng.IntN(2) == 0)
			playRandomFaults(t, config, rng)
		}
	}
	if testenv.IsSample() {
		return // A sample is too small to reach every case.
	}
	if len(w.named) < len(prescribedRules())-2 || w.steps < 20_000 {
		t.Errorf("%d steps reported deviations only from %v", w.steps, w.named)
	}
}

// playRandomFaults plays a run with random crashes, partitions, requests and elections.
func playRandomFaults(t *testing.T, config sim.Config, rng *rand.Rand) {
	t.Helper()
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	faults := randomrun.Mix{}.Verbs(2, sim.Restart).Verbs(1, sim.Crash, sim.Isolate, sim.Heal, sim.Campaign, sim.StepDown).
		Moves(1, randomrun.Request("add x 1"))
	for range 60 {
		randomrun.Generator{Rand: rng, Mix: faults}.Try(run, 1)
		_ = run.Apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elapsed, Ms: 60}})
	}
}

// deviationChecker is a node implementation whose nodes repeat every step with each misconfigured
// rule corrected, and compare the outcomes.
type deviationChecker struct {
	engine.Raftplay
	t     *testing.T
	named map[string]int // number of deviation notes per rule
	steps int
}

func (w *deviationChecker) New(o engine.Options) engine.Node {
	return &checkedNode{Node: w.Raftplay.New(o), w: w, rules: o.Rules, corrected: w.correctedOptions(o)}
}

// correctedOptions returns, for each rule that o sets in a way that Raft forbids, a copy of o with
// that rule corrected.
func (w *deviationChecker) correctedOptions(o engine.Options) map[string]engine.Options {
	out := map[string]engine.Options{}
	for _, rule := range prescribedRules() {
		if rule.DeviatesIn(o.Rules) {
			with := o
			rule.Set(&with.Rules, !rule.IsEnabled(o.Rules))
			out[rule.Name] = with
		}
	}
	return out
}

// checkedNode is a node whose steps are verified by a deviationChecker.
type checkedNode struct {
	engine.Node
	w         *deviationChecker
	rules     raft.Rules
	corrected map[string]engine.Options
}

func (s *checkedNode) Clone() engine.Node     { c := *s; c.Node = s.Node.Clone(); return &c }
func (s *checkedNode) Successor() engine.Node { c := *s; c.Node = s.Node.Successor(); return &c }

func (s *checkedNode) Step(in *engine.Input) *engine.Output {
	before := s.Node.Clone()
	out := s.Node.Step(in)
	s.w.steps++
	names, texts := map[string]bool{}, []string(nil)
	notes := func(yield func(raft.Note) bool) {
		for _, n := range out.Notes {
			if !yield(n) {
				return
			}
		}
	}
	for _, rule := range prescribedRules() {
		for n := range notes {
			if n.Code == rule.DeviationNote() {
				names[rule.Name] = true
				s.w.named[rule.Name]++
			}
		}
	}
	for n := range notes {
		if n.Code.Kind().Flags&raft.Deviates == 0 {
			texts = append(texts, n.String())
		}
	}
	for name, with := range s.corrected {
		other := before.Clone()
		other.Step(&engine.Input{Kind: engine.Configure, Now: in.Now, Settings: &with})
		same := observableOutcome(s.Node, out) == observableOutcome(other, other.Step(in))
		if same == names[name] {
			s.w.t.Errorf("with %s corrected, the node behaves the same: %t, but a note reports a deviation: %t\n%v\n%s",
				name, same, names[name], in, strings.Join(texts, "\n"))
		}
	}
	return out
}

// observableOutcome summarizes a node's state, timers and messages after a step, without its notes.
func observableOutcome(s engine.Node, out *engine.Output) string {
	text := fmt.Sprint(out.Election, out.Heartbeat, s.Fingerprint())
	for i := range out.Messages {
		text += fmt.Sprint(" ", out.Messages[i].To, out.Messages[i].Digest())
	}
	return text
}
