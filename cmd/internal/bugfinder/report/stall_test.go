package report

import (
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder"
	"raftplay/raft/nodeproto"
)

func TestAStallShowsItsExchangeAndTheSuspiciousWaitsFirst(t *testing.T) {
	rejection := &nodeproto.Message{Detail: "XIndex=7", View: &nodeproto.View{Type: "AppendEntriesReply", OK: new(false)}}
	reply := &nodeproto.Reply{
		State:     nodeproto.State{Role: "leader", Term: new(uint64(2))},
		Variables: []nodeproto.Variable{{Name: "rf.nextIndex", Value: "[1 7]"}, {Name: "rf.me", Value: "0"}},
		Waiting: []nodeproto.Wait{
			{Position: "raft.go:1 ticker", On: "a sleep", Goroutines: 1, WaitedMs: 20, DurationMs: 50},
			{Position: "raft.go:2 Start", On: "a lock", Goroutines: 3, WaitedMs: 18_000},
			{Position: "raft.go:3 apply", On: "a channel send", Goroutines: 1, WaitedMs: 19_500, HoldsLock: true},
		},
	}
	r := New(Run{}, &bugfinder.Result{Findings: []bugfinder.Finding{{
		Kind: bugfinder.NoCommit, Severity: bugfinder.Violation,
		Steps: []bugfinder.Step{{Node: 1, Repeats: true, Received: rejection, Request: &nodeproto.Request{Op: nodeproto.Receive, From: 2}, After: reply}},
		Final: []bugfinder.FinalState{{Node: 1, Reply: reply, Applied: 4, Debug: []string{"retry\x1b[0m"}}},
	}}})
	want := "The exchange that repeats 1. To N-1, from N-2: AppendEntriesReply success=false XIndex=7 " +
		"At the end, N-1 is the leader in term 2, and its state machine is at index 4. rf.nextIndex = [1 7]; role = leader; currentTerm = 2 " +
		"- raft.go:3 apply: waiting for a channel send (1 goroutine, 19.5s so far), holding a lock " +
		"- raft.go:2 Start: waiting for a lock (3 goroutines, 18s so far) " +
		"- raft.go:1 ticker: waiting for a sleep that lasts 50ms (1 goroutine, 20ms so far) Debug output: retry The rule"
	if text := r.Text(Site{}, false); !strings.Contains(strings.Join(strings.Fields(text), " "), want) {
		t.Errorf("got:\n%s", text)
	}
	r.Findings[0].Cause.Unknown = false
	if strings.Contains(r.Text(Site{}, false), "At the end") || !strings.Contains(r.Text(Site{}, true), "At the end") {
		t.Error("only the verbose report should show the final states of an explained stall")
	}
}
