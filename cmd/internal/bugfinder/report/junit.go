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
		suite.AddTestcase(f.testcase(site))
	}
	for _, name := range r.Passed {
		suite.AddTestcase(junit.Testcase{Name: name, Classname: "checks"})
	}
	for _, name := range r.NotChecked {
		skipped := &junit.Result{Message: "not checked"}
		suite.AddTestcase(junit.Testcase{Name: name, Classname: "checks", Skipped: skipped})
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
		incomplete := &junit.Result{Message: "The check is incomplete.", Data: problems}
		suite.AddTestcase(junit.Testcase{Name: "Completes the check", Classname: "checks", Error: incomplete})
	} else if problems != "" {
		suite.SystemErr = &junit.Output{Data: problems}
	}

	var suites junit.Testsuites
	suites.AddSuite(suite)
	return suites.WriteXML(w)
}

// testcase returns f as a JUnit test, which fails only if f is a violation. Links to lessons lead to site.
func (f *Finding) testcase(site Site) junit.Testcase {
	test := junit.Testcase{Name: f.ID, Classname: string(f.Severity)}
	verboseText := f.text(site, true)
	if f.Severity == bugfinder.Violation {
		message := strings.TrimSpace(f.Title + " " + f.Consequence)
		test.Failure = &junit.Result{Message: message, Type: string(f.Kind), Data: verboseText}
	} else {
		test.SystemErr = &junit.Output{Data: verboseText}
	}
	return test
}
