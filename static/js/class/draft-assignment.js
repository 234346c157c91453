// The part of the Assign dialog that stores one of the editor's drafts with a class.

import { loadClassKeys } from '../app/teaching/class-keys.js'
import { saveDraft } from '../app/teaching/drafts.js'
import { labeledField } from '../components/labeled-field.js'
import { h } from '../components/vdom.js'
import { toSentence } from '../model/text/format.js'
import { errorMessage } from '../net/api.js'
import { assignLesson, fetchLessons } from '../net/classes.js'

/** @import { VNode } from '../components/vdom.js' */
/** @import { StoredLesson } from '../net/classes.js' */

/** @typedef {{text: string, title: string, lessons?: string[]}} TitledDraft */

/** The value of the “Assign as” option that adds a new lesson. No stored lesson has this name. */
const NEW_LESSON = 'new'

export class DraftAssignment {
  #dialog
  #code = ''
  /**
   * The lessons that the class stores, or null until they have loaded.
   * @type {StoredLesson[]|null}
   */
  lessons = null
  /** @type {TitledDraft|undefined} */
  draft
  /** The name of the lesson to replace, NEW_LESSON, or '' if the teacher has yet to choose. */
  #target = ''
  #error = ''

  /** @param {{refresh: () => void, showDeadline: (deadline?: string) => void}} dialog */
  constructor(dialog) {
    this.#dialog = dialog
  }

  get #key() {
    return loadClassKeys(this.#code)?.key ?? ''
  }

  /**
   * Loads the lessons of the class that receives the draft.
   * @param {string} code
   */
  async selectClass(code) {
    this.#code = code
    this.#selectTarget(NEW_LESSON) // This clears a deadline that came from the previous class.
    this.lessons = null
    this.selectDraft(this.draft)

    try {
      const lessons = await fetchLessons(code, this.#key)
      if (code !== this.#code) return // The teacher has chosen another class in the meantime.
      this.lessons = lessons
      this.selectDraft(this.draft) // The lesson that the draft replaces by default depends on the loaded lessons.
    } catch (error) {
      if (code === this.#code) this.#showError(error)
    }
  }

  /**
   * Selects the draft to assign. By default, the draft replaces the stored lesson with the same title. If the
   * draft was assigned under another title, there is no default, because the teacher may have renamed it or
   * reused it for a new lesson.
   * @param {TitledDraft|undefined} draft
   */
  selectDraft(draft) {
    this.draft = draft
    const sameTitle = this.lessons?.find(({ title }) => title === draft?.title)
    this.#selectTarget(sameTitle?.name ?? (this.#earlierVersion ? '' : NEW_LESSON))
  }

  /** The lesson that the draft was last assigned as, or opened from. */
  get #earlierVersion() {
    return this.lessons?.findLast(({ name }) => this.draft?.lessons?.includes(name))
  }

  get #replaced() {
    return this.lessons?.find(({ name }) => name === this.#target)
  }

  /** @param {string} target */
  #selectTarget(target) {
    const previous = this.#replaced
    this.#target = target
    this.#error = ''
    if (this.#replaced) this.#dialog.showDeadline(this.#replaced.deadline)
    else if (previous) this.#dialog.showDeadline()
    this.#dialog.refresh()
  }

  /** @param {unknown} error */
  #showError(error) {
    this.#error = errorMessage(error).replace(/^lesson\.yaml:(\d+):(\d+)/gm, 'Line $1, column $2 of the YAML')
    this.#dialog.refresh()
  }

  get submitLabel() {
    return this.#replaced ? 'Update' : 'Assign'
  }

  get disabledReason() {
    if (!this.draft || this.lessons) return ''
    return this.#error ? 'The class could not be loaded.' : 'Loading the class…'
  }

  get #note() {
    if (this.#replaced) return `This replaces “${this.#replaced.title}”. Students keep their scores.`
    if (!this.#target) return `You assigned this draft as “${this.#earlierVersion?.title}”, and its title has changed.`
    return 'The lesson is stored with the class, and only its members can open it.'
  }

  /** Renders the choice between a new assignment and an update of a stored lesson, with the notes on grading. */
  render() {
    if (!this.draft) return []
    const lessons = this.lessons ?? []
    /** @type {(value: string, label: string) => VNode} */
    const option = (value, label) => h('option', { key: value, value, '.selected': value === this.#target }, label)
    const targetSelect = h(
      'select',
      { required: true, onchange: (/** @type {any} */ event) => this.#selectTarget(event.currentTarget.value) },
      !this.#target && option('', 'Choose…'),
      option(NEW_LESSON, 'A new assignment'),
      lessons.map(({ name, title }) => option(name, `An update of “${title}”`)),
    )

    return [
      lessons.length > 0 && labeledField('Assign as', targetSelect),
      h('p', { class: 'small muted', role: 'status', key: 'draft-note' }, this.lessons && this.#note),
      h(
        'p',
        { class: 'small muted', key: 'draft-points' },
        'Questions and tasks earn 3 points in all for completion. A challenge earns 1 point for each of its 3 stars.',
      ),
      h('p', { class: 'warn', role: 'alert', key: 'draft-error' }, toSentence(this.#error)),
    ]
  }

  /**
   * Stores and assigns the draft, and returns whether the server accepted it.
   * @param {string|null} deadline
   */
  async submit(deadline) {
    const { text = '', lessons = [] } = this.draft ?? {}
    this.#showError('') // A screen reader announces a repeated error only if the text changes in between.
    try {
      const upload = { source: text, name: this.#replaced?.name, deadline }
      const { name } = await assignLesson(this.#code, this.#key, upload)

      // The draft keeps its text, and remembers the one lesson that it was assigned as in each class.
      const inOtherClasses = lessons.filter(other => !this.lessons?.some(lesson => lesson.name === other))
      saveDraft(text, text, { lessons: [...inOtherClasses, name] })
      return true
    } catch (error) {
      this.#showError(error)
      return false
    }
  }
}
