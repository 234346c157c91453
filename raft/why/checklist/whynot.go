package checklist

import (
	"errors"
	"fmt"
	"slices"

	"raftplay/raft"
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

// Answer is a checklist of the conditions for something to happen.
type Answer struct {
	Title      string      `json:"title"`           // Title is the question in words.
	Fact       string      `json:"fact,omitempty"`  // Fact says that the thing has happened. If it is set, there are no conditions.
	Conditions []Condition `json:"conditions"`      // Conditions ends with the first condition that is not met.
	Round      *Round      `json:"round,omitempty"` // Round is a pattern that the run keeps repeating instead, or nil.
	// Cause holds sentences that give the cause and the trials that confirm it, or that say that no cause is confirmed. It is empty if Fact is set.
	Cause  []string `json:"cause,omitempty"`
	Remedy Hint     `json:"remedy,omitzero"` // Remedy is a way forward that worked on a copy of the cluster, if one was found.
}

// Condition is one item of a checklist.
type Condition struct {
	Text    string   `json:"text"` // Text is a true statement. If the condition is not met, it says what is the case instead.
	Met     bool     `json:"met"`
	Details []string `json:"details,omitempty"` // Details are sentences that give the evidence.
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
	if seq != run.Journal().Len() || !run.HasHistory() {
		var err error
		if run, err = run.Fork(seq); err != nil {
			return Answer{}, err
		}
	}
	state := run.Journal().StateAt(seq)
	exists := func(id raft.NodeID) bool { return id != raft.None && int(id) < len(state.Nodes) }
	needsIndex := q.Topic == Entry || q.Topic == Commit || q.Topic == Apply
	needsNode := needsIndex || q.Topic == Win || q.Topic == Vote
	switch {
	case needsNode && !exists(q.Node):
		return Answer{}, fmt.Errorf("unknown node N-%d (expected N-1 to N-%d)", q.Node, len(state.Nodes)-1)
	case q.Topic == Vote && !exists(q.Candidate):
		return Answer{}, fmt.Errorf("unknown candidate N-%d (expected N-1 to N-%d)", q.Candidate, len(state.Nodes)-1)
	case needsIndex && q.Index == 0:
		return Answer{}, errors.New("invalid log index 0; indexes start at 1")
	}
	c := &checklist{advisor: newAdvisor(run, state), Answer: Answer{Conditions: []Condition{}}}
	c.yield = yield
	var diagnosis stall.Diagnosis
	switch q.Topic {
	case Entry, Commit, Apply:
		c.explainEntry(q.Topic, c.node(q.Node), q.Index)
	case Win:
		c.explainWin(c.node(q.Node))
	case Vote:
		c.explainVote(q.Node, q.Candidate)
	case Leader:
		diagnosis = c.diagnose(stableLeader, maxEvents)
		c.explainLeader(diagnosis)
	case Request:
		if !c.explainRequest(q.Request) {
			return Answer{}, fmt.Errorf("request %s has not been sent by event %d", q.Request, seq)
		}
	default:
		return Answer{}, fmt.Errorf("unknown topic %q: use entry, commit, apply, win, vote, leader or request", q.Topic)
	}
	if c.Fact != "" {
		return c.Answer, nil
	}
	target := c.findTarget(q)
	if q.Topic != Leader {
		diagnosis = c.diagnose(target, maxEvents)
	}
	c.addCause(q, target, diagnosis)
	return c.Answer, nil
}

// checklist builds an [Answer]. Its methods whose names start with "require" add conditions, and
// report whether all of them are met.
type checklist struct {
	*advisor
	Answer
	stallLead []string // stallLead restates the unmet condition for a hint, which shows only that condition's details.
}

// say formats a sentence of a checklist. The tests find each call to say in the source. They require that each
// format string has a claim in claims_test.go that checks the sentence, and that random runs produce the
// sentence.
var say = fmt.Sprintf

// require adds a condition and returns met. The condition reads metText if it is met. Otherwise it reads unmetText
// and has the details.
func (c *checklist) require(met bool, metText, unmetText string, details ...string) bool {
	if !met {
		return c.fail(unmetText, details...)
	}
	c.pass(metText)
	return true
}

// pass adds a condition that is met.
func (c *checklist) pass(fact string) {
	c.Conditions = append(c.Conditions, Condition{Text: fact, Met: true})
}

// fail adds a condition that is not met, and returns false. fact says what is the case instead, and details say why.
func (c *checklist) fail(fact string, details ...string) bool {
	c.Conditions = append(c.Conditions, Condition{Text: fact})
	c.addDetails(details...)
	return false
}

// addDetails adds sentences to the latest condition, except those that it already has.
func (c *checklist) addDetails(details ...string) {
	last := &c.Conditions[len(c.Conditions)-1]
	for _, text := range details {
		if !slices.Contains(last.Details, text) {
			last.Details = append(last.Details, text)
		}
	}
}

func (c *checklist) requireRunning(id raft.NodeID) bool {
	return c.require(c.running.Has(id), say("%s is running", id), say("%s is not running", id), c.describeRole(id))
}

// requireQuorum requires that set is a quorum of config. If it is not, it shows the sentences in summary and, for each voter
// that is missing, the sentences that obstacle returns.
func (c *checklist) requireQuorum(metText, unmetText string, config raft.Configuration, set raft.NodeSet, summary []string,
	obstacle func(raft.NodeID) []string) bool {
	met := c.require(config.IsQuorum(set), metText, unmetText)
	c.addDetails(say("So far: %s (%s).", listNodes(set&config.AllVoters()), describeQuorum(config)))
	if met {
		return true
	}
	c.addDetails(summary...)
	for _, id := range (set & config.Learners &^ config.Old).IDs() {
		c.addDetails(say("%s is a learner, so it does not count.", id))
	}
	for _, id := range c.selectNodes(config.AllVoters()&^set, anyNode).IDs() {
		c.addDetails(obstacle(id)...)
	}
	return false
}

// describeQuorum returns a clause such as "a majority requires 2 of 3 nodes".
func describeQuorum(config raft.Configuration) string {
	count := func(voters raft.NodeSet) string { return fmt.Sprintf("%d of %d", voters.Len()/2+1, voters.Len()) }
	if config.Old != 0 {
		return fmt.Sprintf("joint consensus requires %s old voters and %s new voters", count(config.Old), count(config.Voters))
	}
	return fmt.Sprintf("a majority requires %s nodes", count(config.Voters))
}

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

// describeDisk says that the node has unflushed writes, if it does.
func (a *advisor) describeDisk(id raft.NodeID) []string {
	if a.node(id).Disk.Writes == 0 {
		return nil
	}
	return []string{say("%s is waiting for its disk.", id)}
}

// describeFollower returns the reason why the node id cannot promptly acknowledge a message from leader, if there is one.
func (a *advisor) describeFollower(leader *trace.NodeState, id raft.NodeID) []string {
	if reason := slices.Concat(a.describeLink(leader.ID, id), a.describeLink(id, leader.ID)); reason != nil {
		return reason[:1]
	}
	if a.node(id).CurrentTerm > leader.CurrentTerm {
		return []string{say("%s is in a later term than %s, so it rejects that leader.", id, leader.ID)}
	}
	return a.describeDisk(id)
}

// eventsPerYield is the number of events that a scan of the journal reads between two calls of yield.
const eventsPerYield = 1024

func (a *advisor) event(seq int) *trace.Event {
	if a.yield != nil && seq%eventsPerYield == 0 {
		a.yield()
	}
	return a.run.Journal().Event(seq)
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
