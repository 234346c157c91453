// Searches the journal backward for the event in which a node's state changed.

import { hasNote } from '../journal/notes.js'
import { changedValue } from '../journal/state.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { Event } from '../journal/types.js' */

/**
 * @param {Journal} journal
 * @param {number} node
 * @param {number} upTo
 * @param {(e: Event) => boolean} predicate
 * @returns {number} the sequence number of the node's last event at or before `upTo` that satisfies `predicate`, or
 *   0 if there is none
 */
export function findLastEvent(journal, node, upTo, predicate) {
  for (let seq = upTo; seq > 0; seq--) {
    const event = journal.event(seq)
    if (event.node === node && predicate(event)) return seq
  }
  return 0
}

/**
 * @param {Journal} journal
 * @param {Event} event
 * @returns {number} the latest event that wiped the disk of the node whose code fails in `event`, or 0 if there is none
 *   or `event` is not a fault
 */
export const findWipeBeforeFault = (journal, event) =>
  event.kind === 'fault' ? findLastEvent(journal, event.node ?? 0, event.seq, ({ kind }) => kind === 'wipe') : 0

/**
 * @param {Journal} journal
 * @param {number} node
 * @param {number} upTo
 * @param {(e: Event) => number|undefined} value  returns the tracked value, such as the commit
 *   index, that an event sets, or undefined if the event does not change it
 * @param {number} min
 * @returns {number} the sequence number of the event that raised the tracked value to `min` or higher, or 0 if the
 *   value is below `min` after event `upTo`
 */
export function findThresholdEvent(journal, node, upTo, value, min) {
  let first = 0
  for (let seq = upTo; seq > 0; seq--) {
    const event = journal.event(seq)
    const current = event.node === node ? value(event) : undefined
    if (current === undefined) continue
    if (current < min) break
    first = seq
  }
  return first
}

/**
 * @param {Journal} journal
 * @param {number} node
 * @param {number} index
 * @param {number} upTo
 * @returns {number} the event in which the node committed the entry at `index`, or 0 if it has not
 */
export const findCommitEvent = (journal, node, index, upTo) =>
  findThresholdEvent(journal, node, upTo, event => changedValue(event, 'commitIndex'), index)

/** The notes with which a node casts a vote. */
const VOTE_NOTES = ['vote-granted', 'election-started', 'forced-election', 'pre-vote-won']

/**
 * Reports whether an event casts or clears a vote, or restores an earlier one from the disk. If the node votes for the
 * same candidate as in its previous term, only its term changes. A vote that a run starts with has no event.
 * @param {Event} event
 */
export function changesVote(event) {
  if (changedValue(event, 'votedFor') !== undefined) return event.kind !== 'start'
  if (changedValue(event, 'term') === undefined || hasNote(event, 'deviation-keepsOldVote')) return false
  return event.kind === 'crash' || VOTE_NOTES.some(name => hasNote(event, name))
}

/**
 * Reports whether a node's term has changed since it voted, as with the rule keepsOldVote or after an edit.
 * @param {Journal} journal
 * @param {Event} event  The event after which its node is examined.
 */
export function hasOldVote(journal, { node = 0, seq }) {
  const last = findLastEvent(journal, node, seq, other => changesVote(other) || Boolean(changedValue(other, 'term')))
  return last > 0 && !changesVote(journal.event(last))
}
