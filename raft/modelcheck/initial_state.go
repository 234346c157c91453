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

// newSearch validates the options and returns a search whose frontier holds the initial state.
// With errStopped, it also returns the search, whose monitor knows the reason.
func newSearch(ctx context.Context, opts Options) (*search, error) {
	if len(opts.Goals) == 0 || len(opts.Goals) > 32 {
		return nil, errors.New("a search needs 1 to 32 goals")
	}
	original := opts.Start
	opts.Start = withManualTimers(original)
	cluster := opts.Start.Cluster()
	initial, config := cluster.State(), cluster.Config()
	if err := validateRun(opts.Start, opts.Budget); err != nil {
		return nil, err
	}
	if err := opts.Bounds.validate(initial); err != nil {
		return nil, err
	}
	m := newMonitor(ctx, opts)
	m.charge(3 * forkBytes(original)) // The search forks the run to stop its timers, to build a trace and to reorder the trace.
	s := &search{
		monitor:        m,
		goalStates:     map[fingerprint]bool{},
		table:          newInternTable(m, cluster, initial),
		bounds:         opts.Bounds.toAbsolute(initial),
		inOrder:        opts.InOrder,
		flushesInOrder: config.Rules.AcksInOrder,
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
	s.setGoals(opts.Goals, opts.AnyGoal)
	if s.tracksVotes && config.Implementation != nil {
		return nil, errUnknownVotes
	}
	if err := s.prepareConditions(); err != nil {
		return nil, err
	}
	if opts.AnyGoal {
		s.maxTraces = max(1, opts.MaxTraces)
	}
	past := s.table.replayHistory(opts.Start.Journal())
	hist, nodes := past.history, past.nodes
	if m.isStopped() {
		return s, errStopped
	}
	opts.Budget.Commands = withSessionRegistration(cluster, opts.Budget.Commands)
	s.commands, s.budget = opts.Budget.Commands, opts.Budget.counts()
	if err := opts.Budget.validate(); err != nil {
		return nil, err
	}
	expanded, err := s.prepareCommands(cluster)
	if err != nil {
		return nil, err
	}
	initial.Links = expanded.State().Links // New nodes have no links to isolated nodes.
	hist.client = s.configureClients(cluster, past.operations)
	s.prepareRequests(cluster.DetachClients())
	if !s.tracksVotes {
		hist.votes = nil
	}
	if config.Implementation != nil {
		hist.monitored = newMonitoredHistory(cluster.Monitor())
	}
	hist.progress = opts.startProgress
	s.table.timed = DependsOnClocks(cluster)
	s.selectReductions(opts, config, &past.operations)
	s.countDeviations, s.deliversResponsesFirst = opts.countDeviations, opts.deliversResponsesFirst && s.tracksClient && !s.goalsReadResponses
	var first globalState
	for id := raft.NodeID(1); int(id) <= s.nodeCount; id++ {
		if int(id) <= len(nodes) {
			first.nodes = append(first.nodes, s.table.addInitialNode(cluster, nodes[id-1]).internID+1)
		} else {
			s.table.addInitialNode(expanded, &nodeState{id: id, up: true, log: s.table.logs.empty})
			first.nodes = append(first.nodes, 0)
		}
	}
	s.keepSymmetriesOfStart()
	s.addInitialState(first, hist, initial)
	return s, nil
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
	s.goals, s.anyGoal, s.unreachedGoals = goals, anyGoal, uint32(1<<len(goals)-1)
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
	expanded, rules := cluster.Clone(), cluster.Config().Rules
	s.nodeCount = len(expanded.State().Nodes) - 1
	for _, command := range s.commands {
		if err := expanded.Apply(sim.Action{Do: sim.Request, Node: 1, Command: command, Hold: sim.HoldRequest}); err != nil {
			return nil, fmt.Errorf("%q: %w", command, err)
		}
		before := s.nodeCount
		s.nodeCount = len(expanded.State().Nodes) - 1
		if s.nodeCount > before && cluster.IsPartitioned() {
			return nil, fmt.Errorf("%q: the model checker cannot start a new node during a partition; send the command before the search, or heal the network", command)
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
	clients, rules := cluster.DetachClients(), cluster.Config().Rules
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
		if p.Hold != trace.HeldOnLink && (s.tracksClient || !p.To.IsClient()) {
			st.messages = append(st.messages, s.table.internMessage(p.Message.Message).internID)
		}
	}
	encoded := packedStates{}.appendState(&st)
	w := s.newWorker()
	defer w.release()
	root := w.fingerprintOf(encoded)
	s.visited[root.shard()].add(root)
	encoded.setID(s.parents.add(parentEdge{}))
	s.charge(s.visited[root.shard()].bytes() + s.pool.appendState(&s.frontier, encoded))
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
	return &journalTracker{journal: journal, logs: logs, state: trace.NewState(journal.Nodes()), nodes: make(nodeStates, journal.TotalNodes())}
}

// fork returns a copy of the tracker that continues with journal, which must start with the events
// already processed.
func (t *journalTracker) fork(journal *trace.Journal) *journalTracker {
	next := *t
	next.journal, next.state, next.nodes = journal, t.state.Clone(), slices.Clone(t.nodes)
	return &next
}

// processEvent advances the tracker by one event and returns the transition goals that the event
// reaches.
func (t *journalTracker) processEvent(e *trace.Event) (outcomes outcomeSet) {
	t.state.Apply(e)
	for i := range e.NewMessages {
		if m := e.NewMessages[i].Message; m.Type == raft.ClientRequest {
			t.operations.addAttempt(m)
		}
	}
	var m *raft.Message
	if e.Kind == trace.Handle {
		m = t.journal.Message(e.Message).Message
	}
	if e.Node.IsClient() && m != nil {
		t.operations.receive(m)
	}
	if e.Node == raft.None || e.Node.IsClient() {
		return 0
	}
	for len(t.nodes) < int(e.Node) { // The node joined after the start of the run.
		t.nodes = append(t.nodes, nil)
	}
	n, prev := &t.state.Nodes[e.Node], t.nodes[e.Node-1]
	if prev == nil {
		prev = &nodeState{id: e.Node, log: t.logs.empty, observed: engine.Observation{Visible: &raft.Visible{}}}
	}
	visible := n.Visible
	cur := &nodeState{
		id:       e.Node,
		up:       n.Up,
		observed: engine.Observation{Visible: &visible, Log: n.Log, Changed: firstChangedIndex(e, prev), Pairs: n.StateMachine},
	}
	cur.observed = withoutUnknowns(cur.observed, prev.observed.Visible, n.Up)
	cur.log = t.logs.intern(prev.log, cur.observed.Log)
	source := raft.Term(0)
	if m != nil && m.Type == raft.AppendEntries {
		source = m.Term
	}
	if n.Role == raft.Leader && e.Kind != trace.Edit {
		source = n.CurrentTerm
	}
	cur.fromLeaderMask = fromLeaderMaskAfter(prev, cur, source)
	t.nodes[e.Node-1] = cur
	t.trackEditedCommands(e, cur)
	outcomes = globalTransitionOutcomes(localTransitionOutcomes(prev, cur, m, e.Notes.All()), ^outcomeSet(0), t.nodes, prev, cur, &t.history)
	if e.Kind != trace.Edit && e.Kind != trace.Wipe { // A manual change to votedFor is not a vote.
		var sent []raft.Message
		for i := range e.NewMessages {
			sent = append(sent, *e.NewMessages[i].Message)
		}
		var more outcomeSet
		t.history, more = t.history.recordVotes(votesCast(prev, cur, sent), prev, cur)
		outcomes |= more
	}
	if index := min(int(cur.observed.CommitIndex), cur.log.length); e.Kind == trace.Edit && index > int(prev.observed.CommitIndex) {
		t.history.recordEditedCommit(cur, index)
		// The check below must not take the edit for a commit by a leader.
		edited, visible := nodeState{id: prev.id, up: prev.up, log: prev.log, observed: prev.observed}, *prev.observed.Visible
		visible.CommitIndex = cur.observed.CommitIndex
		edited.observed.Visible = &visible
		prev = &edited
	}
	if needsHistoryCheck(prev, cur) {
		t.history, _ = t.history.checkStep(t.nodes, prev, cur)
	}
	return outcomes
}

// trackEditedCommands adds the commands that edits append to the operation history, as package invariant
// does. The argument cur is the event's node after the event.
func (t *journalTracker) trackEditedCommands(e *trace.Event, cur *nodeState) {
	for i, entry := range e.Entries {
		if index := cur.log.length - len(e.Entries) + i + 1; e.Kind == trace.Edit && index > t.observedIndex {
			t.operations.addEditedCommand(editedCommand{cur.log.prefixOfLength(index), entry.Command})
		}
	}
	if slices.ContainsFunc(e.NewMessages, func(m trace.Message) bool { return revealsState(m.Message) }) {
		t.observedIndex = max(t.observedIndex, min(int(cur.observed.LastApplied), cur.log.length))
		t.operations.observeEdits(cur)
	}
}

// firstChangedIndex returns the lowest log index that an event removed or appended, or 0 if the log
// is unchanged.
func firstChangedIndex(e *trace.Event, prev *nodeState) raft.Index {
	last, cut := e.Value(trace.LogTruncatedTo)
	switch {
	case cut:
		return raft.Index(last) + 1
	case len(e.Entries) > 0:
		return raft.Index(prev.log.length) + 1
	}
	return 0
}
