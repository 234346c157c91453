package export

import (
	"fmt"
	"strings"

	"raftplay/raft"
)

// MaxMermaidBytes is Mermaid's default limit on the size of a diagram's source. Viewers refuse to
// draw a larger diagram.
const MaxMermaidBytes = 50_000

// writeMermaid writes the run as one Mermaid diagram, because a Mermaid file cannot hold more. If
// there are several sections, a note across all nodes introduces each of them.
func writeMermaid(b *chunkWriter, d Document, parts []runSection) {
	joined := len(parts) > 1
	diagrams := buildDiagrams(d, parts, joined)
	if len(diagrams) == 1 {
		writeMermaidDiagram(b, diagrams[0])
		return
	}

	whole := diagram{title: collapseWhitespace(d.Title), nodes: d.Journal.TotalNodes()}
	for i, section := range diagrams {
		if heading := parts[i].heading(); heading != "" {
			note := diagramElement{text: heading, first: 1, last: raft.NodeID(section.nodes)}
			whole.elements = append(whole.elements, note)
		}
		whole.elements = append(whole.elements, section.elements...)
	}
	writeMermaidDiagram(b, whole)
}

// writeMermaidDiagram writes the Mermaid source of g, with the clients to the left of the nodes.
func writeMermaidDiagram(b *chunkWriter, g diagram) {
	b.WriteString("sequenceDiagram\n")
	if g.title != "" {
		b.WriteString("    title: " + escapeMermaid(g.title) + "\n")
	}
	for _, id := range g.clients() {
		fmt.Fprintf(b, "    actor %s as %s\n", participantID(id), id)
	}
	for id := raft.NodeID(1); int(id) <= g.nodes; id++ {
		fmt.Fprintf(b, "    participant %s as %s\n", participantID(id), id)
	}
	for _, m := range g.elements {
		b.WriteString("    " + formatMermaidElement(m) + "\n")
	}
}

// mermaidArrowHeads holds Mermaid's syntax for the head of an arrow, indexed by delivery status.
var mermaidArrowHeads = [...]string{delivered: ">>", lost: "x", inFlight: ")"}

// formatMermaidElement returns the Mermaid statement for an arrow or a note.
func formatMermaidElement(element diagramElement) string {
	text := strings.ReplaceAll(escapeMermaid(element.wrappedText()), "\n", "<br/>")
	if element.arrow {
		arrow := element.arrowShaft() + mermaidArrowHeads[element.status]
		return fmt.Sprintf("%s%s%s: %s", participantID(element.from), arrow, participantID(element.to), text)
	}

	lifelines := participantID(element.first)
	if element.last != element.first {
		lifelines += "," + participantID(element.last)
	}
	return fmt.Sprintf("Note over %s: %s", lifelines, text)
}

// escapeMermaid escapes text for Mermaid, in which a semicolon ends a statement, a number sign
// starts a character reference, and HTML tags are interpreted.
func escapeMermaid(s string) string {
	return escapeDiagramText(s, func(r rune) string { return fmt.Sprintf("#%d;", r) })
}
