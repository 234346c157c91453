// The editor's form for a task or a challenge: its goal, solution, allowed actions and hints, and either
// its mistakes or its stars.

import { h } from '../components/vdom.js'
import { capitalize } from '../model/text/format.js'
import { getActionKind, listOf, setSolution } from './document.js'
import { draftExpectation, finishExpectation, renderExpectationFields } from './expectation-form.js'
import { TIMINGS, describeGoalCondition, describeStep, spellOut } from './sentences.js'
import { pluralize } from '../model/text/names.js'

/** @import { ScenarioFields } from './scenario-fields.js' */

/**
 * The kinds of action that the form always lists. A solution adds any others that it uses.
 * @type {Record<string, string>}
 */
const ACTION_KINDS = {
  timeout: 'Time out a node',
  deliver: 'Deliver a message',
  drain: 'Deliver all or wait',
  drop: 'Drop a message',
  delay: 'Delay a message',
  release: 'Release a message',
  duplicate: 'Duplicate a message',
  heartbeat: 'Send heartbeats',
  request: 'Send a client command',
  crash: 'Crash a node',
  restart: 'Restart a node',
  isolate: 'Isolate a node',
  rejoin: 'Reconnect a node',
  partition: 'Partition the network',
  heal: 'Heal the network',
  timers: 'Start or stop the timers',
}
const DIFFICULTIES = { 1: '1 (easy)', 2: '2', 3: '3', 4: '4 (hard)' }
/** The maximum number of conditions, of hints and of mistakes. */
const MAX_ITEMS = 10

/**
 * Renders the fields of a task or a challenge, which change `task` in place.
 * @param {ScenarioFields} fields
 * @param {any} task
 * @param {boolean} isChallenge
 * @param {(mistake?: number) => void} record  Records the solution, or the mistake with the given
 *   index, in the playground.
 * @param {string} solutionProblem  Why the server rejected the solution, or ''.
 */
export function renderTaskFields(fields, task, isChallenge, record, solutionProblem) {
  const conditions = listOf(task.conditions)
  task.conditions = conditions
  task.allowed ??= {}

  const solution = listOf(task.solution)
  const removeStep = (/** @type {number} */ i) => setSolution(task, solution.toSpliced(i, 1), isChallenge)
  return [
    fields.text('Goal', task, 'goal'),
    fields.group(
      'Conditions',
      conditions.length === 0 && 'Add a condition.',
      conditions.map((_, i) => renderCondition(fields, conditions, i)),
      conditions.length < MAX_ITEMS && fields.button('Add a condition', () => conditions.push({})),
    ),
    fields.group(
      'Solution',
      solution.length === 0 ? 'Record a solution.' : solutionProblem,
      renderSteps(fields, solution, 'the solution', removeStep),
      fields.button(solution.length > 0 ? 'Record the solution again' : 'Record the solution', () => record()),
    ),
    renderAllowedActions(fields, task.allowed),
    renderHints(fields, task),
    isChallenge ? renderChallengeFields(fields, task) : renderMistakes(fields, task, record),
  ]
}

/**
 * @param {ScenarioFields} fields
 * @param {any[]} steps
 * @param {string} owner
 * @param {(index: number) => unknown} remove
 */
const renderSteps = (fields, steps, owner, remove) =>
  steps.map((step, i) =>
    h(
      'p',
      { class: 'row', key: i },
      h('span', { class: 'grow' }, `${i + 1}. ${describeStep(step)}`),
      fields.button('Remove', () => remove(i), `Remove step ${i + 1} of ${owner}`),
    ),
  )

/**
 * Renders the fields for the `expect` key of a condition or a mistake, which edit its `draft`.
 * @param {ScenarioFields} fields
 * @param {string} legend
 * @param {any} owner
 */
function renderExpectation(fields, legend, owner) {
  owner.draft ??= draftExpectation(owner.expect)
  return renderExpectationFields(fields, legend, owner.draft)
}

/**
 * Renders the fields that edit a task's hints in place.
 * @param {ScenarioFields} fields
 * @param {any} task
 */
function renderHints(fields, task) {
  const hints = listOf(task.hints)
  return fields.group(
    'Hints on request',
    '',
    hints.map((_, i) => [
      fields.text(`Hint ${i + 1}`, hints, i),
      fields.button(`Remove hint ${i + 1}`, () => hints.splice(i, 1)),
    ]),
    hints.length < MAX_ITEMS && fields.button('Add a hint', () => (task.hints = [...hints, ''])),
  )
}

/**
 * Renders the fields that edit a task's mistakes in place. `record` records the steps of the mistake at an index.
 * @param {ScenarioFields} fields
 * @param {any} task
 * @param {(mistake: number) => void} record
 */
function renderMistakes(fields, task, record) {
  const mistakes = listOf(task.mistakes)
  // A mistake's `until` is the 1-based number of a condition. The menu uses '0' for a mistake without one.
  const periods = Object.fromEntries([
    ['0', 'During the whole task'],
    ...listOf(task.conditions).map((_, i) => [i + 1, `Until condition ${i + 1} has been met`]),
  ])
  /**
   * @param {any} mistake
   * @param {number} i
   */
  const renderMistake = (mistake, i) => {
    const steps = listOf(mistake.steps)
    const setPeriod = (/** @type {string} */ until) => (mistake.until = until === '0' ? undefined : until)
    return fields.group(
      `Mistake ${i + 1}`,
      steps.length === 0 && 'Record the mistake.',
      renderExpectation(fields, 'A move makes this true', mistake),
      fields.select('Applies', periods, mistake.until ?? '0', setPeriod),
      fields.text('Feedback', mistake, 'text'),
      renderSteps(fields, steps, `mistake ${i + 1}`, index => steps.splice(index, 1)),
      fields.button(`Record mistake ${i + 1}${steps.length > 0 ? ' again' : ''}`, () => record(i)),
      fields.button(`Remove mistake ${i + 1}`, () => mistakes.splice(i, 1)),
    )
  }
  return fields.group(
    'Mistakes that get feedback',
    '',
    mistakes.map(renderMistake),
    mistakes.length < MAX_ITEMS && fields.button('Add a mistake', () => (task.mistakes = [...mistakes, {}])),
  )
}

/**
 * Renders the fields that edit the condition at index `i` in place.
 * @param {ScenarioFields} fields
 * @param {any[]} conditions
 * @param {number} i
 */
function renderCondition(fields, conditions, i) {
  const condition = conditions[i]
  return fields.group(
    `Condition ${i + 1}`,
    '',
    renderExpectation(fields, 'All of these', condition),
    fields.select('When', TIMINGS, condition.when ?? 'now', when => (condition.when = when)),
    fields.text('Your own wording (optional)', condition, 'description'),
    fields.text('Message when it is met (optional)', condition, 'successMessage'),
    conditions.length > 1 && fields.button('Remove', () => conditions.splice(i, 1), `Remove condition ${i + 1}`),
  )
}

/**
 * Renders a checkbox for each kind of action, with a field for its limit if it is allowed.
 * @param {ScenarioFields} fields
 * @param {Record<string, string>} allowed  The maximum uses of each allowed action, or 'any'. It is changed in place.
 */
function renderAllowedActions(fields, allowed) {
  const kinds = new Set([...Object.keys(ACTION_KINDS), ...Object.keys(allowed).map(getActionKind)])
  const rows = [...kinds].map(kind => {
    const key = Object.keys(allowed).find(name => getActionKind(name) === kind) ?? kind
    const label = ACTION_KINDS[kind] ?? capitalize(spellOut({ [kind]: '' }))
    const setAllowed = (/** @type {boolean} */ isAllowed) => {
      if (isAllowed) allowed[key] = 'any'
      else delete allowed[key]
    }

    return h(
      'div',
      { class: 'allowed-action', key: kind },
      fields.check(label, key in allowed, setAllowed),
      key in allowed &&
        h('input', {
          type: 'number',
          min: 1,
          placeholder: 'No limit',
          'aria-label': `Maximum uses of “${label}”`,
          '.value': allowed[key] === 'any' ? '' : allowed[key],
          oninput: fields.handle(({ value }) => (allowed[key] = value || 'any')),
        }),
    )
  })
  return fields.group('Allowed actions', '', h('div', { class: 'check-grid' }, rows))
}

/**
 * Renders the fields that only a challenge has: its move limits, its success message and its difficulty.
 * @param {ScenarioFields} fields
 * @param {any} challenge
 */
function renderChallengeFields(fields, challenge) {
  // `stars` holds the move limits for three stars, two stars and one star. Each must exceed the one before it.
  const stars = listOf(challenge.stars)
  const [threeStarLimit, twoStarLimit] = stars.map(Number)
  const limitFields = stars.length > 0 && [
    h('p', null, `The limit for three stars is ${pluralize(threeStarLimit, 'move')}, the length of your solution.`),
    fields.number('Move limit for two stars', stars, 1, threeStarLimit + 1),
    fields.number('Move limit for one star', stars, 2, twoStarLimit + 1),
  ]

  return [
    limitFields && fields.group('Stars', '', ...limitFields),
    fields.text('Message for a student who solves it', challenge, 'successMessage'),
    fields.select('Difficulty', DIFFICULTIES, challenge.difficulty, level => (challenge.difficulty = level)),
  ]
}

/**
 * Clears the descriptions that have the standard wording, so that they follow changes to their conditions.
 * @param {any} task
 */
export function prepareTask(task) {
  for (const condition of listOf(task.conditions)) {
    if (condition.description === describeGoalCondition(condition)) condition.description = undefined
  }
}

/**
 * Replaces the draft of a condition or a mistake with its `expect` key.
 * @param {any} owner
 */
const finishDraft = ({ draft, ...owner }) => ({ ...owner, expect: draft ? finishExpectation(draft) : owner.expect })

/**
 * Converts the form's task for the file. Every condition gets a description, and empty lists are left out.
 * @param {any} task
 */
export function finishTask(task) {
  const hints = listOf(task.hints)
  const mistakes = listOf(task.mistakes)
  return {
    ...task,
    conditions: listOf(task.conditions)
      .map(finishDraft)
      .map(({ description, ...condition }) => ({
        description: description ?? describeGoalCondition(condition),
        ...condition,
      })),
    hints: hints.length > 0 ? hints : undefined,
    mistakes: mistakes.length > 0 ? mistakes.map(finishDraft) : undefined,
  }
}
