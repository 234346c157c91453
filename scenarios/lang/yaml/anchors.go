package yaml

import (
	"slices"
	"strings"
)

// readName reads an anchor or an alias, and returns its name.
func (p *parser) readName() string {
	from := p.at + 1
	for p.at++; !isSpace(p.peek()) && strings.IndexByte(",[]{}", p.peek()) < 0; {
		p.at++
	}
	return p.src[from:p.at]
}

// parseAnchored reads an anchor, calls parse for the value that follows, and records that value for
// later aliases. The value's position and byte range do not include the anchor.
func (p *parser) parseAnchored(parse func() Value) Value {
	at := p.position()
	name := p.readName()
	p.skipToToken()
	if name == "" || p.peek() == '&' || p.peek() == '*' {
		p.fail(at,
			"invalid YAML: an anchor (&) needs a name and then a value that is not an alias: put the value in quotes if it is text")
	}

	p.anchors[name] = nil // This lets parseAlias detect an alias inside its own anchor's value.
	v := parse()
	if p.anchors[name] == nil { // Otherwise v contains a later anchor of the same name, which takes precedence.
		p.anchors[name] = &v
	}
	return v
}

// parseAnchoredBlock is like parseBlock for a value that starts with an anchor.
func (p *parser) parseAnchoredBlock(parent, depth int, allowCollection bool) Value {
	at := p.position()
	end := p.at
	return p.parseAnchored(func() Value {
		startsLine := p.at == p.textStart
		// After "key: &name", a block list may line up with its key.
		isUnindentedList := !allowCollection && p.indent == parent && p.atIndicator('-')
		leavesBlock := startsLine && p.indent <= parent && !isUnindentedList
		if p.atDocumentEnd() || leavesBlock { // Nothing belongs to the anchor, so its value is empty.
			p.countValue(depth)
			return Value{At: at, Span: Span{end, end}}
		}

		v := p.parseBlock(parent, depth, allowCollection || startsLine)
		isBlockCollection := !v.Flow && (v.Kind == Mapping || v.Kind == List)
		if isBlockCollection && !startsLine {
			p.fail(at,
				"an anchor cannot share its line with a key or a dash: start a new line after the anchor, or put the value in braces")
		}
		return v
	})
}

// parseAlias reads an alias and returns a copy of its anchor's value. The copy counts toward all
// limits as if it were written out.
func (p *parser) parseAlias(depth int) Value {
	at := p.position()
	from := p.at
	name := p.readName()
	original, defined := p.anchors[name]
	if !defined {
		p.fail(at,
			"the alias *%.40s has no anchor: write &%.40[1]s before an earlier value, or put the value in quotes if it is text",
			name)
	} else if original == nil {
		p.fail(at, "the alias *%.40s is inside the value that it refers to: move it after that value", name)
	}
	if p.err != nil {
		return Value{}
	}
	p.values-- // The caller has counted the alias itself.
	v := p.copyValue(*original, at, depth)
	v.From = from
	return v
}

// copyValue returns a deep copy of v for the alias that starts at the given position and ends at the
// current offset. All parts of the copy have that position and an empty byte range.
func (p *parser) copyValue(v Value, at Position, depth int) Value {
	p.countValueAt(at, depth)
	p.aliasBytes += len(v.Text)
	if p.aliasBytes > maxAliasBytes {
		p.fail(at,
			"the aliases stand for more than %d bytes of text: use fewer of them, for example with a repeat step",
			maxAliasBytes)
	}
	if p.err != nil {
		return Value{}
	}

	end := Span{From: p.at, To: p.at}
	out := Value{
		At:     at,
		Kind:   v.Kind,
		Text:   v.Text,
		Items:  slices.Clone(v.Items),
		Fields: slices.Clone(v.Fields),
		Span:   end,
		Flow:   v.Kind == List || v.Kind == Mapping,
	}
	for i, item := range v.Items {
		out.Items[i] = p.copyValue(item, at, depth+1)
	}
	for i, f := range v.Fields {
		p.aliasBytes += len(f.Key)
		value := p.copyValue(f.Value, at, depth+1)
		out.Fields[i] = Field{At: at, Key: f.Key, Value: value, Span: end, Colon: end.To}
	}
	return out
}

// applyMergeKey replaces the merge key (<<) of v with the fields of the mappings that it names. The
// keys of v take precedence, followed by those of the earlier mappings.
func (p *parser) applyMergeKey(v *Value) {
	// Compare the source, because a quoted "<<" is an ordinary key.
	i := slices.IndexFunc(v.Fields, func(f Field) bool { return p.src[f.From:f.To] == "<<" })
	if i < 0 {
		return
	}
	mergeValue := v.Fields[i].Value
	sources := []Value{mergeValue}
	if mergeValue.Kind == List {
		sources = mergeValue.Items
	}

	seen := map[string]bool{}
	for _, f := range v.Fields {
		seen[f.Key] = true
	}

	var merged []Field
	for _, source := range sources {
		if source.Kind != Mapping {
			p.fail(source.At,
				"a merge key (<<) needs a mapping or a list of mappings, not %s: write an alias of a mapping, as in <<: *name",
				source.Kind)
		}
		for _, f := range source.Fields {
			if !seen[f.Key] {
				seen[f.Key] = true
				merged = append(merged, f)
			}
		}
	}
	v.Fields = slices.Replace(v.Fields, i, i+1, merged...)
}
