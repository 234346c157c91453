package lang_test

import (
	"bytes"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/tests/testenv"
)

func journalBytes(run *sim.Run) []byte {
	var b []byte
	for e := range run.Journal().Events(0) {
		b = append(e.AppendJSON(b), '\n')
	}
	return b
}

// sameEvents reports whether two runs have identical journals. If they have different numbers of
// actions because waits were merged, it ignores the action and move numbers of the events.
func sameEvents(a, b *sim.Run) bool {
	if len(a.Actions()) == len(b.Actions()) {
		return bytes.Equal(journalBytes(a), journalBytes(b))
	}
	text := func(run *sim.Run) (b []byte) {
		for e := range run.Journal().Events(0) {
			e.Action, e.Move = 0, 0
			b = append(e.AppendJSON(b), '\n')
		}
		return b
	}
	return bytes.Equal(text(a), text(b))
}

// Encoding the run of a library scenario preserves its texts and replays to an identical journal.
func TestEncodedRunReplays(t *testing.T) {
	for _, name := range scenarios.List() {
		for _, s := range load(t, name).Runs() {
			checkEncodedRun(t, name, s)
		}
	}
}

func checkEncodedRun(t *testing.T, name string, s *lang.Scenario) {
	run := play(t, s).Run()
	src, err := lang.Encode(s, run.Actions())
	if err != nil {
		t.Fatal(err)
	}
	again, err := lang.Parse(name+".yaml", src)
	if err != nil {
		t.Fatalf("%s: the encoded scenario does not parse: %v\n%s", name, err, src)
	}
	if !sameEvents(run, play(t, again).Run()) {
		t.Errorf("%s: the journals differ; the encoded scenario was\n%s", name, src)
	}
	if again.Title != s.Title || again.Summary != s.Summary || again.Description != s.Description ||
		again.SkipIntro != s.SkipIntro || again.Takeaway != s.Takeaway || !reflect.DeepEqual(again.Tags, s.Tags) ||
		!reflect.DeepEqual(again.Config, s.Config) {
		t.Errorf("%s: the title, description, tags or configuration changed:\n%s", name, src)
	}
	want := s.OwnSections()
	if s.RunNumber() > 1 && len(want[0].StartOver.Steps) > 0 { // The encoded setup is an untitled section.
		want = append([]lang.Section{{}}, want...)
	}
	if len(again.Sections) != len(want) {
		t.Fatalf("%s: got %d sections, want %d:\n%s", name, len(again.Sections), len(want), src)
	}
	for i, a := range want {
		b := again.Sections[i]
		if a.Title != b.Title || a.Text != b.Text || a.Stage != b.Stage || !reflect.DeepEqual(a.Uses, b.Uses) || !reflect.DeepEqual(a.Tests, b.Tests) {
			t.Errorf("%s: section %d changed:\n%s", name, i+1, src)
		}
	}
}

// Encoded steps use selectors, shorthand forms and comments, like a handwritten file.
func TestEncodeIsReadable(t *testing.T) {
	run := play(t, withSteps(t, "timeout: N-1", "deliver: m1", "duplicate: m3", "deliver: m3", "drain",
		"request: {node: N-1, command: set x 1, hold: response}", "drain", "deliverResponse", "crash: N-2")).Run()
	const want = `title: By hand
nodes: 3
steps:
  - timeout: N-1
  - deliver: {type: RequestVote, from: N-1, to: N-2}
  - duplicate: {type: RequestVoteReply, from: N-2, to: N-1}
  - deliver: {type: RequestVoteReply, from: N-2, to: N-1} # N-1 becomes leader of term 1
  - drain # committed through index 1
  - request: {node: N-1, command: set x 1, hold: response}
  - drain # committed through index 2
  - deliverResponse
  - crash: N-2
`
	got, err := lang.Encode(&lang.Scenario{Title: "By hand", Config: run.Config()}, run.Actions())
	if err != nil || string(got) != want {
		t.Errorf("want\n%s\ngot %v\n%s", want, err, got)
	}
}

// An encoded run expects its own violations, even if its last section has no other steps.
func TestEncodedRunExpectsItsViolations(t *testing.T) {
	for _, last := range []sim.Action{{Do: sim.BeginSection, Title: "And then"}, {Do: sim.Heartbeat, Node: 1}} {
		s := load(t, "votesOncePerTerm")
		src, err := lang.Encode(s, append(play(t, s).Run().Actions(), last))
		if err != nil {
			t.Fatal(err)
		}
		again, err := lang.Parse("again.yaml", src)
		if err != nil {
			t.Fatalf("%v\n%s", err, src)
		}
		if p := play(t, again); len(p.Violations()) == 0 || len(p.Failures()) > 0 {
			t.Errorf("%v\n%s", p.Failures(), src)
		}
	}
}

// Encode fails for impossible actions, invalid configurations and runs that exceed a limit.
func TestEncodeRejectsUnplayableRuns(t *testing.T) {
	testenv.SkipIfSample(t)
	config := sim.DefaultConfig()
	_, err := lang.Encode(&lang.Scenario{Config: config}, []sim.Action{{Do: sim.Restart, Node: 1}})
	if err == nil || !strings.Contains(err.Error(), `"restart"`) || !strings.Contains(err.Error(), "already running") {
		t.Errorf("got %v", err)
	}
	long := make([]sim.Action, lang.MaxSteps+1)
	for i := range long {
		long[i] = sim.Action{Do: []sim.Verb{sim.Crash, sim.Restart}[i%2], Node: 1}
	}
	if _, err := lang.Encode(&lang.Scenario{Config: config}, long); err == nil || !strings.Contains(err.Error(), "50001 steps") {
		t.Errorf("got %v", err)
	}
	running := config
	running.Timers.Running = true
	longer := slices.Repeat([]sim.Action{{Do: sim.RunPolicy, Policy: sim.Timed, Count: lang.MaxMoves}}, 1+lang.MaxEvents/lang.MaxMoves)
	_, err = lang.Encode(&lang.Scenario{Config: running}, longer)
	if err == nil || !strings.Contains(err.Error(), "events (a scenario may have at most 200000)") {
		t.Errorf("got %v", err)
	}
	wordy := &lang.Scenario{Config: config, Description: strings.Repeat("words\n", lang.MaxFileSize/6)}
	if _, err := lang.Encode(wordy, nil); err == nil || !strings.Contains(err.Error(), "a scenario may have at most 8388608") {
		t.Errorf("got %v", err)
	}
	config.Nodes = 99
	if _, err := lang.Encode(&lang.Scenario{Config: config}, nil); err == nil {
		t.Error("Encode accepted an invalid configuration")
	}
}

// Arbitrary text survives encoding and parsing.
func TestEncodePreservesText(t *testing.T) {
	for _, text := range []string{"true", "- all: #1 \"x\"", "a: b # c", "  indented\n\ttab", "\x00\x1b[31m\u2028<script>", "ends with blanks  \n\nnext\n"} {
		from := &lang.Scenario{Title: "T", Description: text, Config: sim.DefaultConfig(), Sections: []lang.Section{{Title: "S", Text: text}}}
		src, err := lang.Encode(from, []sim.Action{{Do: sim.BeginSection, Title: "S"}})
		if err != nil {
			t.Fatal(err)
		}
		s, err := lang.Parse("words.yaml", src)
		if err != nil {
			t.Fatalf("%v\n%s", err, src)
		}
		if strings.TrimRight(s.Description, "\n") != strings.TrimRight(text, "\n") || s.Sections[0].Text != s.Description {
			t.Errorf("want %q, got %q and %q", text, s.Description, s.Sections[0].Text)
		}
	}
}

// Titles that a YAML parser could read as a boolean or null are quoted.
func TestEncodeQuotesKeywords(t *testing.T) {
	for _, word := range []string{"true", "No", "null", "y"} {
		src, err := lang.Encode(&lang.Scenario{Title: word, Config: sim.DefaultConfig()}, nil)
		if err != nil || !strings.HasPrefix(string(src), `title: "`+word+`"`) {
			t.Errorf("%s: %v\n%s", word, err, src)
		}
	}
}

// Rules are encoded as differences from the profile.
func TestEncodeWritesRules(t *testing.T) {
	s := &lang.Scenario{Title: "T", Profile: "production", Config: sim.DefaultConfig()}
	s.Config.Nodes = 5
	s.Config.ManualSend = true
	s.Config.Timers.Running = true
	src, err := lang.Encode(s, nil)
	if err != nil {
		t.Fatal(err)
	}
	again, err := lang.Parse("f.yaml", src)
	if err != nil {
		t.Fatalf("%v\n%s", err, src)
	}
	if !reflect.DeepEqual(again.Config, s.Config) || again.Profile != "production" {
		t.Errorf("the configuration changed; the encoded scenario was\n%s", src)
	}
}

// A very long run identifies messages by ID and still replays to the same events.
func TestLongRunsNameMessagesByTheirIDs(t *testing.T) {
	run, err := sim.NewRun(sim.DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	for run.ActionCount() < 2600 {
		a := sim.Action{Do: sim.Campaign, Node: raft.NodeID(1 + run.ActionCount()%3)}
		for i := range run.Journal().Last().Nodes {
			for _, p := range run.Journal().Last().Nodes[i].Inbox.All() {
				a = sim.Action{Do: sim.Deliver, Message: p.ID}
			}
		}
		if err := run.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	if got := encodeSteps(t, run); !strings.Contains(got, "- deliver: m10\n") || strings.Contains(got, "type:") {
		t.Errorf("the encoded steps are\n%.1000s", got)
	}
}
