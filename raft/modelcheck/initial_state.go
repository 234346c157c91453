package modelcheck

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// errStopped reports that a search was canceled or ran out of memory before it had an initial state.
var errStopped = errors.New("the search was stopped")

// maxGoals is the largest number of goals of a search, because a set of goals is a 32-bit mask.
const maxGoals = 32

// newSearch validates the options and returns a search whose frontier holds the initial state.
// With errStopped, it also returns the search, whose monitor knows the reason.
func newSearch(ctx context.Context, opts Options) (*search, error) {
	if len(opts.Goals) == 0 || len(opts.Goals) > maxGoals {
		return nil, fmt.Errorf("a search needs 1 to %d goals", maxGoals)
	}

	original := opts.Start
	opts.Start = withManualTimers(original)
	initial := opts.Start.Cluster().State()
	if err := validateRun(opts.Start, opts.Budget); err != nil {
		return nil, err
	}
	if err := opts.Bounds.validate(initial); err != nil {
		return nil, err
	}

	s := newEmptySearch(ctx, opts, original, initial)
	if err := s.prepareGoals(opts); err != nil {
		return nil, err
	}

	past := s.table.replayHistory(opts.Start.Journal())
	if s.isStopped() {
		return s, errStopped
	}
	if err := s.prepareStart(opts, past); err != nil {
		return nil, err
	}
	return s, nil
}

// newEmptySearch returns a search that has no goals, budget or states yet. original is the caller's run.
// opts.Start must be the same run with manual timers, and initial must be its final state.
func newEmptySearch(ctx context.Context, opts Options, original *sim.Run, initial *trace.State) *search {
	// The search forks the run to stop its timers, to build a trace and to reorder the trace.
	const forks = 3
	m := newMonitor(ctx, opts)
	m.charge(forks * forkBytes(original))

	cluster := opts.Start.Cluster()
	s := &search{
		monitor:        m,
		goalStates:     map[fingerprint]bool{},
		table:          newInternTable(m, cluster, initial),
		bounds:         opts.Bounds.toAbsolute(initial),
		inOrder:        opts.InOrder,
		flushesInOrder: cluster.Config().Rules.AcksInOrder,
		originalRun:    original,
		startRun:       opts.Start,
	}

	for shard := range s.visited {
		s.visited[shard].yield = s.yield
	}
	for id := range initial.Nodes {
		if initial.Nodes[id].Paused != trace.NotPaused {
			s.paused = s.paused.With(raft.NodeID(id))
		}
	}
	return s
}

// prepareGoals sets the goals of the search. It returns an error if the search cannot check them.
func (s *search) prepareGoals(opts Options) error {
	s.setGoals(opts.Goals, opts.AnyGoal)
	if opts.AnyGoal {
		s.maxTraces = max(1, opts.MaxTraces)
	}

	if s.tracksVotes && s.startRun.Cluster().Config().Implementation != nil {
		return errUnknownVotes
	}
	return s.prepareConditions()
}

// prepareStart sets the budget and the reductions, and puts the initial state on the frontier. The goals must
// be set, and past must have processed the starting run. It returns an error if the budget is invalid.
func (s *search) prepareStart(opts Options, past *journalTracker) error {
	cluster := s.startRun.Cluster()
	opts.Budget.Commands = withSessionRegistration(cluster, opts.Budget.Commands)
	if err := opts.Budget.validate(); err != nil {
		return err
	}
	s.commands = opts.Budget.Commands
	s.budget = opts.Budget.counts()

	expanded, err := s.prepareCommands(cluster)
	if err != nil {
		return err
	}
	s.table.initial.Links = expanded.State().Links // New nodes have no links to isolated nodes.

	// The requests and the reductions depend on whether the search tracks the clients, so that is decided first.
	hist := s.initialHistory(past, opts)
	hist.client = s.configureClients(cluster, past.operations)
	s.prepareRequests(cluster.DetachClients())

	s.table.timed = DependsOnClocks(cluster)
	s.selectReductions(opts, cluster.Config(), &past.operations)
	s.countDeviations = opts.countDeviations
	s.deliversResponsesFirst = opts.deliversResponsesFirst && s.tracksClient && !s.goalsReadResponses

	// The symmetries depend on the initial nodes, and the initial state's fingerprint depends on the symmetries.
	nodes := s.addInitialNodes(past.nodes, expanded)
	s.keepSymmetriesOfStart()
	s.addInitialState(globalState{nodes: nodes}, hist, s.table.initial)
	return nil
}

// initialHistory returns the history at the end of the starting run, without the clients' state.
func (s *search) initialHistory(past *journalTracker, opts Options) history {
	hist := past.history
	hist.progress = opts.startProgress
	if !s.tracksVotes {
		hist.votes = nil
	}
	if cluster := s.startRun.Cluster(); cluster.Config().Implementation != nil {
		hist.monitored = newMonitoredHistory(cluster.Monitor())
	}
	return hist
}

// addInitialNodes interns the first state of every node, and returns the nodes field of the initial [globalState].
// joined holds the nodes of the starting run. The cluster expanded also has those that a command adds later.
func (s *search) addInitialNodes(joined nodeStates, expanded *sim.Cluster) []uint32 {
	var refs []uint32
	for id := raft.NodeID(1); int(id) <= s.nodeCount; id++ {
		if int(id) <= len(joined) {
			interned := s.table.addInitialNode(s.startRun.Cluster(), joined[id-1])
			refs = append(refs, interned.internID+1) // 0 is reserved for notJoined.
		} else {
			s.table.addInitialNode(expanded, &nodeState{id: id, up: true, log: s.table.logs.empty})
			refs = append(refs, notJoined)
		}
	}
	return refs
}

// withManualTimers returns run if its timers are manual. Otherwise it returns a fork with manual
// timers, so that the search decides when each timer fires.
func withManualTimers(run *sim.Run) *sim.Run {
	if !run.Journal().Last().Running {
		return run
	}
	fork, err := run.Fork(run.Journal().Len())
	if err == nil {
		err = fork.Apply(sim.Action{Do: sim.SetTimers})
	}
	if err != nil {
		panic(err) // Neither forking at the end nor stopping running timers can fail.
	}
	return fork
}

// setGoals stores the goals and determines which information the search must track for them.
func (s *search) setGoals(goals []Goal, anyGoal bool) {
	s.goals = goals
	s.anyGoal = anyGoal
	s.unreachedGoals = uint32(1<<len(goals) - 1) // Every goal's bit is set.

	for _, goal := range goals {
		s.goalOutcomes |= goal.outcomeBit()
		s.hasStateGoal = s.hasStateGoal || goal.Holds != nil
		if t := goal.Transition; t != nil {
			s.needsGlobalCheck = s.needsGlobalCheck || t.checkGlobal != nil
			s.tracksVotes = s.tracksVotes || t.needsVotes
			s.goalsDependOnNoOps = s.goalsDependOnNoOps || t.needsDeviation
		}
		s.goalsDependOnNoOps = s.goalsDependOnNoOps || s.tracksVotes
	}
}

// prepareCommands records which commands add nodes or need a session. It returns a copy of the
// cluster that includes the initial state of those nodes, or an error if a command is invalid.
func (s *search) prepareCommands(cluster *sim.Cluster) (*sim.Cluster, error) {
	expanded := cluster.Clone()
	rules := cluster.Config().Rules
	s.nodeCount = len(expanded.State().Nodes) - 1 // Index 0 is unused.
	for _, command := range s.commands {
		// The simulator creates a joining node when the request is sent, so the request need not be delivered.
		request := sim.Action{Do: sim.Request, Node: 1, Command: command, Hold: sim.HoldRequest}
		if err := expanded.Apply(request); err != nil {
			return nil, fmt.Errorf("%q: %w", command, err)
		}

		before := s.nodeCount
		s.nodeCount = len(expanded.State().Nodes) - 1
		if s.nodeCount > before && cluster.IsPartitioned() {
			return nil, fmt.Errorf("%q: the model checker cannot start a new node during a partition; "+
				"send the command before the search, or heal the network", command)
		}

		s.joiningNodes = append(s.joiningNodes, raft.FirstNodes(s.nodeCount)&^raft.FirstNodes(before))
		s.needsSession = append(s.needsSession, rules.NeedsSession(command))
	}
	return expanded, nil
}

// prepareRequests builds each request that the search can send, for each node. If the search tracks
// the clients, their requests depend on the responses, so they cannot be built in advance.
func (s *search) prepareRequests(clients sim.DetachedClients) {
	if s.budget[stepRetry] > 0 {
		s.earlierRequests = len(clients.Retryable())
	}
	if s.tracksClient {
		return
	}

	// The detached clients number the new requests as the simulator would.
	ids := slices.Clone(clients.Retryable()[:s.earlierRequests])
	for _, command := range s.commands {
		var request sim.SentRequest
		clients, request = clients.Request(sim.Action{Command: command})
		ids = append(ids, request.Serial)
	}

	for _, id := range ids {
		requests := make([]*message, s.nodeCount)
		for i := range requests {
			requests[i] = s.table.internMessage(&raft.Message{
				Type:   raft.ClientRequest,
				From:   id.Client(),
				To:     raft.NodeID(i + 1),
				Serial: id,
				Text:   clients.Command(id),
			})
		}
		s.requests = append(s.requests, requests)
	}
}

// withSessionRegistration prepends a Register command if a command needs a client session and the
// client has none.
func withSessionRegistration(cluster *sim.Cluster, commands []string) []string {
	clients := cluster.DetachClients()
	rules := cluster.Config().Rules
	open, opening := clients.Session(raft.Client)
	firstNeeding := slices.IndexFunc(commands, rules.NeedsSession)
	if firstNeeding < 0 || open || opening {
		return commands
	}
	if slices.Contains(commands[:firstNeeding], raft.Register) {
		return commands
	}
	return append([]string{raft.Register}, commands...)
}

// addInitialState adds the history and the in-flight messages to st, whose nodes are already set.
// It then marks the state as visited and puts it on the frontier.
func (s *search) addInitialState(st globalState, hist history, initial *trace.State) {
	st.history = s.table.internHistory(hist, &history{}).internID
	for p := range inFlightPackets(initial) {
		// A cut link stays cut, and a search that does not track the clients leaves their responses out.
		isTracked := s.tracksClient || !p.To.IsClient()
		if p.Hold != trace.HeldOnLink && isTracked {
			st.messages = append(st.messages, s.table.internMessage(p.Message.Message).internID)
		}
	}
	encoded := packedStates{}.appendState(&st)

	w := s.newWorker()
	defer w.release()
	root := w.fingerprintOf(encoded)
	s.visited[root.shard()].add(root)

	encoded.setID(s.parents.add(parentEdge{}))
	frontierBytes := s.pool.appendState(&s.frontier, encoded)
	s.charge(s.visited[root.shard()].bytes() + frontierBytes)
}

// replayHistory reads a journal and returns a tracker that has processed its events.
func (t *internTable) replayHistory(journal *trace.Journal) *journalTracker {
	tracker := newJournalTracker(journal, &t.logs)
	for e := range journal.Events(0) {
		if !t.monitor.mayContinue() {
			break
		}
		tracker.processEvent(e)
		t.chargeLogsLocked() // No worker is running yet.
	}
	return tracker
}

// journalTracker derives the model checker's history and node states from the events of a simulated
// run. It reads every event, because the history and the compacted log entries cannot be recovered
// from the final state.
type journalTracker struct {
	journal    *trace.Journal
	logs       *logTable
	state      *trace.State
	history    history
	nodes      nodeStates
	operations operationHistory
	// observedIndex is the highest lastApplied of any node at a time when it revealed its state to a client.
	observedIndex int
}

// newJournalTracker returns a tracker that has processed no events.
func newJournalTracker(journal *trace.Journal, logs *logTable) *journalTracker {
	return &journalTracker{
		journal: journal,
		logs:    logs,
		state:   trace.NewState(journal.Nodes()),
		nodes:   make(nodeStates, journal.TotalNodes()),
	}
}

// fork returns a copy of the tracker that continues with journal, which must start with the events
// already processed.
func (t *journalTracker) fork(journal *trace.Journal) *journalTracker {
	next := *t
	next.journal = journal
	next.state = t.state.Clone()
	next.nodes = slices.Clone(t.nodes)
	return &next
}

// processEvent advances the tracker by one event and returns the transition goals that the event
// reaches.
func (t *journalTracker) processEvent(e *trace.Event) outcomeSet {
	t.state.Apply(e)
	var handled *raft.Message
	if e.Kind == trace.Handle {
		handled = t.journal.Message(e.Message).Message
	}
	t.trackOperations(e, handled)
	if e.Node == raft.None || e.Node.IsClient() {
		return 0
	}

	prev, cur := t.advanceNode(e, handled)
	t.trackEditedCommands(e, cur)

	// As in the search, the goals see the history from before the event.
	const allGoals = ^outcomeSet(0)
	local := localTransitionOutcomes(prev, cur, handled, e.Notes.All())
	outcomes := globalTransitionOutcomes(local, allGoals, t.nodes, prev, cur, &t.history)

	outcomes |= t.trackVotes(e, prev, cur)
	t.updateHistory(e, prev, cur)
	return outcomes
}

// trackOperations records the requests that clients send in e, and the response that a client receives.
// handled is the message that the event delivers, or nil.
func (t *journalTracker) trackOperations(e *trace.Event, handled *raft.Message) {
	for i := range e.NewMessages {
		if m := e.NewMessages[i].Message; m.Type == raft.ClientRequest {
			t.operations.addAttempt(m)
		}
	}
	if e.Node.IsClient() && handled != nil {
		t.operations.receive(handled)
	}
}

// advanceNode updates the event's node in t.nodes from t.state, and returns its states before and after the event.
// handled is the message that the event delivers, or nil.
func (t *journalTracker) advanceNode(e *trace.Event, handled *raft.Message) (prev, cur *nodeState) {
	prev = t.lastStateOf(e.Node)

	n := &t.state.Nodes[e.Node]
	visible := n.Visible // Later events modify t.state in place.
	observed := engine.Observation{
		Visible: &visible,
		Log:     n.Log,
		Changed: firstChangedIndex(e, prev),
		Pairs:   n.StateMachine,
	}
	cur = &nodeState{id: e.Node, up: n.Up, observed: withoutUnknowns(observed, prev.observed.Visible, n.Up)}
	cur.log = t.logs.intern(prev.log, cur.observed.Log)

	var sourceTerm raft.Term // the term of the leader that supplied any new entries
	if n.Role == raft.Leader && e.Kind != trace.Edit {
		sourceTerm = n.CurrentTerm
	} else if hasType(handled, raft.AppendEntries) {
		sourceTerm = handled.Term
	}
	cur.fromLeaderMask = fromLeaderMaskAfter(prev, cur, sourceTerm)

	t.nodes[e.Node-1] = cur
	return prev, cur
}

// lastStateOf makes room for the node id in t.nodes and returns its state, which is empty before its first event.
func (t *journalTracker) lastStateOf(id raft.NodeID) *nodeState {
	for len(t.nodes) < int(id) { // The node joined after the start of the run.
		t.nodes = append(t.nodes, nil)
	}
	if s := t.nodes[id-1]; s != nil {
		return s
	}
	return &nodeState{id: id, log: t.logs.empty, observed: engine.Observation{Visible: &raft.Visible{}}}
}

// trackVotes records the votes that the event's node casts, and returns the voting lemmas that it violates.
func (t *journalTracker) trackVotes(e *trace.Event, prev, cur *nodeState) (outcomes outcomeSet) {
	if e.Kind == trace.Edit || e.Kind == trace.Wipe {
		return 0 // A manual change to votedFor is not a vote.
	}

	var sent []raft.Message
	for i := range e.NewMessages {
		sent = append(sent, *e.NewMessages[i].Message)
	}
	t.history, outcomes = t.history.recordVotes(votesCast(prev, cur, sent), prev, cur)
	return outcomes
}

// updateHistory records the leaders, commits and applied entries of an event that takes its node from prev to cur.
func (t *journalTracker) updateHistory(e *trace.Event, prev, cur *nodeState) {
	if e.Kind == trace.Edit && cur.committedLength() > int(prev.observed.CommitIndex) {
		t.history.recordEditedCommit(cur, cur.committedLength())

		// The check below must not take the edit for a commit by a leader, so it gets a copy of prev that
		// already has the new commit index.
		visible := *prev.observed.Visible
		visible.CommitIndex = cur.observed.CommitIndex
		prev = &nodeState{id: prev.id, up: prev.up, log: prev.log, observed: prev.observed}
		prev.observed.Visible = &visible
	}

	if needsHistoryCheck(prev, cur) {
		t.history, _ = t.history.checkStep(t.nodes, prev, cur) // Package invariant reports a run's violations.
	}
}

// trackEditedCommands adds the commands that edits append to the operation history, as package invariant
// does. The argument cur is the event's node after the event.
func (t *journalTracker) trackEditedCommands(e *trace.Event, cur *nodeState) {
	if e.Kind == trace.Edit {
		firstIndex := cur.log.length - len(e.Entries) + 1
		for i, entry := range e.Entries {
			if index := firstIndex + i; index > t.observedIndex {
				t.operations.addEditedCommand(editedCommand{log: cur.log.prefixOfLength(index), command: entry.Command})
			}
		}
	}

	isObserved := slices.ContainsFunc(e.NewMessages, func(m trace.Message) bool { return revealsState(m.Message) })
	if isObserved {
		t.observedIndex = max(t.observedIndex, cur.appliedLength())
		t.operations.observeEdits(cur)
	}
}

// firstChangedIndex returns the lowest log index that an event removed or appended, or 0 if the log
// is unchanged.
func firstChangedIndex(e *trace.Event, prev *nodeState) raft.Index {
	last, isTruncated := e.Value(trace.LogTruncatedTo)
	switch {
	case isTruncated:
		return raft.Index(last) + 1
	case len(e.Entries) > 0:
		return raft.Index(prev.log.length) + 1
	}
	return 0
}
