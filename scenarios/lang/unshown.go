package lang

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"raftplay/raft/export/markdown"
	"raftplay/scenarios/lang/yaml"
)

// textFormat is the markup that a text for the reader may contain.
type textFormat uint8

const (
	plainText textFormat = iota
	inlineMarkdown
	blockMarkdown
)

// readerText is a text for the reader, as its author wrote it.
type readerText struct {
	text   string
	format textFormat
	at     yaml.Position
	span   yaml.Span
}

// recordText records that v is a text for the reader, so that [Player.Warnings] checks its markup. It returns v.
func (r *yamlReader) recordText(v yaml.Value, format textFormat) yaml.Value {
	// Without any of these characters, the text has nothing to warn about.
	if strings.ContainsAny(v.Text, "\n$\\<[~|*_`:!") {
		r.texts = append(r.texts, readerText{text: v.Text, format: format, at: v.At, span: v.Span})
	}
	return v
}

// warnIfUnused records a warning with the given reason if the mapping v has the key and isUnused is true.
func (r *yamlReader) warnIfUnused(v yaml.Value, key string, isUnused bool, reason string) {
	if f := v.FindField(key); f != nil && isUnused && len(r.unusedKeys) < maxErrors {
		text := formatMessage("%q %s", key, reason)
		r.unusedKeys = append(r.unusedKeys, ParseError{File: r.file, Line: f.At.Line, Column: f.At.Column, Text: text})
	}
}

// warnAboutUnusedKeys records a warning for each key of the scenario v that has no effect in s.
func (r *yamlReader) warnAboutUnusedKeys(v yaml.Value, s *Scenario) {
	hasSection := func(matches func(Section) bool) bool { return slices.ContainsFunc(s.Sections, matches) }
	if len(s.Sections) > 0 {
		const replaced = "has no effect, because every section replaces it: " +
			"remove it, or add its items to the sections' lists"
		inheritsHide := hasSection(func(section Section) bool { return section.Display.Hide == nil })
		inheritsShow := hasSection(func(section Section) bool { return section.Display.Show == nil })
		r.warnIfUnused(v, "hide", !inheritsHide, replaced)
		r.warnIfUnused(v, "show", !inheritsShow, replaced)
	}

	isPureChallenge := s.Challenge != nil && !s.Challenge.FollowsLesson
	r.warnIfUnused(v, "intro", s.Description == "", `has no effect without a "description": add one, or remove the key`)
	r.warnIfUnused(v, "intro", s.Description != "" && isPureChallenge,
		"has no effect in a challenge, which has no introduction: remove the key")

	isFinding := slices.Contains(s.Tags, "finding")
	hasText := hasSection(func(section Section) bool { return section.Text != "" })
	r.warnIfUnused(v, "finding", !isFinding, `is shown only in a report of "raftplay check": remove the key`)
	r.warnIfUnused(v, "tags", isFinding && hasText,
		`contains "finding", which marks a report of "raftplay check" and hides the text of the sections: use another tag`)
}

// findUnshownParts returns a warning for each part of s that readers will not see as its author intended.
func (s *Scenario) findUnshownParts() []ParseError {
	const maxQuotedBytes = 60
	warnings := slices.Clone(s.unusedKeys)
	for _, t := range s.texts {
		if len(warnings) >= maxErrors {
			break
		}
		for _, u := range t.findUnsupported() {
			at := s.locateMarkup(t, u.Markup)
			text := formatMessage("“%s”: %s", elideMiddle(u.Markup, maxQuotedBytes), u.Advice)
			warnings = append(warnings, ParseError{File: s.File, Line: at.Line, Column: at.Column, Text: text})
		}
	}

	slices.SortStableFunc(warnings, func(a, b ParseError) int { return cmp.Or(a.Line-b.Line, a.Column-b.Column) })
	return slices.Compact(warnings) // An anchor's text is recorded for each of its aliases.
}

// findUnsupported returns the markup in t that its format does not render.
func (t readerText) findUnsupported() []markdown.Unsupported {
	isMarkup := func(n markdown.Node) bool { return n.Kind != markdown.Text }
	if t.format == plainText && slices.ContainsFunc(markdown.ParseInline(t.text), isMarkup) {
		const advice = "a title or a summary is plain text, so Markdown is not rendered: remove the markup"
		return []markdown.Unsupported{{Markup: t.text, Advice: advice}}
	}
	return markdown.FindUnsupported(t.text, t.format != blockMarkdown)
}

// locateMarkup returns the position of markup in the source of t. If YAML spells the markup differently,
// for example with escapes, it returns the position of t.
func (s *Scenario) locateMarkup(t readerText, markup string) yaml.Position {
	source := s.Text[min(t.span.From, len(s.Text)):min(t.span.To, len(s.Text))]
	offset := strings.Index(source, markup)
	if offset < 0 {
		return t.at
	}

	before := s.Text[:t.span.From+offset]
	lineStart := strings.LastIndexByte(before, '\n') + 1
	return yaml.Position{Line: strings.Count(before, "\n") + 1, Column: utf8.RuneCountInString(before[lineStart:]) + 1}
}
