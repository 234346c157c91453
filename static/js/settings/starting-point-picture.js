// Draws the small pictures of the starting points in the New popover.

import { h } from '../components/vdom.js'
import { ROLE_ICONS } from '../diagram/node-header.js'

/**
 * @param {string} name  The name of a starting point.
 * @param {number} nodes
 */
export const renderStartingPointPicture = (name, nodes) =>
  h(
    'svg',
    { class: 'starting-point-picture', viewBox: '0 0 62 56', 'aria-hidden': 'true' },
    name === 'conflicting-logs' ? renderLogs() : renderRing(nodes, name !== 'fresh', name === 'isolated-leader'),
  )

/**
 * @param {number} nodes
 * @param {boolean} hasLeader
 * @param {boolean} isCut
 */
function renderRing(nodes, hasLeader, isCut) {
  const [ringRadius, radius] = nodes === 1 ? [0, 9] : nodes <= 6 ? [18, 6.5] : [19, 4.2]
  const renderNode = (/** @type {unknown} */ _, /** @type {number} */ i) => {
    const angle = (2 * Math.PI * i) / nodes
    const [x, y] = [31 + ringRadius * Math.sin(angle), 29 - ringRadius * Math.cos(angle)]
    const isLeader = hasLeader && i === 0
    return h(
      'g',
      { class: isLeader ? 'picture-leader' : 'picture-follower', transform: `translate(${x} ${y})` },
      h('circle', { r: radius }),
      isLeader
        ? h('path', { d: ROLE_ICONS.leader, transform: `scale(${radius / 13})` })
        : h('circle', { class: 'picture-dot', r: radius / 4 }),
    )
  }
  const gap = radius + 3
  return [
    h('circle', { class: 'picture-ring', cx: 31, cy: 29, r: ringRadius }),
    Array.from({ length: nodes }, renderNode),
    isCut &&
      nodes > 1 &&
      h('path', { class: 'picture-cut', d: `M${28 - gap} 1L${31 - gap} 12a${gap} ${gap} 0 0 0 ${2 * gap} 0l3-11` }),
  ]
}

/** Draws three logs, the first of which ends with entries from an older term. */
const renderLogs = () =>
  [0, 1, 2].flatMap(row =>
    [0, 1, 2].map(column =>
      h('rect', {
        class: column === 0 ? 'picture-term-1' : row === 0 ? 'picture-conflict' : `picture-term-${column + 1}`,
        x: 9 + 16 * column,
        y: 10 + 13 * row,
        width: 12.5,
        height: 9.5,
        rx: 3,
      }),
    ),
  )
