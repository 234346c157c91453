package main

import (
	"maps"
	"path"
	"slices"
	"strings"
)

const (
	browserTestPattern = "tests/e2e/*.test.js"
	mainJourneys       = "tests/browsers/chromium.test.js"
)

// selectBrowserTests returns the changed browser tests, and those for the changed modules that no other test imports.
func (g graph) selectBrowserTests(changed []string) (files []string) {
	tests := slices.DeleteFunc(slices.Collect(maps.Keys(g)), func(key string) bool { return g[key].runner == "" })
	imported := g.dependencies(tests...)
	for _, file := range changed {
		_, exists := g[file]
		switch {
		case !exists:
		case isBrowserTest(file):
			files = append(files, file)
		case strings.HasPrefix(file, frontEndFolder) && !slices.Contains(imported, file):
			files = append(files, g.browserTestsFor(file)...)
		}
	}
	slices.Sort(files)
	return slices.Compact(files)
}

// browserTestsFor returns the browser tests that are named after module or its folder, or the main journeys if there are none.
func (g graph) browserTestsFor(module string) (files []string) {
	name, folder := strings.TrimSuffix(path.Base(module), ".js"), path.Base(path.Dir(module))
	for file := range g {
		subject := strings.TrimSuffix(path.Base(file), ".test.js")
		if isBrowserTest(file) && (subject == name || strings.HasPrefix(subject, folder)) {
			files = append(files, file)
		}
	}
	if len(files) == 0 {
		return []string{mainJourneys}
	}
	return files
}

func isBrowserTest(file string) bool {
	isMatch, _ := path.Match(browserTestPattern, file) // The pattern is valid.
	return isMatch
}
