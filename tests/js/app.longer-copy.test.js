import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Branches } from '../../static/js/app/session/branches.js'
import { getComparedBranches } from '../../static/js/app/session/compared-runs.js'

/** @param {number} n @returns {any} an event that only lets time pass */
const clockEvent = n => ({ seq: n, kind: 'clock', time: 10 * n, action: n })

/** Returns a run of two events, a longer replay of it (branch 2), and a fork of it (branch 3). */
function createBranches() {
  const branches = new Branches(3)
  branches.update({ id: 1, name: 'main', parent: 0, forkPoint: 0, length: 2 })
  branches.append(1, 0, [1, 2].map(clockEvent))
  const continuation = { from: 2, events: [clockEvent(3)], violations: [] }
  branches.update({ id: 2, name: 'what if', parent: 1, forkPoint: 2, length: 3, skipped: 1, continuation })
  branches.append(2, 2, [clockEvent(3)])
  branches.update({ id: 3, name: 'fork', parent: 1, forkPoint: 2, length: 2 })
  return branches
}

/** @param {Branches} branches @param {number} id @param {number} comparedBranch */
const compare = (branches, id, comparedBranch) =>
  getComparedBranches(/** @type {any} */ ({ branch: branches.get(id), view: { branches, comparedBranch } })) ?? []

test('a replay is compared with a longer copy of the original, which does not change', () => {
  const branches = createBranches()
  const [replay, original] = compare(branches, 2, 1)
  assert.deepEqual([original.journal.length, original.ownLength, original.branch.info.id], [3, 2, 1])
  assert.equal(replay.skipped, 1)
  assert.equal(branches.get(1)?.journal.length, 2)
  assert.equal(compare(branches, 1, 2)[0].journal, original.journal)
})

test('the longer copy applies neither to another branch nor to an original that has grown', () => {
  const branches = createBranches()
  const [replay, fork] = compare(branches, 2, 3)
  assert.equal(fork.branch, branches.get(3))
  assert.equal(replay.skipped, 0)
  branches.appendUnsaved(1, [clockEvent(3)])
  assert.equal(compare(branches, 2, 1)[1].branch, branches.get(1))
})
