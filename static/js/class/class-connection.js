// The WebSocket connection to a class, the class state received over it, and the inputs that wait for a reply.

import { markWaiting } from '../components/waiting.js'
import { LiveConnection, RequestRejectedError } from '../net/live.js'
import { updateStudents } from './student-status.js'

/** @import { ClassDoneFrame, ClassFrame, Student, StudentsFrame, TeacherViewFrame } from '../net/classes.js' */
/** @import { ConnectionState } from '../net/live.js' */

/** @typedef {Record<string, unknown>} Input  Describes what the user chose. It is often the request frame itself. */

export class ClassConnection {
  /**
   * The class state that the server sent to this teacher or student, or null until it first arrives.
   * @type {ClassFrame|null}
   */
  frame = null
  /**
   * The students in the class, keyed by ID. Only teachers receive this list.
   * @type {ReadonlyMap<number, Student>}
   */
  students = new Map()
  /** Changes whenever the teacher's gradebook does. */
  gradesRevision = 0
  /** @type {ConnectionState} */
  connection = 'connecting'
  /** The server's explanation of why the connection is not open. */
  closeReason = ''
  /** The last server time received, in seconds, and the value of performance.now() when it arrived. */
  #serverClock = { serverTime: 0, receivedAt: 0 }
  /** @type {Set<() => void>} */
  #listeners = new Set()
  #notifyScheduled = false
  /**
   * The latest input for each subject, until that input has finished. See `perform`.
   * @type {Map<string, {input: Input, result: Promise<any>}>}
   */
  #waitingInputs = new Map()
  #socket
  #showWarning
  #reconnect = () => this.#socket.reconnectNow()
  /**
   * A locked phone loses its connections without any event, so a student's page replaces them when it is shown again.
   */
  #catchUp = () => {
    if (document.hidden || this.frame?.role === 'teacher') return
    this.#reconnect()
    this.onWake()
  }

  /**
   * Prepares the connection to a class, but does not start it.
   * @param {string} code
   * @param {string} key
   * @param {(text: string) => void} warn
   */
  constructor(code, key, warn) {
    this.code = code
    this.#showWarning = warn
    this.#socket = new LiveConnection({
      url: `api/classes/${code}/live`,
      key,
      eventCounts: () => undefined,
      onFrame: frame => this.handleFrame(/** @type {any} */ (frame)),
      onRollback: warn,
      onChange: (connection, reason) => {
        this.connection = connection
        this.closeReason = reason
        if (connection === 'ended') this.onEnded()
        if (connection === 'outdated') this.onOutdated()
        this.notify()
      },
    })
  }

  /** The status to show while the connection is not open. */
  get offlineStatus() {
    return this.connection === 'outdated' ? 'Reload the page' : 'Reconnecting…'
  }

  start() {
    this.#socket.start()
    addEventListener('online', this.#reconnect)
    document.addEventListener('visibilitychange', this.#catchUp)
  }

  stop() {
    removeEventListener('online', this.#reconnect)
    document.removeEventListener('visibilitychange', this.#catchUp)
    this.#socket.stop()
    this.#listeners.clear()
    this.#waitingInputs.clear()
  }

  /**
   * Registers a listener that is called once per batch of changes. Returns a function that unsubscribes it.
   * @param {() => void} listener
   * @returns {() => void}
   */
  subscribe(listener) {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Schedules a call to every listener. Several notifications in the same task result in a single call. */
  notify() {
    if (this.#notifyScheduled) return
    this.#notifyScheduled = true
    queueMicrotask(() => {
      this.#notifyScheduled = false
      for (const listener of [...this.#listeners]) listener()
    })
  }

  /** The estimated current time on the server, in seconds. */
  get serverNow() {
    return this.#serverClock.serverTime + (performance.now() - this.#serverClock.receivedAt) / 1000
  }

  /**
   * Applies a frame received from the server and notifies the listeners.
   * @param {{type: 'welcome'}|ClassFrame|TeacherViewFrame|StudentsFrame} frame
   */
  handleFrame(frame) {
    if (frame.type === 'welcome') {
      this.students = new Map() // The server resends the full list after a reconnect.
    } else if (frame.type === 'class') {
      const isFirst = !this.frame
      this.frame = frame
      this.onClassState(frame, isFirst)
    } else if (frame.type === 'teacher-view') {
      this.onTeacherView(frame)
    } else if (frame.type === 'students') {
      this.students = updateStudents(this.students, frame)
      this.gradesRevision = frame.gradesRevision ?? 0
      this.#serverClock = { serverTime: frame.now, receivedAt: performance.now() }
    }
    this.notify()
  }

  /** Subclass hook that is called when the class has been deleted or this member has been removed. */
  onEnded() {}

  /** Subclass hook that is called when the server turns out to speak another protocol version. */
  onOutdated() {}

  /** Subclass hook that is called when a student's page is shown again, and its other connections may be dead. */
  onWake() {}

  /**
   * Subclass hook that is called when the class state changes.
   * @param {ClassFrame} _frame
   * @param {boolean} _first  true for the first state received
   */
  onClassState(_frame, _first) {}

  /**
   * Subclass hook that is called when the teacher's view changes.
   * @param {TeacherViewFrame} _frame
   */
  onTeacherView(_frame) {}

  /**
   * Sends a request to the class. The promise is rejected with a RequestRejectedError if the request fails.
   * @param {Record<string, unknown>} frame  a request frame of the class protocol
   */
  send(frame) {
    return this.#socket.request(frame)
  }

  /**
   * Sends a request to the class. If the server rejects it, shows the reason as a warning and returns null.
   * @param {Record<string, unknown>} frame  a request frame of the class protocol
   * @returns {Promise<ClassDoneFrame|null>}
   */
  async request(frame) {
    try {
      return await this.send(frame)
    } catch (error) {
      if (!(error instanceof RequestRejectedError)) throw error
      // If the connection has ended, skip the warning, because the page already shows the reason.
      if (this.connection !== 'ended') this.#showWarning(error.message)
      return null
    }
  }

  /**
   * Performs a user's input, which counts as waiting until `operation` settles. A repeat of the waiting input shares
   * its result. Any other input for the same subject supersedes it.
   * @template T
   * @param {string} subject  what the input changes, such as "answer" or "student 7"
   * @param {Input} input
   * @param {(isLatest: () => boolean) => Promise<T>} operation  `isLatest` returns false once the input is superseded
   *   or the page has left the class
   * @returns {Promise<T>}
   */
  perform(subject, input, operation) {
    const earlier = this.getWaiting(subject)
    const isRepeat = earlier && JSON.stringify(earlier.input) === JSON.stringify(input)
    if (isRepeat) return earlier.result

    /** @type {{input: Input, result: Promise<any>}} */
    const waiting = { input, result: Promise.resolve() }
    this.#waitingInputs.set(subject, waiting)
    const isLatest = () => this.getWaiting(subject) === waiting
    waiting.result = operation(isLatest).finally(() => {
      if (isLatest()) this.#waitingInputs.delete(subject)
      this.notify()
    })
    this.notify()
    return waiting.result
  }

  /**
   * Performs an input that consists of one request.
   * @param {string} subject
   * @param {Input} frame  a request frame of the class protocol
   */
  performRequest(subject, frame) {
    return this.perform(subject, frame, () => this.request(frame))
  }

  /**
   * Returns the subject's waiting input and its result, if there is one.
   * @param {string} subject
   */
  getWaiting(subject) {
    return this.#waitingInputs.get(subject)
  }

  /**
   * Reports whether the subject has a waiting input with all the fields of `pattern`.
   * @param {string} subject
   * @param {Input} [pattern]
   */
  isWaiting(subject, pattern = {}) {
    const input = this.getWaiting(subject)?.input
    return input !== undefined && Object.entries(pattern).every(([field, value]) => input[field] === value)
  }

  /**
   * Returns the click handler and the mark of a button that sends a request. The button ignores presses while its
   * subject waits, because it was rendered from a state that is about to change.
   * @param {string} subject
   * @param {Input} frame  a request frame of the class protocol
   */
  bindRequest(subject, frame) {
    const onclick = () => {
      if (!this.isWaiting(subject)) void this.performRequest(subject, frame)
    }
    return { onclick, ...markWaiting(this.isWaiting(subject, { do: frame.do })) }
  }
}
