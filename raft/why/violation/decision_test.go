package violation_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/trace"
	"raftplay/raft/why/violation"
	"raftplay/scenarios/lang"
)

const (
	votesForOutdatedLog = `votes for .*its own log ends with`
	lacksMajority       = `(becomes leader|commits) .*(not a majority|no majority)`
	sentBeforeFlush     = `(acknowledges|votes for|sends|becomes leader) .*not yet on its disk`
	startsChange        = `(appends entry .*configuration|starts to add) .*`
	servesRead          = `(answers a read|gives .* the read index|starts a read) .*`
)

// decisions maps each rule to a pattern for the decisions that it changes. It is an independent check of the rules that
// package violation says an effect breaks.
var decisions = map[string]string{
	"votesOncePerTerm":          `votes for .*already voted for`,
	"voteComparesLogs":          votesForOutdatedLog,
	"voteComparesTerms":         votesForOutdatedLog,
	"voteComparesCommitIndex":   votesForOutdatedLog,
	"sendsLastEntryTerm":        `sends .* with lastLogTerm \d+, although its log`,
	"electionNeedsMajority":     lacksMajority,
	"commitNeedsMajority":       lacksMajority,
	"needsBothMajorities":       lacksMajority,
	"countsCurrentVotesOnly":    `counts the vote .*that vote is from term`,
	"countsVotersOnce":          `counts the .*already counted|` + lacksMajority,
	"stepsDown":                 `remains leader, although it moves`,
	"rejectsStaleLeaders":       `(accepts|treats) .*is from term`,
	"checksPrevLog":             `accepts AppendEntries .*must follow`,
	"truncatesConflicts":        `keeps entry .*sent an entry from term`,
	"truncatesTail":             `keeps entr.*conflicts with`,
	"keepsMatchingEntries":      `deletes entr.*conflict`,
	"truncatesBeforeRejecting":  `deletes entr.*(conflict|does not accept)`,
	"snapshotKeepsSuffix":       `deletes entr.*the snapshot`,
	"leaderAppendOnly":          `(deletes|loses) entr.*it is the leader`,
	"clampsCommit":              `considers .* committed, although .*only through`,
	"reportsMatchedOnly":        `(acknowledges|decides to acknowledge) .*only through`,
	"matchIndexFromRequest":     `records that .*reaches only index|` + lacksMajority, // A leader that removes itself clears matchIndex at once.
	"countsCurrentAcksOnly":     `records that .*is from term`,
	"keepsProgress":             `records that .*has not acknowledged`,
	"commitsOwnTermOnly":        `commits .* by counting replicas, although its own term`,
	"appliesCommittedOnly":      `applies .*its commit index is`,
	"exactlyOnce":               `(applies|stores) .*the same request`,
	"persistsTerm":              `falls back .* when it crashes`,
	"persistsVote":              `forgets its vote .* when it crashes`,
	"persistsLog":               `loses entr.* when it crashes`,
	"keepsVoteOnStepDown":       `forgets its vote .*stays in that term`,
	"keepsOldVote":              `becomes a candidate .*does not record`,
	"ignoresOldSnapshots":       `replaces its state machine .*is already`,
	"commitsBeforeConfigChange": startsChange + `an entry from its own term`,
	"oneChangeAtATime":          startsChange + `(the previous change|still adding)`,
	"appliesConfigOnAppend":     `(keeps|switches to) the configuration .*its log has`,
	"confirmsReads":             servesRead + `no majority has confirmed`,
	"readsAfterTermCommit":      servesRead + `an entry from its own term`,
	"leaseEndsWithTransfer":     servesRead + `transfer leadership`,
	"leaseAllowsForDrift":       `extends its lease until \d+ ms instead of`,
	"leaderStickiness":          `votes for|moves to term|replies to RequestVote`,
	"acksAfterFlush":            sentBeforeFlush,
	"votesAfterFlush":           sentBeforeFlush,
	"acksInOrder":               sentBeforeFlush,
}

// isIndirect reports whether c names a rule without claiming that the decision is unsafe for the rule's reason.
func isIndirect(c violation.Cause) bool {
	return strings.Contains(c.Summary, ". The violation in this run depends on what the node does in this event.")
}

// checkDecision returns a problem if a cause gives a rule's reason for a decision that the reason is not about, or
// if it objects to a decision without giving the reason.
func checkDecision(c violation.Cause) string {
	if c.Rule == nil || c.Event == 0 {
		return ""
	}
	rule, _ := raft.RuleByName(c.Rule.Name)
	if rule.WhyUnsafe == "" {
		return ""
	}
	decision, _, hasReason := strings.Cut(c.Summary, ". "+rule.WhyUnsafe)
	if isIndirect(c) {
		if hasReason || strings.Contains(c.Summary, ", although") {
			return "the indirect cause objects to the decision"
		}
		return ""
	}
	if !hasReason || strings.Contains(decision, ". ") {
		return "the second sentence of the cause is not the rule's reason"
	}
	pattern := decisions[rule.Name]
	if !regexp.MustCompile(fmt.Sprintf(`^%s (%s)`, c.Node, pattern)).MatchString(decision) {
		return fmt.Sprintf("the cause does not start with the decision %q", pattern)
	}
	return ""
}

// decisionClaims checks the values in the descriptions of decisions.
var decisionClaims = compileClaims(map[string]func(m moment) bool{
	`^@ votes for @ in term #, although it already voted for @`: func(m moment) bool {
		return int(m.old(1).CurrentTerm) == m.number(3) && int(m.old(1).VotedFor) == m.number(4) && m.number(2) != m.number(4)
	},
	`^@ [^.]*its (?:own )?log ends with entry &`: func(m moment) bool {
		return int(m.old(1).Log.LastIndex()) == m.number(2) && m.has(m.old(1), 2, true)
	},
	`^@ [^.]*the log of @ ends with entry &`: func(m moment) bool {
		request := m.journal.Message(m.event.Message)
		return int(request.From) == m.number(2) && int(request.LastLogIndex) == m.number(3) && int(request.LastLogTerm) == m.number(4)
	},
	`^@ [^.]*its own term (?:is )?#`: func(m moment) bool { return int(m.node(1).CurrentTerm) == m.number(2) },
	`^@ [^.]*(?:vote|message|acknowledgment) is from term #`: func(m moment) bool {
		return int(m.journal.Message(m.event.Message).Term) == m.number(2) && m.number(2) < int(m.node(1).CurrentTerm)
	},
	`^@ [^.]*checks its log only through index #`: func(m moment) bool {
		request := m.journal.Message(m.event.Message)
		return int(request.PrevLogIndex)+len(request.Entries) == m.number(2)
	},
	`^@ records that @ has replicated the log through index #`: func(m moment) bool {
		return int(m.node(1).Progress[m.number(2)].MatchIndex) == m.number(3)
	},
	`^@ commits entry & \((.*?)\)[^.]*that entry is only on (.*?), which`: func(m moment) bool {
		for _, id := range (raft.FirstNodes(len(m.after.Nodes)-1) &^ nodesIn(m.groups[5])).IDs() {
			// A second leader of the term, or a forced configuration, can create another entry with the same index and term.
			if n := &m.after.Nodes[id]; m.has(n, 2, false) && contentOf(n.Log.EntriesFrom(raft.Index(m.number(2)))[0]) == m.groups[4] {
				return false
			}
		}
		return true
	},
	`^@ [^.]*previous change, in entry #`: func(m moment) bool {
		// A leader appends a client's change before it commits anything in that event.
		isRequest := m.event.Kind == trace.Handle && m.journal.Message(m.event.Message).Type == raft.ClientRequest
		return int(m.node(1).CommitIndex) < m.number(2) || isRequest && int(m.old(1).CommitIndex) < m.number(2)
	},
	`^@ [^.]*acknowledgment reaches only index #`: func(m moment) bool {
		return int(m.journal.Message(m.event.Message).MatchIndex) == m.number(2)
	},
	`^@ keeps entry &`:                     func(m moment) bool { return m.has(m.old(1), 2, true) && m.has(m.node(1), 2, true) },
	`^@ [^.]*its commit index is #`:        func(m moment) bool { return int(m.node(1).CommitIndex) == m.number(2) },
	`^@ [^.]*not yet on its disk`:          func(m moment) bool { return m.node(1).Disk.Writes > 0 },
	`^@ [^.]*does not record its vote for`: func(m moment) bool { return m.node(1).VotedFor != m.node(1).ID },
})

// contentOf returns the words with which an explanation describes the content of x.
func contentOf(x raft.Entry) string {
	switch x.Kind {
	case raft.CommandEntry:
		return x.Command
	case raft.ConfigurationEntry:
		return "configuration " + x.Command
	default:
		return x.Kind.Info().Label
	}
}

func TestEveryRuleThatAnInvariantDependsOnSaysWhy(t *testing.T) {
	for _, rule := range raft.RuleList {
		isUnsafe := rule.Kind == raft.Safety || rule.Kind == raft.Dialect && rule.CorrectAction != ""
		_, hasDecision := decisions[rule.Name]
		if isUnsafe && !hasDecision || hasDecision != (rule.WhyUnsafe != "") {
			t.Errorf("%s needs both a WhyUnsafe and a pattern for its decision", rule.Name)
		}
	}
}

func TestRootCauseOfFigure8(t *testing.T) {
	s, err := lang.Load("commitsOwnTermOnly")
	const want = "N-1 commits entry 2 from term 1 (set x 1) by counting replicas, although its own term is 3. " +
		"A node whose last entry has a later term can still be elected and overwrite it, even on a majority."
	if got := explainRun(t, violation.RunOf(play(t, s, err)))[0].Cause.Summary; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
