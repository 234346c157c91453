// The part of the "Ask the class" dialog in which the teacher picks a log puzzle and one of its questions.

import { labeledField } from '../components/labeled-field.js'
import { renderPuzzleLogs } from '../components/puzzle-logs.js'
import { h } from '../components/vdom.js'
import { toSentence } from '../model/text/format.js'
import { PUZZLE_PRESETS } from '../model/schema/schema-puzzle.js'
import { errorMessage } from '../net/api.js'
import { QUIZ_TOPICS, fetchPuzzleQuestion } from '../net/puzzles.js'

/** @import { QuestionRequest } from './class-questions.js' */

export class PuzzleQuestionForm {
  /** A puzzle's text form or a link to it. */
  #text = PUZZLE_PRESETS[0].text
  #topic = 'election'
  #error = ''
  #refresh

  /** @param {() => void} refresh  Renders the dialog again. */
  constructor(refresh) {
    this.#refresh = refresh
  }

  get disabledReason() {
    return this.#text.trim() ? '' : 'Paste a puzzle link, or enter one log for each node.'
  }

  /**
   * Returns an event handler that passes a field's value to `assign`, and clears the error.
   * @param {(value: string) => void} assign
   */
  #bind(assign) {
    return (/** @type {any} */ event) => {
      assign(event.currentTarget.value)
      this.#error = ''
      this.#refresh()
    }
  }

  render() {
    // The list of presets and the text field edit the same text.
    const setText = this.#bind(value => (this.#text = value))
    const isPreset = PUZZLE_PRESETS.some(({ text }) => text === this.#text)
    const presetSelect = h(
      'select',
      { '.value': isPreset ? this.#text : '', onchange: setText },
      PUZZLE_PRESETS.map(({ text, title }) => h('option', { value: text }, title)),
      h('option', { value: '' }, 'Your own'),
    )
    const textInput = h('input', {
      type: 'text',
      maxlength: 2000,
      placeholder: '1,1,2 1,1,1,3 1',
      spellcheck: 'false',
      '.value': this.#text,
      oninput: setText,
    })

    const setTopic = this.#bind(value => (this.#topic = value))
    const topicOptions = Object.entries(QUIZ_TOPICS).map(([value, label]) => h('option', { value }, label))
    const topicSelect = h('select', { '.value': this.#topic, onchange: setTopic }, topicOptions)

    return [
      labeledField('Puzzle', presetSelect),
      labeledField('Link or logs', textInput),
      labeledField('Question', topicSelect),
      h('p', { class: 'small warn', role: 'alert' }, this.#error),
      h('p', { class: 'small muted' }, 'Raftplay writes the choices and explains the correct answer.'),
      renderPuzzleLogs(this.#text),
    ]
  }

  /**
   * Asks the server to build the question. If that fails, the result is null and the form shows why.
   * @returns {Promise<QuestionRequest|null>}
   */
  async buildQuestion() {
    try {
      return await fetchPuzzleQuestion({ puzzle: this.#text, ask: this.#topic })
    } catch (error) {
      this.#error = toSentence(errorMessage(error))
      this.#refresh()
      return null
    }
  }
}
