// Finds the lesson question at the cursor and checks answers to it.

import { nodeName } from '../../model/text/names.js'
import { isInCatalog, recordAnswer } from './progress.js'
import { saveTestAnswer } from './final-test-attempt.js'

/** @import { Question, Scenario, ScenarioStep, ScriptProgress } from '../../net/wire.js' */
/** @import { Selection, Store, View } from '../store.js' */

/** @typedef {{choice: number}|{node: number}|{message: number}} Answer */
/**
 * A question that the script has reached.
 * @typedef {object} OpenQuestion
 * @property {string} key  Identifies the question within its scenario, as "section.step".
 * @property {Question} question
 * @property {number} message  The id of the correct message, or 0 if the question does not ask for a message.
 * @property {number} seq  The event after which the question is asked.
 * @property {number} number  The question's position among the scenario's questions, starting at 1.
 */
/**
 * @typedef {{right: boolean, text: string, explanation: string}} Verdict  The result of checking an answer. `text`
 *   describes the answer that was given.
 */

/**
 * Reports whether a question includes its answer. A student in a class receives only the prompt.
 * @param {Question} question
 */
export const isAnswerable = ({ choices, node, message }) => Boolean(choices || node || message)

/**
 * @param {Scenario} scenario
 * @param {string} key
 * @returns {ScenarioStep|undefined}
 */
function findInScenario(scenario, key) {
  const [section, step] = key.split('.').map(Number)
  return scenario.sections[section - 1]?.steps[step - 1]
}

/**
 * Lists a scenario's questions in order, each with its key.
 * @param {Scenario} scenario
 */
const listQuestions = ({ sections }) =>
  sections.flatMap(({ steps }, section) =>
    steps.flatMap(({ question }, i) => (question ? [{ key: `${section + 1}.${i + 1}`, question }] : [])),
  )

/**
 * Returns the question with the given key, or null if the script has not reached it or its answer is hidden.
 * @param {Scenario|null} scenario
 * @param {ScriptProgress|undefined} script
 * @param {string} key
 * @returns {OpenQuestion|null}
 */
export function getQuestion(scenario, script, key) {
  const asked = script?.questions?.find(({ section, step }) => `${section}.${step}` === key)
  if (!asked || !scenario) return null
  const question = findInScenario(scenario, key)?.question
  if (!question || !isAnswerable(question)) return null

  const number = listQuestions(scenario).findIndex(listed => listed.key === key) + 1
  return { key, question, seq: asked.event, message: asked.message ?? 0, number }
}

/**
 * Reports whether the teacher has asked the class a question.
 * @param {View} view
 * @param {string} key
 */
export const isAskedInClass = ({ askedInClass, session }, key) =>
  !!askedInClass &&
  askedInClass.session === session &&
  askedInClass.steps.some(({ section, step }) => `${section}.${step}` === key)

/**
 * Reports whether the lesson asks a question at the cursor, even if this page does not have it.
 * @param {Store} store
 */
export const isAtQuestion = ({ branch, view }) =>
  Boolean(branch?.info.script?.questions?.some(({ event }) => event === view.cursor))

/**
 * Returns the question at the cursor, answered or not, unless a class has taken it over.
 * @param {Store} store
 */
export function findQuestionAtCursor({ branch, view }) {
  const script = branch?.info.script
  const asked = script?.questions?.findLast(position => position.event === view.cursor)
  const key = asked && `${asked.section}.${asked.step}`
  return key && !isAskedInClass(view, key) ? getQuestion(view.scenario, script, key) : null
}

/**
 * Returns the unanswered question at the cursor, or null if there is none.
 * @param {Store} store
 */
export function getQuestionAtCursor(store) {
  const open = findQuestionAtCursor(store)
  return open && !store.view.answers.has(open.key) ? open : null
}

/**
 * Reports whether `answer` is the kind of answer that the question or task with the given key takes.
 * @param {Scenario} scenario
 * @param {string} key
 * @param {Answer|null} answer
 */
export function isValidAnswer(scenario, key, answer) {
  const { question, task } = findInScenario(scenario, key) ?? {}
  if (!question || !answer) return !answer && Boolean(question ?? task)
  if ('choice' in answer) return answer.choice < (question.choices?.length ?? 0)
  return Boolean('node' in answer ? question.node : question.message)
}

/**
 * Reports whether the reader has already checked `answer` and found it wrong.
 * @param {View} view
 * @param {string} key  The question's key.
 * @param {Answer|null} answer
 */
export const isRuledOut = ({ wrongAnswers }, key, answer) =>
  Boolean(wrongAnswers.get(key)?.some(wrong => JSON.stringify(wrong) === JSON.stringify(answer)))

/**
 * Checks an answer. Only the first answer to a question is saved as progress. A wrong answer leaves the question open.
 * @param {Store} store
 * @param {OpenQuestion} open
 * @param {Answer|null} answer  The reader's answer. Null, or an answer that is already ruled out,
 *   reveals the correct one.
 */
export function submitAnswer(store, open, answer) {
  const { scenario, answers, wrongAnswers } = store.view
  const { key } = open
  const isNew = answer && !isRuledOut(store.view, key, answer)
  const isCorrect = Boolean(isNew && checkAnswer(open, answer).right)

  if (isNew && scenario && isInCatalog(store.view)) recordAnswer(scenario.name, open.number, isCorrect)
  saveTestAnswer(store.view, key, isNew ? answer : null)

  // The maps are copied, because the store detects a change by identity.
  if (isNew && !isCorrect) {
    const earlier = wrongAnswers.get(key) ?? []
    store.set({ wrongAnswers: new Map(wrongAnswers).set(key, [...earlier, answer]) })
  } else {
    store.set({ answers: new Map(answers).set(key, isCorrect ? answer : null), pickedAnswer: null })
  }
}

/**
 * Converts a click on a node or message to an answer. Returns null if the question does not ask for that kind of
 * object.
 * @param {OpenQuestion} open
 * @param {{kind?: string, id?: number, action?: {message?: number}}} click
 * @returns {Answer|null}
 */
export function answerFromClick({ question, message }, { kind, id = 0, action }) {
  if (question.node && kind === 'node') return { node: id }
  const chosen = kind === 'message' ? id : (action?.message ?? 0)
  return message && chosen ? { message: chosen } : null
}

/**
 * Returns the node or message that an answer picks on the stage, or null if it picks neither.
 * @param {Answer|null} answer
 * @returns {Selection|null}
 */
export function selectionFromAnswer(answer) {
  if (!answer || 'choice' in answer) return null
  return 'node' in answer ? { kind: 'node', id: answer.node } : { kind: 'message', id: answer.message }
}

/**
 * Returns whether an answer is correct, with the explanation that the question gives for that answer.
 * @param {Pick<OpenQuestion, 'question'|'message'>} open
 * @param {Answer} answer
 * @param {number} [to]  The recipient of the chosen message.
 * @returns {Verdict}
 */
export function checkAnswer({ question, message }, answer, to = 0) {
  const { choices = [], node = 0, incorrect = {}, incorrectDefault = '', explanation = '' } = question
  if ('choice' in answer) {
    const choice = choices[answer.choice]
    return { right: choice.correct, text: choice.text, explanation: choice.explanation }
  }

  const picksNode = 'node' in answer
  const right = picksNode ? answer.node === node : answer.message === message
  const text = picksNode ? nodeName(answer.node) : `the message to ${nodeName(to)}`
  if (right) return { right, text, explanation }

  // The explanations of wrong answers are keyed by node, which for a message is its recipient.
  const nodeId = picksNode ? answer.node : to
  return { right, text, explanation: incorrect[nodeId] ?? incorrectDefault }
}

/**
 * Returns the choice, node or message that answers a question correctly.
 * @param {Pick<OpenQuestion, 'question'|'message'>} open
 * @returns {Answer}
 */
export function findCorrectAnswer({ question: { choices, node }, message }) {
  if (choices) return { choice: choices.findIndex(option => option.correct) }
  return node ? { node } : { message }
}

/**
 * Reports whether the scenario has a question that neither the user nor the user's class has been through.
 * @param {View} view
 */
export function hasOpenQuestion(view) {
  const { scenario, answers } = view
  return Boolean(scenario && listQuestions(scenario).some(({ key }) => !answers.has(key) && !isAskedInClass(view, key)))
}
