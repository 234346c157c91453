// Finds the messages that a what-if can change together.

/** @import { Journal } from '../journal/journal.js' */

/** Returns "both" or a phrase such as "all 4". @param {number} count */
export const quantifyAll = count => (count === 2 ? 'both' : `all ${count}`)

/**
 * Returns the IDs of the messages of one type that a node created in the same event as message `id`, including `id`.
 * @param {Journal} journal @param {number} id
 */
export function listBroadcast(journal, id) {
  const { message, created } = journal.message(id)
  if (message.y === 'ca') return [id] // Each response answers another request.
  return (journal.event(created).new ?? []).filter(({ y }) => y === message.y).map(sibling => sibling.id)
}

/**
 * Reports whether an event is the first one of an action or of an automatic move. A branch can start only before such an event.
 * @param {Journal} journal @param {number} seq
 */
export function startsStep(journal, seq) {
  const [previous, event] = [journal.event(seq - 1), journal.event(seq)]
  return previous?.a !== event.a || previous?.v !== event.v
}
