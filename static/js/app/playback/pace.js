// Chooses how fast simulated time passes. Messages arrive within about 10 ms whereas timers wait for hundreds, so no
// single rate suits both. Time therefore passes slowly while a message is in flight, and quickly otherwise.

import { listPendingMessages } from '../../model/messages/pending.js'
import { FREE } from '../../model/journal/types.js'
import { DEFAULT_SPEED } from '../store.js'

/** @import { Journal } from '../../model/journal/journal.js' */
/** @import { State } from '../../model/journal/types.js' */

/** The slowest pace. A message with the default latency of 5 to 15 ms then moves for 0.6 to 1.9 seconds. */
const MIN_PACE = 8
/** The duration of the animation of a message whose latency is above the default range, in real seconds. */
const FLIGHT_SECONDS = 2
/** The longest wait between two events, in real seconds. */
const MAX_WAIT_SECONDS = 4

/**
 * Returns the pace at the default speed, in simulated milliseconds per real second.
 * @param {Journal} journal
 * @param {State} state  The state after the latest event on screen.
 * @param {number} nextTime  The simulated time of the next event, or Infinity if there is none.
 */
export function computePace(journal, state, nextTime) {
  // A long wait for the next event passes quickly.
  const waitMs = nextTime < Infinity ? nextTime - state.time : 0
  let pace = Math.max(DEFAULT_SPEED, waitMs / MAX_WAIT_SECONDS)

  // Time slows down until every message in flight can be followed.
  for (const { message, due, hold, outbox } of listPendingMessages(state)) {
    if (outbox || hold !== FREE || due <= state.time) continue
    const sentAt = journal.event(journal.message(message.id).sentSeq)?.time ?? 0
    const flightPace = Math.max(MIN_PACE, (due - sentAt) / FLIGHT_SECONDS)
    pace = Math.min(pace, flightPace)
  }
  return pace
}
