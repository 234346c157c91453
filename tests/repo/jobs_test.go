package repo

import (
	"regexp"
	"slices"
	"strings"
	"testing"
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
