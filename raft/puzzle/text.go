package puzzle

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftplay/raft"
)

// linkEscapes decodes the characters of the text form that mail and chat programs percent-encode.
var linkEscapes = strings.NewReplacer("%2C", ",", "%2c", ",", "%3D", "=", "%3d", "=", "%20", " ")

// spacedLog matches a log whose terms are separated by spaces, such as "1 1 2" or "[1, 1, 2]".
var spacedLog = regexp.MustCompile(`^\[?((?:[\d_]+,?[ \t]+)+\d+)\]?(\s+\w+=.*)?$`)

// Resolve is like [Parse], but it also accepts a link to a puzzle, and the name of one of the [Presets]
// followed by settings that replace the preset's. If the logs are on several lines or between slashes,
// spaces can separate the terms of one log.
func Resolve(text string) (Puzzle, error) {
	if _, path, isLink := strings.Cut(text, "#/puzzle"); isLink {
		text = decodeLinkPath(path)
	}
	text = joinLines(text)

	firstWord, settings, _ := strings.Cut(text, " ")
	var names []string
	for _, preset := range Presets {
		if strings.EqualFold(preset.Name, firstWord) {
			return resolvePreset(preset, settings)
		}
		names = append(names, preset.Name)
	}

	looksLikePreset := strings.HasPrefix(strings.ToLower(text), "fig")
	if looksLikePreset {
		return Puzzle{}, fmt.Errorf("unknown preset %.20q; the presets are %s", text, strings.Join(names, ", "))
	}
	return Parse(text)
}

// decodeLinkPath returns the puzzle's text, given the part of a link that follows "#/puzzle".
func decodeLinkPath(path string) string {
	path, _, _ = strings.Cut(path, "?")
	text := strings.Trim(linkEscapes.Replace(path), "/ ")
	if text == "" {
		return "figure-7" // The page opens this preset by default.
	}
	return text
}

// joinLines replaces the line breaks and slashes in text with spaces. If they separate logs, it first rewrites each log
// such as "1 1 2" as "1,1,2".
func joinLines(text string) string {
	lines := strings.FieldsFunc(text, func(r rune) bool { return r == '\n' || r == '/' })

	// If the second line holds settings instead of a log, the spaces in the first line separate whole logs.
	const logStarts = "0123456789[_-"
	hasLogPerLine := len(lines) > 1 && strings.IndexAny(strings.TrimSpace(lines[1]), logStarts) == 0
	if hasLogPerLine && len(text) <= maxTextBytes {
		for i, line := range lines {
			lines[i] = joinTerms(line)
		}
	}
	return strings.TrimSpace(strings.Join(lines, " "))
}

// joinTerms rewrites a line such as "1 1 2 leader=1" as "1,1,2 leader=1". It returns other lines unchanged.
func joinTerms(line string) string {
	match := spacedLog.FindStringSubmatch(strings.TrimSpace(line))
	if match == nil {
		return line
	}
	log, settings := match[1], match[2]
	terms := strings.Fields(strings.ReplaceAll(log, ",", ""))
	return strings.Join(terms, ",") + settings
}

// resolvePreset returns the preset's puzzle with the settings that follow its name.
func resolvePreset(preset Preset, settings string) (Puzzle, error) {
	firstWord, _, _ := strings.Cut(strings.TrimSpace(settings), " ")
	if firstWord != "" && !strings.Contains(firstWord, "=") {
		return Puzzle{}, fmt.Errorf("only settings can follow the name of a preset; "+
			"to change its logs, edit its text form: %v", preset.Puzzle)
	}
	return preset.Puzzle.WithSettings(settings)
}

// WithSettings returns p with the given settings of the text form, such as "leader=2 crashed=1". They
// replace p's settings of the same names.
func (p Puzzle) WithSettings(settings string) (Puzzle, error) {
	kept := slices.DeleteFunc(strings.Fields(p.String()), func(word string) bool {
		name, _, isSetting := strings.Cut(word, "=")
		return isSetting && strings.Contains(settings, name+"=")
	})
	return Parse(strings.Join(kept, " ") + " " + settings)
}

// DescribeSettings returns what p gives besides the logs, such as "Leader: N-2. Crashed: N-1.", or "".
func (p Puzzle) DescribeSettings() string {
	var parts []string
	if p.Unspecified != 0 {
		parts = append(parts, fmt.Sprintf("Logs not given: %s.", nameNodes(p.Unspecified)))
	}
	if p.Leader != raft.None {
		parts = append(parts, fmt.Sprintf("Leader: %v.", p.Leader))
	}
	if p.Crashed != 0 {
		parts = append(parts, fmt.Sprintf("Crashed: %s.", nameNodes(p.Crashed)))
	}

	// A term or commit index of 0 is not given.
	shareOneTerm := len(p.Terms) > 0 && p.Terms[0] != 0 && slices.Min(p.Terms) == slices.Max(p.Terms)
	if shareOneTerm {
		parts = append(parts, fmt.Sprintf("Every node is in term %d.", p.Terms[0]))
	} else {
		for i, term := range p.Terms {
			if term != 0 {
				parts = append(parts, fmt.Sprintf("%v is in term %d.", raft.NodeID(i+1), term))
			}
		}
	}
	for i, index := range p.Commits {
		if index != 0 {
			parts = append(parts, fmt.Sprintf("%v has commit index %d.", raft.NodeID(i+1), index))
		}
	}
	return strings.Join(parts, " ")
}
