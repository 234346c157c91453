// The pseudocode of the handlers in raft/election.go, append.go, replication.go and client.go. pseudocode.js describes
// the format. TestEveryExplanationIsTrue in tests/faults fails if a handler and its table disagree.

import { isForcedElection } from '../text/format.js'
import { CANDIDATE, FOLLOWER, LEADER, PRE_CANDIDATE } from '../journal/types.js'

/** @import { Handler, Statement } from './pseudocode.js' */
/** @import { Variables } from './pseudocode-values.js' */

/**
 * The notes about the consequences of sending, storing and applying entries and of stepping
 * down. They select no branch.
 */
export const SIDE_EFFECT_NOTES = [
  ...['entry-queued', 'snapshot-needed', 'retained-entries-sent', 'timeout-now', 'awaiting-flush'],
  ...['responded', 'duplicate-request', 'registered', 'session-expired', 'already-acknowledged', 'no-session'],
  ...['compacted', 'compacted-retaining', 'membership-changed', 'joint', 'learners', 'catch-up-round'],
  ...['removed', 'removal-sent', 'demotion-sent', 'leader-recognized', 'deposed', 'redirected', 'no-leader'],
  ...['read-round', 'read-confirmed', 'read-lease', 'read-unconfirmed', 'read-follower', 'read-expired'],
  ...['read-index-requested', 'read-index-resent', 'read-index-sent', 'read-index-not-leader'],
]

const COMMIT_NOTES = ['committed', 'committed-old-term', 'committed-without-quorum']
const CONFLICT_NOTES = ['conflict', 'conflict-ignored', 'conflict-replaced']
const VOTE_TALLY_NOTES = ['vote-counted', 'joint-votes', 'votes-miscounted']

/** @param {number[][]} tally */
const isMajority = tally => tally.length > 0 && tally.every(([count, of]) => 2 * count > of)

/** @param {Variables} v */
const describeMajority = v => (v.voterSets.length > 1 ? 'both majorities' : 'a majority')

/**
 * @param {Variables} v
 * @returns {string} the action that rejects a request
 */
const reject = v =>
  v.rules.strictTimerReset || v.role === LEADER ? 'reject' : 'reset the election timer anyway and reject'

/**
 * @param {Variables} v
 * @returns {string} what an AppendEntries carries
 */
function describeRequest({ entries, message, lastSent }) {
  if (entries.length === 0) return 'the heartbeat'
  return entries.length === 1 ? `entry ${lastSent}` : `entries ${message.prevLogIndex + 1}–${lastSent}`
}

/** @type {Statement} */
const ADOPT_TERM = {
  if: 'term {message.term} > currentTerm {currentTerm}',
  do: 'adopt the term',
  test: v => v.message.term > v.currentTerm,
  notes: ['higher-term message.term currentTerm', 'stays-leader message.term currentTerm'],
  update: v => {
    const staysLeader = v.role === LEADER && !v.rules.stepsDown
    if (staysLeader || v.role === FOLLOWER || !v.rules.keepsOldVote) v.votedFor = 0
    if (!staysLeader) v.role = FOLLOWER
    v.currentTerm = v.message.term
  },
}

/** @type {Statement} */
const ADOPT_TERM_OF_REPLY = {
  ...ADOPT_TERM,
  when: v => v.rules.checkReplyTerm,
  do: v => (v.rules.stepsDown ? 'step down' : 'adopt the term, and step down unless leader'),
  question: v => {
    // A leader that fails to step down can also commit in this event. The question is then about the commit.
    if (v.note(...COMMIT_NOTES)) return ''
    const keepsRole = v.role === FOLLOWER || v.note('stays-leader')
    return keepsRole ? 'Why does {id:node} adopt term {message.term}?' : 'Why does {id:node} step down?'
  },
}

/**
 * Returns the statement that ignores a reply unless the node has the given role.
 * @param {number} role
 * @param {string} name  the role's name
 * @param {string} note  the note that the node records if it ignores the reply
 * @returns {Statement}
 */
const ignoreReplyUnless = (role, name, note) => ({
  if: `role {role:role} ≠ ${name}`,
  do: 'ignore [the reply|it]',
  test: v => v.role !== role,
  notes: [note],
  stops: true,
  question: 'Why does {id:node} ignore the reply?',
})

/**
 * Returns the statement that ignores a reply from an earlier term.
 * @param {string} rule  the rule that enables the check
 * @param {string} note  the note that the node records if it ignores the reply
 * @returns {Statement}
 */
const ignoreOldReply = (rule, note) => ({
  when: v => v.rules[rule],
  if: 'term {message.term} < currentTerm {currentTerm}',
  do: 'ignore [the reply|it]',
  test: v => v.message.term < v.currentTerm,
  notes: [`${note} message.term currentTerm`],
  stops: true,
  question: 'Why does {id:node} ignore the reply?',
})

// Elections.

/**
 * No note gives a vote count with duplicates during joint consensus.
 * @param {Variables} v
 */
const hasUnknownVoteCount = v => !v.rules.countsVotersOnce && v.before.oldVoters

/** @type {Statement} */
const WIN_ELECTION = {
  if: v =>
    v.rules.electionNeedsMajority
      ? `the votes {voteTally:tally} are ${describeMajority(v)}`
      : 'there is any vote {voteTally:tally}',
  do: 'become leader',
  test: v => isMajority(v.voteTally) || !v.rules.electionNeedsMajority,
  notes: ['elected currentTerm', 'elected-without-quorum currentTerm'],
  isUndescribed: hasUnknownVoteCount,
  question: 'Why does {id:node} become leader?',
}

/** @type {Statement[]} */
const START_ELECTION = [
  {
    do: 'become a candidate in [term {nextTerm}|the next term]',
    notes: ['election-started nextTerm', 'forced-election nextTerm', 'pre-vote-won nextTerm'],
    update: v => Object.assign(v, { currentTerm: v.nextTerm, votes: 1 << v.id }),
    // If the node wins at once, the question is about its win.
    question: v => (v.note('elected', 'elected-without-quorum') ? '' : 'Why does {id:node} start an election?'),
  },
  {
    do: v =>
      `${v.rules.keepsOldVote ? 'count its own vote, keep votedFor,' : 'vote for itself'} and reset the election timer`,
  },
  {
    ...WIN_ELECTION,
    // Only a sole voter wins here, so the line would be a distraction in any other cluster.
    when: v => isMajority(v.tally(1 << v.id)) || !v.rules.electionNeedsMajority,
    laterNotes: ['log-truncated', 'progress-kept', 'appended', 'heartbeat', 'commit-old-term', ...COMMIT_NOTES],
    isUndescribed: v => v.after.unflushedWrites && v.rules.votesAfterFlush,
    stops: true,
  },
  {
    do: v =>
      `send RequestVote with last index {log.lastIndex} and ${v.rules.sendsLastEntryTerm ? 'its term {log.lastTerm}' : 'currentTerm {currentTerm}'}`,
  },
]

/** @param {Variables} v */
const isVoter = v => (v.before.voters | v.before.oldVoters) & (1 << v.id)

/** @param {Variables} v */
const startsWithPreVote = v => v.rules.preVote && (!isForcedElection(v.event) || v.rules.preVotesWhenForced)

/** @type {Statement[]} */
const ELECTION_TIMEOUT = [
  {
    if: 'role {role:role} = leader',
    test: v => v.role === LEADER,
    // A leader that is told to start an election records that note even with check-quorum.
    isUndescribed: v => v.rules.checkQuorum && v.note('already-leader'),
    stops: true,
    do: [
      {
        when: v => v.rules.checkQuorum,
        if: v => `the voters heard from {activeTally:tally} are not ${describeMajority(v)}`,
        do: 'step down',
        test: v => !isMajority(v.activeTally),
        notes: ['quorum-lost', 'joint-quorum-lost'],
        stops: true,
        question: 'Why does {id:node} step down?',
        elseQuestion: 'Why does {id:node} remain leader?',
      },
      {
        do: v => (v.rules.checkQuorum ? 'remain leader and start counting again' : 'remain leader'),
        notes: ['quorum-held', 'joint-quorum-held', 'already-leader'],
        question: 'Why does {id:node} not start an election?',
      },
    ],
  },
  {
    if: 'this node is not a voter',
    do: 'do nothing',
    test: v => !isVoter(v),
    notes: ['not-a-voter', 'learner-does-not-campaign'],
    // A node whose removal may be uncommitted still starts elections (diss. §4.2.2).
    isUndescribed: v => (!isVoter(v) && !v.note('not-a-voter', 'learner-does-not-campaign')) || hasUnknownVoteCount(v),
    stops: true,
    question: 'Why does {id:node} not start an election?',
  },
  {
    when: startsWithPreVote,
    do: 'become a pre-candidate and reset the election timer',
    notes: ['pre-vote-started nextTerm', 'forced-pre-vote nextTerm'],
    update: v => (v.votes = 1 << v.id),
  },
  {
    when: startsWithPreVote,
    if: v => `its own vote {voteTally:tally} is not ${describeMajority(v)}`,
    do: [{ do: 'send PreVote for [term {nextTerm}|the next term]' }],
    test: v => !isMajority(v.voteTally),
    recorded: v => !v.note('pre-vote-won'),
    stops: true,
    question: 'Why does {id:node} ask for pre-votes?',
  },
  ...START_ELECTION,
]

/**
 * Returns the statements that reject a candidate whose log is behind (§5.4.1).
 * @param {string} note  the name of the note that records the rejection
 * @param {Pick<Statement, 'do'|'stops'|'question'>} rejection
 * @returns {Statement[]}
 */
function compareLogs(note, rejection) {
  const shared = {
    ...rejection,
    notes: [`${note} message.lastLogIndex message.lastLogTerm log.lastIndex log.lastTerm`],
    compares: lastEntries,
  }
  const comparesLastEntry = (/** @type {Variables} */ v) => v.rules.voteComparesLogs && !v.rules.voteComparesCommitIndex

  return [
    {
      ...shared,
      when: v => comparesLastEntry(v) && v.rules.voteComparesTerms,
      if: 'lastLogTerm {message.lastLogTerm} < own last term {log.lastTerm}',
      test: v => v.message.lastLogTerm < v.log.lastTerm,
      // The next statement has the same note, so only the terms in its arguments tell the two apart.
      recorded: (_, args = []) => {
        const [, candidateTerm, , ownTerm] = args
        return candidateTerm !== ownTerm
      },
    },
    {
      ...shared,
      when: comparesLastEntry,
      if: v =>
        `${v.rules.voteComparesTerms ? 'tied and ' : ''}lastLogIndex {message.lastLogIndex} < own {log.lastIndex}`,
      test: v => {
        const isTied = v.message.lastLogTerm === v.log.lastTerm || !v.rules.voteComparesTerms
        return isTied && v.message.lastLogIndex < v.log.lastIndex
      },
    },
    {
      ...shared,
      when: v => v.rules.voteComparesLogs && v.rules.voteComparesCommitIndex,
      if: 'lastLogIndex {message.lastLogIndex} < commitIndex {commitIndex} or lastLogTerm {message.lastLogTerm} < that entry’s term {committedTerm}',
      test: v => v.message.lastLogIndex < v.commitIndex || v.message.lastLogTerm < v.committedTerm,
    },
  ]
}

/**
 * @param {Variables} v
 * @returns the entries that a voter compares
 */
function lastEntries(v) {
  const index = v.rules.voteComparesCommitIndex ? v.commitIndex : v.log.lastIndex
  return v.rules.voteComparesLogs ? v.compareWithSender(index, v.message.lastLogIndex, v.message.lastLogTerm) : []
}

/** @param {Variables} v */
function describeActiveLeader(v) {
  if (v.role === LEADER) return 'this node is the active leader'
  if (!v.hasActiveLeader) return 'a leader is still active'
  return v.before.leader
    ? 'a leader {before.leader:node} is still active[, until {before.contactUntil:time},|]'
    : 'a leader’s lease may be valid[ until {before.contactUntil:time}|]'
}

const REJECT_PRE_VOTE = {
  do: (/** @type {Variables} */ v) => (v.rules.termInPreVoteReply ? 'reject' : 'reject without giving a term'),
  stops: true,
  question: 'Why does {id:node} reject the pre-vote?',
}

/** @type {Statement[]} */
const PRE_VOTE = [
  {
    ...REJECT_PRE_VOTE,
    if: 'proposed term {message.term} ≤ currentTerm {currentTerm}',
    test: v => v.message.term <= v.currentTerm,
    notes: ['pre-vote-stale-term message.term currentTerm'],
  },
  {
    ...REJECT_PRE_VOTE,
    when: v => !v.message.forced && v.rules.stickyWithoutTimeout && v.role !== LEADER,
    if: 'a leader {before.leader:node} is known',
    test: v => v.before.leader,
    notes: ['pre-vote-leader-known before.leader'],
  },
  {
    ...REJECT_PRE_VOTE,
    when: v => !v.message.forced,
    if: describeActiveLeader,
    test: v => v.role === LEADER || v.hasActiveLeader,
    notes: ['pre-vote-to-leader', 'pre-vote-leader-active before.leader before.contactUntil', 'pre-vote-lease-guard'],
  },
  ...compareLogs('pre-vote-log-behind', REJECT_PRE_VOTE),
  {
    do: 'grant the pre-vote, but keep term and votedFor',
    notes: ['pre-vote-granted message.lastLogIndex message.lastLogTerm log.lastIndex log.lastTerm'],
    question: 'Why does {id:node} grant the pre-vote?',
    compares: lastEntries,
  },
]

const REJECT_VOTE = { do: reject, stops: true, question: 'Why does {id:node} not vote for {message.from:node}?' }

/** @param {Variables} v */
function describeNewTerm({ rules }) {
  const vote = rules.keepsOldVote ? 'clear a follower’s votedFor' : 'clear votedFor'
  return `adopt the term, ${vote}, step down${rules.stepsDown ? '' : ' unless leader'}`
}

/** @type {Statement[]} */
const REQUEST_VOTE = [
  {
    when: v => v.rules.leaderStickiness && !v.message.forced,
    if: describeActiveLeader,
    do: 'ignore the request',
    test: v => v.role === LEADER || v.hasActiveLeader,
    notes: ['vote-request-to-leader', 'vote-leader-active before.leader before.contactUntil', 'vote-lease-guard'],
    stops: true,
    question: 'Why does {id:node} ignore {message.from:node}?',
  },
  {
    ...REJECT_VOTE,
    if: 'term {message.term} < currentTerm {currentTerm}',
    test: v => v.message.term < v.currentTerm,
    notes: ['vote-stale-term message.term currentTerm'],
  },
  { ...ADOPT_TERM, do: [{ do: describeNewTerm }] },
  {
    ...REJECT_VOTE,
    when: v => v.rules.votesOncePerTerm,
    if: v => `votedFor {votedFor:node} is ${v.rules.keepsOldVote ? 'any node' : 'another node'}`,
    test: v => v.votedFor && (v.votedFor !== v.message.from || v.rules.keepsOldVote),
    notes: ['already-voted votedFor currentTerm'],
  },
  {
    ...REJECT_VOTE,
    when: v => v.rules.onlyFollowersVote,
    if: 'role {role:role} ≠ follower',
    test: v => v.role !== FOLLOWER,
    notes: ['vote-not-follower'],
  },
  ...compareLogs('vote-log-behind', REJECT_VOTE),
  {
    do: 'vote for [{message.from:node}|the candidate] and reset the election timer',
    notes: ['vote-granted message.lastLogIndex message.lastLogTerm log.lastIndex log.lastTerm'],
    question: 'Why does {id:node} vote for {message.from:node}?',
    compares: lastEntries,
  },
]

/**
 * Returns the statements that handle a rejected vote and count a granted one.
 * @param {string} vote  the name of what the candidate asked for
 * @returns {Statement[]}
 */
const countVote = vote => [
  {
    if: `the ${vote} was rejected`,
    do: 'keep waiting',
    test: v => !v.message.ok,
    notes: VOTE_TALLY_NOTES,
    recorded: (v, args) => args && !v.message.ok,
    stops: true,
    question: `Why does {id:node} not gain a ${vote}?`,
  },
  {
    do: v =>
      `count the ${vote}[ of {message.from:node}|], ${v.rules.countsVotersOnce ? 'once per voter' : 'even a duplicate'}`,
    notes: VOTE_TALLY_NOTES,
    update: v => (v.votes |= 1 << v.message.from),
  },
]

/** @type {Statement[]} */
const PRE_VOTE_REPLY = [
  {
    ...ADOPT_TERM_OF_REPLY,
    if: 'rejected and term {message.term} > own {currentTerm}',
    test: v => !v.message.ok && v.message.term > v.currentTerm,
  },
  ignoreReplyUnless(PRE_CANDIDATE, 'pre-candidate', 'pre-vote-late'),
  {
    if: 'granted and term {message.term} ≠ next term {nextTerm}',
    do: 'ignore [the reply|it]',
    test: v => v.message.ok && v.message.term !== v.nextTerm,
    notes: ['pre-vote-old-term message.term nextTerm'],
    stops: true,
    question: 'Why does {id:node} ignore the reply?',
  },
  ...countVote('pre-vote'),
  {
    if: v => `the pre-votes {voteTally:tally} are ${describeMajority(v)}`,
    do: START_ELECTION,
    test: v => isMajority(v.voteTally),
    isUndescribed: hasUnknownVoteCount,
    question: 'Why does {id:node} start an election?',
    elseQuestion: 'Why does {id:node} not start an election yet?',
  },
]

/** @type {Statement[]} */
const REQUEST_VOTE_REPLY = [
  ADOPT_TERM_OF_REPLY,
  ignoreReplyUnless(CANDIDATE, 'candidate', 'vote-late'),
  ignoreOldReply('countsCurrentVotesOnly', 'vote-old-term'),
  ...countVote('vote'),
  {
    ...WIN_ELECTION,
    elseQuestion: 'Why is {id:node} not the leader yet?',
    do: [
      { do: 'become leader[ of term {currentTerm}|]' },
      {
        when: v => !v.rules.leaderAppendOnly,
        do: 'delete any entries after commitIndex {commitIndex}',
        laterNotes: ['log-truncated'],
      },
      {
        do: v =>
          v.rules.keepsProgress
            ? 'reuse any nextIndex from its last term as leader'
            : 'point each nextIndex just past its own log',
        laterNotes: ['progress-kept'],
      },
      {
        do: v => (v.rules.leaderNoOp ? 'append a no-op and send it to the followers' : 'send heartbeats'),
        notes: ['appended', 'heartbeat'],
        laterNotes: ['commit-old-term', ...COMMIT_NOTES],
      },
    ],
  },
]

// Replication and commitment.

/**
 * @param {Variables} v
 * @returns the entries of the consistency check
 */
const previousEntries = v =>
  v.rules.checksPrevLog
    ? v.compareWithSender(v.message.prevLogIndex, v.message.prevLogIndex, v.message.prevLogTerm)
    : []

/**
 * @param {Variables} v
 * @param {number} index
 */
const deleteFrom = (v, index) => v.log.truncate(Math.min(v.log.lastIndex, Math.max(index - 1, v.log.snapshotIndex)))

const REJECT_ENTRIES = {
  stops: true,
  question: (/** @type {Variables} */ v) => `Why does {id:node} reject ${describeRequest(v)}?`,
}

/**
 * @param {Variables} v
 * @returns {string} the question about the entries that a node deletes against Raft's rules, or '' if it deletes none
 */
function whyDeleted(v) {
  const [first, last] = v.note('log-truncated') ?? []
  // A node that stores the same entries again has not deviated, so the event's reason is about something else.
  const deviates = v.note('deviation-keepsMatchingEntries', 'deviation-truncatesBeforeRejecting')
  if (!first || !deviates) return ''
  return `Why does {id:node} delete ${first < last ? `entries ${first}–${last}` : `entry ${last}`}?`
}

/** @param {Variables} v */
const whyAccepted = v => `Why does {id:node} accept ${describeRequest(v)}?`

/** @param {Variables} v */
function whyAcknowledged(v) {
  const keepsTermAndRole = v.before.term === v.after.term && v.before.role === v.after.role
  const storesNothing = v.note('already-stored', 'heartbeat-received')
  return storesNothing && keepsTermAndRole ? 'Why does {id:node} store nothing?' : whyAccepted(v)
}

/**
 * @param {Variables} v
 * @returns {string} what a follower does about an entry that conflicts with the leader's
 */
function describeRepair({ rules }) {
  if (!rules.truncatesConflicts) return 'keep it anyway'
  return rules.truncatesTail
    ? 'delete it and every later entry'
    : 'overwrite it, but keep the entries beyond the request'
}

/** @param {Variables} v */
function describeStoring(v) {
  if (!v.rules.keepsMatchingEntries || v.note(...CONFLICT_NOTES)) return ''
  if (!v.rules.truncatesConflicts) return ', keeping any that conflict'
  return v.rules.truncatesTail ? ', replacing any that conflict' : ', overwriting only the conflicts'
}

/** @param {Variables} v */
const describeApplying = v => (v.rules.appliesCommittedOnly ? 'apply committed entries' : 'apply all entries')

/** @type {Statement[]} */
const APPEND_ENTRIES = [
  {
    when: v => v.rules.truncatesBeforeRejecting && v.role === FOLLOWER,
    if: 'prevLogIndex {message.prevLogIndex} = 0',
    do: 'delete the whole log',
    test: v => v.message.prevLogIndex === 0,
    recorded: v => v.message.prevLogIndex === 0 && (v.note('log-truncated') || v.log.lastIndex === v.log.snapshotIndex),
    laterNotes: ['log-truncated'],
    update: v => deleteFrom(v, 1),
    question: whyDeleted,
  },
  {
    ...REJECT_ENTRIES,
    when: v => v.rules.rejectsStaleLeaders,
    if: 'term {message.term} < currentTerm {currentTerm}',
    do: reject,
    test: v => v.message.term < v.currentTerm,
    notes: ['append-stale-term message.term currentTerm'],
  },
  ADOPT_TERM,
  {
    isRare: true,
    if: 'role {role:role} = leader',
    do: 'ignore the request',
    test: v => v.role === LEADER,
    notes: ['append-to-leader'],
    stops: true,
    question: 'Why does {id:node} ignore {message.from:node}?',
  },
  {
    do: 'follow [{message.from:node}|the sender] and reset the election timer',
    // A former leader takes its postponed snapshot before it checks its log.
    isUndescribed: v => v.rules.onlyFollowersSnapshot && v.note('compacted', 'compacted-retaining'),
  },
  {
    ...REJECT_ENTRIES,
    when: v => v.rules.checksPrevLog,
    if: 'prevLogIndex {message.prevLogIndex} > last index {log.lastIndex}',
    do: v => (v.rules.fastBackup ? 'reject[, and say where the log ends|]' : 'reject'),
    test: v => v.message.prevLogIndex > v.log.lastIndex,
    notes: ['prev-missing message.prevLogIndex log.lastIndex'],
    compares: previousEntries,
  },
  {
    ...REJECT_ENTRIES,
    when: v => v.rules.checksPrevLog && v.message.prevLogIndex >= v.log.snapshotIndex,
    if: 'that entry’s term {ownPrevTerm} ≠ prevLogTerm {message.prevLogTerm}',
    do: v =>
      (v.rules.truncatesBeforeRejecting ? 'delete from there unless it is the last entry, and ' : '') +
      (v.rules.fastBackup ? 'reject[, and say where that term starts|]' : 'reject'),
    test: v => v.ownPrevTerm !== v.message.prevLogTerm,
    notes: ['prev-conflict message.prevLogIndex ownPrevTerm message.prevLogTerm'],
    laterNotes: ['log-truncated'],
    question: v => whyDeleted(v) || REJECT_ENTRIES.question(v),
    compares: previousEntries,
  },
  {
    when: v => v.rules.checksPrevLog && v.message.prevLogIndex < v.log.snapshotIndex,
    do: 'trust that entry, because the snapshot covers it',
  },
  {
    when: v => v.rules.ignoresDuplicateAppend,
    if: 'the first entry is already stored',
    do: 'acknowledge only that entry',
    test: v => v.entries.length > 0 && v.log.term(v.message.prevLogIndex + 1) === v.entries[0].term,
    notes: ['duplicate-append'],
    stops: true,
    question: 'Why does {id:node} store nothing?',
    compares: v => v.compareWithSender(v.message.prevLogIndex + 1, v.message.prevLogIndex + 1, v.entries[0].term),
  },
  {
    when: v => !v.rules.keepsMatchingEntries,
    do: 'delete any entries after prevLogIndex {message.prevLogIndex}',
    laterNotes: ['log-truncated'],
    update: v => deleteFrom(v, v.message.prevLogIndex + 1),
    question: whyDeleted,
  },
  {
    isRare: true,
    if: 'entry {conflict.index} has term {conflict.term} ≠ the leader’s {conflict.newTerm}',
    do: describeRepair,
    test: v => v.conflict,
    notes: CONFLICT_NOTES.map(name => `${name} conflict.index conflict.term conflict.newTerm`),
    laterNotes: ['conflict-ignored'],
    update: v => v.rules.truncatesConflicts && v.rules.truncatesTail && deleteFrom(v, v.conflict?.index ?? Infinity),
    question: v => `Why does {id:node} ${v.rules.truncatesConflicts ? 'replace' : 'keep'} entry {conflict.index}?`,
    compares: v => (v.conflict ? v.compareWithSender(v.conflict.index, v.conflict.index, v.conflict.newTerm) : []),
  },
  {
    do: v => `store new entries {newRange:range}${describeStoring(v)}`,
    test: v => v.newCount > 0,
    notes: ['stored newCount newRange.1'],
    elseNotes: ['already-stored', 'heartbeat-received', 'heartbeat-unchecked'],
    update: v => v.log.append(v.entries.slice(-v.newCount)),
    question: whyAccepted,
    compares: previousEntries,
  },
  {
    do: v =>
      // Without the consistency check, the log can end before the last index sent.
      v.rules.clampsCommit && (v.rules.checksPrevLog || v.lastSent <= v.log.lastIndex)
        ? 'N = min(leaderCommit {message.leaderCommit}, last index sent {lastSent})'
        : 'N = min(leaderCommit {message.leaderCommit}, own last index {log.lastIndex})',
  },
  {
    if: v =>
      `N {learnedIndex} > commitIndex {commitIndex}${v.rules.commitsWholeMessages ? ' and leaderCommit covers the request' : ''}`,
    do: 'raise it to N',
    test: v => v.learnedIndex > v.commitIndex && !(v.rules.commitsWholeMessages && v.message.leaderCommit < v.lastSent),
    notes: ['commit-learned learnedIndex message.leaderCommit'],
    question: 'How does {id:node} learn of the commit?',
    compares: v => [{ node: v.id, index: v.learnedIndex }],
  },
  {
    do: v =>
      `${describeApplying(v)} and ${v.rules.reportsMatchedOnly ? 'reply with success' : 'acknowledge the whole log'}`,
    question: whyAcknowledged,
    compares: previousEntries,
  },
]

/**
 * @param {Variables} v
 * @returns {boolean} whether the node's log has a configuration entry that it has not committed
 */
const isReconfiguring = v => v.log.slice(v.commitIndex + 1).some(entry => entry.kind === 'members')

/** @type {Statement} */
const COMMIT = {
  do: v => `commit[ through N and ${v.rules.appliesCommittedOnly ? 'apply the entries' : 'apply the whole log'}|]`,
  notes: COMMIT_NOTES.map(name => `${name} majorityIndex`),
  question: 'Why does {id:node} commit entry {majorityIndex}?',
  compares: v => v.replicasOf(v.majorityIndex),
}

/**
 * The leader's commit rule (§5.3, §5.4.2).
 * @type {Statement[]}
 */
const ADVANCE_COMMIT = [
  {
    do: v =>
      v.rules.commitNeedsMajority
        ? `N = highest index on ${describeMajority(v)}[ of {reached:indexes}|]`
        : 'N = own last index {log.lastIndex}',
    // raftengine uses another quorum while a node joins or leaves at its own request.
    isUndescribed: v => v.rules.nodesRequestMembership && (v.before.joining || isReconfiguring(v)),
  },
  {
    if: 'N {majorityIndex} > commitIndex {commitIndex}',
    test: v => v.majorityIndex > v.commitIndex,
    // The leader records no note about an entry that it has compacted, or about an old one that lacks a majority.
    isUndescribed: v => {
      const isOldWithoutMajority = !v.rules.commitNeedsMajority && v.majorityTerm !== v.currentTerm
      return v.majorityIndex > v.commitIndex && (v.majorityIndex < v.log.snapshotIndex || isOldWithoutMajority)
    },
    elseQuestion: v =>
      v.commitIndex < v.acknowledgedIndex
        ? 'Why does {id:node} not commit entry {acknowledgedIndex} yet?'
        : 'Why does {id:node} commit nothing new?',
    compares: v => (v.commitIndex < v.acknowledgedIndex ? v.replicasOf(v.acknowledgedIndex) : []),
    do: [
      {
        ...COMMIT,
        when: v => v.rules.commitsOwnTermOnly,
        if: 'entry N’s term {majorityTerm} = currentTerm {currentTerm}',
        test: v => v.majorityTerm === v.currentTerm,
        elseNotes: ['commit-old-term majorityIndex majorityTerm currentTerm'],
        elseQuestion: 'Why does {id:node} not commit entry {majorityIndex} yet?',
      },
      { ...COMMIT, when: v => !v.rules.commitsOwnTermOnly },
    ],
  },
]

/**
 * Returns the template of a leader's retry after a rejection. `[a|b]` reads `a` if the line ran, and `b` if not.
 * @param {Variables} v
 */
function describeRetry(v) {
  if (v.rules.retriesFromLastLog) return 'retry with a single entry[ {retryIndex}|]'
  const summary = v.rules.fastBackup ? 'skip back a whole term and retry' : 'lower nextIndex and retry'
  if (v.retryIndex >= v.nextIndex) return `[retry from index {retryIndex}|${summary}]`
  if (!v.rules.fastBackup || !v.message.conflictIndex) {
    return `[lower nextIndex {nextIndex} to {retryIndex} and retry|${summary}]`
  }
  const distance = v.message.conflictTerm ? 'over term {message.conflictTerm}' : 'to its log’s end'
  return `[skip back ${distance} and retry from {retryIndex}|${summary}]`
}

/**
 * @param {Variables} v
 * @returns {boolean} whether the leader takes a reply to cover more entries than it does
 */
const assumesMatch = v =>
  !v.rules.matchIndexFromRequest &&
  v.log.lastIndex > Math.max(v.message.matchIndex, v.before.matchIndex[v.message.from] ?? 0)

/**
 * @param {Variables} v
 * @returns {boolean} whether the leader handles a successful reply like raftengine
 */
const isOptimistic = v => v.rules.optimisticNextIndex && !assumesMatch(v)

const IGNORE_REJECTION = {
  isRare: true,
  do: 'ignore the rejection',
  stops: true,
  question: 'Why does {id:node} ignore the rejection?',
}

/** @type {Statement[]} */
const APPEND_ENTRIES_REPLY = [
  ADOPT_TERM_OF_REPLY,
  ignoreReplyUnless(LEADER, 'leader', 'reply-late'),
  ignoreOldReply('countsCurrentAcksOnly', 'reply-old-term'),
  {
    if: 'the follower rejected the request',
    test: v => !v.message.ok,
    stops: true,
    do: [
      {
        ...IGNORE_REJECTION,
        if: 'the reason was a stale term',
        test: v => v.message.stale,
        notes: ['rejected-for-term'],
      },
      {
        ...IGNORE_REJECTION,
        if: v =>
          v.message.prevLogIndex <= v.matchIndex
            ? 'prevLogIndex {message.prevLogIndex} ≤ matchIndex {matchIndex}'
            : 'prevLogIndex {message.prevLogIndex} ≠ that of the latest retry {latestPrevIndex}',
        notes: ['rejection-stale message.from nextIndex'],
        // The remaining reason is that the follower has lost entries since it replied.
        isUndescribed: v => v.message.prevLogIndex > v.matchIndex && v.message.prevLogIndex === v.latestPrevIndex,
      },
      {
        do: describeRetry,
        notes: [
          'next-index-lowered message.from retryIndex',
          'append-retried message.from retryIndex',
          'entry-retried message.from retryIndex',
        ],
        // A removed node has no nextIndex, and the journal lacks the terms of entries retained behind a snapshot.
        isUndescribed: v => {
          if (!v.nextIndex) return true
          const searchesRetained = v.rules.fastBackup && v.before.retained
          return searchesRetained && v.message.conflictTerm && v.message.conflictTerm <= v.log.snapshotTerm
        },
        question: 'Why does {id:node} retry from entry {retryIndex}?',
        compares: v => [v.id, v.message.from].map(node => ({ node, index: v.message.prevLogIndex })),
      },
    ],
  },
  {
    when: assumesMatch,
    do: 'set matchIndex {matchIndex} to own last index {log.lastIndex}',
    notes: ['match-assumed message.from log.lastIndex'],
    update: v => (v.match[v.message.from] = v.log.lastIndex),
  },
  {
    when: v => !assumesMatch(v) && !isOptimistic(v),
    if: 'matchIndex {matchIndex} < reply’s index {message.matchIndex}',
    do: 'raise it',
    test: v => v.message.matchIndex > v.matchIndex,
    notes: ['matched message.from message.matchIndex'],
    elseNotes: ['already-matched message.from matchIndex'],
    update: v => (v.match[v.message.from] = v.message.matchIndex),
  },
  {
    when: isOptimistic,
    do: 'set matchIndex {matchIndex} to the reply’s index {message.matchIndex}',
    notes: [
      'matched message.from message.matchIndex',
      'already-matched message.from message.matchIndex',
      'match-index-lowered message.from message.matchIndex',
    ],
    update: v => {
      v.match[v.message.from] = v.message.matchIndex
      if (v.nextIndex === v.message.matchIndex) v.nextIndex++
    },
    // No note says whether raftengine skipped the commit rule, which it does while there are entries to send.
    isUndescribed: v => v.nextIndex + Number(v.nextIndex === v.message.matchIndex) <= v.log.lastIndex,
  },
  ...ADVANCE_COMMIT,
  {
    do: v =>
      v.rules.resendsOnReply || isOptimistic(v)
        ? 'send any entries that the follower may lack'
        : `send any further entries${v.rules.pipelining ? ' at once' : ', unless some are in flight'}`,
  },
]

/** @param {Variables} v */
const isRead = v => /^get ./.test(v.message.text)

/** @param {Variables} v */
const servesRead = v => v.note('read-lease', 'read-confirmed', 'read-unconfirmed')

/** @param {Variables} v */
const knowsLeader = v => v.before.leader && v.before.leader !== v.id

/** @param {Variables} v */
const describeKnownLeader = v => `the leader${knowsLeader(v) ? ' {before.leader:node}' : ''} is known`

/** @type {Statement[]} */
const CLIENT_REQUEST = [
  {
    if: 'role {role:role} ≠ leader',
    test: v => v.role !== LEADER,
    stops: true,
    do: [
      {
        when: v => v.rules.readIndex && v.rules.followerReads && isRead(v),
        if: describeKnownLeader,
        do: 'ask it for a read index',
        test: knowsLeader,
        notes: ['read-index-requested before.leader'],
        stops: true,
        question: 'Why does {id:node} ask {before.leader:node} first?',
      },
      {
        when: v => !(v.rules.readIndex && v.rules.followerReads && isRead(v)),
        if: describeKnownLeader,
        do: 'redirect the client',
        test: knowsLeader,
        notes: ['redirected before.leader'],
        stops: true,
        question: 'Why does {id:node} redirect the client?',
      },
      { do: 'tell the client to retry', notes: ['no-leader'], question: 'Why must the client retry?' },
    ],
  },
  {
    when: v => v.rules.readIndex,
    if: 'it is a read',
    do: v => `serve it without a log entry[${servesRead(v) ? '' : ', but not yet'}|]`,
    test: isRead,
    notes: ['read-round', 'read-next-round', 'read-deferred', 'read-lease', 'read-confirmed', 'read-unconfirmed'],
    recorded: (v, args) => args && !v.note('appended'),
    laterNotes: ['heartbeat', 'read-next-round', 'read-deferred'],
    stops: true,
    question: v => `Why does {id:node} ${servesRead(v) ? 'serve the read at once' : 'not serve the read yet'}?`,
  },
  {
    isRare: true,
    if: 'transferring leadership to {before.transferTarget:node}',
    do: 'tell the client to retry',
    test: v => v.before.transferTarget,
    notes: ['transferring before.transferTarget'],
    stops: true,
    question: 'Why must the client retry?',
  },
  {
    when: v => v.rules.exactlyOnce,
    if: 'request {message.serial:request} was applied',
    do: 'repeat its result',
    test: v => v.before.responses.some(([serial]) => serial === v.message.serial),
    notes: ['duplicate-request message.serial'],
    stops: true,
    question: 'Why does {id:node} append nothing?',
  },
  {
    do: 'append [{message.text}|the command] to the log[ in term {currentTerm}|]',
    notes: ['appended'],
    isUndescribed: v => /^(join|leave|members|learner|promote|demote)\b/.test(v.message.text),
    update: v => v.log.append([{ term: v.currentTerm, serial: v.message.serial, command: v.message.text }]),
    question: v => `Why does {id:node} append entry ${v.log.lastIndex + 1}?`,
    compares: v => [{ node: v.id, index: v.log.lastIndex + 1 }],
  },
  {
    do: v =>
      v.rules.pipelining
        ? 'send it without waiting for earlier replies'
        : 'send it to the followers that have all earlier entries',
  },
  ...ADVANCE_COMMIT,
]

/** @type {Statement[]} */
const HEARTBEAT_TIMEOUT = [
  {
    do: v => (v.note('heartbeat-to') ? 'consider only one follower {followers:nodes}' : 'reset the heartbeat timer'),
    notes: ['heartbeat currentTerm', 'heartbeat-to'],
    // The event lacks the messages that wait for the disk, and raftengine skips a node that has asked to join.
    isUndescribed: v => v.note('awaiting-flush') || (v.rules.nodesRequestMembership && v.before.joining),
  },
  { when: v => !v.note('heartbeat-to') && v.rules.leaseReads, do: 'start renewing the lease, unless already doing so' },
  {
    isRare: true,
    if: 'a nextIndex {nextIndexes:indexes} is before the log’s start',
    do: 'send those followers {needSnapshot:nodes} the snapshot',
    recorded: v => v.receiversOf(message => message.type === 'InstallSnapshot'),
    test: v => v.needSnapshot === v.receiversOf(message => message.type === 'InstallSnapshot'),
    laterNotes: ['snapshot-needed'],
    question: 'Why does {id:node} send its snapshot?',
  },
  {
    when: v => !v.rules.emptyHeartbeats && (!v.needSnapshot || v.followers !== v.needSnapshot),
    if: v => `${v.needSnapshot ? 'another' : 'a'} nextIndex {storedNextIndexes:indexes} ≤ last index {log.lastIndex}`,
    do: [{ do: 'send those followers {needEntries:nodes} entries from there' }],
    recorded: v => v.receiversOf(message => message.entries),
    test: v => v.needEntries,
    question: 'Why does {id:node} send entries?',
    compares: v =>
      v.before.nextIndex.filter((_, id) => v.needEntries & (1 << id)).map(index => ({ node: v.id, index })),
  },
  {
    do: v =>
      `send ${v.rules.emptyHeartbeats ? 'the followers' : 'the others'} {needNothing:nodes} an empty AppendEntries`,
    test: v => v.needNothing === v.receiversOf(message => message.type === 'AppendEntries' && !message.entries),
    question: v => `Why does {id:node} send ${v.note('heartbeat-to') ? 'a heartbeat' : 'heartbeats'}?`,
  },
  { do: 'put commitIndex {commitIndex} in every AppendEntries' },
]

/**
 * @param {string} what
 * @param {Statement[]} statements
 * @returns {Handler}
 */
const onMessage = (what, statements) => ({
  subtitle: `{id:node} receives ${what} from {message.from:node}`,
  statements,
})

/**
 * The handlers, keyed by the type of the message or by the kind of the event.
 * @type {Record<string, Handler|undefined>}
 */
export const HANDLERS = {
  timeout: {
    subtitle: v =>
      isForcedElection(v.event) ? '{id:node} is told to start an election' : '{id:node}’s election timer expires',
    statements: ELECTION_TIMEOUT,
  },
  PreVote: onMessage('PreVote', PRE_VOTE),
  PreVoteReply: onMessage('a PreVote reply', PRE_VOTE_REPLY),
  RequestVote: onMessage('RequestVote', REQUEST_VOTE),
  RequestVoteReply: onMessage('a RequestVote reply', REQUEST_VOTE_REPLY),
  ClientRequest: { subtitle: '{id:node} receives a command from a client', statements: CLIENT_REQUEST },
  heartbeat: {
    subtitle: v =>
      v.note('heartbeat-to') ? '{id:node} is told to send a heartbeat' : '{id:node}’s heartbeat timer fires',
    statements: HEARTBEAT_TIMEOUT,
  },
  AppendEntries: onMessage('AppendEntries', APPEND_ENTRIES),
  AppendEntriesReply: onMessage('an AppendEntries reply', APPEND_ENTRIES_REPLY),
}
