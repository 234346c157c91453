package scenarios

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"
)

// Size limits for a scenario, in bytes.
const (
	// MaxSize applies to untrusted scenarios, such as those sent to a server.
	MaxSize = 256 << 10
	// MaxFileSize applies to local files. It is large enough to save any run.
	MaxFileSize = 8 << 20
)

// maxLineBytes limits the length of a line, because the YAML lexer takes quadratic time in it.
const maxLineBytes = 32 << 10

// maxDepth limits the nesting of values. No valid scenario comes close to it.
const maxDepth = 12

// maxErrors is the maximum number of errors reported for one file.
const maxErrors = 20

// ParseError is an error at a position in a scenario file.
type ParseError struct {
	File   string
	Line   int // 1-based
	Column int // 1-based, in characters
	Text   string
}

// Error formats the error as "file:line:column: text".
func (m ParseError) Error() string {
	return fmt.Sprintf("%s:%d:%d: %s", m.File, m.Line, m.Column, m.Text)
}

// ErrorList holds up to 20 errors of one scenario file, in file order.
type ErrorList []ParseError

// Error returns the errors, one per line.
func (m ErrorList) Error() string {
	lines := make([]string, len(m))
	for i := range m {
		lines[i] = m[i].Error()
	}
	return strings.Join(lines, "\n")
}

// position is a 1-based line and column in a file.
type position struct{ line, column int }

// valueKind is the YAML type of a value.
type valueKind uint8

const (
	empty valueKind = iota
	scalar
	list
	mapping
)

func (k valueKind) String() string {
	return [...]string{"an empty value", "a single value", "a list", "a mapping"}[k]
}

// value is a node of the parsed YAML tree, with its source position. It represents only the subset
// of YAML that scenarios use.
type value struct {
	at     position
	kind   valueKind
	text   string  // content of a scalar, without quotes
	items  []value // items of a list
	fields []field // fields of a mapping, in file order

	// The following byte ranges are set only when the file is parsed for editing.
	span         // the whole value, without surrounding white space
	flow   bool  // the list or mapping is written in brackets or braces
	header span  // the "|" or ">" header of a block scalar
	dashes []int // offsets of the dashes of a block list

	probe *[]schema // collects the accepted forms if the value is a probe; see [reader.schemaOf]
}

type field struct {
	at    position
	key   string
	value value

	span      // byte range of the key
	colon int // offset just after the key's colon
}

// String formats the value as one line of flow-style YAML.
func (v value) String() string {
	switch v.kind {
	case scalar:
		return quoteIfNeeded(v.text)
	case list:
		parts := make([]string, len(v.items))
		for i, item := range v.items {
			parts[i] = item.String()
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case mapping:
		parts := make([]string, len(v.fields))
		for i, f := range v.fields {
			parts[i] = quoteIfNeeded(f.key) + ": " + f.value.String()
		}
		return "{" + strings.Join(parts, ", ") + "}"
	}
	return ""
}

// reader parses the YAML of one file and collects its errors.
type reader struct {
	file        string
	maxSize     int // size limit in bytes; 0 means MaxSize
	errs        ErrorList
	tokens      token.Tokens
	spans       tokenSpans // non-nil only when the file is parsed for editing
	spanErr     error      // set if a token could not be located in the source
	definitions schema     // shared schema definitions; non-nil only while generating the schema
}

func (r *reader) fail(at position, format string, args ...any) {
	if len(r.errs) < maxErrors {
		r.errs = append(r.errs, ParseError{r.file, max(at.line, 1), max(at.column, 1), fmt.Sprintf(format, args...)})
	}
}

// read parses src into a YAML tree. After a syntax or size error it returns an empty value.
func (r *reader) read(src []byte) value {
	if limit := cmp.Or(r.maxSize, MaxSize); len(src) > limit {
		r.fail(position{1, 1}, "the file has %d bytes (a scenario may have at most %d)", len(src), limit)
		return value{}
	}
	n := 0
	for line := range bytes.Lines(src) {
		if n++; len(line) > maxLineBytes {
			r.fail(position{n, 1}, "the line has %d bytes (maximum %d): split it into several lines", len(line), maxLineBytes)
			return value{}
		}
	}
	tokens := lexer.Tokenize(string(src))
	if !r.checkSubset(tokens) {
		return value{}
	}
	if r.spans != nil {
		r.tokens = tokens
		r.spans, r.spanErr = locateTokens(string(src), tokens)
	}
	file, err := parseTokens(tokens)
	if err != nil {
		at, text := position{1, 1}, err.Error()
		var syntax *yaml.SyntaxError
		if errors.As(err, &syntax) {
			at, text = positionOf(syntax.Token), syntax.Message
		}
		r.fail(at, "invalid YAML: %s", text)
		return value{}
	}
	var bodies []ast.Node
	for _, d := range file.Docs {
		if d.Body != nil {
			bodies = append(bodies, d.Body)
		}
	}
	switch {
	case len(bodies) == 0:
		r.fail(position{1, 1}, "the file is empty: a scenario starts with \"title: …\"")
		return value{}
	case len(bodies) > 1:
		r.fail(r.convert(bodies[1], 0).at, "a file can hold only one scenario: remove the \"---\" line and everything after it")
		return value{}
	}
	return r.convert(bodies[0], 0)
}

// checkSubset rejects unsupported YAML features and excessive nesting before the tokens are parsed,
// because both can make parsing expensive.
func (r *reader) checkSubset(tokens token.Tokens) bool {
	depth, line, dashes := 0, 0, 0
	for _, t := range tokens {
		at := positionOf(t)
		if at.line != line {
			line, dashes = at.line, 0
		}
		switch t.Type {
		case token.SequenceStartType, token.MappingStartType:
			depth++
		case token.SequenceEndType, token.MappingEndType:
			depth--
		case token.SequenceEntryType:
			dashes++
		case token.AnchorType, token.AliasType, token.MergeKeyType:
			r.fail(at, "anchors (&), aliases (*) and merge keys (<<) are not allowed: write the value out, or put it in quotes if it is text")
			return false
		case token.TagType, token.DirectiveType, token.MappingKeyType:
			r.fail(at, "tags (!), directives (%%) and complex keys (?) are not allowed: put the value in quotes if it is text")
			return false
		}
		if depth > maxDepth || dashes > maxDepth {
			r.fail(at, "values are nested more than %d levels deep", maxDepth)
			return false
		}
	}
	return true
}

// parseTokens runs the YAML parser and converts a panic into an error, since the input is
// untrusted.
func parseTokens(tokens token.Tokens) (file *ast.File, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("the YAML parser failed: %v", p)
		}
	}()
	return parser.Parse(tokens, 0)
}

func positionOf(t *token.Token) position {
	if t == nil || t.Position == nil {
		return position{1, 1}
	}
	return position{t.Position.Line, t.Position.Column}
}

// convert translates a node of the YAML library's syntax tree into a value.
func (r *reader) convert(n ast.Node, depth int) value {
	v := value{at: positionOf(n.GetToken())}
	if depth > maxDepth {
		r.fail(v.at, "values are nested more than %d levels deep", maxDepth)
		return v
	}
	switch n := n.(type) {
	case *ast.NullNode:
	case *ast.StringNode:
		v.kind, v.text, v.span = scalar, n.Value, r.spanOf(n.Token)
	case *ast.LiteralNode:
		v.kind, v.text, v.header = scalar, n.Value.Value, r.spanOf(n.Start)
		v.span = span{v.header.from, max(v.header.to, r.spans[n.Value.Token].to)}
	case *ast.BoolNode, *ast.IntegerNode, *ast.FloatNode, *ast.InfinityNode, *ast.NanNode:
		v.kind, v.text, v.span = scalar, strings.TrimSpace(n.GetToken().Value), r.spanOf(n.GetToken())
	case *ast.SequenceNode:
		v.kind, v.flow = list, n.IsFlowStyle
		for _, item := range n.Values {
			v.items = append(v.items, r.convert(item, depth+1))
		}
		r.setListSpans(&v, n)
	case *ast.MappingNode:
		v.kind, v.flow = mapping, n.IsFlowStyle
		for _, f := range n.Values {
			v.fields = append(v.fields, r.convertField(f, depth))
		}
		v.span = v.fieldsSpan()
		if v.flow {
			v.span = span{r.spanOf(n.Start).from, r.spanOf(n.End).to}
		}
	case *ast.MappingValueNode:
		v.kind, v.fields = mapping, []field{r.convertField(n, depth)}
		v.span = v.fieldsSpan()
	default:
		r.fail(v.at, "%s is not allowed in a scenario", n.Type())
	}
	if len(v.fields) > 0 {
		v.at = v.fields[0].at
	}
	return v
}

// spanOf returns the byte range of t, or the zero span if the file is not parsed for editing.
func (r *reader) spanOf(t *token.Token) span {
	found, known := r.spans[t]
	if r.spans != nil && !known {
		r.spanErr = cmp.Or(r.spanErr, errors.New("cannot locate a value"))
	}
	return found
}

// setListSpans records the byte range of the list v and the offsets of its dashes.
func (r *reader) setListSpans(v *value, n *ast.SequenceNode) {
	if v.flow {
		v.span = span{r.spanOf(n.Start).from, r.spanOf(n.End).to}
		return
	}
	for i, e := range n.Entries {
		dash := r.spanOf(e.Start)
		v.dashes = append(v.dashes, dash.from)
		if i < len(v.items) && v.items[i].kind == empty {
			v.items[i].span = span{dash.to, dash.to}
		}
	}
	if len(v.dashes) != len(v.items) {
		r.spanErr = cmp.Or(r.spanErr, errors.New("cannot locate the items of a list"))
	} else if len(v.items) > 0 {
		v.span = span{v.dashes[0], v.items[len(v.items)-1].to}
	}
}

// fieldsSpan returns the byte range from the first key to the last value of a mapping.
func (v value) fieldsSpan() span {
	if len(v.fields) == 0 {
		return span{}
	}
	return span{v.fields[0].from, v.fields[len(v.fields)-1].value.to}
}

func (r *reader) convertField(n *ast.MappingValueNode, depth int) field {
	key := r.convert(n.Key, depth+1)
	if key.kind != scalar {
		r.fail(key.at, "a key must be a single word")
	}
	v := r.convert(n.Value, depth+1)
	colon := r.spanOf(n.Start).to
	if v.kind == empty { // an empty value has no token, so use the key's position
		v.at, v.span = key.at, span{colon, colon}
	}
	return field{key.at, key.text, v, key.span, colon}
}
