// Lists the rules and settings of a run that a reader of its image would not expect.

import { applyPlaygroundProfile } from '../app/settings/new-cluster.js'
import { findDeviatingProfile, getRuleTitle, summarizeRules } from '../app/settings/restore-rules.js'
import { CONFIG_SETTINGS, createDraft, findProfile } from '../app/settings/settings.js'
import { getConfigAt } from '../model/history/current-config.js'
import { listChangedRules, listDisabledRules } from '../model/rules/disabled-rules.js'
import { formatOverrides } from '../model/text/format.js'
import { nodeName } from '../model/text/names.js'
import { formatLinkGroups } from '../model/text/network-text.js'

/** @import { ComparedBranch } from '../app/session/compared-runs.js' */
/** @import { ConfigSetting, SettingValue } from '../app/settings/settings.js' */
/** @import { Chip } from '../export/blocks.js' */
/** @import { State } from '../model/journal/types.js' */
/** @import { ChangedRule } from '../model/rules/disabled-rules.js' */

/** The settings that an image shows anyway, or that do not change how Raft behaves. */
const OMITTED_SETTINGS = ['nodes', 'clients.count', 'seed', 'sendMode']

/**
 * Returns a chip for each rule that is changed after event `seq`.
 * @param {ComparedBranch} run
 * @param {number} seq
 * @param {{disabled: boolean, changed: boolean}} [concealed]  Whether to leave out the names of the safety rules that
 *   are off, and the other changed rules, because they could answer a lesson's question.
 * @returns {Chip[]}
 */
export function listRuleChips({ branch, journal, config }, seq, concealed) {
  const state = journal.at(seq)
  /** @param {ChangedRule} rule */
  const describe = rule => `${summarizeRules([rule], state.nodes.length - 1)}: ${getRuleTitle(rule.name)}`
  const disabled = listDisabledRules(config.rules ?? {}, state).map(describe)
  const changed = listChangedRules(config.rules ?? {}, branch.info.changedRules ?? {}, state).map(describe)
  const warnings = concealed?.disabled && disabled.length > 0 ? ['A safety rule is off'] : disabled
  return [
    ...warnings.map(text => ({ text, isWarning: true })),
    ...(concealed?.changed ? [] : changed.map(text => ({ text }))),
  ]
}

/**
 * Replaces the warnings among a run's chips with one chip for its profile, if the profile disables exactly those rules.
 * @param {Chip[]} chips
 * @param {ComparedBranch} run
 * @param {number} seq
 * @returns {Chip[]}
 */
export function foldProfileChips(chips, { branch, journal, config }, seq) {
  const disabled = listDisabledRules(config.rules ?? {}, journal.at(seq))
  const profile = findDeviatingProfile(disabled, config.rules, branch.info.changedRules)
  if (!profile || chips.filter(chip => chip.isWarning).length !== disabled.length) return chips
  const text = `Profile: ${profile.name}`
  return [{ text }, ...chips.filter(chip => !chip.isWarning && chip.text !== text)]
}

/**
 * @param {ConfigSetting} setting
 * @param {SettingValue} value
 */
function formatValue({ choices, switchValues, unit, scale = 100 }, value) {
  if (choices) return choices[String(value)] ?? value
  if (switchValues) return value === switchValues[1] ? 'on' : 'off'
  if (typeof value === 'boolean') return value ? 'on' : 'off'
  if (unit === '%') return `${(Number(value) * 100) / scale}%`
  const text = Array.isArray(value) ? [...new Set(value)].join('–') : value
  return unit ? `${text} ${unit}` : text
}

/**
 * Returns a chip for each node that overrides a setting. Its rules have their own chips.
 * @param {State} state
 * @returns {Chip[]}
 */
function listOverrideChips({ nodes }) {
  return nodes.flatMap(({ id, overrides }) => {
    const settings = overrides.split(', ').filter(setting => !/ (on|off)$/.test(setting))
    const text = formatOverrides(settings.join(', '))
    return text ? { text: `${nodeName(id)}: ${text}` } : []
  })
}

/**
 * Returns one chip for all links that have the same settings of their own.
 * @param {State} state
 * @returns {Chip[]}
 */
function listLinkChips({ nodes }) {
  const links = nodes.flatMap(({ id: from, linkOverrides }) =>
    linkOverrides.map(([to, settings]) => ({ from, to, settings })),
  )
  return [...new Set(links.map(({ settings }) => settings))].map(settings => ({
    text: `${formatLinkGroups(links.filter(link => link.settings === settings))}: ${settings}`,
  }))
}

/**
 * Returns a chip for the profile, for the overrides, and for each setting that is changed after event `seq`. A setting
 * is unchanged if it has the value that a scenario or a new playground cluster starts with.
 * @param {ComparedBranch} run
 * @param {number} seq
 * @returns {Chip[]}
 */
export function listSettingChips({ journal, config }, seq) {
  const { profile, values } = createDraft(getConfigAt(journal, seq, config))
  const scenario = createDraft({ profile })
  const defaults = [scenario, applyPlaygroundProfile(scenario, profile, {})]
  const state = journal.at(seq)
  const overrides = [...listOverrideChips(state), ...listLinkChips(state)]
  /** @param {ConfigSetting} setting */
  const describe = setting => {
    const isOverridden = overrides.some(({ text }) => new RegExp(`[:,] ${setting.title}`, 'i').test(text))
    return `${setting.title}${isOverridden ? ' elsewhere' : ''}: ${formatValue(setting, values[setting.path])}`
  }
  const clusterWide = CONFIG_SETTINGS.filter(({ path }) => !OMITTED_SETTINGS.includes(path))
    .filter(({ path }) => defaults.every(draft => String(values[path]) !== String(draft.values[path])))
    .map(setting => ({ text: describe(setting) }))
  const settings = [...overrides, ...clusterWide]
  const hasRules = values.implementation === scenario.values.implementation
  const hasOtherProfile = hasRules && profile !== findProfile().name
  return hasOtherProfile ? [{ text: `Profile: ${profile}` }, ...settings] : settings
}
