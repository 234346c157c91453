package violation_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
	"raftplay/raft/why/violation"
)

// moment gives a claim access to the event that a statement is about, using only package trace.
type moment struct {
	journal       *trace.Journal
	event         *trace.Event
	before, after *trace.State
	groups        []string // groups holds the submatches of the claim's pattern.
}

func (m moment) number(i int) int { n, _ := strconv.Atoi(m.groups[i]); return n }

func (m moment) node(i int) *trace.NodeState { return &m.after.Nodes[m.number(i)] }

func (m moment) old(i int) *trace.NodeState { return &m.before.Nodes[m.number(i)] }

// has reports whether n may have the entry whose index and term are the submatches i and i+1. The
// result for a compacted entry is compacted.
func (m moment) has(n *trace.NodeState, i int, compacted bool) bool {
	index := raft.Index(m.number(i))
	if index <= n.Log.SnapshotIndex {
		return compacted
	}
	return index <= n.Log.LastIndex() && int(n.Log.EntriesFrom(index)[0].Term) == m.number(i+1)
}

// granted reports whether voter had sent its vote to candidate in term t.
func (m moment) granted(voter, candidate raft.NodeID, t int) bool {
	for seq := m.event.Seq; seq > 0; seq-- {
		for _, c := range m.journal.Event(seq).NewMessages {
			if c.Type == raft.RequestVoteReply && c.OK && c.From == voter && c.To == candidate && int(c.Term) == t {
				return true
			}
		}
	}
	return false
}

// isMajority reports whether nodes is a quorum of some node's configuration, or of the last configuration of a
// leader of term t, which that node may since have lost.
func (m moment) isMajority(nodes raft.NodeSet, t int) bool {
	if slices.ContainsFunc(m.after.Nodes[1:], func(n trace.NodeState) bool { return n.Configuration.IsQuorum(nodes) }) {
		return true
	}
	var configs [raft.MaxNodes + 1]raft.Configuration
	for state := trace.NewState(m.journal.Nodes()); state.Seq < m.event.Seq; {
		state.Apply(m.journal.Event(state.Seq + 1))
		for _, n := range state.Nodes[1:] {
			if n.Role == raft.Leader && int(n.CurrentTerm) == t {
				configs[n.ID] = n.Configuration
			}
		}
	}
	return slices.ContainsFunc(configs[:], func(c raft.Configuration) bool { return c.Voters != 0 && c.IsQuorum(nodes) })
}

func nodesIn(text string) (nodes raft.NodeSet) {
	for _, name := range regexp.MustCompile(`N-\d+`).FindAllString(text, -1) {
		id, _ := raft.ParseNodeID(name)
		nodes = nodes.With(id)
	}
	return nodes
}

// claims lists patterns of sentences, each with the predicate that makes such a sentence true. In a
// pattern, @ stands for a node, # for a number and & for an entry's index and term.
var claims = compileClaims(map[string]func(m moment) bool{
	`^@ (?:also )?becomes leader of term #`: func(m moment) bool {
		return m.node(1).Role == raft.Leader && int(m.node(1).CurrentTerm) == m.number(2) &&
			(m.old(1).Role != raft.Leader || m.old(1).CurrentTerm != m.node(1).CurrentTerm)
	},
	`^@ (?:also )?becomes leader of term # with its own vote and the votes? of ((?:N-\d+(?:, | and )?)+)`: func(m moment) bool {
		return !slices.ContainsFunc(nodesIn(m.groups[3]).IDs(), func(id raft.NodeID) bool { return !m.granted(id, m.node(1).ID, m.number(2)) })
	},
	`^@ becomes leader of term # without entry &\. Its log (?:is|ends|has entry)`: func(m moment) bool {
		return !m.has(m.node(1), 3, false) || m.number(4) == m.number(2)
	},
	`^@ becomes a candidate in term #`: func(m moment) bool {
		return int(m.node(1).CurrentTerm) == m.number(2) && m.old(1).CurrentTerm < m.node(1).CurrentTerm && m.node(1).Role != raft.Follower
	},
	`^@ votes for @ in term #`: func(m moment) bool {
		return int(m.node(1).VotedFor) == m.number(2) && int(m.node(1).CurrentTerm) == m.number(3) || m.granted(m.node(1).ID, m.node(2).ID, m.number(3))
	},
	`^@, the leader of term #, commits entry #(?: from term #)?`: func(m moment) bool {
		m.groups[4] = cmp.Or(m.groups[4], m.groups[2])
		return int(m.node(1).CurrentTerm) == m.number(2) && (m.node(1).Role == raft.Leader || m.old(1).Role == raft.Leader) &&
			int(m.node(1).CommitIndex) >= m.number(3) && int(m.old(1).CommitIndex) < m.number(3) && m.has(m.node(1), 3, true)
	},
	`^@, the leader of term #, appends entry #`: func(m moment) bool {
		m.groups = append(m.groups, m.groups[2])
		// The entry can replace one with the same index and term, so the old log does not show whether it is new.
		isWritten := m.number(3) > int(m.node(1).Log.LastIndex())-len(m.event.Entries)
		return int(m.node(1).CurrentTerm) == m.number(2) && m.has(m.node(1), 3, true) && (isWritten || !m.has(m.old(1), 3, false))
	},
	`^Entry & .* reaches a majority \((.*)\)`: func(m moment) bool {
		nodes := nodesIn(m.groups[3])
		return m.isMajority(nodes, m.number(2)) && !slices.ContainsFunc(nodes.IDs(), func(id raft.NodeID) bool { return !m.has(&m.after.Nodes[id], 1, true) })
	},
	`^@ crashes`:        func(m moment) bool { return m.event.Kind == trace.Crash && m.event.Node == m.node(1).ID },
	`^@ stores entry &`: func(m moment) bool { return m.has(m.node(1), 2, true) },
	`^@ applies entry &`: func(m moment) bool {
		return m.has(m.node(1), 2, true) && int(m.node(1).LastApplied) >= m.number(2) && int(m.old(1).LastApplied) < m.number(2)
	},
	`^@.* (?:loses|deletes|discards|removes) entry &`: func(m moment) bool {
		return m.has(m.old(1), 2, true) && (!m.has(m.node(1), 2, false) || len(m.event.Entries) > 0)
	},
	`^@ and @ both have an entry of term (?P<term>\d+) at index #`: func(m moment) bool {
		m.groups = append(m.groups, m.groups[3])
		return m.has(m.node(1), 4, true) && m.has(m.node(2), 4, true)
	},
	`^Their logs differ at index #, where @ has entry & .* and @ has entry &`: func(m moment) bool {
		return m.has(m.node(2), 3, true) && m.has(m.node(5), 6, true)
	},
	`^@.* falls back from term # to term #`: func(m moment) bool {
		return int(m.old(1).CurrentTerm) == m.number(2) && int(m.node(1).CurrentTerm) == m.number(3)
	},
	`^(?:The client|C-\d) receives "(.*?)" from @`: func(m moment) bool {
		response := m.journal.Message(m.event.Message)
		return m.event.Kind == trace.Handle && response.Text == m.groups[1] && int(response.From) == m.number(2)
	},
	`^@.* forgets its vote for @ in term #`: func(m moment) bool {
		return int(m.old(1).VotedFor) == m.number(2) && int(m.old(1).CurrentTerm) == m.number(3) && m.node(1).VotedFor == raft.None
	},
	`^@(?:.*,|.* and)? (?:commits|considers) entry &`: func(m moment) bool {
		return int(m.node(1).CommitIndex) >= m.number(2) && int(m.old(1).CommitIndex) < m.number(2) && m.has(m.node(1), 2, true)
	},
	`^@.*(?:,| and) stores entry &`: func(m moment) bool { return m.has(m.node(1), 2, true) },
	`^@.* but keeps entry &`: func(m moment) bool {
		return m.has(m.old(1), 2, true) && m.has(m.node(1), 2, true)
	},
	`^After that response, .* sends "(.*)"`: func(m moment) bool {
		return m.event.Kind == trace.ClientRequest && m.event.NewMessages[0].Text == m.groups[1]
	},
})

type claim struct {
	pattern *regexp.Regexp
	holds   func(moment) bool
}

func compileClaims(patterns map[string]func(moment) bool) (compiled []claim) {
	expand := strings.NewReplacer("@", `N-(\d+)`, "#", `(\d+)`, "&", `(\d+) from term (\d+)`)
	for pattern, holds := range patterns {
		compiled = append(compiled, claim{regexp.MustCompile(expand.Replace(pattern)), holds})
	}
	return compiled
}

// malformed matches the traces of a value that was missing when a sentence was formatted, and the
// notation "2/t1", which explanations spell out.
var malformed = regexp.MustCompile(`%!|\bnone\b|entry 0 |\d/t\d|  |^[^A-Z]|[^.]$`)

// verify returns the ways in which e is malformed or disagrees with the journal.
func verify(j *trace.Journal, v invariant.Violation, e violation.Explanation) (problems []string) {
	fail := func(format string, args ...any) { problems = append(problems, fmt.Sprintf(format, args...)) }
	if e.Invariant != v.Invariant.String() || e.Definition != v.Invariant.Statement() || e.Event != v.Event || len(e.Evidence) == 0 {
		fail("the explanation does not describe %s", v)
	}
	var events []int
	for _, s := range e.KeyEvents {
		events = append(events, s.Event)
	}
	if n := len(events); n < 3 || n > 6 || events[n-1] != v.Event || !slices.IsSorted(events) || len(slices.Compact(slices.Clone(events))) != n {
		fail("the key events are %v", events)
	}
	if e.Cause.Event != 0 && !slices.Contains(events, e.Cause.Event) || malformed.MatchString(e.Cause.Text) {
		fail("the cause is malformed or is not a key event")
	}
	c := e.Cause
	if c.Summary == "" || !strings.HasPrefix(c.Text, c.Summary) ||
		c.Rule != nil && (strings.Contains(c.Summary, "rule "+c.Rule.Name) || !strings.HasSuffix(c.Text, c.Rule.Effect)) {
		fail("the summary %q and the rule's effect are not the parts of the cause %q", c.Summary, c.Text)
	}
	statements := slices.Concat(e.Evidence, e.KeyEvents)
	if c.Event != 0 {
		statements = append(statements, violation.Statement{Event: c.Event, Node: c.Node, Text: c.Summary})
	}
	if problem := checkDecision(c); problem != "" {
		fail("%s", problem)
	}
	for _, s := range statements {
		m := moment{journal: j, event: j.Event(s.Event), before: j.StateAt(s.Event - 1), after: j.StateAt(s.Event)}
		if s.Node != m.event.Node || malformed.MatchString(s.Text) {
			fail("malformed statement %+v", s)
		}
		for _, c := range slices.Concat(claims, decisionClaims) {
			if m.groups = c.pattern.FindStringSubmatch(s.Text); m.groups != nil && !c.holds(m) {
				fail("false at event %d: %s", s.Event, m.groups[0])
			}
		}
	}
	for _, excerpt := range e.Logs {
		n := &j.StateAt(excerpt.Event).Nodes[excerpt.Node]
		for _, x := range excerpt.Entries {
			if x.Index > n.Log.LastIndex() || x.Index > n.Log.SnapshotIndex && n.Log.EntriesFrom(x.Index)[0].Term != x.Term {
				fail("%s does not have %+v at event %d", excerpt.Node, x, excerpt.Event)
			}
		}
	}
	return problems
}
