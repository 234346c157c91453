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
 * @param {CursorChange} step
 * @param {PlacedFlight[]} before  The messages displayed before the cursor change.
 * @param {PlacedFlight[]} after  The messages displayed after the cursor change.
 * @returns {AnimationPlan}
 */
export function planMessageAnimations(step, before, after) {
  const { journal, from, to, timeIsRunning, waveMs } = step
  if (from === to) return { crossfade: false, moves: [] }
  const backward = to < from
  const isWave = waveMs !== undefined && !backward
  const movesMessages = timeIsRunning || isWave || isSingleStep(step)
  if (!movesMessages) return { crossfade: true, moves: [] }
  const flightMs = isWave ? waveMs / 2 : FLIGHT_MS
  const oldPositions = indexByMessage(before)
  const newPositions = indexByMessage(after)
  const exits = before
    .map(({ flight }) => flight.messages[0].message)
    .filter(({ id }) => !newPositions.has(id))
    .map(({ id, from, to }) => {
      if (backward) return createMessageAnimation(id, 'unsent', from, 0, REVERSE_MS)
      const arrives = journal.message(id).outcome === 'handle'
      return arrives
        ? createMessageAnimation(id, 'arrives', to, 0, timeIsRunning ? ARRIVAL_MS : flightMs)
        : createMessageAnimation(id, 'falls', 0, 0, DROP_MS)
    })
  if (timeIsRunning) return { crossfade: false, moves: exits }
  const arrivalTime = Math.max(0, ...exits.map(({ kind, duration }) => (kind === 'arrives' ? duration : 0)))
  const others = after.flatMap(({ flight, x, y }) => {
    const { id, from, to } = flight.messages[0].message
    const old = oldPositions.get(id)
    if (!old) {
      return [
        backward
          ? createMessageAnimation(id, 'returns', to, 0, REVERSE_MS)
          : createMessageAnimation(id, 'leaves', from, arrivalTime, flightMs),
      ]
    }
    const offset = /** @type {[number, number]} */ ([old.x - x, old.y - y])
    return Math.hypot(...offset) > 1 ? [{ ...createMessageAnimation(id, 'shifts', 0, 0, REVERSE_MS), offset }] : []
  })
  return { crossfade: false, moves: [...exits, ...others] }
}

/**
 * @param {number} id
 * @param {MessageAnimation['kind']} kind
 * @param {number} node
 * @param {number} delay
 * @param {number} duration
 * @returns {MessageAnimation}
 */
const createMessageAnimation = (id, kind, node, delay, duration) => ({ id, kind, node, delay, duration })

/**
 * @param {PlacedFlight[]} shown
 * @returns {Map<number, PlacedFlight>} the displayed message groups, keyed by the ID of every message that they
 *   contain
 */
const indexByMessage = shown =>
  new Map(shown.flatMap(placed => placed.flight.messages.map(({ message }) => [message.id, placed])))
