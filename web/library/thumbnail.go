package library

import (
	"maps"
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
)

// Limits on what fits in a thumbnail, and on the work of finding one.
const (
	thumbnailNodes   = 9
	thumbnailColumns = 5 // log indexes
	thumbnailArrows  = 5
	thumbnailEvents  = 1000 // only this many events at the start of a run are considered
)

// thumbnailKind is the view that a thumbnail shows.
type thumbnailKind string

const (
	ringThumbnail     thumbnailKind = "ring"
	logsThumbnail     thumbnailKind = "logs"
	sequenceThumbnail thumbnailKind = "sequence"
)

// thumbnail describes one moment of a run for a card in the catalog. The page draws it, so that it
// follows the color theme.
type thumbnail struct {
	Kind  thumbnailKind   `json:"kind"`
	Nodes []thumbnailNode `json:"nodes"`
	// Arrows holds the pending messages in a ring, or the latest messages in a sequence.
	Arrows []thumbnailArrow `json:"arrows,omitempty"`
}

type thumbnailNode struct {
	Role raft.Role `json:"role"`
	Term raft.Term `json:"term"`
	Down bool      `json:"down,omitempty"`

	CutOff    bool        `json:"cutOff,omitempty"`    // ring: the node cannot reach a majority of the nodes
	Log       []raft.Term `json:"log,omitempty"`       // logs: each column's term, or 0 for an entry in the snapshot
	Committed int         `json:"committed,omitempty"` // logs: number of columns that the node knows to be committed
	RoleSince int         `json:"roleSince,omitempty"` // sequence: number of arrows before the node entered its role
}

type thumbnailArrow struct {
	From raft.NodeID `json:"from"` // 0 for a client
	To   raft.NodeID `json:"to"`   // 0 for a client
	Type string      `json:"type"` // see [raft.MessageKind.Code]
	Lost bool        `json:"lost,omitempty"`

	id  trace.MessageID
	seq int // the event that created the message
}

// clientLane stands for every client in a thumbnailArrow.
const clientLane raft.NodeID = 0

func (a thumbnailArrow) involvesClient() bool { return a.From == clientLane || a.To == clientLane }

// joinsSameNodes reports whether a and b connect the same two nodes, in either direction.
func (a thumbnailArrow) joinsSameNodes(b thumbnailArrow) bool {
	isSame := a.From == b.From && a.To == b.To
	isReversed := a.From == b.To && a.To == b.From
	return isSame || isReversed
}

// thumbnailKinds maps a tag to the view that shows its topic best.
var thumbnailKinds = map[string]thumbnailKind{
	"partition":  ringThumbnail,
	"membership": ringThumbnail,
	"terms":      ringThumbnail,
	"crash":      ringThumbnail,

	"replication": logsThumbnail,
	"commit":      logsThumbnail,
	"recovery":    logsThumbnail,
	"snapshots":   logsThumbnail,
	"safety":      logsThumbnail,

	"clients":    sequenceThumbnail,
	"reads":      sequenceThumbnail,
	"durability": sequenceThumbnail,
	"transfer":   sequenceThumbnail,
	"timers":     sequenceThumbnail,
}

// newThumbnail returns the most eventful moment of the run that player has played, in the view that
// suits the scenario's tags. If the run violates an invariant, it returns the moment of the first
// violation. A lesson's thumbnail is not later than its first question or task.
func newThumbnail(s *lang.Scenario, player *lang.Player) *thumbnail {
	journal := player.Run().Journal()
	first, last := chooseEventRange(s, player)

	best, score := findThumbnail(journal, chooseThumbnailKind(s), first, last)
	if score == 0 { // The logs are empty, or no message was sent.
		best, _ = findThumbnail(journal, ringThumbnail, first, last)
	}
	return best
}

// chooseThumbnailKind returns the view for the first tag of s that has one, or else a view that suits the cluster's
// size.
func chooseThumbnailKind(s *lang.Scenario) thumbnailKind {
	for _, tag := range s.Tags {
		if kind, found := thumbnailKinds[tag]; found {
			return kind
		}
	}
	if s.Config.Nodes <= 3 { // A small election is clearer as a sequence of messages.
		return sequenceThumbnail
	}
	return ringThumbnail
}

// chooseEventRange returns the inclusive range of events from which the thumbnail of s may be taken. The first
// violation of an invariant is preferred, unless a question or task precedes it.
func chooseEventRange(s *lang.Scenario, player *lang.Player) (first, last int) {
	journal := player.Run().Journal()
	first, last = 1, min(journal.Len(), thumbnailEvents)

	violations := player.Violations()
	switch {
	case len(violations) > 0 && violations[0].Event <= last:
		first, last = violations[0].Event, violations[0].Event
	case s.Challenge != nil && !s.Challenge.FollowsLesson:
		first = last // The card shows the position from which the reader starts.
	}

	// End the range at the first question or task, because a later picture could reveal its answer. Ignore those before
	// the first election, because a picture from that time shows only idle followers.
	election := findFirstElection(journal, last)
	for _, pause := range listPauses(player) {
		if election <= pause && pause < last {
			first, last = 1, pause
		}
	}
	return first, last
}

// listPauses returns the events at which player has reached a question or a task.
func listPauses(player *lang.Player) []int {
	var pauses []int
	for _, q := range player.AskedQuestions() {
		pauses = append(pauses, q.Event)
	}
	for _, task := range player.ReachedTasks() {
		pauses = append(pauses, task.Event)
	}
	return pauses
}

// findFirstElection returns the first event at which a node becomes a candidate, or last if no
// earlier event does.
func findFirstElection(journal *trace.Journal, last int) int {
	for seq := 1; seq < last; seq++ {
		if role, _ := journal.Event(seq).Value(trace.Role); raft.Role(role) == raft.Candidate {
			return seq
		}
	}
	return last
}

// findThumbnail returns the thumbnail with the highest score after the events from first to last,
// and that score. It prefers the earliest of equal thumbnails.
func findThumbnail(journal *trace.Journal, kind thumbnailKind, first, last int) (best *thumbnail, bestScore int) {
	state := trace.NewState(journal.Nodes())
	var recent []thumbnailArrow
	var roleChanged [raft.MaxNodes + 1]int // the event at which each node entered its role

	for seq := 1; seq <= last; seq++ {
		e := journal.Event(seq)
		state.Apply(e)
		if _, changed := e.Value(trace.Role); changed {
			roleChanged[e.Node] = seq
		}
		recent = updateRecentArrows(recent, e)
		if seq < first {
			continue
		}

		if seq < last && isMidTransition(journal, seq) {
			continue
		}

		t, score := drawThumbnail(kind, state, recent, roleChanged[1:]) // Node IDs start at 1.
		if best == nil || score > bestScore {
			best, bestScore = t, score
		}
	}
	return best, bestScore
}

// isMidTransition reports whether event seq, which must not be the last, is in the middle of a broadcast or of the
// cluster's startup. During the startup, the remaining nodes look crashed.
func isMidTransition(journal *trace.Journal, seq int) bool {
	next := journal.Event(seq + 1).Kind
	return next == trace.Send || next == trace.Start
}

// drawThumbnail returns the thumbnail of state in the given view, with a score that is higher for a more eventful
// picture. recent holds the latest messages, and roleChanged[i] is the event at which node i+1 entered its role.
func drawThumbnail(
	kind thumbnailKind, state *trace.State, recent []thumbnailArrow, roleChanged []int,
) (t *thumbnail, score int) {
	t = &thumbnail{Kind: kind}
	nodes := state.Nodes[1:] // Node IDs start at 1.
	for _, n := range nodes[:min(len(nodes), thumbnailNodes)] {
		t.Nodes = append(t.Nodes, thumbnailNode{Role: n.Role, Term: n.CurrentTerm, Down: !n.Up})
	}

	switch kind {
	case ringThumbnail:
		score = t.drawRing(state, recent)
	case logsThumbnail:
		score = t.drawLogs(state)
	case sequenceThumbnail:
		score = t.drawSequence(recent, roleChanged)
	}
	return t, score
}

// updateRecentArrows returns the arrows of the latest messages after e, given those before it.
func updateRecentArrows(recent []thumbnailArrow, e *trace.Event) []thumbnailArrow {
	lane := func(id raft.NodeID) raft.NodeID {
		if id >= raft.Client {
			return clientLane
		}
		return id
	}
	for _, m := range e.NewMessages {
		from, to := lane(m.From), lane(m.To)
		isVisible := max(from, to) <= thumbnailNodes && from != to
		if isVisible {
			recent = append(recent, thumbnailArrow{From: from, To: to, Type: m.Type.Kind().Name, id: m.ID, seq: e.Seq})
		}
	}

	isLoss := e.Kind == trace.Lose || e.Kind == trace.Drop
	for i := range recent {
		if isLoss && recent[i].id == e.Message {
			recent[i].Lost = true
		}
	}
	return recent[max(0, len(recent)-thumbnailArrows):]
}

// drawRing marks the nodes that are cut off, and adds the recent messages that are still pending on
// open links. It returns the thumbnail's score.
func (t *thumbnail) drawRing(state *trace.State, recent []thumbnailArrow) (score int) {
	clusterSize := len(state.Nodes) - 1 // Node IDs start at 1.
	majority := clusterSize/2 + 1
	for i := range t.Nodes {
		reachable := state.ReachableNodes(raft.NodeID(i + 1))
		t.Nodes[i].CutOff = reachable.Len() < majority
	}

	for _, arrow := range recent {
		if arrow.involvesClient() {
			continue
		}
		isInFlight := state.Links[arrow.From][arrow.To] == trace.Open && state.FindPending(arrow.id) != nil
		if isInFlight && !slices.ContainsFunc(t.Arrows, arrow.joinsSameNodes) {
			t.Arrows = append(t.Arrows, arrow)
		}
	}
	return t.scoreRing()
}

// scoreRing rates how eventful a ring is. It favors several leaders or candidates, a partition and crashed nodes.
func (t *thumbnail) scoreRing() int {
	const (
		nodePoints      = 3
		leaderPoints    = 5
		candidatePoints = 3
		partitionPoints = 6
		crashPoints     = 8
		maxCounted      = 2 // Further candidates or arrows earn nothing.
	)

	runningByRole := map[raft.Role]int{}
	var hasPartition, hasCrash bool
	for _, n := range t.Nodes {
		if n.CutOff {
			hasPartition = true
		}
		if n.Down {
			hasCrash = true
		} else {
			runningByRole[n.Role]++
		}
	}

	score := nodePoints * len(t.Nodes)
	score += leaderPoints * runningByRole[raft.Leader]
	score += candidatePoints * min(runningByRole[raft.Candidate], maxCounted)
	score += min(len(t.Arrows), maxCounted)
	if hasPartition {
		score += partitionPoints
	}
	if hasCrash {
		score += crashPoints
	}
	return score
}

// drawLogs adds the last columns of the logs. The score favors conflicts, logs of different lengths
// and several terms, and is 0 if all logs are empty.
func (t *thumbnail) drawLogs(state *trace.State) (score int) {
	const (
		columnPoints   = 2
		conflictPoints = 4 // for each term in a column beyond the first
		raggedPoints   = 2 // for a column that some log does not reach
	)

	var last raft.Index
	for i := range t.Nodes {
		last = max(last, state.Nodes[i+1].Log.LastIndex())
	}
	columns := min(last, thumbnailColumns)
	first := last - columns + 1

	allTerms := map[raft.Term]bool{}
	for index := first; index <= last; index++ {
		terms, isRagged := t.drawColumn(state, index)
		maps.Copy(allTerms, terms)
		score += columnPoints + conflictPoints*(len(terms)-1)
		if isRagged {
			score += raggedPoints
		}
	}
	return score + len(allTerms)
}

// drawColumn adds each node's entry at index. It returns the set of their terms, and whether some log ends before
// index.
func (t *thumbnail) drawColumn(state *trace.State, index raft.Index) (terms map[raft.Term]bool, isRagged bool) {
	terms = map[raft.Term]bool{}
	for i := range t.Nodes {
		source := &state.Nodes[i+1] // Node IDs start at 1.
		if index > source.Log.LastIndex() {
			isRagged = true
			continue
		}

		var term raft.Term // It stays 0 for an entry in the snapshot.
		if index >= source.Log.FirstIndex() {
			term = source.Log.EntriesFrom(index)[0].Term
		}
		terms[term] = true

		drawn := &t.Nodes[i]
		drawn.Log = append(drawn.Log, term)
		if index <= source.CommitIndex {
			drawn.Committed++
		}
	}
	return terms, isRagged
}

// drawSequence adds the recent messages, and counts those that precede each node's current role. roleChanged[i] is the
// event at which t.Nodes[i] entered that role. drawSequence returns the thumbnail's score.
func (t *thumbnail) drawSequence(recent []thumbnailArrow, roleChanged []int) (score int) {
	t.Arrows = slices.Clone(recent)
	for i := range t.Nodes {
		for _, arrow := range recent {
			if arrow.seq < roleChanged[i] {
				t.Nodes[i].RoleSince++
			}
		}
	}
	return t.scoreSequence()
}

// scoreSequence rates how eventful a sequence is. It favors client messages, lost messages and role changes, and
// returns 0 if there are no messages.
func (t *thumbnail) scoreSequence() (score int) {
	const (
		roleChangePoints = 2
		arrowPoints      = 3
		clientPoints     = 3
		lossPoints       = 1
	)

	for _, n := range t.Nodes {
		changesBetweenArrows := n.RoleSince > 0 && n.RoleSince < len(t.Arrows)
		if changesBetweenArrows && n.Role != raft.Follower {
			score += roleChangePoints
		}
	}

	for _, arrow := range t.Arrows {
		score += arrowPoints
		if arrow.involvesClient() {
			score += clientPoints
		}
		if arrow.Lost {
			score += lossPoints
		}
	}
	return score
}
