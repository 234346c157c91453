// Renders a lesson's question with its choices. A wrong answer gets its own feedback, and the correct answer appears
// only when the reader finds it or asks for it.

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
/** @import { Question } from '../net/wire.js' */

const CHOICE_LETTERS = 'ABCDE'

/**
 * @param {Store} store
 * @param {Pick<OpenQuestion, 'key'|'question'|'message'>} open
 * @param {() => void} [reveal]  Shows the correct answer. If it is set, the feedback on a wrong answer has
 *   a button that calls it.
 */
export function renderQuestion(store, open, reveal) {
  const { view } = store
  const { scenario, answers, pickedAnswer } = view
  const { key, question } = open
  const isClosed = answers.has(key)
  const correct = isClosed && isAnswerable(question) ? findCorrectAnswer(open) : null
  const explained = correct ?? (isRuledOut(view, key, pickedAnswer) ? pickedAnswer : null)
  const verdict = isClosed ? (answers.get(key) ? 'Correct.' : '') : 'Not quite.'
  const explanation = explained ? judgeAnswer(store, open, explained).explanation : ''
  const feedback =
    explained && h('p', null, verdict && h('strong', null, `${verdict} `), renderInline(explanation, scenario))

  /** @param {Answer} answer */
  const renderAnswer = answer => {
    const choice = 'choice' in answer ? answer.choice : -1
    /** @param {Answer|null} other */
    const is = other => other === answer || Boolean(other && 'choice' in other && other.choice === choice)
    const state = is(correct)
      ? 'correct'
      : isRuledOut(view, key, answer)
        ? 'incorrect'
        : is(pickedAnswer)
          ? 'picked'
          : ''
    const isJudged = state === 'correct' || state === 'incorrect'
    const isInput = choice >= 0 && !isClosed
    const canReveal = !isClosed && reveal
    return h(
      'div',
      { class: `answer ${state}${is(explained) ? ' explained' : ''}` },
      isInput &&
        h('input', {
          type: 'radio',
          name: 'answer',
          'aria-labelledby': `answer-${choice}`,
          '.checked': is(pickedAnswer),
          onchange: () => store.set({ pickedAnswer: answer }),
        }),
      h(
        'span',
        { class: 'answer-mark', 'aria-hidden': 'true' },
        isJudged ? icon(is(correct) ? 'check' : 'close') : CHOICE_LETTERS[choice],
      ),
      h(
        'span',
        // Otherwise Orca reads fragments of every choice along with a new question or a verdict.
        { id: choice >= 0 ? `answer-${choice}` : null, 'aria-live': is(explained) ? null : 'off' },
        isJudged && h('span', { class: 'visually-hidden' }, is(correct) ? 'The correct answer: ' : 'A wrong answer: '),
        renderInline(judgeAnswer(store, open, answer).text, scenario),
      ),
      is(explained) && feedback,
      is(explained) &&
        canReveal &&
        h('button', { class: 'link', type: 'button', onclick: reveal }, 'Show the answer and full explanation'),
    )
  }

  const isGroup = question.choices && !isClosed
  return h(
    'section',
    { class: 'question', key, 'aria-labelledby': 'question-title' },
    h('h2', { id: 'question-title' }, renderInline(question.prompt, scenario)),
    question.puzzle && renderPuzzleLogs(question.puzzle),
    h(
      'div',
      {
        class: 'answers',
        key: 'answers',
        role: isGroup ? 'radiogroup' : null,
        'aria-labelledby': isGroup ? 'question-title' : null,
        'aria-live': 'polite',
      },
      question.choices?.map((_, choice) => renderAnswer({ choice })) ??
        (explained ? renderAnswer(explained) : renderPrompt(store, open)),
    ),
  )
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
  const text = !isAnswerable(open.question)
    ? 'Your teacher will ask this question in class.'
    : pickedAnswer
      ? `Your answer: ${judgeAnswer(store, open, pickedAnswer).text}`
      : `${gesture} a ${open.question.message ? 'message' : 'node'} in the picture to answer.`
  return h('p', { class: `answer ${pickedAnswer ? 'picked' : 'prompt'}` }, text)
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
