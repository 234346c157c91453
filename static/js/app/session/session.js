// Connects to a live session and applies the frames that the server sends to the store.

import { accessToken } from '../../net/api.js'
import { LiveConnection, RequestRejectedError } from '../../net/live.js'
import { Branches } from './branches.js'
import { LiveRun } from '../playback/live-run.js'

/** @import { Event } from '../../model/journal/types.js' */
/** @import { BranchInfo, DoneFrame, Frame, WelcomeFrame } from '../../net/wire.js' */
/** @import { Store } from '../store.js' */
/** @import { Branch } from './branches.js' */

/** The minimum interval between redraws while a long run is still loading, in milliseconds. */
const REDRAW_INTERVAL_MS = 1000

/** How long a backlog may take before the page says that it is loading, in milliseconds. */
const BACKLOG_NOTICE_DELAY_MS = 1000

/** The error codes with which the server rejects a request because of a limit or a quota. */
const LIMIT_CODES = ['limit-reached', 'rate-limited']

/** The error codes after which a playing run repeats its request, so that the user need not be told. */
const TRANSIENT_CODES = ['stale', 'offline']

/**
 * Reports whether a connection ended because its session does not exist.
 * @param {string} connectionError
 */
export const isSessionMissing = connectionError => connectionError.startsWith('session not found')

/**
 * Returns the branch to show first. A session that starts in a later run of a scenario leaves the earlier ones empty,
 * so the first run that has begun replaces an empty default branch.
 * @param {number} branch
 * @param {BranchInfo[]} branches
 */
function skipEmptyRuns(branch, branches) {
  if (branch !== 1 || branches.some(({ parent }) => parent === 1)) return branch
  return branches.find(({ parent, script }) => !parent && script?.section !== 0)?.id ?? 1
}

export class Session {
  #store
  #showToast
  #lastStoreUpdateTime = 0
  /** The event to move the cursor to once it has loaded, or 0 to follow the end of the run. */
  #initialCursor
  /** @type {number|undefined} */
  #storeUpdateTimer
  /** @type {number|undefined} */
  #backlogTimer
  /**
   * The version of the simulator that produced the events received so far. If it changes, the events are reloaded.
   */
  #behaviorVersion = ''
  /** The server's ID for the history that produced the events received so far. */
  #history = ''
  /** Whether the server lost changes, in which case the next connection replaces all events. */
  #rolledBack = false
  #isStopped = false
  /**
   * Releases the requests that wait while a recording plays.
   * @type {(isConnected: boolean) => void}
   */
  #endPreview = () => {}

  /**
   * @param {Store} store
   * @param {string} id
   * @param {string} key
   * @param {(text: string, tone?: 'plain'|'warn') => void} showToast Shows a message to the user.
   * @param {number} [startAt] The event to show first, or 0 for the end of the run.
   */
  constructor(store, id, key, showToast, startAt = 0) {
    this.#store = store
    this.#showToast = showToast
    this.#initialCursor = startAt
    this.liveRun = new LiveRun(store, frame => this.request(frame, true))
    this.live = this.#createConnection(id, key)
  }

  /**
   * Lets the run in the store play from a recording until `attach` has connected it to a session.
   * @param {Event[]} events  The events that follow those in the store.
   */
  useRecording(events) {
    this.liveRun.useRecording(events, new Promise(resolve => (this.#endPreview = resolve)))
  }

  /**
   * Connects to the session that continues a recording.
   * @param {string} id
   * @param {string} key
   */
  attach(id, key) {
    this.live = this.#createConnection(id, key)
    this.live.start()
  }

  /**
   * @param {string} id
   * @param {string} key
   */
  #createConnection(id, key) {
    const store = this.#store
    return new LiveConnection({
      url: `api/sessions/${encodeURIComponent(id)}/live`,
      key: accessToken(key),
      query: () => `?history=${this.#history}`,
      eventCounts: () => (this.#rolledBack ? {} : (store.view.branches?.eventCounts() ?? {})),
      onRollback: why => {
        this.#history = ''
        this.#rolledBack = true
        this.#showToast(why, 'warn')
      },
      onFrame: frame => this.receive(frame),
      onChange: (connection, connectionError) => {
        store.set({ connection, connectionError })
        if (['open', 'ended', 'outdated'].includes(connection)) this.#endPreview(connection === 'open')
      },
    })
  }

  stop() {
    this.#isStopped = true
    this.liveRun.stop()
    this.#endPreview(false)
    this.#store.set({ pendingRequests: 0 })
    clearTimeout(this.#storeUpdateTimer)
    this.#clearBacklogNotice()
    this.live.stop()
  }

  /**
   * Handles a frame from the server.
   * @param {Frame} frame
   */
  receive(frame) {
    const { view } = this.#store
    if (frame.type === 'welcome') {
      this.#handleWelcome(frame)
    } else if (frame.type === 'history') {
      this.#history = frame.history
    } else if (frame.type === 'scenario') {
      this.#store.set({ scenario: frame.scenario })
    } else if (frame.type === 'viewers') {
      this.#store.set({ viewers: frame.count })
    } else if (frame.type === 'branch') {
      if (frame.branch.discarded) this.#removeBranches(id => id === frame.branch.id)
      else view.branches?.update(frame.branch)
      this.#updateStore()
    } else if (frame.type === 'events') {
      const before = view.branches?.get(frame.branch)
      if (view.branches && !view.branches.append(frame.branch, frame.from, frame.events)) this.live.resync()
      const branch = view.branches?.get(frame.branch)
      // Unsaved events were replaced.
      if (before && branch !== before) this.#store.set({ cursor: Math.min(view.cursor, this.#store.length) })
      this.#updateStoreThrottled(branch)
    }
    this.#updateBacklogNotice()
  }

  /** Reports a backlog after a delay, so that a fast connection neither flashes the notice nor has it spoken. */
  #updateBacklogNotice() {
    if (!this.#store.view.branches?.hasBacklog) return this.#clearBacklogNotice()
    this.#backlogTimer ??= window.setTimeout(() => this.#store.set({ isCatchingUp: true }), BACKLOG_NOTICE_DELAY_MS)
  }

  #clearBacklogNotice() {
    clearTimeout(this.#backlogTimer)
    this.#backlogTimer = undefined
    this.#store.set({ isCatchingUp: false })
  }

  /**
   * Forgets discarded what-ifs, and leaves them if they are on screen.
   * @param {(id: number) => boolean} isGone
   */
  #removeBranches(isGone) {
    const { branches, branch, comparedBranch } = this.#store.view
    let shown = branch
    // The first branch is never discarded. It also stands in for a parent that is already forgotten.
    while (shown > 1 && (isGone(shown) || !branches?.info(shown))) shown = branches?.info(shown)?.parent ?? 1
    branches?.remove(isGone)
    if (isGone(branch)) {
      this.#store.set({ branch: shown, followEnd: true, selection: null, explanation: null, keyEvents: null })
    }
    if (isGone(branch) || isGone(comparedBranch)) this.#store.set({ comparedBranch: 0 })
  }

  /** @param {WelcomeFrame} welcome */
  #handleWelcome(welcome) {
    if (this.#rolledBack) {
      this.#rolledBack = false
      // Reset everything that can refer to a lost event or branch.
      this.#store.set({
        branches: null,
        branch: 1,
        comparedBranch: 0,
        cursor: 0,
        followEnd: true,
        playing: false,
        selection: null,
        explanation: null,
        keyEvents: null,
        pickedAnswer: null,
      })
    }
    const existing = this.#store.view.branches
    if (existing) this.#removeBranches(id => !welcome.branches.some(info => info.id === id))
    const isOtherVersion = this.#behaviorVersion !== welcome.behaviorVersion && !this.#store.view.preview
    const isStale =
      existing && (isOtherVersion || welcome.branches.some(({ id, length }) => existing.eventCounts()[id] > length))
    this.#behaviorVersion = welcome.behaviorVersion
    const branches = existing && !isStale ? existing : new Branches(welcome.config.nodes ?? 3)
    for (const info of welcome.branches) branches.update(info)
    this.#store.set({
      branches,
      preview: '',
      config: welcome.config,
      limits: welcome.limits,
      implementations: welcome.implementations,
      access: welcome.permission,
      readOnlyReason: welcome.readOnlyReason ?? '',
      isDiverged: welcome.diverged ?? false,
      viewKey: welcome.viewKey ?? this.#store.view.key,
      viewers: welcome.viewers,
      scenario: welcome.scenario ?? null,
      heading: this.#store.view.heading ?? { title: welcome.title, note: welcome.note },
    })
    this.#chooseBranches(welcome.branches, !existing)
    if (!welcome.scenario && this.#store.view.sessionScreen === 'player') {
      this.#store.set({ sessionScreen: 'playground' })
    }
    this.#updateStore()
    if (isStale) this.live.resync() // The local events may be stale, so request all of them again.
  }

  /**
   * Makes the store refer only to branches that the session has.
   * @param {BranchInfo[]} infos
   * @param {boolean} isFirstWelcome
   */
  #chooseBranches(infos, isFirstWelcome) {
    const has = (/** @type {number} */ id) => infos.some(info => info.id === id)
    // Fall back to main if the branch in the URL or the saved position does not exist.
    if (!has(this.#store.view.branch)) this.#store.set({ branch: 1 })
    if (isFirstWelcome) this.#store.set({ branch: skipEmptyRuns(this.#store.view.branch, infos) })
    const { branch, comparedBranch } = this.#store.view
    if (!has(comparedBranch) || comparedBranch === branch) this.#store.set({ comparedBranch: 0 })
  }

  /**
   * Updates the store after a branch gained events. Updates are throttled until the branch has fully loaded.
   * @param {Branch|undefined} branch
   */
  #updateStoreThrottled(branch) {
    const wait =
      branch?.journal.length === branch?.info.length
        ? 0
        : this.#lastStoreUpdateTime + REDRAW_INTERVAL_MS - performance.now()
    if (wait <= 0) this.#updateStore()
    else this.#storeUpdateTimer ??= window.setTimeout(() => this.#updateStore(), wait)
  }

  /** Notifies subscribers that the branches changed, and moves the cursor if it is following the end of the run. */
  #updateStore() {
    clearTimeout(this.#storeUpdateTimer)
    this.#storeUpdateTimer = undefined
    this.#lastStoreUpdateTime = performance.now()
    const { view } = this.#store
    const cursor = view.followEnd ? this.#store.length : view.cursor
    this.#store.set({ revision: view.revision + 1, cursor })
    if (this.#initialCursor) this.#seekLinkTarget()
  }

  /**
   * Moves the cursor to the event that a shared link points to. If that event has not arrived yet, it uses the last
   * loaded event.
   */
  #seekLinkTarget() {
    const { branch, length } = this.#store
    if (!branch) return
    const cursor = Math.max(this.#initialCursor, branch.landmarks.start)
    this.#store.set({ cursor: Math.min(cursor, length), followEnd: cursor >= branch.info.length })
    if (length >= Math.min(cursor, branch.info.length)) this.#initialCursor = 0
  }

  /**
   * Sends a request. If it is rejected or cannot be sent, shows the reason and resolves to null.
   * @param {Record<string, unknown>} frame  A request frame, as described in docs/api.md.
   * @param {boolean} [isAutomatic]  Whether a playing run sends the request, rather than the user.
   * @returns {Promise<DoneFrame|null>}
   */
  async request(frame, isAutomatic = false) {
    if (isAutomatic && (this.#isStopped || this.#store.view.connection !== 'open')) return null
    const reason = frame.do === 'act' && !isAutomatic ? this.#store.disabledReason : this.#store.sessionDisabledReason
    if (reason) {
      this.#showToast(reason, 'warn')
      return null
    }
    this.#store.set({ pendingRequests: this.#store.view.pendingRequests + 1, limitNotice: '' })
    try {
      return await this.live.request(frame)
    } catch (error) {
      if (!(error instanceof RequestRejectedError)) throw error
      if (this.#isStopped) return null // The user has left, and the store may describe another session.
      if ((frame.do === 'act' || isAutomatic) && LIMIT_CODES.includes(error.code)) {
        this.#store.set({ limitNotice: error.message })
      } else if (!isAutomatic || !TRANSIENT_CODES.includes(error.code)) {
        this.#showToast(error.message, 'warn')
      }
      return null
    } finally {
      if (!this.#isStopped) this.#store.set({ pendingRequests: this.#store.view.pendingRequests - 1 })
    }
  }
}
