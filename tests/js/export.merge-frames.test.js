import assert from 'node:assert/strict'
import { test } from 'node:test'
import { element } from '../../static/js/export/markup.js'
import { mergeFrames } from '../../static/js/export/merge-frames.js'

test('a child is never made visible in a frame that lacks its group', () => {
  /** @param {string} text */
  const group = text => element('g', { id: 'label' }, element('text', {}, text))
  /** @type {Record<string, number[]>} */
  const shown = {}
  mergeFrames([[group('first')], [], [group('second')], []], (frameIndexes, elements) => {
    for (const { name, children } of elements) shown[name === 'g' ? 'group' : String(children[0])] = frameIndexes
    return elements
  })
  assert.deepEqual(shown, { group: [0, 2], first: [0], second: [2] })
})
