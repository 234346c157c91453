// Computes the status that the outline shows next to each step: its expectations passed or failed, or it contains an
// error.

import { stepKey, stepAtLine } from './outline.js'

/** @import { ScenarioText } from './scenario-text.js' */

/** @typedef {'passed'|'failed'|'invalid'} StepStatus */

/**
 * Returns the status of each step that has one, keyed by stepKey.
 * @param {ScenarioText} scenarioText
 * @returns {Map<string, StepStatus>}
 */
export function computeStepStatuses({ preview, text, errors, outline, outlineIsCurrent }) {
  /** @type {Map<string, StepStatus>} */
  const statuses = new Map()

  // Results count sections and steps from 1. A step fails if any of its expectations does.
  const currentResults = preview?.text === text ? preview.played.results : []
  for (const { section, step, passed } of currentResults) {
    const key = stepKey({ section: section - 1, step: step - 1 })
    if (statuses.get(key) !== 'failed') statuses.set(key, passed ? 'passed' : 'failed')
  }

  if (!outlineIsCurrent) return statuses
  for (const { line } of errors) {
    const at = stepAtLine(outline, line)
    if (at) statuses.set(stepKey(at), 'invalid')
  }
  return statuses
}
