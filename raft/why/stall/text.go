package stall

import (
	"fmt"
	"strings"

	"github.com/dustin/go-humanize/english"
)

// Instruction returns the changes as one imperative phrase, such as "restart N-2 and heal the network".
func (d Diagnosis) Instruction() string {
	return english.WordSeries(listInstructions(d.Changes), "and")
}

// Facts returns the sentences that state the confirmed cause, or "" if there is none.
func (d Diagnosis) Facts() string { return joinFacts(d.Changes) }

// Describe returns sentences that give the cause and the trials that confirm it, or that say why there is no confirmed
// cause. goal is a clause in the present tense, such as "N-2 has entry 4".
func (d Diagnosis) Describe(goal string) []string {
	control := fmt.Sprintf("An unchanged copy of the cluster ran for %d ms without reaching a state in which %s.", d.ControlMs, goal)
	switch d.Outcome {
	case Reached:
		return []string{fmt.Sprintf("No change is needed. On a copy of the cluster with the timers running, %s after %d ms.", goal, d.ReachedMs)}
	case Unchecked:
		return []string{"No cause is confirmed, because the cluster is too large or too busy to try changes on a copy."}
	case Unexplained:
		return []string{control, "No cause is confirmed by experiment, because none of the changes that were tried reached that state."}
	case Confirmed:
	}
	sentences := []string{d.Facts(), control, fmt.Sprintf("If you %s, the copy reaches that state within %d ms.", d.Instruction(), d.ReachedMs)}
	if len(d.Alternatives) > 0 {
		sentences = append(sentences, fmt.Sprintf("The copy also reaches it if you %s.", english.WordSeries(listInstructions(d.Alternatives), "or")))
	}
	return sentences
}

func listInstructions(changes []Change) (instructions []string) {
	for _, c := range changes {
		instructions = append(instructions, c.Instruction)
	}
	return instructions
}

func joinFacts(changes []Change) string {
	var facts []string
	for _, c := range changes {
		facts = append(facts, c.Fact)
	}
	return strings.Join(facts, " ")
}

func formatRange(low, high int64) string {
	if low == high {
		return fmt.Sprintf("%d ms", low)
	}
	return fmt.Sprintf("%d–%d ms", low, high)
}
