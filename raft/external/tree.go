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
	node    cloner // node is the protocol node after this step, if it can be cloned. The step then has no parent or children.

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
	if parent.node != nil {
		w := &worker{node: parent.node.Clone()}
		child.node = w.node.(cloner)
		err := t.execute(w, parent, child, nil)
		child.parent = nil
		return child, err
	}
	t.mu.Lock()
	for {
		if child := parent.findChild(history, request); child != nil {
			t.mu.Unlock()
			return child, nil
		}
		if t.closed {
			t.mu.Unlock()
			return nil, errClosed
		}
		if t.busy < t.maxWorkers {
			break
		}
		t.released.Wait()
	}
	w, at := t.acquireWorker(parent)
	t.mu.Unlock()

	err := t.execute(w, at, child, yield)

	t.mu.Lock()
	defer t.mu.Unlock()
	defer t.released.Broadcast()
	t.busy--
	if err != nil {
		return nil, err
	}
	t.idle = append(t.idle, w)
	if other := parent.findChild(history, request); other != nil { // Another goroutine has made the same step.
		if firstDifference(other.reply, child.reply) != "" {
			return nil, &NondeterminismError{child.number, request, other.reply, child.reply}
		}
		return other, nil
	}
	if len(parent.children) == cap(parent.children) {
		parent.children = slices.DeleteFunc(parent.children, func(p weak.Pointer[step]) bool { return p.Value() == nil })
	}
	child.worker, w.at = w, weak.Make(child)
	parent.children = append(parent.children, w.at)
	return child, nil
}

// findChild returns the child that has the given request and history hash, or nil.
func (s *step) findChild(history uint64, request *nodeproto.Request) *step {
	for _, p := range s.children {
		if child := p.Value(); child != nil && child.history == history && reflect.DeepEqual(child.request, request) {
			return child
		}
	}
	return nil
}

// acquireWorker takes the worker that needs the fewest requests to reach target. It returns the
// worker and the step after which the worker must replay requests. The caller must hold the mutex.
func (t *tree) acquireWorker(target *step) (w *worker, at *step) {
	t.busy++
	for at = target; at.worker == nil && at != t.root; {
		at = at.parent
	}
	i := slices.Index(t.idle, at.worker)
	if i < 0 {
		i = slices.IndexFunc(t.idle, func(w *worker) bool { return w.at.Value() == nil })
	}
	if i < 0 && t.busy+len(t.idle) <= t.maxWorkers {
		return new(worker), at
	}
	i = max(i, 0)
	w = t.idle[i]
	t.idle = slices.Delete(t.idle, i, i+1)
	if s := w.at.Value(); s != nil {
		s.worker = nil
	}
	w.at = weak.Pointer[step]{}
	return w, at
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
	for _, s := range child.parent.since(at) {
		if yield != nil {
			yield()
		}
		reply, err := w.handle(s.request)
		if err != nil {
			return err
		}
		if firstDifference(s.reply, reply) != "" {
			return &NondeterminismError{s.number, s.request, s.reply, reply}
		}
	}
	reply, err := w.handle(child.request)
	if err != nil {
		return err
	}
	return child.setReply(reply, t)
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
		path[i], s = s, s.parent
	}
	return path
}

func (t *tree) close() (err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for t.closed = true; t.busy > 0; {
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
	stateA, stateB := a.State, b.State
	stateA.Log, stateB.Log = nil, nil
	switch {
	case (a.Fault == nil) != (b.Fault == nil):
		return "fault"
	case a.Fault != nil && a.Fault.Kind != b.Fault.Kind:
		return "fault"
	case !slices.EqualFunc(a.Messages, b.Messages, func(a, b nodeproto.Message) bool { return a.To == b.To && a.Payload == b.Payload && a.Reply == b.Reply }):
		return "messages"
	case len(a.Applied)+len(b.Applied) > 0 && !reflect.DeepEqual(a.Applied, b.Applied):
		return "applied"
	case !reflect.DeepEqual(a.Accepted, b.Accepted):
		return "accepted"
	case !slices.Equal(a.Reads, b.Reads):
		return "reads"
	case a.ElapsedMs != b.ElapsedMs:
		return "elapsedMs"
	case !reflect.DeepEqual(stateA, stateB) || !isSameLog(a.State.Log, b.State.Log):
		return "state"
	case a.Hash != b.Hash:
		return "hash"
	}
	return ""
}
