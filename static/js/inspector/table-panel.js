// The table panel, which shows each section's trace table in the format of the raftengine library's documentation.

import { copyToClipboard } from '../app/sharing/clipboard.js'
import { h } from '../components/vdom.js'
import { renderPanelHeading } from '../components/side-panel.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { TraceTableBuilder } from '../model/trace-table/trace-table.js'
import { traceTableLegend } from '../model/trace-table/trace-table-legend.js'
import { LEGEND } from '../model/schema/schema-legend.js'
import { nodeName } from '../model/text/names.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { TraceTable } from '../model/trace-table/trace-table.js' */

/** The maximum number of rows to display per section. Copy and Export include all rows. */
const MAX_ROWS = 100
/** The number of those rows that are reserved for the current row and the ones after it. */
const ROWS_AHEAD = 20

const EMPTY_TEXT =
  'The trace table is empty. It gets a row for each message sent or handled, each role change, and each client request and response.'

/**
 * The width that the grid needs for its event numbers and for the three columns of each node, in
 * ems of the table's font.
 */
const EVENT_WIDTH = 4.5
const NODE_WIDTH = 17.5

/**
 * Renders a cell's text so that it wraps between its terms, and not at the hyphen in a term such as "li-2".
 * @param {string} text
 */
const renderTerms = text => text && text.split(' ').map((term, i) => [i > 0 && ' ', h('span', null, term)])

/**
 * Renders the legend of the columns and of the abbreviations that occur in a table.
 * @param {TraceTable} table
 */
function renderTableLegend(table) {
  const columns = traceTableLegend(table).map(({ name, description, entries }) => {
    const abbreviations = entries.map(({ short, meaning }) => [
      h('dt', { class: 'mono', translate: 'no' }, short),
      h('dd', null, meaning),
    ])
    return [h('p', null, h('strong', null, name), `: ${description}`), h('dl', { class: 'fields' }, abbreviations)]
  })

  return h(
    'details',
    { class: 'small table-legend', key: 'key' },
    h('summary', null, 'How to read this table'),
    h('p', null, 'Each row is an event. Click a row to go to that event.'),
    columns,
  )
}

/**
 * Renders the columns of a trace table and their headings. Each node has three columns.
 * @param {number[]} ids  The IDs of the nodes.
 */
function renderTableHead(ids) {
  const eventColumn = h('colgroup', null, h('col', { class: 'event-column' }))
  const nodeColumns = ids.map(() =>
    h('colgroup', null, h('col', { class: 'role-column' }), h('col', null), h('col', { class: 'delta-column' })),
  )

  const eventHeading = h('th', { scope: 'col', rowspan: 2 }, 'event')
  const nodeHeadings = ids.map(id => h('th', { scope: 'colgroup', colspan: 3 }, nodeName(id)))
  const columnHeadings = ids.map(() =>
    LEGEND.map(({ name, description }) => h('th', { scope: 'col', title: description }, name)),
  )
  const head = h('thead', null, h('tr', null, eventHeading, nodeHeadings), h('tr', null, columnHeadings))
  return [eventColumn, nodeColumns, head]
}

/**
 * Renders the role, the operation and the changes of node `id` in a row.
 * @param {TraceTable['rows'][number]} row
 * @param {number} id
 */
function renderNodeCells(row, id) {
  const isActing = row.node === id
  const delta = row.deltas[id - 1]
  return [
    h('td', { class: isActing ? 'acting' : 'inactive', 'data-node': nodeName(id) }, row.roles[id - 1]),
    h('td', { class: isActing ? 'op' : 'op inactive' }, isActing ? renderTerms(row.op) : ''),
    h('td', { class: delta ? 'delta' : 'delta inactive', 'data-node': nodeName(id) }, renderTerms(delta)),
  ]
}

class TablePanel extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'comparedBranch')

  /** The number of the displayed section, or 0 to follow the cursor. */
  section = 0
  /** The conditions for which the layout was last chosen. */
  #layoutKey = ''
  /** The cursor position at which the current row was last scrolled into view. */
  #scrolledCursor = -1
  /** @type {TraceTableBuilder|null} */
  #tableBuilder = null
  #onResize = () => this.refresh()

  connectedCallback() {
    super.connectedCallback()
    addEventListener('resize', this.#onResize)
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    removeEventListener('resize', this.#onResize)
  }

  /**
   * Returns the trace tables of a journal, processing only the events added since the last call.
   * @param {Journal} journal
   */
  #buildTables(journal) {
    if (this.#tableBuilder?.journal !== journal) this.#tableBuilder = new TraceTableBuilder(journal)
    this.#tableBuilder.read()
    return this.#tableBuilder.sections
  }

  render() {
    return [renderPanelHeading(this.app, 'Trace table'), this.#renderContent()]
  }

  /** Renders the table of the displayed section, with its controls and its legend. */
  #renderContent() {
    const { branch } = this.app.store
    if (!branch) return []
    const tables = this.#buildTables(branch.journal)
    const isEmpty = tables.every(table => table.rows.length === 0)
    if (isEmpty) return [h('p', { class: 'muted' }, EMPTY_TEXT)]

    const table = this.#chooseTable(tables)
    const sectionSelect = tables.length > 1 ? this.#renderSectionSelect(tables) : h('span', { class: 'grow' })
    const copy = () => void this.#copyTable(table)
    const copyButton = h('button', { class: 'btn', title: 'Copy all columns', onclick: copy }, 'Copy')
    const limitNote = `Showing ${MAX_ROWS} rows near the current event. Copy and Export include all ${table.rows.length}.`

    return [
      h('div', { class: 'row panel-header' }, sectionSelect, copyButton),
      table.title && h('h3', null, table.title),
      table.omitted && h('p', { class: 'muted' }, 'The scenario omits the rows of this section.'),
      renderTableLegend(table),
      this.#renderTable(table),
      table.rows.length > MAX_ROWS && h('p', { class: 'small muted' }, limitNote),
    ]
  }

  /**
   * Returns the table of the section that the user chose, or else of the section at the cursor.
   * @param {TraceTable[]} tables
   */
  #chooseTable(tables) {
    if (this.section > 0) return tables[Math.min(this.section, tables.length) - 1]
    return tables.findLast(table => table.first <= this.state.cursor) ?? tables[0]
  }

  /**
   * Renders the list of sections, which are numbered from 1. The value 0 follows the cursor.
   * @param {TraceTable[]} tables
   */
  #renderSectionSelect(tables) {
    const onchange = (/** @type {any} */ event) => {
      this.section = Number(event.currentTarget.value)
      this.refresh()
    }
    const options = tables.map(({ title }, i) =>
      h('option', { value: String(i + 1) }, `${i + 1} · ${title || 'Before the first section'}`),
    )
    return h(
      'select',
      { class: 'grow', 'aria-label': 'Section', '.value': String(this.section), onchange },
      h('option', { value: '0' }, 'Current section'),
      options,
    )
  }

  /**
   * Renders at most MAX_ROWS rows of a table, around the cursor.
   * @param {TraceTable} table
   */
  #renderTable(table) {
    const { cursor } = this.state
    const ids = Array.from({ length: table.nodes }, (_, i) => i + 1)
    const currentRow = table.rows.findLastIndex(row => row.event <= cursor)
    const end = Math.min(table.rows.length, currentRow + ROWS_AHEAD)
    const first = Math.max(0, end - MAX_ROWS)

    const rows = table.rows.slice(first, first + MAX_ROWS).map((row, i) => {
      const isCurrent = first + i === currentRow
      const props = {
        key: first + i,
        class: `${isCurrent ? 'current' : ''} ${row.event > cursor ? 'later' : ''}`,
        'aria-current': isCurrent ? 'true' : null,
        onclick: () => this.app.seek(row.event),
      }
      const link = h('button', { class: 'link tabular-nums', 'aria-label': `Go to event ${row.event}` }, row.event)
      const cells = ids.map(id => renderNodeCells(row, id))
      return h('tr', props, h('th', { scope: 'row' }, link), cells)
    })

    const body = h('tbody', null, rows)
    return h('table', { class: 'trace', 'aria-label': 'Trace table', translate: 'no' }, renderTableHead(ids), body)
  }

  /** Shows the table as a grid if the columns of all nodes fit, and otherwise as a list. */
  #chooseLayout() {
    const table = this.querySelector('table')
    const nodes = this.querySelectorAll('th[scope="colgroup"]').length
    const key = [nodes, innerWidth, innerHeight, this.state.comparedBranch].join()
    if (!table || key === this.#layoutKey) return
    this.#layoutKey = key

    const wasGrid = this.classList.contains('trace-grid')
    // The playground widens its side column for a grid, so the available width is known only while the class is set.
    this.classList.add('trace-grid')
    const em = parseFloat(getComputedStyle(table).fontSize)
    const isGrid = this.clientWidth >= (EVENT_WIDTH + nodes * NODE_WIDTH) * em
    this.classList.toggle('trace-grid', isGrid)

    // The rows move when the layout changes, so the current one must be scrolled into view again.
    if (isGrid !== wasGrid) this.#scrolledCursor = -1
  }

  refresh() {
    super.refresh()
    this.#chooseLayout()

    const { cursor } = this.state
    if (cursor === this.#scrolledCursor) return
    this.#scrolledCursor = cursor
    requestAnimationFrame(() => this.querySelector('tr.current')?.scrollIntoView({ block: 'nearest' }))
  }

  /** @param {TraceTable} table */
  async #copyTable(table) {
    const isCopied = await copyToClipboard(formatTsv(table))
    if (isCopied) this.app.showToast('Copied the table as tab-separated text.')
    else this.app.showToast('The browser blocked clipboard access, so the table was not copied.', 'warn')
  }
}
defineComponent('rp-table', TablePanel)

/**
 * Formats a table as tab-separated text with a header row.
 * @param {TraceTable} table
 * @returns {string}
 */
function formatTsv(table) {
  const ids = (table.rows[0]?.roles ?? []).map((_, i) => i + 1)
  const head = ids.flatMap(id => [`${nodeName(id)} Role`, `${nodeName(id)} Op`, `${nodeName(id)} Delta`])
  const rows = table.rows.map(row =>
    ids.flatMap(id => [row.roles[id - 1], row.node === id ? row.op : '', row.deltas[id - 1]]),
  )
  return [head, ...rows].map(cells => cells.join('\t')).join('\n') + '\n'
}
