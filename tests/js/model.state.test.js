// Tests edge cases of applyEvent that random runs rarely reach.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { applyEvent, newState } from '../../static/js/model/journal/state.js'

test('the state machine sorts its keys as Go does and removes deleted keys', () => {
  const state = newState(1)
  const keys = ['\u{1f600}', 'b', 'a!', '\uffff', 'a']
  applyEvent(state, { n: 1, k: 'edit', at: 1, kv: keys.map(key => [key, '1']) })
  applyEvent(state, { n: 2, k: 'edit', at: 1, kv: [['b'], ['a', '2']] })
  assert.deepEqual(state.nodes[1].kv, [
    ['a', '2'],
    ['a!', '1'],
    ['\uffff', '1'],
    ['\u{1f600}', '1'],
  ])
})

test('a message can be reordered only behind a pending message', () => {
  const state = newState(2)
  /** @param {number} id */
  const vote = id => ({ id, y: /** @type {const} */ ('rv'), f: 1, o: 2 })
  applyEvent(state, { n: 1, k: 'timeout', at: 1, new: [vote(1), vote(2), vote(3)] })
  applyEvent(state, { n: 2, k: 'reorder', at: 1, m: 1, c: [['after', 2]] })
  assert.deepEqual(
    state.nodes[1].out.map(p => p.m.id),
    [2, 1, 3],
  )
  assert.throws(() => applyEvent(state, { n: 3, k: 'reorder', at: 1, m: 1, c: [['after', 9]] }), {
    message: 'event 3 moves m1 behind a message that is not pending',
  })
})

test('a message without a due time is due immediately', () => {
  const state = newState(2)
  const vote = { id: 1, y: /** @type {const} */ ('rv'), f: 1, o: 2 }
  applyEvent(state, { n: 1, k: 'timeout', at: 1, new: [vote] })
  applyEvent(state, { n: 2, k: 'send', at: 1, m: 1 })
  applyEvent(state, { n: 3, k: 'duplicate', at: 2, m: 1, new: [{ ...vote, id: 2, of: 1 }] })
  applyEvent(state, { n: 4, k: 'ask', at: 2, m: 3, new: [{ id: 3, y: 'cq', f: 16, o: 2 }] })
  applyEvent(state, { n: 5, k: 'delay', at: 2, m: 1, c: [['due', 30]] })
  const dues = () => state.nodes[2].in.map(p => p.due)
  assert.deepEqual(dues(), [30, 0, 0])
  applyEvent(state, { n: 6, k: 'release', at: 2, m: 1 })
  assert.deepEqual(dues(), [0, 0, 0])
})

test('events must be applied in sequence', () => {
  assert.throws(() => applyEvent(newState(1), { n: 2, k: 'clock' }), { message: 'event 2 does not follow event 0' })
})

test('unknown event kinds and fields are errors', () => {
  const state = newState(1)
  const event = /** @type {any} */ ({ n: 1, k: 'nap', at: 1 })
  assert.throws(() => applyEvent(state, event), /unknown event kind: nap/)
  const change = /** @type {any} */ ({ n: 1, k: 'clock', at: 1, c: [['mood', 1]] })
  assert.throws(() => applyEvent(newState(1), change), /changes unknown field mood/)
})
