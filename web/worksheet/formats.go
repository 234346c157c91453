package worksheet

// This file does not use text/template or html/template. They look up methods by name, which stops
// the linker from removing any unused method and makes the WebAssembly module much larger.

import (
	"bytes"
	_ "embed"
	"fmt"
	"html"
	"strconv"
	"strings"

	"raftplay/raft"
)

// htmlHead is the HTML document up to the start of its body.
//
//go:embed head.html
var htmlHead string

// writeHTMLExam writes a printable page with the logs and the questions of each problem.
func writeHTMLExam(out *bytes.Buffer, problems []problem) {
	out.WriteString(htmlHead)
	out.WriteString("<body>\n<h1>Raft log puzzles</h1>\n")
	totalPoints := len(problems) * puzzlePoints
	printHTML(out, "<p class=\"blanks\">Name: <span></span> Points: <span></span> of %s</p>\n", totalPoints)
	printHTML(out, "<p>%s</p>\n", instructions)

	for _, p := range problems {
		printHTML(out, "<section class=\"question\">\n<h2>Puzzle %s %s</h2>\n", p.Number, formatPoints(puzzlePoints))
		writeHTMLLogs(out, p)
		out.WriteString("<ol>\n")
		for _, q := range questions {
			printHTML(out, "<li>%s %s</li>\n", q.prompt, formatPoints(q.points))
		}
		out.WriteString("</ol>\n</section>\n")
	}
	out.WriteString("</body>\n</html>\n")
}

// writeHTMLKey writes a printable page with the logs and the answers of each problem.
func writeHTMLKey(out *bytes.Buffer, problems []problem) {
	out.WriteString(strings.Replace(htmlHead, "</title>", ": answer key</title>", 1))
	printHTML(out, "<body>\n<h1>Answer key %s</h1>\n", formatPoints(len(problems)*puzzlePoints))

	for _, p := range problems {
		printHTML(out, "<section>\n<h2>Answers to puzzle %s</h2>\n", p.Number)
		writeHTMLLogs(out, p)
		printHTML(out, "<p>Logs: <code>%s</code></p>\n<ol>\n", p.Text)
		for _, a := range p.Answers {
			writeHTMLAnswer(out, a)
		}
		out.WriteString("</ol>\n</section>\n")
	}
	out.WriteString("</body>\n</html>\n")
}

// writeHTMLAnswer writes an answer as a list item, with its details in a nested list.
func writeHTMLAnswer(out *bytes.Buffer, a answer) {
	printHTML(out, "<li><p>%s <strong>%s</strong></p><p>%s</p>", a.Question, a.Answer, a.Reason)
	if len(a.Details) > 0 {
		out.WriteString("<ul>")
		for _, detail := range a.Details {
			printHTML(out, "<li>%s</li>", detail)
		}
		out.WriteString("</ul>")
	}
	out.WriteString("</li>\n")
}

// writeHTMLLogs writes the logs of p as a table with a row for each node, followed by the puzzle's other facts.
func writeHTMLLogs(out *bytes.Buffer, p problem) {
	out.WriteString("<table>\n<thead><tr><th scope=\"col\">Index</th>")
	for _, index := range p.Indexes {
		printHTML(out, `<th scope="col">%s</th>`, index)
	}
	out.WriteString("</tr></thead>\n<tbody>\n")

	for _, r := range p.Rows {
		printHTML(out, `<tr><th scope="row">%s</th>`, r.Node)
		for _, term := range r.Cells {
			printHTML(out, "<td>%s</td>", cellText(term, ""))
		}
		out.WriteString("</tr>\n")
	}
	out.WriteString("</tbody>\n</table>\n")

	if p.Facts != "" {
		printHTML(out, "<p>%s</p>\n", p.Facts)
	}
}

// printHTML writes markup, in which each %s stands for the escaped text of one value.
func printHTML(out *bytes.Buffer, markup string, values ...any) {
	escaped := make([]any, len(values))
	for i, value := range values {
		escaped[i] = html.EscapeString(fmt.Sprint(value))
	}
	fmt.Fprintf(out, markup, escaped...)
}

// writeMarkdownExam writes a document with the logs and the questions of each problem.
func writeMarkdownExam(out *bytes.Buffer, problems []problem) {
	nameBlank := strings.Repeat(`\_`, 40)
	pointsBlank := strings.Repeat(`\_`, 6)
	fmt.Fprintf(out, "# Raft log puzzles\n\nName: %s\n\nPoints: %s of %d\n\n%s\n",
		nameBlank, pointsBlank, len(problems)*puzzlePoints, instructions)

	for _, p := range problems {
		fmt.Fprintf(out, "\n## Puzzle %d %s\n", p.Number, formatPoints(puzzlePoints))
		writeMarkdownLogs(out, p)
		for i, q := range questions {
			fmt.Fprintf(out, "\n%d. %s %s\n", i+1, q.prompt, formatPoints(q.points))
		}
	}
}

// writeMarkdownLogs writes the logs of p as a table with a row for each node, followed by the puzzle's other facts.
func writeMarkdownLogs(out *bytes.Buffer, p problem) {
	out.WriteString("\n| Index |")
	for _, index := range p.Indexes {
		fmt.Fprintf(out, " %d |", index)
	}
	fmt.Fprintf(out, "\n|---|%s\n", strings.Repeat(":-:|", len(p.Indexes)))

	for _, r := range p.Rows {
		fmt.Fprintf(out, "| %v |", r.Node)
		for _, term := range r.Cells {
			fmt.Fprintf(out, " %s |", cellText(term, " "))
		}
		out.WriteString("\n")
	}

	if p.Facts != "" {
		fmt.Fprintf(out, "\n%s\n", p.Facts)
	}
}

// writeMarkdownKey writes a document with the answers of each problem. Every list item starts with "1.", because
// Markdown numbers the items itself.
func writeMarkdownKey(out *bytes.Buffer, problems []problem) {
	fmt.Fprintf(out, "# Answer key %s\n", formatPoints(len(problems)*puzzlePoints))
	for _, p := range problems {
		fmt.Fprintf(out, "\n## Answers to puzzle %d\n\nLogs: `%s`\n", p.Number, p.Text)
		for _, a := range p.Answers {
			fmt.Fprintf(out, "\n1. %s **%s**\n\n   %s\n", a.Question, a.Answer, a.Reason)
			if len(a.Details) > 0 {
				out.WriteString("\n")
			}
			for _, detail := range a.Details {
				fmt.Fprintf(out, "   - %s\n", detail)
			}
		}
	}
}

// cellText returns the text of a table cell, which is blank after the end of a log.
func cellText(term raft.Term, blank string) string {
	if term == 0 {
		return blank
	}
	return strconv.Itoa(int(term))
}
