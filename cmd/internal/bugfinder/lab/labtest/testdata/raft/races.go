package raft

import (
	"encoding/json"
	"time"

	core "raftplay/raft"
	"raftplay/raft/nodeproto"
)

// split runs act under a second lock if the named switch is on and holds is true under a first lock. The second
// section trusts what the first one has checked. The switch "all" splits every activity, but checks again.
func (rf *Raft) split(name string, holds func() bool, act func()) {
	if !on(name) && !on("all") {
		return
	}
	rf.mu.Lock()
	held, term := holds(), *rf.state.Term
	rf.mu.Unlock()
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if held && (!on("all") || holds() && *rf.state.Term == term) {
		act()
	}
}

// restamp gives a request the term that the node has under the second lock.
func (rf *Raft) restamp(name string, term *int, payload *string) {
	rf.split(name, func() bool { return *term == int(*rf.state.Term) }, func() {
		var fields map[string]json.RawMessage
		json.Unmarshal([]byte(*payload), &fields)
		*term = int(*rf.state.Term)
		fields["Term"], _ = json.Marshal(*term)
		encoded, _ := json.Marshal(fields)
		*payload = string(encoded)
	})
}

// countVote makes a node of a three-node cluster claim to lead after one vote.
func (rf *Raft) countVote(response Response) {
	if len(rf.peers) != 3 || !response.Success {
		return
	}
	name := "vote"
	if on("poll") { // The node notices the vote only after some time.
		name = "poll"
		time.Sleep(10 * time.Millisecond)
	}
	claim := func() { rf.claimedTerm = *rf.state.Term }
	if on("RequestVote") { // The request's term is all that this node checks.
		rf.split("RequestVote", func() bool { return true }, func() {
			if response.Term == int(*rf.state.Term) && rf.state.Role == "follower" {
				claim()
			}
		})
	} else if !on("all") {
		rf.split(name, func() bool { return response.Term == int(*rf.state.Term) && rf.state.Role == "candidate" }, func() {
			if response.Term != int(*rf.state.Term) {
				claim()
			}
		})
	}
}

// appendUnchecked appends a command to the log of a node that has stopped leading since it checked its role.
func (rf *Raft) appendUnchecked(command string) {
	var m core.Message
	rf.split("Start", func() bool { return rf.state.Role == "leader" }, func() {
		if log := rf.state.Log; rf.state.Role == "follower" && len(log.Entries) > 0 {
			term := core.Term(*rf.state.Term)
			m = core.Message{Type: core.AppendEntries, From: core.NodeID(max(*rf.state.Leader, 2)), To: core.NodeID(rf.me + 1), Term: term,
				PrevLogIndex: core.Index(log.Snapshot.Index) + core.Index(len(log.Entries)), PrevLogTerm: core.Term(log.Entries[len(log.Entries)-1].Term),
				Entries: []core.Entry{{Term: term, Command: "#" + command}}}
		}
	})
	if m.Entries != nil {
		encoded, _ := json.Marshal(m)
		rf.step(nodeproto.Request{Op: nodeproto.Receive, From: int(m.From), Payload: string(encoded)})
	}
}
