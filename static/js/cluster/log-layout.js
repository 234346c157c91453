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
 * Lays out a node's row, in which the columns that its snapshot covers merge into one cell.
 * @param {NodeState} node
 * @param {Column[]} columns
 * @param {number[]} widths
 * @param {LogView} view
 * @param {AvailableSpace} space
 * @returns {GridCell[]}
 */
function layoutRowCells(node, columns, widths, view, space) {
  const noTerm = 0 // The label of a missing entry or a snapshot has no term beside it.
  const cells = columns.map((column, i) => {
    const cell = layoutCell(node, column, view, (labels, term) => fitLabel(labels, term, widths[i], space))
    markViolation(cell, node.id, view, labels => fitLabel(labels, noTerm, widths[i], space))
    return cell
  })

  const span = columns.filter(column => column.to <= node.log.snapshotIndex).length
  if (!span) return cells

  const snapshotCells = cells.slice(0, span)
  const isViolated = snapshotCells.some(cell => cell.isViolated)
  const decided = snapshotCells.some(cell => cell.decided)
  const snapshotWidth = sum(widths.slice(0, span))
  const text = fitLabel(snapshotLabels(node.log), noTerm, snapshotWidth, space)
  const mergedCell = { ...cells[0], to: columns[span - 1].to, span, text, decided, isViolated }
  return [mergedCell, ...cells.slice(span)]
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
 * Lays out what a node has in one column: a snapshot, hidden entries, nothing, or an entry.
 * @param {NodeState} node
 * @param {Column} column
 * @param {LogView} view
 * @param {(labels: string[], term: number) => string} fit  Returns the longest label that fits beside the term.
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
    const lastHidden = Math.min(to, log.lastIndex)
    return { ...cell, kind: 'hidden', text: '…', name: `${name}, entries ${from} to ${lastHidden}, not shown` }
  }

  const changed = change?.node === node.id ? change : null
  if (from > log.lastIndex) {
    // An entry that the current event has removed is still shown.
    const removed = !hidden && changed?.before.at(from)
    if (!removed) return cell
    const term = isHidden('terms') ? 0 : removed.term
    const termText = unlessHidden('terms', `, term ${removed.term}`)
    return { ...cell, change: 'gone', term, name: `${name}, entry ${from}${termText}, removed` }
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
function classifyChange({ added, oldCommit, newCommit }, index, isKnown) {
  if (index >= added) return 'new'
  const isNewlyCommitted = isKnown && index > oldCommit && index <= newCommit
  return isNewlyCommitted ? 'committed' : ''
}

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
  const toX = at => {
    const passedFractions = columns.map(({ from, to }) => clamp((at - from + 1) / (to - from + 1), 0, 1))
    return sum(passedFractions.map((fraction, i) => widths[i] * fraction))
  }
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

/** The positions of the longest and the shortest label in a cell's labels, for `Array.at`. */
const [LONGEST_LABEL, SHORTEST_LABEL] = [0, -1]

/**
 * Lays out the log table. As space runs out, it drops empty columns, then the commands in cells, and finally collapses
 * the columns where the logs agree.
 * @param {LogView} view
 * @param {AvailableSpace} space
 * @returns {LogTable}
 */
export function fitLogTable(view, space) {
  const { nodes, progress = [], violated } = view
  const { statusLabels, headerWidth, isNarrow } = layoutRowHeaders(nodes, space)
  const { columns, widths } = layoutColumns(view, space, space.width - headerWidth)

  const rows = nodes.map(node => {
    const ownProgress = progress.find(({ node: id }) => id === node.id)
    const marks = ownProgress && placeProgressMarks(ownProgress, columns, widths)
    const isViolated = Boolean(violated?.names.includes(node.id))
    return { id: node.id, cells: layoutRowCells(node, columns, widths, view, space), marks, isViolated }
  })

  const violatedIndexes = listViolatedIndexes(view)
  const violatedColumns = [...columns.keys()].filter(i => violatedIndexes.some(index => covers(columns[i], index)))
  return { columns, widths, rows, violatedColumns, statusLabels, headerWidth, isNarrow }
}

/** @param {LogView} view */
const listViolatedIndexes = ({ violated }) => violated?.cells.map(({ index }) => index) ?? []

/**
 * Chooses what the row headers have room for beside the nodes' names, and measures the widest header.
 * @param {NodeState[]} nodes
 * @param {AvailableSpace} space
 */
function layoutRowHeaders(nodes, { width, em, measure, memberStatuses }) {
  const isNarrow = width < MIN_WIDTH_FOR_ICONS * em
  const showsStatus = width > MIN_WIDTH_FOR_STATUS * em
  const statusLabels = memberStatuses.map((status, i) => {
    if (isUnknown(nodes[i], 'log')) return 'log unknown'
    return showsStatus ? (STATUS_LABELS[status] ?? '') : ''
  })

  const textWidths = nodes.map(({ id }, i) => {
    const statusWidth = statusLabels[i] ? measure(statusLabels[i], em) + em / 2 : 0
    return measure(nodeName(id), BOLD_FONT_SCALE * em, /* weight */ 700) + statusWidth
  })
  const iconAndPadding = (isNarrow ? 0.3 : ICON_WIDTH + 0.5) * em
  return { statusLabels, headerWidth: Math.max(...textWidths) + iconAndPadding, isNarrow }
}

/**
 * Selects the table's columns and divides `totalWidth` pixels among them.
 * @param {LogView} view
 * @param {AvailableSpace} space
 * @param {number} totalWidth
 * @returns {Pick<LogTable, 'columns'|'widths'>}
 */
function layoutColumns(view, space, totalWidth) {
  const { nodes, decisive = [], progress = [] } = view
  const { em, measure, memberStatuses } = space
  const violatedIndexes = listViolatedIndexes(view)
  const logs = nodes.map(({ log }) => log)
  const members = logs.filter((_, i) => STATUS_LABELS[memberStatuses[i]] !== 'removed')
  const last = Math.max(...logs.map(log => log.lastIndex))
  const endWidth = measureEndColumn(last + 1, view, space)
  const available = totalWidth - endWidth

  // The narrowest column has room only for a term, and for the index above it.
  const highestTerm = Math.max(1, ...logs.map(log => log.lastTerm))
  const indexPadding = 0.4 * em
  const minWidth = Math.max(measureCellFrame(highestTerm, space), measure(indexName(last), em) + indexPadding)
  const pinned = [...violatedIndexes, ...decisive.map(({ index }) => index), ...progress.map(({ next }) => next)]
  const columns = selectColumns(logs, available / minWidth, { startIndex: view.from, members, pinned })
  const widths = columns.map(({ hidden }) => (hidden ? HIDDEN_COLUMN_RATIO : 1) * minWidth)

  // If only some columns can show their commands, prefer those with conflicts and then the latest ones.
  const priorities = columns.map(({ to }) => (violatedIndexes.includes(to) || hasConflict(members, to) ? 1 : 0))
  const order = [...columns.keys()].sort((a, b) => priorities[b] - priorities[a] || b - a)
  const layout = { columns, widths }
  widenForLabels(layout, order, available, (column, label) => measureColumnText(column, label, view, space))
  growColumns(layout, order, available, em)
  appendEmptyColumns(layout, last + 1, available + endWidth, em)

  const hasEndColumn = columns.some(({ to }) => to > last)
  if (endWidth && !hasEndColumn) {
    columns.push({ from: last + 1, to: last + 1 })
    widths.push(endWidth)
  }
  return layout
}

/**
 * Widens as many columns as possible to fit their shortest labels, and then to fit their longest ones.
 * @param {Pick<LogTable, 'columns'|'widths'>} layout  It is changed in place.
 * @param {number[]} positions  The positions of the columns, most important first.
 * @param {number} available  The width for all columns, in pixels.
 * @param {(column: Column, label: number) => number} measureColumn
 */
function widenForLabels({ columns, widths }, positions, available, measureColumn) {
  for (const label of [SHORTEST_LABEL, LONGEST_LABEL]) {
    for (const i of positions) {
      const wanted = Math.max(widths[i], measureColumn(columns[i], label))
      const fits = sum(widths) - widths[i] + wanted <= available
      if (fits) widths[i] = wanted
    }
  }
}

/**
 * Widens the columns toward their preferred width, each by the same fraction of what it lacks.
 * @param {Pick<LogTable, 'columns'|'widths'>} layout  It is changed in place.
 * @param {number[]} positions  The positions of the columns.
 * @param {number} available  The width for all columns, in pixels.
 * @param {number} em
 */
function growColumns({ columns, widths }, positions, available, em) {
  /** @param {number} i */
  const shortfall = i => (columns[i].hidden ? 0 : Math.max(0, COLUMN_WIDTH * em - widths[i]))
  const totalShortfall = sum(positions.map(shortfall))
  if (!totalShortfall) return

  const spare = Math.max(0, available - sum(widths))
  const fraction = Math.min(1, spare / totalShortfall)
  for (const i of positions) widths[i] += fraction * shortfall(i)
}

/**
 * Adds empty columns while they fit, up to INITIAL_COLUMNS or else just one. It adds none if entries are hidden.
 * @param {Pick<LogTable, 'columns'|'widths'>} layout  It is changed in place.
 * @param {number} firstIndex  The index after the longest log.
 * @param {number} available  The width for all columns, in pixels.
 * @param {number} em
 */
function appendEmptyColumns({ columns, widths }, firstIndex, available, em) {
  const hidesEntries = columns.some(({ hidden }) => hidden)
  if (hidesEntries) return

  const minWidth = 0.8 * COLUMN_WIDTH * em
  for (let index = firstIndex; index <= Math.max(INITIAL_COLUMNS, firstIndex); index++) {
    const spare = available - sum(widths)
    if (spare < minWidth) break
    columns.push({ from: index, to: index })
    widths.push(Math.min(spare, COLUMN_WIDTH * em))
  }
}

/**
 * Returns the width that the column after the longest log needs for the mark of a missing entry or for a nextIndex,
 * or 0 if it has neither.
 * @param {number} index  The column's index.
 * @param {LogView} view
 * @param {AvailableSpace} space
 */
function measureEndColumn(index, view, space) {
  if (listViolatedIndexes(view).includes(index)) return measureCell(MISSING_LABELS[0], 0, space)
  const { em, measure } = space
  const hasNextIndex = view.progress?.some(({ next }) => next >= index)
  return hasNextIndex ? measure(indexName(index), em) + 0.5 * em : 0
}

/**
 * Returns the width that a column needs for its text, or 0 if it has none.
 * @param {Column} column
 * @param {number} label  LONGEST_LABEL or SHORTEST_LABEL.
 * @param {LogView} view
 * @param {AvailableSpace} space
 */
function measureColumnText({ from, to, hidden }, label, view, space) {
  const { em, measure } = space
  if (hidden) return 0
  const isSnapshotRange = from < to
  if (isSnapshotRange) return measure(indexName(from, to), em) + em

  const cells = view.nodes.filter(({ log }) => log.at(to)).map(node => buildLogCell(node, to, view.commits))
  const cellWidths = cells.map(({ term, labels }) => measureCell(labels.at(label) ?? '', term, space))
  if (listViolatedIndexes(view).includes(to)) cellWidths.push(measureCell(MISSING_LABELS[0], 0, space))
  return Math.min(MAX_COLUMN_WIDTH * em, Math.max(0, ...cellWidths))
}

/**
 * Returns the width of a cell without its text.
 * @param {number} term  The cell's term, or 0 if it shows none.
 * @param {AvailableSpace} space
 */
function measureCellFrame(term, { em, measure }) {
  const termWidth = term ? measure(termName(term), BOLD_FONT_SCALE * em, /* weight */ 700) + TERM_GAP * em : 0
  return CELL_PADDING * em + termWidth
}

/**
 * @param {string} text
 * @param {number} term  The cell's term, or 0 if it shows none.
 * @param {AvailableSpace} space
 */
const measureCell = (text, term, space) =>
  measureCellFrame(term, space) + space.measure(text, TEXT_FONT_SCALE * space.em)

/**
 * Returns the longest label that fits in a cell beside the term. If none fits, it returns the shortest one, to be shown
 * truncated, or an empty string.
 * @param {string[]} labels  The labels, from longest to shortest.
 * @param {number} term  The cell's term, or 0 if it shows none.
 * @param {number} cellWidth
 * @param {AvailableSpace} space
 */
function fitLabel(labels, term, cellWidth, space) {
  const { em, measure } = space
  const roundingTolerance = 0.01
  const room = cellWidth - measureCellFrame(term, space) + roundingTolerance
  const fitting = labels.find(label => measure(label, TEXT_FONT_SCALE * em) <= room)
  if (fitting !== undefined) return fitting

  // A truncated label is useful only if several characters remain.
  return room > 3 * em ? labels[labels.length - 1] : ''
}

/**
 * Reports whether the outline of a violated cell continues into another row, so that the two cells share it.
 * @param {GridCell} cell
 * @param {LogTable['rows'][number]|undefined} row  The row above or below the cell.
 */
export const sharesOutline = ({ from, to }, row) =>
  Boolean(row?.cells.some(other => other.isViolated && other.from === from && other.to === to))
