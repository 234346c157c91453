// Shows the runs without and with a lesson's fix side by side, each with its logs, responses and verdict, below one
// story strip. A phone shows the headings as tabs above one run.

import { getComparedCursors } from '../app/session/compared-runs.js'
import { getFixDisplay } from '../app/teaching/display.js'
import { showsFacts } from '../cluster/node-facts.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { h } from '../components/vdom.js'
import { FIX_NAMES } from '../playground/branch-label.js'
import { compareResponses, judgeSides } from '../playground/compared-results.js'
import { findMomentAt, getComparedStory } from '../playground/compared-story.js'
import { renderStoryStrip } from '../story/story-strip.js'
import { renderComparedLogs, renderFirstDifference } from './compared-logs.js'

/** @import { ComparedBranch } from '../app/session/compared-runs.js' */
/** @import { ComparedMoment } from '../playground/compared-story.js' */

class FixComparison extends Component {
  static watchedKeys = stateKeys('cursor', 'breakpoint')

  /**
   * The original run and its replay.
   * @type {ComparedBranch[]}
   */
  #runs = []
  /** The run that a phone shows. It starts with the fixed run, which the step's text describes. */
  #shownSide = 1
  /**
   * The moment that the user chose last.
   * @type {ComparedMoment|undefined}
   */
  #chosenMoment

  /** @param {ComparedBranch[]} runs */
  set runs(runs) {
    this.#runs = runs
    if (this.isConnected) this.refresh()
  }

  /** The two runs and their cursors. */
  get shownMoment() {
    return { runs: this.#runs, cursors: this.#cursors }
  }

  get #moment() {
    return findMomentAt(getComparedStory(this.#runs), this.state.cursor, this.#chosenMoment)
  }

  get #cursors() {
    return this.#moment?.cursors ?? getComparedCursors(this.app.store, this.#runs)
  }

  render() {
    if (this.state.breakpoint === 'phone') {
      return [this.#renderTab(0), this.#renderTab(1), this.#renderPanes([this.#shownSide])]
    }
    const headings = FIX_NAMES.map(name => h('div', { class: 'compare-heading', key: name }, h('h2', null, name)))
    return [this.#renderStrip(), headings, this.#renderPanes([0, 1])]
  }

  /**
   * Renders the button that shows one run. Side 0 is the original, and side 1 is its replay with the fix.
   * @param {number} side
   */
  #renderTab(side) {
    const isShown = side === this.#shownSide
    const onclick = () => {
      this.#shownSide = side
      this.refresh()
    }
    return h(
      'div',
      { class: isShown ? 'compare-heading current' : 'compare-heading', key: FIX_NAMES[side] },
      h('h2', null, h('button', { 'aria-pressed': String(isShown), onclick }, FIX_NAMES[side])),
    )
  }

  /** @param {ComparedMoment} moment */
  #showMoment(moment) {
    this.#chosenMoment = moment
    this.app.seek(moment.cursors[0])
    this.refresh() // The original run may already be at that event.
  }

  /** Renders the key moments of one run. Its title names that run, because the other one may not have them. */
  #renderStrip() {
    const { side, moments } = getComparedStory(this.#runs)
    const moment = this.#moment
    const cursor = this.#cursors[side]
    const strip = renderStoryStrip({
      title: FIX_NAMES[side],
      chips: moments,
      current: moment ? moments.indexOf(moment) : moments.findLastIndex(({ seq }) => seq <= cursor),
      onSelect: chip => this.#showMoment(/** @type {ComparedMoment} */ (chip)),
    })
    return h('div', { class: 'compare-strip', key: 'strip' }, strip)
  }

  /**
   * Renders a pane with the logs, responses and verdict of each of the given runs.
   * @param {number[]} sides  Side 0 is the original run, and side 1 is its replay with the fix.
   */
  #renderPanes(sides) {
    const { runs, cursors } = this.shownMoment
    const responses = compareResponses(runs, cursors)
    const verdicts = judgeSides(runs, cursors)
    const { differences } = getComparedStory(runs)

    const display = getFixDisplay(this.state.scenario)
    const showsChangedState = showsFacts(display.show ?? [])
    const marksEntries = display.highlights?.some(({ index }) => index)

    return sides.map(side => {
      const { journal, config, violations, stopReason } = runs[side]
      const model = {
        journal,
        cursor: cursors[side],
        config,
        violations,
        comparison: { divergence: differences[side]?.seq ?? 0, isCurrent: side === 0, align: () => undefined },
        ...display,
        // Null lets the fix's own highlights be outlined, and an empty list outlines nothing.
        highlightedEntries: marksEntries ? null : [],
      }
      return h(
        'section',
        { class: 'compare-pane', key: side, 'aria-label': FIX_NAMES[side] },
        !showsChangedState && renderFirstDifference(differences, side),
        renderComparedLogs(model, { responses: responses[side], verdict: verdicts[side], stopReason }),
      )
    })
  }
}
defineComponent('rp-fix-comparison', FixComparison)
