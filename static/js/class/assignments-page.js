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

    const header = h(
      'div',
      { class: 'grades-header' },
      h('h2', null, 'Assignments'),
      h('p', null, assignments.length > 0 && `${assignments.length} assigned`),
      h('button', { class: 'btn primary', onclick: () => openDialog('rp-assign-dialog') }, 'Assign…'),
    )
    const rows = assignments.map(assignment => this.#renderAssignment(assignment))
    const emptyText = 'Assign a lesson or a challenge, and it appears on every student’s device.'
    const emptyRow = rows.length === 0 && h('li', { class: 'muted' }, emptyText)
    const rules =
      'Late work is labeled and keeps its score. Unassigning keeps submitted work. If there is no deadline, it also counts the missing work as 0.'

    return [
      header,
      this.renderWarnings(),
      h('ul', { class: 'assigned surface-card', key: 'list' }, rows, emptyRow),
      h('p', { class: 'grades-footer', key: 'rules' }, rules, this.storageNotice),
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

  /**
   * Renders an assignment's row, with its deadline, the class's progress and the buttons that change it.
   * @param {Assignment} assignment
   */
  #renderAssignment(assignment) {
    const { book } = this
    const { name, title, exercises, challenge, deadline } = assignment
    const kindOfWork = h('p', { class: 'small muted' }, describeWork(exercises, challenge))

    const isPastDue = deadline && Date.parse(deadline) < Date.now()
    const dueLabel = isPastDue ? 'Was due' : 'Due'
    const dueText = deadline ? `${dueLabel} ${formatDeadline(deadline)}` : 'No deadline'

    // The progress is blank until the gradebook has loaded.
    const { finished = 0, late = 0 } = book ? countFinished(book, name) : {}
    const progress = h('p', null, book && `${finished} of ${book.rows.length} finished`, late > 0 && `, ${late} late`)

    return h(
      'li',
      { key: name },
      h('div', null, h('h3', null, title), kindOfWork),
      h('p', { class: deadline ? '' : 'muted' }, dueText),
      progress,
      this.#renderActions(assignment),
    )
  }

  /**
   * Renders the buttons of an assignment's row. Each names the assignment for screen readers.
   * @param {Assignment} assignment
   */
  #renderActions(assignment) {
    const { name, title } = assignment
    /** @type {(label: string, spokenSuffix: string, onclick: () => unknown) => VNode} */
    const button = (label, spokenSuffix, onclick) =>
      h('button', { class: 'btn', 'aria-label': `${label} ${spokenSuffix}`, onclick }, label)
    return h(
      'div',
      { class: 'row' },
      isStoredLesson(name) && button('Edit', title, () => this.#editLesson(name)),
      button('Change deadline', `of ${title}`, () => openDialog('rp-assign-dialog', { assignment })),
      button('Unassign', title, () => openDialog('rp-unassign-dialog', { assignment })),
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
    const date = h('input', { type: 'date', max: '2999-12-31', '.value': this.date, oninput: this.bindField('date') })
    const time = h('input', { type: 'time', required: true, '.value': this.time, oninput: this.bindField('time') })
    return [
      !this.args.assignment && this.renderChoice(),
      this.own.render(),
      h(
        'div',
        { class: 'row', key: 'deadline' },
        labeledField('Deadline date', date),
        labeledField('Deadline time', time),
      ),
      this.#renderDeadlineNote(),
    ]
  }

  /** Spells out the entered deadline, and names the time zone unless the formatted deadline already does. */
  #renderDeadlineNote() {
    const deadline = this.#deadline
    const zone = Intl.DateTimeFormat().resolvedOptions().timeZone.replaceAll('_', ' ')
    const due = deadline ? `Due ${formatDeadline(deadline)}.` : 'Leave the date empty for no deadline.'
    const hasPassed = deadline && Date.parse(deadline) < Date.now()
    return h(
      'p',
      { class: 'small muted', key: 'due' },
      due,
      !due.includes(zone) && ` Your time zone is ${zone}.`,
      hasPassed && h('strong', { class: 'warn' }, ' This time has passed.'),
    )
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

  /**
   * Renders the field that chooses what to assign.
   * @returns {Child[]}
   */
  renderChoice() {
    const select = h(
      'select',
      { required: true, onchange: (/** @type {any} */ event) => this.#select(event.currentTarget.value) },
      h('option', { value: '' }, 'Choose…'),
      this.#renderOwnLessons(),
      this.#renderCatalogOptions(),
    )
    return [
      labeledField('Lesson or challenge', select),
      !this.own.draft && h('p', { class: 'small muted', role: 'status' }, this.#describeSelection()),
    ]
  }

  /** Lists the catalog's items by group. Those that are already assigned are disabled. */
  #renderCatalogOptions() {
    const renderOption = (/** @type {ScenarioCard} */ card) => {
      const isAssigned = this.classroom.frame?.assignments?.some(({ name }) => name === card.name)
      const work = describeWork(countExercises(card), card.difficulty)
      return h('option', { value: card.name, disabled: isAssigned }, `${card.title} (${work})`)
    }
    return groupCatalog(this.#cards).map(({ tab, title, cards }) => {
      const label = tab.groups ? `${tab.title}: ${title}` : title
      return h('optgroup', { label }, cards.map(renderOption))
    })
  }

  /** Returns the notes on grading the selected item of the catalog, or '' if none is selected. */
  #describeSelection() {
    const card = this.#cards.find(({ name }) => name === this.name)
    const notes = []
    if (countExercises(card) > 0) {
      notes.push(
        'A lesson earns 3 points for completion. A student must answer each question, correctly or not, and finish each task.',
      )
    }
    // Only a challenge has a difficulty.
    if (card?.difficulty) {
      notes.push(
        card.private
          ? 'The challenge’s solution is private.'
          : 'The challenge’s solution is public, so students can look it up. For graded work, write your own.',
      )
    }
    return notes.join(' ')
  }

  async submit() {
    if (this.own.draft) return this.own.submit(this.#deadline)
    return Boolean(await this.classroom.request({ do: 'assign', name: this.name, deadline: this.#deadline }))
  }
}
defineComponent('rp-assign-dialog', AssignDialog)
