package finder

import (
	"fmt"
	"slices"

	"raftplay/raft/external/protocol"
)

// Part is a part of Raft that a check can cover. Its value is the name that "raftplay check --require" takes.
type Part string

// These are the parts.
const (
	PartElections   Part = "elections"
	PartReplication Part = "replication"
	PartPersistence Part = "persistence"
	PartSnapshots   Part = "snapshots"
	PartReads       Part = "reads"
	PartMembership  Part = "membership"
	PartTransfer    Part = "transfer"

	AllParts Part = "all" // AllParts marks an omission that affects every part.
	NoPart   Part = ""    // NoPart marks an omission that cannot be required, such as the time limits.
)

// Parts lists the parts that [AllParts] stands for.
var Parts = []Part{PartElections, PartReplication, PartPersistence, PartSnapshots, PartReads, PartMembership, PartTransfer}

// Omission is something that a check did not cover.
type Omission struct {
	Part   Part
	What   string // What names a whole part or one of its rules, such as "Snapshots".
	Reason string // Reason is a clause in lowercase, such as "not implemented".
}

// String returns text such as "Snapshots (not implemented)".
func (o Omission) String() string { return o.What + " (" + o.Reason + ")" }

// Affects reports whether o leaves some of the part p unchecked.
func (o Omission) Affects(p Part) bool { return o.Part == p || o.Part == AllParts }

// skip lists the item named by what as not checked, which fails a check that requires its part. To mark several parts, call
// skip once for each with the same text. A report shows that text only once.
func (s *search) skip(part Part, what, reason string) {
	if o := (Omission{part, what, reason}); !slices.Contains(s.result.NotChecked, o) {
		s.result.NotChecked = append(s.result.NotChecked, o)
	}
}

var capabilityOfPart = map[Part]protocol.Capability{PartReads: protocol.CanRead, PartMembership: protocol.CanReconfigure, PartTransfer: protocol.CanTransfer}

// skipMissingParts lists a required part as not checked if no schedule reached the situation that it tests, unless the part is
// already listed. It does the same for TinyKV's optional parts. A part therefore never counts as checked by default.
func (s *search) skipMissingParts() {
	probed := map[Course][]Part{TinyKV: {PartMembership, PartTransfer}}[s.opts.Course] // The host declares these only if an attempt works.
	for _, p := range slices.Concat(s.opts.Required, probed) {
		if slices.Contains(probed, p) && !s.impl.Can(capabilityOfPart[p]) {
			s.skip(p, "The schedules for "+string(p), "the simplest attempt did not work, so it may not be implemented")
		}
		if slices.ContainsFunc(s.evidence, func(e *evidence) bool { return e.isReached && e.needs.mostAdvanced() == p }) ||
			slices.ContainsFunc(s.result.NotChecked, func(o Omission) bool { return o.Affects(p) }) {
			continue
		}
		reason := "none could be played"
		if c := capabilityOfPart[p]; c != "" && !s.impl.Can(c) {
			reason = fmt.Sprintf("the nodes do not declare the capability %q", c)
		}
		s.skip(p, "The schedules for "+string(p), reason)
	}
}
