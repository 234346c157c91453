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

/** @param {Thumbnail} thumbnail */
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
    path ? drawSymbol(path, at, scale) : h('circle', { class: 'symbol', cx: at.x, cy: at.y, r: 3.2 * scale }),
  )
}

/**
 * @param {ThumbnailArrow} arrow
 * @param {Point} from
 * @param {Point} to
 * @param {number} gap  the space at each end
 */
function drawArrow({ type, lost }, from, to, gap) {
  const { family, reply } = MESSAGES[type]
  const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI
  const end = Math.hypot(to.x - from.x, to.y - from.y) - (lost ? 14 : gap)
  return h(
    'g',
    { style: { color: `var(--${family})` }, transform: `translate(${from.x} ${from.y}) rotate(${angle})` },
    h('path', { class: reply ? 'shaft reply' : 'shaft', d: `M${gap} 0H${end - 3}` }),
    lost
      ? drawSymbol(CROSS, { x: end, y: 0 }, 0.8, 'loss')
      : h('path', { class: 'head', d: `M${end} 0l-5.5 2.7v-5.4z` }),
  )
}

/**
 * Draws the nodes on a circle, with those that are cut off from the majority above a line.
 * @param {Thumbnail} thumbnail
 */
function drawRing({ nodes, arrows = [] }) {
  const cutOff = nodes.filter(node => node.cutOff)
  const isSplit = cutOff.length > 0 && cutOff.length < nodes.length
  const order = isSplit ? [...cutOff, ...nodes.filter(node => !node.cutOff)] : nodes
  const radius = nodes.length > 1 ? 29 : 0
  const nodeRadius = Math.min(10.5, 68 / nodes.length)
  const step = (2 * Math.PI) / nodes.length
  const angleOf = (/** @type {number} */ i) => (i - (isSplit ? (cutOff.length - 1) / 2 : 0)) * step
  const heights = order.map((_, i) => -radius * Math.cos(angleOf(i)))
  const center = { x: WIDTH / 2, y: (HEIGHT - Math.min(...heights) - Math.max(...heights)) / 2 }
  const points = nodes.map(node => {
    const i = order.indexOf(node)
    return { x: center.x + radius * Math.sin(angleOf(i)), y: center.y + heights[i] }
  })
  const lineY = center.y + (heights[0] + heights[cutOff.length]) / 2
  return [
    isSplit && [
      h('rect', { class: 'minority', x: -WIDTH, y: -HEIGHT, width: 3 * WIDTH, height: HEIGHT + lineY }),
      h('path', { class: 'divide', d: `M${-WIDTH} ${lineY}h${3 * WIDTH}` }),
    ],
    h('circle', { class: 'orbit', cx: center.x, cy: center.y, r: Math.min(radius, HEIGHT - center.y - 1) }),
    arrows.map(arrow => drawArrow(arrow, points[arrow.from - 1], points[arrow.to - 1], nodeRadius + 1.5)),
    nodes.map((node, i) => drawNode(node, points[i], nodeRadius / 12.5, nodeRadius)),
  ]
}

/** @param {Thumbnail} thumbnail */
function drawLogs({ nodes }) {
  const columns = Math.max(...nodes.map(({ log = [] }) => log.length))
  const rowHeight = Math.min(21, (HEIGHT - 8) / nodes.length)
  const height = rowHeight * 0.8
  const left = (WIDTH - 27 * columns + 23) / 2
  return nodes.map((node, row) => {
    const y = HEIGHT / 2 + (row - (nodes.length - 1) / 2) * rowHeight
    const cells = Array.from({ length: columns }, (_, column) => {
      const term = node.log?.[column]
      const kind = term === undefined ? 'absent' : term === 0 || column < (node.committed ?? 0) ? 'filled' : 'open'
      const x = left + 27 * column
      return h(
        'g',
        { class: `entry-${kind}`, style: termStyle(term ?? 0) },
        h('rect', { x, y: y - height / 2, width: 23.5, height, rx: height / 5 }),
        Boolean(term) && height > 14 && h('text', { x: x + 11.75, y: y + 4 }, termName(term ?? 0)),
      )
    })
    return [drawNode(node, { x: left - 14, y }, Math.min(0.95, rowHeight / 16)), cells]
  })
}

/** @param {Thumbnail} thumbnail */
function drawSequence({ nodes, arrows = [] }) {
  const firstLane = arrows.some(({ from, to }) => from === 0 || to === 0) ? 0 : 1
  const spacing = Math.min(60, (WIDTH - 24) / Math.max(1, nodes.length - firstLane))
  const laneX = (/** @type {number} */ lane) => WIDTH / 2 + (lane - (firstLane + nodes.length) / 2) * spacing
  const [top, bottom] = [8, HEIGHT - 6]
  const rowY = (/** @type {number} */ row) => top + (row * (bottom - top)) / arrows.length
  return [
    firstLane === 0 && h('path', { class: 'client-lane', d: `M${laneX(0)} ${top}V${bottom}` }),
    nodes.map((node, i) => {
      const [x, y] = [laneX(i + 1), Math.min(rowY(node.roleSince ?? 0), bottom - 8)]
      return h(
        'g',
        { class: `is-${roleOf(node)}`, style: termStyle(node.term) },
        h('path', { class: 'lane', d: `M${x} ${top}V${bottom}` }),
        node.down
          ? drawSymbol(CROSS, { x, y: bottom - 4 }, 0.9)
          : h('path', { class: 'tenure', d: `M${x} ${y}V${bottom}` }),
      )
    }),
    arrows.map((arrow, row) => {
      const y = rowY(row + 0.5)
      return drawArrow(arrow, { x: laneX(arrow.from), y }, { x: laneX(arrow.to), y }, 2.5)
    }),
  ]
}
