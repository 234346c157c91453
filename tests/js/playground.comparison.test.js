// Tests the common time axis of two compared runs, and what a comparison says about their outcomes.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { alignHeights } from '../../static/js/diagram/aligned-heights.js'
import { layoutDiagram } from '../../static/js/diagram/layout.js'
import { Log } from '../../static/js/model/journal/log.js'
import { newestLeader } from '../../static/js/model/quorum/membership.js'
import { alignCursor } from '../../static/js/model/comparison/alignment.js'
import { compareOutcomes, findCursorAfter } from '../../static/js/model/comparison/outcome.js'
import { isClient, LEADER } from '../../static/js/model/journal/types.js'
import { chooseIndexes } from '../../static/js/playground/lane-logs.js'
import { assertReadable, layoutModel } from './diagrams.js'
import { playScenario, randomRuns } from './journals.js'

/** @import { Heights } from '../../static/js/diagram/heights.js' */
/** @import { Journal } from '../../static/js/model/journal/journal.js' */
/** @import { JudgedRun } from '../../static/js/model/comparison/outcome.js' */

/** The width of each diagram on a laptop. */
const WIDTH = 683

/** @param {Journal} journal @returns {JudgedRun} */
const toRun = journal => ({ journal, shifts: [], violations: [] })

/** Plays the same steps with and without some rules. @param {string} source @param {string} rules */
const playBoth = (source, rules) =>
  Promise.all(['', `rules: {${rules}}\n`].map(async line => toRun((await playScenario(line + source)).journal)))

/** @param {JudgedRun[]} runs */
const listVerdicts = runs =>
  compareOutcomes(runs).verdicts.map(({ command, text }) => (command ? `${command} ${text}` : text))

const REJOIN = `title: A node rejoins
nodes: 5
seed: 3
timers: {mode: running}
steps: [{wait: 700}, {isolate: N-1}, {wait: 1500}, heal, {wait: 1500}]`
const rejoin = await playBoth(REJOIN, 'preVote: true')

const journals = (await randomRuns('-runs', '60', '-actions', '90')).map(({ journal }) => journal)
const pairs = [rejoin, ...journals.slice(1).map((journal, i) => [toRun(journals[i]), toRun(journal)])]

/** @param {Journal} journal @param {number} seq */
const timeOf = (journal, seq) => journal.event(seq)?.t ?? 0

test('a cursor corresponds to the same time in the other run', () => {
  for (const [i, [from, to]] of pairs.entries())
    for (let cursor = 1; cursor <= from.journal.length; cursor += 7) {
      const [time, seq] = [timeOf(from.journal, cursor), alignCursor(from, cursor, to)]
      assert.ok(timeOf(to.journal, seq) <= time, `pair ${i}, cursor ${cursor}`)
      assert.ok(seq === to.journal.length || timeOf(to.journal, seq + 1) >= time, `pair ${i}, cursor ${cursor}`)
    }
})

/** Lays out both runs on one axis. @param {JudgedRun[]} runs */
function layoutPair(runs) {
  const own = runs.map(({ journal }) => layoutModel({ journal, cursor: journal.length }, WIDTH))
  const aligned = alignHeights(
    runs,
    own.map(({ view }) => /** @type {Heights} */ (view.heights)),
  )
  return own.map(({ m, view }, side) => {
    const heights = aligned[side]
    const { journal } = runs[side]
    const marks = heights
      .listDrawn(1, journal.length)
      .map(seq => ({ seq, time: timeOf(journal, seq), y: heights.yOf(seq) }))
    return { m, view, marks, scene: layoutDiagram({ ...view, heights }) }
  })
}

test('no mark is above an earlier mark of either run, and both diagrams stay readable', () => {
  for (const [i, runs] of pairs.entries()) {
    const sides = layoutPair(runs)
    const marks = sides.flatMap(side => side.marks).sort((a, b) => a.time - b.time || a.y - b.y)
    marks.slice(1).forEach((mark, j) => assert.ok(mark.y >= marks[j].y, `pair ${i}, event ${mark.seq}`))
    for (const side of sides) assertReadable(side, `pair ${i}`)
  }
})

test('the same action is level in both runs', () => {
  const [plain, preVote] = layoutPair(rejoin).map(({ marks }, side) =>
    marks.filter(({ seq }) => rejoin[side].journal.event(seq).net).map(({ y }) => y),
  )
  assert.equal(plain.length, 2)
  assert.deepEqual(plain, preVote)
})

test('a comparison with pre-vote opens at the disruption, not at the first difference', () => {
  const [plain, preVote] = rejoin
  assert.deepEqual(listVerdicts(rejoin), ['A leader is elected twice, last in term 8', 'N-3 stays leader in term 1'])
  const runs = [preVote, plain]
  const cursor = findCursorAfter(runs, compareOutcomes(runs).decisive ?? assert.fail())
  assert.equal(newestLeader(plain.journal.at(alignCursor(preVote, cursor, plain)))?.term, 8)
  assert.ok(timeOf(preVote.journal, cursor) < 2600, 'the cursor should be soon after the network heals')
})

test('a committed command that one run replaces is the outcome', async () => {
  const source = `title: Why voters compare logs
timers: {mode: running}
seed: 19
steps:
  - timeout: N-1
  - wait: 76
  - request: {node: N-1, command: set x 1}
  - timed: {until: {sent: AppendEntries}}
  - drop: {from: N-1, to: N-3, all: true}
  - timed: {until: responded}
  - crash: N-1
  - wait: 231`
  const [safe, unsafe] = await playBoth(source, 'voteComparesLogs: false')
  const elected = unsafe.journal
    .events()
    .findLast(e => e.c?.some(([field, value]) => field === 'role' && value === LEADER))
  unsafe.violations = [{ invariant: 'Leader Completeness', event: elected?.n ?? 0 }]
  assert.deepEqual(listVerdicts([safe, unsafe]), ['set x 1 survives', 'set x 1 is overwritten'])
  assert.equal(compareOutcomes([safe, unsafe]).logIndex, 2)
  const beforeOverwrite = { ...unsafe, journal: unsafe.journal.prefix(elected?.n ?? 0) }
  assert.deepEqual(listVerdicts([safe, beforeOverwrite]), ['No violation found', 'Violates Leader Completeness'])
  assert.equal(listVerdicts([toRun(safe.journal.prefix(10)), unsafe])[0], 'No violation found')
})

/** Measures a run through an event from its states, without the code that is tested. @param {Journal} journal @param {number} end */
function measure(journal, end) {
  const events = journal.events(0, end)
  const states = events.map(({ n }) => journal.at(n).nodes.map(({ role, term }) => ({ role, term })))
  const wins = events.filter(
    ({ n, at = 0 }) => states[n - 1][at]?.role === LEADER && states[n - 2]?.[at]?.role !== LEADER,
  )
  const results = events.filter(
    ({ k, at = 0, m = 0 }) => k === 'handle' && isClient(at) && journal.message(m).message.st === 'result',
  )
  return {
    wins: wins.map(({ n, at = 0 }) => `N-${at} ${states[n - 1][at].term}`),
    requests: new Set(results.map(({ m = 0 }) => journal.message(m).message.s)).size,
    leader: `N-${newestLeader(journal.at(end))?.id ?? 0}`,
    term: states.reduce((max, nodes) => Math.max(max, ...nodes.map(({ term }) => term)), 0),
  }
}

/** @type {[RegExp, (facts: ReturnType<typeof measure>, ...parts: string[]) => boolean][]} */
const CLAIMS = [
  [/^No leader is elected$/, ({ wins }) => wins.length === 0],
  [
    /^(N-\d+) stays leader in term (\d+)$/,
    ({ wins, leader }, node, term) => String(wins) === `${node} ${term}` && leader === node,
  ],
  [/^Only (N-\d+) is elected$/, ({ wins }, node) => wins.length === 1 && wins[0].startsWith(`${node} `)],
  [
    /^A leader is elected (?:twice|(\d+) times), last in term (\d+)$/,
    ({ wins }, count = '2', term) => wins[Number(count) - 1].endsWith(` ${term}`) && wins.length === Number(count),
  ],
  [/^(?:No|(\d+)) requests? completes?$/, ({ requests }, count = '0') => requests === Number(count)],
  [/^(N-\d+) is the leader$/, ({ leader }, node) => leader === node],
  [/^There is no leader$/, ({ leader }) => leader === 'N-0'],
  [/^The highest term is (\d+)$/, (facts, term) => facts.term === Number(term)],
]

test('every verdict is true of its run', () => {
  const reached = new Set()
  for (const [i, runs] of pairs.entries())
    for (const [side, verdict] of listVerdicts(runs).entries()) {
      const { journal } = runs[side]
      const [, text, time = 'Infinity'] = /^(.*?)(?: \(as of ([\d,]+) ms\))?$/.exec(verdict) ?? assert.fail()
      const end = journal.events().findLast(({ t = 0 }) => t <= Number(time.replaceAll(',', '')))?.n ?? 0
      const claim = CLAIMS.find(([pattern]) => pattern.test(text)) ?? assert.fail(`no claim for: ${text}`)
      assert.ok(claim[1](measure(journal, end), ...(claim[0].exec(text) ?? []).slice(1)), `pair ${i}: ${verdict}`)
      reached.add(claim)
    }
  assert.equal(reached.size, CLAIMS.length, 'the runs should reach every sentence')
})

test('the logs below the lifelines show the marked entry, or else a conflict, or else their ends', () => {
  /** @param {string} terms */
  const toLog = terms => new Log([...terms].map(term => [Number(term), 0, 'set x 1']))
  assert.deepEqual(chooseIndexes(['111111', '1111'].map(toLog)), [4, 5, 6])
  assert.deepEqual(chooseIndexes(['111111', '1122'].map(toLog)), [2, 3, 4])
  assert.deepEqual(chooseIndexes(['111111', '1122'].map(toLog), 1), [1, 2, 3])
  assert.deepEqual(chooseIndexes(['', ''].map(toLog)), [])
})
