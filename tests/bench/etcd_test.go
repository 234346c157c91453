package bench

import (
	"io"
	"log"
	"testing"

	etcd "go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"raftplay/raft"
)

// etcdCluster runs etcd's raft library with in-memory storage. Like a typical application, it steps
// all of a node's pending messages before it calls Ready.
type etcdCluster struct {
	nodes     []*etcdNode // indexed by node ID; index 0 is nil
	delivered int
}

type etcdNode struct {
	*etcd.RawNode
	storage *etcd.MemoryStorage
	machine raft.StateMachine
	inbox   []*raftpb.Message
	applied int // number of commands applied
}

func newEtcdCluster(tb testing.TB, nodes int) cluster {
	c := &etcdCluster{nodes: make([]*etcdNode, nodes+1)}
	var voters []uint64
	for id := 1; id <= nodes; id++ {
		voters = append(voters, uint64(id))
	}
	for id := 1; id <= nodes; id++ {
		s := &etcdNode{storage: etcd.NewMemoryStorage()}
		must(tb, s.storage.ApplySnapshot(&raftpb.Snapshot{Metadata: &raftpb.SnapshotMetadata{
			ConfState: &raftpb.ConfState{Voters: voters}, Index: new(uint64(1)), Term: new(uint64(1))}}))
		var err error
		s.RawNode, err = etcd.NewRawNode(&etcd.Config{ID: uint64(id), ElectionTick: 10, HeartbeatTick: 1,
			Storage: s.storage, Applied: 1, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256,
			PreVote: true, CheckQuorum: true,
			Logger: &etcd.DefaultLogger{Logger: log.New(io.Discard, "", 0)}})
		must(tb, err)
		c.nodes[id] = s
	}
	must(tb, c.nodes[1].Campaign())
	c.deliverAll(tb)
	return c
}

func (c *etcdCluster) propose(tb testing.TB, command string) {
	must(tb, c.nodes[1].Propose([]byte(command)))
}

func (c *etcdCluster) deliverAll(tb testing.TB) {
	for moved := true; moved; {
		moved = false
		for _, s := range c.nodes[1:] {
			for _, m := range s.inbox {
				must(tb, s.Step(m))
			}
			c.delivered += len(s.inbox)
			s.inbox = s.inbox[:0]
			for s.HasReady() {
				moved = true
				c.handleReady(tb, s)
			}
		}
	}
}

// handleReady persists, sends and applies the contents of the node's next Ready.
func (c *etcdCluster) handleReady(tb testing.TB, s *etcdNode) {
	rd := s.Ready()
	if !etcd.IsEmptyHardState(rd.HardState) {
		must(tb, s.storage.SetHardState(rd.HardState))
	}
	must(tb, s.storage.Append(rd.Entries))
	for _, m := range rd.Messages {
		to := c.nodes[m.GetTo()]
		to.inbox = append(to.inbox, m)
	}
	for _, e := range rd.CommittedEntries {
		if len(e.Data) > 0 {
			s.machine.Apply(string(e.Data))
			s.applied++
		}
	}
	s.Advance(rd)
}

func (c *etcdCluster) committed() int { return c.nodes[1].applied }
func (c *etcdCluster) messages() int  { return c.delivered }
func (c *etcdCluster) value(key string) string {
	v, _ := c.nodes[1].machine.Get(key)
	return v
}
