/**
 * Lays out the arrows of delivered, lost and held messages that cross the visible rows of the sequence diagram.
 *
 * @typedef {import('../model/types.js').State} State
 * @typedef {import('../model/journal.js').MessageLifecycle} MessageLifecycle
 * @typedef {import('./layout.js').View} View
 * @typedef {import('./scene.js').Scene} Scene
 * @typedef {import('./scene.js').Arrow} Arrow
 * @typedef {import('../model/types.js').Message} Message
 * @typedef {import('./metrics.js').Metrics} Metrics
 * @typedef {import('./partitions.js').PartitionIndex} PartitionIndex
 */

import { describeMessage, isReply, messageFamily } from '../model/format.js'
import { unfoldedEvents } from './fold-layout.js'
import { TOP_PADDING } from './scene.js'

/**
 * @param {Scene} scene
 * @param {View} view
 * @param {State} stateBefore  The cluster state before the first visible row.
 * @param {number} from  The first visible row.
 * @param {number} to  The row after the last visible row.
 * @param {(seq: number) => number} yOf
 */
export function layoutArrows(scene, view, stateBefore, from, to, yOf) {
  const { journal, cursor } = view
  const marks = new Map(scene.marks.filter(k => k.shape === 'cross' || k.shape === 'pause').map(k => [k.y, k.x]))
  const seen = new Set()
  /** @param {number} id */
  const layoutOnce = id => {
    if (seen.has(id)) return
    seen.add(id)
    const lifecycle = journal.message(id)
    if (lifecycle.sent && lifecycle.sent <= cursor) layoutArrow(scene, view, lifecycle, marks, yOf)
  }
  for (const n of stateBefore.nodes) for (const p of n.in) layoutOnce(p.m.id)
  for (const p of stateBefore.client) layoutOnce(p.m.id)
  for (const e of unfoldedEvents(view, from, to)) {
    if (e.m) layoutOnce(e.m)
    for (const m of e.new ?? []) layoutOnce(m.id)
  }
}

/**
 * @param {Scene} scene
 * @param {View} view
 * @param {MessageLifecycle} lifecycle
 * @param {Map<number, number>} marks  Maps the y coordinate of each "lost" or "held" mark to its x coordinate.
 * @param {(seq: number) => number} yOf
 */
function layoutArrow(scene, view, { message, created, sent, heldAt, ended, outcome }, marks, yOf) {
  const { m, cursor, rows, explanation } = view
  /** @param {{x: number, y: number}} from @param {{x: number, y: number}} to @param {Arrow['head']} head */
  const addArrow = (from, to, head) => {
    if (from.y === to.y && rows.foldAt(Math.floor((to.y - TOP_PADDING) / m.rowHeight))) return
    const d = arrowPath(from, to, m, message.id, view)
    if (d) scene.arrows.push({ ...common, d, y: to.y, head })
  }
  const direction = messageDirection(m, message)
  const arrived = ended && ended <= cursor
  const common = {
    id: message.id,
    family: messageFamily(message),
    isPending: false,
    description: m.showsText ? describeMessage(message) : '',
    stroke: /** @type {'sent'|'reply'|'copy'} */ (message.of ? 'copy' : isReply(message) ? 'reply' : 'sent'),
    highlighted: Boolean(
      explanation && arrived && explanation.has(ended) && (explanation.has(sent) || explanation.has(created)),
    ),
  }
  let start = { x: m.x(message.f), y: yOf(sent) }
  if (heldAt && heldAt <= cursor) {
    const y = yOf(heldAt)
    const x =
      marks.get(y) ??
      findPartitionStop(m, rows.partitions, message, heldAt)?.x ??
      m.x(message.o) - direction * m.partitionHalfWidth
    addArrow(start, { x: x - direction * 7, y }, null)
    start = { x: x + direction * 7, y }
  }
  if (!arrived) return // Pending messages are laid out together with their handles.
  const y = yOf(ended)
  const lost = outcome !== 'handle'
  const x = lost ? (marks.get(y) ?? m.x(message.o) - direction * m.partitionHalfWidth) : m.x(message.o) - direction * 3
  addArrow(start, { x, y }, lost || y > view.bottom + m.rowHeight ? null : [x, y, direction])
}

/**
 * @param {Metrics} m
 * @param {Message} message
 * @returns {-1 | 1} 1 if the message travels to the right, or -1 if it travels to the left
 */
export const messageDirection = (m, message) => (m.x(message.o) > m.x(message.f) ? 1 : -1)

/** @param {number} v */
const roundToTenth = v => Math.round(v * 10) / 10

/**
 * Returns the SVG path of a message arrow. The arrow runs down from the sender's lifeline and then horizontally to
 * the receiver, in the row where the message arrives.
 *
 * The path is clipped to the visible range because a run can be a million pixels tall, and the browser would
 * otherwise draw dashes along all of it.
 * @param {{x: number, y: number}} from
 * @param {{x: number, y: number}} to
 * @param {Metrics} m
 * @param {number} id  The message ID, which determines a small offset that separates parallel arrows.
 * @param {{top: number, bottom: number}} visible
 * @returns {string} the path data, or "" if the arrow is outside the visible range
 */
export function arrowPath(from, to, m, id, visible) {
  const direction = to.x > from.x ? 1 : -1
  const dy = to.y - from.y
  const dx = Math.abs(to.x - from.x)
  if (to.y < visible.top - m.rowHeight || from.y > visible.bottom + m.rowHeight) return ''
  if (dy < 1) return `M${roundToTenth(from.x)} ${roundToTenth(from.y)}H${roundToTenth(to.x)}`
  const bend = Math.min(Math.max(16, m.laneGap * 0.16), dx * 0.7, 40)
  if (dy <= 2.5 * m.rowHeight) {
    return (
      `M${roundToTenth(from.x)} ${roundToTenth(from.y)}C${roundToTenth(from.x + direction * bend * 0.3)} ${roundToTenth(from.y + dy * 0.6)} ` +
      `${roundToTenth(from.x + direction * bend * 0.45)} ${roundToTenth(to.y)} ${roundToTenth(from.x + direction * bend)} ${roundToTenth(to.y)}H${roundToTenth(to.x)}`
    )
  }
  const verticalX = from.x + direction * Math.min(dx * 0.5, 5 + (id % 4) * Math.max(2.2, m.laneGap * 0.018))
  const cornerRadius = Math.min(m.rowHeight * 0.8, 20)
  const start =
    from.y < visible.top - cornerRadius
      ? `M${roundToTenth(verticalX)} ${roundToTenth(visible.top - cornerRadius)}`
      : `M${roundToTenth(from.x)} ${roundToTenth(from.y)}Q${roundToTenth(verticalX)} ${roundToTenth(from.y + cornerRadius * 0.3)} ${roundToTenth(verticalX)} ${roundToTenth(from.y + cornerRadius)}`
  if (to.y > visible.bottom + cornerRadius) return `${start}V${roundToTenth(visible.bottom + cornerRadius)}`
  const cornerWidth = Math.min(cornerRadius, Math.abs(to.x - verticalX) * 0.8)
  return `${start}V${roundToTenth(to.y - cornerRadius)}Q${roundToTenth(verticalX)} ${roundToTenth(to.y)} ${roundToTenth(verticalX + direction * cornerWidth)} ${roundToTenth(to.y)}H${roundToTenth(to.x)}`
}

/**
 * @param {Metrics} m
 * @param {PartitionIndex} partitions
 * @param {Message} message
 * @param {number} seq
 * @returns {{x: number, slot: [number, number], side: -1 | 1} | null} the point at which a partition blocks the
 *   message and the space for its label, or null if no partition blocks it
 */
export function findPartitionStop(m, partitions, message, seq) {
  const partition = partitions.findBlockingBand(message, seq)
  if (!partition) return null
  const direction = messageDirection(m, message)
  const side = /** @type {-1 | 1} */ (partition.inside ? direction : -direction)
  const node = side > 0 ? partition.last : partition.first
  const x = m.x(node) + side * m.partitionHalfWidth
  const [a, b] = m.slot(node, side)
  return { x, slot: side > 0 ? [x + 12, b] : [a, x - 12], side }
}
