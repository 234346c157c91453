/**
 * Groups pending messages for the cluster view. Identical messages that are waiting in the same place form one group
 * (a Flight), which is drawn as a single stack.
 *
 * @typedef {import('../model/journal.js').Journal} Journal
 * @typedef {import('../model/types.js').State} State
 * @typedef {import('../model/pending.js').PendingMessage} PendingMessage
 * @typedef {import('../model/format.js').MessageLabel} MessageLabel
 *
 * @typedef {object} Flight
 * @property {PendingMessage[]} messages  The identical messages in this group, in delivery order.
 * @property {'inTransit'|'atReceiver'|'atPartition'|'inOutbox'} location  Where the messages are: in transit, waiting at the receiver,
 *   held by a partition or in the sender's outbox.
 * @property {number} sent  The virtual time at which the first message was sent, in milliseconds.
 * @property {number} due
 * @property {MessageLabel[]} labels  Alternative labels, from longest to shortest, each with at most a name and a
 *   term.
 */
import { flightProgress, listPendingMessages } from '../model/pending.js'
import { FREE, HELD_AT_LINK } from '../model/types.js'
import { messageLabels } from '../model/format.js'

/** The maximum number of nodes for which the cluster view shows unabbreviated message names. */
const MAX_NODES_FOR_LONG_LABELS = 5

/** The maximum lengths of long and short message names. Longer text would cover the nodes. */
const [MAX_LABEL_LENGTH, MAX_SHORT_LABEL_LENGTH] = [10, 5]

/**
 * @param {Journal} journal
 * @param {State} state
 * @returns {Flight[]} the groups of pending messages, ordered by arrival time
 */
export function groupPendingMessages(journal, state) {
  /** @type {Map<string, Flight>} */
  const flights = new Map()
  for (const message of listPendingMessages(state)) {
    const { m, due, hold, outbox } = message
    const location = outbox
      ? 'inOutbox'
      : hold === HELD_AT_LINK
        ? 'atPartition'
        : state.run && due > state.t && hold === FREE
          ? 'inTransit'
          : 'atReceiver'
    const labels = selectPillLabels(messageLabels(m), state.nodes.length - 1 > MAX_NODES_FOR_LONG_LABELS)
    const { word, term } = labels[0]
    // Messages held by a partition are stacked by sender, regardless of their destination.
    const route = location === 'inTransit' ? m.id : location === 'atPartition' ? m.f : `${m.f} ${m.o}`
    const key = [location, route, hold, word, term, m.y].join()
    const stack = flights.get(key)
    if (stack) stack.messages.push(message)
    else {
      const { sent } = journal.message(m.id)
      flights.set(key, { messages: [message], location, sent: sent ? (journal.event(sent).t ?? 0) : 0, due, labels })
    }
  }
  return [...flights.values()].sort((a, b) => a.due - b.due || a.messages[0].m.id - b.messages[0].m.id)
}

/** @param {MessageLabel[]} labels @param {boolean} isLargeCluster @returns {MessageLabel[]} */
function selectPillLabels(labels, isLargeCluster) {
  const maxLength = isLargeCluster ? MAX_SHORT_LABEL_LENGTH : MAX_LABEL_LENGTH
  return labels.filter(({ word }, i) => word.length <= maxLength || i === labels.length - 1)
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
