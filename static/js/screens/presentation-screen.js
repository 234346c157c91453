// Presentation mode, which shows only the run, in large type.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { handleStageEvents } from '../components/stage-events.js'
import { VIEW_MODEL_KEYS } from '../components/view-model.js'
import { renderViews } from '../components/views.js'
import '../components/presentation-bar.js'

class Presentation extends Component {
  static watchedKeys = stateKeys(...VIEW_MODEL_KEYS, 'breakpoint', 'viewMode', 'scenario', 'panel')

  constructor() {
    super()
    handleStageEvents(this, this.app)
  }

  render() {
    const { branch } = this.app.store
    if (!branch) return []
    return [
      h(
        'main',
        { class: 'main-area' },
        h('rp-presentation-bar', { class: 'presentation-bar' }),
        h('rp-caption', { class: 'caption' }),
        h('div', { class: 'center-pane' }, renderViews(this.app, branch)),
        this.state.scenario && h('div', { class: 'question-area', 'aria-live': 'polite' }, h('rp-question')),
      ),
    ]
  }
}
defineComponent('rp-presentation', Presentation)
