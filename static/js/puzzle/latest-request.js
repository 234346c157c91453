// Keeps a request's result up to date while its input changes, as when the user edits a puzzle.

/**
 * Sends at most one request at a time, and reports only the result for the latest question. Fast typing therefore
 * skips the intermediate questions instead of queuing them on the server.
 * @template Question, Answer
 */
export class LatestRequest {
  /** @type {{question: Question}|null} */
  #latest = null
  #isSending = false
  #send
  #onResult

  /**
   * @param {(question: Question) => Promise<Answer>} send
   * @param {(result: {answer?: Answer, error?: unknown}) => void} onResult
   */
  constructor(send, onResult) {
    this.#send = send
    this.#onResult = onResult
  }

  /** Whether the result for the latest question has yet to be reported. */
  get isPending() {
    return this.#latest !== null
  }

  /**
   * Replaces the question.
   * @param {Question} question
   */
  ask(question) {
    this.#latest = { question }
    if (!this.#isSending) void this.#sendLatest()
  }

  /** Discards the result of the pending question. */
  cancel() {
    this.#latest = null
  }

  /** Sends the latest question until a result arrives for one that is still the latest, and reports that result. */
  async #sendLatest() {
    while (this.#latest) {
      const sent = this.#latest
      this.#isSending = true
      const result = await this.#send(sent.question).then(
        answer => ({ answer }),
        error => ({ error }),
      )
      this.#isSending = false

      if (sent !== this.#latest) continue // The question was replaced or canceled in the meantime.
      this.#latest = null
      return this.#onResult(result)
    }
  }
}
