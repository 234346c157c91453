package bugfinder

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/monitor"
	"raftplay/raft/nodeproto"
)

// diagnoseExtension diagnoses the problems that involve a transfer, a read or a membership change. If ok is
// false, the rules for a fixed set of voters have to explain p.
func diagnoseExtension(steps []step, p *problem) (d diagnosis, ok bool) {
	if p.kind == DisruptiveTransfer {
		s := &steps[p.step-1]
		if isLeader(s.after) && slices.ContainsFunc(s.after.Messages, func(m nodeproto.Message) bool { return view(&m).Type == "TimeoutNow" }) {
			return blame(s, raft.RuleTransferCatchUp, "sent TimeoutNow before it had brought the target's log up to date."), true
		}
		return blame(s, raft.RuleIgnoresOldTimeoutNow, "obeyed a TimeoutNow from term %d in term %d.", s.message.term, termOf(s.before)), true
	}
	isReconfigured := p.fault == nil && slices.ContainsFunc(steps, func(s step) bool { return s.Do == doReconfigure })
	onlyState := p.kind == WrongConfiguration || p.isLiveness() // Majorities that do not overlap cannot explain these problems.
	if isReconfigured && (onlyState || p.kind.isSafetyViolation()) {
		d = findMembershipMistake(steps, onlyState)
	}
	if p.kind == NotLinearizable && d.step == 0 {
		d = findReadMistake(steps, p)
	}
	if d.step > 0 {
		return d, true
	}
	dependsOnMembership := p.kind != ApplyOrder && p.kind != TermDecreased
	return d, isReconfigured && dependsOnMembership
}

// findMembershipMistake returns the step that most likely breaks a rule of §6. It accepts both configurations that take
// effect when they are appended and those that take effect when they are applied. If onlyState is true, it
// ignores the rules that only keep majorities overlapping.
func findMembershipMistake(steps []step, onlyState bool) diagnosis {
	var latest [raft.MaxNodes + 1]*nodeproto.Reply
	var lost [raft.MaxNodes + 1]diagnosis // lost holds a restart after which the node has not changed its voters again.
	var state, quorum, early diagnosis
	for i := range steps {
		s := &steps[i]
		if s.node == raft.None || s.Do == doCrash {
			continue
		}
		latest[s.node] = s.after
		before, after := configurationOf(s.before), configurationOf(s.after)
		if before.Voters != after.Voters {
			lost[s.node] = diagnosis{}
			if s.Do == doRestart && before.Voters != 0 && after.Voters != 0 {
				lost[s.node] = blameCause(s, ConfigurationFromLog, "restarted with the voters %s instead of %s.",
					monitor.DescribeVoters(after), monitor.DescribeVoters(before))
			}
		}
		state, quorum = cmp.Or(state, checkKeptConfiguration(steps, s)), cmp.Or(quorum, checkChange(s), checkQuorum(s, &latest))
		isAcceptedChange := s.Do == doReconfigure && s.after.Accepted != nil
		switchesVotersDirectly := before.Voters != after.Voters && after.Old == 0
		if isAcceptedChange && switchesVotersDirectly && lacksCommitInTerm(s.before) {
			early = blame(s, raft.RuleCommitsBeforeConfigChange, "changed the voters before it had committed an entry of its own term.")
		}
	}
	if state = cmp.Or(state, cmp.Or(lost[:]...)); onlyState {
		return state
	}
	return cmp.Or(quorum, state, early)
}

// configurationEntries returns the indexes and contents of the configuration entries in a node's log.
func configurationEntries(reply *nodeproto.Reply) (indexes []uint64, entries []raft.Configuration) {
	log := valueOf(reply.State.Log)
	for i, e := range log.Entries {
		if e.Configuration != nil {
			indexes, entries = append(indexes, log.Snapshot.Index+uint64(i)+1), append(entries, monitor.ToConfiguration(e.Configuration))
		}
	}
	return indexes, entries
}

// entryTerm returns the term of the entry at index in the log that a node reports, or 0 if it has none.
func entryTerm(reply *nodeproto.Reply, index uint64) uint64 {
	log := valueOf(reply.State.Log)
	if index > log.Snapshot.Index && index <= endOf(&log) {
		return log.Entries[index-log.Snapshot.Index-1].Term
	} else if index == log.Snapshot.Index {
		return log.Snapshot.Term
	}
	return 0
}

// lacksCommitInTerm reports whether a node's state shows that it has committed no entry of its term.
func lacksCommitInTerm(reply *nodeproto.Reply) bool {
	return reply.State.Log != nil && reply.State.CommitIndex != nil && entryTerm(reply, *reply.State.CommitIndex) < termOf(reply)
}

// checkKeptConfiguration blames s if it replaces the entry or the snapshot from which the node has its voters, but
// leaves those voters unchanged.
func checkKeptConfiguration(steps []step, s *step) diagnosis {
	if s.Do != doDeliver || s.after.State.Log == nil {
		return diagnosis{}
	}
	kept := configurationOf(s.after)
	if kept != configurationOf(s.before) {
		return diagnosis{}
	}
	if _, entries := configurationEntries(s.after); slices.Contains(entries, kept) {
		return diagnosis{} // The log still has the entry for these voters.
	}
	indexes, removed := configurationEntries(s.before)
	snapshot := s.after.State.Log.Snapshot.Index
	if i := slices.Index(removed, kept); i >= 0 && indexes[i] > snapshot {
		return blameCause(s, ConfigurationFromLog, "removed the configuration entry at index %d, but kept its voters %s.", indexes[i], monitor.DescribeVoters(kept))
	}
	sender := (&history{steps: steps}).sender(s).after
	if sender == nil || snapshot <= valueOf(s.before.State.Log).Snapshot.Index || valueOf(sender.State.Log).Snapshot.Index != snapshot {
		return diagnosis{}
	}
	if later, _ := configurationEntries(sender); len(later) == 0 && configurationOf(sender).Voters != kept.Voters {
		return blameCause(s, ConfigurationFromLog, "installed a snapshot whose voters are %s, but kept the voters %s.",
			monitor.DescribeVoters(configurationOf(sender)), monitor.DescribeVoters(kept))
	}
	return diagnosis{}
}

// checkChange blames s if it accepts a change after which two majorities may not overlap.
func checkChange(s *step) diagnosis {
	if s.Do != doReconfigure || s.after.Accepted == nil {
		return diagnosis{}
	}
	indexes, _ := configurationEntries(s.before)
	if commit := s.before.State.CommitIndex; commit != nil && len(indexes) > 0 && slices.Max(indexes) > *commit {
		return blame(s, raft.RuleOneChangeAtATime, "accepted a membership change, although the one at index %d was not committed.", slices.Max(indexes))
	}
	indexes, entries := configurationEntries(s.after)
	if i := slices.Index(indexes, s.after.Accepted.Index); i >= 0 && entries[i].Old == 0 && (entries[i].Voters^configurationOf(s.before).Voters).Len() > 1 {
		return blame(s, raft.RuleJointConsensus, "changed several voters at once without a joint configuration.")
	}
	return diagnosis{}
}

// checkQuorum blames s if a leader commits entries that no quorum stores. latest holds each node's latest reply.
func checkQuorum(s *step, latest *[raft.MaxNodes + 1]*nodeproto.Reply) diagnosis {
	from, to := valueOf(s.before.State.CommitIndex), valueOf(s.after.State.CommitIndex)
	if !s.wasLeaderOfTerm() {
		return diagnosis{}
	}
	if to <= from || entryTerm(s.after, to) == 0 {
		return diagnosis{}
	}
	replicas := func(index uint64) (nodes raft.NodeSet) {
		for id, reply := range latest {
			if reply != nil && mayStore(reply, index, entryTerm(s.after, index)) {
				nodes = nodes.With(raft.NodeID(id))
			}
		}
		return nodes
	}
	used := []raft.Configuration{configurationOf(s.before), configurationOf(s.after)}
	indexes, entries := configurationEntries(s.after)
	for i, index := range indexes {
		old, isNewlyCommitted := raft.Configuration{Voters: entries[i].Old}, from < index && index <= to
		if isNewlyCommitted && old.Voters != 0 && !old.IsQuorum(replicas(index)) {
			return blame(s, raft.RuleNeedsBothMajorities, "committed the joint configuration at index %d without a majority of the old voters %s.",
				index, monitor.DescribeVoters(old))
		}
	}
	if nodes := replicas(to); !slices.ContainsFunc(append(used, entries...), func(c raft.Configuration) bool { return c.IsQuorum(nodes) }) {
		return blame(s, raft.RuleCommitNeedsMajority, "committed index %d, which only {%s} stored, although the voters are %s.",
			to, nodes, monitor.DescribeVoters(used[0]))
	}
	return diagnosis{}
}

// mayStore reports whether a node has an entry of the given term at index, or does not show which entry it has there.
func mayStore(reply *nodeproto.Reply, index, term uint64) bool {
	if log := reply.State.Log; log == nil || log.Snapshot.Index >= index {
		return true
	}
	return entryTerm(reply, index) == term
}

// describeChange returns the clause for a step that asks for a membership change.
func describeChange(s *step) string {
	verb, nodes, _ := strings.Cut(s.Command, " ")
	change := fmt.Sprintf(map[string]string{"join": "add %s as a voter", "learner": "add %s as a learner", "leave": "remove %s",
		"members": "change the voters to {%s}"}[verb], strings.ReplaceAll(nodes, " ", ", "))
	if s.after == nil || s.after.Accepted == nil {
		return "does not accept a request to " + change
	}
	return fmt.Sprintf("accepts a request to %s at index %d", change, s.after.Accepted.Index)
}
