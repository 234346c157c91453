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

  /**
   * Renders the field that changes a question's correct answer, or makes the question a poll.
   * @param {LectureQuestion} question
   */
  #renderAnswerField({ id, number, options }) {
    const onchange = (/** @type {any} */ { target }) => {
      const answer = target.value ? Number(target.value) : null
      this.#changes.set(`answer ${id}`, { do: 'correct-answer', question: number, answer })
    }
    const pollOption = h('option', { value: '' }, 'None (a poll)')
    const answerOptions = options.map(({ answer, text, students, correct }) => {
      const label = `${stripMarkup(text)} (${pluralize(students, 'student')})`
      return h('option', { value: String(answer), selected: correct }, label)
    })
    return labeledField('Correct answer', h('select', { onchange }, pollOption, answerOptions))
  }

  /**
   * Renders the settings for grading one question.
   * @param {LectureQuestion} question
   */
  #renderQuestion(question) {
    const { id, number, prompt, open, excluded } = question
    const setCounted = (/** @type {any} */ { target }) =>
      this.#changes.set(`count ${id}`, { do: 'count', column: id, counted: target.checked })
    const checkbox = h('input', { type: 'checkbox', checked: !excluded, onchange: setCounted })

    return h(
      'fieldset',
      { class: 'field-group lecture-question', key: id },
      h('legend', null, `Q${number}: ${stripMarkup(prompt)}`),
      this.#renderAnswerField(question),
      h('label', { class: 'check' }, checkbox, 'Include'),
      open && h('p', { class: 'small warn' }, 'This question is still open. It counts after you reveal or end it.'),
    )
  }

  async submit() {
    for (const request of this.#changes.values()) if (!(await this.classroom.request(request))) return false
    return true
  }
}
defineComponent('rp-lecture-dialog', LectureDialog)
