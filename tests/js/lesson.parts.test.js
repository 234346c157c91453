// Tests the names of a lesson's parts, the search in their text, and the credit for the final test.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatPartUrl, parsePart, parseRoute } from '../../static/js/app/navigation/route.js'
import { listDoneExercises } from '../../static/js/app/teaching/exercises.js'
import { searchParts } from '../../static/js/catalog/part-search.js'
import { listSteps } from '../../static/js/lesson/lesson-steps.js'
import { findPart, listParts } from '../../static/js/lesson/parts.js'
import { FINAL_TEST, PASS_MARK } from '../../static/js/model/teaching/course.js'

const question = { question: { prompt: 'Who?' } }

test('an address names a part by its number, its kind or its title', () => {
  /** @type {any} */
  const scenario = {
    description: 'About.',
    sections: [
      { title: '', steps: [{}] },
      { title: 'Who can win?', steps: [question, {}, question], fix: {} },
      { title: '(c) Q&A', steps: [] },
    ],
  }
  const parts = listParts(scenario, listSteps(scenario))
  const names = ['intro', '1', 'fix', '2', 'end', 'who-can-win', '(c) Q&A']
  const indexes = names.map(name => findPart(parts, parsePart(formatPartUrl('own', name)))?.index)
  assert.deepEqual(indexes, [0, 1, 3, 4, 5, 1, 4])
  for (const name of ['', '0', '3', '-1', '1.5', '?', 'challenge']) assert.equal(findPart(parts, name), undefined, name)
  assert.deepEqual(parseRoute(formatPartUrl('a?b', '2')), { page: 'scenario', name: 'a?b' })
})

test('a search needs every word, and ranks the exact phrase first', () => {
  const texts = ['The previous leader left. Its term is over.', 'A term.', 'Count copies. Not in a previous term.']
  const parts = texts.map((text, i) => ({ scenario: 'own', part: String(i + 1), title: 'Title', text }))
  assert.deepEqual(
    searchParts(parts, ' Previous  term ').map(({ part, excerpt }) => `${part}: ${excerpt}`),
    ['3: Not in a previous term.', '1: The previous leader left.'],
  )
})

test('the final test earns credit only if it is finished with enough correct first answers', () => {
  const keys = Array.from({ length: PASS_MARK + 1 }, (_, i) => `${i + 1}.1`)
  /** @type {any} */
  const scenario = { name: FINAL_TEST, sections: keys.map(() => ({ steps: [question] })) }
  /** @param {number} answered @param {number} corrected  The number of questions that took a second try. */
  const countCredit = (answered, corrected) =>
    listDoneExercises(scenario, {
      answers: new Map(keys.slice(0, answered).map(key => [key, { choice: 0 }])),
      wrongAnswers: new Map(keys.slice(0, corrected).map(key => [key, [{ choice: 1 }]])),
    }).length
  assert.equal(countCredit(keys.length, 1), keys.length)
  assert.equal(countCredit(keys.length, 2), 0)
  assert.equal(countCredit(PASS_MARK, 0), 0)
})
