/**
 * Defines <rp-logs>, a table of every node's log at the cursor, aligned by index. It takes the same `model` as
 * <rp-diagram> and emits rp-select and rp-open-menu, as well as rp-explain when the user asks about a cell, even an
 * empty one. If `groups` is set, the rows are grouped by the sides of a partition. It emits rp-logs-render after its
 * rows have changed, and rp-point-entry when the pointer or the focus reaches or leaves an entry. It shows log
 * comparisons if `reservedLanes` is set, or if the model has a `focusedMessage`.
 */
import { createFrameScheduler, emit, html, measureText } from '../diagram/elements.js'
import { nonVoterStatus } from '../model/text/member-status.js'
import { chooseLanes, insertLanes } from './comparison-lanes.js'
import { COMPARISON_FONT_SIZE, listComparedCells, measureVerdictColumn } from './draw-comparison.js'
import { findViolationMarks } from '../model/why/violation-marks.js'
import { describeOutline, getShownCommits, listOutlinedEntries, listShownProgress } from './log-marks.js'
import { listTableKey } from './log-key.js'
import { renderLogKey, renderLogTable, watchTableKeys } from './log-table.js'
import { computeLogChange } from './log-events.js'
import { fitLogTable } from './log-layout.js'
import { listNodeFacts, showsFacts } from './node-facts.js'
import { findQuorums } from './quorums.js'

/** @import { DiagramModel } from '../diagram/diagram.js' */
/** @import { State } from '../model/journal/types.js' */
/** @import { LaneLayout, Lanes } from './comparison-lanes.js' */
/** @import { Column } from './log-columns.js' */
/** @import { GridCell, LogTable } from './log-layout.js' */

export class LogGrid extends HTMLElement {
  /** @type {DiagramModel | null} */
  #model = null
  #scheduleDraw = createFrameScheduler(this, () => this.#draw())
  /** The first index that the user asked to see, or 0 to show the most important columns. */
  #startIndex = 0
  #size = { width: 0, em: 0 }
  /** @type {LogTable | null} */
  #layout = null
  /**
   * The inputs of the latest draw, which let the grid skip animation frames.
   * @type {unknown[]}
   */
  #drawInputs = []
  /**
   * The node IDs on each side of a partition, from top to bottom. It is read when `model` is set.
   * @type {number[][]}
   */
  groups = []
  /** The ID of the only node to show, or 0 to show all nodes. It is read when `model` is set. */
  onlyNode = 0
  /**
   * The lanes for which the view has reserved space. It is read when `model` is set.
   * @type {LaneLayout}
   */
  reservedLanes = ''
  #heading = html('b', { class: 'log-heading', 'aria-hidden': 'true' }, 'Logs')
  #key = html('p', { class: 'log-legend' })
  #table = html('table', { role: 'grid', 'aria-label': 'Logs' })
  #body = html('div', { class: 'log-body' }, this.#table)
  #resizeObserver = new ResizeObserver(() => {
    const em = parseFloat(getComputedStyle(this).fontSize)
    const width = this.#body.clientWidth
    if (width === this.#size.width && em === this.#size.em) return
    this.#size = { width, em }
    this.#draw()
  })

  connectedCallback() {
    if (Object.hasOwn(this, 'model')) {
      // The model was assigned before the element was upgraded, so assign it again through the setter.
      const { model } = this
      Reflect.deleteProperty(this, 'model')
      this.model = model
    }

    if (!this.#table.isConnected) {
      this.append(this.#heading, this.#key, this.#body)
      this.#watchTable()
    }

    this.#resizeObserver.observe(this)
    this.#resizeObserver.observe(this.#heading) // The heading's size changes with the font size.
  }

  /** Adds the table's listeners for the keyboard, the pointer and the focus. */
  #watchTable() {
    const table = this.#table
    watchTableKeys(table)

    table.addEventListener('click', event => this.#onActivate(event))
    table.addEventListener('contextmenu', event => this.#onActivate(event))
    table.addEventListener('keydown', event => {
      if (event.key === 'Enter') this.#onActivate(event)
    })

    for (const name of ['pointerover', 'focusin']) {
      table.addEventListener(name, event => this.#pointAt(event.target))
    }
    table.addEventListener('pointerleave', () => this.#pointAt(table.querySelector(':focus')))
    table.addEventListener('focusout', () => this.#pointAt(null))
  }

  disconnectedCallback() {
    this.#resizeObserver.disconnect()
  }

  /** @param {DiagramModel | null} model */
  set model(model) {
    if (model?.journal !== this.#model?.journal) this.#startIndex = 0
    this.#model = model
    this.#scheduleDraw()
  }

  get model() {
    return this.#model
  }

  /** Renders the table, unless nothing that it depends on has changed. */
  #draw() {
    const model = this.#model
    if (!model || !this.#size.width) return

    const { journal, cursor, selection, explanation, showsProgress, show = [] } = model
    const selected = selection?.kind === 'node' ? selection.id : 0
    const inputs = [
      journal,
      cursor,
      selected,
      explanation,
      showsProgress,
      model.conceals,
      model.narratesCommits,
      this.onlyNode,
      this.reservedLanes,
      model.focusedMessage,
      model.violations?.length,
      this.#size,
      this.#startIndex,
      this.groups.join(';'),
      JSON.stringify([model.quorumSelection, model.highlightedEntries, model.highlights, show]),
    ]
    const isUnchanged = inputs.every((input, i) => input === this.#drawInputs[i])
    if (isUnchanged) return

    this.#drawInputs = inputs
    this.#render(model, selected)
    emit(this, 'rp-logs-render', {})
  }

  /**
   * Lays out and renders the table and its key.
   * @param {DiagramModel} model
   * @param {number} selected  The ID of the selected node, or 0.
   */
  #render(model, selected) {
    const { journal, cursor, config, show = [] } = model
    const state = journal.at(cursor)
    const lanes = chooseLanes(this.onlyNode ? { journal, cursor } : model, this.reservedLanes, Boolean(model.conceals))
    const hasLanes = lanes.layout !== ''
    const nodes = this.#listShownNodes(state, lanes)
    const memberStatuses = nodes.map(node => nonVoterStatus(journal, state, node))

    const view = this.#buildView(model, nodes, lanes)
    const { width, em } = this.#size
    const scale = em / COMPARISON_FONT_SIZE
    const verdictWidth = hasLanes ? scale * measureVerdictColumn(width / scale) : 0
    const table = fitLogTable(view, { width: width - verdictWidth, em, measure: measureText, memberStatuses })
    this.#layout = table

    // An empty list keeps a node's row of facts, and null omits the row.
    const reservesFacts = this.reservedLanes && showsFacts(show)
    const factLists = listNodeFacts(nodes, model, { journal, state, config, progress: view.progress })
    const facts = factLists.map(list => (list.length > 0 || reservesFacts ? list : null))

    // The full table's height must be read before a pair of logs replaces it.
    const switchesToPair = !this.dataset.lanes && lanes.layout === 'pair'
    if (switchesToPair) this.style.setProperty('--logs-height', `${this.offsetHeight}px`)
    this.dataset.lanes = lanes.layout

    const groupStarts = hasLanes ? [] : this.groups.slice(1).map(group => group[0])
    const { shared } = findQuorums(model)
    const context = { nodes, memberStatuses, selected, groupStarts, facts, shared, hasLanes }
    renderLogTable(this.#table, table, context, lines => insertLanes(lines, lanes, table, this.#size))

    const outlineText = describeOutline(model)
    renderLogKey(this.#key, listTableKey(table, { nodes, isPartial: view.commits.isPartial, outlineText }))
  }

  /**
   * Collects what the table marks in the logs of `nodes`.
   * @param {DiagramModel} model
   * @param {State['nodes']} nodes
   * @param {Lanes} lanes
   */
  #buildView(model, nodes, { layout, comparisons }) {
    const { journal, cursor } = model
    const hasLanes = layout !== ''
    return {
      nodes,
      commits: getShownCommits(model),
      progress: listShownProgress(model, hasLanes || Boolean(model.comparison)),
      violated: findViolationMarks(model),
      from: this.#startIndex,
      change: cursor > 0 ? computeLogChange(journal.event(cursor), journal) : null,
      decisive: [...listComparedCells(comparisons), ...listOutlinedEntries(model, hasLanes)],
    }
  }

  /**
   * Returns the nodes in the order of their rows. A partition groups the rows by side, unless
   * they show a log comparison.
   * @param {State} state
   * @param {Lanes} lanes
   */
  #listShownNodes({ nodes }, { layout, comparisons }) {
    if (this.onlyNode) return [nodes[this.onlyNode]]
    if (layout === 'pair') return [nodes[comparisons[0].message.from], nodes[comparisons[0].message.to]]
    if (layout) return nodes.slice(1)
    /** @param {{id: number}} node */
    const groupOf = ({ id }) => this.groups.findIndex(group => group.includes(id))
    return nodes.slice(1).sort((a, b) => groupOf(a) - groupOf(b))
  }

  /** @param {EventTarget | null} target  The part of the table that has the pointer or the focus. */
  #pointAt(target) {
    const cell = target instanceof Element ? target.closest('td') : null
    const row = this.#layout?.rows.find(({ id }) => `${id}` === cell?.parentElement?.dataset.row)
    const gridCell = cell?.matches('.log-entry') ? row?.cells[cell.cellIndex - 1] : undefined
    emit(this, 'rp-point-entry', { entry: row && gridCell ? { node: row.id, index: gridCell.to } : null })
  }

  /**
   * Handles a click, a context menu request or the Enter key on a cell.
   * @param {Event} event
   */
  #onActivate(event) {
    const cell = event.target instanceof Element && event.target.closest('th, td')
    if (!(cell instanceof HTMLTableCellElement) || !this.#layout || !this.#model) return

    // The row of indexes has no `row`, and the header at the start of a row has no `column` or `gridCell`.
    const { columns, rows } = this.#layout
    const row = rows.find(({ id }) => `${id}` === cell.parentElement?.dataset.row)
    const column = columns[cell.cellIndex - 1]
    const gridCell = row?.cells[cell.cellIndex - 1]
    const isRowHeader = row && !gridCell
    if (event.type === 'contextmenu' && !isRowHeader) return
    event.preventDefault()

    // The events would be taken for the current branch, so the other branch of a comparison emits none.
    const isOtherBranch = this.#model.comparison?.isCurrent === false
    if (gridCell?.kind === 'hidden') this.#revealColumns(gridCell)
    else if (!row && column?.hidden) this.#revealColumns(column)
    else if (row && !isOtherBranch) emitCellEvent(cell, row.id, gridCell)
  }

  /**
   * Pages the table to a hidden range of entries. Paging past the end of the logs returns to the default columns.
   * @param {Column} hidden
   */
  #revealColumns({ from, to }) {
    const shown = this.#layout?.columns.filter(column => !column.hidden) ?? []
    const isEarlier = to < shown[0].from
    const reachesEnd = this.#startIndex > 0 && !isEarlier && to - from < shown.length
    // A page may have one column fewer than the current view, because it can have a hidden column on each side.
    const pageSize = Math.max(1, this.#startIndex ? shown.length : shown.length - 1)

    if (reachesEnd) this.#startIndex = 0
    else if (isEarlier) this.#startIndex = Math.max(from, to - pageSize + 1)
    else this.#startIndex = from
    this.#draw()
  }
}

/**
 * @param {HTMLElement} cell
 * @param {number} id  The ID of the node whose row was activated.
 * @param {GridCell} [gridCell]  The activated log cell. If omitted, the node's actions are shown.
 */
function emitCellEvent(cell, id, gridCell) {
  if (!gridCell) {
    emit(cell, 'rp-select', { kind: 'node', id })
    emit(cell, 'rp-open-menu', { kind: 'node', id })
    return
  }
  const index = gridCell.kind === 'empty' ? gridCell.from : gridCell.to
  emit(cell, 'rp-explain', { target: { entry: id, index } })
}

customElements.define('rp-logs', LogGrid)
