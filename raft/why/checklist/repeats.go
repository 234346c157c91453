package checklist

import (
	"cmp"
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// Round is one round of a pattern that repeats in a run.
type Round struct {
	Summary string   `json:"summary"` // Summary is a sentence that says how often the round has happened.
	Steps   []string `json:"steps"`   // Steps are sentences, in the order of the last complete round. Other events can occur between them.
	Count   int      `json:"count"`
}

const (
	maxRecentEvents = 20_000 // maxRecentEvents limits how far back the journal is read.
	minRounds       = 3      // minRounds is the number of rounds that make a pattern.
)

// interferences are the kinds of event that change the conditions under which the nodes run.
var interferences = []trace.Kind{trace.Network, trace.Crash, trace.Fault, trace.Restart, trace.Wipe, trace.Edit, trace.Pause, trace.Resume,
	trace.Configure, trace.ConfigureLink, trace.ConfigureNetwork, trace.AddNode}

// significance ranks the steps of a round. A round is built around its most significant step that repeats.
type significance int

const (
	consequence significance = iota // A consequence appears only in a round that is built around another step.
	rejection
	snapshot
	newElection
	lostLeader
)

// step is an event, described without the terms and indexes that differ from round to round.
type step struct {
	text         string
	nodes        raft.NodeSet
	significance significance
	time         int64
}

// history summarizes the events since the last interference.
type history struct {
	steps        []step
	ms           int64 // ms is the time that those events span.
	losses       int   // losses is the number of times that a leader stepped down.
	leaderlessMs int64 // leaderlessMs is how long no node has been a leader, which can be longer than ms.
}

// readHistory reads the end of the journal.
func (a *advisor) readHistory() (h history) {
	if !a.run.HasHistory() {
		return h
	}
	first := max(a.state.Seq-maxRecentEvents, 1)
	start := a.run.Journal().StateAt(first)
	var leaders raft.NodeSet
	for _, n := range start.Nodes[1:] {
		if n.Up && n.Role == raft.Leader {
			leaders = leaders.With(n.ID)
		}
	}
	since, lastLed := start.Time, start.Time
	for seq := first + 1; seq <= a.state.Seq; seq++ {
		e, before := a.event(seq), leaders
		if leaders = updateLeaders(leaders, e); before != 0 {
			lastLed = e.Time
		}
		if slices.Contains(interferences, e.Kind) {
			h, since = history{}, e.Time
			continue
		}
		h.losses += (before &^ leaders).Len()
		if s := a.describeStep(e, before, leaders); s.text != "" {
			h.steps = append(h.steps, s)
		}
	}
	if h.ms = a.state.Time - since; leaders == 0 {
		h.leaderlessMs = a.state.Time - lastLed
	}
	return h
}

// updateLeaders returns the nodes that are leaders after e, given those that were before it.
func updateLeaders(leaders raft.NodeSet, e *trace.Event) raft.NodeSet {
	if up, changed := e.Value(trace.Up); changed && up == 0 {
		return leaders.Without(e.Node)
	}
	switch role, changed := e.Value(trace.Role); {
	case !changed:
		return leaders
	case raft.Role(role) == raft.Leader:
		return leaders.With(e.Node)
	}
	return leaders.Without(e.Node)
}

// describeStep returns the step for e, or the zero step if e is routine. before and after are the leaders around e.
func (a *advisor) describeStep(e *trace.Event, before, after raft.NodeSet) step {
	m, nodes := &raft.Message{}, raft.NodeSet(0)
	if e.Kind == trace.Handle {
		m = a.run.Journal().Message(e.Message).Message
	}
	for _, id := range []raft.NodeID{e.Node, m.From, m.To} {
		if id != raft.None && !id.IsClient() {
			nodes = nodes.With(id)
		}
	}
	describe := func(s significance, format string, args ...any) step {
		return step{fmt.Sprintf(format, args...), nodes, s, e.Time}
	}
	isReply := slices.Contains([]raft.MessageType{raft.PreVoteReply, raft.RequestVoteReply, raft.AppendEntriesReply}, m.Type)
	switch {
	case before&^after != 0 && e.Kind == trace.Handle:
		return describe(lostLeader, "%s receives %s from %s and steps down.", e.Node, m.Type, m.From)
	case before&^after != 0:
		return describe(lostLeader, "%s steps down.", e.Node)
	case after&^before != 0:
		return describe(consequence, "%s becomes leader.", e.Node)
	case e.Kind == trace.Timeout && !before.Has(e.Node) && len(e.Changes)+len(e.NewMessages) > 0:
		return describe(newElection, "The election timer of %s expires.", e.Node)
	case isReply && !m.OK:
		return describe(rejection, "%s receives a rejection from %s (%s).", m.To, m.From, m.Type)
	case m.Type == raft.InstallSnapshot:
		return describe(snapshot, "%s receives InstallSnapshot from %s.", m.To, m.From)
	}
	return step{}
}

// findRound returns the pattern that the run has been repeating since the last interference, or nil if there is none. For a
// question about one node's log, it considers only the steps that involve that node, unless the node is a leader.
func (a *advisor) findRound(q Question) *Round {
	h := a.readHistory()
	if q.Index != 0 && a.node(q.Node).Role != raft.Leader {
		h.steps = slices.DeleteFunc(h.steps, func(s step) bool { return !s.nodes.Has(q.Node) })
	}
	anchor := findAnchor(h.steps, a.state.Time-h.ms/2)
	if anchor.text == "" {
		return nil
	}
	rounds := splitRounds(h.steps, anchor.text)
	steps, count := findCommonSteps(rounds[:len(rounds)-1]), 0
	for _, round := range rounds {
		if !slices.ContainsFunc(steps, func(text string) bool { return !slices.Contains(round, text) }) {
			count++
		}
	}
	// A cycle needs at least two steps. A cycle that consists only of election timeouts does not explain the stall.
	isInformative := func(s step) bool { return s.significance != newElection && slices.Contains(steps, s.text) }
	if count < minRounds || len(steps) < 2 || !slices.ContainsFunc(h.steps, isInformative) {
		return nil
	}
	summary := fmt.Sprintf("This cycle has occurred %d times in the last %d ms.", count, h.ms)
	if h.ms == 0 {
		summary = fmt.Sprintf("This cycle has occurred %d times.", count)
	}
	return &Round{summary, steps, count}
}

// findAnchor returns the most significant and then the most frequent step that repeats and has occurred at the time since or later.
func findAnchor(steps []step, since int64) (anchor step) {
	counts := map[string]int{}
	for _, s := range steps {
		counts[s.text]++
	}
	for _, s := range steps {
		isCandidate := s.significance != consequence && s.time >= since && counts[s.text] >= minRounds
		if isCandidate && cmp.Or(cmp.Compare(s.significance, anchor.significance), cmp.Compare(counts[s.text], counts[anchor.text])) > 0 {
			anchor = s
		}
	}
	return anchor
}

// splitRounds returns the distinct steps from each occurrence of anchor up to the next one. The last round may be incomplete.
func splitRounds(steps []step, anchor string) (rounds [][]string) {
	var round []string
	for _, s := range steps {
		switch {
		case s.text == anchor && round != nil:
			rounds, round = append(rounds, round), []string{anchor}
		case s.text == anchor:
			round = []string{anchor}
		case round != nil && !slices.Contains(round, s.text):
			round = append(round, s.text)
		}
	}
	return append(rounds, round)
}

// findCommonSteps returns the steps of the last round that occur in at least three quarters of the rounds.
func findCommonSteps(rounds [][]string) []string {
	// The first step can come in bursts, such as two snapshots for one rejection. A burst produces rounds with only
	// that step, which would make the other steps look rare.
	if full := slices.DeleteFunc(slices.Clone(rounds), func(round []string) bool { return len(round) == 1 }); 3*len(full) >= len(rounds) {
		rounds = full
	}
	counts := map[string]int{}
	for _, text := range slices.Concat(rounds...) {
		counts[text]++
	}
	return slices.DeleteFunc(slices.Clone(rounds[len(rounds)-1]), func(text string) bool { return 4*counts[text] < 3*len(rounds) })
}
