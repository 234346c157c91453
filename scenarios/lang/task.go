package lang

import (
	"cmp"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// Task is a goal that the user must reach with the allowed kinds of action. It is either a
// step of a lesson or the main part of a [Challenge].
type Task struct {
	Goal       string          // the task as shown to the user
	Conditions []GoalCondition // the goal is reached when all of these conditions hold at the same time
	Allowed    []AllowedAction // the only kinds of action that the user may take
	Solution   []Step          // one way to the goal; in a challenge, the best known one
	Hints      []string        // texts that the user reveals one at a time
	Mistakes   []Mistake       // wrong approaches that get feedback; a challenge has none

	at yaml.Position
}

// Limits on the solution of a task step. They bound the work of a [TaskSearch].
const (
	maxTaskActions = 30
	MaxTaskEvents  = 2000
)

// parseTaskStep parses the value of a task step into step. The player plays the step like a repeat
// step with one repetition, which consists of the start of the task and then the solution.
func (s *scenarioReader) parseTaskStep(v yaml.Value, step *Step) {
	step.Task = &Task{}
	var mistakes yaml.Value
	s.parseTask(v, "task", step.Task, []string{"goal", "conditions", "allowed", "solution"},
		keySpec{"mistakes", deferParse(&mistakes, func(v yaml.Value) { s.parseMistakes(v, maxConditions) })})

	// Parse the mistakes last, because they refer to the conditions by number.
	if hasMistakes := mistakes.At != (yaml.Position{}); hasMistakes {
		step.Task.Mistakes = s.parseMistakes(mistakes, len(step.Task.Conditions))
	}

	step.Text = "task: " + step.Task.Goal // do not reveal the solution
	start := Step{Line: step.Line, Column: step.Column, Text: step.Text, Task: step.Task}
	step.repeat = &repetition{steps: slices.Concat([]Step{start}, step.Task.Solution), count: 1}
	s.rejectRepeats(step.Task.Solution, "the solution of a task")
}

// rejectRepeats reports an error for each repeat step in steps. The argument what names their owner.
func (s *scenarioReader) rejectRepeats(steps []Step, what string) {
	for _, step := range steps {
		if step.repeat != nil && step.Task == nil {
			s.addError(step.position(), "%s cannot contain a repeat step: write out its steps", what)
		}
	}
}

// validateTasks reports an error for a second task in a section.
func (s *scenarioReader) validateTasks(scenario *Scenario) {
	for _, section := range scenario.Sections {
		seen := false
		for _, step := range section.Steps {
			if step.Task != nil && seen {
				s.addError(step.position(), "a section can have only one task: start a new section for this one")
			}
			seen = seen || step.Task != nil
		}
	}
}

// SuggestedRequests returns the client requests in the solution and the mistakes, with only their command, client and
// hold mode. They are distinct and sorted by command, so that they do not reveal which to send first.
func (t *Task) SuggestedRequests() (requests []sim.Action) {
	steps := t.Solution
	for _, m := range t.Mistakes {
		steps = slices.Concat(steps, m.Steps)
	}
	for _, step := range steps {
		a := step.action
		isNew := !slices.ContainsFunc(requests, func(b sim.Action) bool { return b.Command == a.Command })
		if a.Do == sim.Request && isNew {
			requests = append(requests, sim.Action{Do: a.Do, Command: a.Command, Client: a.Client, Hold: a.Hold})
		}
	}
	slices.SortFunc(requests, func(a, b sim.Action) int { return strings.Compare(a.Command, b.Command) })
	return requests
}

// HoldsBlockedMessages reports whether the solution breaks a link that then holds its messages
// instead of dropping them.
func (t *Task) HoldsBlockedMessages() bool {
	return slices.ContainsFunc(t.Solution, func(step Step) bool {
		return step.action.Keep && slices.Contains([]sim.Verb{sim.Partition, sim.Isolate, sim.CutLink}, step.action.Do)
	})
}

// ReachedTask is a task step that a [Player] has reached.
type ReachedTask struct {
	*Task
	Event int // event after which the task starts
	End   int // last event of the solution, or 0 if the player has not finished the solution
	// Solved is the last event of the solution's move that reaches the goal, or 0 if End is 0. A
	// policy can continue after it.
	Solved int
	Met    []bool // for each goal condition, whether it holds at the start
}

// ReachedTasks returns the tasks reached so far, in order.
func (p *Player) ReachedTasks() []ReachedTask { return p.tasks }

// beginTask records that the player has reached t, and starts to check its solution.
func (p *Player) beginTask(t *Task) {
	p.solution = newSolutionCheck(t.NewAttempt(p.run), p)
	p.tasks = append(p.tasks, ReachedTask{Task: t, Event: p.run.Journal().Len(), Met: p.solution.metConditions()})
}

// endTask records where the solution that the player has just finished ends. It adds a failure if that solution is
// incorrect or too long.
func (p *Player) endTask() {
	j := p.run.Journal()
	task := &p.tasks[len(p.tasks)-1]
	task.End = j.Len()
	solvedAt := cmp.Or(p.solution.solvedAt, task.End) // An incorrect solution may never reach the goal.
	task.Solved = findEndOfMove(j, solvedAt)

	actions := p.run.ActionCount() - j.Event(task.Event).Action
	events := task.End - task.Event
	if at, problem := p.solution.findProblem(); problem != "" {
		p.addFailure(at, "%s", problem)
	} else if actions > maxTaskActions || events > MaxTaskEvents {
		p.addFailure(task.at,
			"the solution has %s and %d events (maximum %d and %d): move steps before or after the task",
			english.Plural(actions, "move", ""), events, maxTaskActions, MaxTaskEvents)
	}
	p.solution = nil
}

// findEndOfMove returns the last event of the action, or of the move of a policy, that contains event seq.
func findEndOfMove(j *trace.Journal, seq int) int {
	action, move := j.Event(seq).Action, j.Event(seq).Move
	for seq < j.Len() && j.Event(seq+1).Action == action && j.Event(seq+1).Move == move {
		seq++
	}
	return seq
}

// CheckAction explains why the user may not apply action at the end of run, which must be the run of
// the last [Attempt.Update]. It returns "" if the action is allowed.
func (a *Attempt) CheckAction(run *sim.Run, action sim.Action) string {
	switch {
	case a.solvedAt > 0:
		return "the goal is already reached"
	case len(a.actions) > 0 && resumesSamePolicy(run.LastAction(), action):
		return ""
	}
	return a.task.disallowedReason(action, append(slices.Clip(a.actions), UserAction{Do: action.Do}))
}
