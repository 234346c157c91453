package class

import (
	"fmt"
	"io"
	"iter"
	"slices"
	"time"

	"raftplay/server/api"
)

// Gradebook is the part of a class's scores that one member may see. It computes each row while
// writing it, so that a large class needs little memory.
type Gradebook struct {
	state      *State
	forTeacher bool
	studentID  int // the only student to list, with details; 0 lists all students without details
	columns    []column
	maxPoints  int
	now        time.Time // decides which work is due
}

// gradebookRow holds one student's scores. A score is nil if it is blank.
type gradebookRow struct {
	StudentID int    `json:"studentId"`
	Name      string `json:"name"`
	schoolIdentity
	Points    float64  `json:"points"`
	MaxPoints int      `json:"maxPoints"` // sum over the scores that count
	Scores    []*score `json:"scores"`

	ExportProblem string `json:"exportProblem,omitempty"` // see [State.exportProblem]

	answers []int // the student's answers by question number, or noAnswer
}

// Gradebook returns the scores that the member with key may see. A student gets their own row. The
// teacher gets the row of the student with the given ID, or all rows if studentID is 0.
func (c *Class) Gradebook(key string, studentID int) (*Gradebook, error) {
	s := c.state.Load()
	id, known := s.authenticate(key)
	s, id = c.stateFor(s, id) // The teacher's preview has a state of its own.

	isWaitingStudent := known && id != teacherID && s.Student(id).Waiting
	switch {
	case isWaitingStudent || s.findPendingDevice(key) != 0:
		return nil, api.Errorf(api.Refused,
			"you are still waiting for approval; try again when the teacher has admitted you")
	case !known || !canSeeScores(id, studentID):
		return nil, api.Errorf(api.Forbidden,
			"only the teacher and the student can see a student's scores; send the header Authorization: Bearer KEY")
	case id != teacherID:
		const forTeacher = false
		return newGradebook(s, forTeacher, id), nil
	}

	// Refreshing the assignments can change the state, so load it again.
	c.refreshAssignments(s.Assignments...)
	s = c.state.Load()
	if studentID != 0 {
		if _, err := findStudent(s, studentID); err != nil {
			return nil, err
		}
	}
	const forTeacher = true
	return newGradebook(s, forTeacher, studentID), nil
}

// canSeeScores reports whether a member may ask for the scores of the student with the given ID. If
// studentID is 0, a student asks for their own scores.
func canSeeScores(memberID, studentID int) bool {
	if memberID == teacherID {
		return true
	}
	return studentID == 0 || studentID == memberID
}

// newGradebook returns the detailed gradebook of one student, or the overview of all students if studentID is 0.
// Only the teacher sees the columns that do not count.
func newGradebook(s *State, forTeacher bool, studentID int) *Gradebook {
	g := &Gradebook{state: s, forTeacher: forTeacher, studentID: studentID, columns: s.columns(), now: currentTime()}
	if !forTeacher {
		g.columns = slices.DeleteFunc(g.columns, func(c column) bool { return !c.counts() })
	}
	for _, c := range g.countedColumns() {
		g.maxPoints += c.MaxPoints
	}
	if studentID == 0 {
		g.addAnswerOptions()
		return g
	}
	for i := range g.columns { // A student's answers describe the questions that the student may see.
		g.columns[i].Questions = nil
	}
	return g
}

// addAnswerOptions adds the possible answers to each question, which include the correct one.
func (g *Gradebook) addAnswerOptions() {
	counts := g.state.countAnswers()
	for _, c := range g.columns {
		for i, q := range c.Questions {
			c.Questions[i].Options = g.state.Questions[q.Number-1].listOptions(counts[q.Number])
		}
	}
}

// countedColumns yields the columns that count, with their indexes.
func (g *Gradebook) countedColumns() iter.Seq2[int, *column] {
	return func(yield func(int, *column) bool) {
		for i := range g.columns {
			if g.columns[i].counts() && !yield(i, &g.columns[i]) {
				return
			}
		}
	}
}

// countValidSeconds returns the number of seconds until a deadline or an extension in the gradebook
// has passed, which changes scores without any entry. It returns 0 if all have passed.
func (g *Gradebook) countValidSeconds() int64 {
	var next time.Time
	consider := func(deadline time.Time) {
		if !isLate(g.now, deadline) {
			next = earlierOf(next, deadline)
		}
	}

	for _, c := range g.columns {
		consider(c.Deadline)
	}
	for i := range g.state.Students {
		isListed := g.studentID == 0 || g.studentID == i+1
		if !isListed {
			continue
		}
		for _, a := range g.state.Students[i].adjustments {
			consider(a.Extension)
		}
	}

	if next.IsZero() {
		return 0
	}
	return next.Unix() - g.now.Unix() + 1 // A deadline has passed only in the second after it.
}

// rows yields the rows in the order in which the students joined. Each row is valid only until the
// next one is computed.
func (g *Gradebook) rows() iter.Seq[gradebookRow] {
	return g.rowsOf(g.listStudentIDs())
}

// listStudentIDs returns the IDs of the students who have a row, in the order in which they joined.
func (g *Gradebook) listStudentIDs() (ids []int) {
	for id := 1; id <= len(g.state.Students); id++ {
		p := g.state.Student(id)
		isRequested := g.studentID == 0 || g.studentID == id
		if p != nil && !p.Waiting && isRequested {
			ids = append(ids, id)
		}
	}
	return ids
}

// rowsOf is like [Gradebook.rows], but yields the rows of the given students in the given order.
func (g *Gradebook) rowsOf(ids []int) iter.Seq[gradebookRow] {
	return func(yield func(gradebookRow) bool) {
		// All rows share these buffers. Question numbers start at 1.
		answers := make([]int, len(g.state.Questions)+1)
		scores := make([]score, len(g.columns))
		cells := make([]*score, len(g.columns))
		var idCounts map[string]int
		if g.forTeacher {
			idCounts = g.state.countSchoolIDs()
		}

		for _, id := range ids {
			p := g.state.Student(id)
			row := gradebookRow{
				StudentID:      id,
				Name:           p.Name,
				schoolIdentity: p.schoolIdentity,
				Scores:         cells,
				answers:        answers,
			}
			row.ExportProblem = g.state.exportProblem(p, idCounts)
			g.state.collectAnswers(id, answers)
			g.scoreStudent(p, &row, scores)
			if !yield(row) {
				return
			}
		}
	}
}

// collectAnswers stores a student's answers in answers, which is indexed by question number.
func (s *State) collectAnswers(id int, answers []int) {
	for i := range answers {
		answers[i] = noAnswer
	}
	for _, given := range s.Student(id).answers {
		answers[given.question.Number] = given.value
	}
	if given, ok := s.activeAnswer(id); ok {
		answers[given.question.Number] = given.value
	}
}

// scoreStudent computes the scores and the totals of p in row. A blank score is nil. The other scores point into
// buffer, which has an element for each column, so that all rows can reuse the same memory.
func (g *Gradebook) scoreStudent(p *Student, row *gradebookRow, buffer []score) {
	for i := range g.columns {
		c := &g.columns[i]
		result, isBlank := g.scoreColumn(c, p, row.answers)
		if isBlank {
			row.Scores[i] = nil
			continue
		}

		buffer[i] = result
		row.Scores[i] = &buffer[i]
		if c.counts() && result.counts() {
			row.Points += result.Points
			row.MaxPoints += c.MaxPoints
		}
	}
}

// WriteJSON writes the gradebook to out in the format that web/openapi.yaml describes. It writes the enclosing object
// by hand, so that only one row is in memory at a time.
func (g *Gradebook) WriteJSON(out io.Writer) error {
	flags := ""
	if g.forTeacher && g.state.hasCanvasRoster() {
		flags += `"hasCanvasRoster":true,`
	}
	if g.state.incomplete {
		flags += `"incomplete":true,`
	}
	_, err := fmt.Fprintf(out, `{"maxPoints":%d,"validFor":%d,%s"columns":%s,"rows":[`,
		g.maxPoints, g.countValidSeconds(), flags, api.Encode(g.columns))
	if err != nil {
		return err
	}

	separator := ""
	for row := range g.rows() {
		if _, err := fmt.Fprintf(out, "%s%s", separator, api.Encode(row)); err != nil {
			return err
		}
		separator = ","
	}

	_, err = io.WriteString(out, "]}\n")
	return err
}
