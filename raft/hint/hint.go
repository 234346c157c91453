// Package hint suggests the user's next action in a run. It tries each suggestion on a copy of the
// cluster, and offers only one that has the effect that its text promises.
package hint

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// These constants bound the cost of one call to [Suggest], which a server makes after every action.
const (
	maxLogEntries    = 500  // maxLogEntries limits the length of each log, because a trial may copy it.
	maxPending       = 200  // maxPending limits the number of pending messages, for the same reason.
	maxMovesPerTrial = 600  // maxMovesPerTrial limits each automatic delivery in a trial.
	maxTrialEvents   = 6000 // maxTrialEvents limits the number of events in all trials together.
)

// Hint is a suggested next step. The zero value means that there is no suggestion.
type Hint struct {
	Text string `json:"text"`
	// Rule is the name of a rule that solves the problem that Text describes, or "" if the hint
	// suggests actions instead.
	Rule string `json:"rule,omitempty"`
	// WaitMs is the number of simulated milliseconds that must pass before the rest of the suggestion
	// works, if waiting is its first step. The page offers a button that advances the clock.
	WaitMs int64 `json:"waitMs,omitempty"`
	// Actions carry out the suggestion, and deliver the messages that result from it.
	Actions []sim.Action `json:"-"`
}

// Suggest returns a hint for the end of run, which it does not modify. It returns the zero Hint if
// no suggestion works, if the cluster is too large to copy cheaply, or if its nodes hide their state.
func Suggest(run *sim.Run) Hint {
	a := advisor{cluster: run.Cluster(), state: run.Journal().Last()}
	if !a.survey() {
		return Hint{}
	}
	for _, suggest := range []func() bool{a.stopDisruption, a.deliverPending, a.useLeader, a.electLeader} {
		if suggest() {
			break
		}
	}
	return a.hint
}

// maxHistoryBytes limits hints to the start of a run with another implementation, because each trial
// makes its nodes replay their whole history.
const maxHistoryBytes = 1 << 20

// historyBytesPerEvent is the amount of replayed history that counts as one event toward
// maxTrialEvents. It is about the size of one request and its reply.
const historyBytesPerEvent = 1 << 10

// advisor holds the state of one call to [Suggest].
type advisor struct {
	cluster     *sim.Cluster
	state       *trace.State
	members     raft.NodeSet     // members is the configuration of the node with the most up-to-date log.
	running     raft.NodeSet     // running holds the nodes that are neither crashed nor paused.
	leader      *trace.NodeState // leader is the running leader with the highest term, or nil.
	deliverable []*trace.Packet  // deliverable lists the messages that running nodes can send or handle.
	trialEvents int              // trialEvents is the number of events in all trials so far.
	hint        Hint
}

// survey derives the advisor's fields from the state. It reports whether the cluster is small enough
// for trials, and whether the nodes report the values that hints are based on.
func (a *advisor) survey() bool {
	if a.cluster.HistoryBytes() > maxHistoryBytes {
		return false
	}
	pending := a.state.Client.Len()
	for _, n := range a.nodesByLog() {
		if pending += n.Inbox.Len() + n.Outbox.Len(); pending > maxPending || len(n.Log.Entries) > maxLogEntries {
			return false
		}
		if !n.Knows(^(raft.VotePart | raft.ProgressPart)) {
			return false
		}
		if a.members == 0 {
			a.members = n.Configuration.Members()
		}
		if !n.Up || n.Paused != trace.NotPaused {
			continue
		}
		a.running = a.running.With(n.ID)
		if n.Role == raft.Leader && (a.leader == nil || n.CurrentTerm > a.leader.CurrentTerm) {
			a.leader = n
		}
		for _, queue := range [][]trace.Packet{n.Outbox.All(), n.Inbox.All()} {
			for i := range queue {
				if queue[i].Hold == trace.NotHeld {
					a.deliverable = append(a.deliverable, &queue[i])
				}
			}
		}
	}
	return true
}

// nodesByLog returns all nodes, starting with the one whose log is the most up to date (§5.4.1).
func (a *advisor) nodesByLog() []*trace.NodeState {
	var nodes []*trace.NodeState
	for id := 1; id < len(a.state.Nodes); id++ {
		nodes = append(nodes, &a.state.Nodes[id])
	}
	slices.SortStableFunc(nodes, func(x, y *trace.NodeState) int {
		if x.Log.LastTerm() != y.Log.LastTerm() {
			return int(y.Log.LastTerm()) - int(x.Log.LastTerm())
		}
		return int(y.Log.LastIndex()) - int(x.Log.LastIndex())
	})
	return nodes
}

// selectNodes returns the members of set whose state satisfies matches.
func (a *advisor) selectNodes(set raft.NodeSet, matches func(*trace.NodeState) bool) (selected raft.NodeSet) {
	for id := 1; id < len(a.state.Nodes); id++ {
		if n := &a.state.Nodes[id]; set.Has(n.ID) && matches(n) {
			selected = selected.With(n.ID)
		}
	}
	return selected
}

// goal reports whether a trial had the intended effect on its copy of the cluster.
type goal func(after *sim.Cluster) bool

func anyOutcome(*sim.Cluster) bool { return true }

// deliverAll returns the action behind the page's "Deliver all" button, which by default delivers
// messages in order of arrival. With running timers, that policy would never run out of messages, so
// trials drain the queues instead.
func (a *advisor) deliverAll() sim.Action {
	policy := sim.Timed
	if a.state.Running {
		policy = sim.Drain
	}
	return sim.Action{Do: sim.RunPolicy, Policy: policy, Count: maxMovesPerTrial}
}

// try applies actions to a copy of the cluster from, and returns the copy. It returns nil if from is
// nil, if an action fails, or if the trials have used up their budget.
func (a *advisor) try(from *sim.Cluster, actions ...sim.Action) *sim.Cluster {
	if from == nil || a.trialEvents >= maxTrialEvents {
		return nil
	}
	c := from.Clone()
	defer func() { a.trialEvents += 1 + c.Seq() - from.Seq() + int(from.HistoryBytes()/historyBytesPerEvent) }()
	for _, action := range actions {
		if err := c.Apply(action); err != nil && !errors.Is(err, sim.ErrNothingToDo) {
			return nil
		}
	}
	return c
}

// offer makes text the hint if actions achieve the goal on a copy of the cluster, and reports
// whether they did.
func (a *advisor) offer(text string, achieved goal, actions ...sim.Action) bool {
	if after := a.try(a.cluster, actions...); after == nil || !achieved(after) {
		return false
	}
	a.hint = Hint{Text: text, Actions: actions}
	return true
}

// leadsQuorum reports whether the node id is a leader that a quorum of its configuration follows in
// its term.
func (a *advisor) leadsQuorum(c *sim.Cluster, id raft.NodeID) bool {
	leader := *c.Observe(id).Visible
	followers := a.selectNodes(leader.Configuration.Members(), func(n *trace.NodeState) bool {
		follower := c.Observe(n.ID)
		return follower.CurrentTerm == leader.CurrentTerm && (n.ID == id || follower.Leader == id)
	})
	return leader.Role == raft.Leader && leader.Configuration.IsQuorum(followers)
}

// listNodes formats a set as a phrase, such as "N-1, N-2 and N-3".
func listNodes(set raft.NodeSet) string {
	names := set.String()
	if i := strings.LastIndex(names, ", "); i >= 0 {
		return names[:i] + " and " + names[i+len(", "):]
	}
	return names
}

// clickAndChoose returns the instruction to choose one of a node's actions.
func clickAndChoose(id raft.NodeID, item string) string {
	return fmt.Sprintf("Click %s and choose %s", id, item)
}
