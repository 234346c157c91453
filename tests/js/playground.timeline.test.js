// Tests the geometry of the timeline.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { LEADER } from '../../static/js/model/journal/types.js'
import { TimelineLayout } from '../../static/js/playground/timeline-layout.js'
import { playScenario, randomJournals } from './journals.js'

/** @param {string} steps */
async function layOut(steps) {
  const { journal } = await playScenario(`title: A timeline\nsteps: [${steps}]`)
  /** @param {string} kind */
  const find = kind => journal.events().flatMap(event => (event.kind === kind ? [event.seq] : []))
  return { journal, find, layout: new TimelineLayout(journal, 3, journal.length) }
}

test('a manual run gives every step the same width, and shows who leads', async () => {
  const { layout, find, journal } = await layOut('{timeout: N-1}, drain, {crash: N-1}, {timeout: N-2}, drain')
  const periods = layout.listPeriods()
  assert.deepEqual(
    periods.map(period => period.term),
    [0, 1, 0, 2],
  )
  assert.equal(periods[2].left, layout.startOf(find('crash')[0]))
  const positions = [...new Set(journal.events().map(event => layout.positionOf(event.seq)))]
  positions.forEach((position, i) => assert.ok(Math.abs(position - (100 * i) / (positions.length - 1)) < 1e-9))
})

test('if the steps are numbered, a crash, a term and a partition begin at the number of their own step', async () => {
  const { find, journal } = await layOut('{timeout: N-1}, drain, {crash: N-1}, {isolate: N-2}, {timeout: N-2}')
  const layout = new TimelineLayout(journal, 3, journal.length, true)
  const [crash] = find('crash')
  assert.equal(layout.startOf(crash), layout.positionOf(crash))
  assert.equal(layout.listPeriods()[2].left, layout.positionOf(crash))
  assert.equal(layout.listPartitions()[0].left, layout.positionOf(find('network')[0]))
})

test('a timed run is drawn by time, and an action during a pause still has a width', async () => {
  const { layout, find } = await layOut('{timers: running}, {wait: 3000}, {crash: leader}, {wait: 1000}')
  const [crash] = find('crash')
  assert.ok(Math.abs(layout.positionOf(crash) - 75) < 1.5)
  assert.ok(layout.positionOf(crash) - layout.startOf(crash) > 0.9)
})

test('the numbers of periods and marks are limited however many there are', async () => {
  const { layout, find } = await layOut(
    '{repeat: {count: 400, steps: [{timeout: N-1}, drain, {crash: N-1}, {restart: N-1}]}}',
  )
  const periods = layout.listPeriods()
  assert.ok(periods.length > 100 && periods.length <= 134)
  periods.forEach(({ left }, i) => assert.equal(left, periods[i - 1]?.right ?? 0))
  assert.equal(periods.at(-1)?.right, 100)
  const marks = layout.sampleMarks(find('crash'))
  assert.ok(marks.length > 50 && marks.length <= 134)
})

test('in random runs, a position leads back to its event, and a period names the term of the newest leader', async () => {
  for (const journal of await randomJournals('-runs', '20', '-actions', '60')) {
    const layout = new TimelineLayout(journal, journal.initialNodeCount, journal.length)
    for (let seq = journal.length; layout.positionOf(seq) > 0; seq -= 7)
      assert.equal(layout.positionOf(layout.eventAt(layout.positionOf(seq))), layout.positionOf(seq))
    for (const { term, left, right } of layout.listPeriods().filter(period => period.right - period.left > 2)) {
      const seq = layout.eventAt((left + right) / 2)
      if (layout.positionOf(seq) <= left + 0.75 || layout.positionOf(seq) >= right) continue
      const leaders = journal.at(seq).nodes.filter(node => node.up && node.role === LEADER)
      assert.equal(term, Math.max(0, ...leaders.map(node => node.term)))
    }
  }
})

test('a partition is marked from the first cut until the last link is restored', async () => {
  const { layout, find } = await layOut(
    '{timeout: N-1}, {isolate: N-2}, {cut: {from: N-1, to: N-3}}, {rejoin: N-2}, heal, drain, {partition: [N-1]}, {timeout: N-2}',
  )
  const [isolate, , , heal, partition] = find('network')
  assert.deepEqual(layout.listPartitions(), [
    { left: layout.startOf(isolate), right: layout.startOf(heal) },
    { left: layout.startOf(partition), right: 100 },
  ])
})

test('the number of partitions is limited however many there are', async () => {
  const { layout } = await layOut('{repeat: {count: 400, steps: [{isolate: N-1}, heal]}}')
  const { length } = layout.listPartitions()
  assert.ok(length > 50 && length <= 135)
})

test('in random runs, every event with a cut link is marked, and no event far from one is', async () => {
  for (const journal of await randomJournals('-runs', '20', '-actions', '60')) {
    const layout = new TimelineLayout(journal, journal.initialNodeCount, journal.length)
    const partitions = layout.listPartitions()
    for (let seq = 1; seq <= journal.length; seq++) {
      const isCut = journal.at(seq).links.some(Boolean)
      const position = layout.positionOf(seq)
      assert.equal(layout.isPartitionedAt(seq), isCut)
      if (isCut) assert.ok(partitions.some(({ left, right }) => left <= position && position <= right))
      else assert.ok(!partitions.some(({ left, right }) => left + 0.75 < position && position < right))
    }
  }
})
