/**
 * Defines <rp-tally>, the majority counter: one circle per voter, and a line at the majority threshold. It takes the
 * same `model` as <rp-diagram> and is empty unless an election or a commit is in progress. With the attribute
 * `compact`, it shows only the circles of the highest term's tally.
 */
import { html, svg } from '../diagram/elements.js'
import { nodeName } from '../model/text/names.js'
import { VOTER_ICON_RADIUS, drawVoterIndicator } from './draw-voters.js'
import { computeTallies, describeTally, formatTallyTitle } from './tallies.js'

/** @import { DiagramModel } from '../diagram/diagram.js' */
/** @import { Tally } from './tallies.js' */

export class TallyView extends HTMLElement {
  /** @type {DiagramModel | null} */
  #model = null
  #renderKey = ''

  /** @param {DiagramModel | null} model */
  set model(model) {
    const old = this.#model
    this.#model = model
    if (model?.journal === old?.journal && model?.cursor === old?.cursor) return
    const tallies = model ? computeTallies(model.journal, model.journal.at(model.cursor)) : []
    const renderKey = JSON.stringify([tallies, tallies.map(describeTally)])
    if (renderKey !== this.#renderKey) this.replaceChildren(...tallies.map(renderTally))
    this.#renderKey = renderKey
  }

  get model() {
    return this.#model
  }
}

/**
 * Renders a tally as a circle for each voter, and marks the circle that completes a majority.
 * @param {Tally} tally
 */
function renderTally(tally) {
  const pips = tally.pips.map(({ id, state }, i) => {
    const completesMajority = i === tally.needed - 1
    const indicator = drawVoterIndicator(svg, state, `--${tally.family}`, /* x */ 0, /* y */ 0, VOTER_ICON_RADIUS)
    return html(
      'span',
      { class: completesMajority ? 'tally-pip tally-majority' : 'tally-pip' },
      svg('svg', { viewBox: '-11 -11 22 22' }, ...indicator),
      html('span', {}, nodeName(id)),
    )
  })

  return html(
    'div',
    { class: 'tally', role: 'img', 'aria-label': describeTally(tally) },
    html('b', {}, formatTallyTitle(tally)),
    html('span', { class: 'tally-pips' }, ...pips),
    html('span', { class: 'tally-note' }, `A majority is ${tally.needed}.`),
  )
}

customElements.define('rp-tally', TallyView)
