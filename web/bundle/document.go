package bundle

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// document is an HTML file, split at the tags that reference modules, style sheets and the icon.
type document struct {
	name  string
	parts []part
}

// part is a piece of a document, either literal HTML or a tag that references source files.
type part struct {
	text []byte     // literal HTML; nil for a tag
	tag  html.Token // the tag that references the sources
	// sources lists the referenced files. It has several entries when consecutive style sheet links
	// with the same attributes were merged.
	sources []string
}

// isStyleSheet reports whether the part links to style sheets.
func (p *part) isStyleSheet() bool { return attribute(p.tag, "rel") == "stylesheet" }

// outputName returns the base name of the part's output file, without hash or extension. A tag with
// a class attribute is named after that class, and merged style sheets after the document.
func (p *part) outputName(d *document) string {
	name := path.Base(p.sources[0])
	if class := attribute(p.tag, "class"); class != "" {
		name = class
	} else if len(p.sources) > 1 {
		name = d.name
	}
	return strings.TrimSuffix(name, path.Ext(name))
}

// parseDocument splits an HTML file into parts.
func parseDocument(name string, text []byte) (*document, error) {
	d := &document{name: name}
	tokens := html.NewTokenizer(bytes.NewReader(text))
	for {
		kind := tokens.Next()
		raw := bytes.Clone(tokens.Raw())
		if kind == html.ErrorToken {
			if err := tokens.Err(); !errors.Is(err, io.EOF) {
				return nil, fmt.Errorf("%s: %w", name, err)
			}
			return d, nil
		}
		if kind == html.StartTagToken {
			if tag := tokens.Token(); d.addSourceTag(tag) {
				continue
			}
		}
		d.parts = append(d.parts, part{text: raw})
	}
}

// addSourceTag appends tag to the document if it references a source file, and reports whether it
// does.
func (d *document) addSourceTag(tag html.Token) bool {
	switch {
	case tag.Data == "script" && attribute(tag, "type") == "module" && attribute(tag, "src") != "":
		d.parts = append(d.parts, part{tag: tag, sources: []string{attribute(tag, "src")}})
	case tag.Data == "link" && attribute(tag, "rel") == "stylesheet" && attribute(tag, "href") != "":
		source := attribute(tag, "href")
		if i := d.trailingStyleSheet(); i >= 0 && canMerge(d.parts[i].tag, tag) {
			d.parts = d.parts[:i+1] // drop the white space between the two tags
			d.parts[i].sources = append(d.parts[i].sources, source)
			return true
		}
		d.parts = append(d.parts, part{tag: tag, sources: []string{source}})
	case tag.Data == "link" && attribute(tag, "rel") == "icon":
		d.parts = append(d.parts, part{tag: tag, sources: []string{attribute(tag, "href")}})
	default:
		return false
	}
	return true
}

// trailingStyleSheet returns the index of the last part if that part links to style sheets, and
// otherwise -1. It ignores trailing white space.
func (d *document) trailingStyleSheet() int {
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
// adds preload links for each module's imports, so that the browser fetches them in parallel.
func (d *document) rewrite(b *bundle) []byte {
	var to bytes.Buffer
	for i, p := range d.parts {
		if p.sources == nil {
			to.Write(p.text)
			continue
		}
		file := b.entries[i]
		for _, chunk := range b.chunks[file] {
			fmt.Fprintf(&to, `<link rel="modulepreload" href="/%s">`+"\n", chunk)
		}
		tag := p.tag
		tag.Attr = slices.Clone(tag.Attr)
		for i, a := range tag.Attr {
			if a.Key == "src" || a.Key == "href" {
				tag.Attr[i].Val = "/" + file
			}
		}
		to.WriteString(tag.String())
	}
	return to.Bytes()
}

func attribute(tag html.Token, key string) string {
	for _, a := range tag.Attr {
		if a.Key == key {
			return a.Val
		}
	}
	return ""
}
