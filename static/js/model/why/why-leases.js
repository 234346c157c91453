/**
 * Explains reads that a leader serves under a lease (diss. §6.4.1). A lease rests on the assumption that no other
 * leader is elected before it expires, so the explanation checks that assumption against the journal.
 */
import { findLastEvent } from '../history/backtrack.js'
import { isForcedElection } from '../text/format.js'
import { electionTallies, listSupporters } from '../quorum/majorities.js'
import { nodeName } from '../text/names.js'
import { changedValue } from '../journal/state.js'
import { LEADER } from '../journal/types.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { Event } from '../journal/types.js' */

/**
 * @param {Journal} journal
 * @param {Event} event  a timeout event
 * @returns {boolean} whether the user fired the election timer while its timeout was known not to have elapsed
 */
export function wasFiredEarly(journal, event) {
  const { electionDue, contactUntil } = journal.at(event.seq - 1).nodes[event.node ?? 0]
  return (event.time ?? 0) < (electionDue || contactUntil)
}

/**
 * @param {Journal} journal
 * @param {Event} event  the event in which the leader served the read
 * @param {number} until  the time at which the lease expires, in ms
 * @returns {string} the reason for the read, as a clause that follows "Because"
 */
export function explainLeaseRead(journal, event, until) {
  const { node = 0 } = event
  const reason = `${nodeName(node)} holds a lease until ${until} ms and assumes that no other leader is elected before then (diss. §6.4.1)`
  const { term } = journal.at(event.seq).nodes[node]
  const elected = journal
    .events(0, event.seq)
    .find(
      other =>
        other.node !== node &&
        changedValue(other, 'role') === LEADER &&
        journal.at(other.seq).nodes[other.node ?? 0].term > term,
    )
  if (!elected) return reason
  const winner = elected.node ?? 0
  const newTerm = journal.at(elected.seq).nodes[winner].term
  const cause = [winner, ...listSupporters(electionTallies(journal, elected.seq))]
    .map(voter => explainEarlyVote(journal, voter, elected, node))
    .find(Boolean)
  return `${reason}. That assumption is wrong, because ${nodeName(winner)} has been elected in term ${newTerm}${cause ? `. ${cause}` : ''}`
}

/**
 * @param {Journal} journal
 * @param {number} voter  a node that voted for the new leader, possibly that leader itself
 * @param {Event} elected  the event in which the new leader won
 * @param {number} holder  the leader that holds the lease
 * @returns {string} a sentence without its period that says why the voter abandoned the lease holder before its
 *   election timeout had elapsed, or '' if it did not
 */
function explainEarlyVote(journal, voter, elected, holder) {
  const voted =
    findLastEvent(journal, voter, elected.seq, event => changedValue(event, 'votedFor') === elected.node) || elected.seq
  const seq = findLastEvent(journal, voter, voted, event => (changedValue(event, 'leader') ?? holder) !== holder)
  if (!seq) return ''
  const event = journal.event(seq)
  const { leader, contactUntil } = journal.at(seq - 1).nodes[voter]
  if (leader !== holder || (event.time ?? 0) >= contactUntil) return ''
  const name = nodeName(voter)
  const message = event.messageId ? journal.message(event.messageId).message : undefined
  if (isForcedElection(event)) return `${name} was told to start an election before its election timeout had elapsed`
  if (event.kind === 'timeout' && wasFiredEarly(journal, event)) {
    return `The user fired ${name}’s election timer before its election timeout had elapsed, which a lease assumes cannot happen`
  }
  if (message?.type !== 'RequestVote' || seq !== voted) return ''
  const during =
    (event.time ?? 0) < journal.at(seq).nodes[holder].leaseUntil
      ? 'during the lease'
      : `while it still heard from ${nodeName(holder)}`
  return `${name} voted ${during} because ${message.forced ? 'the election was forced' : 'leader stickiness is off'} (diss. §4.2.3)`
}
