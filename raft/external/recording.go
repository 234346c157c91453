package external

import (
	"encoding/json"
	"errors"
	"fmt"
	"strconv"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/nodeproto"
)

// recordingName is the name of every implementation that [Play] returns.
const recordingName = "recording"

// ErrNotRecorded is the error of a step that a recording does not contain.
var ErrNotRecorded = errors.New("this run is a recording of another implementation, so it can only repeat the recorded steps; " +
	"to try other steps, open it in a Raftplay that was started with that implementation's program")

// recording is the JSON form of the replies of one run. Share links embed it, so it must stay backward compatible.
type recording struct {
	Capabilities []nodeproto.Capability `json:"capabilities"`
	Nodes        [][]recordedStep       `json:"nodes"` // Nodes[i] is the history of the node with ID i+1.
}

// recordedStep is a reply and the hash of the request that it answers.
type recordedStep struct {
	Request uint32 `json:"q"`
	// Kept compresses the logs in Reply. Kept[0] is the number of leading entries that are omitted
	// from the reported log because the previous reported log has them too. Kept[1] is the same for
	// the inferred log.
	Kept  [2]uint32       `json:"k,omitzero"`
	Reply json.RawMessage `json:"r"` // Reply is decoded only when a run reaches it.
}

// These constants keep the cost of playing an untrusted recording in proportion to its size.
const (
	maxKeptEntries     = 1 << 24   // the sum of all values of [recordedStep.Kept]
	bytesPerByte       = 48        // memory of a node's history for each byte of its recording
	baseBytes          = 256 << 10 // additional memory of a node's history
	baseCoveredEntries = 4096      // the limit on [player.covered], in addition to one entry for each byte of the node's recording
)

// Record returns the replies that the nodes of one run have given, as text for [Play]. The nodes
// must be listed in the order of their IDs. Record returns "" if the nodes run Raftplay's own Raft
// code or a built-in implementation, because any copy of Raftplay can repeat such a run.
//
// The text contains nothing that is private to the implementation's author. It omits debug output,
// variables, hashes and the details of faults, and it replaces each payload with a number.
func Record(nodes []engine.Node) string {
	var r recording
	tokens := payloadTokens{}
	for _, simulated := range nodes {
		n, ok := simulated.(*node)
		if !ok || n.impl.options.BuiltIn {
			return ""
		}
		var history []recordedStep
		var previous [2]*nodeproto.Log
		for _, s := range n.at.since(n.tree.root) {
			request, reply := *s.request, redactReply(s.reply, tokens)
			if request.Op == nodeproto.Receive || request.Op == nodeproto.Lost {
				request.Payload = tokens.lookUp(request.Payload)
			}
			recorded := recordedStep{Request: uint32(hashRequest(0, &request))}
			for i, state := range [...]*nodeproto.State{&reply.State, reply.Inferred} {
				if state != nil && state.Log != nil {
					_, kept := alignLogs(previous[i], state.Log)
					previous[i], recorded.Kept[i] = state.Log, uint32(kept)
					state.Log = &nodeproto.Log{Snapshot: state.Log.Snapshot, Entries: redactEntries(state.Log.Entries[kept:])}
				}
			}
			recorded.Reply, _ = json.Marshal(reply) // A reply holds only numbers and strings.
			history = append(history, recorded)
		}
		r.Capabilities, r.Nodes = n.impl.capabilities, append(r.Nodes, history)
	}
	text, _ := json.Marshal(r)
	return string(text)
}

// payloadTokens maps each payload to the short text that replaces it.
type payloadTokens map[string]string

func (t payloadTokens) lookUp(payload string) string {
	if _, known := t[payload]; !known {
		t[payload] = strconv.Itoa(len(t))
	}
	return t[payload]
}

// redactReply returns a copy of the public fields of r, which still shares the logs with r. It names
// each field that it keeps, so that a new field is private by default.
func redactReply(r *nodeproto.Reply, tokens payloadTokens) *nodeproto.Reply {
	public := &nodeproto.Reply{Accepted: r.Accepted, Reads: r.Reads, ElapsedMs: r.ElapsedMs, State: r.State}
	if r.Inferred != nil {
		public.Inferred = new(*r.Inferred)
		if _, known := roles[r.Inferred.Role]; !known {
			public.Inferred.Role = ""
		}
	}
	if r.Fault != nil {
		public.Fault = &nodeproto.Fault{Kind: r.Fault.Kind}
	}
	for _, m := range r.Messages {
		if m.View != nil {
			m.View = new(*m.View)
			m.View.Entries = redactEntries(m.View.Entries)
		}
		public.Messages = append(public.Messages, nodeproto.Message{To: m.To, Payload: tokens.lookUp(m.Payload), Name: m.Name, Reply: m.Reply, View: m.View})
	}
	for _, a := range r.Applied {
		if a.Snapshot != nil {
			if _, ok := parseSnapshot(*a.Snapshot); !ok {
				a.Snapshot = new("")
			}
		}
		public.Applied = append(public.Applied, nodeproto.Applied{Index: a.Index, Command: redactCommand(a.Command), Snapshot: a.Snapshot})
	}
	return public
}

func redactEntries(entries []nodeproto.Entry) (public []nodeproto.Entry) {
	for _, e := range entries {
		public = append(public, nodeproto.Entry{Term: e.Term, Command: redactCommand(e.Command), Configuration: e.Configuration})
	}
	return public
}

func redactCommand(command string) string {
	if _, _, ok := parseCommand(command); !ok && command != "" {
		return unknownCommand
	}
	return command
}

// Play returns an implementation that repeats the replies in text, which comes from [Record] and may
// be untrusted. Given the same configuration and actions, it produces the same journal apart from
// the debug output. Any other step fails with [ErrNotRecorded]. The implementation needs no Close.
func Play(text string) (*Implementation, error) {
	var r recording
	if err := json.Unmarshal([]byte(text), &r); err != nil {
		return nil, fmt.Errorf("the recorded replies are invalid: %.200w", err)
	}
	if len(r.Nodes) > raft.MaxNodes {
		return nil, fmt.Errorf("the recorded replies are for %d nodes, but the limit is %d", len(r.Nodes), raft.MaxNodes)
	}
	var kept uint64
	var histories [raft.MaxNodes + 1][]recordedStep
	var sizes [raft.MaxNodes + 1]int
	for i, history := range r.Nodes {
		histories[i+1] = history
		for _, s := range history {
			kept += uint64(s.Kept[0]) + uint64(s.Kept[1])
			sizes[i+1] += len(s.Reply) + len(`{"q":0,"r":},`)
		}
	}
	if kept > maxKeptEntries {
		return nil, fmt.Errorf("the logs in the recorded replies have %d entries in total, but the limit is %d", kept, maxKeptEntries)
	}
	return &Implementation{name: recordingName, recorded: true, capabilities: knownCapabilities(r.Capabilities), treeFor: func(id raft.NodeID) *tree {
		newPlayer := func() (nodeproto.Node, error) {
			return &player{history: histories[id], maxCovered: uint64(baseCoveredEntries + sizes[id])}, nil
		}
		return newTree(newPlayer, maxPrivateWorkers, min(maxHistoryBytes, baseBytes+bytesPerByte*sizes[id]))
	}}, nil
}

// player is a protocol node that repeats one node's recorded replies.
type player struct {
	history []recordedStep
	next    int
	logs    [2]nodeproto.Log // logs holds the latest reported and inferred logs.
	// covered is the sum of the snapshot indexes of the replies that have truncated the reported log or
	// replaced its snapshot. Such a reply can make the invariant checker copy every entry that the
	// snapshot covers, although the recording does not contain those entries.
	covered, maxCovered uint64
}

func (p *player) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	if request.Op == nodeproto.Start {
		*p = player{history: p.history, maxCovered: p.maxCovered}
	}
	if p.next == len(p.history) || p.history[p.next].Request != uint32(hashRequest(0, request)) {
		return nil, ErrNotRecorded
	}
	s, reply := &p.history[p.next], new(nodeproto.Reply)
	p.next++
	if err := json.Unmarshal(s.Reply, reply); err != nil {
		return nil, fmt.Errorf("recorded reply %d is invalid: %.200w", p.next, err)
	}
	for i, state := range [...]*nodeproto.State{&reply.State, reply.Inferred} {
		if state == nil || state.Log == nil {
			continue
		}
		old, _ := alignLogs(&p.logs[i], state.Log)
		if uint64(s.Kept[i]) > uint64(len(old)) {
			return nil, fmt.Errorf("recorded reply %d keeps %d entries of a log that has %d", p.next, s.Kept[i], len(old))
		}
		if snapshot := state.Log.Snapshot; i == 0 && (snapshot != p.logs[i].Snapshot || int(s.Kept[i]) < len(old)) {
			if p.covered += min(snapshot.Index, maxNumber); p.covered > p.maxCovered {
				return nil, fmt.Errorf("the snapshots up to recorded reply %d cover %d entries in total, but the limit is %d", p.next, p.covered, p.maxCovered)
			}
		}
		state.Log.Entries = append(old[:s.Kept[i]], state.Log.Entries...) // The tree copies the entries, so they may be overwritten.
		p.logs[i] = *state.Log
	}
	return reply, nil
}

func (p *player) Close() error { return nil }
