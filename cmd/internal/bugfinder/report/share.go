package report

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"raftplay/cmd/internal/bugfinder"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/link"
)

// packLink returns the payload of a link that plays the run of found and explains it as f does, or "" if the
// run does not fit in a link.
func packLink(f *Finding, found *bugfinder.Finding) string {
	run := found.Run
	shared := link.FromRun(run, run.Journal().Len())
	shared.Source = sharedScenario(f, found.Steps, run.Journal().Nodes())
	payload, _ := shared.Pack() // The report is useful without a link.
	return payload
}

// punctuationPattern matches the characters that can be markup, all of which CommonMark lets a backslash escape.
var punctuationPattern = regexp.MustCompile(`[[:punct:]]`)

// sharedScenario returns a scenario without a script that explains f and numbers its steps. The page
// recognizes it by its tag. It uses only sentences that Raftplay wrote, and never the
// implementation's variables, source positions, faults or debug output.
func sharedScenario(f *Finding, steps []bugfinder.Step, nodes int) string {
	finding := lang.Finding{Warning: f.Severity == bugfinder.Warning, Steps: []lang.FindingStep{}}
	for _, step := range steps {
		text := cleanLine(strings.TrimSuffix(step.Text, step.Private))
		if step.Private != "" {
			text += " A goroutine is paused or resumes."
		}
		finding.Steps = append(finding.Steps, lang.FindingStep{Event: max(step.Event, 1), Text: shortenLine(text)})
	}
	if f.Cause != nil && !f.Cause.Unknown {
		finding.Cause = f.Cause.Step
	}

	// JSON is valid YAML, and strings and numbers always encode.
	text, _ := json.Marshal(map[string]any{
		"title":       shortenTitle(strings.TrimSuffix(f.Title, ".")),
		"description": sharedDescription(f),
		"nodes":       nodes,
		"tags":        []string{"finding"},
		"finding":     finding,
		"steps":       []any{},
	})
	return string(text)
}

// sharedDescription explains f in paragraphs of Markdown, with all punctuation escaped.
func sharedDescription(f *Finding) string {
	var paragraphs []string
	add := func(text string) {
		paragraphs = append(paragraphs, punctuationPattern.ReplaceAllString(text, `\$0`))
	}

	if len(f.Title) > sim.MaxTitle { // The scenario's title cannot hold all of it.
		add(f.Title)
	}
	if f.Consequence != "" {
		add(Headings.Consequence + ": " + f.Consequence)
	}
	add(f.Summary)
	if c := f.Cause; c != nil && !c.Unknown {
		add(fmt.Sprintf("%s (step %d): %s", c.Label, c.Step, c.Text))
	}
	add(fmt.Sprintf("The rule (%s): %s", f.Rule.Source, f.Rule.Text))
	if f.BeyondCourse != "" {
		add(f.BeyondCourse)
	}
	return strings.Join(paragraphs, "\n\n")
}

// shortenTitle is like [shortenLine], but keeps the parenthesis that says how certain the cause is.
func shortenTitle(title string) string {
	i := strings.LastIndex(title, " (")
	if len(title) <= sim.MaxTitle || i < 0 {
		return shortenLine(title)
	}
	return shortenTo(title[:i], sim.MaxTitle-len(title[i:])) + title[i:]
}

// shortenLine makes text fit in a single-line value of a scenario.
func shortenLine(text string) string { return shortenTo(text, sim.MaxTitle) }

func shortenTo(text string, maxBytes int) string {
	for limit := maxBytes; len(text) > maxBytes; limit-- { // truncate counts characters.
		text = truncate(text, limit)
	}
	return text
}
