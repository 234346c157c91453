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

// boot creates the solution's RawNode from the disk, and adds the stored state machine to the reply.
func (p *peer) boot() error {
	host.ResetPackages()
	isNewFounder := p.Applied < origin && len(p.Voters) > 0
	if isNewFounder {
		p.bootstrap()
	}
	p.bootApplied = p.Applied

	const nothingApplied = 0
	p.reply.Applied = p.replay(nothingApplied)
	return p.createRawNode()
}

// createRawNode sets p.raw to a new RawNode on p's storage. It returns an error if the solution cannot create one.
func (p *peer) createRawNode() (err error) {
	config := raft.Config{
		ID:            uint64(p.id),
		ElectionTick:  electionTicks,
		HeartbeatTick: heartbeatTicks,
		Storage:       p.storage,
		Applied:       p.Applied,
	}
	retryConfig := config // The solution can modify config.
	p.raw, err = raft.NewRawNode(&config)

	// Until part 2B, a solution may read the voters only from the private field that the course's tests set.
	ignoresStoredVoters := p.hasRaft() && len(p.raw.Raft.Prs) == 0 && len(p.Voters) > 0
	peers := field[[]uint64](&retryConfig, "peers")
	if err == nil && ignoresStoredVoters && peers != nil {
		*peers = p.confState().Nodes
		p.raw, err = raft.NewRawNode(&retryConfig)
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

// handle passes request to the solution, and then processes its Readies. It ignores the errors of RawNode's
// methods, which the server only logs.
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
		p.waitForTimeout(request.Op)
	case nodeproto.Tick:
		p.wait(request.Ms)
	case nodeproto.Propose:
		submit := func() error { return p.raw.Propose([]byte(request.Command)) }
		p.propose(nodeproto.Entry{Command: request.Command}, submit)
	case nodeproto.Reconfigure:
		p.reconfigure(request.Configuration)
	case nodeproto.Transfer:
		if p.isLeader() && slices.Contains(p.Voters, request.To) {
			p.raw.TransferLeader(uint64(request.To))
		}
	case nodeproto.TakeSnapshot:
		p.takeSnapshot(request.Snapshot)
	default:
		return fmt.Errorf("TinyKV does not support %q", request.Op)
	}

	p.handleReadies()
	return nil
}

// waitForTimeout ticks until the solution sends a message or its role has no timer of the given kind. The server
// has no other way to fire a timer than to let time pass.
func (p *peer) waitForTimeout(timeout nodeproto.Op) {
	isLeaderTimer := timeout == nodeproto.HeartbeatTimeout
	for range maxTimeoutTicks {
		if len(p.reply.Messages) > 0 || p.isLeader() != isLeaderTimer {
			return
		}
		p.wait(tickMs - p.clockMs)
	}
}

// takeSnapshot stores the simulator's snapshot, whose index is relative to [origin], and compacts the log.
func (p *peer) takeSnapshot(snapshot *nodeproto.Snapshot) {
	if snapshot == nil || !p.canCompactThrough(snapshot.Index) {
		return
	}
	index := origin + snapshot.Index
	p.Base = nodeproto.Snapshot{Index: index, Data: snapshot.Data}
	p.Recent = entriesAfter(p.Recent, index)

	// The server compacts between Ready and Advance, and always keeps the last applied entry.
	p.handleReady(p.raw.Ready(), index-1)
}

// canCompactThrough reports whether p is running and has applied, but not yet compacted, the
// entry at the relative index.
func (p *peer) canCompactThrough(index uint64) bool {
	return p.isRunning() && relative(p.Base.Index) < index && index <= relative(p.Applied)
}

// receive passes a message to the solution. It drops the messages that the server would: those from former
// members, and snapshots that do not list the receiver.
func (p *peer) receive(from int, e envelope) {
	if snapshot := e.Message.Snapshot; snapshot != nil {
		var sent machine
		err := json.Unmarshal(snapshot.Data, &sent)
		if err == nil && !slices.Contains(sent.Voters, p.id) {
			return
		}
	}
	isFromFormerMember := e.Epoch < p.Epoch && !slices.Contains(p.Voters, from)
	if isFromFormerMember {
		return
	}

	// Only a vote request or a heartbeat can start a new member. Unlike the course's server, the host does not require
	// the heartbeat's Commit to be 0, because a solution that sends another value must have changed its server.
	isInitial := e.Message.MsgType == pb.MessageType_MsgRequestVote || e.Message.MsgType == pb.MessageType_MsgHeartbeat
	if (isInitial || p.isRunning()) && !slices.Contains(p.senders, from) {
		p.senders = append(p.senders, from) // A new member starts running when it has its first sender.
	}
	if p.isRunning() {
		_ = p.raw.Step(e.Message)
	}
}

// wait lets ms milliseconds pass, and ticks the solution every tickMs. The remainder carries over to the next call.
func (p *peer) wait(ms int64) {
	p.reply.ElapsedMs += ms
	p.clockMs += ms
	for ; p.clockMs >= tickMs; p.clockMs -= tickMs {
		if p.isRunning() {
			// The jitter serves solutions that use the clock as a source of randomness.
			jitter := time.Duration(host.Rand.Int63n(int64(time.Millisecond)))
			host.Sleep(tickMs*time.Millisecond + jitter)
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
	previousLastIndex := p.raw.Raft.RaftLog.LastIndex()
	_ = submit()
	p.handleReadies()

	for _, logged := range p.logEntries() {
		described := describeEntry(&logged)
		isSameKind := (described.Configuration == nil) == (entry.Configuration == nil)
		if logged.Index > previousLastIndex && isSameKind && described.Command == entry.Command {
			p.reply.Accepted = &nodeproto.Position{Index: relative(logged.Index), Term: relative(logged.Term)}
		}
	}
}

// reconfigure proposes to add or remove one voter. It rejects the changes that a solution may leave
// to its server to reject: a second change before the first is applied, and the removal of the leader
// of two nodes, which the other node might never learn about.
func (p *peer) reconfigure(target *nodeproto.Configuration) {
	isPending := func(e pb.Entry) bool { return e.Index > p.Applied && e.EntryType == pb.EntryType_EntryConfChange }
	if target == nil || len(target.Learners) > 0 || slices.ContainsFunc(p.logEntries(), isPending) {
		return
	}

	staysVoter := func(id int) bool { return slices.Contains(p.Voters, id) && slices.Contains(target.Voters, id) }
	changed := slices.DeleteFunc(slices.Concat(p.Voters, target.Voters), staysVoter)
	if len(changed) != 1 {
		return
	}
	id := changed[0]
	reusesRemovedID := slices.Contains(p.Removed, id)
	removesLeaderOfTwo := id == p.id && len(p.Voters) <= 2
	if reusesRemovedID || removesLeaderOfTwo {
		return
	}

	change := pb.ConfChange{ChangeType: pb.ConfChangeType_AddNode, NodeId: uint64(id), Context: encode(target)}
	if slices.Contains(p.Voters, id) {
		change.ChangeType = pb.ConfChangeType_RemoveNode
	}
	p.propose(nodeproto.Entry{Configuration: target}, func() error { return p.raw.ProposeConfChange(change) })
}

// handleReadies processes the solution's Readies, and stops at one that brings nothing new. The server takes only
// one Ready for each batch of inputs, so it tolerates a HasReady that stays true.
func (p *peer) handleReadies() {
	const noCompaction = 0
	var previous raft.Ready
	// idle counts the Readies since the first one, or since the last one that applied something.
	for idle := 0; p.isRunning() && p.raw.HasReady(); idle++ {
		appliedBefore := p.Applied
		ready := p.raw.Ready()
		p.handleReady(ready, noCompaction)
		if p.Applied > appliedBefore {
			idle = 0
		}

		isRepeated := idle > 0 && len(ready.Messages) == 0 && reflect.DeepEqual(ready, previous)
		switch {
		case isRepeated && len(ready.Entries) > 0 && p.describeLog() == nil:
			host.Fail(nodeproto.BusyLoop, p.describeBrokenLog())
		case isRepeated:
			return
		case idle > maxReadies:
			host.Fail(nodeproto.BusyLoop, fmt.Sprintf(
				"after %d calls of Advance, HasReady is true and Ready still has messages or changes", maxReadies))
		}
		previous = ready
	}
}

// describeBrokenLog returns the message of the fault for a log whose indexes are not consecutive.
func (p *peer) describeBrokenLog() string {
	message := "Ready keeps returning the same entries, and the indexes in the log are not consecutive:"
	for _, e := range p.logEntries() {
		message += fmt.Sprint(" ", relative(e.Index))
	}
	return message
}

// handleReady persists, sends and applies the contents of one Ready, and nothing else. It also
// discards the log through the index compactTo.
func (p *peer) handleReady(ready raft.Ready, compactTo uint64) {
	p.persist(&ready)
	toSelf := p.send(ready.Messages)

	// A peer stops running as soon as it applies its own removal.
	for i := 0; i < len(ready.CommittedEntries) && p.isRunning(); i++ {
		p.apply(&ready.CommittedEntries[i])
	}
	if !p.isRunning() {
		return
	}

	// A new member learns the voters only from a snapshot. It gets one only if the leader lacks
	// index 1, even if origin is 0.
	hasChangedMembership := p.Epoch > 0
	if hasChangedMembership {
		compactTo = max(compactTo, 1)
	}
	p.compact(compactTo)
	p.raw.Advance(ready)

	for _, e := range toSelf {
		p.receive(p.id, e)
	}
}

// persist stores the snapshot, the hard state and the entries of ready. It ends the request with a fault if the
// entries would leave a gap in the stored log.
func (p *peer) persist(ready *raft.Ready) {
	if !raft.IsEmptySnap(&ready.Snapshot) {
		p.reply.Applied = append(p.reply.Applied, p.install(ready.Snapshot)...)
	}
	if !raft.IsEmptyHardState(ready.HardState) {
		p.hardState = ready.HardState
	}

	last, _ := p.LastIndex()
	if len(ready.Entries) > 0 && ready.Entries[0].Index > last+1 {
		host.Fail(nodeproto.Exit, fmt.Sprintf(
			"%s %d; Ready.Entries starts at index %d, and a snapshot in a Ready replaces all stored entries",
			nodeproto.StorageGap, relative(last), relative(ready.Entries[0].Index)))
	}
	_ = p.Append(ready.Entries) // Append reports failures by panicking.
}

// send adds the messages for other known nodes to the reply, and drops those for unknown nodes. It returns
// copies of the messages that are addressed to p itself.
func (p *peer) send(messages []pb.Message) (toSelf []envelope) {
	for _, m := range messages {
		// Encoding copies the entries, which point into the log.
		payload := encode(envelope{Message: m, Epoch: p.Epoch})
		to := int(m.To)
		switch {
		case to == p.id:
			var copied envelope
			_ = json.Unmarshal(payload, &copied)
			toSelf = append(toSelf, copied)
		case slices.Contains(p.Voters, to) || slices.Contains(p.senders, to):
			p.reply.Messages = append(p.reply.Messages, describeMessage(&m, string(payload)))
		}
	}
	return toSelf
}

// apply adds a committed entry to the reply and applies it to the state machine, including any membership change.
func (p *peer) apply(entry *pb.Entry) {
	// A server can skip the entries that it applied before a restart, and the placeholder for a snapshot.
	isRepeated := entry.Index <= p.Applied
	isPlaceholder := isRepeated && len(entry.Data) == 0
	if entry.Index <= p.bootApplied || isPlaceholder {
		return
	}

	// Any other repeated entry is reported to the bug finder, but does not change the state machine.
	applied := nodeproto.Applied{Index: entry.Index, Command: describeEntry(entry).Command}
	p.reply.Applied = append(p.reply.Applied, applied)
	if isRepeated {
		return
	}
	p.Applied = entry.Index
	p.Recent = append(p.Recent, applied)

	change, target := decodeChange(entry)
	if target == nil {
		return
	}
	p.Voters = target.Voters
	p.Epoch = entry.Index
	if change.ChangeType == pb.ConfChangeType_RemoveNode {
		p.Removed = append(p.Removed, int(change.NodeId))
	}
	if p.isRunning() { // The change may have removed p itself.
		p.raw.ApplyConfChange(change)
	}
}
