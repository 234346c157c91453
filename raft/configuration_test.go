package raft

import (
	"slices"
	"testing"
)

// A quorum is more than half of the voters. Non-voters do not count.
func TestIsQuorum(t *testing.T) {
	for voters, minVotes := range map[int]int{1: 1, 2: 2, 3: 2, 4: 3, 5: 3, 6: 4, 7: 4, 15: 8} {
		c := Configuration{Voters: FirstNodes(voters)}
		for n := range voters + 1 {
			expect(t, "a quorum", c.IsQuorum(FirstNodes(n)), n >= minVotes)
		}
	}
	c := Configuration{Voters: SetOf(1, 2, 3)}
	expect(t, "one voter and three non-voters form a quorum", c.IsQuorum(SetOf(1, 4, 5, 6)), false)
}

func TestQuorumIndex(t *testing.T) {
	for _, c := range []struct {
		reached []Index // by node, starting with N-1
		want    Index
	}{
		{nil, 0},
		{[]Index{4}, 4},
		{[]Index{4, 2}, 2},
		{[]Index{4, 2, 7}, 4},
		{[]Index{9, 9, 1, 1}, 1},
		{[]Index{5, 3, 4, 1, 2}, 3},
		{[]Index{0, 0, 0, 8, 8}, 0},
		{[]Index{8, 0, 8, 0, 8}, 8},
	} {
		var reached [MaxNodes + 1]Index
		copy(reached[1:], c.reached)
		reached[MaxNodes] = 99 // not a voter
		got := Configuration{Voters: FirstNodes(len(c.reached))}.QuorumIndex(&reached)
		expect(t, "index", got, c.want)
	}
}

func TestQuorumIndexAgreesWithIsQuorum(t *testing.T) {
	var reached [MaxNodes + 1]Index
	for id := range reached {
		reached[id] = Index(id * 7 % 5)
	}
	for voters := NodeSet(2); voters < 1<<9; voters += 2 {
		c := Configuration{Voters: voters}
		got := c.QuorumIndex(&reached)
		at := func(i Index) (s NodeSet) {
			for _, id := range voters.IDs() {
				if reached[id] >= i {
					s = s.With(id)
				}
			}
			return s
		}
		if !c.IsQuorum(at(got)) || c.IsQuorum(at(got+1)) {
			t.Fatalf("voters %v have reached %v: QuorumIndex is %d", voters.IDs(), reached, got)
		}
	}
}

func TestNodeSet(t *testing.T) {
	s := SetOf(9, 2, 15)
	if got := s.IDs(); !slices.Equal(got, []NodeID{2, 9, 15}) {
		t.Errorf("the members are %v", got)
	}
	expect(t, "size", s.Len(), 3)
	expect(t, "Has(9)", s.Has(9), true)
	expect(t, "Has(9) without it", s.Without(9).Has(9), false)
	expect(t, "client is in it", s.With(Client).Has(Client), false)
	expect(t, "FirstNodes(3)", FirstNodes(3), SetOf(1, 2, 3))
	expect(t, "FirstNodes(15)", FirstNodes(MaxNodes).Len(), MaxNodes)
	expect(t, "last member", s.Next(15), None)
}

// Node names parse with or without the "N-" prefix. Client names do not parse as nodes.
func TestNodeIDFormatsAndParses(t *testing.T) {
	for id, name := range map[NodeID]string{None: "none", 1: "N-1", 15: "N-15", Client: "client", Client + 1: "C-2", Client + 4: "C-5"} {
		expect(t, "name", id.String(), name)
		expect(t, name+" is a client", id.IsClient(), id >= Client)
	}
	expect(t, "there is a sixth client", (Client + MaxClients).IsClient(), false)
	for name, want := range map[string]NodeID{"N-1": 1, "9": 9, "N-15": 15, "N-16": None, "0": None, "client": None, "N-": None} {
		id, known := ParseNodeID(name)
		expect(t, name+" is known", known, want != None)
		if known {
			expect(t, "ID parsed from "+name, id, want)
		}
	}
}

func TestNodeSetString(t *testing.T) {
	expect(t, "a set", SetOf(3, 1).String(), "N-1, N-3")
	expect(t, "an empty set", SetOf().String(), "none")
}
