package lang_test

import (
	"slices"
	"strings"
	"testing"

	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/edit"
)

// questionStep returns a question step with a fixed prompt and the given additional keys.
func questionStep(keys string) string {
	return `question: {prompt: "Who leads, and why?", ` + keys + "}"
}

// Each error in a question is reported with its position and a fix.
func TestInvalidQuestionsAreRejected(t *testing.T) {
	const yes, no = "{correct: Yes, explanation: It is so.}", "{incorrect: No, explanation: It is not so.}"
	for _, c := range []struct{ name, step, at, problem, hint string }{
		{"no prompt", "question: {choices: [" + yes + ", " + no + "]}", "3:16", `no "prompt"`, "add the text of the question"},
		{"empty prompt", `question: {prompt: " ", node: N-1, explanation: So., incorrect: No.}`, "3:24", "the text is empty", ""},
		{"no answer", "question: {prompt: Who?}", "3:16", "exactly one of", `"choices", "node" and "message"`},
		{"two kinds of answers", questionStep("node: N-1, choices: [" + yes + ", " + no + "]"), "3:16", "exactly one of", ""},
		{"no correct choice", questionStep("choices: [" + no + ", " + no + "]"), "3:56", "no choice is correct", `mark one as "correct"`},
		{"two correct choices", questionStep("choices: [" + yes + ", " + yes + "]"), "3:98", "a second choice is correct", "mark all but one"},
		{"both correct and incorrect", questionStep("choices: [" + yes + ", {correct: a, incorrect: b, explanation: c}]"),
			"3:98", "exactly one of \"correct\" and \"incorrect\"", ""},
		{"neither correct nor incorrect", questionStep("choices: [" + yes + ", {explanation: c}]"), "3:98", "exactly one of \"correct\" and \"incorrect\"", ""},
		{"a choice without an explanation", questionStep("choices: [" + yes + ", {incorrect: No}]"), "3:98", `no "explanation"`, "why it is correct or incorrect"},
		{"one choice", questionStep("choices: [" + yes + "]"), "3:56", "1 choices", "2 to 5"},
		{"six choices", questionStep("choices: [" + yes + strings.Repeat(", "+no, 5) + "]"), "3:56", "6 choices", "2 to 5"},
		{"one explanation for all choices", questionStep("choices: [" + yes + ", " + no + "], explanation: So."),
			"3:143", `"explanation" applies only to a node`, "give each choice"},
		{"an unknown node", questionStep("node: N-4, explanation: So., incorrect: No."), "3:53", `"N-4"`, "N-1 to N-3"},
		{"a node without an explanation", questionStep("node: N-1, incorrect: No."), "3:16", "why the answer is correct", `no "explanation"`},
		{"a node without feedback", questionStep("node: N-1, explanation: So."), "3:16", "no feedback for incorrect answers", `add "incorrect"`},
		{"feedback for the correct node", questionStep("node: N-1, explanation: So., incorrect: {N-1: No., others: No.}"), "3:76", "N-1 is the correct answer", ""},
		{"a node missing from the feedback", questionStep("node: N-1, explanation: So., incorrect: {N-2: No.}"), "3:76", "no feedback for N-3", `"others"`},
		{"a message without default feedback", questionStep("message: {from: N-1}, explanation: So., incorrect: {N-1: No., N-2: No., N-3: No.}"),
			"3:87", "addressed to any node", `"others"`},
		{"no message", questionStep("message: {}, explanation: So., incorrect: No."), "3:56", "message needs a message", "from, to"},
		{"a question under rejected", "expect: {rejected: {question: {prompt: Who?, node: N-1, explanation: So., incorrect: No.}}}", "3:25", "needs an action", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := lang.Parse("lesson.yaml", []byte("title: T\nsteps:\n  - "+c.step+"\n"))
			if err == nil {
				t.Fatal("Parse succeeded, want an error")
			}
			if !strings.HasPrefix(err.Error(), "lesson.yaml:"+c.at+": ") || !containsAll(err.Error(), c.problem, c.hint) || strings.Contains(err.Error(), "\n") {
				t.Errorf("want lesson.yaml:%s: … %s … %s\ngot  %s", c.at, c.problem, c.hint, err)
			}
		})
	}
}

// A question is recorded at its position in the run and does not change the journal. Its step text
// does not reveal the answer.
func TestQuestionsAreRecordedWithoutChangingTheRun(t *testing.T) {
	s := withSteps(t, "timeout: N-1", questionStep("choices: [{correct: N-1, explanation: So.}, {incorrect: Nobody, explanation: No.}]"), "handle: N-2",
		questionStep("message: {from: N-2}, explanation: So., incorrect: No."), "expect: {term: {N-1: 1}, elected: none}")
	if got := s.Sections[0].Steps[1].Text; got != "question: Who leads, and why?" {
		t.Errorf("the step text is %q", got)
	}
	p := play(t, s)
	without := play(t, withSteps(t, "timeout: N-1", "handle: N-2"))
	if got, want := journalBytes(p.Run()), journalBytes(without.Run()); !slices.Equal(got, want) {
		t.Errorf("the journal is\n%s\nand without questions\n%s", got, want)
	}
	if f := p.Failures(); f != nil {
		t.Error(f)
	}
	asked := p.AskedQuestions()
	if len(asked) != 2 || asked[0].Event != 6 || asked[0].Message != 0 || asked[1].Event != 8 || asked[1].Message != 3 {
		t.Errorf("got %+v", asked)
	}
}

// A question whose answer is missing or ambiguous fails with its position, and the run continues.
func TestQuestionNeedsUniqueAnswer(t *testing.T) {
	for _, c := range []struct{ keys, problem string }{
		{"message: {from: N-3}", "no pending message matches (pending: m1 RequestVote N-1 to N-2"},
		{"message: m9", "m9 is not pending (pending:"},
		{"message: {from: N-1}", "several pending messages match: narrow"},
		{"message: {from: N-1, nth: 2}", ""},
		{"message: {from: N-1, to: N-3}", ""},
	} {
		p := play(t, withSteps(t, "timeout: N-1", questionStep(c.keys+", explanation: So., incorrect: No."), "drain"))
		got := strings.Join(p.Failures(), "\n")
		if c.problem == "" && got != "" || c.problem != "" && !containsAll(got, "lesson.yaml:4:5: the question cannot be asked after event 6: ", c.problem) {
			t.Errorf("%s: got %q", c.keys, got)
		}
		if asked := len(p.AskedQuestions()); (asked == 1) != (c.problem == "") {
			t.Errorf("%s: %d questions are asked", c.keys, asked)
		}
	}
}

// Edits leave questions and challenges unchanged, and an encoded run contains neither.
func TestEditsPreserveQuestionsAndChallenges(t *testing.T) {
	for _, name := range []string{"first-election", "two-leaders"} {
		src, err := scenarios.Source(name)
		if err != nil {
			t.Fatal(err)
		}
		changed, err := edit.Apply(src, edit.Edit{Do: edit.SetSectionTitle, Text: "Another title"})
		if err != nil {
			t.Fatal(err)
		}
		title := load(t, name).Sections[0].Title
		if want := strings.Replace(string(src), "title: "+title, "title: Another title", 1); string(changed) != want {
			t.Errorf("%s: the edit changed more than the title:\n%s", name, changed)
		}
		s := load(t, name)
		recorded, err := lang.Encode(s, play(t, s).Run().Actions())
		if err != nil || strings.Contains(string(recorded), "question") || strings.Contains(string(recorded), "challenge:") {
			t.Errorf("%s: %v\n%s", name, err, recorded)
		}
	}
}
