package repo

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	mdLink    = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	mdHeading = regexp.MustCompile(`(?m)^#+ (.*)$`)
	mdCode    = regexp.MustCompile("(?s)```.*?```|`[^`\n]*`")
)

// headingAnchor returns the URL fragment that GitHub generates for a Markdown heading.
func headingAnchor(heading string) string {
	var b strings.Builder
	for _, c := range strings.ToLower(heading) {
		switch {
		case c == ' ':
			b.WriteRune('-')
		case c == '-' || c == '_' || c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c > 127 && c != '’':
			b.WriteRune(c)
		}
	}
	return b.String()
}

// Every relative link in a Markdown file must point to an existing file and heading.
func TestMarkdownLinksResolve(t *testing.T) {
	links := 0
	err := filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.Name() == "node_modules":
			return filepath.SkipDir
		case filepath.Ext(path) != ".md":
			return nil
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		for _, found := range mdLink.FindAllStringSubmatch(mdCode.ReplaceAllString(string(text), ""), -1) {
			if strings.Contains(found[1], "://") {
				continue
			}
			links++
			file, heading, _ := strings.Cut(found[1], "#")
			to := path
			if file != "" {
				to = filepath.Join(filepath.Dir(path), file)
			}
			target, err := os.ReadFile(to)
			if info, statErr := os.Stat(to); statErr != nil || err != nil && !info.IsDir() {
				t.Errorf("%s: broken link %s", path, found[1])
				continue
			}
			if heading != "" && !hasHeading(string(target), heading) {
				t.Errorf("%s: %s has no heading #%s", path, to, heading)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if links < 30 {
		t.Errorf("only %d links were checked", links)
	}
}

func hasHeading(text, wanted string) bool {
	for _, heading := range mdHeading.FindAllStringSubmatch(text, -1) {
		if headingAnchor(heading[1]) == wanted {
			return true
		}
	}
	return false
}

// sourcePath matches a path of a package or a source file in code font.
var sourcePath = regexp.MustCompile("`((?:cmd|web|server|scenarios|raft|static|tests)/[\\w./-]+)`")

func TestContributorGuidesNameExistingPaths(t *testing.T) {
	paths := 0
	for file, text := range readMatchingFiles(t, "CONTRIBUTING.md", "docs/architecture.md", "docs/testing.md") {
		for _, found := range sourcePath.FindAllStringSubmatch(text, -1) {
			paths++
			if _, err := os.Stat(found[1]); err != nil {
				t.Errorf("%s names %s, which does not exist", file, found[1])
			}
		}
	}
	if paths < 30 {
		t.Errorf("only %d paths were checked", paths)
	}
}

// walkthroughStep matches a numbered step in docs/architecture.md, which links to a file and lists
// functions in that file.
var walkthroughStep = regexp.MustCompile("(?m)^(\\d+)\\. \\[([^\\]]+)\\]\\(\\.\\./([^)]+)\\) (`[^`]+`(?:, `[^`]+`)*):")

func TestWalkthroughNamesExistingFunctions(t *testing.T) {
	text, err := os.ReadFile("docs/architecture.md")
	if err != nil {
		t.Fatal(err)
	}
	steps := walkthroughStep.FindAllStringSubmatch(string(text), -1)
	if numbered := regexp.MustCompile(`(?m)^\d+\. `).FindAllString(string(text), -1); len(steps) != len(numbered) || len(steps) < 20 {
		t.Fatalf("only %d of the %d numbered steps name a file and its functions", len(steps), len(numbered))
	}
	for _, h := range steps {
		number, name, file, functions := h[1], h[2], h[3], h[4]
		if name != file {
			t.Errorf("step %s shows the path %s but links to %s", number, name, file)
		}
		code, err := os.ReadFile(file)
		if err != nil {
			t.Errorf("step %s: %v", number, err)
			continue
		}
		for _, f := range strings.Split(functions, ", ") {
			if f = strings.Trim(f, "`"); !declaresFunction(file, string(code), f) {
				t.Errorf("step %s: %s does not declare %s", number, file, f)
			}
		}
	}
}

// functionLink matches a link in docs/reading-raft.md whose text is a function and whose target is the function's file.
var functionLink = regexp.MustCompile("\\[`(\\w+)`\\]\\(\\.\\./([^)]+)\\)")

func TestReadingGuideNamesExistingFunctions(t *testing.T) {
	links := functionLink.FindAllStringSubmatch(readFile(t, "docs/reading-raft.md"), -1)
	if len(links) < 15 {
		t.Fatalf("only %d functions were found", len(links))
	}
	for _, link := range links {
		if function, file := link[1], link[2]; !declaresFunction(file, readFile(t, file), function) {
			t.Errorf("%s does not declare %s", file, function)
		}
	}
}

// declaresFunction reports whether code, the contents of a Go or JavaScript file, declares a
// function or method called name.
func declaresFunction(file, code, name string) bool {
	declaration := `(?m)^func (\([^)]*\) )?` + name + `[\[(]`
	if strings.HasSuffix(file, ".js") {
		declaration = `(?m)^(export )?(async )?function ` + name + `\(|^  (async |get |set )?` + name + `\(.*\) \{$`
	}
	return regexp.MustCompile(declaration).MatchString(code)
}
