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

/** The space around the ring, at scale 1. Unless the ring is compact, it also gets a share of the spare size. */
const MARGIN = { compact: 12, regular: 10, shareOfSpare: 0.25 }
/** A node's preferred radius, as a fraction of the ring's diameter. */
const NODE_RADIUS_RATIO = { compact: 0.098, regular: 0.092 }
/** The ratio of width to height of a single node with its clients. */
const SINGLE_NODE_ASPECT = 2.4
/** How far the ring moves down, as a share of the spare height, and at most in pixels at scale 1. */
const TOP_BIAS = { share: 0.26, max: 24 }
/** The clients' ideal distance from the ring's center, in units of its radius. */
const CLIENT_OFFSET = { left: 1.08, up: 1.12 }
/** The number of positions along the view's longer side that are tried for a client. */
const CLIENT_GRID_SIZE = 60

/**
 * Lays out the largest ring that leaves room for the buttons in the corners and for the quorum outlines.
 * @param {RingOptions} options
 * @returns {Ring}
 */
export function layoutRing(options) {
  const { width, height, clients = 1, scale = 1 } = options
  const corners = options.hasCornerButtons ? listCornerBoxes(width, height, scale) : []
  /** @param {Ring} ring */
  const touchesCorner = ring => corners.some(box => !new OccupancyMap(ring, ring.nodes).isFree(box, /* margin */ 0))

  let ring = placeNodes(options, corners, MAX_DIAMETER * scale)
  let diameter = 2 * (ring.radius + ring.nodeRadius) - SHRINK_STEP
  while (diameter >= MIN_DIAMETER * ring.scale && touchesCorner(ring)) {
    ring = placeNodes(options, corners, diameter)
    diameter -= SHRINK_STEP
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
  const [, outerGap] = outlineGaps(ring)
  const reach = ring.nodeRadius + outerGap + 0.5
  const xs = nodes.map(node => node.x)
  const ys = nodes.map(node => node.y)
  const top = Math.min(...ys) - reach
  const bottom = Math.max(...ys) + reach

  // A label that does not fit beside the ring needs room below it.
  const sideRoom = Math.min(Math.min(...xs), width - Math.max(...xs)) - reach
  const labelRoom = sideRoom < LABEL_WIDTH * scale ? LABEL_HEIGHT * scale : 0
  const spare = height - (bottom - top) - labelRoom

  const overflows = spare < 0 || sideRoom < 0
  const smallerDiameter = 2 * (ring.radius + ring.nodeRadius) - SHRINK_STEP / 2
  if (overflows && smallerDiameter >= MIN_OUTLINED_DIAMETER * scale) {
    const shrunk = placeNodes(options, ring.corners, smallerDiameter)
    if (shrunk.nodeRadius >= MIN_NODE_RADIUS * scale) return makeRoomForQuorums(shrunk, options)
  }
  if (nodes.length < 3) return ring

  // If the height is short, the label's room goes first. Only then do the outlines overflow, equally at both ends.
  const minTop = Math.min(0, (spare + labelRoom) / 2)
  const shift = Math.max(spare / 2, minTop) - top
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
  const margin = 2
  // `side` is -1 on the left and 1 on the right, and `edge` is -1 at the top and 1 at the bottom.
  const send = { side: -1, edge: -1, width: 172, height: 46 }
  const partition = { side: 1, edge: -1, width: 120, height: 46 }
  const addNode = { side: -1, edge: 1, width: 108, height: 34 }
  const enlarge = { side: 1, edge: 1, width: 156, height: 28 }

  return [send, partition, addNode, enlarge].map(area => ({
    x: width / 2 + area.side * (width / 2 - (area.width * scale) / 2 - margin),
    y: height / 2 + area.edge * (height / 2 - (area.height * scale) / 2 - margin),
    width: area.width * scale,
    height: area.height * scale,
  }))
}

/**
 * Chooses the scale, the radius of a node, and the radius of the circle through the nodes' centers.
 * @param {RingOptions} options
 * @param {number} maxDiameter  The largest size of the ring, including its nodes.
 */
function sizeRing({ width, height, nodes: count, compact, scale: preferredScale }, maxDiameter) {
  // A single node and its clients are in one row, so they need little height.
  const size = Math.min(width, count === 1 ? SINGLE_NODE_ASPECT * height : height)
  const scale = Math.min(preferredScale ?? 1, size / MIN_DIAMETER)
  const spare = size - MIN_DIAMETER * scale
  const preferredMargin = compact ? MARGIN.compact * scale : MARGIN.regular * scale + MARGIN.shareOfSpare * spare
  const diameter = Math.min(size - Math.min(spare, preferredMargin), MAX_DIAMETER * scale, maxDiameter)

  // Adjacent nodes touch when their radius is `sine` times the circle's radius.
  const sine = Math.sin(Math.PI / Math.max(count, 3))
  /** @param {number} share  The node's radius as a fraction of the radius at which adjacent nodes touch. */
  const radiusForShare = share => ((diameter / 2) * share * sine) / (1 + share * sine)
  const roomyRadius = radiusForShare(0.56)
  const tightRadius = radiusForShare(0.86)

  // Nodes give up the room between them to keep their minimum size, but they shrink below it rather than overlap.
  const proportionalRadius = (compact ? NODE_RADIUS_RATIO.compact : NODE_RADIUS_RATIO.regular) * diameter
  const preferredRadius = Math.min(proportionalRadius, MAX_NODE_RADIUS * scale, roomyRadius)
  const nodeRadius = Math.min(Math.max(preferredRadius, MIN_NODE_RADIUS * scale), tightRadius)
  return { scale, nodeRadius, radius: diameter / 2 - nodeRadius }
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
  const { scale, nodeRadius, radius } = sizeRing(options, maxDiameter)
  const startAngle = findStartAngle(count, topNodes)
  const angles = Array.from({ length: count }, (_, i) => startAngle + (2 * Math.PI * i) / count)

  /**
   * @param {-1|1} side
   * @returns {number} how far the ring extends above or below its center
   */
  const extent = side => Math.max(radius, ...angles.map(angle => side * radius * Math.sin(angle) + nodeRadius))
  const extentAbove = extent(-1)
  const extentBelow = extent(1)
  const slack = height - extentAbove - extentBelow
  // The clients are at the top, so most of the spare height goes there.
  const topBias = compact ? 0 : clamp(TOP_BIAS.share * slack, 0, TOP_BIAS.max * scale)
  const x = width / 2
  const y = extentAbove + slack / 2 + topBias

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
  const topAngle = -Math.PI / 2
  const members = topNodes.filter(id => id <= count)
  const runStarts = members.filter(id => !members.includes(id > 1 ? id - 1 : count))
  const areAdjacent = runStarts.length === 1
  if (areAdjacent) {
    const stepsToMiddle = runStarts[0] - 1 + (members.length - 1) / 2
    return topAngle - (2 * Math.PI * stepsToMiddle) / count
  }

  if (count === 1) return 0
  return count === 2 ? Math.PI : topAngle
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
  const clientRadius = 0.5 * ring.nodeRadius
  if (ring.nodes.length === 1) return stackClients(ring, count, clientRadius)

  const spots = listClientSpots(ring, clientRadius)
  const occupied = mapOccupancy(ring)
  const reserved = [timerLegendBox(ring), ...ring.nodes.map(node => estimateValueBox(node, ring))]
  /** @param {typeof spots[number]} spot */
  const isFree = spot => occupied.isFree(clientBox(spot, ring), 2 * ring.scale)
  /** @param {typeof spots[number]} spot */
  const isPreferred = spot => {
    const isNearCorner = spot.cost < ring.radius
    return isNearCorner && !reserved.some(box => boxesOverlap(box, clientBox(spot, ring), /* margin */ 0))
  }

  return clientIds(count).flatMap(id => {
    const spot = spots.find(candidate => isPreferred(candidate) && isFree(candidate)) ?? spots.find(isFree)
    if (!spot) return []
    occupied.add(clientBox(spot, ring))
    return [{ id, x: spot.x, y: spot.y, radius: clientRadius }]
  })
}

/**
 * Places the clients in a vertically centered column on the left, across from a single node.
 * @param {Ring} ring
 * @param {number} count
 * @param {number} clientRadius
 * @returns {NodePosition[]}
 */
function stackClients({ x, y, radius, height }, count, clientRadius) {
  const spacing = Math.min(0.7 * radius, height / (count + 0.5))
  const middle = (count - 1) / 2
  return clientIds(count).map((id, i) => ({
    id,
    x: x - 0.9 * radius,
    y: y + (i - middle) * spacing,
    radius: clientRadius,
  }))
}

/**
 * Lists a grid of positions for a client, cheapest first. The cost is the distance from the ring's upper left
 * corner, plus a penalty inside the ring.
 * @param {Ring} ring
 * @param {number} clientRadius
 */
function listClientSpots(ring, clientRadius) {
  const { width, height, radius } = ring
  const idealX = ring.x - CLIENT_OFFSET.left * radius - clientRadius
  const idealY = ring.y - CLIENT_OFFSET.up * radius - clientRadius
  const insidePenalty = width + height // It exceeds any distance within the view.
  const gridStep = Math.max(width, height) / CLIENT_GRID_SIZE

  const spots = []
  for (let x = gridStep; x < width; x += gridStep) {
    for (let y = gridStep; y < height; y += gridStep) {
      const isInside = Math.hypot(x - ring.x, y - ring.y) < radius + clientRadius
      const cost = Math.hypot(x - idealX, y - idealY) + (isInside ? insidePenalty : 0)
      spots.push({ x, y, radius: clientRadius, cost })
    }
  }
  return spots.sort((a, b) => a.cost - b.cost)
}

/**
 * @param {NodePosition} node
 * @param {Ring} ring
 * @returns {Box} the area that a short value would occupy on the node's outer side
 */
function estimateValueBox({ x, y, radius }, ring) {
  const width = 56 * ring.scale
  const side = x < ring.x - 1 ? -1 : 1
  return { x: x + side * (radius + width / 2), y, width, height: 22 * ring.scale }
}

/**
 * @param {Pick<Ring, 'nodes'|'clients'>} ring
 * @param {number} id  The ID of a node or client.
 * @returns {NodePosition | undefined}
 */
export const findPosition = ({ nodes, clients }, id) => nodes[id - 1] ?? clients.find(client => client.id === id)
