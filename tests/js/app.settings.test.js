// Tests the draft of a configuration that the Settings drawer edits.

import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { test } from 'node:test'
import {
  CONFIG_SETTINGS,
  applyProfile,
  buildConfig,
  createDraft,
  needsNewRun,
  validateDraft,
  listOfferedRules,
} from '../../static/js/app/settings/settings.js'
import { PROFILES, RULES } from '../../static/js/model/schema/schema-rules.js'
import { playScenario } from './journals.js'

const defaults = createDraft({})

/** @param {import('../../static/js/app/settings/settings.js').Draft['values']} values */
const withValues = values => ({ ...defaults, values: { ...defaults.values, ...values } })

test('the defaults of each profile are those of the simulator', async () => {
  for (const { name } of PROFILES) {
    const { config } = await playScenario(`title: Defaults\nprofile: ${name}\nsteps:\n  - timeout: N-1\n`)
    assert.deepEqual(createDraft(config), applyProfile(defaults, name), name)
  }
})

test('every setting and rule survives the conversion to a configuration', () => {
  for (const { path, initial, choices } of CONFIG_SETTINGS) {
    const value = choices
      ? Object.keys(choices)[1]
      : Array.isArray(initial)
        ? [7, 8]
        : initial === false || Number(initial) + 1
    const draft = withValues({ [path]: /** @type {any} */ (value) })
    assert.deepEqual(createDraft(buildConfig(draft)), draft, path)
    assert.equal(needsNewRun(defaults, draft), path !== 'implementation', path)
  }
  for (const { name } of RULES) {
    const draft = { ...defaults, rules: { ...defaults.rules, [name]: !defaults.rules[name] } }
    assert.deepEqual(buildConfig(draft).rules, { [name]: draft.rules[name] })
    assert.ok(!needsNewRun(defaults, draft), name)
  }
})

test('overrides of nodes that no longer exist are omitted', () => {
  const overrides = { 'N-2': { clockSpeed: 0.9 }, 'N-3': { clockSpeed: 0.8 } }
  assert.deepEqual(buildConfig({ ...withValues({ nodes: 2 }), overrides }).overrides, { 'N-2': { clockSpeed: 0.9 } })
})

test('an invalid value is reported with its setting and range', () => {
  assert.equal(validateDraft(defaults, {}), '')
  for (const nodes of [0, 2.5, NaN, 6])
    assert.equal(validateDraft(withValues({ nodes }), { nodes: 5 }), 'Nodes must be a whole number from 1 to 5.')
  assert.equal(validateDraft(withValues({ 'network.lossPercent': 100.1 }), {}), 'Message loss must be from 0 to 100%.')
  assert.match(validateDraft(withValues({ 'timers.electionTimeout': [300, 200] }), {}), /^Election timeout .* minimum/)
})

test('every safety rule has the scenario that "Open the scenario" links to', () => {
  for (const { name } of RULES.filter(({ kind }) => kind === 'safety'))
    assert.ok(existsSync(new URL(`../../scenarios/bugs/${name}.yaml`, import.meta.url)), name)
})

test('the rules of the raftengine profile are offered only if it is selected or they are on', () => {
  /** @param {string} profile @param {Record<string, boolean>[]} ruleSets */
  const offered = (profile, ...ruleSets) =>
    listOfferedRules(profile, ruleSets)
      .filter(({ kind }) => kind === 'dialect')
      .map(({ name }) => name)
  assert.deepEqual(offered('paper'), [])
  assert.deepEqual(offered('production'), [])
  assert.deepEqual(offered('paper', { keepsOldVote: false }, { keepsOldVote: true }), ['keepsOldVote'])
  assert.ok(offered('raftengine', { keepsOldVote: false }).includes('keepsOldVote'))
  assert.ok(listOfferedRules('paper', []).some(({ name }) => name === 'preVote'))
})
