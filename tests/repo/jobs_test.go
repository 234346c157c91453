package repo

import (
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/goccy/go-yaml"

	"raftplay/tests/testenv"
)

// findWords returns the distinct words that the first group of pattern matches in a file, in sorted order.
func findWords(t *testing.T, path, pattern string) (words []string) {
	t.Helper()
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(readFile(t, path), -1) {
		words = append(words, strings.Fields(strings.ReplaceAll(match[1], ",", " "))...)
	}
	slices.Sort(words)
	return slices.Compact(words)
}

// A command whose job is misspelled, or missing from the workflow, would never run in CI.
func TestWorkflowRunsEveryJobOfCheck(t *testing.T) {
	jobs := findWords(t, "check", `(?m)^all_jobs='(.*)'$`)
	if len(jobs) == 0 {
		t.Fatal("./check does not define all_jobs")
	}
	if matrix := findWords(t, ".github/workflows/check.yaml", `job: \[(.*)\]`); !slices.Equal(matrix, jobs) {
		t.Errorf("the workflow runs the jobs %v, but ./check has %v", matrix, jobs)
	}
	used := findWords(t, "check", `(?m)^\t+(?:run_stage '.*' |\$\{\w+:\+)?["'](\w+): `)
	if used = append(used, "lint"); !slices.Equal(slices.Sorted(slices.Values(used)), jobs) {
		t.Errorf("the commands of ./check belong to the jobs %v, but all_jobs has %v", used, jobs)
	}
}

// The release guide relies on ./check -all, so only .ci/run may use samples.
func TestOnlyCIRunSamplesCheckAll(t *testing.T) {
	testenv.RequireTool(t, "sh", "dash")
	testenv.RequireTool(t, "npm", "npm")

	// This copy of ./check prints the variable and the selected end-to-end test files instead of running the jobs.
	const runJobs = `run_all_checks ${2+"$2"}`
	const printSelection = `set -- $(list_e2e_files); echo "all=[${RAFTPLAY_ALL_TESTS-}] files=$# first=$1"; exit`
	before, after, found := strings.Cut(readFile(t, "check"), runJobs)
	if !found {
		t.Fatalf("./check does not contain %s", runJobs)
	}
	scripts := fstest.MapFS{
		"check":    {Mode: 0o755, Data: []byte(before + printSelection + after)},
		"bin/date": {Mode: 0o755, Data: []byte("#!/bin/sh\necho $SECONDS_NOW\n")},
		".ci/run":  {Mode: 0o755, Data: []byte(readFile(t, ".ci/run"))},
	}
	for _, name := range []string{"a", "b", "c", "d"} {
		scripts["tests/e2e/"+name+".test.js"] = &fstest.MapFile{}
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, scripts); err != nil {
		t.Fatal(err)
	}

	for command, want := range map[string]string{
		"./check -all":    "all=[1] files=4",
		"./check -all go": "all=[1] files=4",
		// The copy has no commit, so the time selects the half.
		"SECONDS_NOW=11 .ci/run": "the odd-numbered files of tests/e2e, in alphabetical order.\nall=[] files=2 first=tests/e2e/a.",
		"SECONDS_NOW=12 .ci/run": "the even-numbered files of tests/e2e, in alphabetical order.\nall=[] files=2 first=tests/e2e/b.",
	} {
		shell := exec.Command("sh", "-c", `unset RAFTPLAY_ALL_TESTS; export GIT_DIR=none PATH="$PWD/bin:$PATH"; `+command)
		shell.Dir = dir
		output, err := shell.CombinedOutput()
		if err != nil || !strings.Contains(string(output), want) {
			t.Errorf("%s: got %q and error %v, want %q", command, output, err, want)
		}
	}
}

// workflowJob is the part of a GitHub Actions job that decides what runs where, and whether a failure counts.
type workflowJob struct {
	Policy   failurePolicy `yaml:",inline"`
	Uses     string
	Needs    string
	RunsOn   string `yaml:"runs-on"`
	Env      map[string]string
	Strategy struct{ Matrix struct{ OS []string } }
	Steps    []workflowStep
}

type workflowStep struct {
	Policy failurePolicy `yaml:",inline"`
	Run    string
	With   map[string]any
}

// failurePolicy holds the keys that can skip a job or a step, or ignore its failure.
type failurePolicy struct {
	If              any
	ContinueOnError any `yaml:"continue-on-error"`
}

func (p failurePolicy) isMandatory() bool { return p.If == nil && p.ContinueOnError == nil }

// mustPass reports whether the job always runs command, and fails if command does.
func (j workflowJob) mustPass(command string) bool {
	return j.Policy.isMandatory() && slices.ContainsFunc(j.Steps, func(s workflowStep) bool { return s.Run == command && s.Policy.isMandatory() })
}

// hasInput reports whether a step passes the given input to its action.
func (j workflowJob) hasInput(name string, value any) bool {
	return slices.ContainsFunc(j.Steps, func(s workflowStep) bool { return s.With[name] == value })
}

func readWorkflowJobs(t *testing.T, name string) map[string]workflowJob {
	t.Helper()
	var workflow struct{ Jobs map[string]workflowJob }
	if err := yaml.Unmarshal([]byte(readFile(t, ".github/workflows/"+name)), &workflow); err != nil {
		t.Fatal(err)
	}
	return workflow.Jobs
}

func TestWorkflowRunsProgramOnWindowsAndMacOS(t *testing.T) {
	job := readWorkflowJobs(t, "check.yaml")["smoke"]
	for _, system := range []string{"windows-latest", "macos-latest"} {
		if job.RunsOn != "${{ matrix.os }}" || !slices.Contains(job.Strategy.Matrix.OS, system) {
			t.Errorf("the smoke job does not run on %s", system)
		}
	}
	for _, command := range []string{"go test -count=1 ./tests/smoke", "go run ./cmd/raftplay verify"} {
		if !job.mustPass(command) {
			t.Errorf("the smoke job does not require %q to pass", command)
		}
	}
}

func TestWorkflowRunsCheckWithNewestGo(t *testing.T) {
	job := readWorkflowJobs(t, "check.yaml")["newest-go"]
	if !job.mustPass("./check") {
		t.Error("the newest-go job does not require ./check to pass")
	}
	if !job.hasInput("go-version", "stable") || !job.hasInput("check-latest", true) || job.Env["GOTOOLCHAIN"] != "local" {
		t.Error("the newest-go job needs go-version: stable, check-latest: true and GOTOOLCHAIN: local")
	}
	if job.Env["CHROMIUM"] == "" {
		t.Error("the newest-go job must set CHROMIUM, or else ./check skips the journeys if it finds no browser")
	}
}

func TestReleaseNeedsCheckWorkflow(t *testing.T) {
	jobs := readWorkflowJobs(t, "release.yaml")
	release := jobs["release"]
	check := jobs[release.Needs]
	if check.Uses != "./.github/workflows/check.yaml" || !check.Policy.isMandatory() || !release.Policy.isMandatory() {
		t.Error("the release job can run even if the Check workflow has not passed")
	}
}
