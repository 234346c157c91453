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
				marker := "#. "
				if n.Kind == markdown.BulletList {
					marker = "- "
				} else if i == 0 && n.Start > 1 {
					marker = strconv.Itoa(n.Start) + ". "
				}
				out = append(out, formatListItem(marker, renderRSTBlocks(item.Children)))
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
		if before := b.String(); before != "" && !strings.HasSuffix(before, " ") && !strings.HasPrefix(span, " ") {
			b.WriteString(`\ `)
		}
		b.WriteString(span)
	}
	line := strings.TrimSpace(b.String())
	if strings.HasPrefix(line, rstLiteralRole) {
		return `\ ` + line
	}
	if strings.HasSuffix(line, "::") {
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
			if strings.Contains(n.Text, "`") {
				spans = append(spans, rstLiteralRole+escapeRST(strings.TrimSpace(n.Text))+"`")
			} else {
				spans = append(spans, wrapTrimmed("``", n.Text))
			}
		case markdown.Emphasis:
			spans = appendRSTSpans(spans, n.Children, "*")
		case markdown.Strong:
			spans = appendRSTSpans(spans, n.Children, "**")
		case markdown.Link:
			target := n.URL
			if before, found := strings.CutSuffix(target, "_"); found { // RST would read a URL that ends in an underscore as a reference name.
				target = before + "%5F"
			}
			label := escapeRST(strings.TrimSpace(markdown.PlainText(n.Children)))
			spans = append(spans, "`"+strings.TrimSpace(label+" <"+target+">")+"`__")
		case markdown.LineBreak:
			spans = append(spans, " ")
		}
	}
	return spans
}
