package main

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"raftplay/scenarios/lang/yaml"
	"raftplay/server/link"
	"raftplay/server/sanitize"
)

// homework holds the input of "raftplay grade".
type homework struct {
	columns  []string // the headings of the parts of a student's name
	students []*submitter
}

// submitter is a student and everything that the student submitted.
type submitter struct {
	name     []string // the cells that identify the student, such as a name and an ID
	payloads []string
	problem  string // why the submitted text has no payload, if known
}

// linkPrefix matches the end of a share link's address, even if a mail program has wrapped or percent-encoded it.
const linkPrefix = `(?i)(?:(?:#|%23)\s*(?:/|%2F)\s*r\s*(?:/|%2F)|/embed[\w.?&;=]*#)`

// maxWrappedLength bounds the quadratic search for the end of a wrapped link, in characters.
const maxWrappedLength = 10_000

var (
	payloadPattern     = regexp.MustCompile(linkPrefix + `([\w-]{2,})|^\s*([1-3][\w-]{40,})\s*$`)
	wrappedLinkPattern = regexp.MustCompile(linkPrefix + `\s*[\w-]+(?:\s+[\w-]+){0,200}`)
	nameHeadingPattern = regexp.MustCompile(`(?i)^[^\d@]*(name|student|mail|user|login|matri|(\b|_)id\b)[^\d@]*$`)
	dataHeadingPattern = regexp.MustCompile(`(?i)^[^/]*(link|url|solution|answer|file|course|assignment|section|group|submission|response)[^/]*$`)
	timePattern        = regexp.MustCompile(`^\d+[-/.]\d+[-/.]\d+\b|\d:\d\d`)
)

// findPayloads returns the distinct payloads of the share links in text.
func findPayloads(text string) (payloads []string) {
	for _, match := range payloadPattern.FindAllStringSubmatch(text, -1) {
		payloads = append(payloads, match[1]+match[2])
	}
	return slices.Compact(payloads)
}

// unwrapLinks removes the line breaks and spaces inside links. A payload's checksum tells where it ends.
func unwrapLinks(text string) string {
	return wrappedLinkPattern.ReplaceAllStringFunc(text, func(match string) string {
		// The match can include words that follow the link, so join one word at a time until the payload is valid.
		joined := ""
		rest := match
		for word := range strings.FieldsSeq(match) {
			joined += word
			_, rest, _ = strings.Cut(rest, word)

			payload := strings.Join(findPayloads(joined), "")
			if _, err := link.Unpack(payload); err == nil {
				return joined + rest
			}
			if len(joined) > maxWrappedLength {
				break
			}
		}
		return match
	})
}

// cleanLine makes untrusted text safe to print on one line of at most limit characters.
func cleanLine(text string, limit int) string {
	return fmt.Sprintf("%.*s", limit, strings.Join(strings.Fields(sanitize.Clean(text)), " "))
}

// add records the links in cells as submitted by the named student.
func (h *homework) add(name, cells []string) {
	s := h.findOrAddStudent(name)
	for _, cell := range cells {
		s.payloads = append(s.payloads, findPayloads(cell)...)

		// The problem is shown only if the student has no payload at all.
		if slices.ContainsFunc(strings.Fields(cell), shortLinkPattern.MatchString) {
			s.problem = "a short link does not contain the run: open it in a browser, " +
				"choose Share and copy the full link"
		} else if strings.Contains(cell, "://") {
			s.problem = `the address does not contain a run: solve the challenge and choose "Copy my solution"`
		}
	}
}

// findOrAddStudent returns the student whose name has the given cells, ignoring case. It cleans the cells in place,
// and makes sure that h has a column for each one.
func (h *homework) findOrAddStudent(name []string) *submitter {
	for i := range name {
		name[i] = cleanLine(name[i], maxNameCellLength)
	}
	for len(h.columns) < len(name) {
		h.columns = append(h.columns, "student")
	}

	for _, s := range h.students {
		if slices.EqualFunc(s.name, name, strings.EqualFold) {
			return s
		}
	}
	s := &submitter{name: name}
	h.students = append(h.students, s)
	return s
}

// addArgument reads the nth LINK argument. Only a CSV file that cannot be read is an error, because other
// arguments come from students.
func (h *homework) addArgument(arg string, n int, stdin io.Reader) error {
	if arg == "-" {
		data, err := io.ReadAll(stdin)
		if err != nil {
			return err
		}
		h.addTable("standard input", parseCSV(decodeSubmission(data)))
		return nil
	}

	// Only the extension identifies a table, because a student can write a file whose lines look like a table's rows.
	extension := strings.ToLower(filepath.Ext(arg))
	isTable := extension == ".csv" || extension == ".tsv"
	data, err := os.ReadFile(arg)
	switch {
	case err != nil && isTable:
		return err
	case err != nil:
		h.addLink(arg, n)
	case isTable:
		h.addTable(arg, parseCSV(decodeSubmission(data)))
	default:
		h.add([]string{arg}, []string{decodeSubmission(data)})
	}
	return nil
}

// addLink adds the nth LINK argument, which is not a readable file, as the submission of a student named "link n".
func (h *homework) addLink(arg string, n int) {
	h.add([]string{fmt.Sprint("link ", n)}, []string{unwrapLinks(arg)})
	s := h.students[len(h.students)-1]
	excerpt := quoteArgument(fmt.Sprintf("%.60s", arg))
	s.problem = cmp.Or(s.problem, excerpt+" is not a link or a readable file")
}

// decodeSubmission returns the content of a file as sanitized UTF-8, with Unix line endings and unwrapped links.
func decodeSubmission(data []byte) string {
	data = yaml.DecodeText(data)
	if !utf8.Valid(data) {
		// Assume Excel's default encoding, in which every byte is valid.
		data, _ = charmap.Windows1252.NewDecoder().Bytes(data)
	}
	text := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(data))
	return unwrapLinks(sanitize.Clean(text))
}

// addTable adds the rows of a file. If no heading names the students, the cells before the link do,
// or else the cell after it.
func (h *homework) addTable(file string, rows [][]string) {
	if len(rows) == 0 {
		return
	}
	linkColumn := findLinkColumn(rows)
	nameColumns, hasHeadings := h.readHeadings(rows[0], linkColumn)

	hasText := func(cells []string) bool { return strings.TrimSpace(strings.Join(cells, "")) != "" }
	for i, row := range rows {
		if i == 0 && hasHeadings {
			continue
		}
		name := selectNameCells(row, nameColumns, linkColumn)
		if hasText(name) {
			h.add(name, row)
		} else if hasText(row) {
			h.add([]string{fmt.Sprintf("row %d of %s", i+1, file)}, row)
		}
	}
}

// findLinkColumn returns the 0-based column in which most rows have their first link. The rows vote, so
// that one student's misplaced link does not change how the others are read.
func findLinkColumn(rows [][]string) int {
	column := 1 // If no row has a link, assume that it would follow the name.
	counts := map[int]int{}
	for _, row := range rows {
		i := slices.IndexFunc(row, payloadPattern.MatchString)
		if i < 0 {
			continue
		}
		counts[i]++
		winsTie := counts[i] == counts[column] && i > column
		if counts[i] > counts[column] || winsTie {
			column = i
		}
	}
	return column
}

// readHeadings reports whether row holds headings, and returns the columns that name the students. It
// adds the headings of those columns to h.columns if that has too few.
func (h *homework) readHeadings(row []string, linkColumn int) (nameColumns []int, hasHeadings bool) {
	// A row with a link, or with nothing in the link's column, belongs to a student.
	if slices.ContainsFunc(row, payloadPattern.MatchString) {
		return nil, false
	}
	if len(row) <= linkColumn || row[linkColumn] == "" {
		return nil, false
	}

	hasEmail := strings.Contains(strings.ToLower(strings.Join(row, " ")), "mail")
	for i, heading := range row {
		isRowNumber := i == 0 && hasEmail && strings.EqualFold(heading, "ID") // as in Microsoft Forms
		switch {
		case dataHeadingPattern.MatchString(heading): // This comes first, so that "File name" names no student.
			hasHeadings = true
		case i != linkColumn && !isRowNumber && nameHeadingPattern.MatchString(heading):
			hasHeadings = true
			nameColumns = append(nameColumns, i)
			if len(nameColumns) > len(h.columns) {
				h.columns = append(h.columns, cleanLine(heading, maxNameCellLength))
			}
		}
	}
	return nameColumns, hasHeadings
}

// selectNameCells returns the cells of row that name the student. Without nameColumns, those are the
// cells before the link, or else the first one after it. A timestamp is never taken for a name.
func selectNameCells(row []string, nameColumns []int, linkColumn int) (name []string) {
	for i, cell := range row {
		switch {
		case nameColumns != nil:
			if slices.Contains(nameColumns, i) {
				name = append(name, cell)
			}
		case i == linkColumn || timePattern.MatchString(cell):
			continue
		case i < linkColumn || name == nil:
			name = append(name, cell)
		}
	}
	return name
}

// parseCSV splits text at the most common separator of its first row. A row with unbalanced quotes
// ends with its line, so that it cannot swallow the rows after it.
func parseCSV(text string) (rows [][]string) {
	separator := detectSeparator(text)
	text = strings.TrimLeft(text, "\n")
	for text != "" {
		// Each row gets a new reader, because a reader that fails may have consumed the following rows.
		reader := csv.NewReader(strings.NewReader(text))
		reader.Comma = rune(separator[0])
		row, err := reader.Read()
		rest := text[reader.InputOffset():]
		if err != nil {
			var line string
			line, rest, _ = strings.Cut(text, "\n")
			row = strings.Split(strings.ReplaceAll(line, `"`, ""), separator)
		}

		rows = append(rows, row)
		text = strings.TrimLeft(rest, "\n")
	}
	return rows
}

// detectSeparator returns the most common separator in the first row of text that has one outside of quotes.
func detectSeparator(text string) string {
	unquoted := regexp.MustCompile(`"[^"]*"`).ReplaceAllString(text, "")
	firstRow := regexp.MustCompile(`.*[\t;,].*`).FindString(unquoted)
	byFrequency := func(a, b string) int { return strings.Count(firstRow, a) - strings.Count(firstRow, b) }
	return slices.MaxFunc([]string{"\t", ";", ","}, byFrequency)
}
