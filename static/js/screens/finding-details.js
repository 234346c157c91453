// The side panel of the "Debug your Raft" screen, which explains one finding.

import { h } from '../components/vdom.js'
import { icon } from '../components/icons.js'
import { renderStepList } from '../components/step-list.js'
import { formatRoute } from '../app/navigation/route.js'
import { nodeName, pluralize } from '../model/text/names.js'
import { HEADINGS } from '../model/schema/schema-report.js'

/** @import { FinalState, Finding, FindingStep, Variable } from '../net/check-report.js' */

/**
 * Renders the panel that explains a finding, from its likely cause to the rule that it breaks.
 * @param {Finding} finding
 * @param {number} selected  The number of the step whose variables to show, starting at 1.
 * @param {boolean} isLab  Whether the code numbers its nodes as the course's lab does.
 * @param {(step: number) => void} select
 */
export function renderFindingDetails(finding, selected, isLab, select) {
  const { steps, source, otherSymptoms, fault, final, rule, lesson, beyondCourse } = finding

  // Without a link, the screen already lists the steps in place of the diagram.
  const allSteps =
    finding.link &&
    h(
      'details',
      { class: 'debug-all-steps', key: 'steps' },
      h('summary', null, `What happened, in ${pluralize(steps.length, 'step')}`),
      renderFindingSteps(finding, selected, select),
    )

  return h(
    'section',
    { class: 'debug-details', key: `details ${finding.id}`, 'aria-label': 'Explanation', tabindex: 0 },
    renderCause(finding, select),
    fault && renderFault(fault),
    allSteps,
    renderStep(steps[selected - 1], selected, isLab, source),
    renderExchange(steps, select),
    final && [h('h3', null, HEADINGS.final), final.map(renderFinalState)],
    otherSymptoms && [h('h3', null, 'Other runs'), otherSymptoms.map(text => h('p', null, text))],
    h('h3', null, `${HEADINGS.rule} (${rule.source})`),
    h('p', null, rule.text),
    beyondCourse && [h('h3', null, HEADINGS.beyondCourse), h('p', null, beyondCourse)],
    lesson && renderLessonLink(lesson),
  )
}

/**
 * Renders the likely cause of a finding, if it has one, with a button that selects its step.
 * @param {Finding} finding
 * @param {(step: number) => void} select
 */
function renderCause({ cause, source }, select) {
  if (!cause) return null
  const { label, step, text } = cause
  return [
    h('button', { class: 'link debug-label warn', onclick: () => select(step) }, `${label} (step ${step})`),
    source && h('h2', { class: 'debug-source' }, source),
    h('p', null, text),
  ]
}

/** @param {NonNullable<Finding['fault']>} fault */
function renderFault({ message, stack }) {
  const lines = [message ?? [], stack ?? []].flat()
  return [h('h3', null, HEADINGS.fault), h('pre', { class: 'debug-box' }, lines.join('\n'))]
}

/** @param {NonNullable<Finding['lesson']>} lesson */
const renderLessonLink = ({ name, title }) =>
  h('a', { class: 'btn', href: formatRoute({ page: 'scenario', name }) }, icon('book'), `Review “${title}”`)

/**
 * Renders a button for each step.
 * @param {Finding} finding
 * @param {number} selected
 * @param {(step: number) => void} select
 */
export const renderFindingSteps = ({ steps }, selected, select) =>
  renderStepList(
    steps.map(({ text }, i) => ({
      text,
      isViolation: i + 1 === steps.length,
      isCurrent: i + 1 === selected,
      select: () => select(i + 1),
    })),
  )

/**
 * Renders the messages, variables and output of a step.
 * @param {FindingStep|undefined} step
 * @param {number} number
 * @param {boolean} isLab  Whether the code numbers its nodes from 0, as the course's lab does.
 * @param {string} [shownSource]  The position that the panel already shows.
 */
function renderStep(step, number, isLab, shownSource) {
  if (!step) return null
  const { text, node, source, messages, state = [], note, debug } = step

  const heading = h(
    'div',
    { class: 'debug-heading' },
    h('h3', null, `Step ${number}`, node && ` on ${nodeName(node)}`),
    isLab && node && h('span', { class: 'small muted' }, `${nodeName(node)} is peers[${node - 1}] in your code.`),
  )

  const hasOtherSource = source && source !== shownSource
  return h(
    'section',
    { class: 'debug-step', key: 'step', 'aria-label': 'Selected step' },
    heading,
    state.length === 0 && h('p', null, text),
    hasOtherSource && h('p', { class: 'small muted' }, 'Handled at ', h('code', null, source)),
    renderLines(messages, 'Messages'),
    note && h('p', { class: 'small muted' }, note),
    renderStepVariables(state),
    renderDebugOutput(debug),
  )
}

/**
 * Renders the variables that matter to a step. If that omits or shortens any, a folded table has all of them in full.
 * @param {Variable[]} variables
 */
function renderStepVariables(variables) {
  const relevant = variables.filter(({ minor }) => !minor)
  const shortTable = relevant.length > 0 && renderVariables(relevant, false)

  const hasShortenedValue = relevant.some(({ short }) => short.join().includes('…'))
  if (relevant.length === variables.length && !hasShortenedValue) return shortTable

  const summary = h('summary', { class: 'small muted' }, 'All variables, in full')
  return [shortTable, h('details', { key: 'all' }, summary, renderVariables(variables, true))]
}

/**
 * Renders a button for each step of the exchange that repeats in a stall.
 * @param {FindingStep[]} steps
 * @param {(step: number) => void} select
 */
function renderExchange(steps, select) {
  const items = steps.flatMap(({ repeats, text }, i) => {
    if (!repeats) return []
    const number = i + 1
    const button = h('button', { class: 'link', onclick: () => select(number) }, `Step ${number}`)
    return h('li', null, button, `: ${text}`)
  })
  return items.length > 0 && [h('h3', null, HEADINGS.exchange), h('ul', { class: 'debug-step small' }, items)]
}

/** @param {FinalState} state */
const renderFinalState = ({ summary, state, waiting, debug }) =>
  h(
    'div',
    { class: 'debug-step debug-final' },
    h('p', null, summary),
    renderLines(waiting, 'Goroutines'),
    state && h('pre', { class: 'debug-box' }, state.join('\n')),
    renderDebugOutput(debug),
  )

/**
 * @param {string[]|undefined} lines
 * @param {string} label
 */
const renderLines = (lines, label) =>
  lines &&
  h(
    'ul',
    { class: 'debug-box', 'aria-label': label },
    lines.map(line => h('li', null, line)),
  )

/** @param {string[]|undefined} lines */
const renderDebugOutput = lines =>
  lines && [h('h4', null, 'Debug output'), h('pre', { class: 'debug-box' }, lines.join('\n'))]

/**
 * Renders a table of the variables before and after a step.
 * @param {Variable[]} variables
 * @param {boolean} inFull  Whether to show whole values instead of their abbreviations.
 */
function renderVariables(variables, inFull) {
  const headings = ['Field', 'Before', 'After'].map(name => h('th', { scope: 'col' }, name))
  const rows = variables.map(variable => renderVariableRow(variable, inFull))
  return h('table', { class: 'debug-box' }, h('thead', null, h('tr', null, headings)), h('tbody', null, rows))
}

/**
 * Renders a variable's name and its values before and after a step. Equal values share one cell.
 * @param {Variable} variable
 * @param {boolean} inFull  Whether to show whole values instead of their abbreviations.
 */
function renderVariableRow({ name, before, after, short, changed }, inFull) {
  // A long name can wrap after every dot except the first.
  const nameParts = name.split(/(?<=\.)/).map((part, i) => [i > 1 && h('wbr'), h('span', null, part)])

  const [beforeText, afterText] = inFull ? [before, after] : short
  const [, remark] = short // If the values are equal, the second abbreviation is a remark instead of a value.
  const valueCells =
    before === after
      ? h('td', { colspan: 2 }, beforeText, ' ', h('i', null, remark))
      : [h('td', null, beforeText), h('td', null, afterText)]

  return h('tr', { class: changed ? 'debug-marked' : 'muted' }, h('td', null, nameParts), valueCells)
}
