// Tests the mapping between YAML lines and the outline, and the status shown for each step.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { computeStepStatuses } from '../../static/js/editor/step-status.js'
import { highlightsByLine, mapToParsedLines, stepAtLine } from '../../static/js/editor/outline.js'

/** @import { Outline } from '../../static/js/net/wire.js' */

/**
 * Builds an outline from the line range of each step in each section.
 * @param {[number, number][][]} sections
 * @returns {Outline}
 */
const makeOutline = (...sections) => ({
  document: {},
  title: null,
  description: null,
  sections: sections.map(steps => ({
    topLevel: false,
    from: 0,
    title: null,
    text: null,
    steps: steps.map(([from, to]) => ({ text: 'drain', comment: '', from, to })),
  })),
  keys: [
    [2, 1, 5],
    [2, 8, 9],
  ],
  comments: [
    [1, 1],
    [2, 12],
  ],
})

const LESSON = makeOutline(
  [
    [4, 4],
    [6, 8],
  ],
  [[12, 12]],
)

test('a step is found from any line that it covers', () => {
  assert.deepEqual(stepAtLine(LESSON, 7), { section: 0, step: 1 })
  assert.deepEqual(stepAtLine(LESSON, 12), { section: 1, step: 0 })
  assert.equal(stepAtLine(LESSON, 5), null)
  assert.equal(stepAtLine(null, 5), null, 'invalid YAML has no steps')
})

test('key and comment highlights are indexed by line', () => {
  const highlights = highlightsByLine(LESSON)
  assert.deepEqual(highlights.get(1), { keys: [], comment: 1 })
  assert.deepEqual(highlights.get(2), {
    keys: [
      [1, 5],
      [8, 9],
    ],
    comment: 12,
  })
  assert.equal(highlightsByLine(null).size, 0)
})

test('unchanged lines before and after an edit map to the parsed text', () => {
  /** @param {string} text @param {string} read */
  const mapLines = (text, read) => {
    const [lines, old] = [text.split(' '), read.split(' ')]
    const at = mapToParsedLines(lines, old)
    return lines.map((_, i) => at(i + 1))
  }
  assert.deepEqual(mapLines('a b c', 'a b c'), [1, 2, 3])
  assert.deepEqual(mapLines('a x c', 'a b c'), [1, 0, 3])
  assert.deepEqual(mapLines('a b x y c', 'a b c'), [1, 2, 0, 0, 3])
  assert.deepEqual(mapLines('a c', 'a b c'), [1, 3])
  assert.deepEqual(mapLines('a a', 'a a a'), [1, 2], 'no parsed line may be matched twice')
  assert.deepEqual(mapLines('x', ''), [0])
})

test('a step is marked as failed if any expectation fails, and as invalid if it has an error', () => {
  const result = (/** @type {number} */ step, /** @type {boolean} */ held) => ({
    section: 1,
    step,
    passed: held,
    event: 1,
    text: '',
  })
  const scenario = {
    text: 'T',
    preview: { text: 'T', played: { results: [result(1, true), result(2, false), result(2, true)] } },
    errors: [{ line: 12, column: 1, text: '' }],
    outline: LESSON,
    outlineIsCurrent: true,
  }
  assert.deepEqual(
    [...computeStepStatuses(/** @type {any} */ (scenario))],
    [
      ['0.0', 'passed'],
      ['0.1', 'failed'],
      ['1.0', 'invalid'],
    ],
  )
  assert.equal(
    computeStepStatuses(/** @type {any} */ ({ ...scenario, text: 'U', outlineIsCurrent: false })).size,
    0,
    'results for a different text must be ignored',
  )
})
