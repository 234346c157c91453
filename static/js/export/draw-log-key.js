// Draws the key to the logs in an exported image, to the right of their heading.

import { drawMatchLine, drawNextTriangle } from '../cluster/draw-progress.js'
import { drawText, roundToTenth } from '../diagram/draw-shapes.js'
import { UNFLUSHED_SYMBOL } from '../diagram/symbols.js'
import { element as make } from './markup.js'

/** @import { KeyItem, KeySymbol } from '../cluster/log-key.js' */
/** @import { TextMeasurer } from '../diagram/metrics.js' */
/** @import { Block } from './blocks.js' */

/** The sizes of the key, in pixels. */
const [FONT_SIZE, LINE_HEIGHT, SYMBOL_WIDTH, ITEM_GAP] = [11, 15, 18, 10]
/** The middle of the key's first line, in pixels. */
const FIRST_LINE_Y = 12

/** An image omits rectangles without a fill. */
const OUTLINE = { fill: '--bg', stroke: '--muted', 'stroke-width': 1.2 }
/**
 * The style of each symbol that is a box.
 * @type {Record<Exclude<KeySymbol, 'match'|'next'|'unflushed'>, Record<string, string|number>>}
 */
const BOX_STYLES = {
  known: { fill: '--muted' },
  applied: { fill: '--muted' },
  snapshot: { fill: '--muted' },
  unaware: { ...OUTLINE, fill: '--muted', 'fill-opacity': 0.24 },
  uncommitted: { ...OUTLINE, 'stroke-dasharray': '3 2' },
  removed: { ...OUTLINE, stroke: '--warn', 'stroke-dasharray': '1 2' },
  violated: { ...OUTLINE, stroke: '--warn', 'stroke-width': 2 },
  decisive: { ...OUTLINE, stroke: '--highlight', 'stroke-width': 2 },
  changed: { ...OUTLINE, stroke: '--accent' },
}

/**
 * @param {KeySymbol} symbol
 * @param {number} x  The left edge.
 * @param {number} y  The vertical center.
 */
function drawSymbol(symbol, x, y) {
  if (symbol === 'match') return drawMatchLine(make, x, x + 11, y)
  if (symbol === 'next') return [drawNextTriangle(make, x + 8, y - 3)]
  if (symbol === 'unflushed') return [drawText(make, UNFLUSHED_SYMBOL, x + 3, y, FONT_SIZE, { fill: '--text' })]
  const box = make('rect', { x, y: y - 4.5, width: 14, height: 9, rx: 2.5, ...BOX_STYLES[symbol] })
  if (symbol !== 'snapshot') return [box]
  return [box, make('path', { d: `M${roundToTenth(x + 2)} ${y + 6.5}h10`, ...OUTLINE })]
}

/**
 * Draws the items in right-aligned lines, and returns them with the height of the lines after the first.
 * @param {KeyItem[]} items
 * @param {number} headingWidth  The space to leave on the left, in pixels.
 * @param {number} width
 * @param {TextMeasurer} measure
 * @returns {Block}
 */
export function drawLogKey(items, headingWidth, width, measure) {
  /** @param {KeyItem[]} line */
  const measureLine = line =>
    line.reduce((sum, { text }) => sum + SYMBOL_WIDTH + measure(text, FONT_SIZE) + ITEM_GAP, 0)

  /** @type {KeyItem[][]} */
  const lines = [[]]
  for (const item of items) {
    const line = lines[lines.length - 1]
    if (measureLine([...line, item]) <= width - headingWidth) line.push(item)
    else lines.push([item])
  }

  const elements = lines.flatMap((line, row) =>
    line.flatMap(({ symbol, text }, i) => {
      // The rest of the line ends at the right edge, without the gap after its last item.
      const x = Math.floor(width + ITEM_GAP - measureLine(line.slice(i)))
      const y = FIRST_LINE_Y + row * LINE_HEIGHT
      return [...drawSymbol(symbol, x, y), drawText(make, text, x + SYMBOL_WIDTH, y, FONT_SIZE, { fill: '--muted' })]
    }),
  )
  return { elements, height: (lines.length - 1) * LINE_HEIGHT }
}
