// Draws the small picture on a catalog card from the server's description of one moment of the scenario's run.

import { termColor } from '../model/text/format.js'
import { MESSAGES, ROLES } from '../model/schema/schema.js'
import { h } from '../components/vdom.js'
import { termName } from '../model/text/names.js'

/** @import { Thumbnail } from '../net/wire.js' */

/** @typedef {Thumbnail['nodes'][number]} ThumbnailNode */
/** @typedef {NonNullable<Thumbnail['arrows']>[number]} ThumbnailArrow */
/** @typedef {{x: number, y: number}} Point */

const WIDTH = 180
const HEIGHT = 84
const CROWN = 'M-6 4.5v-8l3.6 3.4L0 -5.5 2.4 -.1 6 -3.5v8z'
const DIAMOND = 'M0 -4.5 4.5 0 0 4.5 -4.5 0z'
const CROSS = 'M-4 -4 4 4M4 -4 -4 4'

// Lengths are in the units of the view box.
const DOT_RADIUS = 3.2
const ARROWHEAD = 'l-5.5 2.7v-5.4z'
/** The distance between the end of an arrow's shaft and its tip. */
const SHAFT_INSET = 3
/** How far before its receiver a lost message ends. */
const LOSS_GAP = 14
const LOSS_SCALE = 0.8

const RING_RADIUS = 29
const MAX_NODE_RADIUS = 10.5
/** The sum of the nodes' radii in a full ring. */
const TOTAL_NODE_RADIUS = 68
/** The radius of a node whose symbol has the scale 1. */
const UNSCALED_NODE_RADIUS = 12.5
const RING_ARROW_GAP = 1.5

const LOG_MARGIN = 4
const MAX_ROW_HEIGHT = 21
const COLUMN_WIDTH = 27
const ENTRY_WIDTH = 23.5
/** An entry's share of the height of its row. */
const ENTRY_HEIGHT_RATIO = 0.8
/** An entry shows its term only if it is higher than this. */
const LABEL_HEIGHT = 14
const LABEL_BASELINE = 4
/** The space for a node's symbol before its log, and the distance from the symbol's center to the log. */
const SYMBOL_WIDTH = 23
const SYMBOL_OFFSET = 14
const MAX_SYMBOL_SCALE = 0.95
/** The height of a row whose symbol would have the scale 1. */
const UNSCALED_ROW_HEIGHT = 16

/** The lane of the clients in a sequence diagram. A node's lane is its ID. */
const CLIENT_LANE = 0
const LANE_MARGIN = 12
const MAX_LANE_SPACING = 60
const LANE_TOP = 8
const LANE_BOTTOM = HEIGHT - 6
const LANE_ARROW_GAP = 2.5
/** The least height of the mark for a node's role at the end of its lane. */
const MIN_ROLE_HEIGHT = 8
const CRASH_SCALE = 0.9

/**
 * Renders the picture of a catalog card as an SVG element.
 * @param {Thumbnail} thumbnail
 */
export function renderThumbnail(thumbnail) {
  const draw = { ring: drawRing, logs: drawLogs, sequence: drawSequence }[thumbnail.kind]
  // Crop the unused margins, so that a narrow card shrinks the picture less.
  const width = { ring: 100, logs: 160, sequence: WIDTH }[thumbnail.kind]
  const viewBox = `${(WIDTH - width) / 2} 0 ${width} ${HEIGHT}`
  return h('svg', { class: 'thumbnail', viewBox, 'aria-hidden': 'true' }, draw(thumbnail))
}

/**
 * Returns a node's role for styling, which treats a pre-candidate as a candidate.
 * @param {ThumbnailNode} node
 */
const roleOf = ({ role, down }) => (down ? 'down' : ROLES[role].name.replace('pre-', ''))

/** @param {number} term */
const termStyle = term => ({ '--term': `var(--term-${termColor(term)})` })

/**
 * @param {string} d
 * @param {Point} at
 * @param {number} scale
 * @param {string} [className]
 */
const drawSymbol = (d, { x, y }, scale, className = 'symbol') =>
  h('path', { class: className, d, transform: `translate(${x} ${y}) scale(${scale})` })

/**
 * Draws the symbol of a node's role in the color of its term. A role without a symbol gets a dot.
 * @param {ThumbnailNode} node
 * @param {Point} at
 * @param {number} scale  the size of the role symbol, where 1 is 12 units wide
 * @param {number} [radius]  the radius of the circle around the symbol, if it has one
 */
function drawNode(node, at, scale, radius) {
  const role = roleOf(node)
  const path = { leader: CROWN, candidate: DIAMOND, down: CROSS }[role]
  return h(
    'g',
    { class: `is-${role}`, style: termStyle(node.term) },
    radius !== undefined && h('circle', { class: 'outline', cx: at.x, cy: at.y, r: radius }),
    path ? drawSymbol(path, at, scale) : h('circle', { class: 'symbol', cx: at.x, cy: at.y, r: DOT_RADIUS * scale }),
  )
}

/**
 * Draws a message as an arrow. A lost message ends early, in a cross.
 * @param {ThumbnailArrow} arrow
 * @param {Point} from
 * @param {Point} to
 * @param {number} gap  the space at each end
 */
function drawArrow({ type, lost }, from, to, gap) {
  const { family, reply } = MESSAGES[type]

  // The arrow is drawn along the x axis, and then moved and rotated into place.
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI
  const transform = `translate(${from.x} ${from.y}) rotate(${degrees})`
  const distance = Math.hypot(to.x - from.x, to.y - from.y)
  const end = distance - (lost ? LOSS_GAP : gap)

  const shaft = h('path', { class: reply ? 'shaft reply' : 'shaft', d: `M${gap} 0H${end - SHAFT_INSET}` })
  const tip = lost
    ? drawSymbol(CROSS, { x: end, y: 0 }, LOSS_SCALE, 'loss')
    : h('path', { class: 'head', d: `M${end} 0${ARROWHEAD}` })
  return h('g', { style: { color: `var(--${family})` }, transform }, shaft, tip)
}

/**
 * Draws the nodes on a circle, with those that are cut off from the majority above a line.
 * @param {Thumbnail} thumbnail
 */
function drawRing({ nodes, arrows = [] }) {
  const cutOff = nodes.filter(node => node.cutOff)
  const isSplit = cutOff.length > 0 && cutOff.length < nodes.length
  const order = isSplit ? [...cutOff, ...nodes.filter(node => !node.cutOff)] : nodes
  const radius = nodes.length > 1 ? RING_RADIUS : 0
  const nodeRadius = Math.min(MAX_NODE_RADIUS, TOTAL_NODE_RADIUS / nodes.length)

  // The nodes run clockwise. At the top is the middle of the cut-off group, or else the first node.
  const topIndex = isSplit ? (cutOff.length - 1) / 2 : 0
  const angleStep = (2 * Math.PI) / nodes.length
  const angles = order.map((_, i) => (i - topIndex) * angleStep)
  const yOffsets = angles.map(angle => -radius * Math.cos(angle))

  // The nodes are centered vertically, rather than their circle.
  const center = { x: WIDTH / 2, y: (HEIGHT - Math.min(...yOffsets) - Math.max(...yOffsets)) / 2 }
  const orbitRadius = Math.min(radius, HEIGHT - center.y - 1)
  const points = nodes.map(node => {
    const i = order.indexOf(node)
    return { x: center.x + radius * Math.sin(angles[i]), y: center.y + yOffsets[i] }
  })

  return [
    // The line runs halfway between the first nodes of the two groups.
    isSplit && drawPartition(center.y + (yOffsets[0] + yOffsets[cutOff.length]) / 2),
    h('circle', { class: 'orbit', cx: center.x, cy: center.y, r: orbitRadius }),
    arrows.map(arrow => drawArrow(arrow, points[arrow.from - 1], points[arrow.to - 1], nodeRadius + RING_ARROW_GAP)),
    nodes.map((node, i) => drawNode(node, points[i], nodeRadius / UNSCALED_NODE_RADIUS, nodeRadius)),
  ]
}

/**
 * Draws a horizontal line, and shades the area above it. Both extend beyond the view box.
 * @param {number} y
 */
const drawPartition = y => [
  h('rect', { class: 'minority', x: -WIDTH, y: -HEIGHT, width: 3 * WIDTH, height: HEIGHT + y }),
  h('path', { class: 'divide', d: `M${-WIDTH} ${y}h${3 * WIDTH}` }),
]

/**
 * Draws a centered grid with a row for each node, which has the node's symbol followed by its log.
 * @param {Thumbnail} thumbnail
 */
function drawLogs({ nodes }) {
  const columns = Math.max(...nodes.map(({ log = [] }) => log.length))
  const logLeft = (WIDTH - COLUMN_WIDTH * columns + SYMBOL_WIDTH) / 2

  const rowHeight = Math.min(MAX_ROW_HEIGHT, (HEIGHT - 2 * LOG_MARGIN) / nodes.length)
  const entryHeight = rowHeight * ENTRY_HEIGHT_RATIO
  const symbolScale = Math.min(MAX_SYMBOL_SCALE, rowHeight / UNSCALED_ROW_HEIGHT)
  const middleRow = (nodes.length - 1) / 2

  return nodes.map((node, row) => {
    const y = HEIGHT / 2 + (row - middleRow) * rowHeight
    const entries = Array.from({ length: columns }, (_, column) =>
      drawEntry(node, column, { x: logLeft + COLUMN_WIDTH * column, y }, entryHeight),
    )
    return [drawNode(node, { x: logLeft - SYMBOL_OFFSET, y }, symbolScale), entries]
  })
}

/**
 * Draws one cell of a node's log. A committed entry is filled.
 * @param {ThumbnailNode} node
 * @param {number} column
 * @param {Point} at  The middle of the cell's left edge.
 * @param {number} height
 */
function drawEntry(node, column, { x, y }, height) {
  const term = node.log?.[column]
  const isInSnapshot = term === 0
  const isCommitted = isInSnapshot || column < (node.committed ?? 0)
  let kind = 'open'
  if (term === undefined) kind = 'absent'
  else if (isCommitted) kind = 'filled'

  const showsTerm = term !== undefined && !isInSnapshot && height > LABEL_HEIGHT
  return h(
    'g',
    { class: `entry-${kind}`, style: termStyle(term ?? 0) },
    h('rect', { x, y: y - height / 2, width: ENTRY_WIDTH, height, rx: height / 5 }),
    showsTerm && h('text', { x: x + ENTRY_WIDTH / 2, y: y + LABEL_BASELINE }, termName(term)),
  )
}

/**
 * Draws a sequence diagram with a row for each arrow. A node's lane is its ID, and the clients have a lane before the
 * first node only if an arrow needs it.
 * @param {Thumbnail} thumbnail
 */
function drawSequence({ nodes, arrows = [] }) {
  const hasClient = arrows.some(({ from, to }) => from === CLIENT_LANE || to === CLIENT_LANE)
  const firstLane = hasClient ? CLIENT_LANE : 1
  const lastLane = nodes.length
  const middleLane = (firstLane + lastLane) / 2
  const gapCount = Math.max(1, lastLane - firstLane)
  const spacing = Math.min(MAX_LANE_SPACING, (WIDTH - 2 * LANE_MARGIN) / gapCount)

  const laneX = (/** @type {number} */ lane) => WIDTH / 2 + (lane - middleLane) * spacing
  const rowY = (/** @type {number} */ row) => LANE_TOP + (row * (LANE_BOTTOM - LANE_TOP)) / arrows.length

  const clientLane = hasClient && drawLaneLine('client-lane', laneX(CLIENT_LANE), LANE_TOP)
  const nodeLanes = nodes.map((node, i) => drawLane(node, laneX(i + 1), rowY(node.roleSince ?? 0)))
  const messages = arrows.map((arrow, row) => {
    const y = rowY(row + 0.5)
    return drawArrow(arrow, { x: laneX(arrow.from), y }, { x: laneX(arrow.to), y }, LANE_ARROW_GAP)
  })
  return [clientLane, nodeLanes, messages]
}

/**
 * Draws a node's lane, which ends in a bar for its current role, or in a cross if the node is down.
 * @param {ThumbnailNode} node
 * @param {number} x
 * @param {number} roleY  Where the node entered its role.
 */
function drawLane(node, x, roleY) {
  const line = drawLaneLine('lane', x, LANE_TOP)
  const roleMark = node.down
    ? drawSymbol(CROSS, { x, y: LANE_BOTTOM - MIN_ROLE_HEIGHT / 2 }, CRASH_SCALE)
    : drawLaneLine('tenure', x, Math.min(roleY, LANE_BOTTOM - MIN_ROLE_HEIGHT))
  return h('g', { class: `is-${roleOf(node)}`, style: termStyle(node.term) }, line, roleMark)
}

/**
 * Draws a vertical line from `top` to the end of a lane.
 * @param {string} className
 * @param {number} x
 * @param {number} top
 */
const drawLaneLine = (className, x, top) => h('path', { class: className, d: `M${x} ${top}V${LANE_BOTTOM}` })
