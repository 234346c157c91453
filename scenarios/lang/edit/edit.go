package edit

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"raftplay/raft/sim"
	"raftplay/raft/spelling"
	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/yaml"
)

// Kind identifies the operation of an [Edit].
type Kind string

// These constants are the kinds of edit. Their comments mention the [Edit] fields that they use.
const (
	SetTitle        Kind = "title"        // sets the scenario's title to Text
	SetDescription  Kind = "description"  // sets the scenario's description to Text
	SetSummary      Kind = "summary"      // sets the scenario's summary to Text
	SetTakeaway     Kind = "takeaway"     // sets the scenario's takeaway to Text
	SetStage        Kind = "stage"        // sets the stage of Section to Text
	SetSectionTitle Kind = "sectionTitle" // sets the title of Section to Text
	SetSectionText  Kind = "sectionText"  // sets the text of Section to Text
	SplitSection    Kind = "split"        // moves Step and the steps after it into a new section titled Text
	// MergeSection appends the steps of Section to the previous section and drops its title and text.
	MergeSection Kind = "merge"
	RemoveStep   Kind = "remove"   // removes Step from Section
	AddExpect    Kind = "expect"   // inserts an expect step after Step; see [Edit.WithCurrentState]
	AddSection   Kind = "section"  // inserts an empty section titled Text after Section, or as the first section
	SetDocument  Kind = "document" // gives the file the content of Text, a changed [Outline.Document]
)

// kinds lists every kind of edit.
var kinds = []Kind{
	SetTitle, SetDescription, SetSummary, SetTakeaway, SetStage, SetSectionTitle, SetSectionText,
	SplitSection, MergeSection, RemoveStep, AddExpect, AddSection, SetDocument,
}

// Edit is a change to a scenario file that is requested from the editor's outline view.
type Edit struct {
	Do      Kind   `json:"do"`
	Section int    `json:"section"` // 0-based index in [Outline.Sections]
	Step    int    `json:"step"`    // 0-based index in the section's steps
	Text    string `json:"text"`    // the new title, text or document; "" removes an optional field

	expectations yaml.Value // content of the step that AddExpect inserts
}

// WithCurrentState returns a copy of e whose expect step asserts the player's current state. It is
// required for [AddExpect].
func (e Edit) WithCurrentState(p *lang.Player) Edit {
	e.expectations = p.CurrentExpectations()
	return e
}

// Apply returns the scenario file src with e applied. Everything that the edit does not concern
// is preserved byte for byte, including comments, but not a byte order mark. It returns an error if the
// edit is not possible, and an [lang.ErrorList] if src is not valid YAML.
func Apply(src []byte, e Edit) ([]byte, error) {
	if len(e.Text) > lang.MaxSize {
		return nil, fmt.Errorf("the text has %d bytes (maximum %d)", len(e.Text), lang.MaxSize)
	}
	d, err := newTextEditor(src)
	if err != nil {
		return nil, err
	}
	if err := d.apply(e); err != nil {
		return nil, err
	}
	return d.applySplices()
}

// apply queues the replacements for e.
func (d *textEditor) apply(e Edit) error {
	switch e.Do {
	case SetDocument:
		return d.setDocument(e.Text)
	case SetDescription:
		return d.setText(&d.root, &d.want, "description", e.Text)
	case SetTitle, SetSummary, SetTakeaway:
		return d.setLine(&d.root, &d.want, string(e.Do), e.Text)
	}

	// All other edits refer to a section, except for adding the first one.
	parts := d.sections()
	if e.Do == AddSection && len(parts) == 0 {
		return d.addSection(0, e.Text, nil, nil)
	}
	if e.Section < 0 || e.Section >= len(parts) {
		return fmt.Errorf("there is no section %d (the scenario has %d)", e.Section, len(parts))
	}

	section := parts[e.Section]
	switch e.Do {
	case SetSectionTitle, SetSectionText, SetStage:
		return d.setSectionField(section, e)
	case MergeSection:
		return d.mergeSection(parts, e.Section)
	case AddSection:
		return d.addSection(section.index+1, e.Text, nil, nil)
	default:
		return d.applyToStep(section, e)
	}
}

// setSectionField applies an edit that sets the title, the stage or the text of a section.
func (d *textEditor) setSectionField(section sectionRef, e Edit) error {
	if section.topLevel {
		return errors.New("steps outside a section have no title or text: start a section there first")
	}
	if section.node.Kind != yaml.Mapping {
		return errUnsupportedEdit
	}

	switch e.Do {
	case SetSectionTitle:
		return d.setLine(section.node, section.want, "title", e.Text)
	case SetStage:
		if stage := lang.Stage(e.Text); stage != "" && stage != lang.StageCluster && stage != lang.StageDiagram {
			return fmt.Errorf("the stage must be %s or %s", lang.StageCluster, lang.StageDiagram)
		}
		return d.setLine(section.node, section.want, "stage", e.Text)
	default:
		return d.setText(section.node, section.want, "text", e.Text)
	}
}

// applyToStep applies an edit that refers to a step of section p. It rejects every other kind of edit.
func (d *textEditor) applyToStep(p sectionRef, e Edit) error {
	steps := p.node.FindField("steps")
	hasSteps := steps != nil && steps.Value.Kind == yaml.List
	if !hasSteps || e.Step < 0 || e.Step >= len(steps.Value.Items) {
		return fmt.Errorf("there is no step %d in section %d", e.Step, e.Section)
	}

	switch e.Do {
	case SplitSection:
		return d.splitSection(p, e.Step, e.Text)
	case RemoveStep:
		return d.removeStep(p, steps, e.Step)
	case AddExpect:
		if e.expectations.Kind == yaml.Empty {
			return errors.New("the cluster's state at that step is not available")
		}
		return d.addItem(p.want, "steps", e.Step+1, yaml.NewMapping(yaml.NewField("expect", e.expectations)))
	}
	return fmt.Errorf("unknown edit %.40q%s", e.Do, spelling.SuggestOrList(e.Do, kinds))
}

// cleanLine trims text, the value of the given key, and checks that it is a single line of at
// most [sim.MaxTitle] bytes.
func cleanLine(key, text string) (string, error) {
	text = strings.TrimSpace(text)
	isASCIIControl := func(c rune) bool { return c < ' ' || c == 0x7f }
	switch {
	case strings.ContainsFunc(text, isASCIIControl):
		return "", fmt.Errorf("a %s must be a single line without control characters", key)
	case len(text) > sim.MaxTitle:
		return "", fmt.Errorf("the %s has %d bytes (maximum %d)", key, len(text), sim.MaxTitle)
	}
	return text, nil
}

// setLine is like [textEditor.setText] for text that must fit on one line.
func (d *textEditor) setLine(node, want *yaml.Value, name, text string) error {
	text, err := cleanLine(name, text)
	if err != nil {
		return err
	}
	return d.setField(node, want, name, text, yaml.QuoteIfNeeded(text), false)
}

// replaceValue replaces the value of field f in the source. The written argument is the new value
// as one line of YAML.
func (d *textEditor) replaceValue(f yaml.Field, written string) {
	switch v := f.Value; {
	case v.Kind == yaml.Empty:
		d.insert(f.Colon, " "+written)
	case v.Header.To > 0: // remove the block scalar's lines, but preserve a comment after its header
		d.replace(v.Header, written)
		d.replace(d.blockBody(v), "")
	default:
		d.replace(v.Span, written)
	}
}

// blockBody returns the byte range of a block scalar's lines.
func (d *textEditor) blockBody(v yaml.Value) yaml.Span {
	from := nextLineStart(d.src, v.Header.To)
	if v.To <= v.Header.To { // the block is empty
		return yaml.Span{From: from, To: from}
	}
	return yaml.Span{From: from, To: nextLineStart(d.src, v.To)}
}

// setText sets the field with the given name in the YAML mapping node to text, which may span
// several lines. Empty text removes any field but the title. It makes the same change in want, the
// tree that the edited file is expected to parse to.
func (d *textEditor) setText(node, want *yaml.Value, name, text string) error {
	text = trimTrailingSpace(text)
	return d.setField(node, want, name, text, strconv.Quote(text), !node.Flow && yaml.FitsBlockScalar(text))
}

// setField sets the named field of a mapping to text. Empty text removes any field but the title.
//
// node is the mapping in the source, and want is the same mapping in the tree that the edited file must parse to.
// written is text as one line of YAML. If block is true, a block scalar is used instead where the layout permits.
func (d *textEditor) setField(node, want *yaml.Value, name, text, written string, block bool) error {
	old := node.FindField(name)
	removes := text == "" && name != "title"
	switch {
	case old == nil && removes:
		return nil
	case old == nil:
		return d.addText(node, want, name, text, written, block)
	case old.Value.Kind == yaml.List || old.Value.Kind == yaml.Mapping:
		return fmt.Errorf("%q is %s, not text", old.Key, old.Value.Kind)
	case removes:
		d.removeText(node, want, old)
		return nil
	}

	want.FindField(name).Value = yaml.NewScalar(text)
	if block && d.canHoldBlockScalar(old) {
		indent := strings.Repeat(" ", d.columnOf(node.From)) + "  " // one level deeper than the key
		d.replaceWithBlockScalar(old, d.indentLines(indent, text))
	} else {
		d.replaceValue(*old, written)
	}
	return nil
}

// canHoldBlockScalar reports whether the value of f is a block scalar already, or lies entirely on its key's line.
func (d *textEditor) canHoldBlockScalar(f *yaml.Field) bool {
	v := f.Value
	isBlockScalar := v.Header.To > 0
	startsOnKeyLine := lineStart(d.src, v.From) == lineStart(d.src, f.From)
	isOneLine := lineEnd(d.src, v.From) == lineEnd(d.src, v.To)
	return isBlockScalar || (startsOnKeyLine && isOneLine)
}

// replaceWithBlockScalar replaces the value of f with a literal block scalar, whose lines are already indented.
// A trailing comment stays on the key's line.
func (d *textEditor) replaceWithBlockScalar(f *yaml.Field, lines string) {
	old := f.Value
	switch {
	case old.Kind == yaml.Empty:
		d.insert(f.Colon, " |")
		d.insertLines(nextLineStart(d.src, f.Colon), lines)
	case old.Header.To > 0: // The old value is a block scalar too.
		d.replace(old.Header, "|")
		body := d.blockBody(old)
		d.insertLines(body.From, lines)
		d.replace(body, "")
	default:
		d.replace(old.Span, "|")
		d.insertLines(nextLineStart(d.src, old.To), lines)
	}
}

// addText adds a text field after the title, or as the first field if there is no title. Its parameters are those
// of [textEditor.setField].
func (d *textEditor) addText(node, want *yaml.Value, name, text, written string, block bool) error {
	title := node.FindField("title")
	want.InsertAfter("title", name, yaml.NewScalar(text))

	// A mapping in braces gets flowField, and a block mapping gets lines.
	indent := strings.Repeat(" ", d.columnOf(node.From))
	flowField := name + ": " + written
	lines := flowField + d.newline
	if block {
		lines = name + ": |" + d.newline + d.indentLines(indent+"  ", text)
	}

	afterBrace := node.From + len("{")
	switch {
	case title != nil && node.Flow:
		d.insert(title.Value.To, ", "+flowField)
	case title != nil:
		d.insertLines(nextLineStart(d.src, title.Value.To), indent+lines)
	case name != "title" && (node.Flow || len(node.Fields) == 0):
		return errors.New("add a title first")
	case !node.Flow:
		d.insert(node.From, lines+indent) // The former first key moves to a new line, which needs the indentation.
	case len(node.Fields) == 0:
		d.insert(afterBrace, flowField)
	default:
		d.insert(afterBrace, flowField+", ")
	}
	return nil
}

// indentLines prefixes each non-empty line of text with indent and ends every line with the file's
// line ending. It stops after [lang.MaxSize] bytes, because the edit is then rejected.
func (d *textEditor) indentLines(indent, text string) string {
	var b strings.Builder
	for l := range strings.SplitSeq(text, "\n") {
		if b.Len() > lang.MaxSize {
			break
		}
		if l != "" {
			b.WriteString(indent + l)
		}
		b.WriteString(d.newline)
	}
	return b.String()
}

// removeText deletes a text field. If the field shares a line with other content or is the only
// key, it is set to "" instead.
func (d *textEditor) removeText(node, want *yaml.Value, f *yaml.Field) {
	if node.Flow || !d.startsLine(f.From) || len(node.Fields) == 1 {
		want.FindField(f.Key).Value = yaml.NewScalar("")
		d.replaceValue(*f, `""`)
		return
	}
	want.RemoveField(f.Key)
	d.replace(d.lineSpan(f.From, f.Value.To), "")
}

// trimTrailingSpace removes white space from the end of each line and blank lines from the end of
// text.
func trimTrailingSpace(text string) string {
	lines := strings.Split(text, "\n")
	for i, l := range lines {
		lines[i] = strings.TrimRightFunc(l, unicode.IsSpace)
	}
	return strings.TrimRight(strings.Join(lines, "\n"), "\n")
}

// addSection inserts a section into the scenario's "sections" list at the given index. The section has
// a fix unless fix is nil.
func (d *textEditor) addSection(at int, title string, steps []yaml.Value, fix *yaml.Field) error {
	title, err := cleanLine("title", title)
	if err != nil {
		return err
	}
	if title == "" {
		return errors.New("a section needs a title")
	}

	section := yaml.NewMapping(
		yaml.NewField("title", yaml.NewScalar(title)),
		yaml.NewField("steps", yaml.NewList(steps...)),
	)
	if fix != nil {
		section.Fields = append(section.Fields, *fix)
	}
	return d.addItem(&d.want, "sections", at, section)
}

// addItem inserts items at the given index into the list called name in want, a mapping of the intended tree.
func (d *textEditor) addItem(want *yaml.Value, name string, at int, items ...yaml.Value) error {
	if want.FindField(name) == nil {
		want.Fields = append(want.Fields, yaml.NewField(name, yaml.NewList()))
	}
	list := &want.FindField(name).Value
	if want.Kind != yaml.Mapping || list.Kind == yaml.Scalar || list.Kind == yaml.Mapping {
		return errUnsupportedEdit
	}

	list.Kind = yaml.List // The key may have had no value.
	list.Items = slices.Insert(list.Items, min(at, len(list.Items)), items...)
	return d.writeDifferences()
}

// splitSection moves the steps of section p, from index step on, into a new section with the given
// title. A fix moves with them, because it follows the last step.
func (d *textEditor) splitSection(p sectionRef, step int, title string) error {
	if step == 0 && !p.topLevel {
		return errors.New("a section already starts there")
	}
	steps := &p.want.FindField("steps").Value
	moved := steps.Items[step:]
	steps.Items = steps.Items[:step]
	if step == 0 { // All top-level steps move into the section.
		d.want.RemoveField("steps")
	}
	return d.addSection(p.index+1, title, moved, removeFix(p.want))
}

// removeFix removes the fix from a section of the intended tree, and returns it. It returns nil
// if the section has none.
func removeFix(section *yaml.Value) *yaml.Field {
	field := section.FindField("fix")
	if field == nil {
		return nil
	}
	fix := *field
	section.RemoveField("fix")
	return &fix
}

// shiftLines changes the indentation of the non-blank lines of text by the given number of spaces.
// A negative number removes only as many spaces as a line has. It stops after [lang.MaxSize] bytes,
// because the edit is then rejected.
func shiftLines(text string, by int) string {
	var b strings.Builder
	for l := range strings.Lines(text) {
		switch {
		case b.Len() > lang.MaxSize:
			return b.String()
		case strings.TrimSpace(l) == "":
			// A blank line stays as it is.
		case by > 0:
			b.WriteString(strings.Repeat(" ", by))
		default:
			blanks := len(l) - len(strings.TrimLeft(l, " "))
			l = l[min(-by, blanks):]
		}
		b.WriteString(l)
	}
	return b.String()
}

// mergeSection appends the steps and the fix of section i to the previous section and removes section i.
func (d *textEditor) mergeSection(parts []sectionRef, i int) error {
	if i == 0 || parts[i-1].topLevel {
		return errors.New("there is no previous section")
	}
	section, previous := parts[i], parts[i-1]

	var moved []yaml.Value
	if steps := section.want.FindField("steps"); steps != nil {
		moved = steps.Value.Items
	}
	if fix := removeFix(section.want); fix != nil {
		previous.want.Fields = append(previous.want.Fields, *fix)
	}

	sections := &d.want.FindField("sections").Value
	sections.Items = slices.Delete(sections.Items, section.index, section.index+1)

	const atEnd = math.MaxInt
	return d.addItem(previous.want, "steps", atEnd, moved...)
}

// removeStep deletes step i of section p, whose "steps" field in the source is steps.
func (d *textEditor) removeStep(p sectionRef, steps *yaml.Field, i int) error {
	intended := &p.want.FindField("steps").Value
	intended.Items = slices.Delete(intended.Items, i, i+1)

	list := steps.Value
	item := list.Items[i]
	isOnlyStep := len(list.Items) == 1
	switch {
	case list.Flow && isOnlyStep:
		d.replace(list.Span, "[]")
	case list.Flow && i+1 < len(list.Items): // The following comma goes with the step.
		d.replace(yaml.Span{From: item.From, To: list.Items[i+1].From}, "")
	case list.Flow: // The last step takes the preceding comma instead.
		d.replace(yaml.Span{From: list.Items[i-1].To, To: item.To}, "")
	case !d.startsLine(list.Dashes[i]):
		return errUnsupportedEdit
	default:
		d.replace(d.lineSpan(list.Dashes[i], item.To), "")
		if isOnlyStep { // A key without a value would no longer be a list.
			d.insert(steps.Colon, " []")
		}
	}
	return nil
}
