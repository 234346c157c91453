package guides

import (
	"bytes"
	"io/fs"
	"net/url"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"golang.org/x/net/html"

	"raftplay"
	"raftplay/static"
	"raftplay/web/opengraph"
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

const testSiteURL, testSourceURL = "https://pages.example/course/", "https://source.example/blob/main"

func mustRender(t *testing.T, repo fs.FS, sourceURL string) map[string][]byte {
	t.Helper()
	files, err := render(repo, sourceURL, testSiteURL)
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// A linkChecker checks links against the rendered documentation.
type linkChecker struct {
	files map[string][]byte
	ids   map[string][]string // the IDs in each page
}

func newLinkChecker(t *testing.T) linkChecker {
	t.Helper()
	c := linkChecker{mustRender(t, raftplay.Documentation, testSourceURL), map[string][]string{}}
	for name, data := range c.files {
		if path.Ext(name) == ".html" {
			c.ids[name] = attributeValues(t, data, "id")
		}
	}
	return c
}

// findProblem returns what is wrong with a link in the named page, or "".
func (c linkChecker) findProblem(page, link string) string {
	base, _ := url.Parse(testSiteURL + page)
	target, err := base.Parse(link)
	if err != nil {
		return err.Error()
	}
	address, _, _ := strings.Cut(target.String(), "#")
	if file, isSource := strings.CutPrefix(address, testSourceURL+"/"); isSource {
		if _, err := os.Stat("../../" + file); err != nil {
			return "the file does not exist"
		}
		if slices.Contains([]string{".md", ".png", ".svg", ".webp"}, path.Ext(file)) {
			return "add the file to documentation.go"
		}
		return ""
	}
	file := strings.TrimPrefix(address, testSiteURL)
	switch {
	case target.Host != base.Host, address == testSiteURL:
		return ""
	case c.files[file] == nil:
		return "the file is not published"
	case target.Fragment != "" && !slices.Contains(c.ids[file], target.Fragment):
		return "the page has no such anchor"
	}
	return ""
}

func TestEveryLinkInTheGuidesResolves(t *testing.T) {
	c, checked := newLinkChecker(t), 0
	for name := range c.ids {
		for _, link := range attributeValues(t, c.files[name], urlAttributes...) {
			checked++
			if problem := c.findProblem(name, link); problem != "" {
				t.Errorf("%s: %s: %s", name, link, problem)
			}
		}
	}
	if checked < 1000 {
		t.Errorf("only %d links were checked", checked)
	}
}

func TestEveryLinkFromTheFrontEndResolves(t *testing.T) {
	script, err := fs.ReadFile(static.Files, "js/components/guide-links.js")
	if err != nil {
		t.Fatal(err)
	}
	links := regexp.MustCompile(`(?m)^  \w+: '(.*)',$`).FindAllSubmatch(script, -1)
	if len(links) < 10 {
		t.Fatalf("only %d links were found", len(links))
	}
	c := newLinkChecker(t)
	for _, link := range links {
		if problem := c.findProblem("", Prefix+string(link[1])); problem != "" {
			t.Errorf("%s: %s", link[1], problem)
		}
	}
}

func TestIndexListsEveryGuideOnce(t *testing.T) {
	links := strings.Join(attributeValues(t, mustRender(t, raftplay.Documentation, "")["docs/index.html"], "href"), "  ") + " "
	documents, _ := fs.Glob(raftplay.Documentation, "docs/*.md") // The pattern is valid.
	for _, name := range append(documents, readmeFile) {
		if n := strings.Count(links, " "+strings.ToLower(strings.TrimSuffix(path.Base(name), ".md"))+".html "); n != 1 {
			t.Errorf("%s is listed %d times: link to it once in the README's table of documentation", name, n)
		}
	}
}

func TestPagesHaveNothingThatTheirSecurityPolicyBlocks(t *testing.T) {
	c := newLinkChecker(t)
	for name := range c.ids {
		if styles := attributeValues(t, c.files[name], "style"); styles != nil {
			t.Errorf("%s has the style attributes %q", name, styles)
		}
		for _, source := range attributeValues(t, c.files[name], "src", "srcset") {
			if strings.Contains(source, "//") {
				t.Errorf("%s loads %s from another site", name, source)
			}
		}
	}
}

func TestDockerContextHasTheDocumentation(t *testing.T) {
	rules, err := os.ReadFile("../../.dockerignore")
	if err != nil {
		t.Fatal(err)
	}
	check := func(name string) {
		folder, _, _ := strings.Cut(name, "/")
		if lines := strings.Fields(string(rules)); !slices.Contains(lines, "!"+name) && !slices.Contains(lines, "!"+folder) {
			t.Errorf("add !%s to .dockerignore", name)
		}
	}
	check("documentation.go")
	err = fs.WalkDir(raftplay.Documentation, ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			check(name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// renderGuide returns the page for a file guide/README.md with the given text, in a small repository.
func renderGuide(t *testing.T, text, sourceURL string) string {
	t.Helper()
	const readme = "# Home\n## Other\n| a | b |\n|-|-|\n| Wrong | [x](docs/other.md) |\n" +
		"## Documentation\n| For | Read |\n|-|-|\n| Learn | [x](guide/README.md) |\n| Host | [x](docs/other.md), [x](docs/figure.svg) |\n"
	repo := fstest.MapFS{
		"README.md":         {Data: []byte(readme)},
		"guide/README.md":   {Data: []byte(text)},
		"docs/other.md":     {Data: []byte("# Other page")},
		"docs/figure.svg":   {},
		opengraph.ImagePath: {},
	}
	return string(mustRender(t, repo, sourceURL)["docs/guide/readme.html"])
}

func TestLinksAndHeadingsAreRewritten(t *testing.T) {
	for _, test := range []struct{ markdown, sourceURL, want string }{
		{"[a](../docs/other.md#part)", "", `<a href="../other.html#part">`},
		{"![a](../docs/figure.svg)", "", `<img src="../figure.svg"`},
		{`<picture><source srcset="../docs/figure.svg"></picture>`, "", `srcset="../figure.svg"`},
		{"[a](../raft/node.go)", "https://source.example/main", `href="https://source.example/main/raft/node.go"`},
		{"[a](../raft/node.go)", "", `<span title="raft/node.go in the source code">a</span>`},
		{"[a](http://127.0.0.1:8080/#/learn)", "", `href="../../#/learn"`},
		{"[a](https://raft.github.io/raft.pdf)", "", `href="https://raft.github.io/raft.pdf"`},
		{"# The `why` command (§5.4)", "", `id="the-why-command-54"`},
		{"# Added\n## Added", "", `id="added-1"`},
		{"# A\nIt runs `node.py`\nfor you. More.", "", `"og:description" content="It runs node.py for you."`},
		{"# A", "", `"og:image" content="` + testSiteURL + opengraph.ImagePath},
	} {
		if got := renderGuide(t, test.markdown, test.sourceURL); !strings.Contains(got, test.want) {
			t.Errorf("the page for %q does not contain %s:\n%s", test.markdown, test.want, got)
		}
	}
}

// navigationText returns the words in the navigation element of a page that has the given class.
func navigationText(page, class string) string {
	element := regexp.MustCompile(`(?s)<nav class="` + class + `".*?</nav>`).FindString(page)
	return strings.Join(strings.Fields(regexp.MustCompile(`<.*?>`).ReplaceAllString(element, " ")), " ")
}

func TestMenuHasAGroupForEachRowOfTheTable(t *testing.T) {
	if got, want := navigationText(renderGuide(t, "# First page", ""), "menu"), "Learn First page Host Other page"; got != want {
		t.Errorf("got the menu %q, want %q", got, want)
	}
}

func TestOnlyLongPagesListTheirContents(t *testing.T) {
	const headings = "# Title\n## A\n### A1\n#### Detail\n## B\n## C\n"
	words := strings.Repeat("word ", minContentsWords)
	for text, want := range map[string]string{headings + words: "On this page A A1 B C", headings: "", "# Title\n## A\n" + words: ""} {
		if got := navigationText(renderGuide(t, text, ""), "contents"); got != want {
			t.Errorf("%.50q: got the contents %q, want %q", text, got, want)
		}
	}
}
