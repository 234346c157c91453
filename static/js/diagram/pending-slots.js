/**
 * Gives each pending message a slot below its receiver, and keeps it there, so that the user can
 * point at it or click it.
 *
 * @typedef {{row: number, left: number, right: number}} Slot  A row below the now line, and a range of x coordinates.
 */
import { clamp } from '../model/clamp.js'
import { isReply } from '../model/text/format.js'
import { isClient } from '../model/journal/types.js'
import { findDirection } from './marks.js'

/** @import { PendingMessage } from '../model/messages/pending.js' */
/** @import { Metrics } from './metrics.js' */

/** The space between two slots, and the minimum width of a client's slot, in pixels at scale 1. */
const SLOT_GAP = 4
const MIN_CLIENT_WIDTH = 96

/** The width of the widest phone, in pixels. */
const MAX_PHONE_WIDTH = 480

/**
 * Returns the number of rows that stay in view while a run plays. On a laptop, that is enough for the replies to a
 * broadcast. A phone needs the space for the history.
 * @param {Metrics} metrics
 */
export const countReservedRows = metrics =>
  metrics.width <= MAX_PHONE_WIDTH ? 1 : clamp(Math.ceil((metrics.nodes - 1) / 2), 2, 4)

export class PendingSlots {
  /**
   * The slot of each message, by ID. A message has a negative ID while it is in its sender's outbox.
   * @type {Map<number, Slot>}
   */
  #slots = new Map()
  /** The lanes for which the slots were assigned. */
  #lanes = ''

  /** Puts the messages in the order of their queues on the next call to `assign`. */
  reset() {
    this.#slots.clear()
  }

  /**
   * Assigns a slot to each message. A message keeps its slot, unless it is below the rows in view or the lanes have
   * moved. The other messages take the first free slots.
   * @param {PendingMessage[]} messages
   * @param {Metrics} metrics
   * @returns {Slot[]} the slot of each message
   */
  assign(messages, metrics) {
    const lanes = [metrics.x(1), metrics.laneGap, metrics.pairsReplies].join()
    if (lanes !== this.#lanes) this.reset()
    this.#lanes = lanes

    // A message gets a new key, and thus a new slot, when it leaves its outbox.
    const keys = messages.map(({ message: { id }, outbox }) => (outbox ? -id : id))
    const kept = keys
      .map(key => this.#slots.get(key))
      .map(slot => (slot && slot.row < countReservedRows(metrics) ? slot : null))

    /** @type {Slot[][]} */
    const rows = []
    for (const slot of kept) {
      if (!slot) continue
      rows[slot.row] ??= []
      rows[slot.row].push(slot)
    }

    /** @type {Map<string, number>} The first row that may be free, for each set of positions. */
    const firstRows = new Map()
    const slots = messages.map((message, i) => kept[i] ?? takeSlot(listPositions(message, metrics), rows, firstRows))
    this.#slots = new Map(keys.map((key, i) => [key, slots[i]]))
    return slots
  }
}

/**
 * Returns the ranges of x coordinates that a message may take, best first. Two replies fit beside each other.
 * @param {PendingMessage} message
 * @param {Metrics} metrics
 * @returns {number[][]}
 */
function listPositions({ message, outbox }, metrics) {
  const owner = outbox ? message.from : message.to
  const x = metrics.x(owner)
  const gap = (SLOT_GAP * metrics.scale) / 2

  if (isClient(owner)) {
    // A client's slot extends to the left of its lifeline, as far as the diagram's edge allows.
    const laneFraction = 0.8
    const width = Math.max(metrics.laneGap, MIN_CLIENT_WIDTH * metrics.scale) * laneFraction
    const firstLaneEdge = metrics.x(0.5)
    const overhang = 3 * gap
    const left = Math.max(gap, Math.min(x, firstLaneEdge) - width)
    const right = Math.max(left + width, x + overhang) - gap
    return [[left, right]]
  }

  const left = x - metrics.laneGap / 2 + gap
  const right = x + metrics.laneGap / 2 - gap
  if (!isReply(message) || outbox || !metrics.pairsReplies) return [[left, right]]
  const halves = [
    [left, x - gap],
    [x + gap, right],
  ]
  // A reply prefers the half on its sender's side.
  return findDirection(message) > 0 ? halves : halves.reverse()
}

/**
 * Takes the best free position in the first row that has one.
 * @param {number[][]} positions
 * @param {Slot[][]} rows  The slots that are taken in each row, to which the new one is added.
 * @param {Map<string, number>} firstRows  The row at which to start the search, for each set of positions.
 * @returns {Slot}
 */
function takeSlot(positions, rows, firstRows) {
  const key = positions.join()
  for (let row = firstRows.get(key) ?? 0; ; row++) {
    rows[row] ??= []
    const taken = rows[row]
    const free = positions.find(([left, right]) => taken.every(slot => slot.right <= left || right <= slot.left))
    if (!free) continue

    const slot = { row, left: free[0], right: free[1] }
    taken.push(slot)
    firstRows.set(key, row)
    return slot
  }
}
