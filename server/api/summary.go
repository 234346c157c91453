package api

import (
	"fmt"
	"time"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// SessionSummary is the state of a session as shown on the teacher's dashboard. Processes exchange it as JSON.
type SessionSummary struct {
	Changes    int       `json:"changes"`    // number of stored changes in the session
	LastAction time.Time `json:"lastAction"` // time of the last action that this replica handled
	// Cluster is the latest state of the most recently changed branch, or nil if it is unknown.
	Cluster *ClusterSummary `json:"cluster"`
	Status  string          `json:"status"` // one-line description of Cluster
}

// IsNewerThan reports whether s is more up to date than other. Both must describe the same session,
// but they can come from different replicas.
func (s *SessionSummary) IsNewerThan(other *SessionSummary) bool {
	switch {
	case s.Cluster == nil:
		return false
	case other.Cluster == nil:
		return true
	case s.Changes != other.Changes:
		return s.Changes > other.Changes
	}
	return other.LastAction.IsZero() && !s.LastAction.IsZero()
}

// ClusterSummary is the state of a cluster in just enough detail for a thumbnail.
type ClusterSummary struct {
	Nodes []NodeSummary `json:"nodes"` // Nodes is ordered by node ID, starting with node N-1.
	// Partitions holds the groups of nodes that can reach each other; omitted if the network is not partitioned.
	Partitions [][]int `json:"partitions,omitempty"`

	commit raft.Index // highest commit index among the running leaders
}

// NodeSummary is the state of one node in a [ClusterSummary].
type NodeSummary struct {
	Role    string    `json:"role"`
	Term    raft.Term `json:"term"`
	Running bool      `json:"running"`
}

// SummarizeCluster returns the summary of the cluster in state s.
func SummarizeCluster(s *trace.State) ClusterSummary {
	summary := ClusterSummary{Partitions: listPartitions(s)}
	for i := 1; i < len(s.Nodes); i++ { // Node IDs start at 1.
		n := &s.Nodes[i]
		summary.Nodes = append(summary.Nodes, NodeSummary{
			Role:    raft.RoleKinds[n.Role].Name,
			Term:    n.CurrentTerm,
			Running: n.Up && n.Paused == trace.NotPaused,
		})
		if n.Role == raft.Leader && n.Up {
			summary.commit = max(summary.commit, n.CommitIndex)
		}
	}
	return summary
}

// listPartitions returns the groups of nodes that can reach each other, or nil if there is only one group.
func listPartitions(s *trace.State) [][]int {
	var partitions [][]int
	var grouped raft.NodeSet
	for i := 1; i < len(s.Nodes); i++ { // Node IDs start at 1.
		first := s.Nodes[i].ID
		if grouped.Has(first) {
			continue
		}

		group := s.ReachableNodes(first)
		grouped |= group
		ids := []int{}
		for id := group.Next(raft.None); id != raft.None; id = group.Next(id) {
			ids = append(ids, int(id))
		}
		partitions = append(partitions, ids)
	}

	if len(partitions) == 1 {
		return nil
	}
	return partitions
}

// Describe returns a short phrase that names the leader or, if there is no leader, a candidate. It
// prefers the highest term, and returns "" for a nil summary.
func (summary *ClusterSummary) Describe() string {
	if summary == nil {
		return ""
	}

	id, node := summary.findLeaderOrCandidate()
	switch {
	case id == raft.None:
		return "no leader"
	case node.Role != raft.Leader.String():
		return fmt.Sprintf("%s is a candidate in term %d", id, node.Term)
	case summary.commit > 0:
		return fmt.Sprintf("%s leads term %d, commit index %d", id, node.Term, summary.commit)
	}
	return fmt.Sprintf("%s leads term %d", id, node.Term)
}

// findLeaderOrCandidate returns a running node that is not a follower, or [raft.None]. It prefers a leader, and
// then the highest term.
func (summary *ClusterSummary) findLeaderOrCandidate() (bestID raft.NodeID, best NodeSummary) {
	for i, n := range summary.Nodes {
		if !n.Running || n.Role == raft.Follower.String() {
			continue
		}

		isLeader := n.Role == raft.Leader.String()
		bestIsLeader := best.Role == raft.Leader.String()
		hasHigherRole := isLeader && !bestIsLeader
		hasHigherTerm := isLeader == bestIsLeader && n.Term > best.Term
		if bestID == raft.None || hasHigherRole || hasHigherTerm {
			bestID = raft.NodeID(i + 1)
			best = n
		}
	}
	return bestID, best
}
