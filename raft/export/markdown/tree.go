// Package markdown parses the Markdown in scenarios, lessons and class questions into a
// small tree that is safe to display. It is Raftplay's only Markdown parser: the server
// sends the tree to the page as JSON, and package export converts it to other formats.
//
// The syntax is CommonMark with GitHub-style tables, as implemented by goldmark. Because
// the input is untrusted, raw HTML is ordinary text, a link must use http, https or
// mailto, an image becomes a link and is never loaded, and markup beyond fixed limits on
// nesting and density is left as text.
//
// Call [Parse] for a text with blocks and [ParseInline] for a single sentence or label.
package markdown

import "strings"

// Kind is the type of a [Node]. Its value appears in JSON.
type Kind string

// The kinds of block nodes.
const (
	Paragraph   Kind = "paragraph"   // A paragraph's children are inline nodes.
	Heading     Kind = "heading"     // A heading's children are inline nodes.
	CodeBlock   Kind = "codeBlock"   // A code block stores its lines in Node.Text, without a final newline.
	Quote       Kind = "quote"       // A block quote's children are blocks.
	BulletList  Kind = "bulletList"  // A bullet list's children are Item nodes.
	OrderedList Kind = "orderedList" // An ordered list's children are Item nodes.
	Item        Kind = "item"        // A list item's children are blocks.
	Divider     Kind = "divider"     // A divider is a horizontal rule and has no content.
	Table       Kind = "table"       // A table's children are rows of equal length, starting with the header.
	Row         Kind = "row"         // A table row's children are cells.
	Cell        Kind = "cell"        // A table cell's children are inline nodes.
)

// The kinds of inline nodes. An inline node never contains another node of its own kind.
const (
	Text      Kind = "text"      // A text node stores its characters in Node.Text, with escapes decoded.
	Code      Kind = "code"      // A code span stores its contents in Node.Text.
	Emphasis  Kind = "emphasis"  // Emphasis (italics) has inline nodes as children.
	Strong    Kind = "strong"    // Strong emphasis (bold) has inline nodes as children.
	Link      Kind = "link"      // A link's children are the inline nodes of its label.
	LineBreak Kind = "lineBreak" // Only hard line breaks are nodes; soft ones become spaces.
)

// Node is a block or an inline element of a parsed text.
type Node struct {
	Kind     Kind   `json:"kind"`
	Text     string `json:"text,omitempty"`  // Text is set for Text, Code and CodeBlock nodes.
	URL      string `json:"url,omitempty"`   // URL is the percent-encoded target of a Link.
	Level    int    `json:"level,omitempty"` // Level is the rank of a Heading, from 1 to 6.
	Start    int    `json:"start,omitempty"` // Start is the first number of an OrderedList.
	Children []Node `json:"children,omitempty"`
}

// PlainText returns the text of inline nodes as one line without markup.
func PlainText(inlines []Node) string {
	var b strings.Builder
	for _, n := range inlines {
		if n.Kind == LineBreak {
			b.WriteByte(' ')
		}
		b.WriteString(n.Text + PlainText(n.Children))
	}
	return b.String()
}
