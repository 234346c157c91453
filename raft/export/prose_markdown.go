package export

import (
	"strconv"
	"strings"

	"raftplay/raft/export/markdown"
)

// proseToMarkdown rewrites scenario text as Markdown that is safe to publish, with a blank line before
// each block. The text is parsed and written again, rather than copied, so that raw HTML,
// images and unsafe links cannot reach the exported document.
func proseToMarkdown(source string) string {
	if blocks := markdown.Parse(source); len(blocks) > 0 {
		return "\n" + renderMarkdownBlocks(blocks)
	}
	return ""
}

// inlineToMarkdown is like proseToMarkdown for a single line of text, such as a question.
func inlineToMarkdown(source string) string { return renderMarkdownLine(markdown.ParseInline(source)) }

// renderMarkdownBlocks returns blocks separated by blank lines. Headings become bold
// paragraphs so that they do not disturb the outline of the exported document.
func renderMarkdownBlocks(blocks []markdown.Node) string {
	var out []string
	for _, n := range blocks {
		switch n.Kind {
		case markdown.Paragraph:
			out = append(out, renderMarkdownLine(n.Children)+"\n")
		case markdown.Heading:
			out = append(out, renderMarkdownLine(wrapInBold(n.Children))+"\n")
		case markdown.CodeBlock:
			const minFenceLength = 3
			fence := backtickFence(n.Text, minFenceLength)
			out = append(out, fence+"\n"+n.Text+"\n"+fence+"\n")
		case markdown.Quote:
			quoted := strings.TrimSuffix(renderMarkdownBlocks(n.Children), "\n")
			out = append(out, "> "+strings.ReplaceAll(quoted, "\n", "\n> ")+"\n")
		case markdown.BulletList, markdown.OrderedList:
			out = append(out, renderMarkdownList(n))
		case markdown.Divider:
			out = append(out, "***\n")
		case markdown.Table:
			out = append(out, renderMarkdownTable(n.Children))
		}
	}
	return strings.Join(out, "\n")
}

// maxListNumber is the largest item number that CommonMark accepts.
const maxListNumber = 999_999_999

// renderMarkdownList renders a bullet list or an ordered list.
func renderMarkdownList(list markdown.Node) string {
	var b strings.Builder
	for i, item := range list.Children {
		marker := "- "
		if list.Kind == markdown.OrderedList {
			marker = strconv.Itoa(min(list.Start+i, maxListNumber)) + ". "
		}
		b.WriteString(formatListItem(marker, renderMarkdownBlocks(item.Children)))
	}
	return b.String()
}

// escapePipes escapes the pipes in the code spans of a table cell. Those in text are already escaped.
var escapePipes = strings.NewReplacer(`\|`, `\|`, "|", `\|`)

// renderMarkdownTable renders a table whose first row is the header.
func renderMarkdownTable(rows []markdown.Node) string {
	var b strings.Builder
	for i, row := range rows {
		for _, cell := range row.Children {
			b.WriteString("| " + escapePipes.Replace(renderMarkdownLine(cell.Children)) + " ")
		}
		b.WriteString("|\n")
		if i == 0 {
			b.WriteString(strings.Repeat("|---", len(row.Children)) + "|\n")
		}
	}
	return b.String()
}

// renderMarkdownLine renders the content of a block. It removes leading spaces from every line,
// because they could start a code block or hide a list marker from escapeMarkdown.
func renderMarkdownLine(inlines []markdown.Node) string {
	lines := strings.Split(renderMarkdownInlines(inlines), "\n")
	for i := range lines {
		lines[i] = strings.TrimSpace(lines[i])
	}
	return strings.Join(lines, "\n")
}

// escapeMarkdownURL escapes the characters that would end a link target or a character reference in it.
var escapeMarkdownURL = strings.NewReplacer("(", `\(`, ")", `\)`, ";", `\;`)

// renderMarkdownInlines renders inline nodes, with all of their text escaped.
func renderMarkdownInlines(inlines []markdown.Node) string {
	var b strings.Builder
	for _, n := range inlines {
		switch n.Kind {
		case markdown.Text:
			// Leading spaces would hide a list marker from escapeMarkdown.
			text := strings.TrimLeft(n.Text, " ")
			leadingSpaces := strings.TrimSuffix(n.Text, text)
			b.WriteString(leadingSpaces + escapeMarkdown(text))
		case markdown.Code:
			b.WriteString(renderMarkdownCodeSpan(n.Text))
		case markdown.Emphasis:
			b.WriteString(wrapTrimmed("*", renderMarkdownInlines(n.Children)))
		case markdown.Strong:
			b.WriteString(wrapTrimmed("**", renderMarkdownInlines(n.Children)))
		case markdown.Link:
			label := renderMarkdownInlines(n.Children)
			b.WriteString("[" + label + "](" + escapeMarkdownURL.Replace(n.URL) + ")")
		case markdown.LineBreak:
			b.WriteString("\\\n")
		}
	}
	return b.String()
}

// renderMarkdownCodeSpan returns a code span that contains exactly code.
func renderMarkdownCodeSpan(code string) string {
	fence := backtickFence(code, 1)

	// Markdown parsers strip one space from each end of a code span, unless it has only spaces. Padding
	// therefore protects the code's own spaces, and keeps its backticks apart from the fence.
	hasSpaceOrBacktickAtEdge := strings.Trim(code, " `") != code
	hasOnlySpaces := strings.Trim(code, " ") == ""
	if hasSpaceOrBacktickAtEdge && !hasOnlySpaces {
		code = " " + code + " "
	}
	return fence + code + fence
}

// backtickFence returns a run of at least minLength backticks that is longer than any run in code.
func backtickFence(code string, minLength int) string {
	var run, longestRun int
	for _, r := range code {
		if r == '`' {
			run++
		} else {
			run = 0
		}
		longestRun = max(longestRun, run)
	}
	return strings.Repeat("`", max(minLength, longestRun+1))
}

// wrapTrimmed surrounds text with marker and moves leading and trailing spaces outside the markers,
// because neither Markdown nor RST recognizes markup such as "* text *".
func wrapTrimmed(marker, text string) string {
	trimmed := strings.TrimSpace(text)
	if trimmed == "" {
		return text
	}
	before, after, _ := strings.Cut(text, trimmed)
	return before + marker + trimmed + marker + after
}

// wrapInBold returns the content of a heading as one bold span.
func wrapInBold(inlines []markdown.Node) []markdown.Node {
	bold := markdown.Node{Kind: markdown.Strong}
	for _, n := range inlines {
		if n.Kind == markdown.Strong {
			bold.Children = append(bold.Children, n.Children...)
		} else {
			bold.Children = append(bold.Children, n)
		}
	}
	return []markdown.Node{bold}
}

// formatListItem puts marker before the first line of body and indents the other lines to match.
func formatListItem(marker, body string) string {
	if body == "" {
		return strings.TrimSpace(marker) + "\n"
	}
	return marker + strings.TrimLeft(indent(body, strings.Repeat(" ", len(marker))), " ")
}
