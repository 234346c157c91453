// Tests which nodes can reply to a node.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { listResponders } from '../../static/js/model/quorum/reachability.js'
import { HELD_AT_LINK } from '../../static/js/model/journal/types.js'
import { cutLinks, makeCluster, makePacket } from './states.js'

test('in a connected network every running node can reply', () => {
  const state = makeCluster(3, { 2: { up: 0 } })
  assert.deepEqual(
    [1, 2, 3].map(id => listResponders(state, id)),
    [[3], [], [1]],
  )
})

test('a reply needs both link directions, unless the request has already arrived', () => {
  const state = cutLinks(makeCluster(3), [[1, 2]])
  assert.deepEqual(
    [1, 2, 3].map(id => listResponders(state, id)),
    [[3], [3], [1, 2]],
  )
  state.nodes[2].inbox = [makePacket({ type: 'RequestVote', from: 1, to: 2 })]
  assert.deepEqual(listResponders(state, 1), [2, 3])
  assert.deepEqual(listResponders(state, 2), [3])
  state.nodes[2].inbox = [makePacket({ type: 'RequestVote', from: 1, to: 2 }, HELD_AT_LINK)]
  assert.deepEqual(listResponders(state, 1), [3])
})
