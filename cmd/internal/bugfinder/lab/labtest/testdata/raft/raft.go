// Package raft gives Raftplay's own implementation the interface of a lab solution. It contains no part of
// the protocol, and it works only in the lab host, which runs one node in each process.
package raft

import (
	"encoding/hex"
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"course/labrpc"

	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
)

// disabledRules is replaced by package labtest.
const disabledRules = ""

const tickMs = 25

// retryMs is the time after which the adapter may repeat a RequestVote that has no reply.
const retryMs = 100

var rules = externaltest.Rules(strings.Fields(disabledRules)...)

func init() {
	if changes := os.Getenv("LABTEST_RULES"); changes != "" {
		if err := json.Unmarshal([]byte(changes), &rules); err != nil {
			panic(err)
		}
	}
}

type ApplyMsg struct {
	CommandValid  bool
	Command       any
	CommandIndex  int
	SnapshotValid bool
	Snapshot      []byte
	SnapshotTerm  int
	SnapshotIndex int
}

// Envelope carries one of the Raft node's messages. The Raft node reads only From and Payload.
type Envelope struct {
	From    int
	Payload string
	Term    int
	Stamp   []int64
}

// Response is the reply to an Envelope.
type Response struct {
	Payload string
	Term    int
	Success bool
}

type Raft struct {
	design
	mu        sync.RWMutex
	peers     []*labrpc.ClientEnd
	me        int
	persister *Persister
	state     nodeproto.State
	snapshot  []byte
	applied   chan ApplyMsg
	// claimedTerm is a term in which a race has made the node claim to lead.
	claimedTerm uint64
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, snapshot: persister.ReadSnapshot(), applied: make(chan ApplyMsg, 1024)}
	rf.startDesign()
	if len(persister.ReadRaftState()) == 0 || on("forgets") {
		persister.node = externaltest.New(externaltest.Options{Rules: rules, NoInferred: true, ElectionMs: electionMs()})
		start := nodeproto.Request{Op: nodeproto.Start, ID: me + 1, Seed: rand.Uint32()}
		for i := range peers {
			start.Peers = append(start.Peers, i+1)
		}
		rf.step(start)
		if on("eager") {
			rf.step(nodeproto.Request{Op: nodeproto.ElectionTimeout})
		}
	} else {
		rf.step(nodeproto.Request{Op: nodeproto.Crash})
		rf.step(nodeproto.Request{Op: nodeproto.Restart})
	}
	go rf.applier(applyCh)
	if rf.startTimers() {
		return rf
	}
	go func() {
		for {
			if on("timer") {
				<-time.NewTimer(rf.tickInterval() * time.Millisecond).C
			}
			rf.sleep()
			rf.step(nodeproto.Request{Op: nodeproto.Tick, Ms: tickMs})
		}
	}()
	return rf
}

func (rf *Raft) applier(applyCh chan ApplyMsg) {
	for message := range rf.applied {
		if on("applier") && message.SnapshotValid {
			go func() { applyCh <- message }()
			time.Sleep(time.Millisecond)
			continue
		}
		if on("skips") && message.SnapshotValid {
			rf.mu.Lock()
			if len(rf.applied) > 2 {
				<-rf.applied
			}
			rf.mu.Unlock()
		}
		applyCh <- message
		if on("sleeps") {
			rf.mu.Lock()
			time.Sleep(time.Millisecond)
			rf.mu.Unlock()
		}
	}
}

// on reports whether labtest.SwitchesVariable lists the named switch. Besides the races of [Raft.split] and the designs
// in designs.go, there are these:
//
//	applier    sends a snapshot to applyCh from another goroutine
//	skips      skips the command after a snapshot if several are waiting
//	channel    blocks on a channel while it holds its lock
//	spins      loops forever while it holds its lock
//	ticker     multiplies the duration of a sleep by time.Millisecond twice
//	timer      does the same for a timer
//	forgets    never reads its persisted state
//	torn       saves its state before its snapshot, and cannot restart without the latter
//	twice      saves everything twice, which is legal
//	impatient  ignores replies that take 5 ms or more, which is legal
//	busy       holds its lock between ticks while it leads, which is legal
//	eager      starts an election in Make, which is legal
//	sleeps     sleeps under its lock before it persists a commit, and after each entry that it applies, which is legal
//	captured   see [Raft.sendCaptured]
func on(name string) bool { return slices.Contains(switches, name) }

var switches = strings.Fields(os.Getenv("LABTEST_SWITCHES"))

// sleep waits for the next tick.
func (rf *Raft) sleep() {
	if on("busy") {
		rf.mu.Lock()
		if rf.state.Role == "leader" {
			defer rf.mu.Unlock()
			go rf.peers[(rf.me+1)%len(rf.peers)].Call("Raft.Ping", &Envelope{}, &Response{})
		} else {
			rf.mu.Unlock()
		}
	}
	time.Sleep(rf.tickInterval())
}

func (rf *Raft) Ping(*Envelope, *Response) {}

func (rf *Raft) tickInterval() time.Duration {
	interval := tickMs * time.Millisecond
	if on("ticker") {
		return interval * time.Millisecond
	}
	return interval
}

// step passes a request to the Raft node and carries out its effects, except for sending replies.
func (rf *Raft) step(request nodeproto.Request) (reply *nodeproto.Reply) {
	rf.runInLoop(func() { reply = rf.lockAndStep(request) })
	return reply
}

func (rf *Raft) lockAndStep(request nodeproto.Request) *nodeproto.Reply {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	reply, err := rf.persister.node.(nodeproto.Node).Handle(&request)
	if err != nil {
		panic(err)
	}
	if request.Op == nodeproto.Crash {
		return reply
	}
	if request.Op == nodeproto.TakeSnapshot && reply.State.Log.Snapshot != rf.state.Log.Snapshot {
		rf.snapshot, _ = hex.DecodeString(request.Snapshot.Data)
	}
	rf.state = reply.State
	rf.published.Store(&reply.State)
	if on("channel") && len(reply.Applied) > 0 {
		make(chan bool) <- true
	}
	for on("spins") && len(reply.Applied) > 0 {
	}
	for _, a := range reply.Applied {
		if on("torn") && request.Op == nodeproto.Restart && a.Snapshot != nil && len(rf.snapshot) == 0 {
			continue
		}
		message := ApplyMsg{CommandValid: true, CommandIndex: int(a.Index)}
		if a.Snapshot != nil {
			rf.snapshot, _ = hex.DecodeString(*a.Snapshot)
			message = ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotIndex: int(a.Index), SnapshotTerm: int(rf.state.Log.Snapshot.Term)}
		} else if a.Command != "" {
			message.Command = a.Command
		}
		rf.applied <- message
	}
	state := fmt.Append(nil, *rf.state.Term, *rf.state.VotedFor, *rf.state.Log)
	if on("sleeps") && request.Op == nodeproto.Receive && len(reply.Applied) > 0 {
		time.Sleep(time.Millisecond)
	}
	if on("torn") {
		rf.persister.Save(state, rf.persister.ReadSnapshot())
	} else if on("twice") {
		rf.persister.Save(state, rf.snapshot)
	}
	rf.persister.Save(state, rf.snapshot)
	requests := map[int]nodeproto.Message{}
	for _, message := range reply.Messages {
		if on("captured") && message.Name == "AppendEntries" {
			requests[message.To] = message
		} else if on("replicators") && !message.Reply && message.Name != "RequestVote" {
			rf.replicators[message.To-1].offer(message)
		} else if !message.Reply {
			go rf.send(message)
		}
	}
	rf.sendCaptured(requests)
	return reply
}

func (rf *Raft) send(message nodeproto.Message) {
	var answered atomic.Bool
	// An RPC has at most one reply, so a candidate can count a voter twice only if it asks twice.
	if message.Name == "RequestVote" && !rules.CountsVotersOnce {
		time.AfterFunc(retryMs*time.Millisecond, func() {
			if !answered.Load() {
				rf.call(message)
			}
		})
	}
	rf.call(message)
	answered.Store(true)
}

func (rf *Raft) call(message nodeproto.Message) {
	var response Response
	envelope := Envelope{From: rf.me + 1, Payload: message.Payload, Term: int(*message.View.Term), Stamp: stamp(message.To)}
	rf.restamp(message.Name, &envelope.Term, &envelope.Payload)
	began := time.Now()
	if rf.peers[message.To-1].Call("Raft."+message.Name, &envelope, &response) &&
		(!on("impatient") || time.Since(began) < 5*time.Millisecond) && response.Payload != "" {
		if message.Name == "RequestVote" {
			rf.countVote(response)
		}
		rf.step(nodeproto.Request{Op: nodeproto.Receive, From: message.To, Payload: response.Payload})
	}
}

func (rf *Raft) receive(envelope *Envelope, response *Response) {
	rf.restamp("handler", &envelope.Term, &envelope.Payload)
	for _, message := range rf.step(nodeproto.Request{Op: nodeproto.Receive, From: envelope.From, Payload: envelope.Payload}).Messages {
		if message.Reply {
			*response = Response{Payload: message.Payload, Term: int(*message.View.Term), Success: *message.View.OK}
		}
	}
}

func (rf *Raft) RequestVote(e *Envelope, r *Response)     { rf.receive(e, r) }
func (rf *Raft) AppendEntries(e *Envelope, r *Response)   { rf.receive(e, r) }
func (rf *Raft) InstallSnapshot(e *Envelope, r *Response) { rf.receive(e, r) }

func (rf *Raft) GetState() (term int, isLeader bool) {
	if on("atomics") {
		state := rf.published.Load()
		return int(*state.Term), state.Role == "leader"
	}
	var lock sync.Locker = &rf.mu
	if on("readers") {
		lock = rf.mu.RLocker()
	}
	rf.runInLoop(func() {
		lock.Lock()
		defer lock.Unlock()
		term, isLeader = int(*rf.state.Term), rf.state.Role == "leader" || rf.claimedTerm > 0 && rf.claimedTerm == *rf.state.Term
	})
	return term, isLeader
}

func (rf *Raft) Start(command any) (int, int, bool) {
	rf.appendUnchecked(command.(string))
	if accepted := rf.step(nodeproto.Request{Op: nodeproto.Propose, Command: command.(string)}).Accepted; accepted != nil {
		return int(accepted.Index), int(accepted.Term), true
	}
	return -1, -1, false
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.step(nodeproto.Request{Op: nodeproto.TakeSnapshot, Snapshot: &nodeproto.Snapshot{Index: uint64(index), Data: hex.EncodeToString(snapshot)}})
}
