package main

import (
	"bytes"
	"image/png"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftplay/scenarios"
	"raftplay/tests/testenv"
)

func TestExportWritesEveryFormatByItsEnding(t *testing.T) {
	testenv.SkipIfShort(t)
	dir := t.TempDir()
	for ending, format := range map[string]string{
		".txt": "table", ".table": "table", ".rst": "rst", ".json": "json", ".csv": "csv", ".puml": "puml", ".mmd": "mermaid", ".md": "markdown",
		".yaml": "scenario", ".YML": "scenario", ".svg": "svg", ".png": "png", ".html": "html",
	} {
		file := filepath.Join(dir, "run"+ending)
		out, errs, status := raftplay("", "export", "-o", file, "first-election")
		if status != exitOK || out != "" || errs != "" {
			t.Fatalf("%s: status %d, printed %d bytes, %q", file, status, len(out), errs)
		}
		written, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		printed, _, _ := raftplay("", "export", "-format", format, "first-election")
		dashed, _, _ := raftplay("", "export", "-format", format, "-o", "-", "first-election")
		if len(written) == 0 || string(written) != printed || dashed != printed {
			t.Errorf("%s: %d bytes in the file, %d printed, %d printed for \"-\"", format, len(written), len(printed), len(dashed))
		}
	}
}

func TestExportedPictures(t *testing.T) {
	testenv.SkipIfShort(t)
	svg, errs, status := raftplay(lesson, "export", "-format", "svg", "-section", "2", "-theme", "dark", "-width", "600", "-legend", "-")
	if status != exitOK || !strings.HasPrefix(svg, `<svg xmlns="http://www.w3.org/2000/svg" width="600"`) || !strings.Contains(svg, "2 · A command") {
		t.Errorf("status %d, %q, %.200s", status, errs, svg)
	}
	out, errs, status := raftplay(lesson, "export", "-format", "png", "-width", "600", "-")
	picture, err := png.Decode(strings.NewReader(out))
	if err != nil {
		t.Fatalf("status %d, %q: %v", status, errs, err)
	}
	if width := picture.Bounds().Dx(); width != 1200 {
		t.Errorf("the PNG is %d pixels wide, not 1200", width)
	}
}

// A page opens at the start, unless somebody wants it elsewhere.
func TestExportedPagesOpenWhereTheyAreToldTo(t *testing.T) {
	testenv.SkipIfShort(t)
	for at, cursor := range map[string]string{"": "0", "start": "0", "end": "33", "12": "12"} {
		args := []string{"export", "-format", "html", "first-election"}
		if at != "" {
			args = slices.Insert(args, 1, "-at", at)
		}
		out, errs, status := raftplay("", args...)
		if status != exitOK || !strings.HasPrefix(out, "<!doctype html>") || !strings.Contains(out, `"cursor":`+cursor+`,"differs"`) {
			t.Errorf("-at %q: status %d, %q, %.100s", at, status, errs, out)
		}
	}
}

// A run comes back as a scenario that plays it again.
func TestExportedScenarioIsTheRun(t *testing.T) {
	testenv.SkipIfShort(t)
	source, errs, status := raftplay("", "export", "-format", "scenario", "test_command_1")
	if status != exitOK || errs != "" {
		t.Fatalf("status %d, %q", status, errs)
	}
	if _, err := scenarios.Parse("exported", []byte(source)); err != nil {
		t.Fatal(err)
	}
	first, _, _ := raftplay("", "run", "test_command_1")
	again, _, _ := raftplay(source, "run", "-")
	if first != again {
		t.Error("the exported scenario's run has another trace table")
	}
}

// What does not hold is told, and the run is written all the same.
func TestExportOfARunThatIsNotAsExpected(t *testing.T) {
	testenv.SkipIfShort(t)
	out, errs, status := raftplay(strings.Replace(lesson, "leaders: N-1", "leaders: N-2", 1), "export", "-format", "csv", "-")
	if status != exitFailure || !strings.Contains(errs, "N-2") || !strings.Contains(out, "NEW ROLE") {
		t.Errorf("status %d, %q", status, errs)
	}
}

func TestExportRejects(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, c := range []struct {
		args string
		want string
	}{
		{"first-election", "say what to write: -format with one of table, "},
		{"-o - first-election", "say what to write: -format with one of table, "},
		{"-o x.pdf first-election", "the ending of x.pdf says no format: give -format with one of "},
		{"-format pdf first-election", `unknown format "pdf": the formats are table, `},
		{"-format csv -theme dark first-election", "-theme is for pictures, svg and png, not for csv"},
		{"-format html -theme dark first-election", "-theme is for pictures, svg and png, not for html"},
		{"-format html -section 2 first-election", "a page has all sections: leave out -section, and choose with -at where it opens"},
		{"-format html -at 34 first-election", `-at is "34": it must be start, end, or the number of an event, of which the run has 33`},
		{"-format html -at middle first-election", `-at is "middle": it must be start, end, or `},
		{"-format svg -at end first-election", "-at is for a page, html, not for svg"},
		{"-format png -animate first-election", "-animate is for svg, not for png"},
		{"-format svg -animate repaired-logs", "a moving picture has at most 60 steps, and this would have 343: choose a section, another part, or a picture that stands still"},
		{"-format svg -animate -section 1 first-election", "nothing happens here that could move: "},
		{"-format scenario -section 1 first-election", "a scenario plays from the beginning: leave out -section"},
		{"-format svg -section 9 first-election", "there is no section 9 in the run; 0 is all of it"},
		{"-format svg -width 20 first-election", "a picture is 480 to 2400 pixels wide, not 20"},
		{"-format svg -theme blue first-election", `there is no theme "blue": the themes are light and dark`},
		{"-format svg", "one run is wanted, 0 are given"},
		{"-format svg nothing-of-the-kind", "nothing-of-the-kind"},
		{"-o /nowhere/x.svg first-election", "/nowhere/x.svg"},
	} {
		out, errs, status := raftplay("", append([]string{"export"}, strings.Fields(c.args)...)...)
		if status != exitUsage || out != "" || !strings.HasPrefix(errs, "raftplay export: ") || !strings.Contains(errs, c.want) {
			t.Errorf("export %s: status %d, %q, want %q", c.args, status, errs, c.want)
		}
	}
}

// The pictures in the README are what the export gives today. Make them anew with
// the command that README.md names.
func TestREADMEPicturesAreExports(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, theme := range []string{"light", "dark"} {
		file := "../../docs/raftplay-" + theme + ".svg"
		want, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		got, errs, status := raftplay("", "export", "-format", "svg", "-section", "3", "-legend", "-animate", "-theme", theme, "leader-crash")
		if status != exitOK || !bytes.Equal(want, []byte(got)) {
			t.Errorf("%s is not what the export gives: status %d, %q", file, status, errs)
		}
	}
}

// The Markdown of every run holds the diagrams that the format mermaid has, which Mermaid draws: tests/diagrams.
func TestMarkdownHoldsTheDiagrams(t *testing.T) {
	testenv.SkipIfShort(t)
	title := regexp.MustCompile(`(?m)^ +title: .*\n`) // Markdown has headings
	seen := 0
	for _, name := range scenarios.List() {
		document, _, _ := raftplay("", "export", "-format", "markdown", name)
		diagrams, _, _ := raftplay("", "export", "-format", "mermaid", name)
		for diagram := range strings.SplitSeq(diagrams, "```mermaid\n") {
			diagram, _, _ = strings.Cut(diagram, "```")
			diagram = title.ReplaceAllString(diagram, "")
			const whole = 50_000 // longer ones are left out of Markdown
			if strings.Contains(diagram, "sequenceDiagram") && len(diagram) <= whole {
				if seen++; !strings.Contains(document, diagram) {
					t.Errorf("%s: this diagram is missing:\n%.300s", name, diagram)
				}
			}
		}
	}
	if seen < len(scenarios.List()) {
		t.Errorf("only %d diagrams were looked for", seen)
	}
}
