package lang

import (
	"fmt"
	"slices"

	"raftplay/scenarios/lang/yaml"
)

// QuestionSteps returns the indexes in [Scenario.Steps] of the run's questions.
func (s *Scenario) QuestionSteps() (indexes []int) {
	steps, _ := s.Steps()
	for i := range steps {
		if steps[i].Question != nil {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// WithoutAnswers returns a copy of s to show to a student. passed is the number of questions that
// the lesson has already continued past. Every question keeps only its prompt and its puzzle. All
// steps and sections after the next question are replaced by placeholders, because they tell what
// happens next, and the takeaway, a later fix and the challenge are removed for the same reason. The
// copy has no source, and it cannot be played.
func (s *Scenario) WithoutAnswers(passed int) *Scenario {
	out := *s
	out.Text = ""
	out.Sections = slices.Clone(s.Sections)

	questionsSeen := 0
	hidden := false // It becomes true at the first question that the lesson has not passed.
	for i := range out.Sections {
		section := &out.Sections[i]
		if hidden {
			*section = placeholderSection(*section, i+1)
		}

		section.Steps = slices.Clone(section.Steps)
		for j, step := range section.Steps {
			switch {
			case hidden:
				section.Steps[j] = Step{Text: "hidden until the lesson continues"}
			case step.Question != nil:
				question := &Question{Prompt: step.Question.Prompt, Puzzle: step.Question.Puzzle}
				section.Steps[j] = Step{Text: step.Text, Question: question}
				questionsSeen++
				hidden = questionsSeen == passed+1
			}
		}
		if hidden {
			section.Fix = nil
		}
	}

	if hidden {
		out.Takeaway = ""
		out.Challenge = nil
	}
	return &out
}

// placeholderSection returns a section that is titled by its number, and keeps only the steps of the original and
// whether it starts over.
func placeholderSection(original Section, number int) Section {
	section := Section{Title: fmt.Sprintf("Section %d", number), Steps: original.Steps}
	if original.StartOver != nil {
		section.StartOver = &StartOver{}
	}
	return section
}

// SharedText returns the source that a link may carry. That is Text, unless the scenario has an
// unpublished solution. In that case, the result has an empty solution and omits wrongSolution. It
// also omits the comments, which could describe the solution.
//
// SharedText returns "" if the result would exceed [MaxSize] or would be invalid, for example because
// the goal names a node that only the solution adds.
func (s *Scenario) SharedText() string {
	if len(s.Text) > MaxSize {
		return ""
	}
	if !s.HasUnpublishedSolution() {
		return s.Text
	}

	reader := scenarioReader{yamlReader: &yamlReader{file: s.File}}
	tree := reader.parseYAML([]byte(s.Text)).Root
	challenge := &tree.FindField("challenge").Value
	challenge.FindField("solution").Value = yaml.NewList()
	challenge.RemoveField("wrongSolution")

	text := tree.String()
	options := parseOptions{maxSize: MaxSize, version: s.BehaviorVersion}
	if _, err := parseSource(s.File, []byte(text), options); err != nil {
		return ""
	}
	return text
}
