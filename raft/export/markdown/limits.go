package markdown

import (
	"bytes"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// Goldmark needs quadratic time or space for some hostile inputs. The wrappers in this file
// stop recognizing markup at limits that real text does not reach, so the cost stays
// proportional to the length of the input.
const (
	// maxBlockDepth limits the nesting of quotes, lists and list items. Each level of a list
	// counts twice, once for the list and once for the item.
	maxBlockDepth = 12
	// maxInlineMarkers limits the number of emphasis, code and link markers that are
	// examined in one paragraph, heading or table cell.
	maxInlineMarkers = 200
	// maxParagraphLines limits the length of a paragraph that may hold a table or link
	// reference definitions.
	maxParagraphLines = 200
)

// depthLimiter wraps the parser of a container block and enforces maxBlockDepth.
type depthLimiter struct{ parser.BlockParser }

// Open implements [parser.BlockParser]. It opens no block if parent is already nested maxBlockDepth deep.
func (l depthLimiter) Open(parent ast.Node, reader text.Reader, pc parser.Context) (ast.Node, parser.State) {
	depth := 0
	for n := parent; n.Parent() != nil; n = n.Parent() {
		depth++
	}
	if depth >= maxBlockDepth {
		return nil, parser.NoChildren
	}
	return l.BlockParser.Open(parent, reader, pc)
}

// markerLimiter wraps an inline parser and enforces maxInlineMarkers.
type markerLimiter struct{ parser.InlineParser }

// markerCountKey stores the number of markers seen in the current block in the parser context.
var markerCountKey = parser.NewContextKey()

// Parse implements [parser.InlineParser]. After maxInlineMarkers markers in one block, it leaves the rest as text.
func (l markerLimiter) Parse(parent ast.Node, block text.Reader, pc parser.Context) ast.Node {
	count, _ := pc.Get(markerCountKey).(int)
	if count >= maxInlineMarkers {
		return nil
	}
	pc.Set(markerCountKey, count+1)
	return l.InlineParser.Parse(parent, block, pc)
}

// CloseBlock resets the marker count at the end of a block.
func (l markerLimiter) CloseBlock(parent ast.Node, block text.Reader, pc parser.Context) {
	pc.Set(markerCountKey, 0)
	if closer, ok := l.InlineParser.(parser.CloseBlocker); ok {
		closer.CloseBlock(parent, block, pc)
	}
}

// sizeLimiter wraps a paragraph transformer and enforces maxParagraphLines. It also skips a
// paragraph that would become a table with more cells than bytes, because goldmark pads every
// short row to the width of the header.
type sizeLimiter struct{ parser.ParagraphTransformer }

// Transform implements [parser.ParagraphTransformer]. It leaves a paragraph unchanged if it is too long,
// or if it could become a table with more cells than the paragraph has bytes.
func (l sizeLimiter) Transform(paragraph *ast.Paragraph, reader text.Reader, pc parser.Context) {
	lines := paragraph.Lines()
	if lines.Len() > maxParagraphLines {
		return
	}

	var size, columns int
	for i := range lines.Len() {
		line := lines.At(i)
		size += line.Len()
		pipes := bytes.Count(line.Value(reader.Source()), []byte("|"))
		columns = max(columns, pipes)
	}

	cells := columns * lines.Len() // Goldmark pads every short row to the width of the header.
	if cells <= size {
		l.ParagraphTransformer.Transform(paragraph, reader, pc)
	}
}
