package violation

import (
	"raftplay/raft"
	"raftplay/raft/invariant"
)

func (a *analysis) analyzeLeaderAppendOnly(v invariant.Violation) diagnosis {
	s := a.stateAt(v.Nodes[0], v.Event)
	old := a.previous(s)
	x := old.log.prefix(commonPrefix(old.log, s.log).index + 1)
	stored, lost := a.describeStorage(s.node, x, old.seq), describeRange(old.log, x.index)
	return diagnosis{
		evidence: []Statement{stored, a.say(s.seq, "%s, the leader of term %d, removes %s from its log.", s.node, s.term, lost)},
		logs:     []LogExcerpt{excerpt(old, x.index), excerpt(s, x.index)},
		events:   []Statement{a.describeCreation(x), stored, a.describe(a.electionOf(s.node, s.seq).votedAt[s.node])},
	}
}

func (a *analysis) analyzeLogMatching(v invariant.Violation) diagnosis {
	s, other, at := a.stateAt(v.Nodes[0], v.Event), a.stateAt(v.Nodes[1], v.Event), v.Entries[0].Index
	x, y := s.log.prefix(at), other.log.prefix(at)
	if x == y || x.index != y.index {
		return diagnosis{}
	}
	differ := commonPrefix(x, y).index + 1
	xFirst, yFirst := x.prefix(differ), y.prefix(differ)
	return diagnosis{
		evidence: []Statement{
			a.say(v.Event, "%s and %s both have an entry of term %d at index %d.", s.node, other.node, x.Term, at),
			a.say(v.Event, "Their logs differ at index %d, where %s has %s and %s has %s.", differ, s.node, xFirst.withContent(), other.node, yFirst.withContent()),
		},
		logs:   []LogExcerpt{excerpt(other, at), excerpt(s, at)},
		events: []Statement{a.describeCreation(xFirst), a.describeCreation(yFirst), a.describeCreation(y), a.describeCreation(x)},
	}
}

// isLeaderCreated reports whether the leader of x's term created the log that ends with x.
func (h *history) isLeaderCreated(x *entry) bool {
	if m, _ := h.handledAt(x.origin); h.isIntervention(x.origin) || m.Type == raft.AppendEntries || m.Type == raft.InstallSnapshot {
		return false
	}
	return h.stateAt(x.creator, x.origin).leads(x.Term) || h.stateAt(x.creator, x.origin-1).leads(x.Term)
}

func (a *analysis) analyzeConfigurationAgreement(v invariant.Violation) (found diagnosis) {
	for _, id := range v.Entries {
		if x := a.stateAt(v.Nodes[0], v.Event).log.prefix(id.Index); x.Kind == raft.ConfigurationEntry {
			found.events = append(found.events, a.describeCreation(x))
		}
	}
	return found
}
