package lang_test

import (
	"slices"
	"strings"
	"testing"

	"raftplay/raft/export"
	"raftplay/raft/invariant"
	"raftplay/scenarios/lang"
)

// editAll returns steps that make the same edit on N-1, N-2 and N-3.
func editAll(keys string) string {
	return "edit: {node: N-1, " + keys + "}\nedit: {node: N-2, " + keys + "}\nedit: {node: N-3, " + keys + "}\n"
}

func TestEditedCommandsCauseNoViolation(t *testing.T) {
	const addOne = "request: {node: N-1, command: add x 1}\nheartbeat: N-1\ndrain\n"
	many := "[1 add x 1" + strings.Repeat(", 1 add x 1", 149) + "]"
	for name, steps := range map[string]string{
		"on all nodes":         editAll("append: [1 add x 1, 1 set y 2, 1 add x 1], commit: 4") + addOne + "expect: {responses: result x = 3}",
		"on the leader alone":  "edit: {node: N-1, append: [1 add x 1, 1 add x 1], commit: 3}\n" + addOne + "expect: {responses: result x = 3}",
		"committed later":      editAll("append: [1 add x 5]") + addOne + "expect: {responses: result x = 6}",
		"between two requests": addOne + editAll("append: [1 set x 7], commit: 3") + addOne + "expect: {responses: [result x = 1, result x = 8]}",
		"after a pending request": "request: {node: N-1, command: add x 1}\nedit: {node: N-1, append: [1 set x 7]}\n" + addOne +
			"expect: {responses: [result x = 1, result x = 8]}",
		"150 commands":  editAll("append: "+many+", commit: 151") + addOne + "expect: {responses: result x = 151}",
		"in a snapshot": editAll("append: [1 add x 1], commit: 2") + "compact: N-2\n" + addOne + "expect: {responses: result x = 2}",
		"never replicated": "edit: {node: N-1, append: [1 add x 1]}\ncrash: N-1\ncampaign: N-2\ndrain: {until: elected}\n" +
			"expect: {leaders: N-2}",
	} {
		t.Run(name, func(t *testing.T) {
			player, _ := playRaftengine(t, "", steps)
			for _, failure := range player.Failures() {
				t.Error(failure)
			}
			if at := invariant.CheckJournal(player.Run().Journal()).UncheckedSince(); at != 0 {
				t.Errorf("the linearizability check gave up at event %d", at)
			}
		})
	}
}

func TestEditedCommandsDoNotHideViolations(t *testing.T) {
	for want, steps := range map[invariant.Invariant]string{
		invariant.Linearizability: editAll("append: [1 add x 1], commit: 2") + `request: {node: N-1, command: add x 1, hold: response}
			heartbeat: N-1
			drain
			drop: {type: ClientReply}
			retry: N-1
			drain`,
		invariant.LeaderCompleteness: `edit: {node: N-1, append: [1 add x 1], commit: 2}
			edit: {node: N-2, append: [1 add x 1], commit: 2}
			override: {node: N-2, rules: {voteComparesLogs: false}}
			campaign: N-3
			drain: {until: elected}`,
	} {
		player, _ := playRaftengine(t, "", steps)
		if got := player.Violations(); len(got) != 1 || got[0].Invariant != want {
			t.Errorf("got violations %v, want only %v", got, want)
		}
	}
}

func TestEditCommitsWithoutARowOrMessage(t *testing.T) {
	player, rows := playRaftengine(t, "", `
		request: {node: N-1, command: add x 1}
		edit: {node: N-1, append: [1 add x 1], commit: 3}
		expect: {pending: 2, applied: {N-1: 3}, nextIndex: {N-1: {N-2: 2}}, matchIndex: {N-1: {N-2: 1}}}
		handle: N-2`)
	if want := "N-2: N-1+ae t-1 i-1 lt-1 e-1 c-1 | N-1 li-3 ci-3 | N-2 li-2"; rows[3] != want || len(player.Failures()) > 0 {
		t.Errorf("got failures %q and rows %q, want row %q", player.Failures(), rows, want)
	}
}

func TestEditRejectsAnImpossibleCommitIndex(t *testing.T) {
	for keys, want := range map[string]string{
		"append: [1], commit: 5": "cannot commit entry 5: the log of N-1 would end at index 4",
		"truncate: 3, commit: 3": "cannot commit entry 3: the log of N-1 would end at index 2",
		"commit: 1":              "cannot lower the commit index of N-1 from 2 to 1",
	} {
		s, err := lang.Parse("t.yaml", []byte("title: T\nsteps:\n- edit: {node: N-1, term: 1, append: [1, 1, 1], commit: 2}\n- edit: {node: N-1, "+keys+"}\n"))
		if err == nil {
			_, err = s.Play()
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", keys, err, want)
		}
	}
}

func TestSectionWithoutTableIsOmittedAndEncoded(t *testing.T) {
	s, err := lang.Parse("t.yaml", []byte("title: T\nsections:\n"+electionSection+`
- title: Hidden
  table: false
  steps:
  - isolate: N-3
  - edit: {node: N-1, append: [1], commit: 2}
- title: Shown
  steps:
  - heartbeat: N-1
  - drain
`))
	if err != nil {
		t.Fatal(err)
	}
	run := play(t, s).Run()
	for _, format := range []string{"table", "rst", "markdown", "csv"} {
		text, err := export.Export(format, s.ExportDocument(run), 0)
		got, _, _ := strings.Cut(string(text), "Trace table legend")
		if err != nil || strings.Contains(got, "Hidden") || strings.Contains(got, "NETSPLIT") ||
			!strings.Contains(got, "n=2") ||
			format != "csv" && !strings.Contains(got, "Section 3: Shown") {
			t.Errorf("%s: got error %v and\n%s", format, err, got)
		}
		if _, err := export.Export(format, s.ExportDocument(run), 2); err == nil {
			t.Errorf("%s: exporting only the omitted section succeeded", format)
		}
	}
	encoded, err := lang.Encode(s, run.Actions())
	if err != nil {
		t.Fatal(err)
	}
	again, err := lang.Parse("t.yaml", encoded)
	if err != nil {
		t.Fatal(err)
	}
	if !again.Sections[1].OmitTable || !slices.Equal(formatLastTable(play(t, again).Run().Journal()), formatLastTable(run.Journal())) {
		t.Errorf("the encoded scenario plays differently:\n%s", encoded)
	}
}
