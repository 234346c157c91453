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
	// MaxSize is the size limit in bytes for untrusted scenarios, such as those sent to a server.
	MaxSize = 256 << 10
	// MaxFileSize is the size limit in bytes for local scenario files. It is large enough to save
	// any run.
	MaxFileSize = 8 << 20
)

// maxLineBytes limits the length of a line, because the YAML lexer's running time is quadratic in
// the line length.
const maxLineBytes = 32 << 10

// maxDepth limits the nesting of values. No valid scenario comes close to it.
const maxDepth = 24

// maxErrors is the maximum number of errors reported for one file.
const maxErrors = 20

// ParseError is an error at a position in a scenario file.
type ParseError struct {
	File   string
	Line   int // line number, starting at 1
	Column int // column number in characters, starting at 1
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
	emptyKind valueKind = iota
	scalarKind
	listKind
	mappingKind
)

func (k valueKind) String() string {
	return [...]string{"an empty value", "a single value", "a list", "a mapping"}[k]
}

// yamlValue is a node of the parsed YAML tree, with its source position. It represents only the
// subset of YAML that scenarios use.
type yamlValue struct {
	at     position
	kind   valueKind
	text   string      // content of a scalar, without quotes
	items  []yamlValue // items of a list
	fields []yamlField // fields of a mapping, in file order

	// The following byte ranges are set only when the file is parsed for editing.
	span         // byte range of the whole value, without surrounding white space
	flow   bool  // true if the list or mapping is written in flow style, with brackets or braces
	header span  // the "|" or ">" header of a block scalar
	dashes []int // offsets of the dashes of a block list

	probe *[]schema // set only during JSON Schema generation, to collect the schemas that a parse function accepts; see [yamlReader.schemaOf]
}

type yamlField struct {
	at    position
	key   string
	value yamlValue

	span      // byte range of the key
	colon int // offset just after the key's colon
}

// String formats the value as one line of flow-style YAML.
func (v yamlValue) String() string {
	switch v.kind {
	case scalarKind:
		return quoteIfNeeded(v.text)
	case listKind:
		parts := make([]string, len(v.items))
		for i, item := range v.items {
			parts[i] = item.String()
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case mappingKind:
		parts := make([]string, len(v.fields))
		for i, f := range v.fields {
			parts[i] = quoteIfNeeded(f.key) + ": " + f.value.String()
		}
		return "{" + strings.Join(parts, ", ") + "}"
	}
	return ""
}

// yamlReader parses the YAML of one file and collects its errors.
type yamlReader struct {
	file        string
	maxSize     int // size limit in bytes; 0 means MaxSize
	errs        ErrorList
	tokens      token.Tokens
	spans       tokenSpans // non-nil only when the file is parsed for editing
	spanErr     error      // set if a token could not be located in the source
	definitions schema     // shared schema definitions; non-nil only while generating the schema
}

func (r *yamlReader) addError(at position, format string, args ...any) {
	if len(r.errs) < maxErrors {
		r.errs = append(r.errs, ParseError{r.file, max(at.line, 1), max(at.column, 1), fmt.Sprintf(format, args...)})
	}
}

// parseYAML parses src into a YAML tree. After a syntax or size error it returns an empty value.
func (r *yamlReader) parseYAML(src []byte) yamlValue {
	if limit := cmp.Or(r.maxSize, MaxSize); len(src) > limit {
		r.addError(position{1, 1}, "the file has %d bytes (a scenario may have at most %d)", len(src), limit)
		return yamlValue{}
	}
	src = DecodeText(src)
	n := 0
	for line := range bytes.Lines(src) {
		if n++; len(line) > maxLineBytes {
			r.addError(position{n, 1}, "the line has %d bytes (maximum %d): split it into several lines", len(line), maxLineBytes)
			return yamlValue{}
		}
	}
	tokens := lexer.Tokenize(string(src))
	if !r.checkSubset(tokens) {
		return yamlValue{}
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
		r.addError(at, "invalid YAML: %s", text)
		return yamlValue{}
	}
	var bodies []ast.Node
	for _, d := range file.Docs {
		if d.Body != nil {
			bodies = append(bodies, d.Body)
		}
	}
	switch {
	case len(bodies) == 0:
		r.addError(position{1, 1}, "the file is empty: a scenario starts with \"title: …\"")
		return yamlValue{}
	case len(bodies) > 1:
		r.addError(r.convertNode(bodies[1], 0).at, "a file can hold only one scenario: remove the \"---\" line and everything after it")
		return yamlValue{}
	}
	return r.convertNode(bodies[0], 0)
}

// checkSubset rejects unsupported YAML features and excessive nesting before the tokens are parsed,
// because both can make parsing expensive.
func (r *yamlReader) checkSubset(tokens token.Tokens) bool {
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
			r.addError(at, "anchors (&), aliases (*) and merge keys (<<) are not allowed: write the value out, or put it in quotes if it is text")
			return false
		case token.TagType, token.DirectiveType, token.MappingKeyType:
			r.addError(at, "tags (!), directives (%%) and complex keys (?) are not allowed: put the value in quotes if it is text")
			return false
		}
		if depth > maxDepth || dashes > maxDepth {
			r.addError(at, "values are nested more than %d levels deep", maxDepth)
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

// convertNode translates a node of the YAML library's syntax tree into a yamlValue.
func (r *yamlReader) convertNode(n ast.Node, depth int) yamlValue {
	v := yamlValue{at: positionOf(n.GetToken())}
	if depth > maxDepth {
		r.addError(v.at, "values are nested more than %d levels deep", maxDepth)
		return v
	}
	switch n := n.(type) {
	case *ast.NullNode:
	case *ast.StringNode:
		v.kind, v.text, v.span = scalarKind, n.Value, r.spanOf(n.Token)
	case *ast.LiteralNode:
		v.kind, v.text, v.header = scalarKind, n.Value.Value, r.spanOf(n.Start)
		v.span = span{v.header.from, max(v.header.to, r.spans[n.Value.Token].to)}
	case *ast.BoolNode, *ast.IntegerNode, *ast.FloatNode, *ast.InfinityNode, *ast.NanNode:
		v.kind, v.text, v.span = scalarKind, strings.TrimSpace(n.GetToken().Value), r.spanOf(n.GetToken())
	case *ast.SequenceNode:
		v.kind, v.flow = listKind, n.IsFlowStyle
		for _, item := range n.Values {
			v.items = append(v.items, r.convertNode(item, depth+1))
		}
		r.setListSpans(&v, n)
	case *ast.MappingNode:
		v.kind, v.flow = mappingKind, n.IsFlowStyle
		for _, f := range n.Values {
			v.fields = append(v.fields, r.convertField(f, depth))
		}
		v.span = v.fieldsSpan()
		if v.flow {
			v.span = span{r.spanOf(n.Start).from, r.spanOf(n.End).to}
		}
	case *ast.MappingValueNode:
		v.kind, v.fields = mappingKind, []yamlField{r.convertField(n, depth)}
		v.span = v.fieldsSpan()
	default:
		r.addError(v.at, "%s is not allowed in a scenario", n.Type())
	}
	if len(v.fields) > 0 {
		v.at = v.fields[0].at
	}
	return v
}

// spanOf returns the byte range of t, or the zero span if the file is not parsed for editing.
func (r *yamlReader) spanOf(t *token.Token) span {
	found, known := r.spans[t]
	if r.spans != nil && !known {
		r.spanErr = cmp.Or(r.spanErr, errors.New("cannot locate a value"))
	}
	return found
}

// setListSpans records the byte range of the list v and the offsets of its dashes.
func (r *yamlReader) setListSpans(v *yamlValue, n *ast.SequenceNode) {
	if v.flow {
		v.span = span{r.spanOf(n.Start).from, r.spanOf(n.End).to}
		return
	}
	for i, e := range n.Entries {
		dash := r.spanOf(e.Start)
		v.dashes = append(v.dashes, dash.from)
		if i < len(v.items) && v.items[i].kind == emptyKind {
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
func (v yamlValue) fieldsSpan() span {
	if len(v.fields) == 0 {
		return span{}
	}
	return span{v.fields[0].from, v.fields[len(v.fields)-1].value.to}
}

func (r *yamlReader) convertField(n *ast.MappingValueNode, depth int) yamlField {
	key := r.convertNode(n.Key, depth+1)
	if key.kind != scalarKind {
		r.addError(key.at, "a key must be a single word")
	}
	v := r.convertNode(n.Value, depth+1)
	colon := r.spanOf(n.Start).to
	if v.kind == emptyKind { // an empty value has no token, so use the key's position
		v.at, v.span = key.at, span{colon, colon}
	}
	return yamlField{key.at, key.text, v, key.span, colon}
}
