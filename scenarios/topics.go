package scenarios

import "slices"

// LessonTopics lists the rules and invariants that one built-in scenario teaches.
type LessonTopics struct {
	Scenario string   `json:"scenario"`
	Topics   []string `json:"topics"`
}

// Topics assigns each invariant and each safety rule to the scenario that teaches it. Topics that no
// lesson covers, such as snapshots and membership changes, belong to a worked example. The rules of
// other Raft dialects are not listed.
var Topics = []LessonTopics{
	{"first-election", []string{"Election Safety", "electionNeedsMajority", "countsVotersOnce"}},
	{"split-vote", []string{"votesOncePerTerm", "countsCurrentVotesOnly", "keepsVoteOnStepDown"}},
	{"log-replication", []string{"Leader Append-Only", "State Machine Safety", "Commit Never Goes Back", "leaderAppendOnly", "commitNeedsMajority", "appliesCommittedOnly", "countsCurrentAcksOnly"}},
	{"slow-follower", []string{"checksPrevLog", "matchIndexFromRequest", "reportsMatchedOnly"}},
	{"leader-crash", []string{"Terms Never Go Back", "persistsTerm", "persistsVote", "persistsLog"}},
	{"who-may-win", []string{"Leader Completeness", "voteComparesLogs", "voteComparesTerms", "sendsLastEntryTerm"}},
	{"log-repair", []string{"Log Matching", "truncatesConflicts", "truncatesTail", "keepsMatchingEntries", "clampsCommit"}},
	{"stale-leader", []string{"Linearizable", "stepsDown", "rejectsStaleLeaders"}},
	{"client-asks-again", []string{"exactlyOnce", "sessions"}},
	{"commit-rule", []string{"commitsOwnTermOnly"}},
	{"early-change", []string{"commitsBeforeConfigChange"}},
	{"joint-consensus", []string{"needsBothMajorities"}},
	{"leases", []string{"leaseAllowsForDrift", "leaseEndsWithTransfer"}},
	{"new-server", []string{"Configuration Agreement", "oneChangeAtATime", "appliesConfigOnAppend"}},
	{"reads", []string{"confirmsReads", "readsAfterTermCommit"}},
	{"slow-disk", []string{"acksAfterFlush", "votesAfterFlush", "acksInOrder"}},
	{"snapshot-for-a-follower", []string{"State Never Goes Back", "snapshotKeepsSuffix", "ignoresOldSnapshots"}},
}

// LessonForTopic returns the name of the scenario that teaches a rule or an invariant, or "" if
// there is none.
func LessonForTopic(topic string) string {
	for _, lesson := range Topics {
		if slices.Contains(lesson.Topics, topic) {
			return lesson.Scenario
		}
	}
	return ""
}
