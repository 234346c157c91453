package bundle

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// htmlDocument is an HTML file, split at the tags that reference modules, style sheets and the
// icon.
type htmlDocument struct {
	name  string
	parts []documentPart
}

// documentPart is a piece of an HTML document, either literal HTML or a tag that references source
// files.
type documentPart struct {
	text []byte     // literal HTML; nil for a tag
	tag  html.Token // the tag that references the sources
	// sources lists the referenced files. It has several entries when consecutive style sheet links
	// with the same attributes were merged.
	sources []string
}

// isScript reports whether the part references a module. Such a part stands for the whole element, with its end tag.
func (p *documentPart) isScript() bool { return p.tag.Data == "script" }

// isStyleSheet reports whether the part links to style sheets.
func (p *documentPart) isStyleSheet() bool { return attributeValue(p.tag, "rel") == "stylesheet" }

// importRules returns a style sheet that imports the part's sources in order.
func (p *documentPart) importRules() string {
	var rules strings.Builder
	for _, source := range p.sources {
		fmt.Fprintf(&rules, "@import %q;", virtualRoot+source)
	}
	return rules.String()
}

// outputName returns the base name of the bundle that this tag produces, without hash or extension.
// It is the tag's first class if it has one, the document's name for merged style sheets, and
// otherwise the source file's name.
func (p *documentPart) outputName(d *htmlDocument) string {
	name := path.Base(p.sources[0])
	if classes := strings.Fields(attributeValue(p.tag, "class")); len(classes) > 0 {
		name = classes[0]
	} else if len(p.sources) > 1 {
		name = d.name
	}
	return strings.TrimSuffix(name, path.Ext(name))
}

// readDocument reads the named HTML file and splits it into parts.
func readDocument(from fs.FS, name string) (*htmlDocument, error) {
	text, err := fs.ReadFile(from, name)
	if err != nil {
		return nil, err
	}
	return parseDocument(name, text)
}

// parseDocument splits an HTML file into parts.
func parseDocument(name string, text []byte) (*htmlDocument, error) {
	d := &htmlDocument{name: name}
	tokens := html.NewTokenizer(bytes.NewReader(text))
	for {
		kind := tokens.Next()
		raw := bytes.Clone(tokens.Raw()) // Both Token and Next may overwrite the tokenizer's buffer.
		if kind == html.ErrorToken {
			if err := tokens.Err(); !errors.Is(err, io.EOF) {
				return nil, fmt.Errorf("%s: %w", name, err)
			}
			return d, nil
		}

		token := tokens.Token()
		wasAdded := false
		if kind == html.StartTagToken {
			wasAdded = d.addSourceTag(token)
		}
		if !wasAdded {
			d.parts = append(d.parts, documentPart{text: raw})
		} else if token.Data == "script" {
			skipScriptBody(tokens)
		}
	}
}

// skipScriptBody consumes the content and the end tag of a script element. Browsers ignore the content
// of a script that has a source file.
func skipScriptBody(tokens *html.Tokenizer) {
	if kind := tokens.Next(); kind == html.TextToken {
		tokens.Next()
	}
}

// addSourceTag appends tag to the document if it references a source file, and reports whether it
// does.
func (d *htmlDocument) addSourceTag(tag html.Token) bool {
	src := attributeValue(tag, "src")
	href := attributeValue(tag, "href")
	rel := attributeValue(tag, "rel")

	switch {
	case tag.Data == "script" && attributeValue(tag, "type") == "module" && src != "":
		d.parts = append(d.parts, documentPart{tag: tag, sources: []string{src}})
	case tag.Data == "link" && rel == "stylesheet" && href != "":
		d.addStyleSheet(tag, href)
	case tag.Data == "link" && rel == "icon":
		d.parts = append(d.parts, documentPart{tag: tag, sources: []string{href}})
	default:
		return false
	}
	return true
}

// addStyleSheet appends a link to the style sheet source, or merges it into a compatible link just before it.
func (d *htmlDocument) addStyleSheet(tag html.Token, source string) {
	if i := d.trailingStyleSheet(); i >= 0 && canMerge(d.parts[i].tag, tag) {
		d.parts = d.parts[:i+1] // drop the white space between the two tags
		d.parts[i].sources = append(d.parts[i].sources, source)
		return
	}
	d.parts = append(d.parts, documentPart{tag: tag, sources: []string{source}})
}

// trailingStyleSheet returns the index of the last part if that part links to style sheets, and
// otherwise -1. It ignores trailing white space.
func (d *htmlDocument) trailingStyleSheet() int {
	i := len(d.parts) - 1
	for i >= 0 && d.parts[i].sources == nil && len(bytes.TrimSpace(d.parts[i].text)) == 0 {
		i--
	}
	if i < 0 || !d.parts[i].isStyleSheet() {
		return -1
	}
	return i
}

// canMerge reports whether two style sheet links have the same attributes apart from href.
func canMerge(a, b html.Token) bool {
	withoutHref := func(t html.Token) []html.Attribute {
		return slices.DeleteFunc(slices.Clone(t.Attr), func(a html.Attribute) bool { return a.Key == "href" })
	}
	return slices.Equal(withoutHref(a), withoutHref(b))
}

// rewrite returns the document with its source references replaced by the output files of b. It
// adds preload links for each module's imports, so that the browser fetches them in parallel. The
// references are relative, so the document works under any path.
func (d *htmlDocument) rewrite(b *bundle) []byte {
	var to bytes.Buffer
	for i, p := range d.parts {
		if p.sources == nil {
			to.Write(p.text)
			continue
		}

		file := b.entries[i]
		for _, chunk := range b.chunks[file] {
			fmt.Fprintf(&to, `<link rel="modulepreload" href="%s">`+"\n", chunk)
		}
		to.WriteString(withURL(p.tag, file).String())
		if p.isScript() {
			to.WriteString("</script>")
		}
	}
	return to.Bytes()
}

// withURL returns a copy of tag whose src or href attribute is url.
func withURL(tag html.Token, url string) html.Token {
	tag.Attr = slices.Clone(tag.Attr)
	for i, attr := range tag.Attr {
		if attr.Key == "src" || attr.Key == "href" {
			tag.Attr[i].Val = url
		}
	}
	return tag
}

// attributeValue returns the value of an attribute of tag, or "" if tag does not have it.
func attributeValue(tag html.Token, key string) string {
	for _, a := range tag.Attr {
		if a.Key == key {
			return a.Val
		}
	}
	return ""
}
