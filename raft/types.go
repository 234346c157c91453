package raft

import (
	"math/bits"
	"strconv"
	"strings"
)

// MaxNodes is the maximum number of nodes in a cluster. Node IDs run from 1 to MaxNodes, so that a
// [NodeSet] fits in 16 bits.
const MaxNodes = 15

// NodeID identifies a node (1 to MaxNodes) or a client. The zero value is [None].
type NodeID uint8

const (
	// None means no node, as in an empty votedFor or an unknown leader.
	None NodeID = 0
	// Client is the address of the first client. Further clients have consecutive addresses.
	Client NodeID = MaxNodes + 1
	// MaxClients is the maximum number of clients.
	MaxClients = 5
)

// IsClient reports whether id is the address of a client.
func (id NodeID) IsClient() bool { return id >= Client && id < Client+MaxClients }

// String returns the display name: "N-2" for a node, "client" for the first client, "C-2" for the
// second, or "none".
func (id NodeID) String() string {
	switch {
	case id == None:
		return "none"
	case id == Client:
		return "client"
	case id.IsClient():
		return "C-" + strconv.Itoa(int(id-Client)+1)
	}
	return "N-" + strconv.Itoa(int(id))
}

// ParseNodeID parses a node name of the form "N-2" or "2". ok is false if the name is malformed or
// out of range.
func ParseNodeID(name string) (id NodeID, ok bool) {
	n, err := strconv.ParseUint(strings.TrimPrefix(name, "N-"), 10, 8)
	return NodeID(n), err == nil && n >= 1 && n <= MaxNodes
}

// NodeSet is a bit set of node IDs.
type NodeSet uint16

// SetOf returns the set of the given nodes.
func SetOf(ids ...NodeID) NodeSet {
	var s NodeSet
	for _, id := range ids {
		s = s.With(id)
	}
	return s
}

// FirstNodes returns the set of nodes 1 to n.
func FirstNodes(n int) NodeSet { return NodeSet(1<<(n+1) - 2) }

// Has reports whether id is in the set.
func (s NodeSet) Has(id NodeID) bool { return id <= MaxNodes && s&(1<<id) != 0 }

// With returns the set with id added.
func (s NodeSet) With(id NodeID) NodeSet { return s | 1<<id }

// Without returns the set with id removed.
func (s NodeSet) Without(id NodeID) NodeSet { return s &^ (1 << id) }

// Len returns the number of nodes in the set.
func (s NodeSet) Len() int { return bits.OnesCount16(uint16(s)) }

// String returns the members' names in ascending order, or "none" for the empty set.
func (s NodeSet) String() string {
	if s.Next(None) == None {
		return None.String()
	}
	names := make([]string, 0, s.Len())
	for id := s.Next(None); id != None; id = s.Next(id) {
		names = append(names, id.String())
	}
	return strings.Join(names, ", ")
}

// Next returns the smallest member greater than id, or [None] if there is none. Use it to iterate
// without allocating:
//
//	for id := s.Next(None); id != None; id = s.Next(id) { … }
func (s NodeSet) Next(id NodeID) NodeID {
	rest := uint16(s) &^ (1<<(id+1) - 1)
	if rest == 0 {
		return None
	}
	return NodeID(bits.TrailingZeros16(rest))
}

// IDs returns the members in ascending order.
func (s NodeSet) IDs() []NodeID {
	ids := make([]NodeID, 0, s.Len())
	for id := s.Next(None); id != None; id = s.Next(id) {
		ids = append(ids, id)
	}
	return ids
}

// Term is Raft's logical clock (§5.1). The first term that can have a leader is 1.
type Term uint32

// Index is a position in the log. The first entry has index 1, and 0 means no entry.
type Index uint64

// Role is a node's state in Figure 4 (§5.1). The values are stored and must never change.
type Role uint8

// These are the roles of a node. A PreCandidate is requesting pre-votes (diss. §9.6), and the trace
// table shows it as a candidate.
const (
	Follower     Role = 0
	PreCandidate Role = 1
	Candidate    Role = 2
	Leader       Role = 3
)

// RoleKind holds the display names of a role.
type RoleKind struct {
	Role  Role
	Name  string
	Table string // Table is the role's abbreviation in the trace table, such as "FLWR".
}

// RoleKinds holds the names of every role, indexed by Role.
var RoleKinds = [...]RoleKind{
	{Follower, "follower", "FLWR"},
	{PreCandidate, "pre-candidate", "CNDI"},
	{Candidate, "candidate", "CNDI"},
	{Leader, "leader", "LEAD"},
}

// String returns the role's lowercase name.
func (r Role) String() string { return RoleKinds[r].Name }
