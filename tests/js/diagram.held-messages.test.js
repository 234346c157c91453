// Tests that a message that a partition holds is drawn waiting at the cut.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { layoutDiagram } from '../../static/js/diagram/layout.js'
import { layoutModel } from './diagrams.js'
import { playScenario } from './journals.js'

/** @import { Point } from '../../static/js/diagram/scene.js' */

const ISOLATE = '{isolate: {node: N-1, mode: hold}}'
const REQUEST = '{request: {node: N-1, command: set x 1}}, drain'
const HEAL = '{heal: {mode: deliver}}'
const DUPLICATE = '{duplicate: {from: N-1, to: N-4}}'

/** In each run, the cut lies between N-1 and N-2. */
const RUNS = {
  'another leader is elected': [ISOLATE, REQUEST, '{timeout: N-2}, drain', HEAL, '{heartbeat: N-2}'],
  'the network is cut twice': [ISOLATE, REQUEST, HEAL, ISOLATE, HEAL],
  'a message is duplicated': [ISOLATE, REQUEST, DUPLICATE, HEAL],
  'the receiver is isolated too': [ISOLATE, '{isolate: {node: N-5, mode: hold}}', REQUEST, HEAL],
}

/** @param {string[]} steps */
const play = steps => playScenario(`title: Held\nnodes: 5\nsteps: [{timeout: N-1}, drain, ${steps.join(', ')}, drain]`)

/**
 * Returns the height at which a line passes a cut, or undefined if it does not.
 * @param {Point[]} points
 * @param {number} cutX
 */
function findCrossing(points, cutX) {
  const beyond = points.findIndex(({ x }) => (x - cutX) * (points[0].x - cutX) < 0)
  if (beyond < 0) return undefined
  const [a, b] = points.slice(beyond - 1)
  return a.y + ((b.y - a.y) * (cutX - a.x)) / (b.x - a.x)
}

for (const [name, steps] of Object.entries(RUNS))
  test(`no arrow crosses the cut or turns back if ${name}`, async () => {
    const { journal } = await play(steps)
    // A change of the network holds the messages in flight one by one, in the events that follow it.
    const settled = journal.events().filter(({ seq }) => journal.event(seq + 1)?.action !== journal.event(seq).action)
    for (const width of [393, 836])
      for (const { seq: cursor } of settled.toReversed()) {
        const { scene, metrics } = layoutModel({ journal, cursor }, width)
        for (const { id, points } of scene.arrows) {
          const where = `message ${id} after event ${cursor} at width ${width}`
          const y = findCrossing(points, metrics.x(1.5)) ?? -1
          assert.ok(!scene.partitions.some(({ from, to }) => from < y && y < to), `${where} crosses the cut`)
          const directions = points.slice(1).map(({ x }, i) => Math.sign(x - points[i].x))
          assert.ok(!directions.includes(1) || !directions.includes(-1), `${where} turns back`)
        }
      }
  })

test('a held message that is dropped when the network heals ends at the cut', async () => {
  const { journal } = await play([ISOLATE, REQUEST, 'heal'])
  const { scene, metrics } = layoutModel({ journal, cursor: journal.length }, 836)
  const ends = scene.arrows.filter(({ status }) => status === 'lost').map(({ points }) => points.at(-1)?.x)
  assert.deepEqual(ends, Array(4).fill(metrics.x(1.5)))
})

test('a line leads to the mark of each held message, even if the rest of its arrow is left out', async () => {
  const { journal } = await play([ISOLATE, REQUEST])
  const { view } = layoutModel({ journal, cursor: journal.length }, 836)
  const { marks, arrows } = layoutDiagram({ ...view, pending: { ...view.pending, targets: [] } })
  const pauses = marks.filter(({ shape }) => shape === 'pause')
  assert.equal(pauses.length, 4)
  for (const { message, x, y } of pauses)
    assert.deepEqual(arrows.find(({ id }) => id === message)?.points.at(-1), { x, y })
})
