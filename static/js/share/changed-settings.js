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

  const concealsDisabled = concealed?.disabled && disabled.length > 0
  const warnings = concealsDisabled ? ['A safety rule is off'] : disabled
  const warningChips = warnings.map(text => ({ text, isWarning: true }))
  if (concealed?.changed) return warningChips
  return [...warningChips, ...changed.map(text => ({ text }))]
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
  const warnings = chips.filter(chip => chip.isWarning)
  if (!profile || warnings.length !== disabled.length) return chips

  const text = `Profile: ${profile.name}`
  return [{ text }, ...chips.filter(chip => !chip.isWarning && chip.text !== text)]
}

/**
 * Formats a setting's value with its unit. A range whose bounds are equal appears as one number.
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

  const distinctSettings = new Set(links.map(({ settings }) => settings))
  return [...distinctSettings].map(settings => {
    const group = links.filter(link => link.settings === settings)
    return { text: `${formatLinkGroups(group)}: ${settings}` }
  })
}

/**
 * Returns the chip of a cluster-wide setting. It says "elsewhere" if a node or a link has its own value.
 * @param {ConfigSetting} setting
 * @param {SettingValue} value
 * @param {Chip[]} overrides  The chips of the nodes and links, in which a colon or a comma precedes each setting.
 * @returns {Chip}
 */
function buildSettingChip(setting, value, overrides) {
  const mention = new RegExp(`[:,] ${setting.title}`, 'i')
  const isOverridden = overrides.some(({ text }) => mention.test(text))
  const label = isOverridden ? `${setting.title} elsewhere` : setting.title
  return { text: `${label}: ${formatValue(setting, value)}` }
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
  const scenarioDefaults = createDraft({ profile })
  const playgroundDefaults = applyPlaygroundProfile(scenarioDefaults, profile, {})
  const changedSettings = CONFIG_SETTINGS.filter(({ path }) => {
    if (OMITTED_SETTINGS.includes(path)) return false
    const text = String(values[path]) // A range is an array, so the values are compared as text.
    return text !== String(scenarioDefaults.values[path]) && text !== String(playgroundDefaults.values[path])
  })

  const state = journal.at(seq)
  const overrides = [...listOverrideChips(state), ...listLinkChips(state)]
  const clusterWide = changedSettings.map(setting => buildSettingChip(setting, values[setting.path], overrides))
  const chips = [...overrides, ...clusterWide]

  // Only the default implementation, which is Raftplay's own, has profiles.
  const isOwnImplementation = values.implementation === scenarioDefaults.values.implementation
  const defaultProfile = findProfile().name
  if (isOwnImplementation && profile !== defaultProfile) chips.unshift({ text: `Profile: ${profile}` })
  return chips
}
