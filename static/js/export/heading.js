/**
 * Draws the text at the top of an exported image.
 *
 * @typedef {object} Heading
 * @property {string} [title]
 * @property {string} [note]  The sender's note.
 * @property {Chip[]} [changes]  The rules and settings that do not have their usual values.
 * @property {Callout} [answer]
 */
import { MARGIN, drawCallout, drawChips, drawParagraph, padBlock, stackBlocks } from './blocks.js'

/** @import { Callout, Chip, Paragraph } from './blocks.js' */

/**
 * @param {Heading} heading
 * @param {number} imageWidth
 * @param {Paragraph[]} [remarks]  Small print about the diagram, which follows the rest.
 */
export function drawHeading({ title = '', note = '', changes = [], answer }, imageWidth, remarks = []) {
  const width = imageWidth - 2 * MARGIN
  const words = [
    { text: title, size: 19, isBold: true },
    { text: note, size: 15 },
  ].map(paragraph => drawParagraph(paragraph, width))
  const smallPrint = remarks.map(remark => drawParagraph({ size: 12, color: '--muted', ...remark }, width))
  const blocks = [stackBlocks(words), drawChips(changes, width), drawCallout(answer, width), stackBlocks(smallPrint)]
  return padBlock(stackBlocks(blocks, 8), 10)
}

/**
 * Returns the heading as sentences for a screen reader.
 * @param {Heading} heading
 * @returns {string[]}
 */
export const describeHeading = ({ note = '', changes = [], answer }) => [
  note,
  ...changes.map(({ text }) => text),
  answer?.title ?? '',
  ...(answer?.sentences ?? []),
]

/**
 * Joins the texts that are not empty, and ends each as a sentence.
 * @param {string[]} texts
 */
export const joinSentences = texts =>
  texts
    .filter(Boolean)
    .map(text => (/[.?!]$/.test(text) ? text : `${text}.`))
    .join(' ')
