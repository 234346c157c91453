/**
 * Computes how network faults appear in the cluster view: a curved barrier around each minority group, and a marker
 * on each individually cut link.
 *
 * @typedef {import('../model/types.js').State} State
 * @typedef {import('./ring-layout.js').Ring} Ring
 * @typedef {[number, number]} Point
 * @typedef {{nodes: number[], line: Point[], controlPoints: [Point, Point, Point]}} Barrier  A quadratic Bézier curve around
 *   `nodes`. `controlPoints` defines the curve, and `line` approximates it as a polyline.
 * @typedef {{from: number, to: number, holds: boolean}} CutLink  A cut link that needs its own marker because it
 *   does not cross a partition boundary.
 */
import { linkStatus } from '../model/state.js'
import { findMinorityNodes } from '../model/minorities.js'
import { HOLDING } from '../model/types.js'
import { LINE_HEIGHT } from './ring-layout.js'

const CURVE_SEGMENTS = 24

/**
 * Where a partition barrier ends between two neighboring nodes, as the weight of the enclosed node's position. A
 * value above 0.5 keeps adjacent barriers from overlapping.
 */
const OWN_GROUP_WEIGHT = 0.58

/**
 * @param {State} state
 * @returns {number[]} a group number for each node; nodes that are connected, directly or indirectly, share a number
 */
function findConnectedGroups(state) {
  const group = state.nodes.map((_, id) => id)
  for (let a = 2; a < group.length; a++) {
    for (let b = 1; b < a; b++) {
      if (linkStatus(state, a, b) || linkStatus(state, b, a)) continue
      const [merged, kept] = [Math.max(group[a], group[b]), Math.min(group[a], group[b])]
      group.forEach((current, id) => current === merged && (group[id] = kept))
    }
  }
  return group
}

/**
 * @param {State} state
 * @returns {{groups: number[], inMinority: boolean[], cuts: CutLink[]}} each node's group, whether each node is in a minority, and the individually cut links
 */
export function analyzePartition(state) {
  if (!state.links.some(Boolean)) return { groups: state.nodes.map(() => 1), inMinority: [], cuts: [] }
  const groups = findConnectedGroups(state)
  const inMinority = findMinorityNodes(state)
  /** @type {CutLink[]} */
  const cuts = []
  for (let from = 1; from < groups.length; from++) {
    for (let to = 1; to < groups.length; to++) {
      const linkState = linkStatus(state, from, to)
      const partitioned = groups[from] !== groups[to] && (inMinority[from] || inMinority[to])
      if (linkState && !partitioned) cuts.push({ from, to, holds: linkState === HOLDING })
    }
  }
  return { groups, inMinority, cuts }
}

/** @param {Ring} ring @param {{groups: number[], inMinority: boolean[]}} sides @returns {Barrier[]} */
export function layoutBarriers(ring, { groups, inMinority }) {
  const count = ring.nodes.length
  if (count < 2 || !inMinority.some(Boolean)) return []
  const ids = ring.nodes.map(node => node.id)
  /** @type {Barrier[]} */
  const barriers = []
  const starts = ids.filter(id => groups[id] !== groups[ids[(id + count - 2) % count]])
  for (const first of starts.filter(id => inMinority[id])) {
    const nodeIds = [first]
    while (groups[(nodeIds[nodeIds.length - 1] % count) + 1] === groups[first] && nodeIds.length < count)
      nodeIds.push((nodeIds[nodeIds.length - 1] % count) + 1)
    // With only two groups, a single barrier separates them.
    if (starts.length === 2 && barriers.length) break
    barriers.push(buildBarrier(ring, nodeIds))
  }
  return barriers
}

/**
 * @param {Ring} ring
 * @param {number[]} nodeIds  The IDs of adjacent nodes on the ring.
 * @returns {Barrier} a barrier that curves around those nodes
 */
function buildBarrier(ring, nodeIds) {
  const { x, y, nodes, scale } = ring
  const count = nodes.length
  /**
   * @param {number} a  The ID of a node inside the barrier.
   * @param {number} b  The ID of the adjacent node outside the barrier.
   * @returns {Point} a point between the two nodes, slightly outside the ring
   */
  const findEndpointBetween = (a, b) => {
    const [p, q] = [nodes[a - 1], nodes[b - 1]]
    const middle = /** @type {Point} */ ([
      OWN_GROUP_WEIGHT * p.x + (1 - OWN_GROUP_WEIGHT) * q.x,
      OWN_GROUP_WEIGHT * p.y + (1 - OWN_GROUP_WEIGHT) * q.y,
    ])
    if (count === 2) return middle
    const outward = Math.hypot((middle[0] - x) / (ring.rx || 1), (middle[1] - y) / (ring.ry || 1)) || 1
    return [x + ((middle[0] - x) / outward) * 1.04, y + ((middle[1] - y) / outward) * 1.04]
  }
  const last = nodeIds[nodeIds.length - 1]
  let from = findEndpointBetween(nodeIds[0], ((nodeIds[0] + count - 2) % count) + 1)
  let to = findEndpointBetween(last, (last % count) + 1)
  if (count === 2) {
    from = [x, y - 0.8 * ring.ry]
    to = [x, y + 0.8 * ring.ry]
  }
  const members = nodeIds.map(id => nodes[id - 1])
  const [mx, my] = [members, members].map(
    (all, i) => all.reduce((sum, node) => sum + (i ? node.y : node.x), 0) / all.length,
  )
  const distance = Math.hypot(mx - x, my - y) || 1
  const [ux, uy] = [(mx - x) / distance, (my - y) / distance]
  /**
   * Returns a point's distance from the ring's center, measured toward the enclosed group.
   * @param {number} px
   * @param {number} py
   */
  const outward = (px, py) => (px - x) * ux + (py - y) * uy
  const clearance = nodes[0].r + (ring.showsDetails ? 3 * LINE_HEIGHT * scale : 8)
  const chord = [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2]
  const nearest = Math.min(...members.map(node => outward(node.x, node.y))) - clearance
  const depth =
    count === 2 ? 0 : Math.max(4, Math.min(outward(chord[0], chord[1]), nearest)) - outward(chord[0], chord[1])
  /** @type {Point} */
  const bend = [chord[0] + 2 * depth * ux, chord[1] + 2 * depth * uy]
  const line = Array.from({ length: CURVE_SEGMENTS + 1 }, (_, i) => {
    const t = i / CURVE_SEGMENTS
    const [a, b, c] = [(1 - t) ** 2, 2 * t * (1 - t), t ** 2]
    return /** @type {Point} */ ([a * from[0] + b * bend[0] + c * to[0], a * from[1] + b * bend[1] + c * to[1]])
  })
  return { nodes: nodeIds, line, controlPoints: [from, bend, to] }
}

/**
 * Finds the first point at which the segment from `a` to `b` crosses a barrier.
 * @param {Barrier[]} barriers
 * @param {Point} a
 * @param {Point} b
 * @returns {number} the fraction of the segment before the crossing, or 1 if there is none
 */
export function findBarrierCrossing(barriers, [ax, ay], [bx, by]) {
  let first = 1
  for (const { line } of barriers) {
    for (let i = 1; i < line.length; i++) {
      const [[px, py], [qx, qy]] = [line[i - 1], line[i]]
      const cross = (bx - ax) * (qy - py) - (by - ay) * (qx - px)
      if (!cross) continue
      const along = ((px - ax) * (qy - py) - (py - ay) * (qx - px)) / cross
      const across = ((px - ax) * (by - ay) - (py - ay) * (bx - ax)) / cross
      if (along >= 0 && along < first && across >= 0 && across <= 1) first = along
    }
  }
  return first
}
