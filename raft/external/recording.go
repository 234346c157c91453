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
var ErrNotRecorded = errors.New("this run is a recording of another implementation, " +
	"so it can only repeat the recorded steps; " +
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

// These constants are the indexes of a reply's two logs in [recordedStep.Kept] and similar arrays.
const (
	reportedLog = iota
	inferredLog
)

// statesOf returns the reported state of reply and the inferred one, which may be nil.
func statesOf(reply *nodeproto.Reply) [2]*nodeproto.State {
	return [...]*nodeproto.State{reportedLog: &reply.State, inferredLog: reply.Inferred}
}

// These constants keep the cost of playing an untrusted recording in proportion to its size.
const (
	maxKeptEntries = 1 << 24   // the sum of all values of [recordedStep.Kept]
	bytesPerByte   = 48        // memory of a node's history for each byte of its recording
	baseBytes      = 256 << 10 // additional memory of a node's history
	// baseCoveredEntries limits [player.covered], in addition to one entry for each byte of the node's recording.
	baseCoveredEntries = 4096
)

// Record returns the replies that the nodes of one run have given, as text for [Play]. The nodes
// must be listed in the order of their IDs. Record returns "" if the nodes run Raftplay's own Raft
// code or a built-in implementation, because any copy of Raftplay can repeat such a run.
//
// The text contains nothing that is private to the implementation's author. It omits debug output,
// variables, hashes and the details of faults, and it replaces each payload with a number.
func Record(nodes []engine.Node) string {
	var r recording
	tokens := payloadTokens{} // The sender and the receiver of a payload must use the same token.
	for _, simulated := range nodes {
		n, isExternal := simulated.(*node)
		if !isExternal || n.impl.options.BuiltIn {
			return ""
		}
		r.Capabilities = n.impl.capabilities
		r.Nodes = append(r.Nodes, n.recordHistory(tokens))
	}

	text, _ := json.Marshal(r) // A recording holds only numbers, strings and valid JSON.
	return string(text)
}

// recordHistory returns the public form of every step of the node, starting with its Start request.
func (n *node) recordHistory(tokens payloadTokens) []recordedStep {
	var history []recordedStep
	var previousLogs [2]*nodeproto.Log
	for _, s := range n.at.since(n.tree.root) {
		reply := redactReply(s.reply, tokens)
		kept := compressLogs(reply, &previousLogs)
		encoded, _ := json.Marshal(reply) // A reply holds only numbers and strings.

		// When the recording is played, requests carry tokens instead of payloads.
		request := *s.request
		if request.Op == nodeproto.Receive || request.Op == nodeproto.Lost {
			request.Payload = tokens.lookUp(request.Payload)
		}
		history = append(history, recordedStep{Request: recordedHash(&request), Kept: kept, Reply: encoded})
	}
	return history
}

// recordedHash returns the [recordedStep.Request] that identifies request.
func recordedHash(request *nodeproto.Request) uint32 { return uint32(hashRequest(0, request)) }

// compressLogs replaces the reported and the inferred log of reply with redacted copies that omit the
// leading entries that they share with the logs in previous. It returns the numbers of omitted entries,
// and stores the complete logs in previous for the next call.
func compressLogs(reply *nodeproto.Reply, previous *[2]*nodeproto.Log) (kept [2]uint32) {
	for i, state := range statesOf(reply) {
		if state == nil || state.Log == nil {
			continue
		}

		complete := state.Log
		_, common := alignLogs(previous[i], complete)
		state.Log = &nodeproto.Log{Snapshot: complete.Snapshot, Entries: redactEntries(complete.Entries[common:])}
		kept[i] = uint32(common)
		previous[i] = complete
	}
	return kept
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
		if _, known := roles[r.Inferred.Role]; !known { // A guess is not validated, so it could hold any text.
			public.Inferred.Role = ""
		}
	}
	if r.Fault != nil {
		public.Fault = &nodeproto.Fault{Kind: r.Fault.Kind}
	}

	for _, m := range r.Messages {
		public.Messages = append(public.Messages, redactMessage(m, tokens))
	}
	for _, applied := range r.Applied {
		public.Applied = append(public.Applied, redactApplied(applied))
	}
	return public
}

// redactMessage returns the public fields of m, with a token in place of its payload.
func redactMessage(m nodeproto.Message, tokens payloadTokens) nodeproto.Message {
	public := nodeproto.Message{To: m.To, Payload: tokens.lookUp(m.Payload), Name: m.Name, Reply: m.Reply}
	if m.View != nil {
		view := *m.View
		view.Entries = redactEntries(view.Entries)
		public.View = &view
	}
	return public
}

// redactApplied returns a copy of a without any command or snapshot data that the node made up itself.
func redactApplied(a nodeproto.Applied) nodeproto.Applied {
	public := nodeproto.Applied{Index: a.Index, Command: redactCommand(a.Command), Snapshot: a.Snapshot}
	if a.Snapshot != nil {
		if _, isValid := parseSnapshot(*a.Snapshot); !isValid {
			public.Snapshot = new("")
		}
	}
	return public
}

func redactEntries(entries []nodeproto.Entry) (public []nodeproto.Entry) {
	for _, e := range entries {
		command := redactCommand(e.Command)
		public = append(public, nodeproto.Entry{Term: e.Term, Command: command, Configuration: e.Configuration})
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
	if err := r.checkLimits(); err != nil {
		return nil, err
	}

	return &Implementation{
		name:         recordingName,
		recorded:     true,
		capabilities: knownCapabilities(r.Capabilities),
		treeFor:      r.treeFor,
	}, nil
}

// checkLimits returns an error if the recording has too many nodes, or if its compressed logs would
// expand to too many entries.
func (r *recording) checkLimits() error {
	if len(r.Nodes) > raft.MaxNodes {
		return fmt.Errorf("the recorded replies are for %d nodes, but the limit is %d", len(r.Nodes), raft.MaxNodes)
	}

	var kept uint64
	for _, history := range r.Nodes {
		for _, s := range history {
			kept += uint64(s.Kept[reportedLog]) + uint64(s.Kept[inferredLog])
		}
	}
	if kept > maxKeptEntries {
		return fmt.Errorf("the logs in the recorded replies have %d entries in total, but the limit is %d",
			kept, maxKeptEntries)
	}
	return nil
}

// treeFor returns a tree that plays the history of the node id, which is empty if the recording lacks
// that node. The tree's limits grow with the encoded size of the history.
func (r *recording) treeFor(id raft.NodeID) *tree {
	var history []recordedStep
	if id >= 1 && int(id) <= len(r.Nodes) {
		history = r.Nodes[id-1]
	}

	const stepOverhead = len(`{"q":0,"r":},`)
	size := 0
	for _, s := range history {
		size += len(s.Reply) + stepOverhead
	}

	newPlayer := func() (nodeproto.Node, error) {
		return &player{history: history, maxCovered: uint64(baseCoveredEntries + size)}, nil
	}
	maxBytes := min(maxHistoryBytes, baseBytes+bytesPerByte*size)
	return newTree(newPlayer, maxPrivateWorkers, maxBytes)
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

// Handle returns the next recorded reply, or [ErrNotRecorded] if it does not answer request. A Start
// request rewinds the player.
func (p *player) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	if request.Op == nodeproto.Start {
		*p = player{history: p.history, maxCovered: p.maxCovered}
	}
	if p.next == len(p.history) || p.history[p.next].Request != recordedHash(request) {
		return nil, ErrNotRecorded
	}
	recorded := &p.history[p.next]
	p.next++ // This is now also the number of the current reply, counting from 1.

	reply := new(nodeproto.Reply)
	if err := json.Unmarshal(recorded.Reply, reply); err != nil {
		return nil, fmt.Errorf("recorded reply %d is invalid: %.200w", p.next, err)
	}
	for i, state := range statesOf(reply) {
		if state == nil || state.Log == nil {
			continue
		}
		if err := p.expandLog(i, state.Log, recorded.Kept[i]); err != nil {
			return nil, err
		}
	}
	return reply, nil
}

// expandLog undoes [compressLogs] by prepending kept entries of the previous log to log. which is
// reportedLog or inferredLog.
func (p *player) expandLog(which int, log *nodeproto.Log, kept uint32) error {
	previous := &p.logs[which]
	old, _ := alignLogs(previous, log)
	if uint64(kept) > uint64(len(old)) {
		return fmt.Errorf("recorded reply %d keeps %d entries of a log that has %d", p.next, kept, len(old))
	}

	// Rewriting the reported log can make the invariant checker copy every entry that the snapshot covers.
	// A recording is untrusted, so the total of that work is limited.
	isRewritten := log.Snapshot != previous.Snapshot || int(kept) < len(old)
	if which == reportedLog && isRewritten {
		p.covered += min(log.Snapshot.Index, maxNumber)
		if p.covered > p.maxCovered {
			return fmt.Errorf("the snapshots up to recorded reply %d cover %d entries in total, but the limit is %d",
				p.next, p.covered, p.maxCovered)
		}
	}

	log.Entries = append(old[:kept], log.Entries...) // The tree copies the entries, so they may be overwritten.
	*previous = *log
	return nil
}

func (p *player) Close() error { return nil }
