// Tests that the handle of a pending message stays in place while other messages come and go.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { computeMetrics } from '../../static/js/diagram/metrics.js'
import { PendingSlots, countReservedRows } from '../../static/js/diagram/pending-slots.js'

const METRICS = computeMetrics({ width: 836, nodes: 5 })

/** Assigns slots to messages from N-1 to N-2. @param {PendingSlots} slots @param {number[]} ids @param {string} [y] */
const assign = (slots, ids, y = 'AppendEntries') =>
  slots.assign(/** @type {any} */ (ids.map(id => ({ message: { id, type: y, from: 1, to: 2 } }))), METRICS)

test('a pending message keeps its row until the slots are reset', () => {
  const slots = new PendingSlots()
  /** @param {number[]} ids */
  const rowsOf = ids => assign(slots, ids).map(({ row }) => row)
  assert.deepEqual(rowsOf([2, 3]), [0, 1])
  assert.deepEqual(rowsOf([3]), [1])
  assert.deepEqual(rowsOf([3, 4]), [1, 0])
  slots.reset()
  assert.deepEqual(rowsOf([3, 4]), [0, 1])
})

test('a message below the rows in view moves up as soon as one of them is free', () => {
  const slots = new PendingSlots()
  assert.equal(assign(slots, [1, 2, 3])[2].row, countReservedRows(METRICS))
  assert.equal(assign(slots, [2, 3])[1].row, 0)
})

test('two replies share a row', () => {
  const [first, second] = assign(new PendingSlots(), [1, 2], 'AppendEntriesReply')
  assert.equal(first.row, second.row)
  assert.ok(first.right <= second.left)
})
