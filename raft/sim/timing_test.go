package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/tests/testenv"
)

// clusterBuilder returns a function that builds the cluster that results from a scenario's settings and steps, with a given seed.
func clusterBuilder(t *testing.T, settings, steps string) func(seed uint64) *sim.Cluster {
	t.Helper()
	s, err := lang.Parse("test.yaml", fmt.Appendf(nil, "title: Test\n%s\nsteps: [expect: {leaders: none}, %s]\n", settings, steps))
	if err != nil {
		t.Fatal(err)
	}
	return func(seed uint64) *sim.Cluster {
		s.Config.Seed = seed
		p, err := s.Play()
		if err != nil {
			t.Fatal(err)
		}
		return p.Run().Cluster().Clone()
	}
}

func TestTimingWarningGivesTheCauseTheConsequenceAndTheFix(t *testing.T) {
	const slowLinks = "network: {from: N-1, to: N-2, latency: 400}, network: {from: N-1, to: N-3, latency: 400}, network: {from: N-2, to: N-3, latency: 400}"
	for _, c := range []struct{ settings, steps, want string }{
		{"", "", ""},
		{"nodes: 9\nprofile: production\ndisk: buffered", "", ""},
		{"nodes: 9\nprofile: raftengine", "", ""},
		{"nodes: 1\ntimers: {electionTimeout: 10, heartbeatInterval: 400}", "", ""},
		{"network: {lossPercent: 100}\ntimers: {heartbeatInterval: 140}", "crash: N-1, crash: N-2", ""},
		{"timers: {heartbeatInterval: 400}", "", "The heartbeat interval (400 ms) is too long for the election timeout (150–300 ms)*(§5.6)*was lost*about 50 ms"},
		{"timers: {heartbeatInterval: 400}\nprofile: production", "crash: N-1", "The heartbeat interval (400 ms)"},
		{"timers: {heartbeatInterval: 140}\nnetwork: {latency: 0-45}", "", "The heartbeat interval (140 ms)"},
		{"network: {latency: 400}", "", "The round trip (up to 800 ms) is too long*(§5.6)*first election*4,000–8,000 ms"},
		{"network: {latency: 0-400}", "", "The round trip (up to 800 ms)"},
		{"", "network: {latency: 400}", "The round trip (up to 800 ms)"},
		{"", slowLinks, "The round trip between N-1 and N-2 (up to 415 ms)"},
		{"", "network: {from: N-1, to: N-3, latency: 400}", "The round trip between N-1 and N-3 (up to 415 ms) is too long for the election timeout of N-1"},
		{"", "network: {from: N-1, to: N-3, latency: 100}", ""},
		{"disk: {mode: buffered, latency: 300}", "", "The round trip (up to 630 ms, including two disk flushes of 300 ms)"},
		{"nodes: 2\ndisk: {mode: buffered, latency: 1}", "override: {node: N-1, disk: {latency: 500-900}}",
			"(up to 931 ms, including disk flushes of 900 ms on N-1 and 1 ms on N-2)"},
		{"disk: buffered", "override: {node: N-2, disk: {latency: 1000}}", ""},
		{"nodes: 5\ntimers: {electionTimeout: 150}", "", "(fixed at 150 ms) is too narrow*30 ms*(§5.2, §9.3)*first election*150–300 ms"},
		{"overrides: {N-1: {heartbeatInterval: 400}, N-2: {heartbeatInterval: 900}}", "", "The heartbeat interval of N-2 (900 ms)"},
		{"overrides: {N-1: {clockSpeed: 10}, N-2: {clockSpeed: 10}, N-3: {clockSpeed: 9}}\nnetwork: {latency: 20}", "",
			"(15–30 ms, because its clock runs at 10 times"},
		{"overrides: {N-1: {clockSpeed: 10}, N-2: {clockSpeed: 10}, N-3: {clockSpeed: 10}}\nnetwork: {latency: 15}", "", "about 1,500–3,000 ms"},
		{"timers: {electionTimeout: 15-30}\noverrides: {N-1: {clockSpeed: 0.1}, N-2: {clockSpeed: 0.1}, N-3: {clockSpeed: 0.1}}", "",
			"(500 ms, because its clock runs at 0.1 times*interval to about 5 ms"},
		{"", strings.ReplaceAll(slowLinks, "400", "5-200"), "The latency from N-1 to N-2 (5–200 ms) varies too much*245 ms apart*about 735–1,470 ms"},
		{"timers: {heartbeatInterval: 400}\nnetwork: {latency: 0-110}", "", "The heartbeat interval (400 ms)*Lengthen the timeout to about 1,530–3,060 ms."},
		{"rules: {preVote: true}\noverrides: {N-1: {clockSpeed: 10}}", "", ""},
		{"nodes: 9\ntimers: {electionTimeout: 60000, heartbeatInterval: 1}\nnetwork: {latency: 60000}", "", "The round trip"},
		{"network: {latency: 3000}", "", "Lengthen the timeout to about 30,000–60,000 ms, or reduce the latency."},
		{"network: {latency: 5000}", "", "The round trip (up to 10,000 ms)*. Reduce the latency."},
		{"timers: {heartbeatInterval: 20000}\nnetwork: {latency: 0-110}", "", ". Shorten the interval, and make the latency vary less."},
		{"nodes: 5\ntimers: {electionTimeout: 40000}", "", "is too narrow*. Widen the range, or reduce the latency."},
	} {
		got := clusterBuilder(t, c.settings, c.steps)(1).CheckTiming()
		for part := range strings.SplitSeq(c.want, "*") {
			if !strings.Contains(got, part) || (got == "") != (c.want == "") {
				t.Errorf("settings %q, steps [%s]:\n got %q\nwant %q", c.settings, c.steps, got, c.want)
				break
			}
		}
	}
}

// measureLeadership runs clusters for 6 seconds each, with seeds that CheckTiming does not use. It returns the average number of
// leaders after the first, and the average time until the first in milliseconds.
func measureLeadership(t *testing.T, build func(seed uint64) *sim.Cluster, runs float64) (changes, wait float64) {
	const duration = 6000
	for seed := range uint64(runs) {
		c := build(100 + seed)
		var term raft.Term
		elected := int64(duration)
		c.OnStep(func(_ *engine.Input, n engine.Observation) {
			if n.Role == raft.Leader && n.CurrentTerm > term {
				if term > 0 {
					changes++
				}
				term, elected = n.CurrentTerm, min(elected, c.Now())
			}
		})
		if err := c.Apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elapsed, Ms: duration}}); err != nil {
			t.Fatal(err)
		}
		wait += float64(elected)
	}
	return changes / runs, wait / runs
}

// Settings near a threshold may or may not get a warning, so the limits for the two outcomes overlap.
func TestTimingWarningsAgreeWithSimulationOnAGrid(t *testing.T) {
	testenv.SkipIfSample(t)
	total, warned := 0, 0
	for _, cluster := range []string{"nodes: 3", "nodes: 5", "nodes: 3\nrules: {preVote: true, checkQuorum: true}",
		"nodes: 3\ndisk: {mode: buffered, latency: 10-40}"} {
		for _, high := range []float64{150, 170, 300, 450} {
			for _, heartbeat := range []int{50, 120, 150, 400} {
				for _, latency := range []string{"1", "5-15", "20-40", "0-70", "60-70", "200"} {
					settings := fmt.Sprintf("%s\ntimers: {mode: running, electionTimeout: 150-%g, heartbeatInterval: %d}\nnetwork: {latency: %s}",
						cluster, high, heartbeat, latency)
					build := clusterBuilder(t, settings, "")
					warning := build(1).CheckTiming()
					changes, wait := measureLeadership(t, build, 10)
					if changes == 0 && strings.Contains(warning, "was lost") { // A loss in one run of three can escape a small sample.
						changes, wait = measureLeadership(t, build, 40)
					}
					var agrees bool
					switch total++; {
					case warning == "":
						agrees = changes <= 1 && wait <= 4*high
					case strings.Contains(warning, "was lost"):
						warned, agrees = warned+1, changes >= 0.1
					default:
						warned, agrees = warned+1, wait >= 2*high
					}
					if !agrees {
						t.Errorf("%q: %.1f changes of leader, the first after %.0f ms, but the warning is %q", settings, changes, wait, warning)
					}
				}
			}
		}
	}
	t.Logf("%d of %d settings get a warning", warned, total)
}
