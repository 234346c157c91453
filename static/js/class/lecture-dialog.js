// The dialog in which the teacher chooses how a lecture is graded, excludes its questions and
// changes their correct answers.

import { defineComponent } from '../components/component.js'
import { labeledField } from '../components/labeled-field.js'
import { h } from '../components/vdom.js'
import { pluralize } from '../model/text/names.js'
import { ClassDialog } from './class-dialogs.js'
import { formatMoment } from './deadline.js'
import { stripMarkup } from './gradebook-model.js'

/** @import { GradebookColumn, LectureQuestion } from '../net/classes.js' */

class LectureDialog extends ClassDialog {
  /**
   * The unsaved requests, by the setting that each changes. Untouched settings are not sent, so saving keeps what
   * another teacher has changed in the meantime.
   * @type {Map<string, {do: string} & Record<string, unknown>>}
   */
  #changes = new Map()

  get #column() {
    return /** @type {GradebookColumn} */ (this.args.column)
  }

  get heading() {
    const { title, date } = this.#column
    return date ? `${title}, ${formatMoment(date)}` : title
  }

  get sizeCssClass() {
    return 'large'
  }

  get submitLabel() {
    return 'Save and regrade'
  }

  renderBody() {
    return [
      h(
        'fieldset',
        { class: 'field-group' },
        h('legend', null, 'What counts'),
        this.#renderRule(false, 'Correctness', 'Each correct answer earns 1 point. Polls do not count.'),
        this.#renderRule(true, 'Participation', 'Each answer earns 1 point, even in a poll.'),
        h('p', { class: 'small muted' }, 'If you change this choice, it also applies to future lectures.'),
      ),
      this.#column.questions?.map(question => this.#renderQuestion(question)),
    ]
  }

  /**
   * @param {boolean} participation
   * @param {string} label
   * @param {string} description
   */
  #renderRule(participation, label, description) {
    const checked = participation === Boolean(this.#column.participation)
    const onchange = () =>
      this.#changes.set('rule', { do: 'lecture-rule', lecture: this.#column.lecture, participation })
    return h(
      'label',
      { class: 'check' },
      h('input', { type: 'radio', name: 'rule', checked, autofocus: checked, onchange }),
      h('span', null, h('strong', null, label), ' ', h('span', { class: 'small muted' }, description)),
    )
  }

  /** @param {LectureQuestion} question */
  #renderQuestion({ id, number, prompt, open, excluded, options }) {
    const setAnswer = (/** @type {any} */ { target: { value } }) =>
      this.#changes.set(`answer ${id}`, {
        do: 'correct-answer',
        question: number,
        answer: value ? Number(value) : null,
      })
    const setCounted = (/** @type {any} */ { target }) =>
      this.#changes.set(`count ${id}`, { do: 'count', column: id, counted: target.checked })
    return h(
      'fieldset',
      { class: 'field-group lecture-question', key: id },
      h('legend', null, `Q${number}: ${stripMarkup(prompt)}`),
      labeledField(
        'Correct answer',
        h(
          'select',
          { onchange: setAnswer },
          h('option', { value: '' }, 'None (a poll)'),
          options.map(({ answer, text, students, correct }) =>
            h(
              'option',
              { value: String(answer), selected: correct },
              `${stripMarkup(text)} (${pluralize(students, 'student')})`,
            ),
          ),
        ),
      ),
      h(
        'label',
        { class: 'check' },
        h('input', { type: 'checkbox', checked: !excluded, onchange: setCounted }),
        'Include',
      ),
      open && h('p', { class: 'small warn' }, 'This question is still open. It counts after you reveal or end it.'),
    )
  }

  async submit() {
    for (const request of this.#changes.values()) if (!(await this.classroom.request(request))) return false
    return true
  }
}
defineComponent('rp-lecture-dialog', LectureDialog)
