// The playground, where the user controls a cluster through its sequence diagram.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { handleStageEvents } from '../components/stage-events.js'
import { VIEW_MODEL_KEYS } from '../components/view-model.js'
import { renderPanel } from '../components/side-panel.js'
import { loadComponent } from '../components/lazy.js'
import { buildViewModel } from '../components/view-model.js'
import '../components/caption.js'

class Playground extends Component {
  static watchedKeys = stateKeys(...VIEW_MODEL_KEYS, 'breakpoint', 'viewMode', 'scenario', 'panel')

  constructor() {
    super()
    handleStageEvents(this, this.app)
  }

  render() {
    const { branch } = this.app.store
    if (!branch) return []
    const { cursor, comparedBranch } = this.state
    const model = buildViewModel(this.app, branch, cursor, true)
    if (comparedBranch) void loadComponent('rp-comparison')
    return [
      h('header', null, h('rp-topbar', { class: 'screen-header' })),
      h(
        'main',
        null,
        h(
          'div',
          { class: 'playground-stage' },
          comparedBranch
            ? h('rp-comparison', { class: 'comparison' })
            : h('rp-diagram', { id: 'diagram', '.model': model }),
          h('rp-caption', { class: 'caption' }),
        ),
        h(
          'div',
          { class: 'side-column' },
          renderPanel(this.app) ?? [
            h('rp-cluster', { id: 'cluster', compact: true, '.model': model }),
            h('rp-logs', { id: 'logs', '.model': model }),
          ],
        ),
      ),
      h('footer', { class: 'screen-footer' }, h('rp-playback-bar', { class: 'playback-bar' })),
    ]
  }
}
defineComponent('rp-playground', Playground)
