package raft

import "strings"

// Configuration is the cluster's membership (§6). Quorums are always computed from a Configuration,
// never from a node count, because membership can change during a run.
type Configuration struct {
	Voters NodeSet // Voters holds the nodes that count toward the majority for elections and commits.
	// Old holds the previous voters during joint consensus, when a quorum needs a majority of both
	// sets. It is empty otherwise.
	Old NodeSet
}

// Members returns all voters, both old and new.
func (c Configuration) Members() NodeSet { return c.Voters | c.Old }

// IsQuorum reports whether set contains a majority of the voters (§5.2) and, during joint
// consensus, a majority of the old voters (§6).
func (c Configuration) IsQuorum(set NodeSet) bool {
	return isMajority(set, c.Voters) && (c.Old == 0 || isMajority(set, c.Old))
}

func isMajority(set, of NodeSet) bool { return 2*(set&of).Len() > of.Len() }

// quorumConfig returns the configuration that the node uses to compute quorums.
func (n *Node) quorumConfig() Configuration {
	c := n.Configuration
	if !n.Rules.NeedsBothMajorities {
		c.Old = 0
	}
	return c
}

// QuorumIndex returns the highest index that a quorum has reached (§5.3, §6). reached holds each
// node's index, by node ID.
func (c Configuration) QuorumIndex(reached *[MaxNodes + 1]Index) Index {
	index := majorityIndex(c.Voters, reached)
	if c.Old != 0 {
		index = min(index, majorityIndex(c.Old, reached))
	}
	return index
}

func majorityIndex(voters NodeSet, reached *[MaxNodes + 1]Index) Index {
	return nthHighestIndex(voters, reached, voters.Len()/2)
}

// nthHighestIndex returns the nth highest index among the voters, counting from 0.
func nthHighestIndex(voters NodeSet, reached *[MaxNodes + 1]Index, nth int) Index {
	var sorted [MaxNodes + 1]Index // The indexes are sorted in descending order.
	n := 0
	for id := voters.Next(None); id != None; id = voters.Next(id) {
		i := n
		for ; i > 0 && sorted[i-1] < reached[id]; i-- {
			sorted[i] = sorted[i-1]
		}
		sorted[i] = reached[id]
		n++
	}
	return sorted[nth]
}

// jointSeparator separates the old voters from the new ones in the text of a joint configuration.
const jointSeparator = " + "

// String returns the configuration as it is stored in a log entry: "N-1 N-2 N-3", or "N-1 N-2 N-3 +
// N-2 N-3 N-4" for a joint configuration, with the old voters first.
func (c Configuration) String() string {
	if c.Old == 0 {
		return formatNodes(c.Voters)
	}
	return formatNodes(c.Old) + jointSeparator + formatNodes(c.Voters)
}

func formatNodes(s NodeSet) string { return strings.ReplaceAll(s.String(), ", ", " ") }

// parseConfiguration parses the output of [Configuration.String]. It skips words that are not node
// names, because users can edit log entries.
func parseConfiguration(text string) (c Configuration) {
	old, voters, joined := strings.Cut(text, jointSeparator)
	if !joined {
		return Configuration{Voters: parseNodes(old)}
	}
	return Configuration{Voters: parseNodes(voters), Old: parseNodes(old)}
}

// ConfigurationOf returns the configuration stored in e, which must be a [ConfigurationEntry].
func ConfigurationOf(e Entry) Configuration { return parseConfiguration(e.Command) }

func parseNodes(text string) (s NodeSet) {
	for name := range strings.FieldsSeq(text) {
		if id, ok := ParseNodeID(name); ok {
			s = s.With(id)
		}
	}
	return s
}
