package puzzle

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// script builds a [Run] by applying actions to a cluster, so that each step can depend on the state
// that the earlier steps produced. After the first error, all steps do nothing and finish returns
// that error.
type script struct {
	cluster  *sim.Cluster
	run      Run
	commands int          // commands counts the client requests so far.
	down     raft.NodeSet // down holds the nodes that holdElection must skip because they have crashed.
	err      error
}

// newScript starts an empty cluster that follows Figure 2, without a no-op entry. An AppendEntries
// request carries at most one entry, so a follower can receive any prefix of the leader's log.
func newScript(nodes int) *script {
	config := sim.DefaultConfig()
	config.Nodes = nodes
	config.Rules.LeaderNoOp = false
	config.Rules.MaxEntries = 1

	s := &script{run: Run{Config: config}}
	s.cluster, s.err = sim.New(config)
	return s
}

// finish returns the run, or the first error.
func (s *script) finish() (Run, error) {
	if s.err != nil {
		return Run{}, s.err
	}
	return s.run, nil
}

// failf records an error unless there already is one.
func (s *script) failf(format string, args ...any) {
	if s.err == nil {
		s.err = fmt.Errorf(format, args...)
	}
}

// apply performs an action and adds it to the run.
func (s *script) apply(a sim.Action) {
	if s.err != nil {
		return
	}
	if err := s.cluster.Apply(a); err != nil {
		s.failf("action %d (%s): %w", len(s.run.Actions)+1, a.Do, err)
		return
	}
	s.run.Actions = append(s.run.Actions, a)
}

// section starts a titled section.
func (s *script) section(format string, args ...any) {
	s.apply(sim.Action{Do: sim.BeginSection, Title: fmt.Sprintf(format, args...)})
}

// pending returns the latest message of the given type that is in flight from one node to another.
// The message is nil if there is none.
func (s *script) pending(kind raft.MessageType, from, to raft.NodeID) (id trace.MessageID, message *raft.Message) {
	for i, m := range s.cluster.Inbox(to) {
		if m.Type == kind && m.From == from {
			id, message = i, m
		}
	}
	return id, message
}

// deliver delivers the latest message of the given type from one node to another.
func (s *script) deliver(kind raft.MessageType, from, to raft.NodeID) {
	id, m := s.pending(kind, from, to)
	if m == nil {
		s.failf("the expected message from %s to %s is not in flight", from, to)
	}
	s.apply(sim.Action{Do: sim.Deliver, Message: id})
}

// dropMessages drops every message that is in flight to a node.
func (s *script) dropMessages() {
	// Dropping a message changes its inbox, so the IDs are collected first.
	var ids []trace.MessageID
	for _, node := range raft.FirstNodes(s.run.Config.Nodes).IDs() {
		for id := range s.cluster.Inbox(node) {
			ids = append(ids, id)
		}
	}
	for _, id := range ids {
		s.apply(sim.Action{Do: sim.Drop, Message: id})
	}
}

// raiseTerm makes node time out until it reaches term. Only the RequestVote messages of the last timeout
// stay in flight.
func (s *script) raiseTerm(node raft.NodeID, term raft.Term) {
	for s.err == nil && s.cluster.Observe(node).CurrentTerm < term {
		s.dropMessages()
		if s.cluster.Observe(node).Role == raft.Leader {
			s.apply(sim.Action{Do: sim.StepDown, Node: node})
		}
		s.apply(sim.Action{Do: sim.Timeout, Node: node})
	}
}

// elect makes node the leader of term with the votes of voters, which may include node itself. The
// node and its voters must be in earlier terms.
func (s *script) elect(node raft.NodeID, term raft.Term, voters raft.NodeSet) {
	s.raiseTerm(node, term)
	for _, voter := range voters.Without(node).IDs() {
		s.deliver(raft.RequestVote, node, voter)
		s.deliver(raft.RequestVoteReply, voter, node)
	}
	if s.err == nil && s.cluster.Observe(node).Role != raft.Leader {
		s.failf("%s did not win term %d with the votes of %s", node, term, voters)
	}
}

// appendEntry makes a client send a new command to leader.
func (s *script) appendEntry(leader raft.NodeID) {
	s.commands++
	s.apply(sim.Action{Do: sim.Request, Node: leader, Command: fmt.Sprintf("set x %d", s.commands)})
}

// exchange delivers one AppendEntries request from leader to follower, and then the reply. It uses
// the latest request in flight, or a heartbeat if there is none.
func (s *script) exchange(leader, follower raft.NodeID) {
	if _, m := s.pending(raft.AppendEntries, leader, follower); m == nil {
		s.apply(sim.Action{Do: sim.Heartbeat, Node: leader, To: follower})
	}
	s.deliver(raft.AppendEntries, leader, follower)
	s.deliver(raft.AppendEntriesReply, follower, leader)
}

// replicate exchanges messages until leader knows that follower's log matches its own through
// index. If the follower lacks the entry at index, it receives no later entry.
func (s *script) replicate(leader, follower raft.NodeID, index raft.Index) {
	for s.err == nil && s.cluster.Observe(leader).Progress[follower].MatchIndex < index {
		if log := s.cluster.Observe(leader).Log; index > log.LastIndex() {
			s.failf("%s cannot replicate entry %d, because its log ends at index %d", leader, index, log.LastIndex())
		}
		s.exchange(leader, follower)
	}
}
