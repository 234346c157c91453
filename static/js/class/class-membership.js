// Reconciles the saved progress with the student's classes. The progress is the only record of the student's work in
// this browser. Each contact with a class sends whatever is assigned there and the class lacks, so nothing is queued.

import { deleteClassKeys, listStudentClasses, loadClassKeys, saveClassKeys } from '../app/teaching/class-keys.js'
import { clearProgress, countWork, readProgress, updateSolution } from '../app/teaching/progress.js'
import { loadSolutionLink } from '../app/teaching/work-recorder.js'
import { toSentence } from '../model/text/format.js'
import { ApiError, errorMessage, isTransientError } from '../net/api.js'
import { fetchGradebook } from '../net/classes.js'
import { LiveConnection, RequestRejectedError } from '../net/live.js'
import { computeStatus, isFinished } from './assignment-status.js'

/** @import { ClassKeys } from '../app/teaching/class-keys.js' */
/** @import { Assignment, ClassDoneFrame, ClassFrame, Gradebook } from '../net/classes.js' */

/**
 * @typedef {{frame: ClassFrame|null, send: (request: Record<string, unknown>) => Promise<ClassDoneFrame>}} Connection
 */
/**
 * The result of the latest contact. With 'waiting', the teacher has yet to admit this device. With 'unclaimed', the
 * student has yet to say whether the saved progress is theirs. With 'refused', the class is gone or rejects the key.
 * @typedef {'checking'|'current'|'unreachable'|'waiting'|'unclaimed'|'refused'} MembershipState
 */

/** The time, in milliseconds, after which a contact has failed, so that a dead connection cannot block later ones. */
const CONTACT_TIMEOUT_MS = 30_000

/**
 * Reports whether a failed request may succeed later.
 * @param {unknown} error
 */
function isTemporary(error) {
  if (!(error instanceof RequestRejectedError)) return isTransientError(error)
  return ['offline', 'rate-limited', 'internal', 'limit-reached'].includes(error.code)
}

/**
 * Says why saved work cannot be submitted. An expired run matters only if the page never saved the solution's link.
 * @param {unknown} error
 */
function describeRejection(error) {
  const isRunMissing = error instanceof ApiError && error.status === 404
  if (isRunMissing) return 'The run with your solution is no longer available, so solve it again.'
  return toSentence(errorMessage(error))
}

/**
 * @template T
 * @param {Promise<T>} contact
 * @returns {Promise<T>}
 */
function withTimeout(contact) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('The class does not respond.')), CONTACT_TIMEOUT_MS)
    void contact.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}

/**
 * Connects to a class for the duration of `use`. A lasting connection would show the student as present in a lecture.
 * @template T
 * @param {string} code
 * @param {string} key
 * @param {(connection: Connection) => Promise<T>} use
 * @returns {Promise<T>}
 */
function withConnection(code, key, use) {
  let close = () => {}
  const contact = new Promise((resolve, reject) => {
    /** @type {Connection} */
    const connection = { frame: null, send: request => live.request(request) }
    const fail = (/** @type {string} */ why) => reject(new RequestRejectedError('The class cannot be reached.', why))
    const live = new LiveConnection({
      url: `api/classes/${code}/live`,
      key,
      eventCounts: () => undefined,
      onFrame: (/** @type {any} */ frame) => {
        if (frame.type !== 'class') return
        // `use` starts with the first state of the class. Later frames keep that state current.
        const isFirst = !connection.frame
        connection.frame = frame
        if (isFirst) use(connection).then(resolve, reject)
      },
      onChange: state => {
        if (state === 'ended') fail('forbidden')
        if (state === 'reconnecting' || state === 'outdated') fail('offline')
      },
    })
    close = () => live.stop()
    live.start()
  })
  return withTimeout(contact).finally(close)
}

/**
 * Returns the class as the holder of `key` sees it, or null if the class refuses the key.
 * @param {string} code
 * @param {string} key
 */
async function fetchClassFrame(code, key) {
  try {
    return await withConnection(code, key, async ({ frame }) => frame)
  } catch (error) {
    if (isTemporary(error)) throw error
    return null
  }
}

/**
 * Normalizes a student ID as the server does before it compares two.
 * @param {string} id
 */
export const normalizeSchoolId = id => id.replace(/\s/g, '').normalize('NFKC').toLowerCase()

/**
 * Asks the class whether `key` belongs to the student who is signed in. The result is 'unknown' if either key is a
 * teacher's, or if the class cannot tell.
 * @param {string} code
 * @param {string} key
 * @returns {Promise<'same-student'|'other-student'|'unknown'|'refused'>}
 * @throws {Error} If the class cannot be reached.
 */
export async function identifyKeyHolder(code, key) {
  const frame = await fetchClassFrame(code, key)
  if (!frame) return 'refused'

  const holder = frame.self
  const keys = loadClassKeys(code)
  if (!holder?.studentId || !keys) return 'unknown'

  const currentFrame = await fetchClassFrame(code, keys.key)
  const current = currentFrame?.self
  const isAdmitted = current && !current.waiting
  if (isAdmitted) return current.studentId === holder.studentId ? 'same-student' : 'other-student'

  // A student often opens their own link on a device that has no access, where signing out would delete unsent work.
  // So on such a device, only a different student ID counts as evidence of another student.
  if (!keys.schoolId || !holder.schoolId) return 'unknown'
  return normalizeSchoolId(keys.schoolId) === normalizeSchoolId(holder.schoolId) ? 'unknown' : 'other-student'
}

/** The student's membership in one class. */
export class Membership {
  /** @type {MembershipState} */
  state = 'checking'
  /**
   * The gradebook with only this student's row, once it has loaded.
   * @type {Gradebook|null}
   */
  grades = null
  /**
   * The page's lasting connection, while the page has entered the class.
   * @type {Connection|null}
   */
  connection = null
  /**
   * The class's reason for rejecting the saved work at the latest contact, by assignment.
   * @type {Map<string, string>}
   */
  rejections = new Map()
  /**
   * The assignments whose work failed to reach the class for a temporary reason, such as full storage.
   * @type {Set<string>}
   */
  deferrals = new Set()
  /** Settles when the latest call of `reconcile` has finished. */
  #latestContact = Promise.resolve()
  #key
  #onChange

  /**
   * @param {string} code
   * @param {string} key
   * @param {() => void} onChange
   */
  constructor(code, key, onChange) {
    this.code = code
    this.#key = key
    this.#onChange = onChange
  }

  /** The stored keys, unless the student has signed out in any tab. */
  get keys() {
    const keys = loadClassKeys(this.code)
    return keys?.key === this.#key ? keys : undefined
  }

  /** Whether the class may lack some of the saved work. */
  get mayLackWork() {
    const isReconciled = this.state === 'current' && this.rejections.size === 0
    return !isReconciled && countWork() > 0
  }

  /** Whether the student has yet to say whether the saved work is theirs. */
  get hasUnclaimedWork() {
    return !this.keys?.ownsProgress && countWork() > 0
  }

  /**
   * Returns the saved work on an assignment, if it is this student's.
   * @param {string} name
   */
  findWork(name) {
    return this.keys?.ownsProgress ? readProgress().progress[name] : undefined
  }

  /** Records that the saved progress is this student's, and sends it. */
  claimProgress() {
    this.#save({ ownsProgress: true })
    return this.reconcile()
  }

  /**
   * Sends the assigned work that the class lacks, and fetches the scores. The result is in `state`.
   * @returns {Promise<void>}
   */
  reconcile() {
    // The server counts a rejected key as a guess, so the page does not try it again.
    if (this.state === 'refused' && !this.connection) return this.#latestContact
    this.state = 'checking'

    // Contacts run one after another, and only the latest one sets the state.
    const contact = this.#latestContact.then(async () => {
      if (contact !== this.#latestContact) return // A later call sends everything that this one would.
      const state = await this.#contact().catch(error => (isTemporary(error) ? 'unreachable' : 'refused'))
      if (contact === this.#latestContact) this.state = state
      this.#onChange()
    })
    this.#latestContact = contact
    this.#onChange()
    return this.#waitForContacts()
  }

  async #waitForContacts() {
    while (this.state === 'checking') await this.#latestContact
  }

  /** @returns {Promise<MembershipState>} */
  async #contact() {
    // The class has not refused the key, and the student may sign in with it again.
    if (!this.keys) return 'unreachable'
    if (this.connection) return withTimeout(this.#exchange(this.connection))
    return withConnection(this.code, this.#key, connection => this.#exchange(connection))
  }

  /**
   * Saves the student's identity from the class, sends the work that the class lacks, and fetches the scores.
   * @param {Connection} connection
   * @returns {Promise<MembershipState>}
   */
  async #exchange(connection) {
    const { self, assignments = [] } = connection.frame ?? {}
    if (!self) return 'unreachable'

    if (self.name) this.#save({ name: self.name, schoolId: self.schoolId })
    this.#save({ awaitsApproval: self.waiting })
    // Without saved work, there is nothing that could belong to someone else.
    if (countWork() === 0) this.#save({ ownsProgress: true })
    if (self.waiting) return this.keys?.ownsProgress ? 'waiting' : 'unclaimed'

    // A failure for one assignment does not hold back the others.
    const rejections = new Map()
    const deferrals = new Set()
    for (const assignment of assignments) {
      await this.#sendWork(connection, assignment).catch(error => {
        if (isTemporary(error)) deferrals.add(assignment.name)
        else rejections.set(assignment.name, describeRejection(error))
      })
    }
    this.rejections = rejections // getStatus reads these below.
    this.deferrals = deferrals

    const unfinished = assignments.filter(assignment => !isFinished(this.getStatus(assignment, connection.frame)))
    this.#save({ unfinished: unfinished.map(({ name }) => name) })
    this.grades = await fetchGradebook(this.code, this.#key)

    if (deferrals.size > 0) return 'unreachable'
    return this.keys?.ownsProgress ? 'current' : 'unclaimed'
  }

  /**
   * Combines the class's record with the saved work that the class has not rejected.
   * @param {Assignment} assignment
   * @param {ClassFrame|null} frame
   */
  getStatus(assignment, frame) {
    const work = this.rejections.has(assignment.name) ? undefined : this.findWork(assignment.name)
    return computeStatus(assignment, frame?.self, work)
  }

  /**
   * Sends the exercises and the solution of an assignment that the class lacks. It throws if either is not accepted.
   * @param {Connection} connection
   * @param {Assignment} assignment
   */
  async #sendWork(connection, assignment) {
    const { name } = assignment
    const work = this.findWork(name)
    if (!work) return
    const status = computeStatus(assignment, connection.frame?.self, work)
    const { contentHash, solution, stars = 0 } = work

    // The class numbers the exercises from 1.
    const exercises = status.exercises.flatMap((state, i) => (state === 'pending' ? [i + 1] : []))
    if (exercises.length > 0) await connection.send({ do: 'lesson-progress', name, exercises, contentHash })

    if (!solution || !status.hasPendingSolution) return
    try {
      const link = await loadSolutionLink(name, solution)
      const verdict = await connection.send({ do: 'submit', challenge: name, link })
      const isConfirmed = verdict.solved && (verdict.stars ?? 0) >= stars
      if (!isConfirmed) {
        throw new RequestRejectedError('The challenge has changed since you solved it, so solve it again.', 'stale')
      }
      updateSolution(name, solution, { wasRejected: undefined })
    } catch (error) {
      if (isTemporary(error)) throw error
      // The solution is not at fault if the teacher has just ended the assignment.
      const { columns } = await fetchGradebook(this.code, this.#key)
      const isAssigned = columns.some(column => column.name === name && !column.unassigned)
      if (isAssigned) updateSolution(name, solution, { wasRejected: true })
      throw error
    }
  }

  /** @param {Partial<ClassKeys>} changes */
  #save(changes) {
    const { keys } = this
    // Saving reorders the classes, and can overwrite what another tab saves at the same moment.
    const isChanged = JSON.stringify({ ...keys, ...changes }) !== JSON.stringify(keys)
    if (keys && isChanged) saveClassKeys(this.code, changes)
  }
}

/**
 * One page's view of the student's classes. A 'change' event follows each change of their state.
 * @internal
 */
export class Memberships extends EventTarget {
  /**
   * The memberships by the student's key.
   * @type {Map<string, Membership>}
   */
  #byKey = new Map()

  /**
   * @param {string} code
   * @param {string} key
   */
  get(code, key) {
    const membership = this.#byKey.get(key) ?? new Membership(code, key, () => this.#notify())
    this.#byKey.set(key, membership)
    return membership
  }

  /** The classes to which this browser is signed in as a student. */
  get all() {
    return listStudentClasses().map(([code, { key }]) => this.get(code, key))
  }

  async reconcile() {
    this.#notify() // Another tab may have signed out.
    await Promise.all(this.all.map(membership => membership.reconcile()))
  }

  /**
   * Clears the progress, and signs out of all classes, because they share it. Call `reconcile` first.
   * @param {Membership} [kept]  The class of a student who has just joined, and who stays signed in.
   */
  signOut(kept) {
    for (const membership of this.all) if (membership !== kept) deleteClassKeys(membership.code)
    clearProgress()
    void kept?.claimProgress()
    return this.reconcile()
  }

  #notify() {
    this.dispatchEvent(new Event('change'))
  }
}

export const memberships = new Memberships()
