/**
 * Plans the message animations for a cursor change. When the user steps forward, a delivered message flies to its
 * receiver and the replies fly out. Stepping backward reverses this. A jump over several events fades the view
 * instead, and timed playback animates only arrivals.
 *
 * @typedef {Pick<Pill, 'flight'|'x'|'y'>} PlacedFlight  A message or stack of messages with its position.
 * @typedef {{journal: Journal, from: number, to: number, timeIsRunning: boolean, waveMs?: number}} CursorChange  A move
 *   of the cursor from event `from` to event `to`. `timeIsRunning` is true during timed playback. With `waveMs`, any
 *   number of messages arrive and their replies leave within that many milliseconds.
 *
 * @typedef {object} MessageAnimation
 * @property {number} id  The message ID.
 * @property {'arrives'|'falls'|'unsent'|'leaves'|'returns'|'shifts'} kind  The kind of animation. When stepping
 *   backward, 'unsent' returns a message to its sender and 'returns' brings it back out of its receiver.
 * @property {number} node  The node at which the animation starts or ends.
 * @property {number} delay  The delay before the animation starts, in milliseconds.
 * @property {number} duration  The duration of the animation, in milliseconds.
 * @property {[number, number]} [offset]  The message's old position relative to its new position, in pixels. It is
 *   set only if `kind` is 'shifts'.
 *
 * @typedef {object} AnimationPlan
 * @property {boolean} crossfade  Whether to fade the whole view instead, because the cursor skipped several events.
 * @property {MessageAnimation[]} moves
 */

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Message } from '../model/schema/schema.js' */
/** @import { Pill } from './pill-layout.js' */

const FLIGHT_MS = 250
const REVERSE_MS = 160
/** The duration of the final hop into the receiver during timed playback, in milliseconds. */
const ARRIVAL_MS = 120
const DROP_MS = 200

/**
 * The kinds of events that are ignored when deciding whether the cursor moved by a single step, because they only
 * accompany another event.
 */
const INCIDENTAL_EVENTS = new Set(['send', 'hold-at-link', 'lose', 'clock', 'section', 'start'])

/**
 * @param {CursorChange} step
 * @returns {boolean} whether the cursor change spans at most one significant event
 */
function isSingleStep({ journal, from, to }) {
  const between = journal.events(Math.min(from, to), Math.max(from, to))
  return between.length < 64 && between.filter(event => !INCIDENTAL_EVENTS.has(event.kind)).length <= 1
}

/**
 * Plans how the messages leave, enter and shift when the cursor moves.
 * @param {CursorChange} step
 * @param {PlacedFlight[]} before  The messages displayed before the cursor change.
 * @param {PlacedFlight[]} after  The messages displayed after the cursor change.
 * @returns {AnimationPlan}
 */
export function planMessageAnimations(step, before, after) {
  const { from, to, timeIsRunning, waveMs } = step
  if (from === to) return { crossfade: false, moves: [] }

  const isWave = waveMs !== undefined && to > from
  const movesMessages = timeIsRunning || isWave || isSingleStep(step)
  if (!movesMessages) return { crossfade: true, moves: [] }

  // In a wave, the arrivals take half of the time and the replies take the other half.
  const flightMs = isWave ? waveMs / 2 : FLIGHT_MS
  const newPositions = indexByMessage(after)
  const exits = before
    .map(({ flight }) => flight.messages[0].message)
    .filter(({ id }) => !newPositions.has(id))
    .map(message => planExit(message, step, timeIsRunning ? ARRIVAL_MS : flightMs))
  if (timeIsRunning) return { crossfade: false, moves: exits }

  // New messages leave only after the delivered ones have arrived.
  const arrivals = exits.filter(({ kind }) => kind === 'arrives')
  const arrivalTime = Math.max(0, ...arrivals.map(({ duration }) => duration))
  const oldPositions = indexByMessage(before)
  const entriesAndShifts = after.flatMap(placed => {
    const { message } = placed.flight.messages[0]
    const old = oldPositions.get(message.id)
    return old ? planShift(message.id, old, placed) : [planEntry(message, step, arrivalTime, flightMs)]
  })
  return { crossfade: false, moves: [...exits, ...entriesAndShifts] }
}

/**
 * Plans the animation of a message that is no longer displayed.
 * @param {Message} message
 * @param {CursorChange} step
 * @param {number} arrivalMs  The duration of the animation if the message was delivered.
 * @returns {MessageAnimation}
 */
function planExit({ id, from, to }, step, arrivalMs) {
  if (step.to < step.from) return { id, kind: 'unsent', node: from, delay: 0, duration: REVERSE_MS }
  const isDelivered = step.journal.message(id).outcome === 'handle'
  if (isDelivered) return { id, kind: 'arrives', node: to, delay: 0, duration: arrivalMs }
  return { id, kind: 'falls', node: 0, delay: 0, duration: DROP_MS }
}

/**
 * Plans the animation of a newly displayed message. `delay` and `duration` apply only to a step forward.
 * @param {Message} message
 * @param {CursorChange} step
 * @param {number} delay
 * @param {number} duration
 * @returns {MessageAnimation}
 */
function planEntry({ id, from, to }, step, delay, duration) {
  if (step.to < step.from) return { id, kind: 'returns', node: to, delay: 0, duration: REVERSE_MS }
  return { id, kind: 'leaves', node: from, delay, duration }
}

/**
 * @param {number} id
 * @param {PlacedFlight} before
 * @param {PlacedFlight} after
 * @returns {MessageAnimation[]} the animation of a message that has moved by more than a pixel, or else none
 */
function planShift(id, before, after) {
  const offset = /** @type {[number, number]} */ ([before.x - after.x, before.y - after.y])
  return Math.hypot(...offset) > 1 ? [{ id, kind: 'shifts', node: 0, delay: 0, duration: REVERSE_MS, offset }] : []
}

/**
 * @param {PlacedFlight[]} shown
 * @returns {Map<number, PlacedFlight>} the displayed message groups, keyed by the ID of every message that they
 *   contain
 */
const indexByMessage = shown =>
  new Map(shown.flatMap(placed => placed.flight.messages.map(({ message }) => [message.id, placed])))
