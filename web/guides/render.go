package guides

import (
	"bytes"
	"fmt"
	"html/template"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	markdownhtml "github.com/yuin/goldmark/renderer/html"
	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

const (
	readmeFile  = "README.md"
	menuHeading = "Documentation" // The heading in readmeFile above the table that defines the menu.
)

// A page gets a table of contents if it has at least this many sections and words.
const (
	minContentsSections = 3
	minContentsWords    = 500
)

// A page is one rendered Markdown file.
type page struct {
	source   string // path in the repository
	Path     string // path below Prefix
	Title    string
	Anchor   string     // the URL fragment of the title
	Summary  string     // the first sentence, for search engines and link previews
	Contents []*section // empty for a short page
	Body     template.HTML
}

// Root returns the relative URL of the directory of the guides, which is empty or ends in a slash.
func (p *page) Root() string { return strings.Repeat("../", strings.Count(p.Path, "/")) }

// A section is an entry in a page's table of contents.
type section struct {
	Title, Anchor string
	Subsections   []*section
}

// A group is a part of the menu, with the pages for one kind of reader.
type group struct {
	Name  string
	Pages []*page
}

// A renderer holds the state of one call to render.
type renderer struct {
	repo      fs.FS
	sourceURL string
	pages     []*page // in order of discovery
	menu      []group
	files     map[string][]byte // the output, by path
}

// pageFor returns the page of a Markdown file, and queues the page for rendering if it is new.
func (r *renderer) pageFor(source string) *page {
	for _, p := range r.pages {
		if p.source == source {
			return p
		}
	}

	name := strings.TrimSuffix(publishedPath(source), ".md")
	p := &page{source: source, Path: strings.ToLower(name) + ".html"}
	r.pages = append(r.pages, p)
	return p
}

// publishedPath returns the path below Prefix of a file in the repository. It has no hidden directory,
// which static hosts omit.
func publishedPath(source string) string {
	return strings.TrimPrefix(strings.TrimPrefix(source, "docs/"), ".github/")
}

// parseMarkdown returns an element that contains the HTML for a Markdown file. It allows raw HTML, because the
// repository's own documentation is trusted.
func parseMarkdown(text []byte) (*html.Node, error) {
	// The Content Security Policy forbids the style attributes that align cells by default.
	tables := extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))
	converter := goldmark.New(goldmark.WithExtensions(tables), goldmark.WithRendererOptions(markdownhtml.WithUnsafe()))
	var converted bytes.Buffer
	if err := converter.Convert(text, &converted); err != nil {
		return nil, err
	}

	root := &html.Node{Type: html.ElementNode, Data: "main", DataAtom: atom.Main}
	nodes, err := html.ParseFragment(&converted, root)
	for _, n := range nodes {
		root.AppendChild(n)
	}
	return root, err
}

// renderPage fills in p. It edits the HTML rather than the Markdown tree, so that links in raw HTML are rewritten too.
func (r *renderer) renderPage(p *page) error {
	text, err := fs.ReadFile(r.repo, p.source)
	if err != nil {
		return err
	}
	root, err := parseMarkdown(text)
	if err != nil {
		return err
	}

	// The menu needs the original links, so it is read before they are rewritten.
	if p.source == readmeFile {
		r.readMenu(root)
	}
	p.readOutline(root)
	if err := r.rewriteElements(p, root); err != nil {
		return err
	}
	return p.renderBody(root)
}

// rewriteElements prepares the elements below root, which is the content of p, for publication.
func (r *renderer) rewriteElements(p *page, root *html.Node) error {
	for n := range root.Descendants() {
		switch n.DataAtom {
		case atom.Pre, atom.Table: // These can scroll sideways, which must work by keyboard.
			n.Attr = append(n.Attr, html.Attribute{Key: "tabindex", Val: "0"})
		case atom.A, atom.Img, atom.Source:
			if err := r.rewriteLinks(p, n); err != nil {
				return err
			}
		}
	}
	return nil
}

// renderBody sets p.Body to the HTML of the children of root.
func (p *page) renderBody(root *html.Node) error {
	var body strings.Builder
	for n := range root.ChildNodes() {
		if n.DataAtom == atom.H1 { // The template shows the title.
			continue
		}
		if err := html.Render(&body, n); err != nil {
			return err
		}
	}
	p.Body = template.HTML(body.String())
	return nil
}

// readMenu reads the menu from the content of readmeFile.
// Each table row under menuHeading becomes a group, which is named by its first cell.
func (r *renderer) readMenu(readme *html.Node) {
	var heading string
	for n := range readme.Descendants() {
		if n.DataAtom == atom.H2 {
			heading = textOf(n)
		}
		if heading != menuHeading {
			continue
		}

		isFirstCell := n.DataAtom == atom.Td && n == findFirst(n.Parent, atom.Td)
		if isFirstCell {
			r.menu = append(r.menu, group{Name: textOf(n), Pages: r.linkedPages(n.Parent)})
		}
	}
}

// linkedPages returns the pages that a row of the menu's table links to.
func (r *renderer) linkedPages(row *html.Node) (pages []*page) {
	for n := range row.Descendants() {
		for _, attr := range n.Attr {
			if attr.Key == "href" && path.Ext(attr.Val) == ".md" {
				pages = append(pages, r.pageFor(attr.Val))
			}
		}
	}
	return pages
}

// firstSentence matches a paragraph up to the end of its first sentence.
var firstSentence = regexp.MustCompile(`^.*?[.?!]( |$)|^.*`)

var headingAtoms = []atom.Atom{atom.H1, atom.H2, atom.H3, atom.H4, atom.H5, atom.H6}

// readOutline sets the title, summary and contents of p from its content, and gives each heading an anchor.
func (p *page) readOutline(root *html.Node) {
	if paragraph := findFirst(root, atom.P); paragraph != nil {
		oneLine := strings.Join(strings.Fields(textOf(paragraph)), " ")
		p.Summary = strings.TrimSpace(firstSentence.FindString(oneLine))
	}

	anchorCounts := map[string]int{}
	for n := range root.Descendants() {
		if slices.Contains(headingAtoms, n.DataAtom) {
			p.addHeading(n, headingAnchor(textOf(n), anchorCounts))
		}
	}

	// A short page gets no table of contents.
	if len(p.Contents) < minContentsSections || len(strings.Fields(textOf(root))) < minContentsWords {
		p.Contents = nil
	}
}

// addHeading gives heading the anchor as its ID. Depending on its level, the heading also becomes the title of p, a
// section or a subsection.
func (p *page) addHeading(heading *html.Node, anchor string) {
	heading.Attr = append(heading.Attr, html.Attribute{Key: "id", Val: anchor})

	s := &section{Title: textOf(heading), Anchor: anchor}
	switch {
	case heading.DataAtom == atom.H1:
		p.Title, p.Anchor = s.Title, s.Anchor
	case heading.DataAtom == atom.H2:
		p.Contents = append(p.Contents, s)
	case heading.DataAtom == atom.H3 && len(p.Contents) > 0:
		parent := p.Contents[len(p.Contents)-1]
		parent.Subsections = append(parent.Subsections, s)
	}
}

// headingAnchor returns the URL fragment that GitHub generates for a heading, so that the same
// links work in both places. counts holds the number of earlier uses of each fragment on the page.
func headingAnchor(heading string, counts map[string]int) string {
	anchor := strings.Map(func(c rune) rune {
		switch {
		case c == ' ':
			return '-'
		case c == '-', c == '_', unicode.IsLetter(c), unicode.IsNumber(c):
			return unicode.ToLower(c)
		}
		return -1 // Drop the character.
	}, heading)

	earlierUses := counts[anchor]
	counts[anchor]++
	if earlierUses > 0 {
		return fmt.Sprintf("%s-%d", anchor, earlierUses)
	}
	return anchor
}

// findFirst returns the first child of parent that is an element of the given kind, or nil.
func findFirst(parent *html.Node, kind atom.Atom) *html.Node {
	for n := range parent.ChildNodes() {
		if n.DataAtom == kind {
			return n
		}
	}
	return nil
}

func textOf(n *html.Node) string {
	var text strings.Builder
	for child := range n.Descendants() {
		if child.Type == html.TextNode {
			text.WriteString(child.Data)
		}
	}
	return text.String()
}
