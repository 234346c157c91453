package export

import (
	"fmt"
	"strings"

	"raftplay/raft"
)

// writePlantUML writes each section of the run as a separate PlantUML sequence diagram.
func writePlantUML(b *chunkWriter, d Document, parts []runSection) {
	for i, g := range buildDiagrams(d, parts, false) {
		if i > 0 {
			b.WriteString("\n")
		}
		writePlantUMLDiagram(b, g)
	}
}

// writePlantUMLDiagram writes the PlantUML source of g, with the clients to the left of the nodes.
func writePlantUMLDiagram(b *chunkWriter, g diagram) {
	b.WriteString("@startuml\n")
	if g.title != "" {
		b.WriteString("title " + escapePlantUML(g.title) + "\n")
	}
	for _, id := range g.clients() {
		fmt.Fprintf(b, "actor %q as %s\n", id.String(), participantID(id))
	}
	for id := raft.NodeID(1); int(id) <= g.nodes; id++ {
		fmt.Fprintf(b, "participant %q as %s\n", id.String(), participantID(id))
	}
	for _, m := range g.elements {
		b.WriteString(formatPlantUMLElement(m) + "\n")
	}
	b.WriteString("@enduml\n")
}

// plantUMLArrowHeads holds PlantUML's syntax for the head of an arrow, indexed by delivery status.
var plantUMLArrowHeads = [...]string{delivered: ">", lost: ">x", inFlight: ">o"}

// plantUMLNoteColors holds the background color of a note, indexed by its category.
var plantUMLNoteColors = [...]string{
	stateNote: "#FFFFEE", messageNote: "#E8F0FF", faultNote: "#FFDDDD",
	networkNote: "#E8E8E8", editNote: "#F0E0FF", violationNote: "#FF9999",
}

// formatPlantUMLElement returns the PlantUML statement for an arrow or a note.
func formatPlantUMLElement(element diagramElement) string {
	text := strings.ReplaceAll(escapePlantUML(element.wrappedText()), "\n", `\n`)
	if element.arrow {
		arrow := element.arrowShaft() + plantUMLArrowHeads[element.status]
		return fmt.Sprintf("%s %s %s : %s", participantID(element.from), arrow, participantID(element.to), text)
	}

	lifelines := participantID(element.first)
	if element.last != element.first {
		lifelines += ", " + participantID(element.last)
	}
	note := fmt.Sprintf("note over %s %s : %s", lifelines, plantUMLNoteColors[element.category], text)
	if element.besidePrevious {
		return "/ " + note // The slash puts a note at the same height as the previous one.
	}
	return note
}

// arrowShaft returns the syntax of a solid line, or of a dashed one for a reply, in both diagram languages.
func (m diagramElement) arrowShaft() string {
	if m.reply {
		return "--"
	}
	return "-"
}

// participantID returns the identifier of a node in diagram source, such as "N1".
func participantID(id raft.NodeID) string { return strings.ReplaceAll(id.String(), "-", "") }

// escapePlantUML escapes text for PlantUML, which looks for markup, variables and functions in
// every line. It uses the <U+0024> form of character reference because the &#36; form fails for
// some characters.
func escapePlantUML(s string) string {
	return escapeDiagramText(s, func(r rune) string { return fmt.Sprintf("<U+%04X>", r) })
}

// escapeDiagramText replaces every ASCII character that could be syntax in a diagram language with
// reference(r). It keeps letters, digits, spaces, newlines and harmless punctuation, so that "N-1
// 3/t2" stays readable.
func escapeDiagramText(s string, reference func(rune) string) string {
	var b strings.Builder
	var previous rune // previous is 0 at the start of the text.
	for _, r := range s {
		isAlwaysSafe := r > '~' || isWordChar(r) || strings.ContainsRune(" \n.,:()", r)
		// These characters can be markup when they start the text or are doubled, as in "--struck--".
		isSafeHere := strings.ContainsRune("-/=", r) && previous != 0 && r != previous
		if isAlwaysSafe || isSafeHere {
			b.WriteRune(r)
		} else {
			b.WriteString(reference(r))
		}
		previous = r
	}
	return b.String()
}
