import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  describeNotation,
  entryChips,
  messageOutcome,
  termToShow,
} from '../../static/js/model/messages/message-notation.js'
import { STATE_PARTS } from '../../static/js/model/journal/reported-state.js'
import { MESSAGE_FIELD_NUMBERS } from '../../static/js/model/schema/schema.js'

/** @import { Message } from '../../static/js/model/schema/schema.js' */

/** @param {Message['y']} y @param {Partial<Message>} fields @returns {Message} */
const message = (y, fields) => ({ id: 1, y, f: 1, o: 2, t: 3, ...fields })
/** @param {number[]} terms */
const append = (...terms) => message('ae', { pi: 2, e: terms.map(term => [term]) })
/** @param {Message} m @param {number} [limit] */
const chips = (m, limit) => entryChips(m, limit).map(({ text, term }) => `${text}/t${term}`)

test('each entry of a short batch has a chip with its index, term and command', () => {
  assert.deepEqual(entryChips(message('ae', { e: [[1], [2, 1, 'set x 2']] })), [
    { text: '#1', term: 1, command: 'no-op' },
    { text: '#2', term: 2, command: 'set x 2' },
  ])
  assert.deepEqual(chips(message('ae', { pi: 2 })), [])
  assert.deepEqual(chips({ ...append(1), uk: 2 ** MESSAGE_FIELD_NUMBERS.pi }), [])
})

test('a long batch is abbreviated to ranges, which have a color only if they are from one term', () => {
  assert.deepEqual(chips(append(1, 1, 1)), ['#3/t1', '#4/t1', '#5/t1'])
  assert.deepEqual(chips(append(1, 1, 1, 2)), ['#3–5/t1', '#6/t2'])
  assert.deepEqual(chips(append(1, 2, 3, 4, 4)), ['#3–4/t0', '#5/t3', '#6–7/t4'])
  assert.deepEqual(chips(append(1, 2), 1), ['#3–4/t0'])
  assert.deepEqual(chips(message('is', { li: 5, lt: 2, dn: 1 })), ['#1–5/t0'])
})

test('every kind of reply is a success, a rejection or neither', () => {
  for (const y of /** @type {const} */ (['pvr', 'rvr', 'aer', 'isr', 'csr', 'rir'])) {
    assert.equal(messageOutcome(message(y, { ok: 1 })), 'success', y)
    assert.equal(messageOutcome(message(y, { sl: 1 })), 'rejected', y)
    assert.equal(messageOutcome(message(y, { uk: 2 ** MESSAGE_FIELD_NUMBERS.ok })), '', y)
  }
  assert.equal(messageOutcome(message('rv', {})), '')
  assert.equal(messageOutcome(message('isr', { os: 2 })), '')
  assert.equal(messageOutcome(message('ca', { st: 'result' })), '')
  assert.equal(messageOutcome(message('ca', { st: 'rejected' })), 'rejected')
  assert.equal(messageOutcome(message('ca', { st: 'redirect', na: 1 })), 'rejected')
  assert.equal(messageOutcome(message('ca', { st: 'redirect' })), '')
})

test('screen readers get the chips and the outcome in words', () => {
  assert.equal(describeNotation(append(1, 1, 1, 2)), 'carries entries 3 to 5 from term 1, entry 6 from term 2 (no-op)')
  assert.equal(describeNotation(message('aer', {})), 'rejected')
})

test('a message shows its term unless the receiver is known to have the same term', () => {
  const receiver = { term: 3, unknown: 0, inferred: 0 }
  assert.equal(termToShow(append(), receiver), -1)
  assert.equal(termToShow(append(), { ...receiver, term: 4 }), 3)
  assert.equal(termToShow(append(), { ...receiver, unknown: STATE_PARTS.term }), 3)
})
