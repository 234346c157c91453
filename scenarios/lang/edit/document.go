package edit

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/yaml"
)

// appendJSON appends v as JSON. Every scalar is a string without final newlines, and an empty value is null.
func appendJSON(out []byte, v yaml.Value) []byte {
	separate := func(i int) {
		if i > 0 {
			out = append(out, ',')
		}
	}
	switch v.Kind {
	case yaml.Empty:
		out = append(out, "null"...)
	case yaml.Scalar:
		text, _ := json.Marshal(strings.TrimRight(v.Text, "\n")) // Encoding a string cannot fail.
		out = append(out, text...)
	case yaml.List:
		out = append(out, '[')
		for i, item := range v.Items {
			separate(i)
			out = appendJSON(out, item)
		}
		out = append(out, ']')
	case yaml.Mapping:
		out = append(out, '{')
		for i, f := range v.Fields {
			separate(i)
			out = appendJSON(out, yaml.NewScalar(f.Key))
			out = append(out, ':')
			out = appendJSON(out, f.Value)
		}
		out = append(out, '}')
	}
	return out
}

// documentWriter changes a file so that it has new content. It rewrites only the values that differ.
type documentWriter struct {
	*textEditor
	displaced    map[string][]listItem // the items that leave their place in a list, by content
	reuse        bool                  // whether displaced is complete
	keyComment   string                // the comment after a "steps" key that was removed, which moves with the steps
	losesComment bool                  // whether a rewritten value in flow style contains a comment
	written      int                   // number of bytes generated so far
}

// listItem is the source of an item in a block list, including the comment lines above it.
type listItem struct {
	lines  yaml.Span
	column int
}

// setDocument gives the file the content of text, which is a YAML or JSON mapping.
func (d *textEditor) setDocument(text string) error {
	next, err := yaml.Parse([]byte(text))
	if err != nil || next.Root.Kind != yaml.Mapping {
		return errors.New("the document must be a JSON object")
	}
	d.want = next.Root
	return d.writeDifferences()
}

// writeDifferences queues the replacements that turn the file into the intended tree.
func (d *textEditor) writeDifferences() error {
	w := documentWriter{textEditor: d, displaced: map[string][]listItem{}}

	// The first pass only finds the items that may have moved to another list. The second reuses their source.
	for _, reuse := range []bool{false, true} {
		w.reuse = reuse
		w.written = 0
		d.splices = nil

		updated := w.updateValue(d.root, &d.want, 0)
		if !updated || w.losesComment {
			return errUnsupportedEdit
		}
	}
	return nil
}

// updateValue queues the replacements that change old to next. after is the offset at which the key or the dash of old
// ends. If the source cannot be updated in place, updateValue queues nothing and returns false, and the caller must
// rewrite the value as a whole.
func (w *documentWriter) updateValue(old yaml.Value, next *yaml.Value, after int) bool {
	if old.Equal(*next) {
		return true
	}

	spliceCount := len(w.splices)
	updated := w.tryUpdate(old, next, after)
	if !updated {
		w.splices = w.splices[:spliceCount] // Discard a partial update.
		w.displaceItems(old, after)         // The rewritten value can reuse the source of these items.
	}
	return updated
}

// tryUpdate is like [documentWriter.updateValue], but may leave a partial update queued when it returns false.
func (w *documentWriter) tryUpdate(old yaml.Value, next *yaml.Value, after int) bool {
	hasSource := old.From != old.To
	if old.Kind != next.Kind || !hasSource {
		return false
	}

	wasEmpty := len(old.Items)+len(old.Fields) == 0
	becomesEmpty := len(next.Items)+len(next.Fields) == 0
	switch {
	case old.Kind == yaml.Scalar, old.Flow && !wasEmpty:
		w.updateInline(old, *next)
		return true
	case old.Flow || becomesEmpty:
		return false // An empty collection has no block style, so the style may have to change.
	case old.Kind == yaml.Mapping:
		return w.updateMapping(old, next)
	case w.startsLine(old.Dashes[0]): // A block list is edited in whole lines.
		w.updateList(old, next, after)
		return true
	}
	return false
}

// updateInline changes old, a scalar or a collection in flow style, to next, which has the same kind.
// It keeps a collection's layout if it can, and otherwise writes the value on one line.
func (w *documentWriter) updateInline(old, next yaml.Value) {
	spliceCount := len(w.splices)
	updated := false
	switch {
	case len(old.Items) > 0 && len(next.Items) > 0:
		updated = w.insertFlowItems(old, next)
	case len(old.Fields) > 0:
		updated = w.updateFlowFields(old, next)
	}
	if updated {
		return
	}

	w.splices = w.splices[:spliceCount] // Discard a partial update.
	source := w.src[old.From:old.To]
	mayHaveComment := old.Flow && strings.Contains(source, "\n") && strings.Contains(source, " #")
	if mayHaveComment {
		w.losesComment = true // This makes writeDifferences reject the edit.
	}
	w.replaceValue(yaml.Field{Value: old}, next.String())
}

// findDifference returns the index of the first item that differs between two lists, and the end of the
// differing items in each.
func findDifference(old, next []yaml.Value) (from, oldEnd, nextEnd int) {
	oldEnd, nextEnd = len(old), len(next)
	for from < min(oldEnd, nextEnd) && old[from].Equal(next[from]) {
		from++
	}
	for from < min(oldEnd, nextEnd) && old[oldEnd-1].Equal(next[nextEnd-1]) {
		oldEnd, nextEnd = oldEnd-1, nextEnd-1
	}
	return from, oldEnd, nextEnd
}

// insertFlowItems updates a list in brackets if it only gains items, and reports whether it did.
func (w *documentWriter) insertFlowItems(old, next yaml.Value) bool {
	from, oldEnd, nextEnd := findDifference(old.Items, next.Items)
	if from == 0 || from < oldEnd { // The new items come first, or old ones have changed.
		return false
	}
	previous := old.Items[from-1]
	if previous.From == previous.To { // The item has no source, as inside an alias.
		return false
	}

	added := yaml.NewList(next.Items[from:nextEnd]...).String()
	withoutBrackets := added[1 : len(added)-1]
	w.insert(previous.To, ", "+withoutBrackets)
	return true
}

// updateFlowFields updates a mapping in braces if it keeps its keys, and reports whether it did.
func (w *documentWriter) updateFlowFields(old, next yaml.Value) bool {
	ok := slices.EqualFunc(old.Fields, next.Fields, func(a, b yaml.Field) bool { return a.Key == b.Key })
	for i := 0; ok && i < len(old.Fields); i++ {
		ok = w.updateValue(old.Fields[i].Value, &next.Fields[i].Value, old.Fields[i].Colon)
	}
	return ok
}

// itemLines returns the lines of item i of a block list whose key ends at offset after, with the
// comments above the item.
func (w *documentWriter) itemLines(list yaml.Value, i, after int) yaml.Span {
	if i > 0 {
		after = max(list.Dashes[i-1], list.Items[i-1].To)
	}
	lines := yaml.Span{From: nextLineStart(w.src, after), To: nextLineStart(w.src, after)}
	if i < len(list.Items) {
		lines.To = nextLineStart(w.src, max(list.Dashes[i], list.Items[i].To))
	}
	return lines
}

// displace records in the first pass that item i of a block list leaves its place.
func (w *documentWriter) displace(list yaml.Value, i, after int) {
	if !w.reuse && w.startsLine(list.Dashes[i]) {
		content := string(appendJSON(nil, list.Items[i]))
		item := listItem{lines: w.itemLines(list, i, after), column: w.columnOf(list.Dashes[i])}
		w.displaced[content] = append(w.displaced[content], item)
	}
}

// displaceItems displaces the items of v if it is a block list, or its steps if it is a section.
func (w *documentWriter) displaceItems(v yaml.Value, after int) {
	if steps := v.FindField("steps"); steps != nil {
		v = steps.Value
		after = steps.Colon
	}
	for i := 0; !v.Flow && i < len(v.Items); i++ {
		w.displace(v, i, after)
	}
}

// takeDisplaced returns the source of a displaced item that equals v, with its dash in the given column, or "".
func (w *documentWriter) takeDisplaced(v yaml.Value, column int) string {
	content := string(appendJSON(nil, v))
	items := w.displaced[content]
	if !w.reuse || len(items) == 0 || w.written > lang.MaxSize {
		return ""
	}
	w.displaced[content] = items[1:]
	text := shiftLines(w.sourceText(items[0].lines), column-items[0].column)
	w.written += len(text) / 2 // The caller may count it again.
	return text
}

// updateMapping updates a block mapping. Its keys stay in their order, and new keys follow them.
// It reorders next to match. It returns false if a key to remove shares its line with a dash or other text.
func (w *documentWriter) updateMapping(old yaml.Value, next *yaml.Value) bool {
	column := w.columnOf(old.From)
	unwritten := map[string]*yaml.Value{}
	for i, f := range next.Fields {
		unwritten[f.Key] = &next.Fields[i].Value
	}

	var ordered []yaml.Field
	for _, f := range old.Fields {
		value := unwritten[f.Key]
		delete(unwritten, f.Key)
		switch {
		case value != nil:
			w.updateField(f, value, column)
			ordered = append(ordered, yaml.NewField(f.Key, *value))
		case w.startsLine(f.From):
			w.deleteField(f)
		default:
			return false
		}
	}

	var addedLines []string
	for _, f := range next.Fields {
		if unwritten[f.Key] != nil {
			ordered = append(ordered, f)
			addedLines = append(addedLines, w.formatField(f.Key, f.Value)...)
		}
	}
	w.insertLines(nextLineStart(w.src, old.To), w.format(column, addedLines))
	next.Fields = ordered
	return true
}

// updateField changes the value of f, a field of the block mapping in the given column, to next.
func (w *documentWriter) updateField(f yaml.Field, next *yaml.Value, column int) {
	updated := w.updateValue(f.Value, next, f.Colon)
	if updated {
		return
	}

	// Write the first line apart from the others, so that a trailing comment stays on the key's line.
	lines := w.formatField(f.Key, *next)
	end := max(f.Colon, f.Value.To)
	w.replace(yaml.Span{From: f.From, To: end}, lines[0])
	w.insertLines(nextLineStart(w.src, end), w.format(column, lines[1:]))
}

// deleteField removes the lines of f, a field of a block mapping. It remembers the field's items and the
// comment after a "steps" key, because they may reappear elsewhere.
func (w *documentWriter) deleteField(f yaml.Field) {
	if f.Key == "steps" && !f.Value.Flow {
		restOfLine := w.src[f.Colon:lineEnd(w.src, f.Colon)]
		w.keyComment = strings.TrimRight(restOfLine, "\r ")
	}
	w.displaceItems(f.Value, f.Colon)

	end := max(f.Colon, f.Value.To)
	w.replace(w.lineSpan(f.From, end), "")
}

// updateList updates a block list whose key ends at offset after. An item that moves takes its comments along.
// It stops once the file is too large, because the edit is then rejected.
func (w *documentWriter) updateList(old yaml.Value, next *yaml.Value, after int) {
	from, oldEnd, nextEnd := findDifference(old.Items, next.Items)
	for i := from; i < max(oldEnd, nextEnd) && w.written <= lang.MaxSize; i++ {
		switch {
		case i >= nextEnd:
			w.deleteItem(old, i, after)
		case i >= oldEnd:
			w.insertItem(old, oldEnd, after, next.Items[i])
		default:
			w.updateItem(old, i, after, &next.Items[i])
		}
	}
}

// deleteItem removes item i of a block list whose key ends at offset after.
func (w *documentWriter) deleteItem(list yaml.Value, i, after int) {
	// The item, or the steps inside it, may reappear elsewhere.
	w.displace(list, i, after)
	w.displaceItems(list.Items[i], list.Dashes[i])

	lines := w.itemLines(list, i, after)
	if list.Items[i].FindField("steps") != nil { // The comments above a removed section stay.
		lines.From = lineStart(w.src, list.Dashes[i])
	}
	w.replaceLines(lines, "")
}

// insertItem inserts item at index i of a block list whose key ends at offset after. It reuses the source of
// an item that has moved here.
func (w *documentWriter) insertItem(list yaml.Value, i, after int, item yaml.Value) {
	column := w.columnOf(list.Dashes[0])
	text := w.takeDisplaced(item, column)
	if text == "" {
		text = w.format(column, w.formatItem(item))
	}
	w.insertLines(w.itemLines(list, i, after).From, text)
}

// updateItem changes item i of a block list, whose key ends at offset after, to next. It prefers the source of
// an item that has moved here, then an update in place, and only then formats next anew.
func (w *documentWriter) updateItem(list yaml.Value, i, after int, next *yaml.Value) {
	column := w.columnOf(list.Dashes[0])
	lines := w.itemLines(list, i, after)
	w.displace(list, i, after)

	moved := w.takeDisplaced(*next, column)
	if moved != "" {
		w.replaceLines(lines, moved)
		return
	}

	updated := w.updateValue(list.Items[i], next, list.Dashes[i])
	if !updated {
		w.replaceLines(lines, w.format(column, w.formatItem(*next)))
	}
}

// format indents lines by column spaces. It returns "" once the file is too large, because the edit is then rejected.
func (w *documentWriter) format(column int, lines []string) string {
	if len(lines) == 0 || w.written > lang.MaxSize {
		return ""
	}
	text := w.indentLines(strings.Repeat(" ", column), strings.Join(lines, "\n"))
	w.written += len(text)
	return text
}

// maxFlowLength is the length above which a new list or mapping is written in block style.
const maxFlowLength = 80

// formatBlock returns the lines of v in block style, or nil if v reads better on the line of its key.
// Unless isPreferred is true, only a long value gets block style.
func (w *documentWriter) formatBlock(v yaml.Value, isPreferred bool) (lines []string) {
	if !isPreferred && len(v.String()) <= maxFlowLength {
		return nil
	}
	for _, item := range v.Items {
		lines = append(lines, w.formatItem(item)...)
	}
	for _, f := range v.Fields {
		lines = append(lines, w.formatField(f.Key, f.Value)...)
	}
	return lines
}

// findFixLines returns the unindented source lines of a section's fix that equals v, or nil if the file has none.
func (w *documentWriter) findFixLines(v yaml.Value) []string {
	sections := w.root.FindField("sections")
	if sections == nil {
		return nil
	}
	for _, section := range sections.Value.Items {
		fix := section.FindField("fix")
		if fix == nil || section.Flow || !w.startsLine(fix.From) {
			continue
		}
		if fix.Value.Equal(v) {
			indented := w.sourceText(w.lineSpan(fix.From, fix.Value.To))
			text := shiftLines(indented, -w.columnOf(fix.From))
			return strings.Split(strings.TrimSuffix(text, w.newline), w.newline)
		}
	}
	return nil
}

// formatField returns the unindented lines of a field of a block mapping.
func (w *documentWriter) formatField(key string, v yaml.Value) []string {
	// A fix that moves to another section keeps its layout and its comments.
	if key == "fix" {
		if lines := w.findFixLines(v); lines != nil {
			return lines
		}
	}

	keyLine := yaml.QuoteIfNeeded(key) + ":"
	holdsSteps := key == "sections" || key == "steps" || key == "solution"
	hasSeveralExpectations := key == "expect" && len(v.Fields) > 1
	block := w.formatBlock(v, holdsSteps || hasSeveralExpectations)
	if block == nil {
		return []string{keyLine + " " + v.String()}
	}

	if key == "steps" {
		keyLine += w.keyComment // Steps that have moved keep the comment that followed their old key.
	}
	return append([]string{keyLine}, prefixLines(block, "  ")...)
}

// formatItem returns the unindented lines of an item of a block list. An item that has moved keeps its source.
func (w *documentWriter) formatItem(v yaml.Value) []string {
	if text := w.takeDisplaced(v, 0); text != "" {
		return strings.Split(strings.TrimSuffix(text, w.newline), w.newline)
	}
	if len(v.Fields) == 0 {
		return []string{"- " + v.String()}
	}
	var lines []string
	for _, f := range v.Fields {
		lines = append(lines, w.formatField(f.Key, f.Value)...)
	}
	return prefixLines(lines, "- ")
}

// prefixLines indents lines by two columns, in place. The first line starts with first.
func prefixLines(lines []string, first string) []string {
	prefix := first
	for i := range lines {
		if lines[i] != "" {
			lines[i] = prefix + lines[i]
			prefix = "  "
		}
	}
	return lines
}
