package raft

import (
	"fmt"
	"strings"

	"raftplay/raft/spelling"
)

// Param describes a numeric protocol parameter. Min and Max are inclusive.
type Param struct {
	Name        string // Name identifies the parameter in scenarios and settings.
	Title       string // Title is the parameter's name for users.
	Min         int
	Max         int
	Description string

	defaults profileValues // defaults holds the parameter's default value in each profile.
	field    func(*Rules) *int
}

// Params describes every numeric parameter, in the order of the fields of [Rules].
var Params = []Param{
	{
		Name: "maxEntries", Title: "Batch size", Min: 1, Max: 1000,
		Description: "maximum number of entries in one AppendEntries",
		defaults:    profileValues{paperProfile: 1, productionProfile: 64, raftengineProfile: 10},
		field:       func(r *Rules) *int { return &r.MaxEntries },
	},
	{
		Name: "snapshotAfter", Title: "Snapshot threshold", Min: 0, Max: 10_000,
		Description: "a node takes a snapshot when its log has more entries than this; 0 means only on request",
		defaults:    profileValues{paperProfile: 0, productionProfile: 100, raftengineProfile: 0},
		field:       func(r *Rules) *int { return &r.SnapshotAfter },
	},
	{
		Name: "chunkSize", Title: "Snapshot chunk size", Min: 1, Max: 1000,
		Description: "maximum number of keys in one snapshot chunk (used with the rule chunkedSnapshots)",
		defaults:    profileValues{paperProfile: 3, productionProfile: 3, raftengineProfile: 3},
		field:       func(r *Rules) *int { return &r.ChunkSize },
	},
	{
		Name: "clockDrift", Title: "Clock drift for leases", Min: 0, Max: 900,
		Description: "maximum clock drift that a lease tolerates, in thousandths (100 means 10%)",
		defaults:    profileValues{paperProfile: 100, productionProfile: 100, raftengineProfile: 100},
		field:       func(r *Rules) *int { return &r.ClockDrift },
	},
	{
		Name: "maxSessions", Title: "Session limit", Min: 1, Max: 1000,
		Description: "maximum number of open client sessions (used with the rule sessions)",
		defaults:    profileValues{paperProfile: 100, productionProfile: 100, raftengineProfile: 100},
		field:       func(r *Rules) *int { return &r.MaxSessions },
	},
	{
		Name: "retainEntries", Title: "Entries retained behind a snapshot", Min: 0, Max: 10_000,
		Description: "number of entries that a node retains behind its snapshot, so that a follower that lags slightly does not need the snapshot",
		defaults:    profileValues{paperProfile: 0, productionProfile: 0, raftengineProfile: 0},
		field:       func(r *Rules) *int { return &r.RetainEntries },
	},
}

// Get returns the parameter's value in r.
func (d Param) Get(r Rules) int { return *d.field(&r) }

// Set sets the parameter in r to n. The caller must check that n is between Min and Max.
func (d Param) Set(r *Rules, n int) { *d.field(r) = n }

// RuleKind classifies a rule by the consequence of turning it off.
type RuleKind string

// These are the categories of rule.
const (
	Safety       RuleKind = "safety"       // turning the rule off can violate an invariant
	Liveness     RuleKind = "liveness"     // turning the rule off can prevent progress
	Optimization RuleKind = "optimization" // turning the rule off costs messages or time
	ExactlyOnce  RuleKind = "exactly-once" // turning the rule off can apply a command twice
	Dialect      RuleKind = "dialect"      // turning the rule on selects raftengine's behavior
)

// RuleKinds lists every rule kind.
var RuleKinds = []RuleKind{Safety, Liveness, Optimization, ExactlyOnce, Dialect}

// RuleGroup is the heading under which users find a rule. It names the part of Raft that the rule
// belongs to.
type RuleGroup string

// These are the groups of rules.
const (
	GroupElection    RuleGroup = "Leader election"
	GroupReplication RuleGroup = "Log replication"
	GroupCommitment  RuleGroup = "Commitment"
	GroupPersistence RuleGroup = "Persistence"
	GroupSnapshots   RuleGroup = "Snapshots"
	GroupMembership  RuleGroup = "Membership changes"
	GroupClients     RuleGroup = "Clients and reads"
	GroupExtensions  RuleGroup = "Extensions"
	GroupRaftengine  RuleGroup = "raftengine (July 2025)"
)

// RuleGroups lists every rule group, in display order.
var RuleGroups = []RuleGroup{
	GroupElection, GroupReplication, GroupCommitment, GroupPersistence, GroupSnapshots,
	GroupMembership, GroupClients, GroupExtensions, GroupRaftengine,
}

// RuleID identifies a rule in Go code and in journals. Valid values are from 1 to 127.
type RuleID uint8

// Rule returns the rule's row in [RuleList]. It panics if id is not one of the declared constants.
func (id RuleID) Rule() Rule {
	for i := range RuleList {
		if RuleList[i].ID == id {
			return RuleList[i]
		}
	}
	panic(fmt.Sprintf("raft: no rule has the ID %d", id))
}

// String returns the rule's name, such as "votesOncePerTerm".
func (id RuleID) String() string { return id.Rule().Name }

// Rule describes one boolean field of [Rules].
type Rule struct {
	ID          RuleID
	Name        string // Name identifies the rule in scenarios, flags and links.
	Kind        RuleKind
	Group       RuleGroup
	Title       string // name for users, as an imperative phrase such as "Vote once per term"
	Summary     string // one short sentence that is shown below the title
	Section     string // source of the rule, usually a section of the paper or dissertation
	Description string // behavior when the rule is on
	WhenOff     string // behavior when the rule is off, including the invariants that can break
	// CorrectAction describes what a correct node would have done, such as "stepped down". It
	// completes the sentence "Raft would have …", which is shown when the rule's setting makes a
	// node violate the protocol. It is empty if Raft allows both settings.
	CorrectAction string
	// WhyUnsafe is one sentence that says why the decision that the rule would have changed is unsafe. It
	// follows the description of that decision in a root cause. It is empty if no invariant depends on the rule.
	WhyUnsafe string
	// Lesson names the built-in lesson or worked example that teaches the rule. Only safety and
	// exactly-once rules have one.
	Lesson string

	enabled profileSet // profiles in which the rule is on
	field   func(*Rules) *bool
}

// IsEnabled reports whether the rule is on in r.
func (d Rule) IsEnabled(r Rules) bool { return *d.field(&r) }

// Set turns the rule on or off in r.
func (d Rule) Set(r *Rules, on bool) { *d.field(r) = on }

// RuleByName returns the rule with the given name. If there is none, the error suggests the
// nearest names.
func RuleByName(name string) (Rule, error) {
	names := make([]string, len(RuleList))
	for i, d := range RuleList {
		if d.Name == name {
			return d, nil
		}
		names[i] = d.Name
	}
	return Rule{}, UnknownRuleError(name, names)
}

// UnknownRuleError returns the error for a rule name that is not one of the valid names.
func UnknownRuleError(name string, valid []string) error {
	nearest := spelling.Nearest(name, valid)
	return fmt.Errorf("unknown rule %q: the nearest names are %s", name, strings.Join(nearest, ", "))
}
