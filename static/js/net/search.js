// Client for the model checker API, which streams progress as newline-delimited JSON and ends with the result.

import { ApiError, authorization, post } from './api.js'

/** @import { Action } from '../model/journal/types.js' */
/** @import { Bounds, Moves } from '../model/schema/schema-search.js' */

/**
 * A progress report from the model checker. `transitions` is the number of transitions explored, and
 * `newStatesByDepth` is the number of new states at each depth. `random` is true after the checker switches from
 * exhaustive to random search. `position` is the place in the queue of a search that has not started. `scope` says
 * which runs the search covers, and `notice` is a warning to show while it runs.
 * @typedef {{
 *   position?: number, depth: number, states: number, transitions: number,
 *   newStatesByDepth: number[], millis: number, bytes: number, random?: boolean, notice?: string,
 *   scope?: {bounds: string, assumptions: string, exhausted?: string}
 * }} SearchProgress
 */
/**
 * One action of a counterexample. `length` is the journal's length after the action.
 * @typedef {{action: Action, length: number}} CounterexampleAction
 */
/**
 * A trace that reaches the search goal. `goalEvent` is the event at which the goal holds. `reasons` explains why each
 * step is necessary, and `stepEnds` gives the number of actions, apart from sections, up to its end.
 * `hasRedundantStep` is true if the trace may contain unnecessary steps.
 * @typedef {{
 *   goal: string, steps: number, phases: {title: string, steps: number}[], reasons: string[], stepEnds: number[],
 *   hasRedundantStep?: boolean, actions: CounterexampleAction[], goalEvent: number, link: string
 * }} Counterexample
 */
/**
 * The result of a search. `stopReason` names the limit that stopped it early, `summary` is a summary for the user, and
 * `alternatives` lists equally short counterexamples. `obstacle` says why the goal is out of reach, and `liveness` is
 * the verdict of a liveness check.
 * @typedef {SearchProgress & {
 *   stopReason?: 'depth'|'time'|'memory'|'busy', truncated: boolean, summary: string, trace?: Counterexample,
 *   alternatives?: Counterexample[], caveat?: string, obstacle?: {heading?: string, reason: string, fix?: string},
 *   liveness?: {verdict: 'holds'|'violated'|'unknown', heading: string, detail: string}
 * }} SearchResult
 */
/**
 * @typedef {{goal: string, budget: Moves, bounds: Bounds}} SearchSpec  The
 *   parameters of a model checker search: the goal, the allowed kinds of step and the bounds.
 */
/** @typedef {SearchSpec & {branch: number, at: number, inOrder: boolean, auto?: boolean}} SearchRequest */

/**
 * Runs the model checker on a session and reports progress until it finishes. Aborting `signal` closes the
 * connection, which cancels the search on the server.
 * @param {string} session
 * @param {string} key
 * @param {SearchRequest} request
 * @param {AbortSignal} signal
 * @param {(progress: SearchProgress) => void} onProgress
 * @returns {Promise<SearchResult>}
 */
export async function streamSearch(session, key, request, signal, onProgress) {
  const response = await post(`api/sessions/${session}/search`, request, authorization(key), signal)
  for await (const { progress, result, error } of readJSONLines(response)) {
    if (result) return result
    if (error) throw new ApiError(error.message, response.status)
    onProgress(progress)
  }
  throw new ApiError('The connection was lost before the search finished. Please run it again.', 0)
}

/**
 * Yields each value of a newline-delimited JSON response.
 * @param {Response} response
 */
async function* readJSONLines(response) {
  const reader = /** @type {ReadableStream<Uint8Array>} */ (response.body).getReader()
  const decoder = new TextDecoder()
  let partialLine = ''
  for (;;) {
    const { value, done } = await reader.read()
    if (done) return
    const lines = (partialLine + decoder.decode(value, { stream: true })).split('\n')
    partialLine = lines.pop() ?? ''
    for (const line of lines) yield JSON.parse(line)
  }
}
