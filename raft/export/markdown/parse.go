package markdown

import (
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	tableast "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// The parsers use goldmark's default components and priorities, except that the two components
// for raw HTML are left out.
var (
	inlineSyntax = parser.WithInlineParsers(
		util.Prioritized(markerLimiter{parser.NewCodeSpanParser()}, 100),
		util.Prioritized(markerLimiter{parser.NewLinkParser()}, 200),
		util.Prioritized(markerLimiter{parser.NewAutoLinkParser()}, 300),
		util.Prioritized(markerLimiter{parser.NewEmphasisParser()}, 500))

	inlineParser = parser.NewParser(inlineSyntax,
		parser.WithBlockParsers(util.Prioritized(parser.NewParagraphParser(), 1000)))

	blockParser = parser.NewParser(inlineSyntax,
		parser.WithBlockParsers(
			util.Prioritized(parser.NewSetextHeadingParser(), 100),
			util.Prioritized(parser.NewThematicBreakParser(), 200),
			util.Prioritized(depthLimiter{parser.NewListParser()}, 300),
			util.Prioritized(parser.NewListItemParser(), 400),
			util.Prioritized(parser.NewCodeBlockParser(), 500),
			util.Prioritized(parser.NewATXHeadingParser(), 600),
			util.Prioritized(parser.NewFencedCodeBlockParser(), 700),
			util.Prioritized(depthLimiter{parser.NewBlockquoteParser()}, 800),
			util.Prioritized(parser.NewParagraphParser(), 1000)),
		parser.WithParagraphTransformers(
			util.Prioritized(sizeLimiter{parser.LinkReferenceParagraphTransformer}, 100),
			util.Prioritized(sizeLimiter{extension.NewTableParagraphTransformer()}, 200)))
)

// Parse returns the blocks of a Markdown text. It accepts any input and is safe for
// concurrent use.
func Parse(source string) []Node { return parse(blockParser, source) }

// ParseInline returns the inline nodes of a short text such as a question or an answer choice.
// It does not recognize block syntax, so "1. Yes" and "> 2" are ordinary text.
func ParseInline(source string) []Node {
	blocks := parse(inlineParser, strings.Join(strings.Fields(source), " "))
	if len(blocks) == 0 {
		return nil
	}
	return blocks[0].Children
}

func parse(p parser.Parser, source string) []Node {
	source = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(strings.ToValidUTF8(source, "\ufffd"))
	c := treeConverter{source: []byte(source), urlBudget: 4*len(source) + 1024}
	return c.convertBlocks(p.Parse(text.NewReader(c.source)))
}

// treeConverter turns goldmark's syntax tree into Nodes.
type treeConverter struct {
	source []byte
	// urlBudget is the number of bytes left for link targets. Without it, a short text could
	// produce a huge tree by referring to one long link definition many times.
	urlBudget int
}

// convertBlocks converts the children of parent and drops blocks that have no content.
func (c *treeConverter) convertBlocks(parent ast.Node) []Node {
	var blocks []Node
	for child := parent.FirstChild(); child != nil; child = child.NextSibling() {
		block := c.convertBlock(child)
		hasContent := block.Text != "" || len(block.Children) > 0
		mayBeEmpty := block.Kind == Item || block.Kind == Cell || block.Kind == Divider
		if hasContent || mayBeEmpty {
			blocks = append(blocks, block)
		}
	}
	return blocks
}

// convertBlock converts one block and its content. It returns the zero Node for an unsupported type.
func (c *treeConverter) convertBlock(block ast.Node) Node {
	switch n := block.(type) {
	case *ast.Paragraph, *ast.TextBlock:
		return Node{Kind: Paragraph, Children: c.convertLine(n, Paragraph)}
	case *ast.Heading:
		return Node{Kind: Heading, Level: n.Level, Children: c.convertLine(n, Heading)}
	case *ast.CodeBlock, *ast.FencedCodeBlock:
		code := string(n.Lines().Value(c.source))
		return Node{Kind: CodeBlock, Text: cleanCodeBlock(code)}
	case *ast.Blockquote:
		return Node{Kind: Quote, Children: c.convertBlocks(n)}
	case *ast.List:
		if n.IsOrdered() {
			return Node{Kind: OrderedList, Start: n.Start, Children: c.convertBlocks(n)}
		}
		return Node{Kind: BulletList, Children: c.convertBlocks(n)}
	case *ast.ListItem:
		return Node{Kind: Item, Children: c.convertBlocks(n)}
	case *ast.ThematicBreak:
		return Node{Kind: Divider}
	case *tableast.Table:
		return Node{Kind: Table, Children: c.convertBlocks(n)}
	case *tableast.TableHeader, *tableast.TableRow:
		return Node{Kind: Row, Children: c.convertBlocks(n)}
	case *tableast.TableCell:
		return Node{Kind: Cell, Children: c.convertLine(n, Cell)}
	}
	return Node{}
}

// convertLine converts the inline content of a block of the given kind. It returns nil if
// the content is blank.
func (c *treeConverter) convertLine(block ast.Node, kind Kind) []Node {
	inlines := mergeAdjacent(c.appendInlines(nil, block, []Kind{kind}))
	if strings.TrimSpace(PlainText(inlines)) == "" {
		return nil
	}
	return inlines
}

// appendInlines converts the children of parent and appends them to out. The enclosing slice
// lists the kinds of the surrounding nodes. Markup that repeats an enclosing kind is
// dropped, which limits inline nesting to three levels.
func (c *treeConverter) appendInlines(out []Node, parent ast.Node, enclosing []Kind) []Node {
	for child := parent.FirstChild(); child != nil; child = child.NextSibling() {
		switch n := child.(type) {
		case *ast.Text:
			out = appendText(out, Text, unescape(n.Value(c.source)))
			if n.HardLineBreak() {
				out = append(out, Node{Kind: LineBreak})
			} else if n.SoftLineBreak() {
				out = appendText(out, Text, " ")
			}
		case *ast.CodeSpan:
			inCell := enclosing[0] == Cell // The outermost node is the block.
			out = appendText(out, Code, c.codeSpanText(n, inCell))
		case *ast.Emphasis:
			kind := Strong
			if n.Level == 1 {
				kind = Emphasis
			}
			out = c.appendContainer(out, Node{Kind: kind}, n, enclosing)
		case *ast.Link:
			out = c.appendContainer(out, Node{Kind: Link, URL: c.linkTarget(n.Destination)}, n, enclosing)
		case *ast.Image: // The text is untrusted, so an image becomes a link and is never loaded.
			out = c.appendContainer(out, Node{Kind: Link, URL: c.linkTarget(n.Destination)}, n, enclosing)
		case *ast.AutoLink:
			out = c.appendAutoLink(out, n, enclosing)
		}
	}
	return out
}

// appendText appends a node of the given kind with the cleaned text s, unless that text is empty.
func appendText(out []Node, kind Kind, s string) []Node {
	if s = cleanLine(s); s == "" {
		return out
	}
	return append(out, Node{Kind: kind, Text: s})
}

// appendContainer appends container with the converted children of n. It appends only the children if
// container repeats an enclosing kind or is a link without a safe target.
func (c *treeConverter) appendContainer(out []Node, container Node, n ast.Node, enclosing []Kind) []Node {
	lacksTarget := container.Kind == Link && container.URL == ""
	if lacksTarget || slices.Contains(enclosing, container.Kind) {
		return c.appendInlines(out, n, enclosing)
	}

	enclosing = append(slices.Clip(enclosing), container.Kind)
	container.Children = c.appendInlines(nil, n, enclosing)
	if container.Kind == Link && len(container.Children) == 0 { // A link without a label shows its target.
		container.Children = []Node{{Kind: Text, Text: container.URL}}
	}
	if len(container.Children) == 0 {
		return out
	}
	return append(out, container)
}

// appendAutoLink appends n as a link, or as text if its target is unsafe or it is inside another link.
func (c *treeConverter) appendAutoLink(out []Node, n *ast.AutoLink, enclosing []Kind) []Node {
	label := cleanLine(string(n.Label(c.source)))
	url := safeURL(label)
	if n.AutoLinkType == ast.AutoLinkEmail {
		url = safeURL("mailto:" + label)
	}
	if url == "" || slices.Contains(enclosing, Link) {
		return appendText(out, Text, "<"+label+">")
	}
	return append(out, Node{Kind: Link, URL: url, Children: []Node{{Kind: Text, Text: label}}})
}

// codeSpanText returns the text of n. In a table cell, the source escapes each "|" with a backslash.
func (c *treeConverter) codeSpanText(n *ast.CodeSpan, inCell bool) string {
	var code []byte
	for part := n.FirstChild(); part != nil; part = part.NextSibling() {
		if t, ok := part.(*ast.Text); ok {
			code = append(code, t.Value(c.source)...)
		}
	}
	if inCell {
		return strings.ReplaceAll(string(code), `\|`, "|")
	}
	return string(code)
}

// mergeAdjacent joins neighboring inline nodes that have the same kind and URL. Goldmark
// splits text at every marker, and exporters cannot write two code spans side by side.
func mergeAdjacent(inlines []Node) []Node {
	var merged []Node
	rest := inlines
	for len(rest) > 0 {
		joined := Node{Kind: rest[0].Kind, URL: rest[0].URL}
		var content strings.Builder
		var children []Node
		for len(rest) > 0 && rest[0].Kind == joined.Kind && rest[0].URL == joined.URL {
			content.WriteString(rest[0].Text)
			children = append(children, rest[0].Children...)
			rest = rest[1:]
		}

		joined.Text = content.String()
		joined.Children = mergeAdjacent(children)
		merged = append(merged, joined)
	}
	return merged
}

// linkTarget returns the URL for a link destination, or "" if the destination is unsafe or
// the URL budget is used up.
func (c *treeConverter) linkTarget(destination []byte) string {
	c.urlBudget -= len(destination)
	if c.urlBudget < 0 {
		return ""
	}
	return safeURL(unescape(destination))
}

var allowedScheme = regexp.MustCompile(`^(?i:https?://[^/\\]|mailto:.)`)

// safeURL percent-encodes the characters of url that could end a link in an exported document.
// It returns "" unless url is an absolute http, https or mailto URL.
func safeURL(url string) string {
	var b strings.Builder
	for _, c := range []byte(url) {
		isVisibleASCII := c > ' ' && c <= '~'
		isDelimiter := strings.IndexByte("\"<>\\^`{|}", c) >= 0
		if !isVisibleASCII || isDelimiter {
			fmt.Fprintf(&b, "%%%02X", c)
		} else {
			b.WriteByte(c)
		}
	}
	if !allowedScheme.MatchString(b.String()) {
		return ""
	}
	return b.String()
}

var escapeOrEntity = regexp.MustCompile(`\\[[:punct:]]|&#[0-9]{1,7};|&#[xX][[:xdigit:]]{1,6};|&[[:alnum:]]{1,32};`)

// unescape decodes backslash escapes and character references, which goldmark leaves to renderers.
func unescape(s []byte) string {
	return escapeOrEntity.ReplaceAllStringFunc(string(s), func(match string) string {
		switch {
		case match[0] == '\\':
			return match[1:]
		case match[1] == '#':
			return html.UnescapeString(match)
		}
		return string(util.ResolveEntityNames([]byte(match)))
	})
}

// cleanLine replaces tabs and line separators with spaces and removes control characters,
// including those that change the text direction.
func cleanLine(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\n' || r == '\t' || unicode.In(r, unicode.Zl, unicode.Zp):
			return ' '
		case unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r):
			return -1
		}
		return r
	}, s)
}

// cleanCodeBlock expands tabs, cleans every line and removes leading and trailing blank lines.
func cleanCodeBlock(code string) string {
	lines := strings.Split(strings.ReplaceAll(code, "\t", "    "), "\n")
	for i, line := range lines {
		lines[i] = strings.TrimRightFunc(cleanLine(line), unicode.IsSpace)
	}
	return strings.Trim(strings.Join(lines, "\n"), "\n")
}
