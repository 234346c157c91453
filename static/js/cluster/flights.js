/**
 * Groups pending messages for the cluster view. Each group (a Flight) is drawn with a single label. Identical messages
 * that are waiting in the same place always form a group, and in a crowded view so do the messages of a broadcast.
 *
 * @typedef {object} Flight
 * @property {PendingMessage[]} messages  The identical messages in this group, in delivery order.
 * @property {'inTransit'|'atReceiver'|'atPartition'|'inOutbox'} location  Where the messages are: in transit, waiting
 *   at the receiver, held by a partition or in the sender's outbox.
 * @property {number} sent  The virtual time at which the first message was sent, in milliseconds.
 * @property {number} due
 * @property {MessageLabel[]} labels  Alternative labels, from longest to shortest.
 * @property {string} key  Identifies the group from one event to the next.
 * @property {boolean} isBundle  Whether the messages differ in their senders, receivers or terms.
 */
import { flightProgress, listPendingMessages } from '../model/messages/pending.js'
import { FREE, HELD_AT_LINK } from '../model/journal/types.js'
import { isReply, messageLabels } from '../model/text/format.js'

/** @import { MessageLabel } from '../model/text/format.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { PendingMessage } from '../model/messages/pending.js' */
/** @import { State } from '../model/journal/types.js' */

/**
 * Groups the identical messages that wait in the same place. A message in transit is a group of its own.
 * @param {Journal} journal
 * @param {State} state
 * @returns {Flight[]} the groups of pending messages, ordered by arrival time
 */
export function groupPendingMessages(journal, state) {
  /** @type {Map<string, Flight>} */
  const flights = new Map()
  for (const pending of listPendingMessages(state)) {
    const { message, due, hold } = pending
    const location = locateMessage(pending, state)
    const labels = messageLabels(message)
    const { word, term } = labels[0]
    const place = location === 'inTransit' ? message.id : `${message.from} ${message.to}`
    const key = [location, place, hold, word, term, message.type].join()

    const stack = flights.get(key)
    if (stack) {
      stack.messages.push(pending)
    } else {
      const seq = journal.message(message.id).sentSeq
      const sent = seq ? (journal.event(seq).time ?? 0) : 0
      flights.set(key, { messages: [pending], location, sent, due, labels, key: `${message.id}`, isBundle: false })
    }
  }

  return [...flights.values()].sort((a, b) => a.due - b.due || a.messages[0].message.id - b.messages[0].message.id)
}

/**
 * @param {PendingMessage} pending
 * @param {State} state
 * @returns {Flight['location']}
 */
function locateMessage({ due, hold, outbox }, state) {
  if (outbox) return 'inOutbox'
  if (hold === HELD_AT_LINK) return 'atPartition'
  const isMoving = state.running && due > state.time && hold === FREE
  return isMoving ? 'inTransit' : 'atReceiver'
}

/**
 * @param {Flight} flight
 * @returns {boolean} whether the messages were delayed or are held by a partition
 */
export const isHeld = ({ messages }) => messages[0].hold !== FREE

/**
 * Merges the equal requests of one sender, and the equal replies to one receiver. A merged flight is called a bundle.
 * @param {Flight[]} flights
 * @param {(key: string, size: number) => boolean} shouldBundle  Reports whether to merge `size` flights into the bundle
 *   with that key.
 * @param {boolean} [ignoresTerms]  Whether to merge messages from different terms, for labels that show no term.
 * @returns {Flight[]}
 */
export function bundleFlights(flights, shouldBundle, ignoresTerms = false) {
  /** @type {Map<string, Flight[]>} */
  const sets = new Map()
  for (const flight of flights) {
    const [{ message, hold, outbox }] = flight.messages
    const { word, term } = flight.labels[0]
    const sharedNode = isReply(message) ? message.to : message.from
    const key = [sharedNode, message.type, word, ignoresTerms ? '' : term, hold, outbox].join()
    if (!sets.has(key)) sets.set(key, [])
    sets.get(key)?.push(flight)
  }

  return [...sets].flatMap(([key, set]) => {
    if (set.length < 2 || !shouldBundle(key, set.length)) return set

    const messages = set.flatMap(flight => flight.messages)
    const [{ message: first }] = messages
    // Messages with the same sender, receiver and term are merged too, but they do not count as a bundle.
    const isBundle = messages.some(
      ({ message }) => message.from !== first.from || message.to !== first.to || message.term !== first.term,
    )
    return [{ ...set[0], due: set[set.length - 1].due, messages, key, isBundle }]
  })
}

/**
 * @param {Flight} flight
 * @param {number} now  The virtual time, in milliseconds.
 * @param {boolean} reducedMotion  Whether the user prefers reduced motion.
 * @returns {number} the fraction of the distance to the receiver that the messages have traveled, from 0 to 1
 */
export function travelFraction(flight, now, reducedMotion) {
  if (flight.location === 'inTransit') return flightProgress(flight, now, reducedMotion)
  return flight.location === 'inOutbox' ? 0 : 1
}
