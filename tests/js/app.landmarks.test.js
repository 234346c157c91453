import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Landmarks } from '../../static/js/app/playback/landmarks.js'
import { Journal } from '../../static/js/model/journal/journal.js'

/** @type {import('../../static/js/model/journal/types.js').Event[]} */
const EVENTS = [
  { n: 1, k: 'start', at: 1, c: [['up', 1]] },
  { n: 2, k: 'section', a: 1, text: 'An election' },
  {
    n: 3,
    k: 'timeout',
    at: 1,
    a: 2,
    c: [
      ['role', 2],
      ['term', 1],
    ],
  },
  { n: 4, k: 'clock', a: 3, v: 1 },
  { n: 5, k: 'clock', a: 3, v: 1 },
  { n: 6, k: 'timeout', at: 1, a: 3, v: 2, c: [['role', 3]] },
  { n: 7, k: 'section', a: 4, text: 'A crash' },
  {
    n: 8,
    k: 'crash',
    at: 1,
    a: 5,
    c: [
      ['up', 0],
      ['role', 0],
    ],
  },
]

function indexedJournal() {
  const journal = new Journal(1)
  const landmarks = new Landmarks()
  journal.append(EVENTS.slice(0, 5))
  landmarks.extend(journal)
  journal.append(EVENTS.slice(5))
  landmarks.extend(journal)
  return { journal, landmarks }
}

test('stepping stops only at step boundaries', () => {
  const { landmarks } = indexedJournal()
  assert.deepEqual(landmarks.stops, [1, 2, 3, 5, 6, 7, 8])
  assert.equal(landmarks.nextStepBoundary(3), 5)
  assert.equal(landmarks.nextStepBoundary(4), 5)
  assert.equal(landmarks.nextStepBoundary(8), 8)
  assert.equal(landmarks.previousStepBoundary(5), 3)
  assert.equal(landmarks.previousStepBoundary(4), 3)
  assert.equal(landmarks.previousStepBoundary(1), 1, 'stepping back should stop at the start of the run')
})

test('landmarks record the events of crashes and sections', () => {
  const { landmarks } = indexedJournal()
  assert.deepEqual(landmarks.crashes, [8])
  assert.deepEqual(
    landmarks.sections.map(section => section.title),
    ['An election', 'A crash'],
  )
})
