/**
 * Draws messages as pill-shaped labels, along with their paths. Requests are solid, replies are outlined, and held
 * messages have a pause icon.
 *
 * @typedef {import('./pill-layout.js').Pill} Pill
 */
/**
 * @template T
 * @typedef {import('../diagram/draw-shapes.js').ElementFactory<T>} ElementFactory
 */
import { drawText, roundToTenth } from '../diagram/draw-shapes.js'
import { termStyle } from '../diagram/shape-styles.js'
import { isReply, messageFamily } from '../model/format.js'
import { PAUSE_ICON_WIDTH, tipSide, pillSize } from './pill-layout.js'

/** @template T @param {ElementFactory<T>} make @param {Pill} pill @returns {T[]} */
export function drawPill(make, pill) {
  const { face, flight } = pill
  const { m } = flight.messages[0]
  const color = `--${messageFamily(m)}`
  const isSolid = !isReply(m) && !face.isHeld
  const { w, h } = pillSize(pill)
  const to = tipSide(pill)
  // Locate the body of the pill, excluding its pointed tip.
  const left = to === 'left' ? w / 2 - face.w : -w / 2
  const y = to === 'up' ? (h - face.h) / 2 : to === 'down' ? (face.h - h) / 2 : 0
  const style = {
    fill: isSolid ? color : '--panel',
    stroke: color,
    'stroke-width': 1.7,
    'stroke-linejoin': 'round',
    ...(isSolid ? {} : { 'stroke-dasharray': face.isHeld ? '4 2.5' : '6 2' }),
  }
  const stackOffsets = flight.messages.length > 1 ? [3, 0] : [0]
  const d = pillOutline(left, y, face, to)
  const text = { fill: isSolid ? '--panel' : color, 'font-weight': 650 }
  const unit = face.font / 12.5
  const parts = stackOffsets.map(offset =>
    make('path', { d, ...style, ...(offset ? { transform: `translate(${offset} ${-offset})` } : {}) }),
  )
  if (face.isHeld)
    parts.push(
      make('path', {
        d: pauseIconPath(left + face.wordX - (PAUSE_ICON_WIDTH - 1) * unit, y, unit),
        stroke: color,
        'stroke-width': roundToTenth(2 * unit),
      }),
    )
  if (face.word) parts.push(drawText(make, face.word, left + face.wordX, y, face.font, text))
  if (face.term < 0) return parts
  const chip = termStyle(face.term)
  const height = 0.77 * face.h
  const x = left + face.chipX
  return [
    ...parts,
    make('rect', {
      x: roundToTenth(x),
      y: roundToTenth(y - height / 2),
      width: roundToTenth(face.chipW),
      height: roundToTenth(height),
      rx: roundToTenth(height / 2),
      ...chip.rect,
      ...(isSolid ? { stroke: '--panel', 'stroke-width': 1 } : {}),
    }),
    drawText(make, `t${face.term}`, x + face.chipW / 2, y, roundToTenth(0.94 * face.font), {
      'text-anchor': 'middle',
      ...chip.text,
    }),
  ]
}

/** @param {number} x @param {number} y @param {number} unit */
const pauseIconPath = (x, y, unit) =>
  `M${roundToTenth(x)} ${roundToTenth(y - 4.5 * unit)}v${9 * unit}m${4 * unit} 0v${-9 * unit}`

/**
 * Returns the SVG path of a rounded pill with a tip that points in the direction `to`.
 * @param {number} left
 * @param {number} y
 * @param {{w: number, h: number}} face
 * @param {ReturnType<typeof tipSide>} to
 */
function pillOutline(left, y, { w, h }, to) {
  const steep = to === 'up' || to === 'down'
  const [r, top, right] = [roundToTenth((steep ? 0.36 : 0.5) * h), y - h / 2, left + w]
  const [middle, half, tipLength] = [left + w / 2, Math.min(0.6 * h, w / 2 - r), 0.4 * h]
  const corner = `a ${r} ${r} 0 0 1`
  const side = h - 2 * r
  const parts = [
    ...['M', left + r, top],
    ...(to === 'up' ? ['H', middle - half, 'l', half, -tipLength, half, tipLength] : []),
    ...(to === 'right'
      ? ['H', right - 2, 'l', 0.6 * h, r, -0.6 * h, r]
      : ['H', right - r, corner, r, r, 'v', side, corner, -r, r]),
    ...(to === 'down' ? ['H', middle + half, 'l', -half, tipLength, -half, -tipLength] : []),
    ...(to === 'left'
      ? ['H', left + 2, 'l', -0.6 * h, -r, 0.6 * h, -r]
      : ['H', left + r, corner, -r, -r, 'v', -side, corner, r, -r]),
    'z',
  ]
  return parts.map(part => (typeof part === 'number' ? roundToTenth(part) : part)).join(' ')
}

/**
 * Draws a message's dotted path with an arrowhead at the receiver. For a message held by a partition, the path ends
 * at the pill.
 * @template T
 * @param {ElementFactory<T>} make @param {Pill} pill @returns {T[]}
 */
export function drawMessagePath(make, { flight, from, to, direction, x, y }) {
  if (flight.location === 'atReceiver') return []
  const held = flight.location === 'atPartition'
  const color = `--${messageFamily(flight.messages[0].m)}`
  const [[ax, ay], [bx, by]] = [from, held ? [x, y] : to].map(point => point.map(roundToTenth))
  const line = { fill: 'none', stroke: color, 'stroke-width': 1.5, 'stroke-opacity': 0.8, 'stroke-linecap': 'round' }
  const dots = make('path', { d: `M${ax} ${ay}L${bx} ${by}`, ...line, 'stroke-dasharray': '1.5 4.5' })
  if (held) return [dots]
  const head = `translate(${bx} ${by}) rotate(${roundToTenth((Math.atan2(direction[1], direction[0]) * 180) / Math.PI)})`
  return [dots, make('path', { d: 'M0 0l-8 -4v8z', transform: head, fill: color })]
}

/**
 * Draws a tapered trail of length 1, which the caller stretches from the sender to the pill.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Pill} pill
 * @returns {T}
 */
export const drawTrail = (make, { flight }) =>
  make('path', { d: 'M0 -.8V.8L1 2.3V-2.3z', fill: `--${messageFamily(flight.messages[0].m)}` })
