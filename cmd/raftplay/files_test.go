package main

import (
	"os"
	"strings"
	"testing"

	"raftplay/scenarios/lang"
	"raftplay/server/link"
)

// enterDirectory makes a new directory with the given files the current directory.
func enterDirectory(t *testing.T, files map[string]string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, text := range files {
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// timeoutScenario returns a scenario with the given title in which the given node times out.
func timeoutScenario(title, node string) string {
	return "title: " + title + "\nsections: [{title: One, steps: [timeout: " + node + "]}]\n"
}

func TestYAMLAndYMLFilesHaveSeparateTables(t *testing.T) {
	enterDirectory(t, map[string]string{"a.yaml": timeoutScenario("A", "N-1"), "a.yml": timeoutScenario("A", "N-2"), "b.yml": timeoutScenario("B", "N-3")})
	raftplay("", "verify", "--update", ".")
	for _, table := range []string{"a.table", "a.yml.table", "b.table"} {
		if !isRegularFile(table) {
			t.Errorf("%s was not written", table)
		}
	}
	if out, _, status := raftplay("", "verify", "."); status != exitOK {
		t.Errorf("status %d\n%s", status, out)
	}
	if err := os.Remove("a.yaml"); err != nil {
		t.Fatal(err)
	}
	if out, _, status := raftplay("", "verify", "a.yml"); status != exitOK {
		t.Errorf("after removing a.yaml: status %d\n%s", status, out)
	}
}

func TestVerifyContinuesAfterABadArgument(t *testing.T) {
	enterDirectory(t, map[string]string{"a.yaml": timeoutScenario("A", "N-1")})
	for _, bad := range []string{"missing.yaml", "no-such-name", t.TempDir()} {
		out, _, status := raftplay("", "verify", bad, "a.yaml")
		if status != exitUsage || !strings.HasPrefix(out, "FAIL  "+bad+"\n") || !strings.HasSuffix(out, "ok    a.yaml\n") {
			t.Errorf("%s: status %d\n%s", bad, status, out)
		}
	}
}

func TestTextFilesMayStartWithAByteOrderMark(t *testing.T) {
	const bom = "\ufeff"
	text := timeoutScenario("Section 1 of my course", "N-1")
	table, _, _ := raftplay(text, "run", "--format", "table", "-")
	document, _, _ := raftplay(text, "run", "--format", "rst", "-")
	enterDirectory(t, map[string]string{"a.yaml": bom + text, "a.table": bom + table, "a.rst": bom + document})
	for _, args := range [][]string{{"verify", "a.yaml"}, {"verify", "-"}, {"verify", "--against", "a.rst", "a.yaml"}} {
		if out, errOut, status := raftplay(bom+text, args...); status != exitOK {
			t.Errorf("%q: status %d\n%s%s", args, status, out, errOut)
		}
	}
}

func TestLocalFileShadowsLibraryScenario(t *testing.T) {
	enterDirectory(t, map[string]string{"first-election.yaml": timeoutScenario("My own election", "N-3")})
	library, err := lang.Load("first-election")
	if err != nil {
		t.Fatal(err)
	}
	player, err := library.Play()
	if err != nil {
		t.Fatal(err)
	}
	toLibrary, toLocal := link.FromRun(player.Run(), 0), link.FromRun(player.Run(), 0)
	toLibrary.Scenario = "first-election"
	toLocal.SetLocalScenario("first-election")
	url := func(r link.Run) string {
		payload, err := r.Pack()
		if err != nil {
			t.Fatal(err)
		}
		return "https://example.org/#/r/" + payload
	}
	for argument, title := range map[string]string{
		"first-election": "My own election",
		url(toLocal):     "My own election",
		url(toLibrary):   library.Title,
		"https://example.org/#/scenario/first-election": library.Title,
	} {
		out, errOut, _ := raftplay("", "run", "--format", "markdown", argument)
		if !strings.HasPrefix(out, "# "+title+"\n") || strings.Contains(errOut, "using first-election.yaml") != (argument == "first-election") {
			t.Errorf("%.50s: want the title %q, got %.50q and %q", argument, title, out, errOut)
		}
	}
	if out, _, _ := raftplay("", "verify", "first-election"); out != "ok    first-election.yaml\n" {
		t.Errorf("verify printed %q", out)
	}
	if _, errOut, _ := raftplay("", "export", "first-election", "-o", "first-election.yaml"); !strings.Contains(errOut, "is the file being read") {
		t.Errorf("exporting over the local file printed %q", errOut)
	}
}

func TestOutputNeverReplacesAnInput(t *testing.T) {
	files := map[string]string{"a.yaml": timeoutScenario("A", "N-1"), "links.csv": "Name,Link\n", "run.md": "# A run\n"}
	for _, command := range []string{
		"grade elect-n2 links.csv -o links.csv",
		"verify first-election a.yaml --format text -o a.yaml",
		"verify first-election --against run.md --format text -o run.md",
	} {
		enterDirectory(t, files)
		if _, stderr, status := raftplay("", strings.Fields(command)...); status != exitUsage || !strings.Contains(stderr, "choose another name") {
			t.Errorf("%s: status %d, %s", command, status, stderr)
		}
	}
}

func TestVerifyFindsAnUpperCaseExtension(t *testing.T) {
	enterDirectory(t, map[string]string{"WEEK-1.YAML": timeoutScenario("A", "N-1")})
	if out, stderr, _ := raftplay("", "verify", "."); !strings.Contains(out, "WEEK-1.YAML") {
		t.Errorf("got %s%s", out, stderr)
	}
}
