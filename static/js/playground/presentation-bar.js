// The title bar of presentation mode, which shows the current section, the progress, and the Next and Exit buttons.

import { h } from '../components/vdom.js'
import { markWaiting } from '../components/waiting.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { advancePresentation, isScenarioFinished, setPresenting } from '../app/playback/presentation.js'
import { isWaitingFor } from '../app/store.js'
import { currentSection, getSectionStatuses } from '../app/teaching/scenario-progress.js'
import { renderDisabledRules } from '../settings/disabled-rules-slot.js'

class PresentationBar extends Component {
  static watchedKeys = stateKeys('scenario', 'cursor', 'revision', 'branch', 'answers', 'waitingInputs')

  render() {
    const { scenario, cursor } = this.state
    const sections = getSectionStatuses(this.app.store).filter(({ title }) => title)
    const current = currentSection(sections, cursor)
    const hasParts = sections.length > 1
    const part = hasParts ? `Part ${sections.indexOf(current) + 1} of ${sections.length}` : ''
    const subtitle = [part, current?.title].filter(Boolean).join(' · ')
    const progressMarks = sections.map(section => h('span', { class: section.state }))

    const isFinished = isScenarioFinished(this.app.store)
    const nextButton = h(
      'button',
      {
        'aria-disabled': isFinished ? 'true' : null,
        ...markWaiting(isWaitingFor(this.state, { name: 'advance' })),
        onclick: () => advancePresentation(this.app),
      },
      isFinished ? 'End' : ['Next', h('kbd', { 'aria-hidden': 'true' }, '→')],
    )
    const exitButton = h(
      'button',
      { onclick: () => setPresenting(this.app, false) },
      'Exit',
      h('kbd', { 'aria-hidden': 'true' }, 'Esc'),
    )

    return [
      h('h1', null, this.app.store.title || 'Playground'),
      h('p', { class: 'grow muted' }, subtitle),
      !scenario && renderDisabledRules(this.app.store), // A scenario's own text decides when to name the rule.
      hasParts && h('span', { class: 'presentation-progress', 'aria-hidden': 'true' }, progressMarks),
      nextButton,
      exitButton,
    ]
  }
}
defineComponent('rp-presentation-bar', PresentationBar)
