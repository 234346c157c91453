package yaml

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode/utf8"
)

// Limits on the YAML of a scenario. No handwritten or exported scenario comes close to them.
const (
	maxDepth    = 24      // levels of nesting
	maxKeyBytes = 1024    // length of a key
	maxValues   = 100_000 // scalars, lists and mappings, not counting keys; see [maxValuesFor]

	maxAliasBytes = 256 << 10 // total length of the scalars and keys that aliases copy
)

// maxValuesFor returns the maximum number of values in a file of the given size in bytes. Only a
// file of more than 300 kB, which a server does not accept, may have more than 100,000.
func maxValuesFor(size int) int { return max(maxValues, size/3) }

// Document is a parsed file.
type Document struct {
	Source   string     // the file as UTF-8 without a byte order mark, to which all byte ranges refer
	Root     Value      // the top-level value
	Comments []Position // start of each comment
}

// Error is a syntax error or an exceeded limit.
type Error struct {
	At   Position
	Text string
}

// Parse parses src, which must hold one document. It stops at the first error, and then returns
// an empty document. The caller limits the size of src.
func Parse(src []byte) (Document, *Error) {
	p := parser{src: string(toUTF8(src)), anchors: map[string]*Value{}}
	root := p.parseDocument()
	if p.err != nil {
		return Document{}, p.err
	}
	return Document{p.src, root, p.comments}, nil
}

// parser is a recursive descent parser for the subset of YAML that scenarios use. It reads the
// source once, needs time and memory proportional to its length with aliases expanded, and checks
// each limit before it builds the value that would exceed it.
type parser struct {
	src       string
	at        int // offset of the next unread byte
	line      int // 1-based number of the current line
	lineStart int // offset of the current line
	indent    int // number of spaces at the start of the current line
	textStart int // offset of the current line's first byte that is not a space or a tab

	counted, column int // counted is the last offset whose column is known, and column is that 0-based column

	anchors    map[string]*Value // the value of each anchor, which is nil while that value is being parsed
	aliasBytes int               // length of the text that aliases have copied so far

	values   int // number of values so far
	comments []Position
	err      *Error // the first error, after which the parser behaves as if the source had ended
}

// fail reports the first error and skips the rest of the source.
func (p *parser) fail(at Position, format string, args ...any) {
	if p.err == nil {
		p.err = &Error{at, fmt.Sprintf(format, args...)}
	}
	p.at = len(p.src)
}

// position returns the position of the next unread byte.
func (p *parser) position() Position {
	p.column += utf8.RuneCountInString(p.src[p.counted:p.at])
	p.counted = p.at
	return Position{p.line, p.column + 1}
}

func (p *parser) atEnd() bool { return p.at == len(p.src) }

// byteAt returns the byte at offset i. The end of the source reads as a line break.
func (p *parser) byteAt(i int) byte {
	if i >= len(p.src) {
		return '\n'
	}
	return p.src[i]
}

func (p *parser) peek() byte { return p.byteAt(p.at) }

func isBreak(c byte) bool { return c == '\n' || c == '\r' }
func isBlank(c byte) bool { return c == ' ' || c == '\t' }
func isSpace(c byte) bool { return isBlank(c) || isBreak(c) }

// atIndicator reports whether the next byte is c and is followed by white space.
func (p *parser) atIndicator(c byte) bool { return p.peek() == c && isSpace(p.byteAt(p.at+1)) }

// atMarker reports whether the parser is at a document marker, which is "---" or "...".
func (p *parser) atMarker() bool {
	if p.at != p.lineStart {
		return false
	}
	rest := p.src[p.at:]
	return (strings.HasPrefix(rest, "---") || strings.HasPrefix(rest, "...")) && isSpace(p.byteAt(p.at+3))
}

func (p *parser) atDocumentEnd() bool { return p.atEnd() || p.atMarker() }

// startLine begins a new line at the current offset.
func (p *parser) startLine() {
	rest := p.src[p.at:]
	p.line++
	p.lineStart = p.at
	p.counted = p.at
	p.column = 0
	p.indent = len(rest) - len(strings.TrimLeft(rest, " "))
	p.textStart = len(p.src) - len(strings.TrimLeft(rest, " \t"))
}

// skipBreak moves past the line break at the current offset. It reports whether there was one.
func (p *parser) skipBreak() bool {
	if p.atEnd() || !isBreak(p.peek()) {
		return false
	}
	if strings.HasPrefix(p.src[p.at:], "\r\n") {
		p.at++
	}
	p.at++
	p.startLine()
	return true
}

func (p *parser) skipBlanks() {
	for isBlank(p.peek()) {
		p.at++
	}
}

func (p *parser) skipToBreak() {
	for !isBreak(p.peek()) {
		p.at++
	}
}

// skipWhiteSpace moves past spaces, tabs and line breaks, and returns the number of line breaks.
func (p *parser) skipWhiteSpace() (breaks int) {
	for p.skipBlanks(); p.skipBreak(); p.skipBlanks() {
		breaks++
	}
	return breaks
}

// skipComment moves to the end of the line if a comment starts at the current offset.
func (p *parser) skipComment() {
	if p.peek() == '#' {
		p.comments = appendDoubling(p.comments, p.position())
		p.skipToBreak()
	}
}

// skipToToken moves past white space and comments.
func (p *parser) skipToToken() {
	for p.skipWhiteSpace(); p.peek() == '#'; p.skipWhiteSpace() {
		p.skipComment()
	}
}

// appendDoubling is like append, but doubles the capacity of a full slice. The built-in function
// grows a long slice in small steps, which allocate five times its final size in total.
func appendDoubling[T any](list []T, item T) []T {
	if len(list) == cap(list) {
		list = slices.Grow(list, len(list))
	}
	return append(list, item)
}

// noParent is the parent indentation of a value whose lines may start in any column.
const noParent = -1

// skipMarkers moves past white space, comments and document markers. It reports whether it found a marker.
func (p *parser) skipMarkers() (found bool) {
	p.skipToToken()
	for p.atMarker() {
		found = true
		p.at += len("---")
		p.skipToToken()
	}
	return found
}

// parseDocument parses the whole source, which must hold one document.
func (p *parser) parseDocument() Value {
	p.startLine()
	p.skipMarkers()
	if p.atEnd() {
		p.fail(Position{Line: 1, Column: 1}, "the file is empty: a scenario starts with \"title: …\"")
	}

	startsLine := p.at == p.textStart // A block list or mapping cannot start on a marker's line.
	v := p.parseBlock(noParent, 0, startsLine)

	foundMarker := p.skipMarkers()
	switch {
	case p.atEnd():
		// Nothing follows the document.
	case foundMarker:
		p.fail(p.position(), "a file can hold only one scenario: remove the \"---\" line and everything after it")
	default:
		p.failUnexpected()
	}
	return v
}

// failUnexpected reports text that neither continues a value nor starts a key or a list item.
func (p *parser) failUnexpected() {
	if p.at == p.textStart {
		p.fail(p.position(),
			"invalid YAML: this line does not line up with the keys or dashes above it: check its indentation")
	} else {
		p.fail(p.position(),
			"invalid YAML: unexpected text after a value: if it belongs to the value, put the whole value in quotes")
	}
}

// countValue enforces the limits on nesting and on the number of values, for a value that starts at
// the current offset.
func (p *parser) countValue(depth int) { p.countValueAt(p.position(), depth) }

// countValueAt is like countValue for a value at the given position.
func (p *parser) countValueAt(at Position, depth int) {
	p.values++
	if p.values > maxValuesFor(len(p.src)) {
		p.fail(at, "the file has more than %d values: shorten it, for example with a repeat step",
			maxValuesFor(len(p.src)))
	} else if depth > maxDepth {
		p.fail(at, "values are nested more than %d levels deep", maxDepth)
	}
}

// parseBlock parses a value outside brackets and braces. The enclosing list or mapping is indented
// by parent columns. If allowCollection is false, the value cannot be a block list or mapping.
func (p *parser) parseBlock(parent, depth int, allowCollection bool) Value {
	if p.peek() == '&' {
		return p.parseAnchoredBlock(parent, depth, allowCollection)
	}

	p.countValue(depth)
	column := p.indent + p.at - p.textStart
	line := p.line
	switch c := p.peek(); {
	case c == '[' || c == '{':
		const braced = false
		return p.parseFlowCollection(depth, braced)
	case c == '*':
		return p.parseAlias(depth)
	case c == '|' || c == '>':
		return p.parseBlockScalar(parent)
	case p.atIndicator('-') && allowCollection:
		return p.parseBlockList(column, depth)
	}

	// A scalar turns out to be the first key of a mapping if a colon follows it.
	v := p.parseScalar(inBlock, parent)
	p.skipBlanks()
	if !p.atIndicator(':') {
		return v
	}
	if !allowCollection || p.line != line {
		p.fail(p.position(),
			"invalid YAML: a key cannot start here: check the indentation, or put the text in quotes if it contains \": \"")
	}
	return p.parseBlockMapping(v, column, depth)
}

// checkIndentation rejects a line that starts with a tab, if its first key or dash is at offset
// from. A tab after spaces is ignored.
func (p *parser) checkIndentation(from int) {
	if from == p.textStart && p.indent == 0 && from > p.lineStart {
		p.fail(Position{p.line, 1}, "invalid YAML: a tab cannot indent a line: use spaces")
	}
}

// continuesBlock moves to the next token and reports whether it belongs to the block list or
// mapping in the given column.
func (p *parser) continuesBlock(column int) bool {
	p.skipToToken()
	p.checkIndentation(p.at)
	if !p.atDocumentEnd() && (p.at != p.textStart || p.indent > column) {
		p.failUnexpected()
	}
	return !p.atDocumentEnd() && p.indent == column
}

// parseBlockList parses a list whose dashes are in the given 0-based column.
func (p *parser) parseBlockList(column, depth int) Value {
	v := Value{At: p.position(), Kind: List, Span: Span{From: p.at}}
	p.checkIndentation(p.at)

	hasItem := p.err == nil
	for hasItem {
		v.Dashes = appendDoubling(v.Dashes, p.at)
		p.at++ // Skip the dash.

		item := Value{At: p.position(), Span: Span{From: p.at, To: p.at}}
		p.skipToToken()
		belongsToItem := p.at != p.textStart || p.indent > column
		if !p.atDocumentEnd() && belongsToItem {
			const allowCollection = true // A list or a mapping may start on its dash's line.
			item = p.parseBlock(column, depth+1, allowCollection)
		} else {
			p.countValue(depth + 1) // An empty item counts too.
		}
		v.Items = appendDoubling(v.Items, item)
		v.To = item.To

		hasItem = p.continuesBlock(column) && p.atIndicator('-')
	}
	return v
}

// parseBlockMapping parses a mapping whose keys are in the given 0-based column. The parser is at
// the colon after the first key.
func (p *parser) parseBlockMapping(key Value, column, depth int) Value {
	v := Value{Kind: Mapping}
	seen := keyLines{}
	p.checkIndentation(key.From)

	for p.err == nil {
		p.at++ // Skip the colon.
		field := p.beginField(key, seen)
		p.skipToToken()
		if p.atFieldValue(column) {
			startsLine := p.at == p.textStart // A block list or mapping cannot start on its key's line.
			field.setValue(p.parseBlock(column, depth+1, startsLine))
		} else {
			p.countValue(depth + 1) // An empty value counts too.
		}
		v.addField(field)

		if !p.continuesBlock(column) {
			break
		}
		key = p.parseBlockKey()
	}

	p.applyMergeKey(&v)
	return v
}

// parseBlockKey parses a key of a block mapping, and stops at its colon.
func (p *parser) parseBlockKey() Value {
	key := p.parseScalar(inBlock, math.MaxInt) // No line is indented enough to continue a key.
	p.skipBlanks()
	if !p.atIndicator(':') || p.line != key.At.Line {
		p.fail(key.At,
			"invalid YAML: expected a key followed by \": \", or more indentation if this line continues the value above")
	}
	return key
}

// atFieldValue reports whether the token after a key's colon starts the value of that key, which is in
// the given 0-based column. If it does not, the value is empty.
func (p *parser) atFieldValue(column int) bool {
	if p.atDocumentEnd() {
		return false
	}
	sharesLineWithKey := p.at != p.textStart
	if sharesLineWithKey || p.indent > column {
		return true
	}
	return p.indent == column && p.atIndicator('-') // A block list may line up with its key.
}

// keyLines maps the keys of a mapping to their line numbers.
type keyLines map[string]int

// beginField validates key and returns a field with an empty value. The parser is after the colon.
func (p *parser) beginField(key Value, seen keyLines) Field {
	switch {
	case key.Kind != Scalar:
		p.fail(key.At, "a key must be a single word")
	case len(key.Text) > maxKeyBytes:
		p.fail(key.At, "the key has %d bytes (maximum %d)", len(key.Text), maxKeyBytes)
	case seen[key.Text] > 0:
		p.fail(key.At, "invalid YAML: mapping key %q is already defined in line %d", key.Text, seen[key.Text])
	}
	seen[key.Text] = key.At.Line

	empty := Value{At: key.At, Span: Span{From: p.at, To: p.at}}
	return Field{At: key.At, Key: key.Text, Value: empty, Span: key.Span, Colon: p.at}
}

// setValue sets the field's value. An empty value keeps the position of the key.
func (f *Field) setValue(v Value) {
	if v.Kind != Empty {
		f.Value = v
	}
}

// addField appends f to the mapping v, and extends v's byte range to include f.
func (v *Value) addField(f Field) {
	if len(v.Fields) == 0 {
		v.At = f.At
		if !v.Flow {
			v.From = f.From
		}
	}
	v.Fields = appendDoubling(v.Fields, f)
	v.To = f.Value.To
}

// parseFlowCollection parses a list in brackets or a mapping in braces. braced is true if it is
// nested in braces.
func (p *parser) parseFlowCollection(depth int, braced bool) Value {
	start := p.position()
	v := Value{At: start, Kind: List, Flow: true, Span: Span{From: p.at}}
	opener := p.peek()
	closer := byte(']')
	if opener == '{' {
		v.Kind = Mapping
		closer = '}'
		braced = true
	}
	p.at++
	p.skipToToken()

	seen := keyLines{}
	for p.peek() != closer && !p.atDocumentEnd() {
		p.parseFlowEntry(&v, seen, depth+1, braced)
		p.skipToToken()
		if p.peek() == ',' {
			p.at++
		} else if p.peek() != closer && !p.atDocumentEnd() {
			p.fail(p.position(), "invalid YAML: expected \",\" or \"%c\" to continue or close the \"%c\" in line %d",
				closer, opener, start.Line)
		}
		p.skipToToken()
	}

	if p.peek() == closer {
		p.at++
	} else {
		p.fail(start, "invalid YAML: this \"%c\" has no closing \"%c\"", opener, closer)
	}
	v.To = p.at
	p.applyMergeKey(&v)
	return v
}

// parseFlowEntry parses one item or field, and adds it to collection, whose keys so far are in seen. braced is
// true if braces enclose the entry.
func (p *parser) parseFlowEntry(collection *Value, seen keyLines, depth int, braced bool) {
	p.countValue(depth)
	keyOrItem := p.parseFlowValue(flowEntry, depth, braced)
	p.skipToToken()

	switch {
	case collection.Kind == Mapping:
		collection.addField(p.parseFlowField(keyOrItem, seen, depth, braced))
	case p.peek() == ':': // In a list, "key: value" is a mapping with one field.
		pair := Value{Kind: Mapping}
		p.countValue(depth + 1)
		pair.addField(p.parseFlowField(keyOrItem, keyLines{}, depth+1, braced))
		p.applyMergeKey(&pair)
		collection.Items = appendDoubling(collection.Items, pair)
	default:
		collection.Items = appendDoubling(collection.Items, keyOrItem)
	}
}

// parseFlowField parses the optional colon and value that follow key in brackets or braces.
func (p *parser) parseFlowField(key Value, seen keyLines, depth int, braced bool) Field {
	if p.peek() != ':' {
		return p.beginField(key, seen)
	}
	p.at++
	f := p.beginField(key, seen)
	p.skipToToken()

	endsEntry := strings.IndexByte(",]}", p.peek()) >= 0
	if !p.atDocumentEnd() && !endsEntry {
		f.setValue(p.parseFlowValue(flowValue, depth, braced))
	}
	return f
}

// parseFlowValue parses a key or a value in brackets or braces.
func (p *parser) parseFlowValue(context scalarContext, depth int, braced bool) Value {
	switch p.peek() {
	case '[', '{':
		return p.parseFlowCollection(depth, braced)
	case '&':
		return p.parseAnchored(func() Value { return p.parseFlowValue(context, depth, braced) })
	case '*':
		return p.parseAlias(depth)
	}
	if braced {
		context |= inBraces
	}
	return p.parseScalar(context, noParent)
}
