/**
 * Defines <rp-cluster>, which draws the nodes in a ring with their roles, timers, vote tallies and in-flight
 * messages. It takes the same `model` as <rp-diagram> and emits the rp-action, rp-select and rp-open-menu events.
 *
 * @typedef {import('../diagram/diagram.js').DiagramModel} DiagramModel
 * @typedef {import('./cluster-scene.js').ClusterScene} ClusterScene
 */

import { describePendingMessage } from '../model/format.js'
import { createFrameScheduler, emit, html, measureText, svg } from '../diagram/elements.js'
import { watchGestures } from '../diagram/gestures.js'
import { MessageAnimator } from './animator.js'
import { layoutCluster, placeMessages } from './cluster-scene.js'
import { drawBackdrop } from './draw-backdrop.js'
import { layoutRing } from './ring-layout.js'
import { NodeButtons } from './node-buttons.js'
import { PillButtons } from './pill-buttons.js'
import { describeTally } from './tallies.js'

/** The maximum number of hidden messages listed in the tooltip of the "more" button. */
const MAX_LISTED_MESSAGES = 12

export class ClusterView extends HTMLElement {
  /** @type {DiagramModel | null} */
  #model = null
  /** @type {ClusterScene | null} */
  #scene = null
  /**
   * The scene from which the nodes and vote counts are currently drawn. It lags behind `#scene` until arriving
   * messages finish animating.
   * @type {ClusterScene | null}
   */
  #displayedScene = null
  /** The inputs from which the current scene was built, used to detect changes. @type {unknown[]} */
  #sceneInputs = []
  #scheduleDraw = createFrameScheduler(this, () => this.#draw())
  #resizeObserver = new ResizeObserver(this.#scheduleDraw)
  #backdrop = svg('svg', { class: 'cluster-backdrop', 'aria-hidden': 'true' })
  #paths = svg('svg', { class: 'cluster-trails', 'aria-hidden': 'true' })
  #timeDisplay = html('p', { class: 'cluster-clock', 'aria-hidden': 'true' })
  #tallySummary = html('p', { class: 'visually-hidden' })
  #moreButton = html('button', { class: 'cluster-more', type: 'button', hidden: '' })
  #root = html('div', { class: 'cluster-root', role: 'group', 'aria-label': 'Cluster' })
  #nodes = new NodeButtons(this.#root)
  #pills = new PillButtons(this.#root, this.#paths)
  /** @type {MessageAnimator | undefined} */
  #animator
  #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')

  connectedCallback() {
    if (!this.#root.isConnected) {
      this.#root.prepend(this.#backdrop, this.#paths, this.#timeDisplay)
      this.append(this.#root, this.#moreButton, this.#tallySummary)
      this.#moreButton.addEventListener('click', () => {
        const [element, id] = [this.#moreButton, Number(this.#moreButton.dataset.message)]
        emit(element, 'rp-open-menu', { kind: 'message', id, element, anchor: element.getBoundingClientRect() })
      })
      watchGestures(this.#root, this.#pills)
      watchClusterKeys(this.#root, this.#nodes, this.#pills)
    }
    this.#resizeObserver.observe(this)
  }

  disconnectedCallback() {
    this.#resizeObserver.disconnect()
  }

  /** @param {DiagramModel | null} model */
  set model(model) {
    this.#model = model
    this.#scheduleDraw()
  }

  get model() {
    return this.#model
  }

  #draw() {
    const model = this.#model
    const { clientWidth: width, clientHeight: height } = this
    if (!model || width < 50 || height < 50) return
    const { journal, cursor, config, selection, explanation, access } = model
    const scale = Number(getComputedStyle(this).getPropertyValue('--scale')) || 1
    const sceneInputs = [
      journal,
      cursor,
      config,
      selection?.kind,
      selection?.id,
      explanation,
      access,
      width,
      height,
      scale,
    ]
    const changed = sceneInputs.some((part, i) => part !== this.#sceneInputs[i])
    const scene =
      changed || !this.#scene
        ? layoutCluster(model, this.#getRing(model, width, height, scale), measureText)
        : this.#scene
    const now = model.virtualNow ?? scene.state.t
    const timeIsRunning = typeof model.virtualNow === 'number'
    const before = timeIsRunning ? this.#pills.views.map(view => view.pill) : undefined
    const { pills, unplaced } = placeMessages(scene, { now, reducedMotion: this.#reducedMotion.matches, before })
    if (changed) {
      const last = /** @type {import('../model/journal.js').Journal | undefined} */ (this.#sceneInputs[0])
      const step = {
        journal,
        from: last === journal ? Number(this.#sceneInputs[1]) : cursor,
        to: cursor,
        timeIsRunning,
      }
      this.#sceneInputs = sceneInputs
      this.#scene = scene
      if (!this.#reducedMotion.matches) this.#animator ??= new MessageAnimator(this.#pills, this.#nodes)
      const animator = this.#reducedMotion.matches ? undefined : this.#animator
      const show = () => this.#renderNodes(scene, model, now)
      animator?.recordPositions(timeIsRunning)
      if (!animator || scene.ring !== this.#displayedScene?.ring) show()
      this.#pills.update(pills, model)
      animator?.animateChanges(step, show)
    } else {
      if (this.#displayedScene) this.#nodes.updateTimers(this.#displayedScene, now)
      this.#pills.updatePositions(pills, model)
    }
    this.#timeDisplay.textContent = scene.timePosition && `${Math.round(model.clock ?? scene.state.t)} ms`
    const hiddenMessages = unplaced.flatMap(flight => flight.messages)
    this.#moreButton.hidden = !hiddenMessages.length
    if (!hiddenMessages.length) return
    this.#moreButton.textContent = `+${hiddenMessages.length} more`
    this.#moreButton.title = hiddenMessages.slice(0, MAX_LISTED_MESSAGES).map(describePendingMessage).join('\n')
    this.#moreButton.dataset.message = String(hiddenMessages[0].m.id)
  }

  /**
   * @param {DiagramModel} model
   * @param {number} width
   * @param {number} height
   * @param {number} scale
   * @returns {import('./ring-layout.js').Ring} the ring layout, which is reused until the size or the number of nodes or clients changes
   */
  #getRing({ journal, cursor, config }, width, height, scale) {
    const [nodes, clients] = [journal.at(cursor).nodes.length - 1, config?.clients?.count ?? 1]
    const old = this.#scene?.ring
    const same = old?.nodes.length === nodes && old.clients.length === clients && old.scale === scale
    if (same && old.width === width && old.height === height) return old
    return layoutRing({ width, height, scale, nodes, clients })
  }

  /** Renders the nodes and the backdrop. @param {ClusterScene} scene @param {DiagramModel} model @param {number} now */
  #renderNodes(scene, model, now) {
    const { width, height } = scene.ring
    this.#displayedScene = scene
    if (scene.timePosition)
      this.#timeDisplay.style.translate = scene.timePosition.map(at => `calc(${at.toFixed(1)}px - 50%)`).join(' ')
    for (const layer of [this.#backdrop, this.#paths]) {
      layer.setAttribute('width', String(width))
      layer.setAttribute('height', String(height))
    }
    this.#backdrop.replaceChildren(...drawBackdrop(svg, scene))
    this.#tallySummary.textContent = scene.tallies.map(describeTally).join(' ')
    this.#nodes.update(scene, model, now)
  }
}

/** @type {Record<string, number>} */
const ARROW_KEY_STEPS = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }

/**
 * Makes the cluster view a single tab stop. The arrow keys cycle through the nodes, or through the messages if Shift
 * is held.
 * @param {HTMLElement} root
 * @param {NodeButtons} nodes
 * @param {PillButtons} pills
 */
function watchClusterKeys(root, nodes, pills) {
  const messages = () => pills.views.map(view => view.button)
  root.addEventListener('keydown', e => {
    const step = ARROW_KEY_STEPS[e.key]
    if (!step || e.ctrlKey || e.metaKey || e.altKey) return
    const buttons = e.shiftKey ? messages() : nodes.buttons
    if (buttons.length === 0) return
    const at = buttons.findIndex(button => button === e.target)
    e.preventDefault()
    e.stopPropagation()
    buttons[at < 0 ? (step > 0 ? 0 : buttons.length - 1) : (at + step + buttons.length) % buttons.length].focus()
  })
  root.addEventListener('focusin', e => {
    for (const button of [...nodes.buttons, ...messages()]) button.tabIndex = button === e.target ? 0 : -1
  })
}

customElements.define('rp-cluster', ClusterView)
