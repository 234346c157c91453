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
	// The sender is at fault if the message itself is malformed.
	v := s.received()
	isEmptySnapshot := v.SnapshotBytes != nil && *v.SnapshotBytes == 0 && valueOf(v.LastLogIndex) > 0
	if isEmptySnapshot {
		return h.traceEmptySnapshot(h.sender(s), *v.LastLogIndex)
	}
	if d := h.checkSentPrevLogIndex(s); d.blamesStep() {
		return d
	}

	index, hasIndex := parseBadIndex(s.after.Fault.Message)
	if d := h.traceBadIndex(s, index, hasIndex); d.blamesStep() {
		return d
	}

	// The node's own assertion may have noticed the effect of another mistake.
	if !rangeError.MatchString(s.after.Fault.Message) {
		if d := h.findSafetyMistake(); d.blamesStep() {
			return d
		}
	}
	return h.blamePanickingStep(s, index)
}

// parseBadIndex returns the index that was out of range according to a panic's message, and false if it names none.
func parseBadIndex(message string) (index int64, ok bool) {
	match := rangeError.FindStringSubmatch(message)
	if match == nil || match[1] == "" {
		return 0, false
	}
	index, _ = strconv.ParseInt(match[1], 10, 64) // The pattern admits only numbers.
	return index, true
}

// blamePanickingStep diagnoses a panic in s that no earlier step explains. index is the position that was out of range,
// or 0 if the panic's message gives none.
func (h *history) blamePanickingStep(s *step, index int64) diagnosis {
	isRangeError := rangeError.MatchString(s.after.Fault.Message)
	prev := s.received().PrevLogIndex
	snapshot := valueOf(visibleState(s.before).Log).Snapshot.Index

	switch {
	case h.isStaleReply(s) && isLeader(s.before):
		d := blameCause(s, IgnoresStaleReplies,
			"failed on a reply to a request from term %d, although it was in term %d.",
			h.termOfExchange(s), termOf(s.before))
		return d.withSender(h.sender(s))

	case isRangeError && prev != nil && *prev < snapshot:
		return blameCause(s, SnapshotIndexing,
			"failed on a request with prevLogIndex %d, which its snapshot through index %d covers.", *prev, snapshot)

	case index < 0 && snapshot > 0:
		return blameCause(s, SnapshotIndexing,
			"used a position before the start of its log, which follows a snapshot through index %d.", snapshot)

	case s.Do == doTimer || s.Do == doTick:
		return diagnosis{} // Without an input, the bad value was already in the node's state.
	}

	d := blameCause(s, "", "failed on this input. Raftplay found no earlier mistake that explains the failure.")
	return d.withSender(h.sender(s))
}

// checkSentPrevLogIndex blames the sender of the entries that s delivers if their prevLogIndex is
// outside the sender's log.
func (h *history) checkSentPrevLogIndex(s *step) diagnosis {
	v := s.received()
	if len(v.Entries) == 0 || v.PrevLogIndex == nil {
		return diagnosis{}
	}
	if h.shift > 0 || h.isMisread {
		return diagnosis{} // The indexes of the sender's log are unreliable.
	}

	sender := h.sender(s)
	before, after := visibleState(sender.before).Log, visibleState(sender.after).Log
	if before == nil || after == nil {
		return diagnosis{}
	}

	// The sender may have built the request at any point of its step, so both logs count.
	prev := *v.PrevLogIndex
	isInLog := before.Snapshot.Index <= prev && prev <= max(endOf(before), endOf(after))
	if isInLog {
		return diagnosis{}
	}
	return blameCause(sender, SendsOwnLog,
		"sent entries with a prevLogIndex outside its own log, which starts after index %d and ends at index %d.",
		after.Snapshot.Index, endOf(after))
}

// isRequest reports whether s delivers a request.
func (s *step) isRequest() bool { return s.Do == doDeliver && !s.isReply() }

// traceBadIndex looks for the step that wrote a nextIndex, a commit index or a lastApplied that explains the panic in
// s. index is the position that was out of range, or 0 if hasIndex is false because the panic's message gives none.
func (h *history) traceBadIndex(s *step, index int64, hasIndex bool) diagnosis {
	// A negative position lies before the start of the log, and any other beyond its end. An unknown one can be either.
	mayBeLow := !hasIndex || index < 0
	mayBeHigh := index >= 0

	isLogKnown := s.Do != doRestart && visibleState(s.before).Log != nil && !h.isMisread
	if isLogKnown {
		// The handler of a request has no use for nextIndex.
		if d := h.traceNextIndex(s, mayBeLow, mayBeHigh); d.blamesStep() && !s.isRequest() {
			return d
		}
		if d := h.traceCommitIndex(s); d.blamesStep() && mayBeHigh {
			return d
		}
		if d := h.traceLastApplied(s, index); d.blamesStep() {
			return d
		}
	}

	// A negative nextIndex is wrong whatever the log holds.
	mayUseNextIndex := isLeader(s.before) && !s.isRequest()
	if index >= 0 || !mayUseNextIndex {
		return diagnosis{}
	}
	if culprit := h.writer(s, hasNegativeNextIndex); culprit != nil && culprit != s {
		return h.blameNextIndex(culprit, "made a nextIndex negative")
	}
	return diagnosis{}
}

// traceLastApplied looks for the step that left lastApplied before the start of the log, if that explains why the
// position index was out of range in s. The node's log before s must be visible.
func (h *history) traceLastApplied(s *step, index int64) diagnosis {
	isBehind := func(reply *nodeproto.Reply) bool {
		applied, ok := h.lastAppliedIn(reply)
		return ok && applied < int64(valueOf(visibleState(reply).Log).Snapshot.Index)
	}
	if index >= 0 || !isBehind(s.before) {
		return diagnosis{}
	}

	// The next entry to apply is at this position, or at the one before it if the log has no placeholder.
	applied, _ := h.lastAppliedIn(s.before)
	base := visibleState(s.before).Log.Snapshot.Index
	position := applied + 1 - int64(base)
	if index != position && index != position-1 {
		return diagnosis{}
	}

	// Other code could have used that position by chance, so the stack must then name a function such as "applier".
	hasOtherUseForLog := s.isRequest() || isLeader(s.before)
	stack := strings.ToLower(strings.Join(s.after.Fault.Stack, " "))
	if hasOtherUseForLog && !strings.Contains(stack, "appl") {
		return diagnosis{}
	}

	culprit := h.writer(s, isBehind)
	if culprit == nil {
		return diagnosis{}
	}
	return blameCause(culprit, AppliesInOrder, "left lastApplied at %d, although its log starts at index %d.",
		applied, base+1)
}

// traceStorageGap looks for an already committed snapshot at which the stored log ends, although the node kept
// later entries in memory.
func (h *history) traceStorageGap(s *step) diagnosis {
	var storedEnd uint64 // The fault's message gives the last index of the stored log.
	if _, err := fmt.Sscanf(s.after.Fault.Message, nodeproto.StorageGap+" %d", &storedEnd); err != nil {
		return diagnosis{}
	}

	install := h.latest(s, func(e *step) bool {
		request := e.received()
		if request.Type != "InstallSnapshot" || valueOf(request.LastLogIndex) != storedEnd {
			return false
		}
		log := visibleState(e.after).Log
		return log != nil && log.Snapshot.Index == storedEnd && endOf(log) > storedEnd
	})
	if install == nil {
		return diagnosis{}
	}
	wasCommitted := valueOf(visibleState(install.before).CommitIndex) >= storedEnd
	if !wasCommitted {
		return diagnosis{}
	}

	return blame(install, raft.RuleIgnoresOldSnapshots,
		"installed the snapshot through index %d, although it had already committed that index. "+
			"The snapshot replaced its stored log, and it did not store the later entries again.", storedEnd)
}

// traceNextIndex looks for the step that moved a nextIndex of the leader in s outside its log. mayBeLow and mayBeHigh
// say whether a value before the start of the log, or beyond its end, would explain the panic in s.
func (h *history) traceNextIndex(s *step, mayBeLow, mayBeHigh bool) diagnosis {
	for _, follower := range h.nodes.IDs() {
		final, _ := progressOf(s.before, follower)
		next := final.NextIndex + h.shift // This counts from 1, so 0 lies before the start of the log.

		// hasBadValue reports whether reply shows the final nextIndex, and that value is outside the reply's log.
		hasBadValue := func(reply *nodeproto.Reply) bool {
			progress, ok := progressOf(reply, follower)
			log := visibleState(reply).Log
			if !ok || log == nil || progress.NextIndex != final.NextIndex {
				return false
			}
			if next == 0 {
				return mayBeLow
			}
			return mayBeHigh && next > endOf(log)+1
		}
		culprit := h.writer(s, hasBadValue)
		if culprit == nil || culprit == s {
			continue
		}

		// A leader that has since sent the follower a request evidently copes with the value.
		laterRequest := h.latestBetween(culprit, s, func(e *step) bool { return e.sendsRequestTo(follower) })
		if laterRequest == nil {
			return h.blameNextIndex(culprit, h.describeBadNextIndex(culprit, follower, next))
		}
	}
	return diagnosis{}
}

// describeBadNextIndex returns the clause for the step s, which sets the follower's nextIndex to next. That value
// counts from 1, and is outside the leader's visible log.
func (h *history) describeBadNextIndex(s *step, follower raft.NodeID, next uint64) string {
	if next == 0 {
		return fmt.Sprintf("set nextIndex for %s to less than 1", follower)
	}

	end := endOf(visibleState(s.after).Log)
	clause := fmt.Sprintf("set nextIndex for %s to %d, although its own log ends at index %d", follower, next, end)
	if h.shift > 0 {
		clause += " (counting from 1, unlike its variables)"
	}
	return clause
}

// sendsRequestTo reports whether the node sends a request to peer in s.
func (s *step) sendsRequestTo(peer raft.NodeID) bool {
	isRequestToPeer := func(m nodeproto.Message) bool { return raft.NodeID(m.To) == peer && !m.Reply }
	return slices.ContainsFunc(s.after.Messages, isRequestToPeer)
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
			"%s. It was in term %d, but acted on a reply to a request from term %d.",
			clause, termOf(s.before), h.termOfExchange(s))
	}
	return d.withSender(h.sender(s))
}

// traceCommitIndex looks for the step after which the commit index of the node in s was beyond the end of its log.
func (h *history) traceCommitIndex(s *step) diagnosis {
	culprit := h.writer(s, func(reply *nodeproto.Reply) bool {
		state := visibleState(reply)
		return state.Log != nil && valueOf(state.CommitIndex) > endOf(state.Log)
	})
	if culprit == nil || culprit == s {
		return diagnosis{}
	}

	// Another mistake may have cost the node its committed entries.
	if d := h.findSafetyMistake(); d.blamesStep() && d.step <= culprit.ID {
		return d
	}

	before, after := visibleState(culprit.before), visibleState(culprit.after)
	if valueOf(before.CommitIndex) == *after.CommitIndex {
		return diagnosis{} // The step changed the log, not the commit index.
	}
	d := blame(culprit, raft.RuleClampsCommit, "set its commit index to %d, although its log ends at index %d.",
		*after.CommitIndex+h.shift, endOf(after.Log))
	return d.withSender(h.sender(culprit))
}

// traceEmptySnapshot explains why the node had no data for its snapshot through index when it needed the data in s.
func (h *history) traceEmptySnapshot(s *step, index uint64) diagnosis {
	unexplained := blameCause(s, PersistsSnapshot, "used an empty snapshot for index %d.", index)
	return cmp.Or(h.traceLostSnapshot(s), unexplained)
}

// traceLostSnapshot looks for the step in which the node of s permanently lost its snapshot's data, by erasing it from
// stable storage or by not loading it after a restart. It ignores other steps that empty a variable, because that
// variable may be temporary.
func (h *history) traceLostSnapshot(s *step) diagnosis {
	var earliest diagnosis
	for _, v := range s.after.Variables {
		if !snapshotName.MatchString(v.Name) || v.Value != emptyByteSlice {
			continue
		}
		loss := h.latest(s, func(e *step) bool { return variableHasBytes(e.before, v.Name) })
		if loss == nil {
			continue
		}
		if earliest.blamesStep() && earliest.step < loss.ID {
			continue // Another variable lost its data earlier.
		}

		// Within one step, a loss from stable storage takes precedence.
		if v.Name == nodeproto.StoredSnapshot {
			earliest = blameCause(loss, PersistsSnapshot,
				"erased the snapshot in its stable storage, and later needed it.")
		} else if loss.Do == doRestart && earliest.step != loss.ID {
			earliest = blameCause(loss, PersistsSnapshot,
				"did not load its snapshot when it restarted, and later used an empty one.")
		}
	}
	return earliest
}

// emptyByteSlice is the value that a host reports for a variable that is an empty slice of bytes.
const emptyByteSlice = "0 bytes"

// variableHasBytes reports whether the named variable in reply is a slice of bytes that is not empty.
func variableHasBytes(reply *nodeproto.Reply, name string) bool {
	return slices.ContainsFunc(reply.Variables, func(v nodeproto.Variable) bool {
		return v.Name == name && strings.HasSuffix(v.Value, " bytes") && v.Value != emptyByteSlice
	})
}

// latestSinceStart is like [history.latest], but considers only the steps after the node's last restart.
func (h *history) latestSinceStart(s *step, matches func(*step) bool) *step {
	found := h.latest(s, func(e *step) bool { return e.Do == doRestart || matches(e) })
	if found == nil || found.Do == doRestart {
		return nil
	}
	return found
}

// deliveryOf returns the last snapshot that s applies, and the step since the node's last start
// that delivered it, or nil.
func (h *history) deliveryOf(s *step) (delivery *step, snapshot nodeproto.Applied) {
	for _, a := range s.after.Applied {
		if a.Snapshot != nil {
			snapshot = a
		}
	}

	delivery = h.latestSinceStart(s, func(e *step) bool {
		v := e.received()
		mayHaveSameIndex := v.LastLogIndex == nil || *v.LastLogIndex == snapshot.Index
		return v.Type == "InstallSnapshot" && mayHaveSameIndex
	})
	return delivery, snapshot
}

// traceWrongSnapshot explains why s passed a snapshot with the wrong data to the state machine.
func (h *history) traceWrongSnapshot(s *step) diagnosis {
	delivery, snapshot := h.deliveryOf(s)
	isEmpty := valueOf(snapshot.Snapshot) == ""
	switch {
	case delivery == nil && isEmpty:
		return h.traceEmptySnapshot(s, snapshot.Index)
	case s.Do == doRestart:
		return blameCause(s, PersistsSnapshot, "recovered a snapshot whose data does not belong to index %d.",
			snapshot.Index)
	case delivery == nil || !isEmpty:
		return diagnosis{}
	}

	// The empty snapshot came from another node. Its size in the message, if known, shows which node lost the data.
	sentBytes := delivery.received().SnapshotBytes
	if sentBytes == nil {
		return h.traceLostSnapshot(h.sender(delivery))
	}
	if *sentBytes == 0 {
		return h.traceEmptySnapshot(h.sender(delivery), snapshot.Index)
	}
	unexplained := blameCause(s, "", "received a snapshot with data, but passed an empty one to its state machine.")
	return cmp.Or(h.traceLostSnapshot(s), unexplained)
}

// appliedBefore returns the last index that s.node had applied before s and since its last start, or 0.
func (h *history) appliedBefore(s *step) uint64 {
	last := h.latest(s, func(e *step) bool {
		if e.Do == doRestart {
			return true // A restart resets the state machine, and may itself apply a snapshot.
		}
		return e != s && len(e.after.Applied) > 0
	})
	if last == nil || last == s || len(last.after.Applied) == 0 {
		return 0
	}

	applied := last.after.Applied
	return applied[len(applied)-1].Index
}

// traceStaleSnapshot explains why s took the state machine back to an earlier snapshot.
func (h *history) traceStaleSnapshot(s *step) diagnosis {
	if d := h.findLogMistake(); d.cause == ruleCause(raft.RuleAppliesCommittedOnly) {
		return d // The snapshot is current, and the state machine had run ahead.
	}

	delivery, snapshot := h.deliveryOf(s)
	if delivery == nil && s.Do == doDeliver && s.received().Type == "" {
		delivery = s // A message of an unknown type may be the snapshot.
	}
	if delivery != nil {
		commitIndex := valueOf(visibleState(delivery.before).CommitIndex)
		committed := max(h.appliedBefore(delivery), commitIndex)
		if committed > snapshot.Index {
			return blame(delivery, raft.RuleIgnoresOldSnapshots,
				"accepted a snapshot through index %d, although it had already committed index %d.",
				snapshot.Index, committed)
		}
	}

	return blameCause(s, AppliesInOrder,
		"passed a snapshot through index %d to its state machine after later entries had overtaken it.", snapshot.Index)
}

// blameLateApply blames s if a goroutine resumes in it and applies an entry or a snapshot too late, because the state
// machine has reached that index during the pause. The node must have applied something in s.
func (h *history) blameLateApply(s *step) diagnosis {
	previous := h.latest(s, func(e *step) bool { return e != s && len(e.after.Applied) > 0 })
	if previous == nil || s.received().Type == "InstallSnapshot" {
		return diagnosis{}
	}
	held := s.after.Applied[0]
	isOvertaken := held.Index <= h.appliedBefore(s)
	if !isOvertaken {
		return diagnosis{}
	}

	// The pause is to blame only if it spans the step that overtook the goroutine, and ends in s.
	resumes := len(s.after.Paused) < len(s.before.Paused)
	wasPausedDuringPrevious := slices.Equal(previous.before.Paused, s.before.Paused)
	if !resumes || !wasPausedDuringPrevious {
		return diagnosis{}
	}

	return blameCause(s, SerializesApplies, "applied %s, which a paused goroutine held while %s overtook it.",
		nameApplied(held), nameApplied(previous.after.Applied[0]))
}

// nameApplied returns text such as "the command at index 3".
func nameApplied(a nodeproto.Applied) string {
	if a.Snapshot != nil {
		return fmt.Sprintf("the snapshot through index %d", a.Index)
	}
	return fmt.Sprintf("the command at index %d", a.Index)
}

// traceApplyOrder explains why s skipped or repeated an index.
func (h *history) traceApplyOrder(s *step) diagnosis {
	unexplained := blameCause(s, AppliesInOrder,
		"did not continue with the index that follows the last one in its state machine.")
	if len(s.after.Applied) == 0 || s.after.Applied[0].Snapshot != nil {
		return unexplained
	}

	reached := h.appliedBefore(s)
	first := s.after.Applied[0].Index
	isRepeated := first <= reached
	if isRepeated {
		return cmp.Or(h.traceLowLastApplied(s, first), h.traceLoweredCommitIndex(s, first), unexplained)
	}

	// The node has skipped an index. After a restart, it may have continued after a snapshot without restoring it.
	restart := h.latest(s, func(e *step) bool { return e.Do == doRestart })
	skipsSnapshot := reached == 0 && first > 1 && h.isSnapshotIndex(first-1)
	if restart != nil && skipsSnapshot {
		notRestored := blameCause(restart, PersistsSnapshot, "restarted without its snapshot through index %d.",
			first-1)
		return cmp.Or(h.traceLostSnapshot(s), notRestored)
	}
	return unexplained
}

// traceLowLastApplied looks for the step that lowered lastApplied, or failed to raise it, so
// that s applied index again.
func (h *history) traceLowLastApplied(s *step, index uint64) diagnosis {
	culprit := h.writer(s, func(reply *nodeproto.Reply) bool {
		applied, ok := h.lastAppliedIn(reply)
		return ok && applied == int64(index)-1
	})
	if culprit == nil || culprit == s {
		return diagnosis{}
	}

	// A snapshot that covers index should have raised lastApplied.
	coversIndex := func(a nodeproto.Applied) bool { return a.Snapshot != nil && a.Index >= index }
	install := h.latest(s, func(e *step) bool { return slices.ContainsFunc(e.after.Applied, coversIndex) })
	if install != nil && install != s && install.ID >= culprit.ID {
		return blameCause(install, AppliesInOrder,
			"left lastApplied at %d, although it gave its state machine a later snapshot.", index-1)
	}

	// Only a restart may lower lastApplied, which is volatile state.
	old, _ := h.lastAppliedIn(culprit.before)
	if old >= int64(index) && culprit.Do != doRestart {
		return blameCause(culprit, AppliesInOrder, "lowered lastApplied from %d to %d.", old, index-1)
	}
	return diagnosis{}
}

// traceLoweredCommitIndex looks for the step since the node's last start that lowered its commit index, so
// that s applied index again.
func (h *history) traceLoweredCommitIndex(s *step, index uint64) diagnosis {
	culprit := h.latestSinceStart(s, func(e *step) bool {
		before, after := visibleState(e.before).CommitIndex, visibleState(e.after).CommitIndex
		return after != nil && *after < index && valueOf(before) >= index
	})
	if culprit == nil {
		return diagnosis{}
	}

	lowered := *visibleState(culprit.after).CommitIndex + h.shift
	return blameCause(culprit, AppliesInOrder, "lowered its commit index to %d, and later applied index %d again.",
		lowered, index)
}

// blameMissingPersist moves the blame for state that a restart lost to the step that created the state, if that state
// never reached stable storage.
func (r *run) blameMissingPersist(d diagnosis) diagnosis {
	if !d.blamesStep() {
		return d
	}
	restart := &r.steps[d.step-1]
	if restart.Do != doRestart || restart.before.StoredHash == "" {
		return d
	}
	change, what := r.findLostChange(restart, d.cause)
	if change == nil || change.Do == doRestart {
		return d
	}

	// The change was never stored if the storage at the crash is as it was before the change. A vote is also missing
	// if its step stored only the new term.
	hashAtCrash := restart.before.StoredHash
	isUnstored := change.before.StoredHash == hashAtCrash
	if !isUnstored && d.cause == ruleCause(raft.RulePersistsVote) {
		isUnstored = change.after.StoredHash == hashAtCrash && r.storesTermWithoutVote(change)
	}
	if !isUnstored {
		return d
	}
	return blameCause(change, d.cause, "did not persist the change to its %s in this step, and lost it in the crash.",
		what)
}

// findLostChange returns the step that created the state that restart has lost according to cause, and the name of that
// state. The step is nil if there is none, or if cause is not about the term, the vote or the log.
func (r *run) findLostChange(restart *step, cause Cause) (change *step, what string) {
	h := &history{steps: r.steps}
	switch cause {
	case ruleCause(raft.RulePersistsTerm):
		hasLaterTerm := func(reply *nodeproto.Reply) bool { return termOf(reply) > termOf(restart.after) }
		return h.writer(restart, hasLaterTerm), "term"

	case ruleCause(raft.RulePersistsVote):
		castsVote := func(e *step) bool { return len(e.votes) > 0 }
		return h.latest(restart, castsVote), "vote"

	case ruleCause(raft.RulePersistsLog):
		recovered := valueOf(visibleState(restart.after).Log)
		hasLongerLog := func(reply *nodeproto.Reply) bool {
			log := visibleState(reply).Log
			return log != nil && endOf(log) > endOf(&recovered)
		}
		return h.writer(restart, hasLongerLog), "log"

	default:
		return nil, ""
	}
}

// storesTermWithoutVote reports whether s stores a new term but leaves out the vote. The stored state is then
// the same for any candidate.
func (r *run) storesTermWithoutVote(s *step) bool {
	return termOf(s.before) != termOf(s.after) && r.storedHashAfterVote(n1, s) == r.storedHashAfterVote(n3, s)
}

// storedHashAfterVote returns the stored state of a new node that has voted for candidate in the same role as in s.
// If that fails, it returns the candidate's name, so that the results for two candidates differ.
func (r *run) storedHashAfterVote(candidate raft.NodeID, s *step) string {
	// A node votes for itself, unless it answers a request.
	voter := candidate
	if s.Do == doDeliver {
		voter = n2
	}

	const seed = 0 // All calls use one seed, so that their results can be compared.
	trial := r.search.start(smallClusterSize, seed)
	if trial == nil {
		return candidate.String()
	}
	trial.campaign(candidate)
	trial.deliver(candidate, voter)

	vote := trial.oracle.Vote(voter, trial.term(voter))
	if vote.Node != candidate {
		return candidate.String()
	}
	return trial.replies[voter].StoredHash
}
