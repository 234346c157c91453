// The table panel, which shows each section's trace table in the format of the raftengine library's documentation.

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
  return h(
    'details',
    { class: 'small table-legend', key: 'key' },
    h('summary', null, 'How to read this table'),
    h('p', null, 'Each row is an event. Click a row to go to that event.'),
    traceTableLegend(table).map(({ name, description, entries }) => [
      h('p', null, h('strong', null, name), `: ${description}`),
      h(
        'dl',
        { class: 'fields' },
        entries.map(({ short, meaning }) => [
          h('dt', { class: 'mono', translate: 'no' }, short),
          h('dd', null, meaning),
        ]),
      ),
    ]),
  )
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

  #renderContent() {
    const { branch } = this.app.store
    if (!branch) return []
    const { journal } = branch
    const all = this.#buildTables(journal)
    if (all.every(table => table.rows.length === 0)) {
      return [
        h(
          'p',
          { class: 'muted' },
          'The trace table is empty. It gets a row for each message sent or handled, each role change, and each client request and response.',
        ),
      ]
    }
    const { cursor } = this.state
    const at =
      this.section > 0
        ? this.section - 1
        : Math.max(
            0,
            all.findLastIndex(table => table.first <= cursor),
          )
    const table = all[Math.min(at, all.length - 1)]
    return [
      h(
        'div',
        { class: 'row panel-header' },
        all.length > 1
          ? h(
              'select',
              {
                class: 'grow',
                'aria-label': 'Section',
                '.value': String(this.section),
                onchange: (/** @type {any} */ event) => {
                  this.section = Number(event.currentTarget.value)
                  this.refresh()
                },
              },
              h('option', { value: '0' }, 'Current section'),
              all.map((section, i) =>
                h('option', { value: String(i + 1) }, `${i + 1} · ${section.title || 'Before the first section'}`),
              ),
            )
          : h('span', { class: 'grow' }),
        h('button', { class: 'btn', title: 'Copy all columns', onclick: () => void this.#copyTable(table) }, 'Copy'),
      ),
      table.title && h('h3', null, table.title),
      table.omitted && h('p', { class: 'muted' }, 'The scenario omits the rows of this section.'),
      renderTableLegend(table),
      this.#renderTable(table, table.nodes, cursor),
      table.rows.length > MAX_ROWS &&
        h(
          'p',
          { class: 'small muted' },
          `Showing ${MAX_ROWS} rows near the current event. Copy and Export include all ${table.rows.length}.`,
        ),
    ]
  }

  /**
   * @param {TraceTable} table
   * @param {number} nodes
   * @param {number} cursor
   */
  #renderTable(table, nodes, cursor) {
    const ids = Array.from({ length: nodes }, (_, i) => i + 1)
    const currentRow = table.rows.findLastIndex(row => row.event <= cursor)
    const first = Math.max(0, Math.min(table.rows.length - MAX_ROWS, currentRow - MAX_ROWS + 20))
    return h(
      'table',
      { class: 'trace', 'aria-label': 'Trace table', translate: 'no' },
      h('colgroup', null, h('col', { class: 'event-column' })),
      ids.map(() =>
        h('colgroup', null, h('col', { class: 'role-column' }), h('col', null), h('col', { class: 'delta-column' })),
      ),
      h(
        'thead',
        null,
        h(
          'tr',
          null,
          h('th', { scope: 'col', rowspan: 2 }, 'event'),
          ids.map(id => h('th', { scope: 'colgroup', colspan: 3 }, nodeName(id))),
        ),
        h(
          'tr',
          null,
          ids.map(() => LEGEND.map(({ name, description }) => h('th', { scope: 'col', title: description }, name))),
        ),
      ),
      h(
        'tbody',
        null,
        table.rows.slice(first, first + MAX_ROWS).map((row, i) => {
          const now = first + i === currentRow
          return h(
            'tr',
            {
              key: first + i,
              class: `${now ? 'current' : ''} ${row.event > cursor ? 'later' : ''}`,
              'aria-current': now ? 'true' : null,
              onclick: () => this.app.seek(row.event),
            },
            h(
              'th',
              { scope: 'row' },
              h('button', { class: 'link tabular-nums', 'aria-label': `Go to event ${row.event}` }, row.event),
            ),
            ids.map(id => [
              h('td', { class: row.node === id ? 'acting' : 'inactive', 'data-node': nodeName(id) }, row.roles[id - 1]),
              h('td', { class: row.node === id ? 'op' : 'op inactive' }, row.node === id ? renderTerms(row.op) : ''),
              h(
                'td',
                { class: row.deltas[id - 1] ? 'delta' : 'delta inactive', 'data-node': nodeName(id) },
                renderTerms(row.deltas[id - 1]),
              ),
            ]),
          )
        }),
      ),
    )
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
    await navigator.clipboard.writeText(formatTsv(table))
    this.app.showToast('Copied the table as tab-separated text.')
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
