// Tests that two compared diagrams fold their heartbeats alike.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { listUnfoldedRounds } from '../../static/js/diagram/compared-rounds.js'
import { layoutDiagram } from '../../static/js/diagram/layout.js'
import { selectAlignedExcerpts } from '../../static/js/export/excerpt.js'
import { alignCursor } from '../../static/js/model/comparison/alignment.js'
import { findFirstDifference } from '../../static/js/model/comparison/divergence.js'
import { playScenario } from './journals.js'

/** Plays the cluster of a first visit, with `steps` while the replies to an idle heartbeat are in flight. @param {string[]} steps */
async function playRun(...steps) {
  const list = ['wait: 337', ...steps, 'wait: 300'].join(', ')
  const { journal } = await playScenario(`title: A run\nnodes: 5\nseed: 3\ntimers: {mode: running}\nsteps: [${list}]`)
  return { journal, shifts: [], violations: [] }
}

const idle = await playRun()

for (const step of ['request: {node: N-3, command: set x 1}', 'drop: {from: N-1, to: N-3}', 'crash: N-2'])
  test(`with "${step}" on one side, both sides draw the same heartbeats, and no reply without its heartbeat`, async () => {
    const runs = [await playRun(step), idle]
    const divergence = findFirstDifference(runs[0].journal, idle.journal)
    const { length } = runs[0].journal
    for (const cursor of [divergence, divergence + 20, divergence + 37, length]) {
      const cursors = [cursor, alignCursor(runs[0], cursor, idle)]
      const sides = runs.map((run, i) => ({ run, options: { cursor: cursors[i], divergence } }))
      const excerpts = selectAlignedExcerpts(/** @type {any} */ (sides), 683)
      const [left, right] = excerpts.map(({ journal, heights }) => {
        const heartbeats = journal.events().filter(event => event.kind === 'heartbeat')
        return heartbeats.map(event => heights.placeOf(event.seq)?.y)
      })
      assert.deepEqual(left, right, `at event ${cursor}`)
      assert.ok(left.filter(y => y === undefined).length >= 4, 'idle rounds should stay folded')
      for (const excerpt of excerpts)
        assert.deepEqual(layoutDiagram({ ...excerpt, marksCursor: true }).origins, [], `at event ${cursor}`)
    }
  })

test('the heartbeats that wait for a paused node stay folded', async () => {
  const { journal } = await playRun('pause: N-1', 'wait: 2000')
  const [rounds] = listUnfoldedRounds([{ journal, cursor: journal.length }, idle])
  assert.ok(rounds.length <= 4, `${rounds.length} rounds`)
})
