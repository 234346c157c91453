import assert from 'node:assert/strict'
import { test } from 'node:test'
import { studentRuns } from '../../static/js/app/teaching/class-keys.js'
import { describeRun, moveToFront } from '../../static/js/class/student-runs.js'

/** @param {string} session */
const makeRun = session => ({ session, key: 'act', viewKey: 'see' })

test('reopening a run moves it to the front without duplicating it', () => {
  const runs = moveToFront(moveToFront(moveToFront([], makeRun('a')), makeRun('b')), {
    ...makeRun('a'),
    title: 'First election',
  })
  assert.deepEqual(runs, [{ ...makeRun('a'), title: 'First election' }, makeRun('b')])
})

test('only the 20 most recently opened runs are remembered', () => {
  let runs = [makeRun('first')]
  for (let i = 0; i < 30; i++) runs = moveToFront(runs, makeRun(`later ${i}`))
  assert.equal(runs.length, 20)
  assert.equal(runs[0].session, 'later 29')
})

test('a student has no runs until one is saved', () => {
  const keys = { key: 'k', title: 'Week 5', leads: false }
  assert.deepEqual(studentRuns({ ...keys, runs: [makeRun('b')] }), [makeRun('b')])
  assert.deepEqual(studentRuns(keys), [])
})

test('a run is described by its title, start time and last position', () => {
  const begun = new Date(2026, 11, 20, 14, 5).getTime()
  const left = { branch: 1, cursor: 34, length: 50 }
  assert.deepEqual(describeRun({ ...makeRun('a'), title: 'First election', begun, left }), {
    label: 'First election',
    note: 'started 20 Dec, 14:05 · stopped at event 34 of 50',
  })
  assert.deepEqual(describeRun(makeRun('a')), { label: 'Untitled run', note: '' })
})
