// Package etcd runs etcd's Raft library, go.etcd.io/raft, as an in-process node of the node
// protocol.
//
// The library draws its election timeouts from a source that cannot be seeded. To stay
// deterministic, a node ticks the library only while it is the leader, and calls Campaign when the
// simulator expires its election timer. CheckQuorum and leases need the ticks of followers, so they
// are off.
//
// A node persists each Ready before it sends the messages, as the library requires, so a crash loses
// only volatile state. A panic in the library is reported as a fault.
package etcd

import (
	"errors"
	"fmt"
	"reflect"
	"slices"

	etcdraft "go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"raftplay/raft/nodeproto"
)

// Name selects this implementation in a scenario or on the command line.
const Name = "etcd"

const (
	// electionTicks is the number of heartbeats after which a leader abandons a leadership transfer.
	electionTicks = 10
	// maxMessageBytes limits the entries in one MsgApp.
	maxMessageBytes = 64 << 10
	// maxInflightMessages limits the unacknowledged MsgApp messages to one follower.
	maxInflightMessages = 256
	// maxLogBytes is the size of the log beyond which a leader refuses proposals.
	maxLogBytes = 16 << 20
	// maxPendingReads is the number of unconfirmed reads beyond which a leader ignores new ones.
	maxPendingReads = 1024
)

// node is the application that embeds the library. It provides the storage and the transport.
type node struct {
	id      uint64
	preVote bool
	disk    *disk             // disk is nil before Start.
	raft    *etcdraft.RawNode // raft is nil while the node is down.
	reply   *nodeproto.Reply  // reply collects the effects of the current request.

	// snapshotConfiguration is the configuration in the last MsgSnap that the node received.
	snapshotConfiguration *nodeproto.Configuration
}

// New returns a node that is waiting for its Start request.
func New() nodeproto.Node { return &node{} }

// NewWithPreVote is like [New], but the node checks that it could win before it starts an election
// (diss. §9.6).
func NewWithPreVote() nodeproto.Node { return &node{preVote: true} }

// Close implements [nodeproto.Node].
func (n *node) Close() error {
	*n = node{preVote: n.preVote}
	return nil
}

// Handle implements [nodeproto.Node]. A panic stops the node, and is reported as a fault in the reply
// together with the effects that preceded it.
func (n *node) Handle(req *nodeproto.Request) (reply *nodeproto.Reply, err error) {
	if n.disk == nil && req.Op != nodeproto.Start {
		return nil, fmt.Errorf("etcd: received %q before %q", req.Op, nodeproto.Start)
	}

	n.reply = &nodeproto.Reply{}
	defer func() {
		if cause := recover(); cause != nil {
			n.raft = nil
			n.reply.Fault = newFault(cause)
			n.reportState()
			reply, err = n.reply, nil
		}
	}()

	if err := n.dispatch(req); err != nil {
		return nil, fmt.Errorf("etcd: %s: %w", req.Op, err)
	}
	n.processReady()
	n.reportState()
	return n.reply, nil
}

// dispatch performs a request. Only Start, Crash and Restart are allowed while the node is down.
func (n *node) dispatch(req *nodeproto.Request) error {
	switch req.Op {
	case nodeproto.Start:
		return n.start(req)
	case nodeproto.Crash:
		n.raft = nil
		return nil
	case nodeproto.Restart:
		return n.boot()
	}

	if n.raft == nil {
		return errors.New("the node is down; restart it first")
	}
	return n.dispatchToLibrary(req)
}

// dispatchToLibrary performs a request on a running node. It is not an error if the node ignores a
// valid request, because it is not the leader or has reached a limit.
func (n *node) dispatchToLibrary(req *nodeproto.Request) error {
	switch req.Op {
	case nodeproto.Receive:
		return n.receive(req.Payload)
	case nodeproto.ElectionTimeout:
		return n.raft.Campaign()
	case nodeproto.HeartbeatTimeout:
		if n.isLeader() {
			// RawNode.Tick would tick the node that this one was cloned from.
			tickHeartbeat(n.internals().Addr().UnsafePointer())
		}
	case nodeproto.Propose:
		n.propose(req.Command)
	case nodeproto.Read:
		if n.pendingReads() < maxPendingReads {
			n.raft.ReadIndex([]byte(req.ReadID))
		}
	case nodeproto.TakeSnapshot:
		if req.Snapshot == nil || req.Snapshot.Index > n.raft.BasicStatus().Applied {
			return errors.New("the request needs a snapshot of entries that the node has applied")
		}
		n.disk.compact(req.Snapshot)
	case nodeproto.Transfer:
		if n.isLeader() {
			n.raft.TransferLeader(uint64(req.To))
		}
	case nodeproto.Reconfigure:
		if req.Configuration == nil {
			return errors.New("the request has no configuration")
		}
		n.reconfigure(req.Configuration)
	default:
		return errors.New("the operation is not supported")
	}
	return nil
}

// propose asks the library to append command. If the log is full or the library refuses, the reply has
// no accepted position.
func (n *node) propose(command string) {
	if n.disk.logBytes+len(command) > maxLogBytes {
		return
	}
	if err := n.raft.Propose([]byte(command)); err != nil {
		return
	}
	n.reply.Accepted = n.persistProposal()
}

// start boots the node with an empty disk, and declares its capabilities in the reply.
func (n *node) start(req *nodeproto.Request) error {
	isInvalidID := func(id int) bool { return id < 1 }
	if isInvalidID(req.ID) || slices.ContainsFunc(req.Peers, isInvalidID) {
		return errors.New("node IDs must be at least 1")
	}
	n.id = uint64(req.ID)
	n.disk = newDisk(req.Peers)

	n.reply.Version = nodeproto.Version
	n.reply.Name = Name
	n.reply.Capabilities = []nodeproto.Capability{
		nodeproto.CanRestart, nodeproto.CanRead, nodeproto.CanForwardReads,
		nodeproto.CanSnapshot, nodeproto.CanTransfer, nodeproto.CanReconfigure,
	}
	return n.boot()
}

// boot creates the library's node from the disk, and restores the state machine from the snapshot.
// The library then delivers the committed entries after the snapshot again.
func (n *node) boot() (err error) {
	if snapshot := must(n.disk.Snapshot()); !etcdraft.IsEmptySnap(snapshot) {
		n.applySnapshot(snapshot)
	}
	n.raft, err = etcdraft.NewRawNode(&etcdraft.Config{
		ID:                        n.id,
		ElectionTick:              electionTicks,
		HeartbeatTick:             1,
		Storage:                   n.disk,
		MaxSizePerMsg:             maxMessageBytes,
		MaxInflightMsgs:           maxInflightMessages,
		PreVote:                   n.preVote,
		Logger:                    logger{n},
		DisableProposalForwarding: true, // Reply.Accepted needs the position of the new entry.
		StepDownOnRemoval:         true,
	})
	return err
}

func (n *node) isLeader() bool { return n.raft.BasicStatus().RaftState == etcdraft.StateLeader }

// internals returns the library's private state.
func (n *node) internals() reflect.Value {
	return reflect.ValueOf(n.raft).Elem().FieldByName("raft").Elem()
}

// pendingReads returns the length of the library's read queues, which it does not limit itself.
func (n *node) pendingReads() int {
	state := n.internals()
	postponed := state.FieldByName("pendingReadIndexMessages")
	unconfirmed := state.FieldByName("readOnly").Elem().FieldByName("unconfirmedReads")
	return postponed.Len() + unconfirmed.Len()
}

// receive passes another node's message to the library. It returns an error only if payload is malformed.
func (n *node) receive(payload string) error {
	m, err := decodePayload(payload)
	if err != nil {
		return err
	}
	if m.GetType() == pb.MsgReadIndex && n.pendingReads() >= maxPendingReads {
		return nil // The library does not limit its read queues itself.
	}
	if m.GetType() == pb.MsgSnap {
		// admitReceiver can change the snapshot's configuration, which processReady restores from this copy.
		n.snapshotConfiguration = fromConfState(m.GetSnapshot().GetMetadata().GetConfState())
		admitReceiver(m)
	}

	isStale := m.GetTerm() < n.raft.BasicStatus().GetTerm()
	if err := n.raft.Step(m); err != nil {
		// The library refuses some valid messages, such as a late reply from a removed member.
		logger{n}.Debugf("%x dropped %s from %x: %v", n.id, m.GetType(), m.GetFrom(), err)
	}
	n.processReady()
	if isStale {
		n.showAppendRepliesAsRejections()
	}
	return nil
}

// showAppendRepliesAsRejections corrects the views of the replies to a stale leader. The library answers
// with a MsgAppResp that carries only the newer term. Its Reject field is unset, although it accepts nothing.
func (n *node) showAppendRepliesAsRejections() {
	for _, sent := range n.reply.Messages {
		if sent.Name == pb.MsgAppResp.String() {
			sent.View.OK = new(false)
			sent.View.MatchIndex = nil
		}
	}
}

// persistProposal persists the entry that a leader has just appended, and returns its position.
func (n *node) persistProposal() *nodeproto.Position {
	position := nodeproto.Position{Index: must(n.disk.LastIndex()) + 1, Term: n.raft.BasicStatus().GetTerm()}
	n.processReady()
	return &position
}

// processReady persists, sends and applies everything that the library has produced.
func (n *node) processReady() {
	for n.raft != nil && n.raft.HasReady() {
		ready := n.raft.Ready()
		n.handleReady(&ready)
		n.raft.Advance(ready)

		// After it sends a snapshot, a leader sends the follower only heartbeats until the application
		// reports the result. After this report, the leader probes the follower, so it sends the snapshot
		// again if the first one was lost.
		for _, m := range ready.Messages {
			if m.GetType() == pb.MsgSnap {
				n.raft.ReportSnapshot(m.GetTo(), etcdraft.SnapshotFinish)
			}
		}
	}
}

// handleReady persists one batch of the library's output, and then adds its effects to the reply. The
// library requires that order.
func (n *node) handleReady(ready *etcdraft.Ready) {
	hasSnapshot := !etcdraft.IsEmptySnap(ready.Snapshot)
	if hasSnapshot {
		// Store the configuration as it was received, without the learner that admitReceiver may have added.
		ready.Snapshot.Metadata.ConfState = toConfState(n.snapshotConfiguration)
	}
	n.disk.save(ready)

	if hasSnapshot {
		n.applySnapshot(ready.Snapshot)
	}
	for _, m := range ready.Messages {
		n.send(m)
	}
	for _, entry := range ready.CommittedEntries {
		n.applyEntry(entry)
	}
	for _, read := range ready.ReadStates {
		n.reply.Reads = append(n.reply.Reads, nodeproto.ReadIndex{ID: string(read.RequestCtx), Index: read.Index})
	}
}

func (n *node) applySnapshot(snapshot *pb.Snapshot) {
	applied := nodeproto.Applied{Index: snapshot.GetMetadata().GetIndex(), Snapshot: new(string(snapshot.GetData()))}
	n.reply.Applied = append(n.reply.Applied, applied)
}

// applyEntry adds a committed entry to the reply. A configuration change takes effect in the library now.
func (n *node) applyEntry(entry *pb.Entry) {
	applied := nodeproto.Applied{Index: entry.GetIndex()}
	if entry.GetType() == pb.EntryConfChangeV2 {
		n.raft.ApplyConfChange(decodeChange(entry))
	} else {
		applied.Command = string(entry.GetData())
	}
	n.reply.Applied = append(n.reply.Applied, applied)
}

// must turns an error that only a bug can cause into a panic, which Handle reports as a fault.
func must[T any](value T, err error) T {
	mustSucceed(err)
	return value
}

func mustSucceed(err error) {
	if err != nil {
		panic(err)
	}
}
