package main

import (
	"regexp"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/scenarios"
	"raftplay/tests/testenv"
)

// What was found has a section for each phase, in every format, and each move has its reason.
func TestExploreTellsWhatItFinds(t *testing.T) {
	testenv.SkipIfShort(t)
	for format, heading := range map[string]string{"html": `"title":"N-3 is elected in the same term as N-1"`, "table": "Section 2: N-3 is elected in the same term as N-1", "markdown": "## Section 2: N-3 is elected in the same term as N-1", "scenario": "  - title: N-3 is elected in the same term as N-1"} {
		out, errs, status := raftplay("", "explore", "-rules", "votesOncePerTerm=false", "-format", format)
		if status != exitFailure || !strings.Contains(out, heading) {
			t.Errorf("%s: status %d\n%s", format, status, out)
		}
		for _, said := range []string{"Election Safety breaks in 6 moves, and no sooner", "\n2. N-3 is elected in the same term as N-1\n", "   Move 6. It breaks Election Safety: At most one leader"} {
			if !strings.Contains(errs, said) {
				t.Errorf("%s: it does not say %q:\n%s", format, said, errs)
			}
		}
	}
}

// What was found is a run like any other: it can be saved as a scenario, which plays it again.
func TestExploreWritesAScenario(t *testing.T) {
	testenv.SkipIfShort(t)
	source, _, _ := raftplay("", "explore", "-from", "30", "-moves", "timeouts=1", "-goal", "{roles: {N-2: leader}}", "-format", "scenario", "leader-crash")
	s, err := scenarios.Parse("found", []byte(source))
	if err != nil {
		t.Fatalf("%v\n%s", err, source)
	}
	if last := s.Sections[len(s.Sections)-1]; last.Title != "N-2 is elected without N-3" || !strings.Contains(last.Text, "Move 3. With it, this is so: N-2 is leader.") {
		t.Errorf("%+v", last)
	}
}

// Whether a leader can always be elected is a question of its own.
func TestExploreForever(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, c := range []struct {
		rules  string
		status int
		says   string
	}{
		{"preVote=true,termInPreVoteReply=false", exitFailure, "After 9 moves no leader can be elected any more"},
		{"preVote=false", exitOK, "A leader can always be elected"},
	} {
		_, errs, status := raftplay("", "explore", "-forever", "-nodes", "2", "-moves", "timeouts=3,crashes=1", "-bounds", "terms=3", "-rules", c.rules)
		if status != c.status || !strings.Contains(errs, c.says) {
			t.Errorf("%s: status %d\n%s", c.rules, status, errs)
		}
	}
}

// What lies too deep to be found by trying everything is found by chance, and made short.
func TestExploreGoesOnByChance(t *testing.T) {
	testenv.SkipIfShort(t)
	_, errs, status := raftplay("", "explore", "-rules", "commitsOwnTermOnly=false", "-goal", "Leader Completeness", "-moves", "timeouts=4,heartbeats=1", "-bounds", "terms=4", "-states", "150000")
	if status != exitFailure || !strings.Contains(errs, "Leader Completeness breaks in ") || !strings.Contains(errs, "none of them can be left out") {
		t.Errorf("status %d\n%s", status, errs)
	}
}

// Each safety rule has its line: what breaks without it, and how soon, or how far it was tried, and with what.
func TestExploreAllRules(t *testing.T) {
	testenv.SkipIfShort(t)
	out, errs, status := raftplay("", "explore", "-all-rules", "-states", "5000", "-deep", "0s")
	if status != exitOK {
		t.Fatalf("status %d: %s", status, errs)
	}
	for _, rule := range raft.RuleList {
		if rule.Kind == raft.Safety && !strings.Contains(out, "\n"+rule.Name+" ") {
			t.Errorf("%s has no line", rule.Name)
		}
	}
	for _, line := range []string{`electionNeedsMajority +Election Safety +2 `, `votesOncePerTerm +Election Safety +6 `,
		`countsCurrentAcksOnly +nothing +- .*\n +Nothing up to \d+ moves, .* With 5 servers, terms=4, log=5, timeouts=4, commands=1\.`} {
		if !regexp.MustCompile(line).MatchString(out) {
			t.Errorf("no line is like %s:\n%s", line, out)
		}
	}
}

// What servers have decided on the way is told, and what they never did.
func TestExploreTellsWhatItHasMet(t *testing.T) {
	testenv.SkipIfShort(t)
	_, errs, _ := raftplay("", "explore", "-coverage", "-moves", "timeouts=1")
	if !regexp.MustCompile(`Met, in so many different steps of a server: .*\belected \(\d+\)`).MatchString(errs) || !regexp.MustCompile(`Never: .*\bjoint\b`).MatchString(errs) {
		t.Error(errs)
	}
}

// What means nothing is said, and not passed over.
func TestExploreTurnsAway(t *testing.T) {
	testenv.SkipIfShort(t)
	for why, args := range map[string][]string{
		"-from is -5":                    {"-from", "-5", "leader-crash"},
		"name the run":                   {"-from", "5"},
		"a run has its own servers":      {"-nodes", "5", "leader-crash"},
		"-deep is -1s":                   {"-deep", "-1s"},
		"-forever asks":                  {"-forever", "-goal", "Log Matching"},
		"(did you mean Leader Completeness?)":   {"-goal", "leader completness"},
		"this run has no challenge":      {"-goal", "the challenge is solved"},
		"there is no entry 2 in the log": {"-goal", "entry 2 of N-1 is removed", "-from", "0", "leader-crash"},
	} {
		if out, errs, status := raftplay("", append([]string{"explore"}, args...)...); status != exitUsage || out != "" || !strings.Contains(errs, why) {
			t.Errorf("%s: status %d, %s", args, status, errs)
		}
	}
}

// What a search was asked for is told, how far it got, and what its bounds have left out.
func TestExploreTellsHowItEnds(t *testing.T) {
	testenv.SkipIfShort(t)
	for says, c := range map[string]struct {
		status int
		args   []string
	}{
		"It is so already, and takes no move: N-1 is follower.": {exitFailure, []string{"-goal", "{roles: {N-1: follower}}"}},
		"the depth ended the search":                            {exitIncomplete, []string{"-depth", "5"}},
		"One Vote Per Term no longer holds in 3 moves":          {exitFailure, []string{"-goal", "One Vote Per Term", "-rules", "votesOncePerTerm=false"}},
		"Higher terms and longer logs were left out.":           {exitOK, []string{"-bounds", "terms=1"}},
	} {
		if _, errs, status := raftplay("", append([]string{"explore"}, c.args...)...); status != c.status || !strings.Contains(errs, says) {
			t.Errorf("%s: status %d, %s", c.args, status, errs)
		}
	}
}
