package host

import (
	"reflect"
	"time"

	"raftplay/raft/nodeproto"
)

// runLimit is the time on the node's clock after which a call counts as endless. A loop that does not
// sleep reaches it after more than a million iterations.
const runLimit = time.Minute

// Runner runs a solution that is driven by method calls, such as a solution to TinyKV, from one start
// to the next crash. Only a node from [Glue.NewNode] may use it.
type Runner struct{ scheduler *scheduler }

// NewRunner returns a runner whose random numbers and map orders depend only on seed.
func NewRunner(seed uint64) Runner { return Runner{newScheduler(seed)} }

// Run calls f, which may sleep for d, and returns the runner's first fault, if any. After a fault, it
// does not call f.
func (r Runner) Run(d time.Duration, f func()) *nodeproto.Fault {
	s := r.scheduler
	if s.fault != nil {
		return s.fault
	}

	t := s.spawn(f)
	hasReturned := s.advance(d+runLimit, func() bool { return t.exited })
	if !hasReturned && s.fault == nil {
		stack := taskPositions([]*task{t})
		s.fault = &nodeproto.Fault{Kind: nodeproto.BusyLoop, Message: "the call does not return", Stack: stack}
	}
	return s.fault
}

// Fail ends the calling function of [Runner.Run] with a fault.
func Fail(kind nodeproto.FaultKind, message string) {
	mu.Lock()
	defer mu.Unlock()
	waitForTurnLocked().fail(kind, message)
}

// Stop ends the solution's goroutines.
func (r Runner) Stop() { r.scheduler.stop() }

// Variables returns the fields of the struct at pointer that hold plain data. Their names begin with prefix.
func Variables(prefix string, pointer any) []nodeproto.Variable {
	return appendVariables(nil, prefix, indirect(reflect.ValueOf(pointer)), 0, format)
}
