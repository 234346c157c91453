package main

import (
	"os"
	"strings"
	"testing"

	"raftplay/scenarios"
)

func TestSiteRefusesBadInputAndWritesNothing(t *testing.T) {
	challenge, err := scenarios.Source("added-twice")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	t.Setenv("PATH", "") // Input that is accepted then fails quickly, because there is no toolchain.
	writeFiles(t, ".", map[string]string{
		"good.yaml":       lesson,
		"broken.yaml":     "title: Broken\nnodes: 3\nsteps:\n  - timeot: N-1\n",
		"failing.yaml":    "title: Failing\nnodes: 3\nsteps:\n  - timeout: N-1\n  - expect: {leaders: N-2}\n",
		"private.yaml":    string(challenge),
		"published.yaml":  strings.Replace(string(challenge), "\nchallenge:\n", "\nchallenge:\n  publishSolution: true\n", 1),
		"old.html":        "",
		"empty/notes.txt": "",
	})
	const accepted = "WebAssembly module"
	for args, want := range map[string]string{
		"":             "--output must name",
		"-o good.yaml": "add --single-file",
		"--single-file -o good.yaml published.yaml":  "good.yaml exists and is not an HTML file",
		"--single-file -o old.html":                  accepted,
		"-o public --no-library":                     "requires at least one scenario",
		"-o public --server raft.example.edu":        "expected an http or https URL",
		"-o public missing.yaml":                     "missing.yaml",
		"-o public empty":                            "no .yaml or .yml files in empty",
		"-o public good.yaml broken.yaml":            "broken.yaml:4:5",
		"-o public broken.yaml failing.yaml":         "failing.yaml:5",
		"-o public private.yaml":                     "private.yaml: the challenge's solution is private",
		"-o public --single-file private.yaml":       "private.yaml: the challenge's solution is private",
		"-o public --publish-solutions private.yaml": accepted,
		"-o public good.yaml published.yaml":         accepted,
	} {
		_, stderr, status := raftplay("", append([]string{"site"}, strings.Fields(args)...)...)
		if status != exitUsage || !strings.Contains(stderr, want) {
			t.Errorf("site %s: status %d and %q, want status %d and %q", args, status, stderr, exitUsage, want)
		}
		if _, err := os.Stat("public"); err == nil {
			t.Fatalf("site %s wrote its output", args)
		}
	}
}
