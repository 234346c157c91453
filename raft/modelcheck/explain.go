package modelcheck

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// Phase is a run of consecutive steps that serve one purpose, such as an election.
type Phase struct {
	Title string `json:"title"` // a summary of the outcome, such as "N-1 commits entry 2"
	Steps int    `json:"steps"`
}

// Explanation describes a counterexample in prose.
type Explanation struct {
	Phases []Phase `json:"phases"` // the phases in order; every step belongs to exactly one
	// Reasons holds, for each step, a sentence that says why the step is necessary, or "" if the step just sends a
	// message that a later step needs.
	Reasons []string `json:"reasons"`
	// StepEnds holds, for each step, the number of the counterexample's actions that have been
	// applied when the step ends.
	StepEnds []int `json:"stepEnds"`
	// HasRedundantStep is true if the trace has an unnecessary step, which can happen if shrinking ran out of time.
	HasRedundantStep bool `json:"hasRedundantStep"`
}

// Explain replays a counterexample from the end of the given run, groups its steps into titled
// phases, and gives the reasons for its steps. It does not modify the run. It returns an error that
// names the first step that cannot be applied.
func Explain(from *sim.Run, ce Counterexample) (Explanation, error) {
	return ExplainYielding(from, ce, nil)
}

// ExplainYielding is like [Explain], but frequently calls yield if it is not nil.
func ExplainYielding(from *sim.Run, ce Counterexample, yield func()) (Explanation, error) {
	if yield == nil {
		yield = func() {}
	}
	r := newReplayer(from, yield, ce.Goal)
	records, err := r.recordCounterexample(ce)
	if err != nil {
		return Explanation{}, err
	}
	return r.explainRecords(records, ce.isShortest), nil
}

// explainRecords explains a replayed trace, which has one record per action. A step can take several actions, and an
// action can complete several steps. isShortest is true if an exhaustive search has found no shorter trace.
func (r *replayer) explainRecords(records []stepRecord, isShortest bool) Explanation {
	explanation := Explanation{Phases: splitIntoPhases(records), Reasons: []string{}, StepEnds: []int{}}
	var preparation []string // the sentences about the actions that lead up to the next step
	for i := range records {
		if records[i].steps == 0 {
			preparation = append(preparation, r.explainPreparation(records, i)...)
			continue
		}

		reason, isNeeded := r.explainAction(records, i, "this step")
		if !isNeeded && isShortest {
			reason = "The trace needs this step only to stay within the search's bounds and assumptions, " +
				"such as the order of messages."
		} else if !isNeeded {
			reason = "This step can be removed."
			explanation.HasRedundantStep = true
		}

		explanation.addSteps(records[i].steps, i+1, preparation, reason)
		preparation = nil
	}
	return explanation
}

// addSteps adds the count steps that one action completes. end is the number of actions applied by then. The
// sentences in preparation go to the first step. The reason is about all of the steps, so it goes to the last.
func (e *Explanation) addSteps(count, end int, preparation []string, reason string) {
	sentences := make([][]string, count)
	sentences[0] = preparation
	sentences[count-1] = append(sentences[count-1], reason)

	for _, ofStep := range sentences {
		e.Reasons = append(e.Reasons, strings.TrimSpace(strings.Join(ofStep, " ")))
		e.StepEnds = append(e.StepEnds, end)
	}
}

// splitIntoPhases groups consecutive steps that have the same purpose.
func splitIntoPhases(records []stepRecord) []Phase {
	// An action that only prepares the next one has no purpose of its own.
	records = slices.DeleteFunc(slices.Clone(records), func(s stepRecord) bool { return s.steps == 0 })

	phases := []Phase{}
	for len(records) > 0 {
		end := 1
		for end < len(records) && phaseKeyOf(&records[end]) == phaseKeyOf(&records[0]) {
			end++
		}
		phases = append(phases, Phase{Title: phaseTitle(records[:end]), Steps: sumSteps(records[:end])})
		records = records[end:]
	}
	return phases
}

// sumSteps returns the number of model checker steps that records complete.
func sumSteps(records []stepRecord) (n int) {
	for i := range records {
		n += records[i].steps
	}
	return n
}

// ActionsWithSections returns the counterexample's actions with a section action before each phase,
// so that the phase titles appear wherever the run is displayed.
func (e Explanation) ActionsWithSections(ce Counterexample) (actions []sim.Action) {
	start := 0
	completedSteps := 0
	for _, phase := range e.Phases {
		completedSteps += phase.Steps
		end := e.StepEnds[completedSteps-1]
		actions = append(actions, sim.Action{Do: sim.BeginSection, Title: phase.Title})
		actions = append(actions, ce.Actions[start:end]...)
		start = end
	}
	return actions
}

// explainPreparation returns the sentences about records[i], which is only the first part of a step.
func (r *replayer) explainPreparation(records []stepRecord, i int) []string {
	if records[i].Do == sim.SetTimers {
		return []string{"The timers first switch to manual, so nothing happens on its own afterward."}
	}
	if !isWait(records[i].Action) {
		return nil
	}
	sentences := []string{fmt.Sprintf("This step begins with a wait of %d ms.", records[i].Until.Ms)}
	if reason, _ := r.explainAction(records, i, "the wait"); reason != "" {
		sentences = append(sentences, reason)
	}
	return sentences
}

// explainAction replays the trace without records[i], and reports whether the goal needs that action and why.
// The reason refers to the action as subject, such as "this step". It is empty if there is nothing to explain.
func (r *replayer) explainAction(records []stepRecord, i int, subject string) (reason string, isNeeded bool) {
	if i == len(records)-1 {
		return r.goal.describeFinalStep(), true
	}

	omission := r.replayOmitting(records, i)
	ownStep := sumSteps(records[:i]) + 1
	switch {
	case omission.reachesGoal:
		return "", false
	case omission.lacksMessage:
		return "", true // A reader of the trace can see that a later step delivers this action's message.
	case omission.missingEffect != "" && omission.step == ownStep: // The action prepares the step that needs it.
		return fmt.Sprintf("Without %s, %s.", subject, omission.missingEffect), true
	case omission.missingEffect != "":
		return fmt.Sprintf("Without %s, %s (step %d).", subject, omission.missingEffect, omission.step), true
	case r.goal.Holds == nil && r.goal.Transition == nil:
		return fmt.Sprintf("Without %s, the other steps do not violate %s.", subject, r.goal.Name), true
	}
	return fmt.Sprintf("Without %s, the other steps do not reach the goal.", subject), true
}

// omissionResult says what happens to a trace when one of its actions is left out.
type omissionResult struct {
	reachesGoal   bool
	lacksMessage  bool   // whether the first affected step refers to a message that is not in flight
	missingEffect string // a clause that says what the first affected step fails to do, or ""
	step          int    // the number of the step that missingEffect is about
}

// replayOmitting replays all records except the one at index omitted, and finds the first later step that is affected.
func (r *replayer) replayOmitting(records []stepRecord, omitted int) omissionResult {
	variant := r.newReplay()
	var result omissionResult
	for i := range records {
		if i == omitted {
			continue
		}
		record := &records[i]
		before := slices.Clone(variant.run.Journal().Last().Nodes)
		reached, err := variant.applyToVariant(record.replayStep)
		if reached {
			return omissionResult{reachesGoal: true}
		}

		// After the first affected step, the replay continues only to see whether it still reaches the goal.
		isExplained := result.missingEffect != "" || result.lacksMessage
		isPreparation := record.steps == 0 // A preparation has no effect of its own.
		if i < omitted || isExplained || isPreparation {
			continue
		}

		result = variant.compareWithRecord(record, before, err)
		if result.missingEffect != "" {
			result.step = sumSteps(records[:i]) + 1
		}
	}
	return result
}

// compareWithRecord returns how the step that p has just tried falls short of its original record, or the zero
// value if it does not. before holds the nodes of p before that step, and err is the step's error.
func (p *replay) compareWithRecord(record *stepRecord, before []trace.NodeState, err error) omissionResult {
	switch {
	case err == nil:
		after := p.run.Journal().Last().Nodes
		return omissionResult{missingEffect: describeMissingEffect(record.before, record.after, before, after)}
	case errors.Is(err, errMessageMissing):
		return omissionResult{lacksMessage: true}
	case record.msg != nil || firesEarly(p.run, record.Action):
		return omissionResult{missingEffect: err.Error()}
	}

	// Any other step can fail harmlessly, such as restarting a node that never crashed.
	return omissionResult{}
}

// describeFinalStep returns the reason for the last step of a trace, which reaches the goal.
func (g *Goal) describeFinalStep() string {
	switch {
	case g.IsLemma():
		return "After this step, the following no longer holds: " + g.Transition.Description
	case g.Transition != nil:
		return "This step reaches the goal: " + g.Transition.Description
	case g.Holds != nil:
		return fmt.Sprintf("After this step, the goal holds: %s.", g.Name)
	}
	return fmt.Sprintf("This step violates %s: %s", g.Invariant, g.Invariant.Statement())
}

// effectDescribers holds one function for each effect that a step can have on a node, most
// significant first. If the change from prev to cur has the effect, the function returns the
// negated clause, such as "N-1 does not crash". Otherwise it returns "".
var effectDescribers = []func(prev, cur *trace.NodeState) string{
	func(prev, cur *trace.NodeState) string {
		isElected := prev.Role != raft.Leader && cur.Role == raft.Leader
		return sprintfIf(isElected, "%s is not elected in term %d", cur.ID, cur.CurrentTerm)
	},
	func(prev, cur *trace.NodeState) string {
		return sprintfIf(prev.Up && !cur.Up, "%s does not crash", cur.ID)
	},
	func(prev, cur *trace.NodeState) string {
		return sprintfIf(!hasLastEntryOf(&cur.Log, &prev.Log), "%s does not overwrite any log entry", cur.ID)
	},
	func(prev, cur *trace.NodeState) string {
		return sprintfIf(cur.CommitIndex > prev.CommitIndex, "%s does not commit entry %d", cur.ID, cur.CommitIndex)
	},
	func(prev, cur *trace.NodeState) string {
		return sprintfIf(cur.Log.LastIndex() > prev.Log.LastIndex(),
			"%s does not append entry %d from term %d", cur.ID, cur.Log.LastIndex(), cur.Log.LastTerm())
	},
	func(prev, cur *trace.NodeState) string {
		startsElection := cur.VotedFor == cur.ID && cur.CurrentTerm != prev.CurrentTerm
		return sprintfIf(startsElection, "%s does not start an election in term %d", cur.ID, cur.CurrentTerm)
	},
	func(prev, cur *trace.NodeState) string {
		votedForOther := cur.VotedFor != raft.None && cur.VotedFor != cur.ID
		isNewVote := cur.VotedFor != prev.VotedFor || cur.CurrentTerm != prev.CurrentTerm
		return sprintfIf(votedForOther && isNewVote,
			"%s does not vote for %s in term %d", cur.ID, cur.VotedFor, cur.CurrentTerm)
	},
	func(prev, cur *trace.NodeState) string {
		return sprintfIf(cur.Up && prev.Role == raft.Leader && cur.Role != raft.Leader, "%s does not step down", cur.ID)
	},
	func(prev, cur *trace.NodeState) string {
		return sprintfIf(cur.CurrentTerm > prev.CurrentTerm, "%s does not enter term %d", cur.ID, cur.CurrentTerm)
	},
	func(prev, cur *trace.NodeState) string {
		return sprintfIf(cur.Up && !prev.Up, "%s does not restart", cur.ID)
	},
}

// sprintfIf formats its arguments if cond is true, and returns "" otherwise.
func sprintfIf(cond bool, format string, args ...any) string {
	if !cond {
		return ""
	}
	return fmt.Sprintf(format, args...)
}

// describeMissingEffect describes an effect that a step had in the original trace (prev to cur) but
// not in the replay (replayPrev to replayCur). It returns "" if the replay had every effect.
func describeMissingEffect(prev, cur, replayPrev, replayCur []trace.NodeState) string {
	for _, describe := range effectDescribers {
		for id := 1; id < min(len(prev), len(replayPrev)); id++ { // A node may not have joined in the replay.
			text := describe(&prev[id], &cur[id])
			if text != "" && text != describe(&replayPrev[id], &replayCur[id]) {
				return text
			}
		}
	}
	return ""
}
