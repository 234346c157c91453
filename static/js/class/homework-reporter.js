// Submits a student's work to the classes that the page has not entered, so that an assignment counts wherever it was
// opened. The class that the page has entered is left to assignments.js. A class is asked again after each piece of
// work, because the teacher may have assigned the scenario since it was opened.

import { parseRoute } from '../app/navigation/route.js'
import { modelCheckerBranches } from '../app/session/branches.js'
import { listStudentClasses, loadClassKeys, saveClassKeys } from '../app/teaching/class-keys.js'
import { listDoneExercises } from '../app/teaching/exercises.js'
import { getChallengeStatus, getTaskStatus } from '../app/teaching/goal-status.js'
import { isInCatalog } from '../app/teaching/progress.js'
import { getApp } from '../components/component.js'
import { toSentence } from '../model/text/format.js'
import { ApiError, errorMessage } from '../net/api.js'
import { fetchGradebook } from '../net/classes.js'
import { LiveConnection, RequestRejectedError } from '../net/live.js'
import { currentClassroom } from './class-component.js'
import { listHomework } from './homework-status.js'
import {
  RETRY_DELAY_MS,
  buildSubmission,
  getAssignmentName,
  isTemporary,
  loadOutbox,
  loadOutboxWithout,
} from './outbox.js'

/** @import { Attempt, DoneExercise } from '../app/teaching/class-keys.js' */
/** @import { ClassReport } from './homework-status.js' */

/**
 * Sends one request over a connection of its own. A lasting connection would show the student as present in a lecture.
 * @param {string} code @param {string} key @param {Record<string, unknown>} request
 */
function sendToClass(code, key, request) {
  return new Promise((resolve, reject) => {
    const live = new LiveConnection({
      url: `api/classes/${code}/live`,
      key,
      eventCounts: () => undefined,
      onFrame: () => {},
      onChange: state => {
        if (state === 'connecting') return
        const failure = new RequestRejectedError('The class cannot be reached.', 'offline')
        const response = state === 'open' ? live.request(request) : Promise.reject(failure)
        response.finally(() => live.stop()).then(resolve, reject)
      },
    })
    live.start()
  })
}

/** Reports whether a request for the gradebook failed because the teacher has yet to admit this device. @param {unknown} error */
const awaitsApproval = error => error instanceof ApiError && error.status === 422

/** One of the student's classes. */
class RemoteClass {
  /** @type {ClassReport} */
  report = { state: 'checking', homework: [] }
  /** The reason for which the class rejected the latest work on an assignment, by its name. @type {Map<string, string>} */
  rejections = new Map()
  /** The work that this page has put in the outbox. @type {WeakSet<Attempt|DoneExercise>} */
  #queued = new WeakSet()
  /** Settles when the latest call of `sync` has finished. */
  #syncing = Promise.resolve()
  #retryTimer = 0
  #key
  #onChange

  /** @param {string} code @param {string} key @param {() => void} onChange */
  constructor(code, key, onChange) {
    this.code = code
    this.#key = key
    this.#onChange = onChange
  }

  /** The stored keys, unless the student has signed out. */
  get keys() {
    const keys = loadClassKeys(this.code)
    return keys?.key === this.#key ? keys : undefined
  }

  /** Fetches the assignments, and submits the outbox and the assigned part of `work`. @param {(Attempt|DoneExercise)[]} work */
  sync(work) {
    const { unfinished = [] } = this.keys ?? {}
    const mayBeAssigned = this.report.state === 'waiting' ? work.map(getAssignmentName) : unfinished
    this.#queue(work, mayBeAssigned) // The student may close the page before the class responds.
    this.report = { ...this.report, state: 'checking' }
    const syncing = this.#syncing.then(async () => {
      const state = await this.#exchange(work)
      if (syncing !== this.#syncing) return
      this.report = { ...this.report, state }
      if (state === 'unreachable') this.#retryTimer = window.setTimeout(() => this.sync(work), RETRY_DELAY_MS)
      this.#onChange()
    })
    this.#syncing = syncing
    clearTimeout(this.#retryTimer)
    this.#onChange()
  }

  /** @param {(Attempt|DoneExercise)[]} work @returns {Promise<ClassReport['state']>} */
  async #exchange(work) {
    if (!this.keys) return 'refused'
    try {
      await this.#loadHomework()
      const assigned = this.report.homework.map(({ name }) => name)
      this.#queue(work, assigned)
      const outbox = this.keys?.outbox ?? []
      for (const item of outbox) await this.#send(item)
      if (outbox.length > 0) await this.#loadHomework()
      return 'current'
    } catch (error) {
      if (isTemporary(error)) return 'unreachable'
      if (!awaitsApproval(error)) return 'refused'
      this.#queue(work, work.map(getAssignmentName)) // The class does not yet say which of the work it has assigned.
      return 'waiting'
    }
  }

  async #loadHomework() {
    const homework = listHomework(await fetchGradebook(this.code, this.#key))
    this.report = { ...this.report, homework }
    this.#save({ unfinished: homework.filter(({ score }) => !score?.finished).map(({ name }) => name) })
  }

  /** @param {(Attempt|DoneExercise)[]} work @param {string[]} assigned */
  #queue(work, assigned) {
    const added = work.filter(item => assigned.includes(getAssignmentName(item)) && !this.#queued.has(item))
    for (const item of added) this.#queued.add(item)
    if (added.length > 0) this.#save({ outbox: [...loadOutbox(this.code), ...added] })
  }

  /** Submits an item and removes it from the outbox. It throws only if a retry may succeed. @param {Attempt|DoneExercise} item */
  async #send(item) {
    try {
      await sendToClass(this.code, this.#key, await buildSubmission(item))
      this.rejections.delete(getAssignmentName(item))
    } catch (error) {
      if (isTemporary(error)) throw error
      this.rejections.set(getAssignmentName(item), toSentence(errorMessage(error)))
    }
    this.#save({ outbox: loadOutboxWithout(this.code, item) })
  }

  /** @param {Partial<import('../app/teaching/class-keys.js').ClassKeys>} changes */
  #save(changes) {
    if (this.keys) saveClassKeys(this.code, changes)
  }
}

/** Watches the work in the open run, and keeps the student's classes informed. */
class HomeworkReporter extends EventTarget {
  /** The classes by the student's key. @type {Map<string, RemoteClass>} */
  #classes = new Map()
  #session = ''
  /** The work in `#session`, by the position of an exercise or the ID of a solved branch. @type {Map<string, Attempt|DoneExercise>} */
  #work = new Map()
  /** The branches that were already solved when `#session` opened, and that may be someone else's work. @type {number[]} */
  #givenSolutions = []
  #store

  /** @param {import('../app/store.js').Store} store */
  constructor(store) {
    super()
    this.#store = store
    store.subscribe(() => this.#collectWork())
    this.#collectWork()
    document.addEventListener('visibilitychange', () => {
      const hasReader = store.view.page === 'home' || this.#work.size > 0
      if (!document.hidden && hasReader) this.sync()
    })
  }

  /** The student's classes, except for the one that the page has entered. */
  get classes() {
    // The home page appears just before the page leaves the class.
    const entered = this.#store.view.page === 'home' ? null : currentClassroom()
    const others = listStudentClasses().filter(([code]) => code !== entered?.code)
    return others.map(([code, { key }]) => {
      const remote = this.#classes.get(key) ?? new RemoteClass(code, key, () => this.dispatchEvent(new Event('change')))
      this.#classes.set(key, remote)
      return remote
    })
  }

  /** Brings classes up to date. A 'change' event follows each change of their reports. */
  sync(classes = this.classes) {
    // On a shared computer, the work of a closed run may belong to the previous user.
    const { page, session } = this.#store.view
    const work = page === 'session' && session === this.#session ? [...this.#work.values()] : []
    for (const remote of classes) remote.sync(work)
    this.dispatchEvent(new Event('change'))
  }

  #collectWork() {
    const { view } = this.#store
    const { scenario, session, branches, openTask } = view
    const isOwnRun = view.page === 'session' && view.access === 'act' && view.sessionScreen !== 'follower'
    if (!isOwnRun || !scenario || !branches) return
    if (!isInCatalog(view)) return
    if (session !== this.#session) this.#startSession(branches.list())
    const known = this.#work.size
    const solvedTask = getTaskStatus(this.#store)?.solvedAt ? openTask : ''
    for (const exercise of listDoneExercises(scenario, view, solvedTask))
      this.#addWork(`exercise ${exercise}`, { name: scenario.name, exercise })
    if (this.#showsOwnSolution()) {
      const { key, branch, cursor } = view
      this.#addWork(`branch ${branch}`, { challenge: scenario.name, session, key, branch, cursor })
    }
    // The server counts a rejected key as a guess, so such a class is not asked again for each answer.
    if (this.#work.size > known) this.sync(this.classes.filter(({ report }) => report.state !== 'refused'))
  }

  /** @param {{info: import('../net/wire.js').BranchInfo}[]} branches */
  #startSession(branches) {
    this.#session = this.#store.view.session
    this.#work = new Map()
    const isFromCatalog = parseRoute(location.hash).page === 'scenario'
    this.#givenSolutions = isFromCatalog
      ? []
      : branches.flatMap(({ info }) => (info.attempt?.solvedAt ? [info.id] : []))
  }

  /** @param {string} id @param {Attempt|DoneExercise} item */
  #addWork(id, item) {
    if (!this.#work.has(id)) this.#work.set(id, item)
  }

  #showsOwnSolution() {
    const { branch } = this.#store
    const solvedAt = getChallengeStatus(this.#store)?.solvedAt
    if (!branch || !solvedAt) return false
    if (modelCheckerBranches.has(branch) || this.#givenSolutions.includes(branch.info.id)) return false
    return solvedAt > branch.info.forkPoint
  }
}

/** @type {HomeworkReporter|undefined} */
let reporter

/** Returns the page's reporter, which the first call starts. */
export const getHomeworkReporter = () => (reporter ??= new HomeworkReporter(getApp().store))
