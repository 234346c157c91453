package raft

import "strings"

// Configuration is the cluster's membership (§6). Quorums are always computed from a Configuration,
// never from a node count, because membership can change during a run.
type Configuration struct {
	Voters NodeSet // Voters holds the nodes that count toward the majority for elections and commits.
	// Old holds the previous voters during joint consensus, when a quorum needs a majority of both
	// sets. It is empty otherwise.
	Old NodeSet
	// Learners holds the nodes that receive the log but do not count toward any quorum (diss.
	// §4.2.1). It is disjoint from Voters. A node that is being demoted is in both Old and Learners.
	Learners NodeSet
}

// Members returns all nodes in the configuration, including the learners.
func (c Configuration) Members() NodeSet { return c.AllVoters() | c.Learners }

// AllVoters returns all voters, both old and new.
func (c Configuration) AllVoters() NodeSet { return c.Voters | c.Old }

// IsLearner reports whether id is a member that does not vote.
func (c Configuration) IsLearner(id NodeID) bool { return (c.Learners &^ c.Old).Has(id) }

// isJoint reports whether c is the transitional configuration of joint consensus (§6).
func (c Configuration) isJoint() bool { return c.Old != 0 }

// withVoters returns a configuration that has the given voters and is not joint. It retains the
// learners of c that are not among those voters.
func (c Configuration) withVoters(voters NodeSet) Configuration {
	return Configuration{Voters: voters, Learners: c.Learners &^ voters}
}

// without returns a configuration that lacks the given nodes and is not joint.
func (c Configuration) without(nodes NodeSet) Configuration {
	return Configuration{Voters: c.Voters &^ nodes, Learners: c.Learners &^ nodes}
}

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
	if c.isJoint() {
		index = min(index, majorityIndex(c.Old, reached))
	}
	return index
}

func majorityIndex(voters NodeSet, reached *[MaxNodes + 1]Index) Index {
	return nthHighestIndex(voters, reached, voters.Len()/2)
}

// nthHighestIndex returns the nth highest index among the voters, counting from 0.
func nthHighestIndex(voters NodeSet, reached *[MaxNodes + 1]Index, nth int) Index {
	// This is an insertion sort in descending order, in an array that needs no allocation.
	var sorted [MaxNodes + 1]Index
	count := 0
	for id := voters.Next(None); id != None; id = voters.Next(id) {
		slot := count
		for slot > 0 && sorted[slot-1] < reached[id] {
			sorted[slot] = sorted[slot-1]
			slot--
		}
		sorted[slot] = reached[id]
		count++
	}
	return sorted[nth]
}

// jointSeparator separates the old voters from the new ones in the text of a joint configuration.
const jointSeparator = " + "

// learnersSeparator separates the voters from the learners in the text of a configuration.
const learnersSeparator = " learners "

// String returns the configuration as it is stored in a log entry: "N-1 N-2 N-3", or "N-1 N-2 N-3 +
// N-2 N-3 N-4" for a joint configuration, with the old voters first. Any learners come last, as in
// "N-1 N-2 N-3 learners N-4".
func (c Configuration) String() string {
	text := formatNodes(c.Voters)
	if c.isJoint() {
		text = formatNodes(c.Old) + jointSeparator + text
	}
	if c.Learners != 0 {
		text += learnersSeparator + formatNodes(c.Learners)
	}
	return text
}

func formatNodes(s NodeSet) string { return strings.ReplaceAll(s.String(), ", ", " ") }

// parseConfiguration parses the output of [Configuration.String]. It skips words that are not node
// names, because users can edit log entries.
func parseConfiguration(text string) Configuration {
	voters, learners, _ := strings.Cut(text, learnersSeparator)
	if oldVoters, newVoters, isJoint := strings.Cut(voters, jointSeparator); isJoint {
		return Configuration{Old: parseNodes(oldVoters), Voters: parseNodes(newVoters), Learners: parseNodes(learners)}
	}
	return Configuration{Voters: parseNodes(voters), Learners: parseNodes(learners)}
}

// ConfigurationOf returns the configuration stored in e, which must be a [ConfigurationEntry].
func ConfigurationOf(e Entry) Configuration { return parseConfiguration(e.Command) }

// parseNodes returns the nodes that a space-separated list names. It skips any other word.
func parseNodes(text string) (s NodeSet) {
	for name := range strings.FieldsSeq(text) {
		if id, ok := ParseNodeID(name); ok {
			s = s.With(id)
		}
	}
	return s
}
