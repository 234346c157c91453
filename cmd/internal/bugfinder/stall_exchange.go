package bugfinder

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"

	"raftplay/raft"
	"raftplay/raft/nodeproto"
)

// This file decides which node is at fault for an exchange that repeats in a stall. If a response is wrong by Figure 2,
// the responder is at fault. If it is right, the requester could have made progress, and the faulty step is the one in
// which it handled the response or undid its effect. If the run does not show which is the case, no step is blamed.

// blameCycle returns the mistake that keeps the exchange of e from making progress.
func (c *livenessCheck) blameCycle(h *history, e *stall) diagnosis {
	var rejections, snapshots []*step
	for _, id := range e.repeating {
		s := &h.steps[id-1]
		v := s.received()
		isCurrentSnapshot := v.Type == "InstallSnapshot" && v.LastLogIndex != nil && s.message.term == termOf(s.before)
		switch {
		case c.pilesUp(s):
			return blameCause(s, BlocksWithLock,
				"did not answer this request, and its goroutines pile up behind a lock that is not released.")
		case s.isMismatch():
			rejections = append(rejections, s)
		case isCurrentSnapshot:
			snapshots = append(snapshots, s)
		}
	}

	// A follower that does not install a snapshot also keeps rejecting the entries after it, so this comes first.
	for _, s := range snapshots {
		if last := *s.received().LastLogIndex; c.oracle.Nodes[s.node].Applied < last {
			return blameCause(s, InstallsSnapshot,
				"kept receiving the snapshot through index %d, but never passed it to its state machine.", last)
		}
	}

	if len(rejections) > 0 {
		return c.blameRejections(h, e, rejections)
	}
	if len(snapshots) > 0 {
		return cmp.Or(c.checkRejectionOfSnapshot(h, e, snapshots[0]), h.blameRepeatedSnapshot(snapshots[0]))
	}
	return diagnosis{}
}

// pilesUp reports whether the node leaves the request in s unanswered while its goroutines wait for a lock.
func (c *livenessCheck) pilesUp(s *step) bool {
	if len(s.after.Messages) > 0 || valueOf(s.message.Message).Reply {
		return false
	}
	return slices.ContainsFunc(c.replies[s.node].Waiting, func(w nodeproto.Wait) bool {
		return w.On == "a lock" && w.Goroutines >= minRepeats && w.WaitedMs >= retryMs
	})
}

// isMismatch reports whether a follower rejects AppendEntries from its current leader in s.
func (s *step) isMismatch() bool {
	if s.after == nil || s.received().PrevLogIndex == nil {
		return false
	}
	ok, answered := s.answer()
	return answered && !ok && s.message.claimedTerm() == termOf(s.before)
}

// claimedTerm returns the term in m if m is AppendEntries, because a goroutine may keep retrying for a term that its
// node has left. Otherwise it returns the sender's term.
func (m message) claimedTerm() uint64 {
	if v := view(m.Message); v.Type == "AppendEntries" {
		return cmp.Or(valueOf(v.Term), m.term)
	}
	return m.term
}

// prevLogIndex returns that field of the AppendEntries request that s delivers, or 0.
func (s *step) prevLogIndex() uint64 { return valueOf(s.received().PrevLogIndex) }

// replyTo returns the step that delivers the reply to the request in s, or nil.
func (h *history) replyTo(s *step) *step {
	for i := s.ID; i < len(h.steps); i++ {
		if r := &h.steps[i]; r.isReply() && r.Message.Origin == s.ID && r.node == s.Message.From {
			return r
		}
	}
	return nil
}

// undecided describes a rejection that repeats for a reason that the run does not show. The diagnosis has no step.
func undecided(s *step, cause Cause, reason string) diagnosis {
	text := fmt.Sprintf(
		"%s kept rejecting prevLogIndex %d from %s. Raftplay cannot tell which node is at fault, because %s.",
		s.node, s.prevLogIndex(), s.Message.From, reason)
	return diagnosis{cause: cause, text: text}
}

// blameRejections explains why the log backtracking does not get past the rejections, which repeat.
func (c *livenessCheck) blameRejections(h *history, e *stall, rejections []*step) diagnosis {
	slices.SortStableFunc(rejections, func(a, b *step) int { return cmp.Compare(a.prevLogIndex(), b.prevLogIndex()) })
	for _, s := range rejections {
		if d := c.checkRejection(h, e, s); d.blamesStep() {
			return d
		}
	}

	// The leader has backed up from every rejection except the lowest one.
	isOutsideSnapshot := func(s *step) bool { return s.prevLogIndex() >= c.oracle.Nodes[s.node].Snapshot }
	i := slices.IndexFunc(rejections, isOutsideSnapshot)
	if i < 0 {
		return undecided(rejections[0], SnapshotIndexing,
			"the follower's snapshot covers that index, and the leader does not follow its hint to a later one")
	}

	s := rejections[i]
	if !h.lacksPrevEntry(s) {
		return undecided(s, LogBacktracking, "it cannot see whether the follower has that entry")
	}
	return c.blameBacktracking(h, s)
}

// checkRejection returns the mistake behind the rejection in s if the follower has, or should have, the entry that it
// rejects. It sets e.hasLostEntry if the follower has applied or acknowledged that entry.
func (c *livenessCheck) checkRejection(h *history, e *stall, s *step) diagnosis {
	prev := s.prevLogIndex()
	follower := &c.oracle.Nodes[s.node]
	if prev < follower.Snapshot {
		pointsAhead := func(index uint64) bool { return index > prev+1 }
		if slices.ContainsFunc(h.hintIn(s).indexes, pointsAhead) {
			return diagnosis{} // A follower may direct the leader to the end of its snapshot.
		}
		return blameCause(s, SnapshotIndexing,
			"rejected prevLogIndex %d, which its snapshot through index %d covers, and %s kept sending that index.",
			prev, follower.Snapshot, s.Message.From)
	}

	if d := c.checkSentPrevLogTerm(h, s); d.blamesStep() {
		return d
	}

	ownTerm, _ := h.termAt(s.before, prev) // This is 0 if the entry is missing or hidden.
	switch {
	case prev == 0:
		return blameCause(s, AcceptsMatchingLog, "kept rejecting prevLogIndex 0, which matches every log.")
	case prev <= follower.Applied:
		e.hasLostEntry = true
		return blameCause(s, AcceptsMatchingLog, "rejected prevLogIndex %d, although it had applied that entry.", prev)
	case ownTerm > 0 && ownTerm == valueOf(s.received().PrevLogTerm):
		return blameCause(s, AcceptsMatchingLog,
			"kept rejecting prevLogIndex %d, although its entry at that index has the requested term, %d.",
			prev, ownTerm)
	}
	return h.checkEarlierAck(e, s)
}

// checkSentPrevLogTerm blames the leader if the request that s delivers misstates the term of
// its entry at prevLogIndex.
func (c *livenessCheck) checkSentPrevLogTerm(h *history, s *step) diagnosis {
	prev := s.prevLogIndex()
	sender := h.sender(s)

	// The oracle knows the term of an applied command even if the leader's log is hidden. A term of 0 is unknown.
	term, _ := h.termAt(sender.after, prev)
	if prev <= c.oracle.Nodes[s.node].Applied {
		command := c.oracle.Applied(prev).Command
		term = cmp.Or(c.oracle.Proposal(command).Term, term)
	}

	sent := s.received().PrevLogTerm
	if term == 0 || sent == nil || *sent == term {
		return diagnosis{}
	}
	return blameCause(sender, SendsOwnLog, "sent prevLogTerm %d, although its entry at index %d has term %d.",
		*sent, prev, term)
}

// checkEarlierAck returns the mistake of a follower that rejects an entry in s after it has acknowledged
// that entry in the same term.
func (h *history) checkEarlierAck(e *stall, s *step) diagnosis {
	prev := s.prevLogIndex()
	ack := h.latest(s, func(a *step) bool {
		end, ok := a.acknowledged()
		carriesEntry := a.prevLogIndex() < prev && prev <= end
		return ok && carriesEntry && a.message.term == s.message.term
	})
	if ack == nil {
		return diagnosis{}
	}

	// The follower has either never stored the entry, or may have lost it since.
	firstSentIndex := ack.prevLogIndex() + 1
	sentEntry := ack.received().Entries[prev-firstSentIndex]
	storedTerm, isKnown := h.termAt(ack.after, prev)
	if isKnown && storedTerm != sentEntry.Term {
		return blameCause(ack, StoresAtIndex,
			"acknowledged the entry at index %d without storing it there, and then kept rejecting that index.", prev)
	}

	e.hasLostEntry = true
	return blameCause(s, AcceptsMatchingLog, "kept rejecting prevLogIndex %d, although it had acknowledged that entry.",
		prev)
}

// readableLog returns the log in reply, or nil if it is hidden or its indexes may be misread.
func (h *history) readableLog(reply *nodeproto.Reply) *nodeproto.Log {
	log := visibleState(reply).Log
	mayHaveShiftedBase := h.shift > 0 && valueOf(log).Snapshot.Index > 0
	if h.isMisread || mayHaveShiftedBase {
		return nil
	}
	return log
}

// termAt returns the term of the entry at index in the log in reply, or 0 if the log ends before index. isKnown is
// false if the log is not readable or its snapshot covers index.
func (h *history) termAt(reply *nodeproto.Reply, index uint64) (term uint64, isKnown bool) {
	log := h.readableLog(reply)
	if log == nil || index <= log.Snapshot.Index {
		return 0, false
	}
	return fullLog(log.Entries).termAt(index - log.Snapshot.Index), true
}

// lacksPrevEntry reports whether the follower in s is known to lack the entry that precedes the request. If its log is
// hidden, that is known only if none of its inputs could have given it the entry.
func (h *history) lacksPrevEntry(s *step) bool {
	prev := s.prevLogIndex()
	term := s.received().PrevLogTerm
	if term == nil {
		return false
	}
	if own, isKnown := h.termAt(s.before, prev); isKnown {
		return own != *term
	}

	possibleSource := h.latest(s, func(e *step) bool { return e.mayAddEntry(prev, *term) })
	return possibleSource == nil
}

// mayAddEntry reports whether s could have given its node an entry of term at index. It returns true if the view of a
// request leaves that open.
func (s *step) mayAddEntry(index, term uint64) bool {
	if leadsTerm(s.after, term) {
		return true // The node may have created the entry.
	}
	ok, answered := s.answer()
	isRejected := answered && !ok
	if !s.isRequest() || isRejected {
		return false
	}

	switch v := s.received(); v.Type {
	case "AppendEntries":
		mayReachIndex := v.PrevLogIndex == nil || endOfRequest(v) >= index
		hasTerm := slices.ContainsFunc(v.Entries, func(entry nodeproto.Entry) bool { return entry.Term == term })
		return s.misread.entries || (mayReachIndex && hasTerm)
	case "InstallSnapshot":
		return v.LastLogIndex == nil || *v.LastLogIndex >= index
	default:
		return v.Type == "" // A request of an unknown type may carry anything.
	}
}

// backtracking is what a leader did between receiving a rejection and repeating the rejected request.
type backtracking struct {
	hasBackedUp bool // hasBackedUp is true if it lowered nextIndex, or sent an earlier prevLogIndex or its snapshot.
	// relapse is the step in which it raised nextIndex again or repeated the request, or nil if it
	// did neither in its term.
	relapse *step
	last    *step // last is the last of its steps that was examined.
}

// followBacktracking returns how the leader backs up after a rejection. The follower sends the rejection in the step s,
// and the leader receives it in the step reply.
func (h *history) followBacktracking(s, reply *step) (b backtracking) {
	rejected := s.prevLogIndex()
	hasLoweredNextIndex := false

	// Follow the leader's steps until it returns to the rejected index (a relapse) or its term ends.
	for i := reply.ID - 1; i < len(h.steps) && b.relapse == nil; i++ {
		current := &h.steps[i]
		if current.node != reply.node {
			continue
		}
		if !leadsTerm(current.after, s.message.term) {
			break
		}
		b.last = current

		// Both the leader's nextIndex, if it is visible, and its requests show whether it backs up.
		if progress, isVisible := progressOf(current.after, s.node); isVisible {
			if progress.NextIndex+h.shift <= rejected {
				hasLoweredNextIndex = true
				b.hasBackedUp = true
			} else if hasLoweredNextIndex {
				b.relapse = current
			}
		}
		b.noteRequests(current, s.node, rejected)
	}
	return b
}

// noteRequests updates b with the requests that the leader sends to follower in s. rejected is the prevLogIndex that
// the follower has rejected.
func (b *backtracking) noteRequests(s *step, follower raft.NodeID, rejected uint64) {
	for _, m := range s.after.Messages {
		if raft.NodeID(m.To) != follower {
			continue
		}

		v := view(&m)
		if v.PrevLogIndex != nil && *v.PrevLogIndex >= rejected {
			b.relapse = s
		} else if v.PrevLogIndex != nil || v.Type == "InstallSnapshot" {
			b.hasBackedUp = true
		}
	}
}

// blameBacktracking explains why the leader does not get past the rejection in s, whose verdict is right.
func (c *livenessCheck) blameBacktracking(h *history, s *step) diagnosis {
	reply := h.replyTo(s)
	if reply == nil || !leadsTerm(reply.after, s.message.term) {
		return undecided(s, LogBacktracking, "the leader's term ends before it can back up")
	}

	// A faulty reply, or an earlier wrong matchIndex, can keep correct code from backing up.
	b := h.followBacktracking(s, reply)
	if !b.hasBackedUp {
		if d := cmp.Or(checkReplyTerm(s, reply), h.checkHint(s), h.checkMatchIndex(s, reply)); d.cause != "" {
			return d
		}
	}

	// A leader cannot back up into the entries that it has compacted, so it must send its snapshot instead (§7).
	snapshot := c.oracle.Nodes[reply.node].Snapshot
	progress, isVisible := progressOf(b.last.after, s.node)
	isNextCompacted := isVisible && progress.NextIndex+h.shift <= snapshot
	needsSnapshot := s.prevLogIndex() <= snapshot || isNextCompacted
	if needsSnapshot && h.withholdsSnapshot(reply, b.last) {
		return blameCause(reply, SendsSnapshot,
			"never sent its snapshot through index %d after this rejection, although %s needs the entries in it.",
			snapshot, s.node)
	}

	return b.blameRelapse(s, reply)
}

// blameRelapse explains why the leader repeats the request that the follower has rejected in s. The leader receives the
// rejection in the step reply.
func (b *backtracking) blameRelapse(s, reply *step) diagnosis {
	if b.relapse == nil {
		return undecided(s, LogBacktracking, "the leader's term ends before it retries")
	}

	prev := s.prevLogIndex()
	if !b.hasBackedUp {
		return blameCause(reply, LogBacktracking,
			"did not back up after %s correctly rejected prevLogIndex %d, and sent that index or a later one again.",
			s.node, prev)
	}

	// Another rejection may have misled the leader.
	handlesOtherReply := b.relapse != reply && b.relapse.received().Type == "AppendEntriesReply"
	if handlesOtherReply && !b.relapse.isAckFrom(s.node) {
		return undecided(s, LogBacktracking, "the leader backs up, but returns to that index after another rejection")
	}
	return blameCause(b.relapse, LogBacktracking,
		"had backed up after %s correctly rejected prevLogIndex %d, but returned to that index or a later one.",
		s.node, prev)
}

// withholdsSnapshot reports whether the leader sends requests between its steps reply and last, but no
// snapshot to the sender of reply.
func (h *history) withholdsSnapshot(reply, last *step) bool {
	leader, follower := reply.node, reply.Message.From
	hasSentRequest := false
	for _, s := range h.steps[reply.ID-1 : last.ID] {
		if s.node != leader {
			continue
		}

		for _, m := range s.after.Messages {
			isUnknownRequest := view(&m).Type == "" && !m.Reply
			mayBeSnapshot := view(&m).Type == "InstallSnapshot" || isUnknownRequest
			if mayBeSnapshot && raft.NodeID(m.To) == follower {
				return false
			}
			if !m.Reply {
				hasSentRequest = true
			}
		}
	}
	return hasSentRequest
}

// checkReplyTerm returns a diagnosis if the reply to the request in s does not carry the responder's term,
// because a correct requester may ignore such a reply. The diagnosis has no step if the term is 0, which some
// correct nodes leave unset.
func checkReplyTerm(s, reply *step) diagnosis {
	term := reply.received().Term
	if term == nil || *term == termOf(s.after) {
		return diagnosis{}
	}

	if *term == 0 {
		text := fmt.Sprintf(
			"%s kept ignoring replies from %s that carry no term. Raftplay cannot tell which node is at fault.",
			reply.node, s.node)
		return diagnosis{cause: RepliesWithTerm, text: text}
	}
	return blameCause(s, RepliesWithTerm,
		"replied with term %d although it was in term %d, and %s did not act on the reply.",
		*term, termOf(s.after), reply.node)
}

// checkMatchIndex looks for the step that made the leader count the entry that s rejects, because a leader need not
// back up below matchIndex.
func (h *history) checkMatchIndex(s, reply *step) diagnosis {
	counted := h.countedSince(reply, s.node, s.prevLogIndex())
	if counted == nil || s.prevLogIndex() <= h.shift {
		return diagnosis{}
	}
	return (&logModel{history: h}).blameMatchIndex(counted, s.node, s.prevLogIndex())
}

// These patterns read the fields of a rejection from [nodeproto.Message.Detail]. The host of TinyKV
// writes index 2 as "5+2".
var (
	hintField     = regexp.MustCompile(`([\w.]+)=(?:\d+\+)?(\d+)`)
	hintIndexName = regexp.MustCompile(`(?i)index|idx|len|next`)
	hintTermName  = regexp.MustCompile(`(?i)^(x|conflict\w*)term$`)
	targetName    = regexp.MustCompile(`(?i)(conflict|first|next|^x)(log)?_?(index|idx)`)
	echoName      = regexp.MustCompile(`(?i)prev|commit`)
)

// hint holds the positive values that a rejection offers to the leader. An index may mean the next entry to
// send or the one before it.
type hint struct {
	indexes  []uint64
	isTarget bool   // isTarget is true if the name of an index says that the leader should continue there.
	term     uint64 // term is the term of the conflicting entry, or 0.
}

// hintIn returns the hint in the rejection that s sends. It guesses the meaning of each field from its name.
func (h *history) hintIn(s *step) (found hint) {
	for _, m := range s.after.Messages {
		for _, field := range hintField.FindAllStringSubmatch(m.Detail, -1) {
			name, digits := field[1], field[2]
			const valueBits = 63 // Only a value that fits an int64 counts.
			value, err := strconv.ParseUint(digits, 10, valueBits)
			// A field that is named like prevLogIndex or a commit index is not a hint.
			if err != nil || value == 0 || echoName.MatchString(name) {
				continue
			}

			switch {
			case hintIndexName.MatchString(name):
				found.indexes = append(found.indexes, value+h.shift)
				found.isTarget = found.isTarget || targetName.MatchString(name)
			case hintTermName.MatchString(name):
				found.term = value
			}
		}
	}
	return found
}

// checkHint returns a diagnosis if the hint in the rejection of s gives the leader no way to back up,
// whatever its convention.
func (h *history) checkHint(s *step) diagnosis {
	prev := s.prevLogIndex()
	offered := h.hintIn(s)

	// A wrong term keeps the leader from backing up only if it is not earlier than the request's.
	ownTerm, _ := h.termAt(s.before, prev)
	namesWrongTerm := ownTerm > 0 && ownTerm != offered.term
	if namesWrongTerm && offered.term >= valueOf(s.received().PrevLogTerm) {
		return blameCause(s, ConflictHint,
			"reported a conflict with term %d, although its entry at index %d has term %d.",
			offered.term, prev, ownTerm)
	}

	if len(offered.indexes) == 0 {
		return diagnosis{}
	}
	index := slices.Min(offered.indexes)
	if index <= prev {
		return diagnosis{} // The hint can lead back.
	}

	log := h.readableLog(s.before)
	mayBeEndOfLog := log == nil || index == endOf(log) || index == endOf(log)+1
	if mayBeEndOfLog && !offered.isTarget {
		return undecided(s, LogBacktracking,
			"the hint may only give the length of the follower's log, in which case the leader must back up by itself")
	}
	return blameCause(s, ConflictHint,
		"rejected prevLogIndex %d, but its hint, index %d, does not lead back to an earlier entry.", prev, index)
}

// checkRejectionOfSnapshot looks for a wrong rejection that made the leader return to the snapshot in s after the
// follower had installed it. Such a rejection need not repeat.
func (c *livenessCheck) checkRejectionOfSnapshot(h *history, e *stall, s *step) diagnosis {
	last := *s.received().LastLogIndex
	rejection := h.latest(s, func(r *step) bool {
		return r.isMismatch() && r.prevLogIndex() == last && r.message.term == s.message.term
	})
	if rejection == nil {
		return diagnosis{}
	}

	// The rejection matters only if the follower had already reached the end of the snapshot.
	ownSnapshot := valueOf(h.readableLog(rejection.before)).Snapshot.Index
	reached := max(h.appliedBefore(rejection), ownSnapshot)
	if reached != last {
		return diagnosis{}
	}
	return c.checkRejection(h, e, rejection)
}

// blameRepeatedSnapshot explains why the leader keeps sending the snapshot in s, which the follower has applied.
func (h *history) blameRepeatedSnapshot(s *step) diagnosis {
	last := *s.received().LastLogIndex
	reply := h.replyTo(s)
	if reply == nil || isRejection(reply.received()) {
		text := fmt.Sprintf("%s kept sending the snapshot through index %d, which %s had applied but did not "+
			"acknowledge. Raftplay cannot tell which node is at fault.", s.Message.From, last, s.node)
		return diagnosis{cause: AdvancesAfterSnapshot, text: text}
	}

	if relapse := h.findReturnToSnapshot(reply, s.node, last); relapse != nil {
		return blameCause(relapse, AdvancesAfterSnapshot,
			"returned to the snapshot through index %d, although %s had acknowledged it.", last, s.node)
	}

	// The leader is at fault for ignoring the reply, unless that reply has the wrong term.
	ignoredReply := blameCause(reply, AdvancesAfterSnapshot,
		"kept sending the snapshot through index %d, although %s had reached that index.", last, s.node)
	return cmp.Or(checkReplyTerm(s, reply), ignoredReply)
}

// findReturnToSnapshot returns the leader's first step after reply that lowers the follower's nextIndex into the
// snapshot through index, or sends the follower another request. It returns nil if there is none, or if the step reply
// did not leave nextIndex beyond the snapshot.
func (h *history) findReturnToSnapshot(reply *step, follower raft.NodeID, index uint64) *step {
	isPastSnapshot := func(s *step) bool {
		progress, _ := progressOf(s.after, follower)
		return progress.NextIndex+h.shift > index
	}
	if !isPastSnapshot(reply) {
		return nil
	}

	for i := reply.ID; i < len(h.steps); i++ {
		s := &h.steps[i]
		if s.node != reply.node || !s.wasLeaderOfTerm() {
			continue
		}
		if !isPastSnapshot(s) || s.sendsRequestTo(follower) {
			return s
		}
	}
	return nil
}

// candidacy identifies one election.
type candidacy struct {
	candidate raft.NodeID
	term      uint64
}

// blameElections explains why no node has won any of the elections since the step with the number since. One failed
// election shows nothing, so a mistake must recur in minRepeats terms.
func (h *history) blameElections(since int) diagnosis {
	if showsLeader(h.steps[since:]) {
		return diagnosis{}
	}

	votes := map[candidacy]raft.NodeSet{} // checkUncountedVote fills this in.
	terms := map[Cause]map[uint64]bool{}  // terms holds the terms in which each mistake has occurred.
	for s := range h.inputs {
		if s.ID <= since {
			continue
		}
		d := cmp.Or(h.checkDeniedVote(s), h.checkUncountedVote(s, votes))
		if d.cause == "" {
			continue
		}

		if terms[d.cause] == nil {
			terms[d.cause] = map[uint64]bool{}
		}
		terms[d.cause][termOf(s.after)] = true
		if len(terms[d.cause]) >= minRepeats {
			return d
		}
	}
	return diagnosis{}
}

// checkDeniedVote blames s if the node rejects the first candidate of a new term, although the
// candidate's log is up-to-date.
func (h *history) checkDeniedVote(s *step) diagnosis {
	v := s.received()
	granted, answered := s.answer()
	isDenied := v.Type == "RequestVote" && answered && !granted
	if !isDenied {
		return diagnosis{}
	}

	// A node that enters the term with this request cannot have voted in it.
	entersTerm := valueOf(v.Term) > termOf(s.before) && *v.Term == termOf(s.after)
	log := h.readableLog(s.before)
	if !entersTerm || log == nil {
		return diagnosis{}
	}
	if log.Snapshot.Index > 0 && len(log.Entries) == 0 {
		return diagnosis{} // The host may not know the term of the snapshot.
	}

	// The last terms decide which log is more up-to-date, and the lengths break a tie (§5.4.1).
	theirTerm, ownTerm := valueOf(v.LastLogTerm), fullLog(log.Entries).lastTerm()
	isShorter := valueOf(v.LastLogIndex) < endOf(log)
	isBehind := theirTerm < ownTerm || (theirTerm == ownTerm && isShorter)
	if isBehind {
		return diagnosis{}
	}
	return blameCause(s, GrantsVote,
		"rejected %s, although it had not voted in term %d and the candidate's log was at least as up-to-date as its own.",
		s.Message.From, *v.Term)
}

// checkUncountedVote records the vote that s delivers, if any, in votes, which holds the voters of each election. It
// returns the mistake if that vote completes a majority. The caller knows that the candidate did not win.
func (h *history) checkUncountedVote(s *step, votes map[candidacy]raft.NodeSet) diagnosis {
	if v := s.received(); v.Type != "RequestVoteReply" || !valueOf(v.OK) {
		return diagnosis{}
	}
	grant := h.sender(s)
	term := termOf(s.before)
	if h.termOfExchange(s) != term || !slices.Contains(grant.votes, s.node) {
		return diagnosis{}
	}

	key := candidacy{candidate: s.node, term: term}
	before := votes[key].With(s.node)
	after := before.With(grant.node)
	votes[key] = after

	majority := h.nodes.Len()/2 + 1
	completesMajority := before.Len() < majority && after.Len() >= majority
	if !completesMajority {
		return diagnosis{}
	}

	// The candidate is at fault for ignoring the vote, unless that vote has the wrong term.
	ignoredVote := blameCause(s, CountsGrantedVotes,
		"had %d of %d votes in term %d, including its own, but did not become leader.",
		after.Len(), h.nodes.Len(), term)
	return cmp.Or(checkReplyTerm(grant, s), ignoredVote)
}
