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
