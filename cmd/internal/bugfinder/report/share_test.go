package report

import (
	"slices"
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder"
	"raftplay/raft/nodeproto"
	"raftplay/raft/sim"
	"raftplay/server/link"
)

func TestAShortenedTitleStillSaysHowCertainItIs(t *testing.T) {
	if got := shortenTitle(strings.Repeat("é", 400) + " (likely cause)"); len(got) > sim.MaxTitle || !strings.HasSuffix(got, "… (likely cause)") {
		t.Errorf("got %q", got)
	}
}

func TestLinkExplainsTheFindingWithoutPrivateDetails(t *testing.T) {
	for _, title := range []string{"Two leaders were elected.", `N-1 applied "<a> & *b*".`, strings.Repeat("é", 400)} {
		f := newFinding("a", bugfinder.Violation, "private output")
		f.Title, f.Fault = title, &nodeproto.Fault{Message: "private message", Stack: []string{"private.go:1"}}
		f.Steps[0].Text, f.Steps[0].Private = "First. Paused at private.go:1.", " Paused at private.go:1."
		f.Steps[1].After.Handler, f.OtherSymptoms = "private.go:2 Handle", []bugfinder.Symptom{{Handler: "private.go:3 Handle"}}
		var err error
		if f.Run, err = sim.NewRun(sim.DefaultConfig()); err != nil {
			t.Fatal(err)
		}
		shared, err := link.Unpack(New(Run{Subject: "private directory"}, &bugfinder.Result{Findings: []bugfinder.Finding{f}}).Findings[0].Link)
		if err != nil {
			t.Fatal(err)
		}
		s, err := shared.LoadScenario()
		if err != nil || s == nil {
			t.Fatalf("the link has the scenario %v and the error %v", s, err)
		}
		if !slices.Contains(s.Tags, "finding") {
			t.Errorf("the page cannot recognize the tags %q", s.Tags)
		}
		if f := s.Finding; f == nil || f.Warning || f.Cause != 2 || len(f.Steps) != 2 || f.Steps[1].Text != "Second." {
			t.Errorf("the link has the steps %+v", f)
		}
		text := s.Title + ". " + strings.ReplaceAll(s.Description, `\`, "")
		for _, want := range []string{title, "Election Safety", "(step 2): N-3 voted twice.", "The rule (§5.2)"} {
			if !strings.Contains(text, want) {
				t.Errorf("the description lacks %q:\n%s", want, text)
			}
		}
		if strings.Contains(shared.Source, "private") || strings.Contains(shared.Source, "rf") {
			t.Errorf("the link contains private details:\n%s", shared.Source)
		}
	}
}
