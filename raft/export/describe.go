package export

import (
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// describeChanges lists how e changed its node's role, term, vote, log and commit index. It omits
// unknown values and marks inferred ones.
func describeChanges(e *trace.Event, before, after *trace.NodeState) []string {
	var out []string
	add := func(part raft.StateParts, format string, args ...any) {
		if text := after.Format(part, fmt.Sprintf(format, args...)); text != raft.UnknownText {
			out = append(out, text)
		}
	}
	length := before.Log.LastIndex()
	for _, c := range e.Changes {
		switch c.Field {
		case trace.Role:
			if before.Role == raft.Leader && !after.Knows(raft.RolePart) {
				out = append(out, "no longer leader")
			}
			add(raft.RolePart, "%s", raft.Role(c.Value))
		case trace.CurrentTerm:
			add(raft.TermPart, "term %d", c.Value)
		case trace.VotedFor:
			if id := raft.NodeID(c.Value); id != raft.None {
				add(raft.VotePart, "votes for %s", id)
			} else {
				add(raft.VotePart, "no vote")
			}
		case trace.SnapshotIndex:
			add(raft.LogPart, "snapshot up to %d", c.Value)
			length = max(length, raft.Index(c.Value))
		case trace.LastLogIndex:
			add(raft.LogPart, "log truncated to %d", c.Value)
			length = raft.Index(c.Value)
		}
	}
	if n := len(e.Entries); n > 0 {
		add(raft.LogPart, "log %s (%s)", formatPosition(length+raft.Index(n), e.Entries[n-1].Term), pluralize(n, "new entry", "new entries"))
	}
	if v, changed := e.Value(trace.CommitIndex); changed {
		add(raft.CommitPart, "commit %d", v)
	}
	return out
}

// describeTermAndLog describes a node's term and the end of its log, as in "term 2 · log 3/t2".
func describeTermAndLog(n *trace.NodeState) string {
	return "term " + n.Format(raft.TermPart, fmt.Sprint(n.CurrentTerm)) + " · log " + n.Format(raft.LogPart, formatPosition(n.Log.LastIndex(), n.Log.LastTerm()))
}

// formatPosition formats a log index and its term as "3/t2".
func formatPosition(i raft.Index, t raft.Term) string { return fmt.Sprintf("%d/t%d", i, t) }

func pluralize(n int, singular, plural string) string {
	if n == 1 {
		return "1 " + singular
	}
	return fmt.Sprintf("%d %s", n, plural)
}

// describeLinks describes changes to network links, as in "cut: N-1 ⇄ N-2, N-1 → N-3".
func describeLinks(links []trace.Link) string {
	labels := [...]string{trace.Open: "restored", trace.Cut: "cut", trace.Holding: "cut, holding messages"}
	var lines []string
	for state, label := range labels {
		var names []string
		for _, l := range links {
			if l.State != trace.LinkState(state) {
				continue
			}
			both := slices.Contains(links, trace.Link{From: l.To, To: l.From, State: l.State})
			switch {
			case !both:
				names = append(names, fmt.Sprintf("%s → %s", l.From, l.To))
			case l.From < l.To:
				names = append(names, fmt.Sprintf("%s ⇄ %s", l.From, l.To))
			}
		}
		if len(names) > 0 {
			lines = append(lines, label+": "+strings.Join(names, ", "))
		}
	}
	return strings.Join(lines, "\n")
}
