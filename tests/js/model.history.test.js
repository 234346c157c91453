// Tests the layout of the clients' operation history.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { layoutHistory } from '../../static/js/model/history/operation-history.js'
import { Journal } from '../../static/js/model/journal/journal.js'

/** @import { Event } from '../../static/js/model/journal/types.js' */

const SECOND_CLIENT_BASE = 1 << 24 // the base of C-2's request IDs

/**
 * Returns a journal in which the first client sends three requests and C-2 sends one. Only the second request gets no
 * response.
 */
function journalWithRequests() {
  const journal = new Journal(1)
  let id = 0
  /** @param {number} n @param {number} f @param {number} s @param {string} x @returns {Event} */
  const ask = (n, f, s, x) => ({
    seq: n,
    kind: 'client-request',
    node: 1,
    messageId: ++id,
    newMessages: [{ id, type: 'ClientRequest', from: f, to: 1, serial: s, text: x }],
  })
  /** @param {number} n @param {number} o @param {number} s @param {string} x @returns {Event[]} */
  const answer = (n, o, s, x) => [
    {
      seq: n,
      kind: 'heartbeat',
      node: 1,
      newMessages: [{ id: ++id, type: 'ClientReply', from: 1, to: o, serial: s, status: 'result', text: x }],
    },
    { seq: n + 1, kind: 'send', node: 1, messageId: id },
    { seq: n + 2, kind: 'handle', node: o, messageId: id },
  ]
  journal.append([
    ask(1, 16, 1, 'set x 1'),
    ask(2, 16, 2, 'get y'),
    ask(3, 17, SECOND_CLIENT_BASE + 1, 'get x'),
    ...answer(4, 17, SECOND_CLIENT_BASE + 1, 'x = 1'),
    ...answer(7, 16, 1, 'x = 1'),
    ask(10, 16, 3, 'get x'),
    ...answer(11, 16, 3, 'x is not set'),
  ])
  return journal
}

test("each operation occupies one of its client's columns from request to response", () => {
  const { lines, operations, rows, omitted } = layoutHistory(journalWithRequests(), 13, 2, false, [])
  assert.deepEqual(lines, [
    { client: 16, column: 0, columns: 2 },
    { client: 17, column: 2, columns: 1 },
  ])
  // The rows are the events 1, 2, 3, 6, 9, 10 and 13, plus a final row for the unfinished operation.
  assert.deepEqual(
    operations.map(({ command, column, top, bottom }) => [command, column, top, bottom]),
    [
      ['set x 1', 0, 0, 4],
      ['get y', 1, 1, 7],
      ['get x', 0, 5, 6],
      ['get x', 2, 2, 3],
    ],
  )
  assert.deepEqual([rows, omitted], [8, 0])
})

test('operations that a linearizability violation names are marked', () => {
  assert.deepEqual(
    layoutHistory(journalWithRequests(), 13, 2, false, [3, 10])
      .operations.filter(operation => operation.violating)
      .map(operation => operation.sentSeqs[0]),
    [10, 3],
  )
})

test('a long history shows only the latest operations and the violating ones', () => {
  const journal = new Journal(1)
  for (let n = 1; n <= 60; n++)
    journal.append([
      {
        seq: n,
        kind: 'client-request',
        node: 1,
        messageId: n,
        newMessages: [{ id: n, type: 'ClientRequest', from: 16, to: 1, serial: n, text: 'get x' }],
      },
    ])
  const { operations, omitted } = layoutHistory(journal, 60, 1, false, [2])
  assert.deepEqual([omitted, operations[0].sentSeqs, operations[1].sentSeqs], [19, [2], [21]])
})
