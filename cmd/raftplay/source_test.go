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
	"raftplay/server/link"
	"raftplay/tests/testenv"
)

// carried returns the payload of a run of the library's scenario.
func carried(t *testing.T, name string) string {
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

// A link prints what its run prints, in every format and however it is written.
func TestRunTakesLinks(t *testing.T) {
	testenv.SkipIfShort(t)
	packed := carried(t, "first-election")
	for _, format := range export.Formats {
		want, _, _ := raftplay("", "run", "-format", format, "first-election")
		for _, name := range []string{packed, "https://raft.example.org/#/r/" + packed, "http://127.0.0.1:8080/embed#" + packed,
			"https://raft.example.org/#/r/" + packed + "?view=cluster", "http://127.0.0.1:8080/embed?theme=dark&view=diagram#" + packed, "-"} {
			out, errs, status := raftplay("http://x/#/r/"+packed+"\n", "run", "-format", format, name)
			if status != exitOK || out != want || errs != "" {
				t.Errorf("%s of %.40s: status %d, %q, %d bytes instead of %d", format, name, status, errs, len(out), len(want))
			}
		}
	}
}

// The documents name scenarios by the addresses that open them.
func TestRunTakesAddressesOfScenarios(t *testing.T) {
	want, _, _ := raftplay("", "run", "leader-crash")
	if out, errs, status := raftplay("", "run", "http://127.0.0.1:8080/#/scenario/leader-crash"); status != exitOK || out != want {
		t.Errorf("status %d, %q", status, errs)
	}
}

// A run without a scenario has no words of its own.
func TestRunTakesLinksWithoutWords(t *testing.T) {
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
	if out, errs, status := raftplay("", "run", packed); status != exitOK || !strings.Contains(out, "N-2") || errs != "" {
		t.Errorf("status %d, %q\n%s", status, errs, out)
	}
}

// A link to an attempt at a challenge says whether it is solved.
func TestRunJudgesAttempts(t *testing.T) {
	challenge, err := scenarios.Load("two-leaders")
	if err != nil {
		t.Fatal(err)
	}
	run, start, err := challenge.PlaySolution()
	if err != nil {
		t.Fatal(err)
	}
	for at, says := range map[int]string{
		start:               "",
		start + 1:           "the challenge is not solved after 1 action\n",
		run.Journal().Len(): fmt.Sprintf("the challenge is solved at event %d, with 3 actions: 3 of 3 stars\n", run.Journal().Len()-2),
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
		if _, errs, status := raftplay("", "run", packed); status != exitOK || errs != says {
			t.Errorf("up to event %d: status %d, %q, want %q", at, status, errs, says)
		}
	}
}

// A link to an attempt at a challenge of one's own is judged where the challenge's file is.
func TestRunFindsTheWordsOfOwnChallenges(t *testing.T) {
	t.Chdir(t.TempDir())
	text, err := scenarios.Source("two-leaders")
	if err != nil {
		t.Fatal(err)
	}
	challenge, err := scenarios.Parse("my task.yaml", text)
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
	if _, errs, status := raftplay("", "run", packed); status != exitOK || !strings.HasPrefix(errs, "the link's run belongs to my task.yaml") {
		t.Errorf("without the file: status %d, %q", status, errs)
	}
	if err := os.WriteFile("my task.yaml", text, 0o644); err != nil {
		t.Fatal(err)
	}
	if _, errs, status := raftplay("", "run", packed); status != exitOK || !strings.HasSuffix(errs, "with 3 actions: 3 of 3 stars\n") {
		t.Errorf("with the file: status %d, %q", status, errs)
	}
}

// A link's run that breaks an invariant says so, unless its scenario expects it.
func TestLinksTellOfBrokenInvariants(t *testing.T) {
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
	if _, errs, status := raftplay("", "run", packed); status != exitFailure || !strings.HasPrefix(errs, "an invariant was broken: Election Safety (§5.2) is broken at event ") {
		t.Errorf("status %d, %q", status, errs)
	}
	if out, errs, status := raftplay("", "run", carried(t, "electionNeedsMajority")); status != exitOK || errs != "" || !strings.Contains(out, "Election Safety") {
		t.Errorf("where it is expected: status %d, %q\n%s", status, errs, out)
	}
}

// A link whose run comes out otherwise is printed, as this engine plays it; standard
// error says where it differs and why, and the status is that of what does not come
// as it should.
func TestLinksThatDiffer(t *testing.T) {
	packed := carried(t, "first-election")
	want, _, _ := raftplay("", "run", "first-election")
	simtest.AddVersionWithFix(t)
	for _, command := range [][]string{{"run"}, {"export", "-format", "table"}} {
		out, errs, status := raftplay("", append(command, packed)...)
		if status != exitFailure || out == "" || out == want || strings.Count(errs, "\n") != 1 ||
			!strings.Contains(errs, "Here it comes out otherwise than it did, from event ") || !strings.Contains(errs, "made by engine 3; this is engine next. Since then: "+simtest.FixText) {
			t.Errorf("%v: status %d, %q\n%s", command, status, errs, out)
		}
	}
}

// A scenario that names an engine is played, verified and written by it.
func TestScenariosOfAnOlderEngine(t *testing.T) {
	testenv.SkipIfShort(t)
	newest := sim.BehaviorVersions[len(sim.BehaviorVersions)-1].Version
	lesson := "title: T\nbehaviorVersion: " + newest + "\nprofile: production\nsteps:\n  - timeout: N-1\n  - drain\n  - expect: {leaders: N-1}\n"
	want, _, _ := raftplay(lesson, "run", "-")
	written, _, _ := raftplay(lesson, "export", "-format", "scenario", "-")
	if strings.Contains(written, "behaviorVersion") {
		t.Errorf("the newest engine is named:\n%s", written)
	}
	simtest.AddVersion(t)
	if out, errs, status := raftplay(lesson, "run", "-"); status != exitOK || out != want || errs != "" {
		t.Errorf("status %d, %q\n%s", status, errs, out)
	}
	if out, errs, status := raftplay(lesson, "verify", "-"); status != exitOK || errs != "" {
		t.Errorf("status %d, %q\n%s", status, errs, out)
	}
	written, errs, status := raftplay(lesson, "export", "-format", "scenario", "-")
	if status != exitOK || !strings.Contains(written, "\nbehaviorVersion: "+newest+"\nnodes: 3\nprofile: production\nsteps:") {
		t.Errorf("status %d, %q\n%s", status, errs, written)
	}
	if out, _, _ := raftplay(written, "run", "-"); out != want {
		t.Errorf("written and played again, it is\n%s", out)
	}
	unknown := strings.Replace(lesson, "behaviorVersion: "+newest, "behaviorVersion: 99", 1)
	for _, command := range []string{"run", "verify"} {
		if out, errs, status := raftplay(unknown, command, "-"); status != exitUsage || !strings.Contains(out+errs, `standard input:2:18: unknown behavior version "99": the supported versions are 1, `) {
			t.Errorf("%s: status %d, %q", command, status, errs)
		}
	}
}

// A link that cannot be opened ends with status 2 and says in one line why.
func TestWrongLinks(t *testing.T) {
	packed := carried(t, "first-election")
	for _, c := range []struct{ name, says string }{
		{"https://raft.example.org/#/r/" + packed[:40], "the link is incomplete"},
		{packed[:40], "the link is incomplete"},
		{"https://raft.example.org/#/r/", "the link is empty"},
		{"https://raft.example.org/#/r/" + packed + "?x", "invalid link"},
		{"https://raft.example.org/s/k7fzqdsbsm5onhrc", "this short link is kept by its server"},
		{"https://raft.example.org/#/k/k7fzqdsbsm5onhrc", "this short link is kept by its server"},
		{"https://raft.example.org/embed#k/k7fzqdsbsm5onhrc", "this short link is kept by its server"},
		{"https://raft.example.org/s/k7fzqdsbsm5onhrc?view=cluster", "this short link is kept by its server"},
		{"https://raft.example.org/#/s/G2FOOIYO6YE45XA2/GBREBLFMLKYRU3PE", "this session is live on its server"},
	} {
		out, errs, status := raftplay("", "run", c.name)
		if status != exitUsage || out != "" || !strings.Contains(errs, c.says) || strings.Count(errs, "\n") != 1 {
			t.Errorf("%s: status %d, printed %q, %q", c.name, status, out, errs)
		}
	}
	if _, errs, status := raftplay("", "verify", packed); status != exitUsage || !strings.Contains(errs, "no expectations to verify") {
		t.Errorf("verify: status %d, %q", status, errs)
	}
}
