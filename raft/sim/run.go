package sim

import (
	"errors"
	"fmt"
	"slices"

	"raftplay/raft/trace"
)

// checkpointInterval is the minimum number of events between two checkpoints of a run. It trades
// the memory used by checkpoints against the time needed to fork.
const checkpointInterval = 1024

// Run is a cluster together with its history, which consists of the initial configuration, the
// applied actions and the journal of events. Periodic checkpoints make it cheap to fork at any
// event. A Run is not safe for concurrent use.
type Run struct {
	cluster     *Cluster
	journal     *trace.Journal
	actions     actionLog
	checkpoints []checkpoint // checkpoints is nil after [Run.ReleaseHistory].
	interval    int          // interval is the minimum number of events between checkpoints. Tests lower it.
}

// checkpoint is a saved copy of the cluster, taken between two actions or two policy moves.
type checkpoint struct {
	cluster *Cluster
	actions int        // actions is the number of actions completed before the checkpoint.
	policy  *policyRun // policy is the state of the policy that was running, or nil between actions.
}

// NewRun starts a cluster with the given configuration and records its events. It returns an error
// if config is invalid.
func NewRun(config Config) (*Run, error) {
	journal := trace.NewJournal(config.Nodes)
	c, err := newCluster(config, journal)
	if err != nil {
		return nil, err
	}
	r := &Run{cluster: c, journal: journal, interval: checkpointInterval}
	r.checkpoints = []checkpoint{{cluster: c.Clone()}}
	return r, nil
}

// Config returns the run's initial configuration.
func (r *Run) Config() Config { return r.cluster.Config() }

// Cluster returns the cluster after the run's last event. The caller must not apply actions to it
// directly.
func (r *Run) Cluster() *Cluster { return r.cluster }

// Journal returns the run's journal, which grows as actions are applied.
func (r *Run) Journal() *trace.Journal { return r.journal }

// Actions returns a copy of the actions applied so far.
func (r *Run) Actions() []Action { return r.actions.all() }

// ActionCount returns the number of actions applied so far.
func (r *Run) ActionCount() int { return r.actions.len() }

// Action returns the n-th action, counting from 1 like [trace.Event.Action].
func (r *Run) Action(n int) Action { return r.actions.at(n).Action }

// LastAction returns the most recent action as it was stored, so an interrupted policy has its
// Count set. It panics if the run has no actions.
func (r *Run) LastAction() Action { return r.actions.at(r.actions.len()).Action }

// Apply performs one action and records its events. If it returns an error, the run is unchanged.
func (r *Run) Apply(a Action) error { return r.ApplyWhile(a, func() bool { return true }) }

// ApplyWhile is like [Run.Apply], but calls shouldContinue between the moves of a policy and
// interrupts the policy if it returns false. An interrupted action is stored with Count set to the
// number of moves made, so that it replays identically.
func (r *Run) ApplyWhile(a Action, shouldContinue func() bool) error {
	seq := r.journal.Len()
	err := r.apply(a, shouldContinue)
	if r.cluster.err != nil {
		err = r.cluster.err
		r.rollBack(seq)
	}
	return err
}

// apply implements ApplyWhile, but does not undo an action that fails with a [NodeError].
func (r *Run) apply(a Action, shouldContinue func() bool) error {
	if a.Do == RunPolicy {
		p, err := r.cluster.beginPolicy(a)
		if err != nil {
			return err
		}
		r.actions.add(&a) // runPolicy needs the action in the log for its checkpoints and to store an interruption.
		r.runPolicy(&p, shouldContinue)
	} else {
		if err := r.cluster.applySingleAction(a); err != nil {
			return err
		}
		r.actions.add(&a)
	}

	r.actions.at(r.actions.len()).lastSeq = r.journal.Len()
	r.maybeCheckpoint(nil)
	return nil
}

// runPolicy runs a policy until it ends or shouldContinue returns false.
func (r *Run) runPolicy(p *policyRun, shouldContinue func() bool) {
	for r.cluster.advancePolicy(p) {
		if !shouldContinue() {
			// A replay of the stored action must stop after the same move.
			r.actions.at(r.actions.len()).Count = p.moves
			return
		}
		r.maybeCheckpoint(p)
	}
}

// maybeCheckpoint saves a checkpoint if enough events have occurred since the previous one. p is
// the running policy, or nil between actions. A checkpoint holds the same logs and state machines
// as a checkpoint of the journal. If the journal skipped its latest checkpoint because it was too
// large, the run therefore saves no checkpoint either.
func (r *Run) maybeCheckpoint(p *policyRun) {
	if !r.HasHistory() || r.cluster.err != nil {
		return
	}
	last := r.checkpoints[len(r.checkpoints)-1]
	if r.cluster.seq-last.cluster.seq < r.interval || r.journal.SkippedCheckpoint() {
		return
	}

	c := checkpoint{cluster: r.cluster.cloneForCheckpoint(), actions: r.actions.len()}
	if p != nil {
		c.actions-- // The policy's action is in the log, but has not completed.
		progress := *p
		c.policy = &progress
	}
	r.checkpoints = append(r.checkpoints, c)
}

// ReleaseHistory frees the run's events, actions and checkpoints. The run can continue, and it
// numbers and records later events and actions as usual. The caller must not read the released
// events or actions, and the run can no longer be forked. Earlier forks are not affected.
func (r *Run) ReleaseHistory() {
	r.journal.ReleaseEvents()
	r.actions = actionLog{released: r.actions.len()}
	r.checkpoints = nil
}

// HasHistory reports whether the run holds all of its events and actions, which is true until
// [Run.ReleaseHistory] is called.
func (r *Run) HasHistory() bool { return r.checkpoints != nil }

// Fork returns an independent run that shares this run's history through event seq, extended to the
// end of the action or policy move that contains seq. A policy that is cut short is stored with
// Count set to the number of moves retained. Fork returns an error if seq is out of range or if the
// history was released.
//
// Fork replays only the events since the nearest checkpoint. The only cost that grows with the
// length of the run is one copy of the nodes' logs. The replay calls the yield function of r's
// cluster, but the result has none.
func (r *Run) Fork(seq int) (*Run, error) {
	if !r.HasHistory() {
		return nil, errors.New("the run cannot be forked because its history was released")
	}
	if seq < 0 || seq > r.journal.Len() {
		return nil, fmt.Errorf("there is no event %d: the run has %d events", seq, r.journal.Len())
	}

	action, moves, end := r.forkPoint(seq)
	checkpoints := r.checkpointsThrough(end)
	nearest := checkpoints[len(checkpoints)-1]
	fork := &Run{
		cluster:     nearest.cluster.Clone(),
		actions:     r.actions.prefix(action),
		checkpoints: checkpoints,
		interval:    r.interval,
	}
	if moves > 0 {
		// The logs share their actions, so the policy that is cut short needs its own copy.
		fork.actions = r.actions.prefix(action - 1)
		policy := fork.actions.add(&r.actions.at(action).Action)
		policy.Count = moves
		policy.lastSeq = end
	}

	fork.cluster.yield = r.cluster.yield
	if err := fork.cluster.replayFromCheckpoint(&fork.actions, nearest); err != nil {
		return nil, err
	}
	fork.cluster.yield = nil

	// The journal already has the replayed events, so it is attached only now.
	fork.journal = r.journal.Prefix(end)
	fork.cluster.attachJournal(fork.journal)
	return fork, nil
}

// checkpointsThrough returns the checkpoints up to event seq, which must not precede the first checkpoint. Appending to
// the result does not affect r.
func (r *Run) checkpointsThrough(seq int) []checkpoint {
	n := len(r.checkpoints)
	for r.checkpoints[n-1].cluster.seq > seq {
		n--
	}
	return slices.Clip(r.checkpoints[:n])
}

// Clone is like [Run.Fork] at the last event, but it replays nothing. r must have its history.
func (r *Run) Clone() *Run {
	f := &Run{
		cluster:     r.cluster.Clone(),
		journal:     r.journal.Clone(),
		actions:     r.actions.prefix(r.actions.len()),
		checkpoints: slices.Clip(r.checkpoints),
		interval:    r.interval,
	}
	f.cluster.attachJournal(f.journal)
	return f
}

// ForkWithoutHistory returns an independent run that continues from the end of r, and that behaves as
// if [Run.ReleaseHistory] had been called on it. It works even if r has released its own history.
func (r *Run) ForkWithoutHistory() *Run {
	f := &Run{
		cluster: r.cluster.Clone(),
		journal: r.journal.CloneWithoutEvents(),
		actions: actionLog{released: r.actions.len()},
	}
	f.cluster.attachJournal(f.journal)
	return f
}

// forkPoint finds the end of the action or policy move that contains event seq. It returns the last
// action to retain, the number of that action's moves to retain (0 for all), and the sequence
// number of the last retained event.
func (r *Run) forkPoint(seq int) (action, move, end int) {
	// Every fork includes the startup events, which belong to no action.
	if seq == 0 {
		return 0, 0, r.startupEventCount()
	}
	e := r.journal.Event(seq)
	if e.Action == 0 {
		return 0, 0, r.startupEventCount()
	}

	actionEnd := r.actions.at(e.Action).lastSeq
	isPolicy := e.Move != 0
	if !isPolicy || e.Move == r.journal.Event(actionEnd).Move {
		return e.Action, 0, actionEnd
	}

	// Another move follows, so the scan ends within the action.
	end = seq
	for r.journal.Event(end+1).Move == e.Move {
		end++
	}
	return e.Action, e.Move, end
}

// startupEventCount returns the number of events that precede the first action, which is one per node.
func (r *Run) startupEventCount() int { return r.cluster.config.Nodes }

// replayFromCheckpoint applies the actions and policy moves that follow a checkpoint. The cluster c
// must be a clone of that checkpoint.
func (c *Cluster) replayFromCheckpoint(actions *actionLog, from checkpoint) error {
	first := from.actions + 1
	for i := first; i <= actions.len(); i++ {
		c.Yield()
		action := actions.at(i).Action
		if i == first && from.policy != nil {
			c.resumePolicy(*from.policy, action)
			continue
		}
		if err := c.Apply(action); err != nil {
			return fmt.Errorf("action %d cannot be replayed: %w", i, err)
		}
	}
	return nil
}

// resumePolicy makes the remaining moves of the policy that a checkpoint saved as p. stored is the policy's action in
// the log, whose Count differs from that in p if the policy was later cut short.
func (c *Cluster) resumePolicy(p policyRun, stored Action) {
	p.action = stored
	for more := p.hasMovesLeft(); more; {
		more = c.advancePolicy(&p)
	}
}
