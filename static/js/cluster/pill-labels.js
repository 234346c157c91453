/**
 * Builds the possible labels of a pill, the shape that represents messages in the cluster view. A label has a line with
 * the message's name and term, and a line with the entries that it carries.
 *
 * @typedef {object} PillLabel  The content and size of one possible label. The x offsets are measured from the label's
 *   left edge, and the y offsets from its center.
 * @property {string} word  The message's name, or '' if the label has only entries or is a dot.
 * @property {number} term  The term number to show in a chip, or -1 to show no chip.
 * @property {Outcome} outcome
 * @property {boolean} hasIcon  Whether the outcome has an icon. Otherwise only the word and the label's style show it.
 * @property {{text: string, term: number, x: number, width: number}[]} entries  The chips of the entries.
 * @property {number} wordX
 * @property {number} wordY
 * @property {number} entriesY
 * @property {number} chipX
 * @property {number} chipWidth
 * @property {number} scale
 * @property {number} font
 * @property {number} width
 * @property {number} height
 */
import { entryChips, messageOutcome, termToShow } from '../model/messages/message-notation.js'
import { isHeld } from './flights.js'

/** @import { TextMeasurer } from '../diagram/metrics.js' */
/** @import { NodeState } from '../model/journal/types.js' */
/** @import { Outcome } from '../model/messages/message-notation.js' */
/** @import { Flight } from './flights.js' */

/** The widths of the pause icon and the outcome icon, and the height of a chip, in pixels at scale 1. */
export const PAUSE_ICON_WIDTH = 11
export const OUTCOME_ICON_WIDTH = 14
export const CHIP_HEIGHT = 17
/** The diameters of a plain dot and of a dot with an outcome icon, in pixels at scale 1. */
const [DOT_SIZE, OUTCOME_DOT_SIZE] = [12, 16]

/**
 * @param {Flight} flight
 * @param {number} scale
 * @param {TextMeasurer} measure
 * @param {number} limit  The maximum number of chips.
 * @returns {PillLabel} a label that shows only entries. It is empty unless all of the messages carry the same entries.
 */
function buildEntriesLabel(flight, scale, measure, limit) {
  const [chips, ...others] = flight.messages.map(({ message }) => entryChips(message, limit))
  const isShared = others.every(other => JSON.stringify(other) === JSON.stringify(chips))
  let width = 3 * scale
  const entries = (isShared ? chips : []).map(({ text, term }) => {
    const chip = { text, term, x: width, width: measure(text, 11 * scale, 700) + 8 * scale }
    width += chip.width + 3 * scale
    return chip
  })
  return { ...buildDot(flight, scale), entries, width, height: (CHIP_HEIGHT + 6) * scale }
}

/**
 * @param {Flight} flight
 * @param {number} scale
 * @returns {PillLabel}
 */
function buildDot({ messages }, scale) {
  const outcome = messageOutcome(messages[0].message)
  const size = (outcome ? OUTCOME_DOT_SIZE : DOT_SIZE) * scale
  const offsets = { wordX: 0, wordY: 0, entriesY: 0, chipX: 0, chipWidth: 0 }
  return {
    word: '',
    term: -1,
    outcome,
    hasIcon: outcome !== '',
    entries: [],
    ...offsets,
    scale,
    font: 12.5 * scale,
    width: size,
    height: size,
  }
}

/**
 * Returns the possible labels for a compact ring. The last one is always a dot. A label with the message's entries
 * precedes it if the message's path is long enough for that label to move along it.
 * @param {Flight} flight
 * @param {number} scale
 * @param {TextMeasurer} measure
 * @param {number} length  The length of the message's path, in pixels.
 * @returns {PillLabel[]}
 */
export function buildCompactLabels(flight, scale, measure, length) {
  const label = buildEntriesLabel(flight, scale, measure, 1)
  return [...(label.entries.length && length > 3 * label.width ? [label] : []), buildDot(flight, scale)]
}

/**
 * @param {Flight} flight
 * @param {number} scale
 * @param {TextMeasurer} measure
 * @param {NodeState[]} nodes  The nodes. A label omits a term that its receiver has.
 * @returns {PillLabel[]} the possible labels for the messages, from largest to smallest. Only the
 *   first two have a term.
 */
export function buildPillLabels(flight, scale, measure, nodes) {
  const { labels, messages } = flight
  const [full, merged] = [3, 1].map(limit => buildEntriesLabel(flight, scale, measure, limit))
  /**
   * @param {string} name
   * @param {number} term
   * @param {number} size
   * @param {number} padding
   * @returns {PillLabel}
   */
  const build = (name, term, size, padding, hasIcon = full.hasIcon) => {
    const word = messages.length > 1 ? `${name} ×${messages.length}` : name
    const font = size * scale
    const wordX = (padding + (isHeld(flight) ? PAUSE_ICON_WIDTH : 0) + (hasIcon ? OUTCOME_ICON_WIDTH : 0)) * scale
    const chipX = wordX + measure(word, font, 600) + 5 * scale
    const chipWidth = term < 0 ? 0 : measure(`t${term}`, 0.92 * font, 600) + 10 * scale
    const lineWidth = chipX + (chipWidth ? chipWidth + 4 * scale : (padding - 5) * scale)
    const height = (size + 1.25 * padding) * scale
    const line = { ...full, word, term, hasIcon, wordX, chipX, chipWidth, font, width: lineWidth, height }
    if (!full.entries.length) return line
    const [width, extra] = [Math.max(lineWidth, full.width + 4 * scale), (CHIP_HEIGHT + 2) * scale]
    const entries = full.entries.map(chip => ({ ...chip, x: chip.x + (width - full.width) / 2 }))
    const indent = (width - lineWidth) / 2
    const offsets = {
      wordX: wordX + indent,
      chipX: chipX + indent,
      wordY: -extra / 2,
      entriesY: height / 2 - 2.5 * scale,
    }
    return { ...line, ...offsets, entries, width, height: height + extra }
  }
  const [{ word, term }] = labels
  const shownTerm = messages.some(({ message }) => termToShow(message, nodes[message.to]) >= 0) ? term : -1
  const named = [build(word, shownTerm, 12.5, 10), build(word, shownTerm, 11, 7)]
  // A held message keeps its name unless it is in a bundle, whose label can be too wide for a phone.
  const mayOmitName = flight.isBundle || (messages.length === 1 && !isHeld(flight))
  if (full.entries.length && mayOmitName) return [...named, build(word, -1, 11, 7), full, merged]
  const short = labels.map(label => build(label.word, -1, 11, 7))
  return [...named, ...short, ...(full.hasIcon ? [build(labels[labels.length - 1].word, -1, 11, 7, false)] : [])]
}
