// Tests the text of node headers and the log cells on the node cards of exported images.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { headerName, headerSize, nodeIconName, formatStatusLine } from '../../static/js/diagram/node-header.js'
import { fitLogCells } from '../../static/js/export/node-cards.js'
import { describeNodeState } from '../../static/js/model/format.js'
import { LEADER } from '../../static/js/model/types.js'
import { makeCluster, makeLog } from './states.js'

/** @param {Partial<import('../../static/js/model/types.js').NodeState>} values */
const node = values => makeCluster(3, { 1: values }).nodes[1]

/** @param {Partial<import('../../static/js/model/types.js').NodeState>} values @param {number} [maxWidth] */
const cells = (values, maxWidth = 200) => fitLogCells(node(values), maxWidth).map(cell => `${cell.text} ${cell.kind}`)

/**
 * Creates a log with a snapshot of `covered` entries followed by `entries` more.
 * @param {number} covered
 * @param {number} entries
 */
function compactedLog(covered, entries) {
  const all = makeLog(...Array(covered + entries).fill(1))
  all.compact(covered)
  all.snapshotTerm = 1
  return all
}

test('a snapshot cell precedes the entries unless some entries are omitted', () => {
  assert.deepEqual(cells({ log: makeLog(1, 1) }), ['1 entry', '1 entry'])
  assert.deepEqual(cells({ log: compactedLog(3, 2) }), ['≤3 snapshot', '1 entry', '1 entry'])
  assert.deepEqual(cells({ log: compactedLog(3, 0) }), ['≤3 snapshot'])
  assert.deepEqual(cells({ log: compactedLog(120, 1) }), ['120 snapshot', '1 entry'])
  assert.deepEqual(cells({ log: compactedLog(3, 5) }, 72), ['… more', '1 entry', '1 entry'])
})

test('unflushed entries are marked, and space is reserved for the write count', () => {
  const withWrites = { log: makeLog(1, 1, 1), writes: 2, diskLast: 1 }
  assert.deepEqual(
    fitLogCells(node(withWrites), 96).map(cell => cell.unflushed),
    [false, true, true],
  )
  assert.equal(fitLogCells(node({ ...withWrites, writes: 0 }), 72).length, 3)
  assert.equal(fitLogCells(node(withWrites), 72).length, 2)
})

test('a node’s status includes transfers, unflushed writes and non-voter status', () => {
  const leader = node({ role: LEADER, target: 2, writes: 1 })
  assert.equal(formatStatusLine(leader, '', false, false), 'leader · ⇢ N-2')
  assert.equal(describeNodeState(leader), 'leader, term 0, transferring leadership to N-2, 1 unflushed write')
  assert.equal(describeNodeState(node({}), 'catching up'), 'catching up, term 0')
  assert.deepEqual([nodeIconName(node({}), 'new node'), nodeIconName(node({}), '')], ['outside', 'follower'])
})

test('a header shrinks from a single line to just the node’s number and term', () => {
  assert.deepEqual([220, 110, 60, 40, 20].map(headerSize), ['wide', 'wide', 'mid', 'slim', 'slim'])
  assert.deepEqual([headerName(12, 40), headerName(12, 20)], ['N-12', '12'])
})
