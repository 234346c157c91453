package api

import (
	"slices"
	"strings"

	"raftplay/raft"
)

// A scenario can hide terms, roles, timers and commits. This file marks the parts of the templates
// of notes and messages that the page must then leave out. "[terms:text]" is shown unless terms are
// hidden, and "[!terms:text]" only if they are. See static/js/model/teaching/hidden.js for the details.
// tests/js/model.hidden.test.js fails if a template mentions a concept that is not marked here.

// notesByConcept lists the notes that make no sense without a concept, so that the page omits them entirely.
var notesByConcept = map[string][]string{
	"terms": {
		"higher-term", "pre-vote-stale-term", "vote-stale-term", "vote-old-term", "pre-vote-old-term", "append-stale-term", "prev-conflict",
		"conflict", "reply-old-term", "commit-old-term", "stays-leader", "conflict-ignored", "committed-old-term", "rejected-for-term",
		"conflict-replaced", "snapshot-skipped", "nothing-committed-yet", "timeout-now-old", "read-deferred", "progress-kept",
		"snapshot-rejected", "deviation-votesOncePerTerm", "deviation-voteComparesTerms", "deviation-sendsLastEntryTerm",
		"deviation-countsCurrentVotesOnly", "deviation-rejectsStaleLeaders", "deviation-countsCurrentAcksOnly", "deviation-commitsOwnTermOnly",
		"deviation-persistsTerm", "deviation-keepsVoteOnStepDown", "deviation-commitsBeforeConfigChange", "deviation-readsAfterTermCommit",
		"deviation-checkReplyTerm", "deviation-termInPreVoteReply", "deviation-ignoresOldTimeoutNow", "deviation-keepsOldVote",
	},
	"roles": {
		"higher-term", "not-a-voter", "already-leader", "pre-vote-started", "election-started", "pre-vote-stale-term", "pre-vote-leader-active",
		"pre-vote-log-behind", "pre-vote-granted", "pre-vote-late", "vote-leader-active", "vote-stale-term", "already-voted", "vote-log-behind",
		"vote-granted", "vote-late", "vote-old-term", "vote-counted", "elected", "quorum-lost", "quorum-held", "own-vote-not-counted",
		"votes-miscounted", "pre-vote-old-term", "joint-quorum-lost", "joint-quorum-held", "heartbeat-not-leader", "heartbeat",
		"append-to-leader", "leader-recognized", "conflict", "reply-late", "commit-old-term", "redirected", "no-leader", "stays-leader",
		"elected-without-quorum", "conflict-ignored", "committed-without-quorum", "forced-pre-vote", "forced-election", "pre-vote-won",
		"pre-vote-to-leader", "pre-vote-leader-known", "vote-request-to-leader", "heartbeat-to", "conflict-replaced", "deposed",
		"already-follower", "joint", "last-voter", "catch-up-started", "caught-up", "joint-votes", "configuration-outdated",
		"configuration-unknown", "transfer-target-removed", "learners", "learner-does-not-campaign", "removed-by-snapshot", "already-voter",
		"transfer-not-leader", "transfer-started", "target-behind", "timeout-now", "transfer-superseded", "transfer-aborted", "transferring",
		"read-index-not-leader", "read-round", "read-confirmed", "read-unconfirmed", "pre-vote-lease-guard", "vote-lease-guard",
		"membership-not-leader", "timeout-now-mismatch", "target-replied", "vote-not-follower", "progress-kept", "rejection-from-removed",
		"snapshot-rejected", "read-expired", "lease-bound", "deviation-votesOncePerTerm", "deviation-voteComparesLogs",
		"deviation-electionNeedsMajority", "deviation-countsCurrentVotesOnly", "deviation-keepsMatchingEntries", "deviation-commitNeedsMajority",
		"deviation-persistsVote", "deviation-countsVotersOnce", "deviation-keepsVoteOnStepDown", "deviation-needsBothMajorities",
		"deviation-confirmsReads", "deviation-votesAfterFlush", "deviation-strictTimerReset", "deviation-learnerCatchUp",
		"deviation-voteComparesCommitIndex", "deviation-keepsOldVote",
	},
	"timers": {
		"transfer-aborted", "read-expired", "deviation-strictTimerReset",
	},
	"commits": {
		"commit-old-term", "committed-without-quorum", "committed-old-term", "snapshot-old", "duplicate-change", "nothing-committed-yet",
		"joint-committed", "leader-removed", "configuration-outdated", "demotion-sent", "removed-by-snapshot", "leader-demoted", "read-deferred",
		"duplicate-append", "deviation-clampsCommit", "deviation-commitsOwnTermOnly",
		"deviation-appliesCommittedOnly", "deviation-commitsBeforeConfigChange", "deviation-oneChangeAtATime", "deviation-readsAfterTermCommit",
	},
}

// notePhrases holds the phrases of notes that have optional parts. Each one replaces the same phrase without marks.
var notePhrases = []string{
	"[terms:/t{1}]",
	"[terms:/t{3}]",
	"restarts[roles: as a follower] with [terms:term {0} and ]last index",
	"loses its disk, including its [terms,roles:term, vote and ]log",
	"pre-votes[terms: for term {0} without incrementing its term]",
	"pre-votes[terms: in term {0}]",
	"candidate[terms: in term {0}]",
	"leader[terms: in term {0}]",
	"leader[terms: of term {0}]",
	"leader[terms: of term {1}]",
	"voted for {n0}[terms: in term {1}]",
	"steps down[terms: in term {0}]",
	"step down[terms: and stays in term {0}]",
	"[terms: from term {0}] ignored: no longer",
	"[commits:commits][!commits:may apply] entry {0}[terms,roles:, which is from the current term and recorded as stored on a majority]",
	"learns that [commits:entry {0} is committed][!commits:it may apply entry {0}][roles,commits:, because the leader's commit index is {1}]",
	"[commits:commitNeedsMajority is off: ]",
	"[roles:leaderAppendOnly is off: ]",
	"[roles:voteComparesTerms is off: ]",
}

// messagePhrases is like notePhrases, but for the templates of messages.
var messagePhrases = []string{
	"[terms: t{term}]",
	"[terms:/t{lastLogTerm}]",
	"[terms:/t{prevLogTerm}]",
	"[terms:/t{conflictTerm}]",
	"[roles:It asks whether {from} could win an election[terms: for term {term}].]",
	"[roles:It asks for a vote[terms: in term {term}].]",
	"[roles:The vote is {ok granted|rejected}[terms: in term {term}].]",
	"[roles:The pre-vote is {ok granted|rejected}.]",
	"[roles:Vote {ok granted|rejected}]",
	"[roles:Pre-vote {ok granted|rejected}]",
	"It is a heartbeat[commits:, and it carries commit index {leaderCommit}].",
	"[commits: · commit {leaderCommit}]",
	"[commits:commit {leaderCommit}]",
	"log matched[roles: the leader’s] through",
	"was rejected[terms: because its term is older than term {term}]",
	"[terms: · stale term]",
	"[terms:stale term]",
	"[roles:It tells the receiver to start an election at once.]",
	"[roles:It acknowledges the leadership transfer.]",
	"[roles:starts an election]",
	"[roles: · not the leader]",
	"[roles:not the leader]",
}

var (
	noteMarker    = newPhraseMarker(notePhrases)
	messageMarker = newPhraseMarker(messagePhrases)
)

// newPhraseMarker returns a replacer that adds the marks of phrases to a template.
func newPhraseMarker(phrases []string) *strings.Replacer {
	var pairs []string
	for _, phrase := range phrases {
		pairs = append(pairs, removeMarks(phrase), phrase)
	}
	return strings.NewReplacer(pairs...)
}

// removeMarks returns the wording of a marked template when no concept is hidden. It replaces a mark such as
// "[terms:text]" with its text, and drops a negated mark such as "[!terms:text]".
func removeMarks(template string) string {
	for {
		start := strings.LastIndex(template, "[")
		if start < 0 {
			return template
		}
		part, rest, _ := strings.Cut(template[start+1:], "]")
		concepts, text, _ := strings.Cut(part, ":")
		if strings.HasPrefix(concepts, "!") {
			text = ""
		}
		template = template[:start] + text + rest
	}
}

// markNote returns the template of k with the parts that depend on a concept marked.
func markNote(k *raft.NoteKind) string {
	var concepts []string
	for concept, names := range notesByConcept {
		if slices.Contains(names, k.Name) {
			concepts = append(concepts, concept)
		}
	}
	text := noteMarker.Replace(k.Text)
	if len(concepts) == 0 {
		return text
	}
	slices.Sort(concepts)
	return "[" + strings.Join(concepts, ",") + ":" + text + "]"
}
