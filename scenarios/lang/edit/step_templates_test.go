package edit_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/edit"
)

// Every template produces a valid step, and every kind of step has a template.
func TestEveryStepHasTemplate(t *testing.T) {
	_, err := lang.Parse("f", []byte("title: T\nsteps: [fly]\n"))
	_, names, found := strings.Cut(err.Error(), "valid steps: ")
	if !found {
		t.Fatal(err)
	}
	missing := strings.Split(names, ", ")
	placeholder := regexp.MustCompile("<[a-z]+>")
	defaults := map[string]string{}
	for _, b := range edit.Placeholders {
		defaults["<"+b.Name+">"] = b.Default
		if b.Kind == edit.PlaceholderList {
			defaults["<"+b.Name+">"] = "[" + b.Default + "]"
		}
	}
	missing = slices.DeleteFunc(missing, func(m string) bool { return m == "question" || m == "task" }) // These have forms of their own.
	templates := slices.Clone(edit.StepTemplates)
	for _, c := range edit.ConditionTemplates {
		goal := "task: {goal: G, conditions: [{description: D, when: once, expect: " + c.Text + "}], allowed: {drain: 1}, solution: [drain]}"
		templates = append(templates, edit.StepTemplate{Sentence: c.Sentence, Text: "expect: " + c.Text}, edit.StepTemplate{Sentence: c.Sentence, Text: goal})
	}
	for _, o := range templates {
		inSentence, inStep := placeholder.FindAllString(o.Sentence, -1), placeholder.FindAllString(o.Text, -1)
		for _, name := range inStep {
			if !slices.Contains(inSentence, name) {
				t.Errorf("%q lacks the placeholder %s of %q", o.Sentence, name, o.Text)
			}
		}
		text := placeholder.ReplaceAllStringFunc(o.Text, func(name string) string { return defaults[name] })
		if _, err := lang.Parse("f", []byte("title: T\nsteps:\n  - request: {node: N-1, command: join N-4}\n  - "+text+"\n")); err != nil {
			t.Errorf("%q: %v", o.Sentence, err)
		}
		name, _, _ := strings.Cut(o.Text, ":")
		missing = slices.DeleteFunc(missing, func(m string) bool { return m == name })
	}
	if len(missing) > 0 {
		t.Errorf("no template for %s", missing)
	}
}
