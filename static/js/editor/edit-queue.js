// A queue of edits made in the scenario editor's outline view. The server applies them to the YAML text one at a
// time. Edits to text fields are debounced, and they are retried if the server is unreachable.

import { isTransientError } from '../net/api.js'

/** @import { EditResult, OutlineEdit } from '../net/wire.js' */

/**
 * @typedef {{
 *   edit: OutlineEdit,
 *   fieldName: string,
 *   isFieldEdit: boolean,
 *   resolve: (made: boolean) => void,
 *   onRejected: (reason: string) => void,
 * }} QueuedEdit An edit that is waiting to be sent. `fieldName` identifies the edited text field, so that consecutive
 *   edits to it can be merged. It is '' for an edit that adds, removes or regroups steps.
 */
/**
 * @typedef {object} QueueDependencies
 * @property {(source: string, edit: OutlineEdit) => Promise<EditResult>} edit
 * @property {(callback: () => void, ms: number) => number} setTimer
 * @property {(timer: number) => void} clearTimer
 */
/**
 * The object that holds the scenario's YAML text and receives the results of edits.
 * @typedef {object} TextOwner
 * @property {string} text
 * @property {(edited: EditResult, fieldName: string) => void} onEditApplied
 * @property {(reason: string) => void} onEditRejected  called when an edit fails permanently
 * @property {(reason: string) => void} onUnreachable  called when an edit fails and will be retried
 */

/** The debounce delay for typing in a field, in milliseconds. */
const DEBOUNCE_MS = 150
/** The delay before retrying an edit when the server is unreachable, in milliseconds. */
const RETRY_DELAY_MS = 4000

export class EditQueue {
  #dependencies
  #owner
  /** @type {QueuedEdit[]} */
  #queued = []
  /** @type {QueuedEdit|null} */
  #inFlight = null
  #timer = 0
  /**
   * Callbacks to run when the queue next becomes idle.
   * @type {(() => void)[]}
   */
  #idleCallbacks = []

  /**
   * @param {QueueDependencies} dependencies
   * @param {TextOwner} owner
   */
  constructor(dependencies, owner) {
    this.#dependencies = dependencies
    this.#owner = owner
  }

  /** Whether any edit has not been applied to the text yet. */
  get pending() {
    return this.#unappliedEdits.length > 0
  }

  /**
   * Whether an edit that adds, removes or regroups steps is pending. If so, the displayed outline is out of date and
   * cannot be edited.
   */
  get busy() {
    return this.#unappliedEdits.some(item => !item.isFieldEdit)
  }

  get #unappliedEdits() {
    return this.#inFlight ? [this.#inFlight, ...this.#queued] : this.#queued
  }

  /**
   * Reports whether an edit to the named field is pending.
   * @param {string} field
   */
  hasPendingEditFor(field) {
    return this.#unappliedEdits.some(item => item.fieldName === field)
  }

  /**
   * Queues a debounced edit to a field, replacing the last queued edit if that is for the same field.
   * @param {OutlineEdit} edit  an edit with the field's full new value
   * @param {string} field
   */
  enqueueFieldEdit(edit, field) {
    const last = this.#queued.at(-1)
    if (last?.fieldName === field) {
      last.edit = edit
    } else {
      this.#queued.push({
        edit,
        fieldName: field,
        isFieldEdit: true,
        resolve: () => {},
        onRejected: this.#reportRejection,
      })
    }
    this.#scheduleSend(DEBOUNCE_MS)
  }

  #reportRejection = (/** @type {string} */ reason) => this.#owner.onEditRejected(reason)

  /**
   * Queues a structural edit, such as adding or removing a step, and sends it without delay.
   * @param {OutlineEdit} edit
   * @param {(reason: string) => void} [rejected]  called with the error message if the
   *   edit fails; the default is `onEditRejected`
   * @returns {Promise<boolean>} whether
   *   the edit was applied
   */
  enqueueStructuralEdit(edit, rejected = this.#reportRejection) {
    return new Promise(done => {
      this.#queued.push({ edit, fieldName: '', isFieldEdit: false, resolve: done, onRejected: rejected })
      void this.#sendQueuedEdits()
    })
  }

  /**
   * Discards all pending edits.
   * @returns {boolean} whether any edits were discarded
   */
  discardAll() {
    const dropped = this.#unappliedEdits
    this.#queued = []
    this.#inFlight = null
    this.#dependencies.clearTimer(this.#timer)
    for (const item of dropped) item.resolve(false)
    this.#notifyIdle()
    return dropped.length > 0
  }

  /**
   * Sends all pending edits without waiting for the debounce delay.
   * @returns {Promise<boolean>} whether the queue is empty afterward
   */
  flush() {
    if (!this.pending) return Promise.resolve(true)
    return new Promise(done => {
      this.#idleCallbacks.push(() => done(!this.pending))
      void this.#sendQueuedEdits()
    })
  }

  /** @param {number} ms */
  #scheduleSend(ms) {
    this.#dependencies.clearTimer(this.#timer)
    this.#timer = this.#dependencies.setTimer(() => void this.#sendQueuedEdits(), ms)
  }

  /** Sends the edits one at a time, because each applies to the text that the previous one produced. */
  async #sendQueuedEdits() {
    this.#dependencies.clearTimer(this.#timer)
    while (!this.#inFlight && this.#queued.length > 0) {
      const item = /** @type {QueuedEdit} */ (this.#queued.shift())
      this.#inFlight = item
      try {
        const edited = await this.#dependencies.edit(this.#owner.text, item.edit)
        if (this.#inFlight !== item) return // The edit was discarded because the text changed.
        this.#inFlight = null
        this.#owner.onEditApplied(edited, item.fieldName)
        item.resolve(true)
      } catch (error) {
        if (this.#inFlight !== item) return
        this.#inFlight = null
        const awaitsRetry = this.#handleFailure(item, /** @type {Error} */ (error))
        if (awaitsRetry) break
      }
    }
    if (!this.#inFlight) this.#notifyIdle()
  }

  /**
   * Schedules a retry of a field's edit that failed for a transient reason, and rejects any other failed edit.
   * @param {QueuedEdit} item
   * @param {Error} error
   * @returns {boolean} true if sending must stop until the retry timer fires
   */
  #handleFailure(item, error) {
    if (!item.isFieldEdit || !isTransientError(error)) {
      item.onRejected(error.message)
      item.resolve(false)
      return false
    }

    // Edits that add or remove steps fail instead of being retried, because their callers are waiting for a result.
    const structural = this.#queued.filter(other => !other.isFieldEdit)
    this.#queued = this.#queued.filter(other => other.isFieldEdit)
    // A newer edit to the same field has its full value, and so supersedes this one.
    if (!this.hasPendingEditFor(item.fieldName)) this.#queued.unshift(item)

    this.#owner.onUnreachable(error.message)
    for (const other of structural) {
      other.onRejected(error.message)
      other.resolve(false)
    }
    this.#scheduleSend(RETRY_DELAY_MS)
    return true
  }

  #notifyIdle() {
    for (const call of this.#idleCallbacks.splice(0)) call()
  }
}
