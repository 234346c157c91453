// Summarizes a branch for the page and for its image, so that both have the same steps.

import { findDeviatingProfile } from '../app/settings/restore-rules.js'
import { listDisabledRules } from '../model/rules/disabled-rules.js'
import { buildSummary } from '../model/summary/summary.js'
import { foldProfileChips, listRuleChips, listSettingChips } from './changed-settings.js'

/** @import { ComparedBranch } from '../app/session/compared-runs.js' */
/** @import { Selection } from '../app/store.js' */
/** @import { Summary } from '../model/summary/summary.js' */

/**
 * Returns the summary of a branch up to `cursor`, or null if it has none. It never throws, because the ordinary diagram
 * is better than no picture.
 * @param {ComparedBranch} run
 * @param {number} cursor
 * @param {Selection|null} [selection]
 */
export function summarizeBranch({ branch, journal, config, violations }, cursor, selection) {
  const disabled = listDisabledRules(config.rules ?? {}, journal.at(cursor))
  try {
    return buildSummary(cursor < journal.length ? journal.prefix(cursor) : journal, {
      violations,
      rules: config.rules,
      selectedMessage: selection?.kind === 'message' ? selection.id : 0,
      expectsDeviations: Boolean(findDeviatingProfile(disabled, config.rules, branch.info.changedRules)),
    })
  } catch (error) {
    globalThis.reportError?.(error)
    return null
  }
}

/**
 * Lists the unusual rules and settings that a run starts with. Later changes are steps.
 * @param {ComparedBranch} run
 * @param {Summary} summary
 */
export const listInitialChips = (run, { setupEnd }) =>
  foldProfileChips([...listRuleChips(run, setupEnd), ...listSettingChips(run, setupEnd)], run, setupEnd)
