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
			out = appendJSON(append(appendJSON(out, yaml.NewScalar(f.Key)), ':'), f.Value)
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
	for _, w.reuse = range []bool{false, true} { // The first pass finds the items that may have moved to another list.
		d.splices, w.written = nil, 0
		if !w.updateValue(d.root, &d.want, 0) || w.losesComment {
			return errUnsupportedEdit
		}
	}
	return nil
}

// updateValue changes old, whose key or dash ends at offset after, to next. It changes nothing and
// returns false if the caller must rewrite the value as a whole.
func (w *documentWriter) updateValue(old yaml.Value, next *yaml.Value, after int) (ok bool) {
	before, isEmpty := len(w.splices), len(next.Items)+len(next.Fields) == 0
	isFlowList := old.Flow && len(old.Items) > 0
	isFlowMapping := old.Flow && len(old.Fields) > 0
	switch {
	case old.Equal(*next):
		return true
	case old.Kind != next.Kind || old.From == old.To:
	case isFlowList && !isEmpty && w.insertFlowItems(old, *next):
		return true
	case isFlowMapping && w.updateFlowFields(old, *next):
		return true
	case old.Kind == yaml.Scalar || isFlowList || isFlowMapping:
		source := w.src[old.From:old.To]
		w.splices = w.splices[:before]
		if old.Flow && strings.Contains(source, "\n") && strings.Contains(source, " #") {
			w.losesComment = true
		}
		w.replaceValue(yaml.Field{Value: old}, next.String())
		return true
	case old.Flow || isEmpty:
	case old.Kind == yaml.Mapping:
		ok = w.updateMapping(old, next)
	case w.startsLine(old.Dashes[0]):
		ok = w.updateList(old, next, after)
	}
	if !ok {
		w.splices = w.splices[:before]
		w.displaceItems(old, after)
	}
	return ok
}

// findDifference returns the index of the first item that differs between two lists, and the end of the differing items in each.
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
	if from == 0 || from < oldEnd || old.Items[from-1].From == old.Items[from-1].To {
		return false
	}
	added, end := yaml.NewList(next.Items[from:nextEnd]...).String(), old.Items[from-1].To
	w.replace(yaml.Span{From: end, To: end}, ", "+added[1:len(added)-1])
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

// itemLines returns the lines of item i of a block list whose key ends at offset after, with the comments above the item.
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
		w.displaced[content] = append(w.displaced[content], listItem{w.itemLines(list, i, after), w.columnOf(list.Dashes[i])})
	}
}

// displaceItems displaces the items of v if it is a block list, or its steps if it is a section.
func (w *documentWriter) displaceItems(v yaml.Value, after int) {
	if steps := v.FindField("steps"); steps != nil {
		v, after = steps.Value, steps.Colon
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
func (w *documentWriter) updateMapping(old yaml.Value, next *yaml.Value) bool {
	column, added := w.columnOf(old.From), map[string]*yaml.Value{}
	for i, f := range next.Fields {
		added[f.Key] = &next.Fields[i].Value
	}
	var fields []yaml.Field
	for _, f := range old.Fields {
		v := added[f.Key]
		delete(added, f.Key)
		switch end := max(f.Colon, f.Value.To); {
		case v == nil && !w.startsLine(f.From):
			return false
		case v == nil:
			if rest := w.src[f.Colon:lineEnd(w.src, f.Colon)]; f.Key == "steps" && !f.Value.Flow {
				w.keyComment = strings.TrimRight(rest, "\r ")
			}
			w.displaceItems(f.Value, f.Colon)
			w.replace(w.lineSpan(f.From, end), "")
			continue
		case !w.updateValue(f.Value, v, f.Colon):
			lines := w.formatField(f.Key, *v)
			w.replace(yaml.Span{From: f.From, To: end}, lines[0]) // A trailing comment stays on the key's line.
			w.insertLines(nextLineStart(w.src, end), w.format(column, lines[1:]))
		}
		fields = append(fields, yaml.NewField(f.Key, *v))
	}
	var lines []string
	for _, f := range next.Fields {
		if added[f.Key] != nil {
			fields, lines = append(fields, f), append(lines, w.formatField(f.Key, f.Value)...)
		}
	}
	w.insertLines(nextLineStart(w.src, old.To), w.format(column, lines))
	next.Fields = fields
	return true
}

// updateList updates a block list whose key ends at offset after. An item that moves takes its comments along.
func (w *documentWriter) updateList(old yaml.Value, next *yaml.Value, after int) bool {
	from, oldEnd, nextEnd := findDifference(old.Items, next.Items)
	column := w.columnOf(old.Dashes[0])
	for i := from; i < max(oldEnd, nextEnd) && w.written <= lang.MaxSize; i++ {
		lines, text := w.itemLines(old, min(i, oldEnd), after), ""
		if i < oldEnd {
			w.displace(old, i, after)
		}
		if i >= nextEnd {
			w.displaceItems(old.Items[i], old.Dashes[i])
			if old.Items[i].FindField("steps") != nil { // The comments above a removed section stay.
				lines.From = lineStart(w.src, old.Dashes[i])
			}
		} else if text = w.takeDisplaced(next.Items[i], column); text == "" {
			if i < oldEnd && w.updateValue(old.Items[i], &next.Items[i], old.Dashes[i]) {
				continue
			}
			text = w.format(column, w.formatItem(next.Items[i]))
		}
		if i < oldEnd {
			w.replaceLines(lines, text)
		} else {
			w.insertLines(lines.From, text)
		}
	}
	return true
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
			text := shiftLines(w.sourceText(w.lineSpan(fix.From, fix.Value.To)), -w.columnOf(fix.From))
			return strings.Split(strings.TrimSuffix(text, w.newline), w.newline)
		}
	}
	return nil
}

func (w *documentWriter) formatField(key string, v yaml.Value) []string {
	if key == "fix" {
		if lines := w.findFixLines(v); lines != nil { // A fix that moves to another section keeps its layout and its comments.
			return lines
		}
	}
	key = yaml.QuoteIfNeeded(key) + ":"
	block := w.formatBlock(v, slices.Contains([]string{"sections:", "steps:", "solution:"}, key) || key == "expect:" && len(v.Fields) > 1)
	if block == nil {
		return []string{key + " " + v.String()}
	}
	if key == "steps:" {
		key += w.keyComment
	}
	return append([]string{key}, prefixLines(block, "  ")...)
}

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
	for i := range lines {
		if lines[i] != "" {
			lines[i], first = first+lines[i], "  "
		}
	}
	return lines
}
