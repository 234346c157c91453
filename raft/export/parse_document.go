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

	// LaterRuns holds the parts of the document for runs 2 and up. All other fields and the methods
	// cover only the first run.
	LaterRuns []*ReferenceDocument

	file     string
	nodes    int  // nodes is 0 if the document states that it has no events.
	numbered bool // numbered is true if the section titles have the form "Section 1".
	excerpt  int  // excerpt is the number of the only section that the document claims to have, or 0 for a whole run.
	sections []referenceSection
}

// IsExcerpt reports whether the document states that it has only one section of a run.
func (r *ReferenceDocument) IsExcerpt() bool { return r.excerpt != 0 }

// LaterRunTitle returns the title that starts the part of a document for the run with the given
// number, which is at least 2.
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
	parser := documentParser{ReferenceDocument: ReferenceDocument{file: file}, lines: strings.Split(text, "\n")}
	parseBlock := parser.parseRSTBlock
	if strings.HasSuffix(file, ".md") || strings.HasPrefix(text, "# ") {
		parseBlock = parser.parseMarkdownBlock
	}

	for parser.pos < len(parser.lines) { // Each block consumes at least one line.
		if err := parseBlock(); err != nil {
			return nil, err
		}
	}
	parser.endRun() // There is now at least one run.

	hasTable := slices.ContainsFunc(parser.runs, func(run *ReferenceDocument) bool { return run.nodes > 0 })
	if !hasTable && !parser.isEmptyRun {
		return nil, fmt.Errorf("%s: no trace table found: "+
			"expected a table with the columns Role, Op and Delta for each node, "+
			"as \"raftplay export\" writes in the rst and markdown formats", file)
	}

	firstRun := parser.runs[0]
	firstRun.LaterRuns = parser.runs[1:]
	return firstRun, nil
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

	// A title without a number starts a section only if a trace table follows it.
	run.sections = slices.DeleteFunc(run.sections, func(s referenceSection) bool {
		return len(s.rows) == 0 && s.number == 0
	})

	r.runs = append(r.runs, &run)
	r.ReferenceDocument = ReferenceDocument{file: r.file}
}

// startsNextRun reports whether the top-level title on the current line is that of the next run.
func (r *documentParser) startsNextRun(title string) bool {
	isFirstTitle := r.pos <= 1
	return !isFirstTitle && strings.HasSuffix(sanitizeLine(unescape(title)), LaterRunTitle("", len(r.runs)+2))
}

// parseRSTBlock consumes a title, a block of code, a table or one line of anything else.
func (r *documentParser) parseRSTBlock() error {
	line := r.lines[r.pos]
	hasNextLine := r.pos+1 < len(r.lines)
	switch {
	case hasNextLine && isTitle(line, r.lines[r.pos+1]):
		r.parseRSTTitle()
	case startsLiteralBlock(line):
		r.skipIndented()
	case isTableBorder(line):
		return r.addTable(r.parseGridRows())
	default:
		const commentMarker = ".. "
		r.parseText(commentMarker)
	}
	return nil
}

// parseRSTTitle consumes a title and its underline. A title counts as that of the document or of a
// later run only if it also has an overline.
func (r *documentParser) parseRSTTitle() {
	title := r.lines[r.pos]
	underline := r.lines[r.pos+1]
	hasOverline := r.pos > 0 && r.lines[r.pos-1] == underline
	isDocumentTitle := hasOverline && r.pos == 1 // The overline is the document's first line.
	isRunTitle := hasOverline && r.startsNextRun(title)

	if isRunTitle {
		r.endRun()
	}
	r.startSection(title, isDocumentTitle || isRunTitle)
	r.pos += 2
}

// parseMarkdownBlock consumes a heading, a block of code, a trace table or one line of anything else.
func (r *documentParser) parseMarkdownBlock() error {
	switch line := r.lines[r.pos]; {
	case strings.HasPrefix(line, "# ") && r.startsNextRun(line):
		r.endRun()
		r.pos++
	case strings.HasPrefix(line, "## "):
		const isDocumentTitle = false
		r.startSection(strings.TrimPrefix(line, "## "), isDocumentTitle)
		r.pos++
	case strings.HasPrefix(line, "```"):
		r.skipFenced()
	case strings.HasPrefix(line, "<details"):
		r.inDetails = true
		r.pos++
	case strings.HasPrefix(line, "</details"):
		r.inDetails = false
		r.pos++
	case r.inDetails && strings.HasPrefix(line, "|"): // A table outside of the element is part of the author's text.
		return r.addTable(r.parsePipeRows())
	default:
		const commentMarker = "<!-- "
		r.parseText(commentMarker)
	}
	return nil
}

// parseText consumes a line of text or a comment, which starts with commentMarker.
func (r *documentParser) parseText(commentMarker string) {
	line := r.lines[r.pos]
	r.pos++

	if strings.HasPrefix(line, noEvents) {
		r.isEmptyRun = true
	}
	if comment, isComment := strings.CutPrefix(line, commentMarker); isComment {
		r.parseComment(comment)
	}
}

// parseComment reads the excerpt number or the setup that [Export] stores in a comment. It ignores any
// other comment, including a malformed one.
func (r *documentParser) parseComment(comment string) {
	var number int
	if _, err := fmt.Sscanf(comment, excerptComment, &number); err == nil {
		r.excerpt = number
	}

	if data, isSetup := strings.CutPrefix(comment, setupComment); isSetup {
		// Unlike json.Unmarshal, a decoder ignores the "-->" that ends an HTML comment.
		var setup Setup
		if err := json.NewDecoder(strings.NewReader(data)).Decode(&setup); err == nil {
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
	match := numberedTitle.FindStringSubmatch(title)
	if match != nil && !isDocumentTitle { // The title of a run can also start with "Section 1".
		number, _ = strconv.Atoi(match[1]) // The pattern matches only valid numbers.
	}

	hasNumber := number > 0
	if r.numbered && !hasNumber {
		return
	}
	r.numbered = hasNumber
	r.sections = append(r.sections, referenceSection{line: r.pos + 1, title: title, number: number})
}

// addTable adds the rows of a trace table to the current section. It ignores any other table.
func (r *documentParser) addTable(rows []referenceRow) error {
	lastHeaderRow := slices.IndexFunc(rows, func(row referenceRow) bool { return isTraceTableHeader(row.cells) })
	if lastHeaderRow < 0 {
		return nil
	}
	header, body := rows[:lastHeaderRow+1], rows[lastHeaderRow+1:]

	nodes, err := r.parseTableHeader(header)
	if err != nil {
		return err
	}
	r.nodes = nodes

	if len(r.sections) == 0 { // A table that precedes all titles gets a section without a title.
		r.sections = append(r.sections, referenceSection{line: rows[0].line})
	}
	section := &r.sections[len(r.sections)-1]
	columns := columnsPerNode * nodes
	for _, row := range body {
		if len(row.cells) == 1 { // A single cell is a remark that spans all columns.
			continue
		}
		if len(row.cells) != columns {
			return fmt.Errorf("%s:%d: the row has %d cells, but the table has %d columns",
				r.file, row.line, len(row.cells), columns)
		}
		section.rows = append(section.rows, row)
	}
	return nil
}

// parseTableHeader validates the header of a trace table and returns its number of nodes. The last row
// has the column headings. The row above it, if there is one, must name the nodes.
func (r *documentParser) parseTableHeader(header []referenceRow) (nodes int, err error) {
	headings := header[len(header)-1]
	nodes = len(headings.cells) / columnsPerNode
	if nodes > raft.MaxNodes {
		return 0, fmt.Errorf("%s:%d: the table has %d nodes, but a cluster has at most %d",
			r.file, headings.line, nodes, raft.MaxNodes)
	}
	if nodes < r.nodes {
		return 0, fmt.Errorf("%s:%d: the table has %d nodes, but earlier tables have %d",
			r.file, headings.line, nodes, r.nodes)
	}
	if len(header) == 1 {
		return nodes, nil
	}

	nameRow := header[len(header)-2]
	names := slices.Compact(slices.Clone(nameRow.cells)) // A name may be repeated above each of its columns.
	if want := nodeNames(nodes); !slices.Equal(names, want) {
		return 0, fmt.Errorf("%s:%d: the columns are for %s, but must be for %s in that order",
			r.file, nameRow.line, strings.Join(names, ", "), strings.Join(want, ", "))
	}
	return nodes, nil
}

// parseGridRows consumes a grid table and returns its rows. It joins cells that wrap over several
// lines.
func (r *documentParser) parseGridRows() []referenceRow {
	var rows []referenceRow
	startsRow := true // All lines between two borders belong to one row.
	for ; r.pos < len(r.lines); r.pos++ {
		line := strings.TrimSpace(r.lines[r.pos])
		if isTableBorder(line) {
			startsRow = true
			continue
		}
		if !strings.HasPrefix(line, "|") {
			break
		}

		if startsRow {
			rows = append(rows, referenceRow{line: r.pos + 1})
			startsRow = false
		}
		rows[len(rows)-1].addLine(splitCells(line))
	}
	return rows
}

// addLine appends the cells of one line of text to the row's cells, and adds any columns that the row lacks.
func (row *referenceRow) addLine(cells []string) {
	for i, cell := range cells {
		if i == len(row.cells) {
			row.cells = append(row.cells, "")
		}
		row.cells[i] = strings.TrimSpace(row.cells[i] + " " + cell)
	}
}

// parsePipeRows consumes a Markdown table and returns its rows. It divides a header with cells such as
// "N-1 Role" into the two rows that a grid table has.
func (r *documentParser) parsePipeRows() []referenceRow {
	names := referenceRow{line: r.pos + 1}
	columns := referenceRow{line: r.pos + 1}
	for _, cell := range splitCells(r.lines[r.pos]) {
		name, column, _ := strings.Cut(cell, " ")
		names.cells = append(names.cells, name)
		columns.cells = append(columns.cells, column)
	}
	rows := []referenceRow{names, columns}
	r.pos++

	delimiterPos := r.pos // A line such as "|---|---|" follows the header.
	for ; r.pos < len(r.lines) && strings.HasPrefix(r.lines[r.pos], "|"); r.pos++ {
		if r.pos != delimiterPos {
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
	afterFence := strings.TrimLeft(line, "`")
	fence := strings.TrimSuffix(line, afterFence)
	r.pos++
	if strings.Contains(afterFence, "`") { // The line is a paragraph that starts with a code span.
		return
	}

	for r.pos < len(r.lines) && !strings.HasPrefix(r.lines[r.pos], fence) {
		r.pos++
	}
	r.pos++ // Skip the closing fence.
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
	if directive, isDirective := strings.CutPrefix(line, ".. "); isDirective {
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
	const minUnderlineLength = 3
	below = strings.TrimSpace(below)
	if !hasLetterOrDigit(line) || len(below) < minUnderlineLength {
		return false
	}

	// An underline repeats one ASCII punctuation character.
	first := rune(below[0])
	isPunctuation := first < unicode.MaxASCII && unicode.In(first, unicode.Punct, unicode.Symbol)
	return isPunctuation && strings.Trim(below, string(first)) == ""
}

// hasLetterOrDigit reports whether line contains a letter or a digit.
func hasLetterOrDigit(line string) bool {
	return strings.ContainsFunc(line, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
}

// isTraceTableHeader reports whether cells are the column headings of a trace table.
func isTraceTableHeader(cells []string) bool {
	for i, cell := range cells {
		if !strings.EqualFold(cell, gridColumns[i%columnsPerNode]) {
			return false
		}
	}
	return len(cells) > 0 && len(cells)%columnsPerNode == 0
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
