package lang_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplay/scenarios"
	"raftplay/scenarios/lang"
)

// shownChoices returns the texts of a question's choices in the order shown. The first of texts is correct.
func shownChoices(t *testing.T, prompt string, texts ...string) (shown []string) {
	t.Helper()
	choices := fmt.Sprintf("{correct: %q, explanation: E}", texts[0])
	for _, text := range texts[1:] {
		choices += fmt.Sprintf(", {incorrect: %q, explanation: E}", text)
	}
	s := mustParse(t, fmt.Sprintf("title: T\nsteps: [question: {prompt: %s, choices: [%s]}]\n", prompt, choices))
	for _, c := range s.Sections[0].Steps[0].Question.Choices {
		if shown = append(shown, c.Text); c.Correct != (c.Text == texts[0]) {
			t.Errorf("the choice %q is marked as correct: %v", c.Text, c.Correct)
		}
	}
	return shown
}

func TestChoicesAreShuffledUnlessTheyHaveANaturalOrder(t *testing.T) {
	for choices, wantOrders := range map[string]int{
		"It votes|It waits|It crashes":    6,
		"Yes, it votes|No, it waits":      2,
		"Neither|The leader|The follower": 2,
		"Term 1|Term 2|Term 10":           1,
		"None|One|Two|All of them":        1,
		"N-1|N-2|N-3":                     1,
		"Yes|No":                          1,
	} {
		texts, orders := strings.Split(choices, "|"), map[string]bool{}
		for n := range 40 {
			shown := shownChoices(t, fmt.Sprint("Question ", n), texts...)
			orders[strings.Join(shown, "|")] = true
			if texts[0] == "Neither" && shown[2] != "Neither" {
				t.Errorf("the choices are %q, want Neither last", shown)
			}
		}
		if len(orders) != wantOrders || wantOrders == 1 && !orders[choices] {
			t.Errorf("%s appears in the orders %v, want %d orders", choices, orders, wantOrders)
		}
	}
}

// A class stores an answer as an index, so a new version must not reorder the choices.
func TestChoiceOrderIsStable(t *testing.T) {
	want := []string{"It waits", "It votes", "It crashes"}
	for _, texts := range [][]string{{"It votes", "It waits", "It crashes"}, {"It crashes", "It votes", "It waits"}} {
		if got := shownChoices(t, "What happens?", texts...); !slices.Equal(got, want) {
			t.Errorf("%q are shown as %q, want %q", texts, got, want)
		}
	}
}

// Always picking the same letter earns about as much as guessing.
func TestCorrectChoicesOfBuiltInQuestionsAreSpread(t *testing.T) {
	t.Run("all scenarios", func(t *testing.T) { checkSpread(t, scenarios.List()) })
	t.Run("final test", func(t *testing.T) { checkSpread(t, []string{"final-test"}) })
}

// checkSpread checks that each of the first three choices is correct about as often as a guess in the named scenarios.
func checkSpread(t *testing.T, names []string) {
	var actual, expected [3]float64
	for _, name := range names {
		s, err := lang.Load(name)
		if err != nil {
			t.Fatal(err)
		}
		var steps []lang.Step
		for _, section := range s.Sections {
			steps = append(steps, section.Steps...)
		}
		for _, step := range steps {
			if step.Question == nil {
				continue
			}
			choices := step.Question.Choices
			for position, c := range choices[:min(len(choices), len(actual))] {
				expected[position] += 1 / float64(len(choices))
				if c.Correct {
					actual[position]++
				}
			}
		}
	}
	for position := range actual {
		if ratio := actual[position] / expected[position]; !(ratio >= 0.6 && ratio <= 1.4) {
			t.Errorf("choice %c is correct in %.0f questions, but a guess would make that %.1f: reword some prompts",
				'A'+position, actual[position], expected[position])
		}
	}
	t.Logf("correct: %.0f, expected: %.1f", actual, expected)
}
