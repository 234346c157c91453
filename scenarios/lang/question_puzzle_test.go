package lang_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplay/scenarios/lang"
)

func TestSolverAnswersPuzzleQuestions(t *testing.T) {
	s := withSteps(t, `question: {puzzle: "1,2 1,2 1,2 1 1,3 crashed=5", ask: safety, entry: {node: N-1, index: 2}}`, "timeout: N-1",
		"question: {prompt: Possible?, puzzle: figure-7, ask: occurrence}")
	p := play(t, s)
	if len(p.Failures())+len(p.Warnings()) > 0 {
		t.Errorf("got the failures %v and the warnings %v", p.Failures(), p.Warnings())
	}
	var got []string
	for _, q := range p.AskedQuestions() {
		got = append(got, q.Prompt+" "+q.Choices[slices.IndexFunc(q.Choices, func(c lang.Choice) bool { return c.Correct })].Text)
	}
	if want := []string{"Is entry 2 in N-1's log safe from being overwritten? No", "Possible? Yes"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if q := s.WithoutAnswers(0).Sections[0].Steps[0].Question; q.Puzzle == nil || q.Choices != nil {
		t.Errorf("a student gets %+v, want the logs but no choices", q)
	}
}

func TestExportedPuzzleQuestionShowsItsLogs(t *testing.T) {
	s := load(t, "log-repair").RunOfSection(2)
	got := fmt.Sprint(s.ExportDocument(play(t, s).Run()).Sections)
	if !containsAll(got, "N-1 `[1 2 3 3]`", "N-2 `[1 2 2 2 2]`", "Crashed: N-3.") {
		t.Errorf("the exported question is %s", got)
	}
}

func TestExportedQuestionListsItsChoices(t *testing.T) {
	s := load(t, "first-election")
	exported := fmt.Sprint(s.ExportDocument(play(t, s).Run()).Sections)
	steps, _ := s.Steps()
	first := steps[slices.IndexFunc(steps, func(step lang.Step) bool { return step.Question != nil && step.Question.Choices != nil })].Question
	if want := "(A) " + first.Choices[0].Text + " (B) " + first.Choices[1].Text; !strings.Contains(exported, want) {
		t.Errorf("the export lacks the choices %q", want)
	}
}

func TestInvalidPuzzleQuestionsAreRejected(t *testing.T) {
	for steps, want := range map[string]string{
		`{puzzle: "1,x", ask: safety}`:                                                              "3:24: entry 2 of N-1's log",
		"{puzzle: figure-7}":                                                                        `no "ask"`,
		"{puzzle: figure-7, ask: repair}":                                                           "one of election, safety, occurrence",
		"{puzzle: figure-7, ask: election, node: N-1}":                                              `remove "node"`,
		"{prompt: Who?, ask: election}":                                                             `add "puzzle"`,
		"{puzzle: figure-7, ask: safety, entry: {index: 1}}":                                        "needs a node and an index",
		"{puzzle: 1 1, ask: safety, entry: {node: N-2, index: 2}}":                                  "no entry 2",
		strings.Repeat("{puzzle: 1, ask: safety}\n  - question: ", 20) + "{puzzle: 1, ask: safety}": "more than 20 questions",
	} {
		_, err := lang.Parse("lesson.yaml", []byte("title: T\nsteps:\n  - question: "+steps+"\n"))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.60s: got the error %v, want %q", steps, err, want)
		}
	}
}
