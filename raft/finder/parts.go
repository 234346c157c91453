package finder

import "slices"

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

// Omission is something that a check did not cover.
type Omission struct {
	Part   Part
	What   string // What names a whole part or one of its rules, such as "Snapshots".
	Reason string // Reason is a clause in lowercase, such as "not implemented".
}

// String returns text such as "Snapshots (not implemented)".
func (o Omission) String() string { return o.What + " (" + o.Reason + ")" }

// skip lists what as not checked, which fails a check that requires the part. To mark several parts,
// call it once for each with the same text, which a report shows only once.
func (s *search) skip(part Part, what, reason string) {
	if o := (Omission{part, what, reason}); !slices.Contains(s.result.NotChecked, o) {
		s.result.NotChecked = append(s.result.NotChecked, o)
	}
}
