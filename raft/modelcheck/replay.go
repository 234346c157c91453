package modelcheck

import (
	"errors"
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// replayStep is an action that can be replayed after other steps have been removed. Message IDs
// change in such a replay, so the step identifies its message by content.
type replayStep struct {
	sim.Action
	msg *raft.Message // the message that the action refers to, or nil
}

// stepRecord is a replayed step together with its effects.
type stepRecord struct {
	replayStep
	before, after []trace.NodeState // indexed by node ID
	events        []*trace.Event
	steps         int // the number of model checker steps that the action completes; see Counterexample.stepsPerAction
}

// replayer replays candidate traces from the end of a run, to test whether they reach a goal.
type replayer struct {
	start   *sim.Run
	goal    Goal
	yield   func()
	checker *invariant.Checker // checker is an invariant checker that has processed every event of the starting run.
	// tracker has processed every event of the starting run. It is nil unless the goal is a transition goal.
	tracker *journalTracker

	// forbidsEarlyTimeouts is set by recordSteps if the recorded trace fires no election timer early.
	// Variants of that trace must then not do so either, if a rule depends on clocks.
	forbidsEarlyTimeouts bool
}

// newReplayer returns a replayer that starts at the end of from. It processes that run's events once, so that each
// replay needs to check only its own. It calls yield frequently.
func newReplayer(from *sim.Run, yield func(), goal Goal) *replayer {
	r := &replayer{start: from, goal: goal, yield: yield, checker: invariant.NewChecker(from.Journal().Nodes())}
	if goal.Transition != nil {
		logs := newLogTable(raft.Configuration{Voters: raft.FirstNodes(from.Journal().Nodes())})
		r.tracker = newJournalTracker(from.Journal(), &logs)
	}

	for e := range from.Journal().Events(0) {
		yield()
		r.checker.Check(e)
		if r.tracker != nil {
			r.tracker.processEvent(e)
		}
	}
	return r
}

// newReplay starts a replay on a fork of the starting run.
func (r *replayer) newReplay() *replay {
	run, err := r.start.Fork(r.start.Journal().Len())
	if err != nil {
		panic(err) // Forking a run at its end cannot fail.
	}
	p := &replay{replayer: r, run: run, checker: r.checker.Clone(), checkedEvents: run.Journal().Len()}
	if r.tracker != nil {
		p.tracker = r.tracker.fork(run.Journal())
	}
	return p
}

// replay is one execution of a candidate trace.
type replay struct {
	*replayer
	run           *sim.Run
	checker       *invariant.Checker
	tracker       *journalTracker
	progress      invariant.Progress // how much of Goal.EventCondition this replay has matched
	checkedEvents int                // number of events that the checker has processed
	steps         []replayStep       // the steps applied so far
	// allowSubstitutes says whether a missing message may be replaced by another of the same type, sender and receiver.
	allowSubstitutes bool
	// firedEarly says whether a step has fired an election timer early although a rule depends on clocks.
	firedEarly bool
}

// applyStep applies a step and reports whether that step reaches the goal. If the step is impossible in
// the current state, applyStep returns an error and changes nothing.
func (p *replay) applyStep(st replayStep) (reached bool, err error) {
	p.yield()

	// Message IDs differ between replays, so the step's message must be looked up again.
	if st.msg != nil {
		found := p.findMessage(st)
		if found == nil {
			return false, errMessageMissing
		}
		st.Message = found.ID
		st.msg = found.Message.Message
	}

	if firesEarly(p.run, st.Action) {
		if p.forbidsEarlyTimeouts {
			return false, fmt.Errorf("the election timeout of %s has not elapsed yet", st.Node)
		}
		p.firedEarly = true
	}

	if err := p.run.Apply(st.Action); err != nil {
		return false, err
	}
	p.steps = append(p.steps, st)
	return p.checkNewEvents(), nil
}

// checkNewEvents processes the events that the run has gained since the last call, and reports
// whether they reach the goal.
func (p *replay) checkNewEvents() (reached bool) {
	oldViolations := p.violationCount()
	var outcomes outcomeSet
	for ; p.checkedEvents < p.run.Journal().Len(); p.checkedEvents++ {
		e := p.run.Journal().Event(p.checkedEvents + 1)
		p.checker.Check(e)
		p.progress = p.goal.EventCondition.AfterEvent(p.progress, p.run.Journal(), e)
		if p.tracker != nil {
			outcomes |= p.tracker.processEvent(e)
		}
	}

	switch {
	case p.goal.Transition != nil:
		return outcomes&p.goal.outcomeBit() != 0
	case p.goal.Holds != nil:
		return p.goal.isMet(p.run.Journal().Last(), p.progress)
	}
	return p.violationCount() > oldViolations
}

// applyToVariant is like applyStep for a trace from which steps have been removed. Other messages and writes
// may be pending there, so a wait must be rebuilt. Otherwise it would silently take the removed steps.
func (p *replay) applyToVariant(st replayStep) (reached bool, err error) {
	if !isWait(st.Action) {
		return p.applyStep(st)
	}

	// A wait that names no nodes runs all of them. With pending writes, that means that none could stay idle.
	actions := waitActions(p.run, st.Until.Ms)
	runsEveryNode := actions[len(actions)-1].Nodes == 0
	wouldFlush := func(n trace.NodeState) bool { return n.Disk.Writes > 0 && n.Paused == trace.NotPaused }
	if runsEveryNode && slices.ContainsFunc(p.run.Journal().Last().Nodes, wouldFlush) {
		return false, errors.New("no time passes while every node has unflushed writes")
	}

	for _, a := range actions {
		reached, err = p.applyStep(replayStep{Action: a, msg: p.messageOf(a)})
		if err != nil {
			break
		}
	}
	return reached, err
}

// errMessageMissing reports that a replayed step refers to a message that is not in flight.
var errMessageMissing = errors.New("the message is not in flight")

// violationCount returns how many times the goal's invariant has been violated so far.
func (p *replay) violationCount() int {
	for _, v := range p.checker.Violations() {
		if v.Invariant == p.goal.Invariant {
			return v.Count
		}
	}
	return 0
}

// findMessage returns the pending message that a step refers to, or nil. It prefers a message with
// the same ID and content, and then the first message with the same content. If allowSubstitutes is
// set, it falls back to the first message of the same type.
func (p *replay) findMessage(st replayStep) *trace.Packet {
	want := st.msg
	wantDigest := messageDigest(withoutAttemptFlags(want))

	var sameContent, sameType *trace.Packet
	for _, queue := range queuesOnPath(p.run.Journal().Last(), want) {
		for i := range queue.All() {
			packet := queue.At(i)
			if packet.From != want.From || packet.To != want.To || packet.Type != want.Type {
				continue
			}

			hasSameContent := messageDigest(withoutAttemptFlags(packet.Message.Message)) == wantDigest
			if hasSameContent && packet.ID == st.Message {
				return packet
			}
			if hasSameContent && sameContent == nil {
				sameContent = packet
			}
			if sameType == nil {
				sameType = packet
			}
		}
	}

	if sameContent == nil && p.allowSubstitutes {
		return sameType
	}
	return sameContent
}

// queuesOnPath returns the queues of state that can hold m, which are the receiver's inbox and the sender's outbox.
func queuesOnPath(state *trace.State, m *raft.Message) []*trace.Queue[trace.Packet] {
	// An ID beyond state.Nodes belongs to a client, or to a node that has not joined in this replay.
	inbox := &state.Client
	if int(m.To) < len(state.Nodes) {
		inbox = &state.Nodes[m.To].Inbox
	}

	queues := []*trace.Queue[trace.Packet]{inbox}
	if int(m.From) < len(state.Nodes) {
		queues = append(queues, &state.Nodes[m.From].Outbox)
	}
	return queues
}

// messageOf returns the pending message that an action refers to, or nil.
func (p *replay) messageOf(a sim.Action) *raft.Message {
	if a.Message != 0 {
		if pending := p.run.Journal().Last().FindPending(a.Message); pending != nil {
			return pending.Message.Message
		}
	}
	return nil
}

// actions returns the actions that the replay has added to the starting run.
func (p *replay) actions() []sim.Action { return p.run.Actions()[p.start.ActionCount():] }

// countSteps returns the number of model checker steps among steps.
func (r *replayer) countSteps(steps []replayStep) (n int) {
	for i := range steps {
		if !r.preparesNext(steps, i) {
			n++
		}
	}
	return n
}

// preparesNext reports whether steps[i] is only a part of the next model checker step, because it delays a
// message, switches the timers to manual or waits for that step's deadline.
func (r *replayer) preparesNext(steps []replayStep, i int) bool {
	if i == len(steps)-1 {
		return false
	}
	if isWait(steps[i].Action) {
		nextHasDeadline := slices.Contains([]sim.Verb{sim.Timeout, sim.Heartbeat, sim.Deliver}, steps[i+1].Do)
		return nextHasDeadline && DependsOnClocks(r.start.Cluster())
	}
	return steps[i].Do == sim.Delay || steps[i].Do == sim.SetTimers
}

// isWait reports whether a lets a fixed time pass.
func isWait(a sim.Action) bool {
	isTimedRun := a.Do == sim.RunPolicy && a.Policy == sim.Timed
	return isTimedRun && a.Until != nil && a.Until.When == sim.Elapsed
}

// recordCounterexample is like recordSteps, but also sets the number of steps that each record completes.
func (r *replayer) recordCounterexample(ce Counterexample) ([]stepRecord, error) {
	records, err := r.recordSteps(ce.Actions)
	if err != nil {
		return nil, err
	}

	// A search supplies the counts. For any other trace, they are derived from the actions.
	hasCounts := len(ce.stepsPerAction) == len(records)
	steps := replayStepsOf(records)
	for i := range records {
		if hasCounts {
			records[i].steps = ce.stepsPerAction[i]
		} else if !r.preparesNext(steps, i) {
			records[i].steps = 1
		}
	}
	return records, nil
}

// replayStepsOf returns the steps of the records without their effects.
func replayStepsOf(records []stepRecord) []replayStep {
	steps := make([]replayStep, len(records))
	for i := range records {
		steps[i] = records[i].replayStep
	}
	return steps
}

// recordSteps replays actions in order and returns a record of each. If they fire no election timer early, it
// forbids later replays to do so.
func (r *replayer) recordSteps(actions []sim.Action) ([]stepRecord, error) {
	p := r.newReplay()
	records := make([]stepRecord, len(actions))
	for i, a := range actions {
		rec, err := p.recordStep(replayStep{Action: a, msg: p.messageOf(a)})
		if err != nil {
			return nil, fmt.Errorf("step %d: %w", i+1, err)
		}
		records[i] = rec
	}
	r.forbidsEarlyTimeouts = !p.firedEarly
	return records, nil
}

// recordStep applies a step and returns its events and the node states before and after it.
func (p *replay) recordStep(st replayStep) (stepRecord, error) {
	s := stepRecord{replayStep: st, before: knownStates(p.run.Journal().Last())}
	startSeq := p.run.Journal().Len()
	if _, err := p.applyStep(st); err != nil {
		return s, err
	}
	s.after = knownStates(p.run.Journal().Last())
	s.events = slices.Collect(p.run.Journal().Events(startSeq))
	return s, nil
}
