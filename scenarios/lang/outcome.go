package lang

import (
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// outcome is the value of an "outcome" key, which states what must happen in the run for an answer
// to be right.
type outcome struct {
	at        yaml.Position
	size      int                       // length of the value in bytes
	stated    bool                      // true if the key is present, even with the value "none"
	condition lateParser[[]Expectation] // nil if the key is absent or "none"
}

// isNone reports whether the key has the value "none".
func (o outcome) isNone() bool { return o.stated && o.condition == nil }

func (s *scenarioReader) parseOutcome(v yaml.Value) outcome {
	o := outcome{at: v.At, size: len(v.String()), stated: true}
	if !isKeyword(v, raft.None.String()) {
		o.condition = s.parseRunCondition(v, "an outcome")
	}
	return o
}

// parseRunCondition parses a condition on the run, which has the keys of an expect step. The what
// argument names the condition in error messages.
func (s *scenarioReader) parseRunCondition(v yaml.Value, what string) lateParser[[]Expectation] {
	if isProbe(v) && v.Kind == yaml.Mapping && reportSchema(v, refTo("expect-step")) {
		return nil
	}
	_, _, late := parseWithSelectors(s, v, func(s *scenarioReader) []Expectation { return s.parseExpect(v, what) })
	return late
}

// evaluateCondition reports whether all expectations of a condition hold at the end of run. The
// expectations about responses and over time examine the events after event number since. The text
// describes the first expectation that fails, or all expectations if they hold. A condition does
// not hold if one of its node selectors matches no node.
func (p *Player) evaluateCondition(
	condition lateParser[[]Expectation], run *sim.Run, resolve nodeResolver, since int,
) (holds bool, text string, err error) {
	expected, unresolved := condition(resolve)
	if unresolved != nil {
		return false, unresolved.Error(), nil
	}
	if err := p.chargeLookBack(run.Journal().Len() - since); err != nil {
		return false, "", err
	}

	m := p.newEvalContext(run, since)
	m.responses = &responseLog{}
	for e := range m.journal.Events(since) {
		if e.Kind != trace.Section { // The start of a section would clear the responses.
			m.responses.recordResponse(m.journal, e)
		}
	}
	results, err := p.evaluateExpectations(expected, m)

	texts := make([]string, len(expected))
	for i, e := range expected {
		texts[i] = e.when.prefix() + strings.Replace(e.Text, inThisSection, "", 1)
	}
	for i, result := range results { // There are no results after an error.
		if !result.Held {
			return false, fmt.Sprintf("expected %s; got %s", texts[i], result.Got), nil
		}
	}
	return err == nil, strings.Join(texts, "; "), err
}

// prediction is a question whose outcomes the player has yet to check.
type prediction struct {
	AskedQuestion
	due int // the outcomes are checked as soon as the player has played this many of the scenario's steps
}

// scheduleOutcomes arranges for the outcomes of a question that has just been asked at the given
// position to be checked, and warns about the answers that state no outcome.
func (p *Player) scheduleOutcomes(at yaml.Position, q AskedQuestion) {
	if q.outcome.isNone() {
		return
	}
	if advice := q.adviseOnMissingOutcome(); advice != "" {
		p.addWarning(at, "the answer to this question is not checked against the run: %s, "+
			`or add "outcome: none" to the question if it predicts nothing`, advice)
		return
	}
	if q.message != nil {
		p.checkMessageOutcome(q)
		return
	}

	for _, c := range q.Choices {
		if !c.outcome.stated {
			p.addWarning(c.outcome.at, "this choice is not checked against the run: "+
				`add the "outcome" that would make it right, or "outcome: none" if only its reasoning is wrong`)
		}
	}

	due, ok := p.findCheckPoint(q.checkAfter)
	if !ok {
		p.addFailure(at, "checkAfter is %d, but fewer steps follow the question: lower it", q.checkAfter)
		return
	}
	p.predictions = append(p.predictions, prediction{AskedQuestion: q, due: due})
}

// hasChoiceOutcomes reports whether any choice has the key "outcome".
func (q *Question) hasChoiceOutcomes() bool {
	return slices.ContainsFunc(q.Choices, func(c Choice) bool { return c.outcome.stated })
}

// adviseOnMissingOutcome tells the author how to state an outcome for the answers of q. It returns "" if there is one.
func (q *Question) adviseOnMissingOutcome() string {
	switch {
	case q.Choices != nil && !q.hasChoiceOutcomes():
		return `give each choice the "outcome" that would make it right, such as "outcome: {commit: {N-1: 2}}"`
	case q.Node != raft.None && !q.outcome.stated:
		return `add the "outcome" that makes a node the right answer, such as "outcome: {leaders: answer}"`
	case q.message != nil && !q.outcome.stated:
		return `add the "outcome" of delivering the right message, such as "outcome: {leaders: N-1}"`
	}
	return ""
}

// findCheckPoint returns the number of steps after which the outcomes of the current question are due.
//
// If actions is 0, they are due at the next expect step or question, or else at the end. Otherwise they are due after
// that many further steps that act on the cluster, and ok is false if the scenario has fewer.
func (p *Player) findCheckPoint(actions int) (due int, ok bool) {
	actionsSeen := 0
	for i := p.next + 1; i < len(p.steps); i++ {
		step := &p.steps[i]
		isCheck := step.Expect != nil || step.Question != nil
		if isCheck && actions == 0 {
			return i, true
		}
		if isCheck || step.action.Do == sim.BeginSection {
			continue
		}

		actionsSeen++
		if actionsSeen == actions {
			return i + 1, true
		}
	}
	return len(p.steps), actions == 0
}

// checkDuePredictions checks the outcomes that are due at the player's position.
func (p *Player) checkDuePredictions() {
	isDue := func(q prediction) bool { return q.due <= p.next }
	for _, q := range p.predictions {
		if isDue(q) {
			p.checkPrediction(q.AskedQuestion)
		}
	}
	p.predictions = slices.DeleteFunc(p.predictions, isDue)
}

// checkPrediction checks every possible answer to a question with choices or about a node against the run so far.
func (p *Player) checkPrediction(q AskedQuestion) {
	when := fmt.Sprintf("after line %d (event %d)", p.lastLine, p.run.Journal().Len())
	resolve := selectNodes(p.run)
	for _, c := range q.Choices {
		if c.outcome.condition != nil {
			choice := answer{name: "“" + c.Text + "”", correct: c.Correct, outcome: c.outcome}
			p.checkAnswer(q, choice, when, p.run, resolve)
		}
	}
	if q.Node == raft.None {
		return
	}

	// All nodes share one outcome, in which the selector "answer" stands for each of them in turn.
	for id := raft.NodeID(1); int(id) <= p.run.Journal().TotalNodes(); id++ {
		resolveWithAnswer := func(selector string) (raft.NodeID, error) {
			if selector == answerSelector {
				return id, nil
			}
			return resolve(selector)
		}
		node := answer{name: id.String(), correct: id == q.Node, outcome: q.outcome}
		p.checkAnswer(q, node, when, p.run, resolveWithAnswer)
	}
}

// checkMessageOutcome delivers each pending message in a separate copy of the run, and checks that
// only the correct message leads to the question's outcome.
func (p *Player) checkMessageOutcome(q AskedQuestion) {
	for _, m := range pendingMessages(p.run.Journal().Last()) {
		fork, err := p.forkAtQuestion(q)
		if err != nil {
			p.addFailure(q.outcome.at, "the outcome cannot be checked: %s", err)
			return
		}

		a := answer{name: describeMessage(m.Message), correct: m.ID == q.Message, outcome: q.outcome}
		err = deliverToReceiver(fork, m.ID)
		if err == nil {
			p.checkAnswer(q, a, "after its delivery", fork, selectNodes(fork))
		} else if a.correct {
			p.addFailure(q.outcome.at, "the answer %s is marked as correct, but it cannot be delivered: %s",
				a.name, err)
		}
	}
}

// forkAtQuestion returns a copy of the run that ends where q is asked, and counts its cost against maxLookBackEvents.
func (p *Player) forkAtQuestion(q AskedQuestion) (*sim.Run, error) {
	// Each copy replays and checks the run, and parses the outcome.
	const costPerEvent = 4
	if err := p.chargeLookBack(costPerEvent*q.Event + q.outcome.size); err != nil {
		return nil, err
	}
	return p.run.Fork(q.Event)
}

// deliverToReceiver delivers a pending message, even if it is still in its sender's outbox.
func deliverToReceiver(run *sim.Run, id trace.MessageID) error {
	deliver := sim.Action{Do: sim.Deliver, Message: id}
	if err := run.Apply(deliver); err != nil {
		return err
	}
	if run.Journal().Last().FindPending(id) != nil { // The first action only sent the message from its outbox.
		return run.Apply(deliver)
	}
	return nil
}

// answer is one possible answer to a question: a choice, a node or a message.
type answer struct {
	name    string
	correct bool
	outcome outcome
}

// checkAnswer records a failure if the outcome of a correct answer does not hold at the end of run,
// or if the outcome of an incorrect answer does. The when argument describes that point of the run.
func (p *Player) checkAnswer(q AskedQuestion, a answer, when string, run *sim.Run, resolve nodeResolver) {
	holds, text, err := p.evaluateCondition(a.outcome.condition, run, resolve, q.Event)
	switch {
	case err != nil:
		p.addFailure(a.outcome.at, "the outcome cannot be checked: %s", err)
	case a.correct && !holds:
		p.addFailure(a.outcome.at, "the answer %s is marked as correct, but its outcome does not hold %s: %s",
			a.name, when, text)
	case !a.correct && holds:
		p.addFailure(a.outcome.at, "the answer %s is marked as incorrect, but its outcome holds %s: %s",
			a.name, when, text)
	}
}
