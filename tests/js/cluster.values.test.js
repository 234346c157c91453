// Tests the labels that show each node's state machine, and what a message's pill shows.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { layoutCluster } from '../../static/js/cluster/cluster-scene.js'
import { formatNodeValues } from '../../static/js/cluster/node-values.js'
import { placePills } from '../../static/js/cluster/pill-layout.js'
import { layoutRing } from '../../static/js/cluster/ring-layout.js'
import { estimateTextWidth } from '../../static/js/export/text-width.js'
import { Log } from '../../static/js/model/journal/log.js'
import { playScenario } from './journals.js'
import { makeCluster } from './states.js'

/** @param {Parameters<typeof makeCluster>[1]} overrides */
const labelsOf = overrides =>
  formatNodeValues(makeCluster(3, overrides).nodes)
    .slice(1)
    .map(value => value?.labels)

test('a run without keys shows no values, and a node shows only the keys that it has applied', () => {
  assert.deepEqual(labelsOf({}), [undefined, undefined, undefined])
  assert.deepEqual(labelsOf({ 1: { stateMachine: [['x', '2']] }, 3: { up: 0 } }), [
    ['x = 2', 'x=2'],
    undefined,
    undefined,
  ])
  assert.deepEqual(labelsOf({ 1: { log: new Log([{ term: 1, serial: 1, command: 'set y 1' }]) } })[0], undefined)
})

test('shorter labels keep the key that was written last, and abbreviate long values', () => {
  /** @type {[string, string][]} */
  const kv = [
    ['a', '1'],
    ['b', 'strawberries'],
  ]
  assert.deepEqual(
    labelsOf({ 1: { stateMachine: kv, log: new Log([{ term: 1, serial: 1, command: 'set b strawberries' }]) } })[0],
    ['a = 1\nb = strawberr…', 'a=1\nb=straw…', 'b = strawberr…, …', 'b=straw…, …', 'b=st…, …'],
  )
})

const VIEWS = [
  { width: 399, height: 244, compact: true },
  { width: 393, height: 300 },
  { width: 540, height: 556 },
]

test('every node has its value or "Down" beside it, with 3, 5 and 9 nodes', async () => {
  for (const nodes of [3, 5, 9]) {
    const steps =
      'timeout: N-1, drain, crash: N-3, request: {node: N-1, command: set x 1}, drain, heartbeat: N-1, drain'
    const { journal } = await playScenario(`title: Values\nnodes: ${nodes}\nsteps: [${steps}]\n`)
    for (const view of VIEWS) {
      const ring = layoutRing({ ...view, nodes })
      const { annotations } = layoutCluster({ journal, cursor: journal.length }, ring, estimateTextWidth)
      const texts = annotations.map(({ text }) => text).filter(text => /^(x|Down)/.test(text))
      assert.equal(texts.length, nodes, `${texts} for ${nodes} nodes in ${JSON.stringify(view)}`)
    }
  }
})

test('a pill shows its entries and its outcome, and its term only if the receiver’s differs', async () => {
  const steps = `timeout: N-1, drain, isolate: N-3, request: {node: N-1, command: set x 1}, drain, heal,
    timeout: N-2, drop: {from: N-2, to: N-3}, deliver: {from: N-2, to: N-1}, deliver: {from: N-1, to: N-2},
    deliver: {from: N-2, to: N-1}, deliver: {from: N-2, to: N-3}`
  const { journal } = await playScenario(`title: Pills\nsteps: [${steps}]\n`)
  /** @param {number} cursor */
  const labelsAt = cursor => {
    const scene = layoutCluster({ journal, cursor }, layoutRing({ ...VIEWS[2], nodes: 3 }), estimateTextWidth)
    return placePills(scene, { now: 0, reducedMotion: true }).pills.map(
      ({ label, flight }) =>
        `${flight.messages[0].message.to} ${label.term} ${label.outcome}${label.entries.map(chip => chip.text)}`,
    )
  }
  const [first] = journal
    .events()
    .filter(event => event.kind === 'handle')
    .slice(-2)
  assert.deepEqual(labelsAt(first.seq - 1).sort(), ['1 -1 #3', '3 2 #3'])
  assert.deepEqual(labelsAt(journal.length).sort(), ['2 -1 rejected', '2 -1 success'])
})
