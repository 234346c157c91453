package puzzle

import (
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
)

// linkEscapes decodes the characters of the text form that mail and chat programs percent-encode.
var linkEscapes = strings.NewReplacer("%2C", ",", "%2c", ",", "%3D", "=", "%3d", "=", "%20", " ")

// Resolve is like [Parse], but it also accepts the name of one of the [Presets] and a link to a puzzle.
func Resolve(text string) (Puzzle, error) {
	if _, path, isLink := strings.Cut(text, "#/puzzle"); isLink {
		path, _, _ = strings.Cut(path, "?")
		if text = strings.Trim(linkEscapes.Replace(path), "/ "); text == "" {
			text = "figure-7" // The page opens this preset by default.
		}
	}
	text = strings.TrimSpace(text)
	first, _, hasMore := strings.Cut(text, " ")
	var names []string
	for _, preset := range Presets {
		if strings.EqualFold(preset.Name, first) {
			if hasMore {
				return Puzzle{}, fmt.Errorf("nothing can follow the name of a preset; to change %s, edit its text form: %v", preset.Name, preset.Puzzle)
			}
			return Parse(preset.Puzzle.String()) // The caller gets its own copy.
		}
		names = append(names, preset.Name)
	}
	if strings.HasPrefix(strings.ToLower(text), "fig") {
		return Puzzle{}, fmt.Errorf("unknown preset %.20q; the presets are %s", text, strings.Join(names, ", "))
	}
	return Parse(text)
}

// DescribeSettings returns what p gives besides the logs, such as "Leader: N-2. Crashed: N-1.", or "".
func (p Puzzle) DescribeSettings() string {
	var parts []string
	if p.Leader != raft.None {
		parts = append(parts, fmt.Sprintf("Leader: %v.", p.Leader))
	}
	if p.Crashed != 0 {
		parts = append(parts, fmt.Sprintf("Crashed: %s.", nameNodes(p.Crashed)))
	}
	for i, term := range p.Terms {
		if term != 0 && slices.Min(p.Terms) == slices.Max(p.Terms) {
			parts = append(parts, fmt.Sprintf("Every node is in term %d.", term))
			break
		}
		if term != 0 {
			parts = append(parts, fmt.Sprintf("%v is in term %d.", raft.NodeID(i+1), term))
		}
	}
	for i, index := range p.Commits {
		if index != 0 {
			parts = append(parts, fmt.Sprintf("%v has commit index %d.", raft.NodeID(i+1), index))
		}
	}
	return strings.Join(parts, " ")
}
