package edit_test

import (
	"encoding/json"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftplay/scenarios/lang/edit"
	"raftplay/scenarios/lang/yaml"
)

// documentEdit returns the edit that makes the given replacements in the JSON document of src.
func documentEdit(t *testing.T, src string, replacements ...string) edit.Edit {
	return edit.Edit{Do: edit.SetDocument, Text: strings.NewReplacer(replacements...).Replace(string(outline(t, src).Document))}
}

// stepEdit returns the edit that inserts a step, which is written in YAML, at a position in the outline of src.
func stepEdit(t *testing.T, src string, section, at int, step string) edit.Edit {
	doc, err := yaml.Parse([]byte(src))
	item, itemErr := yaml.Parse([]byte(step))
	if err != nil || itemErr != nil {
		t.Fatal(err, itemErr)
	}
	holder := &doc.Root
	if holder.FindField("steps") != nil {
		section--
	}
	if section >= 0 {
		holder = &holder.FindField("sections").Value.Items[section]
	}
	if holder.FindField("steps") == nil {
		holder.Fields = append(holder.Fields, yaml.NewField("steps", yaml.NewList()))
	}
	steps := &holder.FindField("steps").Value
	steps.Kind, steps.Items = yaml.List, slices.Insert(steps.Items, at, item.Root)
	return edit.Edit{Do: edit.SetDocument, Text: doc.Root.String()}
}

func TestDocumentEditsRewriteOnlyWhatDiffers(t *testing.T) {
	const question = `title: T
unknown:
steps:
  - question: # mine
      prompt: P # short
      later: [a,   b]
      choices:
        - correct: A # sure
          explanation: E
`
	for _, c := range []struct {
		name, src string
		json      []string
		old, new  string
	}{
		{"nothing", twoSections, nil, "", ""},
		{"a scalar", question, []string{`"P"`, `"a: \"b\" <é>"`}, "P #", `"a: \"b\" <é>" #`},
		{"a removed key", question, []string{`"prompt":"P",`, ""}, "      prompt: P # short\n", ""},
		{"a changed item and a new one", question, []string{`"E"}`, `"F"},{"incorrect":"No","explanation":"G"}`},
			"E\n", "F\n        - incorrect: \"No\"\n          explanation: G\n"},
		{"a new key", topLevelSteps, []string{`]}`, `],"challenge":{"stars":["1","2"],"solution":[{"crash":"N-2"}],"goal":"` + strings.Repeat("x", 50) + `"}}`},
			"crash: N-1\n", "crash: N-1\nchallenge:\n  stars: [1, 2]\n  solution:\n    - crash: N-2\n  goal: " + strings.Repeat("x", 50) + "\n"},
		{"a new step like an old one", topLevelSteps, []string{`"crash":"N-1"}`, `"crash":"N-1"},"drain"`}, "crash: N-1\n", "crash: N-1\n  - drain\n"},
		{"swapped steps", topLevelSteps, []string{`"drain",{"crash":"N-1"}`, `{"crash":"N-1"},"drain"`},
			"  - drain # N-1 leads in term 1\n  - crash: N-1\n", "  - crash: N-1\n  - drain # N-1 leads in term 1\n"},
		{"a step in another section", twoSections, []string{`,"drain"`, "", `{"crash"`, `"drain",{"crash"`},
			"      - drain # all of it\n\n  - title: 'It''s two'\n    steps:\n", "\n  - title: 'It''s two'\n    steps:\n      - drain # all of it\n"},
		{"a step in brackets", flowStyle, []string{`"drain"`, `"heal"`}, "drain, crash: N-1", "heal, {crash: N-1}"},
	} {
		t.Run(c.name, editCase{c.name, c.src, documentEdit(t, c.src, c.json...), c.old, c.new}.check)
	}
}

func TestMovedSectionKeepsItsFormatting(t *testing.T) {
	const head, a, b = "title: T\nsections:\n", "# a\n- title: A # first\n  text: |\n    Text.\n", "- {title: B}\n"
	moved := edit.Edit{Do: edit.SetDocument, Text: `{"title":"T","sections":[{"title":"B"},{"title":"A","text":"Text."}]}`}
	if got := applyEdit(t, head+a+b, moved); got != head+b+a {
		t.Errorf("got\n%s", got)
	}
}

// Steps and sections can be moved, added and removed however the file is formatted.
func TestRandomDocumentEditsProduceTheDocument(t *testing.T) {
	decode := func(src string) (doc map[string]any) {
		if err := json.Unmarshal(outline(t, src).Document, &doc); err != nil {
			t.Fatal(err)
		}
		return doc
	}
	for seed := range uint64(600) {
		r, src := rand.New(rand.NewPCG(seed, 4)), generateFile(seed).text()
		doc := decode(src)
		var change func(parent map[string]any, key string)
		change = func(parent map[string]any, key string) {
			list, ok := parent[key].([]any)
			if !ok {
				return
			}
			for _, item := range list {
				if section, ok := item.(map[string]any); ok {
					change(section, "steps")
				}
			}
			switch i, j := r.IntN(len(list)), r.IntN(len(list)); r.IntN(5) {
			case 0:
				list[i], list[j] = list[j], list[i]
			case 1:
				parent[key] = slices.Delete(list, i, i+1)
			case 2:
				parent[key] = slices.Insert(list, i+j%2, any(map[string]any{"title": trickyStrings[r.IntN(len(trickyStrings))]}), any("heal"))
			}
		}
		change(doc, "steps")
		change(doc, "sections")
		if seed%2 == 0 {
			doc["challenge"] = map[string]any{"goal": "G"}
		}
		text, _ := json.Marshal(doc)
		if got := applyEdit(t, src, edit.Edit{Do: edit.SetDocument, Text: string(text)}); !reflect.DeepEqual(decode(got), doc) {
			t.Fatalf("seed %d: got\n%s\nwant %s", seed, got, text)
		}
	}
}
