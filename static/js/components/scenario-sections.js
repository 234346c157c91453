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
 * @param {import('./vdom.js').Child} [extra]
 */
export const renderDescription = (scenario, sections, extra) =>
  h(
    'details',
    { class: 'about small muted', open: sections.every(section => section.state === 'upcoming') },
    h('summary', null, 'About'),
    renderMarkdown(scenario.about, scenario, createGlossaryLinker()),
    extra,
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
export function renderSectionText({ store }, current) {
  const { section, number } = current
  const { scenario } = store.view
  // Hide unchecked expectations while the section has an unanswered question, because they could reveal the answer.
  const hasOpenQuestion = section.steps.some(
    (step, i) => step.question && !store.view.answers.has(`${number}.${i + 1}`),
  )
  const expectations = current.expectations.filter(item => !hasOpenQuestion || item.state !== 'pending')
  const features = [...(section.tests ?? []), ...(section.uses ?? [])]
  return h(
    'section',
    { class: 'prose', 'aria-label': current.title },
    renderMarkdown(section.prose ?? '', scenario, createGlossaryLinker()),
    features.length > 0 &&
      h(
        'details',
        { class: 'small' },
        h('summary', null, `Raft features in this section`),
        renderFeatureList('Demonstrated', section.tests, scenario),
        renderFeatureList('Also used', section.uses, scenario),
      ),
    expectations.length > 0 && h('h3', null, 'Expectations'),
    h('ul', { class: 'expectations' }, expectations.map(renderExpectation)),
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
