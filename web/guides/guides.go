// Package guides renders Raftplay's Markdown documentation as the HTML pages that every server and static site
// publishes.
//
// The table under the heading "Documentation" in README.md defines the menu. Each row is a group: its first
// cell is the group's name, and its links are the group's pages. Every Markdown file that is reachable from
// README.md becomes a page.
package guides

import (
	"bytes"
	"cmp"
	_ "embed"
	"fmt"
	"html/template"
	"io/fs"
	"slices"

	"raftplay"
	"raftplay/static"
	"raftplay/web/bundle"
	"raftplay/web/opengraph"
)

// Prefix is the address of the guides, relative to the main page.
const Prefix = "docs/"

// sourceURL is the address below which the repository's files can be read, without a trailing slash. The Pages workflow
// sets it with the linker's -X flag. If it is empty, links to source code become plain text.
var sourceURL string

var (
	//go:embed page.html
	pageTemplate string

	//go:embed guides.css
	styleSheet []byte
)

// Build returns the pages and the files that they use, keyed by their paths relative to the main page. They refer to
// each other and to the main page by relative URLs, so they work under any path.
//
// siteURL is the absolute address of the main page with a trailing slash, or "" if that is unknown.
// Only link previews use it.
func Build(siteURL string) (map[string][]byte, error) {
	files, err := render(raftplay.Documentation, sourceURL, siteURL)
	if err != nil {
		return nil, fmt.Errorf("cannot render the guides: %w", err)
	}
	return files, nil
}

// render is like [Build] for the documentation in repo.
func render(repo fs.FS, sourceURL, siteURL string) (map[string][]byte, error) {
	r := &renderer{repo: repo, sourceURL: sourceURL, files: map[string][]byte{}}
	if err := r.addFrontEndFiles(); err != nil {
		return nil, err
	}
	if err := r.copyFile(opengraph.ImagePath); err != nil {
		return nil, err
	}

	readme := r.pageFor(readmeFile)
	for i := 0; i < len(r.pages); i++ { // Rendering a page appends the pages that it links to.
		if err := r.renderPage(r.pages[i]); err != nil {
			return nil, fmt.Errorf("%s: %w", r.pages[i].source, err)
		}
	}

	if err := r.addDocuments(readme, siteURL); err != nil {
		return nil, err
	}
	return r.files, nil
}

// addDocuments adds a complete HTML document to the output for each rendered page and for the index. siteURL is the
// absolute address of the main page, or "" if that is unknown.
func (r *renderer) addDocuments(readme *page, siteURL string) error {
	layout, err := template.New("page").Parse(pageTemplate)
	if err != nil {
		return err
	}
	index := &page{
		Path:    "index.html",
		Title:   "Guides",
		Summary: "How to learn and teach Raft with Raftplay, debug your own Raft, and host Raftplay.",
	}

	for _, p := range append(r.pages, index) {
		var out bytes.Buffer
		data := map[string]any{"Page": p, "Menu": r.menu, "Index": index, "Readme": readme}
		if err := layout.Execute(&out, data); err != nil {
			return err
		}
		mainPageURL := cmp.Or(siteURL, p.Root()+"../")
		r.files[Prefix+p.Path] = opengraph.InsertInto(out.Bytes(), mainPageURL)
	}
	return nil
}

// addFrontEndFiles adds the script, the style sheets and the icon, which give the pages the front end's look.
func (r *renderer) addFrontEndFiles() (err error) {
	sourceByName := map[string]string{
		"guides.css":  "css/tokens.css",
		"dark.css":    "css/dark.css",
		"favicon.svg": "favicon.svg",
	}
	for name, source := range sourceByName {
		r.files[Prefix+name], err = fs.ReadFile(static.Files, source)
		if err != nil {
			return err
		}
	}

	// The guides' own rules follow the front end's design tokens in one file.
	r.files[Prefix+"guides.css"] = slices.Concat(r.files[Prefix+"guides.css"], styleSheet)
	r.files[Prefix+"guides.js"], err = bundle.Script(static.Files, "js/guide-page.js")
	return err
}
