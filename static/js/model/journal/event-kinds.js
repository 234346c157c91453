// Exhaustiveness check for switches over event kinds. Calling throwUnknownKind in the default case turns a missing
// kind into a type error.

/** @import { Journal } from './journal.js' */
/** @import { Event } from './types.js' */

/**
 * @param {never} kind
 * @returns {never}
 */
export function throwUnknownKind(kind) {
  throw new Error(`unknown event kind: ${kind}`)
}

/**
 * Reports whether a node crashes or fails in an event.
 * @param {Event} event
 */
export const stopsNode = event => event.kind === 'crash' || event.kind === 'fault'

/**
 * Returns an event without its change of role if the node's code fails in it. The journal records a stopped node as a
 * follower, but the node did not step down.
 * @param {Event} event
 * @param {Journal} journal
 */
export function omitRoleOfFault(event, journal) {
  const next = journal.event(event.seq + 1)
  return next?.kind === 'fault' && next.causeSeq === event.seq
    ? { ...event, changes: event.changes?.filter(([field]) => field !== 'role') }
    : event
}

/**
 * @param {Event} e  a fault
 * @returns {{kind: string, message: string}} the kind of fault, such as "panic", and its message,
 *   or '' if that is private
 */
export function parseFault({ text = '' }) {
  const [kind] = text.split(': ')
  return { kind, message: text.slice(kind.length + 2) }
}
