// Draws the small pictures of the starting points in the New popover.

import { h } from '../components/vdom.js'
import { ROLE_ICONS } from '../diagram/node-header.js'

/** The center of the ring, in the units of the picture's view box. */
const CENTER_X = 31
const CENTER_Y = 29

/** The radius of a node in which the leader's icon has its original size. */
const ICON_NODE_RADIUS = 13

/** The classes of the entries of three logs, the first of which ends with entries from an older term. */
const LOG_CLASSES = [
  ['picture-term-1', 'picture-conflict', 'picture-conflict'],
  ['picture-term-1', 'picture-term-2', 'picture-term-3'],
  ['picture-term-1', 'picture-term-2', 'picture-term-3'],
]

/**
 * Renders the decorative picture of a starting point.
 * @param {string} name  The name of a starting point.
 * @param {number} nodes
 */
export const renderStartingPointPicture = (name, nodes) =>
  h(
    'svg',
    { class: 'starting-point-picture', viewBox: '0 0 62 56', 'aria-hidden': 'true' },
    name === 'conflicting-logs' ? renderLogs() : renderRing(nodes, name !== 'fresh', name === 'isolated-leader'),
  )

/** @param {number} nodeCount */
function chooseRadii(nodeCount) {
  if (nodeCount === 1) return { ringRadius: 0, nodeRadius: 9 }
  if (nodeCount <= 6) return { ringRadius: 18, nodeRadius: 6.5 }
  return { ringRadius: 19, nodeRadius: 4.2 }
}

/**
 * Draws the nodes on a ring, clockwise from the top.
 * @param {number} nodeCount
 * @param {boolean} hasLeader  Whether the top node is the leader.
 * @param {boolean} isCut  Whether the top node is cut off from the others.
 */
function renderRing(nodeCount, hasLeader, isCut) {
  const { ringRadius, nodeRadius } = chooseRadii(nodeCount)
  const nodes = Array.from({ length: nodeCount }, (_, i) => {
    const angle = (2 * Math.PI * i) / nodeCount
    const x = CENTER_X + ringRadius * Math.sin(angle)
    const y = CENTER_Y - ringRadius * Math.cos(angle)
    return renderNode(x, y, nodeRadius, hasLeader && i === 0)
  })

  return [
    h('circle', { class: 'picture-ring', cx: CENTER_X, cy: CENTER_Y, r: ringRadius }),
    nodes,
    isCut && nodeCount > 1 && renderCut(nodeRadius),
  ]
}

/**
 * Draws a node as a circle that contains the leader's icon or a follower's dot.
 * @param {number} x
 * @param {number} y
 * @param {number} radius
 * @param {boolean} isLeader
 */
function renderNode(x, y, radius, isLeader) {
  const symbol = isLeader
    ? h('path', { d: ROLE_ICONS.leader, transform: `scale(${radius / ICON_NODE_RADIUS})` })
    : h('circle', { class: 'picture-dot', r: radius / 4 })
  const props = { class: isLeader ? 'picture-leader' : 'picture-follower', transform: `translate(${x} ${y})` }
  return h('g', props, h('circle', { r: radius }), symbol)
}

/**
 * Draws a U-shaped line around the top node.
 * @param {number} nodeRadius
 */
function renderCut(nodeRadius) {
  const radius = nodeRadius + 3
  const leftSide = `M${CENTER_X - 3 - radius} 1L${CENTER_X - radius} 12`
  const halfCircle = `a${radius} ${radius} 0 0 0 ${2 * radius} 0`
  const rightSide = 'l3-11'
  return h('path', { class: 'picture-cut', d: leftSide + halfCircle + rightSide })
}

/** Draws each log as a row of boxes. */
const renderLogs = () =>
  LOG_CLASSES.flatMap((log, row) =>
    log.map((entryClass, column) =>
      h('rect', { class: entryClass, x: 9 + 16 * column, y: 10 + 13 * row, width: 12.5, height: 9.5, rx: 3 }),
    ),
  )
