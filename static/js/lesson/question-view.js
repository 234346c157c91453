// Renders a lesson's question with its choices. A wrong answer gets its own feedback, and the correct answer appears
// only when the reader finds it or asks for it.

import { announceChanges } from '../components/announcements.js'
import { h } from '../components/vdom.js'
import { icon } from '../components/icons.js'
import { renderInline } from '../components/markdown.js'
import { renderPuzzleLogs } from '../components/puzzle-logs.js'
import { checkAnswer, findCorrectAnswer, isAnswerable, isRuledOut } from '../app/teaching/questions.js'
import { formatMessageLabel, messageLabels } from '../model/text/format.js'
import { nodeName } from '../model/text/names.js'
import { hasModifier } from '../model/input/modifier-keys.js'

/** @import { Store } from '../app/store.js' */
/** @import { Answer, OpenQuestion } from '../app/teaching/questions.js' */
/** @import { Child } from '../components/vdom.js' */
/** @import { Question } from '../net/wire.js' */

const CHOICE_LETTERS = 'ABCDE'

/** The choice of an answer that is a node or a message. */
const NO_CHOICE = -1

/** @typedef {Pick<OpenQuestion, 'key'|'question'|'message'>} ShownQuestion */

/**
 * Renders a question's prompt, the logs of its puzzle if it has one, and its answers.
 * @param {Store} store
 * @param {ShownQuestion} open
 * @param {() => void} [reveal]  Shows the correct answer. If it is set, the feedback on a wrong answer has
 *   a button that calls it.
 */
export function renderQuestion(store, open, reveal) {
  const { scenario, answers } = store.view
  const { key, question } = open
  const isRadioGroup = question.choices && !answers.has(key)
  const answersProps = {
    class: 'answers',
    key: 'answers',
    role: isRadioGroup ? 'radiogroup' : null,
    'aria-labelledby': isRadioGroup ? 'question-title' : null,
  }

  return h(
    'section',
    { class: 'question', key, 'aria-labelledby': 'question-title' },
    h('h2', { id: 'question-title' }, renderInline(question.prompt, scenario)),
    question.puzzle && renderPuzzleLogs(question.puzzle),
    h('div', answersProps, renderAnswers(store, open, reveal)),
  )
}

/**
 * Reports whether two answers are the same object or the same choice.
 * @param {Answer} answer
 * @param {Answer|null} other
 */
function isSameAnswer(answer, other) {
  if (!other) return false
  return 'choice' in answer && 'choice' in other ? answer.choice === other.choice : answer === other
}

/**
 * Renders a question's answers. At most one has feedback: the correct answer of a closed question, or else the picked
 * answer if it has turned out to be wrong.
 * @param {Store} store
 * @param {ShownQuestion} open
 * @param {() => void} [reveal]  Shows the correct answer.
 */
function renderAnswers(store, open, reveal) {
  const { view } = store
  const { key, question } = open
  const correct = view.answers.has(key) && isAnswerable(question) ? findCorrectAnswer(open) : null
  const wrongPick = isRuledOut(view, key, view.pickedAnswer) ? view.pickedAnswer : null
  const explained = correct ?? wrongPick

  /** @param {Answer} answer */
  const getState = answer => {
    if (isSameAnswer(answer, correct)) return 'correct'
    if (isRuledOut(view, key, answer)) return 'incorrect'
    return isSameAnswer(answer, view.pickedAnswer) ? 'picked' : ''
  }

  /** @param {Answer} answer */
  const render = answer => {
    const feedback = isSameAnswer(answer, explained) && renderFeedback(store, open, answer, reveal)
    return renderAnswer(store, open, answer, { state: getState(answer), feedback })
  }

  if (question.choices) return question.choices.map((_, choice) => render({ choice }))
  return explained ? render(explained) : renderPrompt(store, open)
}

/**
 * Renders one answer. A choice has a radio button until the question is closed.
 * @param {Store} store
 * @param {ShownQuestion} open
 * @param {Answer} answer
 * @param {{state: 'correct'|'incorrect'|'picked'|'', feedback: Child}} status
 */
function renderAnswer(store, open, answer, { state, feedback }) {
  const { scenario, answers, pickedAnswer } = store.view
  const choice = 'choice' in answer ? answer.choice : NO_CHOICE
  const labelId = choice === NO_CHOICE ? null : `answer-${choice}`
  const canPick = choice !== NO_CHOICE && !answers.has(open.key)
  const input =
    canPick &&
    h('input', {
      type: 'radio',
      name: 'answer',
      'aria-labelledby': labelId,
      '.checked': isSameAnswer(answer, pickedAnswer),
      onchange: () => store.set({ pickedAnswer: answer }),
    })

  const isCorrect = state === 'correct'
  const isJudged = isCorrect || state === 'incorrect'
  const iconName = isCorrect ? 'check' : 'close'
  const symbol = isJudged ? icon(iconName) : CHOICE_LETTERS[choice]
  const mark = h('span', { class: 'answer-mark', 'aria-hidden': 'true' }, symbol)

  const label = h(
    'span',
    { id: labelId },
    isJudged && h('span', { class: 'visually-hidden' }, isCorrect ? 'The correct answer: ' : 'A wrong answer: '),
    renderInline(judgeAnswer(store, open, answer).text, scenario),
  )
  const row = h('div', { class: `answer ${state}${feedback ? ' explained' : ''}` }, input, mark, label, feedback)
  return announceChanges(row, feedback && [label, feedback])
}

/**
 * Renders the verdict on an answer and its explanation.
 * @param {Store} store
 * @param {ShownQuestion} open
 * @param {Answer} answer
 * @param {() => void} [reveal]  If it is set, an open question gets a button that calls it.
 */
function renderFeedback(store, open, answer, reveal) {
  const { scenario, answers } = store.view
  const isClosed = answers.has(open.key)
  // A reader who asked for the correct answer has a null answer, and gets no verdict.
  const finalVerdict = answers.get(open.key) ? 'Correct.' : ''
  const verdict = isClosed ? finalVerdict : 'Not quite.'

  const { explanation } = judgeAnswer(store, open, answer)
  const canReveal = !isClosed && reveal
  return [
    h('p', null, verdict && h('strong', null, `${verdict} `), renderInline(explanation, scenario)),
    canReveal &&
      h('button', { class: 'link', type: 'button', onclick: reveal }, 'Show the answer and full explanation'),
  ]
}

/**
 * Returns the primary button of an open question. It checks the picked answer, or clears that answer if it was wrong.
 * @param {Store} store
 * @param {string} key  The question's key.
 * @param {(answer: Answer) => void} submit
 * @returns {{label: string, icon?: 'replay', run?: () => void}}  `run` is undefined until the reader picks an answer.
 */
export function getAnswerAction(store, key, submit) {
  const { pickedAnswer } = store.view
  if (isRuledOut(store.view, key, pickedAnswer)) {
    return { label: 'Try again', icon: 'replay', run: () => store.set({ pickedAnswer: null }) }
  }
  return { label: 'Check answer', run: pickedAnswer ? () => submit(pickedAnswer) : undefined }
}

/**
 * Renders the state of a question that has no choices.
 * @param {Store} store
 * @param {Pick<OpenQuestion, 'question'|'message'>} open
 */
function renderPrompt(store, open) {
  const { pickedAnswer, breakpoint } = store.view
  const gesture = breakpoint === 'phone' ? 'Tap' : 'Select'
  const target = open.question.message ? 'message' : 'node'

  let text
  if (!isAnswerable(open.question)) text = 'Your teacher will ask this question in class.'
  else if (pickedAnswer) text = `Your answer: ${judgeAnswer(store, open, pickedAnswer).text}`
  else text = `${gesture} a ${target} in the picture to answer.`
  return announceChanges(h('p', { class: `answer ${pickedAnswer ? 'picked' : 'prompt'}` }, text))
}

/**
 * Checks an answer, and names the message that it refers to, if any.
 * @param {Store} store
 * @param {Pick<OpenQuestion, 'question'|'message'>} open
 * @param {Answer} answer
 */
function judgeAnswer({ branch }, open, answer) {
  const message = 'message' in answer && answer.message ? branch?.journal.message(answer.message)?.message : undefined
  const verdict = checkAnswer(open, answer, message?.to)
  if (!message) return verdict
  const label = formatMessageLabel(messageLabels(message)[0])
  return { ...verdict, text: `${label} from ${nodeName(message.from)} to ${nodeName(message.to)}` }
}

/**
 * Picks a choice when its letter is pressed, unless the focused element uses letter keys itself.
 * @param {Store} store
 * @param {Question} question
 * @param {KeyboardEvent} event
 */
export function pickChoiceByLetter(store, { choices = [] }, event) {
  const target = /** @type {Element} */ (event.target)
  const choice = event.key.length === 1 ? CHOICE_LETTERS.indexOf(event.key.toUpperCase()) : -1
  if (choice < 0 || choice >= choices.length || hasModifier(event)) return
  if (target.closest('input:not([name="answer"]), select, textarea, dialog, [role="menu"]')) return
  event.preventDefault()
  event.stopPropagation()
  store.set({ pickedAnswer: { choice } })
}
