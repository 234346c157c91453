/**
 * Aligns two runs by time. While time stands still, the runs are aligned by action, and by move within an action that
 * delivers several messages, because the same action can take different numbers of events.
 *
 * @typedef {[time: number, action: number, move: number]} Moment  The time is in simulated milliseconds.
 *
 * @typedef {object} ComparedRun
 * @property {Journal} journal
 * @property {[original: number, replayed: number][][]} shifts  The `shifts` of the run's branch and of each of its
 *   ancestors, in that order.
 * @property {boolean} [ignoresTime]  Whether to treat all events as simultaneous. With manual timers, time depends only
 *   on how the user delivered the messages.
 */
import { changedValue } from '../journal/state.js'

/** @import { Journal } from '../journal/journal.js' */

/**
 * @param {ComparedRun} run
 * @param {number} seq
 * @returns {number} the number that the event's action has in the run that was replayed first
 */
function findOriginalAction({ journal, shifts }, seq) {
  let action = journal.event(seq).action ?? 0
  // Each pass maps the action from a replay to its parent. A pair holds the numbers of actions in both runs at a point
  // where their difference changes.
  for (const pairs of shifts) {
    const latest = pairs.findLastIndex(([, replayed]) => replayed < action)
    const [original, replayed] = pairs[latest] ?? [0, 0]
    const [nextOriginal = Infinity] = pairs[latest + 1] ?? []
    action = Math.min(action + original - replayed, nextOriginal)
  }
  return action
}

/**
 * Returns the time, action and move of an event, by which it can be ordered against the events of another run.
 * @param {ComparedRun} run
 * @param {number} seq  An event from 1 to the run's length.
 * @returns {Moment}
 */
export function momentOf(run, seq) {
  const { time = 0, move = 0 } = run.journal.event(seq)
  const action = findOriginalAction(run, seq)
  if (!run.ignoresTime) return [time, action, move]

  // A what-if splits the action in which it forks, so the moves of the later parts continue those of the first.
  const isShifted = run.shifts.some(pairs => pairs.length > 0)
  const previous = isShifted ? findEndOfPreviousAction(run.journal, seq) : 0
  const isContinued = previous > 0 && findOriginalAction(run, previous) === action
  const [, , earlierMoves = 0] = isContinued ? momentOf(run, previous) : []
  if (!earlierMoves) return [0, action, move]
  return [0, action, earlierMoves + (move || 1)] // A manual action has no move number, and counts as one move.
}

/**
 * Returns the last event before the action that produced event `seq`, or 0.
 * @param {Journal} journal
 * @param {number} seq
 */
function findEndOfPreviousAction(journal, seq) {
  const { action = 0 } = journal.event(seq)
  let low = 0
  let high = seq - 1
  while (low < high) {
    const middle = (low + high + 1) >> 1
    if ((journal.event(middle).action ?? 0) < action) low = middle
    else high = middle - 1
  }
  return low
}

/**
 * For each journal, the last event that is known to precede the start of the timers.
 * @type {WeakMap<Journal, number>}
 */
const untimedLengths = new WeakMap()

/**
 * Reports whether the timers run at any point of a run.
 * @param {Journal} journal
 */
export function runsTimers(journal) {
  let seq = untimedLengths.get(journal) ?? 0
  while (seq < journal.length && !changedValue(journal.event(seq + 1), 'timers')) seq++
  untimedLengths.set(journal, seq)
  return seq < journal.length
}

/**
 * @param {Moment} a
 * @param {Moment} b
 * @returns {number} a negative number if `a` is earlier, and 0 if they are equal
 */
export function compareMoments(a, b) {
  const [time, action, move] = a
  const [otherTime, otherAction, otherMove] = b
  return time - otherTime || action - otherAction || move - otherMove
}

/**
 * @param {ComparedRun} run
 * @param {Moment} moment
 * @returns {number} the last event at or before the moment, or 0
 */
export function findEventAtMoment(run, moment) {
  let low = 0
  let high = run.journal.length
  while (low < high) {
    const middle = (low + high + 1) >> 1
    if (compareMoments(momentOf(run, middle), moment) > 0) high = middle - 1
    else low = middle
  }
  return low
}

/**
 * Finds the event in one run that corresponds to a cursor in another. If the cursor completes its action or its
 * millisecond, so does the result.
 * @param {ComparedRun} from
 * @param {number} cursor
 * @param {ComparedRun} to
 * @param {number} [now]  The time on screen, if playback has moved it past the event at the cursor.
 * @returns {number} the last event in `to` that is not later than the cursor
 */
export function alignCursor(from, cursor, to, now = 0) {
  if (cursor === 0) return 0
  const [time, action, move] = momentOf(from, cursor)
  const [nextTime, nextAction] = cursor < from.journal.length ? momentOf(from, cursor + 1) : []
  if (nextTime !== time) return findEventAtMoment(to, [Math.max(time, now), Infinity, 0])
  return findEventAtMoment(to, [time, action, nextAction === action && move ? move : Infinity])
}
