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
	Node    raft.NodeID `json:"node"`
	Summary string      `json:"summary"`           // Summary is a sentence with the node's role, term and applied index.
	State   []string    `json:"state,omitempty"`   // State holds the variables that belong to Raft's state, as in "commitIndex = 3".
	Waiting []string    `json:"waiting,omitempty"` // Waiting says where the node's goroutines wait, with the suspicious ones first.
	Debug   []string    `json:"debug,omitempty"`   // Debug holds the last lines that the node printed.
}

func explainFinalState(final bugfinder.FinalState) FinalState {
	state := final.Reply.State
	role := map[string]string{"": "does not report its role", "leader": "is the leader",
		"notLeader": "is not the leader", "preCandidate": "is a pre-candidate"}[state.Role]
	summary := fmt.Sprintf("%s %s", final.Node, cmp.Or(role, "is a "+state.Role))
	if state.Term != nil {
		summary += fmt.Sprintf(" in term %d", *state.Term)
	}
	f := FinalState{Node: final.Node, Summary: cleanLine(fmt.Sprintf("%s, and its state machine is at index %d.", summary, final.Applied)),
		Debug: cleanLines(final.Debug)}
	for _, v := range listVariables(final.Reply) {
		if topicOf(v.Name) != "" {
			f.State = append(f.State, v.Name+" = "+abbreviate(v.Value, v.Value))
		}
	}
	for _, w := range slices.SortedStableFunc(slices.Values(final.Reply.Waiting), func(a, b nodeproto.Wait) int { return suspicion(b) - suspicion(a) }) {
		text := fmt.Sprintf("%s: waiting for %s", w.Position, w.On)
		if w.DurationMs > 0 {
			text += " that lasts " + formatMs(w.DurationMs)
		}
		text += fmt.Sprintf(" (%s, %s so far)", english.Plural(max(1, w.Goroutines), "goroutine", ""), formatMs(w.WaitedMs))
		if w.HoldsLock {
			text += ", holding a lock"
		}
		f.Waiting = append(f.Waiting, cleanLine(text))
	}
	return f
}

// suspicion ranks a wait by how likely it is to explain a stall. A long wait to receive is normal for an idle goroutine, but a
// long wait to send or for a lock is not.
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

// stall writes the messages of the exchange that repeats and the final state of each node, if f has them. Unless isVerbose
// is set, it omits the final states if a step of the exchange explains the stall.
func (w *textWriter) stall(f *Finding, isVerbose bool) {
	heading := "\n  " + Headings.Exchange + "\n"
	for i, s := range f.Steps {
		if s.Repeats && len(s.Messages) > 0 {
			w.WriteString(heading)
			w.paragraph(fmt.Sprintf("    %d. ", i+1), fmt.Sprintf("To %s, from%s", s.Node, strings.TrimPrefix(s.Messages[0], "From")))
			heading = ""
		}
	}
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
