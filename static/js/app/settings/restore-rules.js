// Describes the safety rules that are off, and turns them back on.

import { listDisabledRules } from '../../model/rules/disabled-rules.js'
import { nodeName } from '../../model/text/names.js'
import { parseNodeOverrides } from '../../model/rules/node-config.js'
import { PROFILES, RULES } from '../../model/schema/schema-rules.js'
import { hasOpenQuestion } from '../teaching/questions.js'
import { findScriptBranch } from '../teaching/script-branches.js'

/** @import { ChangedRule } from '../../model/rules/disabled-rules.js' */
/** @import { Action, State } from '../../model/journal/types.js' */
/** @import { App } from '../app.js' */
/** @import { View } from '../store.js' */

/**
 * Returns the title of a rule.
 * @param {string} name
 */
export const getRuleTitle = name => RULES.find(rule => rule.name === name)?.title ?? name

/**
 * Returns a label such as "Rule off", "Rule off on N-2", "3 rules on" or "2 rules changed". It names nodes only if
 * every rule is changed on exactly those nodes.
 * @param {ChangedRule[]} rules
 * @param {number} nodeCount  The size of the cluster.
 */
export function summarizeRules(rules, nodeCount) {
  const { nodes, isOn } = rules[0]
  const isMixed = rules.some(rule => rule.isOn !== isOn)
  const firstValue = isOn ? 'on' : 'off'
  const value = isMixed ? 'changed' : firstValue
  const summary = rules.length === 1 ? `Rule ${value}` : `${rules.length} rules ${value}`

  const haveSameNodes = rules.every(rule => String(rule.nodes) === String(nodes))
  if (!haveSameNodes || nodes.length === nodeCount) return summary

  const preposition = value === 'on' ? 'for' : 'on' // This avoids "Rule on on N-2".
  const nodeList = nodes.length > 2 ? `${nodes.length} nodes` : nodes.map(nodeName).join(' and ')
  return `${summary} ${preposition} ${nodeList}`
}

/**
 * Returns the profile that a run is based on, if that profile alone accounts for the safety rules that are off.
 * @param {ChangedRule[]} disabled  The safety rules that are off.
 * @param {Record<string, boolean>} [clusterRules]
 * @param {Record<string, boolean>} [changedRules]  The cluster's rules that differ from its profile.
 */
export function findDeviatingProfile(disabled, clusterRules = {}, changedRules = {}) {
  if (disabled.length === 0 || disabled.some(rule => !rule.isClusterWide)) return undefined
  const inherited = RULES.filter(({ name, kind }) => kind === 'safety' || !(name in changedRules))
  return PROFILES.find(({ rules }) => inherited.every(({ name }) => rules[name] === clusterRules[name]))
}

/**
 * Reports whether naming the rules could give away an answer. That is so if the scenario itself turns one of them off,
 * and has a question that neither the user nor the user's class has been through.
 * @param {ChangedRule[]} rules
 * @param {View} view
 */
export function couldRevealAnswer(rules, view) {
  const scriptBranch = view.branches?.get(findScriptBranch(view))
  if (!scriptBranch || !hasOpenQuestion(view)) return false

  const { info, journal } = scriptBranch
  const config = info.config ?? view.config
  const scriptEnd = Math.min(info.script?.events ?? 0, journal.length)
  const disabledByScript = listDisabledRules(config.rules ?? {}, journal.at(scriptEnd))
  return rules.some(({ name }) => disabledByScript.some(rule => rule.name === name))
}

/**
 * Returns the actions that remove the overrides that turn off the named rules. A node keeps its other overrides.
 * @internal
 * @param {string[]} names
 * @param {State} state
 * @returns {Action[]}
 */
export function listRestoringActions(names, state) {
  return state.nodes.slice(1).flatMap(({ id, overrides: own }) => {
    const overrides = parseNodeOverrides(own)
    const rules = Object.entries(overrides.rules ?? {})
    const kept = rules.filter(([name, on]) => on || !names.includes(name))
    if (kept.length === rules.length) return []
    return [{ do: 'override', node: id, overrides: { ...overrides, rules: Object.fromEntries(kept) } }]
  })
}

/**
 * Turns rules back on for every node. A cluster's rules cannot change during a run, so the run is replayed on a new
 * branch. Overrides are removed by ordinary actions.
 * @param {App} app
 * @param {ChangedRule[]} rules
 */
export const restoreRules = (app, rules) => app.enqueue('restore-rules', () => turnRulesOn(app, rules))

/**
 * @param {App} app
 * @param {ChangedRule[]} rules
 */
async function turnRulesOn(app, rules) {
  const { store } = app
  const clusterWide = rules.filter(rule => rule.isClusterWide)
  if (clusterWide.length > 0) {
    const isReplayed = await replayWithRulesOn(app, clusterWide)
    if (!isReplayed) return
  }
  if (!store.state) return

  const names = rules.map(rule => rule.name)
  for (const action of listRestoringActions(names, store.state)) {
    const done = await app.applyAction(action)
    if (!done) return
  }
}

/**
 * Replays the current branch with the rules on, and switches to the result. A run that was playing goes on playing.
 * @param {App} app
 * @param {ChangedRule[]} rules
 * @returns {Promise<boolean>} False if the replay failed.
 */
async function replayWithRulesOn(app, rules) {
  const { branch, playing } = app.store.view
  app.playback.pause()
  const changes = Object.fromEntries(rules.map(({ name }) => [name, true]))
  const response = await app.request({ do: 'replay', branch, rules: changes })
  if (!response?.branch) return false
  app.switchBranch(response.branch)
  app.showToast(
    `Replayed on a new branch with the ${rules.length > 1 ? 'rules' : 'rule'} on. The original run is unchanged.`,
  )
  if (playing) app.playback.play()
  return true
}
