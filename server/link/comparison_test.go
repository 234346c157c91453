package link

import (
	"bytes"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftplay/raft/export/markdown"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/budget"
	"raftplay/tests/randomrun"
)

// compare returns a link that shows other beside run.
func compare(run, other *sim.Run) Run {
	r, second := FromRun(run, 0), FromRun(other, 0)
	r.Comparison = &Comparison{Config: second.Config, Actions: second.Actions, Digest: *second.Digest, OlderName: "main", NewerName: "branch 2"}
	return r
}

// runWithComparison returns a run in which the heading, the view and every field of the comparison are set.
func runWithComparison() Run {
	r := runWithAllFields()
	r.Heading, r.View = Heading{"Why <voters> compare logs", "Watch N-2 ✓"}, `{"panel":"table"}`
	r.Comparison = &Comparison{
		r.Config, r.Actions, *r.Digest, "replies", true, "main", "on etcd", [][2]int{{0, 1}, {4, 2}}, true, true,
		true, 3, []api.Redirect{{Event: 7, From: 1, To: 2}, {Event: 9, From: 3, To: 1}},
	}
	return r
}

func TestHeadingViewAndComparisonRoundTrip(t *testing.T) {
	want := runWithComparison()
	if got, err := Unpack(mustPack(t, want)); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("error %v\n got %+v\nwant %+v", err, got, want)
	}
}

func TestInvalidHeadingViewOrComparisonIsNeitherPackedNorUnpacked(t *testing.T) {
	half := slices.Repeat([]sim.Action{{Do: sim.Heal}}, MaxActions/2+1)
	for want, change := range map[string]func(*Run){
		"the title has 101 characters":       func(r *Run) { r.Title = strings.Repeat("a", MaxTitle+1) },
		"the title takes 300 bytes":          func(r *Run) { r.Title = strings.Repeat("投", MaxTitle) },
		"the note has 301 characters":        func(r *Run) { r.Note = strings.Repeat("a", MaxNote+1) },
		"the title must be one line":         func(r *Run) { r.Title = "a\u202eb" },
		"the note must be one line":          func(r *Run) { r.Note = "a\nb" },
		"the view takes 501 bytes":           func(r *Run) { r.View = strings.Repeat(" ", MaxView+1) },
		"a compared branch has no name":      func(r *Run) { r.Comparison.OlderName = "" },
		"a branch name has 61 characters":    func(r *Run) { r.Comparison.NewerName = strings.Repeat("a", MaxBranchName+1) },
		"a branch name must be one line":     func(r *Run) { r.Comparison.OlderName = "a\tb" },
		"actions, (which is|but) the limit ": func(r *Run) { r.Actions, r.Comparison.Actions = half, half },
	} {
		r := runWithComparison()
		change(&r)
		fields, _ := r.encodeFields()
		_, packErr := r.Pack()
		_, unpackErr := Unpack(packFields(t, validDigest, string(fields)))
		for _, err := range []error{packErr, unpackErr} {
			if err == nil || !regexp.MustCompile(want).MatchString(err.Error()) {
				t.Errorf("got %v, want %s", err, want)
			}
		}
	}
}

func TestForgedRedirectsAreIgnored(t *testing.T) {
	run, err := sim.NewRun(sim.DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	if err := run.Apply(sim.Action{Do: sim.Crash, Node: 2}); err != nil {
		t.Fatal(err)
	}
	crash := api.Redirect{Event: 4, From: 1, To: 2}
	c := Comparison{Redirects: []api.Redirect{
		{From: 1, To: 2}, {Event: 2, From: 1, To: 2}, {Event: 4, From: 1, To: 3}, {Event: 4, From: 2, To: 2}, {Event: 4, To: 2},
		crash, crash, {Event: 5, From: 1, To: 2},
	}}
	if got := c.RedirectsIn(run); !slices.Equal(got, []api.Redirect{crash}) {
		t.Errorf("redirects = %v, want only %v", got, crash)
	}
}

func TestUnpackRejectsMalformedComparisons(t *testing.T) {
	comparison := func(fields string) string {
		var w fieldWriter
		w.writeString(1, "1.0")
		w.putBytes(11, []byte("\x0d\x01a\x0f\x01b"+fields))
		return packFields(t, validDigest, string(w.buf))
	}
	assertRejected(t, []invalidPayload{
		{"no digest", comparison(""), "the compared branch has no digest"},
		{"a short digest", comparison("\x07\x01\x02"), "the event digest is missing or malformed"},
		{"a nested comparison", comparison("\x17\x00"), "field 11 has the wrong type"},
		{"a new verb", comparison("\x05\x02\x7f\x00"), "action 1: unknown code 127"},
		{"a huge shift", comparison("\x11\x04\x02\xff\xff\x7f"), "but the limit is 50000"},
	})
}

func TestPlayComparisonReproducesBothBranchesInOrder(t *testing.T) {
	config := sim.DefaultConfig()
	first := randomRunOf(t, config, 40, randomrun.Clicks)
	config.Rules.PreVote = true
	second := randomRunOf(t, config, 50, randomrun.Clicks)
	fromSecond := compare(second, first)
	fromSecond.Comparison.IsOlder = true
	for _, r := range []Run{compare(first, second), fromSecond} {
		older, newer, err := r.PlayComparison(budget.DefaultLimits())
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(journalJSON(older.Run), journalJSON(first)) || !bytes.Equal(journalJSON(newer.Run), journalJSON(second)) {
			t.Errorf("with IsOlder %t, the branches replay differently", r.Comparison.IsOlder)
		}
	}
}

func TestBothBranchesCountTowardOneEventLimit(t *testing.T) {
	run := randomRun(t, 3, 100, 1)
	r, limits := compare(run, run), budget.DefaultLimits()
	limits.Events = run.Journal().Weight() * 3 / 2
	if _, err := r.Play(limits); err != nil {
		t.Fatal(err)
	}
	if _, _, err := r.PlayComparison(limits); err == nil || !strings.Contains(err.Error(), "too long") {
		t.Errorf("got %v, want an error about the length", err)
	}
}

func TestPlayComparisonRejectsUnrelatedClusters(t *testing.T) {
	for _, other := range []*sim.Run{randomRun(t, 5, 10, 1), randomRun(t, 3, 10, 2)} {
		if _, _, err := compare(randomRun(t, 3, 10, 1), other).PlayComparison(budget.DefaultLimits()); err == nil {
			t.Errorf("a cluster was compared with one of %d nodes and seed %d", other.Config().Nodes, other.Config().Seed)
		}
	}
}

func TestNoteStaysPlainTextInADescription(t *testing.T) {
	for _, note := range []string{
		"# a", "- a", "+ a", "1. a", "12) a", "> a", "---", "~~~", "*a* _b_ `c` \\*", "![a](https://b.example) <https://c.example> &amp;",
	} {
		blocks := markdown.Parse(Heading{Note: note}.ApplyTo(&lang.Scenario{}).Description)
		want := []markdown.Node{{Kind: markdown.Paragraph, Children: []markdown.Node{{Kind: markdown.Text, Text: note}}}}
		if !reflect.DeepEqual(blocks, want) {
			t.Errorf("%q is shown as %+v", note, blocks)
		}
	}
}
