// Draws a thumbnail of a cluster for the teacher's dashboard, showing each node's role and term and whether it is
// down or partitioned.

import { ROLE_ICONS } from '../diagram/node-header.js'
import { termColorVar } from '../diagram/shape-styles.js'
import { h } from '../components/vdom.js'

/** @import { VNode } from '../components/vdom.js' */
/** @import { ClusterSummary, ClusterSummaryNode } from '../net/classes.js' */

const [WIDTH, HEIGHT] = [116, 78]
const NODE_RADIUS = 10

/**
 * Returns the coordinates of `count` nodes on an ellipse, clockwise from the top.
 * @param {number} count
 * @returns {[number, number][]}
 */
function ringPositions(count) {
  return Array.from({ length: count }, (_, i) => {
    const angle = (2 * Math.PI * i) / count
    return [WIDTH / 2 + 40 * Math.sin(angle), HEIGHT / 2 + 1 - 26 * Math.cos(angle)]
  })
}

/**
 * Caches thumbnails by cluster summary, because many tiles show the same state.
 * @type {Map<string, VNode>}
 */
const thumbnailCache = new Map()
const MAX_CACHED_THUMBNAILS = 500

/** @param {ClusterSummary} summary */
export function clusterThumbnail(summary) {
  const key = JSON.stringify(summary)
  const cached = thumbnailCache.get(key)
  if (cached) return cached
  if (thumbnailCache.size >= MAX_CACHED_THUMBNAILS) thumbnailCache.clear()
  const picture = drawThumbnail(summary)
  thumbnailCache.set(key, picture)
  return picture
}

/** @param {ClusterSummary} look */
function drawThumbnail({ nodes, partitions = [] }) {
  const positions = ringPositions(nodes.length)
  const largestGroupSize = Math.max(...partitions.map(group => group.length))
  const partitioned = new Set(
    partitions.length > 1 ? partitions.filter(group => group.length < largestGroupSize).flat() : [],
  )
  return h(
    'svg',
    { class: 'cluster-thumbnail', viewBox: `0 0 ${WIDTH} ${HEIGHT}`, 'aria-hidden': 'true' },
    nodes.map((node, i) => {
      const [x, y] = positions[i]
      return h(
        'g',
        { transform: `translate(${x.toFixed(1)} ${y.toFixed(1)})` },
        partitioned.has(i + 1) && h('circle', { class: 'thumbnail-partition', r: NODE_RADIUS + 4 }),
        drawNode(node),
      )
    }),
  )
}

/** @param {ClusterSummaryNode} node */
function drawNode({ role, term, running }) {
  const color = `var(${termColorVar(term)})`
  if (!running) {
    return [
      h('circle', { class: 'thumbnail-down', r: NODE_RADIUS }),
      h('path', { class: 'thumbnail-down', d: 'M-4-4 4 4M4-4-4 4' }),
    ]
  }
  const shape = role === 'leader' ? 'leader' : role.includes('candidate') ? 'candidate' : ''
  if (!shape) {
    return [
      h('circle', { r: NODE_RADIUS, style: { fill: color } }),
      h('text', { class: 'thumbnail-term', 'text-anchor': 'middle', dy: '.36em' }, term),
    ]
  }
  return [
    h('circle', {
      class: `thumbnail-${shape}`,
      r: NODE_RADIUS,
      style: { stroke: shape === 'leader' ? color : 'var(--vote)' },
    }),
    h('path', {
      d: ROLE_ICONS[shape],
      transform: 'scale(.85)',
      style: { fill: shape === 'leader' ? color : 'var(--vote)' },
    }),
  ]
}
