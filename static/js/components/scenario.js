// The scenario panel, which shows the scenario's description, its sections, and the buttons that step through its
// script.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { renderDescription, renderSectionList, renderSectionText } from './scenario-sections.js'
import { currentSection, getSectionStatuses } from '../app/scenario-progress.js'
import { counterexampleButton } from './counterexample-button.js'
import { editScenarioCopy } from '../app/drafts.js'

/** The name that the server gives to a scenario that is not in the catalog. */
const CUSTOM_SCENARIO_NAME = 'scenario'

class ScenarioPanel extends Component {
  static watchedKeys = stateKeys(
    'scenario',
    'cursor',
    'revision',
    'branch',
    'access',
    'connection',
    'pendingRequests',
    'answers',
    'limits',
  )

  render() {
    const { scenario, cursor } = this.state
    if (!scenario) return [h('p', { class: 'muted' }, 'This run has no scenario. Open the catalog to find one.')]
    const sections = getSectionStatuses(this.app.store)
    const current = currentSection(sections, cursor)
    return [
      h('h2', null, scenario.title),
      renderDescription(
        scenario,
        sections,
        scenario.name !== CUSTOM_SCENARIO_NAME &&
          h('button', { class: 'link', onclick: () => void editScenarioCopy(this.app, scenario.name) }, 'Edit a copy'),
      ),
      renderSectionList(this.app, sections, current),
      current && renderSectionText(this.app, current),
      scenario.find && this.#renderCounterexamplePrompt(),
      this.#renderControls(),
    ]
  }

  /** Renders a prompt to search for the shortest counterexample with the model checker. */
  #renderCounterexamplePrompt() {
    const button = counterexampleButton(this.app)
    return (
      button &&
      h('p', { class: 'row small muted', key: 'shortest' }, 'What is the shortest run that shows this bug?', button)
    )
  }

  /**
   * Renders the buttons that advance the scenario. If the cursor is at the end of the run, they execute more of the
   * script. Otherwise they move the cursor through existing events.
   */
  #renderControls() {
    const { store } = this.app
    const script = store.branch?.info.script
    if (!script)
      return h(
        'p',
        { class: 'note small' },
        'This branch has left the script. To return to the script, choose its branch from the branch menu.',
      )
    const { atEnd, disabledReason } = store
    const next = this.state.scenario?.next
    if (atEnd && script.done)
      return [
        next && h('a', { class: 'btn primary', href: `#/scenario/${next}` }, 'Next lesson'),
        h(
          'p',
          { class: 'note small' },
          'Scenario complete. Keep exploring from here, or step back and try something else on a new branch.',
        ),
      ]
    const blockedReason = atEnd ? disabledReason : ''
    /** @param {string} label @param {string} title @param {'step'|'section'|'end'} to */
    const button = (label, title, to) =>
      h(
        'button',
        {
          class: 'btn',
          'aria-disabled': blockedReason ? 'true' : null,
          title: blockedReason || title,
          onclick: () => (atEnd ? void this.app.advanceScript(to) : this.#seekRecorded(to)),
        },
        label,
      )
    return h(
      'section',
      { class: 'script', 'aria-label': 'Script controls' },
      atEnd && this.#renderNextStep(script),
      h(
        'div',
        { class: 'row' },
        button('Next step', 'Run the next step of the script', 'step'),
        button('Skip section', 'Skip to the end of this section', 'section'),
        button('Skip all', 'Skip to the end of the scenario', 'end'),
      ),
      h(
        'p',
        { class: 'small muted' },
        'Press Play to watch step by step. Acting on any node or message creates your own branch.',
      ),
    )
  }

  /** @param {import('../net/wire.js').ScriptProgress} script */
  #renderNextStep({ section, step, repeated }) {
    const next = repeated ?? this.state.scenario?.sections[section - 1]?.steps[step]
    return h(
      'p',
      { class: 'small' },
      h('span', { class: 'muted' }, 'Next: '),
      next ? h('code', null, next.text) : 'start of the next section',
      repeated && h('span', { class: 'muted' }, ` (${repeated.repetition})`),
    )
  }

  /**
   * Moves the cursor forward through recorded events by a step, by a section or to the end. Skipping to the end also
   * runs the rest of the script.
   * @param {'step'|'section'|'end'} to
   */
  #seekRecorded(to) {
    const { cursor } = this.state
    if (to === 'step') this.app.step(1)
    else if (to === 'end') {
      const { store } = this.app
      this.app.seek(store.length)
      if (store.followsScript && !store.disabledReason) void this.app.advanceScript(to)
    } else {
      const ahead = getSectionStatuses(this.app.store).find(section => section.last > cursor)
      this.app.seek(ahead?.last ?? this.app.store.length)
    }
  }
}
defineComponent('rp-scenario', ScenarioPanel)
