//go:build !js

package handout

import (
	"bytes"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"io/fs"

	"raftplay/web/bundle"
)

//go:embed handout.html
var templateSource string

var pageTemplate = template.Must(template.New("handout").Parse(templateSource))

// New bundles the player from the front-end files in assets and returns a Generator. Bundling
// errors include the source position.
func New(assets fs.FS) (*Generator, error) {
	page, err := Template(assets)
	if err != nil {
		return nil, err
	}
	return FromTemplate(page)
}

// Template bundles the player from the front-end files in assets, and returns a handout that has
// no title or run yet. A static site stores it, so that the browser can pass it to [FromTemplate]
// without running the bundler.
func Template(assets fs.FS) ([]byte, error) {
	script, style, err := bundle.Inline(assets, "js/handout.js", "css/handout.css")
	if err != nil {
		return nil, err
	}
	icon, err := fs.ReadFile(assets, "favicon.svg")
	if err != nil {
		return nil, err
	}

	// The policy blocks all network requests and all scripts except the bundled one, even if
	// markup is injected into the document.
	policy := fmt.Sprintf(
		"default-src 'none'; script-src %s; style-src %s; img-src data:; base-uri 'none'; form-action 'none'",
		bundle.HashSource([]byte(script)), bundle.HashSource([]byte(style)))

	var page bytes.Buffer
	err = pageTemplate.Execute(&page, map[string]any{
		"Title":  titlePlaceholder,
		"Script": template.JS(script),
		"Style":  template.CSS(style),
		"Icon":   template.URL("data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString(icon)),
		"Policy": policy,
	})
	return page.Bytes(), err
}
