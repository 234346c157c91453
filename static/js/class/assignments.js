// A student's assignments and scores. New assignments are announced, and finished exercises and solutions are sent
// automatically. Each waits in localStorage until the server confirms it, so it survives a lost connection and a reload.

import { errorMessage } from '../net/api.js'
import { fetchGradebook } from '../net/classes.js'
import { modelCheckerBranches } from '../app/session/branches.js'
import { listDoneExercises } from '../app/teaching/exercises.js'
import { getChallengeStatus, getTaskStatus } from '../app/teaching/goal-status.js'
import { toSentence } from '../model/text/format.js'
import { computeStatus, isFinished } from './assignment-status.js'
import { getLifetime } from './gradebook-model.js'
import {
  RETRY_DELAY_MS,
  buildSubmission,
  getAssignmentName,
  isTemporary,
  listCompanions,
  loadOutbox,
  loadOutboxWithout,
} from './outbox.js'

/** @import { Attempt, DoneExercise } from '../app/teaching/class-keys.js' */
/** @import { Assignment } from '../net/classes.js' */
/** @import { Step } from '../app/teaching/scenario-kind.js' */

/** The number of solved branches that are remembered, so that reopening a run does not submit them again. */
const MAX_SEEN_SOLUTIONS = 100

export class Assignments {
  #classroom
  /** The gradebook with only this student's row, once it has loaded. @type {import('../net/classes.js').Gradebook|null} */
  grades = null
  /** Identifies the state of the class when `grades` was last requested. */
  #gradesVersion = ''
  /** Settles when the latest request for `grades` does. @type {Promise<unknown>} */
  #gradesRequest = Promise.resolve()
  /** The exercises that this page has queued, as "session/position", so that a rejected one is not sent forever. @type {Set<string>} */
  #seenExercises = new Set()
  #isSending = false
  #retryTimer = 0
  /** Fetches the scores again when a deadline passes. */
  #expiryTimer = 0
  #isStopped = false
  #unsubscribe

  /** @param {import('./classroom.js').Classroom} classroom */
  constructor(classroom) {
    this.#classroom = classroom
    this.#unsubscribe = classroom.app.store.subscribe(() => {
      this.#queueExercises()
      this.#queueSolution()
    })
  }

  stop() {
    this.#isStopped = true
    this.#unsubscribe()
    clearTimeout(this.#retryTimer)
    clearTimeout(this.#expiryTimer)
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

  /** The work that the server has not confirmed. It is read from localStorage, because all tabs share it. */
  get outbox() {
    return loadOutbox(this.#classroom.code)
  }

  /** The columns that count, each with the student's score. */
  get scores() {
    return this.grades?.columns.map((column, i) => ({ column, score: this.grades?.rows[0]?.scores[i] })) ?? []
  }

  /** @param {Assignment} assignment */
  getStatus(assignment) {
    return computeStatus(assignment, this.#classroom.frame?.self, this.outbox)
  }

  /** Reports whether the student has no part of an assignment left to do. @param {Assignment} assignment */
  isFinished(assignment) {
    return isFinished(this.getStatus(assignment))
  }

  /** Whether the student has an assigned lesson open, and has not done all of its exercises. */
  get hasOpenExercises() {
    return Boolean(this.current && this.getStatus(this.current).exercises.includes('open'))
  }

  /** Returns the first unfinished assignment after the one named `after`, wrapping around. @param {string} [after] */
  findNext(after = '') {
    const start = this.all.findIndex(({ name }) => name === after) + 1
    return [...this.all.slice(start), ...this.all.slice(0, start)].find(a => a.name !== after && this.isOwed(a))
  }

  /** Reports whether an assignment is neither finished nor excused. @param {Assignment} assignment */
  isOwed(assignment) {
    const { score } = this.scores.find(({ column }) => column.name === assignment.name) ?? {}
    return score?.status !== 'excused' && !this.isFinished(assignment)
  }

  /**
   * Returns the step at which an assigned lesson opens, which follows the last exercise before the first open one. The
   * browser's own progress must not decide, because it includes work that the class has not recorded.
   * @param {Step[]} steps
   */
  findStartStep(steps) {
    if (!this.current?.exercises) return undefined
    const open = this.getStatus(this.current).exercises.indexOf('open')
    if (open < 0) return this.current.challenge ? steps.length - 1 : 0
    return steps.flatMap((step, i) => (step.key ? [i + 1] : []))[open - 1] ?? 0
  }

  /** Reports for each exercise whether the class has recorded it or its submission is pending. Returns undefined if no assigned lesson is open. */
  checkExercises() {
    if (!this.current?.exercises) return undefined
    return this.getStatus(this.current).exercises.map(state => state !== 'open')
  }

  /** Announces new assignments and sends waiting work. Call it whenever the class or its connection changes. */
  update() {
    const { self: me } = this.#classroom.frame ?? {}
    if (!me || me.waiting || this.#classroom.connection !== 'open') return
    this.#announce()
    if (this.all.length > 0 || this.grades) void this.loadGrades()
    void this.#send()
  }

  /** Fetches the student's scores, unless they are current. After a failure, the old scores stay until the next try. */
  loadGrades() {
    const classroom = this.#classroom
    const version = JSON.stringify([classroom.frame?.self?.gradesRevision, this.all])
    if (version === this.#gradesVersion) return this.#gradesRequest
    this.#gradesVersion = version
    return (this.#gradesRequest = this.#gradesRequest.then(async () => {
      const grades = await fetchGradebook(classroom.code, classroom.keys.key).catch(() => null)
      if (this.#isStopped) return
      if (!grades) {
        this.#gradesVersion = ''
        return this.#retryLater()
      }
      this.grades = grades
      clearTimeout(this.#expiryTimer)
      this.#expiryTimer = window.setTimeout(() => {
        this.#gradesVersion = ''
        this.update()
      }, getLifetime(grades))
      classroom.saveKeys({ unfinished: this.all.filter(a => !this.isFinished(a)).map(({ name }) => name) })
      this.#notify()
    }))
  }

  #retryLater() {
    clearTimeout(this.#retryTimer)
    this.#retryTimer = window.setTimeout(() => this.update(), RETRY_DELAY_MS)
  }

  #announce() {
    const classroom = this.#classroom
    const added = this.all.filter(({ name }) => !classroom.keys.announced?.includes(name))
    if (added.length === 0) return
    classroom.saveKeys({ announced: this.all.map(({ name }) => name) })
    const more = added.length > 1 ? ` and ${added.length - 1} more` : ''
    classroom.app.showToast(`Your teacher assigned “${added.at(-1)?.title}”${more}.`)
  }

  /** Reports each exercise that the student does in an assigned lesson, on any screen. */
  #queueExercises() {
    const { store } = this.#classroom.app
    const { scenario, session, openTask } = store.view
    const { current } = this
    if (!current?.exercises || !scenario) return this.#seenExercises.clear()
    const done = listDoneExercises(scenario, store.view, getTaskStatus(store)?.solvedAt ? openTask : '')
    for (const exercise of done) {
      if (this.#seenExercises.has(`${session}/${exercise}`)) continue
      this.#seenExercises.add(`${session}/${exercise}`)
      const isOpen = this.getStatus(current).exercises[exercise - 1] === 'open'
      if (isOpen) this.#saveOutbox([...this.outbox, { name: current.name, exercise }])
    }
  }

  /** Submits the displayed branch if it solves an assigned challenge, whichever screen the student solved it on. */
  #queueSolution() {
    const { app, keys } = this.#classroom
    const { branch, view } = app.store
    const solvedAt = this.current?.challenge && view.access === 'act' && getChallengeStatus(app.store)?.solvedAt
    if (!solvedAt || !branch) return
    const id = `${view.session}/${view.branch}`
    const { seenSolutions = [] } = keys
    if (seenSolutions.includes(id)) return
    this.#classroom.saveKeys({ seenSolutions: [...seenSolutions, id].slice(-MAX_SEEN_SOLUTIONS) })
    if (!modelCheckerBranches.has(branch) && solvedAt > branch.info.forkPoint) this.submitCurrent()
  }

  /** Submits the displayed branch of the current challenge, even if it is not solved. */
  submitCurrent() {
    const { session, key, branch, cursor, scenario } = this.#classroom.app.store.view
    this.#saveOutbox([...this.outbox, { challenge: scenario?.name ?? '', session, key, branch, cursor }])
  }

  /**
   * Stores the work that waits to be submitted. The classroom then calls `update`, which sends the oldest item.
   * @param {(Attempt|DoneExercise)[]} outbox
   */
  #saveOutbox(outbox) {
    this.#classroom.saveKeys({ outbox })
    this.#notify()
  }

  /** Redraws the class's components. It also redraws the lesson player, which shows whether the lesson is complete. */
  #notify() {
    const { store } = this.#classroom.app
    store.set({ revision: store.view.revision + 1 })
    this.#classroom.notify()
  }

  async #send() {
    const classroom = this.#classroom
    const [item, ...others] = this.outbox
    if (!item || this.#isSending) return
    const companions = listCompanions(item, others) // The final test reports all of its exercises at once.
    this.#isSending = true
    try {
      await classroom.send(await buildSubmission(item, companions))
      this.#gradesVersion = '' // The item stays in the outbox until the scores include it, so that it never looks open.
      await this.loadGrades()
    } catch (error) {
      if (this.#isStopped) return
      if (isTemporary(error)) return this.#retryLater()
      const name = getAssignmentName(item)
      const title = this.find(name)?.title ?? name
      classroom.app.showToast(`Your work on “${title}” was not submitted. ${toSentence(errorMessage(error))}`, 'warn')
    } finally {
      this.#isSending = false
    }
    if (!this.#isStopped) this.#saveOutbox(loadOutboxWithout(classroom.code, item, ...companions))
  }
}
