package conformance

import (
	"errors"
	"fmt"
	"slices"

	"raftplay/raft/nodeproto"
)

// peers lists the IDs of the nodes in every check.
var peers = []int{1, 2, 3}

// cluster connects three nodes. After the first problem, its methods send no more requests, so a
// check does not need to test for failure after each step.
type cluster struct {
	members  map[int]*member
	inFlight []envelope
	isolated int // isolated is the ID of a node whose messages are dropped, or 0.
	problem  *Problem
	// isFaultFree is true if no message is lost or repeated and no node crashes.
	isFaultFree bool

	proposed  map[string]bool   // proposed holds every command that was proposed.
	accepted  map[uint64]bool   // accepted holds the indexes of those commands.
	snapshots map[uint64]string // snapshots holds the data of every snapshot, by index.
	readIDs   map[string]bool   // readIDs tells, for each requested read, whether it was answered.
}

// member is one node and its history.
type member struct {
	id          int
	node        nodeproto.Node
	requests    []nodeproto.Request
	replies     []*nodeproto.Reply
	hashes      map[string]int // hashes gives the position in replies at which each hash first appeared.
	lastApplied uint64
	maxTerm     uint64
}

// envelope is a message with its sender.
type envelope struct {
	from int
	nodeproto.Message
}

// runCluster starts new nodes, runs check, and closes the nodes.
func runCluster(newNode func() (nodeproto.Node, error), check check) (*cluster, error) {
	c := &cluster{
		members:     map[int]*member{},
		isFaultFree: check.required, // The required checks inject no faults.
		proposed:    map[string]bool{},
		accepted:    map[uint64]bool{},
		snapshots:   map[uint64]string{},
		readIDs:     map[string]bool{},
	}
	for _, id := range peers {
		node, err := newNode()
		if err != nil {
			return nil, err
		}
		defer node.Close() // Every node stays open until the check has ended.
		c.members[id] = &member{id: id, node: node, hashes: map[string]int{}}
	}

	c.startNodes()
	if c.problem == nil {
		check.run(c)
	}
	return c, nil
}

// startNodes sends each node its start request, with a seed of its own.
func (c *cluster) startNodes() {
	const baseSeed = 100
	for _, id := range peers {
		seed := uint32(baseSeed + id)
		c.send(id, nodeproto.Request{Op: nodeproto.Start, Version: nodeproto.Version, ID: id, Peers: peers, Seed: seed})
	}
	if c.problem == nil {
		return
	}

	isReportedFault := c.problem.Reply != nil && c.problem.Reply.Fault != nil
	if !isReportedFault {
		c.problem.IsAdapterMistake = true // No Raft has run yet.
	}
}

// can reports whether the nodes declare a capability.
func (c *cluster) can(capability nodeproto.Capability) bool {
	return slices.Contains(c.members[1].replies[0].Capabilities, capability)
}

// send passes a request to a node, validates the reply and queues its messages. After a problem, it
// returns an empty reply.
func (c *cluster) send(id int, request nodeproto.Request) *nodeproto.Reply {
	if c.problem != nil {
		return new(nodeproto.Reply)
	}

	m := c.members[id]
	m.requests = append(m.requests, request)
	reply, err := m.node.Handle(&request)
	m.replies = append(m.replies, reply)
	if err != nil {
		c.problem = describeError(err)
		c.problem.Node = id
		c.problem.Requests = m.requests
		return new(nodeproto.Reply)
	}

	if err := c.validateReply(m, &request, reply); err != nil {
		c.failf(id, "%v", err)
		c.problem.IsAdapterMistake = c.isAdapterMistake(err)
	}

	if request.Op == nodeproto.Propose && reply.Accepted != nil {
		c.accepted[reply.Accepted.Index] = true
	}
	for _, message := range reply.Messages {
		c.inFlight = append(c.inFlight, envelope{from: id, Message: message})
	}
	return reply
}

// isAdapterMistake reports whether no Raft bug can have caused err, which comes from [cluster.validateReply].
func (c *cluster) isAdapterMistake(err error) bool {
	mayBeRaftBug := !c.isFaultFree || errors.As(err, new(behaviorError))
	return errors.As(err, new(adapterError)) || !mayBeRaftBug
}

// failf records a problem with the last reply of a node, or with the cluster if id is 0. It keeps
// an earlier problem.
func (c *cluster) failf(id int, format string, args ...any) {
	if c.problem != nil {
		return
	}
	c.problem = problemf(format, args...)
	if m := c.members[id]; m != nil {
		reply := m.replies[len(m.replies)-1]
		c.problem.Node = id
		c.problem.Requests = m.requests
		c.problem.Reply = reply
		c.problem.Debug = reply.Debug
	}
}

func (c *cluster) state(id int) nodeproto.State {
	if c.problem != nil {
		return nodeproto.State{}
	}
	replies := c.members[id].replies
	return replies[len(replies)-1].State
}

func (c *cluster) deliver(e envelope) {
	c.send(e.To, nodeproto.Request{Op: nodeproto.Receive, From: e.from, Payload: e.Payload})
}

// isLost reports whether e is from or to the isolated node.
func (c *cluster) isLost(e envelope) bool { return e.from == c.isolated || e.To == c.isolated }

// maxDeliveries is far more than the number of messages that one step of a check needs.
const maxDeliveries = 1000

// drain delivers messages in order until none are in flight, and returns the delivered messages.
func (c *cluster) drain() (delivered []envelope) {
	for len(c.inFlight) > 0 && c.problem == nil {
		e := c.inFlight[0]
		c.inFlight = c.inFlight[1:]
		if c.isLost(e) {
			c.reportLoss(e)
			continue
		}

		c.deliver(e)
		delivered = append(delivered, e)
		if len(delivered) == maxDeliveries {
			c.failf(e.To, "the nodes are still answering each other after %d deliveries; "+
				"list each message in only one reply, and send heartbeats only on heartbeatTimeout", maxDeliveries)
		}
	}
	return delivered
}

// reportLoss tells an RPC's caller that e, the RPC's request or reply, was lost. It does nothing unless the nodes
// declare CanHandleLoss. It discards retries to or from the isolated node, which would be lost too.
func (c *cluster) reportLoss(e envelope) {
	if !c.can(nodeproto.CanHandleLoss) {
		return
	}

	caller := e.from
	if e.Reply {
		caller = e.To
	}
	firstNew := len(c.inFlight)
	c.send(caller, nodeproto.Request{Op: nodeproto.Lost, From: e.from, To: e.To, Payload: e.Payload})

	kept := slices.DeleteFunc(c.inFlight[firstNew:], c.isLost) // This filters the new messages in place.
	c.inFlight = c.inFlight[:firstNew+len(kept)]
}

// maxRounds limits the timeouts that a check fires while it waits for progress.
const maxRounds = 20

// heartbeatUntil delivers messages and fires the leader's heartbeat timer until done returns true.
// It reports whether that happened.
func (c *cluster) heartbeatUntil(leader int, done func() bool) bool {
	for range maxRounds {
		c.drain()
		if done() {
			return true
		}
		c.send(leader, nodeproto.Request{Op: nodeproto.HeartbeatTimeout})
	}
	return false
}

// electFirstNode makes the first node of a new cluster the leader.
func (c *cluster) electFirstNode() {
	const id = 1
	reply := c.send(id, nodeproto.Request{Op: nodeproto.ElectionTimeout})
	if len(reply.Messages) == 0 {
		c.failf(id,
			"the node sent no messages after electionTimeout; start an election at once, and list the RequestVote messages in messages")
	}

	c.drain()
	if c.state(id).Role != "leader" {
		c.failf(id,
			"state.role is %q after the node timed out and every message was delivered; it should be \"leader\"",
			c.state(id).Role)
	}
}

// propose proposes a new command and returns the reply. The command has characters that need care in JSON.
func (c *cluster) propose(id int) *nodeproto.Reply {
	command := fmt.Sprintf(`set k%d "é\ ✓"`, len(c.proposed)+1)
	c.proposed[command] = true
	return c.send(id, nodeproto.Request{Op: nodeproto.Propose, Command: command})
}

// commit proposes a command, waits until every connected node has applied it, and returns its index.
func (c *cluster) commit(leader int) uint64 {
	accepted := c.propose(leader).Accepted
	if accepted == nil {
		c.failf(leader, "the leader did not set accepted; reply to propose with the index and term of the new entry")
		return 0
	}

	// Only the first problem is kept, so the leader comes before the followers that depend on it.
	for _, id := range append([]int{leader}, peers...) {
		if id == c.isolated {
			continue
		}
		hasApplied := c.heartbeatUntil(leader, func() bool { return c.members[id].lastApplied >= accepted.Index })
		if !hasApplied {
			c.failf(id,
				"the node has not applied the entry at index %d after %d heartbeats; list each committed entry in applied",
				accepted.Index, maxRounds)
		}
	}
	return accepted.Index
}
