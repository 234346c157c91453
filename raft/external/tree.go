package external

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"weak"

	"raftplay/raft"
	"raftplay/raft/monitor"
	"raftplay/raft/nodeproto"
)

// step is a request and its reply, following the requests of its ancestors. A step refers to its
// children weakly, so a branch is freed as soon as no simulated node points into it.
type step struct {
	parent  *step
	request *nodeproto.Request
	reply   *nodeproto.Reply
	number  int    // number is the position of the request in the node's history, counting from 1.
	history uint64 // history is the hash of this request and all earlier ones.
	bytes   int    // bytes estimates the memory of this step and its ancestors.
	logs    logBuffers
	// node is the protocol node after this step, if it can be cloned. The step then has no parent or children.
	node cloner

	// The tree's mutex guards the following fields.
	children []weak.Pointer[step]
	worker   *worker // worker is the idle protocol node whose last request was this step's, or nil.
}

// cloner is a protocol node that can be copied, so that its requests never have to be replayed.
type cloner interface{ Clone() nodeproto.Node }

// worker is a pooled protocol node.
type worker struct {
	node nodeproto.Node     // node is nil until the worker is first used.
	at   weak.Pointer[step] // at is the step that refers to this worker, if any.
}

// tree caches the replies to sequences of requests, and owns a pool of protocol nodes that compute
// the missing ones. It is safe for concurrent use.
type tree struct {
	root       *step // root is the empty history. Its children are Start requests.
	newNode    func() (nodeproto.Node, error)
	maxWorkers int
	maxBytes   int // maxBytes limits the memory of any one history.

	mu       sync.Mutex
	released sync.Cond // released is signaled when a worker stops being busy.
	idle     []*worker // idle is sorted from the least to the most recently used.
	busy     int
	closed   bool
}

var errClosed = errors.New("the implementation has been shut down")

func newTree(newNode func() (nodeproto.Node, error), maxWorkers, maxBytes int) *tree {
	t := &tree{root: &step{bytes: workerBytes}, newNode: newNode, maxWorkers: maxWorkers, maxBytes: maxBytes}
	t.released.L = &t.mu
	return t
}

// next returns the step that sends request after parent. The caller must not modify the request
// afterward. Errors are not cached, because they may be transient. If yield is not nil, next calls it
// before each request that it has to replay.
func (t *tree) next(parent *step, request *nodeproto.Request, yield func()) (*step, error) {
	history := hashRequest(parent.history, request)
	child := &step{parent: parent, request: request, number: parent.number + 1, history: history}
	if parent.node == nil {
		return t.executeInPool(child, yield)
	}

	// A node that can be cloned never replays requests, so its steps need neither the cache nor the pool.
	w := &worker{node: parent.node.Clone()}
	child.node = w.node.(cloner)
	err := t.execute(w, parent, child, nil)
	child.parent = nil // The earlier steps can now be freed.
	return child, err
}

// executeInPool executes child on a pooled worker, and then caches and returns it. If an equivalent step is
// already cached, it returns that step instead.
func (t *tree) executeInPool(child *step, yield func()) (*step, error) {
	t.mu.Lock()
	cached, err := t.awaitStepOrWorker(child)
	if cached != nil || err != nil {
		t.mu.Unlock()
		return cached, err
	}
	w, at := t.acquireWorker(child.parent)
	t.mu.Unlock()

	// The mutex is not held here, so that other workers can run in parallel.
	err = t.execute(w, at, child, yield)

	// Release the worker, and wake the goroutines that are waiting for one.
	t.mu.Lock()
	defer t.mu.Unlock()
	defer t.released.Broadcast()
	t.busy--
	if err != nil {
		return nil, err // The worker has no open node, so it does not return to the pool.
	}
	t.idle = append(t.idle, w)
	return child.parent.addChild(child, w)
}

// awaitStepOrWorker waits until the tree has a step that is equivalent to wanted, and returns that
// step, or until a worker can be acquired, and returns nil. The caller must hold the mutex.
func (t *tree) awaitStepOrWorker(wanted *step) (*step, error) {
	for {
		// The cache comes first, because a closed tree can still repeat its steps.
		if cached := wanted.parent.findChild(wanted.history, wanted.request); cached != nil {
			return cached, nil
		}
		if t.closed {
			return nil, errClosed
		}
		if t.busy < t.maxWorkers {
			return nil, nil
		}
		t.released.Wait()
	}
}

// addChild caches and returns child, which the worker w has just executed. If another goroutine has
// made the same step in the meantime, it returns that step instead. The caller must hold the tree's mutex.
func (s *step) addChild(child *step, w *worker) (*step, error) {
	if other := s.findChild(child.history, child.request); other != nil {
		if err := other.checkReplay(child.reply); err != nil {
			return nil, err
		}
		return other, nil
	}

	// Before the slice has to grow, make room by removing the children that have been freed.
	if len(s.children) == cap(s.children) {
		s.children = slices.DeleteFunc(s.children, func(p weak.Pointer[step]) bool { return p.Value() == nil })
	}

	weakChild := weak.Make(child)
	s.children = append(s.children, weakChild)
	child.worker = w
	w.at = weakChild
	return child, nil
}

// checkReplay returns a [NondeterminismError] if reply, a second answer to the step's request, differs from the first.
func (s *step) checkReplay(reply *nodeproto.Reply) error {
	if firstDifference(s.reply, reply) != "" {
		return &NondeterminismError{Number: s.number, Request: s.request, First: s.reply, Replay: reply}
	}
	return nil
}

// findChild returns the child that has the given request and history hash, or nil.
func (s *step) findChild(history uint64, request *nodeproto.Request) *step {
	for _, p := range s.children {
		child := p.Value() // The value is nil if the child has been freed.
		if child != nil && child.history == history && reflect.DeepEqual(child.request, request) {
			return child
		}
	}
	return nil
}

// acquireWorker takes the worker that needs the fewest requests to reach target. It returns the
// worker and the step after which the worker must replay requests. The caller must hold the mutex.
func (t *tree) acquireWorker(target *step) (w *worker, at *step) {
	t.busy++

	// The best worker waits at target or at its nearest ancestor that has one.
	at = target
	for at.worker == nil && at != t.root {
		at = at.parent
	}
	if i := slices.Index(t.idle, at.worker); i >= 0 {
		return t.takeIdleWorker(i), at
	}

	// Any other worker must start over, so prefer one whose position is of no use to another branch.
	hasNoStep := func(w *worker) bool { return w.at.Value() == nil }
	if i := slices.IndexFunc(t.idle, hasNoStep); i >= 0 {
		return t.takeIdleWorker(i), at
	}
	if t.busy+len(t.idle) <= t.maxWorkers { // t.busy already counts the new worker.
		return new(worker), at
	}
	const leastRecentlyUsed = 0
	return t.takeIdleWorker(leastRecentlyUsed), at
}

// takeIdleWorker removes t.idle[i] from the pool, detaches it from its step and returns it. The caller
// must hold the mutex.
func (t *tree) takeIdleWorker(i int) *worker {
	w := t.idle[i]
	t.idle = slices.Delete(t.idle, i, i+1)

	if s := w.at.Value(); s != nil {
		s.worker = nil
	}
	w.at = weak.Pointer[step]{}
	return w
}

// execute brings w from the step at to the parent of child by replaying the requests in between. It
// then sends the request of child and stores the reply. If it fails, it closes the worker's node.
func (t *tree) execute(w *worker, at, child *step, yield func()) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("the node's host panicked: %v", p)
		}
		if err != nil && w.node != nil {
			_ = w.node.Close() // The first error is the cause.
		}
	}()

	if w.node == nil {
		node, err := t.newNode()
		if err != nil {
			return err
		}
		w.node = node
	}
	if err := w.replay(child.parent.since(at), yield); err != nil {
		return err
	}

	reply, err := w.handle(child.request)
	if err != nil {
		return err
	}
	return child.setReply(reply, t)
}

// replay sends the requests of steps to the worker's node, and checks that it repeats their replies. If
// yield is not nil, replay calls it before each request.
func (w *worker) replay(steps []*step, yield func()) error {
	for _, s := range steps {
		if yield != nil {
			yield()
		}
		reply, err := w.handle(s.request)
		if err != nil {
			return err
		}
		if err := s.checkReplay(reply); err != nil {
			return err
		}
	}
	return nil
}

func (w *worker) handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	reply, err := w.node.Handle(request)
	if err == nil && reply == nil {
		err = fmt.Errorf("the node did not reply to %s", request.Op)
	}
	return reply, err
}

// since returns the steps that follow ancestor, up to and including s.
func (s *step) since(ancestor *step) []*step {
	path := make([]*step, s.number-ancestor.number)
	for i := len(path) - 1; i >= 0; i-- {
		path[i] = s
		s = s.parent
	}
	return path
}

// close refuses new steps, waits for the busy workers, and then closes all protocol nodes.
func (t *tree) close() (err error) {
	t.mu.Lock()
	defer t.mu.Unlock()

	t.closed = true
	for t.busy > 0 {
		t.released.Wait()
	}

	for _, w := range t.idle {
		err = errors.Join(err, w.node.Close())
	}
	t.idle = nil
	return err
}

// hashRequest folds a request into the running hash h. It omits the options and the contents of a
// snapshot, which do not vary among the requests that can follow one history. Links store these
// hashes, so the function must not change.
func hashRequest(h uint64, r *nodeproto.Request) uint64 {
	for _, text := range [...]string{string(r.Op), r.Payload, r.Command, r.ReadID} {
		h = raft.MixString(h, text)
	}
	for _, v := range [...]int64{int64(r.ID), int64(r.Seed), int64(r.From), int64(r.To), r.Ms, int64(len(r.Peers))} {
		h = raft.Mix(h, uint64(v))
	}
	if r.Snapshot != nil {
		h = raft.Mix(h, r.Snapshot.Index)
	}
	if r.Configuration != nil {
		h = raft.MixString(h, monitor.ToConfiguration(r.Configuration).String())
	}
	return h
}

// firstDifference names the first field in which two replies differ, or returns "" if they are
// equivalent. It ignores the fields that are only displayed, which may hold addresses and times.
func firstDifference(a, b *nodeproto.Reply) string {
	hasApplied := len(a.Applied) > 0 || len(b.Applied) > 0 // DeepEqual tells an empty list from a nil one.
	switch {
	case !isSameFault(a.Fault, b.Fault):
		return "fault"
	case !slices.EqualFunc(a.Messages, b.Messages, isSameMessage):
		return "messages"
	case hasApplied && !reflect.DeepEqual(a.Applied, b.Applied):
		return "applied"
	case !reflect.DeepEqual(a.Accepted, b.Accepted):
		return "accepted"
	case !slices.Equal(a.Reads, b.Reads):
		return "reads"
	case a.ElapsedMs != b.ElapsedMs:
		return "elapsedMs"
	case !isSameState(a.State, b.State):
		return "state"
	case a.Hash != b.Hash:
		return "hash"
	}
	return ""
}

func isSameFault(a, b *nodeproto.Fault) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Kind == b.Kind
}

func isSameMessage(a, b nodeproto.Message) bool {
	return a.To == b.To && a.Payload == b.Payload && a.Reply == b.Reply
}

// isSameState compares the logs with isSameLog, and the rest of the states by reflection.
func isSameState(a, b nodeproto.State) bool {
	logA, logB := a.Log, b.Log
	a.Log, b.Log = nil, nil
	return reflect.DeepEqual(a, b) && isSameLog(logA, logB)
}
