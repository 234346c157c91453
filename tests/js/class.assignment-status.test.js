// Tests what counts as work on an assignment, and what the student is told about it.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { listDoneExercises } from '../../static/js/app/teaching/exercises.js'
import {
  computeStatus,
  describeStatus,
  isFinished,
  listRemainingWork,
} from '../../static/js/class/assignment-status.js'

const ASSIGNMENT = { name: 'own', title: 'Own', exercises: 2, challenge: true }
const ONLINE = { isOnline: true, isLate: false }
const solution = { session: 's', key: 'k', branch: 1, cursor: 9 }
const COMPLETED = [{ name: 'own', completed: true }]
const SOLVED = [{ challenge: 'own', solved: true, stars: 2 }]

test('a wrong answer and a finished task count, but a revealed question does not', () => {
  const [question, task] = [{ question: { prompt: 'Who?' } }, { task: {} }]
  /** @type {any} */
  const scenario = { sections: [{ steps: [question, {}, question, question] }, { steps: [task] }, { steps: [task] }] }
  const wrongAnswers = new Map([['1.3', [{ node: 2 }]]])
  const answers = new Map(Object.entries({ 1.1: null, 1.3: null, 1.4: { choice: 0 }, 2.1: null }))
  assert.deepEqual(listDoneExercises(scenario, { answers, wrongAnswers }, ''), [2, 3, 4])
  assert.deepEqual(listDoneExercises(scenario, { answers: new Map(), wrongAnswers }, '3.1'), [2, 5])
})

test('an assignment is submitted only if the class has recorded all of its parts', () => {
  const partial = [{ name: 'own', recorded: [1] }]
  const failed = [{ challenge: 'own', solved: false, stars: 0 }]
  for (const lessons of [[], partial, [{ name: 'other', completed: true }], COMPLETED])
    for (const submissions of [[], failed, SOLVED])
      for (const work of [{}, { solution, stars: 2 }, { solution, stars: 3 }, { exercises: [2] }]) {
        const { text, isSubmitted = false } = describeStatus(
          computeStatus(ASSIGNMENT, { lessons, submissions }, work),
          ONLINE,
        )
        const expected = lessons === COMPLETED && submissions === SOLVED && work.stars !== 3
        assert.equal(isSubmitted, expected, text)
        assert.equal(/submitted/i.test(text), expected, text)
      }
})

test('the status names the part that remains', () => {
  const lessonOnly = computeStatus(ASSIGNMENT, { lessons: COMPLETED })
  assert.match(describeStatus(lessonOnly, ONLINE).text, /Solve the challenge/)
  assert.deepEqual(listRemainingWork(lessonOnly), ['challenge not solved'])
  const challengeOnly = computeStatus(ASSIGNMENT, { submissions: SOLVED })
  assert.match(describeStatus(challengeOnly, ONLINE).text, /0 of 2\. The challenge is solved/)
  assert.deepEqual(listRemainingWork(challengeOnly), ['lesson not complete'])
  assert.deepEqual([lessonOnly, challengeOnly].map(isFinished), [false, false])
  const both = computeStatus(ASSIGNMENT, { lessons: COMPLETED, submissions: SOLVED })
  assert.equal(describeStatus(both, { ...ONLINE, isLate: true }).text, 'Submitted late. Your best is 2 of 3 stars.')
})

test('unsent work needs no repeating, but is not called recorded', () => {
  const work = { exercises: [1] }
  const half = computeStatus({ ...ASSIGNMENT, challenge: false }, {}, work)
  assert.match(describeStatus(half, ONLINE).text, /recorded: 0 of 2/)
  assert.match(describeStatus(half, { ...ONLINE, isOnline: false }).text, /^Saved on this device/)
  const whole = computeStatus({ ...ASSIGNMENT, challenge: false }, { lessons: [{ name: 'own', recorded: [2] }] }, work)
  assert.ok(isFinished(whole))
  assert.equal(describeStatus(whole, ONLINE).text, 'Submitting…')
})
