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

// describeSteps returns the numbered steps that lead to p. Consecutive commands for one node form one
// step.
func (r *run) describeSteps(p *problem) []Step {
	steps := r.stepsBefore(p)
	normalized := newHistory(r.steps[:p.step], r.all).steps // The texts number entries from 1.

	described := exportSteps(steps, normalized)
	if p.isLiveness() {
		described = r.describeStall(p, described, normalized)
	}

	// Starting the nodes is not a step, so the first step also mentions any election that began then.
	if candidates := r.candidatesAtStartup(); candidates != 0 && len(described) > 0 {
		described[0].Text = fmt.Sprintf("At startup, %s began an election without waiting for a timeout. %s",
			candidates, described[0].Text)
	}
	return described
}

// exportSteps returns steps as the numbered steps of a finding, and merges consecutive commands for one node. The
// texts come from normalized, which holds the same steps with their entries numbered from 1.
func exportSteps(steps, normalized []step) (exported []Step) {
	for start := 0; start < len(steps); {
		end := start + 1
		for end < len(steps) && steps[end].continuesProposals(&steps[end-1]) {
			end++
		}
		first, last := &steps[start], &steps[end-1]

		next := last.export(describeStep(&normalized[end-1]))
		next.Number = len(exported) + 1
		if isMerged := last != first; isMerged {
			next.Before = first.before
			next.Text = fmt.Sprintf("%s accepts %d commands, at indexes %d to %d.",
				last.Node, end-start, first.after.Accepted.Index, last.after.Accepted.Index)
		}

		exported = append(exported, next)
		start = end
	}
	return exported
}

// export returns s as a step of a finding, without its number. It appends a description of any pauses to text.
func (s *step) export(text string) Step {
	pauses := describePauses(s)
	return Step{
		Text:     text + pauses,
		Private:  pauses,
		Action:   s.ID,
		Event:    s.event,
		Node:     s.node,
		Request:  s.request,
		Before:   s.before,
		After:    s.after,
		Message:  s.message.id,
		Received: s.message.Message,
	}
}

// candidatesAtStartup returns the nodes that requested votes as soon as they were started.
func (r *run) candidatesAtStartup() (candidates raft.NodeSet) {
	for _, id := range r.all.IDs() {
		sent := r.booted[id].Messages
		if len(sent) > 0 && view(&sent[0]).Type == "RequestVote" {
			candidates = candidates.With(id)
		}
	}
	return candidates
}

// isPlainProposal reports whether a leader accepted a command in s and nothing else happened.
func (s *step) isPlainProposal() bool {
	if s.Do != doPropose || s.after == nil || s.after.Accepted == nil {
		return false
	}
	return len(s.after.Applied) == 0 && s.after.Fault == nil && describePauses(s) == ""
}

// continuesProposals reports whether previous and s are plain proposals that one node accepted at consecutive indexes.
func (s *step) continuesProposals(previous *step) bool {
	if !previous.isPlainProposal() || !s.isPlainProposal() {
		return false
	}
	return s.Node == previous.Node && s.after.Accepted.Index == previous.after.Accepted.Index+1
}

// describeStep returns a sentence that names the input of s and its visible effects.
func describeStep(s *step) string {
	switch s.Do {
	case doDrop:
		return fmt.Sprintf("The network loses %s from %s to %s.", describeMessage(s.message), s.Message.From, s.Node)
	case doDuplicate:
		return fmt.Sprintf("The network duplicates %s from %s to %s.",
			describeMessage(s.message), s.Message.From, s.Node)
	case doCrash:
		return fmt.Sprintf("%s crashes.", s.Node)
	}

	clauses := []string{describeInput(s)}
	if s.after != nil {
		clauses = append(clauses, describeEffects(s)...)
	}

	last := len(clauses) - 1
	if last == 0 {
		return fmt.Sprintf("%s %s.", s.Node, clauses[0])
	}
	return fmt.Sprintf("%s %s and %s.", s.Node, strings.Join(clauses[:last], ", "), clauses[last])
}

// describeInput returns a clause, such as "restarts", for the input that a running node processes in s. It returns ""
// if s has no such input.
func describeInput(s *step) string {
	switch s.Do {
	case doRestart:
		return "restarts"
	case doTimer:
		return describeTimer(s)
	case doTick:
		return fmt.Sprintf("waits for %d ms", s.Amount)
	case doPropose:
		if s.after != nil && s.after.Accepted != nil {
			return fmt.Sprintf("accepts %q at index %d", s.action.Command, s.after.Accepted.Index)
		}
		return fmt.Sprintf("receives the command %q", s.action.Command)
	case doRead:
		return fmt.Sprintf("receives the read %q", s.action.Command)
	case doRepeatRead:
		return fmt.Sprintf("receives the earlier read %q again", s.action.Command)
	case doReconfigure:
		return describeChange(s)
	case doTransfer:
		return fmt.Sprintf("is asked to transfer leadership to %s", s.To)
	case doSnapshot:
		return fmt.Sprintf("takes a snapshot through index %d", s.action.UpTo)
	case doDeliver:
		return fmt.Sprintf("receives %s from %s", describeMessage(s.message), s.Message.From)
	}
	return ""
}

// describeTimer returns the clause for a step that fires a node's timer. It names the timer only if the node's role and
// messages show which one it was.
func describeTimer(s *step) string {
	wasLeader := s.before != nil && isLeader(s.before)
	hadUnknownRole := s.before != nil && s.before.State.Role == ""
	mayBeHeartbeat := func(m nodeproto.Message) bool { return view(&m).Type != "RequestVote" }

	switch {
	case wasLeader && slices.ContainsFunc(s.after.Messages, mayBeHeartbeat):
		return "sends heartbeats"
	case wasLeader || hadUnknownRole:
		return "waits for its next timer"
	default:
		return "times out"
	}
}

// describeEffects returns a clause for each visible effect of a step.
func describeEffects(s *step) (clauses []string) {
	if s.after.Fault != nil {
		return []string{"fails"}
	}

	if clause := describeRoleChange(s); clause != "" {
		clauses = append(clauses, clause)
	}

	before, after := configurationOf(s.before), configurationOf(s.after)
	changesVoters := before.Voters != after.Voters || before.Old != after.Old
	if changesVoters && after.Voters != 0 {
		clauses = append(clauses, fmt.Sprintf("now has the voters %s", monitor.DescribeVoters(after)))
	}

	if len(s.after.Reads) > 0 {
		clauses = append(clauses, fmt.Sprintf("allows a read at index %d", s.after.Reads[0].Index))
	}

	if ok, answered := s.answer(); answered {
		switch {
		case !ok:
			clauses = append(clauses, "rejects it")
		case s.Message.Type == "RequestVote":
			clauses = append(clauses, "grants its vote")
		default:
			clauses = append(clauses, "accepts it")
		}
	}

	return append(clauses, describeApplied(s.after.Applied)...)
}

// describeRoleChange returns a clause for the role that the node takes in s, or for the term in which it restarts. It
// returns "" if there is neither. A busy node reports an empty role, which does not count as a change.
func describeRoleChange(s *step) string {
	term := termOf(s.after)
	votesForItself := len(s.votes) > 0 && s.votes[0] == s.node

	switch {
	case isLeader(s.after) && s.before.State.Role == "":
		return fmt.Sprintf("is the leader of term %d", term)
	case s.hasWon():
		return fmt.Sprintf("becomes the leader of term %d", term)
	case votesForItself:
		return fmt.Sprintf("becomes a candidate in term %d", term)
	case s.Do == doRestart && s.after.State.Term != nil:
		return fmt.Sprintf("is in term %d", term)
	case s.hasSteppedDown() && s.after.State.Role != "":
		return "steps down"
	}
	return ""
}

// describeApplied returns a clause for each snapshot and for each range of consecutive commands in applied.
func describeApplied(applied []nodeproto.Applied) (clauses []string) {
	for i := 0; i < len(applied); i++ {
		// Skip to the end of the range.
		first := applied[i]
		for i+1 < len(applied) && areConsecutiveCommands(applied[i], applied[i+1]) {
			i++
		}
		last := applied[i]

		switch {
		case first.Snapshot != nil:
			clauses = append(clauses, fmt.Sprintf("installs a snapshot through index %d", first.Index))
		case first.Index == last.Index:
			clauses = append(clauses, fmt.Sprintf("applies index %d", first.Index))
		default:
			clauses = append(clauses, fmt.Sprintf("applies indexes %d to %d", first.Index, last.Index))
		}
	}
	return clauses
}

// areConsecutiveCommands reports whether neither a nor b is a snapshot, and b has the index after that of a.
func areConsecutiveCommands(a, b nodeproto.Applied) bool {
	return a.Snapshot == nil && b.Snapshot == nil && b.Index == a.Index+1
}

// answer returns the verdict of the node's reply to the request that s delivers, if there is one.
func (s *step) answer() (ok, answered bool) {
	if s.Do != doDeliver {
		return false, false
	}
	for i := range s.after.Messages {
		m := &s.after.Messages[i]
		v := view(m)
		isReplyToRequest := raft.NodeID(m.To) == s.Message.From && v.Type == s.Message.Type+"Reply"
		if isReplyToRequest && v.OK != nil {
			return *v.OK, true
		}
	}
	return false, false
}

// describeMessage names a message in the terms of the paper. It uses the implementation's own name
// only for a message whose type is unknown.
func describeMessage(m message) string {
	v := view(m.Message)
	var details []string
	if v.Term != nil && *v.Term == m.term { // Some nodes leave the term of a reply unset.
		details = append(details, fmt.Sprintf("term %d", *v.Term))
	}

	name := plainMessageName(m)
	if name == "" {
		name = cmp.Or(v.Type, valueOf(m.Message).Name, "a message")
		if indexes := describeCarriedIndexes(v); indexes != "" {
			details = append(details, indexes)
		}
	}

	if len(details) == 0 {
		return name
	}
	return fmt.Sprintf("%s (%s)", name, strings.Join(details, ", "))
}

// plainMessageName returns a name, such as "a vote", that says more about m than its type, or "" if there is none.
func plainMessageName(m message) string {
	v := view(m.Message)
	switch {
	case v.Type == "":
		return ""
	case m.Name == "MsgHeartbeat": // TinyKV and etcd handle heartbeats apart from AppendEntries.
		return "a heartbeat"
	case strings.HasPrefix(m.Name, "MsgHeartbeatResp"):
		return "the reply to a heartbeat"
	case v.Type == "RequestVoteReply" && valueOf(v.OK):
		return "a vote"
	case v.Type == "AppendEntriesReply" && valueOf(v.OK):
		return "an acknowledgment"
	case isRejection(v) && v.Type != "InstallSnapshotReply":
		return "a rejection"
	}
	return ""
}

// describeCarriedIndexes says which part of the log a request carries. It returns "" if the view v does not show that.
func describeCarriedIndexes(v *nodeproto.View) string {
	if v.Type == "InstallSnapshot" && v.LastLogIndex != nil {
		return fmt.Sprintf("through index %d", *v.LastLogIndex)
	}
	if v.Type != "AppendEntries" || v.PrevLogIndex == nil {
		return ""
	}

	prev := *v.PrevLogIndex
	switch count := uint64(len(v.Entries)); count {
	case 0:
		return fmt.Sprintf("no entries after index %d", prev)
	case 1:
		return fmt.Sprintf("entry %d", prev+1)
	default:
		return fmt.Sprintf("entries %d to %d", prev+1, prev+count)
	}
}
