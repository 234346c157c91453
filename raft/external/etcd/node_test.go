package etcd

import (
	"encoding/base64"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"raftplay/raft/nodeproto"
)

// cluster connects nodes through a network that loses the messages to and from the isolated node.
type cluster struct {
	t        *testing.T
	nodes    map[int]nodeproto.Node
	last     map[int]*nodeproto.Reply
	applied  map[int][]nodeproto.Applied
	reads    []nodeproto.ReadIndex
	pending  []nodeproto.Request
	sent     []string // sent lists the names of all messages so far.
	isolated int
}

// newCluster starts N-1 to N-3 as voters and N-4 as an outsider, and elects N-1.
func newCluster(t *testing.T, newNode func() nodeproto.Node) *cluster {
	c := &cluster{t: t, nodes: map[int]nodeproto.Node{}, last: map[int]*nodeproto.Reply{}, applied: map[int][]nodeproto.Applied{}}
	for id := 1; id <= 4; id++ {
		c.nodes[id] = newNode()
		c.do(id, nodeproto.Request{Op: nodeproto.Start, ID: id, Peers: []int{1, 2, 3}})
	}
	c.settle(1, nodeproto.Request{Op: nodeproto.ElectionTimeout})
	return c
}

func (c *cluster) do(id int, req nodeproto.Request) *nodeproto.Reply {
	c.t.Helper()
	reply, err := c.nodes[id].Handle(&req)
	if err != nil || reply.Fault != nil {
		c.t.Fatalf("%s at N-%d returned %+v, %v", req.Op, id, reply, err)
	}
	c.last[id], c.applied[id], c.reads = reply, append(c.applied[id], reply.Applied...), append(c.reads, reply.Reads...)
	for _, m := range reply.Messages {
		c.sent = append(c.sent, m.Name)
		c.pending = append(c.pending, nodeproto.Request{Op: nodeproto.Receive, From: id, To: m.To, Payload: m.Payload})
	}
	return reply
}

// settle performs a request and then delivers messages until none is left.
func (c *cluster) settle(id int, req nodeproto.Request) *nodeproto.Reply {
	c.t.Helper()
	reply := c.do(id, req)
	for ; len(c.pending) > 0; c.pending = c.pending[1:] {
		if m := c.pending[0]; m.From != c.isolated && m.To != c.isolated {
			c.do(m.To, m)
		}
	}
	return reply
}

var heartbeat = nodeproto.Request{Op: nodeproto.HeartbeatTimeout}

func propose(command string) nodeproto.Request {
	return nodeproto.Request{Op: nodeproto.Propose, Command: command}
}

func snapshotAt(index uint64) nodeproto.Request {
	return nodeproto.Request{Op: nodeproto.TakeSnapshot, Snapshot: &nodeproto.Snapshot{Index: index, Data: "data"}}
}

func check[T any](t *testing.T, name string, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%s = %+v, want %+v", name, got, want)
	}
}

func TestPreVoteIsAnOption(t *testing.T) {
	check(t, "first message", newCluster(t, New).sent[0], "MsgVote")
	c := newCluster(t, NewWithPreVote)
	check(t, "first message with preVote", c.sent[0], "MsgPreVote")
	check(t, "role", c.last[1].State.Role, "leader")
}

func TestRestartRestoresSnapshotAndCommittedEntries(t *testing.T) {
	c := newCluster(t, New)
	check(t, "position", c.settle(1, propose("a")).Accepted, &nodeproto.Position{Index: 2, Term: 1})
	check(t, "position at a follower", c.settle(2, propose("lost")).Accepted, nil)
	c.settle(1, propose("b"))
	c.do(2, snapshotAt(2))
	c.do(2, nodeproto.Request{Op: nodeproto.Crash})
	reply := c.do(2, nodeproto.Request{Op: nodeproto.Restart})
	check(t, "applied", reply.Applied, []nodeproto.Applied{{Index: 2, Snapshot: new("data")}, {Index: 3, Command: "b"}})
	check(t, "vote", *reply.State.VotedFor, 1)
}

func TestLostSnapshotIsSentAgain(t *testing.T) {
	c := newCluster(t, New)
	c.isolated = 3
	c.settle(1, propose("a"))
	c.do(1, snapshotAt(2))
	for c.do(1, heartbeat); !slices.Contains(c.sent, "MsgSnap"); c.pending = c.pending[1:] {
		c.do(c.pending[0].To, c.pending[0])
	}
	c.pending, c.isolated = nil, 0
	c.settle(1, heartbeat)
	check(t, "snapshot", c.last[3].State.Log.Snapshot, nodeproto.Position{Index: 2, Term: 1})
}

func TestReadWaitsForQuorum(t *testing.T) {
	c := newCluster(t, New)
	c.isolated = 1
	c.settle(1, nodeproto.Request{Op: nodeproto.Read, ReadID: "r"})
	check(t, "reads while isolated", c.reads, nil)
	c.isolated = 0
	c.settle(1, heartbeat)
	check(t, "reads", c.reads, []nodeproto.ReadIndex{{ID: "r", Index: 1}})
}

func TestTransferCompletesOrIsAbandoned(t *testing.T) {
	c := newCluster(t, New)
	c.isolated = 3
	c.settle(1, nodeproto.Request{Op: nodeproto.Transfer, To: 3})
	check(t, "position during the transfer", c.settle(1, propose("a")).Accepted, nil)
	for range electionTicks {
		c.settle(1, heartbeat)
	}
	check(t, "position afterward", c.settle(1, propose("a")).Accepted, &nodeproto.Position{Index: 2, Term: 1})
	c.settle(1, nodeproto.Request{Op: nodeproto.Transfer, To: 2})
	check(t, "role", c.last[2].State.Role, "leader")
}

func TestNewMemberInstallsSnapshotThatPredatesIt(t *testing.T) {
	c := newCluster(t, New)
	c.do(1, snapshotAt(1))
	target := &nodeproto.Configuration{Voters: []int{1, 2, 4}, Learners: []int{3}}
	change := nodeproto.Request{Op: nodeproto.Reconfigure, Configuration: target}
	check(t, "position", c.do(1, change).Accepted, &nodeproto.Position{Index: 2, Term: 1})
	check(t, "position of an overlapping change", c.settle(1, change).Accepted, nil)
	c.settle(1, heartbeat)
	check(t, "joint entry", c.last[1].State.Log.Entries[0].Configuration.OldVoters, []int{1, 2, 3})
	for id := 1; id <= 4; id++ {
		check(t, "configuration", c.last[id].State.Configuration, target)
		c.do(id, snapshotAt(2)) // The snapshot holds the joint configuration.
		check(t, "configuration after a restart", c.do(id, nodeproto.Request{Op: nodeproto.Restart}).State.Configuration, target)
	}
}

func TestHashCoversHiddenStateAndNothingElse(t *testing.T) {
	a, b := newCluster(t, New), newCluster(t, New)
	a.settle(1, heartbeat)
	for id := 1; id <= 3; id++ {
		check(t, "hash after an idle heartbeat", a.last[id].Hash, b.last[id].Hash)
	}
	if reply := a.do(1, nodeproto.Request{Op: nodeproto.Read, ReadID: "r"}); reply.Hash == b.last[1].Hash {
		t.Error("a pending read does not change the hash")
	}
	a, b = newCluster(t, New), newCluster(t, New)
	if a.do(1, propose("a")).Hash == b.do(1, propose("b")).Hash {
		t.Error("the hash ignores commands")
	}
}

func TestPanicInLibraryIsFault(t *testing.T) {
	c := newCluster(t, New)
	data := must(proto.Marshal(&pb.Message{Type: pb.MsgHeartbeat.Enum(), From: new(uint64(1)), Term: new(uint64(1)), Commit: new(uint64(99))}))
	reply, err := c.nodes[2].Handle(&nodeproto.Request{Op: nodeproto.Receive, From: 1, Payload: base64.StdEncoding.EncodeToString(data)})
	if err != nil || reply.Fault == nil {
		t.Fatalf("a commit index beyond the log returned %+v, %v; want a fault", reply, err)
	}
	if f := reply.Fault; f.Kind != nodeproto.Panic || !strings.Contains(f.Message, "out of range") || !strings.HasPrefix(f.Stack[0], "log.go:") {
		t.Errorf("the fault is %+v", f)
	}
	reply = c.do(2, nodeproto.Request{Op: nodeproto.Restart})
	check(t, "first debug line after the restart", reply.Debug[0], "INFO: 2 switched to configuration voters=(1 2 3)")
}

func TestInvalidRequestsAreErrors(t *testing.T) {
	if _, err := New().Handle(&heartbeat); err == nil {
		t.Error("a request before Start succeeded")
	}
	for _, req := range []nodeproto.Request{
		{Op: nodeproto.Receive, Payload: "!"}, snapshotAt(9), {Op: nodeproto.TakeSnapshot},
		{Op: nodeproto.Reconfigure}, {Op: nodeproto.Start}, {Op: nodeproto.Tick},
	} {
		if _, err := newCluster(t, New).nodes[1].Handle(&req); err == nil {
			t.Errorf("%+v succeeded", req)
		}
	}
}

func TestMemoryIsBounded(t *testing.T) {
	c := newCluster(t, New)
	leader := c.nodes[1].(*node)
	for range maxPendingReads {
		leader.raft.ReadIndex([]byte("r"))
	}
	c.do(1, nodeproto.Request{Op: nodeproto.Read, ReadID: "r"})
	check(t, "pending reads", leader.pendingReads(), maxPendingReads)
	check(t, "position of an oversized command", c.do(1, propose(strings.Repeat("x", maxLogBytes))).Accepted, nil)
}

// forkingNode answers each request from a clone. It first gives the request to another clone, which
// would change the answer if the two shared mutable state.
type forkingNode struct{ nodeproto.Node }

func (f *forkingNode) Handle(req *nodeproto.Request) (*nodeproto.Reply, error) {
	decoy := f.Node.(*node).Clone()
	for _, r := range []nodeproto.Request{*req, heartbeat, propose("decoy"), snapshotAt(2)} {
		_, _ = decoy.Handle(&r) // Some of these requests are invalid in the node's state.
	}
	f.Node = f.Node.(*node).Clone()
	return f.Node.Handle(req)
}

func TestCloneBehavesLikeTheOriginal(t *testing.T) {
	requests := []nodeproto.Request{
		heartbeat, heartbeat, propose("a"), propose("b"), {Op: nodeproto.Read, ReadID: "r"}, {Op: nodeproto.ElectionTimeout},
		{Op: nodeproto.Transfer, To: 2}, {Op: nodeproto.TakeSnapshot}, {Op: nodeproto.Restart},
		{Op: nodeproto.Reconfigure, Configuration: &nodeproto.Configuration{Voters: []int{1, 2, 4}}},
		{Op: nodeproto.Reconfigure, Configuration: &nodeproto.Configuration{Voters: []int{1, 2, 3}, Learners: []int{4}}},
	}
	for seed := range uint64(8) {
		random := rand.New(rand.NewPCG(seed, 0))
		want, got := newCluster(t, New), newCluster(t, func() nodeproto.Node { return &forkingNode{New()} })
		for i := 0; i < 150 && !t.Failed(); i++ {
			id, req := 1+random.IntN(4), requests[random.IntN(len(requests))]
			if applied := want.applied[id]; req.Op == nodeproto.TakeSnapshot && len(applied) > 0 {
				req = snapshotAt(want.nodes[id].(*node).raft.BasicStatus().Applied)
			} else if req.Op == nodeproto.TakeSnapshot {
				continue
			}
			want.isolated = random.IntN(5)
			got.isolated = want.isolated
			want.settle(id, req)
			got.settle(id, req)
			check(t, "the last replies", got.last, want.last)
		}
	}
}
