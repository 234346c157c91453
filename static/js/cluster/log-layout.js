/**
 * Lays out the logs of all nodes as a table with one row per node and one column per index, and fits the table to
 * the available width.
 *
 * @typedef {object} GridCell
 * @property {'entry' | 'snapshot' | 'hidden' | 'empty'} kind  The kind of cell. A 'hidden' cell stands for entries
 *   that are omitted for lack of space.
 * @property {number} from
 * @property {number} to  The last log index that the cell covers.
 * @property {number} span  The number of columns that the cell spans.
 * @property {number} term  The term of the entry or snapshot, or 0 if the cell has none.
 * @property {string} text  The text displayed beside the term.
 * @property {string} name  The cell's label for screen readers.
 * @property {CommitStatus} status
 * @property {boolean} unflushed  Whether the entry has not been flushed to disk yet.
 * @property {EntryChange} change
 * @property {boolean} decided  Whether the entry at this index, or its absence, determined the outcome of the
 *   current event.
 * @property {boolean} isViolated  Whether the cell is evidence of an invariant violation.
 *
 * @typedef {object} LogView
 * @property {NodeState[]} nodes  The nodes, in the order of their rows.
 * @property {number} from  The first index that the user asked to see, or 0 to show the most important columns.
 * @property {CommitView} commits
 * @property {Progress[]} [progress]
 * @property {LogChange | null} [change]
 * @property {LogPosition[]} [decisive]
 * @property {ViolationMarks} [violated]
 *
 * @typedef {Progress & {matchX: number, nextX: number}} ProgressMarks  Where the line for
 *   matchIndex ends and the triangle for nextIndex points, in pixels from the left edge of the first column.
 *
 * @typedef {object} LogTable
 * @property {Column[]} columns
 * @property {number[]} widths  The width of each column, in pixels.
 * @property {{id: number, cells: GridCell[], marks?: ProgressMarks, isViolated: boolean}[]} rows  `isViolated` is
 *   true if the node's name is outlined.
 * @property {number[]} violatedColumns  The positions of the columns that have evidence of a violation.
 * @property {string[]} statusLabels  The status label beside each node's name, or '' for none.
 * @property {number} headerWidth  The width of the row header, in pixels.
 * @property {boolean} isNarrow  Whether the table is too narrow for role icons.
 *
 * @typedef {object} AvailableSpace
 * @property {number} width  The available width, in pixels.
 * @property {number} em  The font size, in pixels.
 * @property {TextMeasurer} measure
 * @property {string[]} memberStatuses  Each node's non-voter status, or '' for a voter.
 */

import { clamp } from '../model/clamp.js'
import { isUnknown } from '../model/journal/reported-state.js'
import { indexName, nodeName, termName } from '../model/text/names.js'
import { describeLogCell, buildLogCell, snapshotLabels } from './log-cell.js'
import { HIDDEN_COLUMN_RATIO, hasConflict, selectColumns } from './log-columns.js'
import { isHidden, unlessHidden } from '../model/teaching/hidden.js'

/** @import { TextMeasurer } from '../diagram/metrics.js' */
/** @import { CommitStatus } from '../model/journal/commit-history.js' */
/** @import { NodeState } from '../model/journal/types.js' */
/** @import { ViolationMarks } from '../model/why/violation-marks.js' */
/** @import { CommitView, EntryChange } from './log-cell.js' */
/** @import { Column } from './log-columns.js' */
/** @import { LogChange, LogPosition } from './log-events.js' */
/** @import { Progress } from './log-progress.js' */

/**
 * Returns the suffix that a change adds to a cell's screen reader label.
 * @param {EntryChange} change
 */
function describeChange(change) {
  if (change === 'committed') return unlessHidden('commits', ', newly committed')
  return change === 'new' ? ', new' : ''
}

/**
 * @param {NodeState} node
 * @param {Column[]} columns
 * @param {number[]} widths
 * @param {LogView} view
 * @param {(labels: string[], term: number, width: number) => string} fit  Returns the longest label that fits in a
 *   cell of `width` pixels beside the term. A `term` of 0 means that no term is shown.
 * @returns {GridCell[]}
 */
function layoutRowCells(node, columns, widths, view, fit) {
  const span = columns.filter(column => column.to <= node.log.snapshotIndex).length
  const cells = columns.map((column, i) =>
    layoutCell(node, column, view, (labels, term) => fit(labels, term, widths[i])),
  )
  cells.forEach((cell, i) => markViolation(cell, node.id, view, labels => fit(labels, 0, widths[i])))
  if (!span) return cells
  const isViolated = cells.slice(0, span).some(cell => cell.isViolated)
  const text = fit(snapshotLabels(node.log), 0, sum(widths.slice(0, span)))
  const decided = cells.slice(0, span).some(cell => cell.decided)
  return [{ ...cells[0], to: columns[span - 1].to, span, text, decided, isViolated }, ...cells.slice(span)]
}

/** The labels of a cell whose missing entry violates an invariant, from longest to shortest. */
const MISSING_LABELS = ['missing', '×']

/**
 * @param {GridCell} cell
 * @param {number} node
 * @param {LogView} view
 * @param {(labels: string[]) => string} fit
 */
function markViolation(cell, node, { violated }, fit) {
  cell.isViolated = Boolean(violated?.cells.some(mark => mark.node === node && covers(cell, mark.index)))
  if (!cell.isViolated) return
  cell.name += ', part of a violation'
  if (cell.kind === 'empty') Object.assign(cell, { text: fit(MISSING_LABELS), term: 0, change: '' })
}

/**
 * @param {Column} column
 * @param {number} index
 */
const covers = ({ from, to }, index) => from <= index && index <= to

/** @param {number[]} numbers */
const sum = numbers => numbers.reduce((a, b) => a + b, 0)

/**
 * @param {NodeState} node
 * @param {Column} column
 * @param {LogView} view
 * @param {(labels: string[], term: number) => string} fit
 * @returns {GridCell}
 */
function layoutCell(node, { from, to, hidden }, { commits, change, decisive = [] }, fit) {
  const { log } = node
  const name = nodeName(node.id)
  /** @type {GridCell} */
  const cell = {
    kind: 'empty',
    from,
    to,
    span: 1,
    term: 0,
    text: '',
    name: `${name}, no entry ${from}`,
    status: 'known',
    unflushed: false,
    change: '',
    decided: decisive.some(position => position.node === node.id && position.index >= from && position.index <= to),
    isViolated: false,
  }
  if (to <= log.snapshotIndex) {
    return { ...cell, kind: 'snapshot', term: log.snapshotTerm, name: `${name}, ${snapshotLabels(log)[0]}` }
  }
  if (hidden && from <= log.lastIndex) {
    return {
      ...cell,
      kind: 'hidden',
      text: '…',
      name: `${name}, entries ${from} to ${Math.min(to, log.lastIndex)}, not shown`,
    }
  }
  const changed = change?.node === node.id ? change : null
  if (from > log.lastIndex) {
    const removed = !hidden && changed?.before.at(from)
    return removed
      ? {
          ...cell,
          change: 'gone',
          term: isHidden('terms') ? 0 : removed.term,
          name: `${name}, entry ${from}${unlessHidden('terms', `, term ${removed.term}`)}, removed`,
        }
      : cell
  }
  const entry = buildLogCell(node, from, commits)
  const { term, status, unflushed } = entry
  const entryChange = changed ? classifyChange(changed, from, status === 'known') : ''
  const text = fit(entry.labels, term)
  const label = `${name}, ${describeLogCell(entry)}${describeChange(entryChange)}`
  return { ...cell, kind: 'entry', term, text, status, unflushed, change: entryChange, name: label }
}

/**
 * @param {LogChange} change  The change to this node's log.
 * @param {number} index
 * @param {boolean} isKnown  Whether the node now knows that the entry is committed.
 * @returns {EntryChange}
 */
const classifyChange = ({ added, oldCommit, newCommit }, index, isKnown) =>
  index >= added ? 'new' : isKnown && index > oldCommit && index <= newCommit ? 'committed' : ''

/**
 * @param {Progress} progress
 * @param {Column[]} columns
 * @param {number[]} widths
 * @returns {ProgressMarks}
 */
function placeProgressMarks(progress, columns, widths) {
  /**
   * Returns the x coordinate of a position in the log, where entry i extends from i - 1 to i.
   * @param {number} at
   */
  const toX = at => sum(columns.map(({ from, to }, i) => widths[i] * clamp((at - from + 1) / (to - from + 1), 0, 1)))
  return { ...progress, matchX: toX(progress.match), nextX: toX(progress.next - 0.5) }
}

/**
 * The abbreviation of each non-voter status.
 * @type {Record<string, string>}
 */
const STATUS_LABELS = {
  'catching up': 'new',
  'new node': 'new',
  learner: 'learner',
  leaving: 'leaving',
  'removed, unaware': 'removed',
  'left the cluster': 'removed',
}
/** The minimum table widths at which role icons and status labels are shown, in em. */
const [MIN_WIDTH_FOR_ICONS, MIN_WIDTH_FOR_STATUS] = [17, 25]

/** The font size of terms and node names, relative to the table's font size. */
const BOLD_FONT_SCALE = 1.08

/** The font size of the text beside a term, relative to the table's font size. */
export const TEXT_FONT_SCALE = 0.92

/** The total horizontal padding of an entry cell, the gap after its term, and the width of a role icon, in em. */
const [CELL_PADDING, TERM_GAP, ICON_WIDTH] = [1.15, 0.25, 1.6]

/** The preferred width of a column, and the maximum width of a column with a long command, in em. */
const [COLUMN_WIDTH, MAX_COLUMN_WIDTH] = [7.2, 9.7]

/** The number of columns, including empty ones, that the table shows if they fit. */
const INITIAL_COLUMNS = 8

/**
 * Lays out the log table. As space runs out, it drops empty columns, then the commands in cells, and finally collapses
 * the columns where the logs agree.
 * @param {LogView} view
 * @param {AvailableSpace} space
 * @returns {LogTable}
 */
export function fitLogTable(view, { width, em, measure, memberStatuses }) {
  const { nodes, commits, decisive = [], progress = [], violated } = view
  const violatedIndexes = violated?.cells.map(({ index }) => index) ?? []
  const logs = nodes.map(({ log }) => log)
  const members = logs.filter((_, i) => STATUS_LABELS[memberStatuses[i]] !== 'removed')
  const isNarrow = width < MIN_WIDTH_FOR_ICONS * em
  const statusLabels = memberStatuses.map((status, i) =>
    isUnknown(nodes[i], 'log') ? 'log unknown' : (width > MIN_WIDTH_FOR_STATUS * em && STATUS_LABELS[status]) || '',
  )
  /** @param {string} text */
  const measureBold = text => measure(text, BOLD_FONT_SCALE * em, 700)
  const nameWidths = nodes.map(
    ({ id }, i) => measureBold(nodeName(id)) + (statusLabels[i] ? measure(statusLabels[i], em) + em / 2 : 0),
  )
  const headerWidth = Math.max(...nameWidths) + (isNarrow ? 0.3 : ICON_WIDTH + 0.5) * em
  const last = Math.max(...logs.map(log => log.lastIndex))
  const missingWidth = measure(MISSING_LABELS[0], TEXT_FONT_SCALE * em) + CELL_PADDING * em
  // An extra column after the longest log holds a nextIndex, or the mark of a missing entry, at that index.
  const nextWidth = progress.some(({ next }) => next > last) ? measure(indexName(last + 1), em) + 0.5 * em : 0
  const endWidth = violatedIndexes.includes(last + 1) ? missingWidth : nextWidth
  const available = width - headerWidth - endWidth
  /**
   * @param {number} term
   * @returns {number} the width of a cell without its text
   */
  const cellFrame = term => CELL_PADDING * em + (term && measureBold(termName(term)) + TERM_GAP * em)
  const narrow = Math.max(
    cellFrame(Math.max(1, ...logs.map(log => log.lastTerm))),
    measure(indexName(last), em) + 0.4 * em,
  )
  const pinned = [...violatedIndexes, ...decisive.map(({ index }) => index), ...progress.map(({ next }) => next)]
  const columns = selectColumns(logs, available / narrow, { startIndex: view.from, members, pinned })

  /**
   * @param {Column} column
   * @param {0|-1} label  Selects the longest or the shortest label.
   */
  const textWidth = ({ from, to, hidden }, label) => {
    if (hidden) return HIDDEN_COLUMN_RATIO * narrow
    if (from < to) return Math.max(narrow, measure(indexName(from, to), em) + em)
    const cells = nodes.filter(({ log }) => log.at(to)).map(node => buildLogCell(node, to, commits))
    const needed = cells.map(
      ({ term, labels }) => cellFrame(term) + measure(labels.at(label) ?? '', TEXT_FONT_SCALE * em),
    )
    if (violatedIndexes.includes(to)) needed.push(missingWidth)
    return Math.max(narrow, Math.min(MAX_COLUMN_WIDTH * em, Math.max(0, ...needed)))
  }
  const widths = columns.map(({ hidden }) => (hidden ? HIDDEN_COLUMN_RATIO : 1) * narrow)
  // If only some columns can show their commands, prefer those with conflicts and then the latest ones.
  const conflicts = columns.map(({ to }) => Number(violatedIndexes.includes(to) || hasConflict(members, to)))
  const order = [...columns.keys()].sort((a, b) => conflicts[b] - conflicts[a] || b - a)
  for (const label of /** @type {const} */ ([-1, 0])) {
    for (const i of order) {
      const wanted = Math.max(widths[i], textWidth(columns[i], label))
      if (sum(widths) - widths[i] + wanted <= available) widths[i] = wanted
    }
  }
  /**
   * @param {number} i
   * @returns {number} how much narrower column `i` is than the preferred width
   */
  const shortfall = i => (columns[i].hidden ? 0 : Math.max(0, COLUMN_WIDTH * em - widths[i]))
  const growth = Math.min(1, Math.max(0, available - sum(widths)) / (sum(order.map(shortfall)) || 1))
  for (const i of order) widths[i] += growth * shortfall(i)
  for (let index = last + 1; index <= Math.max(INITIAL_COLUMNS, last + 1); index++) {
    const spare = available + endWidth - sum(widths)
    if (spare < 0.8 * COLUMN_WIDTH * em || columns.some(({ hidden }) => hidden)) break
    columns.push({ from: index, to: index })
    widths.push(Math.min(spare, COLUMN_WIDTH * em))
  }
  if (endWidth && !columns.some(({ to }) => to > last)) {
    columns.push({ from: last + 1, to: last + 1 })
    widths.push(endWidth)
  }

  /**
   * @param {string[]} labels
   * @param {number} term
   * @param {number} cellWidth
   */
  const fit = (labels, term, cellWidth) => {
    const left = cellWidth - cellFrame(term) + 0.01
    // A truncated label is useful only if several characters remain.
    return (
      labels.find(label => measure(label, TEXT_FONT_SCALE * em) <= left) ??
      (left > 3 * em ? labels[labels.length - 1] : '')
    )
  }
  const rows = nodes.map(node => {
    const own = progress.find(({ node: id }) => id === node.id)
    const marks = own && placeProgressMarks(own, columns, widths)
    const isViolated = Boolean(violated?.names.includes(node.id))
    return { id: node.id, cells: layoutRowCells(node, columns, widths, view, fit), marks, isViolated }
  })
  const violatedColumns = [...columns.keys()].filter(i => violatedIndexes.some(index => covers(columns[i], index)))
  return { columns, widths, rows, violatedColumns, statusLabels, headerWidth, isNarrow }
}

/**
 * Reports whether the outline of a violated cell continues into another row, so that the two cells share it.
 * @param {GridCell} cell
 * @param {LogTable['rows'][number]|undefined} row  The row above or below the cell.
 */
export const sharesOutline = ({ from, to }, row) =>
  Boolean(row?.cells.some(other => other.isViolated && other.from === from && other.to === to))
