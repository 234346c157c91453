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
 * @param {Event} e  a timeout event
 * @returns {boolean} whether the user fired the election timer while its timeout was known not to have elapsed
 */
export function wasFiredEarly(journal, e) {
  const { electionDue, contact } = journal.at(e.n - 1).nodes[e.at ?? 0]
  return (e.t ?? 0) < (electionDue || contact)
}

/**
 * @param {Journal} journal
 * @param {Event} e  the event in which the leader served the read
 * @param {number} until  the time at which the lease expires, in ms
 * @returns {string} the reason for the read, as a clause that follows "Because"
 */
export function explainLeaseRead(journal, e, until) {
  const { at = 0 } = e
  const reason = `${nodeName(at)} holds a lease until ${until} ms and assumes that no other leader is elected before then (diss. §6.4.1)`
  const { term } = journal.at(e.n).nodes[at]
  const elected = journal
    .events(0, e.n)
    .find(
      other =>
        other.at !== at &&
        changedValue(other, 'role') === LEADER &&
        journal.at(other.n).nodes[other.at ?? 0].term > term,
    )
  if (!elected) return reason
  const winner = elected.at ?? 0
  const newTerm = journal.at(elected.n).nodes[winner].term
  const cause = [winner, ...listSupporters(electionTallies(journal, elected.n))]
    .map(voter => explainEarlyVote(journal, voter, elected, at))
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
  const voted = findLastEvent(journal, voter, elected.n, e => changedValue(e, 'vote') === elected.at) || elected.n
  const seq = findLastEvent(journal, voter, voted, e => (changedValue(e, 'leader') ?? holder) !== holder)
  if (!seq) return ''
  const e = journal.event(seq)
  const { leader, contact } = journal.at(seq - 1).nodes[voter]
  if (leader !== holder || (e.t ?? 0) >= contact) return ''
  const name = nodeName(voter)
  const m = e.m ? journal.message(e.m).message : undefined
  if (isForcedElection(e)) return `${name} was told to start an election before its election timeout had elapsed`
  if (e.k === 'timeout' && wasFiredEarly(journal, e))
    return `The user fired ${name}’s election timer before its election timeout had elapsed, which a lease assumes cannot happen`
  if (m?.y !== 'rv' || seq !== voted) return ''
  const during =
    (e.t ?? 0) < journal.at(seq).nodes[holder].lease
      ? 'during the lease'
      : `while it still heard from ${nodeName(holder)}`
  return `${name} voted ${during} because ${m.fd ? 'the election was forced' : 'leader stickiness is off'} (diss. §4.2.3)`
}
