package experiment

import (
	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/sim"
)

// The client of the availability experiment writes every writeIntervalMs for windowMs. A write fails unless
// the leader commits it within writeDeadlineMs of receiving it. The deadline exceeds the longest round trip
// that the settings allow.
const (
	writeIntervalMs = 50
	windowMs        = 5000
	writeDeadlineMs = 500
)

// configureAvailability turns on the rules that the options stand for. In go.etcd.io/raft v3.7.0, CheckQuorum
// both makes a leader without a majority step down and makes a node that has a leader ignore RequestVote (see
// inLease in its Step method).
func configureAvailability(t *trial) {
	// The leader replicates as real systems do. With one entry for each round trip, it would fall behind the
	// client on any slow link.
	t.config.Rules.MaxEntries = 64
	t.config.Rules.Pipelining = true
	t.config.Rules.FastBackup = true

	options := t.choice("options")
	hasCheckQuorum := options == "check-quorum" || options == "both"
	t.config.Rules.PreVote = options == "pre-vote" || options == "both"
	t.config.Rules.CheckQuorum = hasCheckQuorum || options == "step-down"
	t.config.Rules.LeaderStickiness = hasCheckQuorum || options == "stickiness"
}

// playAvailability makes the links to one node lose messages, and returns the time without service. The window consists
// of intervals of writeIntervalMs. At the start of each, the client sends one write to the leader with the highest
// term, and it never retries. The interval is without service if there is no leader or the write fails.
func playAvailability(t *trial) Result {
	dropIncomingMessages(t)
	t.markFault()

	_, initialTerm := t.leader()
	monitor := serviceMonitor{latestTerm: initialTerm}
	t.cluster.OnStep(monitor.observe)
	for interval := range len(monitor.served) {
		if leader, _ := t.leader(); leader != raft.None {
			monitor.intervals = append(monitor.intervals, interval)
			t.do(sim.Action{Do: sim.Request, Node: leader, Command: "set x 1"})
		}
		t.wait(writeIntervalMs)
	}

	// The last write gets as much time as the others, but elections in that extra time do not count.
	changesInWindow := monitor.leaderChanges
	t.wait(t.config.Network.LatencyMax + writeDeadlineMs)

	total, longest := monitor.measureOutages()
	return Result{
		Time:    Time(total),
		Details: map[string]int64{leaderChanges.Name: changesInWindow, longestOutage.Name: longest},
	}
}

// dropIncomingMessages makes every link to the node that the setting "receiver" selects lose messages.
func dropIncomingMessages(t *trial) {
	receiver := firstLeader
	if t.choice("receiver") == "follower" {
		receiver = firstFollower
	}

	loss := sim.Percent(t.number("loss"))
	for id := firstLeader; int(id) <= t.config.Nodes; id++ {
		if id != receiver {
			network := &sim.NetworkSettings{LossPercent: &loss}
			t.do(sim.Action{Do: sim.SetNetwork, Node: id, To: receiver, Network: network})
		}
	}
}

// A serviceMonitor follows the steps of the nodes to determine which writes succeed and how often a leader is elected.
type serviceMonitor struct {
	served [windowMs / writeIntervalMs]bool // served reports for each interval whether its write succeeded.
	// intervals holds the interval of each write, indexed by its request number minus 1.
	intervals []int
	// pending holds the uncommitted writes that each node has appended since it became the leader, in log order.
	pending [raft.MaxNodes + 1][]pendingWrite

	latestTerm    raft.Term // latestTerm is the highest term that has had a leader.
	leaderChanges int64
}

type pendingWrite struct {
	interval int
	index    raft.Index
	deadline int64
}

// observe updates the monitor after node has handled the input in.
func (m *serviceMonitor) observe(in *engine.Input, node engine.Observation) {
	if node.Role != raft.Leader {
		m.pending[node.ID] = nil // A later leader may commit these writes, but their client gets no result.
		return
	}
	if node.CurrentTerm > m.latestTerm {
		m.latestTerm = node.CurrentTerm
		m.leaderChanges++
	}

	pending := m.pending[node.ID]
	if in.Kind == engine.Receive && in.Message.Type == raft.ClientRequest {
		pending = append(pending, pendingWrite{
			interval: m.intervals[in.Message.Serial.Number()-1], // Request numbers start at 1.
			index:    node.Log.LastIndex(),
			deadline: in.Now + writeDeadlineMs,
		})
	}

	// The writes are in log order, so the committed ones come first.
	for len(pending) > 0 && pending[0].index <= node.CommitIndex {
		write := pending[0]
		m.served[write.interval] = in.Now <= write.deadline
		pending = pending[1:]
	}
	m.pending[node.ID] = pending
}

// measureOutages returns the total time without service and its longest continuous part, in milliseconds.
func (m *serviceMonitor) measureOutages() (total, longest int64) {
	var current int64
	for _, isServed := range m.served {
		if isServed {
			current = 0
			continue
		}
		current += writeIntervalMs
		total += writeIntervalMs
		longest = max(longest, current)
	}
	return total, longest
}
