// The dialog in which the teacher overrides or excuses one student's score, or extends their deadline.

import { defineComponent } from '../components/component.js'
import { labeledField } from '../components/labeled-field.js'
import { h } from '../components/vdom.js'
import { pluralize } from '../model/text/names.js'
import { ClassDialog } from './class-dialogs.js'
import { formatDeadline, joinDeadline, splitDeadline } from './deadline.js'
import { getAdjustment } from './gradebook-model.js'

/** @import { GradebookColumn, GradebookRow, Score } from '../net/classes.js' */

/** The limits that the server puts on an override. */
const POINT_STEP = 0.25
const MAX_OVERRIDE_FACTOR = 2

class AdjustDialog extends ClassDialog {
  /** @type {'computed'|'override'|'excuse'} */
  choice = 'computed'
  points = ''
  date = ''
  time = ''

  get #args() {
    return /** @type {{row: GradebookRow, column: GradebookColumn, score: Score|null}} */ (this.args)
  }

  get heading() {
    return `Adjust ${this.#args.row.name}’s score`
  }

  get submitLabel() {
    return 'Save'
  }

  connectedCallback() {
    const { column, score } = this.#args
    const { points, excused, extension } = getAdjustment(score)
    if (excused) this.choice = 'excuse'
    if (points !== undefined) this.choice = 'override'
    this.points = String(points ?? '')
    this.date = splitDeadline(extension).date
    this.time = splitDeadline(extension ?? column.deadline).time
    super.connectedCallback()
  }

  /** The student's own deadline, or null if there is none. */
  get #extension() {
    return joinDeadline(this.date, this.time)
  }

  get disabledReason() {
    if (this.choice === 'override' && this.points === '') return 'Enter the points.'
    const { deadline = '' } = this.#args.column
    const isTooEarly = Date.parse(this.#extension ?? '') <= Date.parse(deadline)
    return isTooEarly ? 'The extension must end after the class’s deadline.' : ''
  }

  renderBody() {
    const { column, score } = this.#args
    const computed = score?.computed ?? score?.points ?? 0
    const computedNote = `It is ${computed} of ${pluralize(column.maxPoints, 'point')}.`
    const choices = h(
      'fieldset',
      { class: 'field-group', key: 'choice' },
      h('legend', null, column.title),
      this.#renderChoice('computed', 'Use the computed score', computedNote),
      this.#renderChoice('override', 'Override', 'Later work does not change the score.'),
      this.choice === 'override' && this.#renderPointsField(column.maxPoints),
      this.#renderChoice('excuse', 'Excuse', 'The score does not count toward the student’s total.'),
    )

    const extendableDeadline = !column.unassigned && column.deadline
    return [choices, extendableDeadline && this.#renderExtension(extendableDeadline)]
  }

  /**
   * Renders the field for the points of an override.
   * @param {number} maxPoints  the full score, without extra credit
   */
  #renderPointsField(maxPoints) {
    const oninput = (/** @type {any} */ event) => {
      this.points = event.currentTarget.value
      this.refresh()
    }
    const limits = { min: 0, max: MAX_OVERRIDE_FACTOR * maxPoints, step: POINT_STEP }
    return h(
      'div',
      { key: 'points' },
      labeledField('Points', h('input', { type: 'number', ...limits, '.value': this.points, oninput })),
      h('p', { class: 'small muted' }, `Out of ${maxPoints}. For extra credit, enter up to ${limits.max}.`),
    )
  }

  /**
   * @param {AdjustDialog['choice']} value
   * @param {string} label
   * @param {string} description
   */
  #renderChoice(value, label, description) {
    const checked = value === this.choice
    return h(
      'label',
      { class: 'check', key: value },
      h('input', {
        type: 'radio',
        name: 'choice',
        value,
        checked,
        autofocus: checked,
        onchange: this.bindField('choice'),
      }),
      h('span', null, h('strong', null, label), ' ', h('span', { class: 'small muted' }, description)),
    )
  }

  /**
   * Renders the fields for the student's own deadline.
   * @param {string} deadline  the class's deadline
   */
  #renderExtension(deadline) {
    const date = h('input', { type: 'date', max: '2999-12-31', '.value': this.date, oninput: this.bindField('date') })
    const time = h('input', { type: 'time', required: true, '.value': this.time, oninput: this.bindField('time') })
    return h(
      'fieldset',
      { class: 'field-group', key: 'extension' },
      h('legend', null, 'Extension'),
      h('div', { class: 'row' }, labeledField('Extension date', date), labeledField('Extension time', time)),
      h('p', { class: 'small muted' }, `Leave the date empty for the class’s deadline, ${formatDeadline(deadline)}.`),
    )
  }

  async submit() {
    const { row, column } = this.#args
    const request = {
      do: 'adjust',
      studentId: row.studentId,
      column: column.id,
      points: this.choice === 'override' ? Number(this.points) : undefined,
      excused: this.choice === 'excuse',
      extension: this.#extension,
    }
    return Boolean(await this.classroom.request(request))
  }
}
defineComponent('rp-adjust-dialog', AdjustDialog)
