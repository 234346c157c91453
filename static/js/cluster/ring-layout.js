/**
 * Positions the nodes at equal distances around a circle, with the clients beside it. All lengths are in pixels.
 *
 * @typedef {{id: number, x: number, y: number, radius: number}} NodePosition  The position of a node or client. For a
 *   node, the radius includes the timer ring.
 *
 * @typedef {object} RingOptions
 * @property {number} width
 * @property {number} height
 * @property {number} nodes  The number of nodes.
 * @property {number} [clients]  The number of clients.
 * @property {number} [scale]  The UI scale factor.
 * @property {boolean} [compact]  Whether messages are drawn as dots, which need no margin around the ring.
 * @property {boolean} [isPlayground]  Whether the ring shows its links and the vote tallies, as it
 *   does in the playground.
 * @property {boolean} [hasCornerButtons]  Whether buttons cover the corners of the view.
 * @property {boolean} [hasQuorums]  Whether to leave room for the quorum outlines and their labels.
 * @property {number[]} [topNodes]  The IDs of nodes to center at the top of the ring, if they are adjacent.
 *
 * @typedef {object} Ring
 * @property {number} width
 * @property {number} height
 * @property {number} scale  The UI scale factor, reduced if the ring would not fit otherwise.
 * @property {boolean} compact
 * @property {boolean} isPlayground
 * @property {Box[]} corners  The areas that buttons cover.
 * @property {number} nodeRadius  The radius of a node, excluding its timer ring.
 * @property {number} x  The x coordinate of the circle's center.
 * @property {number} y
 * @property {number} radius  The radius of the circle through the nodes' centers.
 * @property {number} startAngle  The angle of N-1, in radians clockwise from the positive x axis.
 * @property {NodePosition[]} nodes
 * @property {NodePosition[]} clients
 */
import { clamp } from '../model/clamp.js'
import { clientIds } from '../model/journal/types.js'
import { OccupancyMap, boxesOverlap } from './occupancy.js'

/** @import { Box } from './occupancy.js' */

/** The limits of the ring's size, including its nodes, and of a node's radius, at scale 1. */
const [MIN_DIAMETER, MAX_DIAMETER] = [240, 640]
const [MIN_NODE_RADIUS, MAX_NODE_RADIUS] = [27, 46]

/** The height of a line of annotation text, at scale 1. */
export const LINE_HEIGHT = 16

/**
 * @param {number} nodeRadius
 * @returns {number} the radius of a node including its timer ring
 */
export const outerRadius = nodeRadius => 1.16 * nodeRadius

/**
 * Returns the distances from the nodes to the inner and the outer quorum outline. They are 13 and 21 pixels on a
 * laptop, and 6 and 9 on a phone, where a ring of five nodes then need not shrink.
 * @param {Pick<Ring, 'nodeRadius'>} ring
 */
export const outlineGaps = ({ nodeRadius }) => [
  clamp(0.47 * nodeRadius - 6.7, 0.22 * nodeRadius, 0.31 * nodeRadius),
  clamp(0.8 * nodeRadius - 12.6, 0.33 * nodeRadius, 0.5 * nodeRadius),
]

/** The size of a quorum's label, at scale 1. A view that has no room for one beside the ring keeps room below it. */
const [LABEL_WIDTH, LABEL_HEIGHT] = [150, 40]
/** The smallest size to which the ring shrinks to make room for the quorum outlines, at scale 1. */
const MIN_OUTLINED_DIAMETER = 208

/** How much the ring shrinks at a time until it is clear of the buttons in the corners, in pixels. */
const SHRINK_STEP = 8

/**
 * @param {RingOptions} options
 * @returns {Ring}
 */
export function layoutRing(options) {
  const { width, height, clients = 1, scale = 1 } = options
  const corners = options.hasCornerButtons ? listCornerBoxes(width, height, scale) : []
  /** @param {Ring} ring */
  const touchesCorner = ring => corners.some(box => !new OccupancyMap(ring, ring.nodes).isFree(box, 0))
  let ring = placeNodes(options, corners, MAX_DIAMETER * scale)
  let diameter = 2 * (ring.radius + ring.nodeRadius) - SHRINK_STEP
  for (; diameter >= MIN_DIAMETER * ring.scale && touchesCorner(ring); diameter -= SHRINK_STEP) {
    ring = placeNodes(options, corners, diameter)
  }
  if (options.hasQuorums) ring = makeRoomForQuorums(ring, options)
  return { ...ring, clients: placeClients(ring, clients) }
}

/**
 * Shrinks a ring until the quorum outlines and their labels fit, and moves it so that the spare height is below it.
 * @param {Ring} ring
 * @param {RingOptions} options
 * @returns {Ring}
 */
function makeRoomForQuorums(ring, options) {
  const { width, height, scale, nodes } = ring
  const reach = ring.nodeRadius + outlineGaps(ring)[1] + 0.5
  const [xs, ys] = [nodes.map(node => node.x), nodes.map(node => node.y)]
  const [top, bottom] = [Math.min(...ys) - reach, Math.max(...ys) + reach]
  const sideRoom = Math.min(Math.min(...xs), width - Math.max(...xs)) - reach
  const labelRoom = sideRoom < LABEL_WIDTH * scale ? LABEL_HEIGHT * scale : 0
  const spare = height - (bottom - top) - labelRoom
  const smaller = 2 * (ring.radius + ring.nodeRadius) - SHRINK_STEP / 2
  if (Math.min(spare, sideRoom) < 0 && smaller >= MIN_OUTLINED_DIAMETER * scale) {
    const shrunk = placeNodes(options, ring.corners, smaller)
    if (shrunk.nodeRadius >= MIN_NODE_RADIUS * scale) return makeRoomForQuorums(shrunk, options)
  }
  if (nodes.length < 3) return ring
  const shift = Math.max(spare / 2, Math.min(0, (spare + labelRoom) / 2)) - top
  return { ...ring, y: ring.y + shift, nodes: nodes.map(node => ({ ...node, y: node.y + shift })) }
}

/**
 * Returns the areas of the playground's buttons: Send, Partition, "Add node", and the button that enlarges the view
 * with the hint about links or the "Edit network" button beside it.
 * @param {number} width
 * @param {number} height
 * @param {number} scale
 * @returns {Box[]}
 */
function listCornerBoxes(width, height, scale) {
  /**
   * @param {-1|1} side
   * @param {-1|1} edge
   * @param {number} boxWidth
   * @param {number} boxHeight
   */
  const corner = (side, edge, boxWidth, boxHeight) => ({
    x: width / 2 + side * (width / 2 - (boxWidth * scale) / 2 - 2),
    y: height / 2 + edge * (height / 2 - (boxHeight * scale) / 2 - 2),
    width: boxWidth * scale,
    height: boxHeight * scale,
  })
  return [corner(-1, -1, 172, 46), corner(1, -1, 120, 46), corner(-1, 1, 108, 34), corner(1, 1, 156, 28)]
}

/**
 * Returns a ring without clients.
 * @param {RingOptions} options
 * @param {Box[]} corners
 * @param {number} maxDiameter  The largest size of the ring, including its nodes.
 * @returns {Ring}
 */
function placeNodes(options, corners, maxDiameter) {
  const { width, height, nodes: count, compact = false, isPlayground = false, topNodes = [] } = options
  // A single node and its clients are in one row, so they need little height.
  const size = Math.min(width, count === 1 ? 2.4 * height : height)
  const scale = Math.min(options.scale ?? 1, size / MIN_DIAMETER)
  const spare = size - MIN_DIAMETER * scale
  const margin = compact ? Math.min(spare, 12 * scale) : Math.min(spare, 10 * scale + 0.25 * spare)
  const diameter = Math.min(size - margin, MAX_DIAMETER * scale, maxDiameter)
  // Adjacent nodes touch when their radius is `sine` times the circle's radius.
  const sine = Math.sin(Math.PI / Math.max(count, 3))
  /** @param {number} share  The node's radius as a fraction of the radius at which adjacent nodes touch. */
  const radiusForShare = share => ((diameter / 2) * share * sine) / (1 + share * sine)
  const comfortable = Math.min((compact ? 0.098 : 0.092) * diameter, MAX_NODE_RADIUS * scale, radiusForShare(0.56))
  const nodeRadius = Math.min(Math.max(comfortable, MIN_NODE_RADIUS * scale), radiusForShare(0.86))
  const radius = diameter / 2 - nodeRadius
  const startAngle = findStartAngle(count, topNodes)
  const angles = Array.from({ length: count }, (_, i) => startAngle + (2 * Math.PI * i) / count)
  /**
   * @param {-1|1} side
   * @returns {number} how far the ring extends above or below its center
   */
  const extent = side => Math.max(radius, ...angles.map(angle => side * radius * Math.sin(angle) + nodeRadius))
  const slack = height - extent(-1) - extent(1)
  const topBias = compact ? 0 : clamp(0.26 * slack, 0, 24 * scale)
  // The clients are at the top, so most of the spare height goes there.
  const [x, y] = [width / 2, extent(-1) + slack / 2 + topBias]
  const nodes = angles.map((angle, i) => ({
    id: i + 1,
    x: x + radius * Math.cos(angle),
    y: y + radius * Math.sin(angle),
    radius: outerRadius(nodeRadius),
  }))
  return {
    width,
    height,
    scale,
    compact,
    isPlayground,
    corners,
    nodeRadius,
    x,
    y,
    radius,
    startAngle,
    nodes,
    clients: [],
  }
}

/**
 * Returns the angle of N-1 at which `topNodes` are centered at the top, so that a horizontal line can separate them
 * from the other nodes. If they are not adjacent, N-1 is at the top, or on the left in a cluster of two. A single
 * node is on the right, across from its clients.
 * @param {number} count
 * @param {number[]} topNodes
 */
function findStartAngle(count, topNodes) {
  const members = topNodes.filter(id => id <= count)
  const starts = members.filter(id => !members.includes(id > 1 ? id - 1 : count))
  if (starts.length !== 1) return count === 1 ? 0 : count === 2 ? Math.PI : -Math.PI / 2
  return -Math.PI / 2 - (2 * Math.PI * (starts[0] - 1 + (members.length - 1) / 2)) / count
}

/**
 * Returns the area that a client and the name above it occupy.
 * @param {Omit<NodePosition, 'id'>} client
 * @param {Pick<Ring, 'scale'|'compact'>} ring
 * @returns {Box}
 */
export function clientBox({ x, y, radius }, { scale, compact }) {
  const nameHeight = compact ? 0 : LINE_HEIGHT * scale
  return {
    x,
    y: y - nameHeight / 2,
    width: Math.max(2 * radius, compact ? 0 : 42 * scale),
    height: 2 * radius + nameHeight,
  }
}

/**
 * Returns the area for the election timer's legend. It is at the ring's upper left, or above the button in the view's
 * lower left corner if there is one.
 * @param {Ring} ring
 * @returns {Box}
 */
export function timerLegendBox({ x, y, radius, nodeRadius, scale, height, corners }) {
  const size = { width: 96 * scale, height: LINE_HEIGHT * scale }
  if (corners.length > 0) return { x: 66 * scale, y: height - 46 * scale, ...size }
  return {
    x: Math.max(64 * scale, x - radius - nodeRadius - 24 * scale),
    y: Math.max(11 * scale, y - radius - nodeRadius + 4 * scale),
    ...size,
  }
}

/**
 * @param {Ring} ring
 * @returns {Box} the area for the hint about cutting links, in the view's lower right corner
 */
export const linkHintBox = ({ width, height, scale, corners }) => ({
  x: width - (corners.length > 0 ? 100 : 72) * scale,
  y: height - (corners.length > 0 ? 20 : 10) * scale,
  width: 116 * scale,
  height: LINE_HEIGHT * scale,
})

/**
 * Returns the gap that labels leave at the left and right of the view, where the text panel and the logs begin. A
 * narrow view has no room for one.
 * @param {Ring} ring
 */
export const sideMargin = ({ width, scale, compact }) => (compact || width < 400 * scale ? 0 : 12 * scale)

/**
 * @param {Ring} ring
 * @returns {OccupancyMap} a map of the areas that the nodes and the buttons occupy
 */
export function mapOccupancy(ring) {
  const occupied = new OccupancyMap(ring, ring.nodes)
  for (const box of ring.corners) occupied.add(box)
  return occupied
}

/**
 * Places the clients in free space near the ring's upper left corner, and inside the ring only as a last resort. If
 * possible, they leave room for the timer's legend and for a value beside each node.
 * @param {Ring} ring
 * @param {number} count
 * @returns {NodePosition[]}
 */
function placeClients(ring, count) {
  const { width, height, scale, radius, nodes } = ring
  const nodeRadius = 0.5 * ring.nodeRadius
  if (nodes.length === 1) {
    const gap = Math.min(0.7 * radius, height / (count + 0.5))
    return clientIds(count).map((id, i) => ({
      id,
      x: ring.x - 0.9 * radius,
      y: ring.y + (i - (count - 1) / 2) * gap,
      radius: nodeRadius,
    }))
  }
  const [idealX, idealY] = [ring.x - 1.08 * radius - nodeRadius, ring.y - 1.12 * radius - nodeRadius]
  const step = Math.max(width, height) / 60
  /** @type {{x: number, y: number, radius: number, cost: number}[]} */
  const spots = []
  for (let x = step; x < width; x += step) {
    for (let y = step; y < height; y += step) {
      const isInside = Math.hypot(x - ring.x, y - ring.y) < radius + nodeRadius
      spots.push({
        x,
        y,
        radius: nodeRadius,
        cost: Math.hypot(x - idealX, y - idealY) + (isInside ? width + height : 0),
      })
    }
  }
  spots.sort((a, b) => a.cost - b.cost)
  const occupied = mapOccupancy(ring)
  const labels = nodes.map(({ x, y, radius: size }) => {
    const width = 56 * scale
    return { x: x + (x < ring.x - 1 ? -1 : 1) * (size + width / 2), y, width, height: 22 * scale }
  })
  const reserved = [timerLegendBox(ring), ...labels]
  return clientIds(count).flatMap(id => {
    /** @param {typeof spots[number]} candidate */
    const isFree = candidate => occupied.isFree(clientBox(candidate, ring), 2 * scale)
    /** @param {typeof spots[number]} candidate */
    const leavesRoom = candidate =>
      candidate.cost < radius && !reserved.some(box => boxesOverlap(box, clientBox(candidate, ring), 0))
    const spot = spots.find(candidate => leavesRoom(candidate) && isFree(candidate)) ?? spots.find(isFree)
    if (!spot) return []
    occupied.add(clientBox(spot, ring))
    return [{ id, x: spot.x, y: spot.y, radius: nodeRadius }]
  })
}

/**
 * @param {Pick<Ring, 'nodes'|'clients'>} ring
 * @param {number} id  The ID of a node or client.
 * @returns {NodePosition | undefined}
 */
export const findPosition = ({ nodes, clients }, id) => nodes[id - 1] ?? clients.find(client => client.id === id)
