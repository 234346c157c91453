// Exports the summary of a run: its figure with the numbered steps beside it, its outcome and the final logs.

import { MARGIN, drawCallout, drawParagraph, padBlock, scaleBlock, stackBlocks } from './blocks.js'
import { STEP_COLUMN_WIDTH, selectExcerpt } from './excerpt.js'
import { describeHeading, drawHeading, joinSentences } from './heading.js'
import { drawDeviationNotes, drawLegend } from './legend.js'
import { drawLogs } from './logs-picture.js'
import { WIDTH_LIMITS, arrangeDiagrams, drawDiagram, serializePicture, validateOptions } from './picture.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Summary } from '../model/summary/summary.js' */
/** @import { PictureOptions } from './picture.js' */

/**
 * @param {number} nodes
 * @returns {number} the default width, in pixels
 */
const chooseWidth = nodes => Math.min(WIDTH_LIMITS.max, STEP_COLUMN_WIDTH + 280 + 165 * Math.max(nodes, 2))

/**
 * Draws a run's summary: a heading, the diagram with its numbered steps, the outcome and the final logs.
 * @param {Journal} journal
 * @param {Summary} summary  The summary of the events through `options.cursor`.
 * @param {PictureOptions & {cursor: number}} options  Its `answer` follows the outcome.
 * @returns {string} the SVG document. It throws a RangeError if an option is invalid.
 */
export function drawSummary(journal, summary, { answer, ...options }) {
  const { cursor, width: requestedWidth = chooseWidth(journal.nodes) } = options
  validateOptions(requestedWidth, options)
  const excerpt = selectExcerpt(journal, { ...options, summary, from: summary.opening }, Math.round(requestedWidth))
  const { width, scale } = excerpt.metrics
  const room = width / scale - 2 * MARGIN
  const diagram = drawDiagram(excerpt, options)

  const extent = cursor < journal.length ? `This summary ends at event ${cursor} of ${journal.length}.` : ''
  const prologue = summary.prologue && `At first: ${summary.prologue}`
  const outcome = summary.outcome.join(' ')
  const heading = drawHeading(options, width / scale, [{ text: extent }, { text: prologue, size: 13, color: '--text' }])

  const logsModel = {
    ...options,
    journal,
    summary,
    highlightedEntries: [],
    omitsUnselected: true,
    followsDiagram: true,
  }
  const padding = { outcome: 8, answer: 6, logs: 10, footnote: 6 }
  const logHeight = 30
  const results = stackBlocks([
    padBlock(drawParagraph({ text: outcome, size: 14, isBold: true }, room), padding.outcome),
    padBlock(drawCallout(answer, room), padding.answer),
    padBlock(drawLogs(logsModel, room, logHeight, 'key'), padding.logs),
  ])

  const footnote = drawParagraph({ text: summary.footnote, size: 12, color: '--muted' }, room)
  const footer = stackBlocks([
    scaleBlock(results, scale),
    drawLegend([diagram], width),
    scaleBlock(padBlock(footnote, padding.footnote), scale),
    drawDeviationNotes(diagram, width),
  ])
  const { elements, height } = arrangeDiagrams(scaleBlock(heading, scale), [diagram], footer, width)

  const description = joinSentences([
    ...describeHeading(options),
    'A summary of a run, as a sequence diagram with numbered steps',
    extent,
    prologue,
    ...summary.steps.map(({ text }, i) => `${i + 1}. ${text}`),
    outcome,
    ...describeHeading({ answer }),
    summary.footnote,
  ])
  return serializePicture(elements, { width, height, description }, options)
}
