package export

import (
	"fmt"
	"strings"

	"raftplay/raft"
)

// writeMermaid writes one Mermaid diagram for each section. Because a Mermaid file holds only one
// diagram, several sections are written as a Markdown document with one code block each.
func writeMermaid(b *chunkWriter, d Document, parts []runSection) {
	all := buildDiagrams(d, parts)
	for i, g := range all {
		if i > 0 {
			b.WriteString("\n")
		}
		if len(all) > 1 {
			b.WriteString("```mermaid\n")
		}
		writeMermaidDiagram(b, g)
		if len(all) > 1 {
			b.WriteString("```\n")
		}
	}
}

func writeMermaidDiagram(b *chunkWriter, g diagram) {
	b.WriteString("sequenceDiagram\n")
	if g.title != "" {
		b.WriteString("    title: " + escapeMermaid(g.title) + "\n")
	}
	b.WriteString("    actor client\n")
	for id := raft.NodeID(1); int(id) <= g.nodes; id++ {
		fmt.Fprintf(b, "    participant %s as %s\n", participantID(id), id)
	}
	for _, m := range g.elements {
		b.WriteString("    " + formatMermaidElement(m) + "\n")
	}
}

// renderMermaid returns the Mermaid source of g and reports whether it fits in maxBytes.
func renderMermaid(g diagram, maxBytes int) (source string, fits bool) {
	if len(g.elements) > maxBytes { // Each element takes at least one byte, so the diagram cannot fit.
		return "", false
	}
	b := &chunkWriter{}
	writeMermaidDiagram(b, g)
	return string(b.buf), len(b.buf) <= maxBytes
}

func formatMermaidElement(m diagramElement) string {
	text := strings.ReplaceAll(escapeMermaid(m.text), "\n", "<br/>")
	if m.arrow {
		line := "-"
		if m.reply {
			line = "--"
		}
		head := [...]string{delivered: ">>", lost: "x", inFlight: ")"}[m.status]
		return fmt.Sprintf("%s%s%s%s: %s", participantID(m.from), line, head, participantID(m.to), text)
	}
	over := participantID(m.first)
	if m.last != m.first {
		over += "," + participantID(m.last)
	}
	return fmt.Sprintf("Note over %s: %s", over, text)
}

// escapeMermaid escapes text for Mermaid, in which a semicolon ends a statement, a number sign
// starts a character reference, and HTML tags are interpreted.
func escapeMermaid(s string) string {
	return escapeDiagramText(s, func(r rune) string { return fmt.Sprintf("#%d;", r) })
}
