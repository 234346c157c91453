/**
 * Draws the nodes and clients of the cluster view as SVG, centered on the origin.
 *
 * @typedef {import('../model/types.js').NodeState} NodeState
 * @typedef {import('../diagram/shape-styles.js').Style} Style
 * @typedef {import('./timers.js').NodeTimer} NodeTimer
 * @typedef {import('./ring-layout.js').Ring} Ring
 */
/**
 * @template T
 * @typedef {import('../diagram/draw-shapes.js').ElementFactory<T>} ElementFactory
 */
import { drawText, roundToTenth } from '../diagram/draw-shapes.js'
import { DISK_ICON, OVERRIDES_ICON, ROLE_ICONS, displayRole, nodeIconName } from '../diagram/node-header.js'
import { termColorVar, termStyle } from '../diagram/shape-styles.js'
import { nodeName } from '../model/names.js'
import { remainingTime } from './timers.js'

const NO_FILL = { fill: 'none' }

/**
 * Returns the stroke of a node's outline, which indicates its role.
 * @param {NodeState} n
 * @param {string} memberStatus
 * @param {number} unit
 * @returns {Style}
 */
export function nodeOutlineStyle(n, memberStatus, unit) {
  if (memberStatus && n.up) return { stroke: '--border-strong', 'stroke-width': 1.6 * unit, 'stroke-dasharray': '5 4' }
  switch (displayRole(n)) {
    case 'leader':
      return { stroke: termColorVar(n.term), 'stroke-width': 4.5 * unit }
    case 'candidate':
      return { stroke: '--vote', 'stroke-width': 3 * unit, 'stroke-dasharray': `${7 * unit} ${4 * unit}` }
    case 'down':
      return { stroke: '--border-strong', 'stroke-width': 1.8 * unit, 'stroke-dasharray': '2 4' }
    default:
      return { stroke: '--border-strong', 'stroke-width': 1.6 * unit }
  }
}

/**
 * @template T
 * @param {ElementFactory<T>} make @param {NodeState} n @param {Pick<Ring, 'r'|'scale'|'showsDetails'>} ring
 * @param {{memberStatus: string, timer: NodeTimer | null, now: number}} status @returns {T[]}
 */
export function drawNode(make, n, { r, scale, showsDetails }, { memberStatus, timer, now }) {
  const unit = r / 38
  const disc = make('circle', {
    r: roundToTenth(r),
    fill: n.up ? '--panel' : '--bg',
    ...nodeOutlineStyle(n, memberStatus, unit),
  })
  const term = `t${n.term}`
  if (!showsDetails) {
    const [size, color] = [Math.max(11.4, 0.62 * r), termColorVar(n.term)]
    return [
      ...drawTimerRing(make, timer, r, now),
      disc,
      drawText(make, String(n.id), 0, -0.42 * r, size, { 'text-anchor': 'middle', 'font-weight': 700, fill: '--text' }),
      drawText(make, term, 0, 0.42 * r, size, { 'text-anchor': 'middle', 'font-weight': 700, fill: color }),
    ]
  }
  const [name, chip] = [Math.max(13.5 * scale, 0.4 * r), Math.max(11.5 * scale, 0.3 * r)]
  const termLabel = r > 3 * chip ? `term ${n.term}` : term
  const width = 0.62 * chip * termLabel.length + 0.9 * chip
  const style = termStyle(n.term)
  const chipBox = { x: roundToTenth(-width / 2), y: roundToTenth(0.54 * r - 0.7 * chip), width: roundToTenth(width) }
  return [
    ...drawTimerRing(make, timer, r, now),
    disc,
    drawRoleIcon(make, n, nodeIconName(n, memberStatus), -0.62 * r, r / 34),
    drawText(make, nodeName(n.id), 0, -0.12 * r, name, { 'text-anchor': 'middle', 'font-weight': 700, fill: '--text' }),
    make('rect', { ...chipBox, height: roundToTenth(1.4 * chip), rx: roundToTenth(0.7 * chip), ...style.rect }),
    drawText(make, termLabel, 0, 0.54 * r, chip, { 'text-anchor': 'middle', ...style.text }),
    ...(n.own ? [drawBadge(make, OVERRIDES_ICON, r, -1, scale, '--accent')] : []),
    ...(n.writes ? [drawBadge(make, DISK_ICON, r, 1, scale, '--text')] : []),
  ]
}

/**
 * @template T
 * @param {ElementFactory<T>} make @param {NodeState} n @param {keyof typeof ROLE_ICONS} icon @param {number} y @param {number} size @returns {T}
 */
export function drawRoleIcon(make, n, icon, y, size) {
  /** @type {Partial<Record<typeof icon, Style>>} */
  const styles = {
    leader: { fill: termColorVar(n.term) },
    candidate: { ...NO_FILL, stroke: '--vote', 'stroke-width': 2.2 },
    down: { ...NO_FILL, stroke: '--warn', 'stroke-width': 2.6 },
    paused: { ...NO_FILL, stroke: '--text', 'stroke-width': 2.6 },
    outside: { ...NO_FILL, stroke: '--text', 'stroke-width': 1.6 },
  }
  const scaled = `translate(0 ${roundToTenth(y)}) scale(${size.toFixed(2)})`
  return make('path', { d: ROLE_ICONS[icon], transform: scaled, ...(styles[icon] ?? { fill: '--text' }) })
}

/**
 * Draws a small icon on the left or right edge of a node.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {string} d
 * @param {number} r
 * @param {-1|1} side
 * @param {number} scale
 * @param {string} color
 * @returns {T}
 */
export function drawBadge(make, d, r, side, scale, color) {
  const transform = `translate(${roundToTenth(side * 0.85 * r)} ${roundToTenth(0.62 * r)}) scale(${scale})`
  return make(
    'g',
    { transform },
    make('circle', { r: 9, fill: '--panel', stroke: '--border' }),
    make('path', { d, ...NO_FILL, stroke: color, 'stroke-width': 1.4, 'stroke-linecap': 'round' }),
  )
}

/**
 * Draws a timer as a ring around a node. A pale arc shows the chosen timeout, a colored arc shows the time
 * remaining, and a dark tick marks the minimum election timeout.
 * @template T
 * @param {ElementFactory<T>} make @param {NodeTimer | null} timer @param {number} r @param {number} now @returns {T[]}
 */
export function drawTimerRing(make, timer, r, now) {
  if (!timer) return []
  const at = roundToTenth(r * 1.09 + 1.5)
  const width = roundToTenth(Math.max(3, 0.12 * r))
  const ring = { r: at, ...NO_FILL, 'stroke-width': width, pathLength: timer.ringDuration, transform: 'rotate(-90)' }
  /** @param {number} ms @param {string} color */
  const tick = (ms, color) =>
    make('path', {
      d: `M0 ${-at - width / 2 - 1}v${width + 2}`,
      stroke: color,
      'stroke-width': 1.8,
      transform: `rotate(${roundToTenth((360 * ms) / timer.ringDuration)})`,
    })
  return [
    make('circle', { ...ring, stroke: '--border', 'stroke-dasharray': `${timer.timeout} ${timer.ringDuration}` }),
    make('circle', {
      ...ring,
      class: 'timer-remaining',
      stroke: timer.isHeartbeat ? '--append' : '--accent',
      'stroke-dasharray': `${roundToTenth(remainingTime(timer, now))} ${timer.ringDuration}`,
    }),
    ...(timer.minTimeout ? [tick(timer.timeout, '--border-strong'), tick(timer.minTimeout, '--text')] : []),
  ]
}

/** @template T @param {ElementFactory<T>} make @param {number} r @returns {T[]} */
export const drawClient = (make, r) => [
  make('circle', { r, fill: '--panel', stroke: '--client', 'stroke-width': 2, 'stroke-dasharray': '2 4' }),
  make('path', {
    d: 'M-5 6.5c0-4 2-5.6 5-5.6s5 1.6 5 5.6zM-2.9-3a2.9 2.9 0 1 0 5.8 0a2.9 2.9 0 1 0-5.8 0',
    transform: `scale(${(r / 13).toFixed(2)})`,
    fill: '--client',
  }),
]
