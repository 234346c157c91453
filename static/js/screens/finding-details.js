// The side panel of the "Debug your Raft" screen, which explains one finding.

import { h } from '../components/vdom.js'
import { icon } from '../components/icons.js'
import { renderStepList } from '../components/step-list.js'
import { formatRoute } from '../app/navigation/route.js'
import { nodeName, pluralize } from '../model/text/names.js'
import { HEADINGS } from '../model/schema/schema-report.js'

/** @import { FinalState, Finding, FindingStep, Variable } from '../net/check-report.js' */

/**
 * @param {Finding} finding
 * @param {number} selected  The number of the step whose variables to show.
 * @param {boolean} isLab  Whether the code numbers its nodes as the course's lab does.
 * @param {(step: number) => void} select
 */
export function renderFindingDetails(finding, selected, isLab, select) {
  const { cause, source, otherSymptoms, fault, final, rule, lesson, beyondCourse } = finding
  return h(
    'section',
    { class: 'debug-details', key: `details ${finding.id}`, 'aria-label': 'Explanation', tabindex: 0 },
    cause && [
      h(
        'button',
        { class: 'link debug-label warn', onclick: () => select(cause.step) },
        `${cause.label} (step ${cause.step})`,
      ),
      source && h('h2', { class: 'debug-source' }, source),
      h('p', null, cause.text),
    ],
    fault && [
      h('h3', null, HEADINGS.fault),
      h('pre', { class: 'debug-box' }, [fault.message ?? [], fault.stack ?? []].flat().join('\n')),
    ],
    finding.link &&
      h(
        'details',
        { class: 'debug-all-steps', key: 'steps' },
        h('summary', null, `What happened, in ${pluralize(finding.steps.length, 'step')}`),
        renderFindingSteps(finding, selected, select),
      ),
    renderStep(finding.steps[selected - 1], selected, isLab, source),
    renderExchange(finding.steps, select),
    final && [h('h3', null, HEADINGS.final), final.map(renderFinalState)],
    otherSymptoms && [h('h3', null, 'Other runs'), otherSymptoms.map(text => h('p', null, text))],
    h('h3', null, `${HEADINGS.rule} (${rule.source})`),
    h('p', null, rule.text),
    beyondCourse && [h('h3', null, HEADINGS.beyondCourse), h('p', null, beyondCourse)],
    lesson &&
      h(
        'a',
        { class: 'btn', href: formatRoute({ page: 'scenario', name: lesson.name }) },
        icon('book'),
        `Review “${lesson.title}”`,
      ),
  )
}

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
 * @param {boolean} isLab
 * @param {string} [shownSource]  The position that the panel already shows.
 */
function renderStep(step, number, isLab, shownSource) {
  if (!step) return null
  const { text, node, source, messages, state = [], note, debug } = step
  const shown = state.filter(({ minor }) => !minor)
  const isAbbreviated = shown.length < state.length || shown.some(({ short }) => short.join().includes('…'))
  return h(
    'section',
    { class: 'debug-step', key: 'step', 'aria-label': 'Selected step' },
    h(
      'div',
      { class: 'debug-heading' },
      h('h3', null, `Step ${number}`, node && ` on ${nodeName(node)}`),
      isLab && node && h('span', { class: 'small muted' }, `${nodeName(node)} is peers[${node - 1}] in your code.`),
    ),
    state.length === 0 && h('p', null, text),
    source && source !== shownSource && h('p', { class: 'small muted' }, 'Handled at ', h('code', null, source)),
    renderLines(messages, 'Messages'),
    note && h('p', { class: 'small muted' }, note),
    shown.length > 0 && renderVariables(shown, false),
    isAbbreviated &&
      h(
        'details',
        { key: 'all' },
        h('summary', { class: 'small muted' }, 'All variables, in full'),
        renderVariables(state, true),
      ),
    renderDebugOutput(debug),
  )
}

/**
 * Renders a button for each step of the exchange that repeats in a stall.
 * @param {FindingStep[]} steps
 * @param {(step: number) => void} select
 */
function renderExchange(steps, select) {
  const items = steps.flatMap(({ repeats, text }, i) =>
    repeats
      ? [h('li', null, h('button', { class: 'link', onclick: () => select(i + 1) }, `Step ${i + 1}`), `: ${text}`)]
      : [],
  )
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
 * @param {Variable[]} variables
 * @param {boolean} inFull
 */
const renderVariables = (variables, inFull) =>
  h(
    'table',
    { class: 'debug-box' },
    h(
      'thead',
      null,
      h(
        'tr',
        null,
        ['Field', 'Before', 'After'].map(name => h('th', { scope: 'col' }, name)),
      ),
    ),
    h(
      'tbody',
      null,
      variables.map(({ name, before, after, short, changed }) =>
        h(
          'tr',
          { class: changed ? 'debug-marked' : 'muted' },
          h(
            'td',
            null,
            name.split(/(?<=\.)/).map((part, i) => [i > 1 && h('wbr'), h('span', null, part)]),
          ),
          before === after
            ? h('td', { colspan: 2 }, inFull ? before : short[0], ' ', h('i', null, short[1]))
            : (inFull ? [before, after] : short).map(text => h('td', null, text)),
        ),
      ),
    ),
  )
