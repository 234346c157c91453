package export

import (
	"strconv"
	"strings"

	"raftplay/raft/export/markdown"
)

// proseToRST converts scenario text from Markdown to reStructuredText. All text is escaped, so
// the input cannot add directives or section titles to the exported document.
func proseToRST(source string) string { return renderRSTBlocks(markdown.Parse(source)) }

// inlineToRST is like proseToRST for a single line of text, such as a question.
func inlineToRST(source string) string { return renderRSTLine(markdown.ParseInline(source)) }

// renderRSTBlocks returns blocks separated by blank lines. Headings become bold paragraphs so
// that they do not disturb the outline of the exported document.
func renderRSTBlocks(blocks []markdown.Node) string {
	var out []string
	for _, n := range blocks {
		switch n.Kind {
		case markdown.Paragraph:
			out = append(out, renderRSTLine(n.Children)+"\n")
		case markdown.Heading:
			out = append(out, renderRSTLine(wrapInBold(n.Children))+"\n")
		case markdown.CodeBlock:
			out = append(out, "::\n\n"+indent(n.Text, "    "))
		case markdown.Quote:
			// The empty comment keeps the indented lines from continuing the previous block.
			out = append(out, "..\n\n"+indent(renderRSTBlocks(n.Children), "    "))
		case markdown.BulletList, markdown.OrderedList:
			for i, item := range n.Children {
				out = append(out, formatListItem(rstListMarker(n, i), renderRSTBlocks(item.Children)))
			}
		case markdown.Divider:
			// An RST transition is not allowed in a list or at the start or end of a section.
			out = append(out, `\* \* \*`+"\n")
		case markdown.Table:
			out = append(out, renderRSTTable(n.Children))
		}
	}
	return strings.Join(out, "\n")
}

// rstListMarker returns the marker for the item of list at position i, counting from 0.
func rstListMarker(list markdown.Node, i int) string {
	switch {
	case list.Kind == markdown.BulletList:
		return "- "
	case i == 0 && list.Start > 1:
		return strconv.Itoa(list.Start) + ". "
	default:
		return "#. " // RST numbers these items automatically.
	}
}

// renderRSTTable renders rows, starting with the header, as a list-table directive. Its content is a
// list of rows, each of which is a list of cells.
func renderRSTTable(rows []markdown.Node) string {
	var b strings.Builder
	b.WriteString(".. list-table::\n")
	if len(rows) > 1 { // RST rejects a table that has only a header.
		b.WriteString("   :header-rows: 1\n")
	}
	b.WriteString("\n")

	for _, row := range rows {
		var cells strings.Builder
		for _, cell := range row.Children {
			cells.WriteString(formatListItem("- ", renderRSTLine(cell.Children)))
		}
		b.WriteString(indent(formatListItem("* ", cells.String()), "   "))
	}
	return b.String()
}

// renderRSTLine renders the content of a block as one line.
func renderRSTLine(inlines []markdown.Node) string {
	var b strings.Builder
	for _, span := range appendRSTSpans(nil, inlines, "") {
		// Inline markup must be set off by whitespace. An escaped space does that invisibly.
		written := b.String()
		isSeparated := written == "" || strings.HasSuffix(written, " ") || strings.HasPrefix(span, " ")
		if !isSeparated {
			b.WriteString(`\ `)
		}
		b.WriteString(span)
	}

	line := strings.TrimSpace(b.String())
	if strings.HasPrefix(line, rstLiteralRole) { // escapeRSTLineStart would break the role by escaping its colon.
		return `\ ` + line
	}
	if strings.HasSuffix(line, "::") { // A final double colon would start a literal block.
		line = strings.TrimSuffix(line, ":") + `\:`
	}
	return escapeRSTLineStart(line)
}

// rstLiteralRole starts a code span in which backticks can be escaped.
const rstLiteralRole = ":literal:`"

// appendRSTSpans appends the RST for each inline node to spans, and surrounds text with marker.
// RST cannot nest inline markup, so the innermost style wins and link labels are plain text.
func appendRSTSpans(spans []string, inlines []markdown.Node, marker string) []string {
	for _, n := range inlines {
		switch n.Kind {
		case markdown.Text:
			spans = append(spans, wrapTrimmed(marker, escapeRST(n.Text)))
		case markdown.Code:
			spans = append(spans, renderRSTCodeSpan(n.Text))
		case markdown.Emphasis:
			spans = appendRSTSpans(spans, n.Children, "*")
		case markdown.Strong:
			spans = appendRSTSpans(spans, n.Children, "**")
		case markdown.Link:
			spans = append(spans, renderRSTLink(n))
		case markdown.LineBreak:
			spans = append(spans, " ")
		}
	}
	return spans
}

// renderRSTCodeSpan returns a code span. It uses the literal role if code has backticks to escape.
func renderRSTCodeSpan(code string) string {
	if strings.Contains(code, "`") {
		return rstLiteralRole + escapeRST(strings.TrimSpace(code)) + "`"
	}
	return wrapTrimmed("``", code)
}

// renderRSTLink returns an anonymous link of the form `label <URL>`__.
func renderRSTLink(link markdown.Node) string {
	// RST would read a URL that ends in an underscore as a reference name.
	target := link.URL
	if before, found := strings.CutSuffix(target, "_"); found {
		target = before + "%5F"
	}

	label := escapeRST(strings.TrimSpace(markdown.PlainText(link.Children)))
	content := strings.TrimSpace(label + " <" + target + ">") // The label may be empty.
	return "`" + content + "`__"
}
