// The card that asks a lesson's question before the related events play. The user answers by picking a choice or by
// clicking a node or message.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { renderInline } from '../components/markdown.js'
import { icon } from '../components/icons.js'
import { recordAnswer } from '../app/progress.js'
import { checkAnswer, getQuestionAtCursor, getCorrectAnswer } from '../app/questions.js'

/** @typedef {import('../app/questions.js').Answer} Answer */
/** @typedef {import('../app/questions.js').OpenQuestion} Open */
/** @typedef {import('../app/questions.js').Verdict} Verdict */
/**
 * @typedef {{open: Open, verdict: Verdict, correct: Verdict, cursor: number}} AnswerResult  The outcome of an answered question. `cursor` is the event at which it was answered.
 */

const CHOICE_LETTERS = 'ABCDE'

class QuestionCard extends Component {
  static watchedKeys = stateKeys('cursor', 'branch', 'revision', 'playing', 'answers', 'scenario', 'pickedAnswer')

  #selectedChoice = -1
  /** The identifier ("section.step") of the displayed question, or '' if none is displayed. */
  #questionKey = ''
  /** The outcome of the last answer. It is cleared when the cursor moves. @type {AnswerResult|null} */
  #result = null

  connectedCallback() {
    super.connectedCallback()
    document.addEventListener('keydown', this, true) // Use the capture phase, so that Page Down reaches this card before the global shortcuts.
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    document.removeEventListener('keydown', this, true)
  }

  /**
   * Selects a choice when its letter is pressed. In presentation mode, Page Down reveals the correct answer.
   * @param {KeyboardEvent} event
   */
  handleEvent(event) {
    const open = getQuestionAtCursor(this.app.store)
    const target = /** @type {Element} */ (event.target)
    if (event.key === 'PageDown' && open && this.app.store.view.presenting && !this.state.playing) {
      event.preventDefault()
      this.#showResult(open, getCorrectAnswer(open, this.#getMessageReceiver(open.message)))
      return
    }
    if (!open?.question.choices || this.#result || event.ctrlKey || event.metaKey || event.altKey) return
    if (
      target.closest('input, select, textarea, dialog, [role="menu"], .diagram-headers, .diagram-handles, rp-cluster')
    )
      return
    const choice = CHOICE_LETTERS.indexOf(event.key.toUpperCase())
    if (event.key.length !== 1 || choice < 0 || choice >= open.question.choices.length) return
    event.preventDefault()
    this.#selectChoice(choice)
  }

  /** @param {number} choice */
  #selectChoice(choice) {
    this.#selectedChoice = choice
    this.refresh()
  }

  refresh() {
    const { pickedAnswer, cursor } = this.state
    const open = getQuestionAtCursor(this.app.store)
    if (pickedAnswer && open) {
      this.app.store.set({ pickedAnswer: null })
      this.#submitAnswer(open, pickedAnswer)
      return
    }
    if (this.#result && this.#result.cursor !== cursor) this.#result = null
    if (open?.key !== this.#questionKey) this.#selectedChoice = -1
    this.#questionKey = open?.key ?? ''
    super.refresh()
  }

  render() {
    if (this.#result) return [this.#renderResult(this.#result)]
    const open = this.state.playing ? null : getQuestionAtCursor(this.app.store)
    return open ? [this.#renderQuestion(open)] : []
  }

  /** @param {Open} open */
  #renderQuestion(open) {
    const { words, choices, message } = open.question
    const instruction = message ? 'Click a message to answer. (This won’t deliver it.)' : 'Click a node to answer.'
    return h(
      'section',
      { class: 'question', key: open.key, 'aria-labelledby': 'question-title' },
      this.#renderHeader(open, renderInline(words, this.state.scenario)),
      choices
        ? h(
            'div',
            { class: 'question-choices', role: 'group', 'aria-labelledby': 'question-title' },
            choices.map((choice, i) =>
              h(
                'button',
                {
                  class: 'btn question-choice',
                  'aria-pressed': String(i === this.#selectedChoice),
                  onclick: () => this.#selectChoice(i),
                },
                h('span', { class: 'question-letter', 'aria-hidden': 'true' }, CHOICE_LETTERS[i]),
                h('span', null, renderInline(choice.text, this.state.scenario)),
              ),
            ),
          )
        : h('p', { class: 'muted' }, instruction),
      h(
        'div',
        { class: 'row question-footer' },
        h('button', { class: 'btn ghost', onclick: () => this.#skipQuestion(open) }, 'Just show me'),
        choices &&
          h(
            'button',
            {
              class: 'btn primary',
              'aria-disabled': this.#selectedChoice < 0 ? 'true' : null,
              onclick: () => this.#selectedChoice >= 0 && this.#submitAnswer(open, { choice: this.#selectedChoice }),
            },
            'Check answer',
          ),
      ),
    )
  }

  /** @param {Open} open @param {import('../components/vdom.js').Child} title */
  #renderHeader({ number, total }, title) {
    return h(
      'div',
      { class: 'question-header' },
      h('h2', { id: 'question-title', class: 'grow' }, title),
      total > 1 && h('p', { class: 'small muted' }, `Question ${number} of ${total}`),
    )
  }

  /** @param {AnswerResult} result */
  #renderResult({ open, verdict, correct }) {
    return h(
      'section',
      { class: `question ${verdict.right ? 'correct' : 'incorrect'}`, key: 'narration' },
      this.#renderHeader(open, [
        `${verdict.right ? 'Correct' : 'Not quite'}: “`,
        renderInline(verdict.text, this.state.scenario),
        '”',
      ]),
      h('p', null, renderInline(verdict.explanation, this.state.scenario)),
      !verdict.right &&
        h(
          'p',
          null,
          h('strong', null, renderInline(correct.text, this.state.scenario), '. '),
          renderInline(correct.explanation, this.state.scenario),
        ),
      h(
        'div',
        { class: 'row question-footer' },
        h('button', { class: 'btn primary', onclick: () => this.#resumePlayback() }, 'See it happen', icon('on')),
      ),
    )
  }

  /** Returns the ID of the node that receives the message, or undefined if `message` is 0. @param {number} message */
  #getMessageReceiver(message) {
    return message ? this.app.store.branch?.journal.message(message).message.o : undefined
  }

  /** @param {Open} open @param {Answer} answer */
  #submitAnswer(open, answer) {
    const verdict = checkAnswer(
      open,
      answer,
      'message' in answer ? this.#getMessageReceiver(answer.message) : undefined,
    )
    const name = this.state.scenario?.name
    if (name) recordAnswer(name, open.number, verdict.right, open.total)
    this.#showResult(open, verdict)
    const next = this.querySelector('.primary')
    if (next instanceof HTMLElement) next.focus()
  }

  /** @param {Open} open @param {Verdict} verdict */
  #showResult(open, verdict) {
    this.#selectedChoice = -1
    this.#result = {
      open,
      verdict,
      correct: getCorrectAnswer(open, this.#getMessageReceiver(open.message)),
      cursor: this.state.cursor,
    }
    this.app.store.set({ answers: new Map([...this.state.answers, [open.key, verdict.right]]) })
    this.refresh()
  }

  /** Skips the question and resumes playback. @param {Open} open */
  #skipQuestion(open) {
    this.app.store.set({ answers: new Map([...this.state.answers, [open.key, false]]) })
    this.#resumePlayback()
  }

  #resumePlayback() {
    this.#result = null
    this.refresh()
    this.app.togglePlay()
  }
}

defineComponent('rp-question', QuestionCard)
