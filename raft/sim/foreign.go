package sim

import (
	"fmt"
	"iter"
	"slices"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/monitor"
	"raftplay/raft/nodeproto"
	"raftplay/raft/trace"
)

// This file holds the parts of the simulator that only other Raft implementations need.

// NodeError reports that a node could not process an input, for example because its host failed or
// because it is nondeterministic. It is never evidence of a Raft bug.
type NodeError struct {
	Node raft.NodeID
	Err  error
}

func (e *NodeError) Error() string { return fmt.Sprintf("%s could not be run: %v", e.Node, e.Err) }

// Unwrap returns the error that the node reported.
func (e *NodeError) Unwrap() error { return e.Err }

// CheckSupported returns an error that gives the reason if the nodes' implementation can never
// perform the action.
func (c *Config) CheckSupported(a Action) error {
	impl := c.implementation()
	can := impl.Capabilities()

	supported := true // Every implementation supports the verbs that have no case.
	var feature string
	switch a.Do {
	case EditNode, ForceConfiguration:
		supported, feature = can.Edits, "editing a node's state"
	case Crash, Restart:
		supported, feature = can.Restart, "crashes and restarts"
	case Wipe:
		supported, feature = can.Wipe, "wiping a disk"
	case Campaign:
		supported, feature = can.Campaign, "forced elections"
	case StepDown:
		supported, feature = can.StepDown, "forcing a node to step down"
	case Heartbeat:
		supported, feature = can.HeartbeatTo || a.To == raft.None, "a heartbeat to a single follower"
	case Compact:
		supported, feature = can.Snapshots, "snapshots"
	case Transfer:
		supported, feature = can.Transfer, "leadership transfer"
	case Request:
		supported, feature = can.Membership || !raft.IsMembershipCommand(a.Command), "membership changes"
	case Join, Leave:
		supported, feature = can.Rules, "membership requests from nodes"
	case Flush:
		supported, feature = can.SlowDisk, "buffered disks"
	case Pause:
		supported, feature = can.FreezeClock || !a.FreezeClock, "stopping a node's clock"
	case Override:
		supported, feature = can.Configure, "changing the settings of a running node"
	case Tick:
		supported, feature = can.Tick, "advancing the clock of a single node"
	}

	if !supported {
		return RejectUnsupported.Errorf("the implementation %s does not support %s", impl.Name(), feature)
	}
	return nil
}

// UnsupportedActions returns the reason for each kind of action that another implementation cannot
// perform, or nil for package raft. A key is a verb, or one of the variants "heartbeat-to",
// "membership" and "freeze". A recording has only the key "all", because its nodes cannot take any new step.
func (c *Config) UnsupportedActions() map[string]string {
	if c.Implementation == nil {
		return nil
	}
	if c.Capabilities().Recorded {
		const reason = "This is a recording. To act on it, open the link in a Raftplay that runs the recorded program."
		return map[string]string{"all": reason}
	}

	reasons := map[string]string{}
	check := func(key string, a Action) {
		if err := c.CheckSupported(a); err != nil {
			reasons[key] = err.Error()
		}
	}
	optionalVerbs := []Verb{
		EditNode, ForceConfiguration, Crash, Restart, Wipe, Campaign, StepDown,
		Compact, Transfer, Join, Leave, Flush, Override, Tick,
	}
	for _, verb := range optionalVerbs {
		check(string(verb), Action{Do: verb})
	}

	// Support for these verbs depends on the action's other fields, so an example stands for each variant.
	check("heartbeat-to", Action{Do: Heartbeat, To: 1})
	check("membership", Action{Do: Request, Command: "join N-1"})
	check("freeze", Action{Do: Pause, FreezeClock: true})
	return reasons
}

// WithImplementation returns a copy of the configuration that uses the named implementation, or the
// same one if name is empty. If that implementation has no rules, the rules and protocol parameters
// return to their defaults. It returns an error if the name is unknown or if the implementation
// does not support one of the other settings.
func (c Config) WithImplementation(name string) (Config, error) {
	if name == "" {
		return c, nil
	}
	impl, err := engine.ByName(name)
	if err != nil {
		return c, err
	}

	s := SettingsOf(c)
	s.Implementation = name
	if !impl.Capabilities().Rules {
		s.Profile = ""
		s.Rules = nil
		s.Params = Params{}
	}
	return s.Config()
}

// OnStep makes the cluster call watch after each input that a node has processed. The arguments are
// valid only during the call. Clones do not inherit the function, and nil removes it.
func (c *Cluster) OnStep(watch func(in *engine.Input, node engine.Observation)) { c.onStep = watch }

// SetYield makes the cluster call yield before each step of a node, and often during a long step, such as
// the first step of a branch on another implementation. Clones do not inherit the function, and nil removes it.
func (c *Cluster) SetYield(yield func()) { c.yield = yield }

// Yield calls the function that was passed to [Cluster.SetYield], if there is one. Long computations on a
// run, such as goal checks, call it frequently.
func (c *Cluster) Yield() {
	if c.yield != nil {
		c.yield()
	}
}

// Inbox returns the messages that are on their way to the node id, with their IDs. The caller must not
// modify them or apply an action while it iterates.
func (c *Cluster) Inbox(id raft.NodeID) iter.Seq2[trace.MessageID, *raft.Message] {
	return func(yield func(trace.MessageID, *raft.Message) bool) {
		for _, p := range c.inbox[id].All() {
			if !yield(p.id, p.msg) {
				return
			}
		}
	}
}

// HistoryBytes returns the sum of [engine.Observation.HistoryBytes] over all nodes.
func (c *Cluster) HistoryBytes() (bytes int64) {
	if c.config.Implementation == nil {
		return 0
	}
	for id := 1; id <= c.size; id++ {
		bytes += int64(c.nodes[id].Observe().HistoryBytes)
	}
	return bytes
}

// Monitor returns a copy of the monitor that has checked the nodes of another implementation so far.
func (c *Cluster) Monitor() monitor.Monitor {
	if c.monitor == nil {
		return monitor.Monitor{}
	}
	return *c.monitor
}

// monitorStart passes the start of n to the monitor if n is about to take its first step, which sends
// the messages of that start.
func (c *Cluster) monitorStart(n engine.Node) {
	if o := n.Observe(); o.Request != nil && o.Request.Op == nodeproto.Start {
		c.monitor = new(c.Monitor())
		c.monitor.Observe(monitor.Step{Node: o.ID, Request: o.Request, Reply: o.Reply})
	}
}

// monitorStep checks the step that n has just taken on c.input, which becomes the next event.
func (c *Cluster) monitorStep(n engine.Node) {
	o := n.Observe()
	if o.Request == nil {
		return
	}

	c.monitor = new(c.Monitor()) // Clones share the monitor, so each step works on a copy.
	if c.input.Kind == engine.Wipe {
		c.monitor.Wipe(o.ID)
		return
	}
	step := monitor.Step{ID: c.nextSeq(), Node: o.ID, Request: o.Request, Reply: o.Reply}
	c.problems = c.monitor.Observe(step).Problems
}

// maxTickMs is the longest time that one [Tick] action can let pass, in milliseconds.
const maxTickMs = 600_000

// tick lets time pass on one node's own clock. The cluster's virtual time does not change.
func (c *Cluster) tick(a Action) error {
	if err := checkRange("the duration in ms", a.Ms, 1, maxTickMs); err != nil {
		return err
	}
	out := c.stepNode(a.Node, engine.Input{Kind: engine.Tick, Ms: a.Ms})
	c.processOutput(event{kind: trace.Tick, node: a.Node, extra: &eventExtra{text: fmt.Sprintf("%d ms", a.Ms)}}, out)
	return nil
}

// stopFaultyNode stops the node id, whose code failed in the event cause.
func (c *Cluster) stopFaultyNode(id raft.NodeID, fault *raft.Fault, cause int) {
	c.markDown(id)
	c.leaders = c.leaders.Without(id)

	text := fault.Kind
	if fault.PublicMessage != "" {
		text += ": " + fault.PublicMessage
	}
	extra := &eventExtra{text: text, debug: fault.Detail}
	seq := c.recordEvent(event{kind: trace.Fault, node: id, cause: cause, extra: extra})
	c.loseOutbox(id, seq)
}

// loss is a lost message that has not been reported yet.
type loss struct {
	caller raft.NodeID // caller is the node that sent the lost request or waits for the lost reply.
	id     trace.MessageID
	msg    *raft.Message
	cause  int // cause is the sequence number of the event that lost the message.
}

// maxLosses limits the number of unreported losses, which would otherwise grow exponentially if a
// node sent several messages for each failed one. A call whose loss is not reported never returns.
const maxLosses = 256

// scheduleLossReport schedules a report of the lost packet p, if the implementation wants one.
func (c *Cluster) scheduleLossReport(p *packet, cause int) {
	caller := p.msg.From
	if p.msg.Foreign.Reply {
		caller = p.msg.To
	}
	if c.up.Has(caller) && len(c.losses) < maxLosses && c.config.Capabilities().Loss {
		// Clones share the slice, so the append must copy it.
		c.losses = append(slices.Clip(c.losses), loss{caller: caller, id: p.id, msg: p.msg, cause: cause})
	}
}

// reportLosses tells the nodes about the messages that have been lost. It runs at the end of each
// action and policy move. Messages that are lost as a result are reported by the next call, so that
// a node that retries at once over a cut link cannot keep an action from ending.
func (c *Cluster) reportLosses() {
	losses := c.losses
	c.losses = nil
	for _, l := range losses {
		switch {
		case c.paused.Has(l.caller):
			c.losses = append(slices.Clip(c.losses), l) // The report waits until the node resumes.
		case c.up.Has(l.caller):
			out := c.stepNode(l.caller, engine.Input{Kind: engine.Lost, Message: l.msg})
			c.processOutput(event{kind: trace.LossReport, node: l.caller, message: l.id, cause: l.cause}, out)
		}
	}
}

// IsBroken reports whether an action has failed with a [NodeError] and could not be undone, because the
// run had released its history. Such a run rejects every action.
func (r *Run) IsBroken() bool { return r.cluster.err != nil }

// rollBack undoes an action that failed with a [NodeError]. The action started after event seq. A
// run that has released its history cannot be restored, so its later actions fail too.
func (r *Run) rollBack(seq int) {
	restored, err := r.Fork(seq)
	if err != nil {
		return
	}

	// A fork has its own recorder and inherits no callbacks.
	restored.cluster.recorder = r.cluster.recorder
	restored.cluster.onStep = r.cluster.onStep
	restored.cluster.yield = r.cluster.yield

	// Callers may hold pointers to the cluster and the journal, so both are restored in place.
	*r.cluster = *restored.cluster
	*r.journal = *restored.journal
	r.actions = restored.actions
	r.checkpoints = restored.checkpoints
}
