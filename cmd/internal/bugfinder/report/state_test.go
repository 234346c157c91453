package report

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder"
	"raftplay/raft/nodeproto"
)

// assertReport checks the text of a finding whose last step is faulty. It ignores differences in white space.
func assertReport(t *testing.T, steps []bugfinder.Step, want, unwanted []string) {
	t.Helper()
	report := New(Run{}, &bugfinder.Result{Findings: []bugfinder.Finding{{Kind: bugfinder.Panic, Steps: steps, FaultyStep: len(steps)}}}).Text(Site{}, true)
	text := strings.Join(strings.Fields(report), " ")
	for _, part := range slices.Concat(want, unwanted) {
		if strings.Contains(text, part) != slices.Contains(want, part) {
			t.Errorf("the report is wrong about %q:\n%s", part, report)
		}
	}
}

// newReply returns a reply with variables of the form "name=value".
func newReply(variables ...string) *nodeproto.Reply {
	reply := new(nodeproto.Reply)
	for _, v := range variables {
		name, value, _ := strings.Cut(v, "=")
		reply.Variables = append(reply.Variables, nodeproto.Variable{Name: name, Value: value})
	}
	return reply
}

func TestStateWithoutVariablesShowsOnlyWhatIsKnown(t *testing.T) {
	after := &nodeproto.Reply{State: nodeproto.State{
		Term: new(uint64(2)),
		Log:  &nodeproto.Log{Snapshot: nodeproto.Position{Index: 4, Term: 1}, Entries: []nodeproto.Entry{{Term: 2}}},
	}}
	assertReport(t, []bugfinder.Step{{Node: 1, Before: &nodeproto.Reply{State: nodeproto.State{VotedFor: new(3)}}, After: after}},
		[]string{"After * currentTerm ? 2 * log ? [snapshot to 4 (term 1), 5 (term 2)] votedFor N-3 ?"}, []string{"role", "commitIndex"})
}

func TestTableShowsTheMessageTheProgressAndTheConfiguration(t *testing.T) {
	sender := &nodeproto.Reply{Messages: []nodeproto.Message{
		{To: 1, View: &nodeproto.View{Type: "AppendEntriesReply", Term: new(uint64(1)), OK: new(true), MatchIndex: new(uint64(7))}},
	}}
	leader := func(match uint64) *nodeproto.Reply {
		reply := newReply("r.term=3", "r.votedFor=1", "r.id=1")
		reply.State.Progress = []nodeproto.Progress{{ID: 2, NextIndex: 8, MatchIndex: match}}
		reply.State.Configuration = &nodeproto.Configuration{Voters: []int{1, 2}, OldVoters: []int{1, 3}}
		return reply
	}
	after := leader(7)
	request := &nodeproto.View{Type: "AppendEntries", PrevLogIndex: new(uint64(7)), Entries: []nodeproto.Entry{{Term: 3}, {Term: 3}}}
	after.Messages = []nodeproto.Message{{To: 3, View: request}, {To: 2, View: request}, {To: 2, Name: "Ping"}}
	assertReport(t, []bugfinder.Step{
		{Node: 1, Request: &nodeproto.Request{Op: nodeproto.Reconfigure}, Before: leader(0), After: leader(0)},
		{Node: 2, After: sender},
		{Node: 1, Request: &nodeproto.Request{Op: nodeproto.Receive, From: 2}, Received: &sender.Messages[0], Before: leader(0), After: after},
	}, []string{
		"From N-2 (sent in step 2): AppendEntriesReply term=1 success=true matchIndex=7",
		"To N-2, N-3: AppendEntries prevLogIndex=7 entries=[8-9 (term 3)] To N-2: Ping",
		"* matchIndex[N-2] 0 7 r.term 3 same nextIndex[N-2] 8 same configuration N-1 N-2, old: N-1 N-3",
	}, []string{"r.votedFor", "r.id", "No visible"})
}

func TestATableWithoutChangesSaysWhyItMatters(t *testing.T) {
	state := func(next string) *nodeproto.Reply {
		return newReply("rf.me=0", "rf.heartbeatTimeout=50ms", "rf.nextIndex="+next)
	}
	heartbeat := &nodeproto.Request{Op: nodeproto.HeartbeatTimeout}
	steps := []bugfinder.Step{{Node: 1, Before: state("[1 1]"), After: state("[1 9]")},
		{Node: 1, Request: heartbeat, Before: state("[1 9]"), After: state("[1 9]")}}
	minor := []string{"rf.me", "rf.heartbeatTimeout", "*"}
	assertReport(t, steps, []string{"rf.nextIndex [1 9] same"}, []string{"since step"}) // Steps between the two are missing.
	steps[1].Before = steps[0].After
	assertReport(t, steps, []string{"an update that it left out", "rf.nextIndex [1 9] same since step 1"}, minor)
	steps[1].After.Fault = &nodeproto.Fault{Kind: nodeproto.Panic}
	assertReport(t, steps, []string{"look at the step that set it", "rf.nextIndex [1 9] same since step 1"}, minor)
	steps[1].After.Variables = nil
	assertReport(t, steps, []string{"look at the step that set it", "rf.nextIndex [1 9] ?"}, minor)
}

func TestLongValuesAreAbbreviatedAroundTheirDifference(t *testing.T) {
	log := func(n, changed int) string {
		var entries []string
		for i := 1; i <= n; i++ {
			entries = append(entries, fmt.Sprintf("{%d k%d}", map[bool]int{false: 1, true: 2}[i == changed], i))
		}
		return "[" + strings.Join(entries, " ") + "]"
	}
	for _, c := range []struct{ value, other, want string }{
		{log(3, 0), log(30, 0), log(3, 0)},
		{log(30, 0), log(30, 0), "[… {1 k27} {1 k28} {1 k29} {1 k30}]"},
		{log(30, 1), log(30, 0), "[{2 k1} {1 k2} {1 k3} … {1 k30}]"},
		{log(30, 15), log(30, 0), "[… {1 k13} {1 k14} {2 k15} … {1 k30}]"},
		{log(30, 0), log(10, 0), "[… {1 k9} {1 k10} {1 k11} … {1 k30}]"},
		{log(10, 0), log(30, 0), "[… {1 k7} {1 k8} {1 k9} {1 k10}]"},
		{"[1-4 (term 1), 5 (term 2), 6-8 (term 3), 9 (term 4)]", "[1-4 (term 1), 5-6 (term 2)]", "[… 5 (term 2), … 9 (term 4)]"},
		{"[" + strings.Repeat(" ", 50) + "]", "", "[]"},
	} {
		if got := abbreviate(c.value, c.other); got != c.want {
			t.Errorf("beside %s, %s is abbreviated to %s, want %s", c.other, c.value, got, c.want)
		}
	}
}

func TestTinyKVTableExplainsItsNumbersAndHidesOtherProgressFields(t *testing.T) {
	reply := newReply("r.Prs[2].Match=5+2", "r.Prs[2].Buffer.size=9")
	assertReport(t, []bugfinder.Step{{Node: 1, Request: &nodeproto.Request{Op: nodeproto.Propose}, Before: reply, After: reply}},
		[]string{"r.Prs[2].Match 5+2", "starts at index 5"}, []string{"Buffer"})
}
