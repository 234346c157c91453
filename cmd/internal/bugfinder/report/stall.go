package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/dustin/go-humanize/english"

	"raftplay/cmd/internal/bugfinder"
	"raftplay/raft"
	"raftplay/raft/nodeproto"
)

// FinalState describes a node at the end of a stall. It can reveal the implementation's source code.
type FinalState struct {
	Node raft.NodeID `json:"node"`
	// Summary is a sentence with the node's role, term and applied index.
	Summary string `json:"summary"`
	// State holds the variables that belong to Raft's state, as in "commitIndex = 3".
	State []string `json:"state,omitempty"`
	// Waiting says where the node's goroutines wait, with the suspicious ones first.
	Waiting []string `json:"waiting,omitempty"`
	Debug   []string `json:"debug,omitempty"` // Debug holds the last lines that the node printed.
}

// rolePhrases describes the roles for which "is a" and the role's name would be wrong.
var rolePhrases = map[string]string{
	"":             "does not report its role",
	"leader":       "is the leader",
	"notLeader":    "is not the leader",
	"preCandidate": "is a pre-candidate",
}

// explainFinalState describes a node's role, Raft variables and waiting goroutines at the end of a stall.
func explainFinalState(final bugfinder.FinalState) FinalState {
	state := final.Reply.State
	role := cmp.Or(rolePhrases[state.Role], "is a "+state.Role)
	if state.Term != nil {
		role += fmt.Sprintf(" in term %d", *state.Term)
	}
	summary := fmt.Sprintf("%s %s, and its state machine is at index %d.", final.Node, role, final.Applied)
	f := FinalState{Node: final.Node, Summary: cleanLine(summary), Debug: cleanLines(final.Debug)}

	for _, v := range listVariables(final.Reply) {
		if topicOf(v.Name) != "" {
			// There is no earlier value to compare with, so abbreviate keeps the end of a long value.
			f.State = append(f.State, v.Name+" = "+abbreviate(v.Value, v.Value))
		}
	}

	mostSuspiciousFirst := func(a, b nodeproto.Wait) int { return suspicion(b) - suspicion(a) }
	for _, wait := range slices.SortedStableFunc(slices.Values(final.Reply.Waiting), mostSuspiciousFirst) {
		f.Waiting = append(f.Waiting, describeWait(wait))
	}
	return f
}

// describeWait says where goroutines wait, for what, and for how long.
func describeWait(w nodeproto.Wait) string {
	text := fmt.Sprintf("%s: waiting for %s", w.Position, w.On)
	if w.DurationMs > 0 {
		text += " that lasts " + formatMs(w.DurationMs)
	}
	goroutines := english.Plural(max(1, w.Goroutines), "goroutine", "")
	text += fmt.Sprintf(" (%s, %s so far)", goroutines, formatMs(w.WaitedMs))
	if w.HoldsLock {
		text += ", holding a lock"
	}
	return cleanLine(text)
}

// suspicion ranks a wait by how likely it is to explain a stall. A long wait to receive is normal for an idle
// goroutine, but a long wait to send or for a lock is not.
func suspicion(w nodeproto.Wait) int {
	isLong := w.WaitedMs >= time.Second.Milliseconds()
	switch {
	case w.HoldsLock:
		return 4
	case w.DurationMs >= time.Minute.Milliseconds():
		return 3
	case isLong && (w.On == "a channel send" || w.On == "a lock"):
		return 2
	case isLong:
		return 1
	}
	return 0
}

func formatMs(ms int64) string { return (time.Duration(ms) * time.Millisecond).String() }

// stall writes the messages of the exchange that repeats and the final state of each node, if f has them. Unless
// isVerbose is set, it omits the final states if a step of the exchange explains the stall.
func (w *textWriter) stall(f *Finding, isVerbose bool) {
	w.repeatingExchange(f.Steps)

	isExplained := f.Cause != nil && !f.Cause.Unknown && f.Steps[f.Cause.Step-1].Repeats
	if isExplained && !isVerbose {
		return
	}
	for _, s := range f.Final {
		fmt.Fprintf(w, "\n  %s, %s\n", Headings.Final, s.Summary)
		if len(s.State) > 0 {
			w.paragraph("    ", strings.Join(s.State, "; "))
		}
		for _, line := range s.Waiting[:min(len(s.Waiting), maxDebugLines)] {
			w.paragraph("    - ", line)
		}
		for _, line := range s.Debug {
			fmt.Fprintf(w, "    Debug output: %s\n", line)
		}
	}
}

// repeatingExchange writes a heading and the first message of each step that repeats, or nothing if there are none.
func (w *textWriter) repeatingExchange(steps []Step) {
	hasHeading := false
	for i, s := range steps {
		if !s.Repeats || len(s.Messages) == 0 {
			continue
		}
		if !hasHeading {
			fmt.Fprintf(w, "\n  %s\n", Headings.Exchange)
			hasHeading = true
		}

		// Turn the line "From N-1: ..." of describeMessages into "To N-2, from N-1: ...".
		text := fmt.Sprintf("To %s, from%s", s.Node, strings.TrimPrefix(s.Messages[0], "From"))
		w.paragraph(fmt.Sprintf("    %d. ", i+1), text)
	}
}
