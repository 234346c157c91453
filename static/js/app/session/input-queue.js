// Gives one order to all inputs that change a run or depend on its latest state. An input is a task that starts when
// the earlier ones have finished, and that reads the store only then. However slow the network is, inputs therefore
// have the result that they would have had one at a time.
//
// A jump, such as a drag on the timeline, does not wait. The queue applies it at once, restores the previous cursor and
// branch whenever an earlier task resumes, and applies the jump again after those tasks have finished.

/** @import { Store } from '../store.js' */

/**
 * An input of the user. The views mark its control, its node and its message until it has finished.
 * @typedef {{name: string, node?: number, message?: number}} Input
 */
/**
 * @typedef {object} Entry
 * @property {Input|null} input  Null for work that the user has not requested, such as a step of playback.
 * @property {() => unknown} task
 * @property {(result: any) => void} resolve
 * @property {boolean} [isJump]
 */

export class InputQueue {
  #store
  #findBlockingSave
  /**
   * The entries that have not started.
   * @type {Entry[]}
   */
  #entries = []
  /** @type {Entry|undefined} */
  #current
  /**
   * The results of the tasks that the current task has added while it was starting, or null if it is not starting.
   * @type {unknown[]|null}
   */
  #nestedResults = null
  /** The number of calls of `wait` that have not returned. */
  #waitCount = 0
  /** Undoes the jumps that the user has made since the current task began to wait. */
  #restorePosition = () => {}
  #isClosed = false
  #isRunning = false

  /**
   * @param {Store} store
   * @param {() => Promise<unknown>|null} findBlockingSave  Returns the save that must end before a task can start.
   */
  constructor(store, findBlockingSave) {
    this.#store = store
    this.#findBlockingSave = findBlockingSave
  }

  /** Whether a task that is added now would have to wait. */
  get isBusy() {
    return this.#isRunning && !this.#nestedResults
  }

  /**
   * Runs `task` when the earlier tasks have finished, or at once if there are none.
   *
   * A task that another task adds before its first await is part of that task, and runs at once. After that await, a
   * task must not wait for a task that it adds, because they would wait for each other.
   * @template T
   * @param {Input|null} input
   * @param {() => T} task
   * @returns {Promise<Awaited<T>|null>} The task's result, or null if it was discarded before it started.
   */
  add(input, task) {
    if (this.#nestedResults) {
      const result = task()
      this.#nestedResults.push(result)
      return Promise.resolve(result)
    }

    return new Promise(resolve => {
      this.#entries.push({ input, task, resolve })
      if (this.#isRunning) this.#markInputs()
      else void this.#runEntries()
    })
  }

  /**
   * Moves the cursor, switches branches or pauses at once. If a task is waiting, `move` runs again after the queued
   * tasks.
   * @param {() => void} move
   */
  jump(move) {
    move()
    if (this.#waitCount > 0) this.#entries.push({ input: null, task: move, resolve: () => {}, isJump: true })
  }

  /**
   * Lets the current task wait for the server. The user sees the marks and can jump in the meantime, and the task
   * continues at the position that it left.
   * @template T
   * @param {Promise<T>} response
   * @returns {Promise<T>}
   */
  async wait(response) {
    if (this.#waitCount === 0) this.#beginWaiting()
    this.#waitCount++
    try {
      return await response
    } finally {
      this.#waitCount--
      if (this.#waitCount === 0 && this.#jumps.length > 0) this.#restorePosition()
    }
  }

  /**
   * Discards the user's inputs that have not started, because the run is not the one that they were meant for.
   * @returns {boolean} Whether there were any.
   */
  discardInputs() {
    const discarded = this.#entries.filter(({ input }) => input)
    this.#entries = this.#entries.filter(({ input }) => !input)
    for (const { resolve } of discarded) resolve(null)
    this.#markInputs()
    return discarded.length > 0
  }

  /** Discards everything that has not started, because the store is about to describe another session. */
  close() {
    for (const { resolve } of this.#entries.splice(0)) resolve(null)
    this.#current = undefined
    this.#markInputs()
    this.#isClosed = true
  }

  get #jumps() {
    return this.#entries.filter(({ isJump }) => isJump)
  }

  /** Runs the entries in order. It returns before its first await if none of them has to wait. */
  async #runEntries() {
    this.#isRunning = true
    while (this.#entries.length > 0) {
      const entry = this.#entries[0]
      const save = entry.isJump ? null : this.#findBlockingSave()
      if (save) {
        await this.wait(save)
        continue
      }

      this.#current = this.#entries.shift()
      const promises = this.#start(entry).filter(result => result instanceof Promise)
      if (promises.length > 0) await Promise.allSettled(promises)
      this.#current = undefined

      // Listeners complete a result. For example, a new comparison moves the cursor to its verdict.
      if (this.#entries.length > 0 && !entry.isJump) this.#store.settle()
    }
    this.#isRunning = false
    this.#markInputs()
  }

  /**
   * Runs an entry's task up to its first await.
   * @param {Entry} entry
   * @returns {unknown[]} The results of the task and of those that it has added.
   */
  #start({ task, resolve }) {
    /** @type {unknown[]} */
    const nestedResults = []
    this.#nestedResults = nestedResults
    try {
      const result = task()
      resolve(result)
      return [result, ...nestedResults]
    } catch (error) {
      resolve(Promise.reject(error)) // The caller receives the error, and the later tasks still run.
      return nestedResults
    } finally {
      this.#nestedResults = null
    }
  }

  /** Marks the inputs, remembers the current task's position, and returns to where the user has jumped. */
  #beginWaiting() {
    const store = this.#store
    this.#markInputs()
    store.settle() // A listener's reaction to the task must not count as a jump.

    const { branch, cursor, followEnd, undoneEvent } = store.view
    this.#restorePosition = () => {
      if (!store.view.branches?.get(branch)) return
      store.set({ branch, followEnd, undoneEvent })
      store.set({ cursor: followEnd ? store.length : Math.min(cursor, store.length) })
    }
    for (const { task } of this.#jumps) task()
  }

  /** Lists the unfinished inputs in the store. An input that never waits is never listed, and causes no rendering. */
  #markInputs() {
    if (this.#isClosed) return
    const inputs = [this.#current, ...this.#entries].flatMap(entry => entry?.input ?? [])
    const listed = this.#store.view.waitingInputs
    const isListed = inputs.length === listed.length && inputs.every((input, i) => input === listed[i])
    if (!isListed) this.#store.set({ waitingInputs: inputs })
  }
}
