package export

import (
	"fmt"
	"strings"

	"raftplay/raft"
)

// writeMermaid writes the run as one Mermaid diagram, because a Mermaid file cannot hold more. If
// there are several sections, a note across all nodes introduces each of them.
func writeMermaid(b *chunkWriter, d Document, parts []runSection) {
	all := buildDiagrams(d, parts)
	if len(all) == 1 {
		writeMermaidDiagram(b, all[0])
		return
	}
	writeMermaidDiagram(b, diagram{title: collapseWhitespace(d.Title), nodes: d.Journal.TotalNodes()})
	for i, g := range all {
		if heading := parts[i].heading(); heading != "" {
			writeMermaidElements(b, diagramElement{text: heading, first: 1, last: raft.NodeID(g.nodes)})
		}
		writeMermaidElements(b, g.elements...)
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
	writeMermaidElements(b, g.elements...)
}

func writeMermaidElements(b *chunkWriter, elements ...diagramElement) {
	for _, m := range elements {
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
