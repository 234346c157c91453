package class

import (
	"cmp"
	"encoding/csv"
	"io"
	"slices"
	"strings"

	"raftplay/server/api"
)

// WriteCSV writes the teacher's gradebook to out, with one row per student, as a file that both
// Canvas and Moodle import. It leaves out the rows that have an [State.exportProblem]. It returns an
// error for a student's gradebook, and for an incomplete one, because an import would not show a warning.
//
// Canvas requires its identifying columns first. It matches a row by any of their IDs, and
// treats further columns as assignments. Moodle lets the teacher map any column, but rejects a file with
// a row that is not a student.
//
// Sources:
//   - https://teaching.resources.osu.edu/toolsets/carmencanvas/guides/calculating-final-grades/import-csv-file-carmen-grades
//   - https://github.com/instructure/canvas-lms/blob/master/lib/gradebook_importer.rb
//   - https://docs.moodle.org/311/en/Grade_import
func (g *Gradebook) WriteCSV(out io.Writer) error {
	if g.forTeacher && g.state.incomplete {
		return api.Errorf(api.Refused, "the grades are incomplete because the class's stored data is corrupted; "+
			"ask the server's operator to restore a backup, or save the remaining grades with the detailed export")
	}
	return g.writeTable(out, g.importLayout(g.state.hasCanvasRoster()))
}

// WriteDetailedCSV is like [Gradebook.WriteCSV], but adds the score for each question, the scores without
// late work and the totals. The file is meant for a spreadsheet. If the gradebook is incomplete, the file
// starts with a warning.
func (g *Gradebook) WriteDetailedCSV(out io.Writer) error {
	return g.writeTable(out, g.detailedLayout())
}

// listExportOrder returns the IDs of the students in the order of a file's rows. Students on a roster are
// sorted by the roster's name and ID, so that a student's row stays in place when the student switches devices.
func (g *Gradebook) listExportOrder() []int {
	ids := g.listStudentIDs()
	if g.state.Roster == nil {
		return ids
	}
	ids = slices.DeleteFunc(ids, func(id int) bool { return !g.state.Student(id).OnRoster })
	slices.SortStableFunc(ids, func(a, b int) int {
		first, second := g.state.Student(a).line, g.state.Student(b).line
		byName := cmp.Compare(strings.ToLower(first.Name), strings.ToLower(second.Name))
		return cmp.Or(byName, cmp.Compare(first.SchoolID, second.SchoolID))
	})
	return ids
}

// writeTable writes the teacher's gradebook as CSV: the identifying columns, followed by the scores in layout.
func (g *Gradebook) writeTable(out io.Writer, layout scoreLayout) error {
	if !g.forTeacher {
		return api.Errorf(api.Forbidden, "only the teacher can export the gradebook")
	}
	if _, err := io.WriteString(out, "\ufeff"); err != nil { // Without a byte order mark, Excel garbles names.
		return err
	}

	w := csv.NewWriter(out)
	s := g.state
	if s.incomplete {
		_ = w.Write([]string{"INCOMPLETE: The class's stored data is corrupted. Students and scores may be missing or out of date."})
	}
	_ = w.Write(append(s.identityHeadings(), layout.headings...)) // w.Error reports a failure below.
	if layout.maxPoints != nil {
		label := make([]string, len(s.identityHeadings()))
		label[0] = "Points Possible"
		_ = w.Write(append(label, layout.maxPoints...))
	}

	for row := range g.rowsOf(g.listExportOrder()) {
		if row.ExportProblem == "" {
			identity := s.identityCells(s.Student(row.StudentID))
			_ = w.Write(append(identity, layout.cells(row)...))
		}
	}
	w.Flush()
	return w.Error()
}
