package main

import (
	"bytes"
	"io/fs"
	"net/url"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"golang.org/x/net/html"
)

// attributeValues returns the values of the named attributes in an HTML document.
func attributeValues(t *testing.T, document []byte, names ...string) []string {
	t.Helper()
	root, err := html.Parse(bytes.NewReader(document))
	if err != nil {
		t.Fatal(err)
	}
	var values []string
	for n := range root.Descendants() {
		for _, attr := range n.Attr {
			if slices.Contains(names, attr.Key) {
				values = append(values, attr.Val)
			}
		}
	}
	return values
}

func TestEveryDocumentIsRenderedWithoutBrokenLinks(t *testing.T) {
	const siteURL, sourceURL = "https://pages.example/course/", "https://source.example/blob/main/"
	repo := os.DirFS("../..")
	files, err := renderDocs(repo, sourceURL)
	if err != nil {
		t.Fatal(err)
	}
	documents, _ := fs.Glob(repo, "docs/*.md") // The pattern is valid.
	for _, name := range documents {
		if files[strings.TrimSuffix(path.Base(name), ".md")+".html"] == nil {
			t.Errorf("%s was not rendered: link to it from README.md or another document", name)
		}
	}
	ids := map[string][]string{}
	for name, data := range files {
		if path.Ext(name) == ".html" {
			ids[name] = attributeValues(t, data, "id")
		}
	}
	checked := 0
	for name := range ids {
		base, _ := url.Parse(siteURL + "docs/" + name)
		for _, link := range attributeValues(t, files[name], "href", "src", "srcset") {
			target, err := base.Parse(link)
			if err != nil {
				t.Fatal(err)
			}
			address, _, _ := strings.Cut(target.String(), "#")
			if file, found := strings.CutPrefix(address, siteURL+"docs/"); found {
				checked++
				if files[file] == nil || target.Fragment != "" && !slices.Contains(ids[file], target.Fragment) {
					t.Errorf("%s: broken link %s", name, link)
				}
			} else if file, found := strings.CutPrefix(address, sourceURL); found {
				if _, err := fs.Stat(repo, file); err != nil {
					t.Errorf("%s: broken link %s", name, link)
				}
			} else if target.Host == base.Host && address != siteURL {
				t.Errorf("%s: link %s leaves the site", name, link)
			}
		}
	}
	if checked < 300 {
		t.Errorf("only %d links were checked", checked)
	}
}

// repoWith returns a small repository whose file guide/README.md has the given text.
func repoWith(text string) fs.FS {
	repo := fstest.MapFS{
		"README.md":       {Data: []byte("# Home\n[Guide](guide/README.md)")},
		"guide/README.md": {Data: []byte(text)},
		"docs/other.md":   {},
		"docs/figure.svg": {},
		"raft/node.go":    {},
	}
	for _, source := range sharedFiles {
		repo[source] = &fstest.MapFile{}
	}
	return repo
}

func TestLinksAndHeadingsAreRewritten(t *testing.T) {
	for _, test := range []struct{ markdown, sourceURL, want string }{
		{"[a](../docs/other.md#part)", "", `<a href="../other.html#part">`},
		{"![a](../docs/figure.svg)", "", `<img src="../figure.svg"`},
		{`<picture><source srcset="../docs/figure.svg"></picture>`, "", `srcset="../figure.svg"`},
		{"[a](../raft/node.go)", "https://source.example/main/", `href="https://source.example/main/raft/node.go"`},
		{"[a](../raft/node.go)", "", `<span>a</span>`},
		{"[a](http://127.0.0.1:8080/#/learn)", "", `href="../../#/learn"`},
		{"[a](https://raft.github.io/raft.pdf)", "", `href="https://raft.github.io/raft.pdf"`},
		{"# The `why` command (§5.4)", "", `id="the-why-command-54"`},
		{"# Added\n# Added", "", `id="added-1"`},
	} {
		files, err := renderDocs(repoWith(test.markdown), test.sourceURL)
		if err != nil {
			t.Fatal(err)
		}
		if got := string(files["guide/index.html"]); !strings.Contains(got, test.want) {
			t.Errorf("the page for %q does not contain %s:\n%s", test.markdown, test.want, got)
		}
	}
}

func TestLinkToMissingFileIsAnError(t *testing.T) {
	_, err := renderDocs(repoWith("[a](missing.md)"), "")
	if want := "guide/README.md: broken link missing.md"; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got the error %v, want %q", err, want)
	}
}
