package lang

import (
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
)

// twoLeaderState returns a state in which N-1 leads term 1, and N-2 leads term 2 with N-3's vote.
func twoLeaderState() *trace.State {
	state := trace.NewState(3)
	for id, terms := range [][]raft.Term{1: {1, 1}, 2: {1, 2}, 3: {1}} {
		n := &state.Nodes[id]
		n.ID, n.Up, n.Role, n.CurrentTerm, n.VotedFor = raft.NodeID(id), true, raft.Leader, 2, 2
		for _, term := range terms {
			n.Log.Entries = append(n.Log.Entries, raft.Entry{Term: term})
		}
	}
	state.Nodes[1].CurrentTerm, state.Nodes[1].VotedFor, state.Nodes[3].Role = 1, 1, raft.Follower
	state.Nodes[2].Progress[1].MatchIndex, state.Nodes[2].Progress[3].MatchIndex = 0, 1
	return state
}

func TestConditionsQuantifyAndCompareNodes(t *testing.T) {
	state := twoLeaderState()
	for text, want := range map[string]bool{
		"roles: {some: follower}":                                                        true,
		"roles: {some: candidate}":                                                       false,
		"{roles: {some: follower}, term: {some: 1}}":                                     true,
		"{some: A, roles: {A: follower}, term: {A: 1}}":                                  false,
		"{some: [A, B], roles: {A: leader, B: leader}, term: {A: less than B}}":          true,
		"{some: [A, B], roles: {A: leader, B: leader}, term: {A: same as B}}":            false,
		"{some: [A, B], roles: {A: follower, B: follower}}":                              false,
		"{some: A, every: B, term: {B: more than A}}":                                    true,
		"{some: A, every: B, term: {B: less than A}}":                                    false,
		"{every: [A, B], log: {A: different from B}}":                                    true,
		"{every: A, roles: {A: leader}}":                                                 false,
		"{some: [A, B], vote: {A: B}, roles: {B: leader}}":                               true,
		"{some: A, vote: {all: A}}":                                                      false,
		"{some: A, matchIndex: {A: {N-1: 0, N-3: 1}}}":                                   true,
		"{some: A, matchIndex: {A: {N-1: 1, N-3: 1}}}":                                   false,
		"{some: A, roles: {A: follower}, matchIndex: {A: {N-1: 0, N-2: 0}}, leaders: 1}": false,
		"term: {N-1: at most N-2, N-2: at least N-3, N-3: at least 2}":                   true,
		"term: {all: more than N-1}":                                                     true,
		"term: {some: same as N-1}":                                                      false,
		"log: {N-1: conflicts with N-2, N-3: shorter than N-1, N-2: longer than N-3}":    true,
		"log: {N-1: conflicts with N-3}":                                                 false,
		"log: {N-1: same as N-2}":                                                        false,
		"{vote: {N-2: same as N-3}, stateMachine: {all: same as N-1}}":                   true,
	} {
		if c, err := ParseCondition(text, 3); err != nil {
			t.Errorf("%s: %v", text, err)
		} else if c.Holds(state) != want {
			t.Errorf("%s (%s) = %t, want %t", text, c.Text, !want, want)
		}
	}
}

// If no node is left for an "every" variable, the expectations about the other variables still apply.
func TestEveryVariableWithoutNodes(t *testing.T) {
	c, err := ParseCondition("{some: A, every: B, roles: {A: leader, B: follower}}", 1)
	if err != nil || c.Holds(trace.NewState(1)) {
		t.Errorf("the condition holds without a leader, or has the error %v", err)
	}
}

func TestInvalidVariablesAreRejected(t *testing.T) {
	for text, want := range map[string]string{
		"roles: {A: leader}":                                "unknown variable A",
		"{some: A, leaders: one}":                           "A is not used",
		"{some: node, leaders: one}":                        "capital letter",
		"{some: A, every: A, term: {A: 1}}":                 "declared twice",
		"{some: [A, B, C, D], term: {A: 1}}":                "too many variables",
		"{some: [A, B, C], term: {A: 1, B: 1, C: 1}}":       "use fewer variables",
		"{some: A, term: {A: 1}, notes: {A: vote-granted}}": `unknown node "A"`,
		"term: {N-1: less than 2}":                          "at least 2",
		"log: {N-1: same as B}":                             "unknown variable B",
	} {
		if _, err := ParseCondition(text, raft.MaxNodes); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want %q", text, err, want)
		}
	}
}

func TestConditionsKnowWhatTheyRead(t *testing.T) {
	for text, want := range map[string]invariant.Aspects{
		"{leaders: at least 2, term: {some: 2}, elected: some}": 0,
		"{some: [A, B], vote: {A: B}}":                          0,
		"responses: [result x = 1]":                             0,
		"leaders: 3":                                            invariant.NodeNames,
		"log: {some: [1 members N-1 N-2]}":                      invariant.NodeNames,
		"term: {all: less than N-2}":                            invariant.NodeNames,
		"{some: A, leaderId: {all: A}}":                         invariant.KnownLeader,
		"responses: [retry]":                                    invariant.KnownLeader,
		"responses: [redirect N-2]":                             invariant.KnownLeader | invariant.NodeNames,
		"pending: 0":                                            invariant.PendingMessages,
		"notes: vote-log-behind":                                invariant.Notes,
		"notes: vote-counted 2":                                 invariant.Notes,
		"deviations: {N-1: votesOncePerTerm}":                   invariant.Notes | invariant.NodeNames,
	} {
		if c, err := ParseCondition(text, 3); err != nil || invariant.AllAspects&^c.IndependentOf != want {
			t.Errorf("%s reads %b, want %b (error: %v)", text, invariant.AllAspects&^c.IndependentOf, want, err)
		}
	}
}

func TestFailedExpectationsNameTheNodes(t *testing.T) {
	for text, want := range map[string]string{
		"{every: A, roles: {A: leader}}":   "false if A is N-3",
		"{some: A, roles: {A: candidate}}": "no choice of A fits",
		"{term: {N-1: more than N-2}}":     "N-1: 1; N-2: 2",
		"{roles: {some: candidate}}":       "true for no node",
	} {
		s := scenarioReader{yamlReader: &yamlReader{maxSize: MaxSize}, nodes: 3}
		if got := s.parseExpect(s.parseYAML([]byte(text)).Root, "expect")[0].describeActual(&evalContext{state: twoLeaderState()}); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
