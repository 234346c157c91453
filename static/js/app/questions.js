// Finds the lesson question at the cursor and checks answers to it.

import { nodeName } from '../model/names.js'

/** @typedef {import('./store.js').Store} Store */
/** @typedef {import('../net/wire.js').Question} Question */
/** @typedef {{choice: number}|{node: number}|{message: number}} Answer */
/**
 * An unanswered question at the cursor.
 * @typedef {object} OpenQuestion
 * @property {string} key  Identifies the question within its scenario, as "section.step".
 * @property {Question} question
 * @property {number} message  The id of the correct message, or 0 if the question does not ask for a message.
 * @property {number} number  The question's position among the scenario's questions, starting at 1.
 * @property {number} total  The number of questions in the scenario.
 */
/**
 * @typedef {{right: boolean, text: string, explanation: string}} Verdict  The result of checking an answer. `text` describes the answer that was given.
 */

/**
 * Returns the unanswered question at the cursor, or null if there is none.
 * @param {Store} store
 * @returns {OpenQuestion|null}
 */
export function getQuestionAtCursor({ branch, view }) {
  const { scenario, cursor, answers } = view
  const asked = branch?.info.script?.asked?.findLast(position => position.seq === cursor)
  if (!asked || !scenario || scenario.challenge) return null // A challenge starts after its scripted steps.
  const key = `${asked.section}.${asked.step}`
  const { question } = scenario.sections[asked.section - 1].steps[asked.step - 1]
  if (!question || answers.has(key)) return null
  if (!question.choices && !question.node && !question.message) return null // A student in a class receives only the prompt.
  const all = scenario.sections.flatMap(({ steps }, section) =>
    steps.flatMap((step, i) => (step.question ? [`${section + 1}.${i + 1}`] : [])),
  )
  return { key, question, message: asked.message ?? 0, number: all.indexOf(key) + 1, total: all.length }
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
 * @param {OpenQuestion} open
 * @param {Answer} answer
 * @param {number} [to]  The recipient of the chosen message.
 * @returns {Verdict}
 */
export function checkAnswer({ question, message }, answer, to = 0) {
  const { choices = [], node = 0, wrong = {}, others = '', why = '' } = question
  if ('choice' in answer) {
    const { right, text, why: explanation } = choices[answer.choice]
    return { right, text, explanation }
  }
  const [right, nodeId, text] =
    'node' in answer
      ? [answer.node === node, answer.node, nodeName(answer.node)]
      : [answer.message === message, to, `the message to ${nodeName(to)}`]
  return { right, text, explanation: right ? why : (wrong[nodeId] ?? others) }
}

/**
 * Returns the correct answer with its explanation.
 * @param {OpenQuestion} open
 * @param {number} [to]  The recipient of the correct message.
 * @returns {Verdict}
 */
export function getCorrectAnswer(open, to) {
  const choice = open.question.choices?.findIndex(option => option.right) ?? -1
  if (choice >= 0) return checkAnswer(open, { choice })
  return checkAnswer(open, open.message ? { message: open.message } : { node: open.question.node ?? 0 }, to)
}
