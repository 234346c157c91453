// A queue of outline edits, which the server applies to the scenario text one at a time. Typing in a field is
// debounced, and it is retried until the server is reachable.

/** @typedef {import('../net/wire.js').OutlineEdit} OutlineEdit */
/** @typedef {import('../net/wire.js').EditResult} EditResult */
/**
 * @typedef {{edit: OutlineEdit, fieldName: string, isFieldEdit: boolean, resolve: (made: boolean) => void, onRejected: (reason: string) => void}} QueuedEdit  `fieldName` identifies the field that was typed in, so that consecutive edits to one field can be merged. It is '' for a structural edit.
 */
/**
 * @typedef {object} QueueDependencies
 * @property {(source: string, edit: OutlineEdit) => Promise<EditResult>} edit
 * @property {(callback: () => void, ms: number) => number} setTimer
 * @property {(timer: number) => void} clearTimer
 */
/**
 * The owner of the text that the queue edits.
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

/**
 * Reports whether a request error is transient: a network failure, a rate limit or a server error.
 * @param {unknown} error
 */
export function isTransientError(error) {
  const { status = 0 } = /** @type {{status?: number}} */ (error)
  return status === 0 || status === 429 || status >= 500
}

export class EditQueue {
  #dependencies
  #owner
  /** @type {QueuedEdit[]} */
  #queued = []
  /** @type {QueuedEdit|null} */
  #inFlight = null
  #timer = 0
  /** Callbacks to run when the queue next becomes idle. @type {(() => void)[]} */
  #idleCallbacks = []

  /** @param {QueueDependencies} dependencies @param {TextOwner} owner */
  constructor(dependencies, owner) {
    this.#dependencies = dependencies
    this.#owner = owner
  }

  /** Whether any edit has not been applied to the text yet. */
  get pending() {
    return this.#outstanding.length > 0
  }

  /** Whether a structural edit is pending. If so, the displayed outline is out of date and cannot be edited. */
  get busy() {
    return this.#outstanding.some(item => !item.isFieldEdit)
  }

  get #outstanding() {
    return this.#inFlight ? [this.#inFlight, ...this.#queued] : this.#queued
  }

  /** Reports whether an edit to the named field is pending. @param {string} field */
  has(field) {
    return this.#outstanding.some(item => item.fieldName === field)
  }

  /**
   * Queues a debounced edit to a field, replacing the last queued edit if that is for the same field.
   * @param {OutlineEdit} edit  an edit with the field's full new value
   * @param {string} field
   */
  enqueueFieldEdit(edit, field) {
    const last = this.#queued.at(-1)
    if (last?.fieldName === field) last.edit = edit
    else this.#queued.push({ edit, fieldName: field, isFieldEdit: true, resolve: () => {}, onRejected: this.#rejected })
    this.#scheduleSend(DEBOUNCE_MS)
  }

  #rejected = (/** @type {string} */ reason) => this.#owner.onEditRejected(reason)

  /**
   * Queues a structural edit, such as adding or removing a step, and sends it without delay.
   * @param {OutlineEdit} edit @param {(reason: string) => void} [rejected]  called on failure instead of the owner's handler @returns {Promise<boolean>} whether
   *   the edit was applied
   */
  enqueueStructuralEdit(edit, rejected = this.#rejected) {
    return new Promise(done => {
      this.#queued.push({ edit, fieldName: '', isFieldEdit: false, resolve: done, onRejected: rejected })
      void this.#send()
    })
  }

  /** Discards all pending edits. @returns {boolean} whether any edits were discarded */
  discardAll() {
    const dropped = this.#outstanding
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
      void this.#send()
    })
  }

  /** @param {number} ms */
  #scheduleSend(ms) {
    this.#dependencies.clearTimer(this.#timer)
    this.#timer = this.#dependencies.setTimer(() => void this.#send(), ms)
  }

  async #send() {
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
        if (this.#handleFailure(item, /** @type {Error} */ (error))) break
      }
    }
    if (!this.#inFlight) this.#notifyIdle()
  }

  /**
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
    const structural = this.#queued.filter(other => !other.isFieldEdit) // Structural edits are not retried, because their callers are waiting.
    this.#queued = this.#queued.filter(other => other.isFieldEdit)
    if (!this.has(item.fieldName)) this.#queued.unshift(item)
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
