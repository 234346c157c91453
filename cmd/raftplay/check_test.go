package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kballard/go-shellquote"

	"raftplay/cmd/internal/bugfinder"
	"raftplay/cmd/internal/bugfinder/report"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// testNodeArgument makes the test binary call serveTestNode with the next argument.
const testNodeArgument = "serve-test-node"

// privateText is the test node's debug output, and the name of its variable.
const privateText = "private to the author"

// exitVariable names the environment variable that holds an operation at which the test node prints
// exitReason and exits.
const exitVariable, exitReason = "RAFTPLAY_TEST_EXIT", "the disk is on fire"

// quirkVariable names the environment variable that selects a peculiarity of the test node's adapter.
const quirkVariable = "RAFTPLAY_TEST_QUIRK"

// serveTestNode speaks the node protocol on standard input and output. The node ignores the rules
// that rulesFile names.
func serveTestNode(rulesFile string) {
	rules, _ := os.ReadFile(rulesFile)
	options := externaltest.Options{Rules: externaltest.Rules(strings.Fields(string(rules))...), Opaque: true}
	if os.Getenv(quirkVariable) == "no capabilities" {
		options.Capabilities = []nodeproto.Capability{}
	}
	node := externaltest.New(options)
	for in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout); ; {
		var request nodeproto.Request
		if in.Decode(&request) != nil {
			return
		}
		if string(request.Op) == os.Getenv(exitVariable) {
			fmt.Fprintln(os.Stderr, exitReason)
			os.Exit(1)
		}
		reply, err := node.Handle(&request)
		if err != nil {
			panic(err)
		}
		if os.Getenv(quirkVariable) == "omits no-ops" {
			reply.Applied = slices.DeleteFunc(reply.Applied, func(a nodeproto.Applied) bool { return a.Command == "" })
		}
		reply.Handler = privateText
		reply.Debug, reply.Variables = []string{privateText}, []nodeproto.Variable{{Name: privateText, Value: "1"}}
		if out.Encode(reply) != nil {
			return
		}
	}
}

// interrupter is a standard error that calls interrupt once its output matches a pattern.
type interrupter struct {
	output    strings.Builder
	pattern   *regexp.Regexp
	interrupt func()
}

func (w *interrupter) Write(text []byte) (int, error) {
	w.output.Write(text)
	if w.pattern.MatchString(w.output.String()) {
		w.interrupt()
	}
	return len(text), nil
}

// These patterns match the progress that a check prints.
const (
	afterCalibration = `(?m)^  Calibration `
	afterRetrying    = `(?m)^  Saved findings `
	afterTargeted    = `(?m)^  Targeted schedules `
	afterFinding     = `(?m)^  Found after `
)

// raftplayUntil runs a command, and interrupts it as Ctrl+C does once its standard error matches pattern.
func raftplayUntil(pattern string, args ...string) (out, stderr string, status int) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	var stdout strings.Builder
	progress := &interrupter{pattern: regexp.MustCompile(pattern), interrupt: cancel}
	status = runCLI(ctx, args, strings.NewReader(""), &stdout, progress)
	return stdout.String(), progress.output.String(), status
}

func TestCheckReportsABugUntilItIsFixed(t *testing.T) {
	testenv.SkipIfShort(t)
	dir := t.TempDir()
	t.Setenv("XDG_CACHE_HOME", dir)
	t.Setenv("HOME", dir)
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	check := func(ignoredRule, until string, wantStatus int) (r report.Report) {
		t.Helper()
		writeFiles(t, dir, map[string]string{"rules": ignoredRule})
		out, stderr, status := raftplayUntil(until, "check", "--format", "json",
			"--exec", shellquote.Join(program, testNodeArgument, filepath.Join(dir, "rules")))
		if err := json.Unmarshal([]byte(out), &r); err != nil || status != wantStatus || strings.Contains(stderr, "\r") {
			t.Fatalf("status %d, want %d; %v\n%s\n%s", status, wantStatus, err, stderr, out)
		}
		return r
	}
	first := check("countsCurrentVotesOnly", afterFinding, exitFailure).Findings[0]
	if first.StillFailing || first.Cause == nil || !slices.Contains(first.Steps[first.Cause.Step-1].Debug, privateText) {
		t.Errorf("the first finding is %+v", first)
	}
	if first.Source != privateText {
		t.Errorf("the source is %q, want the handler that the node reported", first.Source)
	}
	html, stderr, _ := raftplay("", "export", "--format", "html", first.Link)
	if !strings.Contains(html, `"events":[`) || strings.Contains(html, privateText) || strings.Contains(html, testNodeArgument) {
		t.Errorf("the shared finding does not play, or contains private text: %s", stderr)
	}
	if again := check("countsCurrentVotesOnly", afterRetrying, exitFailure); !again.Findings[0].StillFailing || len(again.Fixed) > 0 {
		t.Errorf("the second report is %+v", again)
	}
	// An interrupted check without a violation is incomplete.
	if fixed := check("", afterRetrying, exitUsage); len(fixed.Fixed) == 0 || len(fixed.Findings) > 0 {
		t.Errorf("the report after the fix is %+v", fixed)
	}
}

// checkTestNode checks the test node with a quirk and without a rule, either of which may be empty. It stops
// when the progress matches until.
func checkTestNode(t *testing.T, quirk, ignoredRule, until string, args ...string) (r report.Report, status int) {
	t.Helper()
	t.Setenv(quirkVariable, quirk)
	program, _ := os.Executable()
	dir := t.TempDir()
	writeFiles(t, dir, map[string]string{"rules": ignoredRule})
	command := shellquote.Join(program, testNodeArgument, filepath.Join(dir, "rules"))
	out, stderr, status := raftplayUntil(until, append([]string{"check", "--format", "json", "--no-save", "--exec", command}, args...)...)
	if err := json.Unmarshal([]byte(out), &r); err != nil {
		t.Fatalf("status %d; %v\n%s\n%s", status, err, stderr, out)
	}
	return r, status
}

func TestRequiringCrashesFailsANodeThatDoesNotDeclareRestarts(t *testing.T) {
	testenv.SkipIfShort(t)
	r, status := checkTestNode(t, "no capabilities", "persistsLog", afterFinding, "--require", "persistence, reads", "--require", "reads")
	if status != exitUsage || len(r.Required) != 2 || r.Required[0].Checked || !strings.Contains(r.Required[0].Reason, `capability "restart"`) {
		t.Errorf("status %d, with the requirements %+v", status, r.Required)
	}
}

func TestOnlyAnAdaptersMistakePreventsTheSearch(t *testing.T) {
	testenv.SkipIfShort(t)
	r, status := checkTestNode(t, "omits no-ops", "", afterFinding)
	if status != exitUsage || len(r.Findings) > 0 || len(r.Problems) != 1 || !strings.HasPrefix(r.Problems[0], "The adapter does not follow") {
		t.Errorf("with a mistake in the adapter, the status is %d and the report is %+v", status, r)
	}
	r, status = checkTestNode(t, "", "persistsTerm", afterTargeted)
	if status != exitFailure || len(r.Problems) == 0 || !strings.Contains(r.Problems[0], "either a Raft bug or the adapter") {
		t.Errorf("with a Raft bug, the status is %d and the problems are %q", status, r.Problems)
	}
}

func TestCheckLinksToLessonsAtThePublicURL(t *testing.T) {
	testenv.SkipIfShort(t)
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	writeFiles(t, dir, map[string]string{"rules": "countsCurrentVotesOnly"})
	command := shellquote.Join(program, testNodeArgument, filepath.Join(dir, "rules"))
	for flags, want := range map[string]string{
		"":                                      ", run raftplay and open http://127.0.0.1:8080/#/scenario/",
		"--public-url https://example.edu/raft": ", open https://example.edu/raft/#/scenario/",
		"--public-url https://example.edu/raft --format junit": ", open https://example.edu/raft/#/scenario/",
	} {
		out, stderr, status := raftplayUntil(afterFinding, append([]string{"check", "--no-save", "--exec", command}, strings.Fields(flags)...)...)
		if status != exitFailure || !strings.Contains(out, want) {
			t.Errorf("check %s: status %d, want %d and %q in\n%s%s", flags, status, exitFailure, want, out, stderr)
		}
	}
}

func TestTheReportPageSharesLinksAtThePublicURL(t *testing.T) {
	testenv.SkipIfSample(t)
	if runtime.GOOS == "windows" {
		t.Skip("an empty PATH does not keep Windows from opening a browser")
	}
	t.Setenv("PATH", "")
	o := checkOptions{publicURL: "https://example.edu/raft/"}
	ctx, cancel := context.WithCancel(t.Context())
	output, stdout := io.Pipe()
	var serving sync.WaitGroup
	defer serving.Wait()
	defer cancel()
	serving.Go(func() {
		_, err := o.serveReport(ctx, &report.Report{}, stdout, io.Discard)
		stdout.CloseWithError(err)
	})
	var address string
	lines := bufio.NewScanner(output)
	for address == "" && lines.Scan() {
		address = regexp.MustCompile(`http://127\.0\.0\.1:\d+`).FindString(lines.Text())
	}
	output.Close()
	response, err := http.Get(address)
	if err != nil {
		t.Fatal(err, lines.Err())
	}
	defer response.Body.Close()
	if page, err := io.ReadAll(response.Body); err != nil || !strings.Contains(string(page), o.publicURL) {
		t.Errorf("the page does not name %s: %v\n%s", o.publicURL, err, page)
	}
}

func TestTheSummarySaysWhyAProgramExited(t *testing.T) {
	testenv.SkipIfSample(t)
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	// The first failure prevents the check, and the second is listed in its report.
	for _, op := range []nodeproto.Op{nodeproto.Start, nodeproto.Propose} {
		t.Setenv(exitVariable, string(op))
		out, stderr, _ := raftplayUntil(afterCalibration, "check", "--format", "json", "--no-save",
			"--exec", shellquote.Join(program, testNodeArgument, os.DevNull))
		if !strings.Contains(out+stderr, "exit status 1 ("+exitReason+")") {
			t.Errorf("after an exit during %s, the output is\n%s%s", op, stderr, out)
		}
	}
}

func TestTheExitReasonIsNotALineOfAStackTrace(t *testing.T) {
	for want, output := range map[string]string{
		"lab host: unsupported":       "starting\nlab host: unsupported\n",
		"fatal error: stack overflow": "starting\nfatal error: stack overflow\n\ngoroutine 1:\n\traft.go:7",
		"KeyError: 'term'":            "Traceback (most recent call last):\n  File \"node.py\"\nKeyError: 'term'",
	} {
		if got := findExitReason(strings.Split(output, "\n")); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestThePlaygroundRunsTheLatestBuild(t *testing.T) {
	var p latestProgram
	defer p.close()
	for _, capabilities := range [][]nodeproto.Capability{{}, {nodeproto.CanRestart}} {
		if err := p.replace(&nodeSource{name: "program", newNode: externaltest.Factory(externaltest.Options{Capabilities: capabilities})}); err != nil {
			t.Fatal(err)
		}
		if got := p.current.Load().Can(nodeproto.CanRestart); got != (len(capabilities) > 0) {
			t.Errorf("after a build with the capabilities %v, the program can restart: %v", capabilities, got)
		}
	}
}

func TestCheckThatCannotRunExitsWithStatus2(t *testing.T) {
	for want, args := range map[string][]string{
		"at most one directory":                    {"a", "b"},
		"directory cannot be combined with --exec": {"--exec", "true", "a"},
		`unknown format "csv"`:                     {"--format", "csv"},
		"--open cannot be combined":                {"--open", "--format", "json"},
		"--random-steps must not be negative":      {"--random-steps", "-1"},
		`"snapshot" (did you mean snapshots?)`:     {"--require", "elections,snapshot"},
		`unknown part ""`:                          {"--require", ""},
		"no-such-program":                          {"--exec", "no-such-program"},
	} {
		out, stderr, status := raftplay("", append([]string{"check"}, args...)...)
		if status != exitUsage || out != "" || !strings.Contains(stderr, want) {
			t.Errorf("check %v: status %d, output %q, error %q", args, status, out, stderr)
		}
	}
}

func TestRerunRunsOneCheckAtATimeAndKeepsTheReportAfterAnError(t *testing.T) {
	first, second := &report.Report{}, &report.Report{}
	results := make(chan error, 2)
	c := &checker{status: checkStatus{Report: first}, check: func() (*report.Report, error) { return second, <-results }}
	c.Rerun()
	c.Rerun()
	if status := c.Status(); !reflect.DeepEqual(status, checkStatus{Report: first, Running: true}) {
		t.Errorf("during the check, the status is %+v", status)
	}
	for _, step := range []struct {
		retried bugfinder.Retried
		want    string
	}{{bugfinder.Retried{}, "fixed"}, {bugfinder.Retried{StillFailing: true, FoundAgain: true}, "foundAgain"}, {bugfinder.Retried{Doubt: "x"}, "inconclusive"}} {
		c.setRetried(step.retried)
		if got := c.Status().(checkStatus).Retried[""]; got != step.want {
			t.Errorf("during the check, the outcome is %q, want %q", got, step.want)
		}
	}
	results <- errors.New("syntax error")
	results <- nil
	c.running.Wait()
	if s := c.status; s.Report != first || s.Running || !strings.Contains(s.Error, "syntax error") || len(results) != 1 {
		t.Fatalf("after %d checks, the status is %+v", 2-len(results), s)
	}
	c.Rerun()
	c.running.Wait()
	if !reflect.DeepEqual(c.status, checkStatus{Report: second}) {
		t.Errorf("after a successful check, the status is %+v", c.status)
	}
}
