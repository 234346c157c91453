package bundle

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io/fs"
	"slices"

	"github.com/evanw/esbuild/pkg/api"
	"golang.org/x/net/html"
)

// Script bundles a module and its imports into a classic script, such as a worker's. Errors include
// the source position.
func Script(from fs.FS, module string) ([]byte, error) {
	return bundleOneFile(from, nil, virtualRoot+module, api.FormatIIFE)
}

// bundleOneFile bundles an entry point and its imports, including dynamic ones, into one file.
// sheets holds generated style sheets by path, and may be nil.
func bundleOneFile(from fs.FS, sheets map[string]string, entry string, format api.Format) ([]byte, error) {
	result := api.Build(withCommonOptions(from, sheets, api.BuildOptions{EntryPoints: []string{entry}, Format: format}))
	if err := buildError(entry, slices.Concat(result.Errors, result.Warnings)); err != nil {
		return nil, err
	}
	if len(result.OutputFiles) != 1 {
		return nil, fmt.Errorf("cannot inline %s because it references other files", entry)
	}
	return result.OutputFiles[0].Contents, nil
}

// InlinedDocument is an HTML document that references no other file.
type InlinedDocument struct {
	HTML []byte
	// ScriptHashes and StyleHashes are the Content Security Policy sources that allow the document's
	// script and style elements.
	ScriptHashes, StyleHashes []string
}

// InlineDocument returns the named HTML document with its scripts, style sheets and SVG icon inside
// it. Lazily loaded modules still run only when they are imported, but their style sheets are
// enabled from the start. Errors include the source position.
func InlineDocument(from fs.FS, name string) (InlinedDocument, error) {
	d, err := readDocument(from, name)
	if err != nil {
		return InlinedDocument{}, err
	}

	var result InlinedDocument
	for _, part := range d.parts {
		switch {
		case part.sources == nil:
			result.HTML = append(result.HTML, part.text...)
		case part.isStyleSheet():
			err = result.appendStyle(from, name, part)
		case part.isScript():
			err = result.appendScript(from, part)
		default:
			err = result.appendIcon(from, part)
		}
		if err != nil {
			return InlinedDocument{}, err
		}
	}
	return result, nil
}

// appendStyle bundles the style sheets that part links to, and appends them as one style element.
func (d *InlinedDocument) appendStyle(from fs.FS, documentName string, part documentPart) error {
	entry := virtualRoot + documentName + ".css"
	content, err := bundleOneFile(from, map[string]string{entry: part.importRules()}, entry, api.FormatDefault)
	if err != nil {
		return err
	}

	tag := withoutLinkAttributes(part.tag)
	tag.Data = "style"
	d.HTML = fmt.Appendf(d.HTML, "%s%s</style>", tag, content)
	d.StyleHashes = append(d.StyleHashes, HashSource(content))
	return nil
}

// appendScript bundles the module that part references, and appends it as an inline script.
func (d *InlinedDocument) appendScript(from fs.FS, part documentPart) error {
	content, err := bundleOneFile(from, nil, virtualRoot+part.sources[0], api.FormatESModule)
	if err != nil {
		return err
	}

	d.HTML = fmt.Appendf(d.HTML, "%s%s</script>", withoutLinkAttributes(part.tag), content)
	d.ScriptHashes = append(d.ScriptHashes, HashSource(content))
	return nil
}

// appendIcon appends a link whose data URL holds the SVG icon that part references.
func (d *InlinedDocument) appendIcon(from fs.FS, part documentPart) error {
	content, err := fs.ReadFile(from, part.sources[0])
	if err != nil {
		return err
	}

	encoded := base64.StdEncoding.EncodeToString(content)
	d.HTML = fmt.Appendf(d.HTML, `<link rel="icon" href="data:image/svg+xml;base64,%s">`, encoded)
	return nil
}

// withoutLinkAttributes returns a copy of tag without the attributes that apply only to an external file.
func withoutLinkAttributes(tag html.Token) html.Token {
	tag.Attr = slices.DeleteFunc(slices.Clone(tag.Attr), func(a html.Attribute) bool {
		return slices.Contains([]string{"src", "href", "rel", "disabled"}, a.Key)
	})
	return tag
}

// HashSource returns the quoted Content Security Policy source that allows an inline script or
// style sheet with the given content.
func HashSource(content []byte) string {
	sum := sha256.Sum256(content)
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}
