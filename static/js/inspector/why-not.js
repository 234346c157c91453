// The checklist in the "Why?" panel, which the server computes for the state at the cursor.

import { announceChanges } from '../components/announcements.js'
import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { icon } from '../components/icons.js'
import { noWrapNames } from '../components/nowrap.js'
import { renderRemedyButtons } from '../actions/remedy-buttons.js'
import { pluralize } from '../model/text/names.js'
import { errorMessage } from '../net/api.js'

/** @import { Store } from '../app/store.js' */
/** @import { ServerHint, WhyNotAnswer } from '../net/wire.js' */

export class WhyNotChecklist extends Component {
  static watchedKeys = stateKeys('explanation', 'cursor', 'branch', 'playing', 'connection', 'waitingInputs')

  /** Identifies the question and the state of the latest request. */
  #requested = ''
  /**
   * The answer, or an error message. It is null until the first response arrives.
   * @type {WhyNotAnswer|string|null}
   */
  #answer = null
  #isLoading = false

  /** The answer for the state at the cursor, if it has arrived. */
  get answer() {
    const isCurrent = !this.#isLoading && !this.state.playing
    return isCurrent && typeof this.#answer === 'object' ? (this.#answer ?? undefined) : undefined
  }

  render() {
    const { explanation, playing } = this.state
    if (!explanation?.question) return []
    if (playing) return [h('p', { class: 'muted' }, 'Pause to see the answer.')]

    void this.#load()
    const error = typeof this.#answer === 'string' ? this.#answer : null
    const answer = typeof this.#answer === 'object' ? this.#answer : null
    const showsRemedy = canFollowRemedy(this.app.store, answer?.remedy)
    const content = answer ? renderAnswer(answer, showsRemedy) : h('p', null, error ?? 'Checking…')

    // While the next answer loads, the remedy on screen belongs to another state.
    const canApplyRemedy = !this.#isLoading && showsRemedy
    const remedy = canApplyRemedy && answer?.remedy
    return [
      announceChanges(h('div', { 'aria-atomic': 'true', 'aria-busy': String(this.#isLoading) }, content)),
      remedy && h('div', { class: 'row remedy-buttons' }, renderRemedyButtons(this.app, remedy)),
      answer && renderEvidence(answer),
    ]
  }

  /**
   * Requests the answer unless it is current. Only one request is open at a time, so that scrubbing
   * cannot flood the server.
   */
  async #load() {
    const { explanation, cursor, connection } = this.state
    const key = JSON.stringify([explanation?.question, this.app.store.branch?.info.id, cursor, connection])
    if (!explanation?.question || this.#isLoading || key === this.#requested) return

    this.#requested = key
    this.#isLoading = true
    this.#answer = await this.app.loadAnswer(explanation.question).catch(errorMessage)
    this.#isLoading = false
    if (this.isConnected) this.refresh()
  }
}
defineComponent('rp-why-not', WhyNotChecklist)

/**
 * Reports whether the user can follow a remedy at the cursor. The server has tried the remedy with no other events, but
 * Play can add some: the recorded events in history, or the rest of a script.
 * @param {Store} store
 * @param {ServerHint} [remedy]
 */
function canFollowRemedy({ atEnd, followsScript }, remedy) {
  if (!remedy || !atEnd) return false
  const canStartWithPlay = !remedy.fix && /press Play/i.test(remedy.text)
  return !(followsScript && canStartWithPlay)
}

/**
 * Renders the parts of an answer that are not folded.
 * @param {WhyNotAnswer} answer
 * @param {boolean} showsRemedy
 */
const renderAnswer = ({ title, fact, obstacle, cause = [], reasons = [], remedy }, showsRemedy) => [
  h('h2', null, noWrapNames(title)),
  fact && h('p', null, noWrapNames(fact)),
  obstacle &&
    h(
      'p',
      { class: 'obstacle' },
      h('strong', null, noWrapNames(`${obstacle}.`)),
      noWrapNames(['', ...cause, ...reasons].join(' ')),
    ),
  showsRemedy && remedy?.text && h('p', { class: 'remedy' }, noWrapNames(remedy.text)),
]

/**
 * Renders the parts of an answer that start folded.
 * @param {WhyNotAnswer} answer
 */
function renderEvidence({ met, round }) {
  const sections = []
  if (round) {
    const summary = h('summary', null, 'What repeats')
    const steps = round.steps.map(step => h('li', null, noWrapNames(step)))
    const list = h('ol', { class: 'repeated-round small' }, steps)
    sections.push(h('details', { key: 'round' }, summary, h('p', null, noWrapNames(round.summary)), list))
  }

  if (met) {
    const summary = h('summary', null, `${pluralize(met.length, 'condition')} met`)
    const conditions = met.map(text => h('li', null, icon('check'), h('span', null, noWrapNames(text))))
    sections.push(h('details', { key: 'met' }, summary, h('ol', { class: 'checklist' }, conditions)))
  }
  return sections
}
