// The root component of a handout, which is a run exported as a standalone HTML page. It shows the player,
// presentation mode, or the whole run with a playback bar.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { renderViewSwitch } from '../recording/recorded-run.js'
import { setPresenting } from '../app/playback/presentation.js'
import { answerFromClick, getQuestionAtCursor } from '../app/teaching/questions.js'
import { PlayerController } from '../lesson/player-controller.js'
import { listScriptBranches } from '../app/teaching/script-branches.js'
import '../inspector/inspector.js'
import '../playground/caption.js'
import '../violation/key-events-switch.js'
import '../playground/playback-bar.js'
import '../violation/violation-card.js'
import './player.js'
import './presentation-screen.js'

/** @import { App } from '../app/app.js' */

/**
 * Reports whether the player can show a recording. It cannot show a challenge, which needs a server, or a run that
 * stopped before one of its scenario's steps.
 * @param {App} app
 */
export function canUsePlayer(app) {
  const { plan } = new PlayerController(app)
  const { branch, challenge, view } = app.store
  if (!plan || !branch || challenge) return false

  const titledSections = view.scenario?.sections.filter(({ title }) => title) ?? []
  const playedSections = listScriptBranches(view).flatMap(({ landmarks }) => landmarks.sections)
  if (playedSections.length < titledSections.length) return false
  return plan.steps.every((_, index) => plan.range(index))
}

class HandoutScreen extends Component {
  static watchedKeys = stateKeys('breakpoint', 'presenting', 'sessionScreen', 'viewMode')

  constructor() {
    super()
    for (const name of ['rp-open-menu', 'rp-action', 'rp-select', 'rp-explain']) {
      this.addEventListener(name, event => this.#handleStageClick(/** @type {CustomEvent} */ (event)), true)
    }
  }

  /**
   * Handles a click on the run outside the player. It can ask "Why?" or answer a presented question.
   * @param {CustomEvent} event
   */
  #handleStageClick(event) {
    const { type, detail } = event
    const { store } = this.app
    const { presenting, sessionScreen } = this.state
    if (sessionScreen === 'player' && !presenting) return
    event.stopPropagation()

    const question = presenting && getQuestionAtCursor(store)
    const pickedAnswer = question && answerFromClick(question, detail)
    if (pickedAnswer) store.set({ pickedAnswer })
    else if (type === 'rp-explain') this.app.explain(detail.target)
    else if (type !== 'rp-select') this.app.showToast(store.disabledReason)
  }

  render() {
    const { presenting, sessionScreen } = this.state
    if (presenting) return [h('rp-presentation', { key: 'presentation', class: 'screen presentation' })]
    if (sessionScreen === 'player') return [h('rp-player', { key: 'player', class: 'screen player' })]
    return [
      h(
        'div',
        { class: 'screen', key: 'run' },
        this.#renderHeader(),
        h('main', null, h('rp-recorded-run', { class: 'recorded-run' })),
        h('footer', { class: 'screen-footer' }, h('rp-playback-bar', { class: 'playback-bar' })),
      ),
    ]
  }

  #renderHeader() {
    const { app } = this
    const { config, breakpoint } = this.state
    const isPhone = breakpoint === 'phone'
    /**
     * @param {string} label
     * @param {() => void} onclick
     */
    const button = (label, onclick) => h('button', { class: 'btn ghost', onclick }, label)
    return h(
      'header',
      { class: 'screen-header' },
      h('h1', { class: 'handout-title' }, app.store.title || `A run with ${config.nodes ?? 3} nodes`),
      renderViewSwitch(app.store),
      canUsePlayer(app) && button(isPhone ? 'Steps' : 'Step by step', () => app.showSessionScreen('player')),
      !isPhone && [button('Present', () => setPresenting(app, true)), button('Print…', () => print())],
    )
  }
}
defineComponent('rp-handout', HandoutScreen)
