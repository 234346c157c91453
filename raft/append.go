package raft

// handleAppendEntries implements the receiver side of AppendEntries (Figure 2).
func (n *Node) handleAppendEntries(m *Message) {
	n.raftengineClearLog(m)
	n.maybeStepDown(m)

	// 1. Reply false if term < currentTerm (§5.1).
	if m.Term < n.CurrentTerm && n.Rules.RejectsStaleLeaders {
		n.recordNote(NoteAppendStaleTerm, uint64(m.Term), uint64(n.CurrentTerm))
		n.maybeResetElectionTimer()
		n.rejectAppend(m, true)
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
		n.rejectAppend(m, false)
		return
	}

	if n.raftengineIgnoreDuplicate(m) {
		return
	}

	// Steps 3 and 4 of AppendEntries in Figure 2: delete conflicting entries and append the new
	// ones.
	n.appendNewEntries(m)

	// 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new
	// entry). Later entries may be left over from an earlier leader (§5.3).
	lastNew := m.PrevLogIndex + Index(len(m.Entries))
	limit := n.Log.LastIndex()
	if n.Rules.ClampsCommit {
		limit = min(limit, lastNew)
	}
	oldCommit := n.CommitIndex
	if to := min(m.LeaderCommit, limit); to > n.CommitIndex && !n.raftengineDefersCommit(m) {
		n.CommitIndex = to
		n.recordNote(NoteCommitLearned, uint64(to), uint64(m.LeaderCommit))
	}
	n.applyCommitted()
	n.checkRemoval(m, oldCommit)

	n.acceptAppend(m, lastNew)
}

// acceptAppend replies true to the AppendEntries m. The log matches the leader's through the index
// matched.
func (n *Node) acceptAppend(m *Message, matched Index) {
	// Report only the prefix that is known to match the leader's log, which can be shorter than
	// this node's log (Figure 2, §5.3).
	if !n.Rules.ReportsMatchedOnly {
		matched = n.Log.LastIndex()
	}
	n.send(Message{Type: AppendEntriesReply, To: m.From, Term: n.CurrentTerm, OK: true,
		PrevLogIndex: m.PrevLogIndex, MatchIndex: matched, Round: m.Round, Incarnation: m.Incarnation, Wipes: n.wipes, Confirm: m.Confirm})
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
	// A candidate that hears from the leader of its term becomes a follower (§5.2).
	if n.Role != Follower || n.Leader != m.From {
		if n.Role != Follower {
			n.noteBecomingFollower(NoteLeaderRecognized, uint64(m.From), uint64(m.Term))
		}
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
	at := m.PrevLogIndex + 1
	// AppendEntries is idempotent, so a follower skips entries that are already in its log (§5.5).
	if !n.Rules.KeepsMatchingEntries {
		n.truncateUnsafely(at)
	}
	existing, added := 0, 0
	for k, e := range m.Entries {
		i := at + Index(k)
		if i < n.Log.FirstIndex() {
			existing++ // The snapshot already covers this entry.
			continue
		}
		if localTerm, known := n.Log.Term(i); known {
			if localTerm == e.Term {
				existing++
				continue
			}
			if !n.Rules.TruncatesConflicts {
				n.recordNote(NoteConflictIgnored, uint64(i), uint64(localTerm), uint64(e.Term))
				continue
			}
			if !n.Rules.TruncatesTail {
				n.recordNote(NoteConflictReplaced, uint64(i), uint64(localTerm), uint64(e.Term))
				added = int(at) + len(m.Entries) - 1 - int(n.Log.LastIndex())
				n.Log.Replace(i, m.Entries[k:])
				break
			}
			// 3. If an existing entry conflicts with a new one, delete the existing
			// entry and all that follow it (§5.3)
			n.recordNote(NoteConflict, uint64(i), uint64(localTerm), uint64(e.Term))
			n.Log.TruncateFrom(i)
		}
		// 4. Append any new entries not already in the log
		added = len(m.Entries) - k
		n.Log.Append(m.Entries[k:]...)
		break
	}
	switch {
	case added > 0:
		n.recordNote(NoteStored, uint64(added), uint64(n.Log.LastIndex()))
	case existing < len(m.Entries): // The notes about the conflicts say what happened.
	case existing > 0:
		n.recordNote(NoteAlreadyStored, uint64(existing), uint64(m.PrevLogIndex)+uint64(len(m.Entries)))
	case n.logMatchesAt(m.PrevLogIndex, m.PrevLogTerm):
		n.recordNote(NoteHeartbeatReceived, uint64(m.From), uint64(m.PrevLogIndex))
	default:
		n.recordNote(NoteHeartbeatUnchecked, uint64(m.From), uint64(m.PrevLogIndex))
	}
	n.reconfigure()
}

// truncateUnsafely removes the entries from index i on, whether or not they conflict. It is called
// only when a rule is set to deviate from Raft.
func (n *Node) truncateUnsafely(i Index) {
	if last := n.Log.LastIndex(); i <= last {
		if first := max(i, n.Log.FirstIndex()); first <= last { // The entries in the snapshot remain.
			n.recordNote(NoteLogTruncated, uint64(first), uint64(last))
		}
		n.Log.TruncateFrom(i)
		n.reconfigure()
	}
}

// rejectAppend replies false to the AppendEntries m. The reply includes the hints that the leader
// needs to lower nextIndex (§5.3). stale means that m was rejected for its term, not for a log
// mismatch.
func (n *Node) rejectAppend(m *Message, stale bool) {
	reply := Message{Type: AppendEntriesReply, To: m.From, Term: n.CurrentTerm, Stale: stale,
		PrevLogIndex: m.PrevLogIndex, LastLogIndex: n.Log.LastIndex(), Probe: m.Probe, Round: m.Round, Incarnation: m.Incarnation, Wipes: n.wipes, Confirm: m.Confirm}
	if n.Rules.FastBackup {
		if t, known := n.Log.Term(m.PrevLogIndex); known {
			reply.ConflictTerm, reply.ConflictIndex = t, n.Log.FirstIndexOfTerm(m.PrevLogIndex)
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
