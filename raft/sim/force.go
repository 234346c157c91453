package sim

import (
	"cmp"
	"errors"
	"slices"

	"raftplay/raft"
)

// forceConfiguration makes the given survivors the only voters without a quorum's agreement, like
// etcd's --force-new-cluster and HashiCorp Raft's RecoverCluster. It edits each survivor, whether
// running or down, by appending a configuration entry. The survivors keep the rest of their logs,
// including uncommitted entries, and then elect a leader as usual.
//
// The entry gets a term that no node has used, so that it cannot be mistaken for another entry with
// the same index (§5.3). For the same reason, survivors with different logs get different terms. The
// terms increase with how up to date the logs are, so votes compare the logs as they did before
// (§5.4.1).
func (c *Cluster) forceConfiguration(survivors raft.NodeSet) error {
	if survivors.Next(raft.None) == raft.None {
		return errors.New("the forced configuration is empty: list the surviving nodes")
	}
	if err := c.checkNodeIDs(survivors); err != nil {
		return err
	}

	var highestUsedTerm raft.Term
	var ends [raft.MaxNodes + 1]logEnd
	var distinctEnds []logEnd
	for id := raft.NodeID(1); int(id) <= c.size; id++ {
		state := c.nodes[id].Observe()
		ends[id] = logEnd{term: state.Log.LastTerm(), index: state.Log.LastIndex()}
		highestUsedTerm = max(highestUsedTerm, state.CurrentTerm, ends[id].term)
		if survivors.Has(id) && !slices.Contains(distinctEnds, ends[id]) {
			distinctEnds = append(distinctEnds, ends[id])
		}
	}
	slices.SortFunc(distinctEnds, func(a, b logEnd) int {
		return cmp.Or(cmp.Compare(a.term, b.term), cmp.Compare(a.index, b.index))
	})

	// Every survivor moves to the highest of the new terms, in which it has not voted.
	term := highestUsedTerm + raft.Term(len(distinctEnds))
	vote := raft.None
	for _, id := range survivors.IDs() {
		rank := slices.Index(distinctEnds, ends[id])
		entryTerm := highestUsedTerm + 1 + raft.Term(rank)
		entry := raft.EditedConfiguration(entryTerm, raft.Configuration{Voters: survivors})
		c.applyEdit(id, &raft.Edit{Term: &term, Vote: &vote, Append: []raft.EditedEntry{entry}})
	}
	return nil
}

// logEnd identifies the last entry of a log.
type logEnd struct {
	term  raft.Term
	index raft.Index
}
