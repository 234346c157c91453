package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/token"
)

// textEditor collects byte-range replacements in a scenario file, leaving all other bytes
// untouched. In parallel it maintains want, the YAML tree that the edited file must parse to.
type textEditor struct {
	src     string
	newline string // the file's line ending, LF or CRLF
	tokens  token.Tokens
	spans   tokenSpans
	root    value
	want    value
	splices []splice
}

// splice replaces a byte range with new text.
type splice struct {
	span
	text string
}

// sectionRef locates a section, or the top-level steps before the first section, in a textEditor.
type sectionRef struct {
	topLevel bool
	node     *value // the mapping that holds the steps in the original tree
	want     *value // the corresponding mapping in the intended tree
	index    int    // index in "sections", or -1 for the top-level steps
}

// newTextEditor parses src for editing. If src cannot be edited, the error is an [ErrorList].
func newTextEditor(src []byte) (*textEditor, error) {
	r := &reader{file: "scenario.yaml", spans: tokenSpans{}}
	root := r.read(src)
	d := &textEditor{src: string(src), newline: "\n", root: root, tokens: r.tokens, spans: r.spans}
	if len(r.errs) == 0 && d.root.kind != mapping {
		r.fail(d.root.at, "a scenario must be a mapping, not %s", d.root.kind)
	}
	if len(r.errs) == 0 && r.spanErr != nil {
		r.fail(position{1, 1}, "the outline cannot edit this YAML formatting; edit the text instead (%s)", r.spanErr)
	}
	if len(r.errs) > 0 {
		return nil, r.errs
	}
	if strings.Contains(d.src, "\r\n") {
		d.newline = "\r\n"
	}
	d.want = d.root.clone()
	return d, nil
}

// sections returns the top-level steps, if there are any, followed by the sections.
func (d *textEditor) sections() []sectionRef {
	var parts []sectionRef
	if f := d.root.field("steps"); f != nil && f.value.kind != empty {
		parts = append(parts, sectionRef{topLevel: true, node: &d.root, want: &d.want, index: -1})
	}
	if f := d.root.field("sections"); f != nil {
		intended := d.want.field("sections").value.items
		for i := range f.value.items {
			parts = append(parts, sectionRef{node: &f.value.items[i], want: &intended[i], index: i})
		}
	}
	return parts
}

// replace schedules the replacement of the byte range at with text.
func (d *textEditor) replace(at span, text string) { d.splices = append(d.splices, splice{at, text}) }

// insert schedules the insertion of whole lines at byte offset at, which is the start of a line or
// the end of the file.
func (d *textEditor) insert(at int, lines string) {
	if lines == "" {
		return
	}
	if at > 0 && d.src[at-1] != '\n' { // the file does not end with a newline
		lines = d.newline + strings.TrimSuffix(lines, d.newline)
	}
	d.replace(span{at, at}, lines)
}

// lineSpan extends the byte range [from, to) to whole lines.
func (d *textEditor) lineSpan(from, to int) span {
	return span{lineStart(d.src, from), nextLineStart(d.src, to)}
}

// text returns the source in the given range, adding a final newline if it lacks one.
func (d *textEditor) text(at span) string {
	text := d.src[at.from:at.to]
	if text != "" && !strings.HasSuffix(text, "\n") {
		text += d.newline
	}
	return text
}

// column returns the distance in bytes from the start of the line to offset at.
func (d *textEditor) column(at int) int { return at - lineStart(d.src, at) }

// startsLine reports whether only spaces precede offset at on its line.
func (d *textEditor) startsLine(at int) bool {
	return strings.TrimLeft(d.src[lineStart(d.src, at):at], " ") == ""
}

// result applies the splices and returns the edited file. It parses the output again and returns an
// error if that does not match the intended tree.
func (d *textEditor) result() ([]byte, error) {
	slices.SortStableFunc(d.splices, func(a, b splice) int { return cmp.Or(a.from-b.from, a.to-b.to) })
	var out strings.Builder
	at := 0
	for _, s := range d.splices {
		if s.from < at {
			return nil, errUnsupportedEdit
		}
		out.WriteString(d.src[at:s.from])
		out.WriteString(s.text)
		at = s.to
	}
	out.WriteString(d.src[at:])
	if out.Len() > MaxSize {
		return nil, fmt.Errorf("the edited scenario would have %d bytes (maximum %d)", out.Len(), MaxSize)
	}
	r := &reader{}
	if got := r.read([]byte(out.String())); len(r.errs) > 0 || !got.equal(d.want) {
		return nil, errUnsupportedEdit
	}
	return []byte(out.String()), nil
}

// errUnsupportedEdit reports an edit that cannot be applied safely to the file's YAML formatting.
var errUnsupportedEdit = fmt.Errorf("the outline cannot edit this YAML formatting; edit the text instead")

// equal reports whether two values have the same content, ignoring positions and trailing newlines
// in scalars.
func (v value) equal(w value) bool {
	return v.kind == w.kind && strings.TrimRight(v.text, "\n") == strings.TrimRight(w.text, "\n") &&
		slices.EqualFunc(v.items, w.items, value.equal) &&
		slices.EqualFunc(v.fields, w.fields, func(a, b field) bool { return a.key == b.key && a.value.equal(b.value) })
}

// clone returns a deep copy of v's items and fields.
func (v value) clone() value {
	v.items, v.fields = slices.Clone(v.items), slices.Clone(v.fields)
	for i := range v.items {
		v.items[i] = v.items[i].clone()
	}
	for i := range v.fields {
		v.fields[i].value = v.fields[i].value.clone()
	}
	return v
}

// field returns the first field with the given key, or nil.
func (v *value) field(name string) *field {
	if i := slices.IndexFunc(v.fields, func(f field) bool { return f.key == name }); i >= 0 {
		return &v.fields[i]
	}
	return nil
}

// remove deletes all fields with the given key.
func (v *value) remove(name string) {
	v.fields = slices.DeleteFunc(v.fields, func(f field) bool { return f.key == name })
}

// insertAfter inserts a field after the one whose key is after, or at the front if there is no such
// field.
func (v *value) insertAfter(after, name string, val value) {
	at := 1 + slices.IndexFunc(v.fields, func(f field) bool { return f.key == after })
	v.fields = slices.Insert(v.fields, at, field{key: name, value: val})
}

func textValue(text string) value        { return value{kind: scalar, text: text} }
func listValue(items ...value) value     { return value{kind: list, items: items} }
func mappingValue(fields ...field) value { return value{kind: mapping, fields: fields} }
func newField(key string, v value) field { return field{key: key, value: v} }
