package puzzle

import (
	"flag"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/tests/testenv"
)

var longOccurrence = flag.Bool("long", false, "compare CanOccur with larger exhaustive searches and more random runs")

// simulateStates calls visit with the state of a random run of the simulator after every few actions.
// The run stays within the size of an exam question.
func simulateStates(t *testing.T, seed uint64, visit func(Puzzle)) {
	rng := rand.New(rand.NewPCG(seed, 0))
	config := sim.DefaultConfig()
	config.Nodes, config.Rules.LeaderNoOp, config.Rules.MaxEntries = 3+rng.IntN(5), false, []int{1, 1, 2, 20}[rng.IntN(4)]
	cluster, err := sim.New(config)
	if err != nil {
		t.Fatal(err)
	}
	nodes := raft.FirstNodes(config.Nodes).IDs()
	// Messages flow mostly within a group that changes now and then, which makes logs diverge.
	var group, crashed raft.NodeSet
	for step := range 1200 {
		id := nodes[rng.IntN(len(nodes))]
		node := cluster.Observe(id)
		var messages []trace.MessageID
		for message, m := range cluster.Inbox(id) {
			if group.Has(id) && group.Has(m.From) || rng.IntN(60) == 0 {
				messages = append(messages, message)
			}
		}
		var a sim.Action
		switch roll := rng.IntN(100); {
		case step%25 == 0:
			group = raft.NodeSet(rng.Uint32() | rng.Uint32()&rng.Uint32())
		case crashed.Has(id):
			a, crashed = sim.Action{Do: sim.Restart, Node: id}, crashed.Without(id)
		case roll < 1:
			a, crashed = sim.Action{Do: sim.Crash, Node: id}, crashed.With(id)
		case roll < 4 && group.Has(id) && node.CurrentTerm < 8:
			a = sim.Action{Do: sim.Timeout, Node: id}
		case roll < 25 && node.Role == raft.Leader && len(node.Log.Entries) < 12:
			a = sim.Action{Do: sim.Request, Node: id, Command: "set x 1"}
		case roll < 35 && node.Role == raft.Leader:
			a = sim.Action{Do: sim.Heartbeat, Node: id}
		case len(messages) > 0 && roll < 45:
			a = sim.Action{Do: []sim.Verb{sim.Deliver, sim.Duplicate, sim.Drop}[roll%3], Message: messages[rng.IntN(len(messages))]}
		case len(messages) > 0:
			a = sim.Action{Do: sim.Deliver, Message: messages[len(messages)-1]}
		}
		if a.Do != "" {
			if err := cluster.Apply(a); err != nil {
				t.Fatalf("seed %d: %v", seed, err)
			}
		}
		if step%100 != 99 {
			continue
		}
		p := Puzzle{Crashed: crashed}
		for _, id := range nodes {
			node := cluster.Observe(id)
			var log []raft.Term
			for _, e := range node.Log.Entries {
				log = append(log, e.Term)
			}
			p.Logs, p.Terms, p.Commits = append(p.Logs, log), append(p.Terms, node.CurrentTerm), append(p.Commits, node.CommitIndex)
			if node.Role == raft.Leader {
				p.Leader = id
			}
		}
		visit(p)
	}
}

func countSeeds(regular, long uint64) uint64 {
	if *longOccurrence {
		return long
	}
	return regular
}

// A failure prints the puzzle, which "raftplay logs" takes as its argument.
func TestEveryStateOfTheSimulatorCanOccur(t *testing.T) {
	for seed := range countSeeds(60, 3000) {
		simulateStates(t, seed, func(p Puzzle) {
			for _, p := range []Puzzle{p, {Logs: p.Logs, Terms: p.Terms}, {Logs: p.Logs, Commits: p.Commits, Leader: p.Leader}, {Logs: p.Logs}} {
				if o := CanOccur(p, nil); o.Verdict != Yes {
					t.Errorf("raftplay logs '%v': got %s: %s", p, o.Verdict, o.Reason)
				} else if seed%4 == 0 {
					replayWitness(t, p, o)
				}
			}
		})
	}
}

// growLogs returns 5 to 7 logs that are branches of a random tree with up to 8 terms and 12 entries.
// They satisfy Log Matching, so only the elections can rule them out.
func growLogs(rng *rand.Rand) (logs [][]raft.Term) {
	branches := [][]raft.Term{nil}
	for term := raft.Term(1); term <= 8; term++ {
		if base := branches[len(branches)-1-rng.IntN(min(3, len(branches)))]; rng.IntN(6) > 0 {
			base = base[:len(base)-rng.IntN(min(2, len(base))+1)]
			log := slices.Concat(base, slices.Repeat([]raft.Term{term}, 1+rng.IntN(4)))
			branches = append(branches, log[:min(12, len(log))])
		}
	}
	for range 5 + rng.IntN(3) {
		log := branches[rng.IntN(len(branches))]
		logs = append(logs, log[:len(log)-rng.IntN(min(1, len(log))+1)])
	}
	return logs
}

// mutate changes one log or one setting of p.
func mutate(rng *rand.Rand, p Puzzle) Puzzle {
	p.Logs, p.Terms, p.Commits = slices.Clone(p.Logs), slices.Clone(p.Terms), slices.Clone(p.Commits)
	i, other := rng.IntN(len(p.Logs)), p.Logs[rng.IntN(len(p.Logs))]
	switch rng.IntN(5) {
	case 0:
		p.Logs[i] = other[:rng.IntN(len(other)+1)]
	case 1:
		p.Logs[i] = slices.Concat(p.Logs[i][:rng.IntN(len(p.Logs[i])+1)], []raft.Term{max(1, p.Terms[i])})
	case 2:
		p.Terms[i] = raft.Term(1 + rng.IntN(8))
	case 3:
		p.Commits[i] = raft.Index(rng.IntN(len(p.Logs[i]) + 1))
	case 4:
		p.Leader = raft.NodeID(i + 1)
	}
	return p
}

func TestExamSizedPuzzlesAreDecided(t *testing.T) {
	testenv.SkipIfSample(t)
	counts := map[string]map[Verdict]int{}
	var yields []int // yields measures the work for each puzzle.
	try := func(kind string, p Puzzle) {
		yields = append(yields, 0)
		o := CanOccur(p, func() { yields[len(yields)-1]++ })
		if counts[kind] == nil {
			counts[kind] = map[Verdict]int{}
		}
		switch counts[kind][o.Verdict]++; o.Verdict {
		case Yes:
			if _, err := o.Run(); err != nil {
				t.Errorf("raftplay logs '%v': %v", p, err)
			}
		case Unknown:
			// A few commit indexes depend on choices that the paper leaves to the implementation.
			if !strings.Contains(o.Reason, "AppendEntries") {
				t.Errorf("raftplay logs '%v': %s", p, o.Reason)
			}
		}
	}
	for seed := range countSeeds(20, 600) {
		rng := rand.New(rand.NewPCG(seed, 1))
		for range 10 {
			p := Puzzle{Logs: growLogs(rng)}
			try("random logs", p)
			for _, log := range p.Logs {
				p.Terms = append(p.Terms, max(slices.Max(append([]raft.Term{0}, log...)), raft.Term(6+rng.IntN(3))))
			}
			try("random logs with terms", p)
			p.Terms, p.Leader = nil, raft.NodeID(1+rng.IntN(len(p.Logs)))
			try("random logs with a leader", p)
		}
		simulateStates(t, seed, func(p Puzzle) { try("mutated states", mutate(rng, p)) })
	}
	slices.Sort(yields)
	t.Logf("verdicts: %v; 99%% of the puzzles took under %d steps, and all took under %d",
		counts, (yields[len(yields)*99/100]+1)*yieldInterval, (slices.Max(yields)+1)*yieldInterval)
}
