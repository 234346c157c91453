package sim

import (
	"testing"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// §5.2: "election timeouts are chosen randomly from a fixed interval". Followers and candidates
// pick a new timeout from the inclusive range each time the timer restarts.
func TestSection5_2_ElectionTimeoutsAreRandom(t *testing.T) {
	c := startCluster(t, func(c *Config) {
		c.Timers = Timers{Running: true, ElectionMin: 100, ElectionMax: 109, Heartbeat: 50}
	}, Action{Do: Timeout, Node: 1})
	picked := map[raft.NodeID]map[int64]bool{1: {}, 2: {}} // N-1 is always the candidate, and N-2 votes for it.
	for range 300 {
		c.now++ // A node picks the same timeout throughout one millisecond.
		mustApply(t, c, Action{Do: Timeout, Node: 1})
		for c.State().Nodes[2].Inbox.Len() > 0 {
			mustApply(t, c, Action{Do: Deliver, Message: c.State().Nodes[2].Inbox.At(0).ID})
		}
		for id, timeouts := range picked {
			timeouts[c.State().Nodes[id].ElectionDue-c.Now()] = true
		}
	}
	for id, timeouts := range picked {
		for ms := int64(100); ms <= 109; ms++ {
			if !timeouts[ms] {
				t.Errorf("%s never picked a timeout of %d ms", id, ms)
			}
		}
		if len(timeouts) != 10 {
			t.Errorf("%s picked %d distinct timeouts, want 10", id, len(timeouts))
		}
	}
}

// §5.2: "This spreads out the servers so that in most cases only a single server will time
// out; it wins the election and sends heartbeats before any other servers time out."
func TestSection5_2_ElectionTimeoutsRarelyCollide(t *testing.T) {
	singleTimeouts, clusters := 0, 200
	for seed := range clusters {
		c := startCluster(t, func(c *Config) { c.Nodes, c.Seed, c.Timers.Running = 5, uint64(seed), true })
		events := mustApply(t, c, Action{Do: RunPolicy, Policy: Timed, Until: &StopCondition{When: Elected}, Count: 1000})
		if countEvents(events, trace.Timeout) == 1 {
			singleTimeouts++
		}
	}
	if singleTimeouts <= clusters/2 {
		t.Errorf("exactly one node timed out before the first election in only %d of %d clusters", singleTimeouts, clusters)
	}
}

// Manual timers have no deadlines. Running timers give the leader a heartbeat deadline and the
// other nodes an election deadline, even with the minimum duration.
func TestTimersAreSwitchedOnAndOff(t *testing.T) {
	c := startCluster(t, func(c *Config) { c.Timers = Timers{ElectionMin: 1, ElectionMax: 1, Heartbeat: 1} }, campaign, drain)
	for _, running := range []bool{true, false} {
		mustApply(t, c, Action{Do: SetTimers, Running: running})
		for id := raft.NodeID(1); id <= 3; id++ {
			n := c.State().Nodes[id]
			if n.ElectionDue != int64(boolToUint(running && id != 1)) || n.HeartbeatDue != int64(boolToUint(running && id == 1)) {
				t.Errorf("Running=%t: %s has election deadline %d and heartbeat deadline %d", running, id, n.ElectionDue, n.HeartbeatDue)
			}
		}
	}
	mustApply(t, c, Action{Do: SetTimers, Running: true})
	events := mustApply(t, c, Action{Do: RunPolicy, Policy: Timed, Until: &StopCondition{When: Elapsed, Ms: 2}})
	if countEvents(events, trace.Heartbeat) != 2 || countEvents(events, trace.Timeout) != 2 {
		t.Errorf("got %d heartbeats and %d timeouts by 2 ms, want 2 of each", countEvents(events, trace.Heartbeat), countEvents(events, trace.Timeout))
	}
}
