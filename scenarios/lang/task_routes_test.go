package lang

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplay/raft/invariant"
	"raftplay/scenarios"
)

// recoveries holds moves that lead from a listed mistake toward the goal, where "Show me" finds no plan by itself.
var recoveries = map[string]string{
	"stale-leader.1, mistake 1": "partition: [[N-3]], timeout: N-1, drain",
	"stale-leader.1, mistake 2": "partition: [[N-3]], timeout: N-1, drain",
	"reads.1, mistake 3":        "timeout: N-1, drain",
	"new-node.1, mistake 6": "request: {node: N-1, command: leave N-3}, request: {node: N-1, command: join N-4}, " + catchUp +
		", timeout: N-2, request: {node: N-1, command: leave N-2}, request: {node: N-1, command: leave N-4}, drain",
	"new-node.1, mistake 7":  "timeout: N-1, drain",
	"new-node.1, mistake 8":  "request: {node: N-1, command: join N-2}, " + catchUp,
	"new-node.1, mistake 9":  rejoinFollowers,
	"new-node.1, mistake 10": rejoinFollowers,
	"final-test.1, mistake 1": "heartbeat: N-1, request: {node: N-1, command: set y 2}, deliver: {to: N-2, nth: 2}, deliver: {from: N-2}, " +
		"deliver: {to: N-2}, timeout: N-2",
	"final-test.1, mistake 2": "heartbeat: N-1, request: {node: N-1, command: set y 2}, deliver: {to: N-3, nth: 2}, deliver: {from: N-3}, " +
		"deliver: {to: N-3}, timeout: N-3",
}

const (
	catchUp         = "drain, heartbeat: N-1, drain"
	rejoinFollowers = "request: {node: N-1, command: join N-2}, request: {node: N-1, command: join N-3}, " + catchUp
)

// After each listed mistake, either the card says that the attempt is lost, or the student can go on to the goal.
func TestNoMistakeLosesATaskInSilence(t *testing.T) {
	for _, name := range scenarios.List() {
		for _, task := range loadTasks(t, name) {
			for i, mistake := range task.Mistakes {
				id := fmt.Sprintf("%s, mistake %d", task.name, i+1)
				state := task.play(t, mistake.Steps)
				recovery, hasRecovery := recoveries[id]
				if hasRecovery {
					state = task.play(t, slices.Concat(mistake.Steps, parseMoves(t, recovery)))
				}

				isCalledLost := state.attempt.deadEndAt > 0
				switch {
				case isCalledLost && hasRecovery:
					t.Errorf("%s: the attempt is called lost, although it has a recovery", id)
				case !isCalledLost && !state.canBeSolved():
					t.Errorf("%s: the attempt is not called lost, but no way to the goal is known: "+
						"add a \"never\" condition to the task, or add moves to recoveries", id)
				}
			}
		}
	}
}

// The card's verdict and feedback are true of routes that the task's author did not intend.
func TestOtherRoutesGetTrueFeedback(t *testing.T) {
	const (
		open   = "open"
		lost   = "lost"
		solved = "solved"
	)
	const (
		dropBoth     = "drop: {from: N-1, all: true}, "
		reelectN1    = dropBoth + "timeout: N-2, drain, timeout: N-1, drain"
		secondEntry  = "request: {node: N-1, command: set x 3}, "
		leaderIsGone = "drop: {to: N-3}, drain, compact: N-1, heartbeat: N-1, crash: N-1"
	)
	for _, test := range []struct {
		scenario, moves string
		verdict         string
		mistake         string // a part of the text of the last move's mistake, or "" if that move must trigger none
	}{
		{"first-election", "timeout: N-3, drop: {from: N-3, to: N-2}, drop: {from: N-1, to: N-2}, drop: {from: N-1, to: N-3}", lost, ""},
		{"leader-crash", "deliver: {from: N-1, to: N-2}, deliver: {to: N-1}, crash: N-1", lost, "N-2"},

		{"log-repair", reelectN1, lost, "N-1 is the leader again"},
		{"log-repair", secondEntry + reelectN1, lost, "N-1 is the leader again"},
		{"log-repair", dropBoth + "crash: N-3, timeout: N-2, drain, timeout: N-1, drain", lost, "N-1 is the leader again"},
		{"log-repair", reelectN1 + ", " + secondEntry + dropBoth + "timeout: N-2, drain, request: {node: N-2, command: set x 3}, drain", lost, ""},
		{ // As in Figure 8, two nodes lose an entry that one of them has received in a later term.
			"log-repair",
			dropBoth + "timeout: N-2, drain, request: {node: N-2, command: set x 3}, drop: {from: N-2, all: true}, crash: N-2, " +
				"timeout: N-1, drain, restart: N-2, timeout: N-2, timeout: N-2, drain",
			solved, "",
		},

		{"old-entries", "timeout: N-2, drain", lost, ""},
		{"old-entries", "crash: N-1, request: {node: N-2, command: add x 5}", lost, "appended nothing"},
		{"old-entries", "crash: N-1, timeout: N-2, drain, restart: N-5", lost, ""},
		{"old-entries", "restart: N-5, heartbeat: N-1, drain, timeout: N-5, drain", lost, ""},

		{"compaction", leaderIsGone, open, "no leader"},
		{"compaction", leaderIsGone + ", drain", solved, ""},
		{"compaction", "drop: {to: N-3}, drain, crash: N-1", lost, "no leader"},
		{"compaction", "drop: {to: N-3}, drain, compact: N-1, crash: N-1", lost, "no leader"},

		{"new-node", "timeout: N-2, drain, partition: [[N-1, N-3], [N-2]], timeout: N-1, drain", open, ""},
		{"new-node", "request: {node: N-1, command: leave N-1}, drain", open, "A majority of the original voters"},

		{"joint-consensus", "crash: N-4, crash: N-5", lost, "new voter"},
		{"joint-consensus", "crash: N-2, crash: N-1", lost, "old voters"},
		{"joint-consensus", "crash: N-2, crash: N-1, drain", lost, ""},
		{"joint-consensus", "crash: N-3", lost, "both groups"},
		{"joint-consensus", "crash: N-1, drain", lost, "crashes have to come first"},
		{"joint-consensus", "crash: N-2, timeout: N-3, deliver: {from: N-1, to: N-4}", lost, "crashes have to come first"},
		{"joint-consensus", "crash: N-1, crash: N-4, drain, timeout: N-3, drain", solved, ""},
	} {
		task := loadTasks(t, test.scenario)[0]
		attempt := task.play(t, parseMoves(t, test.moves)).attempt

		verdict := open
		if attempt.solvedAt > 0 {
			verdict = solved
		} else if attempt.deadEndAt > 0 {
			verdict = lost
		}
		text := ""
		if number := attempt.actions[len(attempt.actions)-1].Mistake; number > 0 {
			text = task.Mistakes[number-1].Text
		}

		hasWantedText := strings.Contains(text, test.mistake) && (text == "") == (test.mistake == "")
		if verdict != test.verdict || !hasWantedText {
			t.Errorf("%s, after %s:\ngot %s and %q, want %s and %q", task.name, test.moves, verdict, text, test.verdict, test.mistake)
		}
	}
}

// libraryTask is a task of a built-in scenario.
type libraryTask struct {
	*Task
	name string    // the scenario's name and the task's number, counting from 1, as in "reads.1"
	run  *Scenario // the run that contains the task
	step int       // the task's index in the steps of run
}

// loadTasks returns the tasks of all runs of the named scenario.
func loadTasks(t *testing.T, name string) (tasks []libraryTask) {
	t.Helper()
	s, err := Load(name)
	if err != nil {
		t.Fatal(err)
	}
	for _, run := range s.Runs() {
		steps, _ := run.Steps()
		for i, step := range steps {
			if step.Task != nil {
				tasks = append(tasks, libraryTask{step.Task, fmt.Sprintf("%s.%d", name, len(tasks)+1), run, i})
			}
		}
	}
	return tasks
}

// parseMoves parses steps that are separated by commas.
func parseMoves(t *testing.T, moves string) []Step {
	t.Helper()
	s, err := Parse("moves.yaml", []byte("title: Moves\nnodes: 5\nsteps: ["+moves+"]"))
	if err != nil {
		t.Fatal(err)
	}
	steps, _ := s.Steps()
	return steps
}

// play makes the moves from the start of the task, and searches for a dead end at the last one, as a session does.
func (task libraryTask) play(t *testing.T, moves []Step) taskState {
	t.Helper()
	p, err := task.run.playUntilStep(task.step, nil)
	if err != nil {
		t.Fatal(err)
	}
	run := p.run.Clone()
	state := taskState{run, invariant.NewChecker(run.Config().Nodes), task.NewAttempt(run)}
	for e := range run.Journal().Events(0) {
		state.checker.Check(e)
	}
	state.attempt.Update(run, state.checker.Violations())

	p.replaceRemainingSteps(moves)
	if failed := p.tryRemainingSteps(task.NewAttempt(p.run)).failed; failed != nil {
		t.Fatalf("%s: %q", task.name, failed)
	}
	actions := p.run.Actions()[run.ActionCount():]
	last := len(actions) - 1
	if state, err = state.newSearch().cloneAndApply(state, actions[:last]...); err != nil {
		t.Fatalf("%s: %v", task.name, err)
	}

	isDeadEnd := state.newSearch().LeadsToDeadEnd(actions[last])
	if state, err = state.newSearch().cloneAndApply(state, actions[last]); err != nil {
		t.Fatalf("%s: %v", task.name, err)
	}
	if isDeadEnd {
		state.attempt.MarkDeadEnd(state.run.Journal().Len(), 0)
	}
	return state
}

func (t taskState) newSearch() *TaskSearch { return t.attempt.NewSearch(t.run, t.checker, func() {}) }

// canBeSolved reports whether the attempt is solved, or "Show me" has a plan that solves it.
func (t taskState) canBeSolved() bool {
	if t.attempt.solvedAt > 0 {
		return true
	}
	_, hasPlan := t.newSearch().NextAction()
	return hasPlan
}
