package yaml

import (
	"slices"
	"strings"
)

// Span is the half-open byte range [From, To) of a file.
type Span struct{ From, To int }

// Position is a 1-based line and column in a file.
type Position struct{ Line, Column int }

// Kind is the YAML type of a value.
type Kind uint8

// The kinds of value.
const (
	Empty Kind = iota
	Scalar
	List
	Mapping
)

// String describes the kind for an error message, as in "a list".
func (k Kind) String() string {
	return [...]string{"an empty value", "a single value", "a list", "a mapping"}[k]
}

// Value is a node of the parsed YAML tree, with its source position. It represents only the
// subset of YAML that scenarios use.
type Value struct {
	At     Position
	Kind   Kind
	Text   string  // content of a scalar, without quotes
	Items  []Value // items of a list
	Fields []Field // fields of a mapping, in file order

	// The editor uses the following fields to change the source.
	Span // byte range of the whole value, without surrounding white space
	// Flow is true if the list or mapping is written in flow style, with brackets or braces, or comes from an alias.
	Flow   bool
	Header Span  // the "|" or ">" header of a block scalar
	Dashes []int // offsets of the dashes of a block list

	Annotation any // for the caller's use; the parser leaves it nil
}

// Field is a key of a mapping with its value.
type Field struct {
	At    Position
	Key   string
	Value Value

	Span      // byte range of the key
	Colon int // offset just after the key's colon
}

// String formats the value as one line of flow-style YAML.
func (v Value) String() string {
	var b strings.Builder
	v.writeTo(&b)
	return b.String()
}

// writeTo writes v to b as one line of flow-style YAML. An empty value writes nothing.
func (v *Value) writeTo(b *strings.Builder) {
	separate := func(i int) {
		if i > 0 {
			b.WriteString(", ")
		}
	}
	switch v.Kind {
	case Scalar:
		b.WriteString(QuoteIfNeeded(v.Text))
	case List:
		b.WriteByte('[')
		for i := range v.Items {
			separate(i)
			v.Items[i].writeTo(b)
		}
		b.WriteByte(']')
	case Mapping:
		b.WriteByte('{')
		for i := range v.Fields {
			separate(i)
			b.WriteString(QuoteIfNeeded(v.Fields[i].Key))
			b.WriteString(": ")
			v.Fields[i].Value.writeTo(b)
		}
		b.WriteByte('}')
	}
}

// Equal reports whether two values have the same content, ignoring positions and trailing newlines
// in scalars.
func (v Value) Equal(w Value) bool {
	if v.Kind != w.Kind || strings.TrimRight(v.Text, "\n") != strings.TrimRight(w.Text, "\n") {
		return false
	}
	return slices.EqualFunc(v.Items, w.Items, Value.Equal) &&
		slices.EqualFunc(v.Fields, w.Fields, func(a, b Field) bool { return a.Key == b.Key && a.Value.Equal(b.Value) })
}

// Clone returns a deep copy of v's items and fields.
func (v Value) Clone() Value {
	v.Items = slices.Clone(v.Items)
	v.Fields = slices.Clone(v.Fields)
	for i := range v.Items {
		v.Items[i] = v.Items[i].Clone()
	}
	for i := range v.Fields {
		v.Fields[i].Value = v.Fields[i].Value.Clone()
	}
	return v
}

// FindField returns the mapping's first field with the given key, or nil.
func (v *Value) FindField(name string) *Field {
	if i := slices.IndexFunc(v.Fields, func(f Field) bool { return f.Key == name }); i >= 0 {
		return &v.Fields[i]
	}
	return nil
}

// RemoveField deletes all of the mapping's fields with the given key.
func (v *Value) RemoveField(name string) {
	v.Fields = slices.DeleteFunc(v.Fields, func(f Field) bool { return f.Key == name })
}

// InsertAfter inserts a new field into the mapping, directly behind the field named by the after
// argument. If there is no such field, the new field goes first.
func (v *Value) InsertAfter(after, name string, val Value) {
	at := 1 + slices.IndexFunc(v.Fields, func(f Field) bool { return f.Key == after })
	v.Fields = slices.Insert(v.Fields, at, Field{Key: name, Value: val})
}

// NewScalar returns a scalar with the given content.
func NewScalar(text string) Value { return Value{Kind: Scalar, Text: text} }

// NewList returns a list of the items.
func NewList(items ...Value) Value { return Value{Kind: List, Items: items} }

// NewMapping returns a mapping of the fields.
func NewMapping(fields ...Field) Value { return Value{Kind: Mapping, Fields: fields} }

// NewField returns a field without a position.
func NewField(key string, v Value) Field { return Field{Key: key, Value: v} }
