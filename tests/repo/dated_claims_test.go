package repo

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// readMatchingFiles returns the text of the files that match patterns, by path from the repository's root.
func readMatchingFiles(t *testing.T, patterns ...string) map[string]string {
	t.Helper()
	texts := map[string]string{}
	for _, pattern := range patterns {
		files, err := filepath.Glob(pattern)
		if err != nil || len(files) == 0 {
			t.Fatalf("no file matches %s (error: %v)", pattern, err)
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			texts[file] = string(text)
		}
	}
	return texts
}

// Other projects fix their bugs, so a sentence about their library or one of their issues must have a year.
func TestClaimsAboutOtherProjectsAreDated(t *testing.T) {
	claim := regexp.MustCompile(`raftengine library|[a-z]#\d{2,}\b`)
	year := regexp.MustCompile(`\b20\d\d\b`)
	sentenceEnd := regexp.MustCompile(`\.[ "]`)
	for file, text := range readMatchingFiles(t, "README.md", "docs/*.md", "scenarios/README.md", "scenarios/*/*.yaml", "static/js/model/schema/*.js") {
		for _, sentence := range sentenceEnd.Split(strings.Join(strings.Fields(text), " "), -1) {
			if claim.MatchString(sentence) && !year.MatchString(sentence) {
				t.Errorf("%s: this claim has no date: %.300s", file, sentence)
			}
		}
	}
}

func TestDocsNameTheBuiltInVersionOfEtcd(t *testing.T) {
	want := regexp.MustCompile(`go.etcd.io/raft/v3 (\S+)`).FindStringSubmatch(readMatchingFiles(t, "go.mod")["go.mod"])[1]
	mention := regexp.MustCompile(`etcd.{0,30}?\b(v3\.\d+\.\d+)`)
	found := 0
	for file, text := range readMatchingFiles(t, "docs/*.md", "scenarios/README.md") {
		for _, match := range mention.FindAllStringSubmatch(text, -1) {
			if strings.HasPrefix(match[0], "etcd server") {
				continue // The server has its own versions.
			}
			if found++; match[1] != want {
				t.Errorf("%s describes %s of etcd's library, but go.mod has %s; check the claim and update it", file, match[1], want)
			}
		}
	}
	if found == 0 {
		t.Error("the docs do not name the version of etcd's library")
	}
}
