package checklist

import (
	"cmp"
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why/stall"
)

// target is the outcome that a "Why not?" question asks about, expressed as the goal of a trial.
type target struct {
	goal   stall.Goal
	holds  goal           // holds is the same goal as a condition on a state, or nil if it is not one.
	inputs []stall.Change // inputs are the actions that it may be waiting for.
	since  int            // since is the event that created the entry or the request, or 0 for other targets.
	// impliesStability is true if the goal itself requires a stable leader.
	impliesStability bool
}

var stableLeader = target{goal: stall.StableLeader, impliesStability: true}

// goalOf converts a condition on a cluster's state to a goal.
func goalOf(holds goal) stall.Goal {
	return func(t *stall.Trial) func() bool { return func() bool { return holds(t.Cluster) } }
}

// findTarget returns the target of q, which must be valid.
func (a *advisor) findTarget(q Question) target {
	switch q.Topic {
	case Entry, Commit, Apply:
		return a.findEntryTarget(q)
	case Win:
		leads := func(c *sim.Cluster) bool { return c.Observe(q.Node).Role == raft.Leader }
		return target{goal: goalOf(leads), holds: leads, inputs: a.listElectionInputs(q.Node)}
	case Vote:
		hasVote := func(c *sim.Cluster) bool {
			voter, candidate := c.Observe(q.Node), c.Observe(q.Candidate)
			hasVoted := voter.CurrentTerm == candidate.CurrentTerm && voter.VotedFor == q.Candidate
			return hasVoted && (candidate.Role == raft.Leader || candidate.Granted.Has(q.Node))
		}
		return target{goal: goalOf(hasVote), holds: hasVote, inputs: a.listElectionInputs(q.Candidate)}
	case Request:
		return a.findRequestTarget(q.Request)
	case Leader:
		// This target does not depend on the question.
	}
	return stableLeader
}

// findEntryTerm returns the term of the entry that q is about. It returns 0 if any entry at the index will do, because
// the index is already settled by a snapshot, or because no entry has ever had it.
func (a *advisor) findEntryTerm(q Question) raft.Term {
	// The first node in this list that has the index decides. A node may be listed more than once.
	holders := a.nodesByLog()
	if a.leader != nil {
		holders = slices.Insert(holders, 0, a.leader)
	}
	if q.Topic != Entry { // A question about a node's entry is not about one that replaces it.
		holders = slices.Insert(holders, 0, a.node(q.Node))
	}

	for _, n := range holders {
		if n.Log.LastIndex() >= q.Index {
			return termAt(&n.Log, q.Index)
		}
	}

	// No log reaches the index now, so the question is about an entry that has been lost.
	for _, n := range holders {
		if e := a.findLoss(n, q.Index); e != nil {
			beforeLoss := &a.stateAt(e.Seq - 1).Nodes[n.ID]
			return termAt(&beforeLoss.Log, q.Index)
		}
	}
	return 0
}

// findEntryTarget returns the target that q.Node stores, commits or applies the entry that q is about. Another entry at
// the same index does not reach the target.
func (a *advisor) findEntryTarget(q Question) (t target) {
	if a.leader != nil {
		request := a.sendCommand()[0] // The trial delivers the messages itself, so it needs only the request.
		t.inputs = append(t.inputs, stall.Input("send a command to "+a.leader.ID.String(), request))
	}
	t.since = a.findFirstAppend(q.Index)

	// Once the entry is committed, or if any term will do, a snapshot that covers the index also counts.
	term := a.findEntryTerm(q)
	isSettled := term == 0 || len(a.findCommits(q.Index, term)) > 0
	t.holds = func(c *sim.Cluster) bool {
		n := c.Observe(q.Node)
		isSameEntry := termAt(&n.Log, q.Index) == term || (isSettled && hasEntry(&n.Log, q.Index, term))
		return isSameEntry && reachedIndex(&n, q.Topic) >= q.Index
	}

	t.goal = newEntryGoal(q, term, t.holds)
	return t
}

// newEntryGoal returns a goal that is reached when holds is true, or when q.Node has reached q.Index and its snapshot
// covers an entry of the given term there.
func newEntryGoal(q Question, term raft.Term, holds goal) stall.Goal {
	return func(trial *stall.Trial) func() bool {
		// A snapshot hides which entry was committed, so the goal watches the first node that commits one.
		committedTerm := watchCommit(trial.Cluster, q.Index)
		return func() bool {
			if holds(trial.Cluster) {
				return true
			}
			n := trial.Cluster.Observe(q.Node)
			isInSnapshot := committedTerm() == term && n.Log.SnapshotIndex >= q.Index
			return isInSnapshot && reachedIndex(&n, q.Topic) >= q.Index
		}
	}
}

// findFirstAppend returns the first event that shows a log to reach index, or 0 if there is none.
func (a *advisor) findFirstAppend(index raft.Index) int {
	reachesIndex := func(e *trace.Event) bool {
		if last, _ := e.Value(trace.LogTruncatedTo); raft.Index(last) >= index {
			return true
		}
		return len(e.Entries) > 0 && a.stateAt(e.Seq).Nodes[e.Node].Log.LastIndex() >= index
	}

	if e := a.findFirstEvent(0, reachesIndex); e != nil {
		return e.Seq
	}
	return 0
}

// reachedIndex returns the last index that n has stored, committed or applied, for the topic Entry, Commit or Apply.
func reachedIndex(n *engine.Observation, topic Topic) raft.Index {
	switch topic {
	case Commit:
		return n.CommitIndex
	case Apply:
		return n.LastApplied
	}
	return n.Log.LastIndex()
}

// watchCommit watches the steps of c. The result returns the term of the first entry that a node was seen to have
// committed at index, or 0 if there is none yet.
func watchCommit(c *sim.Cluster, index raft.Index) func() raft.Term {
	// A node can commit and compact an entry in one step, so its term is remembered from earlier steps.
	var lastSeen [raft.MaxNodes + 1]raft.Term
	var committed raft.Term
	c.OnStep(func(_ *engine.Input, n engine.Observation) {
		if term := termAt(&n.Log, index); term != 0 {
			lastSeen[n.ID] = term
		}
		if committed == 0 && n.CommitIndex >= index {
			committed = lastSeen[n.ID]
		}
	})
	return func() raft.Term { return committed }
}

// settleTimeouts is how long the cluster gets to elect a leader or to catch up before an input, in multiples of the
// longest election timeout.
const settleTimeouts = 5

// settle returns the input that lets the cluster run by itself for a while.
func (a *advisor) settle() stall.Change {
	var actions []sim.Action
	if !a.state.Running {
		actions = append(actions, sim.Action{Do: sim.SetTimers, Running: true})
	}
	ms := min(settleTimeouts*a.cluster.Timers().ElectionMax, sim.MaxElapsedMs)
	actions = append(actions, stall.WaitAction(ms))
	return stall.Input(fmt.Sprintf("let the timers run for %d ms", ms), actions...)
}

// listElectionInputs returns the ways to give the node id another chance to win.
func (a *advisor) listElectionInputs(id raft.NodeID) []stall.Change {
	inputs := []stall.Change{stall.Input("time out "+id.String(), sim.Action{Do: sim.Timeout, Node: id})}

	if a.leader != nil && a.leader.ID != id {
		transfer := sim.Action{Do: sim.Transfer, Node: a.leader.ID, To: id}
		text := fmt.Sprintf("transfer leadership from %s to %s", a.leader.ID, id)
		inputs = append(inputs, stall.Input(text, transfer))
	}

	campaign := func(*sim.Cluster) []sim.Action { return []sim.Action{{Do: sim.Campaign, Node: id}} }
	return append(inputs, a.settle().Then("force an election at "+id.String(), campaign))
}

// findRequestTarget returns the target of a successful response to the request id, which must have been sent.
func (a *advisor) findRequestTarget(id raft.RequestID) target {
	receivesResult := func(trial *stall.Trial) func() bool {
		hasResult := false
		trial.Cluster.OnResponse(func(m *raft.Message) {
			if m.Serial == id && m.Status == raft.Result {
				hasResult = true
			}
		})
		return func() bool { return hasResult }
	}

	firstAttempt := a.findFirstEvent(0, sendsRequest(id))
	return target{goal: receivesResult, since: firstAttempt.Seq, inputs: a.listRetryInputs(id)}
}

// sendsRequest returns a test for the events in which a client sends or resends the request id.
func sendsRequest(id raft.RequestID) func(*trace.Event) bool {
	return func(e *trace.Event) bool { return e.Kind == trace.ClientRequest && e.NewMessages[0].Serial == id }
}

// listRetryInputs returns the ways to retry the request id, either at the present leader or at whichever node leads
// once the cluster has settled.
func (a *advisor) listRetryInputs(id raft.RequestID) (inputs []stall.Change) {
	retryAt := func(to raft.NodeID) sim.Action {
		return sim.Action{Do: sim.Retry, Node: to, Client: id.Client(), Request: id.Number()}
	}
	if a.leader != nil {
		text := fmt.Sprintf("retry request %s at %s", id, a.leader.ID)
		inputs = append(inputs, stall.Input(text, retryAt(a.leader.ID)))
	}

	retryAtNewestLeader := func(c *sim.Cluster) []sim.Action {
		state := c.State()
		leaders := findLeaders(state)
		if leaders == 0 {
			return nil
		}
		newest := slices.MaxFunc(leaders.IDs(), func(x, y raft.NodeID) int {
			return cmp.Compare(state.Nodes[x].CurrentTerm, state.Nodes[y].CurrentTerm)
		})
		return []sim.Action{retryAt(newest)}
	}
	text := fmt.Sprintf("retry request %s at the leader", id)
	return append(inputs, a.settle().Then(text, retryAtNewestLeader))
}
