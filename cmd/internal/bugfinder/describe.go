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
func (r *run) describeSteps(p *problem) (described []Step) {
	steps := r.stepsBefore(p)
	normalized := newHistory(r.steps[:p.step], r.all).steps
	for i := 0; i < len(steps); i++ {
		first := &steps[i]
		for i+1 < len(steps) && steps[i+1].continuesProposals(&steps[i]) {
			i++
		}
		s := &steps[i]
		text := describeStep(&normalized[i]) + describePauses(s)
		if s != first {
			text = fmt.Sprintf("%s accepts %d commands, at indexes %d to %d.", s.Node, s.ID-first.ID+1, first.after.Accepted.Index, s.after.Accepted.Index)
		}
		described = append(described, Step{Number: len(described) + 1, Text: text, Private: describePauses(s), Action: s.ID, Event: s.event,
			Node: s.node, Request: s.request, Before: first.before, After: s.after, Message: s.message.id, Received: s.message.Message})
	}
	if p.isLiveness() {
		described = r.describeStall(p, described, normalized)
	}
	var campaigners raft.NodeSet
	for _, id := range r.all.IDs() {
		if sent := r.booted[id].Messages; len(sent) > 0 && view(&sent[0]).Type == "RequestVote" {
			campaigners = campaigners.With(id)
		}
	}
	if campaigners != 0 && len(described) > 0 {
		described[0].Text = fmt.Sprintf("At startup, %s began an election without waiting for a timeout. %s", campaigners, described[0].Text)
	}
	return described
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

func describeStep(s *step) string {
	var clauses []string
	add := func(format string, args ...any) { clauses = append(clauses, fmt.Sprintf(format, args...)) }
	switch s.Do {
	case doDrop:
		return fmt.Sprintf("The network loses %s from %s to %s.", describeMessage(s.message), s.Message.From, s.Node)
	case doDuplicate:
		return fmt.Sprintf("The network duplicates %s from %s to %s.", describeMessage(s.message), s.Message.From, s.Node)
	case doCrash:
		return fmt.Sprintf("%s crashes.", s.Node)
	case doRestart:
		add("restarts")
	case doTimer:
		switch {
		case s.before != nil && isLeader(s.before) && slices.ContainsFunc(s.after.Messages, func(m nodeproto.Message) bool { return view(&m).Type != "RequestVote" }):
			add("sends heartbeats")
		case s.before != nil && (s.before.State.Role == "" || isLeader(s.before)):
			add("waits for its next timer")
		default:
			add("times out")
		}
	case doTick:
		add("waits for %d ms", s.Amount)
	case doPropose:
		if s.after != nil && s.after.Accepted != nil {
			add("accepts %q at index %d", s.action.Command, s.after.Accepted.Index)
		} else {
			add("receives the command %q", s.action.Command)
		}
	case doRead:
		add("receives the read %q", s.action.Command)
	case doRepeatRead:
		add("receives the earlier read %q again", s.action.Command)
	case doReconfigure:
		add("%s", describeChange(s))
	case doTransfer:
		add("is asked to transfer leadership to %s", s.To)
	case doSnapshot:
		add("takes a snapshot through index %d", s.action.UpTo)
	case doDeliver:
		add("receives %s from %s", describeMessage(s.message), s.Message.From)
	}
	if s.after != nil {
		clauses = append(clauses, describeEffects(s)...)
	}
	last := len(clauses) - 1
	if last == 0 {
		return fmt.Sprintf("%s %s.", s.Node, clauses[0])
	}
	return fmt.Sprintf("%s %s and %s.", s.Node, strings.Join(clauses[:last], ", "), clauses[last])
}

// describeEffects returns a clause for each visible effect of a step.
func describeEffects(s *step) (clauses []string) {
	add := func(format string, args ...any) { clauses = append(clauses, fmt.Sprintf(format, args...)) }
	if s.after.Fault != nil {
		return []string{"fails"}
	}
	term, votes := termOf(s.after), s.votes
	switch {
	case isLeader(s.after) && s.before.State.Role == "":
		add("is the leader of term %d", term)
	case s.hasWon():
		add("becomes the leader of term %d", term)
	case len(votes) > 0 && votes[0] == s.node:
		add("becomes a candidate in term %d", term)
	case s.Do == doRestart && s.after.State.Term != nil:
		add("is in term %d", term)
	case s.hasSteppedDown() && s.after.State.Role != "":
		add("steps down")
	}
	before, after := configurationOf(s.before), configurationOf(s.after)
	changesVoters := before.Voters != after.Voters || before.Old != after.Old
	if changesVoters && after.Voters != 0 {
		add("now has the voters %s", monitor.DescribeVoters(after))
	}
	if len(s.after.Reads) > 0 {
		add("allows a read at index %d", s.after.Reads[0].Index)
	}
	switch ok, answered := s.answer(); {
	case !answered:
	case s.Message.Type == "RequestVote" && ok:
		add("grants its vote")
	case ok:
		add("accepts it")
	default:
		add("rejects it")
	}
	for i := 0; i < len(s.after.Applied); i++ {
		applied := s.after.Applied
		first := applied[i]
		for i+1 < len(applied) && areConsecutiveCommands(applied[i], applied[i+1]) {
			i++
		}
		switch {
		case first.Snapshot != nil:
			add("installs a snapshot through index %d", first.Index)
		case first.Index == applied[i].Index:
			add("applies index %d", first.Index)
		default:
			add("applies indexes %d to %d", first.Index, applied[i].Index)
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
		if v := view(m); raft.NodeID(m.To) == s.Message.From && v.Type == s.Message.Type+"Reply" && v.OK != nil {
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
	name := cmp.Or(v.Type, valueOf(m.Message).Name, "a message")
	switch first, n := valueOf(v.PrevLogIndex)+1, uint64(len(v.Entries)); {
	case v.Type == "":
	case m.Name == "MsgHeartbeat": // TinyKV and etcd handle heartbeats apart from AppendEntries.
		name = "a heartbeat"
	case strings.HasPrefix(m.Name, "MsgHeartbeatResp"):
		name = "the reply to a heartbeat"
	case v.Type == "RequestVoteReply" && valueOf(v.OK):
		name = "a vote"
	case v.Type == "AppendEntriesReply" && valueOf(v.OK):
		name = "an acknowledgment"
	case v.OK != nil && !*v.OK && v.Type != "InstallSnapshotReply":
		name = "a rejection"
	case v.Type == "InstallSnapshot" && v.LastLogIndex != nil:
		details = append(details, fmt.Sprintf("through index %d", *v.LastLogIndex))
	case v.Type != "AppendEntries" || v.PrevLogIndex == nil:
	case n == 0:
		details = append(details, fmt.Sprintf("no entries after index %d", first-1))
	case n == 1:
		details = append(details, fmt.Sprintf("entry %d", first))
	default:
		details = append(details, fmt.Sprintf("entries %d to %d", first, first+n-1))
	}
	if len(details) == 0 {
		return name
	}
	return fmt.Sprintf("%s (%s)", name, strings.Join(details, ", "))
}
