package checklist

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sentence"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why/stall"
)

// Topic is a kind of [Question].
type Topic string

// These are the topics. Each comment gives the question and the fields of [Question] that it uses.
const (
	Entry   Topic = "entry"   // Why doesn't Node have the entry at Index?
	Commit  Topic = "commit"  // Why isn't Node's entry at Index committed, or why doesn't Node know that it is?
	Apply   Topic = "apply"   // Why hasn't Node applied the entry at Index?
	Win     Topic = "win"     // Why isn't Node the leader?
	Vote    Topic = "vote"    // Why doesn't Candidate have the vote of Node in its latest election?
	Leader  Topic = "leader"  // Why is there no leader that can reach a majority?
	Request Topic = "request" // Why hasn't Request been answered?
)

// Question asks why something has not happened.
type Question struct {
	Topic     Topic          `json:"topic"`
	Node      raft.NodeID    `json:"node,omitempty"`
	Index     raft.Index     `json:"index,omitempty"`
	Candidate raft.NodeID    `json:"candidate,omitempty"`
	Request   raft.RequestID `json:"request,omitempty"`
}

// Answer says which condition keeps something from happening, and why.
type Answer struct {
	Title string `json:"title"` // Title is the question in words.
	// Fact says that the thing has happened. If it is set, the fields below are empty.
	Fact string `json:"fact,omitempty"`
	// Obstacle states the first condition that is not met, as a sentence without a final period.
	Obstacle string `json:"obstacle,omitempty"`
	// Cause holds sentences that name a rule, a setting or a link whose correction is the remedy. They are
	// meant to precede Reasons.
	Cause []string `json:"cause,omitempty"`
	// Reasons are sentences that explain Obstacle, starting with the most important.
	Reasons []string `json:"reasons,omitempty"`
	Met     []string `json:"met,omitempty"`   // Met states the conditions that precede Obstacle, in the same form.
	Round   *Round   `json:"round,omitempty"` // Round is a pattern that the run keeps repeating instead, or nil.
	// Remedy is a way forward that worked on a copy of the cluster. If the only one does harm, Remedy
	// says so and has no actions.
	Remedy Hint `json:"remedy,omitzero"`
}

// ErrOtherImplementation is the error of [WhyNot] for nodes whose decisions Raftplay cannot see.
var ErrOtherImplementation = errors.New(`"Why not?" is available only for Raftplay's own implementation`)

// WhyNot answers q for the state after event seq of run, which it does not modify. It returns an error
// if q names something that does not exist in that state, if the run has released its history, or if
// the nodes run another implementation. It calls yield, which may be nil, regularly while it reads the journal
// and tries remedies.
func WhyNot(run *sim.Run, seq int, q Question, yield func()) (Answer, error) {
	return answerQuestion(run, seq, q, yield, maxAnswerEvents)
}

// answerQuestion is [WhyNot] with a limit on the number of events in its trials.
func answerQuestion(run *sim.Run, seq int, q Question, yield func(), maxEvents int) (Answer, error) {
	if run.Config().Implementation != nil {
		return Answer{}, ErrOtherImplementation
	}

	// Trials start from the end of a run. Fork also reports an invalid seq or a released history.
	if seq != run.Journal().Len() || !run.HasHistory() {
		var err error
		if run, err = run.Fork(seq); err != nil {
			return Answer{}, err
		}
	}

	state := run.Journal().StateAt(seq)
	nodeCount := len(state.Nodes) - 1 // Index 0 is unused.
	if err := q.validate(nodeCount); err != nil {
		return Answer{}, err
	}
	c := &checklist{advisor: newAdvisor(run, state, yield)}
	return c.answer(q, maxEvents)
}

// validate checks the nodes and the index that the topic of q uses, for a cluster of nodeCount nodes.
func (q Question) validate(nodeCount int) error {
	exists := func(id raft.NodeID) bool { return id != raft.None && int(id) <= nodeCount }
	needsIndex := q.Topic == Entry || q.Topic == Commit || q.Topic == Apply
	needsNode := needsIndex || q.Topic == Win || q.Topic == Vote

	switch {
	case needsNode && !exists(q.Node):
		return fmt.Errorf("unknown node N-%d (expected N-1 to N-%d)", q.Node, nodeCount)
	case q.Topic == Vote && !exists(q.Candidate):
		return fmt.Errorf("unknown candidate N-%d (expected N-1 to N-%d)", q.Candidate, nodeCount)
	case needsIndex && q.Index == 0:
		return errors.New("invalid log index 0; indexes start at 1")
	}
	return nil
}

// answer fills in the checklist for q, and then searches for a remedy with at most maxEvents events of trials.
func (c *checklist) answer(q Question, maxEvents int) (Answer, error) {
	var diagnosis stall.Diagnosis
	switch q.Topic {
	case Entry, Commit, Apply:
		c.explainEntry(q.Topic, c.node(q.Node), q.Index)
	case Win:
		c.explainWin(c.node(q.Node))
	case Vote:
		c.explainVote(q.Node, q.Candidate)
	case Leader:
		// Only a trial shows whether a leader lasts, so this topic needs its diagnosis first.
		diagnosis = c.diagnose(stableLeader, maxEvents)
		c.explainLeader(diagnosis)
	case Request:
		wasSent := c.explainRequest(q.Request)
		if !wasSent {
			return Answer{}, fmt.Errorf("request %s has not been sent by event %d", q.Request, c.state.Seq)
		}
	default:
		return Answer{}, fmt.Errorf("unknown topic %q: use entry, commit, apply, win, vote, leader or request", q.Topic)
	}

	// There is nothing to remedy if the thing has happened, or if the obstacle is final.
	if c.Fact != "" {
		return Answer{Title: c.Title, Fact: c.Fact}, nil
	}
	if c.isFinal {
		return c.Answer, nil
	}

	target := c.findTarget(q)
	if q.Topic != Leader {
		diagnosis = c.diagnose(target, maxEvents)
	}
	c.addRemedy(q, target, diagnosis)
	return c.Answer, nil
}

// checklist builds an [Answer]. Its methods whose names start with "require" add conditions, and
// report whether all of them are met.
type checklist struct {
	*advisor
	Answer
	isFinal    bool // isFinal is true if there is nothing to remedy, for example because the thing can never happen.
	isUnstable bool // isUnstable is true if the obstacle is only the symptom that no leader lasts.
}

// say formats a sentence of a checklist. The tests find each call to say in the source. They require that each
// format string has a claim in claims_test.go that checks the sentence, and that random runs produce the
// sentence.
var say = fmt.Sprintf

// pass adds a condition that is met.
func (c *checklist) pass(fact string) { c.Met = append(c.Met, fact) }

// fail records fact, which describes an unmet condition, as the obstacle. It always returns false.
func (c *checklist) fail(fact string, reasons ...string) bool {
	c.Obstacle = fact
	c.addReasons(reasons...)
	return false
}

// addReasons adds sentences that explain the obstacle, except those that the answer already has.
func (c *checklist) addReasons(reasons ...string) {
	for _, text := range reasons {
		if !slices.Contains(c.Reasons, text) && text != c.Obstacle+"." {
			c.Reasons = append(c.Reasons, text)
		}
	}
}

// requireRunning adds the condition that the node id is neither down nor paused, and reports whether it is met.
func (c *checklist) requireRunning(id raft.NodeID) bool {
	if !c.running.Has(id) {
		return c.fail(strings.TrimSuffix(c.describeRole(id), "."))
	}
	c.pass(say("%s is running", id))
	return true
}

// tally is a node's count of the votes or acknowledgments that it needs.
type tally struct {
	counter raft.NodeID
	config  raft.Configuration
	counted raft.NodeSet
	isOver  bool                       // isOver is true if the counter has moved on to a later term.
	summary []string                   // summary holds the sentences that come first if counted is not a quorum.
	explain func(raft.NodeID) []string // explain says why a voter has not been counted.
}

// requireQuorum adds the condition that t has counted a quorum, which reads metText or unmetText, and reports whether
// it is met. Raft tolerates the loss of a minority, so the reasons start with the
// unreachable voters only if no quorum is possible without them.
func (c *checklist) requireQuorum(metText, unmetText string, t tally) bool {
	if t.config.IsQuorum(t.counted) {
		c.pass(metText)
		return true
	}
	c.fail(unmetText, t.summary...)

	voters := t.config.AllVoters()
	unreachable, otherReasons := c.explainUncounted(t)
	if t.config.IsQuorum(voters &^ unreachable) {
		c.addReasons(otherReasons...)
	}
	c.addReasons(c.describeUnreachable(t.counter, unreachable)...)

	// During joint consensus, a learner that is also an old voter still counts.
	nonVoting := t.config.Learners &^ t.config.Old
	for _, id := range (t.counted & nonVoting).IDs() {
		c.addReasons(say("%s is a learner, so it does not count.", id))
	}

	counted, quorum := listNodes(t.counted&voters), describeQuorum(t.config)
	if t.isOver {
		c.addReasons(say("Votes received: %s (%s).", counted, quorum))
	} else {
		c.addReasons(say("So far: %s (%s).", counted, quorum))
	}
	return false
}

// explainUncounted examines the voters that t has not counted. It returns those whose only explanation is that they are
// unreachable, and the reasons for the others.
func (a *advisor) explainUncounted(t tally) (unreachable raft.NodeSet, otherReasons []string) {
	var explained []voterReason
	uncounted := t.config.AllVoters() &^ t.counted
	for _, id := range a.selectNodes(uncounted, anyNode).IDs() {
		reasons := t.explain(id)
		if len(reasons) == 0 {
			continue
		}

		if slices.Equal(reasons, a.describeLinks(t.counter, id)) {
			unreachable = unreachable.With(id)
			continue
		}

		if len(explained) > 0 {
			reasons = reasons[:1] // The remaining sentences are usually like those about the first voter.
		}
		for _, text := range reasons {
			explained = append(explained, voterReason{voter: id, text: text})
		}
	}
	return unreachable, mergeReasons(explained)
}

// describeQuorum returns a clause such as "a majority requires 2 of 3 nodes".
func describeQuorum(config raft.Configuration) string {
	count := func(voters raft.NodeSet) string { return fmt.Sprintf("%d of %d", voters.Len()/2+1, voters.Len()) }
	if config.Old != 0 {
		return fmt.Sprintf("joint consensus requires %s old voters and %s new voters",
			count(config.Old), count(config.Voters))
	}
	return fmt.Sprintf("a majority requires %s nodes", count(config.Voters))
}

// describeRole says that the node id is down or paused, or else gives its role and term.
func (a *advisor) describeRole(id raft.NodeID) string {
	switch n := a.node(id); {
	case !n.Up:
		return say("%s is down.", id)
	case n.Paused != trace.NotPaused:
		return say("%s is paused.", id)
	default:
		return say("%s is a %s in term %d.", id, n.Role, n.CurrentTerm)
	}
}

// describeStopped says that the node id is down or paused, or returns nil if it is running.
func (a *advisor) describeStopped(id raft.NodeID) []string {
	if a.running.Has(id) {
		return nil
	}
	return []string{a.describeRole(id)}
}

// describeLink returns the reason why a new message cannot travel between the given nodes, or nil if it can.
func (a *advisor) describeLink(from, to raft.NodeID) []string {
	switch {
	case !a.running.Has(to):
		return []string{a.describeRole(to)}
	case a.state.Links[from][to] != trace.Open:
		return []string{say("The link from %s to %s is cut.", from, to)}
	}
	return nil
}

// describeLinks returns the reason why from cannot send a message to the node to and get a reply, or nil if it can.
func (a *advisor) describeLinks(from, to raft.NodeID) []string {
	if reason := a.describeLink(from, to); reason != nil || !a.running.Has(from) {
		return reason
	}
	return a.describeLink(to, from)
}

// describeUnreachable is like describeLinks for several nodes. It returns at most one sentence, because a cluster may
// tolerate each fault alone.
func (a *advisor) describeUnreachable(from raft.NodeID, nodes raft.NodeSet) []string {
	var reasons []string
	remaining := a.selectNodes(nodes, anyNode)

	// Several nodes with the same fault share one clause.
	if down := a.selectNodes(remaining, isDown); down.Len() > 1 {
		reasons = append(reasons, say("%s are down.", listNodes(down)))
		remaining &^= down
	}
	isCutOff := func(n *trace.NodeState) bool { return a.state.Links[from][n.ID] != trace.Open }
	if cut := a.selectNodes(remaining&a.running, isCutOff); cut.Len() > 1 {
		reasons = append(reasons, say("The links from %s to %s are cut.", from, listNodes(cut)))
		remaining &^= cut
	}

	running := remaining & a.running
	stopped := remaining &^ a.running
	for _, id := range slices.Concat(running.IDs(), stopped.IDs()) {
		reasons = append(reasons, a.describeLinks(from, id)...)
	}

	if len(reasons) == 0 {
		return nil
	}
	return []string{joinSentences(reasons)}
}

// joinSentences combines sentences into one, with "and" between them.
func joinSentences(sentences []string) string {
	clauses := make([]string, len(sentences))
	for i, text := range sentences {
		clauses[i] = sentence.ToClause(text)
	}
	return sentence.Capitalize(strings.Join(clauses, ", and ")) + "."
}

// isSlow reports whether a latency of ms milliseconds is worth mentioning.
func (a *advisor) isSlow(ms int64) bool {
	return a.state.Running && ms > a.cluster.Timers().Heartbeat
}

// describeHeldMessage says that from is waiting for its disk, if that holds back a message to the node to.
func (a *advisor) describeHeldMessage(from, to raft.NodeID) []string {
	isForReceiver := func(m raft.Message) bool { return m.To == to }
	if a.node(from).Disk.Writes == 0 || !slices.ContainsFunc(a.cluster.HeldMessages(from), isForReceiver) {
		return nil
	}
	return a.describeDisk(from)
}

// describeDisk says that the node is waiting for its disk. The caller must have checked that it is.
func (a *advisor) describeDisk(id raft.NodeID) []string {
	if ms := a.cluster.NodeConfig(id).DiskLatency[1]; a.isSlow(ms) {
		return []string{say("%s is waiting for its disk, which takes up to %d ms.", id, ms)}
	}
	return []string{say("%s is waiting for its disk.", id)}
}

// eventsPerYield is the number of events that a scan of the journal reads between two calls of yield.
const eventsPerYield = 1024

func (a *advisor) event(seq int) *trace.Event {
	if a.yield != nil && seq%eventsPerYield == 0 {
		a.yield()
	}
	return a.run.Journal().Event(seq)
}

// countEvents returns the number of events after event seq that satisfy matches.
func (a *advisor) countEvents(seq int, matches func(*trace.Event) bool) (count int) {
	for seq++; seq <= a.state.Seq; seq++ {
		if matches(a.event(seq)) {
			count++
		}
	}
	return count
}

// findLastEvent returns the latest event that satisfies matches, or nil.
func (a *advisor) findLastEvent(matches func(*trace.Event) bool) *trace.Event {
	for seq := a.state.Seq; seq > 0; seq-- {
		if e := a.event(seq); matches(e) {
			return e
		}
	}
	return nil
}

// findFirstEvent returns the earliest event after event seq that satisfies matches, or nil.
func (a *advisor) findFirstEvent(seq int, matches func(*trace.Event) bool) *trace.Event {
	for seq++; seq <= a.state.Seq; seq++ {
		if e := a.event(seq); matches(e) {
			return e
		}
	}
	return nil
}
