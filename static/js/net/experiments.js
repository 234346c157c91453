// Client for the experiment API. Every setting is a string, which only the server validates. See web/openapi.yaml.

import { apiFetch, authorization, postJSON } from './api.js'

/**
 * @typedef {{
 *   name: string,
 *   label: string,
 *   kind: 'number'|'range'|'choice',
 *   unit?: string,
 *   default: string,
 *   choices?: {name: string, label: string}[],
 * }} Setting
 * @typedef {{name: string, label: string, statistic: 'mean'|'longest'|'count'}} Detail  A number that each run reports
 *   in addition to its time.
 * @typedef {{time: number|null, details?: Record<string, number>}} RunResult  `time` is null if the run exceeded the
 *   time limit, and -1 if it had too many events.
 * @typedef {{
 *   name: string,
 *   title: string,
 *   description: string,
 *   question: string,
 *   caption: string,
 *   measure: string,
 *   unfinished: string,
 *   limit: number,
 *   definition?: string,
 *   isShare: boolean,
 *   details?: Detail[],
 *   settings: Setting[],
 * }} Experiment  The first setting is the varied one, and holds a comma-separated list. `limit` is in milliseconds. If
 *   `isShare` is true, times are shown as percentages of it.
 * @typedef {{experiment: string, settings: Record<string, string>, value: number, seed: number}} RunRequest  `value` is
 *   an index into that list.
 */

/** @returns {Promise<Experiment[]>} */
export const fetchExperiments = async () => (await apiFetch('api/experiments')).json()

/**
 * Plays 1 to `count` seeds. The batch with seed 1 has a warning if the timing cannot work.
 * @param {RunRequest & {count: number}} request
 * @returns {Promise<{results: RunResult[], warning?: string}>}
 */
export const playBatch = request => postJSON('api/experiments/runs', request, authorization())

/**
 * Returns the link payload of one run.
 * @param {RunRequest} request
 * @returns {Promise<string>}
 */
export const fetchRunLink = async request => (await postJSON('api/experiments/link', request, authorization())).link
