package faults

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/tests/testenv"
)

const (
	defaultExplainedRuns = 200
	// searchedRuns is the number of further runs that are played, but checked only if they have a new pair of
	// notes. Playing a run is about 40 times faster than checking it.
	searchedRuns = 6000
)

var explainedRuns = flag.Int("explained-runs", defaultExplainedRuns, "number of random runs whose explanations are checked")

// Every note, caption, "Why?" summary and line of pseudocode is true in the state that it describes,
// and none lacks a claim. The claims are in tests/claims. They are checked in the library's scenarios,
// the regression scenarios and random runs that also break the assumptions of Raft. Only the scenarios
// edit nodes, because an arbitrary edit can falsify any reason, and explanations warn of that. Unless it is shortened
// or given another seed, the test also fails for each sentence that no run reaches. For a longer run, use:
//
//	go test ./tests/faults -run TestEveryExplanationIsTrue -timeout 0 -explained-runs 100000 -v
func TestEveryExplanationIsTrue(t *testing.T) {
	testenv.RequireTool(t, "node", "nodejs")
	count := *explainedRuns
	if testing.Short() {
		count = testenv.SampleSize(min(count, 100))
	}
	var report bytes.Buffer
	checker := exec.CommandContext(t.Context(), "node", "../claims/main.js")
	played := count
	if count >= defaultExplainedRuns {
		played += searchedRuns
	}
	// Other seeds can miss a rare sentence by chance, which says nothing about the code.
	if count >= defaultExplainedRuns && *firstSeed == defaultSeed {
		checker.Args = append(checker.Args, "--coverage")
	}
	checker.Stdout, checker.Stderr = &report, &report
	stdin, err := checker.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := checker.Start(); err != nil {
		t.Fatal(err)
	}
	// A write fails only if the checker has exited, which Wait reports.
	out := bufio.NewWriter(stdin)
	library := loadScenarios(t)
	for _, name := range testenv.Sample(slices.Sorted(maps.Keys(library))) {
		player, err := library[name].Play()
		if err != nil {
			t.Fatal(err)
		}
		writeRun(t, out, "the scenario "+name, player.Run())
	}
	seen := map[notePair]bool{}
	for i := range played {
		seed := *firstSeed + uint64(i)
		if run := playUnrestrictedSchedule(seed, (*generator).breakAssumption); addNotePairs(run, seen) || i < count {
			writeRun(t, out, fmt.Sprintf("go test ./tests/faults -run %s -seed %d -explained-runs 1", t.Name(), seed), run)
		}
	}
	out.Flush()
	stdin.Close()
	if err := checker.Wait(); err != nil {
		t.Errorf("the checker failed: %v", err)
	}
	t.Log(report.String())
}

// notePair is two notes of the same event. Which of them explains the event depends on both.
type notePair [2]raft.NoteCode

// addNotePairs adds the run's pairs of notes to seen, and reports whether any of them is new. A note also
// pairs with itself. Deviations are left out, because they never supply a caption.
func addNotePairs(run *sim.Run, seen map[notePair]bool) bool {
	known := len(seen)
	for e := range run.Journal().Events(0) {
		for a := range e.Notes.All() {
			for b := range e.Notes.All() {
				if (a.Code.Kind().Flags|b.Code.Kind().Flags)&raft.Deviates == 0 {
					seen[notePair{a.Code, b.Code}] = true
				}
			}
		}
	}
	return len(seen) > known
}

// loadScenarios returns the library's scenarios, the regression scenarios and those in testdata, by name.
// The latter reach sentences that need too many coincidences for a random run, and situations that were once
// explained incorrectly.
func loadScenarios(t *testing.T) map[string]*lang.Scenario {
	all := map[string]*lang.Scenario{}
	regressions, err := filepath.Glob("../../scenarios/testdata/regressions/*.yaml")
	own, ownErr := filepath.Glob("testdata/*.yaml")
	if err := cmp.Or(err, ownErr); err != nil {
		t.Fatal(err)
	}
	for _, path := range append(regressions, own...) {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if all[path], err = lang.Parse(path, text); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range scenarios.List() {
		if all[name], err = lang.Load(name); err != nil {
			t.Fatal(err)
		}
	}
	return all
}

// writeRun writes a run as one line of JSON. The checker prints name if it finds a false statement.
func writeRun(t *testing.T, w io.Writer, name string, run *sim.Run) {
	rules, err := json.Marshal(sim.RulesByName(run.Config().Rules))
	if err != nil {
		t.Fatal(err)
	}
	line := fmt.Appendf(nil, `{"name":%q,"nodes":%d,"rules":%s,"events":[`, name, run.Journal().Nodes(), rules)
	for e := range run.Journal().Events(0) {
		line = append(e.AppendJSON(line), ',')
	}
	fmt.Fprintf(w, "%s]}\n", line[:len(line)-1])
}

// playUnrestrictedSchedule plays a random schedule that may break any assumption of Raft. It uses
// all profiles, turns off safety rules, interferes with leases, and calls interfere at about
// one step in 20. It continues after a violation, because explanations matter most from then on.
func playUnrestrictedSchedule(seed uint64, interfere func(*generator)) *sim.Run {
	r := rand.New(rand.NewPCG(seed, 1))
	g := generator{Rand: r, harness: newHarness(unrestrictedConfig(r))}
	if g.chance(25) {
		for _, next := range g.establishLeader() {
			g.apply(next())
		}
		for _, next := range rarePatterns[g.IntN(len(rarePatterns))](&g) {
			g.apply(next())
		}
	}
	for range 40 + r.IntN(80) {
		switch k := r.IntN(100); {
		case k < 5:
			interfere(&g)
		case k < 12:
			g.do(g.adminAction())
		case k < 20:
			g.do(sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Count: 30})
		default:
			g.apply(g.anyStep())
		}
	}
	return g.run
}

// unrestrictedConfig returns a configuration of one to five nodes in any profile. Half of the time
// it toggles up to three arbitrary rules.
func unrestrictedConfig(r *rand.Rand) sim.Config {
	c := randomConfig(r)
	for c.Nodes > 5 {
		c = randomConfig(r)
	}
	switch r.IntN(6) {
	case 0, 3:
		c.Rules = raft.Profiles[r.IntN(len(raft.Profiles))].Rules
	case 1:
		c.Rules.ReadIndex, c.Rules.LeaseReads = true, true
	case 2:
		c.Rules.ChunkedSnapshots = true
	}
	for range r.IntN(2) * (1 + r.IntN(3)) {
		raft.RuleList[r.IntN(len(raft.RuleList))].Toggle(&c.Rules)
	}
	return c
}

// breakAssumption wipes a node, forces a configuration, or makes a node request its own
// membership change.
func (g *generator) breakAssumption() {
	id := g.node()
	switch k := g.IntN(8); {
	case k < 2:
		g.wipe(id)
	case k < 3:
		g.do(sim.Action{Do: sim.ForceConfiguration, Nodes: g.nodeSubset()})
	case g.rules.NodesRequestMembership:
		g.do(sim.Action{Do: []sim.Verb{sim.Join, sim.Leave}[g.IntN(2)], Node: id + raft.NodeID(g.IntN(2)), To: g.likelyLeader()})
	}
}
