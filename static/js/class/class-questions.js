// Builds class questions from lesson questions or pending messages, and tallies the answers.

import { nodeName } from '../model/text/names.js'
import { isClient } from '../model/journal/types.js'
import { isReply, messageDisplayName } from '../model/text/format.js'

/** @import { OpenQuestion } from '../app/teaching/questions.js' */
/** @import { Message } from '../model/schema/schema.js' */
/** @import { ClassQuestion, QuestionAnchor } from '../net/classes.js' */

/**
 * @typedef {{
 *   prompt: string,
 *   puzzle?: string,
 *   choices?: {text: string, correct?: boolean, explanation?: string}[],
 *   node?: number,
 *   message?: number,
 *   explanation?: string,
 *   incorrect?: Record<string, string>,
 *   incorrectDefault?: string,
 *   at?: QuestionAnchor,
 *   lesson?: {section: number, step: number},
 * }} QuestionRequest
 */
/**
 * @typedef {{
 *   answer: number,
 *   label: string,
 *   text: string,
 *   count: number,
 *   share: number,
 *   correct: boolean,
 *   explanation: string,
 * }} AnswerRow  One possible answer and its tally. `label` is a choice letter or a node name, and `share` is the count
 *   relative to the most popular answer, from 0 to 1.
 */

const CHOICE_LETTERS = 'ABCDEFGH'

/**
 * Guesses the node that a question is about: the first node named in the last sentence that names any node. Returns 0
 * if no node is named.
 * @param {string} text
 */
function guessSubjectNode(text) {
  const sentence = text.split(/(?<=[.?!])\s/).findLast(candidate => /\bN-\d/.test(candidate))
  return Number(sentence?.match(/\bN-(\d+)/)?.[1] ?? 0)
}

/**
 * Converts a lesson's question to a request that asks it of the whole class.
 * @param {Omit<OpenQuestion, 'seq'>} open
 * @returns {QuestionRequest}
 */
export function questionFromLesson({ key, question, message }) {
  const [section, step] = key.split('.').map(Number)
  const { prompt, puzzle, choices, node, explanation, incorrect, incorrectDefault } = question
  const common = { prompt, ...(puzzle ? { puzzle } : {}), lesson: { section, step } }

  if (!choices) {
    const correctAnswer = message ? { message } : { node }
    return { ...common, ...correctAnswer, explanation, incorrect, incorrectDefault }
  }

  const subjectNode = puzzle ? 0 : guessSubjectNode(prompt) // The nodes of a puzzle are not those of the run.
  const anchor = subjectNode ? { at: { node: subjectNode } } : {}
  return { ...common, choices, ...anchor }
}

/**
 * Builds a poll about how the receiver will react to a pending message. No choice is marked as correct.
 * @param {Message} message
 * @returns {QuestionRequest}
 */
export function questionFromMessage(message) {
  const { from, to, id } = message
  const sender = nodeName(from)
  const receiver = nodeName(to)
  const intro = `${sender} sends ${receiver} a ${messageDisplayName(message)}.`.replace(/ a ([aeiou])/i, ' an $1')
  if (isReply(message) || isClient(to)) {
    return {
      prompt: `${intro} What does ${receiver} do next?`,
      choices: ['It changes its state', 'Nothing'].map(text => ({ text })),
      at: { message: id },
    }
  }
  return {
    prompt: `${intro} How will ${receiver} respond?`,
    choices: ['Yes', 'No', 'No response'].map(text => ({ text })),
    at: { node: to },
  }
}

/**
 * Returns a compact label for a student's answer: a choice letter, a node name or a check mark.
 * @param {ClassQuestion} question
 * @param {number} answer
 */
export function answerLabel({ answerKind }, answer) {
  if (answerKind === 'choice') return CHOICE_LETTERS[answer]
  return answerKind === 'node' ? nodeName(answer) : '✓'
}

/**
 * Returns one row per possible answer, with the number of students who chose it.
 * @param {ClassQuestion} question
 * @param {number[]} nodes  the IDs of the cluster's nodes
 * @param {Message[]} messages  the messages that students can choose from
 * @returns {AnswerRow[]}
 */
export function buildAnswerRows(question, nodes, messages) {
  const { answerKind, choices = [], counts = {}, correct } = question
  const maxCount = Math.max(1, ...Object.values(counts))
  /**
   * @param {number} answer
   * @param {string} label
   * @param {string} text
   * @param {string} [explanation]
   * @returns {AnswerRow}
   */
  const row = (answer, label, text, explanation = '') => {
    const count = counts[answer] ?? 0
    return {
      answer,
      label,
      text,
      explanation,
      count,
      share: count / maxCount,
      correct: answer === correct,
    }
  }
  if (answerKind === 'node') return nodes.map(id => row(id, nodeName(id), ''))
  if (answerKind === 'message') {
    return messages.map(message =>
      row(message.id, '', `${messageDisplayName(message)} from ${nodeName(message.from)} to ${nodeName(message.to)}`),
    )
  }
  return choices.map(({ text, explanation: why }, i) => row(i, CHOICE_LETTERS[i], text, why))
}

/**
 * Returns the texts that explain the correct answer, or [] if it is not revealed yet. If the student picked the wrong
 * node or message, feedback on that pick comes first.
 * @param {ClassQuestion} question
 * @param {(message: number) => number} receiverOf  returns the receiver of the message with the given ID
 * @returns {string[]}
 */
export function explainAnswer(
  { answerKind, choices = [], correct, ownAnswer, explanation = '', incorrect = {}, incorrectDefault = '' },
  receiverOf,
) {
  if (correct === undefined) return []
  if (answerKind === 'choice') return [choices[correct]?.explanation ?? ''].filter(Boolean)
  if (ownAnswer === undefined || ownAnswer === correct) return [explanation].filter(Boolean)

  // The feedback is keyed by node, so a message gets that of its receiver.
  const pickedNode = answerKind === 'message' ? receiverOf(ownAnswer) : ownAnswer
  const feedback = incorrect[pickedNode] ?? incorrectDefault
  return [feedback, explanation].filter(Boolean)
}
