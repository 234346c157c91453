package stall

import (
	"fmt"
	"strings"

	"github.com/dustin/go-humanize/english"
)

// Steps returns the changes as imperative phrases, in the order in which the user must make them.
func (d Diagnosis) Steps() (steps []string) {
	for _, c := range sortChanges(d.Changes) {
		steps = append(steps, c.Instruction)
		if c.then != nil {
			steps = append(steps, c.thenText)
		}
	}
	return steps
}

// Instruction returns the steps as one phrase for use inside a sentence, such as "heal the
// network and then restart N-2".
func (d Diagnosis) Instruction() string { return english.WordSeries(d.Steps(), "and then") }

// Facts returns the sentences that state what the changes correct, or "" if there are none.
func (d Diagnosis) Facts() string { return joinFacts(d.Changes) }

func joinFacts(changes []Change) string {
	var facts []string
	for _, c := range changes {
		if c.Fact != "" {
			facts = append(facts, c.Fact)
		}
	}
	return strings.Join(facts, " ")
}

func formatRange(low, high int64) string {
	if low == high {
		return fmt.Sprintf("%d ms", low)
	}
	return fmt.Sprintf("%d–%d ms", low, high)
}
