package invariant

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// This file keeps the checker from drawing conclusions from values that another implementation did
// not report, or that its host only inferred.

// trustedFields maps each field of the journal to the parts of the state that a node must report
// for the checker to use that field. The role, term, vote and commit index are handled by
// [node.applyReported] instead.
var trustedFields = [256]raft.StateParts{
	trace.NextIndex: raft.ProgressPart | raft.LogPart, trace.MatchIndex: raft.ProgressPart | raft.LogPart,
	trace.Voters: raft.ConfigurationPart, trace.OldVoters: raft.ConfigurationPart,
	trace.Learners:       raft.ConfigurationPart,
	trace.LogTruncatedTo: raft.LogPart, trace.SnapshotIndex: raft.LogPart,
	trace.SnapshotVoters: raft.LogPart, trace.SnapshotOldVoters: raft.LogPart, trace.SnapshotLearners: raft.LogPart,
}

// reportedState holds a node's values as they appear in the journal, including the placeholders for
// values that the node did not report.
type reportedState struct {
	role              raft.Role
	unknown, inferred raft.StateParts
	down              bool
	term              raft.Term
	votedFor          raft.NodeID
	commit            raft.Index
}

func (r *reportedState) knows(parts raft.StateParts) bool { return (r.unknown|r.inferred)&parts == 0 }

// withoutUnknowns returns e without the changes to logs, progress and configurations that the checker
// cannot trust. Those changes are incremental and are compared across nodes, so once any node has
// hidden such a part, the checker ignores that part for the rest of the run.
func (c *Checker) withoutUnknowns(e *trace.Event, n *node) *trace.Event {
	c.trackHiddenParts(e, n)
	if c.hidden == 0 {
		return e
	}

	trusted := *e // The original belongs to the journal.
	trusted.Changes = nil
	for _, change := range e.Changes {
		if c.knows(trustedFields[change.Field]) {
			trusted.Changes = append(trusted.Changes, change)
		}
	}

	if !c.knows(raft.LogPart) {
		trusted.Entries = nil
		c.forgetLogs()
	}
	return &trusted
}

// trackHiddenParts records whether the event's node n runs another implementation, and which parts of its
// state it does not report.
func (c *Checker) trackHiddenParts(e *trace.Event, n *node) {
	for _, change := range e.Changes {
		switch change.Field {
		case trace.Foreign:
			c.foreign = true
		case trace.Unknown:
			n.reported.unknown = raft.StateParts(change.Value)
		case trace.Inferred:
			n.reported.inferred = raft.StateParts(change.Value)
		}
	}
	c.hidden |= n.reported.unknown | n.reported.inferred
}

// forgetLogs discards the nodes' logs and the commits that the checker has derived from them.
func (c *Checker) forgetLogs() {
	c.commits = nil
	c.conflictingCommit = nil
	for id := range c.nodes {
		c.nodes[id].log = entryLog{}
	}
}

// knows reports whether every node has always reported the given parts of its state.
func (c *Checker) knows(parts raft.StateParts) bool { return c.hidden&parts == 0 }

// applyReported copies the node's known values to the fields that the checks read. An unknown value
// is replaced by one that cannot cause a violation.
func (n *node) applyReported() {
	r := &n.reported
	n.role = raft.Follower
	n.votedFor = raft.None

	if r.knows(raft.RolePart|raft.TermPart) && !r.down {
		n.role = r.role
	}
	if r.knows(raft.TermPart) {
		n.term = r.term
	}
	if r.knows(raft.VotePart | raft.TermPart) {
		n.votedFor = r.votedFor
	}
	if r.knows(raft.CommitPart) {
		n.commit = r.commit
	} else if r.down {
		n.commit = 0
	}
}

// checkReportedState compares the state that a node of another implementation reports before and after an
// event, and records its vote.
func (c *Checker) checkReportedState(e *trace.Event, old, n *node) {
	c.checkAppendOnly(e, old, n)

	// Figure 2 itself lets a short AppendEntries lower a follower's commitIndex, which is harmless.
	if n.commit < old.commit && !n.reported.down && !old.reported.down {
		c.reportWarning(CommitIndexGrows, e, func(f *Finding) {
			f.Text = fmt.Sprintf("commitIndex of %s decreases from %d to %d", e.Node, old.commit, n.commit)
		})
	}

	// These votes can only support an election. A node may keep an old votedFor for a while, so they
	// cannot show a second vote.
	if v := n.currentVote(); v.candidate != raft.None && !n.hasVoted(v) {
		n.addVote(v)
	}
}
