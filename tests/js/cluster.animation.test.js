// Tests the message animations of the cluster view and the queue that delays renders until messages arrive.
import { test } from 'node:test'
import assert from 'node:assert/strict'
import { groupPendingMessages } from '../../static/js/cluster/flights.js'
import { RenderQueue } from '../../static/js/cluster/render-queue.js'
import { planMessageAnimations } from '../../static/js/cluster/moves.js'
import { playScenario } from './journals.js'

const { journal } = await playScenario(`
title: A vote, a lost request, and another
nodes: 3
steps:
  - timeout: N-1
  - deliver: {from: N-1, to: N-2}
  - drop: {from: N-1, to: N-3}
  - deliver: {from: N-2, to: N-1}
`)

/**
 * Returns the sequence number of the first event of the given kind, optionally at a specific node.
 * @param {string} kind
 * @param {number} [at]
 */
const findEvent = (kind, at) => {
  const found = journal.events().find(event => event.kind === kind && (!at || event.node === at))
  assert.ok(found, kind)
  return found.seq
}

/**
 * Returns the flights after event `n`, at fake positions that depend on the message ID and shift slightly with each
 * event.
 * @param {number} n
 */
const placedFlights = n =>
  groupPendingMessages(journal, journal.at(n)).map(flight => ({
    flight,
    x: 100 * flight.messages[0].message.id,
    y: n / 100,
  }))

/**
 * @param {number} from  The event at which the cursor starts.
 * @param {number} to
 * @param {Partial<import('../../static/js/cluster/moves.js').CursorChange>} [overrides]
 */
const planBetween = (from, to, overrides) =>
  planMessageAnimations(
    { journal, from, to, timeIsRunning: false, ...overrides },
    placedFlights(from),
    placedFlights(to),
  )

/**
 * @param {import('../../static/js/cluster/moves.js').AnimationPlan} plan
 * @returns {string[]} a description of each move, such as "arrives at 2, 0 to 250 ms"
 */
const describeMoves = ({ moves }) =>
  moves.map(({ kind, node, delay, duration }) => `${kind} at ${node}, ${delay} to ${delay + duration} ms`)

const [timedOut, voted, dropped, elected] = [
  findEvent('timeout'),
  findEvent('handle', 2),
  findEvent('drop'),
  findEvent('handle', 1),
]

test('a message flies to its receiver, and the reply leaves after it arrives', () => {
  const request = journal.event(voted).messageId
  const step = planBetween(voted - 1, voted)
  assert.deepEqual(describeMoves(step), ['arrives at 2, 0 to 250 ms', 'leaves at 2, 250 to 500 ms'])
  assert.equal(step.moves[0].id, request)
})

test('stepping backward unsends the reply and restores the request', () => {
  assert.deepEqual(describeMoves(planBetween(voted, voted - 1)), [
    'unsent at 2, 0 to 160 ms',
    'returns at 2, 0 to 160 ms',
  ])
})

test('a dropped message falls, and a message sent on a timeout leaves immediately', () => {
  assert.deepEqual(describeMoves(planBetween(dropped - 1, dropped)), ['falls at 0, 0 to 200 ms'])
  assert.deepEqual(describeMoves(planBetween(timedOut - 1, timedOut)), [
    'leaves at 1, 0 to 250 ms',
    'leaves at 1, 0 to 250 ms',
  ])
})

test('nothing is animated when the cursor skips several events or does not move', () => {
  assert.deepEqual(planBetween(timedOut, elected), { crossfade: true, moves: [] })
  assert.deepEqual(planBetween(elected, elected), { crossfade: false, moves: [] })
})

test('only arrivals are animated during timed playback', () => {
  assert.deepEqual(describeMoves(planBetween(voted - 1, voted, { timeIsRunning: true })), ['arrives at 2, 0 to 120 ms'])
})

test('a repositioned message slides from its old position', () => {
  const before = placedFlights(dropped)
  const after = before.map(placed => ({ ...placed, x: placed.x + 30, y: placed.y + 40 }))
  const { moves } = planMessageAnimations(
    { journal, from: dropped - 1, to: dropped, timeIsRunning: false },
    before,
    after,
  )
  assert.deepEqual(
    moves.map(({ kind, offset }) => [kind, offset]),
    [['shifts', [-30, -40]]],
  )
})

/** Creates a promise that stands for an arrival animation, and a function that resolves it. */
function fakeArrival() {
  let arrive = () => {}
  const arrived = new Promise((/** @type {(done?: undefined) => void} */ done) => (arrive = done))
  return { arrived, arrive: () => (arrive(), new Promise(setImmediate)) }
}

test('a render waits for its own arrivals and for all earlier ones', async () => {
  /** @type {string[]} */
  const shown = []
  const queue = new RenderQueue()
  queue.add(() => shown.push('no votes'), [])
  assert.deepEqual(shown.splice(0), ['no votes'], 'a render with no arrivals runs immediately')
  const [first, second] = [fakeArrival(), fakeArrival()]
  queue.add(() => shown.push('one vote'), [first.arrived])
  queue.add(() => shown.push('two votes'), [second.arrived])
  queue.add(() => shown.push('two votes, and a crash'), [])
  await second.arrive()
  assert.deepEqual(shown.splice(0), [])
  await first.arrive()
  assert.deepEqual(shown.splice(0), ['two votes, and a crash'])
})

test('flushing the queue runs a pending render immediately', async () => {
  /** @type {string[]} */
  const shown = []
  const queue = new RenderQueue()
  const { arrived, arrive } = fakeArrival()
  queue.add(() => shown.push('one vote'), [arrived])
  queue.flush()
  assert.deepEqual(shown, ['one vote'])
  await arrive()
  assert.deepEqual(shown, ['one vote'], 'the render does not run twice')
})
