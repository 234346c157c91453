package puzzle

import (
	"cmp"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// defaultBatch is the cluster's own limit on the entries in one request.
const defaultBatch = 1

// commitScript plays the replication of a term in which commit indexes matter. It controls them by
// choosing the number of entries in each request, by delaying requests and by losing replies.
type commitScript struct {
	*script
	termPlan
	batch int // batch is the leader's current limit on the entries in one request.
	// notices holds, for each follower, the delayed request from which it learns its commit index.
	notices [MaxNodes + 1]trace.MessageID
	// delayedAcks holds, for each follower and index, a delayed reply that acknowledges the index.
	delayedAcks [MaxNodes + 1][MaxEntries + 1]trace.MessageID
}

// replicateWithCommits plays the replication of a term whose leader has been elected. It orders the requests and the
// replies so that each node ends with the log and the commit index that t plans for it.
func (s *script) replicateWithCommits(t termPlan) {
	c := commitScript{script: s, termPlan: t, batch: defaultBatch}
	stops := c.prepareFollowers() // The leader's commit index must take each of these values in turn.
	c.replicateBeforeCommit(stops)

	// An acknowledgment advances nextIndex, which makes it harder to send a follower its commit
	// index without further entries. So the followers for which that matters acknowledge last.
	followers := slices.Clone(t.followers)
	slices.SortStableFunc(followers, func(a, b followerPlan) int { return cmp.Compare(c.ackCost(a), c.ackCost(b)) })
	for _, stop := range stops {
		c.commitThrough(stop, followers)
	}

	s.appendThrough(t.leader, t.end)
	for _, f := range t.followers {
		c.finishFollower(f)
	}
	c.setBatch(defaultBatch)
}

// prepareFollowers finds where each follower's log matches the leader's. If a follower must learn a commit index that
// the leader already knows, it also sends the request that announces it, and saves that in c.notices for later
// delivery. It returns the values that the leader's commit index must take, in increasing order.
//
// In a plan, an index of 0 means that there is nothing to commit, receive or learn.
func (c *commitScript) prepareFollowers() (stops []raft.Index) {
	if c.committed != 0 {
		stops = append(stops, c.committed)
	}
	for _, f := range c.followers {
		if f.receives != 0 || f.learns != 0 {
			c.findMatch(f.node)
		}

		isFromThisTerm := f.learns > c.base
		isAlreadyCommitted := f.learns != 0 && f.learns <= c.inherited
		if isFromThisTerm {
			stops = append(stops, f.learns)
		} else if isAlreadyCommitted {
			c.notices[f.node] = c.send(f.node, f.learns)
		}
	}

	slices.Sort(stops)
	return slices.Compact(stops)
}

// replicateBeforeCommit delivers entries to the followers that keep their commit index, because they
// must receive them before the leader commits. It delays their replies. stops holds the values that the leader's
// commit index must take, each of which needs its own reply.
func (c *commitScript) replicateBeforeCommit(stops []raft.Index) {
	for _, f := range c.followers {
		if f.keeps == 0 || f.receives == 0 {
			continue
		}
		for _, stop := range stops {
			if stop <= f.receives {
				c.delayedAcks[f.node][stop] = c.deliverEntries(f.node, stop)
			}
		}
		if !slices.Contains(stops, f.receives) {
			c.deliverEntries(f.node, f.receives)
		}
	}
}

// commitThrough lets followers acknowledge the index stop, in order, until the leader commits it. It then sends a
// request to each follower that must learn a commit index up to stop, and saves it in c.notices for later delivery.
func (c *commitScript) commitThrough(stop raft.Index, followers []followerPlan) {
	for _, f := range followers {
		if f.receives < stop || c.cluster.Observe(c.leader).CommitIndex >= stop {
			continue
		}
		reply := c.delayedAcks[f.node][stop]
		if reply == 0 { // The follower has no delayed reply for this index.
			reply = c.deliverEntries(f.node, stop)
		}
		c.apply(sim.Action{Do: sim.Deliver, Message: reply})
	}
	c.appendThrough(c.leader, stop) // A single node commits without followers.

	for _, f := range followers {
		awaitsNotice := f.learns != 0 && c.notices[f.node] == 0
		if awaitsNotice && f.learns <= stop {
			c.notices[f.node] = c.send(f.node, f.learns)
		}
	}
}

// finishFollower delivers the entries that f still lacks, and then the notice of its commit index.
func (c *commitScript) finishFollower(f followerPlan) {
	if log := c.cluster.Observe(f.node).Log; f.receives != 0 && !c.matches(&log, f.receives) {
		c.deliverEntries(f.node, f.receives)
	}
	if f.learns == 0 {
		return
	}

	// A request never lowers a commit index, so a follower that has learned too much must restart first.
	if c.cluster.Observe(f.node).CommitIndex > f.learns {
		c.forgetCommitIndex(f.node)
	}
	c.apply(sim.Action{Do: sim.Deliver, Message: c.notices[f.node]})
}

// ackCost returns the key by which followers are sorted before they acknowledge entries. A follower
// gets a higher key, and so acknowledges later, if acknowledging could keep it from ending with its
// planned commit index.
func (c *commitScript) ackCost(f followerPlan) int {
	const first, second, last = 0, 1, 2
	learnsOfOlderEntry := f.learns > c.inherited && f.learns <= c.base
	switch {
	case learnsOfOlderEntry:
		return last
	case f.learns == f.receives:
		return second
	}
	return first
}

// matches reports whether log has the same entry at index as the leader's log.
func (c *commitScript) matches(log *trace.Log, index raft.Index) bool {
	if index == 0 {
		return true
	}
	if index > log.LastIndex() {
		return false
	}
	leaderLog := c.cluster.Observe(c.leader).Log
	return log.Entries[index-1].Term == leaderLog.Entries[index-1].Term
}

// findMatch exchanges requests and rejections between the leader and follower, until follower would
// accept the next request.
func (c *commitScript) findMatch(follower raft.NodeID) {
	for c.err == nil {
		log := c.cluster.Observe(follower).Log
		prevLogIndex := c.nextIndex(follower) - 1
		if c.matches(&log, prevLogIndex) {
			return
		}
		c.exchange(c.leader, follower)
	}
}

func (c *commitScript) nextIndex(follower raft.NodeID) raft.Index {
	return c.cluster.Observe(c.leader).Progress[follower].NextIndex
}

// send makes the leader send follower a request that ends at index, or as soon after it as
// nextIndex allows, and returns the request without delivering it.
func (c *commitScript) send(follower raft.NodeID, index raft.Index) trace.MessageID {
	if c.err != nil {
		return 0
	}

	entries := int(index) - int(c.nextIndex(follower)) + 1
	c.setBatch(max(1, entries))
	c.apply(sim.Action{Do: sim.Heartbeat, Node: c.leader, To: follower})
	id, _ := c.pending(raft.AppendEntries, c.leader, follower)
	return id
}

// deliverEntries delivers the entries through index to follower. The leader first appends them if
// necessary. It returns the follower's reply without delivering it.
func (c *commitScript) deliverEntries(follower raft.NodeID, index raft.Index) trace.MessageID {
	c.appendThrough(c.leader, index)
	c.apply(sim.Action{Do: sim.Deliver, Message: c.send(follower, index)})
	id, _ := c.pending(raft.AppendEntriesReply, follower, c.leader)
	return id
}

// setBatch changes the leader's limit on the entries in one request.
func (c *commitScript) setBatch(entries int) {
	if entries == c.batch {
		return
	}
	c.batch = entries

	// An override without settings restores the cluster's own limit.
	action := sim.Action{Do: sim.Override, Node: c.leader}
	if entries != defaultBatch {
		action.Overrides = &sim.NodeSettings{Params: sim.Params{MaxEntries: &entries}}
	}
	c.apply(action)
}
