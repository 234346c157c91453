package modelcheck

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

const (
	// RecoveryTimeouts is the duration of a recovery, as a multiple of the longest election timeout.
	RecoveryTimeouts = 40
	// WarmUpTimeouts is the initial period, in the same unit, in which commits are ignored if a
	// link is cut or too slow.
	WarmUpTimeouts = 5
	// maxRecoveryEvents is the number of timeouts and deliveries after which a recovery gives up.
	maxRecoveryEvents = 20_000
)

// probeCommand is the command that a recovery tries to commit. probeSerial is its request ID, which is too high
// to collide with the ID of a client's request.
const probeCommand = "set liveness 1"

var probeSerial = raft.NewRequestID(raft.Client, 1<<20)

// warmUpCommand and warmUpSerial replace the probe during the warm-up, so that an early commit does not count.
const warmUpCommand = "set liveness 0"

var warmUpSerial = probeSerial - 1

// recovery is a fair, timed execution that starts with no messages in flight. Unlike a simulated run,
// it can start from any combination of node states, and it reuses the search's memoized transitions.
type recovery struct {
	*search
	cluster          *sim.Cluster // cluster supplies the latency of each link.
	nodes            []recoveryNode
	events           []recoveryEvent // the pending timeouts and deliveries, earliest first
	now, warmUp, end int64           // milliseconds since the start of the recovery
	seed             uint64          // the state of the generator of election timeouts
	committed        bool            // whether a leader has committed the probe command
}

// maxTimeoutPosition is the position of the longest election timeout in a node's range. The shortest is at 0.
const maxTimeoutPosition = 1000

// recoveryNode is a node in a recovery. Its times are in milliseconds of cluster time.
type recoveryNode struct {
	*nodeState
	config       *sim.NodeConfig
	position     int64          // where the next election timeout lies in the node's range; see maxTimeoutPosition
	lastStep     int64          // the time up to which the node's deadlines have elapsed
	probedTerm   raft.Term      // the last term in which the node received a command
	probedSerial raft.RequestID // the request ID of that command
}

// recoveryEvent is an input that the node id receives at the given time.
type recoveryEvent struct {
	time int64
	id   raft.NodeID
	in   packedInput
}

// newRecovery returns a recovery from the given states. The first election timeouts are spread evenly
// over each node's range, starting with the shortest one for states[first]. Later ones are pseudorandom.
func newRecovery(s *search, cluster *sim.Cluster, states nodeStates, first int) *recovery {
	r := &recovery{search: s, cluster: cluster, seed: uint64(first)}
	count := len(states)
	for i, state := range states {
		config := &s.table.nodeConfigs[state.id]
		rank := (i + count - first) % count // The nodes take turns, starting with rank 0 for states[first].
		position := maxTimeoutPosition * rank / max(1, count-1)
		r.nodes = append(r.nodes, recoveryNode{nodeState: state, config: config, position: int64(position)})

		longestTimeout := config.ShortestElectionTimeout(raft.RestartMax)
		r.end = max(r.end, RecoveryTimeouts*longestTimeout)
	}

	// With a bad link, ignore early commits, because the cluster can still get stuck if the leader then loses its
	// followers or is removed.
	if r.hasBadLink() {
		r.warmUp = r.end / RecoveryTimeouts * WarmUpTimeouts
	}
	return r
}

// hasBadLink reports whether a link between the recovery's nodes is cut, or is too slow for heartbeats.
func (r *recovery) hasBadLink() bool {
	for _, from := range r.nodes {
		for _, to := range r.nodes {
			isCut := r.table.initial.Links[from.id][to.id] != trace.Open
			if isCut || r.mayMissHeartbeat(from.id, to.id) {
				return true
			}
		}
	}
	return false
}

// mayMissHeartbeat reports whether the follower can time out between two heartbeats from the leader.
func (r *recovery) mayMissHeartbeat(leader, follower raft.NodeID) bool {
	c := &r.table.nodeConfigs[leader]
	longestGap := c.ToClusterTime(c.Heartbeat) + r.cluster.MaxLatency(leader, follower)
	return longestGap >= r.table.nodeConfigs[follower].ShortestElectionTimeout(raft.Restart)
}

// run plays the recovery until the probe command is committed or the time is up. It returns false if
// a limit stopped it earlier.
func (r *recovery) run() bool {
	for i := range r.nodes {
		r.startNode(&r.nodes[i])
	}

	for count := 0; !r.committed && r.hasEventInTime(); count++ {
		if count == maxRecoveryEvents || !r.mayContinue() {
			return false
		}

		e := r.events[0]
		r.events = r.events[1:]
		r.now = e.time
		if n := r.findRunning(e.id); n != nil {
			r.step(n, e.in)
			r.flushAndProbe(n)
		}
	}
	return !r.isStopped()
}

// hasEventInTime reports whether an event is due by the end of the recovery.
func (r *recovery) hasEventInTime() bool { return len(r.events) > 0 && r.events[0].time <= r.end }

// startNode begins the recovery for one node. A crashed node restarts, and a running node's timers start over.
func (r *recovery) startNode(n *recoveryNode) {
	if n.shutDown || r.paused.Has(n.id) {
		return
	}

	if !n.up {
		r.step(n, inputBoot)
	} else if n.observed.ElectionTimer {
		r.setTimer(n, inputElectionTimeout, raft.Restart)
	}
	if n.observed.HeartbeatTimer {
		r.setTimer(n, inputHeartbeat, raft.Restart)
	}
	r.flushAndProbe(n)
}

// findRunning returns the node with the given ID, or nil if that node cannot take a step.
func (r *recovery) findRunning(id raft.NodeID) *recoveryNode {
	for i := range r.nodes {
		if n := &r.nodes[i]; n.id == id && n.canStep(r.paused) {
			return n
		}
	}
	return nil
}

// flushAndProbe flushes the node's pending writes, and gives a leader the probe command once per term.
// During the warm-up, the leader receives another command instead.
func (r *recovery) flushAndProbe(n *recoveryNode) {
	serial, command := probeSerial, probeCommand
	if r.now < r.warmUp {
		serial, command = warmUpSerial, warmUpCommand
	}

	// Each step may cause further writes, so repeat until the node has nothing left to do.
	for n.up && !n.shutDown && r.mayContinue() {
		isProbed := n.probedTerm == n.term && n.probedSerial == serial
		switch {
		case n.pendingWrites > 0:
			r.step(n, inputFlush)
		case n.role == raft.Leader && !isProbed && n.observed.TransferTarget == raft.None:
			n.probedTerm = n.term
			n.probedSerial = serial
			probe := &raft.Message{Type: raft.ClientRequest, From: raft.Client, To: n.id, Serial: serial, Text: command}
			r.step(n, r.table.internMessage(probe).input())
		default:
			return
		}
	}
}

// step gives the node an input, and schedules its timers and the messages that it sends. Each message
// takes its link's maximum latency, plus the disk's if the message had to wait for a flush.
func (r *recovery) step(n *recoveryNode, in packedInput) {
	// A node state has no clock, so first subtract the time since the node's last step from its deadlines.
	if r.table.timed && r.now > n.lastStep {
		elapse := inputElapse + packedInput(r.now-n.lastStep)
		n.nodeState = r.table.applyInput(n.nodeState, elapse).next
		n.lastStep = r.now
	}

	tr := r.table.applyInput(n.nodeState, in)
	r.committed = r.committed || commitsProbe(n.nodeState, tr.next)
	n.nodeState = tr.next
	r.setTimer(n, inputElectionTimeout, tr.election)
	r.setTimer(n, inputHeartbeat, tr.heartbeat)

	sentAt := r.now
	if in == inputFlush {
		sentAt += n.config.DiskLatency[1] // the upper end of the range
	}
	for _, msg := range tr.sent {
		arrival := sentAt + r.cluster.MaxLatency(n.id, msg.to)
		r.schedule(recoveryEvent{time: arrival, id: msg.to, in: msg.input()})
	}
}

// setTimer applies op to the timer that gives the node the input in.
func (r *recovery) setTimer(n *recoveryNode, in packedInput, op raft.TimerOp) {
	if op == raft.Keep {
		return
	}

	// Both stopping and restarting the timer cancel its pending timeout.
	r.events = slices.DeleteFunc(r.events, func(e recoveryEvent) bool { return e.id == n.id && e.in == in })
	if op == raft.Stop {
		return
	}

	var timeout int64
	if in == inputHeartbeat {
		timeout = n.config.ToClusterTime(n.config.Heartbeat)
	} else {
		timeout = r.drawElectionTimeout(n, op)
	}
	r.schedule(recoveryEvent{time: r.now + timeout, id: n.id, in: in})
}

// drawElectionTimeout returns the node's next election timeout in milliseconds, for a timer that op restarts. It also
// picks a pseudorandom position for the following timeout.
func (r *recovery) drawElectionTimeout(n *recoveryNode, op raft.TimerOp) int64 {
	shortest := n.config.ShortestElectionTimeout(op)
	longest := n.config.ShortestElectionTimeout(raft.RestartMax)
	timeout := shortest + (longest-shortest)*n.position/maxTimeoutPosition

	r.seed = raft.Mix(r.seed, 1)
	n.position = int64(r.seed % (maxTimeoutPosition + 1))
	return timeout
}

// schedule adds e after the other events that are due by then.
func (r *recovery) schedule(e recoveryEvent) {
	at := len(r.events)
	for at > 0 && r.events[at-1].time > e.time {
		at--
	}
	r.events = slices.Insert(r.events, at, e)
}

// input returns the input that delivers the message.
func (msg *message) input() packedInput { return inputMessage + packedInput(msg.internID) }

// commitsProbe reports whether a leader has committed the probe command, given its states before and
// after a step. A node may compact the entry in the step that commits it, so prev's log counts too.
func commitsProbe(prev, cur *nodeState) bool {
	if cur.role != raft.Leader {
		return false
	}

	for _, log := range []*trace.Log{&prev.observed.Log, &cur.observed.Log} {
		for i, e := range log.Entries {
			index := log.FirstIndex() + raft.Index(i)
			if e.Serial == probeSerial && index <= cur.observed.CommitIndex {
				return true
			}
		}
	}

	// Another implementation may report only its state machine.
	isOtherImplementation := cur.reducer == nil
	return isOtherImplementation && hasAppliedProbe(cur) && !hasAppliedProbe(prev)
}

// hasAppliedProbe reports whether the node's state machine holds the value that the probe command sets.
func hasAppliedProbe(s *nodeState) bool {
	return slices.ContainsFunc(s.observed.Pairs, func(p raft.Pair) bool {
		return "set "+p.Key+" "+p.Value == probeCommand
	})
}
