package lang

import (
	"errors"
	"fmt"
	"slices"

	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// explainError returns err, which step caused, with the whereabouts of the message that the step
// could not find, if that is known.
func (p *Player) explainError(step *Step, err error) error {
	if where := p.locateStepMessage(step); where != "" {
		return fmt.Errorf("%w; %s", err, where)
	}
	return err
}

// locateStepMessage describes the whereabouts of the message that a failed step needs. It returns "" if they are
// unknown or do not explain the failure.
func (p *Player) locateStepMessage(step *Step) string {
	selectors := []*messageSelector{step.after, step.message}
	if step.Question != nil {
		selectors = append(selectors, step.Question.message)
	}
	for _, selector := range selectors {
		if selector != nil && p.isMissing(selector) {
			return p.locateMessage(*selector)
		}
	}

	sender := nodeState(p.run.Journal().Last(), step.action.Node)
	hasNothingToSend := step.action.Do == sim.Send && sender.Up && sender.Outbox.Len() == 0
	if hasNothingToSend {
		if where := p.locateMessage(messageSelector{scope: inOutbox, from: step.action.Node}); where != "" {
			return where
		}
	}

	// The selected message exists, so the step may have failed because the message has not been sent yet.
	selectsOneMessage := step.message != nil && !step.message.all
	if selectsOneMessage && step.action.Do != sim.Reorder {
		return p.locateUnsentMessage(step.message)
	}
	return ""
}

// locateUnsentMessage describes the selected message, which must be pending, if it is in the outbox of a node that is
// not paused. Otherwise it returns "".
func (p *Player) locateUnsentMessage(selector *messageSelector) string {
	state := p.run.Journal().Last()
	ids, err := selector.findMessages(state)
	if err != nil {
		return ""
	}

	pending := pendingMessages(state)
	i := slices.IndexFunc(pending, func(m pendingMessage) bool { return m.ID == ids[0] })
	if m := pending[i]; m.outbox && state.Nodes[m.From].Paused == trace.NotPaused {
		return p.describeLocation(m)
	}
	return ""
}

// isMissing reports whether selector selects no pending message.
func (p *Player) isMissing(selector *messageSelector) bool {
	state := p.run.Journal().Last()
	ids, _ := selector.findMessages(state)
	return len(ids) == 0 || state.FindPending(ids[0]) == nil
}

// locateMessage explains why selector selects no pending message. It describes a message that would
// match if it were in another queue or deliverable, or else the fate of the last message that
// matched. It returns "" if no message ever matched.
func (p *Player) locateMessage(selector messageSelector) string {
	j := p.run.Journal()
	for _, m := range pendingMessages(j.Last()) {
		// The scope headOfInbox finds nothing only if all messages to its node are held or unsent.
		isOutOfReach := selector.scope == headOfInbox || !selector.matches(m)
		if isOutOfReach && selector.matchesInAnyQueue(m.Message) {
			return p.describeLocation(m)
		}
	}

	for seq := j.Len(); seq > 0; seq-- {
		e := j.Event(seq)
		removesMessage := e.Kind == trace.Handle || e.Kind == trace.Drop || e.Kind == trace.Lose
		if removesMessage && selector.matchesInAnyQueue(j.Message(e.Message)) {
			return p.describeFate(e)
		}
	}
	return ""
}

// matchesInAnyQueue reports whether the selector would match m if m were deliverable and in the right queue.
func (p *messageSelector) matchesInAnyQueue(m trace.Message) bool {
	if p.id != 0 {
		return m.ID == p.id
	}

	anywhere := *p
	switch p.scope {
	case headOfInbox:
		anywhere = messageSelector{to: p.node}
	case inInbox, inOutbox:
		anywhere.scope = inAnyQueue
	}
	return anywhere.matches(pendingMessage{Packet: trace.Packet{Message: m}})
}

// describeLocation says where the pending message m is, and which step moves it on.
func (p *Player) describeLocation(m pendingMessage) string {
	name := describeMessage(m.Message)
	switch {
	case m.outbox:
		return fmt.Sprintf("%s is in %s's outbox; use `send: %[2]s` first", name, m.From)
	case m.Hold == trace.HeldOnLink:
		return fmt.Sprintf("%s is held on a cut link; use `reconnect: {from: %s, to: %s, mode: deliver}` first",
			name, m.From, m.To)
	case m.Hold == trace.HeldManually:
		return fmt.Sprintf("%s is held in %s's inbox; use `release: m%d` or `deliver: m%[3]d`", name, m.To, m.ID)
	case !p.run.Config().ManualSend:
		return fmt.Sprintf("%s is already in %s's inbox, because sendMode is immediate; use `deliver: m%d`",
			name, m.To, m.ID)
	}
	return fmt.Sprintf("%s is already in %s's inbox; use `deliver: m%d`", name, m.To, m.ID)
}

// fatePhrases says what each kind of event that removes a message does to it.
var fatePhrases = map[trace.Kind]string{
	trace.Handle: "delivered by",
	trace.Drop:   "dropped by",
	trace.Lose:   "lost during",
}

// describeFate says which step caused event e, which delivered, dropped or lost a message.
func (p *Player) describeFate(e *trace.Event) string {
	j := p.run.Journal()
	m := j.Message(e.Message)
	source := fmt.Sprintf("event %d", e.Seq)
	if step := p.actionSteps[e.Action]; step != nil {
		source = fmt.Sprintf("the step at line %d (%.100s)", step.Line, step.Text)
	}
	text := fmt.Sprintf("%s was %s %s", describeMessage(m), fatePhrases[e.Kind], source)
	if e.Kind != trace.Lose {
		return text
	}

	switch state := j.StateAt(e.Seq); {
	case e.Node == m.From:
		return text + fmt.Sprintf(", because %s crashed before sending it", m.From)
	case m.To.IsClient():
		return text + ", because the client had abandoned the request"
	case !m.From.IsClient() && state.Links[m.From][m.To] == trace.Cut:
		return text + ", because its link was cut"
	case !nodeState(state, m.To).Up:
		return text + fmt.Sprintf(", because %s was down", m.To)
	}
	return text
}

// describeMessage names a message by its ID, type, sender and receiver.
func describeMessage(m trace.Message) string {
	return fmt.Sprintf("m%d (%s from %s to %s)", m.ID, m.Type, m.From, m.To)
}

// effectProbe holds what [Player.warnIfNoEffect] needs to know about the cluster before a step.
type effectProbe struct {
	events      int
	fingerprint uint64
}

// alwaysHasEffect reports whether any event that the step records is enough to show that it had an
// effect. The player then skips the cluster's fingerprint, whose cost grows with the number of
// pending messages.
func (s *Step) alwaysHasEffect() bool {
	switch s.action.Do {
	case sim.RunPolicy, sim.BeginSection, sim.Send, sim.Request, sim.Retry, sim.Abandon, sim.Override:
		return true
	}
	return s.message != nil
}

// probeEffect captures the cluster before step, so that [Player.warnIfNoEffect] can tell whether the step changed it.
func (p *Player) probeEffect(step *Step) effectProbe {
	j := p.run.Journal()
	probe := effectProbe{events: j.Len()}
	if !step.alwaysHasEffect() {
		probe.fingerprint = p.run.Cluster().Fingerprint()
	}
	return probe
}

// warnIfNoEffect records a warning if step, which has just been played, changed nothing. A repeated
// step gets a warning only if none of its repetitions has an effect.
func (p *Player) warnIfNoEffect(step *Step, before effectProbe) {
	at := step.position()
	if p.hadEffect(step, before) {
		if len(p.loops) > 0 { // Withdraw the warning of an earlier repetition.
			p.effective[at] = true
			p.warnings = slices.DeleteFunc(p.warnings, func(w ParseError) bool { return w.position() == at })
		}
		return
	}

	if !step.allowNoEffect && !p.effective[at] && p.canWarn(at) {
		hasEvent := p.run.Journal().Len() > before.events
		p.addWarning(at, "%s%s has no effect: %s", step.Text, step.listItem, p.explainNoEffect(step, hasEvent))
	}
}

// hadEffect reports whether step, which has just been played, changed the cluster.
func (p *Player) hadEffect(step *Step, before effectProbe) bool {
	j := p.run.Journal()
	newEvents := j.Len() - before.events
	if newEvents != 1 || step.alwaysHasEffect() {
		return newEvents > 0
	}

	// A single event may record no more than the action itself.
	event := j.Event(j.Len())
	listsChanges := slices.ContainsFunc(event.Changes, func(c trace.Change) bool { return c.Field != trace.Timers })
	if listsChanges && event.Kind != trace.ConfigureNetwork { // That event lists all settings, even unchanged ones.
		return true
	}
	return len(event.Links) > 0 || p.run.Cluster().Fingerprint() != before.fingerprint
}

// explainNoEffect says why step changed nothing. hasEvent is true if the step recorded an event.
func (p *Player) explainNoEffect(step *Step, hasEvent bool) string {
	j := p.run.Journal()
	if hasEvent {
		e := j.Event(j.Len())
		for note := range e.Notes.All() {
			if e.Kind != trace.Edit && e.Kind != trace.Wipe { // The notes of these events only restate the action.
				return formatNote(e, note)
			}
		}
		return "the cluster is in the same state as before"
	}
	if step.message != nil {
		return p.explainError(step, errors.New("no pending message matches")).Error()
	}

	// If a policy can make a move without its condition, then the condition is what stopped it.
	if step.action.Until != nil {
		oneMove := step.action
		oneMove.Until = nil
		oneMove.Count = 1
		if err := p.run.Cluster().Clone().Apply(oneMove); err == nil {
			return `its "until" condition already holds`
		}
	}

	for _, m := range pendingMessages(j.Last()) {
		if m.Hold != trace.NotHeld {
			return "no message is deliverable; " + p.describeLocation(m)
		}
	}
	return fmt.Sprintf("no message is deliverable (%s)", describePending(j.Last()))
}

// maxTimingChecks limits the number of settings whose timing a player checks, because each check may run simulations.
const maxTimingChecks = 8

// warnAboutTiming warns about problematic timing settings after step, which began at the virtual time start.
//
// Settings matter only once time passes with the timers running. A step that changes them therefore only stores its
// position in p.timingAt, and the next step that lets time pass checks them and clears that position.
func (p *Player) warnAboutTiming(step *Step, start int64) {
	if a := step.action; a.Do == sim.SetNetwork || a.Do == sim.Override {
		p.timingAt = step.position()
		return
	}

	isChecked := p.timingAt.Line == 0
	if isChecked || p.timingChecks >= maxTimingChecks {
		return
	}
	c := p.run.Cluster()
	if c.Now() <= start || !p.run.Journal().Last().Running {
		return
	}

	if text := c.CheckTiming(); text != "" && !slices.Contains(p.scenario.Tags, "timers") {
		p.addWarning(p.timingAt, `%s If the scenario shows this on purpose, add the tag "timers".`, text)
		p.timingChecks = maxTimingChecks // Later settings probably have the same problem.
	}
	p.timingAt = yaml.Position{}
	p.timingChecks++
}

// canWarn reports whether [Player.addWarning] would record a warning at the given position.
func (p *Player) canWarn(at yaml.Position) bool {
	isSamePosition := func(w ParseError) bool { return w.position() == at }
	return len(p.warnings) < maxErrors && !slices.ContainsFunc(p.warnings, isSamePosition)
}

func (p *Player) addWarning(at yaml.Position, format string, args ...any) {
	if p.canWarn(at) {
		p.warnings = append(p.warnings, ParseError{p.scenario.File, at.Line, at.Column, formatMessage(format, args...)})
	}
}

// Warnings returns up to 20 likely mistakes in the steps played so far, such as a step that has no
// effect or a question whose answer is not checked. They are followed by up to 20 parts of the scenario
// that readers will not see, such as images. A warning does not fail the scenario.
func (p *Player) Warnings() []ParseError {
	unshown := p.scenario.findUnshownParts()
	return slices.Concat(p.warnings, unshown[:min(len(unshown), maxErrors)])
}
