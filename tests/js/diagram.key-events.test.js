// Tests the diagram's key-events view.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { captionsHeight } from '../../static/js/diagram/key-events.js'
import { assertLifelinesMatchState, assertReadable, layoutModel, listTexts } from './diagrams.js'
import { playScenario, randomJournals } from './journals.js'

/** @import { KeyEvent } from '../../static/js/diagram/key-events.js' */

const { journal } = await playScenario(`
title: Two elections
nodes: 3
steps:
  - timeout: N-1
  - drain
  - crash: N-1
  - restart: N-1
  - timeout: N-2
  - drain
`)
const crash = journal.events().find(event => event.kind === 'crash')?.seq ?? assert.fail()
const LONG_TEXT = 'N-2 commits an entry from an earlier term although a node without that entry can still be elected.'
/** @type {KeyEvent[]} */
const keyEvents = [
  { seq: crash, text: LONG_TEXT, kind: 'cause' },
  { seq: journal.length, text: 'N-2 is elected.', kind: 'violation' },
]
const model = { journal, cursor: journal.length, keyEvents }

test('only the key events are drawn, and a summary stands for the events between them', () => {
  const { scene } = layoutModel(model, 1100)
  assert.deepEqual(
    scene.folds.map(fold => fold.text.replace(/^\d+/, 'N')),
    ['N events: N-1 wins term 1', 'N events: N-1 restarts; N-2 wins term 2'],
  )
  assert.deepEqual(listTexts(scene), ['Crashes', 'Root cause', 'Success from N-1'])
  assert.equal(scene.arrows.length, 1, 'the last event’s arrow is drawn although its sending event is folded')
})

test('a summary expands to its events and collapses again', () => {
  const collapsed = layoutModel(model, 1100).scene
  const expanded = layoutModel(model, 1100, [collapsed.folds[1]]).scene
  assert.ok(listTexts(expanded).includes('Restarts'))
  assert.equal(expanded.keyBands.length, 2)
  assert.deepEqual(layoutModel(model, 1100, [collapsed.folds[1], expanded.folds[1]]).scene, collapsed)
})

test('the current event stays visible, and later key events are not drawn', () => {
  const { scene } = layoutModel({ ...model, cursor: crash + 1 }, 1100)
  assert.equal(scene.keyBands.length, 1)
  assert.equal(listTexts(scene).at(-1), 'Restarts')
})

test('at any width, every key event has its number and its whole text, and the root cause is tagged', async () => {
  for (const run of await randomJournals('-runs', '12', '-actions', '60')) {
    const events = run.events().filter(event => event.kind === 'handle')
    if (events.length < 3) continue
    const [first, middle, last] = [events[0].seq, events[events.length >> 1].seq, events[events.length - 1].seq]
    /** @type {KeyEvent[]} */
    const keys = [
      { seq: first, text: 'Short.', kind: 'step' },
      { seq: middle, text: LONG_TEXT, kind: 'cause' },
      { seq: last, text: LONG_TEXT, kind: 'step' },
      { seq: last, text: 'A second caption for the same event.', kind: 'violation' },
    ]
    for (const width of [393, 720, 936, 1500]) {
      const result = layoutModel({ journal: run, cursor: last, keyEvents: keys }, width)
      const { metrics, scene } = result
      assert.deepEqual(
        scene.keyBands.flatMap(band => band.captions.map(({ number, lines }) => [number, lines.join(' ')])),
        keys.map(({ text }, i) => [i + 1, text]),
      )
      for (const { captions, top, height } of scene.keyBands) {
        const lineCount = captions.flatMap(caption => caption.lines).length
        assert.ok(lineCount * metrics.fontSize * 1.2 <= height, 'the text fits in its band')
        assert.ok(!scene.folds.some(fold => fold.y > top && fold.y < top + height))
      }
      assert.equal(listTexts(scene).filter(text => text === 'Root cause').length, 1, `width ${width}`)
      assertReadable(result, `width ${width}`)
      assertLifelinesMatchState(run, result)
    }
  }
})

test('on a phone, the background of a caption does not cover a label', () => {
  const keys = journal.events().flatMap(({ kind, seq }) => (kind === 'handle' ? [{ ...keyEvents[0], seq }] : []))
  const { metrics, scene } = layoutModel({ ...model, keyEvents: keys }, 393)
  const covers = scene.keyBands.map(({ captions, top }) => ({ top, bottom: top + captionsHeight(captions, metrics) }))
  assert.equal(covers.length, keys.length)
  assert.ok(scene.labels.length > 0)
  for (const { text, y, height } of scene.labels)
    assert.ok(!covers.some(({ top, bottom }) => y - height / 2 < bottom && y + height / 2 > top), text)
})
