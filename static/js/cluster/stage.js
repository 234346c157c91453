/**
 * Defines <rp-stage>, which shows the ring and the logs, side by side or stacked according to its shape. It takes the
 * same `model` as <rp-diagram> and fills its parent, which must give it a height. If the model has `conceals`, it hides
 * what would give away the answer to a question: whether a quorum outline is a majority, the leader's view of the logs,
 * and the commits that no node knows of, unless a lesson has narrated them.
 */
import { html } from '../diagram/elements.js'
import { listPartitionSides } from './barriers.js'
import { ClusterView } from './cluster.js'
import { fitLanes } from './comparison-lanes.js'
import { COMPARISON_FONT_SIZE } from './draw-comparison.js'
import { LogGrid } from './log-grid.js'
import { showsFacts } from './node-facts.js'

/** @import { DiagramModel } from '../diagram/diagram.js' */
/** @import { ClusterScene } from './cluster-scene.js' */

/** The values of `data-density` to try in order. Each one drops more detail than the one before. */
const DENSITIES = ['full', 'no-heading', 'dense', 'no-key']

export class Stage extends HTMLElement {
  #cluster = new ClusterView()
  #logs = new LogGrid()
  #dividers = html('div', { class: 'stage-dividers' })
  #side = html('div', { class: 'stage-side' }, this.#dividers, this.#logs)
  /**
   * The y coordinate at which a horizontal partition line leaves the ring, or null if there is no such line.
   * @type {number | null}
   */
  #lineY = null
  /** Whether the side above the horizontal partition line is tinted. */
  #tintsTop = true
  /** The state of the rows and the partition line when the side column was last arranged. */
  #arrangedFor = ''
  #resizeObserver = new ResizeObserver(() => requestAnimationFrame(() => this.#arrangeSide()))

  connectedCallback() {
    if (!this.firstChild) {
      this.append(html('div', { class: 'stage-layout' }, this.#cluster, this.#side))
      this.#cluster.addEventListener('rp-render', event => this.#followRing(/** @type {CustomEvent} */ (event).detail))
      this.#logs.addEventListener('rp-logs-render', () => this.#arrangeIfChanged())
    }
    for (const element of [this, this.#logs]) this.#resizeObserver.observe(element)
  }

  disconnectedCallback() {
    this.#resizeObserver.disconnect()
  }

  /** @param {DiagramModel | null} model */
  set model(model) {
    this.toggleAttribute('data-compares', Boolean(model?.show?.includes('logComparison')))
    this.toggleAttribute('data-needs-ring', Boolean(model?.needsRing || model?.show?.includes('quorums')))
    this.toggleAttribute('data-single-node', model?.journal.at(model.cursor).nodes.length === 2)
    if (model) this.#updateLogsAtOnce(model)
    this.#cluster.model = model
  }

  get model() {
    return this.#cluster.model
  }

  /**
   * Updates the logs together with the ring's nodes, so that an entry appears only when its message has arrived.
   * @param {{scene: ClusterScene, model: DiagramModel}} rendered
   */
  #followRing({ scene: { state, ring, barriers }, model }) {
    const [barrier] = barriers
    const [, startY = 0] = barrier?.line[0] ?? []
    const isHorizontal = barriers.length === 1 && barrier.line.every(([, y]) => Math.abs(y - startY) < 1)
    const lineY = isHorizontal ? startY : null

    // Beside a horizontal partition line, the logs' groups have the same order as the ring's.
    const sides = listPartitionSides(state)
    /** @param {number[]} side */
    const sideY = side => ring.nodes[side[0] - 1].y
    if (isHorizontal) sides.sort((a, b) => sideY(a) - sideY(b))
    this.#logs.groups = sides

    this.#reserveLanes(model, ring.nodes.length)
    // #arrangeSide reads these two fields to continue the ring's partition line and tint across the logs.
    this.#lineY = lineY
    this.#tintsTop = lineY === null || sideY(barrier.nodes) < lineY
    this.#logs.model = model
    this.#arrangeIfChanged()
  }

  /**
   * Passes on the held message and the section's layout, which must not wait for the ring's animation.
   * @param {DiagramModel} model
   */
  #updateLogsAtOnce(model) {
    const shown = this.#logs.model
    if (!shown) return
    const { show, focusedMessage, journal, cursor } = model
    if (`${show}` !== `${shown.show}`) this.#reserveLanes(model, journal.at(cursor).nodes.length - 1)
    this.#logs.model = { ...shown, show, focusedMessage }
  }

  /**
   * Fits the lanes for log comparisons to the side column, if the model asks for them.
   * @param {DiagramModel} model
   * @param {number} nodes
   */
  #reserveLanes({ show = [] }, nodes) {
    this.#logs.reservedLanes = ''
    if (!show.includes('logComparison')) return
    const em = COMPARISON_FONT_SIZE * (Number(getComputedStyle(this).getPropertyValue('--scale')) || 1)
    const room = { width: this.#logs.clientWidth / em, height: this.#side.clientHeight / em }
    const { layout, zoom, gap } = fitLanes(nodes, showsFacts(show), room)
    this.#logs.reservedLanes = layout
    this.#logs.style.setProperty('--lane-zoom', `${zoom}`)
    this.#logs.style.setProperty('--lane-gap', `${gap}em`)
  }

  /** Arranges the side column only if its rows or partition line changed, because measuring the page is slow. */
  #arrangeIfChanged() {
    const rows = [...this.#logs.querySelectorAll('tr')].map(row => row.matches('.log-divided'))
    const key = [this.#lineY, this.#tintsTop, ...rows].join()
    if (key !== this.#arrangedFor) this.#arrangeSide()
    this.#arrangedFor = key
  }

  /**
   * Drops detail until the side column fits, and draws the partition lines across the logs. If the ring's partition
   * line is horizontal, the logs move so that the two lines meet.
   */
  #arrangeSide() {
    const side = this.#side
    const rows = [...this.#logs.querySelectorAll('.log-divided')]
    const canJoinLines = rows.length === 1 && side.offsetTop === 0
    const lineY = canJoinLines ? this.#lineY : null
    this.#dividers.replaceChildren()

    // The class must be set while the joined layout is measured.
    side.classList.add('joined')
    let isJoined = false
    if (lineY !== null) isJoined = this.#chooseDensity(() => this.#alignGap(rows[0], lineY))
    if (!isJoined) {
      side.classList.remove('joined')
      this.#logs.style.marginTop = ''
      this.#chooseDensity(() => this.#sideFits())
    }

    side.classList.toggle('tints-bottom', !this.#tintsTop)
    const dividers = rows.map(row => {
      const divider = html('p', { class: 'stage-divider' }, html('span', {}, 'Network partition'))
      divider.style.top = `${this.#measureGapY(row)}px`
      return divider
    })
    this.#dividers.replaceChildren(...dividers)
    if (isJoined) side.style.setProperty('--line-y', `${lineY}px`)
  }

  /**
   * Applies each density in turn until the side column fits. If it never does, the last density stays.
   * @param {() => boolean} fits
   * @returns {boolean} whether the column fits
   */
  #chooseDensity(fits) {
    for (const density of DENSITIES) {
      this.#side.dataset.density = density
      if (fits()) return true
    }
    return false
  }

  #sideFits() {
    return this.#side.scrollHeight <= this.#side.clientHeight
  }

  /**
   * Moves the logs so that the gap above `row` is at `lineY`.
   * @param {Element} row
   * @param {number} lineY
   * @returns {boolean} whether the logs still fit
   */
  #alignGap(row, lineY) {
    this.#logs.style.marginTop = '0'
    const offset = lineY - this.#measureGapY(row)
    this.#logs.style.marginTop = `${offset}px`
    return offset >= 0 && this.#sideFits()
  }

  /**
   * @param {Element} row
   * @returns {number} the middle of the gap above the row, relative to the side column
   */
  #measureGapY(row) {
    const side = this.#side
    const padding = parseFloat(getComputedStyle(row.children[0]).paddingTop)
    return row.getBoundingClientRect().top + padding / 2 - side.getBoundingClientRect().top + side.scrollTop
  }
}

customElements.define('rp-stage', Stage)
