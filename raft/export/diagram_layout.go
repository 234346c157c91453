package export

import (
	"slices"
	"strings"

	"raftplay/raft"
)

// These are the greatest lengths, in characters, of a line of text in a diagram. Neither diagram
// language wraps text by default, so one long line would push the lifelines apart.
const (
	noteWidth     = 32 // noteWidth applies to a note on one lifeline.
	wideNoteWidth = 56 // wideNoteWidth applies to a note across several lifelines.
	arrowWidth    = 76
)

// wrappedText returns the element's text with line breaks in place of spaces where a line would be too long.
func (m diagramElement) wrappedText() string {
	width := noteWidth
	switch {
	case m.arrow:
		width = arrowWidth
	case m.first != m.last:
		width = wideNoteWidth
	}

	var lines []string
	for line := range strings.SplitSeq(m.text, "\n") {
		lines = append(lines, wrapLine(line, width)...)
	}
	return strings.Join(lines, "\n")
}

// wrapLine splits line at spaces into lines of at most width characters.
func wrapLine(line string, width int) []string {
	var lines []string
	rest := []rune(line)
	for len(rest) > width {
		lastSpace := width
		for lastSpace > 0 && rest[lastSpace] != ' ' {
			lastSpace--
		}

		if lastSpace == 0 { // The word is longer than a line, so it is split.
			lines = append(lines, string(rest[:width]))
			rest = rest[width:]
		} else {
			lines = append(lines, string(rest[:lastSpace]))
			rest = rest[lastSpace+1:]
		}
	}
	return append(lines, string(rest))
}

// clients returns the clients that appear in g, in order of their IDs.
func (g diagram) clients() (ids []raft.NodeID) {
	for _, element := range g.elements {
		// A client is either an end of an arrow, or the only lifeline under a note.
		for _, id := range []raft.NodeID{element.from, element.to, element.first} {
			if id.IsClient() && !slices.Contains(ids, id) {
				ids = append(ids, id)
			}
		}
	}
	slices.Sort(ids)
	return ids
}

// split divides g into consecutive diagrams of at most maxHeight lines. The space around an element counts as one line.
func (g diagram) split(maxHeight int) []diagram {
	var parts []diagram
	start := 0  // start is the first element of the current part.
	height := 0 // height is the number of lines in the current part.
	for i, element := range g.elements {
		textLines := strings.Count(element.wrappedText(), "\n") + 1
		elementHeight := textLines + 1

		// A part has at least one element, even if that element is too tall.
		if height+elementHeight > maxHeight && i > start {
			parts = append(parts, diagram{nodes: g.nodes, elements: g.elements[start:i]})
			start = i
			height = 0
		}
		height += elementHeight
	}
	return append(parts, diagram{nodes: g.nodes, elements: g.elements[start:]})
}
