// Renders the expectations and Raft features of a scenario's section.

import { h } from '../components/vdom.js'
import { renderInline } from '../components/markdown.js'
import { noWrapNames } from '../components/nowrap.js'

/** @import { Expectation, SectionStatus } from '../app/teaching/scenario-progress.js' */
/** @import { Viewer } from '../app/viewer.js' */
/** @import { MarkdownSource } from '../components/markdown.js' */

const EXPECTATION_MARKS = { pending: '○', passed: '✓', failed: '✗' }
const EXPECTATION_LABELS = { pending: 'not checked yet', passed: 'passed', failed: 'failed' }

/**
 * Renders a section's Raft features and expectations behind a disclosure.
 * @param {Viewer} app
 * @param {SectionStatus} current
 */
export function renderSectionDetails({ store }, { section, number, expectations }) {
  const { scenario, answers } = store.view
  // Features and expectations could reveal the answer to a question.
  const hasOpenQuestion = section.steps.some((step, i) => step.question && !answers.has(`${number}.${i + 1}`))
  if (hasOpenQuestion) return null

  const hasDetails = Boolean(section.tests?.length || section.uses?.length || expectations.length)
  if (!hasDetails) return false
  return h(
    'details',
    { class: 'section-details small', key: number },
    h('summary', null, 'What this section checks'),
    h('ul', { class: 'expectations' }, expectations.map(renderExpectation)),
    renderFeatureList('Demonstrated', section.tests, scenario),
    renderFeatureList('Also used', section.uses, scenario),
  )
}

/**
 * Renders an expectation with its state, and with the reason if it has failed.
 * @param {Expectation} item
 */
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

/**
 * @param {string} title
 * @param {string[]|undefined} list
 * @param {MarkdownSource} scenario
 */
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
