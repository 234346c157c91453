/**
 * Lays out the logs of all nodes as a table with one row per node and one column per index, and fits the table to
 * the available width.
 *
 * @typedef {import('../model/types.js').NodeState} NodeState
 * @typedef {import('./log-cell.js').LogCell} LogCell
 * @typedef {import('./log-cell.js').EntryChange} EntryChange
 * @typedef {import('./log-columns.js').Column} Column
 * @typedef {import('./log-events.js').LogChange} LogChange
 * @typedef {import('./log-events.js').LogPosition} LogPosition
 * @typedef {import('./log-cell.js').IndexMarker} IndexMarker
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
 * @property {boolean} committed
 * @property {boolean} unflushed  Whether the entry has not been flushed to disk yet.
 * @property {EntryChange} change
 * @property {boolean} decided  Whether the entry at this index, or its absence, determined the outcome of the
 *   current event.
 * @property {(IndexMarker & {at: number})[]} marks  The matchIndex and nextIndex markers under the cell. `at` is
 *   the horizontal position within the cell, from 0 to 1.
 *
 * @typedef {{columns: Column[], rows: {id: number, cells: GridCell[]}[], leaders: NodeState[]}} LogTable
 *
 * @typedef {object} LogView
 * @property {NodeState[]} nodes
 * @property {NodeState[]} [members]  The nodes that have not left the cluster.
 * @property {number} maxColumns  The number of columns that fit.
 * @property {number} from  The first index to show, or 0 to show the end of the logs.
 * @property {LogChange | null} [change]
 * @property {LogPosition[]} [decisive]
 * @property {(labels: string[], term: number, width: number) => string} fit  Returns the longest label that fits in
 *   a cell that is `width` columns wide and also shows the term number. A `term` of 0 means that no term is shown.
 */

import { nodeName } from '../model/names.js'
import {
  describeLogCell,
  describeMarker,
  findLeaders,
  buildLogCell,
  markersForNode,
  snapshotLabels,
} from './log-cell.js'
import { selectColumns } from './log-columns.js'

/** The suffix that each kind of change adds to a cell's screen reader label. @type {Record<EntryChange, string>} */
const CHANGE_SUFFIXES = { new: ', new', committed: ', newly committed', gone: '', '': '' }

/** @param {NodeState[]} nodes */
const logsOf = nodes => nodes.map(({ log }) => log)

/** Lays out the log table for a fixed number of columns. @internal @param {LogView} view @returns {LogTable} */
export function layoutLogTable(view) {
  const { nodes, maxColumns, from, members = nodes } = view
  const columns = selectColumns(logsOf(nodes), maxColumns, from, logsOf(members))
  const leaders = findLeaders(nodes)
  return { columns, leaders, rows: nodes.map(n => ({ id: n.id, cells: layoutRowCells(n, columns, leaders, view) })) }
}

/**
 * @param {NodeState} node
 * @param {Column[]} columns
 * @param {NodeState[]} leaders
 * @param {LogView} view
 * @returns {GridCell[]}
 */
function layoutRowCells(node, columns, leaders, view) {
  const marks = markersForNode(leaders, node.id)
  /** @type {GridCell[]} */
  const cells = []
  for (const column of columns) {
    const last = cells.at(-1)
    if (last?.kind === 'snapshot' && column.to <= node.log.snapshotIndex) {
      last.to = column.to
      last.span++
    } else cells.push(layoutCell(node, column, view))
  }
  for (const cell of cells) {
    if (cell.kind === 'snapshot') cell.text = view.fit(snapshotLabels(node.log), 0, rangeWidthInColumns(columns, cell))
    cell.marks = marks
      .filter(({ index }) => index >= cell.from && index <= cell.to)
      .map(mark => ({ ...mark, at: markerOffset(cell, columns, mark) }))
    cell.name = [cell.name, ...cell.marks.map(describeMarker)].join(', ')
  }
  return cells
}

/** The width of a column that stands for omitted entries, as a fraction of a normal column's width. */
export const HIDDEN_COLUMN_RATIO = 0.5

/**
 * @param {Column[]} columns
 * @param {{from: number, to: number}} range
 * @returns {number} the width of the index range, in columns
 */
const rangeWidthInColumns = (columns, { from, to }) =>
  columns.reduce(
    (sum, column) => (column.from >= from && column.to <= to ? sum + (column.hidden ? HIDDEN_COLUMN_RATIO : 1) : sum),
    0,
  )

/** @param {GridCell} cell @param {Column[]} columns @param {IndexMarker} mark @returns {number} */
function markerOffset({ from, span }, columns, { sign, index }) {
  const first = columns.findIndex(column => column.from === from)
  const markerColumn = columns.findIndex(column => index <= column.to)
  const { to, hidden } = columns[markerColumn]
  const within = hidden ? { match: 0.25, next: 0.75 } : { match: index === to ? 1 : 0.5, next: 0.5 }
  return (markerColumn - first + within[sign]) / span
}

/** @param {NodeState} node @param {Column} column @param {LogView} view @returns {GridCell} */
function layoutCell(node, { from, to, hidden }, { change, decisive = [], fit }) {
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
    committed: true,
    unflushed: false,
    change: '',
    decided: decisive.some(position => position.node === node.id && position.index >= from && position.index <= to),
    marks: [],
  }
  if (to <= log.snapshotIndex)
    return { ...cell, kind: 'snapshot', term: log.snapshotTerm, name: `${name}, ${snapshotLabels(log)[0]}` }
  if (hidden && from <= log.lastIndex)
    return {
      ...cell,
      kind: 'hidden',
      text: '…',
      name: `${name}, entries ${from} to ${Math.min(to, log.lastIndex)}, not shown`,
    }
  const changed = change?.node === node.id ? change : null
  if (from > log.lastIndex) {
    const removed = !hidden && changed?.before.at(from)
    return removed
      ? { ...cell, change: 'gone', term: removed[0], name: `${name}, entry ${from}, term ${removed[0]}, removed` }
      : cell
  }
  const entry = buildLogCell(node, from)
  const { term, committed, unflushed } = entry
  const entryChange = changed ? classifyChange(changed, from) : ''
  const text = fit(entry.labels, term, 1)
  const label = `${name}, ${describeLogCell(entry)}${CHANGE_SUFFIXES[entryChange]}`
  return { ...cell, kind: 'entry', term, text, committed, unflushed, change: entryChange, name: label }
}

/** @param {LogChange} change  The change to this node's log. @param {number} index @returns {EntryChange} */
const classifyChange = ({ added, oldCommit, newCommit }, index) =>
  index >= added ? 'new' : index > oldCommit && index <= newCommit ? 'committed' : ''

/**
 * @typedef {object} TableSizing
 * @property {number} from  The first index shown, or 0 if the table follows the end of the logs.
 * @property {string[]} statusLabels  The status label beside each node's name, or '' for none.
 * @property {number} headerWidth  The width of the row header, in pixels.
 * @property {number} columnWidth  The width of an entry column, in pixels.
 *
 * @typedef {object} AvailableSpace
 * @property {number} width  The available width, in pixels.
 * @property {number} em  The font size, in pixels.
 * @property {(text: string, size: number, weight?: number) => number} measure  Returns the width of a text, in
 *   pixels.
 * @property {string[]} memberStatuses  Each node's non-voter status, or '' for a voter.
 */

/** The abbreviation of each non-voter status. @type {Record<string, string>} */
const STATUS_LABELS = { 'catching up': 'new', 'new node': 'new', learner: 'learner', 'left the cluster': 'left' }
/** The minimum table width at which status labels are shown, in em. */
const MIN_WIDTH_FOR_STATUS = 34

/** The font size of terms and node names, relative to the table's font size. */
const BOLD_FONT_SCALE = 1.1

/** The total horizontal padding of an entry cell and of a row header, in em. */
const CELL_PADDING = 1.4
const HEADER_PADDING = 3.9

/** The minimum width at which truncated entry text is still useful, in em. */
const MIN_TEXT_WIDTH = 2

/**
 * Computes how many columns fit. Columns get narrower on small screens so that several are always visible.
 * @param {number} width  The available width, in em. @returns {[preferred: number, compact: number]} the preferred column count, and a higher
 *   count for logs that would not otherwise fit
 */
function countColumns(width) {
  /** @param {number} columnWidth @param {number} maxCount */
  const countFitting = (columnWidth, maxCount) => Math.min(maxCount, Math.floor(width / columnWidth))
  const preferredCount = Math.max(2, countFitting(6.6, Infinity), countFitting(5.4, 4))
  return [preferredCount, Math.max(preferredCount, countFitting(4.4, 5), countFitting(3.4, 4))]
}

/**
 * @param {Omit<LogView, 'maxColumns' | 'fit'>} view
 * @param {AvailableSpace} space
 * @returns {LogTable & TableSizing}
 */
export function fitLogTable(view, { width, em, measure, memberStatuses }) {
  const members = view.nodes.filter((_, i) => memberStatuses[i] !== 'left the cluster')
  const statusLabels = memberStatuses.map(status => (width > MIN_WIDTH_FOR_STATUS * em && STATUS_LABELS[status]) || '')
  const nameWidths = view.nodes.map(
    ({ id, term }, i) =>
      measure(nodeName(id), BOLD_FONT_SCALE * em, 700) +
      measure(`t${term}`, em, 700) +
      (statusLabels[i] ? measure(statusLabels[i], em) + em / 2 : 0),
  )
  const headerWidth = HEADER_PADDING * em + Math.max(...nameWidths)
  /** @param {number} count @param {number} from */
  const buildTable = (count, from) => {
    const columnWidth = (width - headerWidth) / count
    /** @type {LogView['fit']} */
    const fit = (labels, term, columns) => {
      const left =
        columnWidth * columns - CELL_PADDING * em - (term && measure(`${term}`, BOLD_FONT_SCALE * em, 700) + 0.3 * em)
      return (
        labels.find(label => measure(label, em) <= left) ??
        (left > MIN_TEXT_WIDTH * em ? labels[labels.length - 1] : '')
      )
    }
    return {
      ...layoutLogTable({ ...view, members, from, maxColumns: count, fit }),
      from,
      statusLabels,
      headerWidth,
      columnWidth,
    }
  }
  const [preferredCount, compactCount] = countColumns((width - headerWidth) / em)
  const first = buildTable(preferredCount, view.from)
  const fitted =
    first.columns.some(({ hidden }) => hidden) && compactCount > preferredCount
      ? buildTable(compactCount, view.from)
      : first
  const atEnd = !fitted.columns[fitted.columns.length - 1].hidden
  return view.from && atEnd ? buildTable(compactCount, 0) : fitted
}
