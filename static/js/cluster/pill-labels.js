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
/** The font size of an entry's chip, in pixels at scale 1. */
export const ENTRY_FONT_SIZE = 11
/** The diameters of a plain dot and of a dot with an outcome icon, in pixels at scale 1. */
const [DOT_SIZE, OUTCOME_DOT_SIZE] = [12, 16]
/** The `term` of a label that has no term chip. */
const NO_TERM = -1
/** The font size and the padding of the two sizes of label, in pixels at scale 1. */
const [LARGE, SMALL] = [
  { fontSize: 12.5, padding: 10 },
  { fontSize: 11, padding: 7 },
]

/**
 * Lays out the entries that a flight carries as a row of chips.
 * @param {Flight} flight
 * @param {number} scale
 * @param {TextMeasurer} measure
 * @param {number} limit  The maximum number of chips.
 * @returns {PillLabel} a label that shows only entries. It is empty unless all of the messages carry the same entries.
 */
function buildEntriesLabel(flight, scale, measure, limit) {
  const [chips, ...others] = flight.messages.map(({ message }) => entryChips(message, limit))
  const isShared = others.every(other => JSON.stringify(other) === JSON.stringify(chips))

  const margin = 3 // It surrounds each chip.
  const gap = margin * scale
  const chipPadding = 8 * scale
  const entries = []
  let width = gap
  for (const { text, term } of isShared ? chips : []) {
    const chipWidth = measure(text, ENTRY_FONT_SIZE * scale, /* weight */ 700) + chipPadding
    entries.push({ text, term, x: width, width: chipWidth })
    width += chipWidth + gap
  }
  return { ...buildDot(flight, scale), entries, width, height: (CHIP_HEIGHT + 2 * margin) * scale }
}

/**
 * Returns the smallest label, a dot that shows at most the icon of a reply's outcome.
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
    term: NO_TERM,
    outcome,
    hasIcon: outcome !== '',
    entries: [],
    ...offsets,
    scale,
    font: LARGE.fontSize * scale,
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
 * Builds the labels from which the layout chooses one that fits.
 * @param {Flight} flight
 * @param {number} scale
 * @param {TextMeasurer} measure
 * @param {NodeState[]} nodes  The nodes. A label omits a term that its receiver has.
 * @returns {PillLabel[]} the possible labels for the messages, from largest to smallest. Only the
 *   first two have a term.
 */
export function buildPillLabels(flight, scale, measure, nodes) {
  const { labels, messages } = flight
  const withThreeChips = buildEntriesLabel(flight, scale, measure, 3)
  /**
   * Builds a label that has a name above any entries.
   * @param {string} name
   * @param {number} term
   * @param {typeof SMALL} size
   */
  const build = (name, term, size, hasIcon = withThreeChips.hasIcon) => {
    const word = messages.length > 1 ? `${name} ×${messages.length}` : name
    const line = layoutNameLine({ ...withThreeChips, word, term, hasIcon }, size, isHeld(flight), measure)
    return stackAboveEntries(line, withThreeChips)
  }

  const [{ word, term }] = labels
  const showsTerm = messages.some(({ message }) => termToShow(message, nodes[message.to]) >= 0)
  const fullLabels = [LARGE, SMALL].map(size => build(word, showsTerm ? term : NO_TERM, size))

  // A held message keeps its name unless it is in a bundle, whose label can be too wide for a phone.
  const mayOmitName = flight.isBundle || (messages.length === 1 && !isHeld(flight))
  if (withThreeChips.entries.length && mayOmitName) {
    const withOneChip = buildEntriesLabel(flight, scale, measure, 1)
    return [...fullLabels, build(word, NO_TERM, SMALL), withThreeChips, withOneChip]
  }

  const shortLabels = labels.map(label => build(label.word, NO_TERM, SMALL))
  if (withThreeChips.hasIcon) {
    const withoutIcon = build(labels[labels.length - 1].word, NO_TERM, SMALL, /* hasIcon */ false)
    shortLabels.push(withoutIcon)
  }
  return [...fullLabels, ...shortLabels]
}

/**
 * Sizes a label for one line that has, from left to right, its icons, its word and its term chip.
 * @param {PillLabel} label
 * @param {typeof SMALL} size
 * @param {boolean} hasPauseIcon
 * @param {TextMeasurer} measure
 * @returns {PillLabel}
 */
function layoutNameLine(label, { fontSize, padding }, hasPauseIcon, measure) {
  const { word, term, hasIcon, scale } = label
  const font = fontSize * scale
  const iconsWidth = (hasPauseIcon ? PAUSE_ICON_WIDTH : 0) + (hasIcon ? OUTCOME_ICON_WIDTH : 0)
  const wordX = (padding + iconsWidth) * scale

  const chipGap = 5
  const chipPadding = 10 * scale
  const chipX = wordX + measure(word, font, /* weight */ 600) + chipGap * scale
  const chipFont = 0.92 * font
  const chipWidth = term < 0 ? 0 : measure(`t${term}`, chipFont, /* weight */ 600) + chipPadding

  // Without a chip, the gap before it counts toward the right padding.
  const paddingAfterChip = 4
  const rightPadding = (chipWidth ? paddingAfterChip : padding - chipGap) * scale
  const width = chipX + (chipWidth + rightPadding)
  const verticalPadding = 1.25 * padding
  const height = (fontSize + verticalPadding) * scale
  return { ...label, wordX, chipX, chipWidth, font, width, height }
}

/**
 * Returns a label with the line of the name above the line of the entries, if there are any. Both are centered.
 * @param {PillLabel} nameLine
 * @param {PillLabel} entriesLine
 * @returns {PillLabel}
 */
function stackAboveEntries(nameLine, entriesLine) {
  if (!entriesLine.entries.length) return nameLine

  const { scale, height } = nameLine
  const padding = 2
  const entriesLift = 2.5 * scale // The chips move up into the name line's bottom padding.
  const width = Math.max(nameLine.width, entriesLine.width + 2 * padding * scale)
  const entriesHeight = (CHIP_HEIGHT + padding) * scale

  const nameIndent = (width - nameLine.width) / 2
  const entriesIndent = (width - entriesLine.width) / 2
  return {
    ...nameLine,
    wordX: nameLine.wordX + nameIndent,
    chipX: nameLine.chipX + nameIndent,
    wordY: -entriesHeight / 2,
    entriesY: height / 2 - entriesLift,
    entries: entriesLine.entries.map(chip => ({ ...chip, x: chip.x + entriesIndent })),
    width,
    height: height + entriesHeight,
  }
}
