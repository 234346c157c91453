package bugfinder

import (
	"cmp"
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/nodeproto"
)

// diagnosis is the likely mistake behind a problem. It only explains a problem that the oracle has
// already found, so it may rely on the views of messages and on inferred state. The zero value means
// that the mistake is unknown. A diagnosis of a stall has a cause but no step if either of two nodes may be at fault.
type diagnosis struct {
	step  int
	cause Cause
	text  string
	// sender is the step that sent the message from which the faulty step took a bad value, or nil.
	sender *step
	// position is the place at which a paused goroutine left its critical section, if that place is to blame
	// instead of the step's handler.
	position string
}

// blame diagnoses that the node broke a rule in step s.
func blame(s *step, rule raft.RuleID, format string, args ...any) diagnosis {
	return blameCause(s, ruleCause(rule), format, args...)
}

// ruleCause returns the cause that stands for breaking a rule.
func ruleCause(rule raft.RuleID) Cause { return Cause(rule.String()) }

func blameCause(s *step, cause Cause, format string, args ...any) diagnosis {
	return diagnosis{step: s.ID, cause: cause, text: s.node.String() + " " + fmt.Sprintf(format, args...)}
}

// blamesStep reports whether d names a faulty step.
func (d diagnosis) blamesStep() bool { return d.step != 0 }

// withSender returns d with the step that sent the bad value.
func (d diagnosis) withSender(sender *step) diagnosis {
	d.sender = sender
	return d
}

// history is the steps that lead to a problem, with their messages in the conventions of Figure 2.
type history struct {
	steps []step
	nodes raft.NodeSet
	shift uint64 // shift is 1 if the implementation's first entry has the index 0, and 0 otherwise.
	// isMisread is true if the logs that the nodes show contradict the indexes at which they accepted commands.
	isMisread bool
}

// newHistory returns a copy of the steps in which entries are numbered from 1, and which omits
// what the host has misread.
func newHistory(steps []step, nodes raft.NodeSet) *history {
	h := &history{steps: slices.Clone(steps), nodes: nodes}
	accepted := h.learnNumbering()

	// The messages and replies still belong to the original steps, so they are copied before they are changed.
	for i := range h.steps {
		s := &h.steps[i]
		if s.message.Message != nil {
			received := h.normalize(*s.message.Message, s.misread, accepted)
			s.message.Message = &received
		}
		if s.after != nil {
			s.before = s.misread.omitFrom(*s.before)
			s.after = s.misread.omitFrom(*s.after)
			s.after.Messages = slices.Clone(s.after.Messages)
			for j, m := range s.after.Messages {
				s.after.Messages[j] = h.normalize(m, s.misread, accepted)
			}
		}
	}
	return h
}

// commandIndexes maps each command to the index at which a leader accepted it.
type commandIndexes map[string]uint64

// prevLogIndexOf returns the index that precedes the entries in v, and false if v carries no accepted command.
func (accepted commandIndexes) prevLogIndexOf(v *nodeproto.View) (prev uint64, ok bool) {
	for i, e := range v.Entries {
		if index := accepted[e.Command]; index > uint64(i) {
			return index - uint64(i) - 1, true
		}
	}
	return 0, false
}

// learnNumbering sets h.shift and h.isMisread, and returns the accepted commands. It works out how the
// implementation numbers its entries by comparing the position of a command in AppendEntries with the index at
// which the leader accepted it.
func (h *history) learnNumbering() commandIndexes {
	accepted := commandIndexes{}
	isShiftKnown := false
	for s := range h.inputs {
		if s.Do == doPropose && s.after.Accepted != nil {
			index := s.after.Accepted.Index
			accepted[s.request.Command] = index

			// A log that ends before the new command counts as misread.
			if log := visibleState(s.after).Log; log != nil && endOf(log) < index {
				h.isMisread = true
			}
		}

		if !isShiftKnown {
			h.shift, isShiftKnown = accepted.shiftOf(s.after.Messages)
		}
	}
	return accepted
}

// shiftOf returns the index shift of the first message that carries an accepted command. That is 1 if the message
// numbers entries from 0, and 0 otherwise. ok is false if there is no such message.
func (accepted commandIndexes) shiftOf(messages []nodeproto.Message) (shift uint64, ok bool) {
	for i := range messages {
		v := view(&messages[i])
		prev, carriesCommand := accepted.prevLogIndexOf(v)
		if !carriesCommand {
			continue
		}
		if countsFromZero(v, prev) {
			return 1, true
		}
		return 0, true
	}
	return 0, false
}

// countsFromZero reports whether the prevLogIndex in v is one less than prev, which is its value in Figure 2.
func countsFromZero(v *nodeproto.View, prev uint64) bool {
	if v.PrevLogIndex == nil { // A host omits a negative index from a view.
		return prev == 0
	}
	return *v.PrevLogIndex+1 == prev
}

// normalize returns m with a view that numbers entries from 1 and has no misread fields.
func (h *history) normalize(m nodeproto.Message, misread misreadings, accepted commandIndexes) nodeproto.Message {
	v := *view(&m)
	if v.PrevLogIndex != nil {
		v.PrevLogIndex = new(*v.PrevLogIndex + h.shift)
	} else if prev, ok := accepted.prevLogIndexOf(&v); ok {
		v.PrevLogIndex = &prev // The view lacks the index, but the commands reveal it.
	}
	if v.LastLogIndex != nil {
		v.LastLogIndex = new(*v.LastLogIndex + h.shift)
	}

	if v.Type == "AppendEntries" && misread.entries {
		v.Entries, v.PrevLogIndex = nil, nil // Without its position, the request is not described as empty.
	} else if v.Type == "InstallSnapshot" && misread.snapshots {
		v.LastLogIndex, v.LastLogTerm = nil, nil
	}

	m.View = &v
	return m
}

// inputs yields the steps in which a node processed an input and did not fail.
func (h *history) inputs(yield func(*step) bool) {
	for i := range h.steps {
		s := &h.steps[i]
		if s.node == raft.None || s.Do == doCrash || s.after.Fault != nil {
			continue
		}
		if !yield(s) {
			return
		}
	}
}

// latest searches backward from s, inclusive, and returns the first matching step of the same node, or nil.
func (h *history) latest(s *step, matches func(*step) bool) *step {
	for i := s.ID - 1; i >= 0; i-- { // Step IDs count from 1.
		earlier := &h.steps[i]
		if earlier.node == s.node && earlier.Do != doCrash && matches(earlier) {
			return earlier
		}
	}
	return nil
}

// latestBetween is like [history.latest], but considers only the steps after first and before s.
func (h *history) latestBetween(first, s *step, matches func(*step) bool) *step {
	return h.latest(s, func(e *step) bool { return e.ID > first.ID && e != s && matches(e) })
}

// writer returns the step that made holds true for the node that took s. That is the node's last step, up to and
// including s, before which holds was false. It returns nil if there is no such step.
func (h *history) writer(s *step, holds func(*nodeproto.Reply) bool) *step {
	return h.latest(s, func(e *step) bool { return !holds(e.before) })
}

// sender returns the step that sent the message that s delivers, or nil if s delivers none.
func (h *history) sender(s *step) *step {
	if s.Do != doDeliver {
		return nil
	}

	// Step IDs count from 1. A duplicate leads back to the step that sent the original.
	origin := &h.steps[s.Message.Origin-1]
	for origin.Do == doDuplicate {
		origin = &h.steps[origin.Message.Origin-1]
	}
	return origin
}

// received returns the view of the message that s delivers, which is empty if there is none.
func (s *step) received() *nodeproto.View {
	if s.Do != doDeliver {
		return view(nil)
	}
	return view(s.message.Message)
}

// termOfExchange returns the term of the request that s delivers or whose reply it delivers. It does not trust the
// term in a reply, which some nodes leave unset or fill in before they update their own.
func (h *history) termOfExchange(s *step) uint64 {
	received := s.received()
	sendersTerm := s.message.term

	if sender := h.sender(s); sender != nil {
		request := sender.received()
		answersRequest := sender.Message.From == s.node && received.Type == request.Type+"Reply"
		if answersRequest {
			return cmp.Or(valueOf(request.Term), sendersTerm)
		}
	}
	if s.isReply() {
		return sendersTerm // The request is unknown.
	}
	return cmp.Or(valueOf(received.Term), sendersTerm)
}

// isReply reports whether s delivers a reply.
func (s *step) isReply() bool {
	if s.Do != doDeliver || s.message.Message == nil {
		return false
	}
	return s.message.Reply || s.received().OK != nil
}

// isStaleReply reports whether s delivers the reply to a request from an earlier term.
func (h *history) isStaleReply(s *step) bool {
	return s.isReply() && h.termOfExchange(s) < termOf(s.before)
}

// isMajority reports whether the nodes are a majority in the configuration of s.node. After a membership change, it
// always returns true if s.node does not report its configuration.
func (h *history) isMajority(s *step, nodes raft.NodeSet) bool {
	if after := s.after.State.Configuration; after != nil {
		before := s.before.State.Configuration
		return isMajorityOfVoters(nodes, after) || isMajorityOfVoters(nodes, before)
	}
	if 2*nodes.Len() > h.nodes.Len() {
		return true
	}

	changesMembership := func(e step) bool { return e.request != nil && e.request.Op == nodeproto.Reconfigure }
	return slices.ContainsFunc(h.steps[:s.ID], changesMembership)
}

// isMajorityOfVoters reports whether nodes includes more than half of the voters in c. It returns false if c is nil.
func isMajorityOfVoters(nodes raft.NodeSet, c *nodeproto.Configuration) bool {
	if c == nil {
		return false
	}

	count := 0
	for _, id := range c.Voters {
		if nodes.Has(raft.NodeID(id)) {
			count++
		}
	}
	return 2*count > len(c.Voters)
}

// visibleState returns the vote, commit index, log and progress from a node's reply. For a value that
// the node does not report, it returns the value that the node's host inferred.
func visibleState(reply *nodeproto.Reply) nodeproto.State {
	known, guess := reply.State, valueOf(reply.Inferred)
	if known.Progress == nil {
		known.Progress = guess.Progress
	}
	return nodeproto.State{
		VotedFor:    cmp.Or(known.VotedFor, guess.VotedFor),
		CommitIndex: cmp.Or(known.CommitIndex, guess.CommitIndex),
		Log:         cmp.Or(known.Log, guess.Log),
		Progress:    known.Progress,
	}
}

// progressOf returns a leader's record of a follower, and false if the reply does not show it.
func progressOf(reply *nodeproto.Reply, follower raft.NodeID) (nodeproto.Progress, bool) {
	for _, p := range visibleState(reply).Progress {
		if raft.NodeID(p.ID) == follower && isLeader(reply) {
			return p, true
		}
	}
	return nodeproto.Progress{}, false
}

// ifObserved returns d, or no diagnosis if the node did not report its role and term before the step that d blames.
func (h *history) ifObserved(d diagnosis) diagnosis {
	if d.blamesStep() && valueOf(h.steps[d.step-1].before).State.Role == "" {
		return diagnosis{}
	}
	return d
}

// hasLed reports whether the node id was the leader, before s, of the term that s.node is in after s.
func (h *history) hasLed(id raft.NodeID, s *step) bool {
	return slices.ContainsFunc(h.steps[:s.ID-1], func(e step) bool {
		return e.node == id && leadsTerm(e.after, termOf(s.after))
	})
}

// hasWon reports whether the node became the leader of a term in s.
func (s *step) hasWon() bool {
	return isLeader(s.after) && !s.wasLeaderOfTerm()
}

// wasLeaderOfTerm reports whether, before s, the node was the leader of the term that it is in after s.
func (s *step) wasLeaderOfTerm() bool {
	return isLeader(s.before) && termOf(s.before) == termOf(s.after)
}

// hasSteppedDown reports whether the node was a leader before s, but is not one after s.
func (s *step) hasSteppedDown() bool { return isLeader(s.before) && !isLeader(s.after) }

// followsTornWrite reports whether s restarts a node that crashed during a pause, so that it may not have
// finished saving its state.
func (s *step) followsTornWrite() bool { return s.Do == doRestart && len(s.before.Paused) > 0 }

// diagnose returns the likely mistake in the steps that lead to p.
func diagnose(steps []step, nodes raft.NodeSet, p *problem) diagnosis {
	if p.kind == SuspectedMistake || p.kind == NeedlessDelay {
		return p.suspicion
	}

	if p.stall != nil && p.stall.cause != "" {
		// A follower that rejects an entry that it once had may have removed that entry in an earlier step.
		if p.stall.hasLostEntry && p.stall.cause == AcceptsMatchingLog {
			earlier := newHistory(steps, nodes).findLogMistake()
			return cmp.Or(earlier, p.stall.diagnosis)
		}
		return p.stall.diagnosis
	}

	if d, ok := diagnoseExtension(steps, p); ok {
		return d
	}
	if len(steps) == 0 {
		return diagnosis{}
	}
	return newHistory(steps, nodes).diagnoseSymptom(p)
}

// diagnoseSymptom returns the likely mistake behind p, or the zero value if it is unknown. h
// must have at least one step.
func (h *history) diagnoseSymptom(p *problem) diagnosis {
	last := &h.steps[len(h.steps)-1]
	switch p.kind {
	case TwoLeaders, DoubleVote:
		return h.ifObserved(h.findElectionMistake(termOf(last.after)))
	case TermDecreased:
		return blameDecreasedTerm(last)
	case IgnoredTerm:
		return blame(last, raft.RuleStepsDown, "did not adopt term %d.", last.message.term)
	case WrongLastTerm:
		return cmp.Or(h.findLogMistake(), h.traceLastTerm(last))
	case StaleSnapshot:
		return cmp.Or(h.blameLateApply(last), h.traceStaleSnapshot(last))
	case WrongSnapshot:
		return h.traceWrongSnapshot(last)
	case ApplyOrder:
		return cmp.Or(h.blameLateApply(last), h.traceApplyOrder(last))
	case Panic:
		return h.tracePanic(last)
	case StorageGap:
		return h.traceStorageGap(last)
	case DivergentApply, LostCommit, WrongIndex, NotLinearizable, NoCommit, ConflictingLogs:
		return h.ifObserved(h.findSafetyMistake())
	case Deadlock:
		if !p.isLiveness() {
			return blameLockHolder(last)
		}
	case BlockedCall:
		return blameBlockedCall(last)
	case BusyLoop, SlowProgress, NoLeader, WrongConfiguration, DisruptiveTransfer, SuspectedMistake, NeedlessDelay:
		// If these have a diagnosis, [diagnose] has already returned it.
	}
	return diagnosis{}
}

// blameDecreasedTerm diagnoses the step s, after which the node has an earlier term than before.
func blameDecreasedTerm(s *step) diagnosis {
	before, after := termOf(s.before), termOf(s.after)
	if s.Do == doRestart {
		return blame(s, raft.RulePersistsTerm, "was in term %d before the crash, but restarted in term %d.",
			before, after)
	}
	return blameCause(s, TermOnlyIncreases, "lowered its term from %d to %d.", before, after)
}

// blameLockHolder blames s if it leaves a goroutine blocked with a lock.
func blameLockHolder(s *step) diagnosis {
	for _, wait := range valueOf(s.after).Waiting {
		if wait.HoldsLock {
			return blameCause(s, BlocksWithLock,
				"holds a lock while it waits for %s, which blocks every goroutine that needs the lock.", wait.On)
		}
	}
	return diagnosis{}
}

// anyTerm makes [history.findElectionMistake] look in all terms.
const anyTerm = 0

// findSafetyMistake returns the first step that endangers a committed entry, if there is one.
func (h *history) findSafetyMistake() diagnosis {
	inElection := h.findElectionMistake(anyTerm)
	inLog := h.findLogMistake()

	if !inElection.blamesStep() {
		return inLog
	}
	if inLog.blamesStep() && inLog.step < inElection.step {
		return inLog
	}
	return inElection
}

// election records the vote that one node has cast and the votes that it has received in its highest term.
type election struct {
	term      uint64
	candidate raft.NodeID  // candidate is the node that got the vote.
	voters    raft.NodeSet // voters holds the nodes whose votes have arrived.
	isUnclear bool         // isUnclear is true if a message has arrived that may or may not be a vote.
	// forgot is the step in which the node lost its vote, and miscounted is the last step that delivered an invalid
	// vote. Each is a mistake only if the node goes on to vote again or to win without a majority.
	forgot, miscounted diagnosis
	mayHaveForgotten   bool // mayHaveForgotten is true if a node that hides its vote has since become a follower.
	// lostTerm is the last restart after which the node had an earlier term. It is a mistake only if the
	// node votes in a term again.
	lostTerm diagnosis
}

// findElectionMistake returns the step behind the first second vote, or the first victory without a majority, in
// the given term (§5.2). With [anyTerm], it looks in all terms, but ignores a second vote, which is harmless
// without a second leader.
func (h *history) findElectionMistake(inTerm uint64) diagnosis {
	var elections [raft.MaxNodes + 1]election
	for s := range h.inputs {
		e := &elections[s.node]
		e.trackTerm(s)
		if d, isFinal := h.checkCastVotes(e, s, inTerm); isFinal {
			return d
		}
		h.checkVoteIsKept(e, s)
		h.countVote(e, s)

		if inTerm != anyTerm && inTerm != termOf(s.after) {
			continue
		}
		if d := h.checkVictory(e, s); d.blamesStep() {
			return d
		}
	}
	return diagnosis{}
}

// trackTerm resets e if s takes the node to a later term, and records s in e if the node loses its term in a restart.
func (e *election) trackTerm(s *step) {
	term := termOf(s.after)
	if term > e.term {
		*e = election{term: term}
		return
	}
	showsStoredTerm := s.Do == doRestart && s.after.State.Term != nil && !s.followsTornWrite()
	if showsStoredTerm && term < e.term {
		e.lostTerm = blame(s, raft.RulePersistsTerm, "restarted in term %d, although it had reached term %d.",
			term, e.term)
	}
}

// checkCastVotes records in e the votes that the node casts in s. If the node should not have cast one of them, isFinal
// is true and d is the reason, which may be unknown. inTerm has the same meaning as in [history.findElectionMistake].
func (h *history) checkCastVotes(e *election, s *step, inTerm uint64) (d diagnosis, isFinal bool) {
	term := termOf(s.after)
	isRelevantTerm := inTerm == anyTerm || inTerm == term
	for _, candidate := range s.votes {
		isSecondVote := term == e.term && e.candidate != raft.None && e.candidate != candidate
		if isSecondVote && h.hasLed(candidate, s) {
			continue // A node may replace its vote with the winner.
		}

		// A restart that lost the term explains any further vote in a term that the node had already used.
		campaignsAgain := candidate == s.node && e.candidate == s.node
		reusesTerm := isSecondVote || term < e.term || campaignsAgain
		if e.lostTerm.blamesStep() && isRelevantTerm && reusesTerm {
			return e.lostTerm, true
		}

		// A second vote is itself the mistake only if the node still remembered the first.
		if isSecondVote && inTerm == term {
			if e.forgot.blamesStep() || e.mayHaveForgotten {
				return e.forgot, true
			}
			return blame(s, raft.RuleVotesOncePerTerm, "voted for %s in term %d, in which it had already voted for %s.",
				candidate, term, e.candidate), true
		}

		e.candidate = candidate
	}
	return diagnosis{}, false
}

// countVote records in e the vote that s delivers, if there is one.
func (h *history) countVote(e *election, s *step) {
	if s.Do != doDeliver {
		return
	}

	reply := s.received()
	from := s.Message.From
	term := termOf(s.after)
	switch {
	case reply.Type != "" && reply.Type != "RequestVoteReply":
		// The message is not a vote.
	case reply.Type == "" || reply.OK == nil:
		e.isUnclear = true
	case !*reply.OK:
		// The vote was rejected.
	case h.termOfExchange(s) < term:
		e.miscounted = blame(s, raft.RuleCountsCurrentVotesOnly, "counted a vote from term %d in term %d.",
			h.termOfExchange(s), term)
	case e.voters.Has(from):
		e.miscounted = blame(s, raft.RuleCountsVotersOnce, "counted the vote of %s twice.", from)
	default:
		e.voters = e.voters.With(from)
	}
}

// checkVictory returns the mistake that lets the node become leader in s without a majority, if it does so.
func (h *history) checkVictory(e *election, s *step) diagnosis {
	hadUnknownRole := s.before.State.Role == ""
	if !s.hasWon() || hadUnknownRole {
		return diagnosis{}
	}
	voters := e.voters.With(s.node)
	if h.isMajority(s, voters) {
		return diagnosis{}
	}

	term := termOf(s.after)
	switch {
	case isLeader(s.before) && s.Do == doDeliver:
		return blame(s, raft.RuleStepsDown, "adopted term %d but remained leader.", term)
	case e.miscounted.blamesStep():
		return e.miscounted
	case !e.isUnclear:
		return blame(s, raft.RuleElectionNeedsMajority, "became the leader of term %d with %d of %d votes.",
			term, voters.Len(), h.nodes.Len())
	}
	return diagnosis{} // The missing votes may have been in messages without a full view.
}

// checkVoteIsKept records s in e if the node's state no longer shows its vote after s.
func (h *history) checkVoteIsKept(e *election, s *step) {
	vote := visibleState(s.after).VotedFor // This is nil if the vote is hidden, and points to 0 if there is none.
	switch {
	case vote != nil && raft.NodeID(*vote) == e.candidate:
		e.forgot = diagnosis{}
	case e.candidate == raft.None || e.forgot.blamesStep():
		// The node has no vote to lose, or an earlier step has already lost it.
	case valueOf(vote) != 0 && h.hasLed(raft.NodeID(*vote), s):
		// A node may replace its vote with the winner.
	case s.Do == doRestart:
		e.forgot = blame(s, raft.RulePersistsVote, "did not recover its vote for %s after the crash.", e.candidate)
	case vote != nil:
		e.forgot = e.blameChangedVote(s, *vote)
	case s.received().Type == "AppendEntries" || s.hasSteppedDown():
		// The node may have cleared its hidden vote as it became a follower.
		e.mayHaveForgotten = true
	}
}

// blameChangedVote diagnoses the step s, after which a running node shows vote, or 0 for none, instead of e.candidate.
func (e *election) blameChangedVote(s *step, vote int) diagnosis {
	switch {
	case len(s.votes) > 0:
		return blame(s, raft.RuleVotesOncePerTerm, "voted for %s in term %d, but did not record the vote.",
			e.candidate, e.term)
	case vote != 0:
		return blame(s, raft.RuleVotesOncePerTerm, "changed its vote from %s to %s although its term did not change.",
			e.candidate, raft.NodeID(vote))
	case s.hasWon():
		return blame(s, raft.RuleVotesOncePerTerm, "cleared its vote when it became leader.")
	default:
		return blame(s, raft.RuleKeepsVoteOnStepDown, "cleared its vote although its term did not change.")
	}
}
