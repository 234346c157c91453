/**
 * Draws the nodes and clients of the cluster view as SVG, centered on the origin.
 */
import { formatTerm } from '../model/journal/reported-state.js'
import { drawText, roundToTenth } from '../diagram/draw-shapes.js'
import { DISK_ICON, OVERRIDES_ICON, ROLE_ICONS, displayRole, nodeIconName } from '../diagram/node-header.js'
import { termColorVar, termStyle } from '../diagram/shape-styles.js'
import { nodeName } from '../model/text/names.js'
import { outerRadius } from './ring-layout.js'
import { remainingTime } from '../model/history/election-timers.js'
import { isHidden } from '../model/teaching/hidden.js'

/** @import { ElementFactory } from '../diagram/draw-shapes.js' */
/** @import { Style } from '../diagram/shape-styles.js' */
/** @import { NodeState } from '../model/journal/types.js' */
/** @import { Ring } from './ring-layout.js' */
/** @import { NodeTimer } from '../model/history/election-timers.js' */

const NO_FILL = { fill: 'none' }

/**
 * Returns the stroke of a node's outline, which indicates its role.
 * @param {NodeState} node
 * @param {string} memberStatus
 * @param {number} unit
 * @returns {Style}
 */
export function nodeOutlineStyle(node, memberStatus, unit) {
  if (memberStatus && node.up) {
    return { stroke: '--border-strong', 'stroke-width': 1.6 * unit, 'stroke-dasharray': '5 4' }
  }
  switch (displayRole(node)) {
    case 'leader':
      return { stroke: termColorVar(node.term), 'stroke-width': 3.8 * unit }
    case 'candidate':
      return { stroke: '--vote', 'stroke-width': 2.2 * unit, 'stroke-dasharray': `${6 * unit} ${4 * unit}` }
    case 'down':
      return { stroke: '--border-strong', 'stroke-width': 1.8 * unit, 'stroke-dasharray': '2 4' }
    default:
      return { stroke: '--border-strong', 'stroke-width': 1.4 * unit }
  }
}

/**
 * @template T
 * @param {ElementFactory<T>} make
 * @param {NodeState} node
 * @param {Pick<Ring, 'nodeRadius'|'scale'>} ring
 * @param {{memberStatus: string, timer: NodeTimer | null, now: number}} status
 * @returns {T[]}
 */
export function drawNode(make, node, { nodeRadius, scale }, { memberStatus, timer, now }) {
  const unit = Math.max(0.85 * scale, nodeRadius / 38)
  const disc = make('circle', {
    r: roundToTenth(nodeRadius),
    fill: node.up ? '--panel' : '--bg',
    ...nodeOutlineStyle(node, memberStatus, unit),
  })
  // Nodes shrink below their minimum size only in clusters of more than nine, and then their text shrinks too.
  const textScale = Math.min(scale, nodeRadius / 27)
  const [name, chip] = [Math.max(13 * textScale, 0.39 * nodeRadius), Math.max(11 * textScale, 0.275 * nodeRadius)]
  const termLabel = nodeRadius > 3.2 * chip && node.term < 100 ? `term ${formatTerm(node)}` : `t${formatTerm(node)}`
  const width = 0.62 * chip * termLabel.length + 0.9 * chip
  const style = termStyle(node.term)
  const chipBox = {
    x: roundToTenth(-width / 2),
    y: roundToTenth(0.52 * nodeRadius - 0.7 * chip),
    width: roundToTenth(width),
  }
  const icon = nodeIconName(node, memberStatus)
  const [hasChip, hasIcon] = [!isHidden('terms'), icon !== 'follower' || !isHidden('roles')]
  return [
    ...drawTimerRing(make, timer, nodeRadius, now),
    disc,
    ...(hasIcon ? [drawRoleIcon(make, node, icon, (hasChip ? -0.55 : -0.36) * nodeRadius, nodeRadius / 33)] : []),
    drawText(make, nodeName(node.id), 0, (hasChip ? -0.04 : hasIcon ? 0.2 : 0) * nodeRadius, name, {
      'text-anchor': 'middle',
      'font-weight': 700,
      fill: node.up ? '--text' : '--muted',
    }),
    ...(hasChip
      ? [
          make('rect', { ...chipBox, height: roundToTenth(1.4 * chip), rx: roundToTenth(0.7 * chip), ...style.rect }),
          drawText(make, termLabel, 0, 0.52 * nodeRadius, chip, { 'text-anchor': 'middle', ...style.text }),
        ]
      : []),
    ...(node.overrides ? [drawBadge(make, OVERRIDES_ICON, nodeRadius, -1, scale, '--accent')] : []),
    ...(node.unflushedWrites ? [drawBadge(make, DISK_ICON, nodeRadius, 1, scale, '--text')] : []),
  ]
}

/**
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Pick<NodeState, 'term'>} n
 * @param {keyof typeof ROLE_ICONS} icon
 * @param {number} y
 * @param {number} size
 * @returns {T}
 */
export function drawRoleIcon(make, n, icon, y, size) {
  /** @type {Partial<Record<typeof icon, Style>>} */
  const styles = {
    leader: { fill: termColorVar(n.term) },
    candidate: { ...NO_FILL, stroke: '--vote', 'stroke-width': 2.2 },
    down: { ...NO_FILL, stroke: '--warn', 'stroke-width': 2.6 },
    paused: { ...NO_FILL, stroke: '--text', 'stroke-width': 2.6 },
    outside: { ...NO_FILL, stroke: '--text', 'stroke-width': 1.6 },
    unknown: { ...NO_FILL, stroke: '--text', 'stroke-width': 1.6 },
  }
  const scaled = `translate(0 ${roundToTenth(y)}) scale(${size.toFixed(2)})`
  return make('path', { d: ROLE_ICONS[icon], transform: scaled, ...(styles[icon] ?? { fill: '--text' }) })
}

/**
 * Draws a small icon on the left or right edge of a node.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {string} d
 * @param {number} nodeRadius
 * @param {-1|1} side
 * @param {number} scale
 * @param {string} color
 * @returns {T}
 */
export function drawBadge(make, d, nodeRadius, side, scale, color) {
  const transform = `translate(${roundToTenth(side * 0.85 * nodeRadius)} ${roundToTenth(0.62 * nodeRadius)}) scale(${scale})`
  return make(
    'g',
    { transform },
    make('circle', { r: 9, fill: '--panel', stroke: '--border' }),
    make('path', { d, ...NO_FILL, stroke: color, 'stroke-width': 1.4, 'stroke-linecap': 'round' }),
  )
}

/**
 * Draws a timer as a ring around a node. The full ring is the longest election timeout,
 * and the colored arc is the time remaining.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {NodeTimer | null} timer
 * @param {number} nodeRadius
 * @param {number} now
 * @returns {T[]}
 */
export function drawTimerRing(make, timer, nodeRadius, now) {
  if (!timer) return []
  const width = 0.09 * nodeRadius
  const radius = roundToTenth(outerRadius(nodeRadius) - width / 2)
  const ring = { ...NO_FILL, 'stroke-width': roundToTenth(width) }
  const halfCircle = `A${radius} ${radius} 0 0 1 0 `
  return [
    make('circle', { r: radius, ...ring, stroke: '--border' }),
    make('path', {
      d: `M0 ${-radius}${halfCircle}${radius}${halfCircle}${-radius}`,
      ...ring,
      class: 'timer-remaining',
      pathLength: timer.ringDuration,
      stroke: '--accent',
      'stroke-linecap': 'round',
      'stroke-dasharray': `${roundToTenth(remainingTime(timer, now))} ${timer.ringDuration}`,
    }),
  ]
}

/**
 * @template T
 * @param {ElementFactory<T>} make
 * @param {number} nodeRadius
 * @returns {T[]}
 */
export const drawClient = (make, nodeRadius) => [
  make('circle', {
    r: nodeRadius,
    fill: '--panel',
    stroke: '--client',
    'stroke-width': nodeRadius / 12,
    'stroke-dasharray': `${nodeRadius / 7}`,
  }),
  make('path', {
    d: 'M-5 6.5c0-4 2-5.6 5-5.6c3 0 5 1.6 5 5.6zM-2.9-3a2.9 2.9 0 1 0 5.8 0a2.9 2.9 0 1 0-5.8 0',
    transform: `scale(${(nodeRadius / 13).toFixed(2)})`,
    fill: '--client',
  }),
]
