package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/jstemmer/go-junit-report/v2/junit"
)

// verdict is the result of verifying one scenario.
type verdict struct {
	Name     string   `json:"name"`
	Status   string   `json:"status"`
	Failures []string `json:"failures"`           // The lines of the failure report.
	Warnings []string `json:"warnings,omitempty"` // Likely mistakes that do not affect Status.
}

// Values of verdict.Status. An invalid scenario is one that cannot be read or parsed.
const (
	verdictOK      = "ok"
	verdictFailed  = "failed"
	verdictInvalid = "invalid"
)

func newVerdict(name string, failures []string) verdict {
	if len(failures) == 0 {
		return verdict{Name: name, Status: verdictOK, Failures: []string{}}
	}
	return verdict{Name: name, Status: verdictFailed, Failures: failures}
}

func (v verdict) exitStatus() int {
	return map[string]int{verdictOK: exitOK, verdictFailed: exitFailure, verdictInvalid: exitUsage}[v.Status]
}

// print writes an "ok" or "FAIL" line for the scenario, followed by its warnings and failures.
func (v verdict) print(w io.Writer) error {
	label := "FAIL  "
	if v.Status == verdictOK {
		label = "ok    "
	}
	lines := slices.Concat([]string{label + v.Name}, v.Warnings, v.Failures)
	_, err := fmt.Fprintln(w, strings.Join(lines, "\n      "))
	return err
}

// writeJUnit writes verdicts as a JUnit XML report for CI systems. The report
// gives elapsed as the duration of the whole suite.
func writeJUnit(w io.Writer, verdicts []verdict, elapsed time.Duration) error {
	suite := junit.Testsuite{Name: "raftplay verify", Time: fmt.Sprintf("%.3f", elapsed.Seconds())}
	for _, v := range verdicts {
		test := junit.Testcase{Name: v.Name, Classname: "scenarios"}
		if len(v.Failures) > 0 {
			result := &junit.Result{Message: v.Failures[0], Data: strings.Join(v.Failures, "\n")}
			if v.Status == verdictInvalid {
				test.Error = result
			} else {
				test.Failure = result
			}
		}
		if len(v.Warnings) > 0 {
			test.SystemErr = &junit.Output{Data: strings.Join(v.Warnings, "\n")}
		}
		suite.AddTestcase(test)
	}

	var report junit.Testsuites
	report.AddSuite(suite)
	if err := report.WriteXML(w); err != nil {
		return err
	}
	_, err := fmt.Fprintln(w)
	return err
}
