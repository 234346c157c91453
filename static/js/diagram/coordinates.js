/**
 * Defines the view that a diagram is laid out for, and converts between its events, heights and y coordinates.
 *
 * @typedef {object} View
 * @property {HeightLookup} heights  The heights of the events, at least through the cursor.
 * @property {number} cursor  The sequence number of the current event.
 * @property {number} top  The top of the range to lay out, in pixels.
 * @property {number} bottom
 * @property {Metrics} metrics
 * @property {PendingPlan} pending
 * @property {number} [offset]  The empty space above the first event, in pixels.
 * @property {number} [minNowY]  The y coordinate of the now line of a diagram beside this one, which this
 *   one's must not be above.
 * @property {{from: number, to: number}} [events]  The events to draw, if not all in the range are wanted.
 * @property {Set<number> | null} [explanation]  The events to highlight because they caused the outcome that the user
 *   asked "Why?" about.
 * @property {Highlight[]} [highlights]  What the current section's text mentions.
 * @property {boolean} [reducedMotion]  Whether the user prefers reduced motion.
 * @property {boolean} [marksCursor]  Whether to point out the current event.
 * @property {KeyBand[]} [keyBands]  The key events, if the diagram is collapsed to them.
 */

/** @import { Highlight } from '../net/wire.js' */
/** @import { HeightLookup } from './heights.js' */
/** @import { KeyBand } from './key-events.js' */
/** @import { Metrics } from './metrics.js' */
/** @import { PendingPlan } from './pending-targets.js' */

/** The distance from the lowest mark to the now line, in pixels at scale 1. It has room for the line's label. */
export const NOW_GAP = 14
/** The extra space for the current event while the user steps through a fold, in pixels at scale 1. */
const FOLDED_CURSOR_HEIGHT = 30

/**
 * Converts a height to a y coordinate.
 * @param {Pick<View, 'metrics' | 'offset'>} view
 * @param {number} height
 */
export const toPixels = ({ metrics, offset = 0 }, height) => offset + height * metrics.stretch

/**
 * Converts a y coordinate to a height.
 * @param {Pick<View, 'metrics' | 'offset'>} view
 * @param {number} y
 */
export const toHeight = ({ metrics, offset = 0 }, y) => (y - offset) / metrics.stretch

/**
 * Returns the y coordinate of the now line.
 * @param {Pick<View, 'heights' | 'cursor' | 'metrics' | 'offset' | 'marksCursor' | 'minNowY'>} view
 */
export function nowLineY(view) {
  const { heights, cursor, metrics } = view
  const stepsThroughFold = view.marksCursor && cursor < heights.index.journal.length && heights.foldAt(cursor)
  const gap = NOW_GAP + (stepsThroughFold ? FOLDED_CURSOR_HEIGHT : 0)
  return Math.max(Math.round(toPixels(view, heights.bottomOf(cursor)) + gap * metrics.scale), view.minNowY ?? 0)
}

/**
 * @param {Pick<View, 'heights' | 'cursor' | 'metrics' | 'offset'>} view
 * @param {number} top
 * @param {number} bottom
 * @returns {{from: number, to: number}} the range of events between the y coordinates `top` and `bottom`
 */
export function findEventRange(view, top, bottom) {
  const { heights, cursor } = view
  const from = Math.min(cursor, heights.findEventAt(toHeight(view, top) - 1) + 1)
  return { from, to: Math.max(from, Math.min(cursor, heights.findEventAt(toHeight(view, bottom)))) }
}
