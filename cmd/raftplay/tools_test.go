package main

import (
	"encoding/json"
	"encoding/xml"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/tests/testenv"
)

// The verdicts of verify can be read by other programs, and say the same as its lines.
// A file that is no scenario does not keep the others from being verified.
func TestVerdictsForPrograms(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"good.yaml": lesson, "wrong.yaml": strings.Replace(lesson, "leaders: N-1", "leaders: N-3", 1), "broken.yaml": "title: <T> & more\nsteps: [dance]\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	files := []string{filepath.Join(dir, "broken.yaml"), filepath.Join(dir, "wrong.yaml"), filepath.Join(dir, "good.yaml")}
	out, errs, status := raftplay("", append([]string{"verify", "-json"}, files...)...)
	var verdicts []verdict
	if err := json.Unmarshal([]byte(out), &verdicts); err != nil || status != misused || errs != "" {
		t.Fatalf("status %d, %v, %s:\n%s", status, err, errs, out)
	}
	for i, want := range []struct{ status, wrong string }{{isInvalid, `broken.yaml:2:9: there is no step "dance"`}, {isFailed, "N-3 leads, and no other; got leaders: N-1"}, {isOK, ""}} {
		if got := verdicts[i]; got.Name != files[i] || got.Status != want.status || !strings.Contains(strings.Join(got.Wrong, "\n"), want.wrong) {
			t.Errorf("the verdict of %s is %+v", files[i], got)
		}
	}
	out, _, status = raftplay("", append([]string{"verify", "-junit"}, files...)...)
	var report struct {
		Suites []struct {
			Tests    int    `xml:"tests,attr"`
			Failures int    `xml:"failures,attr"`
			Errors   int    `xml:"errors,attr"`
			Time     string `xml:"time,attr"`
		} `xml:"testsuite"`
	}
	if err := xml.Unmarshal([]byte(out), &report); err != nil || status != misused {
		t.Fatalf("status %d, %v:\n%s", status, err, out)
	}
	if s := report.Suites[0]; s.Tests != 3 || s.Failures != 1 || s.Errors != 1 || s.Time == "" {
		t.Errorf("the report counts %+v:\n%s", s, out)
	}
}

func TestSchemaAndVersion(t *testing.T) {
	file := filepath.Join(t.TempDir(), "schema.json")
	if _, errs, status := raftplay("", "schema", "-o", file); status != fine {
		t.Fatal(errs)
	}
	if text, err := os.ReadFile(file); err != nil || string(text) != string(scenarios.Schema()) {
		t.Errorf("it is not the schema: %v", err)
	}
	for _, args := range [][]string{{"version"}, {"-version"}, {"--version"}} {
		if out, _, status := raftplay("", args...); status != fine || !strings.Contains(out, "engine       "+sim.Newest().Version) || !strings.Contains(out, "format 2") || !strings.Contains(out, "go1.") {
			t.Errorf("%s: status %d\n%s", args, status, out)
		}
	}
}

// The manual page tells of every command and every flag.
func TestManual(t *testing.T) {
	page, _, status := raftplay("", "manual")
	if status != fine || !strings.HasPrefix(page, ".nh\n.TH") {
		t.Fatalf("status %d: %.200s", status, page)
	}
	for _, sub := range subcommands() {
		if !strings.Contains(page, ".SS "+sub.name+"\n") {
			t.Errorf("it says nothing of %s", sub.name)
		}
	}
	if !strings.Contains(page, `\fB-max\-sessions\fP`) && !strings.Contains(page, `\fB-max-sessions\fP`) {
		t.Error("it says nothing of -max-sessions")
	}
	if !strings.Contains(page, "port 0 picks a free one (default 127.0.0.1:8080)") || strings.Contains(page, "(default false)") {
		t.Error("it does not say what a flag is if it is not given")
	}
}

func TestWhatStandsAtTheCursor(t *testing.T) {
	for _, c := range []struct{ line, offers, not string }{
		{"", "verify", "first-election"},
		{"run ", "first-election", "table"},
		{"run -format ", "mermaid", "svg"},
		{"export -format ", "svg", "first-election"},
		{"run -rules ", "preVote=true", "first-election"},
		{"explore -rules ", "votesOncePerTerm=false", "first-election"},
		{"export -legend ", "first-election", "svg"},
		{"export -", "-legend", "-addr"},
		{"-", "-addr", "-legend"},
		{"serve -", "-only", "-legend"},
		{"completion ", "fish", "first-election"},
		{"help ", "export", "first-election"},
	} {
		got := complete(strings.Split(c.line, " "))
		if !slices.Contains(got, c.offers) || slices.Contains(got, c.not) {
			t.Errorf("raftplay %s: %q", c.line, got)
		}
	}
}

// The scripts work in the shells that are here. Bash is everywhere.
func TestCompletionInShells(t *testing.T) {
	testenv.SkipIfShort(t)
	program := executable(t)
	for shell, ask := range map[string]string{
		"bash": `COMP_WORDS=("$1" $2 "$3"); COMP_CWORD=$((${#COMP_WORDS[@]}-1)); _raftplay; printf '%s\n' "${COMPREPLY[@]}"`,
		"fish": `complete -C "raftplay $argv[3] $argv[4]"`,
	} {
		if _, err := exec.LookPath(shell); err != nil && shell != "bash" {
			continue
		}
		for _, c := range []struct{ before, begun, offers string }{
			{"run", "leader-cr", "leader-crash"},
			{"run", "", "bug-of-2015 leader-crash two-leaders"},
			{"run -format", "", "table rst json csv puml mermaid markdown"},
			{"", "ver", "verify version"},
		} {
			run := exec.Command(shell, "-c", completions[shell]+ask, shell, program, c.before, c.begun)
			run.Dir = t.TempDir() // there are no files to offer
			run.Env = append(os.Environ(), "PATH="+filepath.Dir(program)+":"+os.Getenv("PATH"))
			out, err := run.CombinedOutput()
			offered := strings.Fields(string(out))
			for _, want := range strings.Fields(c.offers) {
				if err != nil || !slices.Contains(offered, want) {
					t.Errorf("%s offers behind %q, %q: %v, %.200q, and not %s", shell, c.before, c.begun, err, out, want)
				}
			}
			if c.before == "run -format" && slices.Contains(offered, "leader-crash") {
				t.Errorf("%s offers scenarios in the place of a format", shell)
			}
		}
	}
}
