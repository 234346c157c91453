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
 * Explains a read that a leader serves under its lease. If a newer leader exists by then, it also says why.
 * @param {Journal} journal
 * @param {Event} event  the event in which the leader served the read
 * @param {number} until  the time at which the lease expires, in ms
 * @returns {string} the reason for the read, as a clause that follows "Because"
 */
export function explainLeaseRead(journal, event, until) {
  const { node = 0 } = event
  const reason = `${nodeName(node)} held a lease until ${until} ms and assumed that no other leader would be elected before then (diss. §6.4.1)`

  const { term } = journal.at(event.seq).nodes[node]
  const elected = journal.events(0, event.seq).find(other => {
    const electsOtherNode = other.node !== node && changedValue(other, 'role') === LEADER
    return electsOtherNode && journal.at(other.seq).nodes[other.node ?? 0].term > term
  })
  if (!elected) return reason

  const winner = elected.node ?? 0
  const newTerm = journal.at(elected.seq).nodes[winner].term
  const refutation = `That assumption was wrong, because ${nodeName(winner)} had been elected in term ${newTerm}`
  const voters = [winner, ...listSupporters(electionTallies(journal, elected.seq))]
  const cause = voters.map(voter => explainEarlyVote(journal, voter, elected, node)).find(Boolean)
  return cause ? `${reason}. ${refutation}. ${cause}` : `${reason}. ${refutation}`
}

/**
 * Explains how a voter broke the assumption of a lease, which is that followers wait out their election timeouts.
 * @param {Journal} journal
 * @param {number} voter  a node that voted for the new leader, possibly that leader itself
 * @param {Event} elected  the event in which the new leader won
 * @param {number} holder  the leader that holds the lease
 * @returns {string} a sentence without its period that says why the voter abandoned the lease holder before its
 *   election timeout had elapsed, or '' if it did not
 */
function explainEarlyVote(journal, voter, elected, holder) {
  const votesForWinner = (/** @type {Event} */ event) => changedValue(event, 'votedFor') === elected.node
  const leavesHolder = (/** @type {Event} */ event) => (changedValue(event, 'leader') ?? holder) !== holder
  const votedSeq = findLastEvent(journal, voter, elected.seq, votesForWinner) || elected.seq
  const leftSeq = findLastEvent(journal, voter, votedSeq, leavesHolder)
  if (!leftSeq) return ''

  const event = journal.event(leftSeq)
  const time = event.time ?? 0
  const { leader, contactUntil } = journal.at(leftSeq - 1).nodes[voter]
  if (leader !== holder || time >= contactUntil) return ''

  const name = nodeName(voter)
  if (isForcedElection(event)) return `${name} was told to start an election before its election timeout had elapsed`
  if (event.kind === 'timeout' && wasFiredEarly(journal, event)) {
    return `The user fired ${name}’s election timer before its election timeout had elapsed, which a lease assumes cannot happen`
  }

  const message = event.messageId ? journal.message(event.messageId).message : undefined
  if (message?.type !== 'RequestVote' || leftSeq !== votedSeq) return ''
  const isDuringLease = time < journal.at(leftSeq).nodes[holder].leaseUntil
  const when = isDuringLease ? 'during the lease' : `while it still heard from ${nodeName(holder)}`
  const reason = message.forced ? 'the election was forced' : 'leader stickiness was off'
  return `${name} voted ${when} because ${reason} (diss. §4.2.3)`
}
