package edit_test

import (
	"cmp"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/edit"
	"raftplay/tests/testenv"
)

func outline(t *testing.T, src string) *edit.Outline {
	t.Helper()
	o, err := edit.ParseOutline([]byte(src))
	if err != nil {
		t.Fatalf("%v\n%s", err, src)
	}
	return o
}

func TestOutlineListsSectionsAndSteps(t *testing.T) {
	o := outline(t, twoSections)
	if o.Title.Value != "A: lesson" || o.Description.Value != "First paragraph.\n\nsections: not a key" || len(o.Sections) != 2 {
		t.Fatalf("%+v", o)
	}
	one, two := o.Sections[0], o.Sections[1]
	if one.Title.Value != "One" || one.Text.Value != "Watch this.\n\n- steps: none of these" || one.TopLevel {
		t.Errorf("%+v", one)
	}
	want := []edit.OutlineStep{
		{From: 16, To: 16},
		{From: 18, To: 20},
		{Comment: "all of it", From: 21, To: 21},
	}
	if !slices.Equal(one.Steps, want) {
		t.Errorf("%+v", one.Steps)
	}
	if two.Title.Value != "It's two" || two.Text != nil || len(two.Steps) != 1 {
		t.Errorf("%+v", two)
	}
	before := outline(t, topLevelSteps).Sections
	if len(before) != 1 || !before[0].TopLevel || before[0].Title != nil || before[0].Steps[1].Comment != "N-1 leads in term 1" {
		t.Errorf("%+v", before)
	}
}

// The outline gives a reason for each operation that it cannot perform.
func TestOutlineExplainsUnsupportedEdits(t *testing.T) {
	o := outline(t, flowStyle)
	s := o.Sections[0]
	if len(s.Steps) != 2 || s.Steps[1].Comment != "" || !strings.Contains(string(o.Document), `["drain",{"crash":"N-1"}]`) || s.Title.Locked != "" {
		t.Errorf("%+v", s)
	}
	if o := outline(t, "title: [a]\nsections:\n  -\n  - x\n"); o.Title.Locked != `"title" is a list, not text` ||
		len(o.Sections) != 2 {
		t.Errorf("%+v", o)
	}
}

// Key and comment positions are counted in characters. Text inside scalars is not highlighted.
func TestOutlineLocatesKeysAndComments(t *testing.T) {
	o := outline(t, "# ü\ntitle: \"é # x\" # ö\ndescription: |\n  a: b # c\nsteps: [é, request: {node: 1}] # s\n")
	if want := [][3]int{{2, 1, 5}, {3, 1, 11}, {5, 1, 5}, {5, 12, 18}, {5, 22, 25}}; !slices.Equal(o.Keys, want) {
		t.Errorf("%v", o.Keys)
	}
	if want := [][2]int{{1, 1}, {2, 16}, {5, 32}}; !slices.Equal(o.Comments, want) {
		t.Errorf("%v", o.Comments)
	}
}

// applyToModel applies e to a copy of the parsed scenario s.
func applyToModel(s *lang.Scenario, e edit.Edit) *lang.Scenario {
	out := *s
	out.Sections = slices.Clone(s.Sections)
	part := &out.Sections[e.Section]
	part.Steps = slices.Clone(part.Steps)
	switch e.Do {
	case edit.SetTitle:
		out.Title = e.Text
	case edit.SetDescription:
		out.Description = e.Text
	case edit.SetSectionTitle:
		part.Title = e.Text
	case edit.SetSectionText:
		part.Text = e.Text
	case edit.RemoveStep:
		part.Steps = slices.Delete(part.Steps, e.Step, e.Step+1)
	case edit.SplitSection:
		begun := lang.Section{Title: e.Text, Steps: part.Steps[e.Step:], Fix: part.Fix}
		part.Steps, part.Fix = part.Steps[:e.Step], nil
		out.Sections = slices.Insert(out.Sections, e.Section+1, begun)
		if e.Step == 0 {
			out.Sections = slices.Delete(out.Sections, e.Section, e.Section+1)
		}
	case edit.MergeSection:
		before := &out.Sections[e.Section-1]
		before.Steps = append(slices.Clone(before.Steps), part.Steps...)
		before.Fix = cmp.Or(before.Fix, part.Fix)
		out.Sections = slices.Delete(out.Sections, e.Section, e.Section+1)
	}
	return &out
}

// contentOf returns the content of a scenario without source positions, for comparison.
func contentOf(s *lang.Scenario) []any {
	all := []any{s.Title, strings.TrimRight(s.Description, "\n"), s.Tags, s.Profile, s.Config}
	for _, part := range s.Sections {
		var steps []string
		for _, step := range part.Steps {
			steps = append(steps, step.Text)
		}
		all = append(all, part.Title, strings.TrimRight(part.Text, "\n"), part.Uses, part.Tests, steps, part.Fix != nil)
	}
	return all
}

// For every section of every library scenario, editing the text and then parsing gives the same
// result as parsing and then editing. No unrelated lines are lost.
func TestLibraryScenariosCanBeEdited(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, name := range scenarios.List() {
		src, err := scenarios.Source(name)
		if err != nil {
			t.Fatal(err)
		}
		s := load(t, name)
		r := rand.New(rand.NewPCG(uint64(len(src)), 3))
		o := outline(t, string(src))
		for i, section := range s.Sections {
			if got := o.Sections[i]; len(got.Steps) != len(section.Steps) || got.Title != nil && got.Title.Value != section.Title {
				t.Fatalf("%s: section %d is %+v", name, i, got)
			}
			edits := []edit.Edit{
				{Do: "title", Text: trickyStrings[r.IntN(20)]},
				{Do: "description", Text: "a: b\n\n# c"},
				{Do: "description"},
				{Do: "remove", Step: r.IntN(len(section.Steps))},
			}
			if section.Title != "" {
				edits = append(edits, edit.Edit{Do: "sectionTitle", Text: trickyStrings[r.IntN(20)]},
					edit.Edit{Do: "sectionText", Text: "- x\n\n  y"}, edit.Edit{Do: "sectionText"})
			}
			if step := r.IntN(len(section.Steps)); step > 0 || section.Title == "" {
				edits = append(edits, edit.Edit{Do: "split", Step: step, Text: "New: one"})
			}
			if i > 0 && s.Sections[i-1].Title != "" {
				edits = append(edits, edit.Edit{Do: "merge"})
			}
			r.Shuffle(len(edits), func(a, b int) { edits[a], edits[b] = edits[b], edits[a] })
			for _, e := range edits[:min(4, len(edits))] { // sample four edits per section to save time
				e.Section = i
				text := applyEdit(t, string(src), e)
				got, err := lang.Parse(s.File, []byte(text))
				if e.Do == "remove" && err != nil && strings.Contains(err.Error(), "unknown node") {
					continue // the removed step added a node that later steps refer to
				}
				if err != nil {
					t.Fatalf("%s: %+v: %v", name, e, err)
				}
				if want := applyToModel(s, e); !reflect.DeepEqual(contentOf(got), contentOf(want)) {
					t.Errorf("%s: %+v:\ngot  %v\nwant %v", name, e, contentOf(got), contentOf(want))
				}
				maxLost := map[edit.Kind]int{"title": 1, "sectionTitle": 1, "split": 1, "description": 1 + strings.Count(s.Description, "\n"),
					"sectionText": 1 + strings.Count(section.Text, "\n")}[e.Do]
				if step := o.Sections[i].Steps[e.Step]; e.Do == "remove" {
					maxLost = max(20, step.To-step.From+1)
				} else if e.Do == "merge" { // The section loses all keys that precede its steps.
					previous := o.Sections[i-1].Steps
					maxLost = step.From - previous[len(previous)-1].To - 1
				}
				if lost := lostLines(string(src), text); lost > maxLost {
					t.Errorf("%s: %+v: %d lines were lost, want at most %d\n%s", name, e, lost, maxLost, text)
				}
			}
		}
	}
}

// lostLines returns the number of lines of old that are not in the longest common subsequence of
// old and text, ignoring indentation.
func lostLines(old, text string) int {
	lines := strings.Split(text, "\n")
	before := strings.Split(old, "\n")
	lcs := make([]int, len(lines)+1) // one row of the longest-common-subsequence table
	for _, l := range before {
		diagonal := 0
		for j, m := range lines {
			above := lcs[j+1]
			lcs[j+1] = max(above, lcs[j])
			if strings.TrimSpace(l) == strings.TrimSpace(m) {
				lcs[j+1] = diagonal + 1
			}
			diagonal = above
		}
	}
	return len(before) - lcs[len(lines)]
}

// A generated expect step is inserted at the right place, matches the surrounding style and holds.
func TestGeneratedExpectationsHold(t *testing.T) {
	expecting := func(src string, section, step int) string {
		t.Helper()
		s, err := lang.Parse("f", []byte(src))
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.RunOfSection(section).NewPlayer()
		if err != nil {
			t.Fatal(err)
		}
		if err := p.PlayThrough(section, step); err != nil {
			t.Fatal(err)
		}
		return applyEdit(t, src, edit.Edit{Do: "expect", Section: section, Step: step}.WithCurrentState(p))
	}
	one := expecting(topLevelSteps, 0, 0)
	if want := strings.Replace(topLevelSteps, "timeout: N-1\n", `timeout: N-1
  - expect:
      leaders: none
      term: {N-1: 1, N-2: 0, N-3: 0}
      log: []
      commit: 0
`, 1); one != want {
		t.Errorf("got\n%s", one)
	}
	two := expecting(one, 0, 2)
	if !strings.Contains(two, "leaders: N-1\n      term: 1\n      log: [1 no-op]\n      commit: {N-1: 1, N-2: 0, N-3: 0}\n  - crash") {
		t.Errorf("got\n%s", two)
	}
	const long = "title: T\nsteps: [timeout: N-1, drain, request: {node: 1, command: set x 1}, drain]\n"
	got := expecting(long, 0, 3)
	if !strings.HasSuffix(got, ", drain, {expect: {leaders: N-1, term: 1, log: [1 no-op, 1 set x 1], commit: {N-1: 2, N-2: 1, N-3: 1}}}]\n") {
		t.Errorf("got\n%s", got)
	}
	nine := strings.Replace(long, ", drain]", strings.Repeat(", {request: {node: 1, command: \"add y 1\"}}", 8)+"]", 1)
	if got := expecting(nine, 0, 10); !strings.Contains(got, "log: {N-1: [1, 1, 1, 1, 1, 1, 1, 1, 1, 1], N-2: [1], N-3: [1]}") {
		t.Errorf("got\n%s", got)
	}
	for _, name := range scenarios.List() {
		src, err := scenarios.Source(name)
		if err != nil {
			t.Fatal(err)
		}
		last := len(load(t, name).Sections) - 1
		text := expecting(string(src), last, len(load(t, name).Sections[last].Steps)-1)
		s, err := lang.Parse("f", []byte(text))
		if err != nil {
			t.Fatalf("%s: %v\n%s", name, err, text)
		}
		if failures := play(t, s.RunOfSection(last)).Failures(); len(failures) > 0 {
			t.Errorf("%s: %q\n%s", name, failures, text)
		}
	}
}

func TestPlayThroughRejectsMissingSteps(t *testing.T) {
	p, err := load(t, "first-election").NewPlayer()
	if err != nil {
		t.Fatal(err)
	}
	for _, place := range [][2]int{{-1, 0}, {0, -1}, {0, 99}, {9, 0}} {
		if err := p.PlayThrough(place[0], place[1]); err == nil || !strings.Contains(err.Error(), "there is no step") {
			t.Errorf("%v: %v", place, err)
		}
	}
}

// Apply never panics, and its output always has a valid outline.
func FuzzApplyEdit(f *testing.F) {
	for _, name := range scenarios.List() {
		src, err := scenarios.Source(name)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(src, "sectionText", 1, 1, "a: b\n\n# c")
	}
	for _, src := range []string{twoSections, topLevelSteps, flowStyle} {
		for _, kind := range []string{"title", "description", "sectionTitle", "sectionText", "split", "merge", "remove", "expect"} {
			f.Add([]byte(src), kind, 0, 1, "- x")
		}
	}
	f.Fuzz(func(t *testing.T, src []byte, kind string, section, step int, text string) {
		out, err := edit.Apply(src, edit.Edit{Do: edit.Kind(kind), Section: section, Step: step, Text: text})
		if err != nil {
			return
		}
		if _, err := edit.ParseOutline(out); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	})
}
