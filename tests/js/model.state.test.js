// Tests edge cases of applyEvent that random runs rarely reach.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { applyEvent, newState } from '../../static/js/model/journal/state.js'

test('the state machine sorts its keys as Go does and removes deleted keys', () => {
  const state = newState(1)
  const keys = ['\u{1f600}', 'b', 'a!', '\uffff', 'a']
  applyEvent(state, { seq: 1, kind: 'edit', node: 1, stateMachineWrites: keys.map(key => [key, '1']) })
  applyEvent(state, { seq: 2, kind: 'edit', node: 1, stateMachineWrites: [['b'], ['a', '2']] })
  assert.deepEqual(state.nodes[1].stateMachine, [
    ['a', '2'],
    ['a!', '1'],
    ['\uffff', '1'],
    ['\u{1f600}', '1'],
  ])
})

test('a message can be reordered only behind a pending message', () => {
  const state = newState(2)
  /** @param {number} id */
  const vote = id => ({ id, type: /** @type {const} */ ('RequestVote'), from: 1, to: 2 })
  applyEvent(state, { seq: 1, kind: 'timeout', node: 1, newMessages: [vote(1), vote(2), vote(3)] })
  applyEvent(state, { seq: 2, kind: 'reorder', node: 1, messageId: 1, changes: [['after', 2]] })
  assert.deepEqual(
    state.nodes[1].outbox.map(packet => packet.message.id),
    [2, 1, 3],
  )
  assert.throws(() => applyEvent(state, { seq: 3, kind: 'reorder', node: 1, messageId: 1, changes: [['after', 9]] }), {
    message: 'event 3 moves m1 behind a message that is not pending',
  })
})

test('a message without a due time is due immediately', () => {
  const state = newState(2)
  const vote = { id: 1, type: /** @type {const} */ ('RequestVote'), from: 1, to: 2 }
  applyEvent(state, { seq: 1, kind: 'timeout', node: 1, newMessages: [vote] })
  applyEvent(state, { seq: 2, kind: 'send', node: 1, messageId: 1 })
  applyEvent(state, {
    seq: 3,
    kind: 'duplicate',
    node: 2,
    messageId: 1,
    newMessages: [{ ...vote, id: 2, duplicateOf: 1 }],
  })
  applyEvent(state, {
    seq: 4,
    kind: 'client-request',
    node: 2,
    messageId: 3,
    newMessages: [{ id: 3, type: 'ClientRequest', from: 16, to: 2 }],
  })
  applyEvent(state, { seq: 5, kind: 'delay', node: 2, messageId: 1, changes: [['due', 30]] })
  const dues = () => state.nodes[2].inbox.map(packet => packet.due)
  assert.deepEqual(dues(), [30, 0, 0])
  applyEvent(state, { seq: 6, kind: 'release', node: 2, messageId: 1 })
  assert.deepEqual(dues(), [0, 0, 0])
})

test('events must be applied in sequence', () => {
  assert.throws(() => applyEvent(newState(1), { seq: 2, kind: 'clock' }), {
    message: 'event 2 does not follow event 0',
  })
})

test('unknown event kinds and fields are errors', () => {
  const state = newState(1)
  const event = /** @type {any} */ ({ seq: 1, kind: 'nap', node: 1 })
  assert.throws(() => applyEvent(state, event), /unknown event kind: nap/)
  const change = /** @type {any} */ ({ seq: 1, kind: 'clock', node: 1, changes: [['mood', 1]] })
  assert.throws(() => applyEvent(newState(1), change), /changes unknown field mood/)
})
