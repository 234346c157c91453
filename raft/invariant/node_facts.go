package invariant

import (
	"cmp"
	"fmt"
	"slices"

	"raftplay/raft"
)

// Subject is the node that a [NodeFact] is about. Two subjects with different names in the same scope are different
// nodes. The zero value is an unnamed node, which may be another one in each fact.
type Subject struct {
	Name  string // a node's name, such as "N-1", or a variable
	Scope int    // 0 for a node's name, and otherwise a number that identifies the declaration of the variable
}

// EveryNode is the subject of a fact that is true of all nodes.
var EveryNode = Subject{Name: "every node", Scope: -1}

// differsFrom reports whether s and other are known to be different nodes.
func (s Subject) differsFrom(other Subject) bool {
	areNamed := s.Name != "" && other.Name != ""
	return areNamed && s.Scope == other.Scope && s.Name != other.Name
}

// NodeFact is something that a condition requires of a node. A zero field requires nothing.
type NodeFact struct {
	Subject          Subject
	Role             string // the role as a condition spells it, such as "leader" or "down"
	MinTerm, MaxTerm raft.Term
	SameTermAs       Subject     // a node that has the same current term
	MinCommit        raft.Index  // the lowest possible commit index
	Log              []raft.Term // the term of every entry in a log without a snapshot
}

// and returns a fact about f's subject that combines the role, terms, commit index and log of both facts.
func (f NodeFact) and(other NodeFact) NodeFact {
	f.Role = cmp.Or(f.Role, other.Role)
	f.MinCommit = max(f.MinCommit, other.MinCommit)
	f.MinTerm = max(f.MinTerm, other.MinTerm)

	// A MaxTerm of 0 means that there is no upper bound.
	if f.MaxTerm == 0 {
		f.MaxTerm = other.MaxTerm
	} else if other.MaxTerm != 0 {
		f.MaxTerm = min(f.MaxTerm, other.MaxTerm)
	}

	if f.Log == nil {
		f.Log = other.Log
	}
	return f
}

func (f NodeFact) isLeader() bool { return f.Role == raft.Leader.String() }

// CountRole returns a lower bound on the number of nodes that have the given role, in a cluster of the given size.
func (r Requirements) CountRole(role string, size int) (count int) {
	if role == raft.Leader.String() {
		count = r.MinLeaders
	}

	// Only named subjects in the same scope are known to be different nodes, so only they add up.
	perScope := map[int]int{}
	for _, n := range r.mergeFacts() {
		if n.Role != role {
			continue
		}
		switch {
		case n.Subject == EveryNode:
			return max(count, size)
		case n.Subject.Name == "":
			count = max(count, 1)
		default:
			perScope[n.Subject.Scope]++
			count = max(count, perScope[n.Subject.Scope])
		}
	}
	return count
}

// mergeFacts returns one fact for each subject, with everything that is known about it. The first is about [EveryNode].
func (r Requirements) mergeFacts() []NodeFact {
	nodes := []NodeFact{{Subject: EveryNode}}
	for _, f := range r.Facts {
		i := slices.IndexFunc(nodes, func(n NodeFact) bool { return n.Subject == f.Subject })
		isUnnamed := f.Subject.Name == "" // An unnamed subject may be a different node in each fact.
		if i < 0 || isUnnamed {
			nodes = append(nodes, f)
		} else {
			nodes[i] = nodes[i].and(f)
		}
	}

	// Each subject inherits the facts about every node, and the bounds of the subjects that share its term.
	for i := range nodes {
		nodes[i] = nodes[i].and(nodes[0])
		sameTerm := r.findSubjectsInTermOf(nodes[i].Subject)
		for _, f := range r.Facts {
			if slices.Contains(sameTerm, f.Subject) {
				nodes[i] = nodes[i].and(NodeFact{MinTerm: f.MinTerm, MaxTerm: f.MaxTerm})
			}
		}
	}
	return nodes
}

// findSubjectsInTermOf returns s and the subjects that a chain of comparisons puts in the same term. It
// returns nil for an unnamed node.
func (r Requirements) findSubjectsInTermOf(s Subject) (found []Subject) {
	add := func(s Subject) {
		if s.Name != "" && !slices.Contains(found, s) {
			found = append(found, s)
		}
	}

	// This is a breadth-first search in which found is also the queue.
	add(s)
	for i := 0; i < len(found); i++ {
		for _, f := range r.Facts {
			if f.Subject == found[i] {
				add(f.SameTermAs)
			}
			if f.SameTermAs == found[i] {
				add(f.Subject)
			}
		}
	}
	return found
}

// FindViolation returns an invariant that a run must violate to meet the requirements, in a cluster of at least
// the given size. The reason is a noun phrase, such as "two leaders in one term". It is empty if FindViolation
// finds no such invariant, which does not mean that there is none.
func (r Requirements) FindViolation(size int) (invariant Invariant, reason string) {
	nodes := r.mergeFacts()
	if r.needsTwoLeadersInOneTerm(nodes, size) {
		return ElectionSafety, "two leaders in one term"
	}
	for _, a := range nodes {
		for _, b := range nodes {
			if invariant, reason = findViolationInLogs(a, b); reason != "" {
				return invariant, reason
			}
		}
	}
	return 0, ""
}

// needsTwoLeadersInOneTerm reports whether the requirements, whose merged facts are nodes, imply
// two leaders in one term.
func (r Requirements) needsTwoLeadersInOneTerm(nodes []NodeFact, size int) bool {
	leaders := r.CountRole(raft.Leader.String(), size)
	if leaders < 2 {
		return false
	}

	allShareOneTerm := len(r.findSubjectsInTermOf(EveryNode)) > 1
	if allShareOneTerm {
		return true
	}

	// If the terms of all nodes are bounded, there may be fewer terms than leaders. No node leads term 0.
	everyNode := nodes[0]
	possibleTerms := int(everyNode.MaxTerm) - max(1, int(everyNode.MinTerm)) + 1
	if everyNode.MaxTerm > 0 && possibleTerms < leaders {
		return true
	}

	return r.namesTwoLeadersInOneTerm(nodes)
}

// namesTwoLeadersInOneTerm reports whether two of the merged facts in nodes are about different leaders whose terms
// must be equal, either because the condition compares them or because their bounds leave only one term.
func (r Requirements) namesTwoLeadersInOneTerm(nodes []NodeFact) bool {
	leaders := slices.DeleteFunc(slices.Clone(nodes), func(n NodeFact) bool { return !n.isLeader() })
	for _, a := range leaders {
		sameTerm := r.findSubjectsInTermOf(a.Subject)
		hasExactTerm := a.MaxTerm == max(1, a.MinTerm) // No node leads term 0.
		for _, b := range leaders {
			hasSameExactTerm := hasExactTerm && b.MaxTerm == a.MaxTerm && b.MaxTerm == max(1, b.MinTerm)
			sharesTerm := hasSameExactTerm || slices.Contains(sameTerm, b.Subject)
			if sharesTerm && a.Subject.differsFrom(b.Subject) {
				return true
			}
		}
	}
	return false
}

// findViolationInLogs is like [Requirements.FindViolation] for the logs of two nodes. It checks Leader
// Completeness only with b as the leader.
func findViolationInLogs(a, b NodeFact) (invariant Invariant, reason string) {
	if a.Log == nil || b.Log == nil {
		return 0, ""
	}

	overlap := min(len(a.Log), len(b.Log))
	prefixLen := 0
	for prefixLen < overlap && a.Log[prefixLen] == b.Log[prefixLen] {
		prefixLen++
	}
	firstDifference := prefixLen + 1 // Log indexes start at 1.

	// Logs that have diverged must not agree again.
	for i := prefixLen + 1; i < overlap; i++ {
		if a.Log[i] == b.Log[i] {
			return LogMatching, fmt.Sprintf("two logs that both have entry %d from term %d but differ at index %d",
				i+1, a.Log[i], firstDifference)
		}
	}

	return findViolationInCommits(a, b, firstDifference)
}

// findViolationInCommits is like [Requirements.FindViolation] for an entry that a has committed and b lacks.
// firstDifference is the index that follows the common prefix of their logs.
func findViolationInCommits(a, b NodeFact, firstDifference int) (invariant Invariant, reason string) {
	commitsDifference := func(n NodeFact) bool { return min(int(n.MinCommit), len(n.Log)) >= firstDifference }
	if !commitsDifference(a) {
		return 0, ""
	}
	if commitsDifference(b) {
		return StateMachineSafety, fmt.Sprintf("two nodes that commit different entries at index %d", firstDifference)
	}

	// The entry was committed in a.MaxTerm at the latest, and the term of b is at least that of its last entry.
	leadsLaterTerm := b.isLeader() && a.MaxTerm > 0 && a.MaxTerm < max(b.MinTerm, b.Log[len(b.Log)-1])
	if leadsLaterTerm {
		reason = fmt.Sprintf("a leader that lacks entry %d, which was committed in an earlier term", firstDifference)
		return LeaderCompleteness, reason
	}
	return 0, ""
}
