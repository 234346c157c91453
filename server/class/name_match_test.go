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

		// A word that can be a particle counts only where the roster uses it as a name.
		{"Priya Das", "Das, Priya Kumari", true},
		{"Priya Das", "Priya Kumari Das", true},
		{"Priya K. Das", "Das, Priya Kumari", true},
		{"Priya Kumari Das", "Das, Priya", true},
		{"Du Wei", "Du, Wei Ming", true},
		{"Arun De", "Arun Kumar De Jr.", true},
		{"Arun De", "Arun Kumar De, Jr.", true},
		{"Wei Kevin Du", "Du Wei", true},
		{"Bin Kevin Du", "Du, Bin", true},
		{"Das", "Das, Priya Kumari", false},
		{"P. K. Das", "Das, Priya Kumari", false},
		{"Anita Das", "Das, Priya Kumari", false},
		{"Anita Kumari Das", "Das, Priya Kumari", false},
		{"Priya Das De Du", "Das, Priya Kumari", false},
		{"de de", "De, Maria de Lourdes", false},
		{"Maria das", "Maria das Neves", false},
		{"Maria das", "Neves, Maria das", false},
		{"Du Bois", "Du Bois, William", false},
		{"William Du", "Du Bois William", false},
		{"Vincent van", "Gogh van, Vincent", false},
		{"Jan der", "Berg Jan van der", false},
		{"Van Nguyen", "Nguyen, Van An", false},
		{"Martin Jr", "Martin King Jr.", false},
	} {
		if got := matchesRosterName(c.entered, c.listed); got != c.want {
			t.Errorf("matchesRosterName(%q, %q) = %v", c.entered, c.listed, got)
		}
	}
}
