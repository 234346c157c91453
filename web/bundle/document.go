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

// document is an HTML file, cut where it names modules, style sheets and its icon.
type document struct {
	name  string
	parts []part
}

// part is a piece of a document: HTML that stays as it is, or a tag that names
// sources.
type part struct {
	text []byte     // as it is, if there is no tag
	tag  html.Token // that names sources
	// sources are what the tag stands for: one, or the style sheets of tags that follow
	// one another and hold in the same cases.
	sources []string
}

// sheet reports whether the part names style sheets.
func (p *part) sheet() bool { return attribute(p.tag, "rel") == "stylesheet" }

// output returns what the part's file is called, but for its hash and its ending: style
// sheets with a class are named after what they come with.
func (p *part) output(d *document) string {
	name := path.Base(p.sources[0])
	if class := attribute(p.tag, "class"); class != "" {
		name = class
	} else if len(p.sources) > 1 {
		name = d.name
	}
	return strings.TrimSuffix(name, path.Ext(name))
}

// readDocument cuts a document.
func readDocument(name string, text []byte) (*document, error) {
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
			if tag := tokens.Token(); d.names(tag) {
				continue
			}
		}
		d.parts = append(d.parts, part{text: raw})
	}
}

// names takes up a tag that names a source, and reports whether it does.
func (d *document) names(tag html.Token) bool {
	switch {
	case tag.Data == "script" && attribute(tag, "type") == "module" && attribute(tag, "src") != "":
		d.parts = append(d.parts, part{tag: tag, sources: []string{attribute(tag, "src")}})
	case tag.Data == "link" && attribute(tag, "rel") == "stylesheet" && attribute(tag, "href") != "":
		source := attribute(tag, "href")
		if i := d.sheets(); i >= 0 && alike(d.parts[i].tag, tag) {
			d.parts = d.parts[:i+1] // without the space between them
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

// sheets returns the index of the part that names style sheets, if the document so
// far ends with one, and otherwise -1.
func (d *document) sheets() int {
	i := len(d.parts) - 1
	for i >= 0 && d.parts[i].sources == nil && len(bytes.TrimSpace(d.parts[i].text)) == 0 {
		i--
	}
	if i < 0 || !d.parts[i].sheet() {
		return -1
	}
	return i
}

// alike reports whether two links to style sheets say the same but for where they are, so
// that they can be one.
func alike(a, b html.Token) bool {
	but := func(t html.Token) []html.Attribute {
		return slices.DeleteFunc(slices.Clone(t.Attr), func(a html.Attribute) bool { return a.Key == "href" })
	}
	return slices.Equal(but(a), but(b))
}

// write returns the document with the bundle's files in the place of its sources.
// A module's chunks are named before it, so that all are fetched at once.
func (d *document) write(b *bundle) []byte {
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
