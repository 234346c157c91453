package puzzle

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

func correctChoice(q Quiz) int {
	return slices.IndexFunc(q.Choices, func(c Choice) bool { return c.Correct })
}

func TestQuizzesHaveTheKnownAnswers(t *testing.T) {
	for _, c := range []struct {
		text  string
		topic string
		entry Cell
		want  string
	}{
		{"figure-7", "election", Cell{}, "N-1, N-2, N-4, and N-5"},
		{"figure-7", "safety", Cell{}, "Entries 1–9"},
		{"figure-7", "occurrence", Cell{}, "Yes"},
		{"http://host/#/puzzle/1%2C2/2,2/-?answers=hidden", "occurrence", Cell{}, "No"},
		{"1,2 1,2 1,2 1 1,3", "safety", Cell{Node: 1, Index: 2}, "No"},
		{"figure-8e", "safety", Cell{Node: 1, Index: 2}, "Yes"},
		{"figure-8c", "commitment", Cell{Node: 1, Index: 2}, "No"},
		{"figure-8e", "commitment", Cell{Node: 1, Index: 2}, "Yes"},
		{"figure-8c", "discard", Cell{Node: 5, Index: 2}, "No"},
		{"figure-8e", "discard", Cell{Node: 5, Index: 2}, "Yes"},
		{"1 1 _", "election", Cell{}, "needs every log"},
		{"1", "election", Cell{}, "Only N-1"},
		{"1 - -", "safety", Cell{}, "No entries"},
		{"figure-7", "safety", Cell{Node: 3, Index: 5}, "no entry 5"},
		{"figure-7", "safety", Cell{Node: 8, Index: 1}, "no node 8"},
		{"figure-7", "election", Cell{Node: 1, Index: 1}, "only to a question about safety"},
		{"- -", "safety", Cell{}, "no entries"},
		{"figure-7", "repair", Cell{}, "unknown question"},
		{"figure-9", "election", Cell{}, "the presets are figure-6"},
	} {
		var q Quiz
		p, err := Resolve(c.text)
		if err == nil {
			q, err = Ask(p, c.topic, c.entry, nil)
		}
		if err != nil && (len(c.want) < 4 || !strings.Contains(err.Error(), c.want)) || err == nil && q.Choices[correctChoice(q)].Text != c.want {
			t.Errorf("%s, %s: got %+v and the error %v, want %q", c.text, c.topic, q, err, c.want)
		}
	}
}

func TestFeedbackOnPossibleLogsStatesTheVerdict(t *testing.T) {
	p, err := Resolve("1,1,3 1,1,2 1,1")
	if err != nil {
		t.Fatal(err)
	}
	q, err := Ask(p, "occurrence", Cell{}, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range q.Choices {
		if !strings.HasPrefix(c.Explanation, "These logs can occur. In one such history") {
			t.Errorf("the feedback on %q is %q", c.Text, c.Explanation)
		}
	}
}

// Every quiz fits the limits of lessons and classes, and the position of its answer is not predictable.
func TestQuizzesAreWellFormed(t *testing.T) {
	puzzles := slices.Concat(mustGenerate(t, 1, 3, 30), mustGenerate(t, 1, 5, 30), mustGenerate(t, 1, 9, 30))
	for _, preset := range Presets {
		puzzles = append(puzzles, preset.Puzzle)
	}
	for _, topic := range QuizTopics {
		positions := map[int]int{}
		for _, p := range puzzles {
			q, err := Ask(p, topic, Cell{}, nil)
			if err != nil && topic == "commitment" && CanOccur(p, nil).Verdict == No {
				continue
			} else if err != nil {
				t.Fatalf("%v, %s: %v", p, topic, err)
			}
			texts, correct := map[string]bool{}, 0
			for _, c := range q.Choices {
				texts[c.Text] = true
				if c.Correct {
					correct++
				}
				if c.Explanation == "" || len(c.Explanation) > 600 {
					t.Errorf("%v, %s: the explanation of %q has %d bytes", p, topic, c.Text, len(c.Explanation))
				}
			}
			if n := len(q.Choices); correct != 1 || len(texts) != n || n < 2 || n > maxQuizChoices {
				t.Errorf("%v, %s: the choices are %+v", p, topic, q.Choices)
			}
			positions[correctChoice(q)]++
		}
		for position, count := range positions {
			if count > len(puzzles)*2/3 {
				t.Errorf("%s: choice %d is correct in %d of %d quizzes", topic, position+1, count, len(puzzles))
			}
		}
	}
}

// A student who picks too many safe entries may try again, so the feedback must not say where the safe entries end.
func TestWrongSafePrefixNamesOneEntry(t *testing.T) {
	for _, p := range mustGenerate(t, 1, 5, 30) {
		q, err := Ask(p, "safety", Cell{}, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range q.Choices[correctChoice(q)+1:] {
			last := regexp.MustCompile(`\d+$`).FindString(c.Text)
			if !strings.Contains(c.Explanation, "entry "+last+" is not safe") || strings.Count(c.Explanation, "entr") != 1 {
				t.Errorf("%v: the feedback on %q is %q", p, c.Text, c.Explanation)
			}
		}
	}
}
