package raftplay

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
	mdBlock   = regexp.MustCompile("(?s)```.*?```|`[^`\n]*`")
)

// anchor returns the name by which a link finds a heading.
func anchor(heading string) string {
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

// Every link of a document leads to a file that is there, and to a heading that it has.
func TestLinksOfTheDocumentsLeadSomewhere(t *testing.T) {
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
		for _, found := range mdLink.FindAllStringSubmatch(mdBlock.ReplaceAllString(string(text), ""), -1) {
			if strings.Contains(found[1], "://") {
				continue
			}
			links++
			file, heading, _ := strings.Cut(found[1], "#")
			to := path
			if file != "" {
				to = filepath.Join(filepath.Dir(path), file)
			}
			there, err := os.ReadFile(to)
			if info, lost := os.Stat(to); lost != nil || err != nil && !info.IsDir() {
				t.Errorf("%s: %s leads nowhere", path, found[1])
				continue
			}
			if heading != "" && !hasHeading(string(there), heading) {
				t.Errorf("%s: %s has no heading #%s", path, to, heading)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if links < 30 {
		t.Errorf("only %d links were followed", links)
	}
}

func hasHeading(text, wanted string) bool {
	for _, heading := range mdHeading.FindAllStringSubmatch(text, -1) {
		if anchor(heading[1]) == wanted {
			return true
		}
	}
	return false
}

// Whoever looks for something finds its package in the README.
func TestREADMETellsWhatEachPackageIsFor(t *testing.T) {
	readme, err := os.ReadFile("README.md")
	if err != nil {
		t.Fatal(err)
	}
	for room := range rooms {
		if !strings.HasSuffix(room, "test") && !strings.HasPrefix(room, "tests/") && !strings.Contains(string(readme), "`"+room+"`") {
			t.Errorf("README.md does not tell what %s is for", room)
		}
	}
}
