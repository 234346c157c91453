// Tests which actions are available for each pending message, and the reasons given for unavailable ones.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { newState } from '../../static/js/model/journal/state.js'
import { listPendingMessages } from '../../static/js/model/messages/pending.js'
import { CLIENT, CUT, FREE, HELD, HELD_AT_LINK } from '../../static/js/model/journal/types.js'

/** @import { Message } from '../../static/js/model/schema/schema.js' */

/** Returns a RequestVote from N-1 to N-2. @param {number} id @param {number} [hold] @param {number} [due] */
const request = (id, hold = FREE, due = 0) => ({
  message: /** @type {Message} */ ({ id, type: 'RequestVote', from: 1, to: 2 }),
  hold,
  due,
})
/** @param {number} id the ID of the response from N-1 to the client */
const response = id => ({
  message: /** @type {Message} */ ({ id, type: 'ClientReply', from: 1, to: CLIENT }),
  hold: FREE,
  due: 0,
})

/** Returns a state with two running nodes. */
function cluster() {
  const state = newState(2)
  for (const node of state.nodes.slice(1)) node.up = 1
  return state
}

test('messages are listed in queue order: inboxes, then client responses, then outboxes', () => {
  const state = cluster()
  state.nodes[1].outbox = [request(1), request(2)]
  state.clientInbox = [response(3)]
  state.nodes[2].inbox = [request(5), request(4)]
  assert.deepEqual(
    listPendingMessages(state).map(({ message, at, position, outbox }) => [message.id, at, position, outbox]),
    [
      [5, 2, 0, false],
      [4, 2, 1, false],
      [3, CLIENT, 0, false],
      [1, 1, 0, true],
      [2, 1, 1, true],
    ],
  )
})

test('a message can be reordered only if its queue holds another message', () => {
  const state = cluster()
  const movable = () =>
    listPendingMessages(state).flatMap(({ message, whyNot }) => (whyNot.reorder ? [] : [message.id]))
  state.nodes[2].inbox = [request(1)]
  state.clientInbox = [response(2)]
  state.nodes[1].outbox = [request(3)]
  assert.deepEqual(movable(), [])
  state.clientInbox.push(response(4))
  assert.deepEqual(movable(), [2, 4])
  state.nodes[1].outbox.push(request(5))
  assert.deepEqual(movable(), [2, 4, 3, 5])
  state.nodes[2].inbox.push(request(6))
  assert.deepEqual(movable(), [1, 6, 2, 4, 3, 5])
})

/**
 * Returns the availability of each action for the state's only pending message.
 * @param {ReturnType<typeof cluster>} state
 */
function soleMessageActions(state) {
  const [{ deliverable, whyNot }] = listPendingMessages(state)
  return { deliverable, ...whyNot }
}

test('a free message is deliverable, and a delayed or in-flight message can be released', () => {
  const state = cluster()
  state.time = 10
  state.nodes[2].inbox = [request(1, FREE, 10)]
  const free = {
    deliverable: true,
    deliver: '',
    delay: '',
    drop: '',
    duplicate: '',
    reorder: 'it is the only message in its queue',
  }
  assert.deepEqual(soleMessageActions(state), { ...free, release: 'it is not delayed' })
  state.nodes[2].inbox = [request(1, FREE, 11)]
  assert.deepEqual(soleMessageActions(state), { ...free, release: '' })
  state.nodes[2].inbox = [request(1, HELD)]
  assert.deepEqual(soleMessageActions(state), { ...free, release: '', deliverable: false })
})

test('a message held on a cut link cannot be delivered, released or delayed', () => {
  const state = cluster()
  state.links[16 * 1 + 2] = CUT
  state.nodes[2].inbox = [request(1, HELD_AT_LINK)]
  const { deliverable, deliver, delay, release } = soleMessageActions(state)
  assert.equal(deliverable, false)
  assert.equal(deliver, 'it is held on a cut link; reconnect N-1 to N-2 first')
  assert.equal(release, deliver)
  assert.equal(delay, 'it is already held on a cut link')
})

test('delivery needs a running sender for an outbox and an unpaused receiver for an inbox', () => {
  const state = cluster()
  state.nodes[1].outbox = [request(1, FREE, 5)]
  assert.equal(soleMessageActions(state).deliver, '')
  assert.equal(soleMessageActions(state).delay, 'it has not been sent yet')
  assert.equal(soleMessageActions(state).release, 'it is not delayed')
  state.nodes[1].up = 0
  assert.equal(soleMessageActions(state).deliver, 'N-1 is down')
  assert.equal(soleMessageActions(state).deliverable, false)
  state.nodes[1].outbox = []
  state.nodes[2].inbox = [request(1)]
  assert.equal(soleMessageActions(state).deliver, '')
  state.nodes[2].paused = 1
  assert.match(soleMessageActions(state).deliver, /^N-2 /)
})

test('responses to clients cannot be duplicated', () => {
  const state = cluster()
  state.clientInbox = [response(1)]
  assert.equal(soleMessageActions(state).duplicate, 'responses to clients cannot be duplicated')
})
