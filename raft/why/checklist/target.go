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
	}
	return stableLeader
}

// findEntryTerm returns the term of the entry that q is about. It returns 0 if any entry at the index will do, because
// the index is already settled by a snapshot, or because no entry has ever had it.
func (a *advisor) findEntryTerm(q Question) raft.Term {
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
	for _, n := range holders {
		if e := a.findLoss(n, q.Index); e != nil {
			return termAt(&a.run.Journal().StateAt(e.Seq - 1).Nodes[n.ID].Log, q.Index)
		}
	}
	return 0
}

func (a *advisor) findEntryTarget(q Question) (t target) {
	if a.leader != nil {
		t.inputs = append(t.inputs, stall.Input("send a command to "+a.leader.ID.String(), a.sendCommand()[0]))
	}
	reachesIndex := func(e *trace.Event) bool {
		last, _ := e.Value(trace.LogTruncatedTo)
		return raft.Index(last) >= q.Index || len(e.Entries) > 0 && a.run.Journal().StateAt(e.Seq).Nodes[e.Node].Log.LastIndex() >= q.Index
	}
	if e := a.findFirstEvent(0, reachesIndex); e != nil {
		t.since = e.Seq
	}
	term := a.findEntryTerm(q)
	isSettled := term == 0 || len(a.findCommits(q.Index, term)) > 0
	hasReached := func(n engine.Observation) bool {
		return map[Topic]raft.Index{Entry: n.Log.LastIndex(), Commit: n.CommitIndex, Apply: n.LastApplied}[q.Topic] >= q.Index
	}
	t.holds = func(c *sim.Cluster) bool {
		n := c.Observe(q.Node)
		isSameEntry := termAt(&n.Log, q.Index) == term || isSettled && hasEntry(&n.Log, q.Index, term)
		return hasReached(n) && isSameEntry
	}
	t.goal = func(trial *stall.Trial) func() bool {
		// A snapshot hides which entry was committed, so the goal watches the first node that commits one.
		var latest [raft.MaxNodes + 1]raft.Term
		var committed raft.Term
		trial.Cluster.OnStep(func(_ *engine.Input, n engine.Observation) {
			if latest[n.ID] = cmp.Or(termAt(&n.Log, q.Index), latest[n.ID]); n.CommitIndex >= q.Index {
				committed = cmp.Or(committed, latest[n.ID])
			}
		})
		return func() bool {
			n := trial.Cluster.Observe(q.Node)
			isInSnapshot := committed == term && n.Log.SnapshotIndex >= q.Index
			return t.holds(trial.Cluster) || isInSnapshot && hasReached(n)
		}
	}
	return t
}

// settleTimeouts is how long the cluster gets to elect a leader or to catch up before an input, in multiples of the longest election timeout.
const settleTimeouts = 5

// settle returns the input that lets the cluster run by itself for a while.
func (a *advisor) settle() stall.Change {
	var actions []sim.Action
	if !a.state.Running {
		actions = append(actions, sim.Action{Do: sim.SetTimers, Running: true})
	}
	ms := min(settleTimeouts*a.cluster.Timers().ElectionMax, sim.MaxElapsedMs)
	return stall.Input(fmt.Sprintf("let the timers run for %d ms", ms), append(actions, stall.WaitAction(ms))...)
}

// listElectionInputs returns the ways to give the node id another chance to win.
func (a *advisor) listElectionInputs(id raft.NodeID) []stall.Change {
	inputs := []stall.Change{stall.Input("time out "+id.String(), sim.Action{Do: sim.Timeout, Node: id})}
	if a.leader != nil && a.leader.ID != id {
		transfer := sim.Action{Do: sim.Transfer, Node: a.leader.ID, To: id}
		inputs = append(inputs, stall.Input(fmt.Sprintf("transfer leadership from %s to %s", a.leader.ID, id), transfer))
	}
	campaign := func(*sim.Cluster) []sim.Action { return []sim.Action{{Do: sim.Campaign, Node: id}} }
	return append(inputs, a.settle().Then("force an election at "+id.String(), campaign))
}

// findRequestTarget returns the target of a successful response to the request id.
func (a *advisor) findRequestTarget(id raft.RequestID) (t target) {
	t.goal = func(trial *stall.Trial) func() bool {
		hasResult := false
		trial.Cluster.OnResponse(func(m *raft.Message) { hasResult = hasResult || m.Serial == id && m.Status == raft.Result })
		return func() bool { return hasResult }
	}
	t.since = a.findFirstEvent(0, func(e *trace.Event) bool { return e.Kind == trace.ClientRequest && e.NewMessages[0].Serial == id }).Seq
	retryAt := func(to raft.NodeID) sim.Action {
		return sim.Action{Do: sim.Retry, Node: to, Client: id.Client(), Request: id.Number()}
	}
	if a.leader != nil {
		t.inputs = append(t.inputs, stall.Input(fmt.Sprintf("retry request %s at %s", id, a.leader.ID), retryAt(a.leader.ID)))
	}
	later := a.settle().Then(fmt.Sprintf("retry request %s at the leader", id), func(c *sim.Cluster) []sim.Action {
		leaders := slices.DeleteFunc(c.State().Nodes[1:], func(n trace.NodeState) bool { return !n.Up || n.Role != raft.Leader })
		if len(leaders) == 0 {
			return nil
		}
		return []sim.Action{retryAt(slices.MaxFunc(leaders, func(x, y trace.NodeState) int { return cmp.Compare(x.CurrentTerm, y.CurrentTerm) }).ID)}
	})
	t.inputs = append(t.inputs, later)
	return t
}
