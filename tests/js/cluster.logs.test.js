// Tests the log table: column selection, cell contents, and the matchIndex and nextIndex markers.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findDivergenceIndex, selectColumns } from '../../static/js/cluster/log-columns.js'
import {
  DECISIVE_INDEX_ARGS,
  computeLogChange,
  findDecisiveEntries,
  findExplanationEntries,
} from '../../static/js/cluster/log-events.js'
import { fitLogTable, layoutLogTable } from '../../static/js/cluster/log-layout.js'
import { Log } from '../../static/js/model/log.js'
import { NOTES } from '../../static/js/model/schema.js'
import { LEADER } from '../../static/js/model/types.js'
import { playScenario } from './journals.js'
import { makeCluster, makeLog } from './states.js'

/** @typedef {import('../../static/js/model/types.js').NodeState} NodeState */

/**
 * Creates a log whose entries all have term 1.
 * @param {number} length
 * @param {number} [covered]  The number of entries that a snapshot replaces.
 */
function uniformLog(length, covered = 0) {
  const all = makeLog(...new Array(length).fill(1))
  all.compact(covered)
  all.snapshotTerm = covered && 1
  return all
}

/**
 * Formats the headers of the selected columns.
 * @param {Log[]} logs
 * @param {number} maxColumns
 * @param {number} [from]
 */
const columnHeaders = (logs, maxColumns, from) =>
  selectColumns(logs, maxColumns, from)
    .map(({ from, to, hidden }) => `${hidden ? '…' : ''}${from === to && !hidden ? from : `${from}-${to}`}`)
    .join(' ')

/**
 * Converts a map from node ID to log index into a nextIndex or matchIndex array.
 * @param {Record<number, number>} indexes
 */
const indexArray = indexes => Array.from({ length: 16 }, (_, i) => indexes[i] ?? 0)

/**
 * Lays out the log table of a three-node cluster with enough space for all labels.
 * @param {Record<number, Partial<NodeState>>} overrides
 * @param {Partial<import('../../static/js/cluster/log-layout.js').LogView>} [view]
 */
const tableOf = (overrides, view) =>
  layoutLogTable({
    nodes: makeCluster(3, overrides).nodes.slice(1),
    maxColumns: 9,
    from: 0,
    fit: labels => labels[0],
    ...view,
  })

test('short logs are shown in full, followed by the next index', () => {
  assert.equal(columnHeaders([makeLog(), makeLog()], 5), '1 2 3 4 5')
  assert.equal(columnHeaders([uniformLog(3), uniformLog(1)], 4), '1 2 3 4')
  assert.equal(columnHeaders([uniformLog(9), uniformLog(8)], 20), '1 2 3 4 5 6 7 8 9 10')
})

test('long logs show their end and the index at which they diverge', () => {
  assert.equal(columnHeaders([uniformLog(50), uniformLog(49)], 6), '…1-46 47 48 49 50 51')
  assert.equal(columnHeaders([uniformLog(50), uniformLog(9)], 6), '…1-9 10 …11-47 48 49 50 51')
  assert.equal(
    columnHeaders([uniformLog(50), uniformLog(9)], 4),
    '…1-48 49 50 51',
    'there are too few columns to show the divergence',
  )
  const [member, left] = [uniformLog(50), uniformLog(9)]
  assert.equal(selectColumns([member, left], 6, 0, [member]).length, 6, 'a removed node’s log is ignored')
})

test('columns shift only every few entries as a log grows', () => {
  assert.deepEqual(
    [40, 41, 42, 43].map(length => columnHeaders([uniformLog(length)], 9).split(' ')[1]),
    ['35', '35', '37', '37'],
  )
})

test('earlier entries are shown on request', () => {
  assert.equal(columnHeaders([uniformLog(50)], 5, 20), '…1-19 20 21 22 23 …24-51')
  assert.equal(columnHeaders([uniformLog(50)], 5, 50), '…1-47 48 49 50 51')
})

test('indexes that exist only in snapshots share one column', () => {
  assert.equal(columnHeaders([uniformLog(12, 10), uniformLog(11, 8), makeLog()], 9), '1-8 9 10 11 12 13 14 15')
  assert.equal(columnHeaders([uniformLog(100, 80), uniformLog(100, 90)], 5), '…1-97 98 99 100 101')
})

test('the divergence index is found without reading every entry', () => {
  assert.equal(findDivergenceIndex([uniformLog(5), uniformLog(5)]), 0)
  assert.equal(findDivergenceIndex([makeLog(1, 1, 2, 2), makeLog(1, 1, 1), makeLog(1, 1, 2)]), 3)
  assert.equal(findDivergenceIndex([uniformLog(9, 8), uniformLog(3)]), 4)
  assert.equal(findDivergenceIndex([uniformLog(9, 8), uniformLog(9, 2), makeLog()]), 1)
  const read = /** @type {number[]} */ ([])
  class CountingLog extends Log {
    /** @param {number} index */
    term(index) {
      read.push(index)
      return super.term(index)
    }
  }
  const all = new CountingLog(new Array(100_000).fill([1]))
  assert.equal(findDivergenceIndex([all, makeLog(1, 1, 2)]), 3)
  assert.ok(read.length < 50, `${read.length} entries were read`)
})

test('a cell shows its term and command and has a complete screen reader label', () => {
  const entries = new Log([[1], [1, 1, 'set y 7'], [2, 2, 'N-1 N-2', 'servers']])
  const { rows } = tableOf({ 2: { log: entries, commit: 1, writes: 1, diskLast: 2 } })
  const cells = rows[1].cells.slice(0, 4)
  assert.deepEqual(
    cells.map(({ term, text }) => `${term} ${text}`),
    ['1 no-op', '1 set y 7', '2 ◌ servers N-1 N-2', '0 '],
  )
  assert.deepEqual(
    cells.map(({ name }) => name),
    [
      'N-2, entry 1, term 1, no-op, committed',
      'N-2, entry 2, term 1, set y 7, not committed',
      'N-2, entry 3, term 2, servers N-1 N-2, not committed, not on disk',
      'N-2, no entry 4',
    ],
  )
})

test('a snapshot is one cell that spans the indexes it covers', () => {
  const { rows } = tableOf({ 1: { log: uniformLog(4) }, 2: { log: uniformLog(4, 3) } })
  const [block, next] = rows[1].cells
  assert.deepEqual([block.kind, block.from, block.to, block.span], ['snapshot', 1, 3, 3])
  assert.deepEqual([block.text, next.from], ['snapshot 3/t1', 4])
})

test('each leader’s matchIndex and nextIndex are marked, newest leader first', () => {
  const [old, latest] = [
    { role: LEADER, term: 1, log: uniformLog(3), next: indexArray({ 2: 4, 3: 2 }), match: indexArray({ 2: 3 }) },
    { role: LEADER, term: 2, log: makeLog(1, 1, 1, 2), next: indexArray({ 1: 4, 2: 4 }) },
  ]
  const { rows, leaders } = tableOf({ 1: old, 2: { log: uniformLog(4, 3) }, 3: latest })
  assert.deepEqual(
    leaders.map(({ id }) => id),
    [3, 1],
  )
  const marks = rows[1].cells.flatMap(cell => cell.marks.map(({ sign, leader, line, at }) => [sign, leader, line, at]))
  assert.deepEqual(marks, [
    ['match', 1, 1, 1],
    ['next', 3, 0, 0.5],
    ['next', 1, 1, 0.5],
  ])
  assert.match(rows[1].cells[0].name, /, matchIndex at N-1$/)
  const down = tableOf({ 1: { ...old, up: 0 } })
  assert.deepEqual(down.leaders, [], 'a crashed leader has no markers')
})

test('a narrow table abbreviates commands but keeps terms', () => {
  const entries = new Log([[12], [12, 1, 'set y 7'], [12, 2, 'add long-name -4'], [12, 3, 'delete y']])
  const nodes = makeCluster(1, { 1: { log: entries } }).nodes.slice(1)
  /** @param {number} width  The table's width, in pixels. */
  const cellTexts = width =>
    fitLogTable(
      { nodes, from: 0 },
      { width, em: 12, measure: (text, size) => text.length * size * 0.45, memberStatuses: [''] },
    ).rows[0].cells.flatMap(({ term, text }) => (term ? `${term} ${text}`.trim() : []))
  assert.deepEqual(cellTexts(1200), ['12 no-op', '12 set y 7', '12 long-name-4', '12 delete y'])
  assert.deepEqual(cellTexts(370), ['12', '12 y=7', '12 long-name-4', '12 −y'])
  assert.deepEqual(cellTexts(240), ['12', '12'])
})

const { journal } = await playScenario(`
title: A stale log and a truncated entry
steps:
  - timeout: N-1
  - drain
  - isolate: N-3
  - request: {node: N-1, command: set x 1}
  - deliver: {from: N-1, to: N-2, type: AppendEntries}
  - isolate: N-1
  - rejoin: N-3
  - timeout: N-3
  - drain: {nodes: [N-2, N-3]}
  - timeout: N-2
  - drain: {nodes: [N-2, N-3]}
  - isolate: N-2
  - request: {node: N-2, command: set x 2}
  - rejoin: N-1
  - rejoin: N-3
  - timeout: N-1
  - drain: {nodes: [N-1, N-3]}
  - edit: {node: N-3, truncate: 1}
`)

/**
 * Finds the first event with the given note, optionally at a specific node.
 * @param {string} note
 * @param {number} [at]
 */
const findEventWithNote = (note, at) => {
  const event = journal.events().find(e => e.why?.some(([name]) => name === note) && (!at || e.at === at))
  assert.ok(event, note)
  return event
}

test('the decisive entries of an event are those that it compared or counted', () => {
  assert.deepEqual(findDecisiveEntries(findEventWithNote('vote-log-behind'), journal), [
    { node: 2, index: 2 },
    { node: 3, index: 1 },
  ])
  assert.deepEqual(findDecisiveEntries(findEventWithNote('committed'), journal), [
    { node: 1, index: 1 },
    { node: 2, index: 1 },
  ])
  assert.deepEqual(findDecisiveEntries(findEventWithNote('election-started'), journal), [])
  assert.deepEqual(
    Object.keys(DECISIVE_INDEX_ARGS).filter(name => !NOTES[name]),
    [],
  )
})

test('an explanation also highlights the entries that its events stored', () => {
  const { n } = findEventWithNote('stored', 2)
  assert.deepEqual(findExplanationEntries([n], journal), [{ node: 2, index: 1, seq: n }])
})

test('entries are marked as new, committed or removed by the latest event', () => {
  /** @param {import('../../static/js/model/types.js').Event} e */
  const changedCells = e => {
    const nodes = journal.at(e.n).nodes.slice(1)
    const { rows } = layoutLogTable({
      nodes,
      maxColumns: 9,
      from: 0,
      fit: labels => labels[0],
      change: computeLogChange(e, journal),
    })
    return rows.flatMap(({ id, cells }) => cells.flatMap(c => (c.change ? `N-${id} ${c.from} ${c.change}` : [])))
  }
  assert.deepEqual(changedCells(findEventWithNote('stored', 2)), ['N-2 1 new'])
  assert.deepEqual(changedCells(findEventWithNote('committed')), ['N-1 1 committed'])
  assert.deepEqual(changedCells(journal.event(journal.length)), ['N-3 1 gone', 'N-3 2 gone', 'N-3 3 gone'])
  assert.equal(computeLogChange(findEventWithNote('vote-log-behind'), journal), null)
})
