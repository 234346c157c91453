package sim

import (
	"testing"

	"raftplay/raft"
)

// A client without a session registers before it sends its command. When its session expires, the
// command is rejected and the next request registers a new session.
func TestClientRegistersSessionBeforeFirstCommand(t *testing.T) {
	run := startRun(t, func(c *Config) {
		c.Rules.ExactlyOnce, c.Rules.Sessions, c.Rules.MaxSessions = true, true, 1
		c.Clients.Count = 2
	})
	drain := Action{Do: RunPolicy, Policy: Drain}
	request := func(client raft.NodeID) Action {
		return Action{Do: Request, Node: 1, Client: client, Command: "add x 1"}
	}
	applyAll(t, run, Action{Do: Timeout, Node: 1}, drain, request(raft.Client), drain, request(raft.Client+1), drain, request(raft.Client), drain)
	if got := run.Journal().Last().Nodes[1].StateMachine[0].Value; got != "2" {
		t.Errorf("x = %s after two requests in live sessions and one in an expired session, want 2", got)
	}
	applyAll(t, run, request(raft.Client), drain)
	if got := run.Journal().Last().Nodes[1].StateMachine[0].Value; got != "3" {
		t.Errorf("x = %s after a request in a new session, want 3", got)
	}
	if err := run.Apply(Action{Do: RunPolicy, Policy: Drain, Until: &StopCondition{When: Responded}}); err == nil {
		t.Error("Drain succeeded although no messages are pending")
	}
}

// When a registration is redirected, the command queued behind it is discarded, so sending the
// command again to the leader applies it only once.
func TestRedirectDiscardsQueuedCommands(t *testing.T) {
	run := startRun(t, func(c *Config) { c.Rules.ExactlyOnce, c.Rules.Sessions, c.Rules.MaxSessions = true, true, 1 })
	drain := Action{Do: RunPolicy, Policy: Drain}
	request := func(node raft.NodeID) Action { return Action{Do: Request, Node: node, Command: "add x 1"} }
	applyAll(t, run, Action{Do: Timeout, Node: 1}, drain, request(2), drain, request(1), drain)
	if got := run.Journal().Last().Nodes[1].StateMachine[0].Value; got != "1" {
		t.Errorf("x = %s after one redirected and one accepted request, want 1", got)
	}
}

// A delayed rejection from an expired session does not close the client's next session.
func TestLateRejectionDoesNotCloseNewSession(t *testing.T) {
	run := startRun(t, func(c *Config) {
		c.Rules.ExactlyOnce, c.Rules.Sessions, c.Rules.MaxSessions = true, true, 1
		c.Clients.Count = 2
	})
	drain := Action{Do: RunPolicy, Policy: Drain}
	request := func(client raft.NodeID, h HoldMode) Action {
		return Action{Do: Request, Node: 1, Client: client, Command: "add x 1", Hold: h}
	}
	applyAll(t, run, Action{Do: Timeout, Node: 1}, drain, request(raft.Client, HoldNone), drain, request(raft.Client+1, HoldNone), drain,
		request(raft.Client, HoldResponse), drain, request(raft.Client, HoldResponse), drain)
	var rejected []Action
	for _, p := range run.Journal().Last().Client.All() {
		rejected = append(rejected, Action{Do: Deliver, Message: p.ID})
	}
	if len(rejected) != 2 {
		t.Fatalf("%d responses are held, want 2", len(rejected))
	}
	applyAll(t, run, rejected[0], request(raft.Client, HoldNone), rejected[1], drain)
	if got := run.Journal().Last().Nodes[1].StateMachine[0].Value; got != "3" {
		t.Errorf("x = %s after one request in each of three sessions, want 3", got)
	}
}
