package bundle

import (
	"bytes"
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
	text, err := fs.ReadFile(from, name)
	if err != nil {
		return InlinedDocument{}, err
	}
	d, err := parseDocument(name, text)
	if err != nil {
		return InlinedDocument{}, err
	}
	var result InlinedDocument
	var out bytes.Buffer
	for _, p := range d.parts {
		tag := p.tag
		tag.Attr = slices.DeleteFunc(slices.Clone(tag.Attr), func(a html.Attribute) bool {
			return slices.Contains([]string{"src", "href", "rel", "disabled"}, a.Key)
		})
		var content []byte
		switch {
		case p.sources == nil:
			out.Write(p.text)
		case p.isStyleSheet():
			entry := virtualRoot + name + ".css"
			content, err = bundleOneFile(from, map[string]string{entry: p.importRules()}, entry, api.FormatDefault)
			tag.Data = "style"
			fmt.Fprintf(&out, "%s%s</style>", tag, content)
			result.StyleHashes = append(result.StyleHashes, HashSource(content))
		case tag.Data == "script":
			content, err = bundleOneFile(from, nil, virtualRoot+p.sources[0], api.FormatESModule)
			fmt.Fprintf(&out, "%s%s</script>", tag, content)
			result.ScriptHashes = append(result.ScriptHashes, HashSource(content))
		default:
			content, err = fs.ReadFile(from, p.sources[0])
			fmt.Fprintf(&out, `<link rel="icon" href="data:image/svg+xml;base64,%s">`, base64.StdEncoding.EncodeToString(content))
		}
		if err != nil {
			return InlinedDocument{}, err
		}
	}
	result.HTML = out.Bytes()
	return result, nil
}

// HashSource returns the quoted Content Security Policy source that allows an inline script or
// style sheet with the given content.
func HashSource(content []byte) string {
	sum := sha256.Sum256(content)
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}
