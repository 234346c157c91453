package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/urfave/cli/v3"

	"raftplay/raft/invariant"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why"
	"raftplay/raft/why/violation"
	"raftplay/scenarios/lang"
	"raftplay/server/link"
)

// describedFormats lists the export formats that include a scenario's description.
var describedFormats = []string{"scenario", "markdown", "rst", "html", "json"}

// writeAnswer appends the answer's trace, if any, to run, and writes the result in the selected format.
// The scenario supplies the title and the text of the sections that run already has.
func (o *exploreOptions) writeAnswer(
	cmd *cli.Command, answer exploreAnswer, run *sim.Run, scenario *lang.Scenario,
) error {
	extended := *scenario.WithSections(startedSections(run.Journal(), scenario))
	rootCause := ""
	if answer.found != nil {
		start := run.Journal().Len()
		sections, err := applyCounterexample(run, *answer.found)
		if err != nil {
			return err
		}
		extended.Sections = append(extended.Sections, sections...)
		rootCause = describeRootCause(run, *answer.found, start)
	}

	switch {
	case o.output.format == textFormat:
		return o.output.redirect(cmd.Writer, func(w io.Writer) error {
			return answer.writeText(w, run.Journal(), rootCause)
		})
	case slices.Contains(describedFormats, o.output.format):
		extended.Description = formatAsParagraphs(answer.summary + rootCause)
	default: // The format has no place for a description.
		fmt.Fprint(cmd.ErrWriter, answer.summary, rootCause)
		if answer.found == nil {
			return nil // Without the verdict, the starting run would look like a trace.
		}
	}
	return o.output.saveRun(runResult{run: run, scenario: &extended}, cmd.Writer, cmd.ErrWriter)
}

// writeText writes the summary. If there is a trace, the events of journal and the root cause follow.
func (a exploreAnswer) writeText(w io.Writer, journal *trace.Journal, rootCause string) error {
	if _, err := io.WriteString(w, a.summary); err != nil {
		return err
	}
	if a.found == nil {
		return nil
	}

	fmt.Fprintln(w)
	if err := writeTranscript(w, journal, wholeRun); err != nil {
		return err
	}
	if rootCause == "" {
		return nil
	}
	_, err := fmt.Fprint(w, "\n", rootCause)
	return err
}

// formatAsParagraphs returns Markdown that shows each line of plain text as a paragraph.
func formatAsParagraphs(text string) string {
	var paragraphs []string
	for line := range strings.Lines(text) {
		paragraphs = append(paragraphs, link.EscapeMarkdown(line))
	}
	return strings.Join(paragraphs, "\n\n")
}

// applyCounterexample appends the steps of found to run. It returns one section for each phase of the
// trace, whose text gives the reasons for the phase's steps.
func applyCounterexample(run *sim.Run, found modelcheck.Counterexample) ([]lang.Section, error) {
	explained, err := modelcheck.Explain(run, found)
	if err != nil {
		return nil, err
	}
	for _, action := range explained.ActionsWithSections(found) {
		if err := run.Apply(action); err != nil {
			return nil, err
		}
	}

	var sections []lang.Section
	earlierSteps := 0
	for _, phase := range explained.Phases {
		var text strings.Builder
		for i, reason := range explained.Reasons[earlierSteps : earlierSteps+phase.Steps] {
			if reason != "" {
				fmt.Fprintf(&text, "- Step %d. %s\n", earlierSteps+i+1, reason)
			}
		}
		sections = append(sections, lang.Section{Title: phase.Title, Text: text.String()})
		earlierSteps += phase.Steps
	}
	return sections, nil
}

// describeRootCause returns a line with the root cause of the violation that a counterexample reaches.
// The trace begins after event start of run. It returns "" for other goals, or if the trace repeats an
// earlier violation, because only the first one can be explained.
func describeRootCause(run *sim.Run, found modelcheck.Counterexample, start int) string {
	isInvariantGoal := found.Goal.Holds == nil && found.Goal.Transition == nil
	if !isInvariantGoal {
		return ""
	}

	violations := invariant.CheckJournal(run.Journal()).Violations()
	i := slices.IndexFunc(violations, func(v invariant.Violation) bool { return v.Invariant == found.Goal.Invariant })
	if i < 0 {
		return ""
	}
	repeatsEarlierViolation := found.Steps > 0 && violations[i].Event <= start
	if repeatsEarlierViolation {
		return ""
	}

	explanations := violation.Explain(violation.RunOf(run), violations[:i+1], nil)
	explanation := explanations[i]
	text := formatRootCause(explanation.Cause)
	if why.IsEdited(run.Journal(), explanation.Event) {
		text += " " + why.EditWarning
	}
	return text + "\n"
}

// startedSections returns one Section for each section that has begun in journal. Titles and text
// come from the scenario's titled sections, in order. Any further sections get only the title
// recorded in the journal.
func startedSections(journal *trace.Journal, scenario *lang.Scenario) (sections []lang.Section) {
	isUntitled := func(s lang.Section) bool { return s.Title == "" }
	titled := slices.DeleteFunc(slices.Clone(scenario.OwnSections()), isUntitled)

	for e := range journal.Events(0) {
		if e.Kind != trace.Section {
			continue
		}
		section := lang.Section{Title: e.Text}
		if n := len(sections); n < len(titled) {
			section = titled[n]
		}
		sections = append(sections, section)
	}
	return sections
}
