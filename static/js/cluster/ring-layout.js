/**
 * Positions the nodes at equal distances around an ellipse, with the clients beside it and a strip for vote and
 * replication counts below it. All lengths are in pixels.
 *
 * @typedef {{id: number, x: number, y: number, r: number}} NodePosition  The position of a node or client. For a node, the
 *   radius includes the timer ring.
 *
 * @typedef {object} Ring
 * @property {number} width
 * @property {number} height
 * @property {number} scale  The UI scale factor.
 * @property {number} r  The radius of a node, excluding its timer ring.
 * @property {boolean} showsDetails  Whether nodes are large enough for a role icon, a term chip and annotations.
 * @property {number} x  The x coordinate of the ring's center.
 * @property {number} y
 * @property {number} rx
 * @property {number} ry
 * @property {NodePosition[]} nodes
 * @property {NodePosition[]} clients
 * @property {number} stripTop  The y coordinate of the top of the strip that shows vote and replication counts.
 */
import { clientIds } from '../model/types.js'

/** Returns the largest node radius for a cluster of the given size, at scale 1. @param {number} nodes */
const maxNodeRadius = nodes => 54 - 1.3 * nodes
const MIN_NODE_RADIUS = 12

/** The smallest radius at which a node's icon, name and term are comfortable to read, at scale 1. */
const LEGIBLE_RADIUS = 27

/**
 * Returns the maximum radius of the ring of nodes, as a multiple of a node's radius. The limit keeps the cluster
 * compact on large screens.
 * @param {number} nodes
 */
const maxRingRadius = nodes => 1.3 + 0.8 * nodes

/**
 * The smallest node radius, in pixels at scale 1, at which a node shows its role icon, term badge and annotations.
 */
const MIN_DETAILED_RADIUS = 21

/** The heights of the tally strip and of a line of annotation text, at scale 1. */
const TALLY_STRIP_HEIGHT = 46
export const LINE_HEIGHT = 16

/** The width of the highlight around a node involved in the current event. */
export const HIGHLIGHT_WIDTH = 4

/** @param {number} r @returns {number} the radius of a node including its timer ring */
const outerRadius = r => r * 1.15 + 3

/** @param {{width: number, height: number, nodes: number, clients?: number, scale?: number}} bounds @returns {Ring} */
export function layoutRing({ width, height, nodes, clients = 1, scale = 1 }) {
  const stripTop = height - TALLY_STRIP_HEIGHT * scale
  const largest = Math.min(
    maxNodeRadius(nodes) * scale,
    Math.max(LEGIBLE_RADIUS * scale, Math.min(0.115 * stripTop, 0.082 * width)),
  )
  for (let r = Math.max(MIN_NODE_RADIUS, largest); ; r = Math.min(r - 1, 0.95 * r)) {
    const atMinimum = r <= MIN_NODE_RADIUS
    for (const margin of [0, 1]) {
      const ring = placeNodes(
        { width, height, scale, stripTop, r, showsDetails: r >= MIN_DETAILED_RADIUS * scale },
        nodes,
        margin * clientWidth(r, scale),
      )
      const clientPositions = placeClients(ring, clients)
      if ((hasEnoughSpacing(ring) && clientPositions.length === clients) || (atMinimum && margin))
        return { ...ring, clients: clientPositions }
    }
  }
}

/**
 * @param {Pick<Ring, 'width'|'height'|'scale'|'stripTop'|'r'|'showsDetails'>} bounds
 * @param {number} count
 * @param {number} margin  The width reserved on the left for clients.
 * @returns {Ring}
 */
function placeNodes(bounds, count, margin) {
  const { width, stripTop, scale, r, showsDetails } = bounds
  const outer = outerRadius(r)
  const labelHeight = showsDetails ? (LINE_HEIGHT + HIGHLIGHT_WIDTH) * scale : 0
  const [maxRx, maxRy] = [(width - margin) / 2 - outer - 4, stripTop / 2 - outer - labelHeight - 3]
  const slack = 80 * scale
  const limit = r * maxRingRadius(count)
  const rx = Math.max(0, Math.min(maxRx, 1.15 * limit, (count === 2 ? 0.8 : 1.45) * maxRy + slack))
  const ry = Math.max(0, Math.min(maxRy, limit, 1.45 * maxRx + slack))
  const points = pointsOnEllipse(count, rx, ry)
  // Stretch the positions to fill the available space, since a shape such as a triangle does not fill its ellipse.
  const [left, right] = [Math.min(...points.map(([x]) => x)), Math.max(...points.map(([x]) => x))]
  const [top, bottom] = [Math.min(...points.map(([, y]) => y)), Math.max(...points.map(([, y]) => y))]
  const [sx, sy] = [(2 * rx) / (right - left || 2 * rx || 1), (2 * ry) / (bottom - top || 2 * ry || 1)]
  const x = margin + (width - margin - sx * (left + right)) / 2
  const y = (stripTop - sy * (top + bottom)) / 2
  const nodes = points.map(([dx, dy], i) => ({ id: i + 1, x: x + sx * dx, y: y + sy * dy, r: outer }))
  return { ...bounds, x, y, rx: sx * rx, ry: sy * ry, nodes, clients: [] }
}

/**
 * @param {number} count
 * @param {number} rx
 * @param {number} ry
 * @returns {[number, number][]} points at equal arc lengths around an ellipse, in clockwise order
 */
function pointsOnEllipse(count, rx, ry) {
  if (count === 1) return [[0, 0]]
  const begin = count === 2 ? Math.PI : -Math.PI / 2
  const parts = 360
  /** @param {number} i @returns {[number, number]} */
  const at = i => {
    const angle = begin + (2 * Math.PI * i) / parts
    return [rx * Math.cos(angle), ry * Math.sin(angle)]
  }
  const lengths = [0]
  for (let i = 1; i <= parts; i++) {
    const [[ax, ay], [bx, by]] = [at(i - 1), at(i)]
    lengths.push(lengths[i - 1] + Math.hypot(bx - ax, by - ay))
  }
  return Array.from({ length: count }, (_, k) => {
    const target = (lengths[parts] * k) / count
    const i = lengths.findIndex(length => length > target)
    return at(i - (lengths[i] - target) / (lengths[i] - lengths[i - 1]))
  })
}

/** @param {Ring} ring @returns {boolean} whether adjacent nodes are far enough apart; larger nodes need wider gaps */
const hasEnoughSpacing = ({ nodes, r }) =>
  nodes.every((a, i) => {
    const b = nodes[(i + 1) % nodes.length]
    return a === b || Math.hypot(a.x - b.x, a.y - b.y) >= a.r + b.r + 4 + 1.1 * (r - MIN_NODE_RADIUS)
  })

/** @param {number} r @param {number} scale */
const clientRadius = (r, scale) => Math.max(10, Math.min(0.5 * r, 20 * scale))

/** @param {number} r @param {number} scale @returns {number} the width of a client, including its label */
const clientWidth = (r, scale) => Math.max(2 * clientRadius(r, scale), 42 * scale) + 10

/**
 * Places the clients in free space, trying first near the ring's upper left corner and then in the view's corner.
 * @param {Ring} ring
 * @param {number} count
 * @returns {NodePosition[]}
 */
function placeClients(ring, count) {
  const { x, y, rx, ry, r, scale } = ring
  const corner = [x - rx - r - 0.7 * clientWidth(r, scale), y - ry - r].map(side => Math.max(0, side))
  const near = findFreePositions(ring, corner[0], corner[1])
  const points = near.length < count ? findFreePositions(ring, 0, 0) : near
  return clientIds(Math.min(count, points.length)).map((id, i) => ({ id, ...points[i] }))
}

/**
 * @param {Ring} ring
 * @param {number} left
 * @param {number} top
 * @returns {Omit<NodePosition, 'id'>[]} the positions along the left and top edges at which a client would not overlap a node
 */
function findFreePositions({ width, stripTop, scale, r: node, showsDetails, nodes }, left, top) {
  const r = clientRadius(node, scale)
  const [w, h] = [clientWidth(node, scale), 2 * r + LINE_HEIGHT * scale + 6]
  const [columns, rows] = [Math.floor((width - left) / w), Math.floor((stripTop - top) / h)]
  const [x, y] = [left + w / 2, top + 7 + r]
  const points = [
    ...Array.from({ length: rows }, (_, i) => ({ x, y: y + i * h, r })),
    ...Array.from({ length: columns - 1 }, (_, i) => ({ x: x + (i + 1) * w, y, r })),
  ]
  return points.filter(point =>
    nodes.every(other => {
      const dx = Math.max(0, Math.abs(other.x - point.x) - w / 2)
      const dy = Math.max(0, point.y - r - other.y, other.y - (point.y - r + h))
      return Math.hypot(dx, dy) > other.r + (showsDetails ? (LINE_HEIGHT + HIGHLIGHT_WIDTH) * scale : 2)
    }),
  )
}

/** @param {Ring} ring @param {number} id  The ID of a node or client. @returns {NodePosition | undefined} */
export const findPosition = ({ nodes, clients }, id) => nodes[id - 1] ?? clients.find(client => client.id === id)
