package edit_test

import (
	"strings"
	"testing"

	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/edit"
)

const withAnchors = `title: &title T
description: *title
steps:
- &elect
  timeout: N-1
- drain
- *elect
sections:
- &first
  title: A
  steps: &list
  - heal
  - drain
- *first
- <<: *first
  title: C
- title: D
  steps: *list # again
`

func TestEditsOfAFileWithAnchorsSucceedOrAreRefused(t *testing.T) {
	kinds := []edit.Kind{edit.SetTitle, edit.SetDescription, edit.SetSummary, edit.SetSectionTitle, edit.SetSectionText,
		edit.SplitSection, edit.MergeSection, edit.RemoveStep, edit.SetDocument, edit.AddSection}
	for _, kind := range kinds {
		for i := range 15 {
			e := edit.Edit{Do: kind, Section: i / 3, Step: i % 3, Text: "heal"}
			if kind == edit.SetDocument {
				e = stepEdit(t, withAnchors, i/3, i%3, "heal")
			}
			if out, err := edit.Apply([]byte(withAnchors), e); err == nil {
				if _, err := lang.Parse("f", out); err != nil {
					t.Errorf("%+v: %v in\n%s", e, err, out)
				}
			}
		}
	}
	for _, e := range []edit.Edit{{Do: edit.RemoveStep}, {Do: edit.RemoveStep, Section: 1}, stepEdit(t, withAnchors, 1, 0, "heal")} {
		if _, err := edit.Apply([]byte(withAnchors), e); err == nil || !strings.Contains(err.Error(), "alias") {
			t.Errorf("%+v: got %v, want an error about the alias", e, err)
		}
	}
	out, err := edit.Apply([]byte(withAnchors), edit.Edit{Do: edit.RemoveStep, Step: 2})
	if want := strings.Replace(withAnchors, "- *elect\n", "", 1); string(out) != want {
		t.Errorf("removing an alias gives %v and\n%s", err, out)
	}
	outline, err := edit.ParseOutline([]byte(withAnchors))
	if err != nil || strings.Contains(string(outline.Document), "*elect") || outline.Sections[4].Steps[1] != (edit.OutlineStep{From: 18, To: 18}) {
		t.Errorf("the outline is %+v, %v", outline, err)
	}
}
