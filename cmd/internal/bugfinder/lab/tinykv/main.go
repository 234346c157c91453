//go:build ignore

//go:debug asynctimerchan=0
//go:debug randseednop=0

// Command tinykv runs one node of a solution to PingCAP's TinyKV course. It needs the student's types,
// so it is built only by package lab, which adds it to an instrumented copy of the solution and
// replaces the import paths that begin with "tinykv/".
//
// The program takes the place of the course's server, and must not use a RawNode in a way that the
// server could not. The exceptions come from the course's Raft tests: a snapshot is available at once,
// the log can be compacted at any time, and an unfinished solution's log starts at index 0.
package main

import (
	"errors"
	"fmt"
	"sync"
	"time"

	"raftplay/cmd/internal/bugfinder/lab/host"
	"raftplay/raft/nodeproto"
	pb "tinykv/eraftpb"
	"tinykv/raft"
)

func main() {
	host.Main(host.Glue{NewNode: func() nodeproto.Node { return new(node) }})
}

// node holds the state that survives a crash.
type node struct {
	seed    uint64
	storage *storage
	runner  host.Runner
	peer    *peer // peer is nil while the node is crashed.
}

// Handle implements [nodeproto.Node]. It reports a failure of the solution, such as a panic, as the reply's fault.
func (n *node) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	reply := &nodeproto.Reply{}
	switch request.Op {
	case nodeproto.Start:
		if err := n.startRun(request, reply); err != nil {
			return nil, err
		}
		n.replacePeer()
	case nodeproto.Restart:
		n.replacePeer()
	case nodeproto.Crash:
		_ = n.Close()
		return reply, nil
	}
	if n.peer == nil {
		return nil, fmt.Errorf("a crashed node cannot handle %q", request.Op)
	}

	return reply, n.runPeer(request, reply)
}

// runPeer passes request to the running peer, and fills in reply with the peer's outputs, state and any fault.
func (n *node) runPeer(request *nodeproto.Request, reply *nodeproto.Reply) error {
	n.peer.reply = reply
	n.watchHandler(request)

	var err error
	maxSleep := 2 * time.Duration(request.Ms) * time.Millisecond // With its jitter, a tick can sleep longer than Ms.
	fault := n.runner.Run(maxSleep, func() { err = n.peer.handle(request) })
	if fault != nil {
		reply.Fault = fault
		reply.Messages = nil // The server sends nothing from a Ready loop that does not end.
	}

	reply.Handler = n.runner.TakeHandler()
	n.peer.describeState()
	reply.Variables = append(reply.Variables, host.Leftovers()...)
	return err
}

// startRun gives the node a seed and an empty disk for a Start request, and describes the solution in reply.
func (n *node) startRun(request *nodeproto.Request, reply *nodeproto.Reply) error {
	supported, err := capabilities()
	if err != nil {
		return err
	}
	reply.Capabilities = supported
	reply.Version = nodeproto.Version
	reply.Name = "Your Raft"

	// From high to low, the seed's bits hold the request's seed, the node's ID and a count of the node's boots.
	const seedShift, idShift = 32, 20
	n.seed = uint64(request.Seed)<<seedShift | uint64(request.ID)<<idShift
	n.storage = newStorage(request.ID, request.Peers)

	// Some solutions derive their timeouts from the time of day, so that time must depend on the seed.
	const hashMultiplier = 0x9e3779b97f4a7c15
	time.Sleep(time.Duration(n.seed * hashMultiplier % uint64(time.Hour)))
	return nil
}

// replacePeer stops the current peer, if any, and creates one that has the same disk but has not yet booted.
func (n *node) replacePeer() {
	_ = n.Close()
	n.seed++
	n.runner = host.NewRunner(n.seed)
	n.peer = &peer{storage: n.storage, runner: n.runner}
}

// watchHandler tells the runner how the request enters the solution. For a message, [peer.handle]
// does that after decoding it.
func (n *node) watchHandler(request *nodeproto.Request) {
	switch request.Op {
	case nodeproto.Start, nodeproto.Restart:
		n.runner.Watch(raft.NewRawNode)
	case nodeproto.ElectionTimeout, nodeproto.HeartbeatTimeout, nodeproto.Tick:
		n.runner.Watch((*raft.RawNode).Tick, int(pb.MessageType_MsgHup), int(pb.MessageType_MsgBeat))
	case nodeproto.Propose:
		n.runner.Watch((*raft.RawNode).Propose, int(pb.MessageType_MsgPropose))
	case nodeproto.Reconfigure:
		n.runner.Watch((*raft.RawNode).ProposeConfChange, int(pb.MessageType_MsgPropose))
	case nodeproto.Transfer:
		n.runner.Watch((*raft.RawNode).TransferLeader, int(pb.MessageType_MsgTransferLeader))
	case nodeproto.TakeSnapshot:
		n.runner.Watch((*raft.RawNode).Advance)
	}
}

// Close stops the solution and keeps the node's disk. It never fails.
func (n *node) Close() error {
	if n.peer != nil {
		n.runner.Stop()
		n.peer = nil
	}
	return nil
}

// capabilities caches the result of [detectCapabilities].
var capabilities = sync.OnceValues(detectCapabilities)

// detectCapabilities tries each optional part on a node of its own, so that a missing part is not reported
// as a bug. It also sets [origin]. It returns an error if RawNode is unfinished or has no voters.
func detectCapabilities() ([]nodeproto.Capability, error) {
	if err := checkRawNode(); err != nil {
		return nil, err
	}

	origin = serverOrigin // The probes boot at this origin.
	if !passesProbe(startsAtOrigin) {
		origin = 0
	}

	otherVoters := []int{2, 3}
	list := []nodeproto.Capability{nodeproto.CanRestart, nodeproto.CanTick}
	if passesProbe(obeysTimeoutNow, otherVoters...) {
		list = append(list, nodeproto.CanTransfer)
	}
	if !passesProbe(acceptsSnapshot, otherVoters...) {
		return list, nil // A new member needs a snapshot, so membership changes cannot work either.
	}
	if passesProbe(appliesConfChanges, otherVoters...) {
		list = append(list, nodeproto.CanReconfigure)
	}
	return append(list, nodeproto.CanSnapshot), nil
}

// runProbe boots a temporary peer with ID 1 and calls probe with it. It returns the error of a failed boot.
// A fault in the solution ends the probe early, but is not an error.
func runProbe(probe func(*peer), otherVoters ...int) (err error) {
	const (
		id       = 1
		seed     = 0
		maxSleep = 0
	)
	runner := host.NewRunner(seed)
	p := &peer{storage: newStorage(id, append(otherVoters, id)), reply: &nodeproto.Reply{}}
	defer runner.Stop()

	runner.Run(maxSleep, func() {
		err = p.boot()
		if err == nil {
			probe(p)
		}
	})
	return err
}

// passesProbe reports whether probe returns true for the peer of [runProbe].
func passesProbe(probe func(*peer) bool, otherVoters ...int) (passed bool) {
	_ = runProbe(func(p *peer) { passed = probe(p) }, otherVoters...) // A peer that cannot boot does not pass.
	return passed
}

// checkRawNode starts an election in a cluster of three, and returns an error if RawNode is unfinished or has
// no voters.
func checkRawNode() error {
	var problem error
	campaign := func(p *peer) {
		_ = p.raw.Campaign()
		isSilent := !p.raw.HasReady() || len(p.raw.Ready().Messages) == 0
		switch {
		case isSilent && len(p.raw.Raft.Prs) == 0:
			problem = errors.New("a new node has no voters in Raft.Prs; " +
				"Raftplay passes them in the ConfState of Storage.InitialState, or else in Config.peers")
		case isSilent && p.raw.Raft.State != raft.StateFollower:
			problem = errors.New("a candidate's messages do not appear in HasReady and Ready; " + needsRawNode)
		}
	}

	otherVoters := []int{2, 3}
	if err := runProbe(campaign, otherVoters...); err != nil {
		return err
	}
	return problem
}

// startsAtOrigin probes whether a lone voter continues from the term and the index [origin].
func startsAtOrigin(p *peer) bool {
	_ = p.raw.Campaign()
	p.propose(nodeproto.Entry{}, func() error { return p.raw.Propose([]byte("x")) })
	return p.raw.Raft.Term == origin+1 && p.Applied > origin
}

// obeysTimeoutNow probes whether a follower of node 2 starts an election when it receives TimeoutNow.
func obeysTimeoutNow(p *peer) bool {
	_ = p.raw.Step(pb.Message{MsgType: pb.MessageType_MsgHeartbeat, From: 2, To: 1, Term: origin + 1})
	_ = p.raw.Step(pb.Message{MsgType: pb.MessageType_MsgTimeoutNow, From: 2, To: 1, Term: origin + 1})
	return p.raw.Raft.Term > origin+1
}

// acceptsSnapshot probes whether a snapshot from node 2 appears in the next Ready.
func acceptsSnapshot(p *peer) bool {
	metadata := &pb.SnapshotMetadata{Index: origin + 2, Term: origin + 1, ConfState: p.confState()}
	snapshot := &pb.Snapshot{Metadata: metadata}
	_ = p.raw.Step(pb.Message{
		MsgType: pb.MessageType_MsgSnapshot, From: 2, To: 1, Term: origin + 1, Snapshot: snapshot,
	})
	return p.raw.Ready().Snapshot.Metadata != nil
}

// appliesConfChanges probes whether p can add the new voter 4 and remove the voter 3.
func appliesConfChanges(p *peer) bool {
	p.raw.ApplyConfChange(pb.ConfChange{ChangeType: pb.ConfChangeType_AddNode, NodeId: 4})
	p.raw.ApplyConfChange(pb.ConfChange{ChangeType: pb.ConfChangeType_RemoveNode, NodeId: 3})
	return p.raw.Raft.Prs[4] != nil && p.raw.Raft.Prs[3] == nil
}

const needsRawNode = "Raftplay drives your Raft through RawNode, so finish part 2AC (raft/rawnode.go) first"
