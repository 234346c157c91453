import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pauseAfterUpdate } from '../../static/js/app/address-bar.js'

test('a busy worker does not delay the next address of a short run', () => {
  assert.equal(pauseAfterUpdate(5000, 100), pauseAfterUpdate(1, 100))
})

test('a long run spends at most a tenth of the time on its address', () => {
  assert.ok(pauseAfterUpdate(500, 100_000) >= 5000)
})
