// Adds the chips for disabled safety rules and for other changed rules to a screen. Their code loads only when there
// is such a rule.

import { hasOpenQuestion } from '../app/teaching/questions.js'
import { h } from '../components/vdom.js'
import { loadComponent } from '../components/lazy.js'
import { listChangedRules, listDisabledRules } from '../model/rules/disabled-rules.js'

/** @import { Store } from '../app/store.js' */

/**
 * Renders the chip, or returns null if every safety rule is on at the cursor.
 * @param {Store} store
 */
export function renderDisabledRules({ config, state }) {
  if (!state || listDisabledRules(config.rules ?? {}, state).length === 0) return null
  void loadComponent('rp-disabled-rules')
  return h('rp-disabled-rules', { key: 'disabled-rules' })
}

/**
 * Lists the rules at the cursor, other than safety rules, that differ from the profile. It omits the rules of a lesson
 * whose questions they could answer, and those of a comparison, which names its rules itself.
 * @param {Store} store
 */
export function listShownChanges({ config, state, branch, view, isComparing }) {
  if (!state || !branch || isComparing) return []
  if (!branch.info.config && hasOpenQuestion(view)) return []
  return listChangedRules(config.rules ?? {}, branch.info.changedRules ?? {}, state)
}

/**
 * Renders the chip for those rules, or returns null if there are none.
 * @param {Store} store
 */
export function renderChangedRules(store) {
  if (listShownChanges(store).length === 0) return null
  void loadComponent('rp-changed-rules')
  return h('rp-changed-rules', { key: 'changed-rules' })
}
