// The components of a handout, which is a run exported as a standalone HTML page. They are the title bar and the
// body, which has the scenario text, the cluster view, the diagram and the lesson questions.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { renderDivergenceNotice } from './divergence-notice.js'
import { renderInline, renderMarkdown } from './markdown.js'
import { renderDescription, renderSectionList, renderSectionText } from './scenario-sections.js'
import { createGlossaryLinker } from './glossary-links.js'
import { renderViewSwitch, renderViews } from './views.js'
import { setPresenting } from '../app/presentation.js'
import { answerFromClick, getQuestionAtCursor } from '../app/questions.js'
import { currentSection, getSectionStatuses } from '../app/scenario-progress.js'
import './caption.js'
import './presentation-bar.js'
import './key-events-switch.js'
import './violation-card.js'
import './why.js'

/** @typedef {import('../app/scenario-progress.js').SectionStatus} SectionStatus */
/** @typedef {import('../net/wire.js').Scenario} Scenario */

/** Reports whether a scenario has a description, a section title or section text. @param {Scenario} scenario */
const hasText = ({ about, sections }) => Boolean(about) || sections.some(({ title, prose }) => title || prose)

/** Renders a challenge's goal. @param {Scenario} scenario */
const renderGoal = scenario =>
  scenario.challenge &&
  h('p', { class: 'goal' }, h('strong', null, 'Goal: '), renderInline(scenario.challenge.goal, scenario))

class HandoutView extends Component {
  static watchedKeys = stateKeys(
    'answers',
    'branches',
    'dismissedNotices',
    'cursor',
    'presenting',
    'playing',
    'breakpoint',
    'viewMode',
    'virtualNow',
    'explanation',
    'violation',
    'keyEvents',
  )

  connectedCallback() {
    super.connectedCallback()
    this.addEventListener('rp-seek', event => this.app.seek(/** @type {CustomEvent} */ (event).detail.seq))
    this.addEventListener('rp-explain', event => {
      const { target, title } = /** @type {CustomEvent} */ (event).detail
      void this.app.explain(target, title)
    })
    for (const name of ['rp-open-menu', 'rp-action', 'rp-select'])
      this.addEventListener(name, event => this.#handleClick(/** @type {CustomEvent} */ (event)))
  }

  /**
   * Handles a click on a node or message. In a handout, a click can only answer the current question.
   * @param {CustomEvent} event
   */
  #handleClick({ type, detail }) {
    const open = getQuestionAtCursor(this.app.store)
    const pickedAnswer = open && answerFromClick(open, detail)
    if (pickedAnswer) this.app.store.set({ pickedAnswer })
    else if (type !== 'rp-select') this.app.showToast(this.app.store.disabledReason)
  }

  render() {
    const { branch } = this.app.store
    if (!branch) return []
    const { scenario, cursor, breakpoint, presenting, explanation, violation } = this.state
    const phone = breakpoint === 'phone'
    const narrated = !presenting && scenario && hasText(scenario) ? scenario : null
    const sections = getSectionStatuses(this.app.store)
    const current = currentSection(sections, cursor)
    return [
      presenting && h('rp-presentation-bar', { class: 'presentation-bar', key: 'presentation' }),
      h('rp-caption', { class: 'caption', key: 'caption' }),
      narrated &&
        !phone &&
        h(
          'aside',
          { class: 'left-pane', key: 'left', 'aria-label': 'Scenario' },
          h('div', { class: 'left-pane-body' }, this.#renderScenario(narrated, sections, current)),
        ),
      h(
        'div',
        { class: 'center-pane', key: 'center' },
        phone && !presenting && renderViewSwitch(this.app),
        h('rp-key-events-switch', { key: 'switch' }),
        renderViews(this.app, branch),
        renderDivergenceNotice(this.app, branch),
      ),
      narrated &&
        phone &&
        h(
          'div',
          { class: 'scenario-summary', key: 'narration' },
          this.#renderCompactScenario(narrated, sections, current),
        ),
      h('div', { class: 'question-area', key: 'question', 'aria-live': 'polite' }, h('rp-question')),
      (explanation || violation) &&
        !presenting &&
        h('div', { class: 'right-pane', key: 'why' }, h(violation ? 'rp-violation' : 'rp-explanation')),
    ]
  }

  /** @param {Scenario} scenario @param {SectionStatus[]} sections @param {SectionStatus} [current] */
  #renderScenario(scenario, sections, current) {
    return [
      h('h2', { class: 'visually-hidden' }, 'Scenario text'),
      scenario.about && renderDescription(scenario, sections),
      sections.length > 1 && renderSectionList(this.app, sections, current),
      current && renderSectionText(this.app, current),
      renderGoal(scenario),
    ]
  }

  /**
   * Renders the compact scenario text for phones, which is a section selector and the current section's text.
   * @param {Scenario} scenario
   * @param {SectionStatus[]} sections
   * @param {SectionStatus} [current]
   */
  #renderCompactScenario(scenario, sections, current) {
    const prose = (current?.state !== 'upcoming' && current?.section.prose) || scenario.about
    return [
      sections.length > 1 &&
        h(
          'select',
          {
            'aria-label': 'Section',
            '.value': String(current?.first),
            onchange: (/** @type {any} */ event) => this.app.seek(Number(event.currentTarget.value)),
          },
          sections.map(({ first, number, title }) => h('option', { value: String(first) }, `${number} · ${title}`)),
        ),
      prose &&
        h(
          'div',
          { class: 'prose small', tabindex: 0, role: 'region', 'aria-label': 'Scenario text', key: prose },
          renderMarkdown(prose, scenario, createGlossaryLinker()),
        ),
      renderGoal(scenario),
    ]
  }
}
defineComponent('rp-handout-view', HandoutView)

class HandoutBar extends Component {
  static watchedKeys = stateKeys('breakpoint', 'scenario', 'viewMode')

  render() {
    const { scenario, config, breakpoint } = this.state
    return [
      h('h1', { class: 'handout-title' }, scenario?.title ?? `A run with ${config.nodes ?? 3} nodes`),
      breakpoint !== 'phone' && [
        renderViewSwitch(this.app),
        h('button', { class: 'btn ghost', onclick: () => setPresenting(this.app, true) }, 'Present'),
        h('button', { class: 'btn ghost', onclick: () => print() }, 'Print…'),
      ],
    ]
  }
}
defineComponent('rp-handout-bar', HandoutBar)
