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
	Summary string `json:"summary"` // Summary is a sentence that says how often the round has happened.
	// Steps are sentences, in the order of the last complete round. Other events can occur between them.
	Steps []string `json:"steps"`
	Count int      `json:"count"`
}

const (
	maxRecentEvents = 20_000 // maxRecentEvents limits how far back the journal is read.
	minRounds       = 3      // minRounds is the number of rounds that make a pattern.
)

// interferences are the kinds of event that change the conditions under which the nodes run.
var interferences = []trace.Kind{
	trace.Network, trace.Crash, trace.Fault, trace.Restart, trace.Wipe, trace.Edit, trace.Pause, trace.Resume,
	trace.Configure, trace.ConfigureLink, trace.ConfigureNetwork, trace.AddNode,
}

func isInterference(e *trace.Event) bool { return slices.Contains(interferences, e.Kind) }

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

func (h history) keepsLosingLeaders() bool { return h.losses > 1 }

// readHistory summarizes the recent events since the last interference, such as a crash or a change of settings. It
// returns the zero history if the run has released its events.
func (a *advisor) readHistory() (h history) {
	if !a.run.HasHistory() {
		return history{}
	}

	first := max(a.state.Seq-maxRecentEvents, 1)
	start := a.stateAt(first)
	leaders := findLeaders(start)
	undisturbedSince := start.Time
	lastLeaderTime := start.Time // An interference does not reset this time.

	for seq := first + 1; seq <= a.state.Seq; seq++ {
		e := a.event(seq)
		oldLeaders := leaders
		leaders = updateLeaders(oldLeaders, e)
		if oldLeaders != 0 {
			lastLeaderTime = e.Time
		}

		if isInterference(e) {
			h = history{}
			undisturbedSince = e.Time
			continue
		}
		deposed := oldLeaders &^ leaders
		h.losses += deposed.Len()
		if s := a.describeStep(e, oldLeaders, leaders); s.text != "" {
			h.steps = append(h.steps, s)
		}
	}

	h.ms = a.state.Time - undisturbedSince
	if leaders == 0 {
		h.leaderlessMs = a.state.Time - lastLeaderTime
	}
	return h
}

// findLeaders returns the nodes that are up and consider themselves leaders.
func findLeaders(state *trace.State) (leaders raft.NodeSet) {
	for _, n := range state.Nodes[1:] {
		if n.Up && n.Role == raft.Leader {
			leaders = leaders.With(n.ID)
		}
	}
	return leaders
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
	m := &raft.Message{} // If e handles no message, the zero message matches no type below.
	if e.Kind == trace.Handle {
		m = a.run.Journal().Message(e.Message).Message
	}

	var involved raft.NodeSet
	for _, id := range []raft.NodeID{e.Node, m.From, m.To} {
		if id != raft.None && !id.IsClient() {
			involved = involved.With(id)
		}
	}
	describe := func(s significance, format string, args ...any) step {
		return step{text: fmt.Sprintf(format, args...), nodes: involved, significance: s, time: e.Time}
	}

	stepsDown := before&^after != 0
	isElected := after&^before != 0
	hasEffect := len(e.Changes) > 0 || len(e.NewMessages) > 0
	isReply := m.Type == raft.PreVoteReply || m.Type == raft.RequestVoteReply || m.Type == raft.AppendEntriesReply
	switch {
	case stepsDown && e.Kind == trace.Handle:
		return describe(lostLeader, "%s receives %s from %s and steps down.", e.Node, m.Type, m.From)
	case stepsDown:
		return describe(lostLeader, "%s steps down.", e.Node)
	case isElected:
		return describe(consequence, "%s becomes leader.", e.Node)
	case e.Kind == trace.Timeout && !before.Has(e.Node) && hasEffect:
		return describe(newElection, "The election timer of %s expires.", e.Node)
	case isReply && !m.OK:
		return describe(rejection, "%s receives a rejection from %s (%s).", m.To, m.From, m.Type)
	case m.Type == raft.InstallSnapshot:
		return describe(snapshot, "%s receives InstallSnapshot from %s.", m.To, m.From)
	}
	return step{}
}

// findRound returns the pattern that the run has been repeating since the last interference, or nil if there is none.
// For a question about one node's log, it considers only the steps that involve that node, unless the node is a leader.
func (a *advisor) findRound(q Question) *Round {
	h := a.readHistory()
	isAboutLog := q.Index != 0
	if isAboutLog && a.node(q.Node).Role != raft.Leader {
		h.steps = slices.DeleteFunc(h.steps, func(s step) bool { return !s.nodes.Has(q.Node) })
	}

	// The anchor is the repeating step with which each round starts. It must still occur in the second half of the
	// history, because the pattern has otherwise ended.
	halfway := a.state.Time - h.ms/2
	anchor := findAnchor(h.steps, halfway)
	if anchor.text == "" {
		return nil
	}
	rounds := splitRounds(h.steps, anchor.text)
	completeRounds := rounds[:len(rounds)-1]
	steps := findCommonSteps(completeRounds)
	count := countRoundsWith(rounds, steps)

	const minSteps = 2
	if count < minRounds || len(steps) < minSteps {
		return nil
	}

	// A cycle that consists only of election timeouts does not explain the stall.
	isInformative := func(s step) bool { return s.significance != newElection && slices.Contains(steps, s.text) }
	if !slices.ContainsFunc(h.steps, isInformative) {
		return nil
	}

	summary := fmt.Sprintf("This cycle has occurred %d times in the last %d ms.", count, h.ms)
	if h.ms == 0 {
		summary = fmt.Sprintf("This cycle has occurred %d times.", count)
	}
	return &Round{Summary: summary, Steps: steps, Count: count}
}

// countRoundsWith returns the number of rounds that contain all of steps.
func countRoundsWith(rounds [][]string, steps []string) (count int) {
	for _, round := range rounds {
		isMissing := func(text string) bool { return !slices.Contains(round, text) }
		if !slices.ContainsFunc(steps, isMissing) {
			count++
		}
	}
	return count
}

// findAnchor returns the most significant and then the most frequent step that repeats and has occurred at
// the time since or later.
func findAnchor(steps []step, since int64) (anchor step) {
	counts := map[string]int{}
	for _, s := range steps {
		counts[s.text]++
	}

	for _, s := range steps {
		isEligible := s.significance != consequence && s.time >= since && counts[s.text] >= minRounds
		if !isEligible {
			continue
		}
		bySignificance := cmp.Compare(s.significance, anchor.significance)
		byFrequency := cmp.Compare(counts[s.text], counts[anchor.text])
		if cmp.Or(bySignificance, byFrequency) > 0 {
			anchor = s
		}
	}
	return anchor
}

// splitRounds returns the distinct steps from each occurrence of anchor up to the next one. The last
// round may be incomplete.
func splitRounds(steps []step, anchor string) (rounds [][]string) {
	var round []string // round is nil until the first anchor.
	for _, s := range steps {
		switch {
		case s.text == anchor:
			if round != nil {
				rounds = append(rounds, round)
			}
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
	// that step, which would make the other steps look rare. They are ignored if a third of the rounds remain.
	isBurst := func(round []string) bool { return len(round) == 1 }
	withoutBursts := slices.DeleteFunc(slices.Clone(rounds), isBurst)
	if 3*len(withoutBursts) >= len(rounds) {
		rounds = withoutBursts
	}

	counts := map[string]int{}
	for _, text := range slices.Concat(rounds...) {
		counts[text]++
	}

	isRare := func(text string) bool { return 4*counts[text] < 3*len(rounds) }
	lastRound := rounds[len(rounds)-1]
	return slices.DeleteFunc(slices.Clone(lastRound), isRare)
}
