// Affected selects the tests that depend on a change, for "./check -quick". Run it in the root of the repository:
//
//	git diff --name-only | go run ./tests/affected
//
// It reads the paths of the changed files, one per line. It prints batches of tests, one per line and nearest to the
// change first. A line has the word "go" followed by packages, "js" followed by unit test files, or "e2e"
// followed by browser test files.
//
// A Go package depends on its source files, its embedded files and its imports. Its tests also depend on their own imports
// and on the other files in the package's folder. A JavaScript module depends on its imports. In both languages, a test
// also depends on each file or folder whose path it has in a string literal. A JavaScript test does not depend on the
// packages that are linked into a Go program that it runs, because every change would then select most of those tests.
//
// Every browser test depends on the whole front end, so only a few are selected, and only for a module that no other
// test imports. See [graph.browserTestsFor].
package main

import (
	"fmt"
	"io"
	"os"
	"strings"
)

func main() {
	if err := run(".", os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "affected:", err)
		os.Exit(1)
	}
}

// run reads the changed paths of the repository at root from in, and writes the batches to out.
func run(root string, in io.Reader, out io.Writer) error {
	text, err := io.ReadAll(in)
	if err != nil {
		return err
	}
	changed := strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' })
	g := graph{}
	if err := g.addGoPackages(root); err != nil {
		return err
	}
	if err := g.addJavaScriptModules(root); err != nil {
		return err
	}
	for _, batch := range splitIntoBatches(g.selectTests(changed)) {
		fmt.Fprint(out, batch[0].runner)
		for _, t := range batch {
			fmt.Fprint(out, " ", t.argument)
		}
		fmt.Fprintln(out)
	}
	return nil
}
