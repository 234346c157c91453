package export

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"raftplay/raft"
)

// ReferenceDocument holds the trace tables of a document, such as one published by another Raft
// library or written by [Export].
type ReferenceDocument struct {
	Setup Setup // Setup is the zero value unless [Export] wrote the document. It has no overrides.

	// LaterRuns holds the parts of the document for runs 2 and up. All other fields and the methods cover only the first run.
	LaterRuns []*ReferenceDocument

	file     string
	nodes    int  // nodes is 0 if the document states that it has no events.
	numbered bool // numbered is true if the section titles have the form "Section 1".
	excerpt  int  // excerpt is the number of the only section that the document claims to have, or 0 for a whole run.
	sections []referenceSection
}

// IsExcerpt reports whether the document states that it has only one section of a run.
func (r *ReferenceDocument) IsExcerpt() bool { return r.excerpt != 0 }

// LaterRunTitle returns the title that starts the part of a document for the run with the given number, which is at least 2.
func LaterRunTitle(title string, number int) string { return fmt.Sprintf("%s (run %d)", title, number) }

type referenceSection struct {
	line   int // line is the line number of the title.
	title  string
	number int // number is the N of a title "Section N", or 0 for any other title.
	rows   []referenceRow
}

// referenceRow is a table row with three cells for each node: role, operation and delta.
type referenceRow struct {
	line  int
	cells []string
}

// ParseDocument extracts the trace tables from a reStructuredText or Markdown document. A trace table
// has the columns Role, Op and Delta for each node. In reStructuredText, it is a grid table of any
// width and indentation. In Markdown, it is inside a details element, as [Export] writes it. Sections
// start at titles such as "Section 1: …" or, if there are no such titles, at any title that is
// followed by a trace table. A top-level title from [LaterRunTitle] starts the next run. All other
// content is ignored.
//
// The document is Markdown if the file name ends in .md or the text starts with "# ". ParseDocument
// returns an error if a table is malformed or if the document has no trace table, unless [Export]
// wrote it for a run without rows.
func ParseDocument(file, text string) (*ReferenceDocument, error) {
	text = strings.ReplaceAll(strings.ToValidUTF8(text, "\ufffd"), "\r\n", "\n")
	r := documentParser{ReferenceDocument: ReferenceDocument{file: file}, lines: strings.Split(text, "\n")}
	parseBlock := r.parseRSTBlock
	if strings.HasSuffix(file, ".md") || strings.HasPrefix(text, "# ") {
		parseBlock = r.parseMarkdownBlock
	}
	for r.pos < len(r.lines) {
		if err := parseBlock(); err != nil {
			return nil, err
		}
	}
	r.endRun()
	hasTable := slices.ContainsFunc(r.runs, func(run *ReferenceDocument) bool { return run.nodes > 0 })
	if !hasTable && !r.isEmptyRun {
		return nil, fmt.Errorf("%s: no trace table found: expected a table with the columns Role, Op and Delta for each node, "+
			"as \"raftplay export\" writes in the rst and markdown formats", file)
	}
	r.runs[0].LaterRuns = r.runs[1:]
	return r.runs[0], nil
}

type documentParser struct {
	ReferenceDocument // ReferenceDocument is the run that is being parsed.

	runs       []*ReferenceDocument // runs holds the runs that have ended.
	lines      []string
	pos        int
	isEmptyRun bool // isEmptyRun is true if the document states that it has no events.
	inDetails  bool // inDetails is true inside a details element of a Markdown document.
}

// endRun adds the current run to r.runs and starts an empty one.
func (r *documentParser) endRun() {
	run := r.ReferenceDocument
	run.sections = slices.DeleteFunc(run.sections, func(s referenceSection) bool { return len(s.rows) == 0 && s.number == 0 })
	r.runs, r.ReferenceDocument = append(r.runs, &run), ReferenceDocument{file: r.file}
}

// startsNextRun reports whether the top-level title on the current line is that of the next run.
func (r *documentParser) startsNextRun(title string) bool {
	isFirstTitle := r.pos <= 1
	return !isFirstTitle && strings.HasSuffix(sanitizeLine(unescape(title)), LaterRunTitle("", len(r.runs)+2))
}

// parseRSTBlock consumes a title, a block of code, a table or one line of anything else.
func (r *documentParser) parseRSTBlock() error {
	switch line := r.lines[r.pos]; {
	case r.pos+1 < len(r.lines) && isTitle(line, r.lines[r.pos+1]):
		hasOverline := r.pos > 0 && r.lines[r.pos-1] == r.lines[r.pos+1]
		isDocumentTitle := hasOverline && r.pos == 1
		isRunTitle := hasOverline && r.startsNextRun(line)
		if isRunTitle {
			r.endRun()
		}
		r.startSection(line, isDocumentTitle || isRunTitle)
		r.pos += 2
	case startsLiteralBlock(line):
		r.skipIndented()
	case isTableBorder(line):
		return r.addTable(r.parseGridRows())
	default:
		r.parseText(".. ")
	}
	return nil
}

// parseMarkdownBlock consumes a heading, a block of code, a trace table or one line of anything else.
func (r *documentParser) parseMarkdownBlock() error {
	switch line := r.lines[r.pos]; {
	case strings.HasPrefix(line, "# ") && r.startsNextRun(line):
		r.endRun()
		r.pos++
	case strings.HasPrefix(line, "## "):
		r.startSection(line[len("## "):], false)
		r.pos++
	case strings.HasPrefix(line, "```"):
		r.skipFenced()
	case strings.HasPrefix(line, "<details"), strings.HasPrefix(line, "</details"):
		r.inDetails = line[1] != '/'
		r.pos++
	case r.inDetails && strings.HasPrefix(line, "|"): // A table outside of the element is part of the author's text.
		return r.addTable(r.parsePipeRows())
	default:
		r.parseText("<!-- ")
	}
	return nil
}

// parseText consumes a line of text or a comment, which starts with commentMarker.
func (r *documentParser) parseText(commentMarker string) {
	line := r.lines[r.pos]
	r.pos++
	r.isEmptyRun = r.isEmptyRun || strings.HasPrefix(line, noEvents)
	comment, isComment := strings.CutPrefix(line, commentMarker)
	if !isComment {
		return
	}
	var number int
	if _, err := fmt.Sscanf(comment, excerptComment, &number); err == nil {
		r.excerpt = number
	}
	if data, isSetup := strings.CutPrefix(comment, setupComment); isSetup {
		var setup Setup
		if err := json.NewDecoder(strings.NewReader(data)).Decode(&setup); err == nil { // A decoder ignores the end of an HTML comment.
			r.Setup = setup
		}
	}
}

// numberedTitle matches a title that starts a section even if no table follows.
var numberedTitle = regexp.MustCompile(`(?i)^section (\d{1,9})\b`)

// startSection starts a section at the title on the current line. After the first numbered title, it
// ignores titles without a number.
func (r *documentParser) startSection(title string, isDocumentTitle bool) {
	title = sanitizeLine(unescape(title))
	number := 0
	if match := numberedTitle.FindStringSubmatch(title); match != nil && !isDocumentTitle { // The title of a run can also start with "Section 1".
		number, _ = strconv.Atoi(match[1]) // The pattern matches only valid numbers.
	}
	if number > 0 || !r.numbered {
		r.numbered = number > 0
		r.sections = append(r.sections, referenceSection{line: r.pos + 1, title: title, number: number})
	}
}

// addTable adds the rows of a trace table to the current section. It ignores any other table.
func (r *documentParser) addTable(rows []referenceRow) error {
	head := slices.IndexFunc(rows, func(row referenceRow) bool { return isTraceTableHeader(row.cells) })
	if head < 0 {
		return nil
	}
	nodes := len(rows[head].cells) / 3
	location := func(line int) string { return fmt.Sprintf("%s:%d: ", r.file, line) }
	switch {
	case nodes > raft.MaxNodes:
		return fmt.Errorf("%sthe table has %d nodes, but a cluster has at most %d", location(rows[head].line), nodes, raft.MaxNodes)
	case nodes < r.nodes:
		return fmt.Errorf("%sthe table has %d nodes, but earlier tables have %d", location(rows[head].line), nodes, r.nodes)
	}
	r.nodes = nodes
	if head > 0 {
		names := slices.Compact(slices.Clone(rows[head-1].cells))
		if want := nodeNames(nodes); !slices.Equal(names, want) {
			return fmt.Errorf("%sthe columns are for %s, but must be for %s in that order",
				location(rows[head-1].line), strings.Join(names, ", "), strings.Join(want, ", "))
		}
	}
	if len(r.sections) == 0 {
		r.sections = append(r.sections, referenceSection{line: rows[0].line})
	}
	section := &r.sections[len(r.sections)-1]
	for _, row := range rows[head+1:] {
		if len(row.cells) == 1 { // A single cell is a remark that spans all columns.
			continue
		}
		if len(row.cells) != 3*nodes {
			return fmt.Errorf("%sthe row has %d cells, but the table has %d columns", location(row.line), len(row.cells), 3*nodes)
		}
		section.rows = append(section.rows, row)
	}
	return nil
}

// parseGridRows consumes a grid table and returns its rows. It joins cells that wrap over several
// lines.
func (r *documentParser) parseGridRows() []referenceRow {
	var rows []referenceRow
	open := false
	for ; r.pos < len(r.lines); r.pos++ {
		line := strings.TrimSpace(r.lines[r.pos])
		if isTableBorder(line) {
			open = false
			continue
		}
		if !strings.HasPrefix(line, "|") {
			break
		}
		cells := splitCells(line)
		if !open {
			rows = append(rows, referenceRow{line: r.pos + 1, cells: make([]string, len(cells))})
			open = true
		}
		row := &rows[len(rows)-1]
		for i, cell := range cells {
			if i == len(row.cells) {
				row.cells = append(row.cells, "")
			}
			row.cells[i] = strings.TrimSpace(row.cells[i] + " " + cell)
		}
	}
	return rows
}

// parsePipeRows consumes a Markdown table and returns its rows. It divides a header with cells such as
// "N-1 Role" into the two rows that a grid table has.
func (r *documentParser) parsePipeRows() []referenceRow {
	names, columns := referenceRow{line: r.pos + 1}, referenceRow{line: r.pos + 1}
	for _, cell := range splitCells(r.lines[r.pos]) {
		name, column, _ := strings.Cut(cell, " ")
		names.cells, columns.cells = append(names.cells, name), append(columns.cells, column)
	}
	rows := []referenceRow{names, columns}
	for r.pos++; r.pos < len(r.lines) && strings.HasPrefix(r.lines[r.pos], "|"); r.pos++ {
		isDelimiter := r.pos == columns.line
		if !isDelimiter {
			rows = append(rows, referenceRow{line: r.pos + 1, cells: splitCells(r.lines[r.pos])})
		}
	}
	return rows
}

// cellPattern matches a pipe and the cell that follows it, in which a backslash escapes a pipe.
var cellPattern = regexp.MustCompile(`\|((?:\\.|[^|])*)`)

// splitCells returns the text of the cells in a line of a table, which starts with a pipe.
func splitCells(line string) (cells []string) {
	for _, match := range cellPattern.FindAllStringSubmatch(strings.TrimSuffix(strings.TrimSpace(line), "|"), -1) {
		cells = append(cells, sanitizeLine(unescape(match[1])))
	}
	return cells
}

var escapePattern = regexp.MustCompile(`\\(.)`)

// unescape removes the backslashes with which both markup languages escape a character.
func unescape(s string) string { return escapePattern.ReplaceAllString(s, "$1") }

// skipFenced skips the fenced block of code that starts on the current line.
func (r *documentParser) skipFenced() {
	line := r.lines[r.pos]
	fence := line[:len(line)-len(strings.TrimLeft(line, "`"))]
	r.pos++
	if strings.Contains(line[len(fence):], "`") { // The line is a paragraph that starts with a code span.
		return
	}
	for r.pos < len(r.lines) && !strings.HasPrefix(r.lines[r.pos], fence) {
		r.pos++
	}
	r.pos++
}

// skipIndented skips the current line and the indented block that follows it.
func (r *documentParser) skipIndented() {
	baseIndent := indentOf(r.lines[r.pos])
	for r.pos++; r.pos < len(r.lines); r.pos++ {
		if line := r.lines[r.pos]; strings.TrimSpace(line) != "" && indentOf(line) <= baseIndent {
			return
		}
	}
}

func indentOf(line string) int { return len(line) - len(strings.TrimLeft(line, " \t")) }

// startsLiteralBlock reports whether line introduces an indented block of code.
func startsLiteralBlock(line string) bool {
	line = strings.TrimSpace(line)
	if directive, is := strings.CutPrefix(line, ".. "); is {
		name, _, _ := strings.Cut(directive, "::")
		return slices.Contains([]string{"code", "code-block", "sourcecode", "parsed-literal", "uml"}, name)
	}
	return strings.HasSuffix(line, "::")
}

// isTableBorder reports whether line is a horizontal border of a grid table.
func isTableBorder(line string) bool {
	line = strings.TrimSpace(line)
	hasCorners := strings.HasPrefix(line, "+") && strings.HasSuffix(line, "+")
	return hasCorners && strings.Trim(line, "+-=") == "" && strings.ContainsAny(line, "-=")
}

// isTitle reports whether line is text and below is a title underline.
func isTitle(line, below string) bool {
	below = strings.TrimSpace(below)
	if !hasLetterOrDigit(line) || len(below) < 3 {
		return false
	}
	isPunctuation := below[0] < unicode.MaxASCII && unicode.In(rune(below[0]), unicode.Punct, unicode.Symbol)
	return isPunctuation && strings.Trim(below, below[:1]) == ""
}

// hasLetterOrDigit reports whether line contains a letter or a digit.
func hasLetterOrDigit(line string) bool {
	return strings.ContainsFunc(line, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
}

// isTraceTableHeader reports whether cells are the column headings of a trace table.
func isTraceTableHeader(cells []string) bool {
	for i, cell := range cells {
		if !strings.EqualFold(cell, []string{"Role", "Op", "Delta"}[i%3]) {
			return false
		}
	}
	return len(cells) > 0 && len(cells)%3 == 0
}

// sanitizeLine returns s as one line with its control characters replaced, so that it is safe to
// print to a terminal.
func sanitizeLine(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return '\ufffd'
		}
		return r
	}, collapseWhitespace(s))
}
