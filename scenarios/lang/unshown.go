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
	if strings.ContainsAny(v.Text, "\n$\\<[~|*_`:!") { // Without any of these characters, the text has nothing to warn about.
		r.texts = append(r.texts, readerText{v.Text, format, v.At, v.Span})
	}
	return v
}

// warnIfUnused records a warning with the given reason if the mapping v has the key and isUnused is true.
func (r *yamlReader) warnIfUnused(v yaml.Value, key string, isUnused bool, reason string) {
	if f := v.FindField(key); f != nil && isUnused && len(r.unusedKeys) < maxErrors {
		r.unusedKeys = append(r.unusedKeys, ParseError{r.file, f.At.Line, f.At.Column, formatMessage("%q %s", key, reason)})
	}
}

// warnAboutUnusedKeys records a warning for each key of the scenario v that has no effect in s.
func (r *yamlReader) warnAboutUnusedKeys(v yaml.Value, s *Scenario) {
	isFinding := slices.Contains(s.Tags, "finding")
	overridden := func(list func(Display) []string) bool {
		return len(s.Sections) > 0 && !slices.ContainsFunc(s.Sections, func(section Section) bool { return list(section.Display) == nil })
	}
	const everySection = "has no effect, because every section replaces it: remove it, or add its items to the sections' lists"
	r.warnIfUnused(v, "hide", overridden(func(d Display) []string { return d.Hide }), everySection)
	r.warnIfUnused(v, "show", overridden(func(d Display) []string { return d.Show }), everySection)
	r.warnIfUnused(v, "intro", s.Description == "", `has no effect without a "description": add one, or remove the key`)
	r.warnIfUnused(v, "intro", s.Description != "" && s.Challenge != nil && !s.Challenge.FollowsLesson,
		"has no effect in a challenge, which has no introduction: remove the key")
	r.warnIfUnused(v, "finding", !isFinding, `is shown only in a report of "raftplay check": remove the key`)
	r.warnIfUnused(v, "tags", isFinding && slices.ContainsFunc(s.Sections, func(section Section) bool { return section.Text != "" }),
		`contains "finding", which marks a report of "raftplay check" and hides the text of the sections: use another tag`)
}

// findUnshownParts returns a warning for each part of s that readers will not see as its author intended.
func (s *Scenario) findUnshownParts() []ParseError {
	warnings := slices.Clone(s.unusedKeys)
	for _, t := range s.texts {
		if len(warnings) >= maxErrors {
			break
		}
		found := markdown.FindUnsupported(t.text, t.format != blockMarkdown)
		isMarkup := func(n markdown.Node) bool { return n.Kind != markdown.Text }
		if t.format == plainText && slices.ContainsFunc(markdown.ParseInline(t.text), isMarkup) {
			found = []markdown.Unsupported{{Markup: t.text, Advice: "a title or a summary is plain text, so Markdown is not rendered: remove the markup"}}
		}
		for _, u := range found {
			at := s.locateMarkup(t, u.Markup)
			warnings = append(warnings, ParseError{s.File, at.Line, at.Column, formatMessage("“%s”: %s", elideMiddle(u.Markup, 60), u.Advice)})
		}
	}
	slices.SortStableFunc(warnings, func(a, b ParseError) int { return cmp.Or(a.Line-b.Line, a.Column-b.Column) })
	return slices.Compact(warnings) // An anchor's text is recorded for each of its aliases.
}

// locateMarkup returns the position of markup in the source of t. If YAML spells the markup differently,
// for example with escapes, it returns the position of t.
func (s *Scenario) locateMarkup(t readerText, markup string) yaml.Position {
	i := strings.Index(s.Text[min(t.span.From, len(s.Text)):min(t.span.To, len(s.Text))], markup)
	if i < 0 {
		return t.at
	}
	before := s.Text[:t.span.From+i]
	return yaml.Position{Line: strings.Count(before, "\n") + 1, Column: utf8.RuneCountInString(before[strings.LastIndexByte(before, '\n')+1:]) + 1}
}
