/**
 * Computes tallies, which show a candidate's progress toward a majority of votes or a leader's progress
 * in replicating its last entry.
 *
 * @typedef {'yes'|'yesInFlight'|'pending'|'noInFlight'|'no'} VoterResponse  The state of one voter. 'pending' means
 *   that the node has not counted a reply from it.
 *
 * @typedef {object} Tally
 * @property {number} node
 * @property {number} term
 * @property {'vote'|'append'} family
 * @property {string} subject  The subject of the tally, such as "votes" or "entry 4".
 * @property {number} needed
 * @property {number} count
 * @property {{id: number, state: VoterResponse}[]} pips
 * @property {number[]} [holders]  The voters that store the entry, which the leader may not know yet.
 * @property {number} [index]  The entry's index.
 * @property {boolean} [hasRival]  Whether another node also acts as a leader.
 * @property {boolean} [hasWon]  Whether the tally shows the votes at the moment at which the node won.
 */

import { knowsReplication } from '../model/journal/reported-state.js'
import { capitalize } from '../model/text/format.js'
import { electionTallies, hasEntry, replicationTallies, tallyQuorums } from '../model/quorum/majorities.js'
import { nodeName, nodeNames } from '../model/text/names.js'
import { CANDIDATE, FOLLOWER, LEADER, PRE_CANDIDATE } from '../model/journal/types.js'
import { listMomentsEndingIn } from '../model/key-moments/key-moments.js'
import { isHidden } from '../model/teaching/hidden.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Event, NodeState, State } from '../model/journal/types.js' */
/** @import { QuorumTally } from '../model/quorum/majorities.js' */
/** @import { Message } from '../model/schema/schema.js' */

/** @type {VoterResponse[]} */
const RESPONSE_ORDER = ['yes', 'yesInFlight', 'pending', 'noInFlight', 'no']

/**
 * @param {Journal} journal
 * @param {State} state
 * @returns {Tally[]} the tallies of all candidates and leaders, highest term first
 */
export function computeTallies(journal, state) {
  if (isHidden('roles')) return []
  return state.nodes
    .filter(node => node.up && node.role !== FOLLOWER)
    .sort((a, b) => b.term - a.term || b.role - a.role)
    .flatMap(node => (node.role === LEADER ? leaderTallies(journal, state, node) : candidateTallies(state, node)))
}

/**
 * Returns the tally of a candidate's votes or pre-votes, or two tallies during joint consensus.
 * @param {State} state
 * @param {NodeState} node
 * @returns {Tally[]}
 */
export function candidateTallies(state, node) {
  if (node.foreign) return [] // Another implementation does not report which votes it has counted.

  const isPreVote = node.role === PRE_CANDIDATE
  const type = isPreVote ? 'PreVoteReply' : 'RequestVoteReply'
  const subject = isPreVote ? 'pre-votes' : 'votes'

  /** @type {Map<number, VoterResponse>} */
  const inFlight = new Map()
  for (const message of pendingReplies(state, node, type)) {
    if (isCurrentReply(message, node)) inFlight.set(message.from, message.ok ? 'yesInFlight' : 'noInFlight')
  }

  return tallyQuorums(node, node.granted, node.rejected).map(quorum =>
    buildTally(node, 'vote', subject, quorum, inFlight),
  )
}

/**
 * Reports whether a reply applies to the candidate's current election.
 * @param {Message} message
 * @param {NodeState} node
 */
function isCurrentReply({ ok, term = 0 }, node) {
  // A granted vote has the term of its election. A rejection has the voter's term, which can be higher.
  if (node.role === CANDIDATE) return ok ? term === node.term : term >= node.term

  // A granted pre-vote has the proposed term, but the term of a rejection does not identify its pre-vote.
  return !ok || term === node.term + 1
}

/**
 * Returns the tallies that show how many nodes have stored a leader's last entry. If the leader was just elected and
 * no follower has the entry yet, it returns the vote tallies of the election instead.
 * @param {Journal} journal
 * @param {State} state
 * @param {NodeState} node
 */
function leaderTallies(journal, state, node) {
  const { lastIndex } = node.log
  if (lastIndex <= node.commitIndex || !knowsReplication(node)) return []

  const stored = replicationTallies(node, lastIndex)
  const isUnreplicated = stored.every(({ count }) => count < 2)
  if (isUnreplicated && !node.foreign) {
    const wonSeq = findRecentWin(journal, state, node)
    if (wonSeq) return winnerTallies(journal, state, node, wonSeq)
  }

  /** @type {Map<number, VoterResponse>} */
  const inFlight = new Map()
  for (const message of pendingReplies(state, node, 'AppendEntriesReply')) {
    const acknowledgesEntry = message.ok && (message.matchIndex ?? 0) >= lastIndex
    if (acknowledgesEntry && message.term === node.term) inFlight.set(message.from, 'yesInFlight')
  }

  const hasRival = state.nodes.some(other => other !== node && other.up && other.role === LEADER)
  /** @param {number} id */
  const storesEntry = id => state.nodes[id] && hasEntry(state.nodes[id], lastIndex, node.log.lastTerm)
  return stored.map(quorum => ({
    ...buildTally(node, 'append', `entry ${lastIndex}`, quorum, inFlight),
    holders: quorum.voters.map(({ id }) => id).filter(storesEntry),
    index: lastIndex,
    hasRival,
  }))
}

/**
 * Returns the tallies of the election that a leader won, including the votes that are still in flight.
 * @param {Journal} journal
 * @param {State} state
 * @param {NodeState} node
 * @param {number} wonSeq  The event that elected the node.
 */
function winnerTallies(journal, state, node, wonSeq) {
  /** @type {Map<number, VoterResponse>} */
  const inFlight = new Map()
  for (const message of pendingReplies(state, node, 'RequestVoteReply')) {
    if (message.term === node.term) inFlight.set(message.from, message.ok ? 'yesInFlight' : 'noInFlight')
  }
  return electionTallies(journal, wonSeq).map(quorum => ({
    ...buildTally(node, 'vote', 'votes', quorum, inFlight),
    hasWon: true,
  }))
}

/** The maximum number of events after an election during which its vote count is still shown. */
const RECENT_ELECTION_EVENTS = 100

/**
 * Finds the delivery of the vote that has just made a node the leader.
 * @param {Journal} journal
 * @param {State} state
 * @param {NodeState} node
 * @returns {number} the event that elected the node, or 0 if the election is not recent or the node has since
 *   appended an entry or received a reply to one
 */
function findRecentWin(journal, { seq }, node) {
  const recent = listMomentsEndingIn(journal, seq - RECENT_ELECTION_EVENTS + 1, seq)
  const won = recent.findLast(moment => moment.kind === 'win' && moment.node === node.id)?.seq ?? 0
  if (journal.event(won)?.kind !== 'handle') return 0

  /** @param {Event} event */
  const isReplicating = event =>
    event.entries ||
    (event.kind === 'handle' && journal.message(event.messageId ?? 0).message.type === 'AppendEntriesReply')
  const hasMovedOn = journal.events(won, seq).some(event => event.node === node.id && isReplicating(event))
  return hasMovedOn ? 0 : won
}

/**
 * Returns the pending messages of the given type that are addressed to the node.
 * @param {State} state
 * @param {NodeState} node
 * @param {string} type
 */
const pendingReplies = (state, { id }, type) =>
  state.nodes
    .flatMap(node => [...(node.id === id ? node.inbox : []), ...node.outbox])
    .flatMap(({ message }) => (message.to === id && message.type === type ? [message] : []))

/**
 * Builds the tally of one set of voters. A voter that has not been counted shows its reply in flight, if any.
 * @param {NodeState} node
 * @param {Tally['family']} family
 * @param {string} subject
 * @param {QuorumTally} majority
 * @param {Map<number, VoterResponse>} inFlight
 * @returns {Tally}
 */
function buildTally(node, family, subject, { group, needed, count, voters }, inFlight) {
  const pips = voters.map(({ id, status }) => {
    const reply = status === 'pending' ? inFlight.get(id) : undefined
    return { id, state: reply ?? status }
  })
  pips.sort((a, b) => RESPONSE_ORDER.indexOf(a.state) - RESPONSE_ORDER.indexOf(b.state))
  return {
    node: node.id,
    term: node.term,
    family,
    subject: group ? `${subject}, ${group}` : subject,
    needed,
    count,
    pips,
  }
}

/**
 * @param {Tally} tally
 * @returns {string} text such as "2 of 5, needs 3"
 */
function formatTallyCount({ family, count, needed, pips }) {
  const prefix = family === 'append' ? 'on ' : ''
  const verdict = count < needed ? `needs ${needed}` : 'a majority'
  return `${prefix}${count} of ${pips.length}, ${verdict}`
}

/**
 * @param {Tally} tally
 * @returns {string} text such as "Entry 2 is on 2 of 5 nodes" or "N-1 has 3 of 5 votes"
 */
export function formatTallyTitle({ node, family, subject, count, pips, holders = [], hasRival }) {
  const [noun, group] = subject.split(', ')
  const fraction = `${count} of ${pips.length}`
  const suffix = group ? ` (${group})` : ''
  if (family === 'vote') return `${nodeName(node)} has ${fraction} ${noun}${suffix}`

  const entry = hasRival ? `${nodeName(node)}’s ${noun}` : capitalize(noun)
  // The count is the leader's, and it can differ from the number of nodes that store the entry.
  const relation = holders.length === count ? 'on' : 'confirmed on'
  return `${entry} is ${relation} ${fraction} nodes${suffix}`
}

/** @type {Record<VoterResponse, string>} */
const RESPONSE_LABELS = {
  yes: 'yes',
  yesInFlight: 'yes, in flight',
  pending: 'no reply yet',
  noInFlight: 'no, in flight',
  no: 'no',
}

/**
 * @param {Tally} tally
 * @returns {string} a description of the tally for screen readers
 */
export function describeTally(tally) {
  const labels = { ...RESPONSE_LABELS }
  if (tally.family === 'append') labels.pending = 'not acknowledged yet'
  if (tally.hasWon) labels.pending = 'no reply before the win'

  const parts = RESPONSE_ORDER.flatMap(response => {
    const ids = tally.pips.filter(pip => pip.state === response).map(pip => pip.id)
    return ids.length ? [`${labels[response]}: ${nodeNames(ids)}`] : []
  })
  const term = isHidden('terms') ? '' : `, term ${tally.term}`
  return `${nodeName(tally.node)}${term}, ${tally.subject}: ${formatTallyCount(tally)}. ${parts.join('; ')}.`
}
