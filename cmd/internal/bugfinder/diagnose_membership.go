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
		return blameDisruptiveTransfer(&steps[p.step-1]), true
	}

	changesMembership := func(s step) bool { return s.Do == doReconfigure }
	isReconfigured := p.fault == nil && slices.ContainsFunc(steps, changesMembership)

	// A wrong configuration or a stall can result from a node that has the wrong voters in its state. Only a safety
	// violation can also result from majorities that do not overlap.
	onlyState := p.kind == WrongConfiguration || p.isLiveness()
	if isReconfigured && (onlyState || p.kind.isSafetyViolation()) {
		if mistake := findMembershipMistake(steps, onlyState); mistake.blamesStep() {
			return mistake, true
		}
	}

	if p.kind == NotLinearizable {
		if mistake := findReadMistake(steps, p); mistake.blamesStep() {
			return mistake, true
		}
	}

	// After a membership change, the rules for a fixed set of voters no longer apply, so the cause stays unknown.
	dependsOnMembership := p.kind != ApplyOrder && p.kind != TermDecreased
	return diagnosis{}, isReconfigured && dependsOnMembership
}

// blameDisruptiveTransfer diagnoses the step s, which either sends TimeoutNow too early or obeys it too late.
func blameDisruptiveTransfer(s *step) diagnosis {
	isTimeoutNow := func(m nodeproto.Message) bool { return view(&m).Type == "TimeoutNow" }
	if isLeader(s.after) && slices.ContainsFunc(s.after.Messages, isTimeoutNow) {
		return blame(s, raft.RuleTransferCatchUp, "sent TimeoutNow before it had brought the target's log up to date.")
	}
	return blame(s, raft.RuleIgnoresOldTimeoutNow, "obeyed a TimeoutNow from term %d in term %d.",
		s.message.term, termOf(s.before))
}

// findMembershipMistake returns the step that most likely breaks a rule of §6. It accepts both configurations that take
// effect when they are appended and those that take effect when they are applied. If onlyState is true, it
// ignores the rules that only keep majorities overlapping.
func findMembershipMistake(steps []step, onlyState bool) diagnosis {
	var latest [raft.MaxNodes + 1]*nodeproto.Reply // latest holds each node's last reply so far.
	// lostVoters holds each node's faulty restart, unless its voters have changed again since.
	var lostVoters [raft.MaxNodes + 1]diagnosis
	// keptVoters and badQuorum hold the first mistake of their kinds, and earlyChange holds the last one.
	var keptVoters, badQuorum, earlyChange diagnosis

	for i := range steps {
		s := &steps[i]
		if s.node == raft.None || s.Do == doCrash {
			continue
		}

		latest[s.node] = s.after
		keptVoters = cmp.Or(keptVoters, checkKeptConfiguration(steps, s))
		badQuorum = cmp.Or(badQuorum, checkChange(s), checkQuorum(s, &latest))
		if configurationOf(s.before).Voters != configurationOf(s.after).Voters {
			lostVoters[s.node] = checkRestartedVoters(s)
			earlyChange = cmp.Or(checkEarlyChange(s), earlyChange)
		}
	}

	// The kinds of mistake are listed in order of precedence.
	anyLostVoters := cmp.Or(lostVoters[:]...)
	if onlyState {
		return cmp.Or(keptVoters, anyLostVoters)
	}
	return cmp.Or(badQuorum, keptVoters, anyLostVoters, earlyChange)
}

// checkRestartedVoters blames s, which changes the node's voters, if it is a restart and both sets of voters are known.
func checkRestartedVoters(s *step) diagnosis {
	before, after := configurationOf(s.before), configurationOf(s.after)
	if s.Do != doRestart || before.Voters == 0 || after.Voters == 0 {
		return diagnosis{}
	}
	return blameCause(s, ConfigurationFromLog, "restarted with the voters %s instead of %s.",
		monitor.DescribeVoters(after), monitor.DescribeVoters(before))
}

// checkEarlyChange blames s, which changes the node's voters, if a leader makes that change without a joint
// configuration and before its first commit.
func checkEarlyChange(s *step) diagnosis {
	isAcceptedChange := s.Do == doReconfigure && s.after.Accepted != nil
	isJoint := configurationOf(s.after).Old != 0
	if isAcceptedChange && !isJoint && lacksCommitInTerm(s.before) {
		return blame(s, raft.RuleCommitsBeforeConfigChange,
			"changed the voters before it had committed an entry of its own term.")
	}
	return diagnosis{}
}

// configurationEntries returns the indexes and contents of the configuration entries in a node's log.
func configurationEntries(reply *nodeproto.Reply) (indexes []uint64, entries []raft.Configuration) {
	log := valueOf(reply.State.Log)
	for i, e := range log.Entries {
		if e.Configuration != nil {
			indexes = append(indexes, log.Snapshot.Index+uint64(i)+1)
			entries = append(entries, monitor.ToConfiguration(e.Configuration))
		}
	}
	return indexes, entries
}

// entryTerm returns the term of the entry at index in the log that a node reports, or 0 if it has none.
func entryTerm(reply *nodeproto.Reply, index uint64) uint64 {
	log := valueOf(reply.State.Log)
	if index > log.Snapshot.Index && index <= endOf(&log) {
		return log.Entries[index-log.Snapshot.Index-1].Term
	}
	if index == log.Snapshot.Index {
		return log.Snapshot.Term
	}
	return 0
}

// lacksCommitInTerm reports whether a node's state shows that it has committed no entry of its term.
func lacksCommitInTerm(reply *nodeproto.Reply) bool {
	state := &reply.State
	return state.Log != nil && state.CommitIndex != nil && entryTerm(reply, *state.CommitIndex) < termOf(reply)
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

	// An entry that is gone was either removed, or compacted into the snapshot.
	oldIndexes, oldEntries := configurationEntries(s.before)
	i := slices.Index(oldEntries, kept)
	wasRemoved := i >= 0 && oldIndexes[i] > s.after.State.Log.Snapshot.Index
	if wasRemoved {
		return blameCause(s, ConfigurationFromLog,
			"removed the configuration entry at index %d, but kept its voters %s.",
			oldIndexes[i], monitor.DescribeVoters(kept))
	}

	h := &history{steps: steps}
	return checkSnapshotVoters(s, h.sender(s).after)
}

// checkSnapshotVoters blames s if the node, which must report its log, installs a snapshot without adopting its voters.
// sender is the reply that sent the message of s, or nil.
func checkSnapshotVoters(s *step, sender *nodeproto.Reply) diagnosis {
	snapshot := s.after.State.Log.Snapshot.Index
	isNew := snapshot > valueOf(s.before.State.Log).Snapshot.Index
	isFromSender := sender != nil && valueOf(sender.State.Log).Snapshot.Index == snapshot
	if !isNew || !isFromSender {
		return diagnosis{}
	}

	// The sender's voters are those of its snapshot only if its log has no later change.
	laterChanges, _ := configurationEntries(sender)
	sent, kept := configurationOf(sender), configurationOf(s.after)
	if len(laterChanges) > 0 || sent.Voters == kept.Voters {
		return diagnosis{}
	}
	return blameCause(s, ConfigurationFromLog, "installed a snapshot whose voters are %s, but kept the voters %s.",
		monitor.DescribeVoters(sent), monitor.DescribeVoters(kept))
}

// checkChange blames s if it accepts a change after which two majorities may not overlap.
func checkChange(s *step) diagnosis {
	if s.Do != doReconfigure || s.after.Accepted == nil {
		return diagnosis{}
	}

	// The previous change must be committed before the next one begins (diss. §4.1).
	oldIndexes, _ := configurationEntries(s.before)
	commitIndex := s.before.State.CommitIndex
	hasPendingChange := commitIndex != nil && len(oldIndexes) > 0 && slices.Max(oldIndexes) > *commitIndex
	if hasPendingChange {
		return blame(s, raft.RuleOneChangeAtATime,
			"accepted a membership change, although the one at index %d was not committed.", slices.Max(oldIndexes))
	}

	// Without a joint configuration, a change may add or remove only one voter.
	indexes, entries := configurationEntries(s.after)
	i := slices.Index(indexes, s.after.Accepted.Index)
	if i < 0 {
		return diagnosis{} // The node does not show the new entry.
	}
	isJoint := entries[i].Old != 0
	addedOrRemoved := entries[i].Voters ^ configurationOf(s.before).Voters
	if !isJoint && addedOrRemoved.Len() > 1 {
		return blame(s, raft.RuleJointConsensus, "changed several voters at once without a joint configuration.")
	}
	return diagnosis{}
}

// checkQuorum blames s if a leader commits entries that no quorum stores. latest holds each node's latest reply.
func checkQuorum(s *step, latest *[raft.MaxNodes + 1]*nodeproto.Reply) diagnosis {
	oldCommit, newCommit := valueOf(s.before.State.CommitIndex), valueOf(s.after.State.CommitIndex)
	commitsVisibleEntry := newCommit > oldCommit && entryTerm(s.after, newCommit) != 0
	if !s.wasLeaderOfTerm() || !commitsVisibleEntry {
		return diagnosis{}
	}

	// A joint configuration also needs a majority of the old voters (§6).
	indexes, entries := configurationEntries(s.after)
	for i, index := range indexes {
		old := raft.Configuration{Voters: entries[i].Old}
		isNewlyCommitted := oldCommit < index && index <= newCommit
		if isNewlyCommitted && old.Voters != 0 && !old.IsQuorum(possibleReplicas(latest, s.after, index)) {
			return blame(s, raft.RuleNeedsBothMajorities,
				"committed the joint configuration at index %d without a majority of the old voters %s.",
				index, monitor.DescribeVoters(old))
		}
	}

	// Implementations differ in when a configuration takes effect, so a quorum in any of these is enough.
	before, after := configurationOf(s.before), configurationOf(s.after)
	replicas := possibleReplicas(latest, s.after, newCommit)
	hasQuorum := func(c raft.Configuration) bool { return c.IsQuorum(replicas) }
	if hasQuorum(before) || hasQuorum(after) || slices.ContainsFunc(entries, hasQuorum) {
		return diagnosis{}
	}
	return blame(s, raft.RuleCommitNeedsMajority,
		"committed index %d, which only {%s} stored, although the voters are %s.",
		newCommit, replicas, monitor.DescribeVoters(before))
}

// possibleReplicas returns the nodes that may store the leader's entry at index. latest holds each node's latest reply.
func possibleReplicas(latest *[raft.MaxNodes + 1]*nodeproto.Reply, leader *nodeproto.Reply, index uint64) raft.NodeSet {
	term := entryTerm(leader, index)
	var nodes raft.NodeSet
	for id, reply := range latest {
		if reply != nil && mayStore(reply, index, term) {
			nodes = nodes.With(raft.NodeID(id))
		}
	}
	return nodes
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
	formats := map[string]string{
		"join":    "add %s as a voter",
		"learner": "add %s as a learner",
		"leave":   "remove %s",
		"members": "change the voters to {%s}",
	}
	verb, nodes, _ := strings.Cut(s.Command, " ")
	change := fmt.Sprintf(formats[verb], strings.ReplaceAll(nodes, " ", ", "))

	if s.after == nil || s.after.Accepted == nil {
		return "does not accept a request to " + change
	}
	return fmt.Sprintf("accepts a request to %s at index %d", change, s.after.Accepted.Index)
}
