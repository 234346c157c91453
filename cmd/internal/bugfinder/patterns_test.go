package bugfinder

import (
	"slices"
	"testing"

	"raftplay/cmd/internal/bugfinder/lab"
	"raftplay/cmd/internal/bugfinder/lab/labtest"
	"raftplay/cmd/internal/bugfinder/process"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// buildPatterns builds the node of [labtest.Patterns]. It returns a function that gives the options for a check of that node
// with the given switches, which are separated by spaces.
func buildPatterns(t *testing.T) func(switches string) Options {
	t.Helper()
	testenv.SkipUnlessAll(t)
	t.Setenv(lab.CacheVariable, t.TempDir())
	built, err := lab.Build(t.Context(), labtest.Patterns(t))
	if err != nil {
		t.Fatal(err)
	}
	return func(switches string) Options {
		command := built
		command.Env = append(slices.Clip(built.Env), labtest.SwitchesVariable+"="+switches)
		return Options{NewNode: func() (nodeproto.Node, error) { return process.Start(command) }, Course: MIT}
	}
}

func TestPatternsNodeIsCorrectWithoutMistakes(t *testing.T) {
	options := buildPatterns(t)("")
	options.Required = []Part{elections, replication, persistence, snapshots}
	result := mustCheck(t, options)
	isIncomplete := slices.ContainsFunc(result.NotChecked, func(o Omission) bool { return slices.ContainsFunc(options.Required, o.Affects) })
	if isIncomplete || len(result.Findings) > 0 {
		t.Error(describe(result))
	}
}
