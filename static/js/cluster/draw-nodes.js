/**
 * Draws the nodes and clients of the cluster view as SVG, centered on the origin.
 */
import { formatTerm } from '../model/journal/reported-state.js'
import { drawText, roundRect, roundToTenth } from '../diagram/draw-shapes.js'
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
const PERSON_ICON = 'M-5 6.5c0-4 2-5.6 5-5.6c3 0 5 1.6 5 5.6zM-2.9-3a2.9 2.9 0 1 0 5.8 0a2.9 2.9 0 1 0-5.8 0'

/** The radius of a node or client at which each of these parts is drawn at scale 1, in pixels. */
const UNSCALED_RADIUS = { outline: 38, text: 27, roleIcon: 33, personIcon: 13 }
const MIN_OUTLINE_SCALE = 0.85

/** A font grows in proportion to the node's radius, from a minimum size in pixels. */
const NAME_FONT = { min: 13, perRadius: 0.39 }
const CHIP_FONT = { min: 11, perRadius: 0.275 }

/** The distances below a node's center, as fractions of its radius. */
const ICON_Y = { withChip: -0.55, withoutChip: -0.36 }
const NAME_Y = { withChip: -0.04, withIconOnly: 0.2 }
const CHIP_Y = 0.52

/** The sides of a node on which a badge can be. */
const LEFT = -1
const RIGHT = 1

/**
 * Returns the stroke of a node's outline, which indicates its role.
 * @param {NodeState} node
 * @param {string} memberStatus  The node's non-voter status, or '' for a voter.
 * @param {number} unit  The factor by which the stroke is scaled.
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
 * Draws a node as a disc with its role, name and term, surrounded by its timer and badges.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {NodeState} node
 * @param {Pick<Ring, 'nodeRadius'|'scale'>} ring
 * @param {{memberStatus: string, timer: NodeTimer | null, now: number}} status
 * @returns {T[]}
 */
export function drawNode(make, node, { nodeRadius, scale }, { memberStatus, timer, now }) {
  const unit = Math.max(MIN_OUTLINE_SCALE * scale, nodeRadius / UNSCALED_RADIUS.outline)
  const disc = make('circle', {
    r: roundToTenth(nodeRadius),
    fill: node.up ? '--panel' : '--bg',
    ...nodeOutlineStyle(node, memberStatus, unit),
  })
  return [
    ...drawTimerRing(make, timer, nodeRadius, now),
    disc,
    ...drawNodeFace(make, node, memberStatus, nodeRadius, scale),
    ...(node.overrides ? [drawBadge(make, OVERRIDES_ICON, nodeRadius, LEFT, scale, '--accent')] : []),
    ...(node.unflushedWrites ? [drawBadge(make, DISK_ICON, nodeRadius, RIGHT, scale, '--text')] : []),
  ]
}

/**
 * Draws a node's role icon, name and term chip from top to bottom. If the icon or the chip is hidden, the rest stays
 * centered.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {NodeState} node
 * @param {string} memberStatus
 * @param {number} nodeRadius
 * @param {number} scale
 * @returns {T[]}
 */
function drawNodeFace(make, node, memberStatus, nodeRadius, scale) {
  // Nodes shrink below their minimum size only in clusters of more than nine, and then their text shrinks too.
  const textScale = Math.min(scale, nodeRadius / UNSCALED_RADIUS.text)
  const nameFont = Math.max(NAME_FONT.min * textScale, NAME_FONT.perRadius * nodeRadius)
  const chipFont = Math.max(CHIP_FONT.min * textScale, CHIP_FONT.perRadius * nodeRadius)

  const icon = nodeIconName(node, memberStatus)
  const hasIcon = icon !== 'follower' || !isHidden('roles')
  const hasChip = !isHidden('terms')
  const iconY = (hasChip ? ICON_Y.withChip : ICON_Y.withoutChip) * nodeRadius
  let nameY = 0
  if (hasChip) nameY = NAME_Y.withChip * nodeRadius
  else if (hasIcon) nameY = NAME_Y.withIconOnly * nodeRadius

  const nameStyle = { 'text-anchor': 'middle', 'font-weight': 700, fill: node.up ? '--text' : '--muted' }
  return [
    ...(hasIcon ? [drawRoleIcon(make, node, icon, iconY, nodeRadius / UNSCALED_RADIUS.roleIcon)] : []),
    drawText(make, nodeName(node.id), 0, nameY, nameFont, nameStyle),
    ...(hasChip ? drawTermChip(make, node, nodeRadius, chipFont) : []),
  ]
}

/**
 * Draws a node's term in the lower half of its disc, as "term 2" or, if space is short, as "t2".
 * @template T
 * @param {ElementFactory<T>} make
 * @param {NodeState} node
 * @param {number} nodeRadius
 * @param {number} font  The font size, in pixels.
 * @returns {T[]}
 */
function drawTermChip(make, node, nodeRadius, font) {
  const minRadiusForWord = 3.2 * font
  const hasAtMostTwoDigits = node.term < 100
  const fitsWord = nodeRadius > minRadiusForWord && hasAtMostTwoDigits
  const label = fitsWord ? `term ${formatTerm(node)}` : `t${formatTerm(node)}`

  const characterWidth = 0.62 * font
  const padding = 0.9 * font
  const width = characterWidth * label.length + padding
  const height = 1.4 * font
  const y = CHIP_Y * nodeRadius
  const rect = roundRect(-width / 2, y - height / 2, width, height, roundToTenth)

  const style = termStyle(node.term)
  return [
    make('rect', { ...rect, rx: roundToTenth(height / 2), ...style.rect }),
    drawText(make, label, 0, y, font, { 'text-anchor': 'middle', ...style.text }),
  ]
}

/**
 * Draws a role's icon, centered on (0, y) and scaled by `size`.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Pick<NodeState, 'term'>} node
 * @param {keyof typeof ROLE_ICONS} icon
 * @param {number} y
 * @param {number} size
 * @returns {T}
 */
export function drawRoleIcon(make, node, icon, y, size) {
  /** @type {Partial<Record<typeof icon, Style>>} */
  const styles = {
    leader: { fill: termColorVar(node.term) },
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
 * @param {string} d  The icon's SVG path data.
 * @param {number} nodeRadius
 * @param {-1|1} side
 * @param {number} scale
 * @param {string} color
 * @returns {T}
 */
export function drawBadge(make, d, nodeRadius, side, scale, color) {
  const x = roundToTenth(side * 0.85 * nodeRadius)
  const y = roundToTenth(0.62 * nodeRadius)
  const transform = `translate(${x} ${y}) scale(${scale})`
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

  // The arc is a full circle that starts at the top. With `pathLength`, its dash is measured in units of time.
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
 * Draws a client as a person in a dashed circle.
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
    d: PERSON_ICON,
    transform: `scale(${(nodeRadius / UNSCALED_RADIUS.personIcon).toFixed(2)})`,
    fill: '--client',
  }),
]
