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

func writeHTML(out *bytes.Buffer, s sheet) {
	out.WriteString(htmlHead)
	printHTML(out, "<body>\n<h1>Raft log puzzles</h1>\n<p>%s</p>\n<ol>", s.Instructions)
	for _, question := range s.Questions {
		printHTML(out, "<li>%s</li>", question)
	}
	out.WriteString("</ol>\n")
	for _, p := range s.Problems {
		printHTML(out, "<section class=\"question\">\n<h2>Puzzle %s</h2>\n", p.Number)
		writeHTMLLogs(out, p)
		out.WriteString("</section>\n")
	}
	out.WriteString("<h1 class=\"key\">Answer key</h1>\n")
	for _, p := range s.Problems {
		printHTML(out, "<section>\n<h2>Answers to puzzle %s</h2>\n", p.Number)
		writeHTMLLogs(out, p)
		printHTML(out, "<p>Logs: <code>%s</code></p>\n<ol>\n", p.Text)
		for _, a := range p.Answers {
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
		out.WriteString("</ol>\n</section>\n")
	}
	out.WriteString("</body>\n</html>\n")
}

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

func writeMarkdown(out *bytes.Buffer, s sheet) {
	fmt.Fprintf(out, "# Raft log puzzles\n\n%s\n\n", s.Instructions)
	for _, question := range s.Questions {
		fmt.Fprintf(out, "1. %s\n", question)
	}
	for _, p := range s.Problems {
		fmt.Fprintf(out, "\n## Puzzle %d\n\n| Index |", p.Number)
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
	out.WriteString("\n# Answer key\n")
	for _, p := range s.Problems {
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
