package jsvm

import (
	"strings"
	"testing"

	"raftplay/raft/trace"
)

func TestInvokeReturnsFunctionResult(t *testing.T) {
	journal := trace.NewJournal(2)
	journal.Append(&trace.Event{Seq: 1, Kind: trace.Start, Node: 1})
	var answer []string
	names := Function{"js/model/text/names.js", `(journal, { more }, { nodeNames }) => [nodeNames([journal.length, more])]`}
	if err := names.Invoke(journal, map[string]int{"more": 2}, &answer); err != nil || answer[0] != "N-1 and N-2" {
		t.Errorf("%q, %v", answer, err)
	}
}

func TestInvokeReportsErrors(t *testing.T) {
	for call, want := range map[string]string{
		`() => { throw new RangeError('no such event') }`: "no such event",
		`() => { throw new Error('unexpected') }`:         "the script failed",
		`() => 'not a number'`:                            "decoding the script's result",
	} {
		var number int
		if err := (Function{"js/model/text/names.js", call}).Invoke(trace.NewJournal(1), nil, &number); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", call, err)
		}
	}
	var nothing any
	if err := (Function{"js/nowhere.js", `() => 1`}).Invoke(trace.NewJournal(1), nil, &nothing); err == nil {
		t.Error("invoking a missing module succeeded")
	}
}
