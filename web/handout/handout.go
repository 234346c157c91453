// Package handout writes a run as one HTML file that holds all it needs: the page's
// own parts, to look at the run, and the run itself. It opens without a server or a
// network, and prints.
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
var source string

// document escapes what a scenario's author wrote by where it stands.
var document = template.Must(template.New("handout").Parse(source))

// Maker makes handouts: it holds what is the same in all of them.
type Maker struct {
	script template.JS
	style  template.CSS
	icon   template.URL
	policy string
}

// New returns a maker whose handouts look as the page with these files does. The
// error names the place in them that cannot be packed.
func New(page fs.FS) (*Maker, error) {
	script, style, err := bundle.Inline(page, "js/handout.js", "css/handout.css")
	if err != nil {
		return nil, err
	}
	icon, err := fs.ReadFile(page, "favicon.svg")
	if err != nil {
		return nil, err
	}
	return &Maker{
		script: template.JS(script),
		style:  template.CSS(style),
		icon:   template.URL("data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString(icon)),
		// Nothing is fetched, and nothing runs but this very script, whatever else
		// should have come into the document.
		policy: fmt.Sprintf("default-src 'none'; script-src '%s'; style-src '%s'; img-src data:; base-uri 'none'; form-action 'none'",
			hash(script), hash(style)),
	}, nil
}

// hash names a text as a Content-Security-Policy does.
func hash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}

// placeOfRun is what stands before the run in a document.
var placeOfRun = []byte(`<script type="application/json" id="run">`)

// Write writes a run as an HTML document. It opens at the run's cursor.
func (m *Maker) Write(to io.Writer, run replay.Replay) error {
	title := fmt.Sprintf("A run of %d nodes", run.Config.Nodes)
	if run.Scenario != nil {
		title = run.Scenario.Title
	}
	run.Table, run.Steps = nil, nil // the page makes its own of the events
	var out bytes.Buffer
	err := document.Execute(&out, map[string]any{
		"Policy": m.policy, "Title": title, "Icon": m.icon, "Style": m.style, "Script": m.script,
	})
	before, after, _ := bytes.Cut(out.Bytes(), placeOfRun)
	_, failed := to.Write(out.Bytes()[:len(before)+len(placeOfRun)])
	err = cmp.Or(err, failed, run.Encode(to))
	_, failed = to.Write(after)
	return cmp.Or(err, failed)
}
