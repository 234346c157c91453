// Package checklist explains why something has not happened in a run, and suggests the user's next action.
// [WhyNot] answers a question with the first condition that fails, and [Suggest] reports a stalled cluster. Both get
// the remedy from package stall. Each suggestion is tried on a copy of the cluster, and is offered only if it has the
// effect that its text promises. A remedy must also violate no invariant there, and apply no command twice.
package checklist

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why/stall"
)

// These constants bound the cost of one call to [Suggest], which a server makes after every action.
const (
	maxLogEntries    = 500  // maxLogEntries limits the length of each log, because a trial may copy it.
	maxPending       = 200  // maxPending limits the number of pending messages, for the same reason.
	maxMovesPerTrial = 600  // maxMovesPerTrial limits each automatic delivery in a trial.
	maxTrialEvents   = 6000 // maxTrialEvents limits the number of events in all trials of suggestions together.
)

// Hint is a suggested next step. The zero value means that there is no suggestion.
type Hint struct {
	Text string `json:"text"` // If a remedy has several steps, Text has a numbered line for each.
	// Stall holds sentences that say why the cluster cannot make progress until the user acts. They describe the
	// symptom, and Text gives the cause and the remedy.
	Stall []string `json:"stall,omitempty"`
	// Rule is the name of a rule with which the page offers to replay the run, because it is the whole remedy
	// or makes the remedy safe.
	Rule string `json:"rule,omitempty"`
	// Fix is the part of the suggestion that ends a stall or lets time pass. The page offers a button for it.
	Fix *Fix `json:"fix,omitempty"`
	// Actions carry out the suggestion, and deliver the messages that result from it.
	Actions []sim.Action `json:"-"`
}

// Fix is a list of actions and the label of their button.
type Fix struct {
	Label   string       `json:"label"`
	Actions []sim.Action `json:"actions"`
}

// Suggest returns a hint for the end of run, which it does not modify. It returns the zero Hint if no suggestion works
// or if the nodes hide their state. If the cluster is too large to copy cheaply, it reports only stalls. Its trials
// call the cluster's yield function. checker must have checked all of run, and is not modified.
func Suggest(run *sim.Run, checker *invariant.Checker) Hint {
	a := newAdvisor(run, run.Journal().Last(), run.Cluster().Yield)
	a.checker = checker

	const neededParts = ^(raft.VotePart | raft.ProgressPart)
	hidesState := func(n *trace.NodeState) bool { return !n.Knows(neededParts) }
	if a.selectNodes(allNodes, hidesState) != 0 {
		return Hint{}
	}

	// Each function reports whether it has set a.hint, and the first that does so wins.
	electWhenIdle := func() bool { return len(a.deliverable) == 0 && a.electLeader() }
	byPriority := []func() bool{
		a.reportStall, a.reportWaitingVoters, a.deliverPending, a.releaseDelayed, a.useLeader, electWhenIdle,
	}
	for _, suggest := range byPriority {
		if suggest() {
			break
		}
	}
	return a.hint
}

// setHint suggests actions, which text describes.
func (a *advisor) setHint(text string, actions []sim.Action) {
	a.hint = Hint{Text: text, Actions: actions}
	if len(actions) == 0 {
		return
	}

	// While the timers are stopped, the page offers a button that lets the time pass.
	until := actions[0].Until
	startsWithWait := until != nil && until.When == sim.Elapsed
	if startsWithWait && !a.state.Running {
		a.hint.Fix = &Fix{Label: fmt.Sprintf("Advance %d ms", until.Ms), Actions: actions[:1]}
	}
}

// maxHistoryBytes limits hints to the start of a run with another implementation, because each trial
// makes its nodes replay their whole history.
const maxHistoryBytes = 1 << 20

// advisor holds the state of one call to [Suggest] or [WhyNot].
type advisor struct {
	run          *sim.Run
	cluster      *sim.Cluster
	state        *trace.State
	members      raft.NodeSet     // members is the configuration of the node with the most up-to-date log.
	running      raft.NodeSet     // running holds the nodes that are neither crashed nor paused.
	leader       *trace.NodeState // leader is the running leader with the highest term, or nil.
	deliverable  []*trace.Packet  // deliverable lists the messages that running nodes can send or handle.
	trialEvents  int              // trialEvents is the number of events in all trials so far.
	isTooLarge   bool             // isTooLarge is true if the cluster is too expensive to copy.
	hint         Hint
	checker      *invariant.Checker // checker has checked the run. It is nil until a remedy needs it.
	applications applications       // applications caches the result of listApplications.
	yield        func()             // yield lets the caller cancel the work. It may be nil.
}

// newAdvisor returns an advisor for a state of run. If the cluster is too large for trials, they all fail.
func newAdvisor(run *sim.Run, state *trace.State, yield func()) *advisor {
	a := &advisor{run: run, cluster: run.Cluster(), state: state, yield: yield}
	a.isTooLarge = a.exceedsTrialLimits()

	for _, n := range a.nodesByLog() {
		// Nodes can disagree about the membership. The most up-to-date log comes first, and decides.
		if a.members == 0 {
			a.members = n.Configuration.Members()
		}

		isRunning := n.Up && n.Paused == trace.NotPaused
		if !isRunning {
			continue
		}
		a.running = a.running.With(n.ID)
		a.addDeliverable(n.Outbox.All())
		a.addDeliverable(n.Inbox.All())

		// There can be several leaders, because a deposed one may not have heard of the new term.
		hasNewerTerm := a.leader == nil || n.CurrentTerm > a.leader.CurrentTerm
		if n.Role == raft.Leader && hasNewerTerm {
			a.leader = n
		}
	}
	return a
}

// exceedsTrialLimits reports whether the cluster is too expensive to copy. Even stopped nodes add to that cost.
func (a *advisor) exceedsTrialLimits() bool {
	pending := a.state.Client.Len()
	for id := 1; id < len(a.state.Nodes); id++ {
		n := &a.state.Nodes[id]
		if len(n.Log.Entries) > maxLogEntries {
			return true
		}
		pending += n.Inbox.Len() + n.Outbox.Len()
	}
	return pending > maxPending || a.cluster.HistoryBytes() > maxHistoryBytes
}

// addDeliverable adds the messages in queue that are not held to a.deliverable.
func (a *advisor) addDeliverable(queue []trace.Packet) {
	// Stop at maxPending to bound the work. A longer queue has already ruled out trials.
	for i := range min(len(queue), maxPending) {
		if queue[i].Hold == trace.NotHeld {
			a.deliverable = append(a.deliverable, &queue[i])
		}
	}
}

// stateAt returns the state of the run after event seq. It replays events, so it is not cheap.
func (a *advisor) stateAt(seq int) *trace.State { return a.run.Journal().StateAt(seq) }

func (a *advisor) node(id raft.NodeID) *trace.NodeState { return &a.state.Nodes[id] }

// quorumConfig returns the configuration that n uses to compute quorums.
func (a *advisor) quorumConfig(n *trace.NodeState) raft.Configuration {
	config := n.Configuration
	if !a.cluster.NodeConfig(n.ID).Rules.NeedsBothMajorities {
		config.Old = 0
	}
	return config
}

// compareLogs returns a positive number if the log of x is more up to date than that of y (§5.4.1).
func compareLogs(x, y *trace.NodeState) int {
	return cmp.Or(cmp.Compare(x.Log.LastTerm(), y.Log.LastTerm()), cmp.Compare(x.Log.LastIndex(), y.Log.LastIndex()))
}

// nodesByLog returns all nodes, starting with the one whose log is the most up to date (§5.4.1).
func (a *advisor) nodesByLog() []*trace.NodeState {
	var nodes []*trace.NodeState
	for id := 1; id < len(a.state.Nodes); id++ {
		nodes = append(nodes, &a.state.Nodes[id])
	}
	slices.SortStableFunc(nodes, func(x, y *trace.NodeState) int { return compareLogs(y, x) })
	return nodes
}

// allNodes contains every node ID, whether or not the node exists.
const allNodes = ^raft.NodeSet(0)

// selectNodes returns the members of set whose state satisfies matches.
func (a *advisor) selectNodes(set raft.NodeSet, matches func(*trace.NodeState) bool) (selected raft.NodeSet) {
	for id := 1; id < len(a.state.Nodes); id++ {
		if n := &a.state.Nodes[id]; set.Has(n.ID) && matches(n) {
			selected = selected.With(n.ID)
		}
	}
	return selected
}

func anyNode(*trace.NodeState) bool { return true }

func isDown(n *trace.NodeState) bool { return !n.Up }

func hasUnflushedWrites(n *trace.NodeState) bool { return n.Disk.Writes > 0 }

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

// advanceTime returns the action that lets ms simulated milliseconds pass.
func advanceTime(ms int64) sim.Action {
	until := &sim.StopCondition{When: sim.Elapsed, Ms: ms}
	return sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: until, Count: maxMovesPerTrial}
}

// try applies actions to a copy of the cluster from, and returns the copy. It returns nil if from is
// nil, if an action fails, or if the trials have used up their budget.
func (a *advisor) try(from *sim.Cluster, actions ...sim.Action) *sim.Cluster {
	if from == nil || a.isTooLarge || a.trialEvents >= maxTrialEvents {
		return nil
	}

	c := from.Clone()
	c.SetYield(a.yield)
	// The copy and its events count against the budget even if an action fails.
	defer func() { a.trialEvents += stall.CopyCost(from) + c.Seq() - from.Seq() }()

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
	a.setHint(text, actions)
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

// listNodes formats a set as a phrase, such as "N-1, N-2 and N-3" or "none".
func listNodes(set raft.NodeSet) string {
	if set == 0 {
		return "none"
	}
	return english.WordSeries(strings.Split(set.String(), ", "), "and")
}

// clickAndChoose returns the instruction to choose one of a node's actions.
func clickAndChoose(id raft.NodeID, item string) string {
	return fmt.Sprintf("Click %s and choose %s", id, item)
}
