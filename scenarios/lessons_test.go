package scenarios_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
)

// A lesson has three to five questions, each at a different event. An expectation confirms each
// answer before the next question.
func TestLessonsConfirmTheirAnswers(t *testing.T) {
	kinds := map[string]int{}
	for _, name := range scenarios.Lessons() {
		t.Run(name, func(t *testing.T) {
			count := 0
			for _, run := range load(t, name).Runs() {
				for _, q := range playConfirmingAnswers(t, run) {
					count++
					switch {
					case q.Choices != nil:
						kinds["choices"]++
					case q.AsksForMessage():
						kinds["a message"]++
					default:
						kinds["a node"]++
					}
				}
			}
			if count < 3 || count > 5 {
				t.Errorf("the lesson has %d questions, want 3 to 5", count)
			}
		})
	}
	if len(kinds) != 3 {
		t.Errorf("the lessons use the question kinds %v, want choices, nodes and messages", kinds)
	}
}

// playConfirmingAnswers plays one run of a lesson, checks that it confirms each answer, and returns its questions.
func playConfirmingAnswers(t *testing.T, run *lang.Scenario) []lang.AskedQuestion {
	p, err := run.NewPlayer()
	if err != nil {
		t.Fatal(err)
	}
	var open *openQuestion
	for !p.Done() {
		step, _ := p.Next()
		if step.Question != nil {
			open.check(t, p)
			open = &openQuestion{line: step.Line, results: len(p.Results()), asked: len(p.AskedQuestions())}
		}
		if _, err := p.Step(); err != nil {
			t.Fatal(err)
		}
	}
	open.check(t, p)
	asked := p.AskedQuestions()
	for i, q := range asked {
		if q.Event == p.Run().Journal().Len() {
			t.Errorf("nothing happens after the question %q", q.Prompt)
		}
		if i > 0 && q.Event == asked[i-1].Event {
			t.Errorf("two questions are at event %d, but the browser can show only one", q.Event)
		}
	}
	return asked
}

// openQuestion is a question whose answer the run has not yet confirmed.
type openQuestion struct {
	line, results, asked int // the question's line, and the numbers of results and questions before it
}

// check verifies that the run has confirmed the answer by now.
func (q *openQuestion) check(t *testing.T, p *lang.Player) {
	t.Helper()
	if q == nil {
		return
	}
	asked, results := p.AskedQuestions()[q.asked], p.Results()[q.results:]
	if len(results) > 0 && results[0].Event == asked.Event {
		t.Errorf("line %d: an expectation directly after the question reveals its answer", q.line)
	}
	about := func(r lang.Result) bool {
		return asked.Node == raft.None || strings.Contains(r.Text, asked.Node.String())
	}
	if asked.Puzzle != nil { // The solver confirms the answer, but the reader also sees the cluster.
		for i, node := range p.Run().Journal().StateAt(asked.Event).Nodes[1:] {
			if !slices.EqualFunc(node.Log.Entries, asked.Puzzle.Logs[i], func(e raft.Entry, term raft.Term) bool { return e.Term == term }) {
				t.Errorf("line %d: the puzzle does not show the log of N-%d", q.line, i+1)
			}
		}
	} else if !slices.ContainsFunc(results, about) {
		t.Errorf("line %d: no expectation confirms the answer before the next question", q.line)
	}
	if asked.Message != 0 && p.Run().Journal().Last().FindPending(asked.Message) != nil {
		t.Errorf("line %d: the correct message is still pending at the next question", q.line)
	}
}

// listAskedQuestions plays every run of the named scenario and returns its questions.
func listAskedQuestions(t *testing.T, name string) (asked []lang.AskedQuestion) {
	t.Helper()
	for _, run := range load(t, name).Runs() {
		asked = append(asked, play(t, run).AskedQuestions()...)
	}
	return asked
}

// Every answer has its own feedback, and all texts are short enough for a phone screen.
func TestLessonsExplainEveryAnswer(t *testing.T) {
	for _, name := range append(scenarios.Lessons(), incidents()...) {
		for _, q := range listAskedQuestions(t, name) {
			feedback := []string{q.Explanation}
			for _, c := range q.Choices {
				feedback = append(feedback, c.Explanation)
				if len(c.Text) > 45 {
					t.Errorf("%s: the choice %q is longer than 45 bytes", name, c.Text)
				}
			}
			for _, why := range q.Incorrect {
				feedback = append(feedback, why)
			}
			feedback = append(feedback, q.IncorrectDefault)
			feedback = slices.DeleteFunc(feedback, func(s string) bool { return s == "" })
			if len(feedback) < 2 {
				t.Errorf("%s: %q has no feedback for incorrect answers", name, q.Prompt)
			}
			for i, why := range feedback {
				if len(why) > 135 || !strings.HasSuffix(why, ".") || slices.Contains(feedback[:i], why) {
					t.Errorf("%s: %q has feedback that is over 135 bytes, repeated or without a final period: %q", name, q.Prompt, why)
				}
			}
		}
	}
}

// maxStepWords is the number of words that fit beside the stage on a phone, counting a section's
// text and the prompt of its question.
const maxStepWords = 50

// Each section of a lesson is one screen of the player.
func TestLessonSectionsFitOnOneScreen(t *testing.T) {
	for _, name := range append(scenarios.Lessons(), incidents()...) {
		s := load(t, name)
		if n := len(strings.Fields(s.Description)); n > maxStepWords {
			t.Errorf("%s: the description has %d words, want at most %d", name, n, maxStepWords)
		}
		for _, section := range s.Sections {
			words, questions := len(strings.Fields(section.Text)), 0
			for _, step := range section.Steps {
				if step.Question != nil {
					words += len(strings.Fields(step.Question.Prompt))
					questions++
				}
			}
			if words > maxStepWords || questions > 1 {
				t.Errorf("%s, section %q: it has %d words and %d questions, want at most %d and 1", name, section.Title, words, questions, maxStepWords)
			}
		}
	}
}

func TestLessonsEndWithOneSentence(t *testing.T) {
	sentence := regexp.MustCompile(`^[A-Z][^.?!]*\.$`)
	for _, name := range append(scenarios.Lessons(), incidents()...) {
		if takeaway := load(t, name).Takeaway; !sentence.MatchString(takeaway) || len(strings.Fields(takeaway)) > 30 {
			t.Errorf("%s: the takeaway is %q, want one sentence of at most 30 words", name, takeaway)
		}
	}
}

// The first unit shows only the cluster, because a diagram would reveal the election in its set-up.
// The second unit explains the sequence diagram, and from then on any lesson can use both.
func TestLessonsTeachBothStages(t *testing.T) {
	introduced := false
	for _, name := range scenarios.Lessons() {
		inFirstUnit := slices.Contains(scenarios.Course[0].Items, scenarios.Item{Kind: "lesson", Name: name})
		sections := map[lang.Stage]int{}
		for _, section := range withoutSetup(load(t, name)) {
			sections[section.Stage]++
			if section.Stage == lang.StageDiagram && !introduced {
				introduced = true
				if !strings.Contains(section.Text, "sequence diagram") {
					t.Errorf("%s, section %q: the first sequence diagram has no introduction", name, section.Title)
				}
			}
		}
		if sections[""] > 0 || sections[lang.StageCluster] == 0 || inFirstUnit && sections[lang.StageDiagram] > 0 {
			t.Errorf("%s: the number of sections by stage is %v", name, sections)
		}
	}
	if !introduced {
		t.Error("no lesson shows the sequence diagram")
	}
}
