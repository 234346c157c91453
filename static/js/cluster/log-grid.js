/**
 * <rp-logs>: the logs of all nodes at the cursor, index under index, and what leaders know of them. Its property
 * `model` is what <rp-diagram> is given; what is done to it, it announces by the same events, rp-select and
 * rp-menu, and by rp-why: {target, title} asks how an entry came to its place.
 *
 * @typedef {import('../diagram/diagram.js').DiagramModel} DiagramModel
 * @typedef {import('../model/journal.js').Journal} Journal
 * @typedef {import('./log-events.js').LogChange} LogChange
 * @typedef {import('./log-events.js').Place} Place
 * @typedef {DiagramModel & {told?: number}} LogModel  told: the event that the caption tells of, else the cursor's
 */
import { atNextFrame, emit, html, measure } from '../diagram/elements.js'
import { standing } from '../model/membership.js'
import { nodeName } from '../model/names.js'
import { drawKey, drawTable } from './log-drawing.js'
import { decisiveCells, explainedCells, logChange } from './log-events.js'
import { fittedTable } from './log-fit.js'
import { watchCells } from './log-keys.js'

export class LogGrid extends HTMLElement {
  /** @type {LogModel | null} */
  #model = null
  #drawSoon = atNextFrame(this, () => this.#draw())
  /** The index that was asked for, 0 for the end of the logs. */
  #from = 0
  #size = { width: 0, em: 0 }
  /** @type {{seq: number, change: LogChange | null, decisive: Place[]}} what the event did that is told of */
  #told = { seq: -1, change: null, decisive: [] }
  /** @type {{events?: Set<number>, places: (Place & {seq: number})[]}} what the explanation on show rests on */
  #why = { places: [] }
  /** @type {import('./log-layout.js').LogTable | null} */
  #shown = null
  #key = html('p', { class: 'lg-key' })
  #table = html('table', { role: 'grid', 'aria-label': 'Logs' })
  #resized = new ResizeObserver(() => {
    const em = parseFloat(getComputedStyle(this).fontSize)
    const width = this.#key.clientWidth
    if (width === this.#size.width && em === this.#size.em) return
    this.#size = { width, em }
    this.#draw()
  })

  connectedCallback() {
    if (Object.hasOwn(this, 'model')) {
      // It was given before this module had come.
      const { model } = this
      Reflect.deleteProperty(this, 'model')
      this.model = model
    }
    if (!this.#table.isConnected) {
      this.append(this.#key, this.#table)
      watchCells(this.#table)
      this.#table.addEventListener('click', e => this.#press(e))
      this.#table.addEventListener('contextmenu', e => this.#press(e))
      this.#table.addEventListener('keydown', e => {
        if (e.key === 'Enter') this.#press(e)
      })
    }
    this.#resized.observe(this)
    this.#resized.observe(this.#key) // it grows with the type
  }

  disconnectedCallback() {
    this.#resized.disconnect()
  }

  /** @param {LogModel | null} model */
  set model(model) {
    if (model?.journal !== this.#model?.journal) {
      this.#from = 0
      this.#told.seq = -1
    }
    this.#model = model
    this.#drawSoon()
  }

  get model() {
    return this.#model
  }

  #draw() {
    const model = this.#model
    if (!model || !this.#size.width) return
    const { journal, cursor, selection } = model
    const state = journal.at(cursor)
    const nodes = state.nodes.slice(1)
    const standings = nodes.map(n => standing(journal, state, n))
    const view = { nodes, from: this.#from, ...this.#events(model) }
    const table = fittedTable(view, { ...this.#size, measure, standings })
    this.#from = table.from
    this.#shown = table
    drawTable(this.#table, table, { nodes, standings, selected: selection?.kind === 'node' ? selection.id : 0 })
    drawKey(this.#key, table)
  }

  /** What the last event did, and what decided it or the events of the explanation. @param {LogModel} model */
  #events({ journal, cursor, told = cursor, why }) {
    if (this.#told.seq !== told) {
      const event = told > 0 ? journal.event(told) : null
      this.#told = {
        seq: told,
        change: event && logChange(event, journal),
        decisive: event ? decisiveCells(event, journal) : [],
      }
    }
    if (!why) return this.#told
    if (this.#why.events !== why) this.#why = { events: why, places: explainedCells(why, journal) }
    return { change: this.#told.change, decisive: this.#why.places.filter(({ seq }) => seq <= cursor) }
  }

  /** What a click, or Enter, on a cell asks for. @param {Event} e */
  #press(e) {
    const cell = e.target instanceof Element && e.target.closest('th, td')
    if (!(cell instanceof HTMLTableCellElement) || !this.#shown || !this.#model) return
    const { columns, rows } = this.#shown
    const row = rows[/** @type {HTMLTableRowElement} */ (cell.parentElement).rowIndex - 1]
    const column = columns[cell.cellIndex - 1]
    const place = row?.cells[cell.cellIndex - 1]
    if (e.type === 'contextmenu' && (place || !row)) return
    e.preventDefault()
    if (place?.kind === 'hidden') this.#open(place)
    else if (!row && column?.hidden) this.#open(column)
    else if (row) announce(cell, row.id, place)
  }

  /** Shows entries that were left out, those first that are nearest to what is shown. @param {import('./log-columns.js').Column} hidden */
  #open({ from, to }) {
    const shown = this.#shown?.columns.filter(column => !column.hidden) ?? []
    const later = from > shown[shown.length - 1].to
    this.#from = later ? from : Math.max(from, to - shown.length + 1)
    this.#draw()
  }
}

/** @param {HTMLElement} cell @param {number} id  of the node @param {import('./log-layout.js').GridCell} [place]  in its log, or else the node itself is meant */
function announce(cell, id, place) {
  const name = nodeName(id)
  if (!place) {
    emit(cell, 'rp-select', { kind: 'node', id })
    emit(cell, 'rp-menu', { kind: 'node', id, anchor: cell.getBoundingClientRect(), element: cell })
  } else if (place.kind === 'entry' || place.kind === 'snapshot') {
    const title =
      place.kind === 'entry' ? `entry ${place.to} of ${name} is there` : `${name} has a snapshot up to ${place.to}`
    emit(cell, 'rp-why', { target: { entry: id, index: place.to }, title })
  }
}

customElements.define('rp-logs', LogGrid)
