/**
 * Builds the tag that says why a node rejected or ignored a request, from the notes that the node recorded.
 */
import { deviationTexts, formatNoteTemplate } from '../model/text/format.js'
import { messageOutcome } from '../model/messages/message-notation.js'

/** @import { Event } from '../model/journal/types.js' */
/** @import { Tag } from './tags.js' */

/** @type {Omit<Tag, 'texts'>} */
const REJECTION = { style: 'reject', icon: 'rejected', symbol: '' }

const ALREADY_VOTED = '[roles:already voted]'
const STALE_TERM = ['[terms:term {0} is stale]', '[terms:stale request]']
const LOG_BEHIND = ['[roles:the candidate’s log is behind]', 'has a newer log', 'has newer log']
const HAS_LEADER = ['it still follows {n0}', '[roles:has a leader]']
const IS_LEADER = ['[roles:it is the leader]']
const LEASE = ['a lease may still be valid', 'lease']
const NOT_LEADER = ['[roles:it is not the leader]', '[roles:not the leader]']
const NOT_MEMBER = ['{n0} is not a member', '{n0} not a member']

/**
 * The reasons for rejecting another node's request, keyed by note name. Each value lists alternative wordings, from
 * longest to shortest. They can have optional parts (see selectWording). A tag sits on the rejecting node, so a wording
 * without a subject must be true of that node.
 * @type {Record<string, string[]>}
 */
const PEER_REASONS = {
  'prev-missing': ['#{0} is missing', 'no #{0}'],
  'prev-conflict': ['[terms:#{0} has a different term]', '#{0} differs'],
  'append-stale-term': STALE_TERM,
  'snapshot-rejected': ['[roles:not a follower[terms: in term {0}]]'],
  'vote-stale-term': STALE_TERM,
  'already-voted': ['[roles:already voted[terms: in term {1}]]', ALREADY_VOTED],
  'vote-log-behind': LOG_BEHIND,
  'vote-not-follower': ['[roles:only followers vote]'],
  'pre-vote-stale-term': ['[terms:already in term {1}]', '[terms:stale request]'],
  'pre-vote-log-behind': LOG_BEHIND,
  'pre-vote-leader-active': HAS_LEADER,
  'pre-vote-leader-known': HAS_LEADER,
  'pre-vote-to-leader': IS_LEADER,
  'pre-vote-lease-guard': LEASE,
  'read-index-not-leader': NOT_LEADER,
  'membership-not-leader': NOT_LEADER,
}

/**
 * The reasons for not replying to a RequestVote.
 * @type {Record<string, string[]>}
 */
const IGNORE_REASONS = {
  'vote-leader-active': HAS_LEADER,
  'vote-request-to-leader': IS_LEADER,
  'vote-lease-guard': LEASE,
}

/**
 * The reasons for rejecting a client's request. They apply only if the event creates the rejection, because a node also
 * records some of these notes when it applies an entry or when the request's outcome is unknown.
 * @type {Record<string, string[]>}
 */
const CLIENT_REASONS = {
  redirected: NOT_LEADER,
  'no-leader': ['[roles:it knows of no leader]', '[roles:no leader]'],
  transferring: ['[roles:it is transferring leadership]', 'transferring'],
  'read-expired': ['the read timed out', 'read timed out'],
  'no-session': ['the client has no session', 'no session'],
  'already-acknowledged': ['already acknowledged'],
  'change-in-progress': ['another change is in progress', 'change in progress'],
  'nothing-committed-yet': ['[terms,commits:no commit in term {0} yet]', '[commits:no commit yet]'],
  'one-node-at-a-time': ['one node at a time'],
  'last-voter': ['[roles:no voter would remain]', '[roles:needs a voter]'],
  'catch-up-failed': ['{s0} did not catch up', 'catch-up failed'],
  'not-a-learner': NOT_MEMBER,
  'not-demotable': NOT_MEMBER,
  'already-voter': ['[roles:{n0} is already a voter]', '[roles:{n0} is a voter]'],
}

/**
 * @param {Event} event
 * @param {boolean} hidesReason
 * @param {boolean} [citesOldVote]  Whether a vote from an earlier term is the reason, so that the tag omits the term.
 * @returns {Tag[]} a tag such as "Rejects: entry 3 is missing", or none if the node did not turn down a request. The
 *   tag gives no reason if the node recorded none.
 */
export function buildRejectionTags(event, hidesReason, citesOldVote) {
  const peerReasons = citesOldVote ? { 'already-voted': [ALREADY_VOTED] } : PEER_REASONS
  const peerTag =
    findTag(event, 'Rejects', peerReasons, hidesReason) ?? findTag(event, 'Ignores', IGNORE_REASONS, hidesReason)
  if (peerTag) return [peerTag]

  const sendsRejection =
    event.kind !== 'duplicate' && event.newMessages?.some(message => messageOutcome(message) === 'rejected')
  if (!sendsRejection) return []

  const clientTag = findTag(event, 'Rejects', CLIENT_REASONS, hidesReason)
  if (clientTag) return [clientTag]
  return event.kind === 'flush' ? [] : [{ texts: ['Rejects'], ...REJECTION }]
}

/**
 * Returns the tag for the event's first note that has reasons in `reasonsByNote`, if there is one.
 * @param {Event} event
 * @param {string} verb
 * @param {Record<string, string[]>} reasonsByNote
 * @param {boolean} hidesReason  Whether the tag has only the verb.
 * @returns {Tag | undefined}
 */
function findTag(event, verb, reasonsByNote, hidesReason) {
  const note = event.notes?.find(([name]) => reasonsByNote[name])
  if (!note) return undefined
  if (hidesReason) return { texts: [verb], ...REJECTION }

  // A node that compares logs by a changed rule can reject a candidate whose log is not behind.
  const [name, ...args] = note
  const isDoubtful = reasonsByNote[name] === LOG_BEHIND && deviationTexts(event).length > 0
  const templates = isDoubtful ? ['its log comparison fails'] : reasonsByNote[name]
  const reasons = templates.map(text => formatNoteTemplate(text, args)).filter(Boolean)
  return { texts: [...reasons.map(reason => `${verb}: ${reason}`), verb], ...REJECTION }
}
