// The notice that explains why the cluster cannot make progress and suggests a fix.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { diagnoseElectionLivelock } from '../model/leaderless.js'
import { diagnoseStall } from '../model/stall.js'

class StuckNotice extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'config', 'access', 'connection')

  render() {
    const { branch, state, disabledReason } = this.app.store
    const { rules, timers } = this.state.config
    if (!branch || !state || !rules || !timers?.election || state.n < branch.landmarks.start) return []
    const found = diagnoseStall(state, rules) ?? diagnoseElectionLivelock(branch.journal, state.n, timers.election)
    if (!found) return []
    const offer = 'quickFix' in found && !disabledReason ? found.quickFix : undefined
    return [
      h(
        'div',
        { class: 'notice' },
        h('span', { class: 'notice-icon warn', 'aria-hidden': 'true' }, '!'),
        h('p', { class: 'grow' }, found.why, ' ', found.help),
        offer && h('button', { class: 'btn', onclick: () => void this.app.act(offer.action) }, offer.label),
      ),
    ]
  }
}
defineComponent('rp-stuck-notice', StuckNotice)
