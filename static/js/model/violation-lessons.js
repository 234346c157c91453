// Maps each rule and each invariant to the scenario that teaches it. Topics that no lesson covers, such as snapshots
// and membership changes, map to a worked example.

/**
 * The rules and invariants that each scenario teaches, by scenario name. The rules of other Raft dialects are not
 * listed, so they use the entry of the violated invariant.
 * @internal
 * @type {Record<string, string[]>}
 */
export const TOPICS = {
  'first-election': ['Election Safety', 'electionNeedsMajority', 'countsVotersOnce'],
  'split-vote': ['votesOncePerTerm', 'countsCurrentVotesOnly', 'keepsVoteOnStepDown'],
  'log-replication': [
    'Leader Append-Only',
    'State Machine Safety',
    'Commit Never Goes Back',
    'leaderAppendOnly',
    'commitNeedsMajority',
    'appliesCommittedOnly',
    'countsCurrentAcksOnly',
  ],
  'slow-follower': ['checksPrevLog', 'matchIndexFromRequest', 'reportsMatchedOnly'],
  'leader-crash': ['Terms Never Go Back', 'persistsTerm', 'persistsVote', 'persistsLog'],
  'who-may-win': ['Leader Completeness', 'voteComparesLogs', 'voteComparesTerms', 'sendsLastEntryTerm'],
  'log-repair': ['Log Matching', 'truncatesConflicts', 'truncatesTail', 'keepsMatchingEntries', 'clampsCommit'],
  'stale-leader': ['Linearizable', 'stepsDown', 'rejectsStaleLeaders'],
  'client-asks-again': ['exactlyOnce', 'sessions'],
  'commit-rule': ['commitsOwnTermOnly'],
  'early-change': ['commitsBeforeConfigChange'],
  'joint-consensus': ['needsBothMajorities'],
  leases: ['leaseAllowsForDrift', 'leaseEndsWithTransfer'],
  'new-server': ['Configuration Agreement', 'oneChangeAtATime', 'appliesConfigOnAppend'],
  reads: ['confirmsReads', 'readsAfterTermCommit'],
  'slow-disk': ['acksAfterFlush', 'votesAfterFlush', 'acksInOrder'],
  'snapshot-for-a-follower': ['State Never Goes Back', 'snapshotKeepsSuffix', 'ignoresOldSnapshots'],
}

/** @param {string} topic */
const findScenario = topic => Object.keys(TOPICS).find(name => TOPICS[name].includes(topic))

/**
 * Returns the name of the scenario that teaches `rule`, or otherwise the one that teaches `invariant`.
 * @param {string} invariant
 * @param {string} [rule]
 */
export const findLessonForViolation = (invariant, rule = '') => findScenario(rule) ?? findScenario(invariant)
