/**
 * Exports two runs side by side, with either their diagrams on one time axis or only their logs.
 *
 * @typedef {object} Side
 * @property {ComparedRun} run
 * @property {PictureOptions & {cursor: number}} options  The side's title and changed rules are its label, and its
 *   answer follows its logs.
 * @property {Paragraph[]} aboveRun  The text between the label and the run.
 * @property {Paragraph[]} belowRun
 */
import { roundToTenth } from '../diagram/draw-shapes.js'
import { clamp } from '../model/clamp.js'
import {
  MARGIN,
  drawCallout,
  drawChips,
  drawParagraph,
  emptyBlock,
  padBlock,
  stackBlocks,
  translate,
} from './blocks.js'
import { selectAlignedExcerpts, validateExcerpt } from './excerpt.js'
import { describeHeading, drawHeading, joinSentences } from './heading.js'
import { drawLegend } from './legend.js'
import { drawLogs } from './logs-picture.js'
import { element as make } from './markup.js'
import { WIDTH_LIMITS, arrangeDiagrams, drawDiagram, serializePicture, validateOptions } from './picture.js'

/** @import { ComparedRun } from '../model/comparison/alignment.js' */
/** @import { Block, Paragraph } from './blocks.js' */
/** @import { PictureOptions } from './picture.js' */

/**
 * @param {Block[]} blocks
 * @param {number} width  The width of each one.
 * @returns {Block}
 */
const placeSideBySide = (blocks, width) => ({
  elements: blocks.map(({ elements }, i) => translate(i * width, 0, elements)),
  height: Math.max(...blocks.map(({ height }) => height)),
})

/**
 * @param {Side} side
 * @param {number} width
 * @returns {Block}
 */
function drawLabel({ options: { title = '', changes = [] } }, width) {
  return stackBlocks([drawParagraph({ text: title, size: 16, isBold: true }, width), drawChips(changes, width)], 4)
}

/**
 * @param {Paragraph[]} paragraphs
 * @param {number} width
 */
const drawParagraphs = (paragraphs, width) => stackBlocks(paragraphs.map(paragraph => drawParagraph(paragraph, width)))

/** @param {Side} side */
function describeSide({ options, aboveRun, belowRun }) {
  return [options.title ?? '', ...describeHeading(options), ...[...aboveRun, ...belowRun].map(({ text }) => text)]
}

/**
 * Draws one row of both sides.
 * @param {Side[]} sides
 * @param {number} sideWidth
 * @param {number} padding
 * @param {(side: Side, width: number) => Block} draw
 */
function drawRow(sides, sideWidth, padding, draw) {
  const blocks = sides.map(side => padBlock(draw(side, sideWidth - 2 * MARGIN), padding))
  return placeSideBySide(blocks, sideWidth)
}

/**
 * Draws each side's logs, closing text and answer.
 * @param {Side[]} sides
 * @param {number} sideWidth
 * @param {number} logHeight
 */
function drawResults(sides, sideWidth, logHeight) {
  const logs = drawRow(sides, sideWidth, 10, ({ run, options }, room) =>
    drawLogs({ ...options, journal: run.journal }, room, logHeight, 'key'),
  )
  const texts = drawRow(sides, sideWidth, 4, ({ belowRun }, room) => drawParagraphs(belowRun, room))
  const answers = drawRow(sides, sideWidth, 10, ({ options }, room) => drawCallout(options.answer, room))
  return stackBlocks([logs, texts, answers])
}

/**
 * Returns the requested or default width of the image. It throws a RangeError if an option is invalid.
 * @param {number} nodes
 * @param {PictureOptions} options
 */
function resolveWidth(nodes, options) {
  const defaultSideWidth = options.parts === 'cluster' ? 560 : clamp(220 + 110 * nodes, 660, WIDTH_LIMITS.max / 2)
  const { width = 2 * defaultSideWidth } = options
  validateOptions(width, options)
  if (width < 2 * WIDTH_LIMITS.min) {
    throw new RangeError(`an image of two runs must be at least ${2 * WIDTH_LIMITS.min} pixels wide, not ${width}`)
  }
  return width
}

/**
 * Draws two runs next to each other, with one heading and one legend.
 * @param {Side[]} sides  The left and the right side.
 * @param {PictureOptions} options  The heading, the theme and the total width. If `parts` is 'cluster', the
 *   image has no diagrams.
 * @returns {string} the SVG document. It throws a RangeError if an option is invalid or the image would be too large.
 */
export function drawSideBySide(sides, options) {
  const hasDiagrams = options.parts !== 'cluster'
  const width = resolveWidth(sides[0].run.journal.nodes, options)
  const sideWidth = Math.floor(width / 2)

  const excerpts = hasDiagrams ? selectAlignedExcerpts(sides, sideWidth) : []
  excerpts.forEach(validateExcerpt)
  const diagrams = excerpts.map((excerpt, i) => drawDiagram(excerpt, sides[i].options))

  const endsEarly = excerpts.some(({ events, cursor }) => events.to < cursor)
  const remarks = endsEarly ? [{ text: 'The logs are from a later moment than the diagrams.' }] : []
  const heading = drawHeading(options, width, remarks)
  const headingGap = 6
  const rowPadding = 3
  const labels = drawRow(sides, sideWidth, rowPadding, drawLabel)
  const introductions = drawRow(sides, sideWidth, rowPadding, ({ aboveRun }, room) => drawParagraphs(aboveRun, room))
  const above = stackBlocks([heading, emptyBlock(headingGap), labels, introductions])

  const logHeight = hasDiagrams ? 28 : 36
  const results = drawResults(sides, sideWidth, logHeight)
  const legend = hasDiagrams ? drawLegend(diagrams, width) : emptyBlock()
  const { elements, height } = arrangeDiagrams(above, diagrams, stackBlocks([results, legend]), width)

  const [top, bottom] = [heading.height, height - legend.height].map(roundToTenth)
  const dividers = make('path', {
    d: `M0 ${top}H${width}M${sideWidth} ${top}V${bottom}`,
    fill: 'none',
    stroke: '--border',
  })

  const description = joinSentences([
    ...describeHeading(options),
    `The ${hasDiagrams ? 'sequence diagrams and logs' : 'logs'} of two runs, side by side`,
    ...sides.map((side, i) => `${i ? 'Right' : 'Left'}: ${joinSentences(describeSide(side))}`),
  ])
  return serializePicture([...elements, dividers], { width, height, description }, options)
}
