package checklist

import (
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sentence"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why/stall"
)

// These constants limit the number of events in the trials of one diagnosis.
const (
	maxAnswerEvents = 250_000 // maxAnswerEvents applies to [WhyNot].
	maxNoticeEvents = 40_000  // maxNoticeEvents applies to [Suggest], which runs after every action.
)

// noRemedy is the text of a remedy if no change that was tried reaches the goal.
const noRemedy = "No remedy was found."

// diagnose runs the trials for t, with at most maxEvents events.
func (a *advisor) diagnose(t target, maxEvents int) stall.Diagnosis {
	if a.isTooLarge {
		return stall.Diagnosis{}
	}
	isSafe := func(actions []sim.Action) bool { return a.findHarm(actions) == harm{} }
	return stall.Diagnose(a.cluster, stall.Options{
		Goal: t.goal, Extra: t.inputs, IsSafe: isSafe, PrefersStability: !t.impliesStability, MaxEvents: maxEvents, Yield: a.yield,
	})
}

// addRemedy adds the cause, the repeating round and the remedy to an answer that has an obstacle.
func (c *checklist) addRemedy(q Question, t target, d stall.Diagnosis) {
	switch d.Outcome {
	case stall.Unchecked:
	case stall.Reached:
		c.addWait(q, t, d)
	case stall.Confirmed:
		c.Cause, c.Remedy = c.describeCause(d), c.newRemedy(d)
		if !slices.ContainsFunc(d.Changes, isTimingChange) { // Bad timing makes the order of the steps random.
			c.Round = c.findRound(q)
		}
	case stall.Unexplained:
		c.Round, c.Remedy = c.findRound(q), Hint{Text: noRemedy}
	}
	if c.isUnstable && len(c.Cause) == 0 && len(c.describeSymptoms(history{})) == 0 {
		c.addReasons(say("The cause is unknown."))
	}
}

// addWait adds the remedy for a target that a copy of the cluster reaches without any change.
func (c *checklist) addWait(q Question, t target, d stall.Diagnosis) {
	if load := c.describeLoad(t, d); load != nil {
		c.addReasons(load...)
		c.Round, c.Remedy = c.findRound(q), c.unlessHarmful("stop sending commands", Hint{Text: "Stop sending commands, then press Play.", Actions: d.Wait})
		return
	}
	isManual := q.Topic == Leader && c.electLeader() || c.finishByHand(t)
	if isManual && c.findHarm(c.hint.Actions) == (harm{}) {
		c.Remedy = c.hint
		return
	}
	c.Remedy = c.unlessHarmful("press Play", Hint{Text: "Press Play.", Actions: d.Wait})
}

// describeLoad says how long the run has failed to reach t while clients kept sending requests, if a copy of the cluster reaches t
// much sooner. A copy gets no new requests, so it can recover where the run does not.
func (a *advisor) describeLoad(t target, d stall.Diagnosis) []string {
	if t.since == 0 {
		return nil
	}
	start := a.event(t.since)
	if e := a.findLastEvent(func(e *trace.Event) bool { return slices.Contains(interferences, e.Kind) }); e != nil && e.Seq > start.Seq {
		start = e
	}
	ms := a.state.Time - start.Time
	if ms < 2*max(d.ReachedMs, a.cluster.Timers().ElectionMax) {
		return nil
	}
	requests := a.countEvents(start.Seq, func(e *trace.Event) bool { return e.Kind == trace.ClientRequest && e.Text == "" })
	if requests < minRounds {
		return nil
	}
	return []string{say("This has gone on for %d ms, while clients sent %d new requests.", ms, requests)}
}

func isTimingChange(c stall.Change) bool { return c.Kind == stall.TimingChange }

// describeCause states the rules and settings that the remedy in d corrects, unless it also ends a fault of another kind. The
// checklist itself reports crashes, held messages and cut links, except for links that only make leaders unstable.
func (c *checklist) describeCause(d stall.Diagnosis) (cause []string) {
	needsTiming, h := slices.ContainsFunc(d.Changes, isTimingChange), c.readHistory()
	hasTimeouts := c.isUnstable || h.losses > 1 || h.leaderlessMs > 0
	if needsTiming && !hasTimeouts {
		return nil // Faster links also help a cluster whose timeouts do no harm, for example by clearing a backlog.
	}
	timing := ""
	if needsTiming {
		timing = c.cluster.DescribeTiming(c.running&c.members, c.leader == nil && h.losses < 2)
	}
	if timing != "" {
		cause = append(cause, timing)
	}
	for _, change := range d.Changes {
		if change.Kind == stall.InputChange {
			continue // An input, such as a retry, corrects no fault.
		}
		if isReported := change.Fact == "" || change.Kind == stall.CutChange; isReported && !c.isUnstable {
			return nil
		}
		repeatsTiming := isTimingChange(change) && timing != "" && !change.IsLocal
		if change.Fact != "" && !repeatsTiming {
			cause = append(cause, change.Fact)
		}
	}
	return cause
}

// finishByHand suggests simple manual actions that reach t while the timers are stopped. It reports whether it found any.
func (a *advisor) finishByHand(t target) bool {
	if a.state.Running || t.holds == nil {
		return false
	}
	if a.offer("Deliver the messages.", t.holds, a.deliverAll()) {
		return true
	}
	if a.leader == nil {
		return a.electLeader() && a.offer(a.hint.Text, t.holds, a.hint.Actions...)
	}
	return a.offer(fmt.Sprintf("Send a heartbeat from %s and deliver the messages.", a.leader.ID), t.holds,
		sim.Action{Do: sim.Heartbeat, Node: a.leader.ID}, a.deliverAll())
}

// newRemedy returns the hint that carries out a confirmed diagnosis, or that warns of its harm.
func (a *advisor) newRemedy(d stall.Diagnosis) Hint {
	instruction := sentence.Capitalize(d.Instruction())
	h := Hint{Text: instruction + ", then press Play.", Fix: &Fix{instruction, d.Repairs}, Actions: slices.Concat(d.Repairs, d.Wait)}
	if steps := d.Steps(); len(steps) > 1 {
		h.Text, h.Fix.Label = "Take these steps, then press Play.", fmt.Sprintf("Take these %d steps", len(steps))
		for i, step := range steps {
			h.Text += fmt.Sprintf("\n(%d) %s.", i+1, sentence.Capitalize(step))
		}
	} else if h.Rule = d.Changes[0].Rule; h.Rule != "" {
		h.Fix.Label = "Turn on the rule" // A rule's title is too long for a button on a phone.
	}
	if d.IsUnstable {
		h.Text = "No remedy was found that also leaves a stable leader. " + h.Text
	}
	return a.unlessHarmful(d.Instruction(), h)
}

// unlessHarmful returns remedy if it is safe, and otherwise a warning without actions. instruction is the remedy as an imperative phrase.
func (a *advisor) unlessHarmful(instruction string, remedy Hint) Hint {
	h := a.findHarm(remedy.Actions)
	if h == (harm{}) {
		return remedy
	}
	if h.repeated == "" {
		return Hint{Text: fmt.Sprintf("No safe remedy was found. If you %s, the run violates %s.", instruction, h.violated)}
	}
	warning := Hint{Text: fmt.Sprintf("No safe remedy was found. If you %s, “%s” is applied twice.", instruction, h.repeated)}
	if rule := raft.RuleExactlyOnce.Rule(); !rule.IsEnabled(a.cluster.Config().Rules) {
		warning.Text += fmt.Sprintf(" A retry is safe if “%s” (%s) is on from the start (§8).", rule.Title, rule.Name)
		warning.Rule = rule.Name
	}
	return warning
}

// reportStall explains why the cluster gets no stable leader, unless a copy of it gets one without help.
func (a *advisor) reportStall() bool {
	c := checklist{advisor: a}
	lacksPrerequisite, maxEvents := !c.requireElectionPrerequisites(), maxNoticeEvents
	isForeign := a.cluster.Config().Implementation != nil
	// While the user fires the timers, a stall that would only begin once they run is not worth a notice.
	mayBeUnstable := !isForeign && (a.state.Running || len(a.describeSymptoms(a.readHistory())) > 0)
	if !lacksPrerequisite && !mayBeUnstable {
		return false
	}
	if isForeign {
		maxEvents = maxTrialEvents // Its steps are slow, and it retains them.
	}
	d := a.diagnose(stableLeader, maxEvents)
	// While the user fires the timers and delivers the messages, the timing does not matter.
	blamesIdleTimers := !a.state.Running && (d.Outcome == stall.Unexplained || slices.ContainsFunc(d.Changes, isTimingChange))
	switch {
	case d.Outcome == stall.Reached:
		return false
	case !lacksPrerequisite && (blamesIdleTimers || !d.MissesGoal()):
		return false
	case d.Outcome == stall.Confirmed:
		a.hint = a.newRemedy(d)
	default:
		a.hint.Text = noRemedy
	}
	if lacksPrerequisite {
		a.hint.Stall = []string{c.Obstacle + ".", c.Reasons[len(c.Reasons)-1]}
		return true
	}
	c.explainInstability()
	a.hint.Stall = append([]string{c.Obstacle + "."}, c.Reasons[:min(len(c.Reasons), 1)]...)
	a.hint.Text = strings.Join(append(c.describeCause(d), a.hint.Text), " ")
	return true
}
