package checklist

import (
	"fmt"
	"slices"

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

// target is the thing that a question is about.
type target struct {
	clause string // clause says that it has happened, as in "N-2 has entry 4".
	goal   stall.Goal
	holds  goal           // holds is the same goal as a condition on a state, or nil if it is not one.
	inputs []stall.Change // inputs are the actions that it may be waiting for.
}

var stableLeader = target{clause: stall.StableLeaderClause, goal: stall.StableLeader}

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
		return target{fmt.Sprintf("%s is the leader", q.Node), goalOf(leads), leads, a.listElectionInputs(q.Node)}
	case Vote:
		hasVote := func(c *sim.Cluster) bool {
			voter, candidate := c.Observe(q.Node), c.Observe(q.Candidate)
			hasVoted := voter.CurrentTerm == candidate.CurrentTerm && voter.VotedFor == q.Candidate
			return hasVoted && (candidate.Role == raft.Leader || candidate.Granted.Has(q.Node))
		}
		return target{fmt.Sprintf("%s has the vote of %s", q.Candidate, q.Node), goalOf(hasVote), hasVote, a.listElectionInputs(q.Candidate)}
	case Request:
		return a.findRequestTarget(q.Request)
	case Leader:
	}
	return stableLeader
}

func (a *advisor) findEntryTarget(q Question) target {
	var inputs []stall.Change
	if a.leader != nil {
		inputs = append(inputs, stall.Input(fmt.Sprintf("The log of %s ends at index %d.", a.leader.ID, a.leader.Log.LastIndex()),
			"send a command to "+a.leader.ID.String(), a.sendCommand()[0]))
	}
	// If the node has an entry, a question about its commit is about that entry, not about one that replaces it.
	term := termAt(&a.node(q.Node).Log, q.Index)
	if q.Topic == Entry && a.leader != nil {
		term = termAt(&a.leader.Log, q.Index)
	}
	holds := func(c *sim.Cluster) bool {
		n := c.Observe(q.Node)
		reached := map[Topic]raft.Index{Entry: n.Log.LastIndex(), Commit: n.CommitIndex, Apply: n.LastApplied}[q.Topic]
		return reached >= q.Index && hasEntry(&n.Log, q.Index, term)
	}
	format := map[Topic]string{Entry: "%s has entry %d", Commit: "%s considers entry %d committed", Apply: "%s has applied entry %d"}[q.Topic]
	clause := fmt.Sprintf(format, q.Node, q.Index)
	if term != 0 {
		clause = fmt.Sprintf("%s (term %d)", clause, term)
	}
	return target{clause, goalOf(holds), holds, inputs}
}

// catchUpTimeouts is how long a node gets to catch up before a forced election, in multiples of the longest election timeout.
const catchUpTimeouts = 5

// listElectionInputs returns the ways to give the node id another chance to win.
func (a *advisor) listElectionInputs(id raft.NodeID) []stall.Change {
	inputs := []stall.Change{stall.Input(fmt.Sprintf("%s has to start a new election.", id), "time out "+id.String(), sim.Action{Do: sim.Timeout, Node: id})}
	if a.leader != nil && a.leader.ID != id {
		inputs = append(inputs, stall.Input(fmt.Sprintf("%s is the leader.", a.leader.ID), fmt.Sprintf("transfer leadership from %s to %s", a.leader.ID, id),
			sim.Action{Do: sim.Transfer, Node: a.leader.ID, To: id}))
	}
	ms := catchUpTimeouts * a.cluster.Config().Timers.ElectionMax
	actions := []sim.Action{{Do: sim.SetTimers, Running: true}, stall.WaitAction(ms), {Do: sim.Campaign, Node: id}}
	if a.state.Running {
		actions = actions[1:]
	}
	return append(inputs, stall.Input(fmt.Sprintf("%s has to start a new election later.", id),
		fmt.Sprintf("force an election at %s after %d ms", id, ms), actions...))
}

func (a *advisor) findRequestTarget(id raft.RequestID) target {
	isAnswered := func(t *stall.Trial) func() bool {
		hasResponse := false
		t.Cluster.OnResponse(func(m *raft.Message) { hasResponse = hasResponse || m.Serial == id })
		return func() bool { return hasResponse }
	}
	var inputs []stall.Change
	for _, to := range a.selectNodes(a.running, anyNode).IDs() {
		retry := stall.Input(fmt.Sprintf("Request %s has to be sent again.", id), fmt.Sprintf("retry request %s at %s", id, to),
			sim.Action{Do: sim.Retry, Node: to, Client: id.Client(), Request: id.Number()})
		if a.node(to) == a.leader {
			inputs = []stall.Change{retry}
			break
		}
		inputs = append(inputs, retry)
	}
	return target{fmt.Sprintf("request %s has been answered", id), isAnswered, nil, inputs}
}

// diagnose runs the trials for t, with at most maxEvents events.
func (a *advisor) diagnose(t target, maxEvents int) stall.Diagnosis {
	if a.isTooLarge {
		return stall.Diagnosis{}
	}
	isForNotice := maxEvents <= maxNoticeEvents
	return stall.Diagnose(a.cluster, stall.Options{Goal: t.goal, Extra: t.inputs, SkipsAlternatives: isForNotice, MaxEvents: maxEvents, Yield: a.yield})
}

func isTimingChange(c stall.Change) bool { return c.Kind == stall.TimingChange }

// describeTiming returns the simulator's warning about the timing, if d blames the timing and there is a warning.
func (a *advisor) describeTiming(d stall.Diagnosis) []string {
	if !slices.ContainsFunc(d.Changes, isTimingChange) {
		return nil
	}
	if warning := a.cluster.CheckTiming(); warning != "" {
		return []string{warning}
	}
	return nil
}

// addCause adds the repeating round, the cause and the remedy to an answer that has a failing condition.
func (c *checklist) addCause(q Question, t target, d stall.Diagnosis) {
	c.Cause = append(d.Describe(t.clause), c.describeTiming(d)...)
	if d.MissesGoal() {
		c.Round = c.findRound(q)
	}
	switch {
	case d.Outcome == stall.Confirmed:
		c.Remedy = newRemedy(d)
	case d.Outcome != stall.Reached:
	case q.Topic == Leader && c.electLeader(), c.finishByHand(t):
		c.Remedy = c.hint
	default:
		c.Remedy = Hint{Text: "Press Play.", Actions: d.Wait}
	}
}

// finishByHand suggests a way to reach t without starting the timers, if they are stopped and there is a simple one.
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

// newRemedy returns the hint that carries out a confirmed diagnosis.
func newRemedy(d stall.Diagnosis) Hint {
	instruction := sentence.Capitalize(d.Instruction())
	h := Hint{Text: instruction + ", then press Play.", Fix: &Fix{instruction, d.Repairs}, Actions: slices.Concat(d.Repairs, d.Wait)}
	if len(d.Changes) > 1 {
		h.Fix.Label = fmt.Sprintf("Make these %d changes", len(d.Changes))
		return h
	}
	if h.Rule = d.Changes[0].Rule; h.Rule != "" {
		h.Fix.Label = "Turn on the rule" // A rule's title is too long for a button on a phone.
	}
	return h
}

// reportStall explains why the cluster gets no stable leader, unless a copy of it gets one without help.
func (a *advisor) reportStall() bool {
	c := checklist{advisor: a}
	lacksPrerequisite, maxEvents := !c.requireElectionPrerequisites(), maxNoticeEvents
	isForeign := a.cluster.Config().Implementation != nil
	// While the user fires the timers, a stall that would only begin once they run is not worth a notice.
	mayBeUnstable := !isForeign && (a.state.Running || len(a.describeSymptoms()) > 0)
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
		a.hint = newRemedy(d)
	default:
		a.hint.Text = "No cause is confirmed."
	}
	if lacksPrerequisite {
		a.hint.Stall = slices.Concat(c.stallLead, c.Conditions[len(c.Conditions)-1].Details)
		return true
	}
	a.hint.Stall = a.describeInstability(d)
	if timing := a.describeTiming(d); timing != nil {
		a.hint.Text = timing[0] + " " + a.hint.Text
	} else if d.Outcome == stall.Confirmed {
		a.hint.Text = d.Facts() + " " + a.hint.Text
	}
	return true
}

// describeInstability returns the symptoms of a cluster that has a majority but gets no stable leader. If the run shows
// none yet, it says what happened to the unchanged copy.
func (a *advisor) describeInstability(d stall.Diagnosis) []string {
	if symptoms := a.describeSymptoms(); len(symptoms) > 0 {
		return symptoms
	}
	return []string{say("On a copy of the cluster that ran for %d ms, no stable leader committed a command.", d.ControlMs)}
}

// describeSymptoms returns the signs of unstable leadership that the run itself shows.
func (a *advisor) describeSymptoms() (sentences []string) {
	for _, id := range a.selectNodes(a.running&^a.members&^a.cluster.Stopped(), isUnawareOfRemoval).IDs() {
		sentences = append(sentences, say("%s has been removed but does not know it.", id))
	}
	if a.state.Time == 0 {
		return sentences
	}
	switch h := a.readHistory(); {
	case h.losses > 1:
		return append(sentences, say("A leader has stepped down %d times in the last %d ms.", h.losses, h.ms))
	case h.leaderlessMs > 0:
		return append(sentences, say("There has been no leader for %d ms.", h.leaderlessMs))
	}
	return sentences
}

// isUnawareOfRemoval reports whether n, which is not a member, considers itself a voter and follows no leader.
func isUnawareOfRemoval(n *trace.NodeState) bool {
	return n.Configuration.AllVoters().Has(n.ID) && n.Leader == raft.None
}
