/**
 * Renders the log table into the DOM, updating only the cells whose content has changed.
 *
 * @typedef {{
 *   key: string,
 *   span?: number,
 *   class: string,
 *   name?: string,
 *   createChildren: () => (Node | string)[],
 * }} CellSpec Describes a table cell. `key` changes whenever the content does, and `name` is an optional
 *   label for screen readers.
 * @typedef {{id: number, isLog: boolean, isLane?: boolean, cells: CellSpec[]}} TableLine  A row of the table. `id` is
 *   its node, or 0. A lane holds a log comparison.
 */

import { isUnknown } from '../model/journal/reported-state.js'
import { UNFLUSHED_SYMBOL } from '../diagram/symbols.js'
import { ROLE_ICONS, displayRole, nodeIconName } from '../diagram/node-header.js'
import { html, setText, svg } from '../diagram/elements.js'
import { indexName, nodeName, termName } from '../model/text/names.js'
import { describeNodeState, termColor } from '../model/text/format.js'
import { sharesOutline } from './log-layout.js'
import { abbreviateFact } from './node-facts.js'
import { isHidden } from '../model/teaching/hidden.js'
import { hasModifier } from '../model/input/modifier-keys.js'

/** @import { NodeState } from '../model/journal/types.js' */
/** @import { Column } from './log-columns.js' */
/** @import { KeyItem, KeySymbol } from './log-key.js' */
/** @import { GridCell, LogTable, ProgressMarks } from './log-layout.js' */
/** @import { Fact } from './node-facts.js' */

/**
 * @typedef {object} TableContext
 * @property {NodeState[]} nodes
 * @property {string[]} memberStatuses
 * @property {number} selected  The ID of the selected node, or 0.
 * @property {number[]} groupStarts  The ID of the first node below each partition line.
 * @property {(Fact[]|null)[]} facts  A node with facts has a second row for them.
 * @property {number[]} shared  The IDs of the nodes in both quorum outlines.
 * @property {boolean} hasLanes
 */

/**
 * Updates `element` in place to show the log table.
 * @param {HTMLTableElement} element
 * @param {LogTable} table
 * @param {TableContext} context
 * @param {(lines: TableLine[]) => TableLine[]} addLanes  Inserts the lanes of any log comparisons.
 */
export function renderLogTable(element, table, context, addLanes) {
  const { selected, groupStarts, shared } = context
  const lines = addLanes(buildLines(table, context))
  lines.forEach(({ id, isLog, isLane = false, cells }, i) => {
    const row = element.rows[i] ?? element.insertRow()
    renderRow(row, cells)
    row.dataset.row = `${id}`
    row.classList.toggle('log-lane', isLane)
    row.classList.toggle('selected', isLog && id === selected)
    row.classList.toggle('log-shared', isLog && shared.includes(id))
    row.classList.toggle('log-divided', isLog && groupStarts.includes(id))
  })
  while (element.rows.length > lines.length) element.deleteRow(-1)

  styleColumns(element, table)

  // The table needs one tab stop, which starts below the row of indexes.
  if (!element.querySelector('[tabindex="0"]')) element.rows[1].cells[0].tabIndex = 0
}

/**
 * Sets the widths of the table and its columns, and tints the indexes that have evidence of a violation.
 * @param {HTMLTableElement} element
 * @param {LogTable} table
 */
function styleColumns(element, { widths, headerWidth, violatedColumns, isNarrow }) {
  const [corner, ...indexCells] = element.rows[0].cells
  corner.style.width = `${headerWidth}px`
  indexCells.forEach((cell, i) => {
    cell.style.width = `${widths[i]}px`
    cell.classList.toggle('log-tinted', violatedColumns.includes(i))
  })

  const totalWidth = widths.reduce((sum, width) => sum + width, headerWidth)
  element.style.width = `${totalWidth}px`
  element.style.setProperty('--header-width', `${headerWidth}px`)
  element.classList.toggle('log-narrow', isNarrow)
}

/**
 * Returns the line of indexes, followed by each node's log and facts.
 * @param {LogTable} table
 * @param {TableContext} context
 */
function buildLines(table, { nodes, memberStatuses, groupStarts, facts, hasLanes }) {
  const { columns, rows, statusLabels, isNarrow } = table
  const corner = { key: 'index', class: '', createChildren: () => [html('span', {}, 'Index')] }
  /** @type {TableLine[]} */
  const lines = [{ id: 0, isLog: false, cells: [corner, ...columns.map(buildColumnHeader)] }]

  /**
   * Reports whether a lane, a row of facts or a partition line lies below row `i`.
   * @param {number} i
   */
  const hasGapBelow = i => hasLanes || facts[i] || groupStarts.includes(rows[i + 1]?.id)

  rows.forEach(({ id, cells, marks, isViolated }, i) => {
    const header = buildRowHeader(nodes[i], memberStatuses[i], statusLabels[i], marks)
    // A violation's outline continues only into the rows that touch this one.
    const above = hasGapBelow(i - 1) ? undefined : rows[i - 1]
    const below = hasGapBelow(i) ? undefined : rows[i + 1]
    const entries = cells.map(cell => buildEntryCell(cell, listViolationClasses(cell, table, above, below)))
    lines.push({ id, isLog: true, cells: [isViolated ? outlineName(header) : header, ...entries] })

    const ownFacts = facts[i]
    if (ownFacts) lines.push({ id, isLog: false, cells: [buildFactsCell(id, ownFacts, columns.length + 1, isNarrow)] })
  })
  return lines
}

/**
 * Renders the key to the fills and marks in the log table.
 * @param {HTMLElement} element
 * @param {KeyItem[]} items
 */
export function renderLogKey(element, items) {
  const key = items.map(({ text }) => text).join()
  if (element.dataset.key === key) return
  element.dataset.key = key
  element.replaceChildren(
    ...items.map(({ symbol, text }) => html('span', { class: `log-key-${symbol}` }, renderKeySymbol(symbol), text)),
  )
}

/**
 * Returns a symbol that the style sheet does not draw by itself, or ''.
 * @param {KeySymbol} symbol
 */
function renderKeySymbol(symbol) {
  if (symbol === 'match' || symbol === 'next') return html('i', { class: `log-${symbol}` })
  return symbol === 'unflushed' ? `${UNFLUSHED_SYMBOL} ` : ''
}

/**
 * Updates a table row in place so that existing cells keep their focus.
 * @param {HTMLTableRowElement} row
 * @param {CellSpec[]} cells
 */
function renderRow(row, cells) {
  while (row.cells.length > cells.length) {
    const last = row.cells[row.cells.length - 1]
    if (last === document.activeElement) row.cells[cells.length - 1].focus()
    last.remove()
  }

  cells.forEach((spec, i) => {
    if (!row.cells[i]) row.append(createCell(row.rowIndex, i))
    renderCell(row.cells[i], spec)
  })
}

/**
 * Creates an empty cell, which is a header if it is in the first row or column.
 * @param {number} rowIndex
 * @param {number} cellIndex
 */
function createCell(rowIndex, cellIndex) {
  if (rowIndex === 0) return html('th', { tabindex: -1, scope: 'col' })
  if (cellIndex === 0) return html('th', { tabindex: -1, scope: 'row' })
  return html('td', { tabindex: -1 })
}

/**
 * Replaces a cell's content if its key has changed.
 * @param {HTMLTableCellElement} cell
 * @param {CellSpec} spec
 */
function renderCell(cell, { key, span = 1, class: className, name, createChildren }) {
  if (cell.dataset.key === key) return
  cell.dataset.key = key
  cell.className = className
  cell.colSpan = span
  setText(cell, name ?? '', 'title')
  cell.replaceChildren(...createChildren())
  if (!name) return

  // Screen readers read the name instead of the visible parts.
  for (const part of cell.children) part.ariaHidden = 'true'
  cell.prepend(html('span', { class: 'visually-hidden' }, name))
}

/**
 * @param {Column} column
 * @returns {CellSpec}
 */
function buildColumnHeader({ from, to, hidden }) {
  const range = indexName(from, to)
  if (!hidden) return { key: range, class: '', createChildren: () => [range] }
  const name = `Show hidden entries: ${range}`
  return { key: name, class: 'log-more', name, createChildren: () => [html('span', {}, '‹›')] }
}

/**
 * Describes the cell with a node's role icon and name.
 * @param {NodeState} node
 * @param {string} memberStatus  The node's non-voter status, or '' for a voter.
 * @param {string} statusLabel  The abbreviated status to display, or '' if it does not fit.
 * @param {ProgressMarks} [marks]
 * @returns {CellSpec}
 */
function buildRowHeader(node, memberStatus, statusLabel, marks) {
  const caveat = isUnknown(node, 'log') ? ', log unknown' : ''
  const progress = marks ? `, matchIndex ${marks.match}, nextIndex ${marks.next}` : ''
  const name = `${nodeName(node.id)}, ${describeNodeState(node, memberStatus)}${caveat}${progress}`

  const icon = nodeIconName(node, memberStatus)
  const hasIcon = icon !== 'follower' || !isHidden('roles')
  return {
    key: [name, statusLabel, marks?.matchX, marks?.nextX].join(),
    class: `log-node ${displayRole(node)} t${termColor(node.term)}`,
    name,
    createChildren: () => [
      svg('svg', { viewBox: '-7 -7 14 14' }, svg('path', { class: icon, d: hasIcon ? ROLE_ICONS[icon] : '' })),
      html('b', {}, nodeName(node.id)),
      ...(statusLabel ? [html('span', { class: 'log-node-status' }, statusLabel)] : []),
      ...(marks ? [renderProgressMarks(marks)] : []),
    ],
  }
}

/**
 * Describes the cell that lists a node's facts across `span` columns.
 * @param {number} id
 * @param {Fact[]} facts
 * @param {number} span
 * @param {boolean} isNarrow
 * @returns {CellSpec}
 */
function buildFactsCell(id, facts, span, isNarrow) {
  const name = `${nodeName(id)}: ${facts.map(({ text }) => text).join('; ')}`
  /**
   * The word joiner keeps a line from ending in "N-".
   * @param {string} text
   */
  const format = text => (isNarrow ? abbreviateFact(text) : text).replaceAll('N-', 'N-\u2060')
  /** @param {Fact} fact */
  const renderFact = ({ text, tone }) => html('span', { class: tone ?? '', 'data-owner': nodeName(id) }, format(text))
  const createChildren = () => [html('p', {}, ...facts.map(renderFact))]
  return { key: [name, span, isNarrow].join(), span, class: 'log-facts', name, createChildren }
}

/**
 * Renders the line and the triangle, which lie in the gap below a row and take no space.
 * @param {ProgressMarks} marks
 */
function renderProgressMarks({ matchX, nextX }) {
  const element = html('span', { class: 'log-progress' })
  element.style.setProperty('--match-x', `${matchX}px`)
  element.style.setProperty('--next-x', `${nextX}px`)
  element.append(html('i', { class: 'log-match' }), html('i', { class: 'log-next' }))
  return element
}

/**
 * Marks a row header as part of a violation.
 * @param {CellSpec} header
 * @returns {CellSpec}
 */
const outlineName = header => ({
  ...header,
  key: `${header.key} violated`,
  class: `${header.class} log-violated-name`,
  name: `${header.name}, part of a violation`,
})

/**
 * @param {GridCell} cell
 * @param {LogTable} table
 * @param {LogTable['rows'][number]} [above]  The row that touches the cell's row from above, if there is one.
 * @param {LogTable['rows'][number]} [below]
 */
function listViolationClasses(cell, { columns, violatedColumns }, above, below) {
  const isTinted = violatedColumns.some(i => columns[i].from === cell.from && cell.span === 1)
  const outline = ['violated', sharesOutline(cell, above) && 'joins-above', sharesOutline(cell, below) && 'joins-below']
  return [isTinted && 'tinted', ...(cell.isViolated ? outline : [])]
}

/**
 * Describes one cell of a log.
 * @param {GridCell} cell
 * @param {(string|false)[]} extraClasses  Class names without their "log-" prefix. False values are skipped.
 * @returns {CellSpec}
 */
function buildEntryCell(cell, extraClasses) {
  const modifiers = [
    cell.kind,
    cell.status !== 'known' && cell.status,
    cell.change && 'changed',
    cell.change === 'gone' && 'removed',
    cell.decided && 'decisive',
    ...extraClasses,
  ]
  const classes = modifiers.filter(Boolean).map(name => `log-${name}`)

  const createChildren = () => {
    const showsTerm = cell.kind !== 'snapshot' && cell.term
    const term = showsTerm ? [html('b', {}, termName(cell.term))] : []
    return [html('span', { class: 'log-box' }, ...term, html('span', {}, cell.text))]
  }

  return {
    key: JSON.stringify([cell, extraClasses]),
    span: cell.span,
    class: [...classes, `t${termColor(cell.term)}`].join(' '),
    name: cell.name,
    createChildren,
  }
}

/** @type {Record<string, [columns: number, rows: number] | undefined>} */
const ARROW_KEY_STEPS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] }

/**
 * Makes the log table a single tab stop whose cells are navigated with the arrow keys.
 * @param {HTMLTableElement} table
 */
export function watchTableKeys(table) {
  table.addEventListener('keydown', event => {
    const { target, key } = event
    if (hasModifier(event) || !(target instanceof HTMLTableCellElement)) return
    const step = ARROW_KEY_STEPS[key]
    if (!step) return
    event.preventDefault()
    event.stopPropagation()

    const [columnStep, rowStep] = step
    const row = /** @type {HTMLTableRowElement} */ (target.parentElement)
    if (columnStep) {
      row.cells[target.cellIndex + columnStep]?.focus()
    } else {
      const nextRow = table.rows[row.rowIndex + rowStep]
      if (nextRow) cellAt(nextRow, columnOf(target))?.focus()
    }
  })

  table.addEventListener('focusin', ({ target }) => {
    const cells = /** @type {NodeListOf<HTMLElement>} */ (table.querySelectorAll('th, td'))
    for (const cell of cells) cell.tabIndex = cell === target ? 0 : -1
  })
}

/**
 * Returns the index of the first column that a cell occupies, allowing for snapshot cells that span several columns.
 * @param {HTMLTableCellElement} cell
 * @returns {number}
 */
const columnOf = cell => {
  let column = 0
  for (let before = cell.previousElementSibling; before; before = before.previousElementSibling) {
    column += /** @type {HTMLTableCellElement} */ (before).colSpan
  }
  return column
}

/**
 * @param {HTMLTableRowElement} row
 * @param {number} column
 */
const cellAt = (row, column) => [...row.cells].findLast(cell => columnOf(cell) <= column)
