package trace

import (
	"slices"
	"testing"
)

// Two nodes count as connected only if the links in both directions are open.
func TestMinoritiesRequireTwoWayLinks(t *testing.T) {
	s := NewState(2)
	s.Links[1][2] = Cut
	if got := s.findMinorityNodes(); !slices.Equal(got, []bool{false, true, true}) {
		t.Errorf("with the link from N-1 to N-2 cut, minorities() = %v, want both nodes", got)
	}
	s.Links[1][2] = Open
	if got := s.findMinorityNodes(); !slices.Equal(got, []bool{false, false, false}) {
		t.Errorf("with all links open, minorities() = %v, want none", got)
	}
}

// The text of a start event describes the node's overrides.
func TestOnlyASectionGivesATableItsTitle(t *testing.T) {
	j := NewJournal(1)
	j.Append(&Event{Seq: 1, Kind: Start, Node: 1, Text: "preVote on"})
	j.Append(&Event{Seq: 2, Kind: Section, Text: "Election"})

	tables := Sections(j)
	if len(tables) != 2 || tables[0].Title != "" || tables[1].Title != "Election" {
		t.Errorf("got %+v, want an untitled table and then Election", tables)
	}
}
