// The notice that explains why the cluster cannot make progress and suggests a fix.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { replayButton } from './replay-button.js'
import { diagnoseElectionLivelock } from '../model/leaderless.js'
import { advanceTimeFix, diagnoseStall } from '../model/stall.js'

class StuckNotice extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'config', 'access', 'connection')

  render() {
    const { branch, state, atEnd } = this.app.store
    const { rules, timers } = this.state.config
    if (!branch || !state || !rules || !timers?.election || state.n < branch.landmarks.start) return []
    const found = diagnoseStall(state, rules) ?? diagnoseElectionLivelock(branch.journal, state.n, timers.election)
    if (found) {
      const fix = 'quickFix' in found ? found.quickFix : undefined
      return this.#renderNotice(`${found.why} ${found.help}`, fix && this.#renderFixButton(fix))
    }
    const { text = '', rule, waitMs } = (atEnd && branch.info.hint) || {}
    if (waitMs)
      return this.#renderNotice(
        `Nodes that recently heard from a leader will not vote for another node yet. ${text}`,
        this.#renderFixButton(advanceTimeFix(waitMs)),
      )
    return rule ? this.#renderNotice(text, replayButton(this.app, rule, true)) : []
  }

  /** @param {ReturnType<typeof advanceTimeFix>} fix */
  #renderFixButton({ label, action }) {
    return !this.app.store.disabledReason && h('button', { class: 'btn', onclick: () => this.app.act(action) }, label)
  }

  /** @param {string} text @param {ReturnType<typeof replayButton>} [button] */
  #renderNotice(text, button) {
    return [
      h(
        'div',
        { class: 'notice' },
        h('span', { class: 'notice-icon warn', 'aria-hidden': 'true' }, '!'),
        h('p', { class: 'grow' }, text),
        button,
      ),
    ]
  }
}
defineComponent('rp-stuck-notice', StuckNotice)
