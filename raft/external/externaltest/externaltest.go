// Package externaltest provides a [nodeproto.Node] that is backed by Raftplay's own implementation. Tests use
// it in place of another implementation, and turn off one of its rules to give it a known bug.
package externaltest

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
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
	// MarksDeviations adds the line [Deviated] to the debug output of each step in which a rule that is off makes a difference.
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

// New returns a node that waits for its [nodeproto.Start] request.
func New(o Options) nodeproto.Node {
	if o.Rules == (raft.Rules{}) {
		o.Rules = Rules()
	}
	r := &o.Rules
	r.ReadIndex, r.ExactlyOnce, r.Sessions, r.DiscardsResponses, r.ChunkedSnapshots, r.SnapshotAfter = true, false, false, false, false, 0
	r.LearnerCatchUp = false // A node must append a configuration in the step that accepts it.
	o.ElectionMs, o.HeartbeatMs = cmp.Or(o.ElectionMs, 300), cmp.Or(o.HeartbeatMs, 100)
	if o.Capabilities == nil {
		o.Capabilities = []nodeproto.Capability{nodeproto.CanRestart, nodeproto.CanTick, nodeproto.CanHandleLoss, nodeproto.CanSnapshot}
		if !o.Opaque {
			o.Capabilities = append(o.Capabilities, nodeproto.CanRead, nodeproto.CanTransfer, nodeproto.CanReconfigure)
		}
		if !o.Opaque && r.FollowerReads {
			o.Capabilities = append(o.Capabilities, nodeproto.CanForwardReads)
		}
	}
	return &node{options: o}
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

func (n *node) dispatch(request *nodeproto.Request, reply *nodeproto.Reply) error {
	switch request.Op {
	case nodeproto.Start:
		*n = node{options: n.options, id: request.ID, seed: request.Seed, heartbeatStart: stopped}
		n.raft = engine.Raftplay{}.New(engine.Options{ID: raft.NodeID(request.ID), Rules: n.options.Rules,
			Configuration: raft.Configuration{Voters: nodeSet(request.Peers)}, MinElectionTimeout: n.options.ElectionMs})
		reply.Version, reply.Name, reply.Capabilities = nodeproto.Version, "test double", n.options.Capabilities
	case nodeproto.Receive:
		var p payload
		if err := json.Unmarshal([]byte(request.Payload), &p); err != nil {
			return fmt.Errorf("invalid payload: %w", err)
		}
		n.step(engine.Input{Kind: engine.Receive, Message: &p.Message}, p.Snapshot, reply)
	case nodeproto.ElectionTimeout:
		n.step(engine.Input{Kind: engine.ElectionTimeout}, "", reply)
	case nodeproto.HeartbeatTimeout:
		n.step(engine.Input{Kind: engine.HeartbeatTimeout}, "", reply)
	case nodeproto.Propose:
		n.propose(commandPrefix+request.Command, 0, reply)
	case nodeproto.Reconfigure:
		target := raft.Configuration{Voters: nodeSet(request.Configuration.Voters), Learners: nodeSet(request.Configuration.Learners)}
		log := n.raft.Observe().Log // Each change needs its own ID, or the Raft node would take it for a retry.
		n.propose("members "+target.String(), raft.NewRequestID(raft.Client+1, uint32(log.LastIndex()+1)), reply)
	case nodeproto.Read:
		n.readIDs = append(n.readIDs, request.ReadID)
		n.submit("get x", raft.RequestID(len(n.readIDs)), reply)
	case nodeproto.Crash:
		n.step(engine.Input{Kind: engine.Crash}, "", reply)
	case nodeproto.Restart:
		if index := n.raft.Observe().Log.SnapshotIndex; index > 0 {
			data := n.snapshot
			reply.Applied = append(reply.Applied, nodeproto.Applied{Index: uint64(index), Snapshot: &data})
		}
		n.step(engine.Input{Kind: engine.Boot}, "", reply)
	case nodeproto.TakeSnapshot:
		n.step(engine.Input{Kind: engine.Compact, UpTo: raft.Index(request.Snapshot.Index)}, request.Snapshot.Data, reply)
	case nodeproto.Transfer:
		n.step(engine.Input{Kind: engine.Transfer, To: raft.NodeID(request.To)}, "", reply)
	case nodeproto.Tick:
		n.tick(request.Ms, reply)
	case nodeproto.Lost: // The Raft node retries on its next heartbeat.
	default:
		return fmt.Errorf("unknown operation %q", request.Op)
	}
	return nil
}

func (n *node) propose(command string, serial raft.RequestID, reply *nodeproto.Reply) {
	before := n.raft.Observe().Log
	n.submit(command, serial, reply)
	if after := n.raft.Observe(); after.Log.LastIndex() > before.LastIndex() {
		reply.Accepted = &nodeproto.Position{Index: uint64(before.LastIndex() + 1), Term: uint64(after.CurrentTerm)}
	}
}

func (n *node) submit(command string, serial raft.RequestID, reply *nodeproto.Reply) {
	m := &raft.Message{Type: raft.ClientRequest, From: raft.Client, To: raft.NodeID(n.id), Serial: serial, Text: command}
	n.step(engine.Input{Kind: engine.Receive, Message: m}, "", reply)
}

// tick advances the node's clock by ms milliseconds and fires the timers that expire on the way.
func (n *node) tick(ms int64, reply *nodeproto.Reply) {
	for end := n.now + ms; ; {
		due, kind, timer := end+1, engine.ElectionTimeout, &n.electionStart
		if n.electionStart != stopped {
			random := raft.Mix(raft.Mix(uint64(n.seed), uint64(n.id)), uint64(n.electionStart))
			due = n.electionStart + n.options.ElectionMs + int64(random%uint64(n.options.ElectionMs))
		}
		if at := n.heartbeatStart + n.options.HeartbeatMs; n.heartbeatStart != stopped && at < due {
			due, kind, timer = at, engine.HeartbeatTimeout, &n.heartbeatStart
		}
		if due > end {
			n.now, reply.ElapsedMs = end, ms
			return
		}
		n.now, *timer = due, stopped
		n.step(engine.Input{Kind: kind}, "", reply)
	}
}

// step passes an input to the Raft node and adds its effects to reply. snapshot is the data of the
// snapshot that the input takes or carries, if any.
func (n *node) step(in engine.Input, snapshot string, reply *nodeproto.Reply) {
	before := n.raft.Observe()
	applied := before.LastApplied
	in.Now = n.now
	out := n.raft.Step(&in)
	after := n.raft.Observe()
	if n.options.MarksDeviations && slices.ContainsFunc(out.Notes, func(note raft.Note) bool { return note.Code.Kind().Flags&raft.Deviates != 0 }) {
		reply.Debug = append(reply.Debug, Deviated)
	}
	n.updateTimer(&n.electionStart, out.Election)
	n.updateTimer(&n.heartbeatStart, out.Heartbeat)
	if after.Log.SnapshotIndex != before.Log.SnapshotIndex {
		n.snapshot = snapshot
	}
	// The Raft node evicts its cached responses exactly when it replaces its state machine.
	if m := in.Message; m != nil && m.Type == raft.InstallSnapshot && after.ResponsesEvicted {
		reply.Applied = append(reply.Applied, nodeproto.Applied{Index: uint64(m.LastLogIndex), Snapshot: &snapshot})
	}
	for i := max(applied, after.Log.SnapshotIndex) + 1; i <= min(after.LastApplied, after.Log.LastIndex()); i++ {
		reply.Applied = append(reply.Applied, nodeproto.Applied{Index: uint64(i), Command: viewEntry(after.Log.EntriesFrom(i)[0]).Command})
	}
	for i := range out.Messages {
		switch m := &out.Messages[i]; {
		case m.Type != raft.ClientReply:
			reply.Messages = append(reply.Messages, n.encode(m))
		case m.Serial != 0 && m.Serial.Client() == raft.Client && m.Status == raft.Result:
			reply.Reads = append(reply.Reads, nodeproto.ReadIndex{ID: n.readIDs[m.Serial-1], Index: uint64(after.LastApplied)})
		}
	}
}

func (n *node) updateTimer(start *int64, op raft.TimerOp) {
	switch op {
	case raft.Restart, raft.RestartMax:
		*start = n.now
	case raft.Stop:
		*start = stopped
	case raft.Keep:
	}
}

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

func viewMessage(m *raft.Message) *nodeproto.View {
	v := &nodeproto.View{Type: m.Type.Kind().Name, Term: number(m.Term)}
	switch m.Type {
	case raft.PreVote, raft.RequestVote, raft.InstallSnapshot:
		v.LastLogIndex, v.LastLogTerm = number(m.LastLogIndex), number(m.LastLogTerm)
	case raft.PreVoteReply, raft.RequestVoteReply, raft.AppendEntriesReply, raft.InstallSnapshotReply:
		ok := m.OK
		v.OK = &ok
	case raft.AppendEntries:
		v.PrevLogIndex, v.PrevLogTerm, v.LeaderCommit = number(m.PrevLogIndex), number(m.PrevLogTerm), number(m.LeaderCommit)
		v.Entries = viewEntries(m.Entries)
	case raft.TimeoutNow:
	default:
		v.Type = ""
	}
	return v
}

func (n *node) reportState(reply *nodeproto.Reply) {
	o := n.raft.Observe()
	vote, leader := int(o.VotedFor), int(o.Leader)
	state := nodeproto.State{
		Role: [...]string{"follower", "preCandidate", "candidate", "leader"}[o.Role],
		Term: number(o.CurrentTerm), VotedFor: &vote, Leader: &leader, CommitIndex: number(o.CommitIndex),
		Log: &nodeproto.Log{
			Snapshot: nodeproto.Position{Index: uint64(o.Log.SnapshotIndex), Term: uint64(o.Log.SnapshotTerm)},
			Entries:  viewEntries(o.Log.Entries),
		},
		Configuration: viewConfiguration(o.Configuration),
	}
	if o.Role == raft.Leader {
		for _, id := range o.Configuration.Members().Without(o.ID).IDs() {
			p := o.Progress[id]
			state.Progress = append(state.Progress, nodeproto.Progress{ID: int(id), NextIndex: uint64(p.NextIndex), MatchIndex: uint64(p.MatchIndex)})
		}
	}
	if !n.options.Opaque {
		h := raft.MixString(n.raft.Fingerprint(), n.snapshot+strings.Join(n.readIDs, " "))
		h = raft.Mix(raft.Mix(raft.Mix(h, uint64(n.now)), uint64(n.electionStart)), uint64(n.heartbeatStart))
		reply.State, reply.Hash = state, strconv.FormatUint(h, 16)
		return
	}
	reply.State = nodeproto.State{Role: "notLeader", Term: state.Term}
	if o.Role == raft.Leader {
		reply.State.Role = state.Role
	}
	if !n.options.NoInferred {
		state.Leader, state.Configuration = nil, nil
		reply.Inferred = &state
	}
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
	return &nodeproto.Configuration{Voters: nodeList(c.Voters), OldVoters: nodeList(c.Old), Learners: nodeList(c.Learners)}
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
