package host

import (
	"reflect"
	"runtime"
	"slices"
	"sync"
)

// The functions in this file observe which of the solution's functions handles a request, for
// [nodeproto.Reply.Handler].

// callStack holds the program counters of a goroutine, innermost first.
type callStack [32]uintptr

func currentStack() (stack callStack) {
	runtime.Callers(2, stack[:])
	return stack
}

// stackPositions caches the source positions of each callStack, which are too slow to look up for every request.
var stackPositions sync.Map

// positions returns the solution's frames in the stack, innermost first.
func (stack callStack) positions() []string {
	if cached, ok := stackPositions.Load(stack); ok {
		return cached.([]string)
	}
	found := positions(stack[:])
	stackPositions.Store(stack, found)
	return found
}

// handler records the code that has reacted first to the current request.
type handler struct {
	isKnown  bool
	function uintptr   // function is the entry of the function that the host called, or 0.
	stack    callStack // stack belongs to the goroutine that reacted, if the host called no function.
	isExact  bool      // isExact means that the innermost frame of stack is the handler.
	// receiver is the task whose RPC returned at stack, until a task takes a lock. If that task is the receiver,
	// locked is its stack then.
	receiver *task
	locked   callStack
}

// noteHandler records h, unless the current request already has a handler.
func (s *scheduler) noteHandler(h handler) {
	if !s.handler.isKnown {
		s.handler = h
		s.handler.isKnown = true
	}
}

// noteMethod records that the host calls the solution's method with the given name.
func (s *instance) noteMethod(name string) {
	if method, ok := s.raft.Type().MethodByName(name); ok {
		s.noteHandler(handler{function: method.Func.Pointer()})
	}
}

// replaceHandler makes the solution's method with the given name the handler, even if other code has reacted first.
func (s *instance) replaceHandler(name string) {
	s.handler = handler{}
	s.noteMethod(name)
}

// noteLock records where the first lock is taken after an RPC has returned, because that code processes the reply.
func noteLock() {
	t := waitForTurn()
	if t == nil || t.isObserver || t.handler.receiver == nil {
		return
	}
	if t.handler.receiver == t {
		t.handler.locked = currentStack()
	} else { // The receiver has passed the reply to t.
		t.handler.stack = currentStack()
	}
	t.handler.receiver = nil
}

// origin is the go statement that led to a task, in a goroutine that was already running when the request began.
type origin struct {
	stack   callStack
	request int // request is the value of scheduler.requests at that time.
}

// currentOrigin returns the stack that started t if that happened during the current request, and
// otherwise the current stack.
func (t *task) currentOrigin() origin {
	if t.origin.request == t.requests && t.origin.stack[0] != 0 {
		return t.origin
	}
	return origin{stack: currentStack(), request: t.requests}
}

// takeHandler returns the position of the current request's handler, or "" if none was observed, and
// begins the next request.
func (s *scheduler) takeHandler() string {
	h := s.handler
	s.handler = handler{}
	s.requests++
	return h.position()
}

// position returns the source position of the function that h has observed, or "" if there is none in the solution.
func (h *handler) position() string {
	if function := runtime.FuncForPC(h.function); function != nil {
		file, line := function.FileLine(h.function)
		at, _ := position(function.Name(), file, line)
		return at
	}

	frames := h.stack.positions() // The innermost frame comes first.
	if len(frames) == 0 {
		return ""
	}
	if h.isExact {
		return frames[0]
	}

	// A wrapper such as sendRequestVote has returned by the time the goroutine takes the lock to process the
	// reply. The handler is therefore the innermost function that is on both stacks, or the goroutine's own
	// function if it takes no lock.
	locked := h.locked.positions()
	i, j := len(frames)-1, len(locked)-1
	for i > 0 && j > 0 && frames[i] == locked[j] {
		i--
		j--
	}
	return frames[i]
}

// Receive must be called at the start of each function whose last parameter is one of TinyKV's messages.
// It makes that function the handler if [Runner.Watch] has announced the message's type.
func Receive(messageType int) {
	mu.Lock()
	defer mu.Unlock()
	t := tasks[profilerLabels()]
	if t != nil && slices.Contains(t.inputTypes, messageType) {
		t.handler = handler{isKnown: true, stack: currentStack(), isExact: true}
	}
}

// Watch says that the caller is about to pass an input to the solution's function entry. The input's handler is the
// last function that receives a message of one of the given types, or else entry.
func (r Runner) Watch(entry any, messageTypes ...int) {
	r.scheduler.handler = handler{isKnown: true, function: reflect.ValueOf(entry).Pointer()}
	r.scheduler.inputTypes = messageTypes
}

// TakeHandler returns the position of the handler of the input that [Runner.Watch] announced, or "" if there was none.
func (r Runner) TakeHandler() string {
	r.scheduler.inputTypes = nil
	return r.scheduler.takeHandler()
}
