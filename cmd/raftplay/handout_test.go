package main

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/tests/testenv"
)

func libraryDocument(t *testing.T, name string) export.Document {
	t.Helper()
	result, err := loadAndPlay(name, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return result.exportDocument()
}

func exportText(t *testing.T, format string, d export.Document, section int) string {
	t.Helper()
	text, err := export.Export(format, d, section)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// traceNotation matches the operations, changes and roles in a trace table, and a placeholder that was not filled in.
var traceNotation = regexp.MustCompile(`\w\+N-\d|N-\d\+\w|\b(t|li|lt|ci|mi)-\d|\b(FLWR|CNDI|LEAD|NEW ROLE|CMD START|CMD DONE|NETSPLIT|NETJOIN)\b|#123;`)

func TestDiagramsHaveNoTraceNotation(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, name := range scenarios.List() {
		// Mermaid writes an opening brace as #123;.
		if found := traceNotation.FindString(exportText(t, "mermaid", libraryDocument(t, name), 0)); found != "" {
			t.Errorf("the diagram of %s contains %q", name, found)
		}
	}
}

func TestRunAndExportWriteTheSameDocument(t *testing.T) {
	for _, format := range []string{"rst", "markdown"} {
		printed, _, _ := raftplay("", "run", "--format", format, "first-election")
		exported, _, _ := raftplay("", "export", "--format", format, "first-election")
		if printed != exported || !strings.Contains(exported, "poll+N-2 t-1") {
			t.Errorf("run printed\n%s\nbut export wrote\n%s", printed, exported)
		}
	}
}

func TestEveryLibrarySectionHasDescribedFeaturesATableAndADiagram(t *testing.T) {
	testenv.SkipIfShort(t)
	parts := regexp.MustCompile(`(?s)#trace-table-legend.*\| (FLWR|CNDI|LEAD) \|.*sequenceDiagram.*participant [^\n]*\n    (Note|\w+-)`)
	for _, name := range scenarios.List() {
		d := libraryDocument(t, name)
		for _, section := range d.Sections {
			for _, feature := range slices.Concat(section.Uses, section.Tests) {
				if _, described := export.Features[feature]; !described {
					t.Errorf("%s: the feature %q has no description", name, feature)
				}
			}
		}
		document, _, _ := strings.Cut(exportText(t, "markdown", d, 0), "\n## Trace table legend")
		document, _, _ = strings.Cut(document, "\n## Rules of this run")
		sections := strings.Split(document, "\n## ")
		for _, section := range sections[min(1, len(sections)-1):] {
			if !parts.MatchString(section) {
				t.Errorf("%s: this section lacks a table or a diagram:\n%.500s", name, section)
			}
		}
	}
}

var arrowPattern = regexp.MustCompile(`(?m)^ *(\w+) ?--?(?:>>|>x|>o|>|x|\)) ?(\w+) ?:`)

// countMessages returns how many messages are sent, delivered or lost on each link in the events that includes selects.
func countMessages(j *trace.Journal, includes func(seq int) bool) map[string]int {
	sent, selected := map[trace.MessageID]bool{}, map[trace.MessageID]bool{}
	for e := range j.Events(0) {
		id := e.Message
		switch {
		case e.Kind == trace.ClientRequest, e.Kind == trace.Duplicate && sent[id]:
			id = e.NewMessages[0].ID
		case !slices.Contains([]trace.Kind{trace.Send, trace.Handle, trace.Lose, trace.Drop}, e.Kind):
			continue
		}
		if sent[id] = true; includes(e.Seq) {
			selected[id] = true
		}
	}
	counts := map[string]int{}
	for id := range selected {
		counts[strings.ReplaceAll(fmt.Sprint(j.Message(id).From, " ", j.Message(id).To), "-", "")]++
	}
	return counts
}

func TestDiagramsDrawEachMessageOnce(t *testing.T) {
	testenv.SkipIfShort(t)
	faults, err := sim.NewRun(sim.DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range []sim.Action{
		{Do: sim.BeginSection, Title: "Sent"}, {Do: sim.Timeout, Node: 1}, {Do: sim.Duplicate, Message: 1}, {Do: sim.Duplicate, Message: 2},
		{Do: sim.BeginSection, Title: "Dropped"}, {Do: sim.Drop, Message: 1},
		{Do: sim.BeginSection, Title: "Delivered"}, {Do: sim.Deliver, Message: 3},
	} {
		if err := faults.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	documents := map[string]export.Document{"a run with faults": {Journal: faults.Journal()}}
	for _, name := range scenarios.List() {
		documents[name] = libraryDocument(t, name)
	}
	for name, d := range documents {
		sections := slices.DeleteFunc(trace.Sections(d.Journal), func(s trace.Table) bool { return s.Title == "" })
		sectionOf := func(seq int) int {
			return len(slices.DeleteFunc(slices.Clone(sections), func(s trace.Table) bool { return s.First > seq }))
		}
		for _, format := range []string{"mermaid", "puml", "markdown"} {
			isOmitted := func(section int) bool { return format == "markdown" && section > 0 && sections[section-1].Omitted }
			for section := range len(sections) + 1 {
				if section == 0 && format != "mermaid" {
					continue // A message that spans sections has an arrow in the diagram of each.
				}
				if isOmitted(section) || format != "mermaid" && name != "a run with faults" && section%3 != 0 {
					continue // The formats share their arrows, so a sample of the sections is enough.
				}
				text := exportText(t, format, d, section)
				got := map[string]int{}
				for _, arrow := range arrowPattern.FindAllStringSubmatch(text, -1) {
					got[arrow[1]+" "+arrow[2]]++
				}
				want := countMessages(d.Journal, func(seq int) bool { return section == 0 || sectionOf(seq) == section })
				if !maps.Equal(got, want) {
					t.Errorf("%s, %s, section %d: the arrows are %v, want %v", name, format, section, got, want)
				}
			}
		}
	}
}

func TestSlideShowsOnePartAtSixteenToNine(t *testing.T) {
	testenv.SkipIfShort(t)
	for only, want := range map[string]string{"cluster": "The cluster after event 72.", "logs": "The logs after event 72.", "diagram": " to 72. Time"} {
		svg, stderr, status := raftplay("", "export", "--format", "svg", "--section", "3", "--only", only, "failover")
		if status != exitOK || !strings.Contains(svg, `width="1280" height="720"`) ||
			!strings.Contains(svg, want) || strings.Contains(svg, ">Logs<") != (only == "logs") {
			t.Errorf("%s: status %d, stderr %q, %.400s", only, status, stderr, svg)
		}
	}
	_, stderr, _ := raftplay("", "export", "--format", "svg", "--only", "diagram", "failover")
	_, at, found := strings.Cut(strings.TrimSpace(stderr), "--at ")
	if svg, _, _ := raftplay("", "export", "--format", "svg", "--only", "diagram", "--at", at, "failover"); !found || !strings.Contains(svg, " to "+at+". Time") {
		t.Errorf("the warning %q does not lead to the previous slide: %.400s", stderr, svg)
	}
}
