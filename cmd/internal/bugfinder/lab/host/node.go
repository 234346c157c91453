package host

import (
	"errors"
	"fmt"
	"hash/crc32"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/raft/nodeproto"
)

// These are limits on the node's own clock.
const (
	// timeoutLimit is the longest wait for a timer. The course allows 5 s for an election.
	timeoutLimit = 5 * time.Second
	// callLimit is the longest wait for a method that should return at once, such as Start.
	callLimit = time.Second
)

// failureRounds is the number of times that the host fails a node's RPCs while it waits for Start.
const failureRounds = 10

// NewNode returns a node that runs the solution in the calling process, in bubbles that belong to t.
func NewNode(t *testing.T, glue Glue) nodeproto.Node { return &host{t: t, glue: glue} }

// host passes requests into the bubble of the current run.
type host struct {
	t    *testing.T
	glue Glue
	// These channels were created outside the synctest bubble. The bubble therefore does not count as
	// idle while it waits for a request, so its clock does not advance between requests.
	requests chan *nodeproto.Request
	results  chan result
}

type result struct {
	reply *nodeproto.Reply
	err   error
}

func (h *host) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	if request.Op == nodeproto.Start {
		h.endRun()
		h.requests, h.results = make(chan *nodeproto.Request), make(chan result)
		go h.runBubble(h.requests, h.results)
	}
	if h.requests == nil {
		return nil, fmt.Errorf("the first request is %q, but it must be %q", request.Op, nodeproto.Start)
	}
	h.requests <- request
	r := <-h.results
	return r.reply, r.err
}

func (h *host) Close() error {
	h.endRun()
	return nil
}

func (h *host) endRun() {
	if h.requests != nil {
		close(h.requests)
		<-h.results
		h.requests = nil
	}
}

func (h *host) runBubble(requests <-chan *nodeproto.Request, results chan<- result) {
	defer close(results)
	// Test panics if the solution leaves blocked goroutines behind, which the course allows.
	defer func() { _ = recover() }()
	synctest.Test(h.t, func(*testing.T) {
		var n nodeproto.Node = &node{glue: h.glue}
		if h.glue.NewNode != nil {
			n = h.glue.NewNode()
		}
		for request := range requests {
			reply, err := n.Handle(request)
			if err == nil {
				err = checkHostFault(reply.Fault)
			}
			results <- result{reply, err}
		}
		_ = n.Close() // The run has ended, so nobody could receive the error.
	})
}

// checkHostFault returns an error if fault is a panic that the host may have caused. Such a panic
// must not be reported as a bug in the solution.
func checkHostFault(fault *nodeproto.Fault) error {
	switch {
	case fault == nil || fault.Kind != nodeproto.Panic:
		return nil
	case len(fault.Stack) == 0:
		return fmt.Errorf("the solution's methods or types differ from the skeleton's in a way that Raftplay does not support (%s)", fault.Message)
	case strings.Contains(fault.Message, "interface {} is string, not "):
		return fmt.Errorf("%s assumes that commands have a particular type, but Raftplay proposes strings; treat commands as opaque", fault.Stack[0])
	}
	return nil
}

// node holds the state that survives a crash.
type node struct {
	glue        Glue
	id          int
	peers       []int // peers holds the node IDs in the order of the solution's peers slice.
	seed        uint32
	mayDelay    bool
	pausePoint  int // pausePoint is 0 once the pause has been armed.
	persister   reflect.Value
	boots       int  // boots counts the calls of Make.
	hadSnapshot bool // hadSnapshot is true once the persister has held a snapshot.
	guesser     guesser
	instance    *instance // instance is nil while the node is crashed.
}

func (n *node) Close() error {
	n.crash()
	return nil
}

func (n *node) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	began := time.Now()
	switch request.Op {
	case nodeproto.Start:
		return n.start(request)
	case nodeproto.Crash:
		n.crash()
		return &nodeproto.Reply{}, nil
	case nodeproto.Restart:
		n.crash()
		began = time.Now()
		stored := n.hasStoredState()
		if err := n.boot(); err != nil {
			return nil, err
		}
		n.instance.reply.Stored = stored
	default:
		if n.instance == nil {
			return nil, fmt.Errorf("a crashed node cannot handle %q", request.Op)
		}
		if err := n.instance.handle(request); err != nil {
			return nil, err
		}
	}
	reply := n.instance.finish(began)
	if err := n.instance.service.err; err != nil {
		return nil, err
	}
	isDeadlocked := reply.Fault != nil && reply.Fault.Kind == nodeproto.Deadlock
	if isDeadlocked || isProbe(request) {
		reply.Waiting = n.instance.waits()
	}
	return reply, nil
}

// hasStoredState reports whether the solution has saved Raft state in its persister. It reads the field, because
// a solution may have changed the persister's methods.
func (n *node) hasStoredState() bool {
	state := n.persister.Elem().FieldByName("raftstate")
	return state.Kind() == reflect.Slice && state.Len() > 0
}

func isProbe(request *nodeproto.Request) bool {
	return request.Op == nodeproto.Tick && request.Ms == nodeproto.ProbeMs
}

func (n *node) start(request *nodeproto.Request) (*nodeproto.Reply, error) {
	n.id, n.seed, n.mayDelay, n.pausePoint = request.ID, request.Seed, request.Delays, request.PausePoint
	n.peers = slices.Sorted(slices.Values(request.Peers))
	if !slices.Contains(n.peers, n.id) {
		return nil, errors.New("the lab has no membership changes, so each node must be one of the initial peers")
	}
	// Some solutions derive their timeouts from the time of day, so each node's clock must start at a
	// different time.
	time.Sleep(time.Duration(n.mixSeed() % uint64(time.Hour)))
	began := time.Now()
	n.persister = reflect.ValueOf(n.glue.NewPersister())
	if err := n.boot(); err != nil {
		return nil, err
	}
	reply := n.instance.finish(began)
	reply.Version, reply.Name = nodeproto.Version, "Your Raft"
	reply.Capabilities = []nodeproto.Capability{nodeproto.CanRestart, nodeproto.CanTick, nodeproto.CanHandleLoss}
	if n.instance.snapshot.IsValid() {
		reply.Capabilities = append(reply.Capabilities, nodeproto.CanSnapshot)
	}
	return reply, nil
}

// mixSeed returns a seed that differs between nodes and between restarts.
func (n *node) mixSeed() uint64 {
	return (uint64(n.seed)<<32 | uint64(n.id)<<20 | uint64(n.boots)) * 0x9e3779b97f4a7c15
}

func (n *node) crash() {
	if n.instance == nil {
		return
	}
	// Like the course's tester, the host continues with a copy of the persister, because the old
	// goroutines can still write to the original.
	saved := reflect.New(n.persister.Type().Elem())
	saved.Elem().Set(n.persister.Elem())
	n.persister = saved
	n.instance.stop()
	n.instance = nil
}

// instance is one running copy of the solution, from a call of Make to the next crash.
type instance struct {
	*node
	*scheduler
	raft     reflect.Value // raft is the value that Make returned.
	getState reflect.Value
	// snapshot is the solution's Snapshot method, or the zero Value if it has none.
	snapshot   reflect.Value
	reply      *nodeproto.Reply // reply collects the outputs for the current request.
	service    service
	calls      []*call     // calls holds the outgoing RPCs that have not returned, oldest first.
	callCounts map[int]int // callCounts holds the number of RPCs sent to each peer.
	proposed   string      // proposed is the command of the last call of Start.
	// query is a call of GetState that has not returned.
	query *task
	// watched holds the last calls of GetState and Snapshot, which the host does not wait for.
	watched struct{ getState, snapshot *watchedCall }
	answers int // answers counts the replies that the node has sent or received.
}

// boot calls Make.
func (n *node) boot() error {
	n.boots++
	s := &instance{node: n, scheduler: newScheduler(n.mixSeed()), reply: &nodeproto.Reply{}, callCounts: map[int]int{}}
	n.instance = s
	constructor := reflect.ValueOf(n.glue.Make)
	signature := constructor.Type()
	required := signature.NumIn()
	if signature.IsVariadic() {
		required--
	}
	if required != 4 || signature.NumOut() != 1 || signature.In(3).Kind() != reflect.Chan {
		return fmt.Errorf("the function Make has the type %v, but it must keep the skeleton's signature", signature)
	}
	ends := reflect.MakeSlice(signature.In(0), len(n.peers), len(n.peers))
	for i, peer := range n.peers {
		ends.Index(i).Set(reflect.ValueOf(n.glue.NewEnd(func(method string, args, reply any) bool {
			return s.call(peer, method, args, reply)
		})))
	}
	me := reflect.ValueOf(slices.Index(n.peers, n.id)).Convert(signature.In(1))
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, signature.In(3).Elem()), 0)
	s.startService(applyCh)
	s.noteHandler(handler{function: constructor.Pointer()})
	t := s.spawn(func() {
		ResetPackages()
		raft := constructor.Call([]reflect.Value{ends, me, n.persister, applyCh})[0]
		waitForTurn()
		s.raft = reflect.ValueOf(raft.Interface())
		if n.boots == 1 {
			n.guesser.calibrate(s.raft)
		}
	})
	if !s.advance(timeoutLimit, func() bool { return t.exited }) {
		s.reportDeadlock(t, "Make does not return")
	}
	if s.fault != nil {
		return nil
	}
	s.preempt, s.allowDelays = true, n.mayDelay
	if !s.raft.IsValid() || !s.raft.MethodByName("GetState").IsValid() || !s.raft.MethodByName("Start").IsValid() {
		return errors.New("the function Make must return a value with the methods GetState and Start")
	}
	s.getState = s.raft.MethodByName("GetState")
	if m := s.raft.MethodByName("Snapshot"); m.IsValid() && m.Type().NumIn() == 2 && m.Type().In(1) == reflect.TypeFor[[]byte]() {
		s.snapshot = m
	}
	s.registerTypes()
	return nil
}

func (s *instance) handle(request *nodeproto.Request) error {
	if s.fault != nil {
		return nil
	}
	switch request.Op {
	case nodeproto.Receive:
		return s.receive(request.From, request.Payload)
	case nodeproto.Lost:
		return s.lose(request)
	case nodeproto.ElectionTimeout, nodeproto.HeartbeatTimeout:
		s.advance(timeoutLimit, func() bool {
			if len(s.reply.Messages) > 0 {
				return true
			}
			return s.pause.isArmed && s.isPaused()
		})
	case nodeproto.Tick:
		s.updatePause(request)
		s.advance(time.Duration(request.Ms)*time.Millisecond, func() bool { return false })
	case nodeproto.Propose:
		s.propose(request.Command)
	case nodeproto.TakeSnapshot:
		if request.Snapshot == nil {
			return errors.New("the snapshot request has no snapshot")
		}
		if s.glue.ExtendsSnapshots {
			return errors.New("your tester's applierSnap adds values to the course's snapshot format, " +
				"which Raftplay cannot supply; persist Raft's own values with its state instead")
		}
		s.takeSnapshot(*request.Snapshot)
	default:
		return fmt.Errorf("the lab does not support %q", request.Op)
	}
	return nil
}

// propose calls Start, and records a fault if it does not return even after the node's RPCs have failed. A call that waits
// behind GetState, or for a lock that is held during an RPC, stays pending.
func (s *instance) propose(command string) {
	if s.isQueryBlocked() {
		s.endDelays((*delay).isDue)
	}
	reply := s.reply
	s.proposed = command
	s.noteMethod("Start")
	t := s.spawn(func() {
		out := s.raft.MethodByName("Start").Call([]reflect.Value{reflect.ValueOf(commandPrefix + command)})
		waitForTurn()
		if out[2].Bool() && reply == s.reply {
			index, _ := toUint(out[0])
			term, _ := toUint(out[1])
			reply.Accepted = &nodeproto.Position{Index: index, Term: term}
		}
	})
	returned := func() bool { return t.exited || s.isPaused() } // The outcome of a paused call is never reported.
	if s.advance(callLimit, returned) || s.isQueryBlocked() {
		return
	}
	for i := 0; i < failureRounds && !returned(); i++ {
		s.failCalls() // Start may be waiting for a goroutine that calls one peer after another.
		s.advance(callLimit/failureRounds, returned)
	}
	if t.spinsWithLock() && !s.advance(deadlockLimit, returned) {
		s.reportDeadlock(t, "Start does not return")
	}
	if returned() {
		return
	}
	if s.readState(); returned() {
		return
	}
	if t.blockedOn != nil {
		s.detectDeadlock(t)
		return
	}
	s.reportBlocked(t, "Start")
}

// finish lets the node become idle and returns the reply to the current request.
func (s *instance) finish(began time.Time) *nodeproto.Reply {
	s.runUntilIdle()
	s.endDelays((*delay).isDue)
	s.readState()
	s.detectBlockedCall(s.watched.getState)
	s.detectBlockedCall(s.watched.snapshot)
	reply := s.reply
	reply.Paused, reply.Handler = s.reportDelays(), s.takeHandler()
	s.reply = &nodeproto.Reply{}
	// The order in which a solution sends to different peers can depend on the iteration of a map.
	slices.SortStableFunc(reply.Messages, func(a, b nodeproto.Message) int { return a.To - b.To })
	reply.ElapsedMs = time.Since(began).Milliseconds()
	reply.Fault = s.fault
	if state := s.persister.Elem().FieldByName("raftstate"); state.IsValid() && state.Type() == reflect.TypeFor[[]byte]() {
		reply.StoredHash = fmt.Sprint(crc32.ChecksumIEEE(state.Bytes()))
	}
	if s.raft.IsValid() {
		reply.Inferred = s.infer(reply)
		reply.Variables = append(s.variables(reply.State.Role), Leftovers()...)
		if stored := s.storedSnapshot(); len(stored) > 0 || s.hadSnapshot {
			s.hadSnapshot = true
			reply.Variables = append(reply.Variables, nodeproto.Variable{Name: nodeproto.StoredSnapshot, Value: fmt.Sprintf("%d bytes", len(stored))})
		}
	}
	return reply
}

func (s *instance) isQueryBlocked() bool { return s.query != nil && !s.query.exited }

// readState sets the reply's state from GetState. If GetState is blocked, the reply keeps its last answer during this request.
// The state is unknown if there was no such answer, or if the node has since answered an RPC or used applyCh.
func (s *instance) readState() {
	// A result that had to wait may be out of date, so GetState is then called again.
	for attempt := 0; attempt < 3 && s.fault == nil; attempt++ {
		if s.isQueryBlocked() {
			// A delayed reader of applyCh may be the cause, and the next request may be its snapshot.
			if !s.isDelayed(s.service.reader) {
				s.detectDeadlock(s.query)
			}
			if s.isQueryBlocked() || s.fault != nil {
				return
			}
		}
		s.query = s.spawn(func() {
			out := s.getState.Call(nil)
			waitForTurn()
			s.reply.State = nodeproto.State{Role: "notLeader", Term: optionalUint(out[0])}
			if out[1].Bool() {
				s.reply.State.Role = "leader"
			}
		})
		s.query.isObserver = true
		s.watched.getState = s.watchCall(s.query, "GetState")
		s.runUntilIdle()
		// In some solutions, GetState asks a goroutine that polls, so every call has to wait.
		if attempt == 2 && s.isQueryBlocked() && s.query.blockedOn == nil {
			s.advance(spinPause, func() bool { return s.query.exited })
		}
		if s.query.exited {
			s.detectLockCycle()
			return
		}
	}
}
