/**
 * Delays each render callback until its animations have finished. Callbacks run in order, and a callback is skipped
 * if a later one is ready at the same time.
 *
 * @typedef {{render: () => void, ready: boolean}} PendingRender
 */
export class RenderQueue {
  /** @type {PendingRender[]} */
  #queue = []

  /**
   * Queues a render, or runs it at once if there is nothing to wait for.
   * @param {() => void} render
   * @param {Promise<unknown>[]} arrivals  The animations to wait for. The render also waits for all earlier renders.
   */
  add(render, arrivals) {
    if (!arrivals.length && !this.#queue.length) {
      render()
      return
    }
    const entry = { render, ready: false }
    this.#queue.push(entry)
    void Promise.all(arrivals).then(() => {
      entry.ready = true
      this.#runLatestReadyRender()
    })
  }

  /** Runs the most recent render immediately and discards the earlier ones. */
  flush() {
    for (const entry of this.#queue) entry.ready = true
    this.#runLatestReadyRender()
  }

  #runLatestReadyRender() {
    const firstBlocked = this.#queue.findIndex(({ ready }) => !ready)
    const ready = this.#queue.splice(0, firstBlocked < 0 ? this.#queue.length : firstBlocked)
    ready.at(-1)?.render()
  }
}
