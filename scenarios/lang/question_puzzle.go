package lang

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"raftplay/raft"
	"raftplay/raft/puzzle"
	"raftplay/scenarios/lang/yaml"
)

// Parsing a scenario includes solving its puzzles, and a server cannot interrupt it. These constants
// limit that work.
const (
	maxPuzzleQuestions = 20
	maxPuzzleWork      = 200 // calls of the solver's yield function, which are up to two milliseconds apart
)

var errPuzzlesTooHard = errors.New("the scenario's puzzles take too long to solve: use fewer nodes or terms in this one")

// askPuzzle is like [puzzle.Ask], but it aborts the solver when the scenario exceeds maxPuzzleWork.
func (s *scenarioReader) askPuzzle(p puzzle.Puzzle, topic string, entry puzzle.Cell) (quiz puzzle.Quiz, err error) {
	// The yield function has no result, so it can stop the solver only by panicking.
	defer func() {
		if cause := recover(); cause == errPuzzlesTooHard {
			err = errPuzzlesTooHard
		} else if cause != nil {
			panic(cause)
		}
	}()

	return puzzle.Ask(p, topic, entry, func() {
		s.puzzleWork++
		if s.puzzleWork > maxPuzzleWork {
			panic(errPuzzlesTooHard)
		}
	})
}

// parsePuzzle parses the value of a question's "puzzle" key. It returns nil if the value is invalid.
func (r *yamlReader) parsePuzzle(v yaml.Value) *puzzle.Puzzle {
	before := len(r.errs)
	text := r.parseText(v, maxParagraphBytes)
	if len(r.errs) > before || isProbe(v) {
		return nil
	}
	p, err := puzzle.Resolve(text)
	if err != nil {
		r.addError(v.At, "%v", err)
		return nil
	}
	return &p
}

// parsePuzzleEntry parses the value of a question's "entry" key. Its node belongs to the puzzle, which
// can have more nodes than the scenario.
func (r *yamlReader) parsePuzzleEntry(v yaml.Value) (entry puzzle.Cell) {
	before := len(r.errs)
	r.parseMapping(v, "a puzzle's entry",
		keySpec{"node", func(v yaml.Value) {
			entry.Node, _ = raft.ParseNodeID(r.parseKeyword(v, nodeNames()[:puzzle.MaxNodes]...))
		}},
		keySpec{"index", func(v yaml.Value) { entry.Index = raft.Index(r.parseUint(v, 1, puzzle.MaxEntries)) }})
	markRequired(v, "node", "index")
	isComplete := entry.Node != raft.None && entry.Index != 0
	if len(r.errs) == before && !isProbe(v) && !isComplete {
		r.addError(v.At, "the entry needs a node and an index, such as {node: N-1, index: 2}")
	}
	return entry
}

// solvePuzzleQuestion fills in the choices of q, which has a puzzle and was parsed from v.
func (s *scenarioReader) solvePuzzleQuestion(v yaml.Value, q *Question, entry puzzle.Cell) {
	for _, name := range []string{"choices", "node", "message", "explanation", "incorrect", "outcome", "checkAfter"} {
		if f := v.FindField(name); f != nil {
			s.addError(f.At, "the solver answers a question about a puzzle: remove %q", name)
			return
		}
	}
	if q.Topic == "" {
		s.addError(v.At, "the question about a puzzle has no \"ask\": add one of %s",
			strings.Join(puzzle.QuizTopics, ", "))
		return
	}

	s.puzzles++
	if s.puzzles > maxPuzzleQuestions {
		s.addError(v.At, "the scenario has more than %d questions about puzzles: split it", maxPuzzleQuestions)
		return
	}
	quiz, err := s.askPuzzle(*q.Puzzle, q.Topic, entry)
	if err != nil {
		s.addError(v.At, "%v", err)
		return
	}

	q.Prompt = cmp.Or(q.Prompt, quiz.Prompt)
	q.outcome.stated = true // The question predicts nothing about the run.
	for _, c := range quiz.Choices {
		q.Choices = append(q.Choices, Choice{Text: c.Text, Correct: c.Correct, Explanation: c.Explanation})
	}
}

// promptWithLogs returns the prompt as one line of Markdown that includes the puzzle, if there is one.
func (q *Question) promptWithLogs() string {
	if q.Puzzle == nil {
		return q.Prompt
	}

	blankZeroTerms := strings.NewReplacer(" 0", " _", "[0", "[_")
	var logs []string
	for i, log := range q.Puzzle.Logs {
		if id := raft.NodeID(i + 1); !q.Puzzle.Unspecified.Has(id) {
			terms := blankZeroTerms.Replace(fmt.Sprint(log))
			logs = append(logs, fmt.Sprintf("%v `%v`", id, terms))
		}
	}

	prompt := fmt.Sprintf("%s The entries have these terms: %s. %s",
		q.Prompt, strings.Join(logs, ", "), q.Puzzle.DescribeSettings())
	return strings.TrimSpace(prompt)
}
