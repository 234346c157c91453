package bugfinder

import (
	"slices"
	"testing"

	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
)

func TestHeadlineStatesTheCauseAndHowCertainItIs(t *testing.T) {
	for want, f := range map[string]Finding{
		"N-2 did not persist its vote, and lost it (likely cause).": {
			FaultyStep: 2, CauseText: "N-2 did not persist its vote in this step, and lost it. N-1 sent that message in step 1."},
		"N-2 sent no request after step 4 (likely cause).": {FaultyStep: 4, CauseText: "N-2 sent no request after this step."},
		"N-2 did not answer a request (likely cause).":     {FaultyStep: 1, CauseText: "N-2 did not answer this request."},
		"N-1 cleared its vote (possible mistake).":         {Kind: SuspectedMistake, FaultyStep: 1, CauseText: "N-1 cleared its vote."},
		"Two leaders were elected (cause unknown).":        {Title: "Two leaders were elected."},
		"N-3 panicked (cause unknown).":                    {Kind: Panic, Title: "N-3 panicked.", FaultyStep: 1, CauseText: "N-3 failed on this input."},
	} {
		if got := f.Headline(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestASavedTitleHasTheConsequenceOnlyIfTheHeadlineIsShared(t *testing.T) {
	newFinding := func(cause, symptom string) Finding {
		f := Finding{FaultyStep: 1, CauseText: cause, Title: symptom}
		f.Saved.Title = f.Headline()
		return f
	}
	findings := []Finding{newFinding("Voted.", "A."), newFinding("Voted.", "B."), newFinding("Stayed.", "C.")}
	distinguishSavedTitles(findings)
	for i, want := range []string{"Voted (likely cause). Consequence: A.", "Voted (likely cause). Consequence: B.", "Stayed (likely cause)."} {
		if got := findings[i].Saved.Title; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAReplacedFindingRemainsAsASymptom(t *testing.T) {
	s := &search{}
	add := func(kind Kind, severity Severity, title, handler string) {
		steps := []Step{{After: &nodeproto.Reply{Handler: handler}}}
		s.addFinding(&Finding{ID: "stepsDown", Cause: "stepsDown", Kind: kind, Severity: severity, Title: title, FaultyStep: 1, Steps: steps,
			CauseText: "Stayed."})
	}
	add(IgnoredTerm, Warning, "Ignored.", "a")
	add(TwoLeaders, Violation, "Two leaders.", "a")
	add(TwoLeaders, Violation, "Two leaders again.", "a")
	add(TwoLeaders, Violation, "Two leaders elsewhere.", "b")
	want := []Symptom{{"Ignored.", "a", "Stayed (likely cause).", IgnoredTerm}, {"Two leaders elsewhere.", "b", "Stayed (likely cause).", TwoLeaders}}
	if f := onlyFinding(t, &s.result); f.Title != "Two leaders." || !slices.Equal(f.OtherSymptoms, want) {
		t.Errorf("%q has the other symptoms %v", f.Title, f.OtherSymptoms)
	}
}

func TestFixedIsRetractedAsSoonAsTheSearchFindsTheBugAgain(t *testing.T) {
	var outcomes []Retried
	opts := Options{NewNode: externaltest.Factory(labNode("votesOncePerTerm"))}
	harmless := checkUntil(t, opts, reportsViolation).Findings[0].Saved
	harmless.Schedule, harmless.FaultyMove = Schedule{Nodes: 3}, 0
	opts.Saved = []Saved{harmless}
	result := checkUntil(t, opts, func(p Progress) bool {
		if p.Retried != nil {
			outcomes = append(outcomes, *p.Retried)
		}
		return reportsViolation(p)
	})
	if len(outcomes) != 2 || outcomes[0].StillFailing || !outcomes[1].FoundAgain {
		t.Errorf("the outcomes are %+v", outcomes)
	}
	if final := result.Retried[0]; !final.StillFailing || !final.FoundAgain {
		t.Errorf("the final outcome is %+v", final)
	}
}
