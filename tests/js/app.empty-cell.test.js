// Tests the answer to a click on an empty log cell where no checklist is available.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { branchesFromRecording } from '../../static/js/app/session/branches.js'
import { Store } from '../../static/js/app/store.js'
import { Viewer } from '../../static/js/app/viewer.js'
import { explainCause } from '../../static/js/model/why/causes.js'
import { playScenario } from './journals.js'

test('an empty cell says where the log ends, and points to the playground only from the player', async () => {
  const steps = 'isolate: N-3, timeout: N-1, drain, request: {node: N-1, command: set x 1}, drop: {to: N-2}'
  const { journal, config } = await playScenario(`title: A run\nsteps: [${steps}]\n`)
  const store = new Store()
  const viewer = new Viewer(store)
  const branches = branchesFromRecording(/** @type {any} */ ({ config, events: journal.events() }))
  store.set({ branches, config, cursor: journal.length, sessionScreen: 'player' })

  /** @param {number} node */
  const clickCell = node => {
    viewer.showExplanation(explainCause, { entry: node, index: 2 }, 'Why?')
    return store.view.explanation?.reason
  }
  assert.equal(
    clickCell(2),
    'N-2’s log ends at index 1. To find out why, choose “Open in playground” and click this cell there.',
  )

  store.set({ breakpoint: 'phone' })
  assert.match(clickCell(2) ?? '', /choose “Playground” and/)

  store.set({ page: 'handout' })
  assert.equal(clickCell(3), 'N-3’s log is empty.')
})
