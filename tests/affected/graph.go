package main

import (
	"cmp"
	"maps"
	"math"
	"path"
	"slices"
)

// repositoryTests is the package whose tests check every file. It runs after all other tests.
const repositoryTests = "tests/repo"

// maxBatchSize limits the wait after a failure, because a test runner finishes building its batch before it exits.
const maxBatchSize = 8

// These constants name the test runners in the output.
const (
	goRunner      = "go"
	jsRunner      = "js"
	browserRunner = "e2e"
)

// A node is a Go package, the tests of a Go package, or a JavaScript module.
type node struct {
	// inputs are patterns in the syntax of [path.Match] for the files and folders that the node reads. They
	// need not exist, so a deleted file still selects its users.
	inputs []string
	// imports are the keys of the nodes that this node uses. Unknown keys are ignored.
	imports []string
	// runner and argument say how to run the node. They are empty unless it is a test.
	runner, argument string
}

// A graph holds nodes by key. The key of a JavaScript module is its path. See also [packageKey] and [testKey].
// All paths are relative to the root of the repository.
type graph map[string]node

// A selectedTest is a test that depends on the change.
type selectedTest struct {
	node
	distance int // distance orders the tests. See [graph.measureDependents].
	size     int // size is the number of nodes that the test uses, which predicts how long it takes to build and run.
}

// selectTests returns the tests that depend on the changed files. The nearest tests come first, because they
// are the most likely to fail. Among tests at the same distance, the smallest come first.
func (g graph) selectTests(changed []string) []selectedTest {
	var tests []selectedTest
	for key, distance := range g.measureDependents(changed) {
		if g[key].runner != "" {
			tests = append(tests, selectedTest{g[key], distance, len(g.dependencies(key))})
		}
	}
	for _, file := range g.selectBrowserTests(changed) {
		// The distance places the test after all importers and before all readers.
		tests = append(tests, selectedTest{node: node{runner: browserRunner, argument: file}, distance: len(g) - 1})
	}
	slices.SortFunc(tests, func(a, b selectedTest) int {
		return cmp.Or(a.distance-b.distance, cmp.Compare(a.runner, b.runner), a.size-b.size, cmp.Compare(a.argument, b.argument))
	})
	return tests
}

// measureDependents returns the distance from the changed files to each node that depends on them. A node that only
// reads or embeds them is farther than every node that imports them, because it is less likely to run the changed code.
func (g graph) measureDependents(changed []string) map[string]int {
	importers := map[string][]string{}
	for key, n := range g {
		for _, imported := range n.imports {
			importers[imported] = append(importers[imported], key)
		}
	}
	importersOf := func(key string) []string { return importers[key] }
	var owners, readers []string
	for _, file := range changed {
		owners = append(append(owners, file), g.goOwners(file)...)
		readers = append(readers, g.readers(file)...)
	}

	distances := map[string]int{}
	if len(changed) > 0 {
		distances[testKey(repositoryTests)] = math.MaxInt
	}
	for key, distance := range measureDistances(readers, importersOf) {
		distances[key] = len(g) + distance
	}
	maps.Copy(distances, measureDistances(owners, importersOf))
	return distances
}

// readers returns the keys of the nodes whose inputs include file.
func (g graph) readers(file string) (keys []string) {
	for key, n := range g {
		if slices.ContainsFunc(n.inputs, func(pattern string) bool { return matchesFileOrFolder(pattern, file) }) {
			keys = append(keys, key)
		}
	}
	return keys
}

// matchesFileOrFolder reports whether pattern matches file or a folder that contains it, other than the root.
func matchesFileOrFolder(pattern, file string) bool {
	for ; file != path.Dir(file); file = path.Dir(file) {
		if isMatch, _ := path.Match(pattern, file); isMatch { // A malformed pattern matches nothing.
			return true
		}
	}
	return false
}

// dependencies returns the given keys and the keys of the nodes that they import, directly or indirectly.
func (g graph) dependencies(keys ...string) []string {
	reached := measureDistances(keys, func(key string) []string { return g[key].imports })
	return slices.DeleteFunc(slices.Collect(maps.Keys(reached)), func(key string) bool {
		_, isNode := g[key]
		return !isNode
	})
}

// measureDistances does a breadth-first search and returns the number of edges from start to each key that it reaches.
func measureDistances(start []string, neighbors func(string) []string) map[string]int {
	distances := map[string]int{}
	for distance, frontier := 0, start; len(frontier) > 0; distance++ {
		var next []string
		for _, key := range frontier {
			if _, isVisited := distances[key]; !isVisited {
				distances[key] = distance
				next = append(next, neighbors(key)...)
			}
		}
		frontier = next
	}
	return distances
}

// splitIntoBatches groups consecutive tests that have the same runner and distance.
func splitIntoBatches(tests []selectedTest) (batches [][]selectedTest) {
	for len(tests) > 0 {
		first, count := tests[0], 1
		for count < min(len(tests), maxBatchSize) && tests[count].runner == first.runner && tests[count].distance == first.distance {
			count++
		}
		batches, tests = append(batches, tests[:count]), tests[count:]
	}
	return batches
}
