/**
 * Defines <rp-stage>, which shows the ring, the logs and the majority counter, side by side or stacked according to
 * its shape. It takes the same `model` as <rp-diagram> and fills its parent, which must give it a height. The
 * attribute `hide-tally` hides the majority counter, which would give away the answer to a question.
 *
 * @typedef {import('../diagram/diagram.js').DiagramModel} DiagramModel
 */
import { html } from '../diagram/elements.js'
import { ClusterView } from './cluster.js'
import { LogGrid } from './log-grid.js'
import { TallyView } from './tally-view.js'

export class Stage extends HTMLElement {
  #cluster = new ClusterView()
  #logs = new LogGrid()
  #tally = new TallyView()
  #side = html('div', { class: 'stage-side' }, this.#logs, this.#tally)

  connectedCallback() {
    if (!this.firstChild) this.append(html('div', { class: 'stage-layout' }, this.#cluster, this.#side))
  }

  /** @param {DiagramModel | null} model */
  set model(model) {
    this.#cluster.model = this.#logs.model = this.#tally.model = model
  }

  get model() {
    return this.#cluster.model
  }
}

customElements.define('rp-stage', Stage)
