package bugfinder

import (
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/external"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/invariant"
	"raftplay/raft/monitor"
	"raftplay/raft/nodeproto"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// searchKinds lists the kinds of finding that need the search's own experiments, so that a single run cannot show them.
var searchKinds = []Kind{NoLeader, NoCommit, SlowProgress, IgnoredTerm, WrongLastTerm, DisruptiveTransfer, SuspectedMistake, ConflictingLogs, NeedlessDelay}

// requireSameVerdicts replays each finding as "raftplay run" and a shared link do, and requires the same problem in the same
// step. The functions that run a check call it, so it covers every node in this package's tests.
func requireSameVerdicts(t *testing.T, result *Result) {
	t.Helper()
	for _, f := range result.Findings {
		if slices.Contains(searchKinds, f.Kind) {
			continue
		}
		var nodes []engine.Node
		for id := range f.Run.Journal().TotalNodes() {
			nodes = append(nodes, f.Run.Cluster().CloneNode(raft.NodeID(id+1)))
		}
		recording, err := external.Play(external.Record(nodes))
		if err != nil {
			t.Fatal(err)
		}
		linked := f.Config
		linked.Implementation = recording
		requireVerdictOf(t, &f, replayActions(t, f.Config, f.Actions))
		if f.Kind != StorageGap { // A link omits the message that tells it from another fatal error.
			requireVerdictOf(t, &f, replayActions(t, linked, f.Actions))
		}
	}
}

func replayActions(t *testing.T, config sim.Config, actions []sim.Action) *trace.Journal {
	t.Helper()
	run, err := sim.NewRun(config)
	for i := 0; err == nil && i < len(actions); i++ {
		err = run.Apply(actions[i])
	}
	if err != nil {
		t.Fatal(err)
	}
	return run.Journal()
}

// requireVerdictOf requires the journal to show the problem of f in the finding's last step, and no visible violation before that.
func requireVerdictOf(t *testing.T, f *Finding, journal *trace.Journal) {
	t.Helper()
	lastAction, isShown := f.Steps[len(f.Steps)-1].Action, false
	for e := range journal.Events(0) {
		for _, p := range e.Problems {
			if !p.IsWarning && e.Action < lastAction {
				t.Errorf("the run shows %q in action %d, before %q in action %d", p.Text, e.Action, f.Title, lastAction)
			}
			isSameSymptom := p.Kind == monitor.Kind(f.Kind) && p.IsWarning == (f.Severity == Warning)
			isShown = isShown || isSameSymptom && e.Action == lastAction
		}
	}
	checker := invariant.CheckJournal(journal)
	isReported := slices.ContainsFunc(checker.Violations(), func(v invariant.Violation) bool { return v.Invariant.String() == f.Invariant })
	if f.Severity == Warning {
		isReported = len(checker.Warnings()) > 0
	} else if f.Fault != nil {
		isReported = checker.Fault() != nil
	}
	if !isShown || !isReported {
		t.Errorf("the run does not report the %s %q in action %d: %v %v", f.Severity, f.Title, lastAction, checker.Violations(), checker.Warnings())
	}
}

func TestReportedLogsAreChecked(t *testing.T) {
	// N-2 applies the right commands, so only its log gives it away.
	node := externaltest.Options{Intercept: func(id int, _ *nodeproto.Request, reply *nodeproto.Reply) error {
		for i, entry := range reply.State.Log.Entries {
			if id == 2 {
				reply.State.Log.Entries[i].Command = strings.Replace(entry.Command, "set k", "set other", 1)
			}
		}
		return nil
	}}
	result := mustCalibrate(t, Options{NewNode: externaltest.Factory(node)})
	i := slices.IndexFunc(result.Findings, func(f Finding) bool { return strings.Contains(f.Title, invariant.LogMatching.String()) })
	if i < 0 || result.Findings[0].Severity != Warning || len(result.Findings[i].Steps) > 15 {
		t.Fatalf("want a short warning about Log Matching, and no violation:\n%s", describe(result))
	}
	violations := invariant.CheckJournal(result.Findings[i].Run.Journal()).Violations()
	if len(violations) == 0 || violations[0].Invariant != invariant.LogMatching {
		t.Errorf("the finding's run has the violations %v", violations)
	}
}
