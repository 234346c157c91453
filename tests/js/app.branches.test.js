import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Branches } from '../../static/js/app/session/branches.js'

/** @import { Event } from '../../static/js/model/journal/types.js' */

/**
 * Returns clock events with sequence numbers `from + 1` through `to`.
 * @param {number} from
 * @param {number} to
 * @param {number} [action]
 * @returns {Event[]}
 */
const eventsBetween = (from, to, action = 1) =>
  Array.from({ length: to - from }, (_, i) => ({ seq: from + i + 1, time: from + i, kind: 'clock', action }))

/** @param {number} id @param {number} parent @param {number} forkPoint */
const info = (id, parent, forkPoint) => ({ id, name: `branch ${id}`, parent, forkPoint, length: 0 })

/** @returns {Branches} */
function withMainBranch() {
  const branches = new Branches(3)
  branches.update(info(1, 0, 0))
  return branches
}

test('duplicate events are appended only once', () => {
  const branches = withMainBranch()
  assert.ok(branches.append(1, 0, eventsBetween(0, 5)))
  assert.ok(branches.append(1, 3, eventsBetween(3, 8)))
  assert.ok(branches.append(1, 0, eventsBetween(0, 2)))
  assert.equal(branches.get(1)?.journal.length, 8)
  assert.deepEqual(branches.eventCounts(), { 1: 8 })
})

test('events that follow a gap are rejected', () => {
  const branches = withMainBranch()
  assert.equal(branches.append(1, 4, eventsBetween(4, 6)), false)
  assert.equal(branches.get(1)?.journal.length, 0)
})

test('a branch shares its parent’s events up to the fork point and then diverges', () => {
  const branches = withMainBranch()
  branches.append(1, 0, eventsBetween(0, 10))
  branches.update(info(2, 1, 4))
  assert.equal(branches.get(2)?.journal.length, 4)
  branches.append(2, 4, eventsBetween(4, 6, 9))
  assert.equal(branches.get(2)?.journal.event(4), branches.get(1)?.journal.event(4))
  assert.equal(branches.get(2)?.journal.event(5).action, 9)
  assert.equal(branches.get(1)?.journal.length, 10)
})

test('a branch that arrives before its parent’s events is buffered until they arrive', () => {
  const branches = withMainBranch()
  branches.update(info(2, 1, 4))
  assert.ok(branches.append(2, 4, eventsBetween(4, 6)))
  assert.equal(branches.get(2), undefined)
  branches.append(1, 0, eventsBetween(0, 4))
  assert.equal(branches.get(2)?.journal.length, 6)
})
