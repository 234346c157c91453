package experiment

import "raftplay/raft/sim"

func configureFailover(t *trial) {
	if t.choice("logs") == "different" {
		t.config.Rules.MaxEntries = 1
	}
}

// playFailover measures a failover, and then whether the new leader is deposed within the maximum election timeout.
// The time alone would favor a cluster that replaces its leaders quickly because it cannot keep any of them.
func playFailover(t *trial) Result {
	elapsed := replaceLeader(t)
	result := Result{Time: elapsed, Details: map[string]int64{leaderDeposed.Name: 0}}
	if elapsed == Unfinished {
		return result
	}

	_, electedTerm := t.leader()
	t.wait(t.config.Timers.ElectionMax)
	if _, term := t.leader(); term != electedTerm {
		result.Details[leaderDeposed.Name] = 1
	}
	return result
}

// replaceLeader crashes the leader at a random point of its heartbeat interval, and returns the time from
// the crash until a node wins the election of a later term.
func replaceLeader(t *trial) Time {
	logsDiffer := t.choice("logs") == "different"
	if logsDiffer {
		staggerLogs(t)
	}

	t.do(sim.Action{Do: sim.Heartbeat, Node: firstLeader})
	t.wait(t.random(t.config.Timers.Heartbeat))
	if logsDiffer {
		// Healing the links that staggerLogs has cut any earlier would let the leader repair the logs.
		t.do(sim.Action{Do: sim.Heal})
	}

	// If heartbeats are too rare or too slow, the first leader may already have been deposed, so wait for a
	// leader to crash. The fault is marked now in case none is elected, and again at the crash.
	t.markFault()
	const anyTerm = 0
	if waited := t.awaitLeader(anyTerm); waited == Unfinished {
		return Unfinished
	}

	leader, term := t.leader()
	t.do(sim.Action{Do: sim.Crash, Node: leader})
	t.markFault()
	return t.awaitLeader(term)
}

// staggerLogs gives each follower one more entry than the previous one, so that some followers cannot win an election
// (§9.3). It cuts the links that carry their replies, and needs a batch size of 1. The leader then keeps sending each
// follower the last entry that it already has, so a heartbeat resets its timer but does not repair its log.
func staggerLogs(t *trial) {
	for id := firstFollower; int(id) <= t.config.Nodes; id++ {
		t.do(sim.Action{Do: sim.CutLink, Node: id, To: firstLeader})
		t.do(sim.Action{Do: sim.Request, Node: firstLeader, Command: "set x 1"})
		t.do(sim.Action{Do: sim.RunPolicy, Policy: sim.Drain})
	}
}
