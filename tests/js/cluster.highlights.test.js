// Tests that each view of a lesson takes its subject from the section's highlights.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getDisplay, getFixDisplay } from '../../static/js/app/teaching/display.js'
import { chooseLanes } from '../../static/js/cluster/comparison-lanes.js'
import { listNodeFacts } from '../../static/js/cluster/node-facts.js'
import { describeQuorums, findQuorums } from '../../static/js/cluster/quorums.js'
import { playScenario } from './journals.js'

/** @import { Highlight } from '../../static/js/model/teaching/highlights.js' */

/** Plays steps in a cluster of five nodes. @param {string} steps */
async function play(steps) {
  const { journal, config } = await playScenario(`title: T\nnodes: 5\nsteps: [${steps}]\n`)
  return { journal, config, cursor: journal.length }
}

test('an open question compares only the highlighted requests, on a phone and on a laptop', async () => {
  const run = await play('timeout: N-1, timeout: N-2')
  /** @param {Highlight[]} highlights @param {'last-row'|'every-row'} layout */
  const compare = (highlights, layout, isAsking = true) =>
    chooseLanes({ ...run, highlights }, layout, isAsking).comparisons.map(
      ({ message: { from, to } }) => `${from}→${to}`,
    )
  for (const layout of /** @type {const} */ (['last-row', 'every-row'])) {
    assert.deepEqual(compare([{ from: 1, to: 5 }], layout), ['1→5'])
    assert.deepEqual(compare([{ from: 2, to: 4 }], layout), ['2→4'], 'a request that waits behind another')
    assert.deepEqual(compare([{ node: 3 }], layout), ['1→3'])
    assert.deepEqual(compare([{ node: 1 }, { to: 4 }], layout), ['1→4'])
    assert.deepEqual(compare([{ node: 1, index: 1 }, { node: 4 }], layout), ['1→4'])
    assert.deepEqual(compare([{ node: 6 }], layout), [])
  }
  assert.deepEqual(compare([{ node: 3 }], 'last-row', false), ['1→3'])
  assert.equal(compare([{ node: 3 }], 'every-row', false).length, 5)
})

test('only the highlighted nodes have facts, unless the highlights are entries or those nodes have none', async () => {
  const { journal, config, cursor } = await play('timeout: N-1, drain, compact: N-1')
  const state = journal.at(cursor)
  /** @param {string} item @param {Highlight[]} highlights */
  const listOwners = (item, highlights) =>
    listNodeFacts(state.nodes.slice(1), { show: [item], highlights }, { journal, state, config, progress: [] }).flatMap(
      (facts, i) => (facts.length > 0 ? i + 1 : []),
    )
  assert.deepEqual(listOwners('disk', [{ node: 2 }]), [2])
  assert.deepEqual(listOwners('sessions', [{ from: 1, to: 3 }]), [1, 3])
  assert.deepEqual(listOwners('winners', [{ node: 2, index: 1 }, { node: 4 }]), [2, 4])
  assert.deepEqual(listOwners('winners', [{ node: 2, index: 1 }]), [1, 2, 3, 4, 5])
  assert.deepEqual(listOwners('snapshot', [{ node: 2 }]), [1])
})

test('the outlines follow a highlighted candidate, and mark the highlighted node that two majorities share', async () => {
  const show = ['quorums']
  const rivals = await play('timeout: N-1, timeout: N-2, timeout: N-3')
  assert.doesNotMatch(describeQuorums(findQuorums({ ...rivals, show })), /N-3/)
  assert.match(describeQuorums(findQuorums({ ...rivals, show, highlights: [{ node: 3 }] })), /^Voted for N-3/)

  const overlap =
    await play(`timeout: N-1, drain, request: {node: N-1, command: set x 1}, drop: {to: [N-4, N-5]}, drain,
    crash: N-1, timeout: N-2, drain: {until: elected}`)
  const entry = { node: 2, index: 2 }
  assert.deepEqual(findQuorums({ ...overlap, show, highlights: [entry] }).tagged, [2, 3])
  assert.deepEqual(findQuorums({ ...overlap, show, highlights: [entry, { node: 3 }] }).tagged, [3])
})

test('a lesson says that a key is unset only in a section that mentions the key', () => {
  /** @param {string} choice */
  const hidesUnset = choice => {
    const steps = [
      { text: 'task', task: { goal: 'Commit `set x 1`.' } },
      { text: 'question', question: { prompt: 'What now?', choices: [{ text: choice }] } },
    ]
    const view = { sessionScreen: 'player', branch: 1, scenario: { sections: [{ title: 'A', steps }] } }
    return getDisplay(/** @type {any} */ ({ view })).hidesUnset
  }
  assert.deepEqual(['N-1 wins', 'x is 1'].map(hidesUnset), [true, false])
})

test('a fix draws what its section does, unless it has its own lists', () => {
  const section = { show: ['quorums', 'disk'], highlights: [{ node: 2 }] }
  /** @param {object} fix */
  const display = fix => getFixDisplay(/** @type {any} */ ({ sections: [{}, { ...section, fix }] }))
  assert.deepEqual(display({}), { show: ['disk'], highlights: [{ node: 2 }] })
  assert.deepEqual(display({ show: ['sessions'], highlights: [] }), { show: ['sessions'], highlights: [] })
})
