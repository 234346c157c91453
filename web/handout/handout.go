// Package handout exports a run as a standalone HTML file that contains both the player and the
// run. The file works offline and can be printed.
//
// Create a [Generator] once with [New], and call [Generator.Write] for each run.
package handout

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"io"
	"io/fs"

	"raftplay/server/replay"
	"raftplay/web/bundle"
)

//go:embed handout.html
var templateSource string

// pageTemplate is the handout's HTML template. It escapes text from scenarios according to context.
var pageTemplate = template.Must(template.New("handout").Parse(templateSource))

// Generator writes handouts. It holds the bundled script, style sheet and icon that all handouts
// share.
type Generator struct {
	script template.JS
	style  template.CSS
	icon   template.URL
	policy string
}

// New bundles the player from the front-end files in assets and returns a Generator. Bundling
// errors include the source position.
func New(assets fs.FS) (*Generator, error) {
	script, style, err := bundle.Inline(assets, "js/handout.js", "css/handout.css")
	if err != nil {
		return nil, err
	}
	icon, err := fs.ReadFile(assets, "favicon.svg")
	if err != nil {
		return nil, err
	}
	return &Generator{
		script: template.JS(script),
		style:  template.CSS(style),
		icon:   template.URL("data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString(icon)),
		// The policy blocks all network requests and all scripts except the bundled one, even if
		// markup is injected into the document.
		policy: fmt.Sprintf("default-src 'none'; script-src '%s'; style-src '%s'; img-src data:; base-uri 'none'; form-action 'none'",
			cspHash(script), cspHash(style)),
	}, nil
}

// cspHash returns the Content-Security-Policy hash source for text.
func cspHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}

// runStartTag is the template's start tag after which the run's JSON is inserted.
var runStartTag = []byte(`<script type="application/json" id="run">`)

// Write writes run as an HTML document that opens at the run's cursor.
func (m *Generator) Write(to io.Writer, run replay.Replay) error {
	title := fmt.Sprintf("Raft run with %d nodes", run.Config.Nodes)
	if run.Scenario != nil {
		title = run.Scenario.Title
	}
	run.Table, run.Steps = nil, nil // the player derives these from the events
	var out bytes.Buffer
	err := pageTemplate.Execute(&out, map[string]any{
		"Policy": m.policy, "Title": title, "Icon": m.icon, "Style": m.style, "Script": m.script,
	})
	before, after, _ := bytes.Cut(out.Bytes(), runStartTag)
	_, writeErr := to.Write(out.Bytes()[:len(before)+len(runStartTag)])
	err = cmp.Or(err, writeErr, run.Encode(to))
	_, writeErr = to.Write(after)
	return cmp.Or(err, writeErr)
}
