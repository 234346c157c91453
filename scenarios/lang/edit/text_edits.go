package edit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/yaml"
)

// textEditor collects byte-range replacements in a scenario file, leaving all other bytes
// untouched. In parallel it maintains want, the YAML tree that the edited file must parse to.
type textEditor struct {
	src        string
	newline    string // the file's line ending, LF or CRLF
	comments   []yaml.Position
	root       yaml.Value
	want       yaml.Value
	splices    []splice
	lineBreaks []int // offset of each newline
}

// splice is a pending replacement of a byte range with new text.
type splice struct {
	yaml.Span
	text string
}

// sectionRef locates a section, or the top-level steps before the first section, in a textEditor.
type sectionRef struct {
	topLevel bool
	node     *yaml.Value // the YAML mapping that holds the section's steps, before the edit
	want     *yaml.Value // the same mapping in the tree that the edited file must parse to
	index    int         // index in "sections", or -1 for the top-level steps
}

// newTextEditor parses src for editing. If src cannot be edited, the error is an [lang.ErrorList].
func newTextEditor(src []byte) (*textEditor, error) {
	document, err := lang.ParseTree("scenario.yaml", src)
	if err != nil {
		return nil, err
	}
	d := &textEditor{src: document.Source, newline: "\n", root: document.Root, comments: document.Comments}
	if strings.Contains(d.src, "\r\n") {
		d.newline = "\r\n"
	}
	d.lineBreaks = make([]int, 0, strings.Count(d.src, "\n"))
	for at := lineEnd(d.src, 0); at < len(d.src); at = lineEnd(d.src, at+1) {
		d.lineBreaks = append(d.lineBreaks, at)
	}
	d.want = d.root.Clone()
	return d, nil
}

// sections returns the top-level steps, if there are any, followed by the sections.
func (d *textEditor) sections() []sectionRef {
	var parts []sectionRef
	if f := d.root.FindField("steps"); f != nil && f.Value.Kind != yaml.Empty {
		parts = append(parts, sectionRef{topLevel: true, node: &d.root, want: &d.want, index: -1})
	}
	if f := d.root.FindField("sections"); f != nil {
		intended := d.want.FindField("sections").Value.Items
		for i := range f.Value.Items {
			parts = append(parts, sectionRef{node: &f.Value.Items[i], want: &intended[i], index: i})
		}
	}
	return parts
}

// replace queues a replacement of the given byte range with text.
func (d *textEditor) replace(at yaml.Span, text string) {
	d.splices = append(d.splices, splice{at, text})
}

// insert queues an insertion of text at the given byte offset.
func (d *textEditor) insert(at int, text string) {
	d.replace(yaml.Span{From: at, To: at}, text)
}

// insertLines queues an insertion of whole lines at the given byte offset, which must be the start
// of a line or the end of the file.
func (d *textEditor) insertLines(at int, lines string) {
	if lines == "" {
		return
	}
	if at > 0 && d.src[at-1] != '\n' { // the file does not end with a newline
		lines = d.newline + strings.TrimSuffix(lines, d.newline)
	}
	d.insert(at, lines)
}

// lineSpan extends the byte range [from, to) to whole lines.
func (d *textEditor) lineSpan(from, to int) yaml.Span {
	return yaml.Span{From: lineStart(d.src, from), To: nextLineStart(d.src, to)}
}

// replaceLines replaces whole lines with text. If the replaced lines end the file without a
// newline, so does the result.
func (d *textEditor) replaceLines(lines yaml.Span, text string) {
	if !strings.HasSuffix(d.src[lines.From:lines.To], "\n") {
		text = strings.TrimSuffix(text, d.newline)
	}
	d.replace(lines, text)
}

// sourceText returns the source in the given range, adding a final newline if it lacks one.
func (d *textEditor) sourceText(at yaml.Span) string {
	text := d.src[at.From:at.To]
	if text != "" && !strings.HasSuffix(text, "\n") {
		text += d.newline
	}
	return text
}

// columnOf returns the 0-based column of the given byte offset, counted in bytes.
func (d *textEditor) columnOf(at int) int { return at - lineStart(d.src, at) }

// startsLine reports whether only spaces precede the given byte offset on its line.
func (d *textEditor) startsLine(at int) bool {
	before := strings.TrimRight(d.src[:at], " ")
	return before == "" || strings.HasSuffix(before, "\n")
}

// applySplices performs the queued replacements and returns the edited file. It parses the output
// again and returns an error if the result is not the intended YAML tree.
func (d *textEditor) applySplices() ([]byte, error) {
	// The sort is stable, so that insertions at the same offset keep their order.
	slices.SortStableFunc(d.splices, func(a, b splice) int { return cmp.Or(a.From-b.From, a.To-b.To) })

	var out strings.Builder
	at := 0
	for _, s := range d.splices {
		if s.From < at { // Two replacements overlap.
			return nil, errUnsupportedEdit
		}
		out.WriteString(d.src[at:s.From])
		out.WriteString(s.text)
		at = s.To
	}
	out.WriteString(d.src[at:])

	if out.Len() > lang.MaxSize {
		return nil, fmt.Errorf("the edited scenario would have too many bytes (maximum %d)", lang.MaxSize)
	}
	if got, err := yaml.Parse([]byte(out.String())); err != nil || !got.Root.Equal(d.want) {
		return nil, errUnsupportedEdit
	}
	return []byte(out.String()), nil
}

// errUnsupportedEdit reports an edit that cannot be applied safely to the file's YAML formatting.
var errUnsupportedEdit = fmt.Errorf("the outline cannot edit this YAML formatting, or a value that an alias shares; edit the text instead")
