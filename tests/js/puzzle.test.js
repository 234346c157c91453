// Tests the log puzzle's model: its text form, its address, the edits of its grid and the handling of stale responses.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { parseRoute } from '../../static/js/app/navigation/route.js'
import { describeNodeState, formatPuzzle, parsePuzzle } from '../../static/js/model/teaching/puzzle-text.js'
import { PUZZLE_LIMITS, PUZZLE_PRESETS } from '../../static/js/model/schema/schema-puzzle.js'
import { LatestRequest } from '../../static/js/puzzle/latest-request.js'
import { formatPuzzleAddress, parsePuzzleAddress } from '../../static/js/puzzle/puzzle-address.js'
import * as edits from '../../static/js/puzzle/puzzle-edits.js'

/** @import { Draft } from '../../static/js/puzzle/puzzle-edits.js' */

/** @param {string} text */
const parse = text => parsePuzzle(text) ?? assert.fail(`cannot parse ${text}`)

/** @param {Draft} draft @param {string} key  a character or the name of a key */
const press = (draft, key) => edits.pressKey(draft, key) ?? edits.typeCharacter(draft, key)

/** Returns the puzzle after pressing keys in its first cell. @param {string} text @param {Iterable<string>} keys */
const type = (text, keys) => formatPuzzle([...keys].reduce(press, edits.placeCursor(parse(text), 0, 0)).puzzle)

const FULL_LOG = Array(PUZZLE_LIMITS.entries).fill(1).join()

test('the page writes a puzzle exactly as the server does, and its address holds all of it', () => {
  for (const text of [
    ...PUZZLE_PRESETS.map(preset => preset.text),
    '- 12 terms=_,13 commits=_,1 leader=2 crashed=1',
    '1,_,2 _ -',
  ]) {
    assert.equal(formatPuzzle(parse(text)), text)
    for (const hidesAnswers of [false, true]) {
      const address = formatPuzzleAddress(text, hidesAnswers)
      assert.equal(parseRoute(address).page, 'puzzle')
      assert.deepEqual(parsePuzzleAddress(address), { text, hidesAnswers })
    }
  }
})

test('an address can be empty, name a preset, or be percent-encoded', () => {
  assert.equal(parse(parsePuzzleAddress('#/puzzle').text).logs.length, 7)
  assert.equal(parsePuzzleAddress('#/puzzle/figure-6').text, PUZZLE_PRESETS[0].text)
  assert.equal(parsePuzzleAddress('#/puzzle/1%2C2/1/leader%3D1/').text, '1,2 1 leader=1')
  assert.equal(parsePuzzleAddress('#/puzzle/1%2').text, '1%2')
})

test('malformed text is not a puzzle', () => {
  const malformed = ['', '1,,2', '0', '1,x', 'leader=1', '1 leader=2', '1 leader=1 1', '1 1 terms=1', '1 color=1']
  for (const text of [...malformed, '1 leader=1 leader=1', '1 1 leader=1,2', '1 crashed=_', '1 x 1', '1 - terms=1,0'])
    assert.equal(parsePuzzle(text), null, text)
})

test('digits overwrite entries and then append them', () => {
  assert.equal(type('- -', [...'112', 'Enter', ...'13']), '1,1,2 1,3')
  assert.equal(type('1,1 1', '234'), '2,3,4 1')
  assert.equal(type('1,1,1 1', ['End', 'ArrowDown', '2', 'ArrowUp', 'ArrowLeft', '3']), '1,3,1 1,2')
  assert.equal(type('1', 'x0-'), '1')
})

test('a separator or a zero makes a two-digit term', () => {
  assert.equal(type('-', '1,1,12,13'), '1,1,12,13')
  assert.equal(type('-', ' 12 3.45'), '12,3,45')
  assert.equal(type('-', '910'), '9,10')
  assert.equal(type('-', '100'), '10')
  assert.equal(type('-', [',', '1', 'ArrowRight', '2']), '1,2')
})

test('Backspace removes the entry that was just typed, the selected entry or the last entry', () => {
  assert.equal(type('1,2,3', ['7', 'Backspace']), '2,3')
  assert.equal(type('1,2,3', ['ArrowRight', 'Backspace']), '1,3')
  assert.equal(type('1,2,3', ['End', 'Backspace', 'Backspace', '4']), '1,4')
  assert.equal(type('1,2,3', ['Delete', 'Delete']), '3')
  assert.equal(type('-', ['Backspace', 'Delete']), '-')
})

test('no sequence of four keys leaves the limits or moves the cursor off the grid', () => {
  const keys = ['0', '9', ',', 'Backspace', 'Delete', 'End', 'Enter', 'ArrowUp', 'ArrowLeft']
  /** @param {Draft} draft @param {string[]} pressed */
  const visit = (draft, pressed) => {
    const { puzzle, row, column } = draft
    const isValid = edits.fitsLimits(puzzle) && column >= 0 && column <= puzzle.logs[row].length
    assert.ok(isValid && parsePuzzle(formatPuzzle(puzzle)), pressed.join(' '))
    if (pressed.length < 4) for (const key of keys) visit(press(draft, key), [...pressed, key])
  }
  visit(edits.placeCursor(parse(`${FULL_LOG} -`), 0, PUZZLE_LIMITS.entries - 1), [])
  assert.equal(type(FULL_LOG, ['End', ...',23']), FULL_LOG)
})

test('an underscore makes a gap, or marks a log as not given until it is edited', () => {
  assert.equal(type('1,1,2 -', [...'1_', 'Enter', '_']), '1,_,2 _')
  assert.equal(type('1,_,2', ['End', 'Backspace']), '1')
  assert.equal(type('_ _', ['2', 'Enter', 'Backspace']), '2 -')
  assert.equal(formatPuzzle(edits.setNodeStatus(parse('1 1 commits=1,_ leader=1'), 0, 'unspecified')), '_ 1')
})

test('the plus cell repeats the last term', () => {
  assert.deepEqual(edits.appendEntry(edits.placeCursor(parse('1,3'), 0, 2)), edits.placeCursor(parse('1,3,3'), 0, 2))
  assert.deepEqual(edits.appendEntry(edits.placeCursor(parse('-'), 0, 0)).puzzle.logs, [[1]])
})

test('pasting accepts a log, a puzzle, a link or a table', () => {
  const draft = edits.placeCursor(parse('1,1 1'), 0, 1)
  for (const [text, expected] of /** @type {[string, string|null][]} */ ([
    ['2,12', '1,2,12 1'],
    ['[2, 3]', '1,2,3 1'],
    ['2\t3\n', '1,2,3 1'],
    ['1,2 - 3 leader=3', '1,2 - 3 leader=3'],
    ['https://example.com/#/puzzle/4/5?answers=hidden', '4 5'],
    ['1 1 2\r\n1\t3\r\n', '1,1,2 1,3'],
    ['S1: 1 1\nN-2 1, 2\n(c) [3]\nS4:', '1,1 1,2 3 -'],
    ['1,2\n1\nleader=1', '1,2 1 leader=1'],
    ['', null],
    ['hello', null],
    ['0', null],
    ['100', null],
    [FULL_LOG, null],
    ['1\n'.repeat(PUZZLE_LIMITS.nodes + 1), null],
  ])) {
    const pasted = edits.pasteText(draft, text)
    assert.equal(pasted && formatPuzzle(pasted.puzzle), expected, JSON.stringify(text))
  }
})

test('node state follows the size of the cluster, and only one node leads', () => {
  const puzzle = parse('1 2 3 terms=4,_,5 commits=1,_,_ leader=3 crashed=2')
  assert.equal(describeNodeState(puzzle, 0), 'term 4, commit index 1')
  assert.equal(formatPuzzle(edits.resizeCluster(puzzle, 1)), '1 terms=4 commits=1')
  assert.equal(formatPuzzle(edits.resizeCluster(parse('1 terms=2'), 2)), '1 - terms=2,_')
  assert.match(formatPuzzle(edits.setNodeStatus(puzzle, 1, 'leader')), /_ leader=2$/)
  assert.match(formatPuzzle(edits.setNodeStatus(puzzle, 2, 'crashed')), /_ crashed=2,3$/)
  assert.deepEqual([puzzle, edits.clearNodeState(puzzle)].map(edits.hasNodeState), [true, false])
})

test('only the latest question is sent next, and only its result is reported', async () => {
  /** @type {{question: string, resolve: (answer: string) => void, reject: (error: string) => void}[]} */
  const sent = []
  /** @type {unknown[]} */
  const results = []
  const request = new LatestRequest(
    (/** @type {string} */ question) => new Promise((resolve, reject) => sent.push({ question, resolve, reject })),
    result => results.push(result),
  )
  for (const question of 'abc') request.ask(question)
  sent[0].reject('stale')
  await setImmediate()
  assert.deepEqual([sent.map(({ question }) => question), results, request.isPending], [['a', 'c'], [], true])
  sent[1].resolve('C')
  await setImmediate()
  assert.deepEqual([results, request.isPending], [[{ answer: 'C' }], false])

  request.ask('d')
  request.cancel()
  sent[2].resolve('D')
  await setImmediate()
  request.ask('e')
  sent[3].reject('offline')
  await setImmediate()
  assert.deepEqual(results, [{ answer: 'C' }, { error: 'offline' }])
})
