// Detects a connection that has died without a close event. The server sends a keepalive frame at least every 12
// seconds, so a longer silence means that the connection is dead or that a large frame is arriving slowly.

/**
 * @typedef {object} Clock
 * @property {(f: () => void, ms: number) => unknown} set
 * @property {(id: any) => void} clear
 * @property {() => number} now  returns the time in milliseconds, which also advances while the device sleeps
 */

const MIN_TIMEOUT_MS = 20_000
/** The limit for doubling. It is well above the minute after which the server closes an unresponsive connection. */
const MAX_TIMEOUT_MS = 160_000

/**
 * Silence is counted in steps of this length. A suspended page cannot receive frames, so a suspension of any length
 * counts as only one step.
 */
const STEP_MS = 5000

/** The time that a page that has just become visible gets to handle the frames that were queued for it. */
const WAKE_GRACE_MS = 1000

/** Reports when a connection has been silent for too long. Each report doubles the timeout, to allow for slow links. */
export class SilenceTimer {
  #clock
  #onTimeout
  #timeoutMs = MIN_TIMEOUT_MS
  #silentSince = 0
  /** @type {unknown} */
  #timer = null

  /**
   * @param {Clock} clock
   * @param {() => void} onTimeout
   */
  constructor(clock, onTimeout) {
    this.#clock = clock
    this.#onTimeout = onTimeout
  }

  /** Starts to measure silence from now on. */
  restart() {
    this.#silentSince = this.#clock.now()
    this.#countDown(this.#timeoutMs)
    globalThis.document?.addEventListener('visibilitychange', this.#checkWhenVisible)
  }

  stop() {
    this.#clock.clear(this.#timer)
    globalThis.document?.removeEventListener('visibilitychange', this.#checkWhenVisible)
  }

  /** Restarts with the shortest timeout. */
  resetTimeout() {
    this.#timeoutMs = MIN_TIMEOUT_MS
    this.restart()
  }

  /** @param {number} remainingMs */
  #countDown(remainingMs) {
    this.#clock.clear(this.#timer)
    if (remainingMs > 0) {
      const stepMs = Math.min(STEP_MS, remainingMs)
      this.#timer = this.#clock.set(() => this.#countDown(remainingMs - stepMs), stepMs)
      return
    }

    this.stop()
    this.#timeoutMs = Math.min(MAX_TIMEOUT_MS, 2 * this.#timeoutMs)
    this.#onTimeout()
  }

  /** Browsers delay the timers of a hidden page, so the countdown may be far behind when the page is shown again. */
  #checkWhenVisible = () => {
    const isOverdue = this.#clock.now() - this.#silentSince >= this.#timeoutMs
    if (isOverdue && !document.hidden) this.#countDown(WAKE_GRACE_MS)
  }
}
