// Package bugsettings lists the settings that a safety rule's bug needs in addition to the rule being off.
//
// For example, the bug in Figure 8 of the paper needs a small batch size. The bug of a rule is the
// run in its scenario in scenarios/bugs. Other runs may violate an invariant with other settings.
package bugsettings

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/sim"
)

// Kind identifies the setting that a [Need] restricts.
type Kind string

// These are the kinds of need.
const (
	Nodes        Kind = "nodes"        // The cluster starts with Min to Max nodes.
	BatchSize    Kind = "batchSize"    // The parameter maxEntries is from Min to Max.
	RuleOn       Kind = "ruleOn"       // Rule is on.
	RuleOff      Kind = "ruleOff"      // Rule is off.
	BufferedDisk Kind = "bufferedDisk" // Writes are not durable until they are flushed.
	SlowClock    Kind = "slowClock"    // The clock of N-1 runs at no more than Max percent of the normal speed.
)

// Kinds lists every kind of need.
var Kinds = []Kind{Nodes, BatchSize, RuleOn, RuleOff, BufferedDisk, SlowClock}

// Need is a condition on one setting.
type Need struct {
	Kind Kind   `json:"kind"`
	Rule string `json:"rule,omitempty"`
	Min  int    `json:"min,omitempty"`
	Max  int    `json:"max,omitempty"` // Max is 0 if there is no upper limit.
	// Reason is a sentence that says what the setting contributes to the bug. It may be empty.
	Reason string `json:"reason,omitempty"`
	// IsEssential is true if the rule makes no difference in any run without the setting.
	IsEssential bool `json:"-"`
}

func exactlyNodes(n int) Need { return Need{Kind: Nodes, Min: n, Max: n} }
func on(id raft.RuleID) Need  { return Need{Kind: RuleOn, Rule: id.String()} }
func off(id raft.RuleID) Need { return Need{Kind: RuleOff, Rule: id.String()} }

func (n Need) because(reason string) Need {
	n.Reason = reason
	return n
}

func (n Need) essential() Need {
	n.IsEssential = true
	return n
}

var (
	fiveOrMoreNodes = Need{Kind: Nodes, Min: 5}
	singleEntries   = Need{Kind: BatchSize, Min: 1, Max: 1}
	severalEntries  = Need{Kind: BatchSize, Min: 2}
	bufferedDisk    = Need{
		Kind:   BufferedDisk,
		Reason: "Without disk latency, every write is durable at once.",
	}.essential()
	pipelining    = on(raft.RulePipelining)
	readIndex     = on(raft.RuleReadIndex).because("Without ReadIndex, a read goes through the log.").essential()
	leaseReads    = on(raft.RuleLeaseReads).essential()
	singleChanges = off(raft.RuleJointConsensus)
)

// byRule holds the needs of each safety rule that has any. The tests check it against the rules' scenarios.
var byRule = map[raft.RuleID][]Need{
	raft.RuleChecksPrevLog:         {pipelining},
	raft.RuleTruncatesConflicts:    {severalEntries},
	raft.RuleClampsCommit:          {pipelining, singleEntries},
	raft.RuleReportsMatchedOnly:    {pipelining, singleEntries},
	raft.RuleCountsCurrentAcksOnly: {fiveOrMoreNodes},
	raft.RuleCommitsOwnTermOnly: {
		fiveOrMoreNodes,
		singleEntries.because("In a larger batch, the old entry travels with the new leader's no-op, which makes it safe to commit."),
	},
	raft.RuleLeaderAppendOnly: {fiveOrMoreNodes},
	raft.RuleCountsVotersOnce: {
		fiveOrMoreNodes.because("With three nodes, one other vote is already a majority."),
	},
	raft.RuleTruncatesTail:             {fiveOrMoreNodes},
	raft.RuleKeepsVoteOnStepDown:       {on(raft.RuleCheckQuorum), off(raft.RuleLeaderNoOp)},
	raft.RuleSnapshotKeepsSuffix:       {severalEntries},
	raft.RuleCommitsBeforeConfigChange: {exactlyNodes(4), singleChanges},
	raft.RuleOneChangeAtATime:          {exactlyNodes(3), singleChanges},
	raft.RuleAppliesConfigOnAppend:     {exactlyNodes(3)},
	raft.RuleNeedsBothMajorities:       {on(raft.RuleJointConsensus).essential()},
	raft.RuleConfirmsReads:             {readIndex},
	raft.RuleReadsAfterTermCommit:      {readIndex},
	raft.RuleLeaseAllowsForDrift:       {readIndex, leaseReads, {Kind: SlowClock, Max: 91}},
	raft.RuleLeaseEndsWithTransfer:     {readIndex, leaseReads},
	raft.RuleAcksAfterFlush:            {bufferedDisk},
	raft.RuleVotesAfterFlush:           {bufferedDisk},
	raft.RuleAcksInOrder:               {bufferedDisk, pipelining},
}

// Of returns the needs of a rule's bug. The caller must not modify the result.
func Of(rule raft.RuleID) []Need { return byRule[rule] }

// IsMetBy reports whether the cluster-wide settings in c, and the clock of N-1, meet the need.
func (n Need) IsMetBy(c sim.Config) bool {
	switch n.Kind {
	case Nodes:
		return n.includes(c.Nodes)
	case BatchSize:
		return n.includes(c.Rules.MaxEntries)
	case RuleOn, RuleOff:
		return sim.RulesByName(c.Rules)[n.Rule] == (n.Kind == RuleOn)
	case BufferedDisk:
		return c.Disk.Buffered
	case SlowClock:
		perMille := int(c.Overrides[1].ClockPerMille) // The speed is 0 if N-1 has no overrides.
		const perMillePerPercent = 10
		return perMille > 0 && perMille <= n.Max*perMillePerPercent
	}
	panic("needs: unknown kind " + n.Kind)
}

func (n Need) includes(value int) bool { return value >= n.Min && (n.Max == 0 || value <= n.Max) }

// String returns a setting that meets the need, such as "5 nodes" or "maxEntries=1".
func (n Need) String() string {
	switch n.Kind {
	case Nodes:
		return fmt.Sprintf("%d nodes", n.Min)
	case BatchSize:
		return fmt.Sprintf("maxEntries=%d", n.Min)
	case RuleOn, RuleOff:
		return fmt.Sprintf("%s=%t", n.Rule, n.Kind == RuleOn)
	case BufferedDisk:
		return "disk latency"
	case SlowClock:
		return fmt.Sprintf("a clock speed of %d%% on N-1", n.Max)
	}
	panic("needs: unknown kind " + n.Kind)
}
