package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/scenarios/lang"
	"raftplay/tests/testenv"
)

// In every format, a counterexample has one section per phase. The verdict and the root cause are in the
// output if the format has a place for them.
func TestExploreExplainsCounterexample(t *testing.T) {
	testenv.SkipIfShort(t)
	for format, heading := range map[string]string{
		"html":     `"title":"N-3 is elected in the same term as N-1"`,
		"text":     "Section 2: N-3 is elected in the same term as N-1",
		"rst":      "N-3 is elected in the same term as N-1",
		"json":     "N-3 is elected in the same term as N-1",
		"table":    "Section 2: N-3 is elected in the same term as N-1",
		"markdown": "## Section 2: N-3 is elected in the same term as N-1",
		"scenario": "  - title: N-3 is elected in the same term as N-1",
	} {
		out, stderr, status := raftplay("", "explore", "--rules", "votesOncePerTerm=false", "--format", format)
		if status != exitFailure || !strings.Contains(out, heading) {
			t.Errorf("%s: status %d\n%s", format, status, out)
		}
		text, other := out, stderr
		if format == "table" {
			text, other = stderr, out
		}
		for _, want := range []string{"Election Safety is violated after 6 steps.", "Bounds: 3 nodes", "Root cause at event 17: N-2 votes for N-3"} {
			if !strings.Contains(text, want) || strings.Contains(other, want) {
				t.Errorf("%s: %q is missing or in the wrong stream:\n%.2000s\n%s", format, want, out, stderr)
			}
		}
	}
}

func TestExploreTellsEachEventOnce(t *testing.T) {
	out, stderr, _ := raftplay("", "explore", "--rules", "votesOncePerTerm=false")
	for _, text := range []string{"N-2 votes for N-1", "N-1 is elected without", "N-1 has 2 of 3 votes", "is violated at event"} {
		if count := strings.Count(out+stderr, text); count != 1 {
			t.Errorf("%q occurs %d times:\n%s%s", text, count, out, stderr)
		}
	}
}

func TestExploreSavesVerdictWithoutTrace(t *testing.T) {
	testenv.SkipIfSample(t)
	enterDirectory(t, nil)
	for _, file := range []string{"out.txt", "out.yaml", "out.md", "out.json", "out.html"} {
		for want, args := range map[string][]string{
			"No trace exists within these bounds": {"--budget", "timeouts=1"},
			"Election Safety forbids":             {"failover", "--from", "30", "--goal", "{leaders: at least 2, term: 1}"},
		} {
			out, stderr, status := raftplay("", append([]string{"explore", "-o", file}, args...)...)
			saved, _ := os.ReadFile(file)
			if status != exitOK || !strings.Contains(string(saved), want) || strings.Contains(out+stderr, want) {
				t.Errorf("%s %q: status %d\n%s%s%.2000s", file, args, status, out, stderr, saved)
			}
		}
	}
	if _, stderr, status := raftplay("", "run", "out.yaml"); status != exitOK {
		t.Errorf("the saved scenario fails: %s", stderr)
	}
}

func TestExploreSelectsRun(t *testing.T) {
	const source = "title: T\nsections:\n  - {title: A, steps: [{crash: N-1}]}\n" +
		"  - {title: B, startOver: {nodes: 5, steps: [{timeout: N-5}]}, steps: [{crash: N-2}]}\n"
	const warning = "only the first of the scenario's 2 runs"
	if _, stderr, status := raftplay(source, "explore", "--budget", "timeouts=0", "-"); status != exitOK || !strings.Contains(stderr, warning) {
		t.Errorf("without --run: status %d, stderr %q", status, stderr)
	}
	saved, stderr, _ := raftplay(source, "explore", "--run", "2", "--goal", "{leaders: N-5}", "--format", "scenario", "-")
	if strings.Contains(stderr, warning) {
		t.Errorf("with --run: stderr %q", stderr)
	}
	if out, stderr, status := raftplay(saved, "run", "-"); status != exitOK || !strings.Contains(out, "N-5") || strings.Contains(out, "Run 2") {
		t.Errorf("the saved trace should be the second run alone: status %d\n%s%s%s", status, stderr, out, saved)
	}
	for want, args := range map[string][]string{"there is no run 3": {"--run", "3", "-"}, "--run requires a scenario": {"--run", "2"}} {
		if _, stderr, _ := raftplay(source, append([]string{"explore"}, args...)...); !strings.Contains(stderr, want) {
			t.Errorf("%q: stderr %q, want %q", args, stderr, want)
		}
	}
}

// --profile and --rules apply to a new cluster and to a scenario, and a saved trace keeps them.
func TestExploreChangesRules(t *testing.T) {
	testenv.SkipIfShort(t)
	const start = "title: T\nnodes: 4\nsteps:\n  - timeout: N-1\n  - drain\n  - expect: {leaders: N-1}\n"
	for _, c := range []struct {
		args   []string
		status int
		saved  string
	}{
		{[]string{"--goal", "{roles: {some: pre-candidate}}"}, exitOK, ""},
		{[]string{"--goal", "{roles: {some: pre-candidate}}", "--profile", "production"}, exitFailure, "profile: production"},
		{[]string{"--goal", "{roles: {some: pre-candidate}}", "--profile", "production", "--rules", "preVote=false"}, exitOK, ""},
		{[]string{"--goal", "{roles: {N-4: pre-candidate}, leaders: N-1}", "--rules", "preVote=true", "-"}, exitFailure, "preVote: true"},
		{[]string{"--goal", "{roles: {N-4: pre-candidate}}", "--profile", "production", "--from", "0", "-"}, exitFailure, "nodes: 4"},
	} {
		source, stderr, status := raftplay(start, append([]string{"explore", "--budget", "timeouts=1", "--format", "scenario"}, c.args...)...)
		if status != c.status || !strings.Contains(source, c.saved) {
			t.Errorf("%v: status %d\n%s%s", c.args, status, stderr, source)
		} else if _, stderr, status := raftplay(source, "run", "-"); source != "" && status != exitOK {
			t.Errorf("%v: the saved trace fails: %s\n%s", c.args, stderr, source)
		}
	}
	_, stderr, _ := raftplay("", "explore", "votesOncePerTerm", "--rules", "votesOncePerTerm=true", "--profile", "fast")
	if !strings.Contains(stderr, `--profile: unknown profile "fast"`) {
		t.Errorf("unexpected error for an unknown profile: %s", stderr)
	}
	_, stderr, _ = raftplay("title: T\nsteps:\n  - timeout: N-1\n  - deliver: {to: N-2}\n  - deliver: {to: N-1}\n  - heartbeat: N-1\n",
		"explore", "--rules", "preVote=true", "-")
	if !strings.Contains(stderr, "not possible under these rules") || !strings.Contains(stderr, "--from") {
		t.Errorf("unexpected error for a run that the new rules do not allow: %s", stderr)
	}
}

// A trace can be saved as a scenario that replays it.
func TestExploreSavesTraceAsScenario(t *testing.T) {
	testenv.SkipIfShort(t)
	source, _, _ := raftplay("", "explore", "--from", "30", "--budget", "timeouts=1", "--goal", "{roles: {N-2: leader}}", "--format", "scenario", "failover")
	s, err := lang.Parse("found", []byte(source))
	if err != nil {
		t.Fatalf("%v\n%s", err, source)
	}
	last := s.Sections[len(s.Sections)-1]
	if last.Title != "N-2 is elected without a vote from N-3" || !strings.Contains(last.Text, "Step 3. After this step, the goal holds: N-2 is leader.") {
		t.Errorf("%+v", last)
	}
}

func TestExploreChecksLiveness(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, c := range []struct {
		rules  string
		status int
		want   string
	}{
		{"preVote=true,termInPreVoteReply=false", exitFailure, "Liveness is violated after 9 steps. The check simulated recoveries for up to 40 " +
			"election timeouts, and none committed a command that was sent after the first 5. This does not prove that the cluster can never recover."},
		{"preVote=false", exitOK, "Liveness holds within these bounds, but only because crashed nodes are assumed to restart."},
	} {
		out, _, status := raftplay("", "explore", "--liveness", "--nodes", "2", "--budget", "timeouts=3,crashes=1", "--bounds", "terms=3", "--rules", c.rules)
		if status != c.status || !strings.Contains(out, c.want) {
			t.Errorf("%s: status %d\n%s", c.rules, status, out)
		}
	}
}

// Random search finds and shrinks a trace that is too deep for the breadth-first search.
func TestExploreFallsBackToRandomSearch(t *testing.T) {
	testenv.SkipIfShort(t)
	out, _, status := raftplay("", "explore", "--rules", "commitsOwnTermOnly=false", "--goal", "Leader Completeness",
		"--budget", "timeouts=4,heartbeats=1", "--bounds", "terms=4", "--max-states", "150000")
	if status != exitFailure || !strings.Contains(out, "Leader Completeness is violated after ") || !strings.Contains(out, "none of which can be removed") {
		t.Errorf("status %d\n%s", status, out)
	}
}

// Each safety rule gets a row with the violated invariant and the trace length, or with the bounds
// that were searched in vain.
func TestExploreAllRulesCoversEverySafetyRule(t *testing.T) {
	testenv.SkipIfShort(t)
	out, stderr, status := raftplay("", "explore", "--all-rules", "--max-states", "5000", "--random-time", "0s")
	if status != exitOK {
		t.Fatalf("status %d: %s", status, stderr)
	}
	for _, rule := range raft.RuleList {
		if rule.Kind == raft.Safety && !strings.Contains(out, "\n"+rule.Name+" ") {
			t.Errorf("the table has no row for %s", rule.Name)
		}
	}
	if bounds, assumptions := strings.Count(out, " Bounds: "), strings.Count(out, " Assumptions: "); bounds != assumptions {
		t.Errorf("%d rows state their bounds, but %d state their assumptions", bounds, assumptions)
	}
	for _, line := range []string{`electionNeedsMajority +Election Safety +2 `, `votesOncePerTerm +Election Safety +6 `,
		`countsCurrentAcksOnly +none +- .*\n +No trace found within \d+ steps .*\n` +
			` +Bounds: 5 nodes, 4 election timeouts, 1 client request .*, terms up to 4, logs of up to 5 entries`} {
		if !regexp.MustCompile(line).MatchString(out) {
			t.Errorf("no line matches %s:\n%s", line, out)
		}
	}
}

func TestExploreAllRulesKeepsADisabledRuleOff(t *testing.T) {
	testenv.SkipIfShort(t)
	out, stderr, status := raftplay("", "explore", "--all-rules", "--rules", "electionNeedsMajority=false",
		"--nodes", "2", "--budget", "timeouts=7", "--max-states", "500", "--random-time", "0s")

	// With the rule on, the search would find nothing and fall back on the budget of the rule's scenario.
	row := regexp.MustCompile(`\nelectionNeedsMajority +Election Safety .*\n +Bounds: 2 nodes, 7 election timeouts`)
	if status != exitOK || !row.MatchString(out) {
		t.Errorf("status %d, %s, no row matches %s:\n%s", status, stderr, row, out)
	}
}

func TestExploreRejectsInvalidFlags(t *testing.T) {
	testenv.SkipIfShort(t)
	for want, args := range map[string][]string{
		`invalid --from "-5"; expected start, end or an event number`:      {"--from", "-5", "failover"},
		"--from requires a scenario":                                       {"--from", "5"},
		"--nodes cannot be combined with a scenario":                       {"--nodes", "5", "failover"},
		"--random-time must not be negative, got -1s":                      {"--random-time", "-1s"},
		"--liveness cannot be combined with --goal":                        {"--liveness", "--goal", "Log Matching"},
		"--liveness cannot be combined with --all-rules":                   {"--liveness", "--all-rules"},
		`unknown note "elcted" (did you mean elected?)`:                    {"--goal", "{notes: elcted}"},
		"the run ends before this step\nFix the scenario, or use --from 3": {"testdata/explore/impossible-step.yaml"},
		"(did you mean Leader Completeness?)":                              {"--goal", "leader completness"},
		"this run has no challenge":                                        {"--goal", "the challenge is solved"},
		"there is no entry 2 in the log":                                   {"--goal", "entry 2 of N-1 is removed", "--from", "0", "failover"},
	} {
		if out, stderr, status := raftplay("", append([]string{"explore"}, args...)...); status != exitUsage || out != "" || !strings.Contains(stderr, want) {
			t.Errorf("%s: status %d, %s", args, status, stderr)
		}
	}
}

// The summary names the goal, the depth reached and any states that the bounds excluded.
func TestExploreSummarizesResult(t *testing.T) {
	testenv.SkipIfShort(t)
	for want, c := range map[string]struct {
		status int
		args   []string
	}{
		"The goal “N-1 is follower” is reached in the initial state.": {exitFailure, []string{"--goal", "{roles: {N-1: follower}}"}},
		"The search stopped at its depth limit.":                      {exitIncomplete, []string{"--max-depth", "5", "--budget", "timeouts=2"}},
		"One Vote Per Term no longer holds after 3 steps":             {exitFailure, []string{"--goal", "One Vote Per Term", "--rules", "votesOncePerTerm=false"}},
		"States with higher terms or longer logs were not checked.":   {exitOK, []string{"--bounds", "terms=1", "--budget", "timeouts=2"}},
	} {
		if out, _, status := raftplay("", append([]string{"explore"}, c.args...)...); status != c.status || !strings.Contains(out, want) {
			t.Errorf("%s: status %d, %s", c.args, status, out)
		}
	}
}

func TestExploreNamesStateLimit(t *testing.T) {
	out, _, status := raftplay("", "explore", "--max-states", "10", "--random-time", "0")
	if status != exitIncomplete || !strings.Contains(out, "state limit (--max-states)") {
		t.Errorf("status %d: %s", status, out)
	}
}
