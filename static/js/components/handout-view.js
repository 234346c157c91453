// The components of a handout: the title bar, and the body with the scenario text, the cluster view, the diagram and
// the lesson questions.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { renderDivergenceNotice } from './divergence-notice.js'
import { renderInline, renderMarkdown } from './markdown.js'
import { renderDescription, renderSectionList, renderSectionText } from './scenario-sections.js'
import { createGlossaryLinker } from './glossary-links.js'
import { viewSwitch, renderViews } from './views.js'
import { setPresenting } from '../app/presentation.js'
import { answerFromClick, questionAt } from '../app/questions.js'
import { currentSection, sectionsAt } from '../app/scenario-progress.js'
import './caption.js'
import './presentation-bar.js'
import './why.js'

/** @typedef {import('../app/scenario-progress.js').SectionStatus} SectionReading */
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
  )

  connectedCallback() {
    super.connectedCallback()
    this.addEventListener('rp-seek', event => this.app.seek(/** @type {CustomEvent} */ (event).detail.seq))
    this.addEventListener('rp-why', event => {
      const { target, title } = /** @type {CustomEvent} */ (event).detail
      void this.app.explain(target, title)
    })
    for (const name of ['rp-menu', 'rp-act', 'rp-select'])
      this.addEventListener(name, event => this.#handleClick(/** @type {CustomEvent} */ (event)))
  }

  /**
   * Handles a click on a node or message. In a handout, a click can only answer the current question.
   * @param {CustomEvent} event
   */
  #handleClick({ type, detail }) {
    const open = questionAt(this.app.store)
    const pickedAnswer = open && answerFromClick(open, detail)
    if (pickedAnswer) this.app.store.set({ pickedAnswer })
    else if (type !== 'rp-select') this.app.showToast(this.app.store.disabledReason)
  }

  render() {
    const { branch } = this.app.store
    if (!branch) return []
    const { scenario, cursor, breakpoint, presenting, explanation } = this.state
    const phone = breakpoint === 'phone'
    const narrated = !presenting && scenario && hasText(scenario) ? scenario : null
    const sections = sectionsAt(this.app.store)
    const current = currentSection(sections, cursor)
    return [
      presenting && h('rp-lecture-bar', { class: 'lecture-bar', key: 'lecture' }),
      h('rp-caption', { class: 'caption', key: 'caption' }),
      narrated &&
        !phone &&
        h(
          'aside',
          { class: 'left', key: 'left', 'aria-label': 'Scenario' },
          h('div', { class: 'left-body' }, this.#renderScenario(narrated, sections, current)),
        ),
      h(
        'div',
        { class: 'centre', key: 'centre' },
        phone && !presenting && viewSwitch(this.app),
        renderViews(this.app, branch),
        renderDivergenceNotice(this.app, branch),
      ),
      narrated &&
        phone &&
        h('div', { class: 'told', key: 'told' }, this.#renderCompactScenario(narrated, sections, current)),
      h('div', { class: 'question-place', key: 'question', 'aria-live': 'polite' }, h('rp-question')),
      explanation && !presenting && h('div', { class: 'right', key: 'why' }, h('rp-why')),
    ]
  }

  /** @param {Scenario} scenario @param {SectionReading[]} sections @param {SectionReading} [current] */
  #renderScenario(scenario, sections, current) {
    return [
      h('h2', { class: 'unseen' }, 'Scenario text'),
      scenario.about && renderDescription(scenario, sections),
      sections.length > 1 && renderSectionList(this.app, sections, current),
      current && renderSectionText(this.app, current),
      renderGoal(scenario),
    ]
  }

  /**
   * Renders the compact scenario text for phones, which is a section selector and the current section's text.
   * @param {Scenario} scenario
   * @param {SectionReading[]} sections
   * @param {SectionReading} [current]
   */
  #renderCompactScenario(scenario, sections, current) {
    const prose = (current?.state !== 'ahead' && current?.section.prose) || scenario.about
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
defineComponent('rp-handed-run', HandoutView)

class HandoutBar extends Component {
  static watchedKeys = stateKeys('breakpoint', 'scenario', 'viewMode')

  render() {
    const { scenario, config, breakpoint } = this.state
    return [
      h('h1', { class: 'handout-title' }, scenario?.title ?? `A run with ${config.nodes ?? 3} nodes`),
      breakpoint !== 'phone' && [
        viewSwitch(this.app),
        h('button', { class: 'btn quiet', onclick: () => setPresenting(this.app, true) }, 'Present'),
        h('button', { class: 'btn quiet', onclick: () => print() }, 'Print…'),
      ],
    ]
  }
}
defineComponent('rp-handout-bar', HandoutBar)
