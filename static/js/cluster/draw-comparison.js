/**
 * Draws a log comparison over the log table, for both the page and exported images. The message lies in a lane above
 * its receiver's row, and the verdict is beside the row. Lengths are in pixels at a font size of COMPARISON_FONT_SIZE,
 * from the lane's upper left corner.
 *
 * @typedef {object} ComparisonFrame
 * @property {Column[]} columns
 * @property {number[]} edges  The left edge of each column, followed by the right edge of the last one.
 * @property {number} width  The width of the table and the verdict together.
 * @property {boolean} hasProgress  Whether the marks for matchIndex and nextIndex lie below the receiver's row.
 * @property {TextMeasurer} measure
 *
 * @typedef {{left: number, right: number}} Span
 */
import { drawText, roundToTenth } from '../diagram/draw-shapes.js'
import { termColorVar } from '../diagram/shape-styles.js'
import { truncateText, wrapText } from '../diagram/text-fit.js'
import { clamp } from '../model/clamp.js'
import { entryLabels } from '../model/journal/entries.js'
import { messageFamily, messageName } from '../model/text/format.js'
import { isHidden } from '../model/teaching/hidden.js'
import { asksForVote } from '../model/messages/log-comparison.js'
import { OUTCOME_ICONS } from '../model/messages/message-notation.js'
import { nodeName, termName } from '../model/text/names.js'

/** @import { TextMeasurer } from '../diagram/metrics.js' */
/** @import { LogComparison, Verdict } from '../model/messages/log-comparison.js' */
/** @import { Column } from './log-columns.js' */
/** @import { LogPosition } from './log-events.js' */
/**
 * @template T
 * @typedef {import('../diagram/draw-shapes.js').ElementFactory<T>} ElementFactory
 */

export const COMPARISON_FONT_SIZE = 12
export const LANE_HEIGHT = 63
export const RECEIVER_ROW_HEIGHT = 30
const RECEIVER_CELL_HEIGHT = 24
/** The top of the lane is empty, because the bracket of the row above it hangs there. */
const [BAR_TOP, BAR_HEIGHT, BAR_PADDING] = [13, 28, 3]
const BAR_MIDDLE = BAR_TOP + BAR_HEIGHT / 2
const [BADGE_MIDDLE, BADGE_HEIGHT] = [52.5, 16]
const ROW_MIDDLE = LANE_HEIGHT + RECEIVER_ROW_HEIGHT / 2
const ROW_BOTTOM = LANE_HEIGHT + RECEIVER_ROW_HEIGHT
const [SMALL_FONT_SIZE, LINE_HEIGHT] = [11, 13]
const TERM_FONT_SIZE = 13
const VERDICT_FONT_SIZE = 12.5
/** The corner radii of a message's bar and of its cells. */
const BAR_RADIUS = 8
const CELL_RADIUS = 5
/** The space around a message's name, toward the end of the bar and toward the cells. */
const NAME_PADDING = { outer: 7, inner: 3 }
/** The verdict's distance from the last column if it is beside the row, or from the bracket if it is below. */
const VERDICT_GAP = { beside: 8, below: 14 }
const VERDICT_ICON = { width: 16, centerX: 6 }
/** The most lines of a verdict's details that are centered on the row. Further lines hang below it. */
const MAX_CENTERED_LINES = 3
/** The space on each side of a badge's text, and the smallest width of a badge. */
const [BADGE_PADDING, MIN_BADGE_WIDTH] = [6, 24]
/** The width of the verdict's column, and the narrowest frame that has one. */
const [VERDICT_WIDTH, MIN_WIDTH_FOR_VERDICT] = [110, 300]

const CENTERED = { 'text-anchor': 'middle' }
const LINK_STYLE = { fill: 'none', stroke: '--highlight', 'stroke-width': 2.4 }
const OUTCOME_COLORS = { success: '--success', rejected: '--warn', '': '--muted' }

/**
 * @param {number} width  The frame's width.
 * @returns {number} the width to leave for the verdict, or 0 if it goes below the row
 */
export const measureVerdictColumn = width => (width < MIN_WIDTH_FOR_VERDICT ? 0 : VERDICT_WIDTH)

/**
 * @param {LogComparison[]} comparisons
 * @returns {LogPosition[]} the cells that the lines lead to
 */
export const listComparedCells = comparisons =>
  comparisons.flatMap(({ message, receiverSide }) =>
    receiverSide ? [{ node: message.to, index: receiverSide.index }] : [],
  )

/**
 * @param {ComparisonFrame} frame
 * @param {number} from
 * @param {number} [to]
 * @returns {Span | null} the columns of those indexes
 */
function findSpan({ columns, edges }, from, to = from) {
  const first = columns.findIndex(column => column.to >= from)
  const last = columns.findLastIndex(column => column.from <= to)
  return first < 0 || last < first ? null : { left: edges[first], right: edges[last + 1] }
}

/** @param {ComparisonFrame} frame */
const findBracketY = ({ hasProgress }) => ROW_BOTTOM + (hasProgress ? 12 : 5)

/** @param {Span} span */
const middleOf = ({ left, right }) => roundToTenth((left + right) / 2)

/**
 * @param {Span} span
 * @param {number} middle
 * @param {number} height
 * @param {number} rx
 * @returns {Record<string, number>} a rectangle's attributes
 */
const toRect = ({ left, right }, middle, height, rx) => ({
  x: roundToTenth(left),
  y: middle - height / 2,
  width: roundToTenth(right - left),
  height,
  rx,
})

/** @typedef {Span & {term: number, labels: string[], isNamed: boolean}} MessageCell */

/**
 * Lays out a cell for the entry that a message names, followed by cells for the entries that it carries. A cell with
 * term 0 shows no term.
 * @param {LogComparison} comparison
 * @param {ComparisonFrame} frame
 * @returns {MessageCell[]} the cells from left to right
 */
function layoutMessageCells({ message, referencedEntry }, frame) {
  if (!referencedEntry) return []
  const { index, term } = referencedEntry

  /** @type {MessageCell[]} */
  const cells = []
  /**
   * @param {Span | null} span  The cell's columns, or null if the table has none for it.
   * @param {Omit<MessageCell, keyof Span>} content
   */
  const add = (span, content) => {
    if (span) cells.push({ ...span, ...content })
  }

  if (message.type === 'InstallSnapshot') {
    add(findSpan(frame, 1, index), { term, labels: [`snapshot through ${index}`, 'snapshot'], isNamed: true })
  } else if (index > 0) {
    const labels = message.type === 'AppendEntries' ? ['previous', 'prev'] : ['last entry', 'last']
    add(findSpan(frame, index), { term, labels, isNamed: true })
  } else if (asksForVote(message)) {
    add(findSpan(frame, 1), { term: 0, labels: ['empty log', 'empty', '–'], isNamed: true })
  }

  // The carried entries start at index + 1.
  for (const { from, to, hidden } of frame.columns) {
    const entry = from > index ? message.entries?.[from - index - 1] : undefined
    if (!entry) continue
    const isCollapsed = hidden || from < to
    const content = isCollapsed ? { term: 0, labels: ['…'] } : { term: entry.term, labels: entryLabels(entry) }
    add(findSpan(frame, from), { ...content, isNamed: false })
  }
  return cells
}

/**
 * Draws a cell with its term on the left and the longest label that fits on the right. Either one alone is centered.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {MessageCell} cell
 * @param {ComparisonFrame} frame
 * @returns {T[]}
 */
function drawMessageCell(make, cell, { measure }) {
  const inset = 1.5
  const box = { left: cell.left + inset, right: cell.right - inset }
  const outline = cell.isNamed ? LINK_STYLE : {}
  const rect = make('rect', {
    ...toRect(box, BAR_MIDDLE, BAR_HEIGHT - 2 * BAR_PADDING, CELL_RADIUS),
    ...outline,
    fill: '--panel',
  })

  const leftPadding = 5
  const gap = 4 // It lies on both sides of the label.
  const term = cell.term && !isHidden('terms') ? termName(cell.term) : ''
  const termWidth = term ? measure(term, TERM_FONT_SIZE, /* weight */ 700) + gap : 0
  const labelRoom = box.right - box.left - (leftPadding + gap) - termWidth
  const label = cell.labels.find(text => measure(text, SMALL_FONT_SIZE) <= labelRoom) ?? ''

  const termStyle = { fill: termColorVar(cell.term), 'font-weight': 700 }
  const middle = middleOf(box)
  if (!term) return [rect, drawText(make, label, middle, BAR_MIDDLE, SMALL_FONT_SIZE, { fill: '--text', ...CENTERED })]
  if (!label) return [rect, drawText(make, term, middle, BAR_MIDDLE, TERM_FONT_SIZE, { ...termStyle, ...CENTERED })]
  return [
    rect,
    drawText(make, term, box.left + leftPadding, BAR_MIDDLE, TERM_FONT_SIZE, termStyle),
    drawText(make, label, box.right - gap, BAR_MIDDLE, SMALL_FONT_SIZE, { fill: '--text', 'text-anchor': 'end' }),
  ]
}

/**
 * Draws the bar behind a message's cells. The message's name goes before the cells, or else after them, or else above.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {LogComparison['message']} message
 * @param {MessageCell[]} cells
 * @param {ComparisonFrame} frame
 * @returns {T[]}
 */
function drawBar(make, message, cells, { edges, width, measure }) {
  const color = `--${messageFamily(message)}`
  const maxNameWidth = VERDICT_WIDTH - 12
  const name = truncateText(messageName(message), maxNameWidth, SMALL_FONT_SIZE, measure, /* weight */ 600)
  const sender = `from ${nodeName(message.from)}`
  const textWidth = Math.max(measure(name, SMALL_FONT_SIZE, /* weight */ 600), measure(sender, SMALL_FONT_SIZE))
  const nameWidth = textWidth + (NAME_PADDING.outer + NAME_PADDING.inner)

  const overhang = 1.5
  const cellsLeft = cells[0]?.left ?? edges[0]
  const cellsRight = cells.at(-1)?.right ?? edges[0]
  const bar = { left: cellsLeft - overhang, right: cellsRight + overhang }
  /** @param {Span} span */
  const drawBox = span => make('rect', { ...toRect(span, BAR_MIDDLE, BAR_HEIGHT, BAR_RADIUS), fill: color })

  const fitsBefore = bar.left >= nameWidth
  const fitsAfter = bar.right + nameWidth <= width
  if (!fitsBefore && !fitsAfter) {
    const title = truncateText(`${name} ${sender}`, width, SMALL_FONT_SIZE, measure)
    const titleY = BAR_TOP / 2 - 1
    return [drawBox(bar), drawText(make, title, 0, titleY, SMALL_FONT_SIZE, { fill: color })]
  }

  const extendedBar = fitsBefore ? { ...bar, left: bar.left - nameWidth } : { ...bar, right: bar.right + nameWidth }
  const x = fitsBefore ? bar.left - nameWidth + NAME_PADDING.outer : bar.right + NAME_PADDING.inner
  const halfLine = 6
  return [
    drawBox(extendedBar),
    drawText(make, name, x, BAR_MIDDLE - halfLine, SMALL_FONT_SIZE, { fill: '--on-term', 'font-weight': 600 }),
    drawText(make, sender, x, BAR_MIDDLE + halfLine, SMALL_FONT_SIZE, { fill: '--on-term' }),
  ]
}

/**
 * Draws the line from the entry that a message names to the receiver's cell, with the result on a badge.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {LogComparison} comparison
 * @param {ComparisonFrame} frame
 * @returns {T[]}
 */
function drawLink(make, { referencedEntry, receiverSide, verdict }, frame) {
  // A request with nothing to compare has no line, but it is still marked as undecided.
  const labels = receiverSide?.labels ?? (verdict ? [] : ['?'])
  if (labels.length === 0) return []

  const start = receiverSide && referencedEntry && findSpan(frame, Math.max(1, referencedEntry.index))
  const end = receiverSide && findSpan(frame, receiverSide.index)
  if (!start || !end) return drawBadge(make, labels, end, frame)

  const startY = BAR_TOP + BAR_HEIGHT - BAR_PADDING
  const endY = ROW_MIDDLE - RECEIVER_CELL_HEIGHT / 2
  const path = `M${middleOf(start)} ${startY}V${BADGE_MIDDLE}H${middleOf(end)}V${endY}`
  return [make('path', { d: path, ...LINK_STYLE, 'stroke-linejoin': 'round' }), ...drawBadge(make, labels, end, frame)]
}

/**
 * Draws a badge with the longest of the labels that fits in the frame.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {string[]} labels
 * @param {Span | null | undefined} cell  The cell below the badge. Without one, the badge starts at the first
 *   column.
 * @param {ComparisonFrame} frame
 * @returns {T[]}
 */
function drawBadge(make, labels, cell, { edges, width, measure }) {
  const padding = 2 * BADGE_PADDING
  const fitting = labels.find(text => measure(text, SMALL_FONT_SIZE, /* weight */ 600) + padding <= width)
  const label =
    fitting ?? truncateText(labels[labels.length - 1], width - padding, SMALL_FONT_SIZE, measure, /* weight */ 600)

  const halfWidth = Math.max(MIN_BADGE_WIDTH, measure(label, SMALL_FONT_SIZE, /* weight */ 600) + padding) / 2
  const preferredX = cell ? middleOf(cell) : edges[0] + halfWidth
  const x = clamp(preferredX, halfWidth, width - halfWidth)
  const badge = toRect({ left: x - halfWidth, right: x + halfWidth }, BADGE_MIDDLE, BADGE_HEIGHT, BADGE_HEIGHT / 2)
  return [
    make('rect', { ...badge, ...LINK_STYLE, 'stroke-width': 1.5, fill: '--highlight-soft' }),
    drawText(make, label, x, BADGE_MIDDLE, SMALL_FONT_SIZE, {
      class: 'comparison-badge',
      fill: '--text',
      'font-weight': 600,
      ...CENTERED,
    }),
  ]
}

/**
 * Draws a bracket below the receiver's entries that match the sender's log, with a label in its middle if one fits.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {LogComparison} comparison
 * @param {ComparisonFrame} frame
 * @returns {T[]}
 */
function drawBracket(make, { message, match }, frame) {
  const span = match && findSpan(frame, match.from, match.to)
  if (!span) return []

  const inset = 2
  const tickHeight = 5
  const labelMargin = 4
  const minArmLength = 4
  const left = roundToTenth(span.left + inset)
  const right = roundToTenth(span.right - inset)
  const y = findBracketY(frame)

  const sender = nodeName(message.from)
  const labels = [`Same as ${sender}’s log`, `Same as ${sender}`, `= ${sender}`]
  const reservedWidth = 2 * (labelMargin + minArmLength)
  const label = labels.find(text => frame.measure(text, SMALL_FONT_SIZE) + reservedWidth <= right - left)

  const gap = label ? frame.measure(label, SMALL_FONT_SIZE) / 2 + labelMargin : 0
  const middle = middleOf(span)
  const leftArm = `M${left} ${y - tickHeight}v${tickHeight}H${roundToTenth(middle - gap)}`
  const rightArm = `M${right} ${y - tickHeight}v${tickHeight}H${roundToTenth(middle + gap)}`
  const d = leftArm + rightArm
  return [
    make('path', { class: 'comparison-bracket', d, fill: 'none', stroke: '--success', 'stroke-width': 1.3 }),
    ...(label ? [drawText(make, label, middle, y, SMALL_FONT_SIZE, { fill: '--success', ...CENTERED })] : []),
  ]
}

/**
 * Draws the verdict's icon and word above its details. They go beside the receiver's row, or below it in a narrow
 * frame.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Verdict} verdict
 * @param {ComparisonFrame} frame
 * @returns {T[]}
 */
function drawVerdict(make, { outcome, word, details }, frame) {
  const { edges, width, measure } = frame
  const isBeside = measureVerdictColumn(width) > 0
  const x = isBeside ? edges[edges.length - 1] + VERDICT_GAP.beside : 0
  const lines = details.flatMap(text => wrapText(text, width - x, SMALL_FONT_SIZE, measure))
  // The details end level with the row if they can, because another lane may follow it.
  const centeredHeight = Math.min(lines.length, MAX_CENTERED_LINES) * LINE_HEIGHT
  const y = isBeside ? ROW_MIDDLE - centeredHeight / 2 : findBracketY(frame) + VERDICT_GAP.below

  const color = OUTCOME_COLORS[outcome]
  const iconStyle = { fill: 'none', stroke: color, 'stroke-width': 1.8, 'stroke-linecap': 'round' }
  const iconX = roundToTenth(x + VERDICT_ICON.centerX)
  const icons = outcome ? [make('path', { d: `M${iconX} ${y}${OUTCOME_ICONS[outcome]}`, ...iconStyle })] : []
  const iconWidth = outcome ? VERDICT_ICON.width : 0

  const headingStyle = { class: 'comparison-verdict', fill: color, 'font-weight': 600 }
  const heading = drawText(make, word, x + iconWidth, y, VERDICT_FONT_SIZE, headingStyle)
  const detailLines = lines.map((line, i) =>
    drawText(make, line, x, y + 1 + (i + 1) * LINE_HEIGHT, SMALL_FONT_SIZE, { fill: '--muted' }),
  )
  return [...icons, heading, ...detailLines]
}

/**
 * Draws a message in its lane, with the result of comparing it with the receiver's log.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {LogComparison} comparison
 * @param {ComparisonFrame} frame
 * @returns {T[]}
 */
export function drawComparison(make, comparison, frame) {
  const cells = layoutMessageCells(comparison, frame)
  return [
    ...drawBar(make, comparison.message, cells, frame),
    ...cells.flatMap(cell => drawMessageCell(make, cell, frame)),
    ...drawLink(make, comparison, frame),
    ...drawBracket(make, comparison, frame),
    ...(comparison.verdict ? drawVerdict(make, comparison.verdict, frame) : []),
  ]
}
