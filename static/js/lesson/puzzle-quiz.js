// A multiple-choice question about a log puzzle, which the student answers like a question in a lesson.

import { submitAnswer } from '../app/teaching/questions.js'
import { announceChanges } from '../components/announcements.js'
import { h } from '../components/vdom.js'
import { getAnswerAction, renderQuestion } from './question-view.js'
import { toSentence } from '../model/text/format.js'
import { ApiError, errorMessage } from '../net/api.js'
import { fetchPuzzleQuestion } from '../net/puzzles.js'
import { LatestRequest } from '../puzzle/latest-request.js'

/** @import { Store, View } from '../app/store.js' */
/** @import { Answer } from '../app/teaching/questions.js' */
/** @import { Question } from '../net/wire.js' */

/**
 * The store keys that a component must watch if it renders a quiz.
 * @type {(keyof View)[]}
 */
export const QUIZ_KEYS = ['answers', 'pickedAnswer', 'wrongAnswers']

/** PuzzleQuiz fetches one question at a time, and keeps the student's answers to it in the store. */
export class PuzzleQuiz {
  #request = { puzzle: '', ask: '' }
  /** @type {{answer?: Question, error?: unknown}} */
  #result = {}
  #loader = new LatestRequest(fetchPuzzleQuestion, result => this.#show(result))
  #store

  /** @param {Store} store */
  constructor(store) {
    this.#store = store
  }

  /**
   * Replaces the question.
   * @param {{puzzle: string, ask: string}} request
   */
  ask(request) {
    this.#request = request
    this.#loader.ask(request)
    this.#show({})
  }

  /** The text of the correct choice, or undefined if there is no question. */
  get correctAnswer() {
    return this.#result.answer?.choices?.find(({ correct }) => correct)?.text
  }

  /** Discards the question, so that it cannot change the store after the user has left. */
  close() {
    this.#loader.cancel()
  }

  /** @param {{answer?: Question, error?: unknown}} result */
  #show(result) {
    this.#result = result
    // Clear the scenario that was last open, because the answers would otherwise be recorded as its progress.
    this.#store.set({ scenario: null, answers: new Map(), wrongAnswers: new Map(), pickedAnswer: null })
  }

  /**
   * Renders the question, or else the status of its request, above one button.
   * @param {object} options
   * @param {{label: string, run: () => void}} options.next  the action that follows the correct answer
   */
  render({ next }) {
    const store = this.#store
    const { answer: question } = this.#result
    const key = `${this.#request.ask} ${this.#request.puzzle}`
    const open = question && {
      key,
      question: { ...question, puzzle: undefined }, // The screen already shows the logs.
      message: 0,
      seq: 0,
      number: 1,
      total: 1,
    }
    const check = (/** @type {Answer} */ answer) => {
      if (open) submitAnswer(store, open, answer)
    }

    const { label, run } = this.#chooseAction(key, check, next)
    const button = h(
      'button',
      { class: 'btn primary', key: 'action', 'aria-disabled': String(!run), onclick: () => run?.() },
      label,
    )
    const content = open ? renderQuestion(store, open) : this.#renderStatus()
    const card = h('div', { class: 'puzzle-quiz surface-card', key: 'quiz' }, content, button)
    return announceChanges(card, open ? open.question.prompt : '')
  }

  /** Says why there is no question. */
  #renderStatus() {
    const { error } = this.#result
    const text = error ? toSentence(errorMessage(error)) : 'Loading…'
    return h('p', { class: error ? 'warn' : 'muted', role: 'status' }, text)
  }

  /**
   * Returns the label and the action of the quiz's button.
   * @param {string} key  The question's key.
   * @param {(answer: Answer) => void} check  Submits an answer.
   * @param {{label: string, run: () => void}} next  The action that follows the correct answer.
   */
  #chooseAction(key, check, next) {
    const { error } = this.#result
    const isBadRequest = error instanceof ApiError && error.status === 400
    if (error && !isBadRequest) return { label: 'Try again', run: () => this.ask(this.#request) }
    // The server rejects a question that the solver cannot answer, but it may be able to answer the next one.
    if (error || this.#store.view.answers.has(key)) return next
    return getAnswerAction(this.#store, key, check)
  }
}
