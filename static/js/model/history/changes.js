/**
 * Classifies events by what they change. Folding and "Skip to next change" both use this classification.
 */

/** @import { Journal } from '../journal/journal.js' */
/** @import { Event } from '../journal/types.js' */
/** @import { Field } from '../schema/schema.js' */

/**
 * The fields that record timers, the delivery of messages, and which nodes were heard from. They change all the time
 * in a cluster in which nothing happens.
 * @type {Set<Field>}
 */
const TIMING_FIELDS = new Set([
  'electionDue',
  'heartbeatDue',
  'diskDue',
  'contactUntil',
  'active',
  'leaseUntil',
  'due',
  'after',
])

/**
 * The fields that record a node's progress toward a change, such as a candidate's votes and a leader's matchIndex.
 * @type {Set<Field>}
 */
const PROGRESS_FIELDS = new Set([
  'leader',
  'granted',
  'rejected',
  'nextIndex',
  'matchIndex',
  'unflushedWrites',
  'diskTerm',
  'diskVotedFor',
  'diskLastIndex',
  'unknown',
  'inferred',
  'timers',
])

/**
 * Reports whether an event changes a node's role, term, vote, log, commit index, state machine or configuration,
 * starts or stops a node, or cuts or restores a link.
 * @param {Event} event
 * @returns {boolean}
 */
export function changesState(event) {
  if (event.entries || event.stateMachineWrites || event.responseWrites) return true
  if (event.links) return true
  return (event.changes ?? []).some(([field]) => !TIMING_FIELDS.has(field) && !PROGRESS_FIELDS.has(field))
}

/**
 * Reports whether "Skip to next change" stops at an event. A response to a client, such as a redirect or the result of
 * a read, counts even though it may change no state.
 * @param {Event} event
 */
export function endsSkip(event) {
  return changesState(event) || Boolean(event.newMessages?.some(({ type }) => type === 'ClientReply'))
}

/**
 * Reports whether the last event only records that time passed after the previous one, as it does after Pause.
 * @param {Journal} journal  A journal with at least one event.
 */
export function endsWithPause(journal) {
  const { kind, node, move } = journal.event(journal.length)
  return kind === 'clock' && !node && Boolean(move)
}
