/**
 * <rp-cluster>: the cluster at a glance, at the event that is looked at: who leads, what is in the air, whose votes are in,
 * whose timer runs out. Its property `model` is that of <rp-diagram>, and it announces the same events: rp-act, rp-select,
 * rp-menu.
 *
 * @typedef {import('../diagram/diagram.js').DiagramModel} DiagramModel
 * @typedef {import('./cluster-scene.js').ClusterScene} ClusterScene
 */
import { handleName } from '../model/words.js'
import { atNextFrame, emit, html, measure, svg } from '../diagram/elements.js'
import { watchGestures } from '../diagram/gestures.js'
import { clusterScene, messagesAt } from './cluster-scene.js'
import { drawBackdrop } from './draw-backdrop.js'
import { ringLayout } from './ring-layout.js'
import { NodeButtons } from './node-buttons.js'
import { PillButtons } from './pill-buttons.js'
import { watchRing } from './ring-keys.js'
import { tallySentence } from './tallies.js'

/** How many of the messages for which there is no room are named. */
const LISTED = 12

export class Cluster extends HTMLElement {
  /** How messages fly: it comes later. @type {(new (pills: PillButtons, nodes: NodeButtons) => import('./motion.js').Motion) | undefined} */
  static Motion

  /** @type {DiagramModel | null} */
  #model = null
  /** @type {ClusterScene | null} */
  #scene = null
  /** What nodes and tallies show: a little later, while something flies there. @type {ClusterScene | null} */
  #shown = null
  /** What the scene was made from. @type {unknown[]} */
  #made = []
  #drawSoon = atNextFrame(this, () => this.#draw())
  #resized = new ResizeObserver(this.#drawSoon)
  #backdrop = svg('svg', { class: 'cl-backdrop', 'aria-hidden': 'true' })
  #ways = svg('svg', { class: 'cl-ways', 'aria-hidden': 'true' })
  #time = html('p', { class: 'cl-time', 'aria-hidden': 'true' })
  #tallies = html('p', { class: 'unseen' })
  #more = html('button', { class: 'cl-more', type: 'button', hidden: '' })
  #root = html('div', { class: 'cl-room', role: 'group', 'aria-label': 'Cluster' })
  #nodes = new NodeButtons(this.#root)
  #pills = new PillButtons(this.#root, this.#ways)
  /** @type {import('./motion.js').Motion | undefined} */
  #motion
  #still = matchMedia('(prefers-reduced-motion: reduce)')

  connectedCallback() {
    if (!this.#root.isConnected) {
      this.#root.prepend(this.#backdrop, this.#ways, this.#time)
      this.append(this.#root, this.#more, this.#tallies)
      this.#more.addEventListener('click', () => {
        const [element, id] = [this.#more, Number(this.#more.dataset.message)]
        emit(element, 'rp-menu', { kind: 'message', id, element, anchor: element.getBoundingClientRect() })
      })
      watchGestures(this.#root, this.#pills)
      watchRing(this.#root, this.#nodes, this.#pills)
    }
    this.#resized.observe(this)
  }

  disconnectedCallback() {
    this.#resized.disconnect()
  }

  /** @param {DiagramModel | null} model */
  set model(model) {
    this.#model = model
    this.#drawSoon()
  }

  get model() {
    return this.#model
  }

  #draw() {
    const model = this.#model
    const { clientWidth: width, clientHeight: height } = this
    if (!model || width < 50 || height < 50) return
    const { journal, cursor, config, selection, why, may } = model
    const scale = Number(getComputedStyle(this).getPropertyValue('--scale')) || 1
    const made = [journal, cursor, config, selection?.kind, selection?.id, why, may, width, height, scale]
    const changed = made.some((part, i) => part !== this.#made[i])
    const scene =
      changed || !this.#scene ? clusterScene(model, this.#ringFor(model, width, height, scale), measure) : this.#scene
    const now = model.virtualNow ?? scene.state.t
    const flows = typeof model.virtualNow === 'number'
    const before = flows ? this.#pills.shown.map(one => one.pill) : undefined
    const { pills, more } = messagesAt(scene, { now, still: this.#still.matches, before })
    if (changed) {
      const last = /** @type {import('../model/journal.js').Journal | undefined} */ (this.#made[0])
      const step = { journal, from: last === journal ? Number(this.#made[1]) : cursor, to: cursor, flows }
      this.#made = made
      this.#scene = scene
      if (!this.#still.matches) this.#motion ??= Cluster.Motion && new Cluster.Motion(this.#pills, this.#nodes)
      const motion = this.#still.matches ? undefined : this.#motion
      const show = () => this.#show(scene, model, now)
      motion?.begin(flows)
      if (!motion || scene.ring !== this.#shown?.ring) show()
      this.#pills.update(pills, model)
      motion?.end(step, show)
    } else {
      if (this.#shown) this.#nodes.turn(this.#shown, now)
      this.#pills.move(pills, model)
    }
    this.#time.textContent = scene.time && `${Math.round(model.clock ?? scene.state.t)} ms`
    const unseen = more.flatMap(flight => flight.waiting)
    this.#more.hidden = !unseen.length
    if (!unseen.length) return
    this.#more.textContent = `+${unseen.length} more`
    this.#more.title = unseen.slice(0, LISTED).map(handleName).join('\n')
    this.#more.dataset.message = String(unseen[0].m.id)
  }

  /** @param {DiagramModel} model @param {number} width @param {number} height @param {number} scale @returns {import('./ring-layout.js').Ring} the same one until the room changes, or who is in it */
  #ringFor({ journal, cursor, config }, width, height, scale) {
    const [nodes, clients] = [journal.at(cursor).nodes.length - 1, config?.clients?.count ?? 1]
    const old = this.#scene?.ring
    const same = old?.nodes.length === nodes && old.clients.length === clients && old.scale === scale
    if (same && old.width === width && old.height === height) return old
    return ringLayout({ width, height, scale, nodes, clients })
  }

  /** Shows the nodes, and what stands behind the messages. @param {ClusterScene} scene @param {DiagramModel} model @param {number} now */
  #show(scene, model, now) {
    const { width, height } = scene.ring
    this.#shown = scene
    if (scene.time) this.#time.style.translate = scene.time.map(at => `calc(${at.toFixed(1)}px - 50%)`).join(' ')
    for (const layer of [this.#backdrop, this.#ways]) {
      layer.setAttribute('width', String(width))
      layer.setAttribute('height', String(height))
    }
    this.#backdrop.replaceChildren(...drawBackdrop(svg, scene))
    this.#tallies.textContent = scene.tallies.map(tallySentence).join(' ')
    this.#nodes.update(scene, model, now)
  }
}

customElements.define('rp-cluster', Cluster)
