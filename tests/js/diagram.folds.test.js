// Tests which events the diagram folds, and how the user expands them.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getRepeatIndex } from '../../static/js/model/history/repeats.js'
import { layoutModel } from './diagrams.js'
import { randomJournals, playScenario } from './journals.js'
import { assertCoverage } from './sample.js'

const { journal } = await playScenario(`
title: An idle leader that is cut off
nodes: 5
steps:
  - timeout: N-1
  - drain
  - timers: running
  - wait: 520
  - isolate: {node: N-1, mode: hold}
  - wait: 110
`)
const heartbeats = journal.events().filter(event => event.kind === 'heartbeat')
const CUT = journal.events().find(event => event.kind === 'network')?.seq ?? assert.fail()
const model = { journal, cursor: CUT }

/** @param {import('./diagrams.js').Layout} layout */
const listStrips = ({ scene }) => scene.folds.filter(fold => !fold.isTick)

test('the first idle round is a tick, and later rounds share a strip', () => {
  const first = layoutModel({ journal, cursor: heartbeats[2].seq - 1 }, 1000)
  assert.equal(first.scene.folds.at(-1)?.isTick, true)
  assert.deepEqual(listStrips(first), [])
  const [strip, ...others] = listStrips(layoutModel(model, 1000))
  assert.deepEqual(others, [])
  assert.match(strip.text, /^9 heartbeat rounds\. Nothing changed in 0\.4 s\.$/)
})

test('a round that is started by hand is not folded', async () => {
  const { journal } = await playScenario(`
title: Heartbeats by hand
steps: [{timeout: N-1}, drain, {repeat: {count: 4, steps: [{heartbeat: N-1}, drain]}}]`)
  assert.deepEqual(layoutModel({ journal, cursor: journal.length }, 1000).scene.folds, [])
})

test('an event that explains an outcome is drawn, and the rounds around it stay folded', () => {
  const { seq } = heartbeats[5]
  const layout = layoutModel({ ...model, explanation: new Set([seq]) }, 1000)
  assert.ok(layout.view.heights.isDrawn(seq))
  assert.equal(listStrips(layout).length, 2)
})

test('the user can expand a fold and collapse it again', () => {
  const collapsed = layoutModel(model, 1000)
  const [strip] = listStrips(collapsed)
  const expanded = layoutModel(model, 1000, [strip])
  const [heading] = listStrips(expanded)
  assert.deepEqual([heading.open, heading.text], [true, strip.text])
  assert.ok(heartbeats.slice(1, 10).every(({ seq }) => expanded.view.heights.isDrawn(seq)))
  assert.deepEqual(layoutModel(model, 1000, [strip, heading]).scene, collapsed.scene)
})

test('heartbeats that a partition holds share one row below the now line', () => {
  const end = { journal, cursor: journal.length }
  const { scene } = layoutModel(end, 1000)
  const summary = scene.folds.find(fold => fold.y > scene.nowY) ?? assert.fail()
  assert.match(summary.text, /^\d+ repeated messages cannot be delivered yet$/)
  assert.equal(layoutModel(end, 1000, [summary]).scene.handles.length, scene.handles.length + parseInt(summary.text))
})

test('only repeats are folded in random runs', async () => {
  let folds = 0
  for (const run of await randomJournals('-runs', '40', '-actions', '120')) {
    const { heights } = layoutModel({ journal: run, cursor: run.length }, 1000).view
    for (const { first, last } of heights.listFolds(1, run.length)) {
      folds++
      for (const event of run.events(first - 1, last))
        assert.ok(event.kind === 'send' || getRepeatIndex(run).has(event.seq), `event ${event.seq}, ${event.kind}`)
    }
  }
  assertCoverage(folds > 10, `${folds} folds`)
})
