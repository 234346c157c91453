// Tests the offer to change the other settings that the scenario of a disabled safety rule needs.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { explainNeeds, listUnmetNeeds, meetNeeds } from '../../static/js/app/settings/bug-settings.js'
import { buildConfig, createDraft } from '../../static/js/app/settings/settings.js'
import { SAFETY_RULES } from '../../static/js/model/schema/schema-safety.js'
import { BATCH_SIZE } from '../../static/js/model/schema/schema-start.js'
import { playScenario } from './journals.js'

/** @param {string} rule @param {import('../../static/js/net/wire.js').Config} [config] */
const draftWithout = (rule, config) =>
  createDraft({ nodes: 5, maxEntries: BATCH_SIZE, rules: { [rule]: false }, ...config })

test('accepting the offer meets every need, and changes settings only to the values in the scenario', async () => {
  for (const rule of SAFETY_RULES) {
    const source = readFileSync(new URL(`../../scenarios/bugs/${rule}.yaml`, import.meta.url), 'utf8')
    const scenario = createDraft((await playScenario(source)).config)
    assert.deepEqual(listUnmetNeeds(rule, scenario), [], rule)
    for (const nodes of [3, 5]) {
      const before = draftWithout(rule, { nodes })
      const after = meetNeeds(rule, before)
      assert.deepEqual(listUnmetNeeds(rule, after), [], rule)
      assert.deepEqual(after.overrides, scenario.overrides, rule)
      for (const part of /** @type {const} */ (['rules', 'values']))
        for (const [key, value] of Object.entries(after[part]))
          if (value !== before[part][key]) assert.equal(value, scenario[part][key], `${rule}: ${key}`)
    }
  }
})

test('the offer names only the settings that are missing', () => {
  for (const [rule, nodes, pattern] of /** @type {const} */ ([
    ['votesOncePerTerm', 5, /^$/],
    ['commitsOwnTermOnly', 5, /also needs a batch size of 1\. In a larger batch/],
    ['commitsOwnTermOnly', 3, /also needs at least 5 nodes and a batch size of 1\./],
    ['countsVotersOnce', 9, /^These settings include .*: at least 5 nodes\.$/],
    ['appliesConfigOnAppend', 5, /also needs 3 nodes\.$/],
    ['acksAfterFlush', 5, /also needs disk latency\./],
    ['checksPrevLog', 5, /also needs “Pipeline AppendEntries” turned on\.$/],
  ]))
    assert.match(explainNeeds(rule, draftWithout(rule, { nodes })), pattern, rule)
})

test('the offer for a rule that is off on one node turns it off on every node', () => {
  const rule = 'appliesConfigOnAppend'
  const draft = draftWithout(rule, { rules: {}, overrides: { 'N-5': { rules: { [rule]: false } } } })
  assert.match(explainNeeds(rule, draft), /off on every node\.$/)
  const { nodes, rules, overrides } = buildConfig(meetNeeds(rule, draft))
  assert.deepEqual({ nodes, rules, overrides }, { nodes: 3, rules: { [rule]: false }, overrides: {} })
})

test('an override that conflicts with a need is removed, and the other overrides stay', () => {
  const overrides = { 'N-2': { maxEntries: 4, clockSpeed: 2 }, 'N-3': { rules: { pipelining: false } } }
  const rules = { clampsCommit: false, pipelining: true }
  const draft = draftWithout('clampsCommit', { maxEntries: 1, rules, overrides })
  assert.equal(listUnmetNeeds('clampsCommit', draft).length, 2)
  assert.deepEqual(buildConfig(meetNeeds('clampsCommit', draft)).overrides, { 'N-2': { clockSpeed: 2 } })
})
