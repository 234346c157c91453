package library

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"

	"raftplay/raft/export/markdown"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/web/httpio"
)

// partText is the searchable text of one part of a lesson in the response to GET /api/lesson-texts. It has no
// answers, explanations or hints, because a search result must not reveal them.
type partText struct {
	Scenario string `json:"scenario"`
	Part     string `json:"part"` // the part's number as the player shows it, or "intro", "fix" or "end"
	Title    string `json:"title"`
	Text     string `json:"text"` // plain text on one line
}

func (l *Library) listLessonTexts(w http.ResponseWriter, r *http.Request) {
	if l.options.Local == nil {
		builtinTextsAsset().ServeHTTP(w, r)
		return
	}
	l.currentFiles().texts().ServeHTTP(w, r)
}

var builtinTextsAsset = sync.OnceValue(func() *httpio.Asset { return httpio.JSONAsset(builtinTexts()) })

// builtinTexts returns the cached texts of the course's lessons and incidents, with the lessons first.
var builtinTexts = sync.OnceValue(func() (texts []partText) {
	incidents := slices.DeleteFunc(slices.Clone(scenarios.List()), func(name string) bool {
		return scenarios.CategoryOf(name) != "incidents"
	})
	for _, name := range slices.Concat(scenarios.Lessons(), incidents) {
		loaded, err := lang.Load(name)
		if err != nil {
			panic(err) // built-in scenarios are embedded in the binary and covered by tests
		}
		texts = append(texts, listPartTexts(api.NewScenario(loaded))...)
	}
	return texts
})

// encodeTexts lists the texts of the local lessons, followed by those of the built-in lessons that they do not shadow.
func (l *Library) encodeTexts(local *localFiles) *httpio.Asset {
	texts := []partText{}
	for _, file := range local.files {
		if file.source.Parsed != nil {
			texts = append(texts, listPartTexts(api.NewScenario(file.source.Parsed))...)
		}
	}
	if l.options.NoLibrary {
		return httpio.JSONAsset(texts)
	}

	for _, text := range builtinTexts() {
		if local.find(text.Scenario) == nil {
			texts = append(texts, text)
		}
	}
	return httpio.JSONAsset(texts)
}

// listPartTexts returns the texts of the parts of s, or nil if s has no question or task.
func listPartTexts(s *api.Scenario) (texts []partText) {
	hasExercise := func(section api.Section) bool { return len(listPrompts(section)) > 0 }
	if !slices.ContainsFunc(s.Sections, hasExercise) {
		return nil
	}

	add := func(part, title string, sources ...string) {
		texts = append(texts, partText{Scenario: s.Name, Part: part, Title: title, Text: joinAsPlainText(sources)})
	}

	if s.Description != "" && !s.SkipIntro {
		add("intro", "Introduction", s.Description)
	}

	// An untitled first section without an exercise is only setup, and does not count as a part.
	sections := s.Sections
	if sections[0].Title == "" && !hasExercise(sections[0]) {
		sections = sections[1:]
	}
	for i, section := range sections {
		sources := append([]string{section.Text}, listPrompts(section)...)
		add(strconv.Itoa(i+1), cmp.Or(section.Title, s.Title), sources...)
		if section.Fix != nil {
			add("fix", "The fix", section.Fix.Text)
		}
	}

	if s.Takeaway != "" {
		add("end", "The takeaway", s.Takeaway)
	}
	return texts
}

// joinAsPlainText returns the text of the Markdown sources on one line, without their markup.
func joinAsPlainText(sources []string) string {
	blocks := markdown.Parse(strings.Join(sources, "\n\n"))
	words := strings.Fields(extractText(blocks))
	return strings.Join(words, " ")
}

// listPrompts returns the prompts of a section's questions and the goal of its task.
func listPrompts(section api.Section) (prompts []string) {
	for _, step := range section.Steps {
		if step.Question != nil {
			prompts = append(prompts, step.Question.Prompt)
		}
		if step.Task != nil {
			prompts = append(prompts, step.Task.Goal)
		}
	}
	return prompts
}

// extractText returns the text of Markdown blocks without their markup.
func extractText(blocks []markdown.Node) (text string) {
	for _, block := range blocks {
		switch block.Kind {
		case markdown.Paragraph, markdown.Heading, markdown.Cell:
			text += markdown.PlainText(block.Children) + " "
		default:
			text += block.Text + " " + extractText(block.Children)
		}
	}
	return text
}
