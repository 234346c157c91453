package scenarios_test

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"raftplay/scenarios"
	"raftplay/scenarios/lang"
)

// maxGuessingScore is the largest share of questions that a student may answer correctly by length alone. A random guess
// among three choices scores a third.
const maxGuessingScore = 0.4

func TestLengthDoesNotRevealTheCorrectChoice(t *testing.T) {
	groups := map[string][]string{
		"the lessons and incidents": append(scenarios.Lessons(), incidents()...),
		"the final test":            {"final-test"},
	}
	strategies := map[string]func([]int) int{"shortest": slices.Min[[]int], "longest": slices.Max[[]int]}
	for group, names := range groups {
		questions := listChoiceLengths(t, names)
		for strategy, pick := range strategies {
			score := 0.0
			for _, q := range questions {
				score += q.chanceOfGuessing(pick(q.lengths))
			}
			t.Logf("%s: the %s choice is correct in %.1f of %d questions", group, strategy, score, len(questions))
			if score > maxGuessingScore*float64(len(questions)) {
				t.Errorf("%s: the %s choice is correct in more than %.0f%% of the questions", group, strategy, 100*maxGuessingScore)
			}
		}
	}
}

// choiceLengths holds the lengths of one question's choices, in characters as displayed.
type choiceLengths struct {
	lengths []int
	correct int // the length of the correct choice
}

// chanceOfGuessing returns the probability that a random choice of the given length is the correct one.
func (q choiceLengths) chanceOfGuessing(length int) float64 {
	if q.correct != length {
		return 0
	}
	tied := 0
	for _, n := range q.lengths {
		if n == length {
			tied++
		}
	}
	return 1 / float64(tied)
}

// listChoiceLengths measures the questions of the named scenarios whose choices differ in length.
func listChoiceLengths(t *testing.T, names []string) (questions []choiceLengths) {
	t.Helper()
	for _, name := range names {
		for _, asked := range listAskedQuestions(t, name) {
			q := measureChoices(asked.Choices)
			if len(q.lengths) > 0 && slices.Min(q.lengths) < slices.Max(q.lengths) {
				questions = append(questions, q)
			}
		}
	}
	return questions
}

func measureChoices(choices []lang.Choice) (q choiceLengths) {
	markup := strings.NewReplacer("`", "", "*", "")
	for _, c := range choices {
		length := utf8.RuneCountInString(markup.Replace(c.Text))
		q.lengths = append(q.lengths, length)
		if c.Correct {
			q.correct = length
		}
	}
	return q
}
