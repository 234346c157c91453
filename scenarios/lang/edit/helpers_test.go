package edit_test

import (
	"testing"

	"raftplay/scenarios/lang"
)

func load(t *testing.T, name string) *lang.Scenario {
	t.Helper()
	s, err := lang.Load(name)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func play(t *testing.T, s *lang.Scenario) *lang.Player {
	t.Helper()
	p, err := s.Play()
	if err != nil {
		t.Fatal(err)
	}
	return p
}
