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
		Goal:             t.goal,
		Extra:            t.inputs,
		IsSafe:           isSafe,
		PrefersStability: !t.impliesStability,
		MaxEvents:        maxEvents,
		Yield:            a.yield,
	})
}

// addRemedy adds the cause, the repeating round and the remedy to an answer that has an obstacle.
func (c *checklist) addRemedy(q Question, t target, d stall.Diagnosis) {
	// If the timers run, the winner may overwrite the entry, so a manual timeout that saves it is preferred.
	dependsOnWinner := q.Index > 0 && c.leader == nil && d.MissesGoal()
	if dependsOnWinner && c.finishByHand(t) && c.adoptSafeHint() {
		return
	}

	switch d.Outcome {
	case stall.Unchecked:
		// The trials were skipped or ran out of budget, so they show nothing.
	case stall.Reached:
		c.addWait(q, t, d)
	case stall.Confirmed:
		c.Cause = c.describeCause(d)
		c.Remedy = c.newRemedy(d)
		if !slices.ContainsFunc(d.Changes, isTimingChange) { // Bad timing makes the order of the steps random.
			c.Round = c.findRound(q)
		}
	case stall.Unexplained:
		c.Round = c.findRound(q)
		c.Remedy = Hint{Text: noRemedy}
	}

	// A node that is unaware of its removal also counts as a cause of instability.
	if c.isUnstable && len(c.Cause) == 0 && len(c.describeUnawareNodes()) == 0 {
		c.addReasons(say("The cause is unknown."))
	}
}

// addWait adds the remedy for a target that a copy of the cluster reaches without any change.
func (c *checklist) addWait(q Question, t target, d stall.Diagnosis) {
	if load := c.describeLoad(t, d); load != nil {
		c.addReasons(load...)
		c.Round = c.findRound(q)
		remedy := Hint{Text: "Stop sending commands, then press Play.", Actions: d.Wait}
		c.Remedy = c.unlessHarmful("stop sending commands", remedy)
		return
	}

	// A more specific hint is preferred, if it is safe. Both searches leave their result in c.hint.
	hasHint := false
	if q.Topic == Leader {
		hasHint = c.electLeader()
	}
	if !hasHint {
		hasHint = c.finishByHand(t)
	}
	if hasHint && c.adoptSafeHint() {
		return
	}

	c.Remedy = c.unlessHarmful("press Play", Hint{Text: "Press Play.", Actions: d.Wait})
}

// adoptSafeHint makes c.hint the remedy if it does no harm, and reports whether it has done so.
func (c *checklist) adoptSafeHint() bool {
	if c.findHarm(c.hint.Actions) != (harm{}) {
		return false
	}
	c.Remedy = c.hint
	return true
}

// describeLoad says how long the run has failed to reach t while clients kept sending requests, if a copy of the
// cluster reaches t much sooner. A copy gets no new requests, so it can recover where the run does not.
func (a *advisor) describeLoad(t target, d stall.Diagnosis) []string {
	if t.since == 0 {
		return nil // Only an entry or a request has a time at which the wait began.
	}

	// Only the time under the present conditions is comparable with the copy's.
	start := a.event(t.since)
	if e := a.findLastEvent(isInterference); e != nil && e.Seq > start.Seq {
		start = e
	}

	const minSlowdown = 2 // The run must have waited this many times as long as expected.
	ms := a.state.Time - start.Time
	expectedMs := max(d.ReachedMs, a.cluster.Timers().ElectionMax)
	if ms < minSlowdown*expectedMs {
		return nil
	}

	// The event of a retry has its reason as its text.
	isNewRequest := func(e *trace.Event) bool { return e.Kind == trace.ClientRequest && e.Text == "" }
	requests := a.countEvents(start.Seq, isNewRequest)
	if requests < minRounds {
		return nil
	}
	return []string{say("This has gone on for %d ms, while clients sent %d new requests.", ms, requests)}
}

func isTimingChange(c stall.Change) bool { return c.Kind == stall.TimingChange }

// describeCause states the rules and settings that the remedy in d corrects. It returns nil if they are not the whole
// cause, or if the remedy changes timing that does no harm.
func (c *checklist) describeCause(d stall.Diagnosis) (cause []string) {
	h := c.readHistory()
	timing := ""
	if slices.ContainsFunc(d.Changes, isTimingChange) {
		var isHarmful bool
		if timing, isHarmful = c.describeHarmfulTiming(h); !isHarmful {
			return nil
		}
	}

	// The checklist already names a fault such as a crash as the obstacle, unless it has found only unstable leaders.
	if !c.isUnstable && slices.ContainsFunc(d.Changes, endsReportedFault) {
		return nil
	}

	if timing != "" {
		cause = append(cause, timing)
	}
	for _, change := range d.Changes {
		statesFault := change.Kind != stall.InputChange && change.Fact != ""
		repeatsTiming := isTimingChange(change) && timing != "" && !change.IsLocal
		if statesFault && !repeatsTiming {
			cause = append(cause, change.Fact)
		}
	}
	return cause
}

// endsReportedFault reports whether change ends a fault that a checklist reports itself, such as a crash, a held
// message or a cut link.
func endsReportedFault(change stall.Change) bool {
	if change.Kind == stall.InputChange {
		return false // An input, such as a retry, corrects no fault.
	}
	return change.Fact == "" || change.Kind == stall.CutChange
}

// describeHarmfulTiming names the timing settings that keep the cluster from having a stable leader, if it finds any.
// isHarmful is false if the cluster has such a leader. Faster links can still help it, such as by clearing a backlog.
func (c *checklist) describeHarmfulTiming(h history) (text string, isHarmful bool) {
	isHarmful = c.isUnstable || h.keepsLosingLeaders() || h.leaderlessMs > 0
	if !isHarmful {
		return "", false
	}

	electionsFail := c.leader == nil && !h.keepsLosingLeaders()
	return c.cluster.DescribeTiming(c.running&c.members, electionsFail), true
}

// finishByHand suggests simple manual actions that reach t while the timers are stopped. It
// reports whether it found any.
func (a *advisor) finishByHand(t target) bool {
	if a.state.Running || t.holds == nil {
		return false
	}
	if after := a.try(a.cluster, a.deliverAll()); after != nil && t.holds(after) {
		return a.suggestDelivery()
	}

	if a.leader == nil {
		if !a.electLeader() {
			return false
		}
		// The suggested election is of use only if it also reaches t.
		return a.offer(a.hint.Text, t.holds, a.hint.Actions...)
	}

	text := fmt.Sprintf("Send a heartbeat from %s and deliver the messages.", a.leader.ID)
	heartbeat := sim.Action{Do: sim.Heartbeat, Node: a.leader.ID}
	return a.offer(text, t.holds, heartbeat, a.deliverAll())
}

// suggestDelivery suggests delivering the messages, and reports whether there are any. There may be none even if a
// trial has succeeded, because deliverAll also flushes the disks.
func (a *advisor) suggestDelivery() bool {
	if len(a.deliverable) == 0 {
		return false
	}
	a.setHint("Deliver the messages.", []sim.Action{a.deliverAll()})
	return true
}

// newRemedy returns the hint that carries out a confirmed diagnosis, or that warns of its harm.
func (a *advisor) newRemedy(d stall.Diagnosis) Hint {
	instruction := sentence.Capitalize(d.Instruction())
	h := Hint{
		Text:    instruction + ", then press Play.",
		Fix:     &Fix{Label: instruction, Actions: d.Repairs},
		Actions: slices.Concat(d.Repairs, d.Wait),
	}

	if steps := d.Steps(); len(steps) > 1 {
		h.Fix.Label = fmt.Sprintf("Take these %d steps", len(steps))
		h.Text = "Take these steps, then press Play."
		for i, step := range steps {
			h.Text += fmt.Sprintf("\n(%d) %s.", i+1, sentence.Capitalize(step))
		}
	} else if rule := d.Changes[0].Rule; rule != "" {
		h.Rule = rule
		h.Fix.Label = "Turn on the rule" // A rule's title is too long for a button on a phone.
	}

	if d.IsUnstable {
		h.Text = "No remedy was found that also leaves a stable leader. " + h.Text
	}
	return a.unlessHarmful(d.Instruction(), h)
}

// unlessHarmful returns remedy if it is safe, and otherwise a warning without actions. instruction is the remedy
// as an imperative phrase.
func (a *advisor) unlessHarmful(instruction string, remedy Hint) Hint {
	h := a.findHarm(remedy.Actions)
	if h == (harm{}) {
		return remedy
	}
	if h.repeated == "" {
		text := fmt.Sprintf("No safe remedy was found. If you %s, the run violates %s.", instruction, h.violated)
		return Hint{Text: text}
	}

	text := fmt.Sprintf("No safe remedy was found. If you %s, “%s” is applied twice.", instruction, h.repeated)
	warning := Hint{Text: text}
	if rule := raft.RuleExactlyOnce.Rule(); !rule.IsEnabled(a.cluster.Config().Rules) {
		warning.Text += fmt.Sprintf(" A retry is safe if “%s” (%s) is on from the start (§8).", rule.Title, rule.Name)
		warning.Rule = rule.Name
	}
	return warning
}

// reportStall explains why the cluster gets no stable leader, unless a copy of it gets one without help. It reports
// whether it has set the hint.
func (a *advisor) reportStall() bool {
	c := checklist{advisor: a}
	canElect := c.requireElectionPrerequisites()
	if canElect {
		return c.reportInstability()
	}

	maxEvents := maxNoticeEvents
	if a.cluster.Config().Implementation != nil {
		maxEvents = maxTrialEvents // Another implementation's steps are slow, and it retains them.
	}
	d := a.diagnose(stableLeader, maxEvents)
	if d.Outcome == stall.Reached {
		return false
	}

	a.suggestRemedy(d)
	summary := c.Reasons[len(c.Reasons)-1] // Each unmet prerequisite ends with a reason that sums it up.
	a.hint.Stall = []string{c.Obstacle + ".", summary}
	return true
}

// reportInstability explains why a cluster in which an election could succeed still gets no stable leader. It reports
// whether it has set the hint. It does not examine other implementations.
func (c *checklist) reportInstability() bool {
	if c.cluster.Config().Implementation != nil {
		return false
	}
	// While the user fires the timers, a stall that would only begin once they run is not worth a notice.
	isManual := !c.state.Running
	if isManual && len(c.describeSymptoms(c.readHistory())) == 0 {
		return false
	}

	d := c.diagnose(stableLeader, maxNoticeEvents)
	if !d.MissesGoal() {
		return false
	}
	// While the user fires the timers and delivers the messages, the timing does not matter.
	mayBeTiming := d.Outcome == stall.Unexplained || slices.ContainsFunc(d.Changes, isTimingChange)
	if isManual && mayBeTiming {
		return false
	}

	c.setInstabilityHint(d)
	return true
}

// setInstabilityHint sets a hint that gives the symptom of unstable leadership, and the cause and the remedy from d.
func (c *checklist) setInstabilityHint(d stall.Diagnosis) {
	c.suggestRemedy(d)     // This sets c.hint.
	c.explainInstability() // This sets c.Obstacle and c.Reasons, with the most important reason first.

	c.hint.Stall = []string{c.Obstacle + "."}
	if len(c.Reasons) > 0 {
		c.hint.Stall = append(c.hint.Stall, c.Reasons[0])
	}
	causeAndRemedy := append(c.describeCause(d), c.hint.Text)
	c.hint.Text = strings.Join(causeAndRemedy, " ")
}

// suggestRemedy makes the remedy of d the hint, or says that there is none.
func (a *advisor) suggestRemedy(d stall.Diagnosis) {
	if d.Outcome == stall.Confirmed {
		a.hint = a.newRemedy(d)
	} else {
		a.hint.Text = noRemedy
	}
}
