import assert from 'node:assert/strict'
import { test } from 'node:test'
import { describeDueWork, describeSubmission, listHomework, listOwed } from '../../static/js/class/homework-status.js'

/** @import { ClassReport } from '../../static/js/class/homework-status.js' */

test('owed work omits finished, excused and former assignments, and is ordered by the student’s own deadlines', () => {
  const deadline = '2030-01-01T00:00:00Z'
  const columns = [
    { name: 'open-ended' },
    { name: 'extended', deadline },
    { name: 'next', deadline: '2030-02-01T00:00:00Z' },
    { name: 'finished', deadline },
    { name: 'excused', deadline },
    { name: 'former', unassigned: true },
    { kind: 'lecture' },
  ]
  const scores = [
    null,
    { extension: '2030-03-01T00:00:00Z' },
    null,
    { finished: true },
    { status: 'excused' },
    null,
    null,
  ]
  const homework = listHomework(/** @type {any} */ ({ columns, rows: [{ scores }] }))
  assert.deepEqual(
    listOwed(homework).map(({ name }) => name),
    ['next', 'extended', 'open-ended'],
  )
  assert.match(describeDueWork({ state: 'current', homework }, Date.parse('2030-02-15')), /^Was due /)
  assert.equal(describeDueWork({ state: 'unreachable', homework: [] }, 0), 'Could not check what is due.')
  assert.match(describeDueWork({ state: 'unreachable', homework: [], hasDeferredWork: true }, 0), /not submitted yet/)
})

test('work is called submitted only if the class has just confirmed all of it', () => {
  /** @param {ClassReport['state']} state @param {object} score @param {object} [work] */
  const describe = (state, score, work) =>
    describeSubmission(
      { state, homework: [{ name: 'a', title: 'A', score: { points: 0, ...score } }] },
      { name: 'a', classTitle: 'C', ...work },
    )
  const finished = { finished: true }
  assert.deepEqual(describe('current', { ...finished, late: true }), {
    text: 'Submitted late to “C”.',
    isSubmitted: true,
  })
  for (const state of /** @type {const} */ (['checking', 'unreachable', 'waiting', 'unclaimed', 'refused']))
    assert.ok(!describe(state, finished).isSubmitted, state)
  assert.match(
    describe('unreachable', {}, { isDeferred: true }).text,
    /^Saved on this device, but “C” has not accepted it/,
  )
  for (const work of [{ rejection: 'No.' }, { name: 'b' }]) assert.ok(!describe('current', finished, work).isSubmitted)
  assert.deepEqual(describe('current', { lesson: { recorded: 2, exercises: 4 } }), {
    text: 'Your assignment in “C” is not finished. Questions and tasks recorded: 2 of 4.',
    link: 'Finish it in the class',
  })
})
