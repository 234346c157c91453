package external

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/nodeproto"
)

// unknownCommand is displayed in place of a command that no client sent. The node made up such a
// command itself, so its text could reveal source code to the reader of a shared run.
const unknownCommand = "(not a client's command)"

// formatCommand returns the [nodeproto.Request.Command] that proposes the command text of a client's
// request, such as "7 set x 1".
func formatCommand(id raft.RequestID, text string) string {
	return strconv.FormatUint(uint64(id), 10) + " " + text
}

// parseCommand is the inverse of [formatCommand]. ok is false if no client can have sent the command.
func parseCommand(command string) (id raft.RequestID, text string, ok bool) {
	number, text, _ := strings.Cut(command, " ")
	n, err := strconv.ParseUint(number, 10, 32)
	if err != nil {
		return 0, "", false
	}

	id = raft.RequestID(n)
	if !isValidRequest(id) || raft.CheckCommand(text) != nil {
		return 0, "", false
	}
	return id, text, true
}

func isValidRequest(id raft.RequestID) bool {
	return id.Number() > 0 && id < raft.NewRequestID(raft.Client+raft.MaxClients, 0)
}

// stateMachine is the state machine of one node. It always detects duplicate requests (§8), because
// a node that only orders commands is not to blame for a client's retry.
type stateMachine struct {
	raft.StateMachine
	lastApplied raft.Index
	digest      uint64           // digest is the hash of the applied commands, including those in snapshots.
	base        snapshot         // base is the latest snapshot that the state machine took or received.
	commands    []appliedCommand // commands lists the commands that were applied after base.
	replaced    bool             // replaced is true if the current input has discarded the contents.
}

type appliedCommand struct {
	index raft.Index
	id    raft.RequestID
	text  string
}

// snapshot is the decoded form of [nodeproto.Snapshot.Data]. Share links contain it, so its JSON
// format must stay backward compatible.
type snapshot struct {
	Index     raft.Index            `json:"index"`
	Digest    uint64                `json:"digest"`
	Log       logPrefix             `json:"log"`
	Pairs     []raft.Pair           `json:"pairs"`
	Responses []raft.CachedResponse `json:"responses"`
}

// parseSnapshot decodes a snapshot that a node has returned. If the data is invalid, it returns an
// empty snapshot and false.
func parseSnapshot(data string) (s snapshot, ok bool) {
	if err := json.Unmarshal([]byte(data), &s); err != nil || !s.isValid() {
		return snapshot{}, false
	}
	return s, true
}

// isValid reports whether s has the form of a snapshot that the simulator took. Its keys and request
// IDs must be strictly increasing, as [raft.NewStateMachine] requires, and its text safe to display.
func (s *snapshot) isValid() bool {
	if s.Index == 0 || s.Log.Configuration.Members().Has(raft.None) {
		return false
	}

	isClean := func(text string) bool { return text == cleanText(text) }
	for i, pair := range s.Pairs {
		isInOrder := i == 0 || pair.Key > s.Pairs[i-1].Key
		isValidKey := pair.Key != "" && isClean(pair.Key)
		if !isInOrder || !isValidKey || !isClean(pair.Value) {
			return false
		}
	}
	for i, response := range s.Responses {
		isInOrder := i == 0 || response.Serial > s.Responses[i-1].Serial
		if !isInOrder || !isValidRequest(response.Serial) || !isClean(response.Result) {
			return false
		}
	}
	return true
}

// restoreStateMachine returns the state machine that s describes.
func restoreStateMachine(s snapshot) stateMachine {
	contents := raft.NewStateMachine(s.Pairs, s.Responses)
	return stateMachine{StateMachine: contents, digest: s.Digest, base: s, replaced: true}
}

// execute applies a command unless it is a duplicate, and returns its result.
func (m *stateMachine) execute(c appliedCommand) string {
	if result, done := m.CachedResult(c.id); done {
		return result
	}

	result := m.Apply(c.text)
	m.CacheResult(c.id, result)
	m.digest = raft.Mix(m.digest, uint64(c.id))
	m.digest = raft.MixString(m.digest, c.text)
	m.commands = append(m.commands, c)
	return result
}

// share marks the state machine's data as shared, so that the next change copies it. The journal
// and clones of the node are about to refer to that data. Clone has this side effect.
func (m *stateMachine) share() { m.Clone() }

// apply passes an entry or a snapshot to the state machine, and responds to the clients that wait for
// it. It applies whatever the node says, even out of order, so that clients observe the node's bugs.
func (n *node) apply(a nodeproto.Applied) {
	index := raft.Index(min(a.Index, maxNumber))
	if a.Snapshot != nil {
		n.applySnapshot(*a.Snapshot)
	} else {
		n.applyCommand(index, a.Command)
	}
	n.machine.lastApplied = index
}

// applySnapshot replaces the state machine with the snapshot in data. Invalid data leaves it empty.
func (n *node) applySnapshot(data string) {
	s, ok := parseSnapshot(data)
	members := nodeList(s.Log.Configuration.Members())
	if !ok || n.validateIDs("", minNodeID, members...) != nil {
		s = snapshot{}
	}
	n.machine = restoreStateMachine(s)
}

// applyCommand executes the command of the entry at index, and responds if its client is waiting for
// this node. It ignores a command that no client can have sent.
func (n *node) applyCommand(index raft.Index, command string) {
	id, text, ok := parseCommand(command)
	if !ok {
		return
	}

	result := n.machine.execute(appliedCommand{index: index, id: id, text: text})
	wasPending := n.removePending(id)
	if wasPending {
		n.addNote(raft.NoteResponded, uint64(id), uint64(index))
		n.respond(id, raft.Message{Status: raft.Result, Text: result})
	}
}

// snapshotAt returns a snapshot of the state machine as it was at index, and the commands that were
// applied later. It replays the commands on top of m.base, and leaves the snapshot's Log unset.
func (m *stateMachine) snapshotAt(index raft.Index) (s snapshot, later []appliedCommand) {
	past := restoreStateMachine(m.base)
	later = m.commands
	for len(later) > 0 && later[0].index <= index {
		past.execute(later[0])
		later = later[1:]
	}

	s = snapshot{Index: index, Digest: past.digest, Pairs: past.Pairs(), Responses: slices.Clip(past.Responses())}
	return s, later
}

// takeSnapshot gives the node a snapshot of its state machine as it was at index upTo, or of its
// current state if upTo is 0.
func (n *node) takeSnapshot(upTo raft.Index) error {
	machine := &n.machine
	index := cmp.Or(upTo, machine.lastApplied)
	if index <= machine.base.Index || index > machine.lastApplied {
		n.addNote(raft.NoteNothingToCompact, uint64(machine.lastApplied))
		return nil
	}

	s, laterCommands := machine.snapshotAt(index)
	// The snapshot becomes part of a request, which must not depend on a guess. It therefore includes
	// the digest of the log only if the node reported that log itself.
	if n.at.reply.State.Log != nil {
		s.Log = n.log.prefixThrough(index)
	}
	data, err := json.Marshal(s)
	if err != nil {
		return fmt.Errorf("cannot encode the snapshot: %w", err)
	}

	machine.base = s
	machine.commands = laterCommands
	return n.send(&nodeproto.Request{
		Op:       nodeproto.TakeSnapshot,
		Snapshot: &nodeproto.Snapshot{Index: uint64(index), Data: string(data)},
	})
}
