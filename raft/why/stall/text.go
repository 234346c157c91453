package stall

import (
	"fmt"
	"strings"

	"github.com/dustin/go-humanize/english"
)

// Instruction returns the changes as one imperative phrase, such as "restart N-2 and heal the network".
func (d Diagnosis) Instruction() string {
	var instructions []string
	for _, c := range d.Changes {
		instructions = append(instructions, c.Instruction)
	}
	return english.WordSeries(instructions, "and")
}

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
