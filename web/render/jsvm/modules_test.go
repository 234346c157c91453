package jsvm

import (
	"strings"
	"testing"

	"raftplay/raft/trace"
)

func TestAFunctionOfThePageIsAsked(t *testing.T) {
	journal := trace.NewJournal(2)
	journal.Append(&trace.Event{Seq: 1, Kind: trace.Start, Node: 1})
	var answer []string
	names := Function{"js/model/names.js", `(journal, { more }, { nodeNames }) => [nodeNames([journal.length, more])]`}
	if err := names.Ask(journal, map[string]int{"more": 2}, &answer); err != nil || answer[0] != "N-1 and N-2" {
		t.Errorf("%q, %v", answer, err)
	}
}

func TestWhatCannotBeAnsweredIsAnError(t *testing.T) {
	for call, want := range map[string]string{
		`() => { throw new RangeError('there is none') }`: "there is none",
		`() => { throw new Error('a mistake') }`:          "or fails",
		`() => 'no number'`:                               "not as it should be",
	} {
		var number int
		if err := (Function{"js/model/names.js", call}).Ask(trace.NewJournal(1), nil, &number); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", call, err)
		}
	}
	var nothing any
	if err := (Function{"js/nowhere.js", `() => 1`}).Ask(trace.NewJournal(1), nil, &nothing); err == nil {
		t.Error("a module that does not exist was asked")
	}
}
