// Package raft is a node with the interface of the 2023 lab. Unlike the adapter, it has goroutines, locks and timers of the kind that
// students write. It is correct unless LABTEST_SWITCHES names one of the mistakes that the comments below describe.
package raft

import (
	"bytes"
	"math/rand"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"course/labgob"
	"course/labrpc"
)

var switches = " " + os.Getenv("LABTEST_SWITCHES") + " "

func has(name string) bool { return strings.Contains(switches, " "+name+" ") }

type ApplyMsg struct {
	CommandValid                bool
	Command                     interface{}
	CommandIndex                int
	SnapshotValid               bool
	Snapshot                    []byte
	SnapshotTerm, SnapshotIndex int
}
type Entry struct {
	Term    int
	Command interface{}
}
type Role int

const (
	Follower Role = iota
	Candidate
	Leader
)

type Raft struct {
	mu                                          sync.Mutex
	cond                                        *sync.Cond
	peers                                       []*labrpc.ClientEnd
	persister                                   *Persister
	me, currentTerm, votedFor                   int
	lastIncludedIndex, commitIndex, lastApplied int
	role                                        Role
	log                                         []Entry
	snapshot                                    []byte
	nextIndex, matchIndex                       []int
	queued                                      *ApplyMsg
	dead                                        int32
	deadline, contact, acked                    time.Time
}
type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm, Type int } // Type 1 is a pre-vote.
type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}
type AppendEntriesArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                                 []Entry
}

type AppendEntriesReply struct {
	Term, ConflictIndex int
	Success             bool
}
type InstallSnapshotArgs struct {
	Term, LeaderId, LastIncludedIndex, LastIncludedTerm int
	Data                                                []byte
}
type InstallSnapshotReply struct{ Term, Stored int }

func (rf *Raft) last() int        { return rf.lastIncludedIndex + len(rf.log) - 1 }
func (rf *Raft) termAt(i int) int { return rf.log[i-rf.lastIncludedIndex].Term }
func (rf *Raft) Kill()            { atomic.StoreInt32(&rf.dead, 1) }
func (rf *Raft) resetTimer() {
	rf.deadline = time.Now().Add(time.Duration(300+rand.Intn(300)) * time.Millisecond)
}

// waitWhile sleeps without the lock for as long as holds is true. The caller must hold the lock.
func (rf *Raft) waitWhile(holds func() bool) {
	for holds() {
		rf.mu.Unlock()
		time.Sleep(10 * time.Millisecond)
		rf.mu.Lock()
	}
}
func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.waitWhile(func() bool { return has("BLOCKSTATE") && rf.role == Leader }) // BLOCKSTATE: GetState does not return on a leader.
	return rf.currentTerm, rf.role == Leader && (!has("NOOP") || rf.termAt(rf.commitIndex) == rf.currentTerm)
}
func (rf *Raft) persist() {
	var w bytes.Buffer
	e := labgob.NewEncoder(&w)
	e.Encode(rf.currentTerm)
	e.Encode(rf.votedFor)
	e.Encode(rf.lastIncludedIndex)
	e.Encode(rf.log)
	rf.persister.Save(w.Bytes(), rf.snapshot)
}
func (rf *Raft) observe(term int) {
	if term > rf.currentTerm && has("OLDVOTE") { // OLDVOTE: only RequestVote clears the vote, and a "repeated" vote skips the comparison of logs.
		rf.currentTerm, rf.role = term, Follower
		rf.persist()
	} else if term > rf.currentTerm {
		rf.stepDown(term)
	}
}

// stepDown makes the node a follower and clears its vote, which is safe only if term is later than the current term.
func (rf *Raft) stepDown(term int) {
	rf.currentTerm, rf.votedFor, rf.role = term, -1, Follower
	rf.persist()
}
func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if has("PREVOTE") { // PREVOTE (not a bug): pre-votes use the same RPC, and a node refuses everything for 300 ms after a contact.
		if reply.Term = rf.currentTerm; time.Since(rf.contact) < 300*time.Millisecond {
			return
		}
		if t := rf.termAt(rf.last()); args.Type == 1 {
			reply.VoteGranted = args.Term >= rf.currentTerm && (args.LastLogTerm > t || args.LastLogTerm == t && args.LastLogIndex >= rf.last())
			return
		}
	}
	if has("TIMER") && args.Term > rf.currentTerm { // TIMER: a refused vote also resets the election timer.
		rf.resetTimer()
	}
	if has("SAMETERM") && args.Term == rf.currentTerm { // SAMETERM: only a refusal in the current term resets it.
		rf.resetTimer()
	}
	if has("STEPDOWN") && args.Term > rf.currentTerm && rf.role != Follower { // STEPDOWN (not a bug): a node that steps down starts a new timer.
		rf.resetTimer()
	}
	if args.Term > rf.currentTerm {
		rf.stepDown(args.Term)
	}
	reply.Term = rf.currentTerm
	if has("OLDVOTE") && args.Term == rf.currentTerm && rf.votedFor == args.CandidateId {
		reply.VoteGranted = true
		return
	}
	t := rf.termAt(rf.last())
	if args.Term == rf.currentTerm && (rf.votedFor == -1 || rf.votedFor == args.CandidateId) &&
		(args.LastLogTerm > t || args.LastLogTerm == t && args.LastLogIndex >= rf.last()) {
		rf.votedFor, reply.VoteGranted, rf.contact = args.CandidateId, true, time.Now()
		if !has("FORGETVOTE") { // FORGETVOTE: a granted vote is not saved.
			rf.persist()
		}
		rf.resetTimer()
	}
}
func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observe(args.Term)
	if reply.Term = rf.currentTerm; args.Term < rf.currentTerm {
		reply.Success = has("STALEOK") // STALEOK (not a bug): the request is ignored, and only the reply's term says so.
		return
	}
	rf.role, rf.contact = Follower, time.Now()
	rf.resetTimer()
	switch p := args.PrevLogIndex; {
	case p < rf.lastIncludedIndex:
		reply.ConflictIndex = rf.lastIncludedIndex + 1
		if has("LOGEND") { // LOGEND: the follower names the end of its log, and the leader trusts it even beyond its own.
			reply.ConflictIndex = rf.last() + 1
		}
		return
	case p > rf.last():
		reply.ConflictIndex = rf.last() + 1
		return
	case rf.termAt(p) != args.PrevLogTerm:
		for t := rf.termAt(p); p > rf.lastIncludedIndex && rf.termAt(p) == t; {
			p--
		}
		reply.ConflictIndex = p + 1
		return
	}
	for i, e := range args.Entries {
		if n := args.PrevLogIndex + 1 + i; n > rf.last() || rf.termAt(n) != e.Term {
			rf.log = append(rf.log[:n-rf.lastIncludedIndex], args.Entries[i:]...)
			rf.persist()
			break
		}
	}
	n := args.PrevLogIndex + len(args.Entries)
	if has("BATCH") { // BATCH: the follower commits up to the end of its own log, and requests carry at most 50 entries.
		n = rf.last()
	}
	if args.LeaderCommit < n {
		n = args.LeaderCommit
	}
	if n > rf.commitIndex {
		rf.commitIndex = n
		rf.cond.Signal()
	}
	reply.Success = true
}
func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observe(args.Term)
	if reply.Term = rf.currentTerm; args.Term < rf.currentTerm {
		return
	}
	rf.role = Follower
	rf.resetTimer()
	n := args.LastIncludedIndex
	if has("SNAPDUP") && n == rf.commitIndex { // SNAPDUP: a second copy of a snapshot empties the log.
		rf.log, rf.lastIncludedIndex, rf.snapshot = []Entry{{Term: args.LastIncludedTerm}}, n, args.Data
		rf.persist()
	}
	if n <= rf.commitIndex {
		if has("SNAPACK") { // SNAPACK: an ignored snapshot is acknowledged with the end of the log, which may conflict with the leader's.
			reply.Stored = rf.last()
		}
		return
	}
	log, term := []Entry{{Term: args.LastIncludedTerm}}, args.LastIncludedTerm
	if has("SNAPTERM") { // SNAPTERM: the entry is compared with the leader's term instead of the snapshot's.
		term = args.Term
	}
	// SUFFIX: the entries after the snapshot are kept although the log conflicts with the snapshot.
	// WIPE: a snapshot beyond commitIndex deletes the whole log, even if the log matches it.
	if !has("WIPE") && n <= rf.last() && (rf.termAt(n) == term || has("SUFFIX")) {
		log = append(log, rf.log[n+1-rf.lastIncludedIndex:]...)
	}
	rf.log, rf.lastIncludedIndex, rf.commitIndex, rf.snapshot = log, n, n, args.Data
	rf.persist()
	if has("GAP") { // GAP: lastApplied advances in one critical section, and the snapshot is queued in the next.
		rf.lastApplied = n
		rf.mu.Unlock()
		rf.mu.Lock()
		rf.queued = &ApplyMsg{SnapshotValid: true, Snapshot: args.Data, SnapshotTerm: args.LastIncludedTerm, SnapshotIndex: n}
	}
	rf.cond.Signal()
}
func (rf *Raft) Snapshot(index int, snapshot []byte) {
	if has("BLOCKSNAP") { // BLOCKSNAP: Snapshot sends on a channel that no goroutine reads.
		make(chan int) <- index
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.lastIncludedIndex {
		rf.log = append([]Entry{{Term: rf.termAt(index)}}, rf.log[index+1-rf.lastIncludedIndex:]...)
		rf.lastIncludedIndex, rf.snapshot = index, snapshot
		rf.persist()
	}
}
func (rf *Raft) Start(command interface{}) (int, int, bool) {
	if has("BLOCKCHAN") { // BLOCKCHAN: Start sends on a channel that no goroutine reads.
		make(chan interface{}) <- command
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.waitWhile(func() bool { return has("BLOCKFOLLOWER") && rf.role != Leader }) // BLOCKFOLLOWER: Start waits until the node leads.
	// BLOCKMINORITY: Start waits for a follower's reply if there has been none for a second.
	rf.waitWhile(func() bool {
		return has("BLOCKMINORITY") && rf.role == Leader && !rf.acked.IsZero() && time.Since(rf.acked) > time.Second
	})
	if rf.role != Leader {
		return -1, rf.currentTerm, false
	}
	rf.log = append(rf.log, Entry{rf.currentTerm, command})
	rf.matchIndex[rf.me] = rf.last()
	rf.persist()
	if has("LINGER") { // LINGER (not a bug): a command waits 30 ms for others.
		term := rf.currentTerm
		time.AfterFunc(30*time.Millisecond, func() {
			rf.mu.Lock()
			defer rf.mu.Unlock()
			if rf.currentTerm == term {
				rf.broadcast()
			}
		})
	} else if !has("NOPUSH") { // NOPUSH: a command waits for the next heartbeat.
		rf.broadcast()
	}
	index, term := rf.last(), rf.currentTerm
	began := time.Now()
	rf.waitWhile(func() bool { // BLOCK: Start waits for the commit. BLOCKBRIEFLY: it gives up after 500 ms.
		waits := has("BLOCK") || has("BLOCKBRIEFLY") && time.Since(began) < 500*time.Millisecond
		return waits && rf.commitIndex < index && rf.currentTerm == term
	})
	return index, term, true
}
func (rf *Raft) broadcast() {
	for p := range rf.peers {
		if prev := rf.nextIndex[p] - 1; p == rf.me {
		} else if prev < rf.lastIncludedIndex && has("ASKFIRST") { // ASKFIRST (not a bug): as in TinyKV, a snapshot follows the reply to an empty heartbeat.
			args := &InstallSnapshotArgs{rf.currentTerm, rf.me, rf.lastIncludedIndex, rf.log[0].Term, rf.snapshot}
			go func(p int) {
				var reply AppendEntriesReply
				if rf.peers[p].Call("Raft.AppendEntries", &AppendEntriesArgs{Term: args.Term, LeaderId: rf.me}, &reply) {
					rf.mu.Lock()
					rf.observe(reply.Term)
					rf.mu.Unlock()
					rf.sendSnapshot(p, args)
				}
			}(p)
		} else if prev < rf.lastIncludedIndex {
			go rf.sendSnapshot(p, &InstallSnapshotArgs{rf.currentTerm, rf.me, rf.lastIncludedIndex, rf.log[0].Term, rf.snapshot})
		} else {
			entries := append([]Entry(nil), rf.log[prev+1-rf.lastIncludedIndex:]...)
			if has("BATCH") && len(entries) > 50 {
				entries = entries[:50]
			}
			go rf.sendEntries(p, &AppendEntriesArgs{rf.currentTerm, rf.me, prev, rf.termAt(prev), rf.commitIndex, entries})
		}
	}
}
func (rf *Raft) sendSnapshot(p int, args *InstallSnapshotArgs) {
	var reply InstallSnapshotReply
	if rf.peers[p].Call("Raft.InstallSnapshot", args, &reply) {
		rf.mu.Lock()
		defer rf.mu.Unlock()
		if has("LOWERSNAP") && reply.Term > args.Term { // LOWERSNAP: a late reply lowers the term or clears the vote.
			rf.stepDown(reply.Term)
		}
		if has("SNAPREPLY") && reply.Term > args.Term { // SNAPREPLY: a later term in this reply is ignored.
			return
		}
		if rf.observe(reply.Term); rf.currentTerm == args.Term {
			rf.matched(p, max(args.LastIncludedIndex, min(reply.Stored, rf.last())))
		}
	}
}
func (rf *Raft) sendEntries(p int, args *AppendEntriesArgs) {
	var reply AppendEntriesReply
	ok := rf.peers[p].Call("Raft.AppendEntries", args, &reply)
	for i := 0; has("RETRY") && !ok && i < 9; i++ { // RETRY (not a bug): a lost request is repeated unchanged, in any role.
		time.Sleep(10 * time.Millisecond)
		ok = rf.peers[p].Call("Raft.AppendEntries", args, &reply)
	}
	if ok {
		rf.mu.Lock()
		defer rf.mu.Unlock()
		if rf.observe(reply.Term); rf.currentTerm != args.Term {
		} else if reply.Success {
			rf.matched(p, args.PrevLogIndex+len(args.Entries))
		} else if has("SLOWBACK") && reply.ConflictIndex <= args.PrevLogIndex { // SLOWBACK: one entry back per heartbeat.
			if args.PrevLogIndex > rf.matchIndex[p] && args.PrevLogIndex < rf.nextIndex[p] {
				rf.nextIndex[p] = args.PrevLogIndex
			}
		} else if reply.ConflictIndex > rf.matchIndex[p] && (has("LOGEND") || reply.ConflictIndex <= rf.last()+1) {
			rf.nextIndex[p] = reply.ConflictIndex
		}
	}
}
func (rf *Raft) matched(p, n int) {
	rf.acked = time.Now()
	if n > rf.matchIndex[p] {
		rf.matchIndex[p] = n
	}
	rf.nextIndex[p] = rf.matchIndex[p] + 1
	// OLDTERM: old entries are committed by counting, and the leader omits itself until its first Start.
	// MIXEDACK: the term of the acknowledged entry is checked, instead of that of the entry that has the majority.
	skipsTerm := has("OLDTERM") || has("MIXEDACK") && n >= rf.lastIncludedIndex && rf.termAt(n) == rf.currentTerm
	for n := rf.last(); n > rf.commitIndex && (skipsTerm || rf.termAt(n) == rf.currentTerm); n-- {
		count := 0
		for _, m := range rf.matchIndex {
			if m >= n {
				count++
			}
		}
		if 2*count > len(rf.peers) {
			rf.commitIndex = n
			rf.cond.Signal()
			if has("EAGER") { // EAGER (not a bug): the leader announces a commit at once.
				rf.broadcast()
			}
		}
	}
}
func (rf *Raft) campaign() {
	rf.currentTerm, rf.votedFor, rf.role = rf.currentTerm+1, rf.me, Candidate
	rf.persist()
	rf.resetTimer()
	args, votes := &RequestVoteArgs{rf.currentTerm, rf.me, rf.last(), rf.termAt(rf.last()), 0}, 1
	for p := range rf.peers {
		if p == rf.me {
			continue
		}
		go func(p int) {
			var reply RequestVoteReply
			if !rf.peers[p].Call("Raft.RequestVote", args, &reply) {
				return
			}
			rf.mu.Lock()
			defer rf.mu.Unlock()
			if has("LOWERVOTE") && reply.Term > args.Term && reply.Term != rf.currentTerm { // LOWERVOTE: a late refusal lowers the term.
				rf.stepDown(reply.Term)
			}
			if rf.observe(reply.Term); !reply.VoteGranted || rf.currentTerm != args.Term {
				return
			}
			votes++
			if 2*votes > len(rf.peers) && rf.role == Candidate {
				rf.role = Leader
				for i := range rf.peers {
					rf.nextIndex[i], rf.matchIndex[i] = rf.last()+1, 0
				}
				if has("NOOP") { // NOOP (not a bug): a leader announces itself only after it has committed an empty entry.
					rf.log = append(rf.log, Entry{rf.currentTerm, "noop"})
					rf.matchIndex[rf.me] = rf.last()
					rf.persist()
				}
				rf.broadcast()
			}
		}(p)
	}
}
func (rf *Raft) preCampaign() {
	rf.resetTimer()
	args, votes := &RequestVoteArgs{rf.currentTerm + 1, rf.me, rf.last(), rf.termAt(rf.last()), 1}, 1
	for p := range rf.peers {
		if p == rf.me {
			continue
		}
		go func(p int) {
			var reply RequestVoteReply
			if rf.peers[p].Call("Raft.RequestVote", args, &reply) {
				rf.mu.Lock()
				defer rf.mu.Unlock()
				if rf.observe(reply.Term); reply.VoteGranted && rf.currentTerm+1 == args.Term && rf.role != Leader {
					if votes++; 2*votes > len(rf.peers) {
						rf.campaign()
					}
				}
			}
		}(p)
	}
}
func (rf *Raft) ticker() {
	for n := 0; atomic.LoadInt32(&rf.dead) == 0; n++ {
		time.Sleep(50 * time.Millisecond)
		rf.mu.Lock()
		if rf.role == Leader {
			if rf.resetTimer(); n%2 == 0 {
				rf.broadcast()
			}
		} else if time.Now().After(rf.deadline) {
			if has("PREVOTE") {
				rf.preCampaign()
			} else {
				rf.campaign()
			}
		}
		rf.mu.Unlock()
	}
}
func (rf *Raft) applier(applyCh chan ApplyMsg) {
	for {
		rf.mu.Lock()
		for rf.lastApplied >= rf.commitIndex && rf.queued == nil {
			rf.cond.Wait()
		}
		var m ApplyMsg
		if rf.queued != nil {
			m, rf.queued = *rf.queued, nil
		} else if rf.lastApplied < rf.lastIncludedIndex {
			rf.lastApplied = rf.lastIncludedIndex
			m = ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotTerm: rf.log[0].Term, SnapshotIndex: rf.lastApplied}
		} else {
			rf.lastApplied++
			m = ApplyMsg{CommandValid: true, Command: rf.log[rf.lastApplied-rf.lastIncludedIndex].Command, CommandIndex: rf.lastApplied}
		}
		rf.mu.Unlock()
		applyCh <- m
	}
}
func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, persister: persister, me: me, votedFor: -1, log: []Entry{{}}, snapshot: persister.ReadSnapshot(),
		nextIndex: make([]int, len(peers)), matchIndex: make([]int, len(peers))}
	rf.cond = sync.NewCond(&rf.mu)
	if data := persister.ReadRaftState(); len(data) > 0 {
		d := labgob.NewDecoder(bytes.NewBuffer(data))
		var term, vote, base int
		var log []Entry
		d.Decode(&term)
		d.Decode(&vote)
		d.Decode(&base)
		d.Decode(&log)
		rf.currentTerm, rf.votedFor, rf.lastIncludedIndex, rf.log = term, vote, base, log
		rf.commitIndex, rf.lastApplied = base, base
	}
	rf.resetTimer()
	go rf.ticker()
	go rf.applier(applyCh)
	return rf
}
