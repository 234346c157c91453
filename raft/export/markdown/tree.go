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
	Paragraph   Kind = "paragraph"   // The children are inline nodes.
	Heading     Kind = "heading"     // The children are inline nodes.
	CodeBlock   Kind = "codeBlock"   // Text holds the lines, without a final newline.
	Quote       Kind = "quote"       // The children are blocks.
	BulletList  Kind = "bulletList"  // The children are items.
	OrderedList Kind = "orderedList" // The children are items.
	Item        Kind = "item"        // The children are blocks.
	Divider     Kind = "divider"     // A divider is a horizontal rule and has no content.
	Table       Kind = "table"       // The children are rows of equal length, starting with the header.
	Row         Kind = "row"         // The children are cells.
	Cell        Kind = "cell"        // The children are inline nodes.
)

// The kinds of inline nodes. An inline node never contains another node of its own kind.
const (
	Text      Kind = "text"      // Text holds the characters, with escapes and entities decoded.
	Code      Kind = "code"      // Text holds the contents of the code span.
	Emphasis  Kind = "emphasis"  // The children are inline nodes.
	Strong    Kind = "strong"    // The children are inline nodes.
	Link      Kind = "link"      // The children are the label.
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
