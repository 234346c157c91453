// Tests how disabled safety rules are found, described and turned back on.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  findDeviatingProfile,
  listRestoringActions,
  summarizeRules,
} from '../../static/js/app/settings/restore-rules.js'
import { listChangedRules, listDisabledRules } from '../../static/js/model/rules/disabled-rules.js'
import { RULES } from '../../static/js/model/schema/schema-rules.js'
import { playScenario } from './journals.js'

/** Plays three nodes with the given settings, and returns the last state. @param {string} settings */
async function play(settings, steps = '[timeout: N-1]') {
  const { journal, config } = await playScenario(`title: Rules\n${settings}\nsteps: ${steps}\n`)
  const state = journal.at(journal.length)
  return { state, config, rules: listDisabledRules(config.rules ?? {}, state) }
}

test('every safety rule is listed when it is off, and no other rule is', async () => {
  const { state, rules } = await play('')
  assert.deepEqual(rules, [])
  for (const { name, kind } of RULES) {
    const expected = kind === 'safety' ? [{ name, isOn: false, nodes: [1, 2, 3], isClusterWide: true }] : []
    assert.deepEqual(listDisabledRules({ [name]: false }, state), expected)
  }
})

test('the rules that a profile turns off are listed', async () => {
  const { rules } = await play('profile: raftengine')
  assert.ok(rules.some(({ name }) => name === 'sendsLastEntryTerm'))
})

test('a profile stands for the disabled rules only if it accounts for all of them', async () => {
  for (const [settings, changedRules, name] of /** @type {[string, Record<string, boolean>, string?][]} */ ([
    ['', {}, 'raftengine'],
    ['rules: {preVote: false}', { preVote: false }, 'raftengine'],
    ['rules: {persistsVote: false}', { persistsVote: false }],
    ['overrides: {N-2: {rules: {persistsVote: false}}}', {}],
  ])) {
    const { rules, config } = await play(`profile: raftengine\n${settings}`)
    assert.equal(findDeviatingProfile(rules, config.rules, changedRules)?.name, name, settings)
  }
})

test('the summary names the nodes only if every rule is off on exactly those nodes', async () => {
  const [vote, log] = ['{rules: {persistsVote: false}}', '{rules: {persistsLog: false}}']
  for (const [settings, summary] of [
    ['rules: {persistsVote: false}', 'Rule off'],
    ['rules: {persistsVote: false, persistsLog: false}', '2 rules off'],
    [`overrides: {N-2: ${vote}}`, 'Rule off on N-2'],
    [`overrides: {N-2: ${vote}, N-3: ${log}}`, '2 rules off'],
    ['rules: {persistsVote: false}\noverrides: {N-2: {rules: {persistsVote: true}}}', 'Rule off on N-1 and N-3'],
  ])
    assert.equal(summarizeRules((await play(settings)).rules, 3), summary, settings)
})

test('other rules are listed on the nodes where they differ from the profile', async () => {
  for (const [settings, changedRules, summary] of /** @type {[string, Record<string, boolean>, string][]} */ ([
    ['rules: {preVote: true, persistsVote: false}', { preVote: true, persistsVote: false }, 'Rule on'],
    ['overrides: {N-2: {rules: {preVote: true}}}', {}, 'Rule on for N-2'],
    ['profile: production\noverrides: {N-2: {rules: {preVote: false}}}', {}, 'Rule off on N-2'],
    [
      'rules: {preVote: true}\noverrides: {N-2: {rules: {preVote: false}}}',
      { preVote: true },
      'Rule on for N-1 and N-3',
    ],
    ['rules: {preVote: true, checkReplyTerm: false}', { preVote: true, checkReplyTerm: false }, '2 rules changed'],
  ])) {
    const { state, config } = await play(settings)
    assert.equal(summarizeRules(listChangedRules(config.rules ?? {}, changedRules, state), 3), summary, settings)
  }
})

test('turning a rule back on keeps the other overrides of a node', async () => {
  const { state } = await play(
    'overrides: {N-3: {heartbeatInterval: 20}}',
    '[override: {node: N-2, clockSpeed: 0.9, rules: {persistsVote: false, preVote: true}}]',
  )
  assert.deepEqual(listRestoringActions(['persistsVote'], state), [
    { do: 'override', node: 2, overrides: { clockSpeed: 0.9, rules: { preVote: true } } },
  ])
})
