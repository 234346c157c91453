package main

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/raft/sim/simtest"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/server/link"
	"raftplay/tests/testenv"
)

// libraryPayload plays the named library scenario and returns the share link payload of its run.
func libraryPayload(t *testing.T, name string) string {
	t.Helper()
	source, err := loadSource(name, nil)
	if err != nil {
		t.Fatal(err)
	}
	p, err := source.play()
	if err != nil {
		t.Fatal(err)
	}
	r := link.FromRun(p.run, 3)
	r.Scenario = name
	packed, err := r.Pack()
	if err != nil {
		t.Fatal(err)
	}
	return packed
}

// Every form of share link prints the same output as the original run, in every format.
func TestRunAcceptsShareLinks(t *testing.T) {
	testenv.SkipIfShort(t)
	packed := libraryPayload(t, "first-election")
	for _, format := range export.Formats {
		want, _, _ := raftplay("", "run", "--format", format, "first-election")
		for _, name := range []string{
			packed,
			"https://raft.example.org/#/r/" + packed,
			"http://127.0.0.1:8080/embed#" + packed,
			"https://example.edu/raft/embed.html?view=diagram#" + packed,
			"https://raft.example.org/#/r/" + packed + "?view=cluster",
			"http://127.0.0.1:8080/embed?theme=dark&view=diagram#" + packed,
			"-",
		} {
			out, stderr, status := raftplay("http://x/#/r/"+packed+"\n", "run", "--format", format, name)
			if status != exitOK || out != want || stderr != "" {
				t.Errorf("%s of %.40s: status %d, stderr %q, %d bytes instead of %d", format, name, status, stderr, len(out), len(want))
			}
		}
	}
}

// The documentation refers to scenarios by their playground URLs, so run accepts those too.
func TestRunAcceptsScenarioURLs(t *testing.T) {
	want, _, _ := raftplay("", "run", "leader-crash")
	if out, stderr, status := raftplay("", "run", "http://127.0.0.1:8080/#/scenario/leader-crash"); status != exitOK || out != want {
		t.Errorf("status %d, stderr %q", status, stderr)
	}
}

func TestRunAcceptsLinksWithoutScenario(t *testing.T) {
	testenv.SkipIfShort(t)
	run, err := sim.NewRun(sim.DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	if err := run.Apply(sim.Action{Do: sim.Timeout, Node: 2}); err != nil {
		t.Fatal(err)
	}
	packed, err := link.FromRun(run, 3).Pack()
	if err != nil {
		t.Fatal(err)
	}
	if out, stderr, status := raftplay("", "run", packed); status != exitOK || !strings.Contains(out, "N-2") || stderr != "" {
		t.Errorf("status %d, stderr %q\n%s", status, stderr, out)
	}
}

const gradeAdvice = `the link specifies that challenge; to check homework against your own copy, run "raftplay grade CHALLENGE LINK"` + "\n"

// For a link to an attempt at a challenge, run reports whether the attempt solves it.
func TestRunScoresChallengeAttempts(t *testing.T) {
	challenge, err := lang.Load("two-leaders")
	if err != nil {
		t.Fatal(err)
	}
	run, start, err := challenge.PlaySolution()
	if err != nil {
		t.Fatal(err)
	}
	const judge = `judged by the library's challenge "two-leaders": the challenge is `
	for at, want := range map[int]string{
		start:               "",
		start + 1:           judge + "not solved after 1 move\n" + gradeAdvice,
		run.Journal().Len(): judge + fmt.Sprintf("solved at event %d, with 3 moves: 3 of 3 stars\n", run.Journal().Len()-2) + gradeAdvice,
	} {
		part, err := run.Fork(at)
		if err != nil {
			t.Fatal(err)
		}
		r := link.FromRun(part, 0)
		r.Scenario = "two-leaders"
		packed, err := r.Pack()
		if err != nil {
			t.Fatal(err)
		}
		if _, stderr, status := raftplay("", "run", packed); status != exitOK || stderr != want {
			t.Errorf("up to event %d: status %d, stderr %q, want %q", at, status, stderr, want)
		}
	}
}

// An attempt at a local challenge is scored only if the challenge's file is in the current
// directory.
func TestRunLoadsLocalChallengeForLink(t *testing.T) {
	t.Chdir(t.TempDir())
	text, err := scenarios.Source("two-leaders")
	if err != nil {
		t.Fatal(err)
	}
	challenge, err := lang.Parse("my task.yaml", text)
	if err != nil {
		t.Fatal(err)
	}
	run, _, err := challenge.PlaySolution()
	if err != nil {
		t.Fatal(err)
	}
	r := link.FromRun(run, 0)
	r.Scenario = "my task"
	packed, err := r.Pack()
	if err != nil {
		t.Fatal(err)
	}
	if _, stderr, status := raftplay("", "run", packed); status != exitOK || !strings.HasPrefix(stderr, "the link refers to my task.yaml") {
		t.Errorf("without the file: status %d, stderr %q", status, stderr)
	}
	if err := os.WriteFile("my task.yaml", text, 0o644); err != nil {
		t.Fatal(err)
	}
	if _, stderr, status := raftplay("", "run", packed); status != exitOK || !strings.HasSuffix(stderr, "with 3 moves: 3 of 3 stars\n"+gradeAdvice) ||
		!strings.HasPrefix(stderr, `judged by "my task.yaml" in the current directory`) {
		t.Errorf("with the file: status %d, stderr %q", status, stderr)
	}
}

// A violation in a linked run is reported unless the run's scenario expects it.
func TestRunReportsViolationsInLinks(t *testing.T) {
	config := sim.DefaultConfig()
	config.Rules.ElectionNeedsMajority = false
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	for _, id := range []raft.NodeID{1, 2} {
		if err := run.Apply(sim.Action{Do: sim.Timeout, Node: id}); err != nil {
			t.Fatal(err)
		}
	}
	packed, err := link.FromRun(run, 3).Pack()
	if err != nil {
		t.Fatal(err)
	}
	_, stderr, status := raftplay("", "run", packed)
	if status != exitFailure || !strings.HasPrefix(stderr, "unexpected invariant violation: Election Safety (§5.2) is violated at event ") {
		t.Errorf("status %d, stderr %q", status, stderr)
	}
	if out, stderr, status := raftplay("", "run", libraryPayload(t, "electionNeedsMajority")); status != exitOK ||
		stderr != "" || !strings.Contains(out, "Election Safety") {
		t.Errorf("expected violation: status %d, stderr %q\n%s", status, stderr, out)
	}
}

// If a link replays differently under the current behavior version, the new run is printed, stderr
// explains the difference, and the exit status is 1.
func TestRunReportsLinkThatReplaysDifferently(t *testing.T) {
	packed := libraryPayload(t, "first-election")
	want, _, _ := raftplay("", "run", "first-election")
	simtest.AddVersionWithFix(t)
	for _, command := range [][]string{{"run"}, {"export", "--format", "table"}} {
		out, stderr, status := raftplay("", append(command, packed)...)
		if status != exitFailure || out == "" || out == want || strings.Count(stderr, "\n") != 1 ||
			!strings.Contains(stderr, "The replay differs from the recorded run, starting at event ") ||
			!strings.Contains(stderr, "created with behavior version 1.0; the current version is next. Changes since then: "+simtest.FixText) {
			t.Errorf("%v: status %d, stderr %q\n%s", command, status, stderr, out)
		}
	}
}

// A scenario that pins a behavior version is run, verified and exported with that version.
func TestScenarioKeepsPinnedBehaviorVersion(t *testing.T) {
	testenv.SkipIfShort(t)
	newest := sim.BehaviorVersions[len(sim.BehaviorVersions)-1].Version
	lesson := "title: T\nbehaviorVersion: " + newest + "\nprofile: production\nsteps:\n  - timeout: N-1\n  - drain\n  - expect: {leaders: N-1}\n"
	want, _, _ := raftplay(lesson, "run", "-")
	written, _, _ := raftplay(lesson, "export", "--format", "scenario", "-")
	if strings.Contains(written, "behaviorVersion") {
		t.Errorf("the export names the latest behavior version, which is the default:\n%s", written)
	}
	simtest.AddVersion(t)
	if out, stderr, status := raftplay(lesson, "run", "-"); status != exitOK || out != want || stderr != "" {
		t.Errorf("status %d, stderr %q\n%s", status, stderr, out)
	}
	if out, stderr, status := raftplay(lesson, "verify", "-"); status != exitOK || stderr != "" {
		t.Errorf("status %d, stderr %q\n%s", status, stderr, out)
	}
	written, stderr, status := raftplay(lesson, "export", "--format", "scenario", "-")
	if status != exitOK || !strings.Contains(written, "\nbehaviorVersion: "+newest+"\nnodes: 3\nprofile: production\nsteps:") {
		t.Errorf("status %d, stderr %q\n%s", status, stderr, written)
	}
	if out, _, _ := raftplay(written, "run", "-"); out != want {
		t.Errorf("the exported scenario replays differently:\n%s", out)
	}
	unknown := strings.Replace(lesson, "behaviorVersion: "+newest, "behaviorVersion: 99", 1)
	for _, command := range []string{"run", "verify"} {
		out, stderr, status := raftplay(unknown, command, "-")
		if status != exitUsage || !strings.Contains(out+stderr, `standard input:2:18: unknown behavior version "99": the supported versions are 1.0, `) {
			t.Errorf("%s: status %d, stderr %q", command, status, stderr)
		}
	}
}

// A link that cannot be opened exits with status 2 and prints a one-line error.
func TestRunRejectsInvalidLinks(t *testing.T) {
	packed := libraryPayload(t, "first-election")
	for _, c := range []struct{ name, want string }{
		{"https://raft.example.org/#/r/" + packed[:40], "the link is incomplete"},
		{packed[:40], "the link is incomplete"},
		{"https://raft.example.org/#/r/", "the link is empty"},
		{"https://raft.example.org/#/r/" + packed + "?x", "invalid link"},
		{"https://raft.example.org/s/k7fzqdsbsm5onhrc", "a short link does not contain the run"},
		{"https://raft.example.org/#/k/k7fzqdsbsm5onhrc", "a short link does not contain the run"},
		{"https://raft.example.org/embed#k/k7fzqdsbsm5onhrc", "a short link does not contain the run"},
		{"https://raft.example.org/s/k7fzqdsbsm5onhrc?view=cluster", "a short link does not contain the run"},
		{"https://raft.example.org/#/s/G2FOOIYO6YE45XA2/GBREBLFMLKYRU3PE", "a session URL does not contain the run"},
	} {
		out, stderr, status := raftplay("", "run", c.name)
		if status != exitUsage || out != "" || !strings.Contains(stderr, c.want) || strings.Count(stderr, "\n") != 1 {
			t.Errorf("%s: status %d, printed %q, %q", c.name, status, out, stderr)
		}
	}
	if _, stderr, status := raftplay("", "verify", packed); status != exitUsage || !strings.Contains(stderr, "no expectations to verify") {
		t.Errorf("verify: status %d, stderr %q", status, stderr)
	}
}
