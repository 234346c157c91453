// What two runs do where they part.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { firstDifference, onlyHere } from '../../static/js/model/compare.js'
import { Journal } from '../../static/js/model/journal.js'

const frame = new URL('../../web/testdata/frames/events-start.json', import.meta.url)
const { events: start } = JSON.parse(readFileSync(frame, 'utf8'))

/** A run whose fourth event is this one. @param {object} event */
function run(event) {
  const journal = new Journal(3)
  journal.append([...start, { n: 4, k: 'timeout', at: 1, ...event }])
  return journal
}

/** @param {object} one @param {object} other @param {string} here @param {string} there */
function part(one, other, here, there) {
  const [a, b] = [run(one), run(other)]
  assert.equal(firstDifference(a, b), 4)
  assert.deepEqual([onlyHere(a, b, 4), onlyHere(b, a, 4)], [here, there])
}

test('a decision that only one run has is told, and not what follows from it', () => {
  const both = ['higher-term', 2, 1]
  part(
    { why: [both, ['vote-taken', 3, 1]], c: [['term', 2]] },
    { why: [both], c: [['term', 3]] },
    'N-1: vote rejected: I voted for N-3 in term 1, §5.2',
    'N-1: does not',
  )
})

test('where the decisions are the same, what is sent is told, and else what changes', () => {
  const reply = { id: 1, y: 'aer', f: 1, o: 2, t: 1, ok: 1 }
  part({ new: [{ ...reply, mi: 2 }] }, { new: [{ ...reply, mi: 1 }] }, 'N-1: sends ok 2 t1', 'N-1: sends ok 1 t1')
  part({ c: [['vote', 0]] }, {}, 'N-1: vote becomes 0', 'N-1: does not')
})

test('votes are told by the names of nodes, not by the numbers that stand for them', () => {
  part({ c: [['granted', 0b0110]] }, { c: [['vote', 3]] }, 'N-1: votes from N-1 and N-2', 'N-1: votes for N-3')
})

test('several decisions are told one after the other, and none where the runs differ in nothing that is told', () => {
  const late = ['vote-late', 1]
  part(
    { why: [late, ['vote-taken', 3, 1]] },
    {},
    'N-1: vote ignored: no longer a candidate (it is of term 1), §5.2; vote rejected: I voted for N-3 in term 1, §5.2',
    'N-1: does not',
  )
  part({ by: 1 }, { by: 2 }, 'N-1: does not', 'N-1: does not')
})

test('where a section begins, its title is told', () => {
  part(
    { k: 'section', text: 'N-1 is elected' },
    { k: 'section', text: 'N-2 is elected' },
    'N-1 is elected',
    'N-2 is elected',
  )
})

test('runs with the same events are equal, whichever action led to them', () => {
  assert.equal(firstDifference(run({ a: 1, v: 2 }), run({ a: 3 })), 0)
  assert.equal(firstDifference(run({ by: 1 }), run({ by: 2 })), 4)
})

test('a run that is over ends there', () => {
  const whole = run({ why: [['vote-taken', 3, 1]] })
  assert.equal(onlyHere(whole.prefix(3), whole, 4), 'ends here')
  assert.equal(onlyHere(whole, whole.prefix(3), 4), 'N-1: vote rejected: I voted for N-3 in term 1, §5.2')
})
