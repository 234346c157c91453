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

/**
 * Returns a small picture of a cluster. Equal summaries share a cached virtual node, which patching can then skip.
 * @param {ClusterSummary} summary
 */
export function clusterThumbnail(summary) {
  const key = JSON.stringify(summary)
  const cached = thumbnailCache.get(key)
  if (cached) return cached
  if (thumbnailCache.size >= MAX_CACHED_THUMBNAILS) thumbnailCache.clear()
  const picture = drawThumbnail(summary)
  thumbnailCache.set(key, picture)
  return picture
}

/**
 * Draws the nodes in a ring, and circles those in a partition that is smaller than the largest one.
 * @param {ClusterSummary} summary
 */
function drawThumbnail({ nodes, partitions = [] }) {
  const largestGroupSize = Math.max(...partitions.map(group => group.length))
  const smallerGroups = partitions.filter(group => group.length < largestGroupSize)
  const partitioned = new Set(smallerGroups.flat())

  const positions = ringPositions(nodes.length)
  const shapes = nodes.map((node, i) => {
    const id = i + 1
    const [x, y] = positions[i]
    return h(
      'g',
      { transform: `translate(${x.toFixed(1)} ${y.toFixed(1)})` },
      partitioned.has(id) && h('circle', { class: 'thumbnail-partition', r: NODE_RADIUS + 4 }),
      drawNode(node),
    )
  })
  return h('svg', { class: 'cluster-thumbnail', viewBox: `0 0 ${WIDTH} ${HEIGHT}`, 'aria-hidden': 'true' }, shapes)
}

/**
 * Draws a node at the origin: a cross if it is down, an icon for a leader or a candidate, and otherwise its term.
 * @param {ClusterSummaryNode} node
 */
function drawNode({ role, term, running }) {
  const color = `var(${termColorVar(term)})`
  if (!running) {
    return [
      h('circle', { class: 'thumbnail-down', r: NODE_RADIUS }),
      h('path', { class: 'thumbnail-down', d: 'M-4-4 4 4M4-4-4 4' }),
    ]
  }
  if (role === 'leader') return drawRoleIcon('leader', color)
  if (role.includes('candidate')) return drawRoleIcon('candidate', 'var(--vote)')
  return [
    h('circle', { r: NODE_RADIUS, style: { fill: color } }),
    h('text', { class: 'thumbnail-term', 'text-anchor': 'middle', dy: '.36em' }, term),
  ]
}

/**
 * @param {'leader'|'candidate'} role
 * @param {string} color
 */
function drawRoleIcon(role, color) {
  return [
    h('circle', { class: `thumbnail-${role}`, r: NODE_RADIUS, style: { stroke: color } }),
    h('path', { d: ROLE_ICONS[role], transform: 'scale(.85)', style: { fill: color } }),
  ]
}
