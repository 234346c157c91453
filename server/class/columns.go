package class

import (
	"fmt"
	"slices"
	"time"

	"raftplay/server/api"
)

// maxStars is the number of points that a challenge is worth.
const maxStars = 3

// Kinds of gradebook column.
const (
	columnLecture    = "lecture"
	columnAssignment = "assignment"
)

// column is a lecture or an assignment in the gradebook. web/openapi.yaml describes the fields.
type column struct {
	ID        string `json:"id"`
	Kind      string `json:"kind"`
	Title     string `json:"title"`
	MaxPoints int    `json:"maxPoints"`
	Excluded  bool   `json:"excluded,omitempty"`

	Name       string    `json:"name,omitempty"`
	Deadline   time.Time `json:"deadline,omitzero"`
	Unassigned bool      `json:"unassigned,omitempty"`
	Lesson     bool      `json:"lesson,omitempty"`
	Challenge  bool      `json:"challenge,omitempty"`

	Lecture       int               `json:"lecture,omitempty"`
	Date          time.Time         `json:"date,omitzero"`
	Participation bool              `json:"participation,omitempty"`
	Questions     []lectureQuestion `json:"questions,omitempty"`

	graded []*NumberedQuestion // the lecture's questions that are worth a point
}

// counts reports whether the column is part of the totals, the CSV file and the students' own scores.
func (c *column) counts() bool { return !c.Excluded && c.MaxPoints > 0 }

// lectureQuestion describes a question of a lecture to the teacher.
type lectureQuestion struct {
	ID       string         `json:"id"`
	Number   int            `json:"number"`
	Prompt   string         `json:"prompt"`
	Open     bool           `json:"open,omitempty"`
	Excluded bool           `json:"excluded,omitempty"`
	Options  []answerOption `json:"options,omitempty"`
}

// columns returns the lectures, followed by the assignments.
func (s *State) columns() []column {
	all := append(s.lectureColumns(), s.assignmentColumns()...)
	for i := range all {
		all[i].Excluded = slices.Contains(s.Excluded, all[i].ID)
	}
	return all
}

// lectureColumns returns a column for each lecture. It leaves out a question that ended without any
// answer, so that skipping or rehearsing it costs no points. An open question is listed, but it is not
// graded yet, because a score would give away its answer.
func (s *State) lectureColumns() []column {
	columns := []column{}
	isAnswered := s.findAnsweredQuestions()
	for _, q := range s.Questions {
		active := s.ActiveQuestion
		isOpen := active != nil && active.Number == q.Number && !active.Closed
		if !isAnswered[q.Number] && !isOpen {
			continue
		}

		// The questions of a lecture are consecutive, so only the last column can be q's.
		if len(columns) == 0 || columns[len(columns)-1].Lecture != q.lecture {
			columns = append(columns, column{
				ID:            fmt.Sprint("lecture:", q.lecture),
				Kind:          columnLecture,
				Title:         fmt.Sprint("Lecture ", q.lecture),
				Lecture:       q.lecture,
				Date:          q.askedAt,
				Participation: s.lectures[q.lecture-1].participation,
			})
		}
		s.addLectureQuestion(&columns[len(columns)-1], q, isOpen)
	}
	return columns
}

// addLectureQuestion lists q in its lecture's column c, and adds a point to c if q is graded. isOpen is true if
// q still accepts answers.
func (s *State) addLectureQuestion(c *column, q *NumberedQuestion, isOpen bool) {
	id := fmt.Sprint("question:", q.Number)
	isExcluded := slices.Contains(s.Excluded, id)
	c.Questions = append(c.Questions, lectureQuestion{
		ID:       id,
		Number:   q.Number,
		Prompt:   q.Prompt,
		Open:     isOpen,
		Excluded: isExcluded,
	})

	_, hasCorrectAnswer := q.correctAnswer()
	canEarnPoint := hasCorrectAnswer || c.Participation
	if canEarnPoint && !isOpen && !isExcluded {
		c.graded = append(c.graded, q)
		c.MaxPoints++
	}
}

func assignmentColumnID(name string) string { return "assignment:" + name }

// assignmentColumns returns a column for each assignment. One that is no longer assigned keeps its
// column if any student has a score in it.
func (s *State) assignmentColumns() []column {
	var columns []column
	for _, a := range s.Assignments {
		c := column{
			ID:         assignmentColumnID(a.Name),
			Kind:       columnAssignment,
			Title:      a.Title,
			Name:       a.Name,
			Deadline:   a.Deadline,
			Unassigned: a.Unassigned,
		}

		hasProgress := func(p *Student) bool { return p.lessons[a.Name] != nil }
		hasSubmission := func(p *Student) bool { return p.submission(a.Name) != nil }
		hasScore := func(p *Student) bool {
			return hasProgress(p) || hasSubmission(p) || p.adjustments[c.ID].Points != nil
		}
		if a.Unassigned && !s.anyStudent(hasScore) {
			continue
		}

		// Points that were earned outlive an edit that removes the exercises or the challenge.
		c.Lesson = a.Exercises > 0 || s.anyStudent(hasProgress)
		c.Challenge = a.Challenge || s.anyStudent(hasSubmission)
		if c.Lesson {
			c.MaxPoints += lessonPoints
		}
		if c.Challenge {
			c.MaxPoints += maxStars
		}
		columns = append(columns, c)
	}
	return columns
}

// anyStudent reports whether match returns true for any student.
func (s *State) anyStudent(match func(*Student) bool) bool {
	for i := range s.Students {
		if match(&s.Students[i]) {
			return true
		}
	}
	return false
}

// CountColumn is the teacher's request to include a column or a lecture's question in the totals, or to exclude it.
type CountColumn struct {
	teacherOnly
	Column  string `json:"column"`
	Counted bool   `json:"counted"`
}

func (r CountColumn) buildEntry(s *State, _ int) (Entry, error) {
	isQuestion := func(q lectureQuestion) bool { return q.ID == r.Column }
	hasID := func(c column) bool { return c.ID == r.Column || slices.ContainsFunc(c.Questions, isQuestion) }
	if !slices.ContainsFunc(s.columns(), hasID) {
		return Entry{}, api.Errorf(api.NotFound, "the gradebook has no column or question %.100q", r.Column)
	}

	isCounted := !slices.Contains(s.Excluded, r.Column)
	return buildToggleEntry(isCounted, Entry{Do: entryCount, Name: r.Column, On: r.Counted})
}
