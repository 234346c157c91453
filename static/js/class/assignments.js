// A student's assignments and scores in the class that the page has entered.

import { openDialog } from '../components/lazy.js'
import { isFinished } from './assignment-status.js'
import { getLifetime } from './gradebook-model.js'
import { memberships } from './class-membership.js'

/** @import { Step } from '../app/teaching/scenario-kind.js' */
/** @import { Assignment } from '../net/classes.js' */
/** @import { Classroom } from './classroom.js' */

export class Assignments {
  #classroom
  /** Identifies the state of the class at the latest contact. */
  #classVersion = ''
  #hasAskedAboutWork = false
  /** Fetches the scores again when a deadline passes. */
  #expiryTimer = 0
  #onChange = () => this.#showContactResult()

  /** @param {Classroom} classroom */
  constructor(classroom) {
    this.#classroom = classroom
    this.membership = memberships.get(classroom.code, classroom.keys.key)
    this.membership.connection = classroom
    memberships.addEventListener('change', this.#onChange)
  }

  stop() {
    this.membership.connection = null
    memberships.removeEventListener('change', this.#onChange)
    clearTimeout(this.#expiryTimer)
  }

  get grades() {
    return this.membership.grades
  }

  get all() {
    return this.#classroom.frame?.assignments ?? []
  }

  /** @param {string} [name] */
  find(name) {
    return this.all.find(assignment => assignment.name === name)
  }

  /** The assignment that the student has open, if any. */
  get current() {
    const { inOwnRun, app } = this.#classroom
    return inOwnRun ? this.find(app.store.view.scenario?.name) : undefined
  }

  /** The columns that count, each with the student's score. */
  get scores() {
    return this.grades?.columns.map((column, i) => ({ column, score: this.grades?.rows[0]?.scores[i] })) ?? []
  }

  /** @param {Assignment} assignment */
  getStatus(assignment) {
    return this.membership.getStatus(assignment, this.#classroom.frame)
  }

  /**
   * Reports whether the student has no part of an assignment left to do.
   * @param {Assignment} assignment
   */
  isFinished(assignment) {
    return isFinished(this.getStatus(assignment))
  }

  /** Whether the student has an assigned lesson open, and has not done all of its exercises. */
  get hasOpenExercises() {
    return Boolean(this.current && this.getStatus(this.current).exercises.includes('open'))
  }

  /**
   * Returns the first unfinished assignment after the one named `after`, wrapping around.
   * @param {string} [after]
   */
  findNext(after = '') {
    const start = this.all.findIndex(({ name }) => name === after) + 1
    return [...this.all.slice(start), ...this.all.slice(0, start)].find(a => a.name !== after && this.isOwed(a))
  }

  /**
   * Reports whether an assignment is neither finished nor excused.
   * @param {Assignment} assignment
   */
  isOwed(assignment) {
    const { score } = this.scores.find(({ column }) => column.name === assignment.name) ?? {}
    return score?.status !== 'excused' && !this.isFinished(assignment)
  }

  /**
   * Returns the step at which an assigned lesson opens, which follows the last exercise before the first open one. The
   * saved position must not decide, because the student may have continued on another device.
   * @param {Step[]} steps
   */
  findStartStep(steps) {
    if (!this.current?.exercises) return undefined
    const open = this.getStatus(this.current).exercises.indexOf('open')
    if (open < 0) return this.current.challenge ? steps.length - 1 : 0
    return steps.flatMap((step, i) => (step.key ? [i + 1] : []))[open - 1] ?? 0
  }

  /**
   * Reports for each exercise whether the class has recorded it or its submission is pending. Returns undefined if no
   * assigned lesson is open.
   */
  checkExercises() {
    if (!this.current?.exercises) return undefined
    return this.getStatus(this.current).exercises.map(state => state !== 'open')
  }

  /** Announces new assignments and reconciles the saved work. Call it whenever the class or its connection changes. */
  update() {
    const { frame, connection } = this.#classroom
    if (connection !== 'open') this.#classVersion = ''
    if (!frame?.self || connection !== 'open') return
    this.#announce()
    const { name, waiting, gradesRevision } = frame.self
    const version = JSON.stringify([name, waiting, gradesRevision, this.all])
    if (version === this.#classVersion) return
    this.#classVersion = version
    void this.membership.reconcile()
  }

  #announce() {
    const classroom = this.#classroom
    const added = this.all.filter(({ name }) => !classroom.keys.announced?.includes(name))
    if (added.length === 0) return
    classroom.saveKeys({ announced: this.all.map(({ name }) => name) })
    const more = added.length > 1 ? ` and ${added.length - 1} more` : ''
    classroom.app.showToast(`Your teacher assigned “${added.at(-1)?.title}”${more}.`)
  }

  /** Asks the student whether the saved progress is theirs. */
  askAboutWork() {
    this.#hasAskedAboutWork = true
    void openDialog('rp-claim-work-dialog', { membership: this.membership })
  }

  #showContactResult() {
    const { membership, grades } = this
    clearTimeout(this.#expiryTimer)
    if (grades) this.#expiryTimer = window.setTimeout(() => void membership.reconcile(), getLifetime(grades))
    const needsClaim = membership.state === 'unclaimed' && !this.#classroom.isSignedOut
    if (needsClaim && !this.#hasAskedAboutWork) this.askAboutWork()
    const { store } = this.#classroom.app
    store.set({ revision: store.view.revision + 1 }) // The lesson player shows whether the lesson is complete.
    this.#classroom.notify()
  }
}
