import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  nameMessageButton,
  entryChips,
  messageOutcome,
  termToShow,
} from '../../static/js/model/messages/message-notation.js'
import { STATE_PARTS } from '../../static/js/model/journal/reported-state.js'
import { MESSAGE_FIELD_NUMBERS } from '../../static/js/model/schema/schema.js'

/** @import { Message } from '../../static/js/model/schema/schema.js' */

/** @param {Message['type']} y @param {Partial<Message>} fields @returns {Message} */
const message = (y, fields) => ({ id: 1, type: y, from: 1, to: 2, term: 3, ...fields })
/** @param {number[]} terms */
const append = (...terms) => message('AppendEntries', { prevLogIndex: 2, entries: terms.map(term => ({ term })) })
/** @param {Message} message @param {number} [limit] */
const chips = (message, limit) => entryChips(message, limit).map(({ text, term }) => `${text}/t${term}`)

test('each entry of a short batch has a chip with its index, term and command', () => {
  assert.deepEqual(
    entryChips(message('AppendEntries', { entries: [{ term: 1 }, { term: 2, serial: 1, command: 'set x 2' }] })),
    [
      { text: '#1', term: 1, command: 'no-op' },
      { text: '#2', term: 2, command: 'set x 2' },
    ],
  )
  assert.deepEqual(chips(message('AppendEntries', { prevLogIndex: 2 })), [])
  assert.deepEqual(chips({ ...append(1), unknownFields: 2 ** MESSAGE_FIELD_NUMBERS.prevLogIndex }), [])
})

test('a long batch is abbreviated to ranges, which have a color only if they are from one term', () => {
  assert.deepEqual(chips(append(1, 1, 1)), ['#3/t1', '#4/t1', '#5/t1'])
  assert.deepEqual(chips(append(1, 1, 1, 2)), ['#3–5/t1', '#6/t2'])
  assert.deepEqual(chips(append(1, 2, 3, 4, 4)), ['#3–4/t0', '#5/t3', '#6–7/t4'])
  assert.deepEqual(chips(append(1, 2), 1), ['#3–4/t0'])
  assert.deepEqual(chips(message('InstallSnapshot', { lastLogIndex: 5, lastLogTerm: 2, done: 1 })), ['#1–5/t0'])
})

test('every kind of reply is a success, a rejection or neither', () => {
  for (const y of /** @type {const} */ ([
    'PreVoteReply',
    'RequestVoteReply',
    'AppendEntriesReply',
    'InstallSnapshotReply',
    'ChangeMembersReply',
    'ReadIndexReply',
  ])) {
    assert.equal(messageOutcome(message(y, { ok: 1 })), 'success', y)
    assert.equal(messageOutcome(message(y, { stale: 1 })), 'rejected', y)
    assert.equal(messageOutcome(message(y, { unknownFields: 2 ** MESSAGE_FIELD_NUMBERS.ok })), '', y)
  }
  assert.equal(messageOutcome(message('RequestVote', {})), '')
  assert.equal(messageOutcome(message('InstallSnapshotReply', { offset: 2 })), '')
  assert.equal(messageOutcome(message('ClientReply', { status: 'result' })), '')
  assert.equal(messageOutcome(message('ClientReply', { status: 'rejected' })), 'rejected')
  assert.equal(messageOutcome(message('ClientReply', { status: 'redirect', notApplied: 1 })), 'rejected')
  assert.equal(messageOutcome(message('ClientReply', { status: 'redirect' })), '')
})

test('screen readers get the chips and the outcome in words', () => {
  /** @param {ReturnType<typeof message>} sent */
  const describeContent = sent => nameMessageButton({ message: sent, hold: 0 }).split(', pending: ')[1]
  assert.equal(describeContent(message('ClientRequest', { text: 'set x 2' })), 'set x 2')
  assert.equal(describeContent(append(1, 1, 1, 2)), 'carries entries 3 to 5 from term 1, entry 6 from term 2 (no-op)')
  assert.equal(describeContent(message('AppendEntriesReply', {})), 'rejected')
  const snapshot = message('InstallSnapshot', { lastLogIndex: 2, done: 1 })
  assert.equal(describeContent(snapshot), 'carries a snapshot through index 2')
})

test('a message shows its term unless the receiver is known to have the same term', () => {
  const receiver = { term: 3, unknown: 0, inferred: 0 }
  assert.equal(termToShow(append(), receiver), -1)
  assert.equal(termToShow(append(), { ...receiver, term: 4 }), 3)
  assert.equal(termToShow(append(), { ...receiver, unknown: STATE_PARTS.term }), 3)
})
