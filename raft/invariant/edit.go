package invariant

import (
	"cmp"
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// This file accounts for log entries that a manual edit appends or commits, so that they do not
// cause a violation by themselves.

// recordEditedCommit records that an edit has committed the log of n through index. Every leader that
// is elected from now on, in the node's term or a later one, must have those entries. Earlier leaders
// are exempt, because another edit may give them the entries.
func (c *Checker) recordEditedCommit(e *trace.Event, n *node, index raft.Index) {
	term := max(n.term, 1) - 1
	if len(c.leaders) > 0 {
		term = max(term, c.leaders[len(c.leaders)-1].term)
	}
	c.recordCommit(e, commitRecord{term: term, log: n.log.prefix(int(index)), node: e.Node, event: e.Seq, byEdit: true})
}

// editedCommand is a command that an edit has appended to a log.
type editedCommand struct {
	index        raft.Index
	prefixDigest uint64 // prefixDigest identifies the log that contains the command.
	command      string
}

// trackEditedCommands adds the commands that edits append to the linearizability history. No client
// sent them, so they take effect when clients can first observe them, which is when a node that has
// applied them responds with a result. The argument n is the event's node after the event.
func (h *history) trackEditedCommands(e *trace.Event, n *node) {
	if e.Kind == trace.Edit {
		h.recordEditedCommands(e, n)
	}
	if !h.createsReply(e) {
		return
	}

	applied := min(n.applied, raft.Index(n.log.len))
	h.observedIndex = max(h.observedIndex, applied)
	if len(h.edited) == 0 {
		return
	}

	// Each run of consecutive indexes is added separately.
	observed := h.takeObservedCommands(n.log, applied)
	for len(observed) > 0 {
		end := 1
		for end < len(observed) && observed[end].index == observed[end-1].index+1 {
			end++
		}
		h.addEditedOperations(observed[:end], e.Seq)
		observed = observed[end:]
	}
}

// recordEditedCommands remembers the commands that the edit e has appended to the log of n, except for
// those at indexes that clients could already observe.
func (h *history) recordEditedCommands(e *trace.Event, n *node) {
	firstPosition := n.log.len - len(e.Entries)
	for i, entry := range e.Entries {
		position := firstPosition + i
		index := raft.Index(position + 1)
		if index > h.observedIndex {
			digest := n.log.at(position).prefixDigest
			h.edited = append(h.edited, editedCommand{index: index, prefixDigest: digest, command: entry.Command})
		}
	}
}

// createsReply reports whether e, the latest event, created one of h.replies.
func (h *history) createsReply(e *trace.Event) bool {
	if len(h.replies) == 0 || len(e.NewMessages) == 0 {
		return false
	}
	// Message IDs only increase.
	return h.replies[len(h.replies)-1].message >= e.NewMessages[0].ID
}

// takeObservedCommands removes the commands through index applied from h.edited. It returns those that
// are in log, in index order.
func (h *history) takeObservedCommands(log entryLog, applied raft.Index) []editedCommand {
	var observed, remaining []editedCommand
	for _, c := range h.edited {
		if c.index > applied {
			remaining = append(remaining, c)
		} else if log.at(int(c.index)-1).prefixDigest == c.prefixDigest {
			observed = append(observed, c)
		}
	}
	h.edited = remaining

	slices.SortFunc(observed, func(a, b editedCommand) int { return cmp.Compare(a.index, b.index) })
	return slices.Compact(observed) // Several nodes can receive the same edit.
}

// addEditedOperations adds consecutive edited commands to the history as one operation per key,
// which starts and ends at event seq.
func (h *history) addEditedOperations(commands []editedCommand, seq int) {
	var operations []operation
	for _, c := range commands {
		key := commandKey(c.command)
		i := slices.IndexFunc(operations, func(o operation) bool { return commandKey(o.command) == key })
		if i < 0 {
			operations = append(operations, operation{command: c.command, invoked: seq, returned: seq})
		} else {
			operations[i].laterCommands = append(operations[i].laterCommands, c.command)
		}
	}

	for _, o := range operations {
		h.beginOperation(o)

		// No response will complete the operation, so it takes its place in the completion order now.
		if i := h.registerIndex(commandKey(o.command)); i >= 0 {
			r := &h.registers[i]
			r.sequentialValue, _ = o.apply(r.key, r.sequentialValue)
		}
	}
}
