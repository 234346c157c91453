package sessionapi_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"raftplay/web/webtest"
)

func TestMalformedActionGetsItsFixAndChangesNothing(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{}`)
	p := s.Open(keys.Session, keys.Key, nil)
	p.WaitForEvents(1, 3)
	expectRejection := func(frame, want string) {
		t.Helper()
		if err := p.WriteMessage(websocket.TextMessage, []byte(frame)); err != nil {
			t.Fatal(err)
		}
		if f := p.ReadUntil("rejected"); !strings.Contains(f.Message, want) {
			t.Errorf("%s: got %q, want %q", frame, f.Message, want)
		}
	}

	const act = `{"do":"act","branch":1,"at":3,"action":%s}`
	for _, c := range []struct{ action, want string }{
		{`{"do":"partition","groups":[2,4]}`,
			"groups is [2,4], but must be a list of lists of node numbers, such as [[1],[2,3]]"},
		{`{"do":"partition","groups":[[1],4]}`, "such as [[1],[2,3]]"},
		{`{"do":"partition","groups":[["N-1"]]}`, "such as [[1],[2,3]]"},
		{`{"do":"partition","groups":[[1,258]]}`, "groups lists node 258"},
		{`{"do":"force","nodes":6}`, "nodes is 6, but must be a list of node numbers, such as [1,2]"},
		{`{"do":"force","nodes":[1,16]}`, "nodes lists node 16"},
		{`{"do":"run","nodes":0}`, "such as [1,2]"},
		{`{"do":"run","until":{"type":5}}`,
			`until.type is 5, but must be the name of a message type, such as "AppendEntries"`},
		{`{"do":"run","until":{"type":"requestVote"}}`, "did you mean RequestVote?"},
		{`{"do":"run","until":{"kind":"RequestVote"}}`, `unknown field "kind"`},
		{`{"do":"run","until":{"ms":"1"}}`, "ms is a string, but must be an integer"},
		{`{"do":"heal","kep":true}`, `unknown field "kep"`},
	} {
		expectRejection(fmt.Sprintf(act, c.action), c.want)
		expectRejection(`{"do":"task","branch":1,"at":3,"action":`+c.action+`}`, c.want)
		expectRejection(`{"do":"replay","branch":1,"instead":[`+c.action+`]}`, c.want)
	}
	expectRejection(fmt.Sprintf(act, `{"do":"partition","groups":[[0,1]]}`), "from N-1 to N-3")
	expectRejection(fmt.Sprintf(act, `{"do":"force","nodes":[0,1]}`), "there is no node 0")
	expectRejection(fmt.Sprintf(act, `{"do":"partiton"}`), "did you mean partition?")
	expectRejection(fmt.Sprintf(act, `{"do":"propose"}`), "request, retry")
	expectRejection(`{"do":"explian"}`, "did you mean explain?")
	expectRejection(`{"do":"timeout"}`, "act, task")

	if f := p.RequireDone(p.Act(1, webtest.Campaign(1))); f.Length != 6 {
		t.Errorf("the run has %d events, want 6", f.Length)
	}
}
