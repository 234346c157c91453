/**
 * Tallies progress toward a majority, both for an election (§5.2) and for committing an entry (§5.3). During joint
 * consensus there is one tally for each configuration (§6).
 *
 * @typedef {'yes'|'pending'|'no'} VoterStatus
 * @typedef {{
 *   group: ''|'old voters'|'new voters',
 *   needed: number,
 *   count: number,
 *   voters: {id: number, status: VoterStatus}[],
 * }} QuorumTally A count of the nodes that agree, toward a majority. `voters` lists the nodes that agreed first, then
 *   those that have not replied, then those that rejected the request.
 */

import { getVoterSets, majoritySize, countNodes } from './membership.js'
import { nodeIdsInSet } from '../text/names.js'
import { changedValue } from '../journal/state.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { Event, NodeState, Note } from '../journal/types.js' */

/** @type {VoterStatus[]} */
const STATUS_ORDER = ['yes', 'pending', 'no']

/**
 * Counts the agreement among a node's voters.
 * @param {Pick<NodeState, 'voters'|'oldVoters'>} node
 * @param {number} yes  the nodes that agreed, as a bitset in which bit i represents node i
 * @param {number} [no]  the nodes that rejected the request, in the same form
 * @returns {QuorumTally[]} one tally, or two during joint consensus (old voters, then new voters)
 */
export function tallyQuorums(node, yes, no = 0) {
  /** @type {(id: number) => VoterStatus} */
  const statusOf = id => {
    const bit = 1 << id
    if (yes & bit) return 'yes'
    return no & bit ? 'no' : 'pending'
  }

  const voterSets = getVoterSets(node)
  const isJoint = voterSets.length > 1
  return voterSets.map((set, i) => {
    const voters = nodeIdsInSet(set).map(id => ({ id, status: statusOf(id) }))
    const jointGroup = i === 0 ? 'old voters' : 'new voters'
    return {
      group: isJoint ? jointGroup : '',
      needed: majoritySize(set),
      count: countNodes(set & yes),
      voters: voters.sort((a, b) => STATUS_ORDER.indexOf(a.status) - STATUS_ORDER.indexOf(b.status)),
    }
  })
}

/**
 * Reports whether a log that ends at `lastIndex` and `lastTerm` is up to date enough for a vote from `voter` (§5.4.1).
 * It mirrors isUpToDate in raft/election.go.
 * @param {number} lastIndex
 * @param {number} lastTerm
 * @param {NodeState} voter
 * @param {Record<string, boolean>} [rules]  the voter's rules, which default to the paper's
 */
export function isUpToDate(lastIndex, lastTerm, { log, commitIndex }, rules = {}) {
  if (rules.voteComparesLogs === false) return true
  if (rules.voteComparesCommitIndex) return lastIndex >= commitIndex && lastTerm >= log.term(commitIndex)
  const comparesTerms = lastTerm !== log.lastTerm && rules.voteComparesTerms !== false
  return comparesTerms ? lastTerm > log.lastTerm : lastIndex >= log.lastIndex
}

/**
 * Reports whether a request for a vote names the last entry of a node's log.
 * @param {{lastLogIndex?: number, lastLogTerm?: number}} request
 * @param {NodeState} node
 */
export const describesLogOf = ({ lastLogIndex = 0, lastLogTerm = 0 }, { log }) =>
  log.lastIndex === lastLogIndex && log.lastTerm === lastLogTerm

/**
 * The tallies of each past election, keyed by the winning event, because computing them replays part of the journal.
 * @type {WeakMap<Event, QuorumTally[]>}
 */
const electionCache = new WeakMap()

/**
 * Returns the vote tallies with which a node won its election. The caller must not modify them.
 * @param {Journal} journal
 * @param {number} elected  the event in which the node became leader
 * @returns {QuorumTally[]}
 */
export function electionTallies(journal, elected) {
  const event = journal.event(elected)
  const tallies = electionCache.get(event) ?? tallyWinningVotes(journal, event)
  electionCache.set(event, tallies)
  return tallies
}

/**
 * @param {Journal} journal
 * @param {Event} event  the event in which a node became leader
 */
function tallyWinningVotes(journal, event) {
  const { node = 0, messageId } = event
  const before = journal.at(event.seq - 1).nodes[node]
  // The node won as soon as it became a candidate.
  if (changedValue(event, 'term')) return tallyQuorums(before, 1 << node)
  const last = messageId ? journal.message(messageId).message : undefined
  return tallyQuorums(before, before.granted | (1 << node) | (last?.ok ? 1 << last.from : 0), before.rejected)
}

/**
 * Returns tallies of the nodes that the leader knows to have stored its log through `index`. The leader counts itself
 * only for entries that are on its disk.
 * @param {NodeState} leader
 * @param {number} index
 * @returns {QuorumTally[]}
 */
export function replicationTallies(leader, index) {
  const leaderLast = leader.unflushedWrites > 0 ? leader.diskLastIndex : leader.log.lastIndex
  const stored = leader.matchIndex.map((match, id) => (id === leader.id ? leaderLast : match))
  return tallyQuorums(
    leader,
    stored.reduce((set, last, id) => (id && last >= index ? set | (1 << id) : set), 0),
  )
}

/** The notes of a leader that commits an entry after counting a majority of replicas. */
export const MAJORITY_COMMIT_NOTES = ['committed', 'committed-old-term']

/**
 * Returns the replication tallies at the moment of a leader's decision about an entry. The state after the event
 * does not show them, because a commit can make the leader switch its configuration or step down.
 * @param {Journal} journal
 * @param {Event} event
 * @param {Note} decision  the note of `event` that records the decision; its first argument is the
 *   entry's index
 * @returns {QuorumTally[]}
 */
export function commitTallies(journal, event, decision) {
  const { matchIndex, voters, oldVoters } = journal.at(event.seq - 1).nodes[event.node ?? 0]
  const after = journal.at(event.seq).nodes[event.node ?? 0]
  const leader = { ...after, matchIndex: matchIndex.slice(), voters, oldVoters }

  // Start from the progress and the configuration before the event, and replay the notes that precede the decision.
  const earlierNotes = event.notes?.slice(0, event.notes.indexOf(decision)) ?? []
  for (const [name, ...args] of earlierNotes) {
    if (name === 'matched' || name === 'match-assumed' || name === 'match-index-lowered') {
      const [peer, matched] = args.map(Number)
      leader.matchIndex[peer] = matched
    } else if (name === 'progress-kept') {
      // If a new leader kept its old progress, that progress appears in the journal only after the election event.
      leader.matchIndex = after.matchIndex.slice()
    } else if (name === 'joint') {
      const [outgoing, incoming] = args.map(Number)
      Object.assign(leader, { oldVoters: outgoing, voters: incoming })
    } else if (name === 'membership-changed' || name === 'learners') {
      const [incoming] = args.map(Number)
      Object.assign(leader, { oldVoters: 0, voters: incoming })
    }
  }

  const [, index] = decision
  return replicationTallies(leader, Number(index))
}

/**
 * @param {QuorumTally[]} tallies
 * @returns {number[]} the voters that agreed, in ascending order
 */
export const listSupporters = tallies =>
  listVoters(tallies.map(tally => ({ ...tally, voters: tally.voters.filter(({ status }) => status === 'yes') })))

/**
 * @param {QuorumTally[]} tallies
 * @returns {number[]} the old and the new voters, in ascending order
 */
export const listVoters = tallies =>
  [...new Set(tallies.flatMap(({ voters }) => voters.map(({ id }) => id)))].sort((a, b) => a - b)

/**
 * @param {QuorumTally[]} tallies
 * @param {number} id
 * @returns {boolean} whether node `id` is the only voter
 */
export const isSoleVoter = (tallies, id) => tallies.every(({ voters }) => voters.every(voter => voter.id === id))

/**
 * Reports whether a node's log or snapshot has an entry. After a wiped disk or an edit, or with a safety rule off, a
 * leader can count a node that lost the entry or never had it.
 * @param {NodeState|undefined} node
 * @param {number} index
 * @param {number} term
 */
export function hasEntry(node, index, term) {
  // A missing entry has term 0, but so does an entry of a leader whose term was edited.
  if (!node || index > node.log.lastIndex) return false
  return node.log.snapshotIndex > index || node.log.term(index) === term
}

/**
 * Reports whether the entry at `index` in a node's log has yet to reach its disk.
 * @param {NodeState} node
 * @param {number} index
 */
export const isUnflushed = ({ unflushedWrites, diskLastIndex }, index) => unflushedWrites > 0 && index > diskLastIndex
