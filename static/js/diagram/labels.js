/**
 * Fits message labels into the space beside a lifeline. A label consists of the message's name, a colored badge
 * (chip) with its term, and any details that fit.
 *
 * @typedef {import('./metrics.js').Metrics} Metrics
 * @typedef {import('../model/format.js').MessageLabel} MessageLabel
 * @typedef {{text: string, x: number, w: number, term: number}} LabelPart  One part of a message label. If the part
 *   is a term badge, `term` is its term number. For plain text, `term` is -1.
 */
import { formatMessageLabel } from '../model/format.js'

/** The gap between the parts of a label, and the padding inside a term chip, in pixels at scale 1. */
const PART_GAP = 4
/** Returns the horizontal space that an arrowhead needs next to a lifeline, in pixels. @param {Metrics} m */
export const arrowheadWidth = m => 9 * m.scale
/** The font size of a term chip relative to the rest of the label. */
export const TERM_CHIP_SCALE = 0.92

/**
 * @param {MessageLabel[]} labels  Alternative labels, from longest to shortest.
 * @param {[number, number]} slot
 * @param {-1 | 1} side  The side of the lifeline or handle on which the label is placed: -1 for left, 1 for right.
 * @param {Metrics} m
 * @param {number} [maxWidth]  The preferred maximum width, in pixels. The default fits between any two lifelines,
 *   so messages of the same type get the same label.
 * @returns {{text: string, x: number, w: number, parts: LabelPart[]} | null} the longest label that fits, or null if
 *   none does
 */
export function fitLabel(labels, [from, to], side, m, maxWidth = defaultLabelWidth(m)) {
  const pad = to - from < 60 ? 2 : 5
  for (const label of labels) {
    const parts = layoutLabelParts(label, m)
    const last = parts[parts.length - 1]
    const w = last.x + last.w + 2 * pad
    if (w > to - from || (label.term >= 0 && w > maxWidth && label !== labels[labels.length - 1])) continue
    const x = side > 0 ? from : to - w
    return { text: formatMessageLabel(label), w, x, parts: parts.map(part => ({ ...part, x: x + pad + part.x })) }
  }
  return null
}

/** Returns the width available for a label between two lifelines, excluding the arrowhead. @param {Metrics} m */
const defaultLabelWidth = m => m.laneGap - 2 * m.inset - arrowheadWidth(m)

/**
 * @param {MessageLabel} label
 * @param {Metrics} m
 * @returns {LabelPart[]} the parts of the label, laid out from left to right starting at x = 0
 */
function layoutLabelParts({ word, term }, m) {
  /** @type {LabelPart[]} */
  const parts = []
  const space = PART_GAP * m.scale
  let x = 0
  /** @param {string} text @param {number} term */
  const add = (text, term) => {
    const w =
      term < 0
        ? Math.ceil(m.measure(text, m.smallFontSize))
        : Math.ceil(m.measure(text, TERM_CHIP_SCALE * m.smallFontSize, 600)) + 2 * space
    parts.push({ text, x, w, term })
    x += w + space
  }
  if (word) add(word, -1)
  if (term >= 0) add(`t${term}`, term)
  return parts
}
