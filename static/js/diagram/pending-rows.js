/**
 * Lays out the area below the diagram's current event, which has one row and one button (handle) for each pending
 * message.
 *
 * @typedef {import('../model/pending.js').PendingMessage} PendingMessage
 * @typedef {import('./metrics.js').Metrics} Metrics
 * @typedef {import('./scene.js').Scene} Scene
 * @typedef {import('./layout.js').View} View
 */
import { flightProgress } from '../model/pending.js'
import { isHeartbeatOrAck } from '../model/idle-heartbeats.js'
import { FREE, HELD_AT_LINK } from '../model/types.js'
import { isReply, messageFamily, messageLabels, describeMessage } from '../model/format.js'
import { messageDirection, arrowPath, findPartitionStop } from './arrows.js'
import { placeFold } from './fold-layout.js'
import { fitLabel } from './labels.js'

/** The maximum number of pending messages listed until the user asks to see all of them. */
const MAX_PENDING_ROWS = 40
/** The height reserved for the "now" label above the pending messages, in pixels. */
const NOW_LABEL_HEIGHT = 26
/** The minimum number of held heartbeats that are collapsed into one row. */
const MIN_FOLDED_HEARTBEATS = 3

/**
 * Describes the rows that list pending messages.
 * @typedef {{fold: number, open: boolean}} HeldHeartbeatsRow  A row that summarizes the heartbeats held by a
 *   partition. `fold` is the number of heartbeats.
 * @typedef {{rows: (PendingMessage | HeldHeartbeatsRow)[], more: number}} PendingRows  The rows to show. `more` counts the pending
 *   messages that are omitted.
 */

/**
 * @param {PendingMessage[]} messages @param {Pick<View, 'now' | 'expanded' | 'showHeldHeartbeats'>} view
 * @returns {PendingRows} the rows in display order, with the heartbeats held by a partition grouped at the end
 */
export function planPendingRows(messages, { now, expanded, showHeldHeartbeats }) {
  const held = messages.filter(w => w.hold === HELD_AT_LINK && isHeartbeatOrAck(w.m))
  const foldsHeld = held.length >= MIN_FOLDED_HEARTBEATS
  const others = foldsHeld ? messages.filter(w => !held.includes(w)) : messages
  const ordered =
    now === null ? others : [...others].sort((a, b) => arrivalSortKey(a) - arrivalSortKey(b) || a.m.id - b.m.id)
  const shown = expanded ? ordered : ordered.slice(0, MAX_PENDING_ROWS)
  const summaryRows = foldsHeld ? [{ fold: held.length, open: showHeldHeartbeats }] : []
  return {
    rows: [...shown, ...summaryRows, ...(foldsHeld && showHeldHeartbeats ? held : [])],
    more: ordered.length - shown.length,
  }
}

/**
 * @param {Scene} scene  The scene to add to, whose `nowY` must already be set.
 * @param {PendingMessage[]} messages
 * @param {View} view
 * @param {(seq: number) => number} yOf  Returns the vertical center of an event's row.
 */
export function layoutPendingRows(scene, messages, view, yOf) {
  const { m } = view
  const plan = planPendingRows(messages, view)
  const start = scene.nowY + NOW_LABEL_HEIGHT
  const first = plan.rows.find(row => 'm' in row && row.deliverable)
  plan.rows.forEach((row, i) => {
    const y = start + (i + 0.5) * m.pendingRowHeight
    if (y < view.top - m.pendingRowHeight) return
    if ('fold' in row) {
      const texts = [`${row.fold} heartbeats held by the partition`, `${row.fold} heartbeats held`, `${row.fold} held`]
      scene.folds.push(placeFold(texts, row.open, [], y, m))
      return
    }
    if (y > view.bottom + m.pendingRowHeight && yOf(view.journal.message(row.m.id).created) > view.bottom) return
    layoutPendingMessage(scene, row, y, row === first, view, yOf)
  })
  scene.omittedCount = plan.more
  scene.omittedY = start + (plan.rows.length + 0.5) * m.pendingRowHeight
  scene.pendingEndY = scene.nowY + pendingRowsHeight(plan, m)
}

/** @param {PendingRows} plan @param {Metrics} m @returns {number} */
export const pendingRowsHeight = ({ rows, more }, m) =>
  NOW_LABEL_HEIGHT + (rows.length + Number(more > 0) + 0.5) * m.pendingRowHeight

/**
 * Limits the pending area to 60% of the viewport so that recent events stay visible.
 * @param {number} viewportHeight  The height of the viewport, in pixels. @param {number} height  The height of the pending rows, in
 *   pixels.
 * @param {number} reservedHeight  The minimum height in pixels, which keeps the diagram from jumping as messages
 *   come and go.
 * @returns {number} the height of the area that lists pending messages, in pixels
 */
export const pendingAreaHeight = (viewportHeight, height, reservedHeight) =>
  Math.min(Math.max(height, reservedHeight), viewportHeight * 0.6)

/**
 * Returns a sort key that orders in-flight messages by arrival time, ahead of held and unsent messages.
 * @param {PendingMessage} w
 */
const arrivalSortKey = w => (w.hold === FREE && !w.outbox ? w.due : Infinity)

/**
 * @param {Scene} scene
 * @param {PendingMessage} w
 * @param {number} y
 * @param {boolean} hint
 * @param {View} view
 * @param {(seq: number) => number} yOf
 */
function layoutPendingMessage(scene, w, y, hint, view, yOf) {
  const { m, rows, journal, cursor, now, explanation } = view
  const lifecycle = journal.message(w.m.id)
  const direction = messageDirection(m, w.m)
  const radius = m.handleRadius
  const [from, to] = [m.x(w.m.f), m.x(w.m.o)]
  const stop = w.hold === 2 ? findPartitionStop(m, rows.partitions, w.m, cursor) : null
  let x = to - direction * (radius + 7)
  if (stop) x = stop.x
  if (w.outbox) x = from + direction * (radius + 9)
  const inFlight = now !== null && w.hold === FREE && !w.outbox && w.due > 0
  if (inFlight) x = from + (x - from) * travelFraction(view, w)
  const startSeq = w.outbox || !lifecycle.sent ? lifecycle.created : lifecycle.sent
  const d =
    stop && lifecycle.heldAt
      ? `M${x + ((w.m.id % 4) - 1.5) * 3} ${Math.max(view.top, yOf(lifecycle.heldAt) + 7)}V${y}`
      : arrowPath({ x: from, y: yOf(startSeq) }, { x, y }, m, w.m.id, view)
  scene.arrows.push({
    id: w.m.id,
    d,
    y,
    family: messageFamily(w.m),
    stroke: stop && lifecycle.heldAt ? 'held' : w.m.of ? 'copy' : isReply(w.m) ? 'reply' : 'sent',
    highlighted: Boolean(explanation?.has(lifecycle.created)),
    isPending: true,
    description: describeMessage(w.m),
    head: null,
  })
  scene.handles.push({ message: w, x, y, hint })
  const labels = messageLabels(w.m)
  const side = w.outbox ? direction : stop ? stop.side : /** @type {-1 | 1} */ (-direction)
  const fit = fitLabel(labels, labelSlot(m, x, side), side, m, 130 * m.scale)
  if (fit)
    scene.labels.push({
      id: w.m.id,
      ...fit,
      description: describeMessage(w.m),
      y,
      family: messageFamily(w.m),
      highlighted: false,
    })
}

/**
 * Returns the horizontal space for a pending message's label. The label may cross a lifeline because its row is
 * otherwise empty.
 * @param {Metrics} m @param {number} x  The x coordinate of the message's handle. @param {-1 | 1} side @returns {[number, number]}
 */
function labelSlot(m, x, side) {
  const [near, far] = [m.handleRadius + 5, Math.max(m.laneGap - m.handleRadius, 130)]
  return side > 0 ? [x + near, Math.min(m.width - 4, x + far)] : [Math.max(m.seqX, x - far), x - near]
}

/**
 * @param {View} view
 * @param {PendingMessage} w
 * @returns {number} the fraction of the distance that the message has traveled, from 0 to 1
 */
function travelFraction({ journal, now, reducedMotion }, w) {
  const { sent } = journal.message(w.m.id)
  const flight = { sent: sent ? (journal.event(sent).t ?? 0) : 0, due: w.due }
  return Math.max(0.04, flightProgress(flight, now ?? 0, reducedMotion))
}
