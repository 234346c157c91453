/**
 * Computes the diagram's geometry for a given width and zoom level: lane positions, row heights and font sizes. All
 * lengths are in pixels.
 *
 * @typedef {(text: string, size: number, weight?: number) => number} TextMeasurer  Returns the width of a text, in
 *   pixels.
 *
 * @typedef {{timers?: {election?: [number, number]}, clients?: {count?: number}} & Record<string, any>} RunConfig
 *
 * @typedef {object} Metrics
 * @property {number} width
 * @property {number} nodes
 * @property {number[]} clients  The IDs of the clients.
 * @property {number} scale  The UI scale factor, which is greater than 1 on large screens.
 * @property {number} rowHeight  The height of an event row.
 * @property {number} pendingRowHeight  The height of a pending message's row.
 * @property {number} handleRadius  The radius of a message handle.
 * @property {boolean} showsText  Whether rows are tall enough for labels and tags.
 * @property {number} fontSize  The regular font size.
 * @property {number} smallFontSize
 * @property {number} laneGap  The distance between adjacent node lanes.
 * @property {number} inset  The margin on each side of a lifeline.
 * @property {number} partitionHalfWidth  The distance from a lifeline to the edge of its partition band.
 * @property {number} seqX  The right edge of the event number column.
 * @property {number} timeX  The left edge of the time column, or 0 if the column is hidden.
 * @property {(id: number) => number} x  Returns the x coordinate of a node's or client's lifeline.
 * @property {(id: number, side: -1 | 1) => [number, number]} slot  Returns the range of x coordinates between a
 *   lifeline and its neighbor on the given side.
 * @property {(id: number, side: -1 | 1) => [number, number]} tagSlot  Returns the range of x coordinates available
 *   for state-change tags beside a lifeline. Unlike message labels, tags may overlap the clients' lifelines.
 * @property {TextMeasurer} measure
 */
import { clientIds, isClient } from '../model/types.js'

/**
 * The row height in pixels at each zoom step. Steps 0 and 1 show text, step 2 shows only arrows, and higher steps
 * show only message counts.
 */
export const ROW_HEIGHTS = [30, 20, 10, 4, 1, 0.25]
/** The scale factors for zooming in beyond 100%. Zoom step -n uses the factor at index n. */
export const MAGNIFICATIONS = [1, 1.25, 1.5, 2, 2.5]
/** The first zoom step at which the diagram is painted on a canvas without text. */
export const CANVAS_ZOOM_STEP = 2
/** The first zoom step at which message-count bars replace individual arrows. */
export const DENSITY_ZOOM_STEP = 3

/** The distance between client lanes, as a fraction of the distance between node lanes. */
const CLIENT_LANE_RATIO = 0.6

/** Estimates an upper bound on text width, for use when no canvas is available to measure it. @type {TextMeasurer} */
const estimateWidth = (text, size, weight = 400) => [...text].length * size * (weight > 500 ? 0.66 : 0.61)

/**
 * @param {object} options
 * @param {number} options.width
 * @param {number} options.nodes
 * @param {number} [options.clients]
 * @param {number} [options.scale]  The UI scale factor.
 * @param {number} [options.zoom]  An index into ROW_HEIGHTS.
 * @param {boolean} [options.coarse]  Whether the primary pointer is a touch screen.
 * @param {boolean} [options.timed]  Whether virtual time has advanced, so that a time column is needed.
 * @param {number} [options.events]
 * @param {TextMeasurer} [options.measure]
 * @returns {Metrics}
 */
export function computeMetrics({
  width,
  nodes,
  clients: clientCount = 1,
  scale = 1,
  zoom = 0,
  coarse = false,
  timed = false,
  events = 0,
  measure = estimateWidth,
}) {
  const isNarrow = width < 600
  const fontSize = 12 * scale
  const smallFontSize = 11.5 * scale
  const digits = Math.max(2, String(events).length)
  const seqX = 10 + Math.ceil(digits * smallFontSize * 0.62)
  const timeX = timed && !isNarrow ? seqX + 10 : 0
  const gutter = timeX ? timeX + Math.ceil(8 * smallFontSize * 0.6) : seqX
  const clients = clientIds(clientCount)
  const clientX = gutter + (isNarrow ? 12 : 26 * scale)
  const clientLanes = (clientCount - 1) * CLIENT_LANE_RATIO
  const lanes = clientLanes + nodes - 1 + 0.8 + 0.7
  const laneGap = Math.min((width - clientX - 6) / lanes, 300 * scale)
  const left = clientX + Math.max(0, (width - clientX - 6 - laneGap * lanes) / 2)
  /** @param {number} id */
  const x = id => left + (isClient(id) ? (id - clients[0]) * CLIENT_LANE_RATIO : clientLanes + id - 0.2) * laneGap
  /** The IDs of all lanes, from left to right. */
  const laneOrder = [...clients, ...Array.from({ length: nodes }, (_, i) => i + 1)]
  const inset = Math.min(9, laneGap * 0.1)
  /** @param {number} id @param {-1 | 1} side @returns {[number, number]} */
  const slot = (id, side) => {
    const at = x(id)
    const neighbor = laneOrder[laneOrder.indexOf(id) + side]
    if (side < 0) return [(neighbor ? x(neighbor) : gutter) + inset, at - inset]
    return [at + inset, neighbor ? x(neighbor) - inset : Math.min(width - 2, at + 0.9 * laneGap)]
  }
  /** @param {number} id @param {-1 | 1} side @returns {[number, number]} */
  const tagSlot = (id, side) => (id === 1 && side < 0 ? [gutter + inset, x(1) - inset] : slot(id, side))
  return {
    width,
    nodes,
    clients,
    scale,
    fontSize,
    smallFontSize,
    laneGap,
    seqX,
    timeX,
    x,
    slot,
    tagSlot,
    measure,
    rowHeight: (isNarrow && !zoom ? 36 : ROW_HEIGHTS[zoom]) * (zoom < CANVAS_ZOOM_STEP ? scale : 1),
    pendingRowHeight: coarse ? 46 : 36 * scale,
    handleRadius: coarse ? 15 : 12 * scale,
    showsText: zoom < CANVAS_ZOOM_STEP,
    inset,
    partitionHalfWidth: 0.42 * laneGap,
  }
}
