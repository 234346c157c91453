package bugfinder

import (
	"fmt"
	"math/bits"
	"slices"

	"raftplay/raft/nodeproto"
)

// Part is a part of Raft that a check can cover. Parts are flags, so a union of parts is a Part too.
type Part uint16

// These are the parts. The last three only describe schedules, so they have no names and cannot be required.
const (
	elections Part = 1 << iota
	replication
	persistence
	snapshots
	reads
	transfers
	membership
	forwarding // forwarding marks a schedule that sends reads to followers.
	delays     // delays marks a schedule that looks for a race, so the nodes may delay their goroutines.
	longLogs   // longLogs marks an expensive schedule, which runs last and has no random continuation.

	// AllParts is the union of [Parts].
	AllParts = elections | replication | persistence | snapshots | reads | membership | transfers
	// NoPart marks an omission that cannot be required, such as the time limits.
	NoPart Part = 0
)

// Parts lists the parts that a user can require, in the order in which a report lists them.
var Parts = []Part{elections, replication, persistence, snapshots, reads, membership, transfers}

var partNames = map[Part]string{
	elections: "elections", replication: "replication", persistence: "persistence", snapshots: "snapshots",
	reads: "reads", membership: "membership", transfers: "transfer", AllParts: "all",
}

// String returns the name that "raftplay check --require" takes for p, or "" if p has none.
func (p Part) String() string { return partNames[p] }

// mostAdvanced returns the part of p that is declared last among [Parts], or elections if p has none of them.
func (p Part) mostAdvanced() Part {
	return 1 << (bits.Len16(uint16(p&AllParts|elections)) - 1)
}

// Omission is something that a check did not cover.
type Omission struct {
	Part   Part
	What   string // What names a whole part or one of its rules, such as "Snapshots".
	Reason string // Reason is a clause in lowercase, such as "not implemented".
	IsRule bool   // IsRule is true if What names a rule. Reason then also suits a list of rules.
}

// String returns text such as "Snapshots (not implemented)".
func (o Omission) String() string { return o.What + " (" + o.Reason + ")" }

// Affects reports whether o leaves some of the part p unchecked.
func (o Omission) Affects(p Part) bool { return o.Part&p != 0 }

// skip lists the item named by what as not checked, which fails a check that requires its part. To mark several parts,
// call skip once for each with the same text. A report shows that text only once.
func (s *search) skip(part Part, what, reason string) {
	if o := (Omission{Part: part, What: what, Reason: reason}); !slices.Contains(s.result.NotChecked, o) {
		s.result.NotChecked = append(s.result.NotChecked, o)
	}
}

// skipRule is like [search.skip] for the rule with the given name. It must be called at most once for each rule.
func (s *search) skipRule(part Part, name, reason string) {
	s.result.NotChecked = append(s.result.NotChecked, Omission{Part: part, What: name, Reason: reason, IsRule: true})
}

var capabilityOfPart = map[Part]nodeproto.Capability{
	reads:      nodeproto.CanRead,
	membership: nodeproto.CanReconfigure,
	transfers:  nodeproto.CanTransfer,
}

// skipMissingParts lists a required part as not checked if no schedule reached the situation that it tests,
// unless the part is already listed. It does the same for TinyKV's optional parts. A part therefore never
// counts as checked by default.
func (s *search) skipMissingParts() {
	// The host for TinyKV declares these parts only if an attempt works.
	var attempted []Part
	if s.opts.Course == TinyKV {
		attempted = []Part{membership, transfers}
	}

	for _, p := range slices.Concat(s.opts.Required, attempted) {
		what := "The schedules for " + p.String()
		switch {
		case slices.Contains(attempted, p) && s.isUndeclared(p):
			s.skip(p, what, "the simplest attempt did not work, so it may not be implemented")
		case s.isReachedOrListed(p):
			// The result already accounts for the part.
		case s.isUndeclared(p):
			s.skip(p, what, fmt.Sprintf("the nodes do not declare the capability %q", capabilityOfPart[p]))
		default:
			s.skip(p, what, "none could be played")
		}
	}
}

// isUndeclared reports whether p needs a capability that the nodes do not declare.
func (s *search) isUndeclared(p Part) bool {
	capability := capabilityOfPart[p]
	return capability != "" && !s.impl.Can(capability)
}

// isReachedOrListed reports whether a schedule for p has reached its situation, or the result
// says why p was not checked.
func (s *search) isReachedOrListed(p Part) bool {
	reaches := func(e *evidence) bool { return e.isReached && e.needs.mostAdvanced() == p }
	explains := func(o Omission) bool {
		// A reason that applies to all parts, such as an interruption, would suggest that a complete check could
		// cover an undeclared one.
		isMisleading := o.Part == AllParts && s.isUndeclared(p)
		return o.Affects(p) && !isMisleading
	}
	return slices.ContainsFunc(s.evidence, reaches) || slices.ContainsFunc(s.result.NotChecked, explains)
}
