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

/** Renders the legend of the columns and of the abbreviations that occur in a table. @param {TraceTable} table */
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
  static watchedKeys = stateKeys('cursor', 'revision', 'branch')

  /** The number of the displayed section, or 0 to follow the cursor. */
  section = 0
  /** Whether the table is expanded to show all columns, which widens the panel. */
  expanded = false
  /** The cursor position at which the current row was last scrolled into view. */
  #scrolledCursor = -1
  /** @type {TraceTableBuilder|null} */
  #tableBuilder = null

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
    if (all.every(table => table.rows.length === 0))
      return [
        h(
          'p',
          { class: 'muted' },
          'The trace table is empty. It gets a row for each message sent or handled, each role change, and each client request and response.',
        ),
      ]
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
        h(
          'button',
          {
            class: 'btn expand-table',
            title: 'Show all columns for every node',
            'aria-pressed': String(this.expanded),
            onclick: () => this.#toggleExpanded(),
          },
          'Wide',
        ),
      ),
      table.title && h('h3', null, table.title),
      table.omitted && h('p', { class: 'muted' }, 'The scenario omits the rows of this section.'),
      renderTableLegend(table),
      h(
        'div',
        { class: 'table-scroll', tabindex: '0', role: 'group', 'aria-label': 'Trace table' },
        this.#renderTable(table, table.nodes, cursor),
      ),
      table.rows.length > MAX_ROWS &&
        h(
          'p',
          { class: 'small muted' },
          `Showing ${MAX_ROWS} rows near the current event. Copy and Export include all ${table.rows.length}.`,
        ),
    ]
  }

  /** @param {TraceTable} table @param {number} nodes @param {number} cursor */
  #renderTable(table, nodes, cursor) {
    const ids = Array.from({ length: nodes }, (_, i) => i + 1)
    const currentRow = table.rows.findLastIndex(row => row.event <= cursor)
    const first = Math.max(0, Math.min(table.rows.length - MAX_ROWS, currentRow - MAX_ROWS + 20))
    return h(
      'table',
      { class: this.expanded ? 'trace' : 'trace compact', translate: 'no' },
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
              h('td', { class: row.node === id ? 'op' : 'op inactive' }, row.node === id ? row.op : ''),
              h(
                'td',
                { class: row.deltas[id - 1] ? 'delta' : 'delta inactive', 'data-node': nodeName(id) },
                row.deltas[id - 1],
              ),
            ]),
          )
        }),
      ),
    )
  }

  #toggleExpanded() {
    this.expanded = !this.expanded
    this.#scrolledCursor = -1
    this.classList.toggle('large', this.expanded)
    this.refresh()
  }

  refresh() {
    super.refresh()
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

/** Formats a table as tab-separated text with a header row. @param {TraceTable} table @returns {string} */
function formatTsv(table) {
  const ids = (table.rows[0]?.roles ?? []).map((_, i) => i + 1)
  const head = ids.flatMap(id => [`${nodeName(id)} Role`, `${nodeName(id)} Op`, `${nodeName(id)} Delta`])
  const rows = table.rows.map(row =>
    ids.flatMap(id => [row.roles[id - 1], row.node === id ? row.op : '', row.deltas[id - 1]]),
  )
  return [head, ...rows].map(cells => cells.join('\t')).join('\n') + '\n'
}
