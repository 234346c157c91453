// Stores the student's progress through lessons and challenges in localStorage.

import { saveItem, loadItem } from './prefs.js'

const STORAGE_KEY = 'raftplay.progress'

/**
 * @typedef {{answers?: Record<string, boolean>, done?: boolean, stars?: number, actions?: number}} ScenarioProgress  The
 *   progress in one scenario. `answers` maps each question's key to whether the first answer was correct.
 */
/** @typedef {Record<string, ScenarioProgress>} Progress  The progress in each scenario, by scenario name. */

/**
 * Returns the saved progress. If the saved data is corrupted, it is reset and `corrupted` is true.
 * @returns {{progress: Progress, corrupted: boolean}}
 */
export function readProgress() {
  const saved = loadItem(STORAGE_KEY)
  if (saved === null) return { progress: {}, corrupted: false }
  try {
    const progress = JSON.parse(saved)
    if (isRecord(progress) && Object.values(progress).every(isScenarioProgress)) return { progress, corrupted: false }
  } catch {
    // Invalid JSON is reset below, like any other corrupted value.
  }
  saveItem(STORAGE_KEY, '{}')
  return { progress: {}, corrupted: true }
}

/** @param {unknown} value @returns {value is Record<string, any>} */
const isRecord = value => typeof value === 'object' && value !== null && !Array.isArray(value)

/** @param {unknown} value */
function isScenarioProgress(value) {
  if (!isRecord(value)) return false
  const { answers = {}, done = false, stars = 0, actions = 0 } = value
  return (
    isRecord(answers) &&
    Object.values(answers).every(answer => typeof answer === 'boolean') &&
    typeof done === 'boolean' &&
    [0, 1, 2, 3].includes(stars) &&
    Number.isInteger(actions)
  )
}

/**
 * Merges the result of `change` into a scenario's progress and saves it.
 * @param {string} name
 * @param {(before: ScenarioProgress) => ScenarioProgress} change
 * @returns {Progress}
 */
function updateProgress(name, change) {
  const { progress } = readProgress()
  const updated = { ...progress, [name]: { ...progress[name], ...change(progress[name] ?? {}) } }
  saveItem(STORAGE_KEY, JSON.stringify(updated))
  return updated
}

/**
 * Records the answer to a question unless it was answered before. The scenario is complete once all `total`
 * questions are answered.
 * @param {string} name
 * @param {string} key
 * @param {boolean} correct
 * @param {number} total
 */
export const recordAnswer = (name, key, correct, total) =>
  updateProgress(name, ({ answers = {}, done = false }) => {
    const all = { [key]: correct, ...answers }
    return { answers: all, done: done || Object.keys(all).length >= total }
  })

/**
 * Marks a challenge as solved, and records the score if it is the best so far.
 * @param {string} name
 * @param {number} stars
 * @param {number} actions
 */
export const recordSolution = (name, stars, actions) =>
  updateProgress(name, before => {
    const better = stars > (before.stars ?? 0) || (stars === before.stars && actions < (before.actions ?? Infinity))
    return { done: true, ...(better ? { stars, actions } : {}) }
  })
