package repo

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftplay/tests/testenv"
)

// synonyms lists wording that users must not see, each with the term to use instead. The patterns
// match words only in prose, so that identifiers, error codes and search keywords can keep them.
var synonyms = []struct {
	pattern *regexp.Regexp
	term    string
}{
	{regexp.MustCompile(`\b[Aa]ppend (request|repl(y|ies)|response)`), "AppendEntries"},
	{regexp.MustCompile(`\b[Vv]ote (request|repl(y|ies)|response)`), "RequestVote or PreVote"},
	{regexp.MustCompile(`(?i)(^|[^.\w-])(refus(e|es|ed|ing|al)|den(y|ies|ied)|declin(e|es|ed))( [a-z]|[.}…])|(?-i:'(Deny|Denied|Refused)')`), "reject"},
	{regexp.MustCompile(`Change (membership|servers)|\bMembership:`), "members"},
	{regexp.MustCompile(`\bservers N-|ChangeServers|\b(new-|removed-|the last )server\b|["'\x60]servers ?["'\x60]`), "members or node"},
	{regexp.MustCompile(`'Preset'|\b(paper|production|raftengine) preset`), "profile"},
	{regexp.MustCompile(`\b[Pp]acket loss`), "message loss"},
	{regexp.MustCompile(`(?i)\b(clos(e|es|ed|ing)|end(s|ed|ing)?|lock(s|ed|ing)?)\s((the|a|this|your)\s)?class\b`), classActions},
	{regexp.MustCompile(`(?i)\bclass\s((is|was|has|has been)\s(closed|ended|locked)|closes|ends)\b|\bteacher\s(closes|ends)\sit\b`), classActions},
	{regexp.MustCompile(`\b[Cc]lose(s|d)?\s((the|a)\s)?question`), "end the question"},
}

const classActions = `"Delete class", "Stop new joins" or "Lock controls"`

var jsComment = regexp.MustCompile(`(?s)/\*\*.*?\*/|(?m:(^| )// [^\n]*)`)

// visibleText returns the parts of a file that users can see: the strings of a Go file, the code of
// a JavaScript file, and the whole of a scenario or a document.
func visibleText(t *testing.T, path string) string {
	switch filepath.Ext(path) {
	case ".md", ".yaml", ".html":
		return readFile(t, path)
	case ".js":
		return jsComment.ReplaceAllString(readFile(t, path), "")
	case ".go":
		source := readFile(t, path)
		var s scanner.Scanner
		s.Init(token.NewFileSet().AddFile(path, -1, len(source)), []byte(source), nil, 0)
		var text strings.Builder
		for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
			if kind == token.STRING {
				text.WriteString(literal + "\n")
			}
		}
		return text.String()
	}
	return ""
}

func TestVisibleTextUsesOneTermForEachThing(t *testing.T) {
	testenv.SkipIfSample(t)
	for _, root := range []string{"README.md", "cmd", "docs", "raft", "scenarios", "server", "static", "web"} {
		err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
			isExempt := strings.HasSuffix(path, "_test.go") || strings.Contains(path, "testdata")
			if err != nil || entry.IsDir() || isExempt {
				return err
			}
			text := visibleText(t, path)
			for _, synonym := range synonyms {
				for _, found := range synonym.pattern.FindAllString(text, -1) {
					if synonym.term == "profile" && strings.Contains(path, "puzzle") {
						continue // A puzzle's presets are logs, not rules.
					}
					t.Errorf("%s: found %q; the term is %s", path, found, synonym.term)
				}
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}
