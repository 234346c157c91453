// Names a compared branch by what sets it apart, which is its rules or else its own name.

import { getRuleTitle } from '../app/settings/restore-rules.js'
import { diffRules, findProfile, resolveRules } from '../app/settings/settings.js'
import { icon } from '../components/icons.js'
import { SAFETY_RULES } from '../model/schema/schema-safety.js'
import { h } from '../components/vdom.js'

/** @import { ComparedBranch } from '../app/session/compared-runs.js' */

/** The names of the runs of a fix. */
export const FIX_NAMES = ['Without the fix', 'With the fix']

/**
 * Returns the texts that tell a branch apart from the one that it is compared with.
 * @param {ComparedBranch} run
 * @param {ComparedBranch} other
 * @returns {{name: string, summary: string, rules: string}} `summary`, such as "Rule off", and `rules` describe the
 *   rules that differ from the closest profile, if any. `name` is empty if those rules already identify the branch.
 */
export function describeComparedBranch({ branch, config }, other) {
  const ownRules = resolveRules(config)
  const differing = diffRules(resolveRules(other.config), ownRules)
  const differsInRules = config.implementation === other.config.implementation && Object.keys(differing).length > 0

  // The rules in which the two branches differ come first.
  const ruleNames = Object.keys(branch.info.changedRules ?? {})
  const changed = [...ruleNames.filter(rule => rule in differing), ...ruleNames.filter(rule => !(rule in differing))]
  if (changed.length === 0) {
    const profile = findProfile(config.profile)
    const profileName = profile.name === 'paper' ? 'Standard Raft' : `Profile ${profile.name}`
    return { name: differsInRules ? profileName : branch.info.name, summary: '', rules: '' }
  }

  /** @param {string} rule */
  const stateOf = rule => (ownRules[rule] ? 'on' : 'off')
  const name = differsInRules ? '' : branch.info.name
  if (changed.length === 1) return { name, summary: `Rule ${stateOf(changed[0])}`, rules: getRuleTitle(changed[0]) }
  const rules = changed.map(rule => `${getRuleTitle(rule)} (${stateOf(rule)})`).join(', ')
  return { name, summary: `${changed.length} rules changed`, rules }
}

/**
 * Renders a compared branch's name and its changed rules, with a warning icon if a safety rule is off.
 * @param {ComparedBranch} run
 * @param {ComparedBranch} other
 */
export function renderBranchLabel(run, other) {
  const { name, summary, rules } = describeComparedBranch(run, other)
  const isUnsafe = SAFETY_RULES.some(rule => run.config.rules?.[rule] === false)
  return [
    name && h('span', null, name),
    summary &&
      h(
        'span',
        { class: isUnsafe ? 'compare-rules unsafe' : 'compare-rules', title: rules },
        isUnsafe && icon('deviation'),
        h('span', null, h('b', null, `${summary}:`), ` ${rules}`),
      ),
  ]
}
