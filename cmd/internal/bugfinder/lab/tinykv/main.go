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

func (n *node) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	reply := &nodeproto.Reply{}
	if request.Op == nodeproto.Start {
		var err error
		if reply.Capabilities, err = capabilities(); err != nil {
			return nil, err
		}
		reply.Version, reply.Name = nodeproto.Version, "Your Raft"
		n.seed, n.storage = uint64(request.Seed)<<32|uint64(request.ID)<<20, newStorage(request.ID, request.Peers)
		// Some solutions derive their timeouts from the time of day.
		time.Sleep(time.Duration(n.seed * 0x9e3779b97f4a7c15 % uint64(time.Hour)))
	}
	boots := request.Op == nodeproto.Start || request.Op == nodeproto.Restart
	if boots || request.Op == nodeproto.Crash {
		_ = n.Close()
	}
	switch {
	case request.Op == nodeproto.Crash:
		return reply, nil
	case boots:
		n.seed++
		n.runner, n.peer = host.NewRunner(n.seed), &peer{storage: n.storage}
		n.peer.runner = n.runner
	case n.peer == nil:
		return nil, fmt.Errorf("a crashed node cannot handle %q", request.Op)
	}
	var err error
	n.peer.reply = reply
	n.watchHandler(request)
	if fault := n.runner.Run(2*time.Duration(request.Ms)*time.Millisecond, func() { err = n.peer.handle(request) }); fault != nil {
		// The server sends nothing from a Ready loop that does not end.
		reply.Fault, reply.Messages = fault, nil
	}
	reply.Handler = n.runner.TakeHandler()
	n.peer.describeState()
	reply.Variables = append(reply.Variables, host.Leftovers()...)
	return reply, err
}

// watchHandler tells the runner how the request enters the solution. For a message, [peer.handle] does that after decoding it.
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

func (n *node) Close() error {
	if n.peer != nil {
		n.runner.Stop()
		n.peer = nil
	}
	return nil
}

// capabilities tries each optional part on a node of its own, so that a missing part is not reported
// as a bug. It also sets [origin]. It returns an error if RawNode is unfinished or has no voters.
var capabilities = sync.OnceValues(func() (list []nodeproto.Capability, err error) {
	try := func(test func(*peer) bool, others ...int) (passed bool) {
		runner, p := host.NewRunner(0), &peer{storage: newStorage(1, append(others, 1)), reply: &nodeproto.Reply{}}
		defer runner.Stop()
		runner.Run(0, func() {
			if err = p.boot(); err == nil {
				passed = test(p)
			}
		})
		return passed
	}
	if try(func(p *peer) bool {
		_ = p.raw.Campaign()
		isSilent := !p.raw.HasReady() || len(p.raw.Ready().Messages) == 0
		if isSilent && len(p.raw.Raft.Prs) == 0 {
			err = errors.New("a new node has no voters in Raft.Prs; Raftplay passes them in the ConfState of Storage.InitialState, or else in Config.peers")
		}
		return isSilent && p.raw.Raft.State != raft.StateFollower
	}, 2, 3) && err == nil {
		err = errors.New("a candidate's messages do not appear in HasReady and Ready; " + needsRawNode)
	}
	if err != nil {
		return nil, err
	}
	if origin = 5; !try(func(p *peer) bool {
		_ = p.raw.Campaign()
		p.propose(nodeproto.Entry{}, func() error { return p.raw.Propose([]byte("x")) })
		return p.raw.Raft.Term == origin+1 && p.Applied > origin
	}) {
		origin = 0
	}
	list = []nodeproto.Capability{nodeproto.CanRestart, nodeproto.CanTick}
	if try(func(p *peer) bool {
		_ = p.raw.Step(pb.Message{MsgType: pb.MessageType_MsgHeartbeat, From: 2, To: 1, Term: origin + 1})
		_ = p.raw.Step(pb.Message{MsgType: pb.MessageType_MsgTimeoutNow, From: 2, To: 1, Term: origin + 1})
		return p.raw.Raft.Term > origin+1
	}, 2, 3) {
		list = append(list, nodeproto.CanTransfer)
	}
	if !try(func(p *peer) bool {
		metadata := &pb.SnapshotMetadata{Index: origin + 2, Term: origin + 1, ConfState: p.confState()}
		_ = p.raw.Step(pb.Message{MsgType: pb.MessageType_MsgSnapshot, From: 2, To: 1, Term: origin + 1, Snapshot: &pb.Snapshot{Metadata: metadata}})
		return p.raw.Ready().Snapshot.Metadata != nil
	}, 2, 3) {
		return list, nil // A new member needs a snapshot.
	}
	if try(func(p *peer) bool {
		p.raw.ApplyConfChange(pb.ConfChange{ChangeType: pb.ConfChangeType_AddNode, NodeId: 4})
		p.raw.ApplyConfChange(pb.ConfChange{ChangeType: pb.ConfChangeType_RemoveNode, NodeId: 3})
		return p.raw.Raft.Prs[4] != nil && p.raw.Raft.Prs[3] == nil
	}, 2, 3) {
		list = append(list, nodeproto.CanReconfigure)
	}
	return append(list, nodeproto.CanSnapshot), nil
})

const needsRawNode = "Raftplay drives your Raft through RawNode, so finish part 2AC (raft/rawnode.go) first"
