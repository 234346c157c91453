package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftplay/scenarios/lang"
	"raftplay/tests/testenv"
)

func TestExportInfersFormatFromExtension(t *testing.T) {
	testenv.SkipIfShort(t)
	dir := t.TempDir()
	for extension, format := range map[string]string{
		".txt": "text", ".table": "table", ".rst": "rst", ".json": "json", ".csv": "csv", ".puml": "puml", ".mmd": "mermaid", ".md": "markdown",
		".yaml": "scenario", ".YML": "scenario", ".svg": "svg", ".html": "html",
	} {
		file := filepath.Join(dir, "run"+extension)
		out, stderr, status := raftplay("", "export", "-o", file, "first-election")
		if status != exitOK || out != "" || stderr != "" {
			t.Fatalf("%s: status %d, %d bytes on stdout, stderr %q", file, status, len(out), stderr)
		}
		written, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		printed, _, _ := raftplay("", "export", "--format", format, "first-election")
		dashed, _, _ := raftplay("", "export", "--format", format, "-o", "-", "first-election")
		if len(written) == 0 || string(written) != printed || dashed != printed {
			t.Errorf("%s: %d bytes in the file, %d printed, %d printed for \"-\"", format, len(written), len(printed), len(dashed))
		}
	}
}

func TestExportAppliesImageOptions(t *testing.T) {
	testenv.SkipIfShort(t)
	svg, stderr, status := raftplay(lesson, "export", "--format", "svg", "--section", "2", "--theme", "dark", "--width", "600", "-")
	if status != exitOK || !strings.HasPrefix(svg, `<svg xmlns="http://www.w3.org/2000/svg" width="600"`) || !strings.Contains(svg, "2 · A command") {
		t.Errorf("status %d, stderr %q, %.200s", status, stderr, svg)
	}
}

func TestExportAppliesOrRejectsTitleAndNote(t *testing.T) {
	testenv.SkipIfShort(t)
	variants := [][]string{{"--format", "svg", "--only", "logs"}}
	for _, format := range exportFormats {
		variants = append(variants, []string{"--format", format}, []string{"--format", format, "--section", "2"})
	}
	for _, variant := range variants {
		args := slices.Concat([]string{"export", "-"}, variant)
		plain, _, _ := raftplay(lesson, args...)
		for _, flag := range []string{"--title", "--note"} {
			out, stderr, status := raftplay(lesson, append(args, flag, "Look closely")...)
			isRejected := status == exitUsage && strings.Contains(stderr, " appl")
			if !isRejected && (status != exitOK || out == plain) {
				t.Errorf("%v ignores %s: status %d, stderr %q", variant, flag, status, stderr)
			}
		}
	}
}

func TestExportedImageNamesNoteAndChangedRules(t *testing.T) {
	const source = "title: Mine\nrules: {checksPrevLog: false}\ntimers: {heartbeatInterval: 20}\nsteps: [{timeout: N-1}, drain]"
	svg, stderr, _ := raftplay(source, "export", "--format", "svg", "--note", "Watch N-2.", "--rules", "preVote=true", "-")
	for _, want := range []string{">Mine</text>", ">Watch N-2.</text>", ">Rule off: ", ">Rule on: Hold a pre-vote", ">Heartbeat interval: 20 ms</text>"} {
		if !strings.Contains(svg, want) {
			t.Errorf("the image lacks %q; stderr %q", want, stderr)
		}
	}
}

// An HTML page opens at the start of the run unless --at selects another position.
func TestExportedPageOpensAtRequestedEvent(t *testing.T) {
	testenv.SkipIfShort(t)
	for at, cursor := range map[string]string{"": "0", "start": "0", "end": "44", "12": "12"} {
		args := []string{"export", "--format", "html", "first-election"}
		if at != "" {
			args = slices.Insert(args, 1, "--at", at)
		}
		out, stderr, status := raftplay("", args...)
		if status != exitOK || !strings.HasPrefix(out, "<!doctype html>") || !strings.Contains(out, `"cursor":`+cursor+`,"divergence"`) {
			t.Errorf("--at %q: status %d, stderr %q, %.100s", at, status, stderr, out)
		}
	}
}

// An exported scenario replays to the same trace as the original run.
func TestExportedScenarioReplaysRun(t *testing.T) {
	testenv.SkipIfShort(t)
	source, stderr, status := raftplay("", "export", "--format", "scenario", "test_command_1")
	if status != exitOK || stderr != "" {
		t.Fatalf("status %d, stderr %q", status, stderr)
	}
	if _, err := lang.Parse("exported", []byte(source)); err != nil {
		t.Fatal(err)
	}
	first, _, _ := raftplay("", "run", "test_command_1")
	again, _, _ := raftplay(source, "run", "-")
	if first != again {
		t.Error("the exported scenario has a different trace table than the original")
	}
}

// A failed expectation is reported on stderr, but the run is still exported.
func TestExportWritesRunDespiteFailedExpectation(t *testing.T) {
	testenv.SkipIfShort(t)
	out, stderr, status := raftplay(strings.Replace(lesson, "leaders: N-1", "leaders: N-2", 1), "export", "--format", "csv", "-")
	if status != exitFailure || !strings.Contains(stderr, "N-2") || !strings.Contains(out, "NEW ROLE") {
		t.Errorf("status %d, stderr %q", status, stderr)
	}
}

func TestExportRejectsInvalidFlags(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, c := range []struct {
		args string
		want string
	}{
		{"-o x.pdf first-election", "cannot infer a format from the name x.pdf; pass --format with one of "},
		{"--format pdf first-election", `unknown format "pdf"; expected one of text, table, `},
		{"--format png first-election", "cannot write PNG images; use the svg format, or open the run in the browser"},
		{"-o x.PNG first-election", "cannot write PNG images; use the svg format, or open the run in the browser"},
		{"--format csv --theme dark first-election", "--theme applies only to svg, not csv"},
		{"--format html --theme dark first-election", "--theme applies only to svg, not html"},
		{"--format html --section 2 first-election", "--section does not apply to html; use --at to choose where the page opens"},
		{"--format html --at 74 first-election", `invalid --at "74"; expected start, end or an event number up to 44`},
		{"--format html --at middle first-election", `invalid --at "middle"; expected start, end or `},
		{"--format csv --at end first-election", "--at applies only to svg, html, link, not csv"},
		{"--format svg --only ring first-election", `unknown part "ring" (expected cluster, logs or diagram)`},
		{"--format svg --only logs --name-messages first-election", "change the diagram, which --only logs leaves out"},
		{"--format svg --only logs --at 74 first-election", `invalid --at "74"; expected start, end or an event number up to 44`},
		{"--format svg --section 3 --at 80 failover", "event 80 is not one of the selected events, 51 to 72"},
		{"--format csv --only logs first-election", "--only applies only to svg, not csv"},
		{"--format scenario --section 1 first-election", "--section does not apply to the scenario format"},
		{"--format svg --section 9 first-election", "there is no section 9: the run has 6 (use 0 for the whole run)"},
		{"--format svg --width 20 first-election", "the image width must be 480 to 2400 pixels, not 20"},
		{"--format svg --theme blue first-election", `unknown theme "blue" (expected light or dark)`},
		{"--format svg", "expected one scenario, got 0 arguments"},
		{"--format svg nothing-of-the-kind", "nothing-of-the-kind"},
		{"-o /nowhere/x.svg first-election", "/nowhere/x.svg"},
	} {
		out, stderr, status := raftplay("", append([]string{"export"}, strings.Fields(c.args)...)...)
		if status != exitUsage || out != "" || !strings.HasPrefix(stderr, "raftplay export: ") || !strings.Contains(stderr, c.want) {
			t.Errorf("export %s: status %d, stderr %q, want %q", c.args, status, stderr, c.want)
		}
	}
}

func TestMermaidExportIsOneBareDiagram(t *testing.T) {
	diagram, _, _ := raftplay("", "export", "--format", "mermaid", "first-election")
	if !strings.HasPrefix(diagram, "sequenceDiagram\n") || strings.Count(diagram, "sequenceDiagram") != 1 || strings.Contains(diagram, "```") {
		t.Errorf("the export is not a single bare diagram:\n%.300s", diagram)
	}
}

func TestOutputNeverOverwritesInput(t *testing.T) {
	file := writeScenario(t, lesson)
	t.Chdir(filepath.Dir(file))
	for _, command := range []string{"export", "explore"} {
		if _, stderr, status := raftplay("", command, file, "-o", "lesson.yaml"); status != exitUsage || !strings.Contains(stderr, "is the file being read") {
			t.Errorf("status %d: %s", status, stderr)
		}
	}
	if text, err := os.ReadFile(file); string(text) != lesson {
		t.Errorf("the file now holds %q (error: %v)", text, err)
	}
}

// A lesson can state its rule only in its fix, so a document must include the fix's text.
func TestDocumentsIncludeTheFix(t *testing.T) {
	for _, format := range []string{"markdown", "rst"} {
		out, stderr, status := raftplay("", "export", "--format", format, "leader-crash")
		if status != exitOK || strings.Count(out, "A vote is a promise.") != 1 {
			t.Errorf("%s: status %d, stderr %q; want the text of the fix once", format, status, stderr)
		}
	}
}
