package class

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"raftplay/raft/export"
)

// This file produces the cells of a CSV file that follow the identifying columns.

// excusedCell marks excused work, in the form that Canvas accepts.
const excusedCell = "EX"

// scoreLayout determines which scores a CSV file contains.
type scoreLayout struct {
	headings []string
	// maxPoints holds the cells of Canvas's "Points Possible" row. It is nil if the file must not have that row.
	maxPoints []string
	cells     func(gradebookRow) []string
}

// importLayout returns the layout of the file for Canvas and Moodle, which has one cell for each column
// that counts. Both leave the grade of an empty cell unset. Only Canvas accepts "EX" for excused work and a
// row of maximum points; Moodle would reject the file.
func (g *Gradebook) importLayout(forCanvas bool) scoreLayout {
	var layout scoreLayout
	for _, c := range g.countedColumns() {
		layout.headings = append(layout.headings, c.heading())
		if forCanvas {
			layout.maxPoints = append(layout.maxPoints, strconv.Itoa(c.MaxPoints))
		}
	}

	excused := ""
	if forCanvas {
		excused = excusedCell
	}
	layout.cells = func(row gradebookRow) (cells []string) {
		for i := range g.countedColumns() {
			cells = append(cells, row.Scores[i].formatCell(excused))
		}
		return cells
	}
	return layout
}

// detailedLayout returns the layout of the file for a spreadsheet. It adds each lecture's questions,
// each assignment's score without late work, and the totals.
func (g *Gradebook) detailedLayout() scoreLayout {
	var headings []string
	for _, c := range g.countedColumns() {
		headings = append(headings, fmt.Sprintf("%s (out of %d)", c.Title, c.MaxPoints))
		for _, q := range c.graded {
			prompt := strings.Join(strings.Fields(q.Prompt), " ")
			headings = append(headings, fmt.Sprintf("Q%d: %.60s", q.Number, prompt))
		}
		if !c.Deadline.IsZero() {
			headings = append(headings, c.Title+" without late work")
		}
	}
	for i := range headings {
		headings[i] = export.EscapeCell(headings[i])
	}
	return scoreLayout{headings: append(headings, "Points", "Out of", "Percent"), cells: g.detailedCells}
}

// detailedCells returns the cells of row, in the order of the headings of [Gradebook.detailedLayout].
func (g *Gradebook) detailedCells(row gradebookRow) (cells []string) {
	for i, c := range g.countedColumns() {
		result := row.Scores[i]
		cells = append(cells, result.formatCell(excusedCell))
		for _, q := range c.graded {
			cell := ""
			if value := row.answers[q.Number]; value != noAnswer {
				cell = strconv.Itoa(c.scoreAnswer(q, value))
			}
			cells = append(cells, cell)
		}
		if !c.Deadline.IsZero() {
			cells = append(cells, result.formatOnTimeCell())
		}
	}

	percent := ""
	if row.MaxPoints > 0 {
		percent = fmt.Sprintf("%.2f", 100*row.Points/float64(row.MaxPoints))
	}
	return append(cells, formatPoints(row.Points), strconv.Itoa(row.MaxPoints), percent)
}

// formatOnTimeCell returns the cell for the score without late work. s can be nil.
func (s *score) formatOnTimeCell() string {
	if s != nil && s.Status == statusGraded && s.Late {
		return strconv.Itoa(*s.OnTimePoints)
	}
	return s.formatCell(excusedCell)
}

// formatCell returns the points if they count, the given text for excused work, and otherwise "". s can be nil.
func (s *score) formatCell(excused string) string {
	switch {
	case s.counts():
		return formatPoints(s.Points)
	case s != nil && s.Status == statusExcused:
		return excused
	}
	return ""
}

func formatPoints(points float64) string { return strconv.FormatFloat(points, 'f', -1, 64) }

var (
	// canvasTotal matches the phrases that make Canvas ignore a column.
	canvasTotal = regexp.MustCompile(`(Current|Final|Override) (Score|Points|Grade)`)
	// misleadingTitle matches a lecture's title, and an ending that Canvas takes for the ID of one of its assignments.
	misleadingTitle = regexp.MustCompile(`^Lecture \d+$|\(\d+\)$`)
)

// heading returns a unique name for the column. Canvas updates the assignment that has exactly this
// name, so it omits the points, which can change. The prefix protects the course's other assignments.
func (c *column) heading() string {
	title := c.Title
	if c.Kind == columnAssignment && misleadingTitle.MatchString(title) {
		title += " [" + c.Name + "]"
	}
	hyphenate := func(phrase string) string { return strings.Replace(phrase, " ", "-", 1) }
	title = canvasTotal.ReplaceAllStringFunc(title, hyphenate) // Canvas would ignore a column such as "Final Score".
	return export.EscapeCell("Raftplay: " + title)
}
