package host_test

import (
	"os"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/cmd/internal/bugfinder/lab/host"
	"raftplay/raft/nodeproto"
)

func (r *toy) sendRequestVote(reply *VoteReply) bool {
	return r.peers[1].Call("Raft.RequestVote", &VoteArgs{}, reply)
}

func (r *toy) requestOneVote() {
	var reply VoteReply
	if r.sendRequestVote(&reply) {
		r.setTerm(reply.Term)
	}
}

func (r *toy) campaign() {
	host.Go(func() { r.requestOneVote() })
}

func (r *toy) ticker() {
	host.Sleep(300 * time.Millisecond)
	r.campaign()
}

func (r *toy) poll() {
	for range 100 {
		host.Sleep(10 * time.Millisecond)
		r.setTerm(0)
	}
}

// wantHandler checks that the reply names the function, and a line of the source that contains text.
func wantHandler(t *testing.T, reply *nodeproto.Reply, function, text string) {
	t.Helper()
	at, name, _ := strings.Cut(reply.Handler, " ")
	file, number, _ := strings.Cut(at, ":")
	source, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("the handler is %q, want %s", reply.Handler, function)
	}
	n, _ := strconv.Atoi(number)
	if line := strings.Split(string(source), "\n")[n-1]; !strings.Contains(name, function) || !strings.Contains(line, text) {
		t.Errorf("the handler is %q, at %q, want %s at %q", reply.Handler, line, function, text)
	}
}

func (r *toy) awaitVote() {
	var reply VoteReply
	returned := make(chan bool)
	host.Go(func() { returned <- r.sendRequestVote(&reply) })
	if <-returned {
		r.setTerm(reply.Term)
	}
}

func TestAReplyIsHandledByTheGoroutineToWhichItIsPassed(t *testing.T) {
	glue := newGlue(func(r *toy) { host.Go(func() { r.awaitVote() }) })
	caller, callee := start(t, 1, glue), start(t, 2, glue)
	answer := callee.do(nodeproto.Request{Op: nodeproto.Receive, From: 1, Payload: caller.propose().Messages[0].Payload})
	wantHandler(t, caller.do(nodeproto.Request{Op: nodeproto.Receive, From: 2, Payload: answer.Messages[0].Payload}), "awaitVote", "r.setTerm(")
}

func TestRepliesNameTheCodeThatHandledTheRequest(t *testing.T) {
	glue := newGlue(func(r *toy) {
		host.Go(func() { r.poll() })
		host.Go(func() { r.ticker() })
	})
	caller, callee := start(t, 1, glue), start(t, 2, glue)
	wantHandler(t, caller.propose(), "Start", "func (r *toy) Start(")
	if idle := caller.tick(50); idle.Handler != "" {
		t.Errorf("a tick without an effect has the handler %q", idle.Handler)
	}
	timeout := caller.do(nodeproto.Request{Op: nodeproto.ElectionTimeout})
	wantHandler(t, timeout, "ticker", "r.campaign()")
	answer := callee.do(nodeproto.Request{Op: nodeproto.Receive, From: 1, Payload: timeout.Messages[0].Payload})
	wantHandler(t, answer, "RequestVote", "Vote")
	received := caller.do(nodeproto.Request{Op: nodeproto.Receive, From: 2, Payload: answer.Messages[0].Payload})
	wantHandler(t, received, "requestOneVote", "if r.sendRequestVote(")
	wantHandler(t, caller.do(nodeproto.Request{Op: nodeproto.Restart}), "newGlue", "Make:")
}

func TestCondInstallSnapshotIsTheHandlerOnlyIfItInstallsTheSnapshot(t *testing.T) {
	for term, function := range []string{"Start", "CondInstallSnapshot"} { // The toy accepts only term 1.
		glue := newGlue(func(r *toy) { r.applyCh <- applyMsg{SnapshotValid: true, SnapshotIndex: 1, SnapshotTerm: term} })
		glue.CondInstallSnapshot = true
		wantHandler(t, start(t, 1, glue).propose(), function, "func (r *toy) "+function+"(")
	}
}

// step and the two functions below it pass a message on, as TinyKV's Step does. Each message has the type that it is given.
func step(messageType int) {
	host.Receive(messageType)
	handleVote(messageType)
}

func handleVote(messageType int) {
	host.Receive(messageType)
	sendMessage(messageType + 1)
}

func sendMessage(messageType int) { host.Receive(messageType) }

func TestARunnerReportsTheLastFunctionThatReceivedTheInput(t *testing.T) {
	const vote, otherType = 1, 5
	synctest.Test(t, func(t *testing.T) {
		runner := host.NewRunner(1)
		defer runner.Stop()
		for _, test := range []struct {
			watchedType int
			want        string
		}{{vote, "handleVote"}, {otherType, "step"}} {
			runner.Watch(step, test.watchedType)
			runner.Run(0, func() { step(vote) })
			if got := runner.TakeHandler(); !strings.HasSuffix(got, test.want) {
				t.Errorf("for type %d, the handler is %q, want %s", test.watchedType, got, test.want)
			}
		}
	})
}
