// Tests that the key to the logs lists what is drawn, and nothing else.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { buildCommitView } from '../../static/js/cluster/log-cell.js'
import { listLogKey, listTableKey } from '../../static/js/cluster/log-key.js'
import { fitLogTable } from '../../static/js/cluster/log-layout.js'
import { listProgress } from '../../static/js/cluster/log-progress.js'
import { drawSlide } from '../../static/js/export/slide.js'
import { playScenario } from './journals.js'

const ELECTION = 'timeout: N-1, drain, heartbeat: N-1, drain'
const LOST_COMMAND = `${ELECTION}, isolate: N-1, request: {node: N-1, command: set x 1}, timeout: N-2, drain`

/** @param {string} steps */
const play = async steps => (await playScenario(`title: A run\nsteps: [${steps}]\n`)).journal

/** @param {string} steps */
async function listKeyAfter(steps) {
  const journal = await play(steps)
  const nodes = journal.at(journal.length).nodes.slice(1)
  const view = {
    nodes,
    from: 0,
    commits: buildCommitView(journal, journal.length),
    progress: listProgress(journal, journal.length),
  }
  const table = fitLogTable(view, { width: 500, em: 12, measure: text => 7 * text.length, memberStatuses: [] })
  return listTableKey(table, { nodes, isPartial: false }).map(({ text }) => text)
}

test('the key lists the fills and marks of the table', async () => {
  assert.deepEqual(await listKeyAfter('timeout: N-1'), [])
  assert.deepEqual(await listKeyAfter(ELECTION), ['Committed'])
  assert.deepEqual(await listKeyAfter(LOST_COMMAND), [
    'Committed',
    'Committed, node unaware',
    'Not committed',
    'matchIndex',
    'nextIndex',
  ])
})

test('the key leaves out an outline that another one replaces', () => {
  /** @param {Partial<import('../../static/js/cluster/log-layout.js').GridCell>} marks */
  const listSymbols = marks =>
    listLogKey([{ kind: 'empty', ...marks }], { nodes: [], isPartial: false }).map(({ symbol }) => symbol)
  assert.deepEqual(listSymbols({ change: 'gone' }), ['removed', 'changed'])
  assert.deepEqual(listSymbols({ change: 'new', decided: true }), ['decisive'])
  assert.deepEqual(listSymbols({ decided: true, isViolated: true }), ['violated'])
})

test('an image of the logs has a key, and writes indexes and terms as the page does', async () => {
  const { svg } = drawSlide(await play(LOST_COMMAND), { only: 'logs' })
  for (const text of ['#2', 't1', 't2', 'Not committed', 'nextIndex']) assert.ok(svg.includes(`>${text}<`), text)
  assert.ok(!svg.includes('>Snapshot<'))
})
