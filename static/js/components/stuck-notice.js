// The notice that explains why the cluster cannot make progress and suggests a fix.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { diagnoseElectionLivelock } from '../model/leaderless.js'
import { diagnoseStall } from '../model/stall.js'

class StuckNotice extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'config', 'access', 'connection')

  render() {
    const { branch, state, atEnd } = this.app.store
    const { rules, timers } = this.state.config
    if (!branch || !state || !rules || !timers?.election || state.n < branch.landmarks.start) return []
    const found = diagnoseStall(state, rules) ?? diagnoseElectionLivelock(branch.journal, state.n, timers.election)
    if (found) {
      const fix = 'quickFix' in found ? found.quickFix : undefined
      return this.#renderNotice(`${found.why} ${found.help}`, fix && [fix.label, () => this.app.act(fix.action)])
    }
    const { text = '', rule } = branch.info.hint ?? {}
    if (!rule || !atEnd) return []
    return this.#renderNotice(text, [`Replay with ${rule} on`, () => this.#replayWith(branch.info.id, rule)])
  }

  /** @param {string} text @param {[label: string, run: () => unknown]} [offer] */
  #renderNotice(text, offer) {
    return [
      h(
        'div',
        { class: 'notice' },
        h('span', { class: 'notice-icon warn', 'aria-hidden': 'true' }, '!'),
        h('p', { class: 'grow' }, text),
        offer && !this.app.store.disabledReason && h('button', { class: 'btn', onclick: offer[1] }, offer[0]),
      ),
    ]
  }

  /** Replays a branch with `rule` on, and shows the result. @param {number} branch @param {string} rule */
  async #replayWith(branch, rule) {
    this.app.playback.pause()
    const response = await this.app.request({ do: 'replay', branch, rules: { [rule]: true } })
    if (response?.branch) this.app.switchBranch(response.branch)
  }
}
defineComponent('rp-stuck-notice', StuckNotice)
