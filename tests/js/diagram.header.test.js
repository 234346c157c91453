// Tests the text of node headers.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { headerName, headerSize, nodeIconName, formatStatusLine } from '../../static/js/diagram/node-header.js'
import { computeTimers, remainingFraction } from '../../static/js/model/history/election-timers.js'
import { Journal } from '../../static/js/model/journal/journal.js'
import { cloneState } from '../../static/js/model/journal/state.js'
import { describeNodeState } from '../../static/js/model/text/format.js'
import { STATE_PARTS } from '../../static/js/model/journal/reported-state.js'
import { CLOCK_FROZEN, LEADER } from '../../static/js/model/journal/types.js'
import { makeCluster } from './states.js'

/** @param {Partial<import('../../static/js/model/journal/types.js').NodeState>} values */
const node = values => makeCluster(3, { 1: values }).nodes[1]

test('a node’s status includes transfers, unflushed writes and non-voter status', () => {
  const leader = node({ role: LEADER, transferTarget: 2, unflushedWrites: 1 })
  assert.equal(formatStatusLine(leader, '', false, false), 'leader · ⇢ N-2')
  assert.equal(describeNodeState(leader), 'leader, term 0, transferring leadership to N-2, 1 unflushed write')
  assert.equal(describeNodeState(node({}), 'catching up'), 'catching up, term 0')
  assert.deepEqual([nodeIconName(node({}), 'new node'), nodeIconName(node({}), '')], ['outside', 'follower'])
})

test('a node that does not report its role does not have the icon of a follower', () => {
  const unknown = STATE_PARTS.role
  assert.equal(nodeIconName(node({ unknown }), ''), 'unknown')
  assert.equal(nodeIconName(node({ unknown, up: 0 }), ''), 'down')
  assert.equal(nodeIconName(node({ inferred: unknown }), ''), 'follower')
})

test('a full timer bar means the node’s longest possible timeout, and an unknown timer has no bar', () => {
  const config = { timers: { electionTimeout: /** @type {[number, number]} */ ([100, 200]) } }
  const journal = new Journal(1)
  // prettier-ignore
  journal.append([
    { seq: 1, kind: 'start', node: 1, time: 950, changes: [['up', 1], ['timers', 1], ['electionDue', 1100]] },
    { seq: 2, kind: 'pause', node: 1, time: 960, changes: [['paused', 1]] },
  ])
  /** @param {Parameters<typeof node>[0]} values */
  const fraction = values => {
    const state = cloneState(journal.at(2))
    Object.assign(state.nodes[1], values)
    return remainingFraction(computeTimers(journal, state, config)[1], 1000)
  }
  assert.equal(fraction({}), 0.5)
  assert.equal(fraction({ overrides: 'election timeout 300 to 400 ms' }), 0.25)
  assert.equal(fraction({ overrides: 'clock at 500 ‰' }), 0.25)
  assert.equal(fraction({ paused: CLOCK_FROZEN }), 0.7)
  assert.deepEqual([{ role: LEADER }, { foreign: 1 }, { up: 0 }, { electionDue: 0 }].map(fraction), [0, 0, 0, 0])
})

test('a header shrinks from a single line to just the node’s number and term', () => {
  assert.deepEqual([220, 110, 60, 40, 20].map(headerSize), ['wide', 'wide', 'mid', 'slim', 'slim'])
  assert.deepEqual([headerName(12, 40), headerName(12, 20)], ['N-12', '12'])
})
