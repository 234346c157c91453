package invariant

import (
	"slices"

	"raftplay/raft"
)

// Requirements lists facts that are true of every state that meets a condition. The model checker
// derives its default budget from them, and uses them to recognize a goal that a budget cannot
// reach. The zero value requires nothing, so it is correct for any condition.
type Requirements struct {
	Term     raft.Term     // some node or log entry has at least this term
	Index    raft.Index    // some node has stored, committed or applied an entry with at least this index
	Leader   bool          // some node is leader
	Down     bool          // some node is not running
	Snapshot bool          // some node has a snapshot
	Logs     []RequiredLog // logs whose terms are known exactly

	MinLeaders int        // at least this many nodes are leaders
	Facts      []NodeFact // what the condition says about individual nodes

	// The remaining fields are only hints for the default budget. They never rule out a goal, because
	// other steps may have the same effect.
	Commands []string     // client commands that help to meet the condition
	Winners  raft.NodeSet // nodes that are leader or have been elected
	Members  raft.NodeSet // the members of some node's configuration, or 0 if the condition does not list them
	Learners raft.NodeSet // nodes that are learners in some node's configuration
}

// RequiredLog gives the term of every entry in a log without a snapshot.
type RequiredLog struct {
	Node  raft.NodeID // the node that has the log, or [raft.None] if the condition names no node
	Terms []raft.Term
}

// And returns the requirements of a state that meets both conditions.
func (r Requirements) And(other Requirements) Requirements {
	r.Term = max(r.Term, other.Term)
	r.Index = max(r.Index, other.Index)
	r.Leader = r.Leader || other.Leader
	r.Down = r.Down || other.Down
	r.Snapshot = r.Snapshot || other.Snapshot
	r.Logs = slices.Concat(r.Logs, other.Logs)
	r.MinLeaders = max(r.MinLeaders, other.MinLeaders)
	r.Facts = slices.Concat(r.Facts, other.Facts)

	r.Winners |= other.Winners
	r.Members |= other.Members
	r.Learners |= other.Learners
	for _, command := range other.Commands {
		if !slices.Contains(r.Commands, command) {
			r.Commands = append(slices.Clip(r.Commands), command)
		}
	}
	return r
}
