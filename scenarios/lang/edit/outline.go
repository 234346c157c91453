package edit

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"raftplay/scenarios/lang/yaml"
)

// Outline is the structure of a scenario file as the editor displays it: title, description,
// sections and steps. An [Edit] addresses sections and steps by their index in the outline.
type Outline struct {
	Title       *OutlineText     `json:"title"` // the scenario's title, or nil if the file has none
	Description *OutlineText     `json:"description"`
	Summary     *OutlineText     `json:"summary"`
	Takeaway    *OutlineText     `json:"takeaway"`
	Sections    []OutlineSection `json:"sections"`
	Document    json.RawMessage  `json:"document"` // the whole file's content, in which every scalar is a string
	Keys        [][3]int         `json:"keys"`     // line, first column and last column of each key, in file order
	Comments    [][2]int         `json:"comments"` // 1-based line and column at which each comment starts
}

// OutlineText is a text field in an [Outline]. Locked is the reason why [Apply] cannot change
// the field, or "" if it can.
type OutlineText struct {
	Value  string `json:"value"`
	Locked string `json:"locked"`
}

// OutlineSection is a section of an [Outline], or the top-level steps before the first section.
type OutlineSection struct {
	TopLevel bool          `json:"topLevel"` // true for the top-level steps, which have no title or text
	From     int           `json:"from"`     // first line, 1-based, or 0 for the top-level steps
	Title    *OutlineText  `json:"title"`
	Text     *OutlineText  `json:"text"`
	Stage    *OutlineText  `json:"stage"`
	Steps    []OutlineStep `json:"steps"`
}

// OutlineStep is the place of a step in the file.
type OutlineStep struct {
	Comment string `json:"comment"` // the step's trailing comment
	From    int    `json:"from"`    // first line, 1-based
	To      int    `json:"to"`      // last line, inclusive
}

// ParseOutline returns the outline of a scenario file. It returns an [lang.ErrorList] if src is outside
// the YAML subset that scenarios use. All other errors are left for [lang.Parse] to report.
func ParseOutline(src []byte) (*Outline, error) {
	d, err := newTextEditor(src)
	if err != nil {
		return nil, err
	}

	// The lists start empty instead of nil, so that they are arrays in JSON.
	parts := d.sections()
	out := &Outline{
		Title:       d.outlineText(d.root.FindField("title")),
		Description: d.outlineText(d.root.FindField("description")),
		Summary:     d.outlineText(d.root.FindField("summary")),
		Takeaway:    d.outlineText(d.root.FindField("takeaway")),
		Document:    appendJSON(nil, d.root),
		Sections:    make([]OutlineSection, 0, len(parts)),
		Keys:        [][3]int{},
		Comments:    [][2]int{},
	}
	for _, p := range parts {
		out.Sections = append(out.Sections, d.outlineSection(p))
	}
	d.addHighlights(out)
	return out, nil
}

// outlineSection returns the outline form of a section, or of the top-level steps.
func (d *textEditor) outlineSection(p sectionRef) OutlineSection {
	section := OutlineSection{TopLevel: p.topLevel, Steps: []OutlineStep{}}
	if !p.topLevel {
		section.Title = d.outlineText(p.node.FindField("title"))
		section.Text = d.outlineText(p.node.FindField("text"))
		section.Stage = d.outlineText(p.node.FindField("stage"))
		section.From = p.node.At.Line
	}

	if steps := p.node.FindField("steps"); steps != nil {
		section.Steps = make([]OutlineStep, 0, len(steps.Value.Items))
		for _, item := range steps.Value.Items {
			section.Steps = append(section.Steps, d.outlineStep(item))
		}
	}
	return section
}

// outlineText returns the outline form of a text field, or nil if f is nil.
func (d *textEditor) outlineText(f *yaml.Field) *OutlineText {
	if f == nil {
		return nil
	}
	w := &OutlineText{Value: trimTrailingSpace(f.Value.Text)}
	if f.Value.Kind == yaml.List || f.Value.Kind == yaml.Mapping {
		w.Value = f.Value.String()
		w.Locked = fmt.Sprintf("%q is %s, not text", f.Key, f.Value.Kind)
	}
	return w
}

// outlineStep returns the lines and the trailing comment of a step.
func (d *textEditor) outlineStep(item yaml.Value) OutlineStep {
	lineAt := func(offset int) int {
		breaksBefore, _ := slices.BinarySearch(d.lineBreaks, offset)
		return breaksBefore + 1
	}
	out := OutlineStep{From: lineAt(item.From), To: lineAt(item.To)}

	// A step that is part of an alias has no source of its own.
	if item.From == item.To && item.Kind != yaml.Empty {
		return out
	}

	afterStep := strings.TrimLeft(d.src[item.To:], " \t")
	if rest, hasComment := strings.CutPrefix(afterStep, "#"); hasComment {
		out.Comment = strings.TrimSpace(rest[:lineEnd(rest, 0)])
	}
	return out
}

// addHighlights records the positions of keys and comments in out, for syntax highlighting.
func (d *textEditor) addHighlights(out *Outline) {
	walkFields(d.root, func(f yaml.Field) {
		lastColumn := f.At.Column + utf8.RuneCountInString(d.src[f.From:f.To]) - 1
		out.Keys = append(out.Keys, [3]int{f.At.Line, f.At.Column, lastColumn})
	})
	for _, at := range d.comments {
		out.Comments = append(out.Comments, [2]int{at.Line, at.Column})
	}
}

// walkFields calls visit for every field nested in v, in file order.
func walkFields(v yaml.Value, visit func(yaml.Field)) {
	for _, item := range v.Items {
		walkFields(item, visit)
	}
	for _, f := range v.Fields {
		if f.From < f.To { // A field that an alias has copied is not in the source.
			visit(f)
		}
		walkFields(f.Value, visit)
	}
}
