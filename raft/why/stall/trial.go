package stall

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
)

// A Goal starts to watch a trial, before any change is made. It returns a function that reports whether
// the goal holds, which the trial calls several times per election timeout.
type Goal func(t *Trial) (holds func() bool)

// checksPerTimeout is the number of times that a trial checks its goal in one election timeout.
const checksPerTimeout = 4

// historyBytesPerEvent is the amount of history that counts as one event if the nodes of another
// implementation must replay it for a trial. It is about the size of one request and its reply.
const historyBytesPerEvent = 1 << 10

// CopyCost returns the cost of running a copy of c, as a number of events, in addition to the copy's own events.
func CopyCost(c *sim.Cluster) int { return 1 + int(c.HistoryBytes()/historyBytesPerEvent) }

// Trial is one continuation of the run.
type Trial struct {
	Cluster *sim.Cluster // Cluster is the trial's own copy.

	search        *search
	unit          int64 // unit is the result of timeUnit after the changes.
	repairs, wait []sim.Action
	elapsedMs     int64
	isReached     bool
	isCutShort    bool // isCutShort is true if the budget ran out or an action failed.
}

// timeUnit returns the longest election timeout of the median node in milliseconds, so that one unusual
// node does not set the pace.
func timeUnit(c *sim.Cluster) int64 {
	var timeouts []int64
	for _, id := range raft.FirstNodes(c.Size()).IDs() {
		config := c.NodeConfig(id)
		timeouts = append(timeouts, config.ToClusterTime(config.ElectionMax))
	}
	slices.Sort(timeouts)
	return timeouts[len(timeouts)/2]
}

// copyCluster returns a trial on a copy of c.
func (s *search) copyCluster(c *sim.Cluster) *Trial {
	s.events += CopyCost(c)
	t := &Trial{Cluster: c.Clone(), search: s, unit: timeUnit(c)}
	t.Cluster.SetYield(s.Yield)
	return t
}

// runTrial makes the changes on a copy, and runs it until the goal holds or the given number of election
// timeouts has passed. With sameSeed, the copy continues exactly as the run would.
func (s *search) runTrial(changes []Change, timeouts int64, seed uint64) *Trial {
	if !s.hasBudget() {
		return &Trial{isCutShort: true}
	}
	t := s.copyCluster(s.start)
	if seed != sameSeed {
		t.Cluster.Reseed(seed)
	}

	holds := s.Goal(t) // A goal starts to watch before any change is made.
	for _, change := range sortChanges(changes) {
		t.repair(change.actions(t.Cluster))
		if change.then != nil {
			t.repair(change.then(t.Cluster))
		}
	}

	startTimers := sim.Action{Do: sim.SetTimers, Running: true}
	if err := t.Cluster.Apply(startTimers); err == nil { // It fails if they are already running.
		t.wait = append(t.wait, startTimers)
	}
	t.unit = timeUnit(t.Cluster) // The changes may have altered the election timeouts.
	t.runUntil(holds, timeouts)
	t.wait = append(t.wait, WaitAction(t.elapsedMs))
	return t
}

func (t *Trial) repair(actions []sim.Action) {
	for _, action := range actions {
		t.repairs = append(t.repairs, action)
		t.apply(action)
	}
}

// WaitAction returns the action that lets ms milliseconds pass.
func WaitAction(ms int64) sim.Action {
	return sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elapsed, Ms: ms}}
}

// apply performs an action and charges its events to the budget.
func (t *Trial) apply(action sim.Action) {
	before := t.Cluster.Seq()
	if t.Cluster.Apply(action) != nil {
		t.isCutShort = true
	}
	t.search.events += t.Cluster.Seq() - before
}

// runUntil lets time pass until holds returns true, for at most the given number of election timeouts.
func (t *Trial) runUntil(holds func() bool, timeouts int64) {
	start := t.Cluster.Now()
	limitMs := min(timeouts*t.unit, sim.MaxElapsedMs)
	checkIntervalMs := max(t.unit/checksPerTimeout, 1)

	for t.elapsedMs < limitMs && !t.isReached && !t.isCutShort {
		wait := WaitAction(min(checkIntervalMs, limitMs-t.elapsedMs))
		eventsLeft := t.search.MaxEvents - t.search.events
		wait.Count = max(eventsLeft, 1) // A count of 0 would mean no limit.
		t.apply(wait)
		t.elapsedMs = t.Cluster.Now() - start

		if !t.isCutShort && t.search.hasBudget() {
			t.isReached = holds()
		}
		if !t.search.hasBudget() { // Checking the goal can also spend the budget.
			t.isCutShort = true
		}
	}
}

// These durations of [StableLeader] are multiples of the election timeout.
const (
	tenureTimeouts = 4 // tenureTimeouts is how long a leader must remain leader.
	commitTimeouts = 4 // commitTimeouts is how long it may then take to commit a command.
)

// StableLeader is the goal that a node stays leader for several election timeouts, and can then commit a command.
func StableLeader(t *Trial) func() bool {
	type tenure struct {
		term  raft.Term
		since int64
	}
	var tenures [raft.MaxNodes + 1]tenure
	return func() bool {
		now := t.Cluster.Now()
		for _, id := range raft.FirstNodes(t.Cluster.Size()).IDs() {
			switch n := t.Cluster.Observe(id); {
			case n.Role != raft.Leader:
				tenures[id] = tenure{}
			case n.CurrentTerm != tenures[id].term:
				tenures[id] = tenure{term: n.CurrentTerm, since: now}
			case now-tenures[id].since < tenureTimeouts*t.unit:
				// The node has not led for long enough yet.
			case t.canCommit(id):
				return true
			default:
				// canCommit has looked commitTimeouts ahead without success, so restart the tenure from that time.
				tenures[id].since = now + commitTimeouts*t.unit
			}
		}
		return false
	}
}

// becomesStable reports whether another copy that continues the trial gets a stable leader.
func (t *Trial) becomesStable() bool {
	probe := t.search.copyCluster(t.Cluster)
	probe.runUntil(StableLeader(probe), trialTimeouts)
	return probe.isReached
}

// canCommit reports whether the leader commits a command that it receives now, or keeps working through the backlog
// ahead of that command. It uses another copy, so that the trial remains what the user would see.
func (t *Trial) canCommit(leader raft.NodeID) bool {
	probe := t.search.copyCluster(t.Cluster)
	before := t.Cluster.Observe(leader)
	term := before.CurrentTerm
	backlogEnd := before.Log.LastIndex()
	committed := max(before.CommitIndex, before.LastApplied)

	// While the timers are stopped, a request arrives immediately and cannot be lost.
	probe.apply(sim.Action{Do: sim.SetTimers, Running: false})
	probe.apply(sim.Action{Do: sim.Request, Node: leader, Command: "set x 1"})
	probe.apply(sim.Action{Do: sim.SetTimers, Running: true})

	advances := 0
	makesProgress := func() bool {
		n := probe.Cluster.Observe(leader)
		index := max(n.CommitIndex, n.LastApplied)
		if n.CurrentTerm != term || index <= committed {
			return false
		}
		committed = index
		advances++
		// One advance within the backlog proves little, because the leader may have been trying for
		// much longer than the probe.
		return committed > backlogEnd || advances > 1
	}
	probe.runUntil(makesProgress, commitTimeouts)
	return probe.isReached
}
