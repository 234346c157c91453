// Draws the quorum outlines, with their labels, tags and chips, as SVG.

import { clamp } from '../model/clamp.js'
import { drawText, roundRect, roundToTenth } from '../diagram/draw-shapes.js'
import { formatPoints } from './curves.js'

/** @import { ElementFactory } from '../diagram/draw-shapes.js' */
/** @import { Style } from '../diagram/shape-styles.js' */
/** @import { ClusterScene } from './cluster-scene.js' */
/** @import { Point } from './curves.js' */
/** @import { Box } from './occupancy.js' */
/** @import { Dot, QuorumGroup } from './quorum-groups.js' */
/** @import { QuorumLabel, QuorumTag } from './quorum-layout.js' */

const CENTERED = { 'text-anchor': 'middle' }

/**
 * Returns the path at `radius` around a convex polygon whose corners are in clockwise order.
 * @param {Point[]} corners
 * @param {number} radius
 */
function formatOutlinePath(corners, radius) {
  // This SVG command draws a clockwise arc to the point that follows it. Two of them circle a single corner.
  const arc = `A${roundToTenth(radius)} ${roundToTenth(radius)} 0 0 1 `
  if (corners.length === 1) {
    const [[x, y]] = corners
    const [top, bottom] = [-1, 1].map(side => formatPoints([[x, y + side * radius]]))
    return `M${top}${arc}${bottom}${arc}${top}z`
  }

  // Each edge moves outward along its normal, and an arc around the corner joins it to the next edge.
  const edges = corners.map(([ax, ay], i) => {
    const [bx, by] = corners[(i + 1) % corners.length]
    const share = radius / Math.hypot(bx - ax, by - ay)
    const dx = share * (by - ay)
    const dy = share * (ax - bx)
    return [formatPoints([[ax + dx, ay + dy]]), formatPoints([[bx + dx, by + dy]])]
  })
  const segments = edges.map(([start, end]) => `${start}L${end}${arc}`)
  const [firstPoint] = edges[0]
  return `M${segments.join('')}${firstPoint}z`
}

/**
 * Returns the style of an outline: solid for a majority, dashed for a minority, and faint without a verdict.
 * @param {QuorumGroup['verdict']} verdict
 * @param {string} color
 * @param {number} scale
 * @returns {Style}
 */
export function outlineStyle(verdict, color, scale) {
  const style = { fill: color, 'fill-opacity': 0.11, stroke: color, 'stroke-width': roundToTenth(2 * scale) }
  if (verdict === 'majority') return style
  if (verdict === 'none') return { ...style, 'stroke-width': roundToTenth(scale), 'stroke-opacity': 0.45 }
  return { ...style, 'fill-opacity': 0.07, 'stroke-dasharray': `${roundToTenth(7 * scale)} ${roundToTenth(5 * scale)}` }
}

/**
 * Draws the outlines and the halos of the nodes in both groups.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {ClusterScene} scene
 * @returns {T[]}
 */
export function drawQuorumOutlines(make, { quorums, quorumLayout, ring }) {
  const outlines = quorumLayout.outlines.map(({ group, shapes, radius }) =>
    make('path', {
      class: `quorum-outline ${group.verdict}`,
      d: shapes.map(corners => formatOutlinePath(corners, radius)).join(''),
      ...outlineStyle(group.verdict, group.color, ring.scale),
    }),
  )
  const halos = quorums.shared.map(id => {
    const node = ring.nodes[id - 1]
    const [cx, cy, radius] = [node.x, node.y, node.radius + ring.scale].map(roundToTenth)
    return make('circle', { class: 'quorum-halo', cx, cy, r: radius, fill: '--highlight' })
  })
  return [...outlines, ...halos]
}

/**
 * Draws a box whose corners have the radius `rx`.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Box} box
 * @param {number} rx
 * @param {Style} style
 * @returns {T}
 */
export function drawBox(make, { x, y, width, height }, rx, style) {
  const rect = roundRect(x - width / 2, y - height / 2, width, height, roundToTenth)
  return make('rect', { ...rect, rx: roundToTenth(rx), ...style })
}

/**
 * Draws a line to the near side of a box. A line to its center could pass behind a node, and
 * seem to point at that node.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Box} box
 * @param {Point} anchor
 * @param {string} stroke
 * @returns {T}
 */
function drawPointer(make, { x, y, width, height }, anchor, stroke) {
  const reach = Math.max(width - height, 0) / 2 // The line stays clear of the rounded corners.
  const endX = clamp(anchor[0], x - reach, x + reach)
  return make('path', { d: `M${formatPoints([anchor, [endX, y]])}`, fill: 'none', stroke, 'stroke-width': 2 })
}

/**
 * @param {Dot} dot
 * @param {string} color
 * @returns {Style}
 */
function dotStyle(dot, color) {
  const outline = { stroke: color, 'stroke-width': 1.6 }
  return {
    yes: { ...outline, fill: color },
    unconfirmed: { ...outline, fill: color, 'fill-opacity': 0.35 },
    needed: { ...outline, fill: 'none' },
    spare: { fill: 'none', stroke: '--border-strong', 'stroke-width': 1, 'stroke-opacity': 0.7 },
  }[dot]
}

/**
 * Draws an outline's label, which has the title on its first line, and the voters' dots and the status on its
 * second.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {QuorumLabel} label
 * @returns {T}
 */
function drawLabel(make, label) {
  const { x, y, width, group, title, status, anchor } = label
  const { font, padding, lineHeight, dotSpacing } = label.metrics
  const { color, dots } = group
  const left = x - width / 2 + padding
  const statusY = y + lineHeight / 2

  const firstDotOffset = 0.4 // In units of dotSpacing.
  const dotRadius = roundToTenth(0.33 * dotSpacing)
  const circles = dots.map((dot, i) => {
    const cx = roundToTenth(left + (i + firstDotOffset) * dotSpacing)
    return make('circle', { cx, cy: roundToTenth(statusY), r: dotRadius, ...dotStyle(dot, color) })
  })
  const gapAfterDots = 0.3 * font
  const dotsWidth = dots.length > 0 ? dots.length * dotSpacing + gapAfterDots : 0
  const statusX = left + dotsWidth
  const cornerRadius = 0.6 * font

  return make(
    'g',
    { class: 'quorum-label' },
    drawPointer(make, label, anchor, color),
    drawBox(make, label, cornerRadius, { fill: '--panel', stroke: color, 'stroke-width': 1.4 }),
    drawText(make, title, left, y - lineHeight / 2, font, { fill: color, 'font-weight': 600 }),
    ...circles,
    ...(status ? [drawText(make, status, statusX, statusY, font, { fill: '--text', 'font-weight': 500 })] : []),
  )
}

/**
 * Draws "In both" in yellow, or "No node in both" in red.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {QuorumTag} tag
 * @returns {T}
 */
function drawTag(make, tag) {
  const { x, y, height, text, font, anchor } = tag
  // Only "In both" has an anchor.
  const background = anchor ? '--highlight' : '--warn'
  const fill = anchor ? '--on-highlight' : '--panel'
  return make(
    'g',
    { class: 'quorum-tag' },
    ...(anchor ? [drawPointer(make, tag, anchor, background)] : []),
    drawBox(make, tag, height / 2, { fill: background }),
    drawText(make, text, x, y, font, { ...CENTERED, fill, 'font-weight': 600 }),
  )
}

/**
 * Draws the outlines' labels and tags.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {ClusterScene} scene
 * @returns {T[]}
 */
export const drawQuorumLabels = (make, { quorumLayout: { labels, tags } }) => [
  ...labels.map(label => drawLabel(make, label)),
  ...tags.map(tag => drawTag(make, tag)),
]

/**
 * Draws the chips, which lie on top of their nodes.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {ClusterScene} scene
 * @returns {T[]}
 */
export const drawQuorumChips = (make, { quorumLayout: { chips } }) =>
  chips.map(chip =>
    make(
      'g',
      { class: 'quorum-chip' },
      drawBox(make, chip, 0.4 * chip.font, { fill: '--panel', stroke: chip.color, 'stroke-width': 1.3 }),
      drawText(make, chip.text, chip.x, chip.y, chip.font, { ...CENTERED, fill: chip.color, 'font-weight': 700 }),
    ),
  )
