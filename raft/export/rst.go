package export

import (
	"strings"
	"unicode/utf8"
)

// rstWriter writes a document in reStructuredText. Sphinx needs the extensions sphinx_collapse and
// sphinxcontrib.plantuml to build it.
type rstWriter struct {
	out    *chunkWriter
	margin string // margin indents the content of a directive.
}

const rstIndent = "   "

func (w *rstWriter) block(text string) {
	if text != "" {
		w.out.WriteString("\n" + indent(text, w.margin))
	}
}

func (w *rstWriter) title(text string) {
	text = escapeRSTItem(text)
	line := strings.Repeat("=", displayWidth(text))
	w.out.WriteString(line + "\n" + text + "\n" + line + "\n")
}

func (w *rstWriter) heading(text string) {
	text = escapeRST(text)
	w.block("\n" + text + "\n" + strings.Repeat("=", displayWidth(text)))
}

func (w *rstWriter) prose(markdown string) { w.block(proseToRST(markdown)) }

func (w *rstWriter) list(items []string) { w.block(formatList(items, inlineToRST)) }

func (w *rstWriter) warning(text string) {
	w.block(".. warning::\n\n" + rstIndent + escapeRSTItem(text))
}

func (w *rstWriter) comment(text string) { w.block(".. " + text) }

// legendLink refers to the legend by its title. A label would be global in Sphinx, so two documents would conflict.
func (w *rstWriter) legendLink() {
	w.block("The `" + strings.ToLower(legendTitle) + "`_ explains the notation.")
}

// collapse writes a collapsible block, and indents whatever body writes as its content. Calls cannot be nested.
func (w *rstWriter) collapse(summary string, open bool, body func()) {
	w.block(".. collapse:: " + summary)
	if open {
		w.out.WriteString(rstIndent + ":open:\n")
	}
	w.margin = rstIndent
	body()
	w.margin = ""
}

// table writes a grid table whose first headerRows rows are the header. It overwrites the cells of rows.
func (w *rstWriter) table(rows [][]string, headerRows int) {
	escapeCells(rows, escapeRSTItem)
	widths := columnWidths(rows, make([]int, len(rows[0])))
	rowBorder := w.margin + gridBorder("-", widths)
	headerBorder := w.margin + gridBorder("=", widths)

	w.out.WriteString("\n" + rowBorder)
	for i, row := range rows {
		w.out.WriteString(w.margin + "| " + joinPadded(row, widths) + " |\n")
		if i == headerRows-1 {
			w.out.WriteString(headerBorder)
		} else {
			w.out.WriteString(rowBorder)
		}
	}
}

// gridBorder returns a line such as "+----+---+" for a grid table whose cells have the given widths.
func gridBorder(fill string, widths []int) string {
	const padding = 2 // A cell has a space on each side.
	line := "+"
	for _, width := range widths {
		line += strings.Repeat(fill, width+padding) + "+"
	}
	return line + "\n"
}

func (w *rstWriter) diagram(g diagram) {
	var source chunkWriter
	writePlantUMLDiagram(&source, g)
	w.block(".. uml::\n\n" + indent(string(source.buf), rstIndent))
}

// escapeRSTItem escapes plain text for use as a list item or paragraph.
func escapeRSTItem(s string) string { return escapeRSTLineStart(escapeRST(s)) }

// escapeRST escapes the characters that RST treats as inline markup. An underscore is markup only
// at the end of a word, and a double colon only at the end of a paragraph.
func escapeRST(s string) string {
	var b strings.Builder
	for i, r := range s {
		after := s[i+utf8.RuneLen(r):]
		next, _ := utf8.DecodeRuneInString(after)

		isAlwaysMarkup := strings.ContainsRune("\\*`|", r)
		endsReference := r == '_' && !isWordChar(next)
		isFinalDoubleColon := r == ':' && after == "" && strings.HasSuffix(s, "::")
		if isAlwaysMarkup || endsReference || isFinalDoubleColon {
			b.WriteByte('\\')
		}
		b.WriteRune(r)
	}
	return b.String()
}

// escapeRSTLineStart escapes the start of a line if it could begin a list, directive, field, table
// or title underline. A leading asterisk or backtick is left alone, because text is already escaped
// and the character must be intended markup.
func escapeRSTLineStart(s string) string {
	if s == "" || strings.ContainsRune("\\*`", rune(s[0])) {
		return s
	}

	// A line that starts with a word is safe, unless the word could number a list item, as "1." or "a)" does.
	first, _ := utf8.DecodeRuneInString(s)
	firstWord, _, _ := strings.Cut(s, " ")
	mayNumberItem := strings.HasSuffix(firstWord, ".") || strings.HasSuffix(firstWord, ")")
	if isWordChar(first) && !mayNumberItem {
		return s
	}
	return "\\" + s
}

// displayWidth returns an upper bound on the width of s in columns. East Asian characters take two.
func displayWidth(s string) int {
	const firstWideRune = 0x1100 // The Hangul Jamo block starts here.
	width := 0
	for _, r := range s {
		if r >= firstWideRune {
			width += 2
		} else {
			width++
		}
	}
	return width
}

// indent puts prefix before each nonempty line of s. The result ends with exactly one newline.
func indent(s, prefix string) string {
	lines := strings.Split(strings.TrimRight(s, "\n"), "\n")
	for i, line := range lines {
		if line != "" {
			lines[i] = prefix + line
		}
	}
	return strings.Join(lines, "\n") + "\n"
}
