package lang

import (
	"errors"
	"fmt"
	"strings"

	"raftplay/raft"
	"raftplay/raft/puzzle"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// Question is a quiz question that is shown to the reader before the next step is played. The
// answer is one of several choices, a node, or a pending message.
type Question struct {
	Prompt string
	Puzzle *puzzle.Puzzle // the logs that the question is about, or nil if it is about the run
	Topic  string         // what a question about a puzzle asks, which is one of [puzzle.QuizTopics]
	// Choices holds two to five choices in the order shown, of which exactly one is correct. It is nil if the answer is
	// a node or a message.
	Choices []Choice
	Node    raft.NodeID // the correct node, or [raft.None] if the answer is not a node
	// Explanation says why the node or message is correct. Incorrect holds the feedback for
	// choosing another node, or a message addressed to that node. IncorrectDefault is the feedback
	// for nodes that are not in Incorrect.
	Explanation      string
	Incorrect        map[raft.NodeID]string
	IncorrectDefault string

	message *messageSelector // selects the correct message; nil if the answer is not a message

	outcome    outcome // what makes a node or a message the right answer; "none" if the question predicts nothing
	checkAfter int     // number of action steps after which the outcomes are checked, or 0 for the default
}

// listChoices returns the choices as inline Markdown that follows the prompt, such as " (A) Yes (B) No".
func (q *Question) listChoices() (list string) {
	for i, c := range q.Choices {
		list += fmt.Sprintf(" (%c) %s", 'A'+i, c.Text)
	}
	return list
}

// Choice is one option of a multiple-choice question.
type Choice struct {
	Text        string
	Correct     bool
	Explanation string // says why the choice is correct or incorrect

	outcome outcome // what must happen in the run for the choice to be right
}

// Limits on the number of choices in a question.
const (
	minChoices = 2
	maxChoices = 5
)

// maxParagraphBytes limits the length of each text in a question or a challenge.
const maxParagraphBytes = 1000

// AskedQuestion is a question that a [Player] has reached.
type AskedQuestion struct {
	*Question
	Event   int             // event after which the question is shown
	Message trace.MessageID // the correct message, or 0 if the answer is not a message
}

// AsksForMessage reports whether the answer is a pending message.
func (q *Question) AsksForMessage() bool { return q.message != nil }

// parseParagraph parses non-empty text and collapses its white space to single spaces.
func (r *yamlReader) parseParagraph(v yaml.Value) string {
	text := strings.Join(strings.Fields(r.parseText(r.recordText(v, inlineMarkdown), maxParagraphBytes)), " ")
	if text == "" && v.Kind == yaml.Scalar {
		r.addError(v.At, "the text is empty")
	}
	return text
}

// parseQuestion parses the value of a question step.
func (s *scenarioReader) parseQuestion(v yaml.Value) *Question {
	q := &Question{}
	errorsBefore := len(s.errs)
	var entry puzzle.Cell
	s.parseMapping(v, "question",
		keySpec{"prompt", func(v yaml.Value) { q.Prompt = s.parseParagraph(v) }},
		keySpec{"choices", func(v yaml.Value) { q.Choices = s.parseChoices(v) }},
		keySpec{"node", func(v yaml.Value) { s.withoutSelectors(func() { q.Node = s.parseNode(v) }) }},
		keySpec{"message", func(v yaml.Value) {
			q.message = &messageSelector{scope: inAnyQueue}
			s.parseSelector("message", v, q.message)
		}},
		keySpec{"explanation", func(v yaml.Value) { q.Explanation = s.parseParagraph(v) }},
		keySpec{"incorrect", func(v yaml.Value) { s.withoutSelectors(func() { s.parseIncorrect(v, q) }) }},
		keySpec{"outcome", func(value yaml.Value) {
			s.inNodeOutcome = v.FindField("node") != nil // This allows the selector "answer".
			q.outcome = s.parseOutcome(value)
			s.inNodeOutcome = false
		}},
		keySpec{"checkAfter", func(v yaml.Value) { q.checkAfter = int(s.parseUint(v, 1, MaxSteps)) }},
		keySpec{"puzzle", func(v yaml.Value) { q.Puzzle = s.parsePuzzle(v) }},
		keySpec{"ask", func(v yaml.Value) { q.Topic = s.parseKeyword(v, puzzle.QuizTopics...) }},
		keySpec{"entry", func(v yaml.Value) { entry = s.parsePuzzleEntry(v) }},
	)
	markRequiredUnless(v, "puzzle", "prompt")
	if len(s.errs) > errorsBefore || isProbe(v) {
		return q
	}

	if q.Puzzle != nil {
		s.solvePuzzleQuestion(v, q, entry)
	} else {
		s.finishRunQuestion(v, q)
	}
	return q
}

// finishRunQuestion checks that the keys of q, a question about the run that was parsed from v, fit together. It also
// puts any choices in the order shown.
func (s *scenarioReader) finishRunQuestion(v yaml.Value, q *Question) {
	for _, name := range []string{"ask", "entry"} {
		if f := v.FindField(name); f != nil {
			s.addError(f.At, "%q applies only to a question about a log puzzle: add \"puzzle\"", name)
			return
		}
	}

	answerKeys := 0
	for _, name := range []string{"choices", "node", "message"} {
		if v.FindField(name) != nil {
			answerKeys++
		}
	}

	switch {
	case q.Prompt == "":
		s.addError(v.At, "the question has no \"prompt\": add the text of the question")
	case answerKeys != 1:
		s.addError(v.At, "a question needs exactly one of \"choices\", \"node\" and \"message\"")
	case q.message != nil && q.checkAfter > 0:
		s.addError(v.FindField("checkAfter").At,
			"the outcome of a message is checked right after its delivery: remove \"checkAfter\"")
	case q.Choices != nil:
		s.finishChoiceQuestion(v, q)
	case q.Explanation == "":
		s.addError(v.At, "the question has no \"explanation\": say why the answer is correct")
	default:
		s.validateIncorrect(v, q)
	}
}

// finishChoiceQuestion reports the keys of v that belong on the choices of q instead, and shuffles those choices.
func (s *scenarioReader) finishChoiceQuestion(v yaml.Value, q *Question) {
	if q.outcome.condition != nil {
		s.addError(q.outcome.at, `a question with choices has no outcome of its own: give each choice its "outcome"`)
		return
	}
	if q.outcome.stated && q.hasChoiceOutcomes() {
		s.addError(q.outcome.at, `the choices have outcomes, so remove "outcome: none" from the question`)
		return
	}

	shuffleChoices(q.Prompt, q.Choices)
	for _, name := range []string{"explanation", "incorrect"} {
		if f := v.FindField(name); f != nil {
			s.addError(f.At, `%q applies only to a node or message question: give each choice its own "explanation"`,
				name)
		}
	}
}

// parseChoices parses the choices of a multiple-choice question. The result is never nil.
func (s *scenarioReader) parseChoices(v yaml.Value) []Choice {
	out := []Choice{}
	correctCount := 0
	errorsBefore := len(s.errs)
	s.forEachItem(v, func(item yaml.Value) {
		choice := s.parseChoice(item)
		if item.Kind != yaml.Mapping {
			return // parseChoice has reported the error.
		}
		if choice.Correct {
			correctCount++
		}
		s.validateChoice(item, choice, correctCount)
		out = append(out, choice)
	})
	if len(s.errs) > errorsBefore {
		return out
	}

	switch {
	case len(out) < minChoices || len(out) > maxChoices:
		s.addError(v.At, "the question has %d choices (expected %d to %d)", len(out), minChoices, maxChoices)
	case correctCount == 0:
		s.addError(v.At, `no choice is correct: mark one as "correct"`)
	}
	return out
}

// parseChoice parses one choice, whose text is under the key "correct" or "incorrect".
func (s *scenarioReader) parseChoice(v yaml.Value) Choice {
	c := Choice{outcome: outcome{at: v.At}} // A warning about a missing outcome points at the choice.
	s.parseMapping(v, "a choice",
		keySpec{"correct", func(v yaml.Value) {
			c.Text = s.parseParagraph(v)
			c.Correct = true
		}},
		keySpec{"incorrect", func(v yaml.Value) { c.Text = s.parseParagraph(v) }},
		keySpec{"explanation", func(v yaml.Value) { c.Explanation = s.parseParagraph(v) }},
		keySpec{"outcome", func(v yaml.Value) { c.outcome = s.parseOutcome(v) }})
	markRequired(v, "explanation")
	return c
}

// validateChoice reports the first problem of c, which was parsed from v. correctCount is the number of correct
// choices up to and including c.
func (s *scenarioReader) validateChoice(v yaml.Value, c Choice, correctCount int) {
	hasCorrect := v.FindField("correct") != nil
	hasIncorrect := v.FindField("incorrect") != nil
	switch {
	case hasCorrect == hasIncorrect:
		s.addError(v.At, `a choice needs its text under exactly one of "correct" and "incorrect"`)
	case v.FindField("explanation") == nil:
		s.addError(v.At, `the choice has no "explanation": say why it is correct or incorrect`)
	case c.Correct && c.outcome.isNone():
		s.addError(c.outcome.at,
			`the correct choice needs an outcome: if the question predicts nothing, put "outcome: none" on the question instead`)
	case c.Correct && correctCount == 2:
		s.addError(v.At, `a second choice is correct: mark all but one as "incorrect"`)
	}
}

// othersKey is the key under "incorrect" that applies to all nodes not listed there.
const othersKey = "others"

// parseIncorrect parses the feedback for incorrect answers, either as one text or per node.
func (s *scenarioReader) parseIncorrect(v yaml.Value, q *Question) {
	if v.Kind != yaml.Mapping {
		q.IncorrectDefault = s.parseParagraph(v)
		return
	}
	q.Incorrect = map[raft.NodeID]string{}
	s.parseByNode(v, "incorrect", func(id raft.NodeID, v yaml.Value) { q.Incorrect[id] = s.parseParagraph(v) },
		keySpec{othersKey, func(v yaml.Value) { q.IncorrectDefault = s.parseParagraph(v) }})
}

// validateIncorrect checks that every incorrect answer has feedback and that the correct node has
// none.
func (s *scenarioReader) validateIncorrect(v yaml.Value, q *Question) {
	f := v.FindField("incorrect")
	switch {
	case f == nil:
		s.addError(v.At, "the question has no feedback for incorrect answers: add \"incorrect\"")
		return
	case q.Node != raft.None && q.Incorrect[q.Node] != "":
		s.addError(f.At, "%s is the correct answer, so remove it from \"incorrect\"", q.Node)
		return
	case q.IncorrectDefault != "":
		return // The default covers every answer that is not listed.
	case q.message != nil:
		s.addError(f.At, "a message can be addressed to any node or client: add %q to cover those that are not listed",
			othersKey)
		return
	}

	for id := raft.NodeID(1); int(id) <= s.nodes; id++ {
		if id != q.Node && q.Incorrect[id] == "" {
			s.addError(f.At, "there is no feedback for %s: list it under \"incorrect\", or add %q", id, othersKey)
			return
		}
	}
}

// resolveAnswer finds the question's answer in the given state. It returns an error if the answer
// does not exist or is ambiguous.
func (q *Question) resolveAnswer(state *trace.State) (AskedQuestion, error) {
	asked := AskedQuestion{Question: q, Event: state.Seq}
	if int(q.Node) >= len(state.Nodes) {
		return asked, fmt.Errorf("the answer %s has not joined the cluster yet: use one of N-1 to N-%d, or ask later",
			q.Node, len(state.Nodes)-1)
	}
	if q.message == nil {
		return asked, nil
	}

	if q.message.id != 0 && state.FindPending(q.message.id) == nil {
		return asked, fmt.Errorf("m%d is not pending (%s)", q.message.id, describePending(state))
	}
	found, err := q.message.findMessages(state)
	if err != nil {
		return asked, err
	}
	asked.Message = found[0]

	// Without an ID or a position, the selector has silently taken the oldest match.
	if q.message.id == 0 && q.message.nth == 0 {
		everyMatch := *q.message
		everyMatch.all = true
		if matches, _ := everyMatch.findMessages(state); len(matches) > 1 {
			return asked, errors.New("several pending messages match: narrow the selector with type, from, to, term, queue or nth")
		}
	}
	return asked, nil
}
