// Tests the hint below the caption.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { branchesFromRecording } from '../../static/js/app/session/branches.js'
import { chooseHint } from '../../static/js/app/diagnosis/hints.js'
import { Store } from '../../static/js/app/store.js'
import { playScenario } from './journals.js'

test('the remedy for a stall asks the user to press Play only while the run is paused', async () => {
  const store = new Store()
  const { journal, config } = await playScenario('title: A run\nsteps: [crash: N-3]\n')
  const branches = branchesFromRecording(/** @type {any} */ ({ config, events: journal.events() }))
  store.set({ branches, config, cursor: journal.length })
  assert.ok(store.branch)
  store.branch.info.hint = { stall: ['No node can reach a majority.'], text: 'Restart N-3, then press Play.' }
  assert.equal(chooseHint(store)?.text, 'No node can reach a majority. Restart N-3, then press Play.')
  store.set({ playing: true })
  assert.equal(chooseHint(store)?.text, 'No node can reach a majority. Restart N-3.')
})

test('the advice to release delayed messages is shown even where it does not fit beside the caption', async () => {
  /** @param {string} steps */
  const isOptionalAfter = async steps => {
    const store = new Store()
    const { journal, config } = await playScenario(`title: A run\nsteps: [timeout: N-1, ${steps}]\n`)
    const branches = branchesFromRecording(/** @type {any} */ ({ config, events: journal.events() }))
    store.set({ branches, config, cursor: journal.length, access: 'act' })
    assert.ok(store.branch)
    store.branch.info.hint = { text: 'The server’s advice.' }
    return chooseHint(store)?.isOptional
  }
  assert.equal(await isOptionalAfter('delay: {to: N-2}'), true)
  assert.equal(await isOptionalAfter('delay: {to: N-2}, delay: {to: N-3}'), false)
})
