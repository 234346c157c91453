package class

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"time"
	"unicode/utf8"

	"raftplay/raft"
	"raftplay/raft/puzzle"
	"raftplay/server/api"
	"raftplay/server/sanitize"
)

// Question is a question that the teacher asks the class. It is answered by picking a choice, a
// node or a message.
type Question struct {
	Prompt string `json:"prompt"`
	Puzzle string `json:"puzzle,omitempty"` // Puzzle is the text form of the logs to show with the prompt.
	// AnswerKind is "choice", "node" or "message". It is needed only if the question has no correct answer.
	AnswerKind string       `json:"answerKind,omitempty"`
	Choices    []api.Choice `json:"choices,omitempty"`
	Node       int          `json:"node,omitempty"`    // ID of the correct node
	Message    int          `json:"message,omitempty"` // ID of the correct message
	// Explanation justifies the correct answer if that answer is a node or a message.
	Explanation string `json:"explanation,omitempty"`
	// Incorrect maps a node ID to the feedback for wrongly picking that node or a message sent to it.
	Incorrect map[int]string `json:"incorrect,omitempty"`
	// IncorrectDefault is the feedback for wrong answers that Incorrect does not cover.
	IncorrectDefault string      `json:"incorrectDefault,omitempty"`
	At               *Anchor     `json:"at,omitempty"`
	Lesson           *LessonStep `json:"lesson,omitempty"` // lesson step that the question comes from
}

// NumberedQuestion is a question that was asked in class.
type NumberedQuestion struct {
	*Question
	Number int `json:"number"` // position among the class's questions, starting at 1

	asAsked *Question // version from before any change of the correct answer
	askedAt time.Time
	lecture int // number of the lecture, starting at 1
}

// recordedAnswer is an answer that can no longer change.
type recordedAnswer struct {
	question *NumberedQuestion
	value    int
}

// Anchor is the node or message in the diagram to which a question is attached.
type Anchor struct {
	Node    int `json:"node,omitempty"`
	Message int `json:"message,omitempty"`
}

// LessonStep identifies a step of a lesson. Sections and steps are numbered from 1.
type LessonStep struct {
	Section int `json:"section"`
	Step    int `json:"step"`
}

// askedSteps lists the questions of one presented lesson that the class has been asked. The teacher's
// pages skip them, so that no question is graded twice after a reload or in a second window.
type askedSteps struct {
	Session string       `json:"session"`
	Steps   []LessonStep `json:"steps"`
}

// with returns a copy of a that includes step, which was asked while view was presented. Either
// argument may be nil. A step from another session starts a new list.
func (a askedSteps) with(step *LessonStep, view *RunRef) askedSteps {
	if step == nil || view == nil {
		return a
	}
	if a.Session != view.Session {
		a = askedSteps{Session: view.Session}
	}
	forgotten := max(0, len(a.Steps)+1-maxAskedSteps)
	a.Steps = append(slices.Clip(a.Steps[forgotten:]), *step) // Clip forces a copy of the shared array.
	return a
}

// maxAskedSteps limits the size of the teacher's class frame. Older steps are forgotten.
const maxAskedSteps = 100

// Kinds of answer that a question can expect.
const (
	answerChoice  = "choice"
	answerNode    = "node"
	answerMessage = "message"
)

// answerKind returns whether the question is answered with a choice, a node or a message.
func (q *Question) answerKind() string {
	switch {
	case q.Node > 0:
		return answerNode
	case q.Message > 0:
		return answerMessage
	}
	return cmp.Or(q.AnswerKind, answerChoice)
}

// correctAnswer returns the correct answer. ok is false if the question is a poll with no correct
// answer.
func (q *Question) correctAnswer() (answer int, ok bool) {
	if q.Node > 0 || q.Message > 0 {
		return q.Node + q.Message, true // A valid question sets only one of the two.
	}
	for i, c := range q.Choices {
		if c.Correct {
			return i, true
		}
	}
	return 0, false
}

// validateAnswer returns an error unless answer is in the range that the question allows.
func (q *Question) validateAnswer(answer *int) error {
	lowest, highest := 0, len(q.Choices)-1
	switch q.answerKind() {
	case answerNode:
		lowest, highest = 1, raft.MaxNodes
	case answerMessage:
		lowest, highest = 1, math.MaxInt
	}
	if answer == nil || *answer < lowest || *answer > highest {
		return api.Errorf(api.Refused, "invalid answer: expected the number of a %s", q.answerKind())
	}
	return nil
}

// describeAnswer returns the text of a valid answer.
func (q *Question) describeAnswer(answer int) string {
	switch q.answerKind() {
	case answerNode:
		return raft.NodeID(answer).String()
	case answerMessage:
		return "message " + strconv.Itoa(answer)
	}
	return q.Choices[answer].Text
}

// maxQuestions is the number of questions that a class can be asked. It bounds the size of the gradebook.
const maxQuestions = 500

// Size limits of a question.
const (
	maxQuestionText = 600 // maximum number of characters in each text
	maxChoices      = 8
)

// validate removes invisible characters from the question's texts and returns an error if the
// question is invalid.
func (q *Question) validate() error {
	for i := range q.Choices {
		c := &q.Choices[i]
		c.Text = sanitize.Clean(c.Text)
		if c.Text == "" {
			return api.Errorf(api.Refused, "choice %d has no text", i+1)
		}
	}
	if err := q.validatePossibleAnswers(); err != nil {
		return err
	}

	if err := q.cleanTexts(); err != nil {
		return err
	}
	if q.Prompt == "" {
		return api.Errorf(api.Refused, "the question has no text")
	}

	if q.Puzzle != "" {
		p, err := puzzle.Parse(q.Puzzle)
		if err != nil {
			return api.Errorf(api.Refused, "the question's puzzle is invalid: %v", err)
		}
		q.Puzzle = p.String()
	}
	return nil
}

// countAnswerKinds returns how many kinds of answer the question declares or has values for.
func (q *Question) countAnswerKinds() (n int) {
	if q.AnswerKind == answerChoice || len(q.Choices) > 0 {
		n++
	}
	if q.AnswerKind == answerNode || q.Node != 0 {
		n++
	}
	if q.AnswerKind == answerMessage || q.Message != 0 {
		n++
	}
	return n
}

// validatePossibleAnswers returns an error unless the question has one kind of answer, whose values are valid.
func (q *Question) validatePossibleAnswers() error {
	numCorrect := 0
	for _, c := range q.Choices {
		if c.Correct {
			numCorrect++
		}
	}
	hasTooFewChoices := q.answerKind() == answerChoice && len(q.Choices) < 2
	hasInvalidNode := q.Node < 0 || q.Node > raft.MaxNodes || len(q.Incorrect) > raft.MaxNodes

	switch {
	case q.countAnswerKinds() != 1:
		return api.Errorf(api.Refused, "a question must have exactly one kind of answer: choices, a node or a message")
	case hasTooFewChoices || len(q.Choices) > maxChoices:
		return api.Errorf(api.Refused, "the question has %d choices, but it must have 2 to %d",
			len(q.Choices), maxChoices)
	case numCorrect > 1:
		return api.Errorf(api.Refused, "%d choices are marked as correct, but at most one can be", numCorrect)
	case hasInvalidNode || q.Message < 0:
		return api.Errorf(api.Refused, "the question refers to an invalid node or message")
	}
	return nil
}

// cleanTexts removes invisible characters from the question's texts, and returns an error if one is too long.
func (q *Question) cleanTexts() error {
	texts := []*string{&q.Prompt, &q.Explanation, &q.IncorrectDefault}
	for i := range q.Choices {
		texts = append(texts, &q.Choices[i].Text, &q.Choices[i].Explanation)
	}

	// A map's values have no address, so clean them here, and check the length of a copy.
	for node, text := range q.Incorrect {
		cleaned := sanitize.Clean(text)
		q.Incorrect[node] = cleaned
		texts = append(texts, &cleaned)
	}

	for _, text := range texts {
		*text = sanitize.Clean(*text)
		if utf8.RuneCountInString(*text) > maxQuestionText {
			return api.Errorf(api.Refused, "a text in the question is longer than %d characters: %.40s…",
				maxQuestionText, *text)
		}
	}
	return nil
}
