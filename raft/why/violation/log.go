package violation

import (
	"raftplay/raft"
	"raftplay/raft/invariant"
)

// analyzeLeaderAppendOnly analyzes a leader that removed entries from its own log.
func (a *analysis) analyzeLeaderAppendOnly(v invariant.Violation) diagnosis {
	leader := a.stateAt(v.Nodes[0], v.Event)
	old := a.previous(leader)
	firstLost := old.log.prefix(commonPrefix(old.log, leader.log).index + 1)

	stored := a.describeStorage(leader.node, firstLost, old.seq)
	removed := a.say(leader.seq, "%s, the leader of term %d, removes %s from its log.",
		leader.node, leader.term, describeRange(old.log, firstLost.index))
	termStart := a.electionOf(leader.node, leader.seq).votedAt[leader.node]
	return diagnosis{
		evidence: []Statement{stored, removed},
		logs:     excerpts(firstLost.index, nil, old, leader),
		events:   []Statement{a.describeCreation(firstLost), stored, a.describe(termStart)},
	}
}

// analyzeLogMatching analyzes two logs that have the same term at some index, but differ at or before that index.
func (a *analysis) analyzeLogMatching(v invariant.Violation) diagnosis {
	own := a.stateAt(v.Nodes[0], v.Event)
	other := a.stateAt(v.Nodes[1], v.Event)
	index := v.Entries[0].Index
	ownLog, otherLog := own.log.prefix(index), other.log.prefix(index)
	if ownLog == otherLog || ownLog.index != otherLog.index {
		return diagnosis{} // The recorded logs do not show the violation.
	}

	forkIndex := commonPrefix(ownLog, otherLog).index + 1
	ownFork, otherFork := ownLog.prefix(forkIndex), otherLog.prefix(forkIndex)
	agreement := a.say(v.Event, "%s and %s both have an entry of term %d at index %d.",
		own.node, other.node, ownLog.Term, index)
	difference := a.say(v.Event, "Their logs differ at index %d, where %s has %s and %s has %s.",
		forkIndex, own.node, ownFork.withContent(), other.node, otherFork.withContent())

	return diagnosis{
		evidence: []Statement{agreement, difference},
		logs:     excerpts(forkIndex, []raft.Index{index}, other, own),
		events: []Statement{
			a.describeCreation(ownFork), a.describeCreation(otherFork),
			a.describeCreation(otherLog), a.describeCreation(ownLog),
		},
	}
}

// isLeaderCreated reports whether the leader of x's term created the log that ends with x.
func (h *history) isLeaderCreated(x *entry) bool {
	m, _ := h.handledAt(x.origin)
	isReplicated := m.Type == raft.AppendEntries || m.Type == raft.InstallSnapshot
	if h.isIntervention(x.origin) || isReplicated {
		return false
	}
	return h.stateAt(x.creator, x.origin).leads(x.Term) || h.stateAt(x.creator, x.origin-1).leads(x.Term)
}

// analyzeConfigurationAgreement describes the creation of each configuration entry that v cites.
func (a *analysis) analyzeConfigurationAgreement(v invariant.Violation) (found diagnosis) {
	for _, id := range v.Entries {
		if x := a.stateAt(v.Nodes[0], v.Event).log.prefix(id.Index); x.Kind == raft.ConfigurationEntry {
			found.events = append(found.events, a.describeCreation(x))
		}
	}
	return found
}
