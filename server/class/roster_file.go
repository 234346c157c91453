package class

import (
	"bytes"
	"encoding/csv"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	utf "golang.org/x/text/encoding/unicode"

	"raftplay/server/api"
)

// This file reads a roster, which is a gradebook from Canvas or Moodle, another table with
// headings, or a plain list with one student per line.
//
// Sources:
//   - https://github.com/instructure/canvas-lms/blob/master/lib/gradebook_exporter.rb
//   - https://github.com/moodle/moodle/blob/main/grade/export/txt/grade_export_txt.php

// Limits of a roster, whose total size is bounded by that of a request body. Gradebooks start with
// their identifying columns, so later columns are skipped.
const (
	maxRosterColumns   = 16
	maxRosterCellBytes = 400
)

// columnRole is the meaning of a roster's column. The roles of IDs come last, starting with the one
// that students are most likely to know.
type columnRole int

const (
	roleIgnored columnRole = iota // may hold grades, so it is never stored
	roleAffiliation
	roleFullName
	roleFirstName
	roleLastName
	roleID
	roleLogin
	roleEmail
	roleCanvasID
)

// headingPatterns match whole headings in lowercase and without separators, because a column such
// as "Group project" or "ID quiz" holds grades.
var headingPatterns = map[columnRole]*regexp.Regexp{
	roleAffiliation: regexp.MustCompile(`^(sections?|institution|department|integrationid|rootaccount)$`),
	roleFullName:    regexp.MustCompile(`^(student|(student|full|sortable|display)?name)$`),
	roleFirstName:   regexp.MustCompile(`^(first(name)?|givennames?|forename)$`),
	roleLastName:    regexp.MustCompile(`^(last(name)?|familyname|surname)$`),
	roleID:          regexp.MustCompile(`^((student|school|user|sis|sisuser)?id(number)?|(student|matriculation)(number|no))$`),
	roleLogin:       regexp.MustCompile(`^((sis)?login(id)?|username|netid)$`),
	roleEmail:       regexp.MustCompile(`^email(address)?$`),
}

var headingSeparators = strings.NewReplacer(" ", "", "-", "", "_", "", ".", "")

// moodleRoles are the roles of the first columns of a Moodle gradebook, whose headings are translated.
var moodleRoles = []columnRole{roleFirstName, roleLastName, roleID, roleAffiliation, roleAffiliation, roleEmail}

// rosterFile holds the identifying columns of a roster.
type rosterFile struct {
	headings []string
	roles    []columnRole
	lines    []rosterFileLine
	isList   bool     // whether the file has no headings of its own
	skipped  []string // names of Canvas's test students

	hasGuessedRoles bool // whether the roles follow from the columns' positions alone
}

type rosterFileLine struct {
	number int // position in the file, starting at 1
	cells  []string
}

// parseRoster reads a roster of at most maxStudents students. It does not validate their IDs.
func parseRoster(data []byte, maxStudents int) (*rosterFile, error) {
	text, err := decodeRosterText(data)
	if err != nil {
		return nil, err
	}
	var f *rosterFile
	if separator, isTable := findSeparator(text); isTable {
		f, err = parseRosterTable(text, separator, maxStudents)
	} else {
		f, err = parseRosterList(text, maxStudents)
	}
	if err != nil {
		return nil, err
	}
	if len(f.lines) == 0 {
		return nil, api.Errorf(api.Refused, "the roster lists no students; put each student's ID and name on a line")
	}
	return f, nil
}

// decodeRosterText converts the encodings that Excel writes to UTF-8, with "\n" between the lines.
func decodeRosterText(data []byte) (string, error) {
	// Neither decoder fails, because both replace invalid input.
	hasUTF16ByteOrderMark := bytes.HasPrefix(data, []byte("\xff\xfe")) || bytes.HasPrefix(data, []byte("\xfe\xff"))
	if hasUTF16ByteOrderMark {
		data, _ = utf.UTF16(utf.LittleEndian, utf.UseBOM).NewDecoder().Bytes(data)
	}
	data = bytes.TrimPrefix(data, []byte("\ufeff"))
	if !utf8.Valid(data) {
		data, _ = charmap.Windows1252.NewDecoder().Bytes(data)
	}
	if bytes.ContainsRune(data, 0) {
		return "", api.Errorf(api.Refused,
			"the roster is not a text file; save the spreadsheet as CSV, or copy and paste its cells")
	}
	return strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(data)), nil
}

// findSeparator returns the separator with which the first line of text has the most known
// headings. isTable is false if that line has none.
func findSeparator(text string) (separator rune, isTable bool) {
	firstLine, _, _ := strings.Cut(strings.TrimLeft(text, "\n"), "\n")
	most := 0
	for _, candidate := range ",;\t:" {
		r := csv.NewReader(strings.NewReader(firstLine))
		r.Comma = candidate
		r.LazyQuotes = true
		headings, _ := r.Read() // An empty line has no headings.
		known := slices.DeleteFunc(findRoles(headings), func(role columnRole) bool { return role == roleIgnored })
		if len(known) > most {
			separator = candidate
			most = len(known)
		}
	}
	return separator, most > 0
}

// findRoles returns the roles of the first maxRosterColumns columns.
func findRoles(headings []string) []columnRole {
	roles := make([]columnRole, min(len(headings), maxRosterColumns))
	for i := range roles {
		roles[i] = findRole(headings[i])
	}

	// In the gradebooks of Canvas and Moodle, a column's role also depends on its position.
	if hasCanvasHeadings(headings) {
		roles[slices.Index(headings, "ID")] = roleCanvasID
		if section := slices.Index(headings[:len(roles)], "Section"); section >= 0 {
			clear(roles[section+1:]) // Ignore the remaining columns, which are the teacher's own.
		}
	}
	if hasTranslatedMoodleHeadings(headings) {
		copy(roles, moodleRoles)
	}
	return roles
}

// findRole returns the role of a column with an English heading.
func findRole(heading string) columnRole {
	if len(heading) > maxRosterCellBytes {
		return roleIgnored
	}
	heading = headingSeparators.Replace(strings.ToLower(strings.TrimSpace(heading)))
	for role, pattern := range headingPatterns {
		if pattern.MatchString(heading) {
			return role
		}
	}
	return roleIgnored
}

// hasCanvasHeadings reports whether headings start like those of a Canvas gradebook, which are never translated.
func hasCanvasHeadings(headings []string) bool {
	for _, start := range [][]string{{"Student", "ID"}, {"LastName", "FirstName", "ID"}} {
		if n := len(start); len(headings) > n && slices.Equal(headings[:n], start) {
			return strings.HasPrefix(headings[n], "SIS ")
		}
	}
	return false
}

// hasTranslatedMoodleHeadings reports whether headings look like a Moodle gradebook in another language.
// Its identifying columns are followed by grades, whose headings end with a display type such as "(Real)".
func hasTranslatedMoodleHeadings(headings []string) bool {
	isGrade := func(heading string) bool { return strings.HasSuffix(heading, ")") }
	if slices.IndexFunc(headings, isGrade) != len(moodleRoles) || findRole(headings[0]) != roleIgnored {
		return false
	}
	return !slices.ContainsFunc(headings[:len(moodleRoles)], isCellTooLong)
}

func isCellTooLong(cell string) bool { return len(cell) > maxRosterCellBytes }

// parseRosterTable reads a roster whose first line holds headings.
func parseRosterTable(text string, separator rune, maxStudents int) (*rosterFile, error) {
	r := csv.NewReader(strings.NewReader(text))
	r.Comma = separator
	r.FieldsPerRecord = -1 // Lines may have different numbers of cells.
	headings, err := r.Read()
	if err != nil {
		return nil, describeCSVError(err)
	}

	roles := findRoles(headings)
	f := &rosterFile{headings: selectIdentifyingCells(headings, roles)}
	f.roles = slices.DeleteFunc(slices.Clone(roles), func(role columnRole) bool { return role == roleIgnored })
	f.hasGuessedRoles = hasTranslatedMoodleHeadings(headings)

	r.ReuseRecord = true
	for {
		record, err := r.Read()
		if errors.Is(err, io.EOF) {
			return f, nil
		}
		if err != nil {
			return nil, describeCSVError(err)
		}

		number, _ := r.FieldPos(0)
		hasExtraCells := len(record) > len(headings) && !isBlank(record[len(headings):])
		if hasExtraCells {
			return nil, rosterLineError(number,
				"there are more cells than headings; put quotation marks around a name that contains %q", separator)
		}
		line := rosterFileLine{number: number, cells: selectIdentifyingCells(record, roles)}
		if err := f.addLine(line, maxStudents); err != nil {
			return nil, err
		}
	}
}

// selectIdentifyingCells returns copies of the cells whose role is not roleIgnored. Missing cells are empty.
func selectIdentifyingCells(record []string, roles []columnRole) (cells []string) {
	for i, role := range roles {
		switch {
		case role == roleIgnored:
			continue
		case i < len(record):
			cells = append(cells, strings.Clone(record[i])) // A substring would keep the grades in memory.
		default:
			cells = append(cells, "")
		}
	}
	return cells
}

func isBlank(cells []string) bool { return strings.TrimSpace(strings.Join(cells, "")) == "" }

func describeCSVError(err error) error {
	if parseErr, ok := errors.AsType[*csv.ParseError](err); ok {
		return rosterLineError(parseErr.StartLine,
			"a quotation mark is misplaced or is not closed; correct or delete it")
	}
	return err
}

// rosterLineError returns an error about the line with the given number.
func rosterLineError(number int, format string, args ...any) error {
	return api.Errorf(api.Refused, "line %d: "+format, append([]any{number}, args...)...)
}

// addLine adds line to the roster, unless it is one of the lines of a gradebook that are not students.
func (f *rosterFile) addLine(line rosterFileLine, maxStudents int) error {
	switch {
	case isBlank(line.cells): // This includes Canvas's line of posting policies.
	case strings.TrimSpace(line.cells[0]) == "Points Possible": // This is Canvas's line of maximum scores.
	case slices.ContainsFunc(line.cells, isCellTooLong):
		return rosterLineError(line.number, "a cell is longer than %d bytes; shorten it", maxRosterCellBytes)
	case f.hasGuessedRoles && !strings.Contains(f.cell(line, roleEmail), "@"):
		// The file is not from Moodle, so these columns may hold grades.
		return rosterLineError(line.number, `the columns are not recognized; use the headings "ID" and "Name"`)
	case len(f.lines)+len(f.skipped) > maxStudents:
		return rosterLineError(line.number, "a class can have at most %d students; create a class for each section",
			maxStudents)
	case f.isCanvasTestStudent(line):
		f.skipped = append(f.skipped, f.name(line))
	default:
		f.lines = append(f.lines, line)
	}
	return nil
}

// canvasTestLogin matches the login that Canvas generates for the student behind its Student View.
var canvasTestLogin = regexp.MustCompile(`^[0-9a-f]{40}$`)

func (f *rosterFile) isCanvasTestStudent(line rosterFileLine) bool {
	if !hasCanvasHeadings(f.headings) || f.cell(line, roleID) != "" {
		return false
	}
	name := f.name(line)
	return name == "Student, Test" || name == "Test Student" || canvasTestLogin.MatchString(f.cell(line, roleLogin))
}

// cell returns the cell of line in the first column that has role, or "" if there is no such column.
func (f *rosterFile) cell(line rosterFileLine, role columnRole) string {
	if i := slices.Index(f.roles, role); i >= 0 {
		return line.cells[i]
	}
	return ""
}

// name returns the name of the student on line, or "" if the roster does not give it.
func (f *rosterFile) name(line rosterFileLine) string {
	name := f.cell(line, roleFirstName) + " " + f.cell(line, roleLastName)
	hasBothParts := slices.Contains(f.roles, roleFirstName) && slices.Contains(f.roles, roleLastName)
	if !hasBothParts {
		name += " " + f.cell(line, roleFullName)
	}
	return strings.Join(strings.Fields(name), " ")
}

// parseRosterList reads a roster without headings. On each line, a word with "@" is an email address,
// a word with a digit is an ID, and the other words are the name. If no line has several words, every word is an ID.
func parseRosterList(text string, maxStudents int) (*rosterFile, error) {
	f := &rosterFile{
		headings: []string{"Name", "ID", "Email"},
		roles:    []columnRole{roleFullName, roleID, roleEmail},
		isList:   true,
	}
	hasOnlyIDs := !hasLineWithSeveralWords(text)

	number := 0
	for line := range strings.Lines(text) {
		number++
		name, ids, emails := classifyWords(line, hasOnlyIDs)
		isAmbiguous := len(ids) > 1 || len(emails) > 1
		lacksID := len(name) > 0 && len(ids)+len(emails) == 0
		if isAmbiguous || lacksID {
			return nil, rosterLineError(number,
				`the student's ID is not clear; write each line as "20001 Ada Byron", or start with the headings "ID,Name"`)
		}

		cells := []string{strings.Join(name, " "), strings.Join(ids, ""), strings.Join(emails, "")}
		if err := f.addLine(rosterFileLine{number, cells}, maxStudents); err != nil {
			return nil, err
		}
	}
	return f, nil
}

// isWordSeparator reports whether r separates the words of a roster without headings.
func isWordSeparator(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`,;"<>()`, r) }

// hasLineWithSeveralWords reports whether any line of text has more than one word.
func hasLineWithSeveralWords(text string) bool {
	for line := range strings.Lines(text) {
		trimmed := strings.TrimFunc(line, isWordSeparator)
		if strings.ContainsFunc(trimmed, isWordSeparator) {
			return true
		}
	}
	return false
}

// classifyWords divides the words of a roster's line into parts of the name, IDs and email addresses. If
// hasOnlyIDs is true, the roster has no names, so an ID needs no digit.
func classifyWords(line string, hasOnlyIDs bool) (name, ids, emails []string) {
	for word := range strings.FieldsFuncSeq(line, isWordSeparator) {
		last := len(name) - 1
		switch {
		case strings.Contains(word, "@"):
			emails = append(emails, word)
		case hasOnlyIDs || strings.ContainsFunc(word, unicode.IsDigit):
			ids = append(ids, word)
		case last >= 0 && strings.Contains(line, name[last]+", "+word):
			name[last] += ", " + word // Keep the comma, which shows which words are the family name.
		default:
			name = append(name, word)
		}
	}
	return name, ids, emails
}

// roundedNumber matches a long ID that a spreadsheet has replaced with scientific notation.
var roundedNumber = regexp.MustCompile(`^\d([.,]\d+)?E\+\d+$`)

// readIDs returns the school ID on each line, taken from the column with the given index. It returns
// an error unless every line has a valid ID of its own.
func (f *rosterFile) readIDs(column int) ([]string, error) {
	heading := f.headings[column]
	ids := make([]string, len(f.lines))
	lineByID := map[string]int{}
	for i, line := range f.lines {
		cell := line.cells[column]
		id, err := normalizeSchoolID(cell)
		switch earlier := lineByID[strings.ToLower(id)]; {
		case strings.TrimSpace(cell) == "":
			return nil, rosterLineError(line.number, "%q is empty; fill it in, or delete the line", heading)
		case roundedNumber.MatchString(cell):
			return nil, rosterLineError(line.number,
				"a spreadsheet has rounded %q to %s; use the file as you downloaded it", heading, cell)
		case err != nil:
			return nil, rosterLineError(line.number, "%q is %.70q, but %v", heading, cell, err)
		case earlier != 0:
			return nil, rosterLineError(line.number, "%q is %s, as on line %d; correct or delete one of the lines",
				heading, id, earlier)
		}
		ids[i] = id
		lineByID[strings.ToLower(id)] = line.number
	}
	return ids, nil
}

// idColumn is a column of a roster that students could enter as their school ID.
type idColumn struct {
	Heading string `json:"heading"`
	Example string `json:"example,omitempty"` // ID of the first student
	Problem string `json:"problem,omitempty"` // why the column cannot be used

	ids []string // ID on each line; nil if there is a problem
}

// idColumns returns the columns of IDs that are not empty, starting with the one that students are most likely to know.
func (f *rosterFile) idColumns() (columns []idColumn) {
	for role := roleID; role <= roleCanvasID; role++ { // The roles of IDs are declared in that order.
		for i, heading := range f.headings {
			hasValue := func(line rosterFileLine) bool { return strings.TrimSpace(line.cells[i]) != "" }
			if f.roles[i] != role || !slices.ContainsFunc(f.lines, hasValue) {
				continue
			}

			ids, err := f.readIDs(i)
			if err != nil {
				columns = append(columns, idColumn{Heading: heading, Problem: err.Error()})
				continue
			}
			columns = append(columns, idColumn{Heading: heading, Example: ids[0], ids: ids})
		}
	}
	return columns
}
