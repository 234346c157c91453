package monitor

import (
	"raftplay/raft"
	"raftplay/raft/nodeproto"
)

// usedConfiguration records the first time that a node reported its configuration at an index.
type usedConfiguration struct {
	Observation
	raft.Configuration
}

// trackRemovals records the nodes that an accepted membership change is going to remove.
func (c *stepCheck) trackRemovals() {
	if c.Request.Op == nodeproto.Reconfigure && c.Reply.Accepted != nil {
		c.Removed |= c.history.members &^ ToConfiguration(c.Request.Configuration).Members()
	}
	c.history.members = ToConfiguration(c.Reply.State.Configuration).Members()
}

// checkConfiguration compares the voters of nodes that have applied their whole logs through the same index. Those
// agree whether an entry takes effect when it is appended or when it is applied.
func (c *stepCheck) checkConfiguration() {
	used := ToConfiguration(c.Reply.State.Configuration)
	index := c.history.Applied
	log := c.Reply.State.Log
	hasAppliedWholeLog := log != nil && index > 0 && index == log.Snapshot.Index+uint64(len(log.Entries))
	if !hasAppliedWholeLog || !used.AllVoters().Has(c.Node) {
		return
	}
	used.Learners = 0 // A leader may list the nodes that it is bringing up to date.

	first, found := c.configurations.lookUp(index)
	if !found {
		c.configurations.set(index, usedConfiguration{Observation: c.here(), Configuration: used})
		return
	}
	if first.Configuration != used {
		earlier := DescribeVoters(first.Configuration)
		problem := warning(WrongConfiguration).contradicting(first.Observation,
			"%s had the voters %s at index %d.", first.Node, earlier, index)
		c.report(problem, "At index %d, %s has the voters %s, but %s had the voters %s.",
			index, c.Node, DescribeVoters(used), first.Node, earlier)
	}
}

// DescribeVoters formats the voters of c, as in "{N-1 N-2} jointly with {N-2 N-3}".
func DescribeVoters(c raft.Configuration) string {
	if c.Old != 0 {
		return "{" + c.Old.String() + "} jointly with {" + c.Voters.String() + "}"
	}
	return "{" + c.Voters.String() + "}"
}

// ToConfiguration converts a configuration from a valid reply. It returns an empty one for nil.
func ToConfiguration(c *nodeproto.Configuration) raft.Configuration {
	if c == nil {
		return raft.Configuration{}
	}
	voters := nodeSet(c.Voters)
	return raft.Configuration{Voters: voters, Old: nodeSet(c.OldVoters), Learners: nodeSet(c.Learners) &^ voters}
}

// nodeSet converts a list of valid node IDs.
func nodeSet(ids []int) (s raft.NodeSet) {
	for _, id := range ids {
		s = s.With(raft.NodeID(id))
	}
	return s
}
