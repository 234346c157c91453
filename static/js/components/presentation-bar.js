// The title bar of presentation mode, which shows the current section, the progress and the keyboard shortcuts.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { isScenarioFinished, setPresenting } from '../app/presentation.js'
import { currentSection, getSectionStatuses } from '../app/scenario-progress.js'

class PresentationBar extends Component {
  static watchedKeys = stateKeys('scenario', 'cursor', 'revision', 'branch')

  render() {
    const { scenario, cursor } = this.state
    const sections = getSectionStatuses(this.app.store)
    const current = currentSection(sections, cursor)
    return [
      h('h1', null, scenario?.title ?? 'Sandbox'),
      h('p', { class: 'grow muted' }, current?.title && `${current.number} · ${current.title}`),
      sections.length > 1 &&
        h(
          'span',
          { class: 'presentation-progress', 'aria-hidden': 'true' },
          sections.map(section => h('span', { class: section.state })),
        ),
      h('span', { class: 'muted' }, isScenarioFinished(this.app.store) ? 'End' : [h('kbd', null, 'PgDn'), ' next']),
      h('button', { class: 'btn ghost', onclick: () => setPresenting(this.app, false) }, h('kbd', null, 'P'), ' exit'),
    ]
  }
}
defineComponent('rp-presentation-bar', PresentationBar)
