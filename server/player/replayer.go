package player

import (
	"cmp"
	"errors"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/budget"
)

// These durations are multiples of the longest election timeout.
const (
	leaderWaitTimeouts = 3 // how long an action waits for a leader
	settlingTimeouts   = 2 // how long an action needs to take effect
)

var errTooLong = errors.New("the run is too long to be played here")

// replayer repeats the actions of a run on another run, which has other rules or a changed past. An
// action keeps its meaning:
//
//   - It happens at its original time, because playback is repeated as a duration and not as a number of moves.
//   - A command or fault for the leader goes to the new run's leader; see [nodeMapping]. If there is none, the action
//     waits for one, and all later actions happen that much later. While timers are manual, the user picks the
//     candidates, so only commands follow the leader.
//   - Wherever the user has delivered every message by hand, the new run delivers all of its messages too.
//   - An action that has become impossible is skipped and counted. So is a retry whose client has its result
//     only in the new run.
type replayer struct {
	original *sim.Run
	state    *trace.State // state of the original run after the events that have been replayed
	run      *sim.Run
	cost     *budget.Budget

	firstAttributed int             // number of the first action whose section title may be false of the new run
	changes         []sim.Action    // changes of a what-if
	lastShared      trace.MessageID // last message that was created before a what-if forked
	// arrival is the event of the new run after which the messages that a what-if holds arrive, or 0 for never.
	arrival int

	nodes nodeMapping
	// cutLinks maps each link that the original run has cut to the link that the new run cut.
	cutLinks map[[2]raft.NodeID][2]raft.NodeID

	isInStep     bool  // whether each action so far took the same events and time in both runs
	lag          int64 // how much later an action happens in the new run, in simulated ms
	waitedInVain bool  // whether a wait for a leader has failed, and only commands have followed

	originalResults, newResults receivedResults

	action      int    // number of the last action that was attempted
	description string // description of that action
	result      RerunResult
}

func newReplayer(original, run *sim.Run, limits budget.Limits) *replayer {
	return &replayer{
		original: original,
		run:      run,
		cost:     limits.NewBudget(run),
		cutLinks: map[[2]raft.NodeID][2]raft.NodeID{},
		result:   RerunResult{Run: run},
	}
}

// now returns the latest state of the new run.
func (r *replayer) now() *trace.State { return r.run.Journal().Last() }

// replayRest replays the original run from r.state to its end.
func (r *replayer) replayRest() error {
	for r.state.Seq < r.original.Journal().Len() {
		// With manual timers, time depends only on how the messages were delivered, so the runs need not catch up.
		if !r.state.Running {
			r.lag = r.now().Time - r.state.Time
		}

		if err := r.replayNext(); err != nil {
			return err
		}
		if err := r.drainMessages(); err != nil {
			return err
		}

		r.isInStep = r.isInStep && isSameMoment(r.now(), r.state)
		r.recordShift(r.original.Journal().Event(r.state.Seq).Action)
	}
	return nil
}

func isSameMoment(a, b *trace.State) bool { return a.Seq == b.Seq && a.Time == b.Time }

// recordShift adds the numbers of actions in both runs to the shifts, if the latest step has changed their difference.
func (r *replayer) recordShift(originalActions int) {
	previousDifference := 0
	if n := len(r.result.Shifts); n > 0 {
		last := r.result.Shifts[n-1]
		lastOriginal, lastReplayed := last[0], last[1]
		previousDifference = lastOriginal - lastReplayed
	}

	replayed := r.run.ActionCount()
	if originalActions-replayed != previousDifference {
		r.result.Shifts = append(r.result.Shifts, [2]int{originalActions, replayed})
	}
}

// replayNext replays the next action, or some consecutive actions that only let time pass.
func (r *replayer) replayNext() error {
	next := r.original.Journal().Event(r.state.Seq + 1)
	a := r.originalAction(next.Action)

	// If the replay stops here, these fields identify the action in the message to the user.
	r.action = next.Action
	r.description = lang.StepText(a, r.state)
	if r.nextPassesTime() {
		return r.replayPlayback(a)
	}

	// The action is interpreted in the state that preceded it, so the original run advances only afterward.
	defer r.advanceOriginal()

	a, hasRemainder := r.omitChangedMoves(a, next)
	if !hasRemainder {
		return nil
	}

	// Skipping an action that an implementation lacks would make that implementation seem to behave differently.
	config := r.run.Config()
	if err := config.CheckSupported(a); err != nil {
		return err
	}

	err := r.repeatAction(a)
	if err == nil || stopsReplay(err) {
		return err
	}
	r.result.Skipped++ // Only this action has become impossible.
	return nil
}

// stopsReplay reports whether err also prevents the later actions.
func stopsReplay(err error) bool {
	var nodeErr *sim.NodeError
	return errors.Is(err, errTooLong) || errors.As(err, &nodeErr)
}

// originalAction returns action number n of the original run, with a section title that is true in the new run.
func (r *replayer) originalAction(n int) sim.Action {
	a := r.original.Action(n)
	if a.Do == sim.BeginSection && n >= r.firstAttributed {
		a.Title = attributeToOriginal(a.Title)
	}
	return a
}

// advanceOriginal advances r.state to the end of the next action.
func (r *replayer) advanceOriginal() {
	r.run.Cluster().Yield()
	journal := r.original.Journal()
	action := journal.Event(r.state.Seq + 1).Action
	for r.state.Seq < journal.Len() && journal.Event(r.state.Seq+1).Action == action {
		r.state.Apply(journal.Event(r.state.Seq + 1))
	}
}

// omitChangedMoves returns the part of a that a what-if has not replaced, or false if nothing remains.
// next is the first event of a that has not been replayed.
func (r *replayer) omitChangedMoves(a sim.Action, next *trace.Event) (remainder sim.Action, ok bool) {
	if changesMessage(r.changes, a.Message) {
		return a, false // The what-if has given this message another outcome.
	}

	// A what-if can fork in the middle of a policy, just before the move that delivered or dropped the changed
	// message. Only the moves after that one remain.
	isCountedPolicy := a.Count > 0 && next.Move > 0
	if isCountedPolicy && changesMessage(r.changes, next.Message) {
		a.Count -= next.Move
		return a, a.Count != 0
	}
	return a, true
}

// repeatAction applies the equivalent of a, which the user took in r.state. If it returns an error, the caller
// skips the action or stops the replay; see [stopsReplay].
func (r *replayer) repeatAction(a sim.Action) error {
	// While timers are running, the two runs can elect different leaders at different times.
	if r.state.Running && !r.isNeedlessRetry(a) {
		if err := r.waitForLeader(a); err != nil {
			return err
		}
		r.nodes.matchLeaders(r.state, r.now())
	}
	if r.isNeedlessRetry(a) { // The result can also arrive during the wait.
		return errors.New("the client already has its result")
	}

	translated, err := r.translateAction(a)
	if err != nil {
		return err
	}
	firstEvent := r.now().Seq + 1
	if err := r.apply(translated); err != nil {
		return err
	}

	r.recordFault(a, translated, firstEvent)
	r.postponeSettling()
	return nil
}

// recordFault records which link or node the original action a has hit in the new run, if a is a fault.
// translated is its equivalent in the new run, where it starts at firstEvent.
func (r *replayer) recordFault(a, translated sim.Action, firstEvent int) {
	// A later reconnection must restore the same link, even if the mapping has changed by then.
	if a.Do == sim.CutLink {
		r.cutLinks[[2]raft.NodeID{a.Node, a.To}] = [2]raft.NodeID{translated.Node, translated.To}
	}
	if from := r.nodes.findRedirectedNode(a, findLeader(r.state)); from != raft.None {
		redirect := api.Redirect{Event: firstEvent, From: from, To: r.nodes.mapNode(from)}
		r.result.Redirects = append(r.result.Redirects, redirect)
	}
}

// translateAction returns a with the nodes and messages of the new run, or an error if a message has no equivalent.
func (r *replayer) translateAction(a sim.Action) (sim.Action, error) {
	translated := r.nodes.mapAction(a)

	// A command for the leader goes to the new run's leader, if there is one.
	if isCommand(a) && a.Node == findLeader(r.state) {
		translated.Node = cmp.Or(findLeader(r.now()), translated.Node)
	}

	// A node with one cut link can still lead, so the mapping may have changed since the cut.
	if link, wasCut := r.cutLinks[[2]raft.NodeID{a.Node, a.To}]; wasCut && a.Do == sim.ReconnectLink {
		translated.Node, translated.To = link[0], link[1]
	}
	return lang.TranslateAction(translated, r.state, r.now(), r.lastShared, r.nodes.mapNode)
}

func isCommand(a sim.Action) bool { return a.Do == sim.Request || a.Do == sim.Retry }

// waitForLeader lets time pass until the new run has a leader, if a concerns the leader of the original run.
func (r *replayer) waitForLeader(a sim.Action) error {
	// After a failed wait, the commands that follow do not wait again. Any other action allows a new wait.
	if !isCommand(a) {
		r.waitedInVain = false
	}

	leader := findLeader(r.state)
	concernsLeader := a.Node == leader || a.To == leader || a.Do == sim.Partition
	if leader == raft.None || !concernsLeader {
		return nil
	}

	// A leader rejects a membership change until it has committed the previous one, and an entry of its own term.
	needsCommit := raft.IsMembershipCommand(a.Command) && hasCommittedLog(&r.state.Nodes[leader])
	isReady := func() bool {
		current := findLeader(r.now())
		return current != raft.None && (!needsCommit || hasCommittedLog(&r.now().Nodes[current]))
	}

	if !r.waitedInVain {
		start := r.now().Time
		deadline := start + leaderWaitTimeouts*r.run.Cluster().Timers().ElectionMax
		if err := r.passTimeUnless(deadline, isReady); err != nil {
			return err
		}
		r.lag += r.now().Time - start // All later actions happen that much later.
	}
	r.waitedInVain = !isReady()
	return nil
}

func hasCommittedLog(n *trace.NodeState) bool { return n.CommitIndex == n.Log.LastIndex() }

// drainMessages delivers the messages of the new run, if timers are manual and the user has delivered all
// those of the original run.
func (r *replayer) drainMessages() error {
	if r.state.Running {
		return nil
	}
	nodes, isDrained := r.findNodesToDrain()
	if !isDrained {
		return nil
	}

	// One drain may not be enough, because a late message that arrives after it can cause more work.
	needsDrain := func(n trace.NodeState) bool { return nodes.Has(n.ID) && hasWork(&n) }
	for slices.ContainsFunc(r.now().Nodes, needsDrain) {
		before := r.now().Seq
		if err := r.apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Nodes: nodes}); err != nil {
			return err
		}
		if r.now().Seq == before { // Only paused nodes have work left.
			break
		}
	}
	return r.drainResponses()
}

// findNodesToDrain returns the nodes of the new run whose counterparts in the original run have no work left.
// isDrained is false if an active node of the original run still has work.
func (r *replayer) findNodesToDrain() (nodes raft.NodeSet, isDrained bool) {
	nodes = raft.FirstNodes(len(r.now().Nodes) - 1) // Node IDs start at 1, so element 0 is not a node.
	for i := range r.state.Nodes {
		n := &r.state.Nodes[i]
		if !hasWork(n) {
			continue
		}
		if isActive(n) {
			return 0, false
		}
		nodes = nodes.Without(r.nodes.mapNode(n.ID)) // Its messages wait until it runs again.
	}
	return nodes, true
}

// drainResponses delivers the responses that did not exist yet when the user delivered those of the original run.
func (r *replayer) drainResponses() error {
	if r.state.Client.Len() > 0 {
		return nil
	}

	for _, response := range slices.Clone(r.now().Client.All()) {
		if changesMessage(r.changes, response.ID) {
			continue
		}
		if err := r.apply(sim.Action{Do: sim.Deliver, Message: response.ID}); err != nil {
			return err
		}
	}
	return nil
}

// hasWork reports whether a node has a message to send or to handle, or a write to flush.
func hasWork(n *trace.NodeState) bool {
	isDeliverable := func(p trace.Packet) bool { return p.Hold == trace.NotHeld }
	return n.Outbox.Len() > 0 || n.Disk.Writes > 0 || slices.ContainsFunc(n.Inbox.All(), isDeliverable)
}

// apply applies an action to the new run within its budget. An action that has nothing to do succeeds.
func (r *replayer) apply(a sim.Action) error {
	moves := 0
	err := r.applyWhile(a, func() bool {
		moves++
		return moves < lang.MaxMoves
	})
	if moves >= lang.MaxMoves {
		return errTooLong
	}
	return err
}

// applyWhile is like [replayer.apply], but interrupts a policy when shouldContinue returns false.
func (r *replayer) applyWhile(a sim.Action, shouldContinue func() bool) error {
	hasBudget := r.cost.HasRemaining()
	if !hasBudget {
		return errTooLong
	}

	err := r.run.ApplyWhile(a, func() bool {
		hasBudget = r.cost.HasRemaining()
		return hasBudget && shouldContinue()
	})
	if err != nil && !errors.Is(err, sim.ErrNothingToDo) {
		return err
	}
	if !hasBudget {
		return errTooLong
	}
	return r.deliverLateMessages()
}
