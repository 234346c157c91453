package explore

import (
	"context"
	"encoding/binary"
	"slices"

	"raftplay/raft"
	"raftplay/raft/check"
	"raftplay/raft/trace"
)

// LivenessGoalName is the name of the goal in a counterexample from [CheckLiveness].
const LivenessGoalName = "no leader can ever be elected"

// LivenessResult is the result of [CheckLiveness].
type LivenessResult struct {
	Result      // Result.Counterexamples holds a shortest trace to a state from which no leader can be elected, if there is one.
	Checked int // number of distinct combinations of node states checked, ignoring in-flight messages
	Unknown int // Unknown is the number of checked states for which the search hit a bound before it could decide whether a leader can be elected.
}

// CheckLiveness checks that a leader can be elected from every state that is reachable within the
// budget and bounds, even if all in-flight messages are lost. It ignores opts.Goals, and returns
// the same errors as [Search].
//
// A state passes if some node can become leader, whether or not another leader still exists. The
// path to that election may use any number of restarts, timeouts, flushes, waits and deliveries,
// but no client requests. If the term or log bound cuts the path short, the state counts as unknown.
//
// The check shows that an election is possible. It does not show that one happens under every
// schedule. If the search violates Election Safety before it finds a stuck state, it stops and
// returns that counterexample instead.
func CheckLiveness(ctx context.Context, opts Options) (LivenessResult, error) {
	c := livenessChecker{checked: map[string]bool{}}
	// Search requires at least one goal.
	opts.Goals, opts.filterFrontier = ViolationGoals(check.ElectionSafety), c.checkFrontier
	// Disable these reductions, because they discard state that a later election may depend on.
	opts.DisabledReductions |= DeadFields | DeadMessages
	result, err := Search(ctx, opts)
	if c.Result = result; c.stuck != nil {
		c.Counterexamples = []Counterexample{groupStepsByPhase(opts.Start, newMonitor(ctx, opts).yield, *c.stuck)}
	}
	return c.LivenessResult, err
}

// livenessChecker checks every state that a breadth-first search reaches.
type livenessChecker struct {
	LivenessResult
	checked map[string]bool // the combinations of node states already checked, keyed by recoveryKey
	stuck   *Counterexample
}

// checkFrontier checks the states at one depth. It returns the frontier unchanged, or nil to end
// the search once it finds a stuck state.
func (c *livenessChecker) checkFrontier(s *search, frontier []packedStates) []packedStates {
	if root := (recoveryState{search: s, nodes: s.table.initialNodes[:len(s.startRun.Journal().Last().Nodes)-1]}); c.Checked == 0 && !c.mayElectLeader(root) {
		c.stuck = &Counterexample{Goal: stuckGoal(root.nodes)}
		return nil
	}
	knownNodes := s.table.nodes.get()
	s.forEachState(frontier, func(st *globalState, _ packedStates) {
		if c.stuck != nil || !s.mayContinue() {
			return
		}
		r := recoveryState{search: s, time: packedInput(st.usage.count(stepWait)) << timeShift}
		for _, n := range st.nodes {
			if n > 0 {
				r.nodes = append(r.nodes, knownNodes[n-1])
			}
		}
		if c.mayElectLeader(r) {
			return
		}
		path := s.buildCounterexample(s.parents.get(st.id))
		c.stuck = &Counterexample{Goal: stuckGoal(r.nodes), Actions: path.Actions, Steps: path.Steps}
	})
	if c.stuck != nil {
		return nil
	}
	return frontier
}

// mayElectLeader returns false if it is certain that no leader can be elected from r. It returns
// true if a leader can be elected, or if the search hit a bound before it could decide.
func (c *livenessChecker) mayElectLeader(r recoveryState) bool {
	key := recoveryKey(r.nodes, nil, r.time)
	if c.checked[key] {
		return true
	}
	c.checked[key] = true
	c.Checked++
	r.chargeObjects(len(key) + indexBytes)
	if r.tryRoundRobin() {
		return true
	}
	possible, truncated := r.searchForElection()
	if !possible && truncated {
		c.Unknown++
	}
	return possible || truncated
}

// stuckGoal returns a goal that holds when the nodes are in the given stuck states.
func stuckGoal(nodes nodeStates) Goal {
	return Goal{Name: LivenessGoalName, Holds: func(state *trace.State) bool {
		return !slices.ContainsFunc(nodes, func(s *nodeState) bool {
			n := &state.Nodes[s.id]
			return n.Up != s.up || n.Visible != *s.observed.Visible || !slices.EqualFunc(n.Log.Entries, s.observed.Log.Entries, func(a, b raft.Entry) bool { return a.Digest() == b.Digest() })
		})
	}}
}

// recoveryState is a state in the search for a new leader, which starts with no messages in flight.
// Identical in-flight messages are merged, so the state space within a term is finite.
type recoveryState struct {
	*search
	nodes    nodeStates
	inFlight []*message
	time     packedInput
	elected  bool // whether a node has become leader
}

const (
	maxRecoveryRounds     = 3      // maxRecoveryRounds is the number of elections that tryRoundRobin attempts from each starting node.
	maxRecoveryDeliveries = 200    // maxRecoveryDeliveries is the number of messages that tryRoundRobin delivers per election.
	maxRecoveryStates     = 20_000 // maxRecoveryStates is the number of states that searchForElection visits before it gives up.
)

// tryRoundRobin reports whether a leader is elected when the nodes time out one after another and
// every message is delivered in order. This fast path decides most states.
func (r recoveryState) tryRoundRobin() bool {
	for first := range r.nodes {
		p := r.afterTransition(-1, nil, -1)
		for i := range p.nodes {
			p = p.afterRestartAndFlush(i)
		}
		for round := range maxRecoveryRounds {
			if !r.mayContinue() {
				return false
			}
			p = p.afterWait()
			p = p.afterInput((first+round)%len(p.nodes), inputElectionTimeout)
			for steps := 0; len(p.inFlight) > 0 && steps < maxRecoveryDeliveries && !p.elected; steps++ {
				p = p.afterDelivery(0)
			}
		}
		if p.elected {
			return true
		}
	}
	return false
}

// searchForElection searches breadth-first for any schedule that elects a leader. If it finds none,
// truncated reports whether a bound cut the search short.
func (r recoveryState) searchForElection() (possible, truncated bool) {
	visited := map[string]bool{recoveryKey(r.nodes, nil, r.time): true}
	charged := 0
	defer func() { r.charge(-charged) }()
	for queue := []recoveryState{r}; len(queue) > 0; queue = queue[1:] {
		if !r.mayContinue() {
			return false, true
		}
		next, excluded := queue[0].successors()
		truncated = truncated || excluded
		for _, successor := range next {
			if successor.elected {
				return true, false
			}
			if key := recoveryKey(successor.nodes, successor.inFlight, successor.time); !visited[key] {
				visited[key] = true
				bytes := len(key) + indexBytes + sizeOf[recoveryState]() + sliceBytes(successor.nodes) + sliceBytes(successor.inFlight)
				r.charge(bytes)
				charged += bytes
				queue = append(queue, successor)
			}
		}
		if len(visited) > maxRecoveryStates {
			return false, true
		}
	}
	return false, truncated
}

// successors returns every state that can follow r, and whether a bound excluded any.
func (r recoveryState) successors() (next []recoveryState, truncated bool) {
	add := func(successor recoveryState) {
		if slices.ContainsFunc(successor.nodes, func(s *nodeState) bool {
			return int(s.observed.CurrentTerm) > r.bounds.Terms || s.log.length > r.bounds.Log
		}) {
			truncated = true
			return
		}
		next = append(next, successor)
	}
	timeMatters := false
	for i, s := range r.nodes {
		switch {
		case r.paused.Has(s.id) || s.shutDown:
			continue
		case !s.up:
			add(r.afterInput(i, inputBoot))
			continue
		case s.observed.Role == raft.Leader:
			add(r.afterInput(i, inputHeartbeat))
		default:
			add(r.afterInput(i, inputElectionTimeout))
		}
		if s.observed.Disk.Writes > 0 {
			add(r.afterInput(i, inputFlush))
		}
		timeMatters = timeMatters || max(s.observed.ContactUntil, s.observed.LeaseUntil) > r.table.startTime+int64(r.time>>timeShift)*r.table.waitDuration
	}
	for k := range r.inFlight {
		add(r.afterDelivery(k))
	}
	if timeMatters && r.time>>timeShift == maxBudget {
		truncated = true
	} else if timeMatters {
		next = append(next, r.afterWait())
	}
	return next, truncated
}

// afterWait returns the state after one election timeout has elapsed.
func (r recoveryState) afterWait() recoveryState {
	if r.time>>timeShift < maxBudget {
		r.time += 1 << timeShift
	}
	return r
}

// afterRestartAndFlush returns the state after node i has restarted, if necessary, and flushed all
// pending writes.
func (r recoveryState) afterRestartAndFlush(i int) recoveryState {
	if !r.nodes[i].up && !r.nodes[i].shutDown && !r.paused.Has(r.nodes[i].id) {
		r = r.afterInput(i, inputBoot)
	}
	for r.nodes[i].up && r.nodes[i].observed.Disk.Writes > 0 && r.mayContinue() {
		r = r.afterTransition(i, r.table.applyInput(r.nodes[i], inputFlush|r.time), -1)
	}
	return r
}

// afterInput returns the state after node i handles an input.
func (r recoveryState) afterInput(i int, in packedInput) recoveryState {
	return r.afterTransition(i, r.table.applyInput(r.nodes[i], in|r.time), -1)
}

// afterDelivery returns the state after the k-th message is delivered. The message is lost if its
// receiver is not running.
func (r recoveryState) afterDelivery(k int) recoveryState {
	msg := r.inFlight[k]
	i := slices.IndexFunc(r.nodes, func(s *nodeState) bool { return s.id == msg.to })
	if i < 0 || !r.nodes[i].up || r.nodes[i].shutDown || r.paused.Has(msg.to) {
		return r.afterTransition(-1, nil, k)
	}
	return r.afterTransition(i, r.table.applyInput(r.nodes[i], inputMessage+packedInput(msg.internID)|r.time), k)
}

// afterTransition returns a copy of r in which node i has taken the transition tr and the in-flight
// message at position k is removed. A nil tr changes no node, and a negative k removes no message.
func (r recoveryState) afterTransition(i int, tr *transition, k int) recoveryState {
	r.nodes, r.inFlight = slices.Clone(r.nodes), slices.Clone(r.inFlight)
	if k >= 0 {
		r.inFlight = slices.Delete(r.inFlight, k, k+1)
	}
	if tr == nil {
		return r
	}
	r.elected = r.elected || tr.next.observed.Role == raft.Leader && r.nodes[i].observed.Role != raft.Leader
	r.nodes[i] = tr.next
	for _, msg := range tr.sent {
		if !slices.Contains(r.inFlight, msg) {
			r.inFlight = append(r.inFlight, msg)
		}
	}
	return r
}

// recoveryKey encodes a recovery state as a map key. The order of the messages is ignored.
func recoveryKey(nodes nodeStates, inFlight []*message, time packedInput) string {
	key := binary.LittleEndian.AppendUint32(nil, uint32(time))
	for _, s := range nodes {
		key = binary.LittleEndian.AppendUint32(key, s.internID)
	}
	ids := make([]uint32, len(inFlight))
	for i, msg := range inFlight {
		ids[i] = msg.internID
	}
	slices.Sort(ids)
	for _, n := range ids {
		key = binary.LittleEndian.AppendUint32(key, n)
	}
	return string(key)
}
