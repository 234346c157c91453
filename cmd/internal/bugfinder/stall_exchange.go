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

// This file decides which node is at fault for an exchange that repeats in a stall. If a response is wrong by Figure 2, the
// responder is at fault. If it is right, the requester could have made progress, and the faulty step is the one in which it
// handled the response or undid its effect. If the run does not show which is the case, no step is blamed.

// blameCycle returns the mistake that keeps the exchange of e from making progress.
func (c *livenessCheck) blameCycle(h *history, e *stall) diagnosis {
	var rejections, snapshots []*step
	for _, id := range e.repeating {
		s := &h.steps[id-1]
		v := s.received()
		switch {
		case c.pilesUp(s):
			return blameCause(s, BlocksWithLock, "did not answer this request, and its goroutines pile up behind a lock that is not released.")
		case s.isMismatch():
			rejections = append(rejections, s)
		case v.Type == "InstallSnapshot" && v.LastLogIndex != nil && s.message.term == termOf(s.before):
			snapshots = append(snapshots, s)
		}
	}
	for _, s := range snapshots {
		if last := *s.received().LastLogIndex; c.oracle.Nodes[s.node].Applied < last {
			return blameCause(s, InstallsSnapshot, "kept receiving the snapshot through index %d, but never passed it to its state machine.", last)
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

// claimedTerm returns the term in m if m is AppendEntries, because a goroutine may keep retrying for a term that its node has
// left. Otherwise it returns the sender's term.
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
	return diagnosis{cause: cause, text: fmt.Sprintf("%s kept rejecting prevLogIndex %d from %s. Raftplay cannot tell which node is at fault, because %s.",
		s.node, s.prevLogIndex(), s.Message.From, reason)}
}

// blameRejections explains why the log backtracking does not get past the rejections, which repeat.
func (c *livenessCheck) blameRejections(h *history, e *stall, rejections []*step) diagnosis {
	slices.SortStableFunc(rejections, func(a, b *step) int { return cmp.Compare(a.prevLogIndex(), b.prevLogIndex()) })
	for _, s := range rejections {
		if d := c.checkRejection(h, e, s); d.step > 0 {
			return d
		}
	}
	// The leader has backed up from every rejection except the lowest one.
	i := slices.IndexFunc(rejections, func(s *step) bool { return s.prevLogIndex() >= c.oracle.Nodes[s.node].Snapshot })
	if i < 0 {
		return undecided(rejections[0], SnapshotIndexing, "the follower's snapshot covers that index, and the leader does not follow its hint to a later one")
	}
	s := rejections[i]
	if !h.lacksPrevEntry(s) {
		return undecided(s, LogBacktracking, "it cannot see whether the follower has that entry")
	}
	return c.blameBacktracking(h, s)
}

// checkRejection returns the mistake behind the rejection in s if the follower has, or should have, the entry that it rejects.
func (c *livenessCheck) checkRejection(h *history, e *stall, s *step) diagnosis {
	prev, follower := s.prevLogIndex(), &c.oracle.Nodes[s.node]
	if prev < follower.Snapshot {
		if slices.ContainsFunc(h.hintIn(s).indexes, func(index uint64) bool { return index > prev+1 }) {
			return diagnosis{} // A follower may direct the leader to the end of its snapshot.
		}
		return blameCause(s, SnapshotIndexing, "rejected prevLogIndex %d, which its snapshot through index %d covers, and %s kept sending that index.",
			prev, follower.Snapshot, s.Message.From)
	}
	sender, sent := h.sender(s), s.received().PrevLogTerm
	term, _ := h.termAt(sender.after, prev)
	if prev <= follower.Applied {
		term = cmp.Or(c.oracle.Proposal(c.oracle.Applied(prev).Command).Term, term)
	}
	if term > 0 && sent != nil && *sent != term {
		return blameCause(sender, SendsOwnLog, "sent prevLogTerm %d, although its entry at index %d has term %d.", *sent, prev, term)
	}
	own, _ := h.termAt(s.before, prev)
	switch {
	case prev == 0:
		return blameCause(s, AcceptsMatchingLog, "kept rejecting prevLogIndex 0, which matches every log.")
	case prev <= follower.Applied:
		e.hasLostEntry = true
		return blameCause(s, AcceptsMatchingLog, "rejected prevLogIndex %d, although it had applied that entry.", prev)
	case own > 0 && own == valueOf(sent):
		return blameCause(s, AcceptsMatchingLog, "kept rejecting prevLogIndex %d, although its entry at that index has the requested term, %d.", prev, own)
	}
	return h.checkEarlierAck(e, s)
}

// checkEarlierAck returns the mistake of a follower that rejects an entry in s after it has acknowledged that entry in the same term.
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
	if term, isKnown := h.termAt(ack.after, prev); isKnown && term != ack.received().Entries[prev-ack.prevLogIndex()-1].Term {
		return blameCause(ack, StoresAtIndex, "acknowledged the entry at index %d without storing it there, and then kept rejecting that index.", prev)
	}
	e.hasLostEntry = true
	return blameCause(s, AcceptsMatchingLog, "kept rejecting prevLogIndex %d, although it had acknowledged that entry.", prev)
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

// termAt returns the term of the entry at index in the log in reply, or 0 if the log ends before index. isKnown is false if
// the log is not readable or its snapshot covers index.
func (h *history) termAt(reply *nodeproto.Reply, index uint64) (term uint64, isKnown bool) {
	log := h.readableLog(reply)
	if log == nil || index <= log.Snapshot.Index {
		return 0, false
	}
	return fullLog(log.Entries).termAt(index - log.Snapshot.Index), true
}

// lacksPrevEntry reports whether the follower in s is known to lack the entry that precedes the request. If its log is hidden,
// that is known only if none of its inputs could have given it the entry.
func (h *history) lacksPrevEntry(s *step) bool {
	prev, term := s.prevLogIndex(), s.received().PrevLogTerm
	if term == nil {
		return false
	}
	if own, isKnown := h.termAt(s.before, prev); isKnown {
		return own != *term
	}
	return h.latest(s, func(e *step) bool {
		if isLeader(e.after) && termOf(e.after) == *term {
			return true
		}
		v := e.received()
		if ok, answered := e.answer(); !e.isRequest() || answered && !ok {
			return false
		}
		switch v.Type {
		case "AppendEntries":
			mayReachPrev := v.PrevLogIndex == nil || *v.PrevLogIndex+uint64(len(v.Entries)) >= prev
			hasTerm := slices.ContainsFunc(v.Entries, func(entry nodeproto.Entry) bool { return entry.Term == *term })
			return e.misread.entries || mayReachPrev && hasTerm
		case "InstallSnapshot":
			return v.LastLogIndex == nil || *v.LastLogIndex >= prev
		}
		return v.Type == ""
	}) == nil
}

// backtracking is what a leader did between receiving a rejection and repeating the rejected request.
type backtracking struct {
	hasBackedUp bool  // hasBackedUp is true if it lowered nextIndex, or sent an earlier prevLogIndex or its snapshot.
	relapse     *step // relapse is the step in which it raised nextIndex again or repeated the request, or nil if it did neither in its term.
	last        *step // last is the last of its steps that was examined.
}

// followBacktracking returns how the leader backs up after a rejection. The follower sends the rejection in the step s,
// and the leader receives it in the step reply.
func (h *history) followBacktracking(s, reply *step) (b backtracking) {
	prev, hasLowered := s.prevLogIndex(), false
	for i := reply.ID - 1; i < len(h.steps) && b.relapse == nil; i++ {
		e := &h.steps[i]
		if e.node != reply.node {
			continue
		}
		if !isLeader(e.after) || termOf(e.after) != s.message.term {
			break
		}
		b.last = e
		progress, isVisible := progressOf(e.after, s.node)
		if isVisible && progress.NextIndex+h.shift <= prev {
			hasLowered, b.hasBackedUp = true, true
		} else if isVisible && hasLowered {
			b.relapse = e
		}
		for _, m := range e.after.Messages {
			switch v := view(&m); {
			case raft.NodeID(m.To) != s.node:
			case v.PrevLogIndex != nil && *v.PrevLogIndex >= prev:
				b.relapse = e
			case v.PrevLogIndex != nil || v.Type == "InstallSnapshot":
				b.hasBackedUp = true
			}
		}
	}
	return b
}

// blameBacktracking explains why the leader does not get past the rejection in s, whose verdict is right.
func (c *livenessCheck) blameBacktracking(h *history, s *step) diagnosis {
	prev, reply := s.prevLogIndex(), h.replyTo(s)
	if reply == nil || !isLeader(reply.after) || termOf(reply.after) != s.message.term {
		return undecided(s, LogBacktracking, "the leader's term ends before it can back up")
	}
	b, snapshot := h.followBacktracking(s, reply), c.oracle.Nodes[reply.node].Snapshot
	if !b.hasBackedUp {
		if d := cmp.Or(checkReplyTerm(s, reply), h.checkHint(s), h.checkMatchIndex(s, reply)); d.cause != "" {
			return d
		}
	}
	progress, isVisible := progressOf(b.last.after, s.node)
	isNextCompacted := isVisible && progress.NextIndex+h.shift <= snapshot
	needsSnapshot := prev <= snapshot || isNextCompacted
	switch {
	case needsSnapshot && h.withholdsSnapshot(reply, b.last):
		return blameCause(reply, SendsSnapshot, "never sent its snapshot through index %d after this rejection, although %s needs the entries in it.",
			snapshot, s.node)
	case b.relapse == nil:
		return undecided(s, LogBacktracking, "the leader's term ends before it retries")
	case !b.hasBackedUp:
		return blameCause(reply, LogBacktracking, "did not back up after %s correctly rejected prevLogIndex %d, and sent that index or a later one again.",
			s.node, prev)
	case b.relapse != reply && b.relapse.received().Type == "AppendEntriesReply" && !b.relapse.isAckFrom(s.node):
		return undecided(s, LogBacktracking, "the leader backs up, but returns to that index after another rejection")
	}
	return blameCause(b.relapse, LogBacktracking, "had backed up after %s correctly rejected prevLogIndex %d, but returned to that index or a later one.",
		s.node, prev)
}

// withholdsSnapshot reports whether the leader sends requests between its steps reply and last, but no snapshot to the sender of reply.
func (h *history) withholdsSnapshot(reply, last *step) bool {
	hasSentRequest := false
	for _, e := range h.steps[reply.ID-1 : last.ID] {
		if e.node != reply.node {
			continue
		}
		for _, m := range e.after.Messages {
			mayBeSnapshot := view(&m).Type == "InstallSnapshot" || view(&m).Type == "" && !m.Reply
			if mayBeSnapshot && raft.NodeID(m.To) == reply.Message.From {
				return false
			}
			hasSentRequest = hasSentRequest || !m.Reply
		}
	}
	return hasSentRequest
}

// checkReplyTerm returns a diagnosis if the reply to the request in s does not carry the responder's term, because a correct
// requester may ignore such a reply. The diagnosis has no step if the term is 0, which some correct nodes leave unset.
func checkReplyTerm(s, reply *step) diagnosis {
	term := reply.received().Term
	if term == nil || *term == termOf(s.after) {
		return diagnosis{}
	}
	if *term == 0 {
		return diagnosis{cause: RepliesWithTerm, text: fmt.Sprintf(
			"%s kept ignoring replies from %s that carry no term. Raftplay cannot tell which node is at fault.", reply.node, s.node)}
	}
	return blameCause(s, RepliesWithTerm, "replied with term %d although it was in term %d, and %s did not act on the reply.", *term, termOf(s.after), reply.node)
}

// checkMatchIndex looks for the step that made the leader count the entry that s rejects, because a leader need not back up below matchIndex.
func (h *history) checkMatchIndex(s, reply *step) diagnosis {
	counted := h.countedSince(reply, s.node, s.prevLogIndex())
	if counted == nil || s.prevLogIndex() <= h.shift {
		return diagnosis{}
	}
	return (&logModel{history: h}).blameMatchIndex(counted, s.node, s.prevLogIndex())
}

// These patterns read the fields of a rejection from [nodeproto.Message.Detail]. The host of TinyKV writes index 2 as "5+2".
var (
	hintField     = regexp.MustCompile(`([\w.]+)=(?:\d+\+)?(\d+)`)
	hintIndexName = regexp.MustCompile(`(?i)index|idx|len|next`)
	hintTermName  = regexp.MustCompile(`(?i)^(x|conflict\w*)term$`)
	targetName    = regexp.MustCompile(`(?i)(conflict|first|next|^x)(log)?_?(index|idx)`)
	echoName      = regexp.MustCompile(`(?i)prev|commit`)
)

// hint holds the positive values that a rejection offers to the leader. An index may mean the next entry to send or the one before it.
type hint struct {
	indexes  []uint64
	isTarget bool   // isTarget is true if the name of an index says that the leader should continue there.
	term     uint64 // term is the term of the conflicting entry, or 0.
}

// hintIn returns the hint in the rejection that s sends.
func (h *history) hintIn(s *step) (found hint) {
	for _, m := range s.after.Messages {
		for _, field := range hintField.FindAllStringSubmatch(m.Detail, -1) {
			switch n, err := strconv.ParseUint(field[2], 10, 63); {
			case err != nil || n == 0 || echoName.MatchString(field[1]):
			case hintIndexName.MatchString(field[1]):
				found.indexes = append(found.indexes, n+h.shift)
				found.isTarget = found.isTarget || targetName.MatchString(field[1])
			case hintTermName.MatchString(field[1]):
				found.term = n
			}
		}
	}
	return found
}

// checkHint returns a diagnosis if the hint in the rejection of s gives the leader no way to back up, whatever its convention.
func (h *history) checkHint(s *step) diagnosis {
	prev, offered := s.prevLogIndex(), h.hintIn(s)
	if own, _ := h.termAt(s.before, prev); own > 0 && own != offered.term && offered.term >= valueOf(s.received().PrevLogTerm) {
		return blameCause(s, ConflictHint, "reported a conflict with term %d, although its entry at index %d has term %d.", offered.term, prev, own)
	}
	if len(offered.indexes) == 0 || slices.Min(offered.indexes) <= prev {
		return diagnosis{}
	}
	index, log := slices.Min(offered.indexes), h.readableLog(s.before)
	mayBeEndOfLog := log == nil || index == endOf(log) || index == endOf(log)+1
	if mayBeEndOfLog && !offered.isTarget {
		return undecided(s, LogBacktracking, "the hint may only give the length of the follower's log, in which case the leader must back up by itself")
	}
	return blameCause(s, ConflictHint, "rejected prevLogIndex %d, but its hint, index %d, does not lead back to an earlier entry.", prev, index)
}

// checkRejectionOfSnapshot looks for a wrong rejection that made the leader return to the snapshot in s after the follower had
// installed it. Such a rejection need not repeat.
func (c *livenessCheck) checkRejectionOfSnapshot(h *history, e *stall, s *step) diagnosis {
	last := *s.received().LastLogIndex
	rejection := h.latest(s, func(r *step) bool {
		return r.isMismatch() && r.prevLogIndex() == last && r.message.term == s.message.term
	})
	if rejection == nil || max(h.appliedBefore(rejection), valueOf(h.readableLog(rejection.before)).Snapshot.Index) != last {
		return diagnosis{}
	}
	return c.checkRejection(h, e, rejection)
}

// blameRepeatedSnapshot explains why the leader keeps sending the snapshot in s, which the follower has applied.
func (h *history) blameRepeatedSnapshot(s *step) diagnosis {
	last, reply := *s.received().LastLogIndex, h.replyTo(s)
	if reply == nil || reply.received().OK != nil && !*reply.received().OK {
		return diagnosis{cause: AdvancesAfterSnapshot, text: fmt.Sprintf("%s kept sending the snapshot through index %d, which %s had applied but did not "+
			"acknowledge. Raftplay cannot tell which node is at fault.", s.Message.From, last, s.node)}
	}
	hasAdvanced := func(e *step) bool {
		progress, _ := progressOf(e.after, s.node)
		return progress.NextIndex+h.shift > last
	}
	if hasAdvanced(reply) {
		for i := reply.ID; i < len(h.steps); i++ {
			e := &h.steps[i]
			if e.node != reply.node || !e.wasLeaderOfTerm() {
				continue
			}
			if !hasAdvanced(e) || e.sendsRequestTo(s.node) {
				return blameCause(e, AdvancesAfterSnapshot, "returned to the snapshot through index %d, although %s had acknowledged it.", last, s.node)
			}
		}
	}
	return cmp.Or(checkReplyTerm(s, reply),
		blameCause(reply, AdvancesAfterSnapshot, "kept sending the snapshot through index %d, although %s had reached that index.", last, s.node))
}

// candidacy identifies one election.
type candidacy struct {
	candidate raft.NodeID
	term      uint64
}

// blameElections explains why no node has won any of the elections since the step with the number since. One failed election
// shows nothing, so a mistake must recur in minRepeats terms.
func (h *history) blameElections(since int) diagnosis {
	if slices.ContainsFunc(h.steps[since:], func(s step) bool { return s.after != nil && isLeader(s.after) }) {
		return diagnosis{}
	}
	votes, terms := map[candidacy]raft.NodeSet{}, map[Cause]map[uint64]bool{}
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
		if terms[d.cause][termOf(s.after)] = true; len(terms[d.cause]) >= minRepeats {
			return d
		}
	}
	return diagnosis{}
}

// checkDeniedVote blames s if the node rejects the first candidate of a new term, although the candidate's log is up-to-date.
func (h *history) checkDeniedVote(s *step) diagnosis {
	v := s.received()
	if granted, answered := s.answer(); v.Type != "RequestVote" || granted || !answered {
		return diagnosis{}
	}
	log := h.readableLog(s.before)
	entersTerm := valueOf(v.Term) > termOf(s.before) && *v.Term == termOf(s.after)
	if !entersTerm || log == nil {
		return diagnosis{}
	}
	if log.Snapshot.Index > 0 && len(log.Entries) == 0 {
		return diagnosis{} // The host may not know the term of the snapshot.
	}
	isBehind := cmp.Or(cmp.Compare(valueOf(v.LastLogTerm), fullLog(log.Entries).lastTerm()), cmp.Compare(valueOf(v.LastLogIndex), endOf(log))) < 0
	if isBehind {
		return diagnosis{}
	}
	return blameCause(s, GrantsVote, "rejected %s, although it had not voted in term %d and the candidate's log was at least as up-to-date as its own.",
		s.Message.From, *v.Term)
}

// checkUncountedVote records the vote that s delivers, if any, in votes, which holds the voters of each election. It returns
// the mistake if that vote completes a majority. The caller knows that the candidate did not win.
func (h *history) checkUncountedVote(s *step, votes map[candidacy]raft.NodeSet) diagnosis {
	if v := s.received(); v.Type != "RequestVoteReply" || !valueOf(v.OK) {
		return diagnosis{}
	}
	grant, term := h.sender(s), termOf(s.before)
	if h.termOfExchange(s) != term || !slices.Contains(grant.votes, s.node) {
		return diagnosis{}
	}
	key := candidacy{s.node, term}
	before := votes[key].With(s.node)
	votes[key] = before.With(grant.node)
	if 2*before.Len() > h.nodes.Len() || 2*votes[key].Len() <= h.nodes.Len() {
		return diagnosis{}
	}
	return cmp.Or(checkReplyTerm(grant, s),
		blameCause(s, CountsGrantedVotes, "had %d of %d votes in term %d, including its own, but did not become leader.", votes[key].Len(), h.nodes.Len(), term))
}
