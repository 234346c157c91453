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
		joined, rest := "", match
		for word := range strings.FieldsSeq(match) {
			joined, rest = joined+word, rest[strings.Index(rest, word)+len(word):]
			if _, err := link.Unpack(strings.Join(findPayloads(joined), "")); err == nil {
				return joined + rest
			} else if len(joined) > maxWrappedLength {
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
	for i := range name {
		if name[i] = cleanLine(name[i], 100); i == len(h.columns) {
			h.columns = append(h.columns, "student")
		}
	}
	i := slices.IndexFunc(h.students, func(s *submitter) bool { return slices.EqualFunc(s.name, name, strings.EqualFold) })
	if i < 0 {
		i, h.students = len(h.students), append(h.students, &submitter{name: name})
	}
	for _, cell := range cells {
		s := h.students[i]
		if s.payloads = append(s.payloads, findPayloads(cell)...); slices.ContainsFunc(strings.Fields(cell), shortLinkPattern.MatchString) {
			s.problem = "a short link does not contain the run: open it in a browser, choose Share and copy the full link"
		} else if strings.Contains(cell, "://") {
			s.problem = `the address does not contain a run: solve the challenge and choose "Copy my solution"`
		}
	}
}

// addArgument reads the nth LINK argument. Only a CSV file that cannot be read is an error, because other arguments come from students.
func (h *homework) addArgument(arg string, n int, stdin io.Reader) error {
	data, err := os.ReadFile(arg)
	// Only the extension identifies a table, because a student can write a file whose lines look like a table's rows.
	isTable := slices.Contains([]string{".csv", ".tsv"}, strings.ToLower(filepath.Ext(arg)))
	if arg == "-" {
		data, err = io.ReadAll(stdin)
		arg, isTable = "standard input", true
	}
	if err != nil && isTable {
		return err
	} else if err != nil {
		h.add([]string{fmt.Sprint("link ", n)}, []string{unwrapLinks(arg)})
		s := h.students[len(h.students)-1]
		s.problem = cmp.Or(s.problem, quoteArgument(fmt.Sprintf("%.60s", arg))+" is not a link or a readable file")
		return nil
	}
	if data = yaml.DecodeText(data); !utf8.Valid(data) {
		data, _ = charmap.Windows1252.NewDecoder().Bytes(data) // Excel's default encoding, in which every byte is valid.
	}
	text := unwrapLinks(sanitize.Clean(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(data))))
	if isTable {
		h.addTable(arg, parseCSV(text))
	} else {
		h.add([]string{arg}, []string{text})
	}
	return nil
}

// addTable adds the rows of a file. If no heading names the students, the cells before the link do, or else the cell after it.
func (h *homework) addTable(file string, rows [][]string) {
	linkColumn := findLinkColumn(rows)
	var nameColumns []int
	first := 0
	if len(rows) > 0 {
		var hasHeadings bool
		if nameColumns, hasHeadings = h.readHeadings(rows[0], linkColumn); hasHeadings {
			first = 1
		}
	}
	for n := first; n < len(rows); n++ {
		name := selectNameCells(rows[n], nameColumns, linkColumn)
		if strings.TrimSpace(strings.Join(name, "")) != "" {
			h.add(name, rows[n])
		} else if strings.TrimSpace(strings.Join(rows[n], "")) != "" {
			h.add([]string{fmt.Sprintf("row %d of %s", n+1, file)}, rows[n])
		}
	}
}

// findLinkColumn returns the 0-based column in which most rows have their first link. The rows vote, so
// that one student's misplaced link does not change how the others are read.
func findLinkColumn(rows [][]string) int {
	column, counts := 1, map[int]int{}
	for _, row := range rows {
		i := slices.IndexFunc(row, payloadPattern.MatchString)
		if i < 0 {
			continue
		}
		counts[i]++
		if counts[i] > counts[column] || counts[i] == counts[column] && i > column {
			column = i
		}
	}
	return column
}

// readHeadings reports whether row holds headings, and returns the columns that name the students. It
// adds the headings of those columns to h.columns if that has too few.
func (h *homework) readHeadings(row []string, linkColumn int) (nameColumns []int, hasHeadings bool) {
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
		case dataHeadingPattern.MatchString(heading):
			hasHeadings = true
		case i != linkColumn && !isRowNumber && nameHeadingPattern.MatchString(heading):
			hasHeadings = true
			nameColumns = append(nameColumns, i)
			if len(nameColumns) > len(h.columns) {
				h.columns = append(h.columns, cleanLine(heading, 100))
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
		case i < linkColumn || name == nil:
			name = append(name, cell)
		}
	}
	return name
}

// parseCSV splits text at the most common separator of its first row. A row with unbalanced quotes
// ends with its line, so that it cannot swallow the rows after it.
func parseCSV(text string) (rows [][]string) {
	line := regexp.MustCompile(`.*[\t;,].*`).FindString(regexp.MustCompile(`"[^"]*"`).ReplaceAllString(text, ""))
	separator := slices.MaxFunc([]string{"\t", ";", ","}, func(a, b string) int { return strings.Count(line, a) - strings.Count(line, b) })
	for text = strings.TrimLeft(text, "\n"); text != ""; text = strings.TrimLeft(text, "\n") {
		r := csv.NewReader(strings.NewReader(text))
		r.Comma = rune(separator[0])
		row, err := r.Read()
		rest := text[r.InputOffset():]
		if err != nil {
			line, rest, _ = strings.Cut(text, "\n")
			row = strings.Split(strings.ReplaceAll(line, `"`, ""), separator)
		}
		rows, text = append(rows, row), rest
	}
	return rows
}
