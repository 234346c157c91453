/**
 * Lays out the text of an exported image as blocks, which are stacked from top to bottom.
 *
 * @typedef {{elements: SvgNode[], height: number}} Block  Shapes whose upper left corner is at the origin, and their
 *   height in pixels.
 * @typedef {{text: string, size?: number, isBold?: boolean, color?: string}} Paragraph  `size` is
 *   the font size in pixels.
 * @typedef {{text: string, isWarning?: boolean}} Chip
 * @typedef {{title?: string, sentences: string[], tone?: 'good'|'bad'|''}} Callout  A verdict, or
 *   the answer to a question.
 */
import { drawText, roundToTenth } from '../diagram/draw-shapes.js'
import { truncateText } from '../diagram/text-fit.js'
import { element as make } from './markup.js'
import { estimateTextWidth } from './text-width.js'

/** @import { SvgNode } from './markup.js' */

/** The space at the left and right edges of an image, in pixels at scale 1. */
export const MARGIN = 14
const FONT_SIZE = 14
const LINE_SPACING = 1.45
const CHIP = { fontSize: 13, height: 24, padding: 10, gap: 6 }
const CALLOUT_PADDING = 10

/** The text color of each tone. */
const TONE_COLORS = { good: '--success', bad: '--warn', '': '--text' }

/**
 * @param {number} x
 * @param {number} y
 * @param {SvgNode[]} parts
 * @param {number} [scale]
 */
export function translate(x, y, parts, scale = 1) {
  const scaling = scale === 1 ? '' : ` scale(${scale.toFixed(4)})`
  const transform = `translate(${roundToTenth(x)} ${roundToTenth(y)})${scaling}`
  return make('g', { transform }, ...parts)
}

/**
 * @param {number} [height]
 * @returns {Block}
 */
export const emptyBlock = (height = 0) => ({ elements: [], height })

/**
 * @param {Block} block
 * @param {number} scale
 * @returns {Block}
 */
export const scaleBlock = ({ elements, height }, scale) => ({
  elements: [translate(0, 0, elements, scale)],
  height: height * scale,
})

/**
 * @param {Block[]} blocks
 * @param {number} [gap]  The space between blocks that are not empty.
 * @returns {Block}
 */
export function stackBlocks(blocks, gap = 0) {
  const stack = emptyBlock()
  for (const { elements, height } of blocks.filter(block => block.height > 0)) {
    const top = stack.height && stack.height + gap
    stack.elements.push(translate(0, top, elements))
    stack.height = top + height
  }
  return stack
}

/**
 * Adds the left margin, and space above and below, unless the block is empty.
 * @param {Block} block
 * @param {number} space
 * @returns {Block}
 */
export const padBlock = (block, space) =>
  block.height ? { elements: [translate(MARGIN, space, block.elements)], height: block.height + 2 * space } : block

/**
 * Wraps text without truncating it. A word that is wider than a line, such as a URL or Chinese text, is split.
 * @param {string} text
 * @param {(line: string) => boolean} fits
 */
function wrapLines(text, fits) {
  const lines = ['']
  for (const word of text.split(' ')) {
    const pieces = fits(word) ? [word] : [...word]
    pieces.forEach((piece, i) => {
      const last = lines[lines.length - 1]
      const longer = last && i === 0 ? `${last} ${piece}` : last + piece
      if (fits(longer)) lines[lines.length - 1] = longer
      else lines.push(piece)
    })
  }
  return lines
}

/**
 * @param {Paragraph} paragraph
 * @param {number} width
 * @returns {Block}
 */
export function drawParagraph({ text, size = FONT_SIZE, isBold = false, color = '--text' }, width) {
  if (!text) return emptyBlock()
  const fits = (/** @type {string} */ line) => estimateTextWidth(line, size, isBold ? 600 : 400) <= width
  const lines = text.split('\n').flatMap(part => wrapLines(part, fits))
  const style = { fill: color, ...(isBold && { 'font-weight': 600 }) }
  const lineHeight = size * LINE_SPACING
  return {
    elements: lines.map((line, i) => drawText(make, line, 0, (i + 0.5) * lineHeight, size, style)),
    height: lines.length * lineHeight,
  }
}

/**
 * Draws chips from left to right, in as many lines as they need.
 * @param {Chip[]} chips
 * @param {number} width
 * @returns {Block}
 */
export function drawChips(chips, width) {
  const { fontSize, height, padding, gap } = CHIP
  const elements = []
  let x = 0
  let y = 0
  for (const { text, isWarning } of chips) {
    const label = truncateText(text, width - 2 * padding, fontSize, estimateTextWidth)
    const chipWidth = Math.ceil(estimateTextWidth(label, fontSize)) + 2 * padding
    const needsNewLine = x > 0 && x + chipWidth > width
    if (needsNewLine) {
      x = 0
      y += height + gap
    }

    const colors = isWarning
      ? { fill: '--warn-soft', stroke: '--warn' }
      : { fill: '--surface', stroke: '--border-strong' }
    elements.push(
      make('rect', { x, y, width: chipWidth, height, rx: height / 2, ...colors }),
      drawText(make, label, x + chipWidth / 2, y + height / 2, fontSize, { fill: '--text', 'text-anchor': 'middle' }),
    )
    x += chipWidth + gap
  }
  return { elements, height: chips.length > 0 ? y + height : 0 }
}

/**
 * Draws a title and sentences in a box that has the color of their tone. Without a callout, the block is empty.
 * @param {Callout | undefined} callout
 * @param {number} width
 * @returns {Block}
 */
export function drawCallout(callout, width) {
  if (!callout) return emptyBlock()
  const { title = '', sentences, tone = '' } = callout
  const paragraphs = [
    { text: title, size: 15, isBold: true, color: TONE_COLORS[tone] },
    ...sentences.map(text => ({ text })),
  ]

  const sidePadding = 1.5 * CALLOUT_PADDING
  const paragraphGap = 3
  const blocks = paragraphs.map(paragraph => drawParagraph(paragraph, width - 2 * sidePadding))
  const content = stackBlocks(blocks, paragraphGap)

  const height = Math.ceil(content.height) + 2 * CALLOUT_PADDING
  const fill = { good: '--surface', bad: '--warn-soft', '': '--accent-soft' }[tone]
  const box = make('rect', { x: 0, y: 0, width: roundToTenth(width), height, rx: 8, fill })
  return { elements: [box, translate(sidePadding, CALLOUT_PADDING, content.elements)], height }
}
