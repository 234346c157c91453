package class

import "testing"

func TestNamesMatchTheRosterUnlessTheyDifferOrAreTrivial(t *testing.T) {
	for _, c := range []struct {
		entered, listed string
		want            bool
	}{
		{"chloe CHEN", "Chen, Chloé", true},
		{"Ada Byron", "Byron, Ada King", true},
		{"Ada K. Byron", "Byron, Ada King", true},
		{"Ada King Byron", "Byron, Ada", true},
		{"Lukasz Soren", "Søren, Łukasz", true},
		{"Sean OBrien", "O’Brien, Seán", true},
		{"Maria Garcia", "García-López, María José", true},
		{"Xiao Ming Wang", "Wang, Xiaoming", true},
		{"王小明", "小明 王", true},
		{"b student", "Student B", true},
		{"Sukarno", "Sukarno", true},
		{"Student B", "Student C", false},
		{"Test Student B", "Test Student C", false},
		{"Student", "Student C", false},
		{"a", "A", false},
		{"A B", "Ada Byron", false},
		{"Ada Ada", "Ada Byron", false},
		{"de la", "Ana de la Cruz", false},
		{"Ana Maria Silva", "Ana Maria Costa", false},
		{"Ada Ben Cleo Byron Ng", "Ada Byron", false},
		{"...", "", false},
	} {
		if got := matchesRosterName(c.entered, c.listed); got != c.want {
			t.Errorf("matchesRosterName(%q, %q) = %v", c.entered, c.listed, got)
		}
	}
}
