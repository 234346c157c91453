// Describes and applies the settings that the scenario of a safety rule needs in addition to the rule being off.
// Package scenarios/bugsettings defines them.

import { formatList } from '../../model/text/names.js'
import { NEEDS } from '../../model/schema/schema-rules.js'
import { getRuleTitle } from './restore-rules.js'

/** @import { NodeOverrides } from '../../model/rules/node-config.js' */
/** @import { Need, NeedKind } from '../../model/schema/schema-rules.js' */
/** @import { Draft } from './settings.js' */

/**
 * @typedef {object} NeedHandler
 * @property {(need: Need) => string} describe  Returns a noun phrase, such as "at least 5 nodes".
 * @property {(need: Need, draft: Draft) => boolean} isMet  An override on any node can keep a need from being met.
 * @property {(need: Need, draft: Draft) => Draft} meet  Returns a copy of the draft that meets the need.
 */

/** The node that gets a slow clock. */
const SLOW_NODE = 'N-1'

/**
 * @param {Need} need
 * @param {unknown} value
 */
const isInRange = ({ min = 0, max = Infinity }, value) => Number(value) >= min && Number(value) <= max

/** @param {Need} need */
const describeRange = ({ min, max }) => (max ? `${max}` : `at least ${min}`)

/**
 * Returns the draft with the setting at `path` clamped to the need's minimum and maximum.
 * @param {Draft} draft
 * @param {string} path
 * @param {Need} need
 */
function moveIntoRange(draft, path, need) {
  if (isInRange(need, draft.values[path])) return draft
  return { ...draft, values: { ...draft.values, [path]: need.min ?? 0 } }
}

/**
 * Applies `change` to the overrides of each node.
 * @param {Draft} draft
 * @param {(overrides: NodeOverrides) => NodeOverrides} change
 */
function mapOverrides(draft, change) {
  const entries = Object.entries(draft.overrides).map(([node, overrides]) => [node, change(overrides)])
  return {
    ...draft,
    overrides: Object.fromEntries(entries.filter(([, overrides]) => Object.keys(overrides).length > 0)),
  }
}

/**
 * Returns the overrides without the one for `rule`.
 * @param {NodeOverrides} overrides
 * @param {string} rule
 * @returns {NodeOverrides}
 */
function omitRule({ rules = {}, ...others }, rule) {
  const kept = Object.entries(rules).filter(([name]) => name !== rule)
  return kept.length > 0 ? { ...others, rules: Object.fromEntries(kept) } : others
}

/**
 * @param {boolean} on
 * @returns {NeedHandler}
 */
const createRuleHandler = on => ({
  describe: ({ rule = '' }) => `“${getRuleTitle(rule)}” turned ${on ? 'on' : 'off'}`,
  isMet: ({ rule = '' }, draft) =>
    [draft, ...Object.values(draft.overrides)].every(({ rules }) => (rules?.[rule] ?? on) === on),
  meet: ({ rule = '' }, draft) =>
    mapOverrides({ ...draft, rules: { ...draft.rules, [rule]: on } }, overrides => omitRule(overrides, rule)),
})

/** @type {Record<NeedKind, NeedHandler>} */
const HANDLERS = {
  nodes: {
    describe: need => `${describeRange(need)} nodes`,
    isMet: (need, { values }) => isInRange(need, values.nodes),
    meet: (need, draft) => moveIntoRange(draft, 'nodes', need),
  },
  batchSize: {
    describe: need => `a batch size of ${describeRange(need)}`,
    isMet: (need, { values, overrides }) =>
      [values, ...Object.values(overrides)].every(({ maxEntries }) => isInRange(need, maxEntries ?? values.maxEntries)),
    meet: (need, draft) =>
      mapOverrides(moveIntoRange(draft, 'maxEntries', need), ({ maxEntries, ...others }) =>
        maxEntries && isInRange(need, maxEntries) ? { ...others, maxEntries } : others,
      ),
  },
  ruleOn: createRuleHandler(true),
  ruleOff: createRuleHandler(false),
  bufferedDisk: {
    describe: () => 'disk latency',
    isMet: (_, { values }) => values['disk.mode'] === 'buffered',
    meet: (_, draft) => ({ ...draft, values: { ...draft.values, 'disk.mode': 'buffered' } }),
  },
  slowClock: {
    describe: ({ max }) => `a clock speed of at most ${max}% on ${SLOW_NODE}`,
    isMet: (need, { overrides }) => isInRange(need, Math.round(1000 * (overrides[SLOW_NODE]?.clockSpeed ?? 1)) / 10),
    meet: ({ max = 100 }, draft) => ({
      ...draft,
      overrides: { ...draft.overrides, [SLOW_NODE]: { ...draft.overrides[SLOW_NODE], clockSpeed: max / 100 } },
    }),
  },
}

/**
 * @param {Need} need
 * @param {Draft} draft
 */
const isMet = (need, draft) => HANDLERS[need.kind].isMet(need, draft)

/**
 * Returns a phrase such as "at least 5 nodes and a batch size of 1".
 * @param {Need[]} needs
 */
const describeNeeds = needs => formatList(needs.map(need => HANDLERS[need.kind].describe(need)))

/**
 * A rule's scenario turns the rule off for the whole cluster.
 * @param {string} rule
 * @returns {Need}
 */
const offEverywhere = rule => ({ kind: 'ruleOff', rule })

/**
 * Lists what a draft lacks to reproduce the scenario of a rule.
 * @param {string} rule
 * @param {Draft} draft
 */
export const listUnmetNeeds = (rule, draft) =>
  [offEverywhere(rule), ...(NEEDS[rule] ?? [])].filter(need => !isMet(need, draft))

/**
 * Returns a copy of the draft that can reproduce the scenario of a rule.
 * @param {string} rule
 * @param {Draft} draft
 */
export const meetNeeds = (rule, draft) =>
  listUnmetNeeds(rule, draft).reduce((result, need) => HANDLERS[need.kind].meet(need, result), draft)

/**
 * Says what a draft lacks to reproduce the scenario of a rule, or that it lacks nothing. The result is '' if turning
 * off the rule is always enough.
 * @param {string} rule
 * @param {Draft} draft
 */
export function explainNeeds(rule, draft) {
  const needs = NEEDS[rule] ?? []
  const unmet = needs.filter(need => !isMet(need, draft))

  const sentences = []
  if (unmet.length > 0) sentences.push(`The scenario of this bug also needs ${describeNeeds(unmet)}.`)
  sentences.push(...unmet.flatMap(need => need.reason ?? []))
  if (!isMet(offEverywhere(rule), draft)) sentences.push('The scenario turns the rule off on every node.')
  if (sentences.length > 0) return sentences.join(' ')

  if (needs.length === 0) return ''
  return `These settings include what the scenario of this bug needs: ${describeNeeds(needs)}.`
}
