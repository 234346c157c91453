// Tests which parts of an open "Why?" answer are shown after the cursor has moved.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { planAnswer } from '../../static/js/app/diagnosis/answer-moment.js'
import { listOutlinedEntries } from '../../static/js/cluster/log-marks.js'
import { explainCause } from '../../static/js/model/why/causes.js'
import { playScenario } from './journals.js'

/** @import { WhyTarget } from '../../static/js/model/why/causes.js' */

const { journal } = await playScenario(`
title: A stale leader
steps: [timeout: N-1, drain, isolate: N-1, request: {node: N-1, command: set x 2}, timeout: N-2, drain, heal,
  heartbeat: N-2, drain]
`)
const appended = journal.events().findLast(({ node, entries }) => node === 1 && entries?.at(-1)?.term === 1)?.seq ?? 0

/**
 * Returns the notice at `cursor` for a question that was asked when N-1 appended its command.
 * @param {WhyTarget} target
 * @param {number} cursor
 */
function findNotice(target, cursor) {
  const explanation = { title: '', reason: '', steps: [], events: new Set(), target, askedAt: appended }
  return planAnswer(journal, explanation, cursor, false).notice
}

test('a reason names its moment whenever its fact does not hold at the cursor', () => {
  for (const target of [{ role: 1 }, { term: 1 }, { vote: 1 }, { entry: 1, index: 2 }]) {
    const notices = [1, appended + 1, journal.length].map(cursor => findNotice(target, cursor))
    const expected = ['This answer is about a later moment.', '', 'This answer is about an earlier moment.']
    assert.deepEqual(notices, expected, JSON.stringify(target))
  }
  assert.match(findNotice({ commit: 1, index: 1 }, 1), /a later moment/)
  assert.equal(findNotice({ commit: 1, index: 1 }, journal.length), '')
})

test('a reason is outdated before its last cause, even if its fact had the same value then', async () => {
  const { journal: run } = await playScenario(`title: A deleted entry
steps: [timeout: N-1, drain, isolate: N-1, request: {node: N-1, command: set x 1}, request: {node: N-1, command: set x 2},
  timeout: N-2, drain, heal, heartbeat: N-2, drain]`)
  const target = { entry: 1, index: 3 }
  const { reason, steps, events } = explainCause(run, target)
  const explanation = { title: '', reason, steps, events: new Set(events), target, askedAt: run.length }
  const notices = [1, steps.at(-1)?.seq ?? 0].map(cursor => planAnswer(run, explanation, cursor, false).notice)
  assert.deepEqual(notices, ['This answer is about a later moment.', ''])
})

test('the notice about an overwritten entry names that entry', () => {
  const question = /** @type {const} */ ({ topic: 'apply', node: 1, index: 2 })
  const explanation = { title: '', reason: '', steps: [], events: new Set(), question, askedAt: appended }
  assert.equal(
    planAnswer(journal, explanation, journal.length, false).notice,
    'This question is about entry 2 (“set x 2”) from term 1, which is not in N-1’s log at this moment.',
  )
})

test('the reason for an event is dated by that event, and not by the question', () => {
  const notices = [4, 5, 6, appended].map(cursor => findNotice({ event: 5 }, cursor))
  assert.deepEqual(notices, ['This answer is about a later moment.', '', 'This answer is about an earlier moment.', ''])
})

test('an answer does not outline an entry that has replaced its own', () => {
  const explanation = new Set([appended])
  /** @param {number} cursor */
  const isOutlined = cursor =>
    listOutlinedEntries({ journal, cursor, explanation }, false).some(({ node, index }) => node === 1 && index === 2)
  assert.deepEqual([appended, journal.length].map(isOutlined), [true, false])
})

test('a checklist stays with an entry that is compacted, but not with one that a snapshot overwrites', async () => {
  /** @param {string} steps  The steps after N-1 has appended a command, which is when the user asks about it. */
  const showsChecklistAfter = async steps => {
    const source = `title: Test\nsteps: [timeout: N-1, drain, request: {node: N-1, command: set x 1}, ${steps}]`
    const { journal: run } = await playScenario(source)
    assert.ok(run.at(run.length).nodes[1].log.snapshotIndex >= 2)
    const askedAt = run.events().find(({ entries }) => entries?.[0].command)?.seq ?? 0
    const question = /** @type {const} */ ({ topic: 'commit', node: 1, index: 2 })
    const explanation = { title: '', reason: '', steps: [], events: new Set(), question, askedAt }
    return planAnswer(run, explanation, run.length, false).showsChecklist
  }
  assert.equal(await showsChecklistAfter('drain, compact: N-1'), true)
  const overwrite = 'drop: {all: true}, isolate: N-1, timeout: N-2, drain, compact: N-2, heal, heartbeat: N-2, drain'
  assert.equal(await showsChecklistAfter(overwrite), false)
})
