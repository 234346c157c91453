package class

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"

	"raftplay/raft/export"
	"raftplay/server/api"
)

// Each line of a roster is a student, so that the teacher can grade it before anyone has claimed it,
// and so that removing the student erases the line. Until it is claimed, nobody knows its key.
//
// A school ID is not a secret, so a claim also needs the student's name. A client learns the name on the
// roster only after it has entered a matching one, or after an approval.

// Roster describes the columns of a class's roster. It is immutable. The JSON keys are a stored
// format, so they must not change.
type Roster struct {
	Headings []string `json:"headings,omitempty"` // headings of the identifying columns; nil for a plain list
	IDColumn string   `json:"idColumn"`           // heading of the column that students enter as their ID
}

// rosterStatus is a student's relation to the roster.
type rosterStatus struct {
	OnRoster  bool `json:"onRoster,omitempty"`
	Unclaimed bool `json:"unclaimed,omitempty"` // whether the row came from a roster and no device has joined it yet
}

// rosterLine is a student's line in the roster. It is immutable. The JSON keys are a stored format.
type rosterLine struct {
	SchoolID string   `json:"schoolId"`
	Name     string   `json:"name,omitempty"`  // empty if the roster has no name for the student
	Cells    []string `json:"cells,omitempty"` // one for each of Roster.Headings
}

func (l *rosterLine) equals(other *rosterLine) bool {
	if other == nil {
		return false
	}
	return l.SchoolID == other.SchoolID && l.Name == other.Name && slices.Equal(l.Cells, other.Cells)
}

// setRosterLine gives p a line of the roster, or takes p off the roster if line is nil.
func (p *Student) setRosterLine(line *rosterLine) {
	p.line = line
	p.OnRoster = line != nil
	if line == nil {
		return
	}
	p.SchoolID = line.SchoolID
	if line.Name != "" {
		p.Name = line.Name
		p.NamedByTeacher = true
		p.skeletons = nameSkeletons(line.Name)
	}
}

// maxReleases is the number of times that a row can be given back, each of which the class stores for good.
const maxReleases = 5

var errNotOnRoster = api.Errorf(api.Refused,
	"this ID is not on the class's roster; check it, including any leading zeros, or ask the teacher to add you")

// buildClaimEntry returns the entry for an applicant to a class that has a roster. A claim that needs
// approval becomes a pending device, so that rejecting it leaves the row as it is.
func (r joinRequest) buildClaimEntry(s *State) (Entry, error) {
	schoolID, err := normalizeSchoolID(r.SchoolID)
	if err != nil {
		return Entry{}, err
	}
	name, err := normalizeLine("your name", r.Name, maxNameLength)
	if err != nil {
		return Entry{}, err
	}

	row := s.findBySchoolID(schoolID)
	p := s.Student(row)
	isListedByName := p != nil && p.OnRoster && p.line.Name != ""
	isMatch := isListedByName && matchesRosterName(name, p.line.Name)
	// After too many requests with wrong names, even the right name needs approval, because it may be a guess.
	mayBeGuessed := s.isRowFull(row, mismatchedName)

	switch {
	case p != nil && !p.Unclaimed:
		// Another device for a claimed row always needs approval, and may ask even if the class is closed.
	case s.JoinPolicy == JoinClosed:
		return Entry{}, errClosed
	case p == nil || !p.OnRoster:
		return Entry{}, errNotOnRoster
	case isMatch && s.JoinPolicy == JoinOpen && !mayBeGuessed:
		return Entry{Do: entryClaim, StudentID: row, Key: r.key}, nil
	}

	isMismatch := isListedByName && !isMatch
	return r.buildDeviceEntry(s, row, name, isMismatch)
}

var errReleased = api.Errorf(api.Forbidden,
	"this row of the roster has been given back; join again with your own ID and name")

// buildReleaseEntry returns the entry with which a student on the roster gives back their row.
func (s *State) buildReleaseEntry(row int) (Entry, error) {
	if s.mustStay(s.Student(row)) {
		return Entry{}, api.Errorf(api.Forbidden,
			"this row of the roster has work, or was given back too often; ask the teacher to move it to its owner")
	}
	return Entry{Do: entryRelease, StudentID: row, Key: rand.Text()}, nil
}

// applyRelease makes a row unclaimed, and invalidates all keys that stood for it.
func (s *State) applyRelease(e *Entry) {
	for i := range s.Students {
		if s.followMerges(i+1) == e.StudentID {
			s.Students[i].Key = ""
			s.Students[i].deviceKeys = nil
		}
	}
	s.updateStudents(e.StudentID, func(p *Student) {
		p.Key = e.Key
		p.Unclaimed = true
		p.HandRaised = false
		p.OwnRun = nil
		p.releases++
	})
}

// applyRosterEntry applies an entry that adds p to the roster, removes p from it, or records
// that p's student has joined.
func (p *Student) applyRosterEntry(e *Entry) {
	p.active = true // The seat must not go to a newcomer.

	if e.Do == entryClaim { // The student has joined.
		p.Key = e.Key
		p.Unclaimed = false
		return
	}

	// An entry with a line puts p on the roster, and one without a line removes p from it.
	p.setRosterLine(e.Line)
	isNewRow := e.On
	if isNewRow {
		p.Unclaimed = true
	}
}

// absorbRosterLine gives p the roster line of from, if any, when from is merged or moved into p.
func (p *Student) absorbRosterLine(from *Student) {
	p.Unclaimed = p.Unclaimed && from.Unclaimed
	p.hasOtherEntries = true
	if from.OnRoster {
		p.setRosterLine(from.line)
	}
}

// RosterImport is the teacher's request to replace the roster of a class.
type RosterImport struct {
	File     []byte `json:"file"`
	IDColumn string `json:"idColumn"` // heading of the column that students enter; "" chooses one
	Preview  bool   `json:"preview"`  // whether to report the changes without making them
}

// RosterChanges is the effect of a [RosterImport]. web/openapi.yaml describes the fields.
type RosterChanges struct {
	Students  int        `json:"students"`
	Headings  []string   `json:"headings,omitempty"`
	IDColumn  string     `json:"idColumn"`
	IDColumns []idColumn `json:"idColumns"`
	Added     []string   `json:"added,omitempty"`
	Matched   int        `json:"matched"`
	Unlisted  []string   `json:"unlisted,omitempty"`
	Deleted   []string   `json:"deleted,omitempty"`
	Skipped   []string   `json:"skipped,omitempty"`
}

// ImportRoster replaces the roster, unless r asks for a preview. key must be the teacher's key.
// Students keep their rows and their work, whether or not the new roster lists them.
func (c *Class) ImportRoster(key string, r RosterImport) (RosterChanges, error) {
	s := c.state.Load()
	if id, known := s.authenticate(key); !known || id != teacherID {
		return RosterChanges{}, api.Errorf(api.Forbidden,
			"only the teacher can import a roster; send the header Authorization: Bearer KEY")
	}
	file, err := parseRoster(r.File, c.registry.Limits.Students)
	if err != nil {
		return RosterChanges{}, err
	}
	request := replaceRoster{
		file:        file,
		idColumn:    r.IDColumn,
		maxStudents: c.registry.Limits.Students,
		changes:     &RosterChanges{},
	}
	if r.Preview {
		_, err = request.buildEntry(s, teacherID)
	} else {
		_, err = c.executeRequest(teacherID, request)
	}
	return *request.changes, err
}

// replaceRoster is a [RosterImport] whose file has been parsed.
type replaceRoster struct {
	teacherOnly
	file        *rosterFile
	idColumn    string
	maxStudents int
	changes     *RosterChanges // receives the effect of the entry
}

// buildEntry returns the entry that replaces the roster, together with the changes to the students' rows. On
// success, it also describes those changes in r.changes.
func (r replaceRoster) buildEntry(s *State, _ int) (Entry, error) {
	columns := r.file.idColumns()
	column, err := s.chooseIDColumn(columns, r.idColumn)
	if err != nil {
		return Entry{}, err
	}

	e := Entry{Do: entryRoster, Roster: &Roster{IDColumn: column.Heading}}
	if !r.file.isList {
		e.Roster.Headings = r.file.headings
	}
	changes := RosterChanges{
		Students:  len(column.ids),
		Headings:  e.Roster.Headings,
		IDColumn:  column.Heading,
		IDColumns: columns,
		Skipped:   r.file.skipped,
	}

	lines, err := r.file.buildLines(column.ids)
	if err != nil {
		return Entry{}, err
	}
	rows := s.matchRows(columns, column)
	s.assignRosterLines(&e, rows, lines, &changes)
	s.unlistOtherRows(&e, rows, column.ids, &changes)

	if total := changes.Students + len(changes.Unlisted); total > r.maxStudents {
		return Entry{}, api.Errorf(api.Refused,
			"the class would have %d students, but its limit is %d; shorten the roster, or remove students who are not on it",
			total, r.maxStudents)
	}
	if joins := len(s.Students) + len(changes.Added); joins > maxJoins(r.maxStudents) {
		return Entry{}, api.Errorf(api.Refused, "too many students have joined and left this class; create a new class")
	}
	*r.changes = changes
	return e, nil
}

// assignRosterLines makes e give lines[i] to the student with the ID rows[i], or to a new, unclaimed row if that
// ID is 0. It reports the students in changes.
func (s *State) assignRosterLines(e *Entry, rows []int, lines []*rosterLine, changes *RosterChanges) {
	nextID := len(s.Students) + 1
	for i, studentID := range rows {
		line := lines[i]
		if studentID == 0 {
			e.prelude = append(e.prelude,
				Entry{Do: entryJoin, StudentID: nextID, Key: rand.Text(), Name: placeholderName(nextID)},
				Entry{Do: entryRosterLine, StudentID: nextID, Line: line, On: true})
			changes.Added = append(changes.Added, describeStudent(line.Name, line.SchoolID))
			nextID++
			continue
		}

		changes.Matched++
		if !line.equals(s.Student(studentID).line) {
			e.prelude = append(e.prelude, Entry{Do: entryRosterLine, StudentID: studentID, Line: line})
		}
	}
}

// buildLines returns the part of each line that is stored, given the school ID on each line. A name may be
// missing, but must otherwise be valid.
func (f *rosterFile) buildLines(schoolIDs []string) ([]*rosterLine, error) {
	lines := make([]*rosterLine, len(f.lines))
	for i, from := range f.lines {
		line := &rosterLine{SchoolID: schoolIDs[i], Name: f.name(from)}
		if !f.isList {
			line.Cells = from.cells
		}
		if _, err := normalizeLine("a name", line.Name, maxNameLength); err != nil && line.Name != "" {
			return nil, rosterLineError(from.number, "%v", err)
		}
		lines[i] = line
	}
	return lines, nil
}

// placeholderName returns the name of a student whom the roster does not name. It must not be the
// school ID, because the teacher can show a name to the class.
func placeholderName(studentID int) string { return fmt.Sprint("Student ", studentID) }

// describeStudent returns a text such as "Ada Byron (20001)". Either argument can be empty.
func describeStudent(name, schoolID string) string {
	if name == "" || schoolID == "" {
		return name + schoolID
	}
	return name + " (" + schoolID + ")"
}

// chooseIDColumn returns the column with the given heading. If heading is "", it returns the usable
// column that has the most IDs of the class's students.
func (s *State) chooseIDColumn(columns []idColumn, heading string) (idColumn, error) {
	if heading != "" {
		columns = slices.DeleteFunc(slices.Clone(columns), func(c idColumn) bool { return c.Heading != heading })
	}
	if len(columns) == 0 {
		return idColumn{}, api.Errorf(api.Refused,
			"the roster has no IDs under the heading %.70q; give that heading to the column of student IDs",
			cmp.Or(heading, "ID"))
	}

	rowByID := s.indexBySchoolID()
	countMatches := func(c idColumn) (n int) {
		if c.Problem != "" {
			return -1 // An unusable column loses even to one without matches.
		}
		for _, id := range c.ids {
			if rowByID[strings.ToLower(id)] != 0 {
				n++
			}
		}
		return n
	}

	best := slices.MaxFunc(columns, func(a, b idColumn) int { return countMatches(a) - countMatches(b) })
	if best.Problem != "" {
		return best, api.Errorf(api.Refused, "%s", best.Problem)
	}
	return best, nil
}

// indexBySchoolID maps each school ID, in lowercase, to its student's ID. It omits waiting students,
// who must not get a line of the roster without approval.
func (s *State) indexBySchoolID() map[string]int {
	index := map[string]int{}
	for i := range s.Students {
		if id := s.Students[i].SchoolID; id != "" && !s.Students[i].Waiting {
			index[strings.ToLower(id)] = i + 1
		}
	}
	return index
}

// matchRows returns the ID of the existing student for each line of a new roster, or 0 for a new student.
func (s *State) matchRows(columns []idColumn, chosen idColumn) []int {
	rows := s.matchRosterRows(columns, chosen)
	rowByID := s.indexBySchoolID()

	// A line without a match can still belong to a student who has its ID but is not on the current roster.
	for i, id := range chosen.ids {
		row := rowByID[strings.ToLower(id)]
		if rows[i] == 0 && row != 0 && !s.Student(row).OnRoster {
			rows[i] = row
		}
	}
	return rows
}

// matchRosterRows is like matchRows, but finds only the students on the current roster. If the ID
// column has changed, it uses the column that finds the most of them. A heading alone proves nothing,
// because Canvas's "ID" column does not hold the IDs of a plain list.
func (s *State) matchRosterRows(columns []idColumn, chosen idColumn) []int {
	readSchoolID := func(p *Student) string { return p.SchoolID }
	bySchoolID := s.findRosterRows(chosen.ids, readSchoolID)
	if s.Roster == nil {
		return bySchoolID
	}
	hasSameIDColumn := s.Roster.IDColumn == chosen.Heading && countRows(bySchoolID) > 0
	if hasSameIDColumn {
		return bySchoolID
	}

	// The first candidate wins a tie. Begin with the columns that both rosters have.
	var candidates [][]int
	for _, c := range columns {
		if cell := slices.Index(s.Roster.Headings, c.Heading); cell >= 0 && c.Problem == "" {
			readCell := func(p *Student) string { return p.line.Cells[cell] }
			candidates = append(candidates, s.findRosterRows(c.ids, readCell))
		}
	}

	// Then look for the current school IDs, first in the chosen column and then in any other.
	candidates = append(candidates, bySchoolID)
	for _, c := range columns {
		if c.Problem == "" {
			candidates = append(candidates, s.findRosterRows(c.ids, readSchoolID))
		}
	}
	return slices.MaxFunc(candidates, func(a, b []int) int { return countRows(a) - countRows(b) })
}

// findRosterRows returns, for each of ids, the only student on the roster for whom readID returns it, or 0.
func (s *State) findRosterRows(ids []string, readID func(*Student) string) []int {
	rowsByID := map[string][]int{}
	for i := range s.Students {
		if p := &s.Students[i]; p.OnRoster {
			id, _ := normalizeSchoolID(readID(p)) // An invalid ID becomes "", which no line has.
			id = strings.ToLower(id)
			rowsByID[id] = append(rowsByID[id], i+1)
		}
	}
	rows := make([]int, len(ids))
	for i, id := range ids {
		if found := rowsByID[strings.ToLower(id)]; len(found) == 1 {
			rows[i] = found[0]
		}
	}
	return rows
}

// countRows returns the number of lines that have found a student.
func countRows(rows []int) (n int) {
	for _, row := range rows {
		if row != 0 {
			n++
		}
	}
	return n
}

// unlistOtherRows makes e take every student who is not in rows off the roster, and reports them in
// changes. It deletes only waiting students, and the rows that hold nothing but a line of the previous
// roster. schoolIDs are those of the new roster.
func (s *State) unlistOtherRows(e *Entry, rows []int, schoolIDs []string, changes *RosterChanges) {
	for i := range s.Students {
		p := &s.Students[i]
		studentID := i + 1
		if p.Removed || slices.Contains(rows, studentID) {
			continue
		}

		holdsOnlyLine := p.Unclaimed && !p.hasOtherEntries
		if p.Waiting || holdsOnlyLine {
			e.removes = append(e.removes, studentID)
			changes.Deleted = append(changes.Deleted, describeStudent(p.Name, p.SchoolID))
			continue
		}

		changes.Unlisted = append(changes.Unlisted, describeStudent(p.Name, p.SchoolID))
		if p.OnRoster {
			e.prelude = append(e.prelude, Entry{Do: entryRosterLine, StudentID: studentID, Line: nil})
		}

		// An ID has only one row, so the student loses an ID that the new roster gives to another.
		isOwnID := func(id string) bool { return strings.EqualFold(id, p.SchoolID) }
		if slices.ContainsFunc(schoolIDs, isOwnID) {
			e.prelude = append(e.prelude, Entry{Do: entrySchoolID, StudentID: studentID, SchoolID: ""})
		}
	}
}

// RemoveRoster is the teacher's request to let students join without being on a roster. Students who
// have joined keep their rows.
type RemoveRoster struct{ teacherOnly }

func (RemoveRoster) buildEntry(s *State, _ int) (Entry, error) {
	e := Entry{Do: entryRoster}
	s.unlistOtherRows(&e, nil, nil, &RosterChanges{})
	return buildToggleEntry(s.Roster != nil, e)
}

// Reasons why a student's row is left out of the CSV file.
const (
	problemNotOnRoster = "not-on-roster"
	problemNoID        = "no-id"
	problemDuplicateID = "duplicate-id"
)

// countSchoolIDs returns the number of rows that have each school ID, in lowercase. No request gives two
// rows the same ID, but an export must be unambiguous whatever the store holds.
func (s *State) countSchoolIDs() map[string]int {
	counts := map[string]int{}
	for i := range s.Students {
		if p := &s.Students[i]; p.SchoolID != "" && !p.Waiting {
			counts[strings.ToLower(p.SchoolID)]++
		}
	}
	return counts
}

// exportProblem returns why an import could not tell whose row p is, or "" if the row can be exported.
// idCounts is the result of countSchoolIDs.
func (s *State) exportProblem(p *Student, idCounts map[string]int) string {
	switch {
	case s.Roster != nil && !p.OnRoster:
		return problemNotOnRoster
	case s.RequireSchoolID && p.SchoolID == "":
		return problemNoID
	case idCounts[strings.ToLower(p.SchoolID)] > 1:
		return problemDuplicateID
	}
	return ""
}

// canvasHeadings are the identifying columns of a class whose roster, if any, has no headings.
var canvasHeadings = []string{"Student", "ID", "SIS User ID", "SIS Login ID", "Section"}

// hasRosterHeadings reports whether the CSV file starts with the roster's own columns.
func (s *State) hasRosterHeadings() bool { return s.Roster != nil && s.Roster.Headings != nil }

// identityHeadings returns the first headings of the CSV file.
func (s *State) identityHeadings() []string {
	headings := canvasHeadings
	if s.hasRosterHeadings() {
		headings = s.Roster.Headings
	}
	return escapeCells(headings)
}

// identityCells returns the first cells of the row of p, which must have no [State.exportProblem].
func (s *State) identityCells(p *Student) []string {
	if s.hasRosterHeadings() {
		return escapeCells(p.line.Cells)
	}
	// Canvas matches a row by name if it does not know the ID. Appending the ID keeps it from giving
	// this row's scores to another student whose name was entered with a wrong ID.
	name := describeStudent(p.Name, p.SchoolID)
	// Canvas would read a row with this phrase as the maximum scores.
	name = strings.ReplaceAll(name, "Points Possible", "Points possible")
	return escapeCells([]string{name, "", p.SchoolID, p.SchoolID, ""})
}

// escapeCells returns a copy of cells with spreadsheet formulas escaped, because a student can put a formula
// in their Moodle name. A valid school ID never needs escaping, so the copy still matches its student.
func escapeCells(cells []string) []string {
	escaped := make([]string, len(cells))
	for i, cell := range cells {
		escaped[i] = export.EscapeCell(cell)
	}
	return escaped
}

// hasCanvasRoster reports whether the roster is a Canvas gradebook.
func (s *State) hasCanvasRoster() bool {
	return s.Roster != nil && hasCanvasHeadings(s.Roster.Headings)
}
