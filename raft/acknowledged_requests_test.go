package raft

import "testing"

// requestWithAck sends N-1 a command that acknowledges the client's requests below ack, and returns the response.
func (g *testCluster) requestWithAck(serial RequestID, ack uint32, command string) Message {
	g.run(1, func(n *Node) {
		n.Receive(0, &Message{Type: ClientRequest, From: serial.Client(), To: 1, Serial: serial, Ack: ack, Text: command})
	})
	return lastResponse(g)
}

// newAcknowledgedCluster returns a single node whose client has acknowledged requests 1 and 2 with request 3.
func newAcknowledgedCluster() *testCluster {
	rules := withSessions(5)
	rules.DiscardsResponses = true
	g := newCluster(rules, 1)
	g.timeout(1)
	g.request(1, 1, Register)
	g.request(1, 2, "add x 1")
	g.requestWithAck(3, 3, "add x 1")
	return g
}

// Its response has been discarded, so nothing else shows that an acknowledged request is a duplicate (diss. §6.3).
func TestAcknowledgedRequestIsNeverExecutedAgain(t *testing.T) {
	for name, between := range map[string]func(*testCluster){
		"at once":                        func(*testCluster) {},
		"after a lower acknowledgment":   func(g *testCluster) { g.requestWithAck(4, 1, "set y 1") },
		"after the client's new session": func(g *testCluster) { g.request(1, 4, Register) },
	} {
		for _, command := range []string{"add x 1", "learner N-2"} {
			g := newAcknowledgedCluster()
			between(g)
			expect(t, name+": response to "+command, g.requestWithAck(2, 0, command).Text, Acknowledged)
		}
	}
}

func TestReadsNeedNeitherASessionNorACachedResponse(t *testing.T) {
	g := newAcknowledgedCluster()
	expect(t, "response to an acknowledged read", g.requestWithAck(2, 0, "get x").Text, "x = 2")
	expect(t, "response to a client without a session", g.requestWithAck(NewRequestID(Client+1, 1), 0, "get x").Text, "x = 2")
}

func TestAcknowledgmentKeepsTheResponsesOfOtherClients(t *testing.T) {
	g := newAcknowledgedCluster()
	g.request(1, NewRequestID(Client+1, 1), Register)
	g.requestWithAck(NewRequestID(Client+1, 2), 2, "set y 1")
	expect(t, "the first client's response is cached", isCached(g.nodes[1].StateMachine.CachedResult(3)), true)
}

func TestExpiredSessionsDoNotCountTowardTheLimit(t *testing.T) {
	var s StateMachine
	for i, want := range []int{0, 1, 1} {
		expired, _ := s.registerSession(NewRequestID(Client+NodeID(i), 1), 1)
		expect(t, "sessions that expire", len(expired), want)
	}
}
