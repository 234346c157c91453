// The form that adds or changes one item of a scenario: a step, a question, a task or the challenge. It takes the place
// of the outline, and saves the item only if the item works in the run.

import { h } from '../components/vdom.js'
import { getStep, spliceSteps } from './document.js'
import { stepKey } from './outline.js'
import { listProblems } from './problems.js'
import { finishQuestion, renderQuestionFields } from './question-form.js'
import { recordSteps } from './record-steps.js'
import { ScenarioFields } from './scenario-fields.js'
import { STEP_TEMPLATES, describeStep } from './sentences.js'
import { finishTask, prepareTask, renderTaskFields } from './task-form.js'

/** @import { State } from '../model/journal/types.js' */
/** @import { Editor } from './editor.js' */
/** @import { StepPosition } from './outline.js' */

/**
 * The state of the open form. It is plain data, so that it can be stored while the author records a solution.
 * @typedef {object} ItemForm
 * @property {keyof typeof NEW_VALUES} kind
 * @property {StepPosition|null} position  The item's position, or null for the challenge.
 * @property {boolean} isNew
 * @property {any} value  The question, task or challenge, or the step itself.
 * @property {number} [recordedMistake]  The index of the task's mistake whose steps were recorded last. It is
 *   unset for the solution.
 * @property {boolean} [showsErrors]
 * @property {string} [problem]  Why the item could not be saved.
 */

const NEW_VALUES = {
  step: null,
  question: { prompt: '', choices: [{ incorrect: '' }, { incorrect: '' }], outcome: 'none' },
  task: { goal: '', conditions: [{}] },
  challenge: { difficulty: '1', goal: '', conditions: [{}], successMessage: 'Well done.' },
}

/**
 * Opens the form for a new item.
 * @param {Editor} editor
 * @param {keyof typeof NEW_VALUES} kind
 * @param {StepPosition|null} position
 */
export function addItem(editor, kind, position) {
  editor.showForm({ kind, position, isNew: true, value: structuredClone(NEW_VALUES[kind]) })
}

/**
 * Opens the form for the step at `position`, or for the challenge.
 * @param {Editor} editor
 * @param {StepPosition|null} position
 */
export function editItem(editor, position) {
  const doc = editor.scenarioText.outline?.document
  const item = structuredClone(position ? getStep(doc, position) : { challenge: doc.challenge })
  const kind = /** @type {const} */ (['question', 'task', 'challenge']).find(name => typeof item?.[name] === 'object')
  if (kind) prepareTask((item[kind] ??= {}))
  editor.showForm({ kind: kind ?? 'step', position, isNew: false, value: kind ? item[kind] : item })
}

/**
 * Returns the number of nodes that a form offers.
 * @param {Editor} editor
 * @param {ItemForm} form
 * @param {State} [state]
 */
function countNodes({ scenarioText }, { kind, position }, state) {
  if (kind !== 'task' && state) return state.nodes.length - 1
  return scenarioText.findRun(position?.section)?.journal.nodes ?? 3
}

/**
 * Renders the fields for the form's kind of item, and the buttons that save or cancel it.
 * @param {Editor} editor
 * @param {ItemForm} form
 */
export function renderItemForm(editor, form) {
  const { kind, position, value, problem = '' } = form
  const { scenarioText } = editor
  const journal = scenarioText.findRun(position?.section)?.journal
  const state = journal?.at(scenarioText.eventBefore(position))
  const nodes = countNodes(editor, form, state)
  const fields = new ScenarioFields(() => editor.refresh(), Boolean(form.showsErrors), nodes)

  // A problem with a task's solution appears at the solution, and any other problem beside the buttons.
  const isTask = kind === 'task' || kind === 'challenge'
  const solutionProblem = isTask && problem.includes('solution') ? problem : ''
  const record = (/** @type {number|undefined} */ mistake) => {
    form.recordedMistake = mistake
    void recordSteps(editor, position)
  }
  const onsubmit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault()
    void saveItem(editor, form)
  }

  return h(
    'form',
    { class: 'outline-section item-form', key: 'form', novalidate: true, 'aria-labelledby': 'form-title', onsubmit },
    h('h3', { id: 'form-title' }, `${form.isNew ? 'New' : 'Edit the'} ${kind}`),
    kind === 'step' &&
      fields.sentence('What happens', STEP_TEMPLATES, form, 'value', describeStep, ['leader', 'follower', 'down']),
    kind === 'question' && renderQuestionFields(fields, value, state),
    isTask && renderTaskFields(fields, value, kind === 'challenge', record, solutionProblem),
    h(
      'div',
      { class: 'row form-buttons', key: 'buttons' },
      h('button', { type: 'submit', class: 'btn primary' }, 'Save'),
      h('button', { class: 'btn', onclick: () => editor.closeForm() }, 'Cancel'),
      h('p', { class: 'warn grow', role: 'alert' }, !solutionProblem && problem),
    ),
  )
}

/**
 * Writes the form's item into a scenario's document.
 * @param {any} doc
 * @param {ItemForm} form
 */
function writeItem(doc, { kind, position, isNew, value }) {
  if (!position) {
    doc.challenge = finishTask(value)
  } else {
    const finish = kind === 'question' ? finishQuestion : finishTask
    spliceSteps(doc, position, isNew ? 0 : 1, [kind === 'step' ? value : { [kind]: finish(value) }])
  }
}

/**
 * Shows `problem` and the errors of the form's fields, and focuses the first invalid field.
 * @param {Editor} editor
 * @param {ItemForm} form
 * @returns {boolean} whether there is any error to show
 */
function showErrors(editor, form, problem = '') {
  Object.assign(form, { problem, showsErrors: true })
  editor.refresh()

  const invalid = /** @type {HTMLElement|null} */ (editor.querySelector('.item-form [aria-invalid]'))
  invalid?.focus({ preventScroll: true })
  invalid?.scrollIntoView({ block: 'center' })
  return Boolean(invalid || problem)
}

/**
 * Writes the item into the scenario and runs it. If the item fails, the change is undone and the form stays open.
 * @param {Editor} editor
 * @param {ItemForm} form
 */
async function saveItem(editor, form) {
  const { scenarioText } = editor
  if (editor.isSaving) return
  const hasInvalidField = showErrors(editor, form)
  if (hasInvalidField) return

  const place = form.position ? stepKey(form.position) : 'challenge'
  const textBefore = scenarioText.text
  editor.isSaving = true
  const isApplied = await editor.changeDocument(
    doc => writeItem(doc, form),
    reason => showErrors(editor, form, reason),
  )
  if (isApplied) await scenarioText.check()
  editor.isSaving = false
  // The author may have closed the form in the meantime.
  if (!isApplied || editor.form !== form) return

  const error = listProblems(scenarioText).find(problem => problem.place === place && !problem.isWarning)
  if (!error) return editor.closeForm()
  if (scenarioText.text !== textBefore) scenarioText.undo()
  showErrors(editor, form, error.text)
}
