package edit_test

import (
	"errors"
	"strings"
	"testing"

	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/edit"
)

const twoSections = `# A lesson
title: "A: lesson" # its name
description: |
  First paragraph.

  sections: not a key
nodes: 3
sections:
  - title: One   # the first
    text: |
      Watch this.

      - steps: none of these
    uses: [a, b]
    steps:
      - timeout: N-1
      # in between
      - expect:
          leaders: N-1
          term: 1
      - drain # all of it

  - title: 'It''s two'
    steps:
      - crash: N-1
`

const topLevelSteps = `title: A run
nodes: 3
steps:
  - timeout: N-1
  - drain # N-1 leads in term 1
  - crash: N-1
`

const flowStyle = `{title: T, sections: [{title: S, steps: [drain, crash: N-1]}]} # one line
`

func applyEdit(t *testing.T, src string, e edit.Edit) string {
	t.Helper()
	out, err := edit.Apply([]byte(src), e)
	if err != nil {
		t.Fatalf("%+v: %v\n%s", e, err, src)
	}
	return string(out)
}

// editCase is an edit of src that must replace the first occurrence of old with new and change
// nothing else.
type editCase struct {
	name, src string
	edit      edit.Edit
	old, new  string
}

func (c editCase) check(t *testing.T) {
	if !strings.Contains(c.src, c.old) {
		t.Fatal("src does not contain the old text")
	}
	want := strings.Replace(c.src, c.old, c.new, 1)
	if got := applyEdit(t, c.src, c.edit); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// Titles and texts are edited in place, and the rest of the file is unchanged.
func TestTextEditsChangeOnlyTheirField(t *testing.T) {
	for _, c := range []editCase{
		{"a title", twoSections, edit.Edit{Do: "title", Text: " Another "}, `"A: lesson"`, "Another"},
		{"a title that needs quotes", topLevelSteps, edit.Edit{Do: "title", Text: "yes"}, "A run", `"yes"`},
		{"an empty title", topLevelSteps, edit.Edit{Do: "title"}, "A run", `""`},
		{"a missing title", "nodes: 3\n", edit.Edit{Do: "title", Text: "T"}, "nodes", "title: T\nnodes"},
		{"a title without a value", "title: # none\nnodes: 3\n", edit.Edit{Do: "title", Text: "T"}, "title:", "title: T"},
		{"a title in the next line", "title:\n  T # t\nnodes: 3\n", edit.Edit{Do: "title", Text: "U: 2"}, "T #", `"U: 2" #`},
		{"a title with trailing spaces", "title:   T   \nnodes: 3\n", edit.Edit{Do: "title", Text: "U"}, "T  ", "U  "},
		{"a title over two lines", "title: over\n  two lines\nnodes: 3\n", edit.Edit{Do: "title", Text: "U"}, "over\n  two lines", "U"},
		{"a title as a block", "title: >-  # folded\n  over\n  two lines\n\nnodes: 3\n",
			edit.Edit{Do: "title", Text: "U"}, ">-  # folded\n  over\n  two lines\n", "U  # folded\n"},
		{"the description", twoSections, edit.Edit{Do: "description", Text: "New\n\n words  \n"},
			"  First paragraph.\n\n  sections: not a key\n", "  New\n\n   words\n"},
		{"the description is removed", twoSections, edit.Edit{Do: "description"}, "description: |\n  First paragraph.\n\n  sections: not a key\n", ""},
		{"a missing description", topLevelSteps, edit.Edit{Do: "description", Text: "Why."}, "nodes", "description: |\n  Why.\nnodes"},
		{"a one-line description with a comment", "title: T\ndescription: x # c\nsteps: []\n",
			edit.Edit{Do: "description", Text: "a\nb"}, "x # c\n", "| # c\n  a\n  b\n"},
		{"a description that is an empty block", "title: T\ndescription: |\nsteps: []\n", edit.Edit{Do: "description", Text: "a"}, "|\n", "|\n  a\n"},
		{"a quoted description over two lines", "title: T\ndescription: 'x\n\n  y' # c\nsteps: []\n",
			edit.Edit{Do: "description", Text: "a\nb"}, "'x\n\n  y'", `"a\nb"`},
		{"a block becomes a quoted text", "title: T\ndescription: |+ # c\n  x\n\n\nsteps: []\n",
			edit.Edit{Do: "description", Text: "\ttab"}, "|+ # c\n  x\n", "\"\\ttab\" # c\n"},
		{"a section's title", twoSections, edit.Edit{Do: "sectionTitle", Section: 1, Text: "Two # 2"}, "'It''s two'", `"Two # 2"`},
		{"a section's text", twoSections, edit.Edit{Do: "sectionText", Section: 0, Text: "title: x\nsteps:\n  - y"},
			"Watch this.\n\n      - steps: none of these", "title: x\n      steps:\n        - y"},
		{"a missing section text", twoSections, edit.Edit{Do: "sectionText", Section: 1, Text: "See.\n\nMore.  "},
			"two'\n", "two'\n    text: |\n      See.\n\n      More.\n"},
		{"a section text before the title", "title: T\nsections:\n  - text: x # c\n    title: S\n    steps: []\n",
			edit.Edit{Do: "sectionText", Text: "a\nb"}, "x # c\n", "| # c\n      a\n      b\n"},
		{"a section text before the title is cleared",
			"title: T\nsections:\n  - text: x # c\n    title: S\n    steps: []\n", edit.Edit{Do: "sectionText"}, "x #", `"" #`},
		{"a missing section title", "title: T\nsections:\n  - steps:\n      - drain\n", edit.Edit{Do: "sectionTitle", Text: "S"}, "- steps", "- title: S\n    steps"},
		{"a title in braces", flowStyle, edit.Edit{Do: "title", Text: "{x}, y"}, "T,", `"{x}, y",`},
		{"a description in braces", flowStyle, edit.Edit{Do: "description", Text: "a\nb"}, "T,", `T, description: "a\nb",`},
		{"a section text in braces", flowStyle, edit.Edit{Do: "sectionText", Text: "a"}, "S,", `S, text: "a",`},
		{"lines that end with CR LF", "title: T\r\ndescription: |\r\n  x\r\nsteps: []\r\n",
			edit.Edit{Do: "description", Text: "a\r\n\r\nb"}, "  x\r\n", "  a\r\n\r\n  b\r\n"},
		{"a file without a final newline", "title: T", edit.Edit{Do: "description", Text: "a"}, "T", "T\ndescription: |\n  a"},
		{"multi-byte characters", "# ü\ntitle: \"é\\\" \\u00e9\" # ö\nsteps: []\n", edit.Edit{Do: "title", Text: "—"}, `"é\" \u00e9"`, `"—"`},
	} {
		t.Run(c.name, c.check)
	}
}

func TestStepsAreRemovedAndMoved(t *testing.T) {
	const blockFlow = "title: T\nsections:\n  - title: A\n    steps: [drain, # d\n      crash: N-1,\n      {restart: N-1}]\n"
	for _, c := range []struct {
		name, src string
		edit      edit.Edit
		want      string
	}{
		{"remove a step", topLevelSteps, edit.Edit{Do: "remove", Step: 1}, strings.Replace(topLevelSteps, "  - drain # N-1 leads in term 1\n", "", 1)},
		{"remove the only step", twoSections, edit.Edit{Do: "remove", Section: 1}, strings.Replace(twoSections, "steps:\n      - crash: N-1\n", "steps: []\n", 1)},
		{"remove the last step in brackets", blockFlow, edit.Edit{Do: "remove", Step: 2}, strings.Replace(blockFlow, ",\n      {restart: N-1}", "", 1)},
		{"remove the only step in brackets", "title: T\nsteps: [ drain, ] # c\n", edit.Edit{Do: "remove"}, "title: T\nsteps: [] # c\n"},
		{"split the top-level steps", topLevelSteps, edit.Edit{Do: "split", Step: 1, Text: "Election"},
			"title: A run\nnodes: 3\nsteps:\n  - timeout: N-1\nsections:\n  - title: Election\n    steps:\n      - drain # N-1 leads in term 1\n      - crash: N-1\n"},
		{"move all top-level steps into a section", strings.Replace(topLevelSteps, "steps:", "steps: # s\n  # first", 1),
			edit.Edit{Do: "split", Text: `Start: "here"`},
			"title: A run\nnodes: 3\nsections:\n  - title: \"Start: \\\"here\\\"\"\n    steps: # s\n" +
				"      # first\n      - timeout: N-1\n      - drain # N-1 leads in term 1\n      - crash: N-1\n"},
		{"split the top-level steps before existing sections",
			"title: T\nsteps:\n  - drain\n  - heal\nnodes: 3\nsections: # all\n# a\n- title: A\n  steps:\n  - drain\n", edit.Edit{Do: "split", Step: 1, Text: "B"},
			"title: T\nsteps:\n  - drain\nnodes: 3\nsections: # all\n- title: B\n  steps:\n    - heal\n# a\n- title: A\n  steps:\n  - drain\n"},
		{"split with an empty list of sections", "title: T\nsections: []\nsteps:\n- drain\n- heal", edit.Edit{Do: "split", Step: 1, Text: "B"},
			"title: T\nsections:\n  - title: B\n    steps:\n      - heal\nsteps:\n- drain\n"},
		{"a split section retains its text",
			"title: T\nsections:\n  - title: A\n    steps:\n      - drain\n      - heal\n    text: of A\n# end\n", edit.Edit{Do: "split", Step: 1, Text: "B"},
			"title: T\nsections:\n  - title: A\n    steps:\n      - drain\n    text: of A\n  - title: B\n    steps:\n      - heal\n# end\n"},
		{"the document end marker stays last", "title: T\nsteps:\n  - drain\n  - heal\n...\n", edit.Edit{Do: "split", Step: 1, Text: "B"},
			"title: T\nsteps:\n  - drain\nsections:\n  - title: B\n    steps:\n      - heal\n...\n"},
		{"split steps in brackets", "title: T\nsteps: [drain, heal] # c\n", edit.Edit{Do: "split", Step: 1, Text: "B"},
			"title: T\nsteps: [drain] # c\nsections:\n  - title: B\n    steps:\n      - heal\n"},
		{"merge sections", twoSections, edit.Edit{Do: "merge", Section: 1},
			strings.Replace(strings.Replace(twoSections, "all of it\n", "all of it\n      - crash: N-1\n", 1),
				"  - title: 'It''s two'\n    steps:\n      - crash: N-1\n", "", 1)},
		{"merge sections with different indentation",
			"title: T\nsections:\n- title: A\n  steps:\n  - drain\n  uses: [a]\n- title: B\n  steps: # b\n      # h\n      - heal\n", edit.Edit{Do: "merge", Section: 1},
			"title: T\nsections:\n- title: A\n  steps:\n  - drain\n  # h\n  - heal\n  uses: [a]\n"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := applyEdit(t, c.src, c.edit); got != c.want {
				t.Errorf("got\n%s\nwant\n%s", got, c.want)
			}
		})
	}
}

// New steps and sections follow the formatting of their surroundings.
func TestAddedItemsMatchSurroundingStyle(t *testing.T) {
	const short = "title: T\nsections:\n- title: A\n  steps: [] # none yet\n\n# end\n"
	const commented = "title: T\nsteps: # s\n  # first\n  - drain"
	const emptyKey = "title: T\nsections:\n  - title: A\n    steps:\n  - title: B\n    steps: []\n"
	const noKey = "title: T\nsections:\n  - title: A\n    uses: [a]\n  - title: B\n"
	section := func(after int, title string) edit.Edit {
		return edit.Edit{Do: "section", Section: after, Text: title}
	}
	for _, c := range []editCase{
		{"a step after another", topLevelSteps, stepEdit(t, topLevelSteps, 0, 1, "timeout: N-2"), "  - drain", "  - timeout: N-2\n  - drain"},
		{"a step after a multi-line step", twoSections, stepEdit(t, twoSections, 0, 2, "heal"), "          term: 1\n", "          term: 1\n      - heal\n"},
		{"a step before the first step and its comment", commented, stepEdit(t, commented, 0, 0, "heal"), "# s\n", "# s\n  - heal\n"},
		{"the first step of a section", short, stepEdit(t, short, 0, 0, "crash: N-1"), "steps: [] # none yet\n", "steps: # none yet\n    - crash: N-1\n"},
		{"the first step under an empty key", emptyKey, stepEdit(t, emptyKey, 0, 0, "drain"), "steps:\n", "steps:\n      - drain\n"},
		{"the first step of a section without the key", noKey, stepEdit(t, noKey, 0, 0, "drain"), "[a]\n", "[a]\n    steps:\n      - drain\n"},
		{"the first step in brackets", flowStyle, stepEdit(t, flowStyle, 0, 0, "heal"), "[drain, crash: N-1", "[heal, drain, {crash: N-1}"},
		{"a section after another", twoSections, section(0, `What: "next"`), "all of it\n", "all of it\n  - title: \"What: \\\"next\\\"\"\n    steps: []\n"},
		{"a section after the last", short, section(0, "B"), "none yet\n", "none yet\n- title: B\n  steps: []\n"},
		{"a section after the top-level steps", topLevelSteps, section(0, "B"), "crash: N-1\n", "crash: N-1\nsections:\n  - title: B\n    steps: []\n"},
		{"the first section", "title: T\nnodes: 3", section(0, "A"), "nodes: 3", "nodes: 3\nsections:\n  - title: A\n    steps: []"},
		{"the first section under an empty key", "title: T\nsections: # here\nnodes: 3\n", section(0, "A"), "here\n", "here\n  - title: A\n    steps: []\n"},
		{"a section in brackets", flowStyle, section(0, "B"), "N-1]}", "N-1]}, {title: B, steps: []}"},
	} {
		t.Run(c.name, c.check)
	}
}

// Invalid edits, and edits that would require reformatting the file, fail with a reason.
func TestInvalidEditsAreRejected(t *testing.T) {
	for _, c := range []struct {
		src  string
		edit edit.Edit
		why  string
	}{
		{topLevelSteps, edit.Edit{Do: "fly"}, `unknown edit "fly"`},
		{topLevelSteps, edit.Edit{Do: "titel"}, "did you mean title?"},
		{topLevelSteps, edit.Edit{Do: "remove", Step: 3}, "there is no step 3 in section 0"},
		{topLevelSteps, edit.Edit{Do: "remove", Section: -1}, "there is no section -1 (the scenario has 1)"},
		{topLevelSteps, edit.Edit{Do: "sectionText", Text: "x"}, "steps outside a section have no title or text"},
		{topLevelSteps, edit.Edit{Do: "merge"}, "there is no previous section"},
		{topLevelSteps, edit.Edit{Do: "split", Step: 1}, "a section needs a title"},
		{topLevelSteps, edit.Edit{Do: "expect"}, "state at that step is not available"},
		{topLevelSteps, edit.Edit{Do: "title", Text: "a\nb"}, "a title must be a single line"},
		{topLevelSteps, edit.Edit{Do: "title", Text: strings.Repeat("x", 201)}, "201 bytes (maximum 200)"},
		{topLevelSteps, edit.Edit{Do: "description", Text: strings.Repeat("x\n", lang.MaxSize/2)}, "(maximum 262144)"},
		{twoSections, edit.Edit{Do: "split", Section: 1, Text: "S"}, "a section already starts there"},
		{twoSections, edit.Edit{Do: "section", Text: "  "}, "a section needs a title"},
		{twoSections, edit.Edit{Do: "section", Section: 2, Text: "S"}, "there is no section 2"},
		{"title: T\nsteps: [drain, # d\n  heal]\n", edit.Edit{Do: "split", Step: 1, Text: "S"}, "edit the text instead"},
		{"title: [a]\nsteps: []\n", edit.Edit{Do: "title", Text: "S"}, `"title" is a list, not text`},
		{"title: T\nsections: [{title: A}]\n", edit.Edit{Do: "stage", Text: "ring"}, "the stage must be cluster or diagram"},
		{"title: T\nsteps: []\n", edit.Edit{Do: "summary", Text: "a\nb"}, "a summary must be a single line"},
		{"title: T\ndescription: {a: b}\nsteps: []\n", edit.Edit{Do: "description", Text: "S"}, `"description" is a mapping, not text`},
		{"title: T\nsections: [S]\n", edit.Edit{Do: "sectionTitle", Text: "S"}, "edit the text instead"},
		{"title: &a T\ndescription: *a\nsteps: []\n", edit.Edit{Do: "title", Text: "S"}, "a value that an alias shares"},
		{"title: [", edit.Edit{Do: "title", Text: "S"}, "invalid YAML"},
		{"- drain", edit.Edit{Do: "title", Text: "S"}, "must be a mapping"},
	} {
		if _, err := edit.Apply([]byte(c.src), c.edit); err == nil || !strings.Contains(err.Error(), c.why) {
			t.Errorf("%+v of %.40q: %v, want %s", c.edit, c.src, err, c.why)
		}
	}
	var errs lang.ErrorList
	if _, err := edit.ParseOutline([]byte("title: [")); !errors.As(err, &errs) || errs[0].Column != 8 {
		t.Errorf("%v", err)
	}
}

func TestEditAddsChangesAndRemovesSingleLineKeys(t *testing.T) {
	const plain = "title: T # mine\nsections:\n  - title: A\n    steps: [drain]\n"
	src := []byte(plain)
	for _, c := range []struct{ summary, takeaway, stage, want string }{
		{"a: b", "Done.", "diagram", "title: T # mine\ntakeaway: Done.\nsummary: \"a: b\"\nsections:\n  - title: A\n    stage: diagram\n    steps: [drain]\n"},
		{"S", "null", "cluster", "title: T # mine\ntakeaway: \"null\"\nsummary: S\nsections:\n  - title: A\n    stage: cluster\n    steps: [drain]\n"},
		{"", "", "", plain},
	} {
		for _, e := range []edit.Edit{{Do: edit.SetSummary, Text: c.summary}, {Do: edit.SetTakeaway, Text: c.takeaway}, {Do: edit.SetStage, Text: c.stage}} {
			var err error
			if src, err = edit.Apply(src, e); err != nil {
				t.Fatalf("%+v: %v", e, err)
			}
		}
		if string(src) != c.want {
			t.Errorf("got\n%s\nwant\n%s", src, c.want)
		}
	}
}
