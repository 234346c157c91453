/**
 * Draws messages as pill-shaped labels, along with their arrows. Requests are solid, replies are outlined, rejections
 * are red boxes, and held messages have a pause icon.
 */
import { drawText, roundRect, roundToTenth } from '../diagram/draw-shapes.js'
import { messageColor, termColorVar, termStyle } from '../diagram/shape-styles.js'
import { isReply, messageFamily } from '../model/text/format.js'
import { OUTCOME_ICONS } from '../model/messages/message-notation.js'
import { curvePath, endDirection, formatPoints } from './curves.js'
import { isHeld } from './flights.js'
import { CHIP_HEIGHT, OUTCOME_ICON_WIDTH, PAUSE_ICON_WIDTH } from './pill-labels.js'
import { ARROWHEAD_LENGTH } from './pill-layout.js'

/** @import { ElementFactory } from '../diagram/draw-shapes.js' */
/** @import { Style } from '../diagram/shape-styles.js' */
/** @import { Point } from './curves.js' */
/** @import { Pill } from './pill-layout.js' */

const CENTERED = { 'text-anchor': 'middle' }

/** @param {Pick<Pill, 'label'|'flight'>} pill */
const pillColor = ({ label, flight }) =>
  messageColor(messageFamily(flight.messages[0].message), label.outcome === 'rejected')

/**
 * Draws a message's label, centered on the origin.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Pick<Pill, 'label'|'flight'>} pill
 * @returns {T[]}
 */
export function drawPill(make, { label, flight }) {
  const { message } = flight.messages[0]
  const color = pillColor({ label, flight })
  const isSolid = !isReply(message) && !isHeld(flight)
  const isRejected = label.outcome === 'rejected'
  const unit = label.font / 12.5
  const left = -label.width / 2
  /**
   * @param {number} x
   * @param {number} middle
   * @param {number} width
   * @param {number} height
   * @param {number} radius
   * @param {Style} style
   */
  const box = (x, middle, width, height, radius, style) => {
    const rect = roundRect(left + x, middle - height / 2, width, height)
    return make('rect', { ...rect, rx: Math.round(radius), ...style })
  }
  /**
   * @param {string} d
   * @param {number} x
   * @param {number} width
   */
  const icon = (d, x, width) => {
    const transform = `translate(${roundToTenth(left + x)} ${roundToTenth(label.wordY)}) scale(${unit.toFixed(2)})`
    return make('path', { d, transform, fill: 'none', stroke: color, 'stroke-width': width })
  }
  const isPlainReply = label.word && !isSolid && !label.outcome
  const isDashed = isHeld(flight) || isPlainReply
  const radius = isRejected ? 3.5 * unit : label.entries.length ? 8 * unit : label.height / 2
  const parts = [
    box(0, 0, label.width, label.height, radius, {
      fill: isSolid ? color : isRejected ? '--warn-soft' : '--panel',
      stroke: color,
      'stroke-width': roundToTenth(1.5 * unit),
      ...(isDashed ? { 'stroke-dasharray': `${roundToTenth(4.5 * unit)} ${roundToTenth(2.5 * unit)}` } : {}),
    }),
  ]
  // The icons have their own space to the left of the word, which shrinks with the font.
  const outcomeWidth = label.hasIcon ? OUTCOME_ICON_WIDTH * unit : 0
  if (label.outcome && label.hasIcon) {
    parts.push(icon(OUTCOME_ICONS[label.outcome], label.word ? label.wordX - 0.62 * outcomeWidth : -left, 1.6))
  }
  const chipFont = 11 * label.scale
  for (const { text, term, x, width } of label.entries) {
    const stroke = termColorVar(term)
    parts.push(
      box(x, label.entriesY, width, CHIP_HEIGHT * label.scale, 5 * unit, { fill: '--panel', stroke }),
      drawText(make, text, left + x + width / 2, label.entriesY, chipFont, {
        ...CENTERED,
        fill: stroke,
        'font-weight': 700,
      }),
    )
  }
  if (!label.word) return parts
  const text = { fill: isSolid ? '--panel' : color, 'font-weight': 600 }
  parts.push(drawText(make, label.word, left + label.wordX, label.wordY, label.font, text))
  if (isHeld(flight)) {
    parts.push(icon('M0 -4.5v9m4 0v-9', label.wordX - outcomeWidth - (PAUSE_ICON_WIDTH - 1) * unit, 2))
  }
  if (label.term < 0) return parts
  const chip = termStyle(label.term)
  const termFont = Math.max(11, roundToTenth(0.96 * label.font))
  return [
    ...parts,
    box(label.chipX, label.wordY, label.chipWidth, CHIP_HEIGHT * unit, (CHIP_HEIGHT / 2) * unit, {
      ...chip.rect,
      ...(isSolid ? { stroke: '--panel', 'stroke-width': unit } : {}),
    }),
    drawText(make, `t${label.term}`, left + label.chipX + label.chipWidth / 2, label.wordY, termFont, {
      ...CENTERED,
      ...chip.text,
    }),
  ]
}

/**
 * Returns the SVG path data of a pill's arrows: the solid part behind it, the dotted part ahead, and the arrowheads.
 * @param {Pill} pill
 * @param {number} scale
 * @returns {string[]}
 */
export function arrowPaths({ behind, ahead }, scale) {
  const length = ARROWHEAD_LENGTH * scale
  const heads = ahead.map(curve => {
    const [[x, y], [dx, dy]] = [curve[2], endDirection(curve)]
    /**
     * @param {number} side
     * @returns {Point}
     */
    const corner = side => [x - length * (dx + side * dy), y - length * (dy - side * dx)]
    return `M${formatPoints([[x, y], corner(0.5), corner(-0.5)])}z`
  })
  // The dots are drawn from the receiver, so that they stay in place while the pill advances.
  const dotted = ahead.map(([start, control, end]) => curvePath([end, control, start]))
  return [behind.map(curvePath).join(''), dotted.join(''), heads.join('')]
}

/**
 * Draws a pill's arrows as one element for each result of arrowPaths.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Pill} pill
 * @param {number} scale
 * @returns {T[]}
 */
export function drawArrows(make, pill, scale) {
  const color = pillColor(pill)
  const line = { fill: 'none', stroke: color, 'stroke-linecap': 'round' }
  const [behind, ahead, heads] = arrowPaths(pill, scale)
  return [
    make('path', { d: behind, ...line, 'stroke-width': 2.1 * scale }),
    make('path', {
      d: ahead,
      ...line,
      'stroke-width': 1.6 * scale,
      'stroke-dasharray': `${1.5 * scale} ${4.5 * scale}`,
    }),
    make('path', { d: heads, fill: color }),
  ]
}
