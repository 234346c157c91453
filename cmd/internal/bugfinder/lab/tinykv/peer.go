//go:build ignore

package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"raftplay/cmd/internal/bugfinder/lab/host"
	"raftplay/raft/nodeproto"
	pb "tinykv/eraftpb"
	"tinykv/raft"
)

const (
	// These are the timer settings of the server in the course's tests.
	tickMs         = 50
	electionTicks  = 10
	heartbeatTicks = 2

	maxTimeoutTicks = 10 * electionTicks // maxTimeoutTicks ends the wait for a timer that sends nothing.
	maxReadies      = 100                // maxReadies limits the Readies in a row that apply nothing.
)

// peer is one running copy of the solution, from a call of NewRawNode to the next crash.
type peer struct {
	*storage
	runner      host.Runner
	raw         *raft.RawNode
	reply       *nodeproto.Reply // reply collects the outputs for the current request.
	bootApplied uint64           // bootApplied is the Applied field of the solution's Config.
	clockMs     int64            // clockMs is the time since the last tick.
	senders     []int            // senders lists the nodes from which a message has arrived.
}

// envelope is the payload of a message.
type envelope struct {
	Message pb.Message
	Epoch   uint64 // Epoch is the sender's [machine.Epoch].
}

func (p *peer) boot() (err error) {
	host.ResetPackages()
	if p.Applied < origin && len(p.Voters) > 0 {
		p.Applied, p.hardState = origin, pb.HardState{Term: origin, Commit: origin}
		_ = p.ApplySnapshot(pb.Snapshot{Metadata: &pb.SnapshotMetadata{Index: origin, Term: origin, ConfState: p.confState()}})
	}
	config := raft.Config{ID: uint64(p.id), ElectionTick: electionTicks, HeartbeatTick: heartbeatTicks, Storage: p.storage, Applied: p.Applied}
	retry := config
	p.bootApplied, p.reply.Applied = p.Applied, p.replay(0)
	p.raw, err = raft.NewRawNode(&config)
	// Until part 2B, a solution may read the voters only from the private field that the course's tests set.
	ignoresStoredVoters := p.hasRaft() && len(p.raw.Raft.Prs) == 0 && len(p.Voters) > 0
	if peers := field[[]uint64](&retry, "peers"); err == nil && ignoresStoredVoters && peers != nil {
		*peers = p.confState().Nodes
		p.raw, err = raft.NewRawNode(&retry)
	}
	if err != nil {
		return fmt.Errorf("NewRawNode returns an error: %w", err)
	}
	if !p.hasRaft() {
		return errors.New("NewRawNode returns no Raft; " + needsRawNode)
	}
	return nil
}

func (p *peer) hasRaft() bool { return p.raw != nil && p.raw.Raft != nil }

// isRunning reports whether the server would have this peer. It creates a new member when the first
// heartbeat or RequestVote arrives, and destroys a member that has applied its own removal.
func (p *peer) isRunning() bool {
	return len(p.Voters)+len(p.senders) > 0 && !slices.Contains(p.Removed, p.id)
}

func (p *peer) isLeader() bool { return p.isRunning() && p.raw.Raft.State == raft.StateLeader }

// handle ignores the errors of RawNode's methods, which the server only logs.
func (p *peer) handle(request *nodeproto.Request) error {
	switch request.Op {
	case nodeproto.Start, nodeproto.Restart:
		if err := p.boot(); err != nil {
			return err
		}
	case nodeproto.Receive:
		var e envelope
		if err := json.Unmarshal([]byte(request.Payload), &e); err != nil {
			return fmt.Errorf("the payload was not sent by a TinyKV node: %w", err)
		}
		p.runner.Watch((*raft.RawNode).Step, int(e.Message.MsgType))
		p.receive(request.From, e)
	case nodeproto.ElectionTimeout, nodeproto.HeartbeatTimeout:
		// The server has no other way to fire a timer than to let time pass.
		for i := 0; i < maxTimeoutTicks && len(p.reply.Messages) == 0 && p.isLeader() == (request.Op == nodeproto.HeartbeatTimeout); i++ {
			p.wait(tickMs - p.clockMs)
		}
	case nodeproto.Tick:
		p.wait(request.Ms)
	case nodeproto.Propose:
		p.propose(nodeproto.Entry{Command: request.Command}, func() error { return p.raw.Propose([]byte(request.Command)) })
	case nodeproto.Reconfigure:
		p.reconfigure(request.Configuration)
	case nodeproto.Transfer:
		if p.isLeader() && slices.Contains(p.Voters, request.To) {
			p.raw.TransferLeader(uint64(request.To))
		}
	case nodeproto.TakeSnapshot:
		if s := request.Snapshot; s != nil && p.canCompactThrough(s.Index) {
			p.Base, p.Recent = nodeproto.Snapshot{Index: origin + s.Index, Data: s.Data}, entriesAfter(p.Recent, origin+s.Index)
			// The server compacts between Ready and Advance, and always keeps the last applied entry.
			p.handleReady(p.raw.Ready(), p.Base.Index-1)
		}
	default:
		return fmt.Errorf("TinyKV does not support %q", request.Op)
	}
	p.handleReadies()
	return nil
}

// canCompactThrough reports whether p is running and has applied, but not yet compacted, the entry at the relative index.
func (p *peer) canCompactThrough(index uint64) bool {
	return p.isRunning() && relative(p.Base.Index) < index && index <= relative(p.Applied)
}

// receive drops the messages that the server would: those from former members, and snapshots that
// do not list the receiver.
func (p *peer) receive(from int, e envelope) {
	var sent machine
	if s := e.Message.Snapshot; s != nil && json.Unmarshal(s.Data, &sent) == nil && !slices.Contains(sent.Voters, p.id) {
		return
	}
	if e.Epoch < p.Epoch && !slices.Contains(p.Voters, from) {
		return
	}
	// The course's server also requires the heartbeat's Commit to be 0. A solution that sends another value must change that.
	isInitial := e.Message.MsgType == pb.MessageType_MsgRequestVote || e.Message.MsgType == pb.MessageType_MsgHeartbeat
	if (isInitial || p.isRunning()) && !slices.Contains(p.senders, from) {
		p.senders = append(p.senders, from)
	}
	if p.isRunning() {
		_ = p.raw.Step(e.Message)
	}
}

func (p *peer) wait(ms int64) {
	p.reply.ElapsedMs += ms
	for p.clockMs += ms; p.clockMs >= tickMs; p.clockMs -= tickMs {
		if p.isRunning() {
			// The jitter serves solutions that use the clock as a source of randomness.
			host.Sleep(tickMs*time.Millisecond + time.Duration(host.Rand.Int63n(int64(time.Millisecond))))
			p.raw.Tick()
			p.handleReadies()
		}
	}
}

// propose calls submit on a leader. It looks for entry in the log, because many solutions return no
// error when they drop a proposal.
func (p *peer) propose(entry nodeproto.Entry, submit func() error) {
	if !p.isLeader() {
		return
	}
	before := p.raw.Raft.RaftLog.LastIndex()
	_ = submit()
	p.handleReadies()
	for _, added := range p.logEntries() {
		if e := describeEntry(&added); added.Index > before && e.Command == entry.Command && (e.Configuration == nil) == (entry.Configuration == nil) {
			p.reply.Accepted = &nodeproto.Position{Index: relative(added.Index), Term: relative(added.Term)}
		}
	}
}

// reconfigure proposes to add or remove one voter. It refuses the changes that a solution may leave
// to its server to refuse: a second change before the first is applied, and the removal of the leader
// of two nodes, which the other node might never learn about.
func (p *peer) reconfigure(target *nodeproto.Configuration) {
	isPending := func(e pb.Entry) bool { return e.Index > p.Applied && e.EntryType == pb.EntryType_EntryConfChange }
	if target == nil || len(target.Learners) > 0 || slices.ContainsFunc(p.logEntries(), isPending) {
		return
	}
	changed := slices.DeleteFunc(slices.Concat(p.Voters, target.Voters), func(id int) bool {
		return slices.Contains(p.Voters, id) && slices.Contains(target.Voters, id)
	})
	if len(changed) != 1 || slices.Contains(p.Removed, changed[0]) {
		return
	}
	if changed[0] == p.id && len(p.Voters) <= 2 {
		return
	}
	change := pb.ConfChange{ChangeType: pb.ConfChangeType_AddNode, NodeId: uint64(changed[0]), Context: encode(target)}
	if slices.Contains(p.Voters, changed[0]) {
		change.ChangeType = pb.ConfChangeType_RemoveNode
	}
	p.propose(nodeproto.Entry{Configuration: target}, func() error { return p.raw.ProposeConfChange(change) })
}

// handleReadies stops at a Ready that brings nothing new. The server takes only one Ready for each batch
// of inputs, so it tolerates a HasReady that stays true.
func (p *peer) handleReadies() {
	var previous raft.Ready
	for idle := 0; p.isRunning() && p.raw.HasReady(); idle++ {
		applied, ready := p.Applied, p.raw.Ready()
		if p.handleReady(ready, 0); p.Applied > applied {
			idle = 0
		}
		isRepeated := idle > 0 && len(ready.Messages) == 0 && reflect.DeepEqual(ready, previous)
		switch previous = ready; {
		case isRepeated && len(ready.Entries) > 0 && p.describeLog() == nil:
			message := "Ready keeps returning the same entries, and the indexes in the log are not consecutive:"
			for _, e := range p.logEntries() {
				message += fmt.Sprint(" ", relative(e.Index))
			}
			host.Fail(nodeproto.BusyLoop, message)
		case isRepeated:
			return
		case idle > maxReadies:
			host.Fail(nodeproto.BusyLoop, fmt.Sprintf("after %d calls of Advance, HasReady is true and Ready still has messages or changes", maxReadies))
		}
	}
}

// handleReady persists, sends and applies the contents of one Ready, and nothing else. It also
// discards the log through the index compactTo.
func (p *peer) handleReady(ready raft.Ready, compactTo uint64) {
	if !raft.IsEmptySnap(&ready.Snapshot) {
		p.reply.Applied = append(p.reply.Applied, p.install(ready.Snapshot)...)
	}
	if !raft.IsEmptyHardState(ready.HardState) {
		p.hardState = ready.HardState
	}
	if last, _ := p.LastIndex(); len(ready.Entries) > 0 && ready.Entries[0].Index > last+1 {
		host.Fail(nodeproto.Exit, fmt.Sprintf("%s %d; Ready.Entries starts at index %d, and a snapshot in a Ready replaces all stored entries",
			nodeproto.StorageGap, relative(last), relative(ready.Entries[0].Index)))
	}
	_ = p.Append(ready.Entries) // Append reports failures by panicking.
	var local []envelope
	for _, m := range ready.Messages {
		// Encoding copies the entries, which point into the log.
		switch to, payload := int(m.To), encode(envelope{m, p.Epoch}); {
		case to == p.id:
			local = append(local, envelope{})
			_ = json.Unmarshal(payload, &local[len(local)-1])
		case slices.Contains(p.Voters, to) || slices.Contains(p.senders, to):
			p.reply.Messages = append(p.reply.Messages, describeMessage(&m, string(payload)))
		}
	}
	for i := 0; i < len(ready.CommittedEntries) && p.isRunning(); i++ {
		p.apply(&ready.CommittedEntries[i])
	}
	if !p.isRunning() {
		return
	}
	// A new member learns the voters only from a snapshot. It gets one only if the leader lacks index 1, even if origin is 0.
	p.compact(max(compactTo, min(p.Epoch, 1)))
	p.raw.Advance(ready)
	for _, e := range local {
		p.receive(p.id, e)
	}
}

func (p *peer) apply(entry *pb.Entry) {
	// A server can skip the entries that it applied before a restart, and the placeholder for a snapshot.
	isPlaceholder := entry.Index <= p.Applied && len(entry.Data) == 0
	if entry.Index <= p.bootApplied || isPlaceholder {
		return
	}
	applied := nodeproto.Applied{Index: entry.Index, Command: describeEntry(entry).Command}
	p.reply.Applied = append(p.reply.Applied, applied)
	if entry.Index <= p.Applied {
		return
	}
	p.Applied, p.Recent = entry.Index, append(p.Recent, applied)
	if change, target := decodeChange(entry); target != nil {
		p.Voters, p.Epoch = target.Voters, entry.Index
		if change.ChangeType == pb.ConfChangeType_RemoveNode {
			p.Removed = append(p.Removed, int(change.NodeId))
		}
		if p.isRunning() {
			p.raw.ApplyConfChange(change)
		}
	}
}
