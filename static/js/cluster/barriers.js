/**
 * Computes how network faults appear in the cluster view: a dashed line around each minority group, and a marker on
 * each individually cut link.
 *
 * @typedef {{nodes: number[], line: Point[], area: Point[]}} Barrier  The boundary of a partition around `nodes`.
 *   `line` is a polyline whose ends lie outside the view, and `area` is the polygon on the side of `nodes`.
 * @typedef {{from: number, to: number, holds: boolean}} CutLink  A cut link that needs its own marker because it
 *   does not cross a partition boundary.
 */
import { linkStatus } from '../model/journal/state.js'
import { findMinorityNodes } from '../model/quorum/minorities.js'
import { HOLDING } from '../model/journal/types.js'

/** @import { State } from '../model/journal/types.js' */
/** @import { Point } from './curves.js' */
/** @import { Ring } from './ring-layout.js' */

const ARC_SEGMENTS = 16

/**
 * Groups the nodes by the links that are up in both directions. Node IDs start at 1 and index the result.
 * @param {State} state
 * @returns {number[]} a group number for each node; nodes that are connected, directly or indirectly, share a number
 */
function findConnectedGroups(state) {
  const group = state.nodes.map((_, id) => id)
  for (let a = 2; a < group.length; a++) {
    for (let b = 1; b < a; b++) {
      const isCut = linkStatus(state, a, b) || linkStatus(state, b, a)
      if (isCut) continue

      // Merge the two nodes' groups into the one with the lower number.
      const kept = Math.min(group[a], group[b])
      const merged = Math.max(group[a], group[b])
      for (const id of group.keys()) {
        if (group[id] === merged) group[id] = kept
      }
    }
  }
  return group
}

/**
 * Divides the network's faults into the sides of a partition and the cut links that those sides do not explain.
 * @param {State} state
 * @returns {{groups: number[], inMinority: boolean[], cuts: CutLink[]}} each node's group, whether each node is in a
 *   minority, and the individually cut links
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

/**
 * @param {State} state
 * @returns {number[][]} the IDs of the nodes on each side of a partition, or a single group
 */
export function listPartitionSides(state) {
  const { groups } = analyzePartition(state)
  const ids = state.nodes.slice(1).map(node => node.id)
  return [...new Set(groups.slice(1))].map(group => ids.filter(id => groups[id] === group))
}

/**
 * Returns a barrier around each run of adjacent nodes that belong to the same minority.
 * @param {Ring} ring
 * @param {{groups: number[], inMinority: boolean[]}} sides
 * @returns {Barrier[]}
 */
export function layoutBarriers(ring, { groups, inMinority }) {
  const count = ring.nodes.length
  if (count < 2 || !inMinority.some(Boolean)) return []

  // The nodes are numbered clockwise from 1.
  const nextId = (/** @type {number} */ id) => (id % count) + 1
  const previousId = (/** @type {number} */ id) => (id > 1 ? id - 1 : count)
  const runStarts = ring.nodes.map(node => node.id).filter(id => groups[id] !== groups[previousId(id)])

  // If neither of two groups is a majority, only the upper one is tinted, so that <rp-stage> can tint its logs to
  // match.
  const topToBottom = runStarts.filter(id => inMinority[id]).sort((a, b) => ring.nodes[a - 1].y - ring.nodes[b - 1].y)
  const needsOneBarrier = runStarts.length === 2
  const enclosedStarts = needsOneBarrier ? topToBottom.slice(0, 1) : topToBottom

  return enclosedStarts.map(first => {
    const run = [first]
    for (let id = nextId(first); id !== first && groups[id] === groups[first]; id = nextId(id)) run.push(id)
    return buildBarrier(ring, run, needsOneBarrier)
  })
}

/** The room that a straight barrier needs between the nodes, in pixels at scale 1. */
const LINE_ROOM = 6
/** The radius of a curved barrier, as a fraction of the free radius inside the ring. */
const ARC_RADIUS_RATIO = 0.72

/**
 * Returns a straight barrier if a line fits between the given nodes and the others. Otherwise the barrier enters the
 * ring through the gap before the nodes, curves around them, and leaves through the gap after them.
 * @param {Ring} ring
 * @param {number[]} nodeIds  The IDs of adjacent nodes on the ring, in clockwise order.
 * @param {boolean} isOnlyBarrier  Whether there are no other barriers, which a straight line would cross.
 * @returns {Barrier}
 */
function buildBarrier({ x, y, radius, nodeRadius, startAngle, nodes, width, height, scale }, nodeIds, isOnlyBarrier) {
  // Adjacent nodes are two half steps apart, and the group's sector starts half a step before its first node.
  const halfStep = Math.PI / nodes.length
  const halfSpan = nodeIds.length * halfStep
  const halfStepsToFirstNode = 2 * (nodeIds[0] - 1)
  const sectorStart = startAngle + (halfStepsToFirstNode - 1) * halfStep
  const middle = sectorStart + halfSpan
  const far = 2 * (width + height) // Any point at this distance is outside the view.
  /**
   * @param {number} outward
   * @param {number} across
   * @returns {Point} a point relative to the axis through the group
   */
  const at = (outward, across) => [
    x + outward * Math.cos(middle) - across * Math.sin(middle),
    y + outward * Math.sin(middle) + across * Math.cos(middle),
  ]

  // A straight line must pass between the group's end nodes and their neighbors, measured along that axis.
  const endNodeOffset = radius * Math.cos(halfSpan - halfStep)
  const neighborOffset = radius * Math.cos(halfSpan + halfStep)
  const fitsStraightLine = endNodeOffset - neighborOffset > 2 * nodeRadius + LINE_ROOM * scale
  if (isOnlyBarrier && fitsStraightLine) {
    const lineOffset = (endNodeOffset + neighborOffset) / 2
    const line = [at(lineOffset, -far), at(lineOffset, far)]
    return { nodes: nodeIds, line, area: [...line, at(far, far), at(far, -far)] }
  }

  /**
   * Returns the points of an arc across the group's sector.
   * @param {number} distance  The distance from the ring's center.
   */
  const arc = distance =>
    Array.from({ length: ARC_SEGMENTS + 1 }, (_, i) => {
      const angle = halfSpan * ((2 * i) / ARC_SEGMENTS - 1)
      return at(distance * Math.cos(angle), distance * Math.sin(angle))
    })
  const outerArc = arc(far)
  const innerArc = arc(ARC_RADIUS_RATIO * (radius - nodeRadius))
  const line = [outerArc[0], ...innerArc, outerArc[ARC_SEGMENTS]]
  return { nodes: nodeIds, line, area: [...line, ...outerArc.reverse()] }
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
      const [px, py] = line[i - 1]
      const [qx, qy] = line[i]
      const cross = (bx - ax) * (qy - py) - (by - ay) * (qx - px)
      if (!cross) continue // The segments are parallel.

      // The lines meet at the fraction `along` of a to b, and at the fraction `across` of p to q.
      const along = ((px - ax) * (qy - py) - (py - ay) * (qx - px)) / cross
      const across = ((px - ax) * (by - ay) - (py - ay) * (bx - ax)) / cross
      const hitsSegment = across >= 0 && across <= 1
      if (hitsSegment && along >= 0 && along < first) first = along
    }
  }
  return first
}
