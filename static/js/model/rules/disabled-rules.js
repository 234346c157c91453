// Finds the safety rules that are off in a run, and the other rules that differ from its profile. The first screen
// needs this module, so it does not import the table of rules.

import { parseNodeOverrides } from './node-config.js'
import { SAFETY_RULES } from '../schema/schema-safety.js'

/** @import { State } from '../journal/types.js' */

/**
 * A rule that does not have its usual value on at least one node.
 * @typedef {object} ChangedRule
 * @property {string} name
 * @property {boolean} isOn
 * @property {number[]} nodes  The nodes on which the rule has that value.
 * @property {boolean} isClusterWide  Whether the cluster's configuration sets that value. Otherwise only overrides do.
 */

/**
 * Lists the safety rules that are off in a state.
 * @param {Record<string, boolean>} clusterRules  The rules in the run's configuration.
 * @param {State} state
 * @returns {ChangedRule[]}
 */
export function listDisabledRules(clusterRules, state) {
  const nodes = listOverrides(state)
  return SAFETY_RULES.map(name => findNodesWith(name, false, clusterRules, nodes)).filter(rule => rule.nodes.length > 0)
}

/**
 * Lists the rules, other than safety rules, that differ from the profile on at least one node in a state.
 * @param {Record<string, boolean>} clusterRules
 * @param {Record<string, boolean>} changedRules  The cluster's rules that differ from the profile.
 * @param {State} state
 * @returns {ChangedRule[]}
 */
export function listChangedRules(clusterRules, changedRules, state) {
  const nodes = listOverrides(state)
  const names = new Set([changedRules, ...nodes.map(node => node.overrides)].flatMap(Object.keys))
  return [...names]
    .filter(name => !SAFETY_RULES.includes(name))
    .map(name => findNodesWith(name, changedRules[name] ?? !clusterRules[name], clusterRules, nodes))
    .filter(rule => rule.nodes.length > 0)
}

/** @param {State} state */
const listOverrides = state =>
  state.nodes.slice(1).map(({ id, overrides }) => ({ id, overrides: parseNodeOverrides(overrides).rules ?? {} }))

/**
 * @param {string} name
 * @param {boolean} isOn
 * @param {Record<string, boolean>} clusterRules
 * @param {ReturnType<typeof listOverrides>} nodes
 * @returns {ChangedRule}
 */
const findNodesWith = (name, isOn, clusterRules, nodes) => ({
  name,
  isOn,
  nodes: nodes.filter(({ overrides }) => (overrides[name] ?? clusterRules[name]) === isOn).map(({ id }) => id),
  isClusterWide: clusterRules[name] === isOn,
})
