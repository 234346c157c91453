// Package raft is a small Raft behind the part of TinyKV's API that Raftplay uses. It is not a solution
// to the course, whose tests need other internals and other messages.
package raft

import (
	"log"
	"math/rand"
	"os"
	"strings"
	"time"

	pb "course/eraftpb"
)

// on reports whether the environment turns on the switch with the given name.
func on(name string) bool { return strings.Contains(switches, " "+name+" ") }

var switches = " " + os.Getenv("LABTEST_SWITCHES") + " "

type StateType int

const (
	StateFollower StateType = iota
	StateCandidate
	StateLeader
)

type Config struct {
	ID, Applied                 uint64
	ElectionTick, HeartbeatTick int
	Storage                     Storage
	Peers                       []uint64 // Peers is private in the course's skeleton.
}

type Progress struct{ Match, Next uint64 }

type RaftLog struct {
	entries            []pb.Entry
	committed, applied uint64
}

func (l *RaftLog) all() sequence     { return l.entries }
func (l *RaftLog) LastIndex() uint64 { return l.all().last().Index }

func (l *RaftLog) holds(index, term uint64) bool {
	return l.all().has(index) && l.entries[index-l.entries[0].Index].Term == term
}

type Raft struct {
	Term, Vote, Lead uint64
	State            StateType
	RaftLog          *RaftLog
	Prs              map[uint64]*Progress
	config           *Config
	votes            []uint64
	ticksLeft        int
	output           Ready
}

type Ready struct {
	pb.HardState
	Entries, CommittedEntries []pb.Entry
	Snapshot                  pb.Snapshot
	Messages                  []pb.Message
}

type RawNode struct {
	Raft  *Raft
	saved pb.HardState
}

func NewRawNode(c *Config) (*RawNode, error) {
	if on("noRawNode") {
		return nil, nil
	}
	saved, members, _ := c.Storage.InitialState()
	first, _ := c.Storage.FirstIndex()
	last, _ := c.Storage.LastIndex()
	term, _ := c.Storage.Term(first - 1)
	entries, _ := c.Storage.Entries(first, last+1)
	r := &Raft{Term: saved.Term, Vote: saved.Vote, config: c,
		RaftLog: &RaftLog{append([]pb.Entry{{Index: first - 1, Term: term}}, entries...), saved.Commit, c.Applied}}
	if on("resetsTerm") {
		r.Term = 0
	}
	if on("ignoresApplied") {
		r.RaftLog.applied = first - 1
	}
	if on("only2A") {
		members.Nodes = c.Peers
	}
	if on("noVoters") {
		members.Nodes = nil
	}
	if on("startsAtZero") && first > 1 {
		panic("the log does not start at index 0")
	}
	r.setMembers(members.Nodes)
	r.resetTimer()
	return &RawNode{r, saved}, nil
}

func (r *Raft) setMembers(ids []uint64) {
	r.Prs = map[uint64]*Progress{}
	for _, id := range ids {
		r.Prs[id] = &Progress{}
	}
}

func (r *Raft) resetTimer() {
	rand.Seed(time.Now().UnixNano())
	r.ticksLeft = r.config.ElectionTick + rand.Intn(r.config.ElectionTick)
	if on("clockAsRandom") {
		r.ticksLeft = r.config.ElectionTick + int(time.Now().UnixNano()%int64(r.config.ElectionTick))
	}
}

func (n *RawNode) Tick() {
	r := n.Raft
	if on("followersNeverTimeOutAgain") && r.Lead != 0 && r.State == StateFollower {
		return
	}
	if r.ticksLeft--; r.ticksLeft > 0 {
		return
	}
	if r.State == StateLeader {
		r.broadcast()
	} else {
		n.Campaign()
	}
}

func (n *RawNode) Campaign() error {
	r := n.Raft
	if r.resetTimer(); r.Prs[r.config.ID] == nil {
		return nil
	}
	r.Term, r.State, r.Vote, r.Lead, r.votes = r.Term+1, StateCandidate, r.config.ID, 0, nil
	if on("forgetsOwnVote") {
		r.Vote = 0
	}
	last := r.RaftLog.all().last()
	for id := range r.Prs {
		r.send(id, pb.Message{MsgType: pb.MessageType_MsgRequestVote, Index: last.Index, LogTerm: last.Term})
	}
	r.countVote(r.config.ID)
	return nil
}

func (r *Raft) send(to uint64, m pb.Message) {
	if m.From, m.To, m.Term = r.config.ID, to, r.Term; to != m.From {
		r.output.Messages = append(r.output.Messages, m)
	}
}

func (r *Raft) countVote(voter uint64) {
	for _, id := range r.votes {
		if id == voter && !on("countsVoterTwice") {
			return
		}
	}
	if r.votes = append(r.votes, voter); 2*len(r.votes) <= len(r.Prs) || on("ignoresVotes") {
		return
	}
	r.State, r.Lead = StateLeader, r.config.ID
	for _, p := range r.Prs {
		if p.Next = r.RaftLog.LastIndex() + 1; !on("keepsMatchIndexes") {
			p.Match = 0
		}
	}
	r.propose(pb.Entry{})
}

func (r *Raft) store(e pb.Entry) {
	r.RaftLog.entries, r.output.Entries = r.RaftLog.all().put(e), append(r.output.Entries, e)
}

func (r *Raft) propose(e pb.Entry) error {
	e.Term, e.Index = r.Term, r.RaftLog.LastIndex()+1
	r.store(e)
	r.Prs[r.config.ID].Match = e.Index
	r.commit()
	r.broadcast()
	return nil
}

func (r *Raft) broadcast() {
	r.ticksLeft = r.config.HeartbeatTick
	for id := range r.Prs {
		if on("resetsNextIndex") && r.Prs[id].Match == 0 && r.RaftLog.LastIndex() > r.RaftLog.entries[0].Index {
			r.Prs[id].Next = r.RaftLog.LastIndex()
		}
		if r.Prs[id].Next == 1 && r.RaftLog.entries[0].Index > 0 { // The server creates a new member for this message.
			r.send(id, pb.Message{MsgType: pb.MessageType_MsgHeartbeat})
		}
		if id != r.config.ID {
			r.replicate(id)
		}
	}
}

func (r *Raft) replicate(to uint64) {
	previous := r.Prs[to].Next - 1
	if on("backsUpBlindly") {
		r.config.Storage.Term(previous)
	} else if last := r.RaftLog.LastIndex(); previous > last {
		previous = last
	}
	if first := r.RaftLog.entries[0].Index; on("probesInsteadOfSnapshot") && previous < first {
		previous = first
	}
	if !r.RaftLog.all().has(previous) {
		if on("withholdsSnapshot") {
			return
		}
		snapshot, err := r.config.Storage.Snapshot()
		if err != nil {
			return
		} else if snapshot.Metadata.Index == 0 {
			panic("the snapshot is empty")
		}
		r.send(to, pb.Message{MsgType: pb.MessageType_MsgSnapshot, Snapshot: &snapshot})
		return
	}
	entries := r.RaftLog.all().from(previous)
	m := pb.Message{MsgType: pb.MessageType_MsgAppend, Index: previous, LogTerm: entries[0].Term, Commit: r.RaftLog.committed}
	if on("sendsCurrentTerm") && previous > r.RaftLog.entries[0].Index {
		m.LogTerm = r.Term
	}
	for i := 1; i < len(entries); i++ {
		m.Entries = append(m.Entries, &entries[i])
	}
	r.send(to, m)
}

func (r *Raft) commit() {
	for index := r.RaftLog.LastIndex(); index > r.RaftLog.committed && r.RaftLog.holds(index, r.Term); index-- {
		count := 0
		for _, p := range r.Prs {
			if p.Match >= index {
				count++
			}
		}
		if 2*count > len(r.Prs) {
			r.RaftLog.committed = index
		}
	}
}

func (n *RawNode) Propose(data []byte) error {
	switch {
	case on("dropsProposals"):
		return nil
	case on("panics"):
		log.Panic("marker")
	case on("exits"):
		log.Fatal("marker")
	}
	for on("spins") {
	}
	if l := n.Raft.RaftLog; on("repeatsEntries") {
		l.entries = append(l.entries, l.entries...)
		return nil
	}
	return n.Raft.propose(pb.Entry{Data: data})
}

// ProposeConfChange relies on its caller to propose one change at a time.
func (n *RawNode) ProposeConfChange(change pb.ConfChange) error {
	data, _ := change.Marshal()
	return n.Raft.propose(pb.Entry{EntryType: pb.EntryType_EntryConfChange, Data: data})
}

func (n *RawNode) ApplyConfChange(change pb.ConfChange) {
	switch r := n.Raft; {
	case on("only2A"):
		panic("not implemented")
	case change.ChangeType == pb.ConfChangeType_AddNode:
		r.Prs[change.NodeId] = &Progress{Next: 1}
	default:
		delete(r.Prs, change.NodeId)
	}
}

func (n *RawNode) TransferLeader(to uint64) {
	if r := n.Raft; r.Prs[to].Match == r.RaftLog.LastIndex() {
		r.send(to, pb.Message{MsgType: pb.MessageType_MsgTimeoutNow})
	}
}

func (n *RawNode) Step(m pb.Message) error {
	r, oldTerm := n.Raft, n.Raft.Term
	if m.Term > r.Term || on("grantsOldVotes") && m.MsgType == pb.MessageType_MsgRequestVote && m.Term < r.Term {
		if r.State == StateLeader {
			r.resetTimer()
		}
		r.Term, r.State, r.Vote, r.Lead = m.Term, StateFollower, 0, 0
	}
	isCurrent := m.Term == r.Term
	switch m.MsgType {
	case pb.MessageType_MsgRequestVote:
		last := r.RaftLog.all().last()
		grants := isCurrent && (r.Vote == 0 || r.Vote == m.From) && (m.LogTerm > last.Term || m.LogTerm == last.Term && m.Index >= last.Index)
		if on("needsLongerLog") && m.Index == last.Index {
			grants = false
		}
		if grants {
			r.Vote = m.From
			r.resetTimer()
		}
		r.send(m.From, pb.Message{MsgType: pb.MessageType_MsgRequestVoteResponse, Reject: !grants})
		if on("votesWithOldTerm") {
			r.output.Messages[len(r.output.Messages)-1].Term = oldTerm
		}
	case pb.MessageType_MsgRequestVoteResponse:
		if r.State == StateCandidate && !m.Reject && r.Prs[m.From] != nil && (isCurrent || on("countsOldVotes")) {
			r.countVote(m.From)
		}
	case pb.MessageType_MsgAppend, pb.MessageType_MsgSnapshot:
		reply := pb.Message{MsgType: pb.MessageType_MsgAppendResponse, Reject: true}
		if isCurrent {
			r.State, r.Lead = StateFollower, m.From
			r.resetTimer()
			reply.Index, reply.Reject = r.follow(m)
		}
		r.send(m.From, reply)
	case pb.MessageType_MsgAppendResponse:
		switch p := r.Prs[m.From]; {
		case r.State != StateLeader || p == nil:
		case m.Reject && isCurrent:
			r.backUp(p, m)
		case !m.Reject && m.Index >= p.Match && (isCurrent || on("countsOldAcks")):
			p.Match, p.Next = m.Index, m.Index+1
			r.commit()
		}
	case pb.MessageType_MsgTimeoutNow:
		if isCurrent && !on("only2A") {
			n.Campaign()
		}
	}
	return nil
}

// backUp handles a rejection, whose index is the last one that is known to match.
func (r *Raft) backUp(p *Progress, m pb.Message) {
	switch {
	case on("ignoresRejections"):
		return
	case on("backsUpBlindly"):
		p.Next--
	case on("stopsAtCommitIndex") && m.Index < r.RaftLog.committed:
		p.Next = r.RaftLog.committed + 1
	case on("misreadsHint") && m.Index+2 <= r.RaftLog.LastIndex():
		p.Next = m.Index + 2
	default:
		p.Next = m.Index + 1
	}
	if !on("retriesAtHeartbeat") {
		r.replicate(m.From)
	}
}

// follow handles entries or a snapshot, and returns the last index that is known to match the leader's log.
func (r *Raft) follow(m pb.Message) (matched uint64, rejected bool) {
	l := r.RaftLog
	if m.Snapshot != nil {
		at := m.Snapshot.Metadata
		if l.holds(at.Index, at.Term) {
			return at.Index, false
		}
		if at.Index > l.committed && !on("only2A") {
			*l = RaftLog{[]pb.Entry{{Index: at.Index, Term: at.Term}}, at.Index, at.Index}
			r.output.Snapshot = *m.Snapshot
			r.setMembers(at.ConfState.Nodes)
		}
		return l.committed, false
	}
	if !l.holds(m.Index, m.LogTerm) && on("hintsBeyondRequest") {
		return m.Index + 1, true
	}
	if !l.holds(m.Index, m.LogTerm) && on("hintsEndOfLog") {
		return l.LastIndex(), true
	}
	if !l.holds(m.Index, m.LogTerm) {
		return l.committed, true
	}
	followsEarlierTerm := m.LogTerm < m.Term && m.Index > l.entries[0].Index
	if on("rejectsEarlierTerms") && followsEarlierTerm {
		return l.committed, true
	}
	if on("storesOneEntry") && len(m.Entries) > 1 {
		r.store(*m.Entries[0])
		return m.Index + uint64(len(m.Entries)), false
	}
	for _, e := range m.Entries {
		if !l.holds(e.Index, e.Term) {
			r.store(*e)
		}
	}
	matched = m.Index + uint64(len(m.Entries))
	for l.committed < m.Commit && l.committed < matched {
		l.committed++
	}
	return matched, false
}

func (r *Raft) hardState() pb.HardState {
	return pb.HardState{Term: r.Term, Vote: r.Vote, Commit: r.RaftLog.committed}
}

func (n *RawNode) HasReady() bool {
	r := n.Raft
	return !on("noReady") && (on("alwaysReady") || len(r.output.Messages) > 0 || r.hardState() != n.saved || r.RaftLog.applied < r.RaftLog.committed)
}

func (n *RawNode) Ready() Ready {
	ready, l := n.Raft.output, n.Raft.RaftLog
	if ready.HardState = n.Raft.hardState(); on("withholdsHardState") {
		ready.HardState = pb.HardState{}
	}
	if l.applied < l.committed {
		ready.CommittedEntries = l.all().from(l.applied + 1)[:l.committed-l.applied]
	}
	if on("skipsEntries") && len(l.entries) == 2 {
		ready.Entries = nil
	}
	if on("repeatsEntries") && len(l.entries) > 3 {
		ready.Entries = l.entries[len(l.entries)-1:]
	}
	if n.Raft.output, n.saved = (Ready{}), n.Raft.hardState(); on("keepsMessages") {
		n.Raft.output.Messages = ready.Messages
	}
	return ready
}

func (n *RawNode) Advance(ready Ready) {
	l := n.Raft.RaftLog
	first, _ := n.Raft.config.Storage.FirstIndex()
	l.applied += uint64(len(ready.CommittedEntries))
	if !on("compactsLate") || len(ready.CommittedEntries) > 0 {
		l.entries = l.all().from(first - 1)
	}
}
