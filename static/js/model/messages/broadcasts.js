// Finds the messages that a what-if can change together.

import { HELD_AT_LINK } from '../journal/types.js'

/** @import { Journal } from '../journal/journal.js' */

/**
 * Returns "both" or a phrase such as "all 4".
 * @param {number} count
 */
export const quantifyAll = count => (count === 2 ? 'both' : `all ${count}`)

/**
 * Returns the IDs of the messages of one type that a node created in the same event as message `id`, including `id`.
 * @param {Journal} journal
 * @param {number} id
 */
export function listBroadcast(journal, id) {
  const { message, createdSeq } = journal.message(id)
  if (message.type === 'ClientReply') return [id] // Each response answers another request.
  return (journal.event(createdSeq).newMessages ?? [])
    .filter(({ type }) => type === message.type)
    .map(sibling => sibling.id)
}

/**
 * Reports whether an event is the first one of an action or of an automatic move. A branch can start
 * only before such an event.
 * @param {Journal} journal
 * @param {number} seq
 */
export function startsStep(journal, seq) {
  const previous = journal.event(seq - 1)
  const event = journal.event(seq)
  return previous?.action !== event.action || previous?.move !== event.move
}

/**
 * Reports whether all messages of a broadcast could have been delayed just before the first of them ended. A message
 * cannot be delayed while it is in an outbox or a cut link holds it.
 * @param {Journal} journal
 * @param {number[]} ids  At least one of these messages must have ended.
 */
export function canDelayAll(journal, ids) {
  const first = Math.min(...ids.map(id => journal.message(id).endedSeq || Infinity))
  const sent = journal.at(first - 1).nodes.flatMap(node => node.inbox)
  return ids.every(id => sent.some(({ message, hold }) => message.id === id && hold !== HELD_AT_LINK))
}
