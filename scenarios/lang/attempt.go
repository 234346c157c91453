package lang

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// Attempt tracks a user's progress on a task or a challenge: which goal conditions hold, which actions were
// taken, and whether the goal is reached. It processes each event of the run once and ignores
// events after the solving one.
type Attempt struct {
	task        *Task
	stars       [3]int // see [Challenge.Stars]; zero for a task step
	setupEvents int    // number of events before the start of the task, which are its setup
	eventsSeen  int    // number of events processed, including the setup
	actionsSeen int    // number of actions processed, including the setup
	// conditionChanges lists, for each goal condition, the events at which it changed between true and false. It is nil
	// before the first Update.
	conditionChanges [][]int
	actions          []UserAction
	solvedAt         int
	deadEndAt        int
	lastSolvableAt   int
	firstDisallowed  int    // 1-based index in actions of the first disallowed action, or 0 if there is none
	disallowedReason string // explains why the first disallowed action is not allowed
	responses        *responseLog
}

// Evaluation is the status of an [Attempt]. Event numbers count from the beginning
// of the run, including the setup.
type Evaluation struct {
	Start int `json:"start"` // last event of the setup
	// Conditions lists, for each goal condition, the events at which the condition changed between
	// true and false. The first event makes it true, the second false, and so on. Only the most
	// recent changes are included.
	Conditions  [][]int      `json:"conditions"`
	UserActions []UserAction `json:"userActions"`        // the user's actions, truncated to the first 200
	ActionCount int          `json:"actionCount"`        // total number of user actions
	SolvedAt    int          `json:"solvedAt,omitempty"` // event that reached the goal, or 0
	// DeadEndAt is the event from which the goal is proven to be unreachable, or 0.
	DeadEndAt int `json:"deadEndAt,omitempty"`
	// LastSolvableAt is an event before DeadEndAt from which the goal can be reached, or 0 if no search has found one.
	LastSolvableAt int `json:"lastSolvableAt,omitempty"`
	Stars          int `json:"stars,omitempty"` // stars earned, 0 to 3
	// DisallowedAt is the event of the first disallowed action, or 0 if there is none. Such an
	// action fails the attempt.
	DisallowedAt     int    `json:"disallowedAt,omitempty"`
	DisallowedReason string `json:"disallowedReason,omitempty"` // explains why that action is not allowed
}

// String summarizes the evaluation in one sentence.
func (e *Evaluation) String() string {
	moves := english.Plural(e.ActionCount, "move", "")
	switch {
	case e.SolvedAt > 0:
		return fmt.Sprintf("the challenge is solved at event %d, with %s: %d of 3 stars", e.SolvedAt, moves, e.Stars)
	case e.DisallowedAt > 0:
		return fmt.Sprintf("the challenge is not solved: %s (event %d)", e.DisallowedReason, e.DisallowedAt)
	}
	return fmt.Sprintf("the challenge is not solved after %s", moves)
}

// UserAction is an action that counts toward the score of a challenge.
type UserAction struct {
	Event int      `json:"event"` // first event that the action caused
	Do    sim.Verb `json:"do"`
	// Mistake is the 1-based index of the first of the task's mistakes that the action triggered. It is 0 if
	// there is none, or if the action reached the goal.
	Mistake   int `json:"mistake,omitempty"`
	MistakeAt int `json:"mistakeAt,omitempty"` // event that triggered Mistake
}

// maxEvaluationItems limits the length of each list in an [Evaluation]: the user's actions, and the
// changes of each goal condition.
const maxEvaluationItems = maxActions

// NewAttempt starts an attempt at the end of start, a run that has played the challenge's setup
// steps.
func (c *Challenge) NewAttempt(start *sim.Run) *Attempt {
	a := c.Task.NewAttempt(start)
	a.stars = c.Stars
	return a
}

// NewAttempt starts an attempt at the end of start, a run that ends where the task starts.
func (t *Task) NewAttempt(start *sim.Run) *Attempt {
	n := start.Journal().Len()
	return &Attempt{task: t, setupEvents: n, eventsSeen: n, actionsSeen: start.Journal().Event(n).Action}
}

// IsChallenge reports whether the attempt is at a challenge, rather than at a lesson's task.
func (a *Attempt) IsChallenge() bool { return a.stars[0] > 0 }

// MarkDeadEnd records that the goal is proven to be unreachable from the given event on, and that it can be reached
// from the earlier event lastSolvable. It does not replace an event that is already recorded.
func (a *Attempt) MarkDeadEnd(event, lastSolvable int) {
	a.deadEndAt = cmp.Or(a.deadEndAt, event)
	a.lastSolvableAt = cmp.Or(a.lastSolvableAt, lastSolvable)
}

// metConditions reports, for each goal condition, whether it holds.
func (a *Attempt) metConditions() (met []bool) {
	for _, flips := range a.conditionChanges {
		met = append(met, len(flips)%2 == 1)
	}
	return met
}

// Fork returns a copy of the attempt rewound to the end of run, which must be a fork of the tracked
// run. It returns nil if run ends inside the setup.
func (a *Attempt) Fork(run *sim.Run) *Attempt {
	end := run.Journal().Len()
	if end < a.setupEvents {
		return nil
	}
	fork := &Attempt{
		task:        a.task,
		stars:       a.stars,
		setupEvents: a.setupEvents,
		eventsSeen:  min(a.eventsSeen, end),
		actionsSeen: run.Journal().Event(end).Action,
	}

	for _, flips := range a.conditionChanges {
		keptFlips, _ := slices.BinarySearch(flips, end+1)
		fork.conditionChanges = append(fork.conditionChanges, slices.Clone(flips[:keptFlips]))
	}

	byEvent := func(action UserAction, seq int) int { return action.Event - seq }
	keptActions, _ := slices.BinarySearchFunc(a.actions, end+1, byEvent)
	fork.actions = slices.Clone(a.actions[:keptActions])
	if keptActions > 0 && fork.actions[keptActions-1].MistakeAt > end { // The fork cuts the last action short.
		fork.clearLastMistake()
	}

	// Keep only the verdicts that were reached before the fork ends.
	if a.solvedAt <= end {
		fork.solvedAt = a.solvedAt
	}
	if a.deadEndAt <= end {
		fork.MarkDeadEnd(a.deadEndAt, a.lastSolvableAt)
	}
	if a.firstDisallowed <= keptActions {
		fork.firstDisallowed = a.firstDisallowed
		fork.disallowedReason = a.disallowedReason
	}
	return fork
}

// clearLastMistake removes the mistake, if any, from the user's latest action.
func (a *Attempt) clearLastMistake() {
	if last := len(a.actions) - 1; last >= 0 {
		a.actions[last].Mistake, a.actions[last].MistakeAt = 0, 0
	}
}

// Update processes the events that were added to run since the last call. The violations argument
// lists all invariant violations of the run so far. Update calls [sim.Cluster.Yield] frequently.
func (a *Attempt) Update(run *sim.Run, violations []invariant.Violation) {
	j := run.Journal()
	isUpToDate := a.conditionChanges != nil && a.eventsSeen == j.Len()
	if a.solvedAt > 0 || isUpToDate {
		return
	}
	a.updateFrom(j.StateAt(a.eventsSeen), run, violations)
}

// updateFrom is like [Attempt.Update] for a caller that already has the state after the last processed event. It
// applies the new events to that state, and stops at the event that reaches the goal.
func (a *Attempt) updateFrom(state *trace.State, run *sim.Run, violations []invariant.Violation) {
	j := run.Journal()
	m := &evalContext{state: state, journal: j, responses: a.responses, yieldFunc: run.Cluster().Yield}
	m.violations = violationsUntil(violations, a.eventsSeen)

	// Establish what holds before the new events, because only changes are recorded.
	if a.conditionChanges == nil {
		a.conditionChanges = make([][]int, len(a.task.Conditions))
		a.evaluateConditions(m, nil)
	}
	heldMistakes := make([]bool, len(a.task.Mistakes))
	a.detectMistakes(m, nil, heldMistakes)

	for e := range j.Events(a.eventsSeen) {
		m.state.Apply(e)
		if m.responses != nil {
			m.responses.recordResponse(j, e)
		}
		for ; a.actionsSeen < e.Action; a.actionsSeen++ {
			a.recordAction(run, a.actionsSeen+1, e.Seq)
		}
		a.eventsSeen = e.Seq
		m.violations = violationsUntil(violations, e.Seq)

		meetsGoal := a.evaluateConditions(m, e)
		if meetsGoal && a.firstDisallowed == 0 {
			a.solvedAt = e.Seq
			a.clearLastMistake() // An action that reaches the goal is not a mistake.
			break
		}
		a.detectMistakes(m, e, heldMistakes)
	}
	a.responses = m.responses
}

// violationsUntil returns the violations that were detected at or before the given event.
func violationsUntil(violations []invariant.Violation, event int) []invariant.Violation {
	return slices.DeleteFunc(slices.Clone(violations), func(v invariant.Violation) bool { return v.Event > event })
}

// evaluateConditions records which goal conditions hold after event e, or at the end of the setup
// if e is nil. It reports whether all of them hold.
func (a *Attempt) evaluateConditions(m *evalContext, e *trace.Event) bool {
	allMet := true
	for i, flips := range a.conditionChanges {
		condition := &a.task.Conditions[i]
		wasMet := len(flips)%2 == 1 // A condition starts as false.
		isUnbroken := wasMet || e == nil
		holdsNow := allSatisfied(condition.expect, m, e)

		isMet := holdsNow
		switch condition.when {
		case once:
			isMet = holdsNow || wasMet
		case always:
			isMet = holdsNow && isUnbroken
		case never:
			isMet = !holdsNow && isUnbroken
		}

		if isMet != wasMet {
			a.conditionChanges[i] = append(flips, m.state.Seq)
		}
		if !isMet {
			allMet = false
			if condition.when == always || condition.when == never { // These cannot become true again.
				a.deadEndAt = cmp.Or(a.deadEndAt, m.state.Seq)
			}
		}
	}
	return allMet
}

// allSatisfied reports whether every expectation is met in m, which holds the state after event e.
// If e is nil, an expectation about an event is not met.
func allSatisfied(expect []Expectation, m *evalContext, e *trace.Event) bool {
	for _, x := range expect {
		m.yield()
		if x.happens == nil {
			if !x.holds(m) {
				return false
			}
		} else if e == nil || !x.happens(m, e) {
			return false
		}
	}
	return true
}

// recordAction adds the run's nth action to the user's action count and checks that the task
// allows it. The event argument is the action's first event. Starting a section or resuming the
// same scheduling policy does not add to the count.
func (a *Attempt) recordAction(run *sim.Run, n, event int) {
	action := run.Action(n)
	if action.Do == sim.BeginSection {
		return
	}
	if len(a.actions) > 0 && resumesSamePolicy(run.Action(n-1), action) {
		return
	}

	a.actions = append(a.actions, UserAction{Event: event, Do: action.Do})
	if a.firstDisallowed > 0 {
		return
	}
	a.disallowedReason = a.task.disallowedReason(action, a.actions)
	if a.disallowedReason != "" {
		a.firstDisallowed = len(a.actions)
	}
}

// resumesSamePolicy reports whether action a runs the same scheduling policy as the preceding
// action, before. During playback the browser sends many short policy actions, and a challenge
// scores them as a single action.
func resumesSamePolicy(before, a sim.Action) bool {
	if a.Do != sim.RunPolicy || before.Do != sim.RunPolicy {
		return false
	}
	return before.Policy == a.Policy && before.Nodes == a.Nodes && slices.Equal(before.Order, a.Order)
}

// disallowedReason explains why action a, the last element of acts, is not allowed. It returns ""
// if a is allowed.
func (t *Task) disallowedReason(a sim.Action, acts []UserAction) string {
	name := stepName(a)
	i := slices.IndexFunc(t.Allowed, func(l AllowedAction) bool { return l.Do == a.Do })
	if i < 0 {
		return name + " is not allowed here"
	}
	if a.Timers != nil { // Permission to change the network does not extend to the nodes.
		return "changing the timer settings is not allowed here"
	}

	used := 0
	for _, act := range acts {
		if act.Do == a.Do {
			used++
		}
	}
	switch limit := t.Allowed[i].MaxUses; {
	case limit == 0 || used <= limit: // A limit of 0 allows any number of uses.
		return ""
	case limit == 1:
		return name + " is allowed only once here"
	default:
		return fmt.Sprintf("%s is allowed only %d times here", name, limit)
	}
}

// Evaluation returns the current status of the attempt.
func (a *Attempt) Evaluation() *Evaluation {
	result := &Evaluation{
		Start:            a.setupEvents,
		Conditions:       make([][]int, len(a.conditionChanges)),
		UserActions:      append([]UserAction{}, a.actions[:min(len(a.actions), maxEvaluationItems)]...),
		ActionCount:      len(a.actions),
		SolvedAt:         a.solvedAt,
		DeadEndAt:        a.deadEndAt,
		LastSolvableAt:   a.lastSolvableAt,
		DisallowedReason: a.disallowedReason,
	}

	for i, flips := range a.conditionChanges {
		// Drop an even number of changes, so that the first remaining one is still from false to true.
		excess := max(0, len(flips)-maxEvaluationItems)
		dropped := excess + excess%2
		result.Conditions[i] = append([]int{}, flips[dropped:]...)
	}
	if a.firstDisallowed > 0 {
		result.DisallowedAt = a.actions[a.firstDisallowed-1].Event
	}
	if a.solvedAt > 0 {
		result.Stars = a.countStars()
	}
	return result
}

// countStars returns the stars that a solved attempt has earned with its number of actions.
func (a *Attempt) countStars() int {
	for i, limit := range a.stars { // The limit for the most stars comes first.
		if len(a.actions) <= limit {
			return len(a.stars) - i
		}
	}
	return 0
}
