// The form that adds or changes one item of a scenario: a step, a question, a task, a fresh position, a picture, the fix or the
// challenge. It takes the place of the outline, and saves the item only if the item works in the run.

import { h } from '../components/vdom.js'
import { draftDisplay, finishDisplay, renderScenarioDisplayFields, renderSectionDisplayFields } from './display-form.js'
import { getSection, getStep, listOf, spliceSteps } from './document.js'
import { draftFix, finishFix, renderFixFields } from './fix-form.js'
import { stepKey } from './outline.js'
import { listProblems } from './problems.js'
import { finishQuestion, renderQuestionFields } from './question-form.js'
import { recordSteps } from './record-steps.js'
import { ScenarioFields } from './scenario-fields.js'
import { STEP_TEMPLATES, describeStep } from './sentences.js'
import { draftStartOver, finishStartOver, renderStartOverFields } from './start-over-form.js'
import { finishTask, prepareTask, renderTaskFields } from './task-form.js'

/** @import { Editor } from './editor.js' */
/** @import { StepPosition } from './outline.js' */

/**
 * The state of the open form. It is plain data, so that it can be stored while the author records a solution.
 * @typedef {object} ItemForm
 * @property {keyof typeof NAMES} kind
 * @property {StepPosition|null} position  The item's position, or null for the challenge and the scenario's picture. A fix follows its section's last step.
 * @property {boolean} isNew
 * @property {any} value  The question, task, challenge or draft of a fix, a fresh position or a picture, or the step itself.
 * @property {number} [recordedMistake]  The index of the task's mistake whose steps were recorded last. It is unset for the solution.
 * @property {boolean} [showsErrors]
 * @property {string} [problem]  Why the item could not be saved.
 */

const NAMES = {
  step: 'step',
  question: 'question',
  task: 'task',
  startOver: 'starting position',
  display: 'picture',
  fix: 'fix',
  challenge: 'challenge',
}

const NEW_VALUES = {
  step: null,
  question: { prompt: '', choices: [{ incorrect: '' }, { incorrect: '' }], outcome: 'none' },
  task: { goal: '', conditions: [{}] },
  challenge: { difficulty: '1', goal: '', conditions: [{}], successMessage: 'Well done.' },
}

/** Opens the form for a new item. @param {Editor} editor @param {keyof typeof NEW_VALUES} kind @param {StepPosition|null} position */
export function addItem(editor, kind, position) {
  editor.showForm({ kind, position, isNew: true, value: structuredClone(NEW_VALUES[kind]) })
}

/** Opens the form for the step at `position`, or for the challenge. @param {Editor} editor @param {StepPosition|null} position */
export function editItem(editor, position) {
  const doc = editor.scenarioText.outline?.document
  const item = structuredClone(position ? getStep(doc, position) : { challenge: doc.challenge })
  const kind = /** @type {const} */ (['question', 'task', 'challenge']).find(name => typeof item?.[name] === 'object')
  if (kind) prepareTask((item[kind] ??= {}))
  editor.showForm({ kind: kind ?? 'step', position, isNew: false, value: kind ? item[kind] : item })
}

/** Opens the form for the fix of a section, which may not have one yet. @param {Editor} editor @param {StepPosition} position */
export function editFix(editor, position) {
  const { fix } = getSection(editor.scenarioText.outline?.document, position.section)
  editor.showForm({ kind: 'fix', position, isNew: fix === undefined, value: draftFix(structuredClone(fix)) })
}

/** Opens the form for the position from which a section starts over. @param {Editor} editor @param {number} section */
export function editStartOver(editor, section) {
  const { startOver } = getSection(editor.scenarioText.outline?.document, section)
  const value = draftStartOver(structuredClone(startOver))
  editor.showForm({ kind: 'startOver', position: { section, step: 0 }, isNew: startOver === undefined, value })
}

/** Opens the form for what the player draws in a section, or in the whole scenario. @param {Editor} editor @param {number} [section] */
export function editDisplay(editor, section) {
  const doc = editor.scenarioText.outline?.document
  const owner = section === undefined ? doc : getSection(doc, section)
  // The preview shows the first question or task, because the highlights are checked there.
  const steps = listOf(owner?.steps)
  const stop = steps.findIndex(step => step?.question || step?.task)
  const position = section === undefined ? null : { section, step: stop < 0 ? steps.length : stop }
  editor.showForm({ kind: 'display', position, isNew: false, value: draftDisplay(owner) }, '.item-form input')
}

/** @param {Editor} editor @param {ScenarioFields} fields @param {ItemForm} form */
function renderDisplayFields({ scenarioText }, fields, { position, value }) {
  if (!position) return renderScenarioDisplayFields(fields, value)
  const clients = scenarioText.findRun(position.section)?.played.config.clients?.count ?? 1
  return renderSectionDisplayFields(fields, value, scenarioText.outline?.document ?? {}, clients)
}

/** Returns the number of nodes that a form offers. @param {Editor} editor @param {ItemForm} form @param {import('../model/journal/types.js').State} [state] */
function countNodes({ scenarioText }, { kind, position, value }, state) {
  if (kind === 'startOver') return Number(value.nodes) || (scenarioText.preview?.journal.nodes ?? 3)
  if (kind !== 'task' && state) return state.nodes.length - 1
  return scenarioText.findRun(position?.section)?.journal.nodes ?? 3
}

/** @param {Editor} editor @param {ItemForm} form */
export function renderItemForm(editor, form) {
  const { kind, position, value, problem = '' } = form
  const { scenarioText } = editor
  const journal = scenarioText.findRun(position?.section)?.journal
  const state = journal?.at(scenarioText.eventBefore(position))
  const nodes = countNodes(editor, form, state)
  const fields = new ScenarioFields(() => editor.refresh(), Boolean(form.showsErrors), nodes)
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
    h('h3', { id: 'form-title' }, `${form.isNew ? 'New' : 'Edit the'} ${NAMES[kind]}`),
    kind === 'step' &&
      fields.sentence('What happens', STEP_TEMPLATES, form, 'value', describeStep, ['leader', 'follower', 'down']),
    kind === 'question' && renderQuestionFields(fields, value, state),
    kind === 'startOver' && renderStartOverFields(fields, value, () => record(undefined)),
    kind === 'display' && renderDisplayFields(editor, fields, form),
    kind === 'fix' && renderFixFields(fields, value),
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

/** Writes the form's item into a scenario's document. @param {any} doc @param {ItemForm} form */
function writeItem(doc, { kind, position, isNew, value }) {
  if (kind === 'display') Object.assign(position ? getSection(doc, position.section) : doc, finishDisplay(value))
  else if (!position) doc.challenge = finishTask(value)
  else if (kind === 'fix') getSection(doc, position.section).fix = finishFix(value)
  else if (kind === 'startOver') getSection(doc, position.section).startOver = finishStartOver(value)
  else {
    const finish = kind === 'question' ? finishQuestion : finishTask
    spliceSteps(doc, position, isNew ? 0 : 1, [kind === 'step' ? value : { [kind]: finish(value) }])
  }
}

/** Returns the place of the problems that concern a form's item. @param {ItemForm} form */
function findPlace({ kind, position }) {
  if (!position || kind === 'fix') return kind
  return kind === 'startOver' || kind === 'display' ? `${kind} ${position.section}` : stepKey(position)
}

/** @param {Editor} editor @param {ItemForm} form */
async function saveItem(editor, form) {
  const { scenarioText } = editor
  if (editor.isSaving) return
  const showProblem = (problem = '') => {
    Object.assign(form, { problem, showsErrors: true })
    editor.refresh()
    const invalid = /** @type {HTMLElement|null} */ (editor.querySelector('.item-form [aria-invalid]'))
    invalid?.focus({ preventScroll: true })
    invalid?.scrollIntoView({ block: 'center' })
    return Boolean(invalid || problem)
  }
  if (showProblem()) return
  const place = findPlace(form)
  const listMistakes = () => listProblems(scenarioText).filter(problem => problem.place === place && !problem.isWarning)
  const before = scenarioText.text
  editor.isSaving = true
  const isApplied = await editor.changeDocument(doc => writeItem(doc, form), showProblem)
  if (isApplied) await scenarioText.check()
  editor.isSaving = false
  if (!isApplied || editor.form !== form) return
  const [mistake] = listMistakes()
  if (!mistake) return editor.closeForm()
  if (scenarioText.text !== before) scenarioText.undo()
  showProblem(mistake.text)
}
