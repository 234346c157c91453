// The dialog in which the teacher writes an ad hoc multiple-choice question, optionally about a pending message,
// or picks a question about a log puzzle.

import { MIN_CHOICES, renderChoiceFields } from '../components/choice-fields.js'
import { defineComponent } from '../components/component.js'
import { FormFields } from '../components/form-fields.js'
import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { listPendingMessages } from '../model/messages/pending.js'
import { isClient } from '../model/journal/types.js'
import { describePendingMessage, toSentence } from '../model/text/format.js'
import { ClassDialog } from './class-dialogs.js'
import { questionFromMessage } from './class-questions.js'
import { PuzzleQuestionForm } from './puzzle-question-form.js'

/** @import { EditedChoice } from '../components/choice-fields.js' */
/** @import { QuestionAnchor } from '../net/classes.js' */

const CHOICE_RULES = {
  maxChoices: 6,
  allowsPoll: true,
  hasFeedback: false,
  textFormat: { maxLength: 120, isSingleLine: true },
}
const PUZZLE_TOPIC = 'puzzle'

const createBlankChoices = () => Array.from({ length: MIN_CHOICES }, () => ({ incorrect: '' }))

class AskDialog extends ClassDialog {
  #pendingMessages = (this.app.store.state ? listPendingMessages(this.app.store.state) : []).filter(
    item => !isClient(item.message.to),
  )
  /** The ID of a pending message, PUZZLE_TOPIC, or '' for any other question. */
  #topic = ''
  #puzzleForm = new PuzzleQuestionForm(() => this.refresh())
  prompt = ''
  /** @type {EditedChoice[]} */
  #choices = createBlankChoices()
  /** @type {QuestionAnchor|undefined} */
  #questionAnchor

  get heading() {
    return 'Ask the class'
  }

  get submitLabel() {
    return 'Ask'
  }

  get sizeCssClass() {
    return 'large'
  }

  get disabledReason() {
    if (this.#topic === PUZZLE_TOPIC) return this.#puzzleForm.disabledReason
    if (!this.prompt.trim()) return 'Enter a question.'
    if (this.#listFilledChoices().length < MIN_CHOICES) return 'Enter at least two choices.'
    if (this.#choices.some(({ correct }) => correct?.trim() === '')) return 'Enter the text of the correct choice.'
    return ''
  }

  connectedCallback() {
    const selected = this.app.store.view.selection
    const first =
      this.#pendingMessages.find(item => selected?.kind === 'message' && item.message.id === selected.id) ??
      this.#pendingMessages[0]
    if (first) this.#selectTopic(String(first.message.id))
    super.connectedCallback()
  }

  /**
   * Selects a topic. It prefills the form if the topic is a pending message, and clears the form otherwise.
   * @param {string} topic
   */
  #selectTopic(topic) {
    this.#topic = topic
    const message = this.#pendingMessages.find(item => String(item.message.id) === topic)?.message
    const { prompt, choices = [], at } = message ? questionFromMessage(message) : { prompt: '', choices: [] }
    this.prompt = prompt
    this.#choices =
      choices.length >= MIN_CHOICES ? choices.map(({ text }) => ({ incorrect: text })) : createBlankChoices()
    this.#questionAnchor = at
  }

  renderBody() {
    const onchange = (/** @type {any} */ event) => {
      this.#selectTopic(event.currentTarget.value)
      this.refresh()
    }
    const messageOptions = this.#pendingMessages.map(item =>
      h('option', { value: String(item.message.id) }, toSentence(describePendingMessage(item))),
    )
    const topicSelect = h(
      'select',
      { '.value': this.#topic, onchange },
      messageOptions,
      h('option', { value: PUZZLE_TOPIC }, 'A log puzzle'),
      h('option', { value: '' }, 'Something else'),
    )
    const topicField = labeledField('Topic', topicSelect)

    const questionFields = this.#topic === PUZZLE_TOPIC ? this.#puzzleForm.render() : this.#renderCustomQuestion()
    return [topicField, ...questionFields]
  }

  #renderCustomQuestion() {
    const fields = new FormFields(() => this.refresh(), false) // The dialog's footer shows the errors.
    return [
      labeledField(
        'Question',
        h('textarea', {
          autofocus: this.#pendingMessages.length === 0,
          rows: 2,
          maxlength: 300,
          '.value': this.prompt,
          oninput: this.bindField('prompt'),
        }),
      ),
      renderChoiceFields(fields, this.#choices, CHOICE_RULES),
    ]
  }

  async submit() {
    const question = this.#topic === PUZZLE_TOPIC ? await this.#puzzleForm.buildQuestion() : this.#buildCustomQuestion()
    return Boolean(question && this.dialog.open && (await this.classroom.request({ do: 'ask', ...question })))
  }

  /** Returns the choices that are not blank, in the form that the server expects. */
  #listFilledChoices() {
    return this.#choices
      .map(({ correct, incorrect = '' }) =>
        correct === undefined ? { text: incorrect.trim() } : { text: correct.trim(), correct: true },
      )
      .filter(({ text }) => text !== '')
  }

  #buildCustomQuestion() {
    const at = this.#questionAnchor ? { at: this.#questionAnchor } : {}
    return { prompt: this.prompt.trim(), choices: this.#listFilledChoices(), ...at }
  }
}
defineComponent('rp-ask-dialog', AskDialog)
