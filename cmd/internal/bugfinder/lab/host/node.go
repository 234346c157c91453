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

// Handle passes request to the node of the current run. A start request ends that run and begins another.
func (h *host) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	if request.Op == nodeproto.Start {
		h.endRun()
		h.requests = make(chan *nodeproto.Request)
		h.results = make(chan result)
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

// runBubble runs one node in a new synctest bubble. It sends a result for each request until requests is closed,
// and then closes results.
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
			results <- result{reply: reply, err: err}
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
		return fmt.Errorf(
			"the solution's methods or types differ from the skeleton's in a way that Raftplay does not support (%s)",
			fault.Message)
	case strings.Contains(fault.Message, "interface {} is string, not "):
		return fmt.Errorf(
			"%s assumes that commands have a particular type, but Raftplay proposes strings; treat commands as opaque",
			fault.Stack[0])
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

// Handle passes request to the solution, lets it become idle, and returns what it has done.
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
		began = time.Now()           // Stopping the old instance takes time, which the reply does not count.
		stored := n.hasStoredState() // This comes first, because Make may write to the persister.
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

// start boots the node with an empty persister. Its reply also declares the node's capabilities.
func (n *node) start(request *nodeproto.Request) (*nodeproto.Reply, error) {
	n.id = request.ID
	n.seed = request.Seed
	n.mayDelay = request.Delays
	n.pausePoint = request.PausePoint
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
	reply.Version = nodeproto.Version
	reply.Name = "Your Raft"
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

// crash stops the running instance, if there is one, and keeps what it has persisted.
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

// boot starts a new instance by calling Make. It returns an error if the solution has changed the lab's interface. If
// Make fails or hangs, the instance has a fault instead.
func (n *node) boot() error {
	n.boots++
	s := &instance{node: n, scheduler: newScheduler(n.mixSeed()), reply: &nodeproto.Reply{}, callCounts: map[int]int{}}
	n.instance = s

	constructor := reflect.ValueOf(n.glue.Make)
	if !hasMakeSignature(constructor.Type()) {
		return fmt.Errorf("the function Make has the type %v, but it must keep the skeleton's signature",
			constructor.Type())
	}
	s.callMake(constructor)
	if s.fault != nil {
		return nil
	}

	// Preemption and delays begin only once Make has returned.
	s.preempt = true
	s.allowDelays = n.mayDelay

	if err := s.findMethods(); err != nil {
		return err
	}
	s.registerTypes()
	return nil
}

// These are the positions of the parameters of Make(peers, me, persister, applyCh), and their number.
const (
	peersParameter   = 0
	meParameter      = 1
	applyChParameter = 3
	makeParameters   = 4
)

// hasMakeSignature reports whether a function can be called like the skeleton's Make.
func hasMakeSignature(signature reflect.Type) bool {
	required := signature.NumIn()
	if signature.IsVariadic() {
		required--
	}
	if required != makeParameters || signature.NumOut() != 1 {
		return false
	}
	return signature.In(applyChParameter).Kind() == reflect.Chan
}

// callMake starts the service, and sets s.raft to the result of constructor, which is the solution's Make. It records a
// fault if the call does not return.
func (s *instance) callMake(constructor reflect.Value) {
	signature := constructor.Type()
	ends := s.newEnds(signature.In(peersParameter))
	me := reflect.ValueOf(slices.Index(s.peers, s.id)).Convert(signature.In(meParameter))
	applyMsg := signature.In(applyChParameter).Elem()
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, applyMsg), 0)

	s.startService(applyCh)
	s.noteHandler(handler{function: constructor.Pointer()})
	t := s.spawn(func() {
		ResetPackages()
		raft := constructor.Call([]reflect.Value{ends, me, s.persister, applyCh})[0]
		waitForTurn()
		s.raft = reflect.ValueOf(raft.Interface()) // Make may return an interface, which hides other methods.
		if hasEmptyDisk := s.boots == 1; hasEmptyDisk {
			s.guesser.calibrate(s.raft)
		}
	})

	hasReturned := s.advance(timeoutLimit, func() bool { return t.exited })
	if !hasReturned {
		s.reportDeadlock(t, "Make does not return")
	}
}

// newEnds returns a slice of the given type that has a labrpc.ClientEnd for each peer.
func (s *instance) newEnds(sliceType reflect.Type) reflect.Value {
	ends := reflect.MakeSlice(sliceType, len(s.peers), len(s.peers))
	for i, peer := range s.peers {
		end := s.glue.NewEnd(func(method string, args, reply any) bool {
			return s.call(peer, method, args, reply)
		})
		ends.Index(i).Set(reflect.ValueOf(end))
	}
	return ends
}

// findMethods sets s.getState and, if the solution has a method Snapshot(index, data), s.snapshot. It returns an error
// if a required method is missing.
func (s *instance) findMethods() error {
	hasMethod := func(name string) bool { return s.raft.IsValid() && s.raft.MethodByName(name).IsValid() }
	if !hasMethod("GetState") || !hasMethod("Start") {
		return errors.New("the function Make must return a value with the methods GetState and Start")
	}
	s.getState = s.raft.MethodByName("GetState")

	snapshot := s.raft.MethodByName("Snapshot")
	if snapshot.IsValid() && hasSnapshotSignature(snapshot.Type()) {
		s.snapshot = snapshot
	}
	return nil
}

// hasSnapshotSignature reports whether a method of type t can be called as Snapshot(index, data).
func hasSnapshotSignature(t reflect.Type) bool {
	return t.NumIn() == 2 && t.In(1) == reflect.TypeFor[[]byte]()
}

// handle passes a request to the running solution, whose outputs collect in s.reply. It does nothing after a fault.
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
		s.awaitTimeout()
	case nodeproto.Tick:
		s.updatePause(request)
		neverFinished := func() bool { return false }
		s.advance(time.Duration(request.Ms)*time.Millisecond, neverFinished)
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

// awaitTimeout lets time pass until the node sends a message or the pause begins. That stands for a timeout, because
// the host cannot tell the solution's timers apart.
func (s *instance) awaitTimeout() {
	s.advance(timeoutLimit, func() bool {
		hasJustPaused := s.pause.isArmed && s.isPaused()
		return len(s.reply.Messages) > 0 || hasJustPaused
	})
}

// propose calls Start, and records a fault if it does not return even after the node's RPCs have failed. A call that
// waits behind GetState, or for a lock that is held during an RPC, stays pending.
func (s *instance) propose(command string) {
	if s.isQueryBlocked() {
		s.endDelays((*delay).isDue) // A delay that holds up GetState may hold up Start too.
	}

	t := s.callStart(command)
	isOver := func() bool { return t.exited || s.isPaused() } // The outcome of a paused call is never reported.
	s.advance(callLimit, isOver)
	if isOver() || s.isQueryBlocked() {
		return
	}

	s.awaitSlowStart(t, isOver)
}

// awaitSlowStart gives the task t, whose call of Start is overdue, further chances to return, and then looks for the
// fault that blocks it. isOver reports whether the call has returned or the node has been paused.
func (s *instance) awaitSlowStart(t *task, isOver func() bool) {
	// Start may be waiting for a goroutine that calls one peer after another.
	for round := 0; round < failureRounds && !isOver(); round++ {
		s.failCalls()
		s.advance(callLimit/failureRounds, isOver)
	}

	// A loop gets much more time before it counts as endless.
	if t.spinsWithLock() {
		s.advance(deadlockLimit, isOver)
		if !isOver() {
			s.reportDeadlock(t, "Start does not return")
		}
	}
	if isOver() {
		return
	}

	// If GetState is blocked too, this looks for a deadlock, and the time that takes can still let Start return.
	s.readState()
	if isOver() {
		return
	}
	if t.blockedOn != nil {
		s.detectDeadlock(t)
	} else {
		s.reportBlocked(t, "Start")
	}
}

// callStart returns a new task that passes command to Start. If the node accepts the command during the current
// request, the task records its position in the reply.
func (s *instance) callStart(command string) *task {
	reply := s.reply
	s.proposed = command
	s.noteMethod("Start")

	return s.spawn(func() {
		const indexResult, termResult, isLeaderResult = 0, 1, 2
		out := s.raft.MethodByName("Start").Call([]reflect.Value{reflect.ValueOf(commandPrefix + command)})
		waitForTurn()

		isLeader := out[isLeaderResult].Bool()
		isSameRequest := reply == s.reply // Each request has a reply of its own.
		if isLeader && isSameRequest {
			index, _ := toUint(out[indexResult])
			term, _ := toUint(out[termResult])
			reply.Accepted = &nodeproto.Position{Index: index, Term: term}
		}
	})
}

// finish lets the node become idle and returns the reply to the current request.
func (s *instance) finish(began time.Time) *nodeproto.Reply {
	s.runUntilIdle()
	s.endDelays((*delay).isDue)
	s.readState()
	s.detectBlockedCall(s.watched.getState)
	s.detectBlockedCall(s.watched.snapshot)

	// Any output from here on belongs to the next request.
	reply := s.reply
	s.reply = &nodeproto.Reply{}

	// The order in which a solution sends to different peers can depend on the iteration of a map.
	slices.SortStableFunc(reply.Messages, func(a, b nodeproto.Message) int { return a.To - b.To })
	reply.Paused = s.reportDelays()
	reply.Handler = s.takeHandler()
	reply.ElapsedMs = time.Since(began).Milliseconds()
	reply.Fault = s.fault
	reply.StoredHash = s.storedHash()

	if s.raft.IsValid() { // Make may have failed.
		reply.Inferred = s.infer(reply)
		reply.Variables = s.reportVariables(reply.State.Role)
	}
	return reply
}

// storedHash returns a checksum of the Raft state in the persister, or "" if the persister lacks
// the course's field for it.
func (n *node) storedHash() string {
	state := n.persister.Elem().FieldByName("raftstate")
	if !state.IsValid() || state.Type() != reflect.TypeFor[[]byte]() {
		return ""
	}
	return fmt.Sprint(crc32.ChecksumIEEE(state.Bytes()))
}

// reportVariables returns the solution's variables, followed by those that the host adds.
func (s *instance) reportVariables(reportedRole string) []nodeproto.Variable {
	variables := append(s.variables(reportedRole), Leftovers()...)

	// Once there has been a snapshot, even an empty one is listed, so that the bug finder can see its loss.
	stored := s.storedSnapshot()
	if len(stored) > 0 {
		s.hadSnapshot = true
	}
	if s.hadSnapshot {
		size := fmt.Sprintf("%d bytes", len(stored))
		variables = append(variables, nodeproto.Variable{Name: nodeproto.StoredSnapshot, Value: size})
	}
	return variables
}

func (s *instance) isQueryBlocked() bool { return s.query != nil && !s.query.exited }

// readState sets the reply's state from GetState. If GetState is blocked, the reply keeps its last answer during this
// request. The state is unknown if there was no such answer, or if the node has since answered an RPC or used applyCh.
func (s *instance) readState() {
	// A result that had to wait may be out of date, so GetState is then called again.
	const maxAttempts = 3
	for attempt := 1; attempt <= maxAttempts && s.fault == nil; attempt++ {
		if isFree := s.awaitEarlierQuery(); !isFree {
			return
		}
		s.callGetState()

		// In some solutions, GetState asks a goroutine that polls, so every call has to wait.
		mayAwaitPoll := s.isQueryBlocked() && s.query.blockedOn == nil
		if attempt == maxAttempts && mayAwaitPoll {
			s.advance(spinPause, func() bool { return s.query.exited })
		}
		if s.query.exited {
			s.detectLockCycle()
			return
		}
	}
}

// awaitEarlierQuery gives a blocked call of GetState, if there is one, the chance to return. It returns false if the
// call is still blocked or the node has failed meanwhile.
func (s *instance) awaitEarlierQuery() bool {
	if !s.isQueryBlocked() {
		return true
	}

	// A delayed reader of applyCh may be the cause, and the next request may be its snapshot.
	if !s.isDelayed(s.service.reader) {
		s.detectDeadlock(s.query) // This lets time pass, in which the call may return.
	}
	return !s.isQueryBlocked() && s.fault == nil
}

// callGetState sets s.query to a new task that calls GetState, and lets the node become idle. When the call returns,
// the task sets the state in the reply that is current by then.
func (s *instance) callGetState() {
	s.query = s.spawn(func() {
		out := s.getState.Call(nil) // GetState returns (term, isLeader).
		waitForTurn()
		s.reply.State = nodeproto.State{Role: "notLeader", Term: optionalUint(out[0])}
		if out[1].Bool() {
			s.reply.State.Role = "leader"
		}
	})
	s.query.isObserver = true
	s.watched.getState = s.watchCall(s.query, "GetState")
	s.runUntilIdle()
}
