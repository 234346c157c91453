package bugfinder

import (
	"fmt"
	"strings"
	"testing"

	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
)

func TestSavedPanicIsFixedOnlyIfItsOwnFailureIsGone(t *testing.T) {
	const message = "index out of range [2] with length 2"
	// check makes one node panic at the last line of source, and lets N-5 and then N-4 time out. The first run stands for the saved schedule.
	check := func(failing int, function, message, source string, saved ...Saved) *Result {
		s := searchOf(t, externaltest.Factory(intercepted(func(id int, request *nodeproto.Request, reply *nodeproto.Reply) {
			if id == failing && request.Op == nodeproto.ElectionTimeout {
				position := fmt.Sprintf("raft.go:%d %s", strings.Count(source, "\n")+1, function)
				reply.Fault = &nodeproto.Fault{Kind: nodeproto.Panic, Message: message, Stack: []string{position}}
			}
		})))
		s.opts.Saved = saved
		s.opts.ReadSource = func(string) ([]byte, error) { return []byte(source), nil }
		r := s.start(5, 0)
		r.fireTimer(n5)
		for _, old := range saved {
			s.result.Retried = append(s.result.Retried, r.judgeSaved(old, 0))
		}
		r.fireTimer(n4)
		s.collectFindings(r)
		s.assignSavedIDs()
		return &s.result
	}
	saved := onlyFinding(t, check(5, "Make.func1", message, "x := log[i]")).Saved
	for name, test := range map[string]struct {
		result       *Result
		stillFailing bool
	}{
		"shifted lines":                {check(5, "Make.func2", "index out of range [3] with length 1", "\n\n\tx := log[i] // Why?", saved), true},
		"an unsuccessful fix":          {check(5, "Make.func1", message, "x := log[i-1]", saved), true},
		"another line of the function": {check(4, "Make.func1", message, "y := log[j]", saved), false},
		"a renamed function":           {check(5, "ticker", message, "x := log[i]", saved), true},
		"a copy in another function":   {check(5, "ticker", message, "func Make() {}\nx := log[i]", saved), false},
		"another function and line":    {check(5, "ticker", message, "y := log[j]", saved), false},
		"another error":                {check(5, "Make.func1", "index out of range [-1]", "x := log[i]", saved), false},
	} {
		if f := onlyFinding(t, test.result); test.result.Retried[0].StillFailing != test.stillFailing || (f.ID == saved.ID) != test.stillFailing {
			t.Errorf("%s: %s is now %s, and still failing is %t", name, saved.ID, f.ID, test.result.Retried[0].StillFailing)
		}
	}
}
