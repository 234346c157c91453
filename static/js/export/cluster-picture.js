/**
 * Draws the cluster in an exported image: the ring with its quorum outlines on the left, and the logs on the right.
 * The layout and the ring's shapes come from the modules that the page uses.
 */
import { layoutCluster } from '../cluster/cluster-scene.js'
import { drawBackdrop } from '../cluster/draw-backdrop.js'
import { drawClient, drawNode } from '../cluster/draw-nodes.js'
import { drawArrows, drawPill } from '../cluster/draw-pills.js'
import { drawQuorumChips } from '../cluster/draw-quorums.js'
import { placePills } from '../cluster/pill-layout.js'
import { findQuorums } from '../cluster/quorums.js'
import { layoutRing } from '../cluster/ring-layout.js'
import { roundToTenth } from '../diagram/draw-shapes.js'
import { clamp } from '../model/clamp.js'
import { MARGIN, translate } from './blocks.js'
import { drawLogs } from './logs-picture.js'
import { element as make } from './markup.js'
import { estimateTextWidth } from './text-width.js'

/** @import { ClusterScene } from '../cluster/cluster-scene.js' */
/** @import { Point } from '../cluster/curves.js' */
/** @import { Block } from './blocks.js' */
/** @import { LogsKey, LogsModel } from './logs-picture.js' */
/** @import { SvgNode } from './markup.js' */

/** The space above and below the ring, which its quorum outlines would otherwise touch, in pixels. */
const RING_MARGIN = 8
/** The ring's share of the image's width, and the limits of its width in pixels. */
const RING_WIDTH = { share: 0.48, min: 250, max: 520 }
/** The most by which the ring's own height exceeds its width, in pixels. */
const RING_EXTRA_HEIGHT = 60
const MAX_SMALL_CLUSTER = 5

/**
 * Draws the ring on the left and the logs on the right, below a dividing line.
 * @param {LogsModel & {omitsTraffic?: boolean}} model
 * @param {number} width
 * @param {LogsKey} key
 * @returns {Block}
 */
export function drawCluster(model, width, key) {
  const shown = { ...model, show: model.show ?? ['quorums'] }
  const nodes = model.journal.at(model.cursor).nodes.length - 1
  const isLarge = nodes > MAX_SMALL_CLUSTER
  const rowHeight = isLarge ? 27 : 36
  const maxRingHeight = isLarge ? 420 : 350
  const ringWidth = Math.round(clamp(RING_WIDTH.share * width, RING_WIDTH.min, RING_WIDTH.max))
  const ringHeight = Math.min(ringWidth + RING_EXTRA_HEIGHT, maxRingHeight)

  // The logs come first, because the ring grows to their height.
  const { shared } = findQuorums(shown)
  const logs = drawLogs({ ...shown, shared }, width - ringWidth - 2 * MARGIN, rowHeight, key)
  const height = Math.max(ringHeight, logs.height + 2 * MARGIN)

  const clients = model.omitsTraffic ? 0 : (model.config?.clients?.count ?? 1)
  const ring = layoutRing({ width: ringWidth, height: height - 2 * RING_MARGIN, nodes, clients, hasQuorums: true })
  const scene = layoutCluster(shown, ring, estimateTextWidth)

  const elements = [
    translate(0, RING_MARGIN, drawRing(model.omitsTraffic ? { ...scene, flights: [] } : scene)),
    make('path', { d: `M0 0.5H${roundToTenth(width)}`, fill: 'none', stroke: '--border' }),
    translate(ringWidth + MARGIN, (height - logs.height) / 2, logs.elements),
  ]
  return { elements, height }
}

/**
 * Draws a still image of the ring, from back to front.
 * @param {ClusterScene} scene
 * @returns {SvgNode[]}
 */
export function drawRing(scene) {
  const { ring, state, clients, timers, memberStatuses } = scene
  const now = state.time
  const { pills } = placePills(scene, { now, reducedMotion: true, before: [] })
  const barriers = scene.barriers.map(({ nodes, line, area }) => ({
    nodes,
    line: clipToRing(line, ring, { isClosed: false }),
    area: clipToRing(area, ring, { isClosed: true }),
  }))
  const nodes = ring.nodes.map(({ id, x, y }) => {
    const status = { memberStatus: memberStatuses[id], timer: timers[id], now }
    return translate(x, y, drawNode(make, state.nodes[id], ring, status))
  })

  return [
    ...drawBackdrop(make, { ...scene, barriers }),
    ...pills.flatMap(pill => drawArrows(make, pill, ring.scale)),
    ...nodes,
    ...drawQuorumChips(make, scene),
    ...clients.map(({ x, y, radius }) => translate(x, y, drawClient(make, radius))),
    ...pills.map(pill => translate(Math.round(pill.x), Math.round(pill.y), drawPill(make, pill))),
  ]
}

/**
 * Clips a path to the ring's box with the Sutherland–Hodgman algorithm. The page leaves this to the browser, but an
 * exported image consists only of plain shapes, so that slide programs can import it.
 * @param {Point[]} points
 * @param {ClusterScene['ring']} ring
 * @param {{isClosed: boolean}} options  Whether the path is a polygon.
 * @returns {Point[]}
 */
function clipToRing(points, { width, height }, { isClosed }) {
  /**
   * The distance of a point from each edge, which is positive on the inner side.
   * @type {((point: Point) => number)[]}
   */
  const edges = [([x]) => x, ([x]) => width - x, ([, y]) => y, ([, y]) => height - y]

  let path = points
  for (const distanceOf of edges) {
    /** @type {Point[]} */
    const clipped = []
    for (const [i, to] of path.entries()) {
      // Only a polygon has a segment that ends at its first point.
      const from = (isClosed ? path.at(i - 1) : path[i - 1]) ?? to
      const fromDistance = distanceOf(from)
      const toDistance = distanceOf(to)
      const startsOutside = fromDistance < 0
      const endsOutside = toDistance < 0

      if (startsOutside !== endsOutside) {
        const span = fromDistance - toDistance
        const [x, y] = from.map((start, axis) => start + ((to[axis] - start) * fromDistance) / span)
        clipped.push([x, y])
      }
      if (!endsOutside) clipped.push(to)
    }
    path = clipped
  }
  return path
}
