package webtest

import (
	"context"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"testing"

	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/scenarios/watch"
	"raftplay/server/link"
)

// ReadLibrarySource returns the YAML of a built-in scenario.
func ReadLibrarySource(t *testing.T, name string) string {
	t.Helper()
	source, err := scenarios.Source(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(source)
}

// LocalLesson is a lesson with two sections that is not in the library.
const LocalLesson = "title: Own\nsections:\n  - title: One\n    steps: [timeout: N-1, drain]\n  - title: Two\n    steps: [crash: N-2]\n"

// AddLocalScenarios makes files the server's local scenarios, and returns their directory. The first call
// restarts the server. Later calls replace the files while it runs.
func (s *Server) AddLocalScenarios(files map[string]string) (dir string) {
	s.T.Helper()
	if s.localDir == "" {
		s.localDir = s.T.TempDir()
	}
	s.replaceLocalFiles(files)
	if s.Config.Local != nil {
		s.waitForLocalFiles(files)
		return s.localDir
	}

	opened, err := watch.Open([]string{s.localDir}, DiscardLog)
	if err != nil {
		s.T.Fatal(err)
	}
	s.T.Cleanup(opened.Close)
	s.Restart(func(c *Config) { c.Local = opened })
	return s.localDir
}

// replaceLocalFiles makes s.localDir hold exactly the given texts, which are keyed by file name.
func (s *Server) replaceLocalFiles(files map[string]string) {
	s.T.Helper()
	old, err := os.ReadDir(s.localDir)
	for _, file := range old {
		if _, stays := files[file.Name()]; !stays {
			err = errors.Join(err, os.Remove(filepath.Join(s.localDir, file.Name())))
		}
	}
	for name, text := range files {
		err = errors.Join(err, os.WriteFile(filepath.Join(s.localDir, name), []byte(text), 0o644))
	}
	if err != nil {
		s.T.Fatal(err)
	}
}

// waitForLocalFiles blocks until the server's watcher has loaded exactly the given files.
func (s *Server) waitForLocalFiles(files map[string]string) {
	s.T.Helper()
	ctx, cancel := context.WithTimeout(s.T.Context(), Timeout)
	defer cancel()
	for ctx.Err() == nil {
		all, revision := s.Config.Local.All()
		loaded := map[string]string{}
		for _, scenario := range all {
			loaded[scenario.File] = scenario.Text
		}
		if maps.Equal(loaded, files) {
			return
		}
		s.Config.Local.Wait(ctx, revision)
	}
	s.T.Fatal("the server did not notice the changed files")
}

// LocalChallenge is a challenge with a solution that is not in the library.
const LocalChallenge = `title: Elect N-2
steps: [timeout: N-1, drain]
challenge: {difficulty: 1, goal: N-2 leads, conditions: [{description: N-2 leads, expect: {leaders: N-2}}],
  allowed: {timeout: any, drain: any}, stars: [2, 3, 4], successMessage: A later term wins, solution: [timeout: N-2, drain]}
`

// SolutionPayload returns the link payload of a challenge's reference solution.
func SolutionPayload(t testing.TB, name string) string {
	t.Helper()
	challenge, err := lang.Load(name)
	if err != nil {
		t.Fatal(err)
	}
	run, _, err := challenge.PlaySolution()
	if err != nil {
		t.Fatal(err)
	}
	payload, err := link.FromRun(run, run.Journal().Len()).Pack()
	if err != nil {
		t.Fatal(err)
	}
	return payload
}
