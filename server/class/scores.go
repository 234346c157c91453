package class

import (
	"slices"
	"time"
)

// scoreStatus tells whether a score counts, and why.
type scoreStatus string

const (
	statusGraded     scoreStatus = ""           // The computed points count.
	statusMissing    scoreStatus = "missing"    // Nothing was submitted and the work is due, so it counts as 0.
	statusPending    scoreStatus = "pending"    // The work is neither finished nor due, so it does not count yet.
	statusExcused    scoreStatus = "excused"    // The teacher has taken the column out of the student's total.
	statusOverridden scoreStatus = "overridden" // The teacher's points count.
)

// score is a student's result in one column. web/openapi.yaml describes the fields.
type score struct {
	Points    float64     `json:"points"`
	Status    scoreStatus `json:"status,omitempty"`
	Computed  *float64    `json:"computed,omitempty"`
	Extension time.Time   `json:"extension,omitzero"`
	Finished  bool        `json:"finished,omitempty"`
	Late      bool        `json:"late,omitempty"`
	// OnTimePoints holds the points as of the student's deadline; nil unless Late is true.
	OnTimePoints *int `json:"onTimePoints,omitempty"`

	Answers    []answerDetail `json:"answers,omitempty"`
	Submission *Submission    `json:"submission,omitempty"`
	Lesson     *lessonDetail  `json:"lesson,omitempty"`
}

// counts reports whether the score is part of the student's total. s can be nil.
func (s *score) counts() bool {
	return s != nil && s.Status != statusPending && s.Status != statusExcused
}

type answerDetail struct {
	Prompt        string `json:"prompt"`
	Answer        string `json:"answer,omitempty"`
	Points        int    `json:"points"`
	CorrectAnswer string `json:"correctAnswer,omitempty"`
}

// noAnswer marks a question that a student has not answered.
const noAnswer = -1

// scoreColumn returns the score of p, whose answers are indexed by question number. isBlank is true if
// the work is not due, and there is neither work nor an adjustment to show.
func (g *Gradebook) scoreColumn(c *column, p *Student, answers []int) (result score, isBlank bool) {
	adjustment := p.adjustments[c.ID]
	var hasWork, isDue bool
	if c.Kind == columnLecture {
		result, hasWork = g.scoreLecture(c, answers)
		isDue = c.MaxPoints > 0 // A lecture is due as soon as it has a graded question.
	} else {
		deadline := adjustment.extend(c.Deadline)
		result, hasWork = g.scoreAssignment(c, p, deadline)
		if !deadline.Equal(c.Deadline) {
			result.Extension = deadline
		}
		endedWithoutDeadline := deadline.IsZero() && c.Unassigned
		isDue = isLate(g.now, deadline) || endedWithoutDeadline
	}

	// The teacher's adjustment takes precedence, but the computed points remain visible.
	computed := result.Points
	switch {
	case adjustment.Excused:
		result.Status = statusExcused
		result.Points = 0
		result.Computed = new(computed)
	case adjustment.Points != nil:
		result.Status = statusOverridden
		result.Points = *adjustment.Points
		result.Computed = new(computed)
	case !isDue && !result.Finished:
		result.Status = statusPending
		return result, !hasWork && result.Extension.IsZero()
	case !hasWork:
		result.Status = statusMissing
	}
	return result, false
}

// isLate reports whether time t is after deadline, which is zero if there is none.
func isLate(t, deadline time.Time) bool { return !deadline.IsZero() && t.After(deadline) }

// showsDetails reports whether the gradebook explains each score, as it does if it lists only one student.
func (g *Gradebook) showsDetails() bool { return g.studentID != 0 }

// scoreLecture adds up the points for a student's answers. hasWork is false if there are none.
func (g *Gradebook) scoreLecture(c *column, answers []int) (result score, hasWork bool) {
	for _, q := range c.graded {
		if value := answers[q.Number]; value != noAnswer {
			hasWork = true
			result.Points += float64(c.scoreAnswer(q, value))
		}
		if g.showsDetails() {
			result.Answers = append(result.Answers, g.explainAnswer(c, q, answers[q.Number]))
		}
	}
	return result, hasWork
}

// scoreAnswer returns the points for giving the answer value to one of the lecture's graded questions.
func (c *column) scoreAnswer(q *NumberedQuestion, value int) int {
	if correct, _ := q.correctAnswer(); c.Participation || value == correct {
		return 1
	}
	return 0
}

// explainAnswer describes a student's answer to q, which may be noAnswer. Only the teacher gets the correct one.
func (g *Gradebook) explainAnswer(c *column, q *NumberedQuestion, value int) answerDetail {
	detail := answerDetail{Prompt: q.Prompt}
	if value == noAnswer {
		return detail
	}
	detail.Answer = q.describeAnswer(value)
	detail.Points = c.scoreAnswer(q, value)
	if correct, hasCorrect := q.correctAnswer(); hasCorrect && g.forTeacher {
		detail.CorrectAnswer = q.describeAnswer(correct)
	}
	return detail
}

// scoreAssignment adds up the points for the lesson and for the challenge, given the student's own
// deadline. hasWork is false if the student has started neither.
func (g *Gradebook) scoreAssignment(c *column, p *Student, deadline time.Time) (result score, hasWork bool) {
	a := g.state.assignment(c.Name)
	lesson, hasLesson := scoreLesson(p, a, deadline)
	challenge, hasChallenge := scoreChallenge(p, a, deadline)

	isLessonDone := a.Exercises == 0 || lesson.Points > 0
	isChallengeDone := !a.Challenge || (hasChallenge && challenge.Submission.Solved)
	hasWork = hasLesson || hasChallenge
	isFinished := hasWork && isLessonDone && isChallengeDone

	result = score{Points: lesson.Points + challenge.Points, Late: lesson.Late || challenge.Late, Finished: isFinished}
	if result.Late {
		result.OnTimePoints = new(lesson.countOnTimePoints() + challenge.countOnTimePoints())
	}
	if g.showsDetails() {
		result.Lesson = lesson.Lesson
		result.Submission = challenge.Submission
	}
	return result, hasWork
}

// countOnTimePoints returns the computed points without those for late work.
func (s *score) countOnTimePoints() int {
	if s.Late {
		return *s.OnTimePoints
	}
	return int(s.Points)
}

// scoreChallenge gives a point for each star of the student's best submission. The score is late if
// it was first reached after deadline. ok is false if there is no submission.
func scoreChallenge(p *Student, a *Assignment, deadline time.Time) (result score, ok bool) {
	best := p.submission(a.Name)
	if best == nil {
		return score{}, false
	}

	// best.reached[n] is the time at which the student first had n stars.
	isAfterDeadline := func(t time.Time) bool { return isLate(t, deadline) }
	result = score{Points: float64(best.Stars), Late: isAfterDeadline(best.reached[best.Stars]), Submission: best}
	if result.Late {
		firstLateStar := slices.IndexFunc(best.reached[:], isAfterDeadline)
		result.OnTimePoints = new(max(0, firstLateStar-1))
	}
	return result, true
}
