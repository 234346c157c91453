// Tests which part of the diagram is rendered.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { chooseRenderRange } from '../../static/js/diagram/viewport.js'

test('scrolling renders beyond the viewport, and a jump renders little more than the viewport', () => {
  const rendered = { top: 50_000, bottom: 51_000 }
  const overscanAt = (/** @type {number} */ top) => {
    const range = chooseRenderRange({ top, rowsHeight: 600 }, rendered)
    return [top - range.top, range.bottom - top - 600]
  }
  for (const top of [49_000, 50_500, 51_500]) assert.deepEqual(overscanAt(top), [240, 240])
  for (const top of [1000, 90_000]) assert.deepEqual(overscanAt(top), [8, 8])
})

test('the rendered range stays the same while it covers the viewport, unless the viewport has shrunk', () => {
  const rendered = { top: 50_000, bottom: 51_080 }
  for (const top of [50_000, 50_300, 50_480])
    assert.deepEqual(chooseRenderRange({ top, rowsHeight: 600 }, rendered), rendered)
  assert.deepEqual(chooseRenderRange({ top: 50_300, rowsHeight: 200 }, rendered), { top: 50_060, bottom: 50_740 })
})
