package raft

// handleAppendEntries implements the receiver side of AppendEntries. The numbered comments are the steps of
// Figure 2. The raftengine calls emulate that library, and do nothing under the standard rules.
func (n *Node) handleAppendEntries(m *Message) {
	n.raftengineClearLog(m)
	n.maybeStepDown(m)

	// 1. Reply false if term < currentTerm (§5.1).
	isStale := m.Term < n.CurrentTerm && n.Rules.RejectsStaleLeaders
	if isStale {
		n.recordNote(NoteAppendStaleTerm, uint64(m.Term), uint64(n.CurrentTerm))
		n.maybeResetElectionTimer()
		n.rejectAppend(m, isStale)
		return
	}
	if !n.followSender(m) {
		return
	}

	// 2. Reply false if the log does not contain an entry at prevLogIndex whose term matches
	// prevLogTerm (§5.3).
	if !n.logMatchesAt(m.PrevLogIndex, m.PrevLogTerm) && n.Rules.ChecksPrevLog {
		n.notePrevLogMismatch(m)
		n.raftengineTruncateAtMismatch(m)
		n.rejectAppend(m, false) // The request is not stale, so the leader may lower nextIndex.
		return
	}

	if n.raftengineIgnoreDuplicate(m) {
		return
	}

	// 3. and 4. Delete any conflicting entries, and append the new ones (§5.3).
	n.appendNewEntries(m)

	// 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry).
	lastNew := m.PrevLogIndex + Index(len(m.Entries))
	n.followLeaderCommit(m, lastNew)

	n.acceptAppend(m, lastNew)
}

// followLeaderCommit commits and applies the entries that the AppendEntries m reports as committed. lastNew is
// the index through which m has shown the log to match the leader's.
func (n *Node) followLeaderCommit(m *Message, lastNew Index) {
	oldCommit := n.CommitIndex
	newCommit := min(m.LeaderCommit, n.Log.LastIndex())
	if n.Rules.ClampsCommit { // The entries after lastNew may be left over from an earlier leader (§5.3).
		newCommit = min(newCommit, lastNew)
	}

	if newCommit > oldCommit && !n.raftengineDefersCommit(m) {
		n.CommitIndex = newCommit
		n.recordNote(NoteCommitLearned, uint64(newCommit), uint64(m.LeaderCommit))
	}
	n.applyCommitted()
	n.checkRemoval(m, oldCommit)
}

// acceptAppend replies true to the AppendEntries m. The log matches the leader's through the index
// matched.
func (n *Node) acceptAppend(m *Message, matched Index) {
	// Report only the prefix that is known to match the leader's log, which can be shorter than
	// this node's log (Figure 2, §5.3).
	if !n.Rules.ReportsMatchedOnly {
		matched = n.Log.LastIndex()
	}

	n.send(Message{
		Type:       AppendEntriesReply,
		To:         m.From,
		Term:       n.CurrentTerm,
		OK:         true,
		MatchIndex: matched,
		Wipes:      n.wipes,

		// The reply echoes these fields, so that the leader can tell which request it answers.
		PrevLogIndex: m.PrevLogIndex,
		Round:        m.Round,
		Incarnation:  m.Incarnation,
		Confirm:      m.Confirm,
	})
	n.retryReadIndex(m)
}

// followSender makes the node a follower of the leader that sent m and resets the election timer.
// It returns false, and ignores m, if the node is itself a leader or m is meant for one of its
// earlier incarnations.
func (n *Node) followSender(m *Message) bool {
	if n.Role == Leader {
		// Two leaders can meet in one term only if Election Safety is already broken (§5.2).
		n.recordNote(NoteAppendToLeader, uint64(m.From), uint64(m.Term))
		return false
	}
	if n.raftengineStopBeforeFollowing() {
		return false
	}
	if n.ignoreEarlierIncarnation(m) {
		return false
	}
	n.learnMembership(m)

	if n.Role != Follower {
		// A candidate that hears from the leader of its term becomes a follower (§5.2).
		n.noteBecomingFollower(NoteLeaderRecognized, uint64(m.From), uint64(m.Term))
	}
	if n.Role != Follower || n.Leader != m.From {
		n.becomeFollower(n.CurrentTerm, m.From)
	}
	n.raftengineTakeDeferredSnapshot()

	n.ContactUntil = n.now + n.minElectionTimeout
	n.out.Election = Restart
	return true
}

// logMatchesAt reports whether the log has an entry with term t at index i. Entries covered by the
// snapshot are committed, so they always match (§7).
func (n *Node) logMatchesAt(i Index, t Term) bool {
	if i < n.Log.FirstIndex()-1 {
		return true
	}
	localTerm, known := n.Log.Term(i)
	return known && localTerm == t
}

// appendNewEntries adds the entries in m to the log and resolves conflicts (Figure 2, AppendEntries
// steps 3 and 4).
func (n *Node) appendNewEntries(m *Message) {
	if !n.Rules.KeepsMatchingEntries {
		n.truncateUnsafely(m.PrevLogIndex + 1)
	}
	existing, added := n.mergeEntries(m.PrevLogIndex+1, m.Entries)
	n.noteAppendOutcome(m, existing, added)

	// The entries that were added or deleted may include a configuration (§6).
	n.reconfigure()
}

// mergeEntries stores entries in the log, starting at index first. It returns the number of entries
// that it skipped because the log already had them, and the number that it added at the end.
func (n *Node) mergeEntries(first Index, entries []Entry) (existing, added int) {
	for offset, e := range entries {
		index := first + Index(offset)
		localTerm, isOccupied := n.Log.Term(index)

		// AppendEntries is idempotent, so a follower skips the entries that it already has (§5.5).
		isInSnapshot := index < n.Log.FirstIndex()
		isInLog := isOccupied && localTerm == e.Term
		if isInSnapshot || isInLog {
			existing++
			continue
		}

		// 3. If an existing entry conflicts with a new one, delete the existing entry and all that
		// follow it (§5.3). Two rules can each turn off a part of this step.
		remaining := entries[offset:]
		if isOccupied {
			if !n.Rules.TruncatesConflicts {
				n.recordNote(NoteConflictIgnored, uint64(index), uint64(localTerm), uint64(e.Term))
				continue
			}
			if !n.Rules.TruncatesTail {
				n.recordNote(NoteConflictReplaced, uint64(index), uint64(localTerm), uint64(e.Term))
				oldLast := n.Log.LastIndex()
				n.Log.Replace(index, remaining)
				return existing, int(n.Log.LastIndex() - oldLast)
			}
			n.recordNote(NoteConflict, uint64(index), uint64(localTerm), uint64(e.Term))
			n.Log.TruncateFrom(index)
		}

		// 4. Append any new entries not already in the log.
		n.Log.Append(remaining...)
		return existing, len(remaining)
	}
	return existing, 0
}

// noteAppendOutcome adds a note that says what the AppendEntries m did to the log. existing and added
// are the results of [Node.mergeEntries].
func (n *Node) noteAppendOutcome(m *Message, existing, added int) {
	switch {
	case added > 0:
		n.recordNote(NoteStored, uint64(added), uint64(n.Log.LastIndex()))
	case existing < len(m.Entries):
		// The notes about the conflicts already say what happened.
	case existing > 0:
		lastSent := m.PrevLogIndex + Index(len(m.Entries))
		n.recordNote(NoteAlreadyStored, uint64(existing), uint64(lastSent))
	case n.logMatchesAt(m.PrevLogIndex, m.PrevLogTerm):
		n.recordNote(NoteHeartbeatReceived, uint64(m.From), uint64(m.PrevLogIndex))
	default:
		// A heartbeat that does not match the log gets here only if the rule checksPrevLog is off.
		n.recordNote(NoteHeartbeatUnchecked, uint64(m.From), uint64(m.PrevLogIndex))
	}
}

// truncateUnsafely removes the entries from index i on, whether or not they conflict. It is called
// only when a rule is set to deviate from Raft.
func (n *Node) truncateUnsafely(i Index) {
	last := n.Log.LastIndex()
	if i > last {
		return
	}

	firstRemoved := max(i, n.Log.FirstIndex()) // The entries in the snapshot remain.
	if firstRemoved <= last {
		n.recordNote(NoteLogTruncated, uint64(firstRemoved), uint64(last))
	}
	n.Log.TruncateFrom(i)
	n.reconfigure()
}

// rejectAppend replies false to the AppendEntries m. The reply includes the hints that the leader
// needs to lower nextIndex (§5.3). stale means that m was rejected for its term, not for a log
// mismatch.
func (n *Node) rejectAppend(m *Message, stale bool) {
	reply := Message{
		Type:         AppendEntriesReply,
		To:           m.From,
		Term:         n.CurrentTerm,
		Stale:        stale,
		LastLogIndex: n.Log.LastIndex(),
		Wipes:        n.wipes,

		// The reply echoes these fields, so that the leader can tell which request it answers.
		PrevLogIndex: m.PrevLogIndex,
		Probe:        m.Probe,
		Round:        m.Round,
		Incarnation:  m.Incarnation,
		Confirm:      m.Confirm,
	}

	if n.Rules.FastBackup {
		if localTerm, known := n.Log.Term(m.PrevLogIndex); known {
			reply.ConflictTerm = localTerm
			reply.ConflictIndex = n.Log.FirstIndexOfTerm(m.PrevLogIndex)
		} else {
			reply.ConflictIndex = n.Log.LastIndex() + 1
		}
	}
	n.send(reply)
}

func (n *Node) notePrevLogMismatch(m *Message) {
	if t, known := n.Log.Term(m.PrevLogIndex); known {
		n.recordNote(NotePrevConflict, uint64(m.PrevLogIndex), uint64(t), uint64(m.PrevLogTerm))
		return
	}
	n.recordNote(NotePrevMissing, uint64(m.PrevLogIndex), uint64(n.Log.LastIndex()))
}
