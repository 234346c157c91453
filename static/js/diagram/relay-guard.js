/**
 * Keeps arrows from passing under the marks of other nodes, where they would look like a relayed message. Horizontal
 * positions are in lanes, so that the result is the same at every width.
 *
 * @typedef {{column: number, y: number, isReply: boolean}} IncomingArrow  The start of the arrow that ends at a mark.
 * @typedef {{x: number, y: number, halfWidth: number, halfHeight: number}} Box
 * @typedef {{x1: number, y1: number, x2: number, y2: number}} Line
 */
import { isClient } from '../model/journal/types.js'

/** @import { Mark } from './marks.js' */

/**
 * The typical half width in lanes and half height in pixels of each shape.
 * @type {Partial<Record<Mark['shape'], number[]>>}
 */
const HALF_SIZES = { dot: [0.03, 4], chip: [0.12, 9], tag: [0.35, 10], waypoint: [0.25, 9] }
/**
 * The number of recent marks and arrows that are checked, which covers a broadcast and its replies among nine nodes.
 */
const MEMORY = 18
/** The longest distance by which a mark moves down, in pixels. An arrow that is dashed matters less. */
const MAX_SHIFT = { request: 24, reply: 9 }
const SHIFT_STEP = 3

/** @param {number} column */
const laneOf = column => (isClient(column) ? 0.4 : column)

export class RelayGuard {
  /** @type {Box[]} */
  #boxes = []
  /** @type {Line[]} */
  #lines = []

  /**
   * Records a mark and its arrow.
   * @param {Mark} mark
   * @param {number} highest  The highest possible center of the mark.
   * @param {IncomingArrow} [arrow]
   * @returns {number} the nearest height at which neither the mark nor its arrow is in the way. If there is none, only
   *   the mark is clear, and the arrow has to bend (see routing.js).
   */
  place(mark, highest, arrow) {
    // A chip with words or a range of indexes counts as wide as a tag.
    const hasWords = mark.shape === 'chip' && mark.tag.texts.length > 0
    const hasRange = mark.shape === 'chip' && mark.tag.symbol?.includes('–')
    const size = HALF_SIZES[hasWords || hasRange ? 'tag' : mark.shape]
    if (!size) return highest

    const [halfWidth, halfHeight] = size
    const x = laneOf(mark.column)
    /** @type {(y: number) => Box} */
    const boxAt = y => ({ x, y, halfWidth, halfHeight })
    /** @type {(y: number) => Line | undefined} */
    const lineTo = y => arrow && { x1: laneOf(arrow.column), y1: arrow.y, x2: x, y2: y }

    const limit = highest + (arrow && !arrow.isReply ? MAX_SHIFT.request : MAX_SHIFT.reply)
    let y = highest
    while (y <= limit && !this.#isClear(boxAt(y), lineTo(y))) y += SHIFT_STEP

    // If no nearby height suits both, give up on a straight arrow, and move only until the mark is clear.
    if (y > limit) y = this.#makeRoomForDetour(highest, lineTo(highest))
    while (!this.#isClear(boxAt(y), undefined)) y += SHIFT_STEP

    remember(this.#boxes, boxAt(y))
    const line = lineTo(y)
    if (line) remember(this.#lines, line)
    return y
  }

  /**
   * An arrow cannot run upward, so it can pass below a mark only if it ends below that mark.
   * @param {number} highest
   * @param {Line | undefined} line
   */
  #makeRoomForDetour(highest, line) {
    if (!line) return highest
    const blocking = this.#boxes.filter(box => passesUnder(line, box) && box.y - box.halfHeight - SHIFT_STEP < line.y1)
    return Math.max(highest, ...blocking.map(box => box.y + box.halfHeight + SHIFT_STEP))
  }

  /**
   * @param {Box} box
   * @param {Line | undefined} line
   */
  #isClear(box, line) {
    if (this.#lines.some(other => passesUnder(other, box))) return false
    return !line || !this.#boxes.some(other => passesUnder(line, other))
  }
}

/**
 * @template T
 * @param {T[]} list
 * @param {T} item
 */
function remember(list, item) {
  list.push(item)
  if (list.length > MEMORY) list.shift()
}

/**
 * Reports whether a line crosses a box in a lane between its two ends.
 * @param {Line} line
 * @param {Box} box
 */
function passesUnder({ x1, y1, x2, y2 }, { x, y, halfWidth, halfHeight }) {
  if ((x - x1) * (x2 - x) <= 0) return false
  const slope = (y2 - y1) / (x2 - x1)
  return Math.abs(y1 + slope * (x - x1) - y) < halfHeight + Math.abs(slope) * halfWidth
}
