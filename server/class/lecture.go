package class

import (
	"maps"
	"slices"
	"time"

	"raftplay/raft"
	"raftplay/server/api"
)

// lecturePause is the time without a question after which the next question starts a new lecture.
const lecturePause = 3 * time.Hour

// lectureFor returns the number of the lecture for a question that is asked at time now. A lecture
// in which nobody answered is continued, so that a rehearsal leaves no gap in the numbers.
func (s *State) lectureFor(now time.Time) int {
	if len(s.Questions) == 0 {
		return 1
	}
	last := s.Questions[len(s.Questions)-1]
	if now.Sub(last.askedAt) < lecturePause {
		return last.lecture
	}
	isAnswered := s.findAnsweredQuestions()
	isAnsweredInLastLecture := func(q *NumberedQuestion) bool {
		return q.lecture == last.lecture && isAnswered[q.Number]
	}
	if slices.ContainsFunc(s.Questions, isAnsweredInLastLecture) {
		return last.lecture + 1
	}
	return last.lecture
}

// addToLecture adds q, which e asks, to its lecture. A new lecture follows the teacher's latest choice of what counts.
func (s *State) addToLecture(q *NumberedQuestion, e *Entry) {
	if e.Lecture > len(s.lectures) || len(s.lectures) == 0 {
		s.lectures = append(slices.Clip(s.lectures), s.latestLectureRule)
	}
	q.lecture = len(s.lectures)
	q.askedAt = e.Time
}

// lectureRule determines which answers earn a point in a lecture.
type lectureRule struct {
	participation bool // whether every answer earns a point, instead of only a correct one
}

// findAnsweredQuestions reports, by question number, whether any student has answered the question.
func (s *State) findAnsweredQuestions() []bool {
	isAnswered := make([]bool, len(s.Questions)+1)
	s.forEachAnswer(func(question, _ int) { isAnswered[question] = true })
	return isAnswered
}

// countAnswers returns, by question number, how many students gave each answer.
func (s *State) countAnswers() []map[int]int {
	counts := make([]map[int]int, len(s.Questions)+1)
	for i := range counts {
		counts[i] = map[int]int{}
	}
	s.forEachAnswer(func(question, value int) { counts[question][value]++ })
	return counts
}

// forEachAnswer calls visit for every student's answer to every question, including the current one.
func (s *State) forEachAnswer(visit func(question, value int)) {
	for i := range s.Students {
		for _, given := range s.Students[i].answers {
			visit(given.question.Number, given.value)
		}
	}
	if q := s.ActiveQuestion; q != nil {
		for _, value := range q.Answers {
			visit(q.Number, value)
		}
	}
}

// SetLectureRule is the teacher's request to grade a lecture by participation or by correctness.
type SetLectureRule struct {
	teacherOnly
	Lecture       int  `json:"lecture"`
	Participation bool `json:"participation"`
}

func (r SetLectureRule) buildEntry(s *State, _ int) (Entry, error) {
	if r.Lecture < 1 || r.Lecture > len(s.lectures) {
		return Entry{}, api.Errorf(api.NotFound, "the class has no lecture %d", r.Lecture)
	}
	return Entry{Do: entryLectureRule, Lecture: r.Lecture, On: r.Participation}, nil
}

// applyLectureRule sets the rule of a lecture and of future ones. It copies the list, which earlier states share.
func (s *State) applyLectureRule(e *Entry) {
	if e.Lecture < 1 || e.Lecture > len(s.lectures) {
		return
	}
	s.latestLectureRule = lectureRule{participation: e.On}
	s.lectures = slices.Clone(s.lectures)
	s.lectures[e.Lecture-1] = s.latestLectureRule
}

// SetCorrectAnswer is the teacher's request to change the correct answer to a question that was
// asked in class, which regrades the question.
type SetCorrectAnswer struct {
	teacherOnly
	Question int  `json:"question"`
	Answer   *int `json:"answer"` // as in [Answer]; nil turns the question into a poll
}

// buildEntry returns the entry that sets the question's correct answer, or that removes it if r.Answer is nil.
func (r SetCorrectAnswer) buildEntry(s *State, _ int) (Entry, error) {
	if r.Question < 1 || r.Question > len(s.Questions) {
		return Entry{}, api.Errorf(api.NotFound, "the class has no question %d", r.Question)
	}
	e := Entry{Do: entryCorrectAnswer, Number: r.Question}
	if r.Answer == nil {
		return e, nil
	}

	e.On = true // The question has a correct answer.
	e.Answer = *r.Answer
	return e, s.Questions[r.Question-1].validateAnswer(r.Answer)
}

// applyCorrectAnswer replaces a question with a version that has the correct answer of e.
func (s *State) applyCorrectAnswer(e *Entry) {
	if e.Number < 1 || e.Number > len(s.Questions) {
		return
	}

	// Change copies, because earlier states share both the question and the list.
	hasAnswer := e.On
	q := *s.Questions[e.Number-1]
	q.Question = q.asAsked.withCorrectAnswer(e.Answer, hasAnswer)
	s.Questions = slices.Clone(s.Questions)
	s.Questions[e.Number-1] = &q

	if s.ActiveQuestion != nil && s.ActiveQuestion.Number == e.Number {
		s.ActiveQuestion.NumberedQuestion = &q
	}
}

// withCorrectAnswer returns a version of q whose correct answer is answer, or a poll if hasAnswer is
// false. If that changes the answer, the explanations are dropped, because they argue for the old one.
func (q *Question) withCorrectAnswer(answer int, hasAnswer bool) *Question {
	if old, hadAnswer := q.correctAnswer(); old == answer && hadAnswer == hasAnswer {
		return q
	}
	changed := &Question{Prompt: q.Prompt, Puzzle: q.Puzzle, AnswerKind: q.answerKind(), At: q.At, Lesson: q.Lesson}
	for i, c := range q.Choices {
		changed.Choices = append(changed.Choices, api.Choice{Text: c.Text, Correct: hasAnswer && i == answer})
	}
	switch changed.AnswerKind {
	case answerNode:
		changed.Node = answer
	case answerMessage:
		changed.Message = answer
	}
	return changed
}

// answerOption is an answer that the teacher can mark as correct.
type answerOption struct {
	Answer   int    `json:"answer"`
	Text     string `json:"text"`
	Students int    `json:"students"` // number of students who gave this answer
	Correct  bool   `json:"correct,omitempty"`
}

// listOptions returns the possible answers to q, of which counts gives the popularity. The class does
// not know a run's messages, so it lists only those that a student or the teacher has picked.
func (q *NumberedQuestion) listOptions(counts map[int]int) []answerOption {
	var answers []int
	switch q.answerKind() {
	case answerChoice:
		for i := range q.Choices {
			answers = append(answers, i)
		}
	case answerNode:
		for node := 1; node <= raft.MaxNodes; node++ {
			answers = append(answers, node)
		}
	case answerMessage:
		answers = append(slices.Collect(maps.Keys(counts)), q.Message, q.asAsked.Message)
		answers = slices.DeleteFunc(answers, func(id int) bool { return id == 0 }) // A poll has no correct message.
		slices.Sort(answers)
		answers = slices.Compact(answers)
	}

	correct, hasCorrect := q.correctAnswer()
	options := make([]answerOption, len(answers))
	for i, answer := range answers {
		options[i] = answerOption{
			Answer:   answer,
			Text:     q.describeAnswer(answer),
			Students: counts[answer],
			Correct:  hasCorrect && answer == correct,
		}
	}
	return options
}
