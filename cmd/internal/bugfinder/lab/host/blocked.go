package host

import (
	"time"

	"raftplay/raft/nodeproto"
)

// A call of GetState or Snapshot counts as blocked once it has waited for blockedLimit, and the node has meanwhile sent
// or received blockedAnswers replies. Time alone proves nothing, because the call may wait for a goroutine whose RPC
// the schedule holds back.
const (
	blockedLimit   = 2 * callLimit
	blockedAnswers = 20
)

// watchedCall is a call of a method that must return at once.
type watchedCall struct {
	task    *task
	method  string
	since   time.Time
	answers int // answers is the value of instance.answers at that time.
}

func (s *instance) watchCall(t *task, method string) *watchedCall {
	return &watchedCall{task: t, method: method, since: time.Now(), answers: s.answers}
}

// detectBlockedCall records a fault if the node keeps working but does not return from c, which may be nil.
func (s *instance) detectBlockedCall(c *watchedCall) {
	if c == nil || c.task.exited {
		return
	}
	if s.isPaused() || c.task.blockedOn != nil { // The host or the holder of the lock is responsible for this wait.
		c.since = time.Now()
		c.answers = s.answers
		return
	}
	if time.Since(c.since) >= blockedLimit && s.answers-c.answers >= blockedAnswers {
		s.reportBlocked(c.task, c.method)
	}
}

// reportBlocked records that t does not return from the solution's method with the given name.
func (s *instance) reportBlocked(t *task, method string) {
	stack := taskStacks()[t.id]
	fault := &nodeproto.Fault{Kind: nodeproto.Blocked, Message: method + " does not return", Stack: positions(stack)}
	if reason := waitReason(stack); reason != "" {
		fault.Message += ", and waits for " + reason
	}
	mu.Lock()
	defer mu.Unlock()
	s.setFault(fault)
}
