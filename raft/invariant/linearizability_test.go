package invariant_test

import (
	"fmt"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
)

// clientFixture feeds client requests and responses to a checker. Clients are numbered from 0.
type clientFixture struct{ *fixture }

func (c clientFixture) event(kind trace.Kind, at raft.NodeID, message trace.MessageID, created ...raft.Message) {
	c.seq++
	e := trace.Event{Seq: c.seq, Kind: kind, Node: at, Message: message}
	for _, m := range created {
		c.message++
		e.NewMessages = append(e.NewMessages, trace.Message{Message: &m, ID: c.message})
	}
	c.Check(&e)
}

func requestID(client, request int) raft.RequestID {
	return raft.NewRequestID(raft.Client+raft.NodeID(client), uint32(request))
}

func (c clientFixture) request(client, request int, command string) {
	c.event(trace.ClientRequest, raft.Client+raft.NodeID(client), 0,
		raft.Message{Type: raft.ClientRequest, To: 1, Serial: requestID(client, request), Text: command})
}

func (c clientFixture) respond(client, request int, result string) {
	c.event(trace.Handle, 1, 0, raft.Message{Type: raft.ClientReply, From: 1, Status: raft.Result, Serial: requestID(client, request), Text: result})
	c.event(trace.Handle, raft.Client+raft.NodeID(client), c.message)
}

// refuse tells the client to retry, and says whether the attempt was certainly not applied.
func (c clientFixture) refuse(client, request int, notApplied bool) {
	c.event(trace.Handle, 1, 0, raft.Message{Type: raft.ClientReply, From: 1, Status: raft.Retry, Serial: requestID(client, request), NotApplied: notApplied})
	c.event(trace.Handle, raft.Client+raft.NodeID(client), c.message)
}

// A history is linearizable if some sequential order that respects the real-time order of the
// operations explains every response (§8).
func TestLinearizable(t *testing.T) {
	for name, c := range map[string]struct {
		setup func(clientFixture)
		text  string // text is part of the expected violation, or "" if the history is linearizable.
	}{
		"read returns a completed write": {func(c clientFixture) {
			c.request(0, 1, "set x 1")
			c.respond(0, 1, "x = 1")
			c.request(1, 1, "get x")
			c.respond(1, 1, "x = 1")
		}, ""},
		"read may or may not see a concurrent write": {func(c clientFixture) {
			c.request(0, 1, "set x 1")
			c.request(1, 1, "get x")
			c.respond(1, 1, "x is not set")
			c.request(1, 2, "get x")
			c.respond(1, 2, "x = 1")
		}, ""},
		"write without a response may take effect at any time": {func(c clientFixture) {
			c.request(0, 1, "set x 1")
			c.request(1, 1, "set x 2")
			c.respond(1, 1, "x = 2")
			c.request(1, 2, "get x")
			c.respond(1, 2, "x = 1")
		}, ""},
		"concurrent writes take effect in reverse response order": {func(c clientFixture) {
			c.request(0, 1, "set x 1")
			c.request(1, 1, "set x 2")
			c.respond(0, 1, "x = 1")
			c.respond(1, 1, "x = 2")
			c.request(0, 2, "get x")
			c.respond(0, 2, "x = 1")
		}, ""},
		"write with an unknown outcome may take effect": {func(c clientFixture) {
			c.request(0, 1, "set x 1")
			c.refuse(0, 1, false)
			c.request(1, 1, "get x")
			c.respond(1, 1, "x = 1")
		}, ""},
		"read sees a write that was not applied": {func(c clientFixture) {
			c.request(0, 1, "set x 1")
			c.refuse(0, 1, true)
			c.request(1, 1, "get x")
			c.respond(1, 1, "x = 1")
		}, "x was not set"},
		"write is reported as not applied after a read saw it": {func(c clientFixture) {
			c.request(0, 1, "set x 1")
			c.request(1, 1, "get x")
			c.respond(1, 1, "x = 1")
			c.refuse(0, 1, true)
		}, "x was not set"},
		"only one of two attempts was not applied": {func(c clientFixture) {
			c.request(0, 1, "set x 1")
			c.request(0, 1, "set x 1")
			c.refuse(0, 1, true)
			c.request(1, 1, "get x")
			c.respond(1, 1, "x = 1")
		}, ""},
		"retry of a write that was not applied may take effect": {func(c clientFixture) {
			c.request(0, 1, "set x 1")
			c.refuse(0, 1, true)
			c.request(0, 1, "set x 1")
			c.request(1, 1, "get x")
			c.respond(1, 1, "x = 1")
		}, ""},
		"stale read": {func(c clientFixture) {
			c.request(0, 1, "set x 1")
			c.respond(0, 1, "x = 1")
			c.request(0, 2, "set x 2")
			c.respond(0, 2, "x = 2")
			c.request(1, 1, "get x")
			c.respond(1, 1, "x = 1")
		}, `x was 2; C-2 sent "get x" at event 7 and received "x = 1" at event 9`},
		"value disappears after being read": {func(c clientFixture) {
			c.request(0, 1, "set x 1")
			c.request(1, 1, "get x")
			c.respond(1, 1, "x = 1")
			c.request(1, 2, "get x")
			c.respond(1, 2, "x is not set")
		}, `x was not set; the client sent "set x 1" at event 1; C-2 sent "get x" at event 2 and received "x = 1" at event 4; ` +
			`C-2 sent "get x" at event 5 and received "x is not set" at event 7`},
		"command applied twice": {func(c clientFixture) {
			c.request(0, 1, "add x 1")
			c.respond(0, 1, "x = 2")
		}, `the client sent "add x 1" at event 1 and received "x = 2"`},
		"duplicate response is ignored": {func(c clientFixture) {
			c.request(0, 1, "set x 1")
			c.respond(0, 1, "x = 1")
			c.request(0, 2, "set x 2")
			c.respond(0, 2, "x = 2")
			c.respond(0, 1, "x = 1")
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := clientFixture{newFixture()}
			c.setup(s)
			if c.text == "" {
				s.wantViolations(t)
				return
			}
			if s.wantViolations(t, invariant.Linearizability); !t.Failed() && !strings.Contains(s.Violations()[0].Text, c.text) {
				t.Errorf("unexpected violation text: %s", s.Violations()[0].Text)
			}
		})
	}
}

// A key with too many concurrent operations is no longer checked, but other keys still are.
func TestKeyWithTooManyOperationsIsSkipped(t *testing.T) {
	s := clientFixture{newFixture()}
	for i := range 101 {
		s.request(i%2, i/2+1, fmt.Sprint("set x ", i))
	}
	if s.UncheckedSince() != 101 {
		t.Errorf("UncheckedSince() = %d, want 101", s.UncheckedSince())
	}
	s.respond(0, 1, "x = no")
	s.wantViolations(t)
	s.request(0, 99, "get y")
	s.respond(0, 99, "y = 1")
	s.wantViolations(t, invariant.Linearizability)
}
