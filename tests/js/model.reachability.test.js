// Tests which nodes can reply to a node and which already support it.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { nodeIdsInSet } from '../../static/js/model/names.js'
import { computeReachability } from '../../static/js/model/reachability.js'
import { HELD_AT_LINK, LEADER } from '../../static/js/model/types.js'
import { cutLinks, makeCluster, makePacket } from './states.js'

/** @param {import('../../static/js/model/types.js').State} state @param {number} id */
function reachabilityOf(state, id) {
  const { replies, support } = computeReachability(state)[id]
  return { replies: nodeIdsInSet(replies), support: nodeIdsInSet(support) }
}

test('in a connected network every running node can reply, and each supports itself', () => {
  const state = makeCluster(3, { 2: { up: 0 } })
  assert.deepEqual(reachabilityOf(state, 1), { replies: [3], support: [1] })
  assert.deepEqual(reachabilityOf(state, 2), { replies: [], support: [] })
  assert.deepEqual(reachabilityOf(state, 3), { replies: [1], support: [3] })
})

test('a reply needs both link directions, unless the request has already arrived', () => {
  const state = cutLinks(makeCluster(3), [[1, 2]])
  assert.deepEqual(reachabilityOf(state, 1).replies, [3])
  assert.deepEqual(reachabilityOf(state, 2).replies, [3])
  assert.deepEqual(reachabilityOf(state, 3).replies, [1, 2])
  state.nodes[2].in = [makePacket({ y: 'rv', f: 1, o: 2 })]
  assert.deepEqual(reachabilityOf(state, 1).replies, [2, 3])
  assert.deepEqual(reachabilityOf(state, 2).replies, [3])
  state.nodes[2].in = [makePacket({ y: 'rv', f: 1, o: 2 }, HELD_AT_LINK)]
  assert.deepEqual(reachabilityOf(state, 1).replies, [3])
})

test('a vote counts as support once it is received or in flight', () => {
  const state = cutLinks(makeCluster(3, { 1: { granted: 1 << 3 } }), [[2, 1]])
  assert.deepEqual(reachabilityOf(state, 1).support, [1, 3])
  state.nodes[1].in = [makePacket({ y: 'rvr', f: 2, o: 1 })]
  assert.deepEqual(reachabilityOf(state, 1).support, [1, 3])
  state.nodes[1].in = [makePacket({ y: 'rvr', f: 2, o: 1, ok: 1 })]
  assert.deepEqual(reachabilityOf(state, 1), { replies: [3], support: [1, 2, 3] })
})

test('a vote in an outbox counts only if its link is open and its sender is up', () => {
  const state = makeCluster(3, { 2: { out: [makePacket({ y: 'rvr', f: 2, o: 1, ok: 1 })] } })
  assert.deepEqual(reachabilityOf(state, 1).support, [1, 2])
  assert.deepEqual(reachabilityOf(cutLinks(state, [[2, 1]]), 1).support, [1])
  assert.deepEqual(reachabilityOf(cutLinks(state, [[2, 1]], 0), 1).support, [1, 2])
  state.nodes[2].up = 0
  assert.deepEqual(reachabilityOf(state, 1).support, [1])
})

test('a leader is supported by followers that have stored uncommitted entries', () => {
  const state = makeCluster(3, { 1: { commit: 2, match: [0, 3, 3, 2] } })
  assert.deepEqual(reachabilityOf(state, 1).support, [1])
  state.nodes[1].role = LEADER
  assert.deepEqual(reachabilityOf(state, 1).support, [1, 2])
})
