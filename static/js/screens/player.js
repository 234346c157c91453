// The player for lessons, challenges and the other scenarios.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { handleStageEvents } from '../components/stage-events.js'
import { VIEW_MODEL_KEYS } from '../components/view-model.js'
import { loadComponent } from '../components/lazy.js'
import { renderPanel } from '../components/side-panel.js'
import { renderBrand } from '../components/site-header.js'
import { renderViews } from '../components/views.js'

class Player extends Component {
  static watchedKeys = stateKeys(...VIEW_MODEL_KEYS, 'breakpoint', 'viewMode', 'scenario', 'panel')

  constructor() {
    super()
    handleStageEvents(this, this.app)
  }

  render() {
    const { branch } = this.app.store
    if (!branch) return []
    const { scenario } = this.state
    if (scenario?.challenge) void loadComponent('rp-challenge')
    const panel = renderPanel(this.app)
    return [
      h(
        'header',
        { class: 'screen-header' },
        renderBrand(),
        h('h1', { class: 'grow' }, scenario?.title),
        h('button', { class: 'btn', onclick: () => this.app.showSessionScreen('playground') }, 'Open in playground'),
      ),
      h(
        'main',
        { class: 'main-area' },
        h('rp-caption', { class: 'caption' }),
        h(
          'div',
          { class: 'left-pane' },
          h(scenario?.challenge ? 'rp-challenge' : 'rp-scenario', { class: 'left-pane-body' }),
        ),
        h('div', { class: 'center-pane' }, renderViews(this.app, branch)),
        h(
          'div',
          { class: 'question-area', 'aria-live': 'polite' },
          h(scenario?.challenge ? 'rp-solved' : 'rp-question', { key: scenario?.name }),
        ),
        panel && h('div', { class: 'right-pane' }, panel),
      ),
      h('footer', { class: 'screen-footer' }, h('rp-playback-bar', { class: 'playback-bar' })),
    ]
  }
}
defineComponent('rp-player', Player)
