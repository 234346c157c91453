package export

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// markdownWriter writes a document in the Markdown that GitHub renders.
type markdownWriter struct{ out *chunkWriter }

func (w markdownWriter) block(text string) { w.out.WriteString("\n" + text + "\n") }

func (w markdownWriter) title(text string) { w.out.WriteString("# " + escapeMarkdown(text) + "\n") }

func (w markdownWriter) heading(text string) { w.block("## " + escapeMarkdown(text)) }

func (w markdownWriter) prose(markdown string) { w.out.WriteString(proseToMarkdown(markdown)) }

func (w markdownWriter) list(items []string) {
	w.out.WriteString("\n" + formatList(items, inlineToMarkdown))
}

func (w markdownWriter) warning(text string) { w.block("> [!WARNING]\n> " + escapeMarkdown(text)) }

func (w markdownWriter) comment(text string) { w.block("<!-- " + text + " -->") }

func (w markdownWriter) legendLink() {
	name := strings.ToLower(legendTitle)
	w.block("The [" + name + "](#" + strings.ReplaceAll(name, " ", "-") + ") explains the notation.")
}

// collapse writes a details element. GitHub ignores its markdown attribute, without which MkDocs
// would not parse the content.
func (w markdownWriter) collapse(summary string, open bool, body func()) {
	tag := `<details markdown="1"`
	if open {
		tag += " open"
	}
	w.block(tag + ">\n<summary>" + summary + "</summary>")
	body()
	w.block("</details>")
}

// table writes a table, and overwrites the cells of rows. It joins the header rows into one, because
// Markdown allows no more.
func (w markdownWriter) table(rows [][]string, headerRows int) {
	escapeCells(rows, escapeMarkdown)
	header := rows[0]
	for _, row := range rows[1:headerRows] {
		for i, cell := range row {
			header[i] += " " + cell
		}
	}

	delimiter := strings.Repeat("|---", len(header)) + "|"
	w.block("| " + strings.Join(header, " | ") + " |\n" + delimiter)
	for _, row := range rows[headerRows:] {
		w.out.WriteString("| " + strings.Join(row, " | ") + " |\n")
	}
}

func (w markdownWriter) diagram(g diagram) {
	w.block("```mermaid")
	writeMermaidDiagram(w.out, g)
	w.out.WriteString("```\n")
}

// escapeMarkdown escapes every character of s that GitHub could interpret as markup, HTML, a
// character reference, a formula or an automatic link.
func escapeMarkdown(s string) string {
	var b strings.Builder
	for i, r := range s {
		if isMarkdownSyntax(s[:i], r, s[i+utf8.RuneLen(r):]) {
			b.WriteByte('\\')
		}
		b.WriteRune(r)
	}
	return b.String()
}

// isMarkdownSyntax reports whether GitHub could give r a special meaning between the texts before and after.
func isMarkdownSyntax(before string, r rune, after string) bool {
	previous, _ := utf8.DecodeLastRuneInString(before)
	next, _ := utf8.DecodeRuneInString(after)

	switch r {
	case '\\', '`', '*', '[', ']', '<', '>', '|', '~', '&', '$', '#':
		return true
	case '_': // An underscore inside a word is not emphasis.
		return !isWordChar(previous) || !isWordChar(next)
	case ':': // GitHub turns text such as "https://…" into a link.
		return next == '/'
	case '!': // A trailing "!" would turn a following link into an image.
		return after == ""
	case '-', '+', '=': // These can start a list item or the underline of a heading.
		return before == ""
	case '.', ')':
		endsListNumber := before != "" && strings.Trim(before, "0123456789") == ""
		// GitHub turns text that starts with "www." into a link.
		mayStartLink := r == '.' && previous == 'w' && unicode.IsLetter(next)
		return endsListNumber || mayStartLink
	}
	return false
}

func isWordChar(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
