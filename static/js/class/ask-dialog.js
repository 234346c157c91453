// The dialog in which the teacher writes an ad hoc multiple-choice question, optionally about a pending message.

import { defineComponent } from '../components/component.js'
import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { listPendingMessages } from '../model/pending.js'
import { isClient } from '../model/types.js'
import { describePendingMessage, toSentence } from '../model/format.js'
import { ClassDialog } from './class-dialogs.js'
import { questionFromMessage } from './class-questions.js'

const MAX_CHOICES = 6

class AskDialog extends ClassDialog {
  #pendingMessages = (this.app.store.state ? listPendingMessages(this.app.store.state) : []).filter(
    item => !isClient(item.m.o),
  )
  #messageId = ''
  prompt = ''
  choices = ['', '']
  /** The index of the correct choice, or -1 for a poll that has no correct answer. */
  #correctIndex = -1
  /** @type {import('../net/classes.js').QuestionAnchor|undefined} */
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
    if (!this.prompt.trim()) return 'Enter a question.'
    return this.choices.filter(text => text.trim()).length < 2 ? 'Enter at least two answers.' : ''
  }

  connectedCallback() {
    const selected = this.app.store.view.selection
    const first =
      this.#pendingMessages.find(item => selected?.kind === 'message' && item.m.id === selected.id) ??
      this.#pendingMessages[0]
    if (first) this.#prefillFromMessage(String(first.m.id))
    super.connectedCallback()
  }

  /**
   * Prefills the form with a question about the pending message with the given ID, or clears the form if the ID is
   * empty.
   * @param {string} messageId
   */
  #prefillFromMessage(messageId) {
    this.#messageId = messageId
    const message = this.#pendingMessages.find(item => String(item.m.id) === messageId)?.m
    const { words, choices = [], at } = message ? questionFromMessage(message) : { words: '', choices: [] }
    this.prompt = words
    this.choices = choices.length > 1 ? choices.map(choice => choice.text) : ['', '']
    this.#questionAnchor = at
    this.#correctIndex = -1
  }

  renderBody() {
    return [
      this.#pendingMessages.length > 0 &&
        labeledField(
          'Topic',
          h(
            'select',
            {
              '.value': this.#messageId,
              onchange: (/** @type {any} */ event) => {
                this.#prefillFromMessage(event.currentTarget.value)
                this.refresh()
              },
            },
            this.#pendingMessages.map(item =>
              h('option', { value: String(item.m.id) }, toSentence(describePendingMessage(item))),
            ),
            h('option', { value: '' }, 'Something else'),
          ),
        ),
      labeledField(
        'Question',
        h('textarea', { rows: 2, maxlength: 300, '.value': this.prompt, oninput: this.bindField('prompt') }),
      ),
      h(
        'fieldset',
        { class: 'unstyled stack' },
        h('legend', { class: 'small muted' }, 'Answers. Check the correct answer, or leave all unchecked for a poll.'),
        this.choices.map((text, i) =>
          h(
            'div',
            { class: 'ask-choice', key: i },
            h('input', {
              type: 'checkbox',
              'aria-label': `Answer ${i + 1} is correct`,
              '.checked': i === this.#correctIndex,
              onchange: () => {
                this.#correctIndex = this.#correctIndex === i ? -1 : i
                this.refresh()
              },
            }),
            h('input', {
              type: 'text',
              maxlength: 120,
              'aria-label': `Answer ${i + 1}`,
              '.value': text,
              oninput: (/** @type {any} */ event) => {
                this.choices = this.choices.with(i, event.currentTarget.value)
                this.refresh()
              },
            }),
          ),
        ),
        this.choices.length < MAX_CHOICES &&
          h(
            'button',
            {
              class: 'link',
              onclick: () => {
                this.choices = [...this.choices, '']
                this.refresh()
              },
            },
            'Add an answer',
          ),
      ),
    ]
  }

  async submit() {
    const right = this.#correctIndex
    const choices = this.choices.flatMap((text, i) =>
      text.trim() ? [{ text: text.trim(), ...(i === right ? { right: true } : {}) }] : [],
    )
    const at = this.#questionAnchor ? { at: this.#questionAnchor } : {}
    return Boolean(await this.classroom.request({ do: 'ask', words: this.prompt.trim(), choices, ...at }))
  }
}
defineComponent('rp-ask-dialog', AskDialog)
