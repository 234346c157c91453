package main

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftplay/raft/export"
	"raftplay/scenarios"
	"raftplay/tests/testenv"
)

// TestMain has the tests be the program itself where they are called by its name: see executable.
func TestMain(m *testing.M) {
	if filepath.Base(os.Args[0]) == "raftplay" {
		main()
	}
	os.Exit(m.Run())
}

// executable returns the path of the program, for tests that need it as a process of its own. To link it anew
// for each of them would take longer than most tests.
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

// raftplay runs the program and returns what it printed and its exit status.
func raftplay(stdin string, args ...string) (out, errs string, status int) {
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

// write puts a scenario into a file of its own and returns its path.
func write(t *testing.T, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "lesson.yaml")
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestRunPrintsEveryFormat(t *testing.T) {
	for _, format := range export.Formats {
		out, errs, status := raftplay("", "run", "-format", format, "first-election")
		if status != exitOK || out == "" || errs != "" {
			t.Errorf("%s: status %d, %d bytes, %q", format, status, len(out), errs)
		}
	}
}

func TestRunTakesNamesFilesAndStandardInput(t *testing.T) {
	for name, stdin := range map[string]string{"first-election": "", write(t, lesson): "", "-": lesson} {
		out, errs, status := raftplay(stdin, "run", name)
		if status != exitOK || !strings.Contains(out, "NEW ROLE") || errs != "" {
			t.Errorf("%s: status %d, %q", name, status, errs)
		}
	}
}

func TestRunPrintsOneSection(t *testing.T) {
	out, _, status := raftplay(lesson, "run", "-section", "2", "-")
	if status != exitOK || strings.Contains(out, "NEW ROLE") || !strings.Contains(out, "CMD START") {
		t.Errorf("status %d, printed\n%s", status, out)
	}
}

// A run that is not as expected is printed all the same; what is wrong goes to
// standard error.
func TestRunTellsWhatIsNotAsExpected(t *testing.T) {
	out, errs, status := raftplay(strings.Replace(lesson, "leaders: N-1", "leaders: N-2", 1), "run", "-")
	if status != exitFailure || out == "" || !strings.Contains(errs, "standard input:7:27: expected") {
		t.Errorf("status %d, %q", status, errs)
	}
}

// Bad usage and bad input end with status 2 and say in one line what is wrong.
func TestMisuse(t *testing.T) {
	for _, c := range []struct {
		args []string
		says string
	}{
		{[]string{"rnu"}, `unknown command "rnu", and no file or directory of scenarios: the commands are `},
		{[]string{"run"}, "one scenario is wanted, 0 are given"},
		{[]string{"run", "a", "b"}, "one scenario is wanted, 2 are given"},
		{[]string{"run", "first-election", "-format", "rst"}, "flags come first: put -format before first-election"},
		{[]string{"verify", "first-election", "--json"}, "flags come first: put -json before first-election"},
		{[]string{"run", "."}, ". is a directory: name its files, as in *.yaml"},
		{[]string{"verify", "../raftplay"}, "../raftplay is a directory: name its files, as in ../raftplay/*.yaml"},
		{[]string{"help", "rnu"}, `unknown command "rnu"`},
		{[]string{"exprot"}, `unknown command "exprot" (did you mean export?), and no file`},
		{[]string{"run", "-fromat", "rst", "first-election"}, "-fromat"},
		{[]string{"run", "-format", "svg", "first-election"}, `svg is a format of "raftplay export"; run prints table`},
		{[]string{"run", "-format", "pdf", "first-election"}, `unknown format "pdf": the formats are table`},
		{[]string{"run", "-section", "9", "first-election"}, "9"},
		{[]string{"run", "frist-election"}, `"frist-election" (did you mean first-election?) is neither a file nor a link, nor a scenario of the library, which has`},
		{[]string{"run", "lessons/frist.yaml"}, `there is no file "lessons/frist.yaml"`},
		{[]string{"run", "-"}, "standard input:1:1: the file is empty"},
		{[]string{"verify", "frist-election"}, "neither a file nor a link, nor a scenario"},
		{[]string{"verify", "-update", "first-election"}, "give its path"},
		{[]string{"verify", "-against", "x.rst"}, "-against compares one run with a document, and 0 are given"},
		{[]string{"verify", "-against", "x.rst", "-update", "first-election"}, "give one of them"},
		{[]string{"verify", "-against", "/no/such.rst", "first-election"}, "/no/such.rst"},
		{[]string{"verify", "-against", "main_test.go", "first-election"}, "main_test.go: no trace table found"},
	} {
		out, errs, status := raftplay("", c.args...)
		if status != exitUsage || out != "" || !strings.Contains(errs, c.says) || strings.Count(errs, "\n") != 1 {
			t.Errorf("%v: status %d, printed %q, want %q in one line, got %q", c.args, status, out, c.says, errs)
		}
	}
}

func TestVerifyPlaysTheLibrary(t *testing.T) {
	testenv.SkipIfShort(t)
	out, _, status := raftplay("", "verify")
	if status != exitOK || strings.Count(out, "ok ") != len(scenarios.List()) {
		t.Errorf("status %d\n%s", status, out)
	}
}

// A table that is written is compared from then on, row by row.
func TestVerifyComparesTables(t *testing.T) {
	testenv.SkipIfShort(t)
	file := write(t, lesson)
	if out, _, status := raftplay("", "verify", "-update", file); status != exitOK {
		t.Fatalf("-update: status %d\n%s", status, out)
	}
	if out, _, status := raftplay("", "verify", file); status != exitOK {
		t.Fatalf("status %d\n%s", status, out)
	}
	if short := strings.TrimSuffix(file, "yaml") + "yml"; tablePath(short) != tablePath(file) {
		t.Errorf("the table of %s is %s", short, tablePath(short))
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
	if status != exitFailure || strings.Count(out, "want ") != 1 || !strings.Contains(out, "yes-False") || !strings.Contains(out, "FAIL") {
		t.Errorf("status %d\n%s", status, out)
	}
}

func TestVerifyTellsWhatIsNotAsExpected(t *testing.T) {
	testenv.SkipIfShort(t)
	for wrong, says := range map[string]string{
		"leaders: N-3":                  "N-3 is the only leader; got leaders: N-1",
		"violations: [Election Safety]": "Election Safety; got none",
	} {
		out, _, status := raftplay("", "verify", write(t, strings.Replace(lesson, "leaders: N-1", wrong, 1)))
		if status != exitFailure || !strings.Contains(out, says) {
			t.Errorf("%s: status %d\n%s", wrong, status, out)
		}
	}
}

// stuck is a run that is not as expected, and then comes to a step that cannot be
// played.
const stuck = `title: Stuck
steps:
  - timeout: N-1
  - drain
  - expect: {leaders: N-2}
  - crash: N-3
  - restart: N-1
  - crash: N-2
`

// A step that cannot be played does not hide what was wrong before it; the last rows
// up to there say where the run stood.
func TestVerifyTellsOfEverythingThatIsWrong(t *testing.T) {
	testenv.SkipIfShort(t)
	out, errs, status := raftplay("", "verify", write(t, stuck))
	for _, want := range []string{
		"lesson.yaml:5:23: expected after event 20: N-2 is the only leader; got leaders: N-1\n",
		"lesson.yaml:7:5: restart: N-1: N-1 is running already",
		"the last rows up to event 20 (\"raftplay run\" prints all of them):\n        Node | Op ",
	} {
		_, after, found := strings.Cut(out, want)
		if !found {
			t.Fatalf("%q is missing, or not in its place:\n%s", want, out)
		}
		out = after
	}
	if status != exitFailure || errs != "" || strings.Contains(out, "CRASH") || strings.Count(out, "\n") != 1+5 {
		t.Errorf("status %d, %q, rows\n%s", status, errs, out)
	}
	file := write(t, stuck)
	if err := os.WriteFile(tablePath(file), []byte("Node | Op\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if out, _, _ := raftplay("", "verify", file); strings.Contains(out, "want ") {
		t.Errorf("what would come after is compared:\n%s", out)
	}
}

// What was played before such a step is printed, and exported.
func TestRunPrintsUpToAStepThatCannotBePlayed(t *testing.T) {
	for _, command := range [][]string{{"run"}, {"export", "-format", "table"}} {
		out, errs, status := raftplay(stuck, append(command, "-")...)
		if status != exitFailure || !strings.Contains(out, "N-3  | CRASH") || strings.Contains(out, "N-2  | CRASH") {
			t.Errorf("%s: status %d, printed\n%s", command, status, out)
		}
		if !strings.Contains(errs, "N-2 is the only leader") || !strings.Contains(errs, "running already; the run ends before this step\n") {
			t.Errorf("%s: %s", command, errs)
		}
	}
}

const twoLeaders = "title: T\nrules: {electionNeedsMajority: false}\nsteps:\n  - timeout: N-1\n  - timeout: N-2\n"

// A broken invariant is told and fails, unless the scenario says that it breaks.
func TestRunTellsOfBrokenInvariants(t *testing.T) {
	for _, format := range export.Formats {
		out, errs, status := raftplay(twoLeaders, "run", "-format", format, "-")
		if status != exitFailure || !strings.Contains(errs, "unexpected invariant violation: Election Safety (§5.2) is broken at event ") || !strings.Contains(out, "Election Safety") {
			t.Errorf("%s: status %d, %q, printed\n%s", format, status, errs, out)
		}
	}
	expected := twoLeaders + "  - expect: {violations: Election Safety}\n"
	if out, errs, status := raftplay(expected, "run", "-"); status != exitOK || errs != "" || !strings.Contains(out, "Election Safety (§5.2) is broken") {
		t.Errorf("where it is expected: status %d, %q, printed\n%s", status, errs, out)
	}
	// A run that ends before the step which expects it is not told of it as a fault.
	if _, errs, _ := raftplay(strings.Replace(expected, "  - expect", "  - restart: N-1\n  - expect", 1), "run", "-"); strings.Contains(errs, "Election Safety") {
		t.Errorf("it is expected later: %q", errs)
	}
}

// Every run of the library is equal to the document that it is exported as.
func TestVerifyAgainstADocument(t *testing.T) {
	testenv.SkipIfShort(t)
	document := filepath.Join(t.TempDir(), "document.rst")
	for _, name := range scenarios.List() {
		if _, errs, status := raftplay("", "export", "-o", document, name); status != exitOK {
			t.Fatalf("%s: %s", name, errs)
		}
		if text, err := os.ReadFile(document); err != nil || !strings.Contains(string(text), "Delta") {
			if table, _ := scenarios.Table(name); strings.Contains(string(table), "N-1 ") {
				t.Errorf("%s: its document has no table: %v", name, err)
			}
			continue // a challenge can begin before anything has happened
		}
		if out, errs, status := raftplay("", "verify", "-against", document, name); status != exitOK || !strings.Contains(out, ": all equal\n") {
			t.Errorf("%s: status %d, %s%s", name, status, out, errs)
		}
	}
	wrong := write(t, strings.Replace(lesson, "leaders: N-1", "leaders: N-2", 1))
	raftplay("", "export", "-o", document, wrong)
	if out, _, status := raftplay("", "verify", "-against", document, wrong); status != exitFailure || !strings.Contains(out, "N-2 is the only leader") || !strings.Contains(out, "all equal") {
		t.Errorf("a run that is not as its own scenario says: status %d\n%s", status, out)
	}
	raftplay("", "export", "-o", document, "first-election")
	text, err := os.ReadFile(document)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(document, bytes.Replace(text, []byte("yes-True"), []byte("yes-False"), 1), 0o644); err != nil {
		t.Fatal(err)
	}
	out, _, status := raftplay("", "verify", "-against", document, "first-election")
	if status != exitFailure || !strings.HasPrefix(out, "FAIL  first-election\n") || !strings.Contains(out, "want “vote+N-1 yes-False”, got “vote+N-1 yes-True”") {
		t.Errorf("status %d\n%s", status, out)
	}
}
