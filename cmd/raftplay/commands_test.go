package main

import (
	"cmp"
	"encoding/json"
	"encoding/xml"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/urfave/cli/v3"

	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/tests/testenv"
)

// allCommands returns every subcommand, including the completion command, which
// the CLI library adds only when the root command runs.
func allCommands(t *testing.T) []*cli.Command {
	t.Helper()
	root := newRootCommand()
	root.Writer = io.Discard
	if err := root.Run(t.Context(), []string{"raftplay", "version"}); err != nil {
		t.Fatal(err)
	}
	return root.Commands
}

// writeFiles creates files under dir. The keys of files are relative paths, and
// the values are the contents.
func writeFiles(t *testing.T, dir string, files map[string]string) {
	t.Helper()
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// checkLineWidth fails the test if a line of help text exceeds 80 columns.
func checkLineWidth(t *testing.T, help string) {
	t.Helper()
	for line := range strings.SplitSeq(help, "\n") {
		if width := utf8.RuneCountInString(line); width > 80 {
			t.Errorf("help line is %d columns wide: %s", width, line)
		}
	}
}

func TestTopLevelHelpFitsOneScreen(t *testing.T) {
	for _, arg := range []string{"help", "-h", "-help", "--help"} {
		help, _, status := raftplay("", arg)
		if lines := strings.Count(help, "\n"); status != exitOK || lines > 23 {
			t.Errorf("%s: status %d and %d lines, want at most 23 lines above the prompt", arg, status, lines)
		}
		checkLineWidth(t, help)
		for _, cmd := range allCommands(t) {
			if !strings.Contains(help, "\n  "+cmd.Name+" ") {
				t.Errorf("%s: the help does not list %s", arg, cmd.Name)
			}
		}
	}
}

func TestCommandHelpShowsFlagsExamplesAndExitStatuses(t *testing.T) {
	for _, cmd := range allCommands(t) {
		help, _, status := raftplay("", "help", cmd.Name)
		wants := []string{"Usage: raftplay " + cmd.Name, "\nExamples:\n", "raftplay ", "\nExit status:\n  0  "}
		for _, flag := range documentedFlags(cmd) {
			wants = append(wants, "\n  --"+flag.Names()[0])
		}
		for _, want := range wants {
			if status != exitOK || !strings.Contains(help, want) {
				t.Errorf("help %s: status %d, want %q in:\n%s", cmd.Name, status, want, help)
			}
		}
		if strings.Contains(help, "Flags:\n\n") {
			t.Errorf("help %s has an empty Flags section", cmd.Name)
		}
		checkLineWidth(t, help)
		for _, args := range [][]string{{"-h"}, {"--help"}, {"argument", "-help"}} {
			if got, _, status := raftplay("", append([]string{cmd.Name}, args...)...); status != exitOK || got != help {
				t.Errorf("%s %q: status %d, want the output of help %[1]s, got:\n%[4]s", cmd.Name, args, status, got)
			}
		}
	}
}

func TestCommandHelpListsOnlyItsOwnExitStatuses(t *testing.T) {
	statuses := map[string]string{
		"run": "012", "export": "012", "verify": "012", "why": "012", "check": "012", "conformance": "012", "health": "012",
		"explore": "0123", "logs": "0123", "experiment": "023",
	}
	for _, cmd := range allCommands(t) {
		help, _, _ := raftplay("", "help", cmd.Name)
		_, section, _ := strings.Cut(help, "\nExit status:\n")
		listed := ""
		for line := range strings.Lines(section) {
			listed += strings.Fields(line)[0]
		}
		if want := cmp.Or(statuses[cmd.Name], "02"); listed != want {
			t.Errorf("help %s lists the exit statuses %s, want %s", cmd.Name, listed, want)
		}
	}
}

func TestFlagsWorkInAnyPositionAndSpelling(t *testing.T) {
	want, _, _ := raftplay(lesson, "run", "--format", "csv", "--section", "2", "-")
	for _, args := range []string{
		"-format csv -section 2 -",
		"- --format=csv -section=2",
		"--format json - --section 2 --format csv --compare=false",
		"--format csv --section 2 -- -",
	} {
		if got, stderr, status := raftplay(lesson, strings.Fields("run "+args)...); status != exitOK || got == "" || got != want {
			t.Errorf("run %s: status %d, stderr %q, output:\n%s", args, status, stderr, got)
		}
	}
}

func TestServeIsDefaultCommand(t *testing.T) {
	for args, want := range map[string]string{
		"":                   "serve",
		"-open lesson.yaml":  "serve -open lesson.yaml",
		"main.go --open":     "serve main.go --open",
		"run first-election": "run first-election",
	} {
		if got := strings.Join(withDefaultCommand(newRootCommand(), strings.Fields(args)), " "); got != want {
			t.Errorf("%q runs %q, want %q", args, got, want)
		}
	}
}

func TestListFollowsTheCourse(t *testing.T) {
	out, stderr, status := raftplay("", "list")
	if status != exitOK {
		t.Fatal(stderr)
	}
	var lessons []string
	for _, match := range regexp.MustCompile(`(?m)^  (\S+) +lesson `).FindAllStringSubmatch(out, -1) {
		lessons = append(lessons, match[1])
	}
	if !slices.Equal(lessons, scenarios.Lessons()) || !strings.HasPrefix(out, "Unit 1, Replication:\n") {
		t.Errorf("the list does not follow the course:\n%s", out)
	}
	if rows := strings.Count(out, "\n  "); rows != len(scenarios.List()) {
		t.Errorf("the list has %d rows for %d scenarios", rows, len(scenarios.List()))
	}
	for _, name := range scenarios.List() {
		scenario, err := lang.Load(name)
		if err != nil {
			t.Fatal(err)
		}
		if !regexp.MustCompile(`(?m)^  ` + name + ` +(\w+ +)?` + regexp.QuoteMeta(scenario.Title) + `$`).MatchString(out) {
			t.Errorf("%s is not listed with its title", name)
		}
	}
}

func TestNewWritesLessonThatPassesVerify(t *testing.T) {
	t.Chdir(t.TempDir())
	for args, file := range map[string]string{
		"week-1": "week-1.yaml", "week-2.yaml": "week-2.yaml", "a/b/week-3.yml": "a/b/week-3.yml", "--challenge a/homework": "a/homework.yaml",
	} {
		if out, stderr, status := raftplay("", strings.Fields("new "+args)...); status != exitOK || !strings.Contains(out, file) {
			t.Fatalf("new %s: status %d: %s%s", args, status, out, stderr)
		}
		if out, stderr, status := raftplay("", "verify", file); status != exitOK || strings.Contains(out+stderr, "warning") {
			t.Errorf("verify %s: status %d: %s%s", file, status, out, stderr)
		}
		if text, _ := os.ReadFile(file); strings.Contains(string(text), "\nchallenge:") != strings.Contains(args, "--challenge") {
			t.Errorf("new %s wrote the wrong template", args)
		}
	}
}

func TestNewNeverOverwritesFile(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFiles(t, ".", map[string]string{"mine.yaml": "my work"})
	_, stderr, status := raftplay("", "new", "mine")
	if status != exitUsage || !strings.Contains(stderr, "mine.yaml already exists") {
		t.Errorf("status %d, stderr %q", status, stderr)
	}
	if text, err := os.ReadFile("mine.yaml"); string(text) != "my work" {
		t.Errorf("the file now holds %q (error: %v)", text, err)
	}
}

func TestVerifySearchesDirectoriesRecursively(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFiles(t, "course", map[string]string{
		"a.yaml": lesson, "week-2/b.yml": lesson, "empty/notes.txt": "not a scenario", ".github/ci.yml": "on: push",
	})
	if out, stderr, status := raftplay("", "verify", "course"); status != exitOK || out != "ok    course/a.yaml\nok    course/week-2/b.yml\n" {
		t.Errorf("status %d, stderr %q, output:\n%s", status, stderr, out)
	}
	if _, stderr, status := raftplay("", "verify", "course/empty"); status != exitUsage || !strings.Contains(stderr, "no scenarios in course/empty") {
		t.Errorf("directory without scenarios: status %d, stderr %q", status, stderr)
	}
	writeFiles(t, "course", map[string]string{"week-2/b.yml": strings.Replace(lesson, "leaders: N-1", "leaders: N-3", 1)})
	if out, _, status := raftplay("", "verify", "course"); status != exitFailure || !strings.Contains(out, "FAIL  course/week-2/b.yml") {
		t.Errorf("directory with a failing scenario: status %d, output:\n%s", status, out)
	}
}

// The JSON and JUnit reports cover every file, even after one that is invalid.
func TestVerifyWritesJSONAndJUnitReports(t *testing.T) {
	dir := t.TempDir()
	writeFiles(t, dir, map[string]string{
		"good.yaml": lesson, "wrong.yaml": strings.Replace(lesson, "leaders: N-1", "leaders: N-3", 1), "broken.yaml": "title: <T> & more\nsteps: [dance]\n",
	})
	files := []string{filepath.Join(dir, "broken.yaml"), filepath.Join(dir, "wrong.yaml"), filepath.Join(dir, "good.yaml")}

	out, stderr, status := raftplay("", append([]string{"verify", "--format", "json"}, files...)...)
	var verdicts []verdict
	if err := json.Unmarshal([]byte(out), &verdicts); err != nil || status != exitUsage || stderr != "" {
		t.Fatalf("status %d, error %v, stderr %q, output:\n%s", status, err, stderr, out)
	}
	for i, want := range []struct{ status, failure string }{
		{verdictInvalid, `broken.yaml:2:9: unknown step "dance"`},
		{verdictFailed, "N-3 is the only leader; got leaders: N-1"},
		{verdictOK, ""},
	} {
		if got := verdicts[i]; got.Name != files[i] || got.Status != want.status || !strings.Contains(strings.Join(got.Failures, "\n"), want.failure) {
			t.Errorf("verdict for %s is %+v, want %+v", files[i], got, want)
		}
	}

	out, _, status = raftplay("", append([]string{"verify", "--format", "junit"}, files...)...)
	var report struct {
		Suites []struct {
			Tests    int    `xml:"tests,attr"`
			Failures int    `xml:"failures,attr"`
			Errors   int    `xml:"errors,attr"`
			Time     string `xml:"time,attr"`
		} `xml:"testsuite"`
	}
	if err := xml.Unmarshal([]byte(out), &report); err != nil || status != exitUsage {
		t.Fatalf("status %d, error %v, output:\n%s", status, err, out)
	}
	if s := report.Suites[0]; s.Tests != 3 || s.Failures != 1 || s.Errors != 1 || s.Time == "" {
		t.Errorf("suite is %+v, want 3 tests, 1 failure, 1 error and a time:\n%s", s, out)
	}
}

func TestSchemaWritesScenarioSchema(t *testing.T) {
	file := filepath.Join(t.TempDir(), "schema.json")
	if _, stderr, status := raftplay("", "schema", "-o", file); status != exitOK {
		t.Fatal(stderr)
	}
	if text, err := os.ReadFile(file); err != nil || string(text) != string(lang.Schema()) {
		t.Errorf("the file differs from the scenario schema (error: %v)", err)
	}
}

func TestVersionPrintsAllVersions(t *testing.T) {
	for _, arg := range []string{"version", "-version", "--version"} {
		out, _, status := raftplay("", arg)
		for _, want := range []string{"behavior version  " + sim.LatestVersion().Version, "link format       3", "go1."} {
			if status != exitOK || !strings.Contains(out, want) {
				t.Errorf("%s: status %d, want %q in:\n%s", arg, status, want, out)
			}
		}
	}
}

func TestVersionPrintsReleaseVersion(t *testing.T) {
	// The linker silently ignores a -X flag that names a missing variable.
	config, err := os.ReadFile("../../.config/goreleaser.yaml")
	if err != nil || !strings.Contains(string(config), "-X main.releaseVersion=") {
		t.Errorf("GoReleaser does not set releaseVersion (error: %v)", err)
	}
	releaseVersion = "v1.2.3"
	t.Cleanup(func() { releaseVersion = "" })
	if out, _, _ := raftplay("", "version"); !strings.HasPrefix(out, "raftplay          v1.2.3\n") {
		t.Errorf("the release version is missing from:\n%s", out)
	}
}

func TestManPageCoversEveryCommandAndFlag(t *testing.T) {
	page, _, status := raftplay("", "manual")
	if status != exitOK || !strings.HasPrefix(page, ".nh\n.TH") {
		t.Fatalf("status %d, output %.200s", status, page)
	}
	for _, cmd := range allCommands(t) {
		if !strings.Contains(page, " "+cmd.Name+"\n\\fBraftplay "+cmd.Name) {
			t.Errorf("the man page has no section for %s", cmd.Name)
		}
		for _, flag := range documentedFlags(cmd) {
			if name := flag.Names()[0]; !strings.Contains(page, `\fB--`+name) {
				t.Errorf("the man page does not describe --%s", name)
			}
		}
	}
	if !strings.Contains(page, "(default: 127.0.0.1:8080)") || strings.Contains(page, "(default: false)") {
		t.Error("the man page must give the defaults of all flags except Boolean ones")
	}
}

func TestCompletionOffersWordsForContext(t *testing.T) {
	for _, c := range []struct{ line, want, notWant string }{
		{"", "verify", "first-election"},
		{"run", "first-election", "table"},
		{"run -format", "mermaid", "svg"},
		{"export --format", "svg", "first-election"},
		{"export first-election --theme", "dark", "first-election"},
		{"run --rules", "preVote=true", "first-election"},
		{"explore --rules", "votesOncePerTerm=false", "first-election"},
		{"export --all-heartbeats", "first-election", "svg"},
		{"export -", "--all-heartbeats", "--addr"},
		{"-", "--addr", "--all-heartbeats"},
		{"serve --", "--no-library", "--all-heartbeats"},
		{"completion", "fish", "first-election"},
		{"help", "export", "first-election"},
	} {
		out, _, _ := raftplay("", append(strings.Fields(c.line), completionFlag)...)
		var got []string
		for line := range strings.SplitSeq(out, "\n") {
			word, _, _ := strings.Cut(line, ":")
			got = append(got, word)
		}
		if !slices.Contains(got, c.want) || slices.Contains(got, c.notWant) {
			t.Errorf("raftplay %s: got %q, want %s but not %s", c.line, got, c.want, c.notWant)
		}
	}
}

// The bash script must work without the bash-completion package. The fish script
// is tested only where fish happens to be installed.
func TestCompletionScriptsWorkInShells(t *testing.T) {
	testenv.SkipIfShort(t)
	testenv.RequireTool(t, "bash", "bash")
	program := executable(t)
	for shell, request := range map[string]string{
		"bash": `COMP_WORDS=(raftplay $BEFORE "$PREFIX"); COMP_CWORD=$((${#COMP_WORDS[@]}-1))
			$(complete -p raftplay | sed 's/.* -F //'); printf '%s\n' "${COMPREPLY[@]}"`,
		"fish": `complete -C "raftplay $BEFORE $PREFIX"`,
	} {
		if _, err := exec.LookPath(shell); err != nil {
			continue
		}
		script, _, _ := raftplay("", "completion", shell)
		for _, c := range []struct{ before, prefix, want string }{
			{"run", "leader-cr", "leader-crash"},
			{"run", "", "bug-of-2015 leader-crash two-leaders"},
			{"run --format", "", "text table rst json csv puml mermaid markdown"},
			{"explore", "--live", "--liveness"},
			{"", "ver", "verify version"},
		} {
			cmd := exec.Command(shell, "-c", script+request)
			cmd.Dir = t.TempDir() // An empty directory adds no file names to the completions.
			cmd.Env = append(os.Environ(), "PATH="+filepath.Dir(program)+":"+os.Getenv("PATH"), "BEFORE="+c.before, "PREFIX="+c.prefix)
			out, err := cmd.CombinedOutput()
			got := strings.Fields(string(out))
			for _, want := range strings.Fields(c.want) {
				if err != nil || !slices.Contains(got, want) {
					t.Errorf("%s: completing %q after %q gave %.200q (error: %v), want %s", shell, c.prefix, c.before, out, err, want)
				}
			}
			if c.before == "run --format" && slices.Contains(got, "leader-crash") {
				t.Errorf("%s offers scenarios as values of --format", shell)
			}
		}
	}
}

func TestVerifyPrefersDirectoryToLibraryScenario(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFiles(t, "first-election", map[string]string{"a.yaml": lesson})
	if out, stderr, status := raftplay("", "verify", "first-election"); status != exitOK || out != "ok    first-election/a.yaml\n" {
		t.Errorf("status %d: %s%s", status, out, stderr)
	}
}

// fullDisk is a writer whose writes always fail.
type fullDisk struct{}

func (fullDisk) Write([]byte) (int, error) { return 0, os.ErrInvalid }

func TestVerifyReportsWriteErrors(t *testing.T) {
	var stderr strings.Builder
	status := runCLI(t.Context(), []string{"verify", "-"}, strings.NewReader(lesson), fullDisk{}, &stderr)
	if status != exitUsage || !strings.Contains(stderr.String(), os.ErrInvalid.Error()) {
		t.Errorf("status %d: %s", status, &stderr)
	}
}

func TestNewRequiresPlainName(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{".", "..", ".yaml", " ", "-x", "a;id", "my lesson", "a/", "a/b c"} {
		if _, stderr, status := raftplay("", "new", "--", name); status != exitUsage || !strings.Contains(stderr, "use only letters") {
			t.Errorf("%q: status %d: %s", name, status, stderr)
		}
	}
}

func TestFlagErrorsSayWhatIsExpected(t *testing.T) {
	for flag, want := range map[string]string{
		"--nodes=x":                    `invalid value "x" for --nodes; expected a whole number;`,
		"--nodes=99999999999999999999": "is out of range",
		"--seed=-1":                    "expected a whole number, 0 or more",
		"--max-time=5":                 "expected a duration such as 30s",
		"--liveness=maybe":             "expected true or false",
	} {
		if _, stderr, status := raftplay("", "explore", flag); status != exitUsage || !strings.Contains(stderr, want) {
			t.Errorf("%s: status %d: %s", flag, status, stderr)
		}
	}
}
