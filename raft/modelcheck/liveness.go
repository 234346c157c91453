package modelcheck

import (
	"context"
	"encoding/binary"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why/stall"
)

// LivenessGoalName is the name of the goal in a counterexample from [CheckLiveness].
const LivenessGoalName = "the cluster gets stuck"

// LivenessReport says how many states [CheckLiveness] examined, and why the cluster is stuck.
type LivenessReport struct {
	Checked int // number of distinct combinations of node states checked, ignoring in-flight messages
	Unknown int // number of checked combinations that neither passed nor were found stuck
	// Reason says why the cluster of the counterexample is stuck, in complete sentences. It is empty
	// without a counterexample.
	Reason string
	// MustRestart holds the crashed nodes of the first checked state from which a recovery commits
	// nothing if they stay down. It is empty if there is no such state.
	MustRestart raft.NodeSet
}

// Verdict is the answer of a liveness check.
type Verdict string

// These are the verdicts of a liveness check.
const (
	Holds Verdict = "holds" // a command can be committed from every state within the budget and bounds
	// Violated means that the counterexample ends in a state from which no recovery committed a
	// command in its limited time.
	Violated Verdict = "violated"
	Unknown  Verdict = "unknown" // the check found no such state, but left some states undecided or unvisited
)

// LivenessVerdict returns the verdict of a result from [CheckLiveness].
func (r Result) LivenessVerdict() Verdict {
	switch {
	case len(r.Counterexamples) > 0:
		return Violated
	case r.StopReason != "" || r.Liveness.Checked == 0 || r.Liveness.Unknown > 0:
		return Unknown
	}
	return Holds
}

// CheckLiveness checks that the cluster can still commit a command from every state that is reachable
// within the budget and bounds, even if all in-flight messages are lost. It ignores opts.Goals and
// invariant violations, and returns the same errors as [Search]. See [Result.LivenessVerdict].
//
// From each state, the check simulates fair recoveries. Crashed nodes restart, every timer starts over
// and fires on time, every message on an open link arrives, and each leader receives a command. Cut
// links stay cut, and paused nodes stay paused. There is one recovery for each node, in which that node
// starts with the shortest election timeout.
//
// A state passes if every recovery commits the command. It is stuck if no recovery does in its limited time,
// and if the simulator also gets no stable leader from it. Package stall then explains it. Otherwise it is unknown.
// With another implementation, a state is never reported as stuck, because its own timers may be slower.
func CheckLiveness(ctx context.Context, opts Options) (Result, error) {
	c := livenessChecker{checked: map[string]bool{}}
	opts.filterFrontier = c.checkFrontier

	// Search requires at least one goal.
	opts.Goals = ViolationGoals(invariant.ElectionSafety)
	opts.ignoresGoals = true

	// Disable these reductions, because they discard state that a later election may depend on.
	opts.DisabledReductions |= DeadFields | DeadMessages

	result, err := Search(ctx, opts)
	result.Liveness = &c.LivenessReport
	if c.stuck != nil && err == nil {
		grouped := groupStepsByPhase(opts.Start, newMonitor(ctx, opts).yield, *c.stuck)
		result.Counterexamples = []Counterexample{grouped}
	}
	return result, err
}

// livenessChecker checks every state that a breadth-first search reaches.
type livenessChecker struct {
	LivenessReport
	checked map[string]bool // the combinations of node states already checked, keyed by their intern IDs
	cluster *sim.Cluster    // the cluster at the start of the search
	stuck   *Counterexample
}

// checkFrontier checks the states at one depth. It returns the frontier unchanged, or nil to end
// the search once a state is confirmed as stuck, which sets c.stuck.
func (c *livenessChecker) checkFrontier(s *search, frontier []packedStates) []packedStates {
	// The first call gets the frontier at depth 1, so it also checks the initial state.
	if c.Checked == 0 {
		c.checkInitialState(s)
		if c.stuck != nil {
			return nil
		}
	}

	knownNodes := s.table.nodes.get()
	s.forEachState(frontier, func(st *globalState, _ packedStates) {
		if c.stuck == nil && s.mayContinue() {
			c.checkState(s, st.id, st.joinedNodes(knownNodes))
		}
	})
	if c.stuck != nil {
		return nil
	}
	return frontier
}

// checkInitialState stores the starting cluster for all later recoveries, and sets c.stuck if it is already stuck.
func (c *livenessChecker) checkInitialState(s *search) {
	c.cluster = s.startRun.Cluster()
	nodes := s.table.initialNodes[:c.cluster.Size()]
	if c.isStuck(s, nodes) {
		c.confirm(s, Counterexample{Goal: stuckGoal(nodes)})
	}
}

// checkState sets c.stuck to the trace that leads to the state id, if that state's nodes are stuck.
func (c *livenessChecker) checkState(s *search, id stateID, nodes nodeStates) {
	if !c.isStuck(s, nodes) {
		return
	}
	path := s.buildCounterexample(s.parents.get(id))
	path.Goal = stuckGoal(nodes)
	path.isShortest = true
	c.confirm(s, path)
}

// joinedNodes returns the states of the nodes that have joined. knownNodes is indexed by intern ID.
func (s *globalState) joinedNodes(knownNodes []*nodeState) nodeStates {
	var nodes nodeStates
	for _, ref := range s.nodes {
		if ref != notJoined {
			nodes = append(nodes, knownNodes[ref-1])
		}
	}
	return nodes
}

// isStuck reports whether every recovery from the given node states runs out of time without committing the command.
// It adds the states to the report, and returns false if it has checked them before.
func (c *livenessChecker) isStuck(s *search, nodes nodeStates) bool {
	var key []byte
	for _, n := range nodes {
		key = binary.LittleEndian.AppendUint32(key, n.internID)
	}
	if c.checked[string(key)] {
		return false
	}

	c.checked[string(key)] = true
	c.Checked++
	c.checkWithoutRestarts(s, nodes)
	s.chargeObjects(len(key) + indexBytes)
	return c.failsEveryRecovery(s, nodes)
}

// failsEveryRecovery reports whether no recovery from nodes commits the command. It runs one recovery for each
// node, in which that node has the shortest election timeout.
//
// If only some recoveries commit or one is inconclusive, it increments c.Unknown and returns false.
func (c *livenessChecker) failsEveryRecovery(s *search, nodes nodeStates) bool {
	commits := 0
	for first := range nodes {
		r := newRecovery(s, c.cluster, nodes, first)
		finished := r.run()
		if r.committed {
			commits++
		}

		// Another implementation's own timers may be slower than the recovery assumes.
		mayCommitLater := !r.committed && (!finished || c.cluster.Config().Implementation != nil)
		attempts := first + 1
		dependsOnOrder := commits > 0 && commits < attempts
		if mayCommitLater || dependsOnOrder {
			c.Unknown++
			return false
		}
	}
	return commits == 0
}

// maxDiagnosisEvents limits the number of events in the trials that explain a stuck state.
const maxDiagnosisEvents = 400_000

// confirm replays a trace to a stuck state in the simulator, and starts a recovery there. If that cluster is stuck too,
// confirm records the trace in c.stuck and its cause in c.Reason. Otherwise the state counts as unknown.
func (c *livenessChecker) confirm(s *search, stuck Counterexample) {
	cluster := s.originalRun.Cluster().Clone()
	for _, action := range stuck.Actions {
		_ = cluster.Apply(action) // The search has already replayed these actions.
	}

	beginRecovery(cluster)
	opts := stall.Options{Goal: stall.StableLeader, MaxEvents: maxDiagnosisEvents, Yield: s.yield}
	diagnosis := stall.Diagnose(cluster, opts)
	if !diagnosis.MissesGoal() {
		c.Unknown++
		return
	}

	c.stuck = &stuck
	c.Reason = "The cause is unknown."
	if diagnosis.Outcome == stall.Confirmed {
		remedy := "The cluster recovers if you " + diagnosis.Instruction() + "."
		c.Reason = strings.TrimSpace(diagnosis.Facts() + " " + remedy)
	}
}

// beginRecovery drops every message in flight and restarts every node that is down.
func beginRecovery(cluster *sim.Cluster) {
	state := cluster.State()
	for p := range inFlightPackets(state) {
		_ = cluster.Apply(sim.Action{Do: sim.Drop, Message: p.ID}) // Any pending message can be dropped.
	}
	for _, n := range state.Nodes[1:] { // Node IDs start at 1.
		if !n.Up {
			_ = cluster.Apply(sim.Action{Do: sim.Restart, Node: n.ID}) // Any node that is down can restart.
		}
	}
}

// checkWithoutRestarts tries the recoveries without the crashed nodes, and sets c.MustRestart if one commits nothing.
func (c *livenessChecker) checkWithoutRestarts(s *search, nodes nodeStates) {
	var crashed raft.NodeSet
	var others nodeStates
	for _, n := range nodes {
		if n.up || n.shutDown {
			others = append(others, n)
		} else {
			crashed = crashed.With(n.id)
		}
	}
	if crashed == 0 || c.MustRestart != 0 {
		return
	}

	// If every node has crashed, one recovery still runs, and commits nothing.
	for first := range max(1, len(others)) {
		r := newRecovery(s, c.cluster, others, first)
		finished := r.run()
		if finished && !r.committed {
			c.MustRestart = crashed
			return
		}
	}
}

// stuckGoal returns a goal that holds when the nodes are in the given stuck states.
func stuckGoal(nodes nodeStates) Goal {
	return Goal{Name: LivenessGoalName, Holds: func(state *trace.State) bool {
		for _, s := range nodes {
			if !s.matchesSimulated(&state.Nodes[s.id]) {
				return false
			}
		}
		return true
	}}
}

// matchesSimulated reports whether the simulator's node n is in the state s, apart from its deadlines.
func (s *nodeState) matchesSimulated(n *trace.NodeState) bool {
	isSameEntry := func(a, b raft.Entry) bool { return a.Digest() == b.Digest() }
	return n.Up == s.up &&
		withoutDeadlines(n.Visible) == withoutDeadlines(*s.observed.Visible) &&
		slices.EqualFunc(n.Log.Entries, s.observed.Log.Entries, isSameEntry)
}
