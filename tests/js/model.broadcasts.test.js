import assert from 'node:assert/strict'
import { test } from 'node:test'
import { canDelayAll } from '../../static/js/model/messages/broadcasts.js'
import { playScenario } from './journals.js'

/** Reports whether both vote requests of a run can be delayed instead. @param {string} steps */
const canDelayBoth = async steps => canDelayAll((await playScenario(`title: A run\nsteps: [${steps}]`)).journal, [1, 2])

test('a broadcast can be delayed as a whole, even if only a part of it has arrived', async () => {
  assert.equal(await canDelayBoth('timeout: N-1, drain'), true)
  assert.equal(await canDelayBoth('timeout: N-1, deliver: {to: N-3}'), true)
})

test('a broadcast cannot be delayed as a whole if a cut link held a part of it', async () => {
  const steps = 'cut: {from: N-1, to: N-3, mode: hold}, timeout: N-1, drain'
  assert.equal(await canDelayBoth(steps), false)
  assert.equal(await canDelayBoth(`${steps}, reconnect: {from: N-1, to: N-3, mode: deliver}, drain`), false)
})
