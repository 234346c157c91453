package main

import (
	"errors"
	"strings"
	"testing"

	"raftplay/raft/external/report"
)

func TestCheckThatCannotRunExitsWithStatus2(t *testing.T) {
	for want, args := range map[string][]string{
		"at most one directory":                    {"a", "b"},
		"directory cannot be combined with --exec": {"--exec", "true", "a"},
		"--json cannot be combined with --junit":   {"--json", "--junit"},
		"--open cannot be combined":                {"--open", "--json"},
		"--time must be positive":                  {"--time", "0s"},
		"--steps must be positive":                 {"--steps", "0"},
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
	c := &checker{status: checkStatus{Report: first}, check: func(func(string)) (*report.Report, error) { return second, <-results }}
	c.Rerun()
	c.Rerun()
	if status := c.Status(); status != (checkStatus{Report: first, Running: true}) {
		t.Errorf("during the check, the status is %+v", status)
	}
	results <- errors.New("syntax error")
	results <- nil
	c.running.Wait()
	if s := c.status; s.Report != first || s.Running || !strings.Contains(s.Error, "syntax error") || len(results) != 1 {
		t.Fatalf("after %d checks, the status is %+v", 2-len(results), s)
	}
	c.Rerun()
	c.running.Wait()
	if c.status != (checkStatus{Report: second}) {
		t.Errorf("after a successful check, the status is %+v", c.status)
	}
}
