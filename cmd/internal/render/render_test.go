package render

import (
	"strings"
	"testing"

	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
)

func playScenario(t *testing.T, name string) export.Document {
	t.Helper()
	s, err := lang.Load(name)
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Play()
	if err != nil {
		t.Fatal(err)
	}
	return s.ExportDocument(p.Run())
}

func mustSVG(t *testing.T, d export.Document, o Options) string {
	t.Helper()
	svg, err := SVG(d, o)
	if err != nil {
		t.Fatal(err)
	}
	return string(svg)
}

func TestSVGRespectsOptions(t *testing.T) {
	d := playScenario(t, "failover")
	whole := mustSVG(t, d, Options{Width: 900})
	for _, want := range []string{`width="900"`, "A leader crash", "4 · N-2 has taken over", "#fbfaf8"} {
		if !strings.Contains(whole, want) {
			t.Errorf("the SVG does not contain %q", want)
		}
	}
	part := mustSVG(t, d, Options{Section: 3, Theme: "dark", Legend: true})
	for _, want := range []string{"3 · Two commands at risk", "events 51 to 72 of 97", "#14161a", "lost or dropped"} {
		if !strings.Contains(part, want) {
			t.Errorf("the SVG of section 3 does not contain %q", want)
		}
	}
	if strings.Contains(part, "4 · N-2 has taken over") {
		t.Error("the SVG of section 3 includes section 4")
	}
}

// The diagram marks the event that violates an invariant.
func TestSVGMarksViolations(t *testing.T) {
	for name, invariant := range map[string]string{
		"votesOncePerTerm": "Election Safety",
		"persistsTerm":     "Terms Never Go Back",
		"clampsCommit":     "State Machine Safety",
	} {
		if svg := mustSVG(t, playScenario(t, name), Options{}); !strings.Contains(svg, "Violates "+invariant) {
			t.Errorf("%s: %s is not marked", name, invariant)
		}
	}
}

func TestSVGRejectsInvalidOptionsAndLongRuns(t *testing.T) {
	d := playScenario(t, "first-election")
	for _, c := range []struct {
		o    Options
		want string
	}{
		{Options{Section: 9}, "there is no section 9: the run has 6 (use 0 for the whole run)"},
		{Options{Theme: "blue"}, `unknown theme "blue" (expected light or dark)`},
		{Options{Width: 479}, "the image width must be 480 to 2400 pixels, not 479"},
	} {
		if _, err := SVG(d, c.o); err == nil || err.Error() != c.want {
			t.Errorf("%+v: %v, want %s", c.o, err, c.want)
		}
	}
	run, err := sim.NewRun(sim.DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	for run.Journal().Len() < 3000 {
		if err := run.Apply(sim.Action{Do: sim.Crash, Node: 1}); err != nil {
			t.Fatal(err)
		}
		if err := run.Apply(sim.Action{Do: sim.Restart, Node: 1}); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := SVG(export.Document{Journal: run.Journal()}, Options{}); err == nil || !strings.Contains(err.Error(), "the limit is 2000; choose a section") {
		t.Errorf("run with thousands of rows: %v", err)
	}
}
