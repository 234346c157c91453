// The Assignments tab, and the dialog that assigns a lesson or challenge or changes its deadline.

import { isStoredLesson, listDrafts, openInEditor, saveDraft } from '../app/teaching/drafts.js'
import { groupCatalog } from '../catalog/catalog-groups.js'
import { defineComponent } from '../components/component.js'
import { labeledField } from '../components/labeled-field.js'
import { openDialog } from '../components/lazy.js'
import { h } from '../components/vdom.js'
import { errorMessage, fetchScenarios } from '../net/api.js'
import { fetchLessonSource } from '../net/classes.js'
import { ClassDialog } from './class-dialogs.js'
import { formatDeadline, joinDeadline, splitDeadline } from './deadline.js'
import { DraftAssignment } from './draft-assignment.js'
import { countFinished } from './gradebook-model.js'
import { GradesPage } from './grades-page.js'

/** @import { Child, VNode } from '../components/vdom.js' */
/** @import { Assignment } from '../net/classes.js' */
/** @import { ScenarioCard } from '../net/wire.js' */

/** @param {ScenarioCard|undefined} card */
const countExercises = card => (card?.questions ?? 0) + (card?.tasks ?? 0)

/**
 * @param {number} exercises
 * @param {unknown} hasChallenge
 */
const describeWork = (exercises, hasChallenge) =>
  [exercises && 'lesson', hasChallenge && 'challenge'].filter(Boolean).join(' and ')

/** The start of an option's value that continues with the index of a draft. No scenario's name has a slash. */
const DRAFT_PREFIX = 'draft/'

class AssignmentsPage extends GradesPage {
  tab = 'assignments'

  render() {
    if (this.hidden) return []
    const assignments = this.classroom.frame?.assignments ?? []
    return [
      h(
        'div',
        { class: 'grades-header' },
        h('h2', null, 'Assignments'),
        h('p', null, assignments.length > 0 && `${assignments.length} assigned`),
        h('button', { class: 'btn primary', onclick: () => openDialog('rp-assign-dialog') }, 'Assign…'),
      ),
      this.renderWarnings(),
      h(
        'ul',
        { class: 'assigned surface-card', key: 'list' },
        assignments.map(assignment => this.#renderAssignment(assignment)),
        assignments.length === 0 &&
          h('li', { class: 'muted' }, 'Assign a lesson or a challenge, and it appears on every student’s device.'),
      ),
      h(
        'p',
        { class: 'grades-footer', key: 'rules' },
        'Late work is labeled and keeps its score. Unassigning keeps submitted work. If there is no deadline, it also counts the missing work as 0.',
        this.expiry,
      ),
    ]
  }

  /**
   * Opens the stored text of a lesson in the editor, as a draft that can update the lesson.
   * @param {string} name
   */
  async #editLesson(name) {
    const { code, keys } = this.classroom
    try {
      const text = await fetchLessonSource(code, keys.key, name)
      const { lessons = [] } = listDrafts().find(draft => draft.text === text) ?? {}
      saveDraft(text, text, { lessons: [...new Set([...lessons, name])] })
      if (this.isConnected) openInEditor(text)
    } catch (error) {
      this.app.showToast(errorMessage(error), 'warn')
    }
  }

  /** @param {Assignment} assignment */
  #renderAssignment(assignment) {
    const { book } = this
    const { name, title, exercises, challenge, deadline } = assignment
    const due = Date.parse(deadline ?? '') < Date.now() ? 'Was due' : 'Due'
    const { finished = 0, late = 0 } = book ? countFinished(book, name) : {}
    /** @type {(label: string, suffix: string, onclick: () => unknown) => VNode} */
    const button = (label, suffix, onclick) =>
      h('button', { class: 'btn', 'aria-label': `${label} ${suffix}`, onclick }, label)
    return h(
      'li',
      { key: name },
      h('div', null, h('h3', null, title), h('p', { class: 'small muted' }, describeWork(exercises, challenge))),
      h('p', { class: deadline ? '' : 'muted' }, deadline ? `${due} ${formatDeadline(deadline)}` : 'No deadline'),
      h('p', null, book && `${finished} of ${book.rows.length} finished`, late > 0 && `, ${late} late`),
      h(
        'div',
        { class: 'row' },
        isStoredLesson(name) && button('Edit', title, () => this.#editLesson(name)),
        button('Change deadline', `of ${title}`, () => openDialog('rp-assign-dialog', { assignment })),
        button('Unassign', title, () => openDialog('rp-unassign-dialog', { assignment })),
      ),
    )
  }
}
defineComponent('rp-assignments-page', AssignmentsPage)

/** UnassignDialog asks before it unassigns `args.assignment`, which can turn missing work into zeros. */
class UnassignDialog extends ClassDialog {
  get heading() {
    return `Unassign “${this.args.assignment.title}”?`
  }

  get submitLabel() {
    return 'Unassign'
  }

  renderBody() {
    const { deadline } = this.args.assignment
    const missingWork = deadline
      ? `Missing work counts as 0 after the deadline, ${formatDeadline(deadline)}.`
      : 'It has no deadline, so missing work will count as 0 from now on.'
    return [
      h('p', null, 'Students can no longer submit work for it. Submitted work keeps its score.'),
      h('p', null, h('strong', null, missingWork), ' If nobody has a score, it leaves the gradebook instead.'),
    ]
  }

  async submit() {
    return Boolean(await this.classroom.request({ do: 'unassign', name: this.args.assignment.name }))
  }
}
defineComponent('rp-unassign-dialog', UnassignDialog)

/** AssignDialog assigns a draft or an item of the catalog, or changes the deadline of `args.assignment`. */
export class AssignDialog extends ClassDialog {
  /** @type {ScenarioCard[]} */
  #cards = []
  #drafts = listDrafts()
  own = new DraftAssignment(this)
  name = ''
  date = ''
  time = ''

  connectedCallback() {
    const { name = '', deadline } = this.args.assignment ?? {}
    this.name = name
    this.showDeadline(deadline)
    super.connectedCallback()
    if (!this.args.assignment) this.loadChoices()
  }

  /**
   * Fills in the deadline's fields, or clears the date.
   * @param {string} [deadline]
   */
  showDeadline(deadline) {
    Object.assign(this, splitDeadline(deadline))
  }

  loadChoices() {
    void this.own.selectClass(this.classroom.code)
    void fetchScenarios().then(
      cards => {
        this.#cards = cards.filter(card => (countExercises(card) || card.difficulty) && !card.errorCount)
        this.refresh()
      },
      error => this.app.showToast(error.message, 'warn'),
    )
  }

  get heading() {
    return this.args.assignment ? `Deadline for ${this.args.assignment.title}` : 'Assign a lesson or challenge'
  }

  /** @returns {string} */
  get submitLabel() {
    return this.args.assignment ? 'Save' : this.own.submitLabel
  }

  get disabledReason() {
    return this.own.disabledReason
  }

  /** The deadline, or null if there is none. */
  get #deadline() {
    return joinDeadline(this.date, this.time)
  }

  renderBody() {
    const deadline = this.#deadline
    const zone = Intl.DateTimeFormat().resolvedOptions().timeZone.replaceAll('_', ' ')
    const due = deadline ? `Due ${formatDeadline(deadline)}.` : 'Leave the date empty for no deadline.'
    return [
      !this.args.assignment && this.renderChoice(),
      this.own.render(),
      h(
        'div',
        { class: 'row', key: 'deadline' },
        labeledField(
          'Deadline date',
          h('input', { type: 'date', max: '2999-12-31', '.value': this.date, oninput: this.bindField('date') }),
        ),
        labeledField(
          'Deadline time',
          h('input', { type: 'time', required: true, '.value': this.time, oninput: this.bindField('time') }),
        ),
      ),
      h(
        'p',
        { class: 'small muted', key: 'due' },
        due,
        !due.includes(zone) && ` Your time zone is ${zone}.`,
        deadline && Date.parse(deadline) < Date.now() && h('strong', { class: 'warn' }, ' This time has passed.'),
      ),
    ]
  }

  /** Lists the drafts, and the stored lessons that are no longer assigned. */
  #renderOwnLessons() {
    const unassigned = this.own.lessons?.filter(lesson => lesson.unassigned) ?? []
    const options = [
      ...this.#drafts.map(({ title }, i) => h('option', { value: DRAFT_PREFIX + i }, `Draft “${title}”`)),
      ...unassigned.map(({ name, title }) => h('option', { value: name }, `${title} (assigned earlier)`)),
    ]
    return options.length > 0 && h('optgroup', { label: 'Your lessons', key: 'own' }, options)
  }

  /** @param {string} name  the value of the selected option */
  #select(name) {
    this.name = name
    this.own.selectDraft(this.#drafts.find((_, i) => name === DRAFT_PREFIX + i))
  }

  /** @returns {Child[]} */
  renderChoice() {
    const card = this.#cards.find(({ name }) => name === this.name)
    const isAssigned = (/** @type {string} */ name) =>
      this.classroom.frame?.assignments?.some(other => other.name === name)
    const groups = groupCatalog(this.#cards).map(({ tab, title, cards }) =>
      h(
        'optgroup',
        { label: tab.groups ? `${tab.title}: ${title}` : title },
        cards.map(listed =>
          h(
            'option',
            { value: listed.name, disabled: isAssigned(listed.name) },
            `${listed.title} (${describeWork(countExercises(listed), listed.difficulty)})`,
          ),
        ),
      ),
    )
    const notes = [
      countExercises(card) > 0 &&
        'A lesson earns 3 points for completion. A student must answer each question, correctly or not, and finish each task.',
      card?.difficulty &&
        (card.private
          ? 'The challenge’s solution is private.'
          : 'The challenge’s solution is public, so students can look it up. For graded work, write your own.'),
    ]
    return [
      labeledField(
        'Lesson or challenge',
        h(
          'select',
          { required: true, onchange: (/** @type {any} */ event) => this.#select(event.currentTarget.value) },
          h('option', { value: '' }, 'Choose…'),
          this.#renderOwnLessons(),
          groups,
        ),
      ),
      !this.own.draft && h('p', { class: 'small muted', role: 'status' }, notes.filter(Boolean).join(' ')),
    ]
  }

  async submit() {
    if (this.own.draft) return this.own.submit(this.#deadline)
    return Boolean(await this.classroom.request({ do: 'assign', name: this.name, deadline: this.#deadline }))
  }
}
defineComponent('rp-assign-dialog', AssignDialog)
