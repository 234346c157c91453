// Renders a scenario's description, its list of sections, and the text and expectations of the current section.

import { h } from './vdom.js'
import { renderInline, renderMarkdown } from './markdown.js'
import { noWrapNames } from './nowrap.js'
import { createGlossaryLinker } from './glossary-links.js'

/** @typedef {import('../app/viewer.js').Viewer} Viewer */
/** @typedef {import('../app/scenario-progress.js').SectionStatus} SectionStatus */

const EXPECTATION_MARKS = { pending: '○', passed: '✓', failed: '✗' }
const EXPECTATION_LABELS = { pending: 'not checked yet', passed: 'passed', failed: 'failed' }
const SECTION_LABELS = {
  upcoming: 'not started',
  current: 'in progress',
  done: 'done',
  failed: 'an expectation failed',
}

/**
 * Renders a scenario's description, which is expanded until the first section starts.
 * @param {import('../net/wire.js').Scenario} scenario
 * @param {SectionStatus[]} sections
 */
export const renderDescription = (scenario, sections) =>
  h(
    'details',
    { class: 'about small muted', open: sections.every(section => section.state === 'upcoming') },
    h('summary', null, 'About'),
    renderMarkdown(scenario.about, scenario, createGlossaryLinker()),
  )

/** @param {Viewer} app @param {SectionStatus[]} sections @param {SectionStatus} [current] */
export const renderSectionList = (app, sections, current) =>
  h(
    'ol',
    { class: 'sections', 'aria-label': 'Sections' },
    sections.map(section => renderSectionButton(app, section, section === current)),
  )

/** @param {Viewer} app @param {SectionStatus} section @param {boolean} isCurrent */
function renderSectionButton(app, section, isCurrent) {
  const mark = { upcoming: '', current: '', done: '✓', failed: '✗' }[section.state]
  return h(
    'li',
    { key: section.number },
    h(
      'button',
      {
        class: 'section',
        'aria-current': isCurrent ? 'step' : null,
        'aria-disabled': section.first ? null : 'true',
        onclick: () => section.first && app.seek(section.first),
      },
      h('span', { class: 'section-number' }, section.number),
      h(
        'span',
        { class: 'grow' },
        section.title,
        h('span', { class: 'visually-hidden' }, `, ${SECTION_LABELS[section.state]}`),
      ),
      h('span', { class: section.state === 'failed' ? 'warn' : 'success', 'aria-hidden': 'true' }, mark),
    ),
  )
}

/** @param {Viewer} app @param {SectionStatus} current */
export const renderSectionText = (app, current) =>
  h(
    'section',
    { class: 'prose', 'aria-label': current.title },
    renderMarkdown(current.section.prose ?? '', app.store.view.scenario, createGlossaryLinker()),
    renderSectionDetails(app, current),
  )

/** Renders a section's Raft features and expectations behind a disclosure. @param {Viewer} app @param {SectionStatus} current */
export function renderSectionDetails({ store }, { section, number, expectations }) {
  const { scenario, answers } = store.view
  // Features and expectations could reveal the answer to a question.
  if (section.steps.some((step, i) => step.question && !answers.has(`${number}.${i + 1}`))) return null
  return (
    Boolean(section.tests?.length || section.uses?.length || expectations.length) &&
    h(
      'details',
      { class: 'section-details small', key: number, 'aria-live': 'off' },
      h('summary', null, 'What this section checks'),
      h('ul', { class: 'expectations' }, expectations.map(renderExpectation)),
      renderFeatureList('Demonstrated', section.tests, scenario),
      renderFeatureList('Also used', section.uses, scenario),
    )
  )
}

/** @param {import('../app/scenario-progress.js').Expectation} item */
const renderExpectation = item =>
  h(
    'li',
    { class: `expectation ${item.state}` },
    h('span', { class: 'status-icon', 'aria-hidden': 'true' }, EXPECTATION_MARKS[item.state]),
    h(
      'span',
      null,
      noWrapNames(item.text),
      h('span', { class: 'visually-hidden' }, `, ${EXPECTATION_LABELS[item.state]}`),
      item.failureReason && item.state === 'failed' && h('span', { class: 'warn' }, ` (${item.failureReason})`),
    ),
  )

/** @param {string} title @param {string[]|undefined} list @param {import('./markdown.js').MarkdownSource} scenario */
const renderFeatureList = (title, list, scenario) =>
  list &&
  list.length > 0 && [
    h('p', { class: 'muted' }, title),
    h(
      'ul',
      { class: 'bullet-list' },
      list.map(item => h('li', null, renderInline(item, scenario))),
    ),
  ]
