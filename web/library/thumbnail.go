package library

import (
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
	Kind   thumbnailKind    `json:"kind"`
	Nodes  []thumbnailNode  `json:"nodes"`
	Arrows []thumbnailArrow `json:"arrows,omitempty"` // pending messages in a ring, or the latest messages in a sequence
}

type thumbnailNode struct {
	Role raft.Role `json:"role"`
	Term raft.Term `json:"term"`
	Down bool      `json:"down,omitempty"`

	CutOff    bool        `json:"cutOff,omitempty"`    // ring: the node cannot reach a majority of the nodes
	Log       []raft.Term `json:"log,omitempty"`       // logs: the term in each column, or 0 for an entry in the snapshot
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

// thumbnailKinds maps a tag to the view that shows its topic best.
var thumbnailKinds = map[string]thumbnailKind{
	"partition": ringThumbnail, "membership": ringThumbnail, "terms": ringThumbnail, "crash": ringThumbnail,
	"replication": logsThumbnail, "commit": logsThumbnail, "recovery": logsThumbnail, "snapshots": logsThumbnail, "safety": logsThumbnail,
	"clients": sequenceThumbnail, "reads": sequenceThumbnail, "durability": sequenceThumbnail, "transfer": sequenceThumbnail, "timers": sequenceThumbnail,
}

// newThumbnail returns the most eventful moment of the run that player has played, in the view that
// suits the scenario's tags. If the run violates an invariant, it returns the moment of the first
// violation. A lesson's thumbnail is not later than its first question or task.
func newThumbnail(s *lang.Scenario, player *lang.Player) *thumbnail {
	kind := ringThumbnail
	if i := slices.IndexFunc(s.Tags, func(tag string) bool { return thumbnailKinds[tag] != "" }); i >= 0 {
		kind = thumbnailKinds[s.Tags[i]]
	} else if s.Config.Nodes <= 3 { // A small election is clearer as a sequence of messages.
		kind = sequenceThumbnail
	}
	journal := player.Run().Journal()
	first, last := 1, min(journal.Len(), thumbnailEvents)
	if violations := player.Violations(); len(violations) > 0 && violations[0].Event <= last {
		first, last = violations[0].Event, violations[0].Event
	} else if s.Challenge != nil && !s.Challenge.FollowsLesson { // The card shows the position from which the reader starts.
		first = last
	}
	election := findFirstElection(journal, last) // Earlier moments show only idle followers.
	var pauses []int
	for _, q := range player.AskedQuestions() {
		pauses = append(pauses, q.Event)
	}
	for _, task := range player.ReachedTasks() {
		pauses = append(pauses, task.Event)
	}
	for _, pause := range pauses {
		if pause < last && pause >= election { // A later moment could reveal the answer or the solution.
			first, last = 1, pause
		}
	}
	best, score := findThumbnail(journal, kind, first, last)
	if score == 0 { // The logs are empty, or no message was sent.
		best, _ = findThumbnail(journal, ringThumbnail, first, last)
	}
	return best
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
		// Skip the middle of a broadcast, and the startup, during which the remaining nodes look crashed.
		if seq < first || seq < last && slices.Contains([]trace.Kind{trace.Send, trace.Start}, journal.Event(seq+1).Kind) {
			continue
		}
		t := &thumbnail{Kind: kind}
		for _, n := range state.Nodes[1:min(len(state.Nodes), thumbnailNodes+1)] {
			t.Nodes = append(t.Nodes, thumbnailNode{Role: n.Role, Term: n.CurrentTerm, Down: !n.Up})
		}
		var score int
		switch kind {
		case ringThumbnail:
			score = t.drawRing(state, recent)
		case logsThumbnail:
			score = t.drawLogs(state)
		case sequenceThumbnail:
			score = t.drawSequence(recent, roleChanged[1:])
		}
		if best == nil || score > bestScore {
			best, bestScore = t, score
		}
	}
	return best, bestScore
}

// updateRecentArrows returns the arrows of the latest messages after e, given those before it.
func updateRecentArrows(recent []thumbnailArrow, e *trace.Event) []thumbnailArrow {
	lane := func(id raft.NodeID) raft.NodeID {
		if id >= raft.Client {
			return 0
		}
		return id
	}
	for _, m := range e.NewMessages {
		if from, to := lane(m.From), lane(m.To); max(from, to) <= thumbnailNodes && from != to {
			recent = append(recent, thumbnailArrow{From: from, To: to, Type: m.Type.Kind().Name, id: m.ID, seq: e.Seq})
		}
	}
	for i := range recent {
		if recent[i].id == e.Message && (e.Kind == trace.Lose || e.Kind == trace.Drop) {
			recent[i].Lost = true
		}
	}
	return recent[max(0, len(recent)-thumbnailArrows):]
}

// drawRing marks the nodes that are cut off, and adds the recent messages that are still pending on
// open links. It returns a score that favors several leaders or candidates, a partition and crashed
// nodes.
func (t *thumbnail) drawRing(state *trace.State, recent []thumbnailArrow) (score int) {
	roles, cutOff, down := map[raft.Role]int{}, 0, 0
	for i := range t.Nodes {
		n := &t.Nodes[i]
		if n.CutOff = 2*state.ReachableNodes(raft.NodeID(i+1)).Len() < len(state.Nodes); n.CutOff {
			cutOff = 1
		}
		if n.Down {
			down = 1
		} else {
			roles[n.Role]++
		}
	}
	for _, a := range recent {
		if a.From == 0 || a.To == 0 {
			continue
		}
		samePair := func(b thumbnailArrow) bool {
			isSame := a.From == b.From && a.To == b.To
			isReversed := a.From == b.To && a.To == b.From
			return isSame || isReversed
		}
		isInFlight := state.Links[a.From][a.To] == trace.Open && state.FindPending(a.id) != nil
		if isInFlight && !slices.ContainsFunc(t.Arrows, samePair) {
			t.Arrows = append(t.Arrows, a)
		}
	}
	return 3*len(t.Nodes) + 5*roles[raft.Leader] + 3*min(roles[raft.Candidate], 2) + 6*cutOff + 8*down + min(len(t.Arrows), 2)
}

// drawLogs adds the last columns of the logs. The score favors conflicts, logs of different lengths
// and several terms, and is 0 if all logs are empty.
func (t *thumbnail) drawLogs(state *trace.State) (score int) {
	var end raft.Index
	for i := range t.Nodes {
		end = max(end, state.Nodes[i+1].Log.LastIndex())
	}
	allTerms := map[raft.Term]bool{}
	for index := max(end, thumbnailColumns) - thumbnailColumns + 1; index <= end; index++ {
		terms, missing := map[raft.Term]bool{}, 0
		for i := range t.Nodes {
			n, source := &t.Nodes[i], &state.Nodes[i+1]
			if index > source.Log.LastIndex() {
				missing = 1
				continue
			}
			var term raft.Term
			if index >= source.Log.FirstIndex() {
				term = source.Log.EntriesFrom(index)[0].Term
			}
			n.Log, terms[term], allTerms[term] = append(n.Log, term), true, true
			if index <= source.CommitIndex {
				n.Committed++
			}
		}
		score += 2 + 4*(len(terms)-1) + 2*missing
	}
	return score + len(allTerms)
}

// drawSequence adds the recent messages. The score favors client messages, lost messages and role
// changes, and is 0 if there are no messages.
func (t *thumbnail) drawSequence(recent []thumbnailArrow, roleChanged []int) (score int) {
	t.Arrows = slices.Clone(recent)
	for i := range t.Nodes {
		n := &t.Nodes[i]
		for _, a := range recent {
			if a.seq < roleChanged[i] {
				n.RoleSince++
			}
		}
		if n.RoleSince > 0 && n.RoleSince < len(recent) && n.Role != raft.Follower {
			score += 2
		}
	}
	for _, a := range recent {
		score += 3
		if a.From == 0 || a.To == 0 {
			score += 3
		}
		if a.Lost {
			score++
		}
	}
	return score
}
