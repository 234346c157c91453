/**
 * Renders each message pill in the cluster view as a button, along with its path and trail.
 *
 * @typedef {import('./pill-layout.js').Pill} Pill
 * @typedef {import('../diagram/diagram.js').DiagramModel} DiagramModel
 * @typedef {import('../model/pending.js').PendingMessage} PendingMessage
 * @typedef {{pill: Pill, button: HTMLButtonElement, path: SVGElement, trail: SVGElement, renderKey: string}} PillView
 */
import { html, svg } from '../diagram/elements.js'
import { describePendingMessage, messageFamily } from '../model/format.js'
import { drawPill, drawTrail, drawMessagePath } from './draw-pills.js'
import { pillSize } from './pill-layout.js'

export class PillButtons {
  /** The displayed pills, keyed by the ID of the message that a click delivers. @type {Map<number, PillView>} */
  #views = new Map()

  /** @param {HTMLElement} root @param {SVGElement} paths */
  constructor(root, paths) {
    this.root = root
    this.paths = paths
  }

  /**
   * Returns the buttons that can be dragged to reorder messages. The list is always empty because the cluster view
   * does not support dragging.
   * @returns {HTMLButtonElement[]}
   */
  get buttons() {
    return []
  }

  /** @returns {PillView[]} the displayed pills, ordered by arrival time */
  get views() {
    return [...this.#views.values()]
  }

  /** @param {number} id @returns {PendingMessage | undefined} */
  pendingMessage(id) {
    return this.#views.get(id)?.pill.flight.messages[0]
  }

  /** @param {Pill[]} pills @param {DiagramModel} model */
  update(pills, model) {
    const old = this.#views
    const focused = this.views.findIndex(view => view.button === document.activeElement)
    this.#views = new Map()
    for (const pill of pills) {
      const { id } = pill.flight.messages[0].m
      const view = old.get(id) ?? this.#createView(id, pill)
      old.delete(id)
      this.#views.set(id, view)
      this.#render(view, pill, model)
    }
    for (const { button, path, trail } of old.values()) for (const element of [button, path, trail]) element.remove()
    if (focused >= 0 && !this.root.contains(document.activeElement))
      (this.views[Math.min(focused, this.views.length - 1)]?.button ?? this.root.querySelector('button'))?.focus()
  }

  /**
   * Moves the existing pills to their positions for the current frame.
   * @param {Pill[]} pills
   * @param {DiagramModel} model
   */
  updatePositions(pills, model) {
    if (pills.length !== this.#views.size) {
      this.update(pills, model)
      return
    }
    for (const pill of pills) {
      const view = this.#views.get(pill.flight.messages[0].m.id)
      if (view) this.#render(view, pill, model)
    }
  }

  /** @param {number} id @param {Pill} pill @returns {PillView} */
  #createView(id, pill) {
    const button = html('button', { class: 'cluster-pill', type: 'button', 'data-message': id, tabindex: -1 })
    const [path, trail] = [svg('g'), drawTrail(svg, pill)]
    this.root.append(button)
    this.paths.append(path, trail)
    return { pill, button, path, trail, renderKey: '' }
  }

  /** @param {PillView} view @param {Pill} pill @param {DiagramModel} model */
  #render(view, pill, { selection, access }) {
    const { button, path, trail } = view
    const { flight, face, x, y, from } = pill
    const { w, h } = pillSize(pill)
    view.pill = pill
    button.style.transform = `translate(${(x - w / 2).toFixed(1)}px, ${(y - h / 2).toFixed(1)}px)`
    trail.style.transform = trailTransform(from, x, y)
    const isSelected = selection?.kind === 'message' && flight.messages.some(({ m }) => m.id === selection.id)
    const renderKey = [
      face.word,
      face.term,
      face.w,
      flight.location,
      flight.messages.length,
      ...from,
      isSelected,
      access,
    ].join()
    if (renderKey === view.renderKey) return
    view.renderKey = renderKey
    const [first] = flight.messages
    const extraCount = flight.messages.length - 1
    const name =
      describePendingMessage(first) +
      (flight.location === 'inTransit' ? `, due at ${flight.due} ms` : '') +
      (extraCount ? `, and ${extraCount} more` : '')
    button.title = name
    button.className = `cluster-pill ${messageFamily(first.m)}${isSelected ? ' selected' : ''}`
    button.setAttribute('aria-disabled', String(access !== undefined && access !== 'act'))
    button.style.width = `${w.toFixed(1)}px`
    button.style.height = `${h.toFixed(1)}px`
    button.replaceChildren(
      html('span', { class: 'visually-hidden' }, name),
      svg('svg', { 'aria-hidden': 'true' }, ...drawPill(svg, pill)),
    )
    path.replaceChildren(...drawMessagePath(svg, pill))
    trail.classList.toggle('held', flight.location === 'atPartition')
  }
}

/**
 * @param {[number, number]} from
 * @param {number} x
 * @param {number} y
 * @param {number} [fraction]  The fraction of the distance to cover.
 * @returns {string} the CSS transform that stretches a trail of length 1 from the start point to (x, y)
 */
export function trailTransform([ax, ay], x, y, fraction = 1) {
  const [dx, dy] = [x - ax, y - ay]
  return `translate(${ax.toFixed(1)}px, ${ay.toFixed(1)}px) rotate(${Math.atan2(dy, dx).toFixed(4)}rad) scale(${(fraction * Math.hypot(dx, dy)).toFixed(1)}, 1)`
}
