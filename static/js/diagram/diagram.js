/**
 * <rp-diagram>: the run as a diagram of time and space, and the surface by which
 * it is played. Its property `model` is everything it shows; what is done to it,
 * it announces as events: rp-act, rp-seek, rp-select, rp-menu, rp-zoom.
 *
 * @typedef {import('../model/journal.js').Journal} Journal
 * @typedef {import('./layout.js').View} View
 * @typedef {import('./scene.js').Scene} Scene
 *
 * @typedef {object} DiagramModel
 * @property {Journal} journal
 * @property {number} cursor  the event that is looked at
 * @property {{kind: 'node'|'message'|'event', id: number} | null} [selection]
 * @property {Set<number> | null} [why]  events of the explanation on show
 * @property {'act'|'watch'|'look'} [may]  who only looks, at a recording, has no menus either
 * @property {boolean} [live]  the cursor follows the end
 * @property {boolean} [playing]  events go on by themselves
 * @property {{invariant: string, event: number}[]} [violations]
 * @property {{lemma: string, event: number}[]} [warnings]
 * @property {import('./metrics.js').RunConfig} [config]
 * @property {number | null} [virtualNow]  while time flows
 * @property {number | null} [clock]  the same as one reads it
 * @property {string} [name]  of the run, where there are two
 * @property {number} [mark]  an event at which two runs part
 */
import { pending } from '../model/pending.js'
import { atNextFrame, emit, html } from './elements.js'
import { watchGestures } from './gestures.js'
import { Handles } from './handles.js'
import { FoldButtons } from './fold-buttons.js'
import { HeaderButtons, aboutNodes } from './header-buttons.js'
import { MAGNIFIED, WORDLESS, ZOOMS } from './metrics.js'
import { watchRoving } from './roving.js'
import { watchRowClicks } from './row-clicks.js'
import { TOP } from './scene.js'
import { Folding } from './folding.js'
import { Following } from './following.js'
import { futureHeight, planFuture } from './future.js'
import { sightOf } from './layout.js'
import { Overlay } from './overlay.js'
import { BEYOND, Surface } from './surface.js'
import { Announcer } from './announcer.js'
import { Viewport } from './viewport.js'
import { watchZoom } from './zoom-gestures.js'

export class Diagram extends HTMLElement {
  /** @type {DiagramModel | null} */
  #model = null
  #zoom = 0
  #expanded = false
  #drawSoon = atNextFrame(this, () => this.#draw(true))
  /** @type {Folding | null} */
  #folding = null
  /** @type {Scene | null} */
  #scene = null
  /** @type {{top: number, bottom: number}} what is drawn */
  #drawn = { top: 0, bottom: -1 }
  #following = new Following()
  /** The first and the last event to bring into sight. @type {[number, number]|null} */
  #revealed = null
  #row = ZOOMS[0] // its height
  #scroll = html('div', { class: 'dg-scroll', role: 'region', 'aria-label': 'Sequence diagram', tabindex: -1 })
  #headerRoot = html('div', { class: 'dg-headers', role: 'group', 'aria-label': 'Nodes' })
  #body = html('div', { class: 'dg-body' })
  #handleRoot = html('div', { class: 'dg-handles', role: 'group', 'aria-label': 'Waiting messages' })
  #headers = new HeaderButtons(this.#headerRoot)
  #handles = new Handles(this.#handleRoot, this.#scroll)
  #surface = new Surface(this.#body)
  #overlay = new Overlay(this, this.#body)
  #announcer = new Announcer()
  #viewport = new Viewport(this.#scroll, this.#headerRoot)
  #folds = new FoldButtons()
  #resized = new ResizeObserver(() => {
    if (this.#nearNow(0.5)) this.#following.again()
    this.#viewport.magnify(this, MAGNIFIED[-this.#zoom] ?? 1)
    this.#draw(true)
  })
  #coarse = matchMedia('(pointer: coarse)')
  #still = matchMedia('(prefers-reduced-motion: reduce)')

  connectedCallback() {
    if (!this.#scroll.isConnected) this.#build()
    this.#resized.observe(this.#scroll)
  }

  disconnectedCallback() {
    this.#resized.disconnect()
  }

  #build() {
    this.#body.append(this.#folds.root, this.#handleRoot)
    this.#scroll.append(this.#headerRoot, this.#body)
    this.append(this.#scroll, this.#overlay.zoomButtons, this.#overlay.follow, this.#announcer.root)
    this.#scroll.addEventListener('scroll', () => this.#scrolled(), { passive: true })
    watchRowClicks(this.#body, y => this.#seqAt(y))
    watchGestures(this.#scroll, this.#handles)
    watchZoom(this, steps => (this.zoom += steps))
    watchRoving(
      this.#scroll,
      () => this.#headers.buttons,
      () => this.#folds.buttons,
      () => this.#handles.buttons,
    )
    /** @param {string} name  what an overlay asks for @param {(detail: any) => void} then */
    const on = (name, then) =>
      this.addEventListener(name, e => {
        then(/** @type {CustomEvent} */ (e).detail)
        this.#draw(true)
      })
    on('dg-expand', () => (this.#expanded = true))
    on('dg-fold', fold => this.#folding?.toggle(fold))
    on('dg-follow', () => this.#following.again())
  }

  /** @param {DiagramModel | null} model */
  set model(model) {
    if (!this.#folding || this.#model?.journal !== model?.journal) {
      this.#folding = model && new Folding(model.journal.first)
      this.#following.again()
      this.#expanded = false
    }
    this.#model = model
    this.#scroll.ariaLabel = model?.name ? `Sequence diagram of ${model.name}` : 'Sequence diagram'
    this.#drawSoon()
  }

  get model() {
    return this.#model
  }

  /** The zoom step: 0 is 100 %, those below are larger, up to 250 %, those above show more of the run. */
  get zoom() {
    return this.#zoom
  }

  set zoom(wanted) {
    const zoom = Math.max(1 - MAGNIFIED.length, Math.min(ZOOMS.length - 1, wanted))
    if (zoom === this.#zoom) return
    const { middle } = this.#viewport
    const [near, before] = [this.#nearNow(1), this.#row]
    this.#zoom = zoom
    this.#viewport.magnify(this, MAGNIFIED[-zoom] ?? 1)
    if (near) this.#following.again()
    this.#draw(true)
    if (!near) this.#viewport.scrollTo((middle * this.#row) / before - this.#viewport.room / 2)
    emit(this, 'rp-zoom', { zoom, rowHeight: this.#row })
  }

  /** Brings events into sight: all of them if there is room, else the last. @param {number} from @param {number} to */
  reveal(from, to) {
    this.#revealed = [from, to]
    this.#drawSoon()
  }

  /** The events in sight. */
  get sight() {
    const { top, room } = this.#viewport
    return this.#folding && this.#model
      ? sightOf(this.#folding.rows, this.#model.cursor, this.#row, top, top + room)
      : { from: 0, to: 0 }
  }

  /** @param {number} rooms @returns {boolean} whether the now line is so near to the middle of what is in sight */
  #nearNow(rooms) {
    return this.#scene !== null && this.#viewport.near(this.#scene.nowY, rooms)
  }

  #scrolled() {
    this.#viewport.scrolled()
    if (this.#following.scrolled(this.#viewport.top)) this.#draw(true)
    const { top, room } = this.#viewport
    if (top < this.#drawn.top || top + room > this.#drawn.bottom) this.#draw(false)
    this.#overlay.scrolled(top)
  }

  /** @param {boolean} changed  the model, or the room */
  #draw(changed) {
    const model = this.#model
    const folding = this.#folding
    const viewport = this.#viewport
    if (!model || !folding || !viewport.width) return
    const { rows } = folding
    const { journal, cursor } = model
    const m = viewport.metrics(model, Math.max(0, this.#zoom), this.#coarse.matches)
    const follows = this.#following.begins(model)
    const kept = folding.update(model, this.#following.stays ? null : cursor, (viewport.top - TOP) / this.#row)
    this.#row = m.row
    const state = journal.at(cursor)
    const now = model.virtualNow ?? null
    if (changed) this.#headers.update(state, m, aboutNodes(model, state, rows.walls))
    const open = { now, still: this.#still.matches, expanded: this.#expanded, heldOpen: folding.heldOpen }
    const moves = this.#following.place(viewport, rows, m, model, {
      follows,
      height: futureHeight(planFuture(pending(state), open), m),
      least: this.#coarse.matches ? 62 : 46, // the zoom buttons stay clear of the now line
      kept,
      revealed: this.#revealed,
    })
    this.#revealed = null
    const top = Math.max(0, viewport.top - BEYOND)
    const bottom = viewport.top + viewport.room + BEYOND
    /** @type {View} */
    const view = {
      journal,
      rows,
      cursor,
      top,
      bottom,
      m,
      why: model.why?.size ? model.why : null,
      ...open,
      broken: rows.broken(model.violations),
      warned: new Map((model.warnings ?? []).map(w => [rows.rowOf(w.event), w.lemma])),
    }
    const selected = model.selection?.kind === 'message' ? model.selection.id : 0
    const scene = this.#surface.draw(view, { zoom: this.#zoom, selected })
    this.#folds.update(m.words ? scene.folds : [], m.row)
    this.#scene = scene
    this.#drawn = { top, bottom }
    this.#body.style.height = `${Math.ceil(Math.max(scene.height, viewport.top + viewport.room))}px`
    const watching = model.may !== undefined && model.may !== 'act'
    this.#handles.update(scene.handles, m.handle, watching, selected)
    this.#overlay.update(scene, view, {
      time: model.clock ?? state.t,
      mark: model.mark ?? 0,
      top: viewport.top,
      watching,
      stays: this.#following.stays,
    })
    this.#announcer.update(journal, cursor)
    if (moves) viewport.scrollTo(viewport.top)
  }

  /** @param {number} y @returns {number} the event drawn there on the canvas, whose rows are no elements; 0 if none is */
  #seqAt(y) {
    const row = Math.floor((y - TOP) / this.#row)
    const rows = this.#folding?.rows
    return this.#zoom >= WORDLESS && rows && row >= 0 && row < rows.length ? rows.last(row) : 0
  }
}

customElements.define('rp-diagram', Diagram)
