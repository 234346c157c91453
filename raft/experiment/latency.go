package experiment

import (
	"raftplay/raft"
	"raftplay/raft/sim"
)

func configureLatency(t *trial) {
	// The timeout exceeds the experiment's limit, so that a slow follower never starts an election.
	t.config.Timers = sim.Timers{ElectionMin: 10_000, ElectionMax: 20_000, Heartbeat: 1000}
	t.config.Disk.Buffered = true // One disk can be slow even if the others take no time.
	t.config.Rules.ParallelLeaderWrite = t.choice("slow") == "leader-disk-parallel"
}

// playLatency slows down some links or a disk, sends one write, and returns the time from its arrival at
// the leader until the leader commits it.
func playLatency(t *trial) Result {
	switch t.choice("slow") {
	case "follower":
		slowDownLinks(t, 1)
	case "majority":
		slowDownLinks(t, t.config.Nodes/2+1)
	case "follower-disk":
		slowDownDisk(t, firstFollower)
	case "leader-disk", "leader-disk-parallel":
		slowDownDisk(t, firstLeader)
	}
	t.markFault()

	// The cluster is idle, so the write's entry directly follows the committed ones.
	index := t.cluster.Observe(firstLeader).CommitIndex + 1
	isAppended := func() bool {
		leader := t.cluster.Observe(firstLeader)
		return leader.Log.LastIndex() >= index
	}
	isCommitted := func() bool { return t.cluster.Observe(firstLeader).CommitIndex >= index }

	t.do(sim.Action{Do: sim.Request, Node: firstLeader, Command: "set x 1"})
	t.await(sim.StopCondition{When: sim.Handled, Type: raft.ClientRequest}, isAppended)
	latency := t.await(sim.StopCondition{When: sim.Committed, Index: index}, isCommitted)
	return Result{Time: latency}
}

// slowDownLinks adds the extra delay to the links from the leader to its first count followers.
func slowDownLinks(t *trial, count int) {
	for i := range raft.NodeID(count) {
		network := &sim.NetworkSettings{Latency: new(delayedSpan(t, "latency"))}
		t.do(sim.Action{Do: sim.SetNetwork, Node: firstLeader, To: firstFollower + i, Network: network})
	}
}

// slowDownDisk adds the extra delay to the disk of the node id.
func slowDownDisk(t *trial, id raft.NodeID) {
	disk := &sim.NodeDiskSettings{Latency: delayedSpan(t, "disk")}
	t.do(sim.Action{Do: sim.Override, Node: id, Overrides: &sim.NodeSettings{Disk: disk}})
}

// delayedSpan returns the bounds of the named range setting, each increased by the extra delay.
func delayedSpan(t *trial, setting string) [2]int64 {
	low, high := t.span(setting)
	delay := t.number("delay")
	return [2]int64{low + delay, high + delay}
}
