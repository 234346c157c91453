package report

import (
	"fmt"
	"io"
	"strings"

	"github.com/jstemmer/go-junit-report/v2/junit"

	"raftplay/cmd/internal/bugfinder"
)

// WriteJUnit writes the report as JUnit XML. A violation is a failed test, a warning is a passed
// test with output, a part that was not checked is a skipped test, and an incomplete check is an
// error. Each required part is a test that fails if the part was not checked. Links to lessons lead to site.
func (r *Report) WriteJUnit(w io.Writer, site Site) error {
	suite := junit.Testsuite{Name: "raftplay check", Time: fmt.Sprintf("%.3f", r.Seconds)}
	for _, f := range r.Findings {
		test := junit.Testcase{Name: f.ID, Classname: string(f.Severity)}
		if f.Severity == bugfinder.Violation {
			test.Failure = &junit.Result{Message: strings.TrimSpace(f.Title + " " + f.Consequence), Type: string(f.Kind), Data: f.text(site, true)}
		} else {
			test.SystemErr = &junit.Output{Data: f.text(site, true)}
		}
		suite.AddTestcase(test)
	}
	for _, name := range r.Passed {
		suite.AddTestcase(junit.Testcase{Name: name, Classname: "checks"})
	}
	for _, name := range r.NotChecked {
		suite.AddTestcase(junit.Testcase{Name: name, Classname: "checks", Skipped: &junit.Result{Message: "not checked"}})
	}
	for _, required := range r.Required {
		test := junit.Testcase{Name: "Checks " + required.Part, Classname: "required"}
		if !required.Checked {
			test.Failure = &junit.Result{Message: "A required part was not checked.", Data: required.Reason}
		}
		suite.AddTestcase(test)
	}
	problems := strings.TrimSpace(r.SafetyAlert + "\n" + strings.Join(r.Problems, "\n"))
	if r.Outcome == Incomplete {
		suite.AddTestcase(junit.Testcase{Name: "Completes the check", Classname: "checks", Error: &junit.Result{Message: "The check is incomplete.", Data: problems}})
	} else if problems != "" {
		suite.SystemErr = &junit.Output{Data: problems}
	}
	var suites junit.Testsuites
	suites.AddSuite(suite)
	return suites.WriteXML(w)
}
