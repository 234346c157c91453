// Draws the story strip of a printed page.

import { drawText, roundToTenth } from '../diagram/draw-shapes.js'
import { VISIBLE_MOMENTS, isFault } from '../model/key-moments/key-moments.js'
import { labelKeyMoment } from '../model/key-moments/key-moment-text.js'
import { listStoryMoments } from '../model/key-moments/story.js'
import { MARGIN } from './blocks.js'
import { element as make } from './markup.js'
import { estimateTextWidth } from './text-width.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Block } from './blocks.js' */

const TITLE = 'So far'
const FONT_SIZE = 12
const CHIP_HEIGHT = 24
const PADDING = 10
const GAP = 6

/** @param {string} label */
const measureChip = label => estimateTextWidth(label, FONT_SIZE) + 2 * PADDING

/**
 * Draws the latest key moments through event `to` that fit. The result is empty if there are none.
 * @param {Journal} journal
 * @param {number} to
 * @param {number} width
 * @returns {Block}
 */
export function drawStoryStrip(journal, to, width) {
  // One extra moment reveals whether any are left out.
  const moments = listStoryMoments(journal, to, { limit: VISIBLE_MOMENTS + 1 })
  if (moments.length === 0) return { elements: [], height: 0 }
  const chips = moments
    .slice(-VISIBLE_MOMENTS)
    .map(moment => ({ label: labelKeyMoment(journal, moment), color: isFault(moment) ? '--warn' : '--text' }))

  // An ellipsis replaces the oldest chips if they do not all fit.
  let x = MARGIN + estimateTextWidth(TITLE, FONT_SIZE) + PADDING
  const room = width - MARGIN - x - measureChip('…')
  const measureChips = () => chips.reduce((sum, { label }) => sum + GAP + measureChip(label), 0)
  while (chips.length > 1 && measureChips() > room) chips.shift()
  if (chips.length < moments.length) chips.unshift({ label: '…', color: '--muted' })

  const y = GAP
  const middle = y + CHIP_HEIGHT / 2
  const elements = [drawText(make, TITLE, MARGIN, middle, FONT_SIZE, { fill: '--muted' })]
  for (const { label, color } of chips) {
    const box = { x: roundToTenth(x), y, width: roundToTenth(measureChip(label)), height: CHIP_HEIGHT }
    elements.push(
      make('rect', { ...box, rx: CHIP_HEIGHT / 2, fill: '--surface' }),
      drawText(make, label, x + box.width / 2, middle, FONT_SIZE, { fill: color, 'text-anchor': 'middle' }),
    )
    x += box.width + GAP
  }
  return { elements, height: CHIP_HEIGHT + 2 * GAP }
}
