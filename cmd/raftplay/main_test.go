package main

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftplay/scenarios"
	"raftplay/tests/testenv"
	"raftplay/web/isolation/pool"
)

// TestMain makes the test binary act as the real program when it is invoked under the name
// "raftplay". See executable.
func TestMain(m *testing.M) {
	if filepath.Base(os.Args[0]) == "raftplay" || pool.IsWorker() {
		main()
	}
	if len(os.Args) == 3 && os.Args[1] == testNodeArgument {
		serveTestNode(os.Args[2])
		return
	}
	os.Exit(m.Run())
}

// executable returns a path that runs the program as a separate process. The path is a symlink to
// the test binary, because building the real program would take longer than most tests.
func executable(t *testing.T) string {
	t.Helper()
	tests, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	program := filepath.Join(t.TempDir(), "raftplay")
	if err := os.Symlink(tests, program); err != nil {
		t.Fatal(err)
	}
	return program
}

// raftplay runs the program in this process and returns its output and exit status.
func raftplay(stdin string, args ...string) (out, stderr string, status int) {
	var o, e bytes.Buffer
	status = runCLI(context.Background(), args, strings.NewReader(stdin), &o, &e)
	return o.String(), e.String(), status
}

const lesson = `title: Lesson
sections:
  - title: An election
    steps:
      - timeout: N-1
      - drain
      - expect: {leaders: N-1}
  - title: A command
    steps:
      - request: {node: N-1, command: set x 1}
      - drain
      - expect: {responses: result x = 1}
`

// writeScenario writes text to a temporary lesson.yaml and returns the file's path.
func writeScenario(t *testing.T, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "lesson.yaml")
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestRunPrintsEveryFormat(t *testing.T) {
	for _, format := range runFormats {
		out, stderr, status := raftplay("", "run", "--format", format, "first-election")
		if status != exitOK || out == "" || stderr != "" {
			t.Errorf("%s: status %d, %d bytes, %q", format, status, len(out), stderr)
		}
	}
}

func TestRunAcceptsNamesFilesAndStdin(t *testing.T) {
	for name, stdin := range map[string]string{"first-election": "", writeScenario(t, lesson): "", "-": lesson} {
		out, stderr, status := raftplay(stdin, "run", name)
		if status != exitOK || !strings.Contains(out, "becomes leader") || stderr != "" {
			t.Errorf("%s: status %d, stderr %q", name, status, stderr)
		}
	}
}

func TestTableFormatOmitsEmptyTables(t *testing.T) {
	if out, _, _ := raftplay("", "run", "--format", "table", "first-election"); !strings.HasPrefix(out, "Section 2: ") || strings.Contains(out, "Op\n") {
		t.Errorf("got\n%s", out)
	}
}

func TestRunPrintsOneSection(t *testing.T) {
	out, _, status := raftplay(lesson, "run", "--section", "2", "-")
	if status != exitOK || strings.Contains(out, "becomes leader") || !strings.HasPrefix(out, "Section 2: A command\n") {
		t.Errorf("status %d, output:\n%s", status, out)
	}
}

// A run with a failed expectation is still printed, and the failure goes to stderr.
func TestRunReportsFailedExpectation(t *testing.T) {
	out, stderr, status := raftplay(strings.Replace(lesson, "leaders: N-1", "leaders: N-2", 1), "run", "-")
	if status != exitFailure || out == "" || !strings.Contains(stderr, "standard input:7:27: expected") {
		t.Errorf("status %d, stderr %q", status, stderr)
	}
}

// Invalid usage or input exits with status 2 and prints a one-line error.
func TestUsageErrorsPrintOneLine(t *testing.T) {
	for _, c := range []struct {
		args []string
		want string
	}{
		{[]string{"rnu"}, `unknown command or file "rnu" (did you mean run?); see "raftplay help"`},
		{[]string{"run"}, "expected one scenario, got 0 arguments"},
		{[]string{"run", "a", "b"}, "expected one scenario, got 2 arguments"},
		{[]string{"run", "."}, ". is a directory; pass one scenario file"},
		{[]string{"verify", "../genschema"}, "no scenarios in ../genschema"},
		{[]string{"new"}, "expected one name"},
		{[]string{"list", "lessons"}, `unexpected argument "lessons"`},
		{[]string{"completion", "ksh"}, "expected one of these shells: bash, zsh, fish"},
		{[]string{"help", "rnu"}, `unknown command or file "rnu"`},
		{[]string{"exprot"}, `unknown command or file "exprot" (did you mean export?)`},
		{[]string{"run", "-fromat", "rst", "first-election"}, "-fromat"},
		{[]string{"run", "--format", "svg", "first-election"}, `use "raftplay export" for the svg format; run supports text, table`},
		{[]string{"run", "--format", "pdf", "first-election"}, `unknown format "pdf"; expected one of text, table`},
		{[]string{"run", "--section", "9", "first-election"}, "9"},
		{[]string{"run", "frist-election"}, `"frist-election" (did you mean first-election?) is not a file, share link or library scenario; see "raftplay list"`},
		{[]string{"run", "lessons/frist.yaml"}, `file "lessons/frist.yaml" does not exist`},
		{[]string{"run", "-"}, "standard input:1:1: the file is empty"},
		{[]string{"verify", "frist-election"}, "is not a file, share link or library scenario"},
		{[]string{"verify", "--update", "first-election"}, "is not a file; pass a path"},
		{[]string{"verify", "--against", "x.rst"}, "--against requires exactly one scenario, got 0"},
		{[]string{"verify", "--against", "x.rst", "--update", "first-election"}, "--against cannot be combined with --update"},
		{[]string{"verify", "--rules", "preVote=true", "first-election"}, "--profile and --rules require --against"},
		{[]string{"verify", "--run", "2", "first-election"}, "--run requires --against"},
		{[]string{"verify", "--against", "/no/such.rst", "first-election"}, "/no/such.rst"},
		{[]string{"verify", "--against", "main_test.go", "first-election"}, "main_test.go: no trace table found"},
	} {
		out, stderr, status := raftplay("", c.args...)
		if status != exitUsage || out != "" || !strings.Contains(stderr, c.want) || strings.Count(stderr, "\n") != 1 {
			t.Errorf("%v: status %d, printed %q, want %q in one line, got %q", c.args, status, out, c.want, stderr)
		}
	}
}

func TestWarningsDoNotFailAScenario(t *testing.T) {
	file := writeScenario(t, "title: T\nsteps:\n  - drain\n")
	const want = ":3:5: warning: drain has no effect"
	for _, args := range [][]string{{"verify"}, {"verify", "--format", "json"}, {"verify", "--format", "junit"}} {
		if out, _, status := raftplay("", append(args, file)...); status != exitOK || !strings.Contains(out, want) {
			t.Errorf("%v: status %d, output:\n%s", args, status, out)
		}
	}
	if _, stderr, status := raftplay("", "run", file); status != exitOK || !strings.Contains(stderr, want) {
		t.Errorf("run: status %d, stderr %q", status, stderr)
	}
}

func TestVerifyChecksLibraryByDefault(t *testing.T) {
	testenv.SkipIfShort(t)
	out, _, status := raftplay("", "verify")
	if status != exitOK || strings.Count(out, "ok ") != len(scenarios.List()) {
		t.Errorf("status %d\n%s", status, out)
	}
}

// After --update writes a trace table, verify compares later runs with it row by row.
func TestVerifyComparesTables(t *testing.T) {
	testenv.SkipIfShort(t)
	file := writeScenario(t, lesson)
	if out, _, status := raftplay("", "verify", "--update", file); status != exitOK {
		t.Fatalf("--update: status %d\n%s", status, out)
	}
	if out, _, status := raftplay("", "verify", file); status != exitOK {
		t.Fatalf("status %d\n%s", status, out)
	}
	if short := strings.TrimSuffix(file, "yaml") + "yml"; tablePath(short) == tablePath(file) {
		t.Errorf("%s and %s share the table %s", file, short, tablePath(short))
	}
	table := strings.TrimSuffix(file, ".yaml") + ".table"
	text, err := os.ReadFile(table)
	if err != nil {
		t.Fatal(err)
	}
	changed := strings.Replace(string(text), "vote+N-1 yes-True", "vote+N-1 yes-False", 1)
	if err := os.WriteFile(table, []byte(changed), 0o644); err != nil {
		t.Fatal(err)
	}
	out, _, status := raftplay("", "verify", file)
	if status != exitFailure || strings.Count(out, "  want ") != 1 || !strings.Contains(out, "verify --update") ||
		!strings.Contains(out, "yes-False") || !strings.Contains(out, "FAIL") {
		t.Errorf("status %d\n%s", status, out)
	}
}

func TestVerifyReportsFailedExpectation(t *testing.T) {
	testenv.SkipIfShort(t)
	for wrong, want := range map[string]string{
		"leaders: N-3":                  "N-3 is the only leader; got leaders: N-1",
		"violations: [Election Safety]": "Election Safety; got none",
	} {
		out, _, status := raftplay("", "verify", writeScenario(t, strings.Replace(lesson, "leaders: N-1", wrong, 1)))
		if status != exitFailure || !strings.Contains(out, want) {
			t.Errorf("%s: status %d\n%s", wrong, status, out)
		}
	}
}

// impossibleStep is a scenario with a failed expectation, followed by a step that cannot be
// executed.
const impossibleStep = `title: Stuck
steps:
  - timeout: N-1
  - drain
  - expect: {leaders: N-2}
  - crash: N-3
  - restart: N-1
  - crash: N-2
`

// A step that cannot be executed must not hide an earlier failure. The report ends with the
// events that precede the first failure.
func TestVerifyReportsAllFailures(t *testing.T) {
	testenv.SkipIfShort(t)
	out, stderr, status := raftplay("", "verify", writeScenario(t, impossibleStep))
	for _, want := range []string{
		"lesson.yaml:5:23: expected after event 20: N-2 is the only leader; got leaders: N-1\n",
		"lesson.yaml:7:5: restart: N-1: N-1 is already running",
		"last events up to event 20 (\"raftplay run\" prints all of them):\n",
	} {
		_, after, found := strings.Cut(out, want)
		if !found {
			t.Fatalf("%q is missing or out of order:\n%s", want, out)
		}
		out = after
	}
	if status != exitFailure || stderr != "" || strings.Contains(out, "crashes") || strings.Count(out, "\n") != 5 {
		t.Errorf("status %d, stderr %q, rows\n%s", status, stderr, out)
	}
	file := writeScenario(t, impossibleStep)
	if err := os.WriteFile(tablePath(file), []byte("Node | Op\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if out, _, _ := raftplay("", "verify", file); strings.Contains(out, "want ") {
		t.Errorf("verify compared the table of an aborted run:\n%s", out)
	}
}

// The run and export commands output the events that precede a step that cannot be executed.
func TestRunPrintsTraceUpToImpossibleStep(t *testing.T) {
	for _, command := range [][]string{{"run"}, {"export"}} {
		out, stderr, status := raftplay(impossibleStep, append(command, "-")...)
		if status != exitFailure || !strings.Contains(out, "N-3 crashes") || strings.Contains(out, "N-2 crashes") {
			t.Errorf("%s: status %d, output:\n%s", command, status, out)
		}
		if !strings.Contains(stderr, "N-2 is the only leader") || !strings.Contains(stderr, "already running; the run ends before this step\n") {
			t.Errorf("%s: %s", command, stderr)
		}
	}
}

const twoLeaders = "title: T\nrules: {electionNeedsMajority: false}\nsteps:\n  - timeout: N-1\n  - timeout: N-2\n"

// An invariant violation fails the run unless the scenario expects it.
func TestRunReportsUnexpectedViolations(t *testing.T) {
	for _, format := range runFormats {
		out, stderr, status := raftplay(twoLeaders, "run", "--format", format, "-")
		if status != exitFailure || !strings.Contains(stderr, "unexpected invariant violation: Election Safety (§5.2) is violated at event ") ||
			!strings.Contains(out, "Election Safety") {
			t.Errorf("%s: status %d, stderr %q, output:\n%s", format, status, stderr, out)
		}
	}
	expected := twoLeaders + "  - expect: {violations: Election Safety}\n"
	if out, stderr, status := raftplay(expected, "run", "-"); status != exitOK || stderr != "" || !strings.Contains(out, "Election Safety (§5.2) is violated") {
		t.Errorf("expected violation: status %d, stderr %q, output:\n%s", status, stderr, out)
	}
	// A violation is not reported if the run aborts before the step that expects it.
	_, stderr, _ := raftplay(strings.Replace(expected, "  - expect", "  - restart: N-1\n  - expect", 1), "run", "-")
	if strings.Contains(stderr, "Election Safety") {
		t.Errorf("a violation that a later step expects was reported: %q", stderr)
	}
}

// Every library scenario matches its own document in both formats.
func TestVerifyComparesRunWithDocument(t *testing.T) {
	testenv.SkipIfShort(t)
	dir := t.TempDir()
	document := filepath.Join(dir, "document.rst")
	for _, name := range scenarios.List() {
		for _, file := range []string{document, filepath.Join(dir, "document.md")} {
			if _, stderr, status := raftplay("", "export", "-o", file, name); status != exitOK {
				t.Fatalf("%s: %s", name, stderr)
			}
			out, stderr, status := raftplay("", "verify", "--against", file, name)
			if status != exitOK || !strings.Contains(out, ": all equal\n") || strings.Contains(out, " 0 rows") {
				t.Errorf("%s against %s: status %d, %s%s", name, filepath.Base(file), status, out, stderr)
			}
		}
	}
	wrong := writeScenario(t, strings.Replace(lesson, "leaders: N-1", "leaders: N-2", 1))
	raftplay("", "export", "-o", document, wrong)
	if out, _, status := raftplay("", "verify", "--against", document, wrong); status != exitOK ||
		!strings.Contains(out, "N-2 is the only leader") || !strings.Contains(out, "all equal") {
		t.Errorf("run with a failed expectation: status %d\n%s", status, out)
	}
	raftplay("", "export", "-o", document, "first-election")
	text, err := os.ReadFile(document)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(document, bytes.Replace(text, []byte("yes-True"), []byte("yes-False"), 1), 0o644); err != nil {
		t.Fatal(err)
	}
	out, _, status := raftplay("", "verify", "--against", document, "first-election")
	if status != exitFailure || !strings.HasPrefix(out, "FAIL  first-election\n") || !strings.Contains(out, "want “vote+N-3 yes-False”, got “vote+N-3 yes-True”") {
		t.Errorf("status %d\n%s", status, out)
	}
}
