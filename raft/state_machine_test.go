package raft

import (
	"slices"
	"strings"
	"testing"
)

func TestStateMachineCommandResults(t *testing.T) {
	var s StateMachine
	for _, c := range []struct{ command, result string }{
		{"get x", "x is not set"},
		{"set x 1", "x = 1"},
		{"get x", "x = 1"},
		{"add x 41", "x = 42"},
		{"add x 9", "x = 51"},
		{"add x -11", "x = 40"},
		{"add y 3", "y = 3"},
		{"set z word", "z = word"},
		{"add z 1", "z holds no number: word"},
		{"add x much", "not a number: much"},
		{"delete z", "z deleted"},
		{"delete z", "z is not set"},
		{"set  a   1", "a = 1"},
		{"add big 9223372036854775807", "big = 9223372036854775807"},
		{"add big -1", "big = 9223372036854775806"},
		{"delete big", "big deleted"},
		{"fail full", "failed: full"},
		{"jump", "unknown command"},
	} {
		expect(t, "result of "+c.command, s.Apply(c.command), c.result)
	}
	if want := []Pair{{"a", "1"}, {"x", "40"}, {"y", "3"}}; !slices.Equal(s.Pairs(), want) {
		t.Errorf("the state machine holds %v, want %v", s.Pairs(), want)
	}
}

func TestCheckCommand(t *testing.T) {
	for _, good := range []string{"set x 1", "add x -7", "add x 9223372036854775807", "get x", "delete x", "set schlüssel wert", "set x 🙂"} {
		if err := CheckCommand(good); err != nil {
			t.Errorf("%q: %v", good, err)
		}
	}
	for bad, want := range map[string]string{
		"":                                 "unknown command",
		"set x":                            "unknown command",
		"set x 1 2":                        "unknown command",
		"get":                              "unknown command",
		"SET x 1":                          "unknown command",
		"add x one":                        "add requires an integer",
		"add x 9223372036854775808":        "add requires an integer",
		"set x a\nb":                       "unprintable",
		"set x \x7f":                       "unprintable",
		"set x \xff":                       "unprintable",
		"set\u00a0x\u00a01":                "unprintable",
		"set x \u202e1":                    "unprintable",
		"set x " + strings.Repeat("1", 80): "the limit is 80",
	} {
		if err := CheckCommand(bad); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("CheckCommand(%q) = %v, want an error containing %q", bad, err, want)
		}
	}
}

func TestApplyAcceptsEveryValidCommand(t *testing.T) {
	for _, command := range []string{"set x 1", "  set x 1", "set x 1  ", "set  x  1", " get x", "add x 1 "} {
		var s StateMachine
		if result := s.Apply(command); CheckCommand(command) == nil && !strings.HasPrefix(result, "x ") {
			t.Errorf("%q passes the check, and its result is %q", command, result)
		}
	}
}

func TestStateMachineCloneIsIndependent(t *testing.T) {
	var s StateMachine
	s.Apply("set x 1")
	s.CacheResult(1, "x = 1")
	before := s.Pairs()
	clone := s.Clone()
	s.Apply("set x 2")
	s.Apply("set a 1")
	s.CacheResult(2, "a = 1")
	clone.Apply("delete x")
	clone.CacheResult(2, "x deleted")
	value, _ := s.Get("x")
	expect(t, "x in the original", value, "2")
	_, found := clone.Get("x")
	expect(t, "x in the clone is found", found, false)
	expect(t, "pair returned before the changes", before[0], Pair{"x", "1"})
	mine, _ := s.CachedResult(2)
	theirs, _ := clone.CachedResult(2)
	expect(t, "original's reply", mine, "a = 1")
	expect(t, "clone's reply", theirs, "x deleted")
}

// Clones are unaffected by later changes, no matter how often a key is overwritten.
func TestStateMachineChangesDoNotAffectClones(t *testing.T) {
	var s StateMachine
	s.Apply("set x 1")
	s.Apply("set x 2")
	first := s.Clone()
	s.Apply("set x 3")
	s.Apply("set x 4")
	second := s.Clone()
	s.Apply("set x 5")
	for value, of := range map[string]*StateMachine{"2": &first, "4": &second, "5": &s} {
		got, _ := of.Get("x")
		expect(t, "x", got, value)
	}
	for serial := range RequestID(9) { // Some iterations leave spare capacity in the shared slice.
		s.CacheResult(2*serial+1, "mine")
		clone := s.Clone()
		clone.CacheResult(2*serial+2, "the clone's")
		s.CacheResult(2*serial+2, "mine")
		theirs, _ := clone.CachedResult(2*serial + 2)
		expect(t, "clone's reply", theirs, "the clone's")
	}
}

func TestStateMachineCachesResultsInAnyOrder(t *testing.T) {
	var s StateMachine
	for _, serial := range []RequestID{5, 2, 9, 1} {
		s.CacheResult(serial, strings.Repeat("i", int(serial)))
	}
	for serial := range RequestID(11) {
		result, found := s.CachedResult(serial)
		expect(t, "reply is found", found, slices.Contains([]RequestID{1, 2, 5, 9}, serial))
		if found {
			expect(t, "reply", len(result), int(serial))
		}
	}
}
