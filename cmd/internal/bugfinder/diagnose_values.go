package bugfinder

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/nodeproto"
)

// This file traces a bad value, such as an index in a panic or an empty snapshot, back to the step that wrote it.

var (
	// rangeError matches the Go runtime's messages about a bad index or length, and captures the first index, if any.
	rangeError      = regexp.MustCompile(`out of range(?: \[:*(-?\d+))?`)
	lastAppliedName = regexp.MustCompile(`(?i)(last_?applied|applied_?(index|idx))\w*$|\.applied$`)
	nextIndexName   = regexp.MustCompile(`(?i)next_?(ind|idx)`)
	snapshotName    = regexp.MustCompile(`(?i)snap`)
)

// lastAppliedIn returns the value of the variable that is named like lastApplied, and false if there is none.
func (h *history) lastAppliedIn(reply *nodeproto.Reply) (int64, bool) {
	for _, v := range reply.Variables {
		if n, err := strconv.ParseInt(v.Value, 10, 64); err == nil && lastAppliedName.MatchString(v.Name) {
			return n + int64(h.shift), true
		}
	}
	return 0, false
}

// tracePanic explains the panic in s. It blames an earlier step only if that step left a value that Figure 2
// rules out and that fits the panic's message.
func (h *history) tracePanic(s *step) diagnosis {
	v, state, match := s.received(), visibleState(s.before), rangeError.FindStringSubmatch(s.after.Fault.Message)
	if v.SnapshotBytes != nil && *v.SnapshotBytes == 0 && valueOf(v.LastLogIndex) > 0 {
		return h.traceEmptySnapshot(h.sender(s), *v.LastLogIndex)
	}
	if d := h.checkSentPrevLogIndex(s); d.step > 0 {
		return d
	}
	var index int64
	hasIndex := match != nil && match[1] != ""
	if hasIndex {
		index, _ = strconv.ParseInt(match[1], 10, 64) // The pattern admits only numbers.
	}
	if d := h.traceBadIndex(s, index, hasIndex); d.step > 0 {
		return d
	}
	if match == nil { // The node's own assertion may have noticed the effect of another mistake.
		if d := h.findSafetyMistake(); d.step > 0 {
			return d
		}
	}
	base := valueOf(state.Log).Snapshot.Index
	switch {
	case h.isStaleReply(s) && isLeader(s.before):
		return blameCause(s, IgnoresStaleReplies, "failed on a reply to a request from term %d, although it was in term %d.",
			h.termOfExchange(s), termOf(s.before)).withSender(h.sender(s))
	case match != nil && v.PrevLogIndex != nil && *v.PrevLogIndex < base:
		return blameCause(s, SnapshotIndexing, "failed on a request with prevLogIndex %d, which its snapshot through index %d covers.", *v.PrevLogIndex, base)
	case index < 0 && base > 0:
		return blameCause(s, SnapshotIndexing, "used a position before the start of its log, which follows a snapshot through index %d.", base)
	case s.Do != doTimer && s.Do != doTick:
		return blameCause(s, "", "failed on this input. Raftplay found no earlier mistake that explains the failure.").withSender(h.sender(s))
	}
	return diagnosis{} // Without an input, the bad value was already in the node's state.
}

// checkSentPrevLogIndex blames the sender of the entries that s delivers if their prevLogIndex is outside the sender's log.
func (h *history) checkSentPrevLogIndex(s *step) diagnosis {
	v := s.received()
	if len(v.Entries) == 0 || v.PrevLogIndex == nil {
		return diagnosis{}
	}
	if h.shift > 0 || h.isMisread {
		return diagnosis{}
	}
	sender := h.sender(s)
	before, after := visibleState(sender.before).Log, visibleState(sender.after).Log
	if before == nil || after == nil {
		return diagnosis{}
	}
	if prev := *v.PrevLogIndex; before.Snapshot.Index <= prev && prev <= max(endOf(before), endOf(after)) {
		return diagnosis{}
	}
	return blameCause(sender, SendsOwnLog, "sent entries with a prevLogIndex outside its own log, which starts after index %d and ends at index %d.",
		after.Snapshot.Index, endOf(after))
}

// isRequest reports whether s delivers a request.
func (s *step) isRequest() bool { return s.Do == doDeliver && !s.isReply() }

// traceBadIndex looks for the step that wrote a nextIndex, a commit index or a lastApplied that explains the panic in s. index is
// the position that was out of range, or 0 if hasIndex is false because the panic's message gives none.
func (h *history) traceBadIndex(s *step, index int64, hasIndex bool) diagnosis {
	mayBeLow, mayBeHigh := !hasIndex || index < 0, index >= 0
	if s.Do != doRestart && visibleState(s.before).Log != nil && !h.isMisread {
		if d := h.traceNextIndex(s, mayBeLow, mayBeHigh); d.step > 0 && !s.isRequest() {
			return d
		}
		if d := h.traceCommitIndex(s); d.step > 0 && mayBeHigh {
			return d
		}
		if d := h.traceLastApplied(s, index); d.step > 0 {
			return d
		}
	}
	mayUseNextIndex := isLeader(s.before) && !s.isRequest()
	if index >= 0 || !mayUseNextIndex {
		return diagnosis{}
	}
	if w := h.writer(s, hasNegativeNextIndex); w != nil && w != s {
		return h.blameNextIndex(w, "made a nextIndex negative")
	}
	return diagnosis{}
}

// traceLastApplied looks for the step that left lastApplied before the start of the log, if that explains why the position index
// was out of range in s. The node's log before s must be visible.
func (h *history) traceLastApplied(s *step, index int64) diagnosis {
	isBehind := func(reply *nodeproto.Reply) bool {
		applied, ok := h.lastAppliedIn(reply)
		return ok && applied < int64(valueOf(visibleState(reply).Log).Snapshot.Index)
	}
	if index >= 0 || !isBehind(s.before) {
		return diagnosis{}
	}
	applied, _ := h.lastAppliedIn(s.before)
	base := visibleState(s.before).Log.Snapshot.Index
	// The next entry to apply is at this position, or at the one before it if the log has no placeholder.
	if position := applied + 1 - int64(base); index != position && index != position-1 {
		return diagnosis{}
	}
	hasOtherUseForLog := s.isRequest() || isLeader(s.before)
	stackShowsApplier := strings.Contains(strings.ToLower(strings.Join(s.after.Fault.Stack, " ")), "appl")
	if hasOtherUseForLog && !stackShowsApplier {
		return diagnosis{}
	}
	w := h.writer(s, isBehind)
	if w == nil {
		return diagnosis{}
	}
	return blameCause(w, AppliesInOrder, "left lastApplied at %d, although its log starts at index %d.", applied, base+1)
}

// traceStorageGap looks for an already committed snapshot at which the stored log ends, although the node kept later entries in memory.
func (h *history) traceStorageGap(s *step) diagnosis {
	var end uint64
	_, err := fmt.Sscanf(s.after.Fault.Message, nodeproto.StorageGap+" %d", &end)
	w := h.latest(s, func(e *step) bool {
		v, log := e.received(), visibleState(e.after).Log
		if v.Type != "InstallSnapshot" || valueOf(v.LastLogIndex) != end {
			return false
		}
		return log != nil && log.Snapshot.Index == end && endOf(log) > end
	})
	if err != nil || w == nil || valueOf(visibleState(w.before).CommitIndex) < end {
		return diagnosis{}
	}
	return blame(w, raft.RuleIgnoresOldSnapshots, "installed the snapshot through index %d, although it had already committed that index. "+
		"The snapshot replaced its stored log, and it did not store the later entries again.", end)
}

// traceNextIndex looks for the step that moved a nextIndex of the leader in s outside its log. It skips a value with
// which the leader has since sent a request, because the leader evidently copes with that value.
func (h *history) traceNextIndex(s *step, mayBeLow, mayBeHigh bool) diagnosis {
	for _, follower := range h.nodes.IDs() {
		isInvalid := func(reply *nodeproto.Reply) bool {
			p, ok := progressOf(reply, follower)
			log := visibleState(reply).Log
			if !ok || log == nil {
				return false
			}
			next := p.NextIndex + h.shift
			if next == 0 {
				return mayBeLow
			}
			return mayBeHigh && next > endOf(log)+1
		}
		p, _ := progressOf(s.before, follower)
		w := h.writer(s, func(reply *nodeproto.Reply) bool {
			q, _ := progressOf(reply, follower)
			return isInvalid(reply) && q.NextIndex == p.NextIndex
		})
		if w == nil || w == s {
			continue
		}
		if h.latestBetween(w, s, func(e *step) bool { return e.sendsRequestTo(follower) }) != nil {
			continue
		}
		if p.NextIndex+h.shift == 0 {
			return h.blameNextIndex(w, fmt.Sprintf("set nextIndex for %s to less than 1", follower))
		}
		return h.blameNextIndex(w, fmt.Sprintf("set nextIndex for %s to %d, although its own log ends at index %d%s", follower, p.NextIndex+h.shift,
			endOf(visibleState(w.after).Log), strings.Repeat(" (counting from 1, unlike its variables)", int(h.shift))))
	}
	return diagnosis{}
}

// sendsRequestTo reports whether the node sends a request to peer in s.
func (s *step) sendsRequestTo(peer raft.NodeID) bool {
	return slices.ContainsFunc(s.after.Messages, func(m nodeproto.Message) bool { return raft.NodeID(m.To) == peer && !m.Reply })
}

// hasNegativeNextIndex looks at the variables, because a [nodeproto.State] cannot hold a negative index.
func hasNegativeNextIndex(reply *nodeproto.Reply) bool {
	return slices.ContainsFunc(reply.Variables, func(v nodeproto.Variable) bool {
		return nextIndexName.MatchString(v.Name) && strings.Contains(v.Value, "-")
	})
}

// blameNextIndex blames s for the write that the clause describes, and names the message that caused it.
func (h *history) blameNextIndex(s *step, clause string) diagnosis {
	d := blameCause(s, NextIndexInLog, "%s.", clause)
	if h.isStaleReply(s) {
		d = blameCause(s, IgnoresStaleReplies,
			"%s. It was in term %d, but acted on a reply to a request from term %d.", clause, termOf(s.before), h.termOfExchange(s))
	}
	return d.withSender(h.sender(s))
}

// traceCommitIndex looks for the step after which the commit index of the node in s was beyond the end of its log.
func (h *history) traceCommitIndex(s *step) diagnosis {
	w := h.writer(s, func(reply *nodeproto.Reply) bool {
		state := visibleState(reply)
		return state.Log != nil && valueOf(state.CommitIndex) > endOf(state.Log)
	})
	if w == nil || w == s {
		return diagnosis{}
	}
	if d := h.findSafetyMistake(); d.step > 0 && d.step <= w.ID {
		return d
	}
	state := visibleState(w.after)
	if valueOf(visibleState(w.before).CommitIndex) == *state.CommitIndex {
		return diagnosis{}
	}
	return blame(w, raft.RuleClampsCommit, "set its commit index to %d, although its log ends at index %d.",
		*state.CommitIndex+h.shift, endOf(state.Log)).withSender(h.sender(w))
}

// traceEmptySnapshot explains why the node had no data for its snapshot through index when it needed the data in s.
func (h *history) traceEmptySnapshot(s *step, index uint64) diagnosis {
	return cmp.Or(h.traceLostSnapshot(s), blameCause(s, PersistsSnapshot, "used an empty snapshot for index %d.", index))
}

// traceLostSnapshot looks for the step in which the node of s permanently lost its snapshot's data, by erasing it from stable
// storage or by not loading it after a restart. It ignores other steps that empty a variable, because that variable may be temporary.
func (h *history) traceLostSnapshot(s *step) (d diagnosis) {
	hasData := func(reply *nodeproto.Reply, name string) bool {
		return slices.ContainsFunc(reply.Variables, func(v nodeproto.Variable) bool {
			return v.Name == name && strings.HasSuffix(v.Value, " bytes") && v.Value != "0 bytes"
		})
	}
	for _, v := range s.after.Variables {
		if !snapshotName.MatchString(v.Name) || v.Value != "0 bytes" {
			continue
		}
		switch w := h.latest(s, func(e *step) bool { return hasData(e.before, v.Name) }); {
		case w == nil:
		case d.step > 0 && d.step < w.ID: // Another variable lost its data earlier.
		case v.Name == nodeproto.StoredSnapshot:
			d = blameCause(w, PersistsSnapshot, "erased the snapshot in its stable storage, and later needed it.")
		case w.Do == doRestart && d.step != w.ID:
			d = blameCause(w, PersistsSnapshot, "did not load its snapshot when it restarted, and later used an empty one.")
		}
	}
	return d
}

// deliveryOf returns the step since the node's last start that delivered the snapshot that s applies last, or nil.
func (h *history) deliveryOf(s *step) (delivery *step, snapshot nodeproto.Applied) {
	for _, a := range s.after.Applied {
		if a.Snapshot != nil {
			snapshot = a
		}
	}
	delivery = h.latest(s, func(e *step) bool {
		if e.Do == doRestart {
			return true
		}
		v := e.received()
		mayHaveSameIndex := v.LastLogIndex == nil || *v.LastLogIndex == snapshot.Index
		return v.Type == "InstallSnapshot" && mayHaveSameIndex
	})
	if delivery != nil && delivery.Do == doRestart {
		return nil, snapshot
	}
	return delivery, snapshot
}

// traceWrongSnapshot explains why s passed a snapshot with the wrong data to the state machine.
func (h *history) traceWrongSnapshot(s *step) diagnosis {
	delivery, snapshot := h.deliveryOf(s)
	switch isEmpty := valueOf(snapshot.Snapshot) == ""; {
	case delivery == nil && isEmpty:
		return h.traceEmptySnapshot(s, snapshot.Index)
	case s.Do == doRestart:
		return blameCause(s, PersistsSnapshot, "recovered a snapshot whose data does not belong to index %d.", snapshot.Index)
	case delivery == nil || !isEmpty:
		return diagnosis{}
	case delivery.received().SnapshotBytes == nil:
		return h.traceLostSnapshot(h.sender(delivery))
	case *delivery.received().SnapshotBytes == 0:
		return h.traceEmptySnapshot(h.sender(delivery), snapshot.Index)
	}
	return cmp.Or(h.traceLostSnapshot(s), blameCause(s, "", "received a snapshot with data, but passed an empty one to its state machine."))
}

// appliedBefore returns the last index that s.node had applied before s.
func (h *history) appliedBefore(s *step) uint64 {
	e := h.latest(s, func(e *step) bool {
		if e.Do == doRestart {
			return true
		}
		return e != s && len(e.after.Applied) > 0
	})
	if e == nil || e == s || len(e.after.Applied) == 0 {
		return 0
	}
	return e.after.Applied[len(e.after.Applied)-1].Index
}

// traceStaleSnapshot explains why s took the state machine back to an earlier snapshot.
func (h *history) traceStaleSnapshot(s *step) diagnosis {
	if d := h.findLogMistake(); d.cause == ruleCause(raft.RuleAppliesCommittedOnly) {
		return d // The snapshot is current, and the state machine had run ahead.
	}
	delivery, snapshot := h.deliveryOf(s)
	if delivery == nil && s.Do == doDeliver && s.received().Type == "" {
		delivery = s
	}
	if delivery != nil {
		if known := max(h.appliedBefore(delivery), valueOf(visibleState(delivery.before).CommitIndex)); known > snapshot.Index {
			return blame(delivery, raft.RuleIgnoresOldSnapshots,
				"accepted a snapshot through index %d, although it had already committed index %d.", snapshot.Index, known)
		}
	}
	return blameCause(s, AppliesInOrder, "passed a snapshot through index %d to its state machine after later entries had overtaken it.", snapshot.Index)
}

// blameLateApply blames s if a goroutine resumes in it and applies something that the state machine has passed during the pause.
func (h *history) blameLateApply(s *step) diagnosis {
	other := h.latest(s, func(e *step) bool { return e != s && len(e.after.Applied) > 0 })
	if other == nil || s.received().Type == "InstallSnapshot" {
		return diagnosis{}
	}
	if s.after.Applied[0].Index > h.appliedBefore(s) {
		return diagnosis{}
	}
	resumes := len(s.after.Paused) < len(s.before.Paused)
	wasPausedDuringOther := slices.Equal(other.before.Paused, s.before.Paused)
	if !resumes || !wasPausedDuringOther {
		return diagnosis{}
	}
	held, later, names := s.after.Applied[0], other.after.Applied[0], map[bool]string{false: "the command at", true: "the snapshot through"}
	return blameCause(s, SerializesApplies, "applied %s index %d, which a paused goroutine held while %s index %d overtook it.",
		names[held.Snapshot != nil], held.Index, names[later.Snapshot != nil], later.Index)
}

// traceApplyOrder explains why s skipped or repeated an index.
func (h *history) traceApplyOrder(s *step) diagnosis {
	unexplained := blameCause(s, AppliesInOrder, "did not continue with the index that follows the last one in its state machine.")
	if len(s.after.Applied) == 0 || s.after.Applied[0].Snapshot != nil {
		return unexplained
	}
	reached, first := h.appliedBefore(s), s.after.Applied[0].Index
	restart := h.latest(s, func(e *step) bool { return e.Do == doRestart })
	skipsSnapshot := reached == 0 && first > 1 && h.isSnapshotIndex(first-1)
	if restart != nil && skipsSnapshot {
		return cmp.Or(h.traceLostSnapshot(s), blameCause(restart, PersistsSnapshot, "restarted without its snapshot through index %d.", first-1))
	}
	if first > reached {
		return unexplained
	}
	return cmp.Or(h.traceLowLastApplied(s, first), h.traceLoweredCommitIndex(s, first), unexplained)
}

// traceLowLastApplied looks for the step that lowered lastApplied, or failed to raise it, so that s applied index again.
func (h *history) traceLowLastApplied(s *step, index uint64) diagnosis {
	w := h.writer(s, func(reply *nodeproto.Reply) bool {
		applied, ok := h.lastAppliedIn(reply)
		return ok && applied == int64(index)-1
	})
	if w == nil || w == s {
		return diagnosis{}
	}
	install := h.latest(s, func(e *step) bool {
		return slices.ContainsFunc(e.after.Applied, func(a nodeproto.Applied) bool { return a.Snapshot != nil && a.Index >= index })
	})
	if install != nil && install != s && install.ID >= w.ID {
		return blameCause(install, AppliesInOrder, "left lastApplied at %d, although it gave its state machine a later snapshot.", index-1)
	}
	if old, _ := h.lastAppliedIn(w.before); old >= int64(index) && w.Do != doRestart {
		return blameCause(w, AppliesInOrder, "lowered lastApplied from %d to %d.", old, index-1)
	}
	return diagnosis{}
}

// traceLoweredCommitIndex looks for the step since the node's last start that lowered its commit index, so that s applied index again.
func (h *history) traceLoweredCommitIndex(s *step, index uint64) diagnosis {
	w := h.latest(s, func(e *step) bool {
		if e.Do == doRestart {
			return true
		}
		before, after := visibleState(e.before).CommitIndex, visibleState(e.after).CommitIndex
		return after != nil && *after < index && valueOf(before) >= index
	})
	if w == nil || w.Do == doRestart {
		return diagnosis{}
	}
	return blameCause(w, AppliesInOrder, "lowered its commit index to %d, and later applied index %d again.", *visibleState(w.after).CommitIndex+h.shift, index)
}

// blameMissingPersist moves the blame for state that a restart lost to the step that created the state, if that state never reached stable storage.
func (r *run) blameMissingPersist(d diagnosis) diagnosis {
	if d.step == 0 || r.steps[d.step-1].Do != doRestart || r.steps[d.step-1].before.StoredHash == "" {
		return d
	}
	h, restart := &history{steps: r.steps}, &r.steps[d.step-1]
	logEnd := func(reply *nodeproto.Reply) uint64 { return endOf(cmp.Or(visibleState(reply).Log, &nodeproto.Log{})) }
	w := map[Cause]*step{
		ruleCause(raft.RulePersistsTerm): h.writer(restart, func(reply *nodeproto.Reply) bool { return termOf(reply) > termOf(restart.after) }),
		ruleCause(raft.RulePersistsVote): h.latest(restart, func(e *step) bool { return len(e.votes) > 0 }),
		ruleCause(raft.RulePersistsLog):  h.writer(restart, func(reply *nodeproto.Reply) bool { return logEnd(reply) > logEnd(restart.after) }),
	}[d.cause]
	if w == nil || w.Do == doRestart {
		return d
	}
	what := strings.ToLower(strings.TrimPrefix(string(d.cause), "persists"))
	stored := restart.before.StoredHash
	isUnstored := w.before.StoredHash == stored
	if !isUnstored && what == "vote" {
		isUnstored = w.after.StoredHash == stored && r.storesTermWithoutVote(w)
	}
	if !isUnstored {
		return d
	}
	return blameCause(w, d.cause, "did not persist the change to its %s in this step, and lost it in the crash.", what)
}

// storesTermWithoutVote reports whether w stores a new term but leaves out the vote. The stored state is then the same for any candidate.
func (r *run) storesTermWithoutVote(w *step) bool {
	return termOf(w.before) != termOf(w.after) && r.storedHashAfterVote(n1, w) == r.storedHashAfterVote(n3, w)
}

// storedHashAfterVote returns the stored state of a new node that has voted for candidate in the same role as in w.
// If that fails, it returns the candidate's name.
func (r *run) storedHashAfterVote(candidate raft.NodeID, w *step) string {
	voter := map[bool]raft.NodeID{false: candidate, true: n2}[w.Do == doDeliver]
	if r = r.search.start(3, 0); r != nil {
		r.campaign(candidate)
		if r.deliver(candidate, voter); r.oracle.Vote(voter, r.term(voter)).Node == candidate {
			return r.replies[voter].StoredHash
		}
	}
	return candidate.String()
}
