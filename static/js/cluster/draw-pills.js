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
import { CHIP_HEIGHT, ENTRY_FONT_SIZE, OUTCOME_ICON_WIDTH, PAUSE_ICON_WIDTH } from './pill-labels.js'
import { ARROWHEAD_LENGTH } from './pill-layout.js'

/** @import { ElementFactory } from '../diagram/draw-shapes.js' */
/** @import { Style } from '../diagram/shape-styles.js' */
/** @import { Point } from './curves.js' */
/** @import { PillLabel } from './pill-labels.js' */
/** @import { Pill } from './pill-layout.js' */

const CENTERED = { 'text-anchor': 'middle' }
const PAUSE_ICON = 'M0 -4.5v9m4 0v-9'
/** The corner radii of the shapes whose ends are not semicircles, and a dashed border's pattern, at scale 1. */
const CORNER_RADIUS = { rejection: 3.5, withEntries: 8, entryChip: 5 }
const DASH = { length: 4.5, gap: 2.5 }

/**
 * Returns the factor by which a label's strokes, icons and term chip shrink or grow with its font.
 * @param {PillLabel} label
 */
const fontScale = label => label.font / 12.5

/** @param {Pill['flight']} flight */
const hasSolidPill = flight => !isReply(flight.messages[0].message) && !isHeld(flight)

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
export function drawPill(make, pill) {
  const { label, flight } = pill
  const isSolid = hasSolidPill(flight)
  const unit = fontScale(label)
  const parts = [drawPillBody(make, pill)]

  // The icons have their own space to the left of the word, which shrinks with the font.
  const outcomeWidth = label.hasIcon ? OUTCOME_ICON_WIDTH * unit : 0
  if (label.outcome && label.hasIcon) {
    const distanceToWord = 0.62 * outcomeWidth
    const iconX = label.word ? label.wordX - distanceToWord : label.width / 2
    parts.push(drawIcon(make, pill, OUTCOME_ICONS[label.outcome], iconX, /* strokeWidth */ 1.6))
  }
  parts.push(...drawEntryChips(make, label))
  if (!label.word) return parts

  const wordStyle = { fill: isSolid ? '--panel' : pillColor(pill), 'font-weight': 600 }
  parts.push(drawText(make, label.word, label.wordX - label.width / 2, label.wordY, label.font, wordStyle))
  if (isHeld(flight)) {
    const iconX = label.wordX - outcomeWidth - (PAUSE_ICON_WIDTH - 1) * unit
    parts.push(drawIcon(make, pill, PAUSE_ICON, iconX, /* strokeWidth */ 2))
  }

  const showsTerm = label.term >= 0
  if (showsTerm) parts.push(...drawTermChip(make, label, isSolid))
  return parts
}

/**
 * Returns the attributes of a rectangle with rounded corners.
 * @param {number} left
 * @param {number} middleY
 * @param {number} width
 * @param {number} height
 * @param {number} radius
 */
const roundedBox = (left, middleY, width, height, radius) => ({
  ...roundRect(left, middleY - height / 2, width, height),
  rx: Math.round(radius),
})

/**
 * Draws the shape behind a pill's text.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Pick<Pill, 'label'|'flight'>} pill
 * @returns {T}
 */
function drawPillBody(make, pill) {
  const { label, flight } = pill
  const color = pillColor(pill)
  const unit = fontScale(label)
  const isSolid = hasSolidPill(flight)
  const isRejected = label.outcome === 'rejected'

  let radius = label.height / 2
  if (isRejected) radius = CORNER_RADIUS.rejection * unit
  else if (label.entries.length) radius = CORNER_RADIUS.withEntries * unit

  const background = isRejected ? '--warn-soft' : '--panel'
  /** @type {Style} */
  const style = { fill: isSolid ? color : background, stroke: color, 'stroke-width': roundToTenth(1.5 * unit) }
  const isPlainReply = label.word && !isSolid && !label.outcome
  if (isHeld(flight) || isPlainReply) {
    style['stroke-dasharray'] = `${roundToTenth(DASH.length * unit)} ${roundToTenth(DASH.gap * unit)}`
  }

  return make('rect', { ...roundedBox(-label.width / 2, 0, label.width, label.height, radius), ...style })
}

/**
 * Draws an icon on the line of a pill's word.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Pick<Pill, 'label'|'flight'>} pill
 * @param {string} d  The icon's SVG path data.
 * @param {number} offset  The distance from the pill's left edge.
 * @param {number} strokeWidth
 * @returns {T}
 */
function drawIcon(make, pill, d, offset, strokeWidth) {
  const { label } = pill
  const x = roundToTenth(offset - label.width / 2)
  const transform = `translate(${x} ${roundToTenth(label.wordY)}) scale(${fontScale(label).toFixed(2)})`
  return make('path', { d, transform, fill: 'none', stroke: pillColor(pill), 'stroke-width': strokeWidth })
}

/**
 * Draws the chips of the entries that a message carries, each in the color of its term.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {PillLabel} label
 * @returns {T[]}
 */
function drawEntryChips(make, label) {
  const { entries, entriesY, scale } = label
  return entries.flatMap(({ text, term, x, width }) => {
    const color = termColorVar(term)
    const left = x - label.width / 2
    const box = roundedBox(left, entriesY, width, CHIP_HEIGHT * scale, CORNER_RADIUS.entryChip * fontScale(label))
    return [
      make('rect', { ...box, fill: '--panel', stroke: color }),
      drawText(make, text, left + width / 2, entriesY, ENTRY_FONT_SIZE * scale, {
        ...CENTERED,
        fill: color,
        'font-weight': 700,
      }),
    ]
  })
}

/**
 * Draws the chip with a message's term.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {PillLabel} label
 * @param {boolean} isSolid  Whether the pill is filled, in which case the chip has a border.
 * @returns {T[]}
 */
function drawTermChip(make, label, isSolid) {
  const { term, chipX, chipWidth, wordY } = label
  const unit = fontScale(label)
  const left = chipX - label.width / 2
  const height = CHIP_HEIGHT * unit
  const font = Math.max(11, roundToTenth(0.96 * label.font))

  const style = termStyle(term)
  const border = isSolid ? { stroke: '--panel', 'stroke-width': unit } : undefined
  return [
    make('rect', { ...roundedBox(left, wordY, chipWidth, height, height / 2), ...style.rect, ...border }),
    drawText(make, `t${term}`, left + chipWidth / 2, wordY, font, { ...CENTERED, ...style.text }),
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
    const [, , tip] = curve
    const [x, y] = tip
    const [dx, dy] = endDirection(curve)
    /**
     * Returns a corner of the arrowhead's base.
     * @param {number} side  Its signed distance from the shaft, as a fraction of the arrowhead's length.
     * @returns {Point}
     */
    const corner = side => [x - length * (dx + side * dy), y - length * (dy - side * dx)]
    return `M${formatPoints([tip, corner(0.5), corner(-0.5)])}z`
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
