/**
 * Arranges log comparisons in the page's log table, where each one has a lane above its receiver's row.
 *
 * @typedef {'every-row'|'last-row'|'pair'|''} LaneLayout  With 'every-row', each log has a lane, which may be empty.
 *   With 'last-row', one lane and a copy of its receiver's log follow the logs. With 'pair', the table has only the
 *   sender, the lane and the receiver. With '', it has no lanes.
 * @typedef {{layout: LaneLayout, comparisons: LogComparison[]}} Lanes
 */
import { measureText, svg } from '../diagram/elements.js'
import { clamp } from '../model/clamp.js'
import { listComparisons } from '../model/messages/comparison-choice.js'
import { compareMessage, describeComparison } from '../model/messages/log-comparison.js'
import { focusOnMessages } from '../model/teaching/highlights.js'
import {
  COMPARISON_FONT_SIZE,
  LANE_HEIGHT,
  RECEIVER_ROW_HEIGHT,
  drawComparison,
  measureVerdictColumn,
} from './draw-comparison.js'

/** @import { DiagramModel } from '../diagram/diagram.js' */
/** @import { LogComparison } from '../model/messages/log-comparison.js' */
/** @import { LogTable } from './log-layout.js' */
/** @import { TableLine } from './log-table.js' */

/** The height of a node's facts, of the index row and of the legend, in em. They match logs.css. */
const [FACTS_HEIGHT, INDEX_HEIGHT, LEGEND_HEIGHT] = [3.1, 2.1, 5]
/** The width that the table keeps when it is enlarged, in em. */
const PREFERRED_WIDTH = 38
/** The most by which the table is enlarged if there is room, and the largest gap above a lane, in em. */
const [MAX_ZOOM, MAX_GAP] = [1.17, 1.6]

/**
 * Chooses the layout for a section that shows comparisons. It does not depend on the run's state,
 * so the rows stay in place.
 * @param {number} nodes
 * @param {boolean} hasFacts
 * @param {{width: number, height: number}} room  The available space, in em.
 * @returns {{layout: LaneLayout, zoom: number, gap: number}} `zoom` is the factor by which to enlarge the font, and
 *   `gap` is the space to leave between a row and the next lane, in em
 */
export function fitLanes(nodes, hasFacts, { width, height }) {
  const nodeHeight = (LANE_HEIGHT + RECEIVER_ROW_HEIGHT) / COMPARISON_FONT_SIZE + (hasFacts ? FACTS_HEIGHT : 0)
  const needed = INDEX_HEIGHT + nodes * nodeHeight
  const hasVerdictColumn = measureVerdictColumn(width * COMPARISON_FONT_SIZE) > 0
  if (needed > height || !hasVerdictColumn) return { layout: 'last-row', zoom: 1, gap: 0 }
  const zoom = clamp(Math.min(height / needed, width / PREFERRED_WIDTH), 1, MAX_ZOOM)
  return { layout: 'every-row', zoom, gap: clamp((height / zoom - needed - LEGEND_HEIGHT) / nodes, 0, MAX_GAP) }
}

/**
 * Chooses the comparisons to show, most relevant first. Without reserved space, only the focused message has one.
 * @param {DiagramModel} model
 * @param {LaneLayout} reserved  The layout for which the view has reserved space, or ''.
 * @param {boolean} isAsking  Whether a question is open.
 * @returns {Lanes}
 */
export function chooseLanes({ journal, cursor, focusedMessage = 0, explanation, highlights = [] }, reserved, isAsking) {
  if (!reserved) {
    // The answer to "Why?" marks entries in every log.
    const comparison = explanation ? null : compareMessage(journal, cursor, focusedMessage)
    if (!comparison || comparison.isPast) return { layout: '', comparisons: [] }
    return { layout: 'pair', comparisons: [comparison] }
  }

  const comparisons = listComparisons(journal, cursor, {
    focused: focusedMessage,
    prefersPending: isAsking,
    highlights,
  })

  // While a question is open, hide the comparisons that it is not about, because they could suggest the wrong answer.
  // This applies only at the end of the run, since the narration of earlier events can be about any node.
  const showsOnlySubjects = isAsking && highlights.length > 0 && cursor === journal.length
  const ranked = new Set([
    ...comparisons.filter(({ message }) => message.id === focusedMessage),
    ...focusOnMessages(comparisons, highlights),
    ...(showsOnlySubjects ? [] : comparisons),
  ])
  const laneCount = reserved === 'every-row' ? ranked.size : 1
  return { layout: reserved, comparisons: [...ranked].slice(0, laneCount) }
}

/**
 * Returns a line with one cell that spans the table and shows the comparison, if there is one.
 * @param {LogComparison | undefined} comparison
 * @param {LogTable} table
 * @param {{width: number, em: number}} size  The width of the table and the verdicts, and the font size, in pixels.
 * @returns {TableLine}
 */
function buildLane(comparison, { columns, widths, headerWidth, rows }, { width, em }) {
  const span = columns.length + 1
  const line = { id: 0, isLog: false, isLane: true }
  if (!comparison) {
    return { ...line, cells: [{ key: `lane ${span}`, span, class: '', name: 'No message', createChildren: () => [] }] }
  }

  // A comparison is laid out at a fixed font size, and then scaled to the table's.
  const scale = em / COMPARISON_FONT_SIZE
  const edges = [headerWidth / scale]
  for (const [i, columnWidth] of widths.entries()) edges.push(edges[i] + columnWidth / scale)
  const hasProgress = rows.some(({ id, marks }) => id === comparison.message.to && marks)
  const frame = { columns, edges, width: width / scale, hasProgress, measure: measureText }

  const createChildren = () => [
    svg('svg', {}, svg('g', { transform: `scale(${scale})` }, ...drawComparison(svg, comparison, frame))),
  ]
  const key = JSON.stringify([comparison, frame, scale])
  return { ...line, cells: [{ key, span, class: '', name: describeComparison(comparison), createChildren }] }
}

/**
 * Adds the lanes to the lines of a log table.
 * @param {TableLine[]} lines
 * @param {Lanes} lanes
 * @param {LogTable} table
 * @param {{width: number, em: number}} size
 * @returns {TableLine[]}
 */
export function insertLanes(lines, { layout, comparisons }, table, size) {
  /** @param {TableLine} line */
  const withLane = line => {
    const comparison = comparisons.find(({ message }) => message.to === line.id)
    return [buildLane(comparison, table, size), line]
  }

  if (layout === 'every-row') return lines.flatMap(line => (line.isLog ? withLane(line) : line))
  if (comparisons.length === 0) return lines

  // The only lane goes last. The receiver's log moves below it in a pair, and is repeated below it otherwise.
  const receiver = lines.filter(({ id, isLog }) => isLog && id === comparisons[0].message.to)
  const others = layout === 'pair' ? lines.filter(line => !receiver.includes(line)) : lines
  return [...others, ...receiver.flatMap(withLane)]
}
