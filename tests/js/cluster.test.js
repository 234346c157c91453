// Tests the contents of the cluster view: message positions, tallies, partition barriers and timers.
import { test } from 'node:test'
import assert from 'node:assert/strict'
import { computeTimers, remainingTime } from '../../static/js/model/history/election-timers.js'
import { groupPendingMessages, travelFraction } from '../../static/js/cluster/flights.js'
import { findHighlightedNodes } from '../../static/js/cluster/node-buttons.js'
import { buildRemarks } from '../../static/js/cluster/annotations.js'
import { layoutCluster } from '../../static/js/cluster/cluster-scene.js'
import { sampleCurve } from '../../static/js/cluster/curves.js'
import { layoutRing, timerLegendBox } from '../../static/js/cluster/ring-layout.js'
import { analyzePartition, findBarrierCrossing, layoutBarriers } from '../../static/js/cluster/barriers.js'
import { computeTallies, describeTally, formatTallyTitle } from '../../static/js/cluster/tallies.js'
import { playScenario } from './journals.js'

/** A manually driven run in which two of four nodes become candidates and then N-4 is isolated. */
const manualRun = await playScenario(`
title: Two candidates
nodes: 4
sections:
  - title: The votes are split
    steps:
      - timeout: N-1
      - timeout: N-2
      - deliver: {from: N-1, to: N-3}
      - deliver: {from: N-2, to: N-3}
      - deliver: {from: N-3, to: N-1}
  - title: N-4 is isolated
    steps:
      - isolate: {node: N-4, mode: hold}
`)

/** A timed run in which a leader is elected and sends heartbeats. */
const timedRun = await playScenario(`
title: A leader
nodes: 3
timers: {mode: running, electionTimeout: 150-300, heartbeatInterval: 50}
network: {latency: 10}
seed: 3
sections:
  - title: Heartbeats
    steps:
      - timed: {until: elected, count: 1000}
      - wait: 5
`)

/**
 * @param {{journal: import('../../static/js/model/journal/journal.js').Journal}} run
 * @param {string} title  The title of a section.
 * @returns {number} the sequence number of the section's last event
 */
const sectionEnd = ({ journal }, title) => {
  const sections = journal.events().filter(event => event.kind === 'section')
  const next = sections[sections.findIndex(event => event.text === title) + 1]
  return next ? next.seq - 1 : journal.length
}

/** @param {{id: number, state: string}[]} pips */
const formatPips = pips => pips.map(({ id, state }) => `${id} ${state}`)

test('each candidate’s tally shows granted, in-flight, missing and rejected votes', () => {
  const { journal } = manualRun
  const tallies = computeTallies(journal, journal.at(sectionEnd(manualRun, 'The votes are split')))
  assert.deepEqual(
    tallies.map(({ node, needed, count, pips }) => ({ node, needed, count, pips: formatPips(pips) })),
    [
      { node: 1, needed: 3, count: 2, pips: ['1 yes', '3 yes', '2 pending', '4 pending'] },
      { node: 2, needed: 3, count: 1, pips: ['2 yes', '1 pending', '4 pending', '3 noInFlight'] },
    ],
  )
  assert.equal(
    describeTally(tallies[1]),
    'N-2, term 1, votes: 1 of 4, needs 3. yes: N-2; no reply yet: N-1 and N-4; no, in flight: N-3.',
  )
})

/** Describes the tallies at the end of a scenario. @param {string} steps @param {string} [header] */
async function describeLastTallies(steps, header = '') {
  const { journal } = await playScenario(`title: T\n${header}\nsteps: [${steps}]\n`)
  return computeTallies(journal, journal.at(journal.length)).map(describeTally)
}

test('a candidate’s tally ignores rejections from an earlier term', async () => {
  const split = 'timeout: N-1, timeout: N-2, timeout: N-3, deliver: {type: RequestVote, all: true}'
  const [tally] = await describeLastTallies(`${split}, timeout: N-1`)
  assert.equal(tally, 'N-1, term 2, votes: 1 of 3, needs 2. yes: N-1; no reply yet: N-2 and N-3.')
})

test('a pre-candidate’s tally ignores pre-votes for an earlier term', async () => {
  const steps = 'timeout: N-1, deliver: {to: N-2}, deliver: {to: N-3}, deliver: {from: N-2, to: N-1}, timeout: N-1'
  assert.deepEqual(await describeLastTallies(steps, 'rules: {preVote: true}'), [
    'N-1, term 1, pre-votes: 1 of 3, needs 2. yes: N-1; no reply yet: N-2 and N-3.',
  ])
})

test('a leader’s tally ignores acknowledgments from an earlier term', async () => {
  const steps = `timeout: N-1, drain, request: {node: N-1, command: set x 1}, deliver: {to: N-2}, drop: {to: N-3},
    crash: N-1, restart: N-1, timeout: N-1, deliver: {to: N-3}, deliver: {from: N-3, to: N-1},
    deliver: {to: N-3}, deliver: {from: N-3, to: N-1}`
  assert.deepEqual(await describeLastTallies(steps, 'rules: {leaderNoOp: false}'), [
    'N-1, term 2, entry 1: on 1 of 3, needs 2. yes: N-1; not acknowledged yet: N-2 and N-3.',
  ])
})

test('a winner’s tally does not call a late vote missing', async () => {
  const steps = 'timeout: N-1, deliver: {type: RequestVote, all: true}, deliver: {type: RequestVoteReply, all: true}'
  assert.deepEqual(await describeLastTallies(steps), [
    'N-1, term 1, votes: 2 of 3, a majority. yes: N-1 and N-2; no reply before the win: N-3.',
  ])
})

test('a tally’s title states the count in plain words', () => {
  const { journal } = manualRun
  const tallies = computeTallies(journal, journal.at(sectionEnd(manualRun, 'The votes are split')))
  assert.deepEqual(tallies.map(formatTallyTitle), ['N-1 has 2 of 4 votes', 'N-2 has 1 of 4 votes'])
})

test('a replication tally agrees with the logs, and names its leader if there are two', async () => {
  const run = await playScenario(`
title: Replication
nodes: 5
sections:
  - title: Stored
    steps:
      - timeout: N-1
      - drain
      - partition: [[N-1, N-2], [N-3, N-4, N-5]]
      - request: {node: N-1, command: set x 2}
      - deliver: {from: N-1, to: N-2}
  - title: Acknowledged
    steps: [drain]
  - title: Two leaders
    steps: [{timeout: N-3}, drain]
`)
  const talliesAfter = (/** @type {string} */ title) =>
    computeTallies(run.journal, run.journal.at(sectionEnd(run, title)))
  assert.deepEqual(['Stored', 'Acknowledged', 'Two leaders'].flatMap(talliesAfter).map(formatTallyTitle), [
    'Entry 2 is confirmed on 1 of 5 nodes',
    'Entry 2 is on 2 of 5 nodes',
    'N-1’s entry 2 is on 2 of 5 nodes',
  ])
})

test('a leader’s vote tally ends when a follower replies to its AppendEntries', async () => {
  const { journal } = await playScenario(`
title: A rejection
steps:
  - timeout: N-1
  - drain: {until: {elected: N-1}}
  - crash: N-1
  - drop: {from: N-1, all: true}
  - restart: N-1
  - timeout: N-1
  - drain: {until: {elected: N-1}}
  - deliver: {from: N-1, to: N-2, type: AppendEntries}
  - deliver: {from: N-2, to: N-1, type: AppendEntriesReply}
`)
  assert.deepEqual(computeTallies(journal, journal.at(journal.length)).map(formatTallyTitle), [
    'Entry 2 is on 1 of 3 nodes',
  ])
  const [tally] = computeTallies(journal, journal.at(journal.length))
  assert.match(describeTally(tally), /not acknowledged yet: N-2 and N-3/, 'N-2 has replied, with a rejection')
})

test('in manual mode, messages wait at their receiver or at the partition', () => {
  const { journal } = manualRun
  const locations = groupPendingMessages(journal, journal.at(journal.length)).map(flight => {
    const { message } = flight.messages[0]
    return `${message.from} to ${message.to}: ${flight.location}, ${travelFraction(flight, 0, false)}`
  })
  assert.deepEqual(locations.sort(), [
    '1 to 2: atReceiver, 1',
    '1 to 4: atPartition, 1',
    '2 to 1: atReceiver, 1',
    '2 to 4: atPartition, 1',
    '3 to 2: atReceiver, 1',
  ])
})

test('a partition drops messages at its line, and the client waits until it gets a response', async () => {
  const { journal } = await playScenario(`
title: A stale leader
nodes: 5
sections:
  - title: Waiting
    steps:
      - timeout: N-1
      - drain
      - partition: [[N-1, N-2], [N-3, N-4, N-5]]
      - request: {node: N-1, command: set x 2}
  - title: Answered
    steps:
      - heal
      - drain
      - heartbeat: N-1
      - drain
      - heartbeat: N-1
`)
  const ring = layoutRing({ width: 540, height: 556, nodes: 5, topNodes: [1, 2] })
  /** @param {string} title */
  const sceneAfter = title => layoutCluster({ journal, cursor: sectionEnd({ journal }, title) }, ring, () => 50)
  const { drops, barriers, waits, annotations } = sceneAfter('Waiting')
  assert.deepEqual(
    drops.map(({ curve }) => Math.round(curve[2][1])),
    Array(3).fill(Math.round(barriers[0].line[0][1])),
  )
  assert.deepEqual([waits.length, annotations.map(({ text }) => text)], [1, ['Waiting']])
  const answered = sceneAfter('Answered')
  assert.deepEqual([answered.drops, answered.waits, answered.clients], [[], [], []])
})

test('no client’s line or barrier crosses the election timer’s legend', async () => {
  const { journal } = await playScenario(`title: Waiting
timers: {mode: running}
steps:
  - timeout: N-3
  - drain: {until: {elected: N-3}}
  - request: {node: N-3, command: set x 1}
  - drain: {nodes: [N-3]}
  - partition: [[N-1, N-2], [N-3]]
`)
  let shown = 0
  for (const [width, height] of [
    [399, 240],
    [399, 310],
    [399, 400],
    [540, 460],
    [700, 440],
  ])
    for (let cursor = 1; cursor <= journal.length; cursor++) {
      const ring = layoutRing({ width, height, nodes: 3 })
      const { waits, barriers, hasTimerLegend } = layoutCluster({ journal, cursor }, ring, () => 50)
      if (!hasTimerLegend) continue
      shown++
      const { x, y, width: boxWidth, height: boxHeight } = timerLegendBox(ring)
      const crosses = waits
        .flatMap(curve => sampleCurve(curve, 100))
        .some(point => Math.abs(point[0] - x) < boxWidth / 2 && Math.abs(point[1] - y) < boxHeight / 2)
      assert.ok(!crosses, `a client’s line at event ${cursor} and height ${height}`)
      const crossing = findBarrierCrossing(barriers, [x - boxWidth / 2, y], [x + boxWidth / 2, y])
      assert.ok(!(crossing < 1), `a barrier at event ${cursor} and height ${height}`)
    }
  assert.ok(shown > 0)
})

test('a barrier separates an isolated node and blocks paths to it', () => {
  const { journal } = manualRun
  const state = journal.at(journal.length)
  const ring = layoutRing({ width: 600, height: 400, nodes: 4 })
  const sides = analyzePartition(state)
  const barriers = layoutBarriers(ring, sides)
  assert.deepEqual(
    barriers.map(barrier => barrier.nodes),
    [[4]],
  )
  assert.deepEqual(sides.cuts, [])
  /** @param {number} id @returns {[number, number]} */
  const at = id => [ring.nodes[id - 1].x, ring.nodes[id - 1].y]
  assert.ok(findBarrierCrossing(barriers, at(1), at(4)) < 1)
  assert.equal(findBarrierCrossing(barriers, at(1), at(3)), 1)
  const remarks = buildRemarks(journal, state, sides, new Set([1, 2]))
  assert.deepEqual(
    remarks.map(all => all.map(remark => remark.text)),
    [[], ['candidate'], ['candidate'], ['voted for N-1'], ['partitioned']],
  )
})

test('an in-flight message follows virtual time, or stays halfway until it has almost arrived with reduced motion', () => {
  const { journal } = timedRun
  const flight = groupPendingMessages(journal, journal.at(journal.length)).find(
    candidate => candidate.location === 'inTransit',
  )
  assert.ok(flight)
  const { sent, due } = flight
  assert.equal(due - sent, 10)
  assert.deepEqual(
    [sent, sent + 5, due, due + 3].map(now => travelFraction(flight, now, false)),
    [0, 0.5, 1, 1],
  )
  assert.deepEqual(
    [sent, sent + 7, sent + 8, due].map(now => travelFraction(flight, now, true)),
    [0.5, 0.5, 1, 1],
  )
})

test('a timer reports its randomized timeout and the time remaining', () => {
  const { journal, config } = timedRun
  const state = journal.at(journal.length)
  const timers = computeTimers(journal, state, config)
  state.nodes.slice(1).forEach(({ id, role, electionDue }) => {
    const timer = timers[id]
    if (role === 3) return assert.equal(timer, null)
    assert.ok(timer)
    assert.ok(timer.timeout >= 150 && timer.timeout <= 300, `${timer.timeout} ms`)
    assert.equal(remainingTime(timer, electionDue - 40), 40)
    assert.equal(remainingTime(timer, electionDue + 1), 0)
  })
  assert.ok(computeTimers(manualRun.journal, manualRun.journal.at(20), manualRun.config).every(timer => timer === null))
})

test('a node stays highlighted while its caption is shown', () => {
  const { journal } = manualRun
  const first = journal.events().find(event => event.kind === 'timeout')?.seq ?? 0
  /** @param {number} cursor */
  const highlighted = cursor => [...findHighlightedNodes({ journal, cursor, hasCaption: true })]
  assert.deepEqual(highlighted(4), [])
  assert.deepEqual(highlighted(first), [1])
  assert.deepEqual(highlighted(first + 2), [1])
  assert.equal(findHighlightedNodes({ journal, cursor: first }).size, 0, 'no caption is shown')
})
