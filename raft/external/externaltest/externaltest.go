// Package externaltest provides a [nodeproto.Node] that is backed by Raftplay's own implementation. Tests use
// it in place of another implementation, and turn off one of its rules to give it a known bug.
package externaltest

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/nodeproto"
)

// Options configures a node. The zero value describes a correct node that reports all of its state.
type Options struct {
	// Rules are the node's rules. The zero value means [Rules](). The rules that concern the state
	// machine or automatic snapshots are ignored, because the simulator owns those.
	Rules raft.Rules
	// Opaque hides what a solution to the lab hides. The node reports only its term and whether it is
	// the leader, offers the rest as [nodeproto.Reply.Inferred], and has no hash. It cannot read,
	// transfer leadership or change membership.
	Opaque bool
	// NoInferred omits [nodeproto.Reply.Inferred], and NoViews omits the views of messages.
	NoInferred, NoViews bool
	// MarksDeviations adds the line [Deviated] to the debug output of each step in which a rule that
	// is off makes a difference.
	MarksDeviations bool
	// Capabilities, if not nil, replaces the capabilities that the node declares.
	Capabilities []nodeproto.Capability
	// ElectionMs is the minimum election timeout, which is half of the maximum, and HeartbeatMs is the
	// heartbeat interval. They default to 300 and 100, and matter only for [nodeproto.Tick].
	ElectionMs, HeartbeatMs int64
	// Intercept, if not nil, is called with every request and its reply. It may modify the reply, for
	// example to add a fault, and its error is returned by Handle.
	Intercept func(id int, request *nodeproto.Request, reply *nodeproto.Reply) error
}

// Rules returns the rules of the paper profile with larger batches, and with the named rules turned
// off. It panics if a name is unknown.
func Rules(off ...string) raft.Rules {
	rules := raft.Profiles[0].Rules
	rules.MaxEntries = 64
	for _, name := range off {
		rule, err := raft.RuleByName(name)
		if err != nil {
			panic(err)
		}
		rule.Set(&rules, false)
	}
	return rules
}

// These are the defaults of [Options.ElectionMs] and [Options.HeartbeatMs].
const (
	defaultElectionMs  = 300
	defaultHeartbeatMs = 100
)

// New returns a node that waits for its [nodeproto.Start] request.
func New(o Options) nodeproto.Node {
	if o.Rules == (raft.Rules{}) {
		o.Rules = Rules()
	}
	o.ElectionMs = cmp.Or(o.ElectionMs, defaultElectionMs)
	o.HeartbeatMs = cmp.Or(o.HeartbeatMs, defaultHeartbeatMs)
	if o.Capabilities == nil {
		o.Capabilities = defaultCapabilities(o)
	}

	// The simulator owns the state machine and its snapshots.
	o.Rules.ExactlyOnce = false
	o.Rules.Sessions = false
	o.Rules.DiscardsResponses = false
	o.Rules.ChunkedSnapshots = false
	o.Rules.SnapshotAfter = 0

	o.Rules.ReadIndex = true       // A Read request must not add an entry to the log.
	o.Rules.LearnerCatchUp = false // A node must append a configuration in the step that accepts it.
	return &node{options: o}
}

// defaultCapabilities returns the capabilities that a node declares if o lists none.
func defaultCapabilities(o Options) []nodeproto.Capability {
	capabilities := []nodeproto.Capability{
		nodeproto.CanRestart, nodeproto.CanTick, nodeproto.CanHandleLoss, nodeproto.CanSnapshot,
	}
	if o.Opaque {
		return capabilities
	}

	capabilities = append(capabilities, nodeproto.CanRead, nodeproto.CanTransfer, nodeproto.CanReconfigure)
	if o.Rules.FollowerReads {
		capabilities = append(capabilities, nodeproto.CanForwardReads)
	}
	return capabilities
}

// Factory returns a function that calls [New], as package external expects.
func Factory(o Options) func() (nodeproto.Node, error) {
	return func() (nodeproto.Node, error) { return New(o), nil }
}

// Deviated is the debug output that [Options.MarksDeviations] adds.
const Deviated = "deviated from Raft"

// commandPrefix keeps the Raft node from interpreting a proposed command.
const commandPrefix = "#"

// stopped is stored in place of a timer's start time while the timer is not running.
const stopped = -1

const (
	never       = math.MaxInt64 // never is the time at which a stopped timer expires.
	noSnapshot  = ""            // noSnapshot is the snapshot data of an input that has none.
	noRequestID = 0             // noRequestID marks a command whose result no client needs from the Raft node.
)

type node struct {
	options Options
	raft    engine.Node
	id      int
	seed    uint32

	now, electionStart, heartbeatStart int64 // milliseconds on the node's own clock

	snapshot string   // snapshot is the simulator's data for the Raft node's current snapshot.
	readIDs  []string // readIDs holds the ID of each read, indexed by its serial number minus 1.
}

// payload is the encoded form of a message.
type payload struct {
	raft.Message
	Snapshot string `json:",omitempty"`
}

func (n *node) Close() error { return nil }

// Handle implements [nodeproto.Node].
func (n *node) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	if n.raft == nil && request.Op != nodeproto.Start {
		return nil, errors.New("the node has not been started")
	}

	reply := new(nodeproto.Reply)
	if err := n.dispatch(request, reply); err != nil {
		return nil, err
	}
	n.reportState(reply)

	if n.options.Intercept != nil {
		if err := n.options.Intercept(n.id, request, reply); err != nil {
			return nil, err
		}
	}
	return reply, nil
}

// dispatch translates request to inputs of the Raft node, and adds their effects to reply.
func (n *node) dispatch(request *nodeproto.Request, reply *nodeproto.Reply) error {
	switch request.Op {
	case nodeproto.Start:
		n.start(request, reply)
	case nodeproto.Receive:
		var p payload
		if err := json.Unmarshal([]byte(request.Payload), &p); err != nil {
			return fmt.Errorf("invalid payload: %w", err)
		}
		n.step(engine.Input{Kind: engine.Receive, Message: &p.Message}, p.Snapshot, reply)
	case nodeproto.ElectionTimeout:
		n.step(engine.Input{Kind: engine.ElectionTimeout}, noSnapshot, reply)
	case nodeproto.HeartbeatTimeout:
		n.step(engine.Input{Kind: engine.HeartbeatTimeout}, noSnapshot, reply)
	case nodeproto.Propose:
		n.propose(commandPrefix+request.Command, noRequestID, reply)
	case nodeproto.Reconfigure:
		n.reconfigure(request.Configuration, reply)
	case nodeproto.Read:
		n.read(request.ReadID, reply)
	case nodeproto.Crash:
		n.step(engine.Input{Kind: engine.Crash}, noSnapshot, reply)
	case nodeproto.Restart:
		n.restart(reply)
	case nodeproto.TakeSnapshot:
		snapshot := request.Snapshot
		n.step(engine.Input{Kind: engine.Compact, UpTo: raft.Index(snapshot.Index)}, snapshot.Data, reply)
	case nodeproto.Transfer:
		n.step(engine.Input{Kind: engine.Transfer, To: raft.NodeID(request.To)}, noSnapshot, reply)
	case nodeproto.Tick:
		n.tick(request.Ms, reply)
	case nodeproto.Lost: // The Raft node retries on its next heartbeat.
	default:
		return fmt.Errorf("unknown operation %q", request.Op)
	}
	return nil
}

// start discards all state except the options, creates the Raft node, and describes it in reply.
func (n *node) start(request *nodeproto.Request, reply *nodeproto.Reply) {
	*n = node{options: n.options, id: request.ID, seed: request.Seed, heartbeatStart: stopped}
	n.raft = engine.Raftplay{}.New(engine.Options{
		ID:                 raft.NodeID(request.ID),
		Rules:              n.options.Rules,
		Configuration:      raft.Configuration{Voters: nodeSet(request.Peers)},
		MinElectionTimeout: n.options.ElectionMs,
	})

	reply.Version = nodeproto.Version
	reply.Name = "test double"
	reply.Capabilities = n.options.Capabilities
}

// restart boots the Raft node, after passing its snapshot, if any, to the simulator's state machine.
func (n *node) restart(reply *nodeproto.Reply) {
	if index := n.raft.Observe().Log.SnapshotIndex; index > 0 {
		reply.Applied = append(reply.Applied, nodeproto.Applied{Index: uint64(index), Snapshot: new(n.snapshot)})
	}
	n.step(engine.Input{Kind: engine.Boot}, noSnapshot, reply)
}

// read submits a read as a request of the first client. The key is arbitrary, because the response
// only signals that the read may be served.
func (n *node) read(id string, reply *nodeproto.Reply) {
	n.readIDs = append(n.readIDs, id)
	n.submit("get x", raft.RequestID(len(n.readIDs)), reply)
}

// reconfigure proposes a membership change to config.
func (n *node) reconfigure(config *nodeproto.Configuration, reply *nodeproto.Reply) {
	target := raft.Configuration{Voters: nodeSet(config.Voters), Learners: nodeSet(config.Learners)}

	// Each change needs its own ID, or the Raft node would take it for a retry. The first client's IDs
	// are reserved for reads.
	const secondClient = raft.Client + 1
	log := n.raft.Observe().Log
	serial := raft.NewRequestID(secondClient, uint32(log.LastIndex()+1))
	n.propose("members "+target.String(), serial, reply)
}

// propose submits command, and sets reply.Accepted if the Raft node appends it.
func (n *node) propose(command string, serial raft.RequestID, reply *nodeproto.Reply) {
	before := n.raft.Observe().Log
	n.submit(command, serial, reply)
	if after := n.raft.Observe(); after.Log.LastIndex() > before.LastIndex() {
		reply.Accepted = &nodeproto.Position{Index: uint64(before.LastIndex() + 1), Term: uint64(after.CurrentTerm)}
	}
}

func (n *node) submit(command string, serial raft.RequestID, reply *nodeproto.Reply) {
	m := raft.Message{Type: raft.ClientRequest, From: raft.Client, To: raft.NodeID(n.id), Serial: serial, Text: command}
	n.step(engine.Input{Kind: engine.Receive, Message: &m}, noSnapshot, reply)
}

// tick advances the node's clock by ms milliseconds and fires the timers that expire on the way. If
// both expire at once, the election timer fires first.
func (n *node) tick(ms int64, reply *nodeproto.Reply) {
	end := n.now + ms
	for min(n.electionDue(), n.heartbeatDue()) <= end {
		if n.electionDue() <= n.heartbeatDue() {
			n.now = n.electionDue()
			n.electionStart = stopped
			n.step(engine.Input{Kind: engine.ElectionTimeout}, noSnapshot, reply)
		} else {
			n.now = n.heartbeatDue()
			n.heartbeatStart = stopped
			n.step(engine.Input{Kind: engine.HeartbeatTimeout}, noSnapshot, reply)
		}
	}

	n.now = end
	reply.ElapsedMs = ms
}

// electionDue returns the time at which the election timer expires. The random part of the timeout
// depends only on the seed, the node and the timer's start, so repeated calls agree.
func (n *node) electionDue() int64 {
	if n.electionStart == stopped {
		return never
	}

	nodeSeed := raft.Mix(uint64(n.seed), uint64(n.id))
	random := raft.Mix(nodeSeed, uint64(n.electionStart))
	jitter := int64(random % uint64(n.options.ElectionMs))
	return n.electionStart + n.options.ElectionMs + jitter
}

// heartbeatDue returns the time at which the heartbeat timer expires.
func (n *node) heartbeatDue() int64 {
	if n.heartbeatStart == stopped {
		return never
	}
	return n.heartbeatStart + n.options.HeartbeatMs
}

// step passes an input to the Raft node and adds its effects to reply. snapshot is the data of the
// snapshot that the input takes or carries, if any.
func (n *node) step(in engine.Input, snapshot string, reply *nodeproto.Reply) {
	// An observation is valid only until the next step, so these values are copied.
	before := n.raft.Observe()
	oldLastApplied := before.LastApplied
	oldSnapshotIndex := before.Log.SnapshotIndex

	in.Now = n.now
	out := n.raft.Step(&in)
	after := n.raft.Observe()

	n.updateTimer(&n.electionStart, out.Election)
	n.updateTimer(&n.heartbeatStart, out.Heartbeat)
	if after.Log.SnapshotIndex != oldSnapshotIndex {
		n.snapshot = snapshot
	}

	// The Raft node evicts its cached responses exactly when it replaces its state machine.
	receivedSnapshot := in.Message != nil && in.Message.Type == raft.InstallSnapshot
	if receivedSnapshot && after.ResponsesEvicted {
		installed := nodeproto.Applied{Index: uint64(in.Message.LastLogIndex), Snapshot: &snapshot}
		reply.Applied = append(reply.Applied, installed)
	}
	reportAppliedEntries(&after, oldLastApplied, reply)
	n.reportMessages(out.Messages, after.LastApplied, reply)
	if n.options.MarksDeviations && slices.ContainsFunc(out.Notes, isDeviation) {
		reply.Debug = append(reply.Debug, Deviated)
	}
}

func isDeviation(note raft.Note) bool { return note.Code.Kind().Flags&raft.Deviates != 0 }

// reportAppliedEntries adds the entries that the observed node has applied after the index
// oldLastApplied to reply, as far as its log still holds them.
func reportAppliedEntries(o *engine.Observation, oldLastApplied raft.Index, reply *nodeproto.Reply) {
	first := max(oldLastApplied, o.Log.SnapshotIndex) + 1
	last := min(o.LastApplied, o.Log.LastIndex())
	for i := first; i <= last; i++ {
		entry := viewEntry(o.Log.EntriesFrom(i)[0])
		reply.Applied = append(reply.Applied, nodeproto.Applied{Index: uint64(i), Command: entry.Command})
	}
}

// reportMessages adds the Raft node's messages to reply. The result of a read becomes a read index of
// lastApplied. Other client responses are dropped, because the simulator answers the clients.
func (n *node) reportMessages(messages []raft.Message, lastApplied raft.Index, reply *nodeproto.Reply) {
	for i := range messages {
		m := &messages[i]
		if m.Type != raft.ClientReply {
			reply.Messages = append(reply.Messages, n.encode(m))
			continue
		}

		// Reads are the requests of the first client, numbered from 1.
		answersRead := m.Serial != noRequestID && m.Serial.Client() == raft.Client
		if answersRead && m.Status == raft.Result {
			read := nodeproto.ReadIndex{ID: n.readIDs[m.Serial-1], Index: uint64(lastApplied)}
			reply.Reads = append(reply.Reads, read)
		}
	}
}

// updateTimer applies op to the timer whose start time is stored in start.
func (n *node) updateTimer(start *int64, op raft.TimerOp) {
	switch op {
	case raft.Restart, raft.RestartMax:
		*start = n.now
	case raft.Stop:
		*start = stopped
	case raft.Keep:
	}
}

// encode converts m to a message of the node protocol. An InstallSnapshot also carries the simulator's data.
func (n *node) encode(m *raft.Message) nodeproto.Message {
	p := payload{Message: *m}
	if m.Type == raft.InstallSnapshot {
		p.Snapshot = n.snapshot
	}
	data, _ := json.Marshal(&p) // A message holds only numbers and strings.

	kind := m.Type.Kind()
	encoded := nodeproto.Message{To: int(m.To), Payload: string(data), Name: kind.Name, Reply: kind.Reply}
	if !n.options.NoViews {
		encoded.View = viewMessage(m)
	}
	return encoded
}

// viewMessage describes m in the terms of the node protocol.
func viewMessage(m *raft.Message) *nodeproto.View {
	view := &nodeproto.View{Type: m.Type.Kind().Name, Term: number(m.Term)}
	switch m.Type {
	case raft.PreVote, raft.RequestVote, raft.InstallSnapshot:
		view.LastLogIndex = number(m.LastLogIndex)
		view.LastLogTerm = number(m.LastLogTerm)
	case raft.PreVoteReply, raft.RequestVoteReply, raft.AppendEntriesReply, raft.InstallSnapshotReply:
		view.OK = new(m.OK)
	case raft.AppendEntries:
		view.PrevLogIndex = number(m.PrevLogIndex)
		view.PrevLogTerm = number(m.PrevLogTerm)
		view.LeaderCommit = number(m.LeaderCommit)
		view.Entries = viewEntries(m.Entries)
	case raft.TimeoutNow:
		// The view has only the type and the term.
	default:
		view.Type = "" // The protocol has no name for the other types.
	}
	return view
}

// reportState adds as much of the node's state to reply as its options allow.
func (n *node) reportState(reply *nodeproto.Reply) {
	observed := n.raft.Observe()
	state := viewState(&observed)
	if !n.options.Opaque {
		reply.State = state
		reply.Hash = n.hashState()
		return
	}

	// Like a solution to the lab, an opaque node reports only its term and whether it is the leader.
	reply.State = nodeproto.State{Role: "notLeader", Term: state.Term}
	if observed.Role == raft.Leader {
		reply.State.Role = state.Role
	}
	if !n.options.NoInferred {
		state.Leader = nil
		state.Configuration = nil
		reply.Inferred = &state
	}
}

// hashState returns a hash of the Raft node and of the state that this wrapper adds to it.
func (n *node) hashState() string {
	h := n.raft.Fingerprint()
	h = raft.MixString(h, n.snapshot+strings.Join(n.readIDs, " "))
	h = raft.Mix(h, uint64(n.now))
	h = raft.Mix(h, uint64(n.electionStart))
	h = raft.Mix(h, uint64(n.heartbeatStart))
	return strconv.FormatUint(h, 16)
}

// roleNames holds the node protocol's name for each role.
var roleNames = [...]string{
	raft.Follower: "follower", raft.PreCandidate: "preCandidate", raft.Candidate: "candidate", raft.Leader: "leader",
}

// viewState converts the observed state of a Raft node to the terms of the node protocol.
func viewState(o *engine.Observation) nodeproto.State {
	state := nodeproto.State{
		Role:        roleNames[o.Role],
		Term:        number(o.CurrentTerm),
		VotedFor:    new(int(o.VotedFor)),
		Leader:      new(int(o.Leader)),
		CommitIndex: number(o.CommitIndex),
		Log: &nodeproto.Log{
			Snapshot: nodeproto.Position{Index: uint64(o.Log.SnapshotIndex), Term: uint64(o.Log.SnapshotTerm)},
			Entries:  viewEntries(o.Log.Entries),
		},
		Configuration: viewConfiguration(o.Configuration),
	}

	if o.Role == raft.Leader {
		followers := o.Configuration.Members().Without(o.ID)
		for _, id := range followers.IDs() {
			state.Progress = append(state.Progress, nodeproto.Progress{
				ID:         int(id),
				NextIndex:  uint64(o.Progress[id].NextIndex),
				MatchIndex: uint64(o.Progress[id].MatchIndex),
			})
		}
	}
	return state
}

func viewEntries(entries []raft.Entry) []nodeproto.Entry {
	views := make([]nodeproto.Entry, len(entries))
	for i, e := range entries {
		views[i] = viewEntry(e)
	}
	return views
}

func viewEntry(e raft.Entry) nodeproto.Entry {
	if e.Kind == raft.ConfigurationEntry {
		return nodeproto.Entry{Term: uint64(e.Term), Configuration: viewConfiguration(raft.ConfigurationOf(e))}
	}
	return nodeproto.Entry{Term: uint64(e.Term), Command: strings.TrimPrefix(e.Command, commandPrefix)}
}

func viewConfiguration(c raft.Configuration) *nodeproto.Configuration {
	return &nodeproto.Configuration{
		Voters:    nodeList(c.Voters),
		OldVoters: nodeList(c.Old),
		Learners:  nodeList(c.Learners),
	}
}

func nodeList(s raft.NodeSet) (ids []int) {
	for id := s.Next(raft.None); id != raft.None; id = s.Next(id) {
		ids = append(ids, int(id))
	}
	return ids
}

func nodeSet(ids []int) (s raft.NodeSet) {
	for _, id := range ids {
		s = s.With(raft.NodeID(id))
	}
	return s
}

func number[T raft.Term | raft.Index](v T) *uint64 {
	u := uint64(v)
	return &u
}
