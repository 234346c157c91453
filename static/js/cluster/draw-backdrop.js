/**
 * Draws the cluster view's backdrop as SVG: the ring or its links, partitions, cut links, dropped messages,
 * quorum outlines, tallies and annotations.
 */
import { drawText, roundRect, roundToTenth } from '../diagram/draw-shapes.js'
import { capitalize } from '../model/text/format.js'
import { nodeName } from '../model/text/names.js'
import { ANNOTATION_LINE_SPACING } from './annotations.js'
import { curvePath, formatPoints } from './curves.js'
import { drawBox, drawQuorumLabels, drawQuorumOutlines } from './draw-quorums.js'
import { drawLinks } from './links.js'
import { LINE_HEIGHT, clientBox, linkHintBox, timerLegendBox } from './ring-layout.js'
import { drawRingTally } from './ring-tallies.js'

/** @import { ElementFactory } from '../diagram/draw-shapes.js' */
/** @import { Annotation } from './annotations.js' */
/** @import { ClusterScene } from './cluster-scene.js' */
/** @import { Curve, Point } from './curves.js' */

const NO_FILL = { fill: 'none' }
const LABEL_STYLE = { 'text-anchor': 'middle', 'font-weight': 500 }

/**
 * Draws everything that lies behind the nodes and the messages, from back to front.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {ClusterScene} scene
 * @returns {T[]}
 */
export function drawBackdrop(make, scene) {
  const { ring, clients, waits, barriers, cuts, drops, annotations, placedTallies, hasTimerLegend, hasLinkHint } = scene
  const { scale } = ring
  const platedClients = barriers.length > 0 ? clients : []
  const namedClients = ring.compact ? [] : clients

  return [
    ...barriers.map(({ area }) => drawPartitionTint(make, area)),
    ...drawConnections(make, scene),
    ...barriers.map(({ line }) => drawBarrier(make, line, scale)),
    ...platedClients.map(client => drawClientPlate(make, client, ring)),
    ...drawQuorumOutlines(make, scene),
    ...drawViolationHalos(make, scene),
    ...cuts.map(cut => drawCutLink(make, cut, ring)),
    ...waits.map(curve => drawWaitLine(make, curve, scale)),
    ...drops.map(drop => drawDroppedMessage(make, drop, scale)),
    ...namedClients.map(client => drawClientName(make, client, scale)),
    ...annotations.flatMap(annotation => drawAnnotation(make, annotation)),
    ...drawQuorumLabels(make, scene),
    ...placedTallies.map(tally => drawRingTally(make, tally, scale)),
    ...(hasTimerLegend ? drawTimerLegend(make, ring) : []),
    ...(hasLinkHint ? [drawLinkHint(make, ring)] : []),
  ]
}

/**
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Point[]} area
 */
const drawPartitionTint = (make, area) =>
  make('path', { d: `M${formatPoints(area)}z`, class: 'cluster-tint', fill: '--partition', 'fill-opacity': 0.55 })

/**
 * Draws the links between the nodes in the playground. Elsewhere, it draws a circle through the nodes, unless they
 * have two quorum outlines.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {ClusterScene} scene
 * @returns {T[]}
 */
function drawConnections(make, scene) {
  const { ring, quorums } = scene
  if (ring.nodes.length < 2) return []
  if (ring.isPlayground) return [drawLinks(make, scene)]
  if (quorums.groups.length >= 2) return []

  const [cx, cy, radius] = [ring.x, ring.y, ring.radius].map(roundToTenth)
  const style = { ...NO_FILL, stroke: '--border', 'stroke-width': 1.3 * ring.scale }
  return [make('circle', { class: 'cluster-ring', cx, cy, r: radius, ...style })]
}

/**
 * Draws the dotted line from a waiting client to the node that has its request.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Curve} curve
 * @param {number} scale
 */
const drawWaitLine = (make, curve, scale) =>
  make('path', {
    d: curvePath(curve),
    ...NO_FILL,
    stroke: '--client',
    'stroke-width': 1.5 * scale,
    'stroke-dasharray': `${2.5 * scale} ${2.5 * scale}`,
  })

/**
 * @template T
 * @param {ElementFactory<T>} make
 * @param {ClusterScene['clients'][number]} client
 * @param {number} scale
 */
function drawClientName(make, { id, x, y, radius }, scale) {
  const nameY = y - radius - 0.6 * LINE_HEIGHT * scale
  return drawText(make, capitalize(nodeName(id)), x, nameY, 12.5 * scale, { ...LABEL_STYLE, fill: '--client' })
}

/**
 * Clears the partition's line and tint around a client, which belongs to neither side.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {ClusterScene['clients'][number]} client
 * @param {ClusterScene['ring']} ring
 * @returns {T}
 */
function drawClientPlate(make, client, ring) {
  const box = clientBox(client, ring)
  const padding = 8 * ring.scale
  return drawBox(make, { ...box, width: box.width + padding, height: box.height + padding }, padding, {
    class: 'client-plate',
    fill: '--bg',
  })
}

/**
 * Draws a halo behind each node and client that takes part in a violation.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {ClusterScene} scene
 * @returns {T[]}
 */
function drawViolationHalos(make, { ring, clients, violated }) {
  const style = { class: 'violation-halo', fill: '--warn-soft', stroke: '--warn', 'stroke-width': 2.5 * ring.scale }
  return [...ring.nodes, ...clients]
    .filter(({ id }) => violated.nodes.includes(id))
    .map(disc => {
      const [cx, cy, radius] = [disc.x, disc.y, 1.24 * disc.radius].map(roundToTenth)
      return make('circle', { cx, cy, r: radius, ...style })
    })
}

/**
 * @template T
 * @param {ElementFactory<T>} make
 * @param {ClusterScene['ring']} ring
 * @returns {T}
 */
function drawLinkHint(make, ring) {
  const { x, y, width } = linkHintBox(ring)
  return drawText(make, 'Click a link to cut it.', x + width / 2, y, 11.5 * ring.scale, {
    'text-anchor': 'end',
    fill: '--muted',
  })
}

/**
 * Draws a remark as plain text, and a state machine's value on a gray background.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Annotation} annotation
 * @returns {T[]}
 */
export function drawAnnotation(make, annotation) {
  const { text, x, y, font, tone } = annotation
  const isValue = tone === 'text'
  const style = { ...LABEL_STYLE, fill: `--${tone}`, ...(isValue && { 'font-weight': 600 }) }
  const lines = text.split('\n').map((line, i, { length }) => {
    const offset = (i - (length - 1) / 2) * ANNOTATION_LINE_SPACING * font
    return drawText(make, line, x, y + offset, font, style)
  })
  if (!isValue) return lines

  const { width, height } = annotation
  const rect = roundRect(x - width / 2, y - height / 2, width, height)
  return [make('rect', { ...rect, rx: Math.round(0.5 * font), fill: '--surface' }), ...lines]
}

/**
 * Draws a small, partly elapsed timer ring with its name.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {ClusterScene['ring']} ring
 * @returns {T[]}
 */
function drawTimerLegend(make, ring) {
  const { x, y, width } = timerLegendBox(ring)
  const { scale } = ring
  const arc = { ...NO_FILL, 'stroke-width': 2.2 }
  const transform = `translate(${roundToTenth(x - width / 2 + 6 * scale)} ${roundToTenth(y)}) scale(${scale})`
  return [
    make('circle', { r: 5, transform, ...arc, stroke: '--border' }),
    make('path', { d: 'M0 -5A5 5 0 1 1 -4.8 1.5', transform, ...arc, stroke: '--accent' }),
    drawText(make, 'Election timer', x - width / 2 + 17 * scale, y, 11.5 * scale, { fill: '--muted' }),
  ]
}

/**
 * Draws the boundary of a partition as a dashed line.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Point[]} line
 * @param {number} scale
 * @returns {T}
 */
export const drawBarrier = (make, line, scale) =>
  make('path', {
    class: 'cluster-barrier',
    d: `M${formatPoints(line)}`,
    ...{ ...NO_FILL, stroke: '--warn', 'stroke-width': 2.5 * scale, 'stroke-opacity': 0.8 },
    'stroke-dasharray': `${9 * scale} ${6 * scale}`,
  })

/**
 * Draws a dropped message as a faint line that ends in a cross.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {ClusterScene['drops'][number]} drop
 * @param {number} scale
 * @returns {T}
 */
function drawDroppedMessage(make, { curve, family }, scale) {
  const [, , end] = curve
  const transform = `translate(${formatPoints([end])}) scale(${scale})`
  const line = { ...NO_FILL, stroke: `--${family}`, 'stroke-width': 1.6 * scale, 'stroke-opacity': 0.55 }
  const cross = { stroke: '--warn', 'stroke-width': 2.2, 'stroke-linecap': 'round' }
  return make(
    'g',
    { class: 'cluster-drop' },
    make('path', { d: curvePath(curve), ...line }),
    make('circle', { r: 8, fill: '--bg', transform }),
    make('path', { d: 'M-4.5 -4.5l9 9m0 -9l-9 9', ...cross, transform }),
  )
}

/**
 * Draws a cut link as an arrow that leaves the sender and stops at a bar before the middle of the link. The bar is
 * dashed if the link holds its messages.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {ClusterScene['cuts'][number]} cut
 * @param {ClusterScene['ring']} ring
 * @returns {T}
 */
export function drawCutLink(make, { from, to, holds }, { nodes, scale }) {
  const sender = nodes[from - 1]
  const receiver = nodes[to - 1]
  const dx = receiver.x - sender.x
  const dy = receiver.y - sender.y

  // The shapes are drawn along the x axis, which the transform points from the sender's edge to the receiver.
  const center = formatPoints([[sender.x, sender.y]])
  const degrees = roundToTenth((Math.atan2(dy, dx) * 180) / Math.PI)
  const transform = `translate(${center}) rotate(${degrees}) translate(${roundToTenth(sender.radius)} 0)`

  const linkLength = Math.hypot(dx, dy) - sender.radius - receiver.radius
  const barX = roundToTenth(0.44 * linkLength)
  const halfBar = roundToTenth(9 * scale)
  const head = roundToTenth(5 * scale)
  const stroke = { ...NO_FILL, stroke: '--warn', 'stroke-width': 2 * scale }
  const gapToBar = 3
  const shaftPath = `M0 0H${barX - gapToBar}`
  const headPath = `m${-head} ${-head}l${head} ${head}l${-head} ${head}`

  const arrow = make('path', { d: shaftPath + headPath, ...stroke })
  const bar = make('path', {
    d: `M${barX} ${-halfBar}V${halfBar}`,
    ...stroke,
    'stroke-width': 3 * scale,
    ...(holds && { 'stroke-dasharray': '4 3' }),
  })
  return make('g', { transform }, arrow, bar)
}
