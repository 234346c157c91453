// Tests the invitation to act on a message, and the suggestions that follow it.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { branchesFromRecording } from '../../static/js/app/session/branches.js'
import { chooseHint } from '../../static/js/app/diagnosis/hints.js'
import { recordAction } from '../../static/js/app/diagnosis/suggestions.js'
import { Store } from '../../static/js/app/store.js'
import { playScenario } from './journals.js'

const INVITATION = 'What if a message were lost?'

/** Returns a store that plays at the end of a timed run in which N-1 was elected. @param {string} steps @param {number} [nodes] */
async function playRun(steps, nodes = 3) {
  const source = `title: A run\nnodes: ${nodes}\ntimers: {mode: running}\nsteps: [timeout: N-1, ${steps}]\n`
  const { journal, config } = await playScenario(source)
  const store = new Store()
  const branches = branchesFromRecording(/** @type {any} */ ({ config, events: journal.events() }))
  store.set({ branches, config, cursor: journal.length, connection: 'open', access: 'act', playing: true })
  return store
}

test('the invitation replaces the caption only while an idle cluster plays', async () => {
  const store = await playRun('wait: 400')
  assert.deepEqual(chooseHint(store), {
    prefix: INVITATION,
    text: 'Click any arrow.',
    suggestion: 'banner',
    isOptional: true,
  })
  assert.equal(chooseHint(store, true)?.text, 'Tap any arrow.')
  store.set({ playing: false })
  assert.deepEqual(chooseHint(store), { prefix: 'Paused.', text: `${INVITATION} Click any arrow.`, isOptional: true })

  const firstDelivery = store.branch?.landmarks.firstDelivery ?? 0
  store.set({ playing: true, cursor: firstDelivery })
  assert.equal(chooseHint(store)?.suggestion, 'line')
  store.set({ cursor: firstDelivery - 1 })
  assert.equal(chooseHint(store), null, 'there is no arrow to click yet')
  assert.equal(chooseHint(await playRun('wait: 400, crash: N-3, wait: 20'))?.suggestion, 'line')
})

test('an idle cluster suggests one untried action at a time', async () => {
  const store = await playRun('wait: 400')
  const suggestions = ['drop', 'request', 'crash', 'isolate'].map(verb => {
    recordAction(store, verb)
    return chooseHint(store)?.text
  })
  assert.deepEqual(suggestions, ['Choose Send.', 'Click N-1 and choose Crash.', 'Choose Partition.', undefined])
})

test('a suggestion is possible in the state on screen', async () => {
  const tried = ['message', 'command', 'crash']
  const crashed = await playRun('wait: 100, crash: N-3, wait: 400')
  crashed.set({ tried })
  assert.equal(chooseHint(crashed)?.text, 'Click N-3 and choose Restart.')
  const alone = await playRun('wait: 400', 1)
  alone.set({ tried: ['command', 'crash'] })
  assert.equal(chooseHint(alone), null, 'one node has no arrows and cannot be partitioned')
})

test('nothing is suggested in a lesson, in a task, to a viewer, or if hints are off', async () => {
  /** @type {Partial<import('../../static/js/app/store.js').View>[]} */
  const views = [
    { sessionScreen: 'player' },
    { openTask: '1.1' },
    { presenting: true },
    { access: 'watch', readOnlyReason: 'This session is read-only.' },
    { hints: false },
  ]
  for (const view of views) {
    const store = await playRun('wait: 400')
    store.set(view)
    assert.equal(chooseHint(store), null, JSON.stringify(view))
  }
})

test('a phone says in which tab Partition is', async () => {
  const store = await playRun('wait: 400')
  store.set({ breakpoint: 'phone', tried: ['message', 'command', 'crash'] })
  assert.equal(chooseHint(store)?.text, 'Choose Partition in the Cluster tab.')
  store.set({ viewMode: 'cluster' })
  assert.equal(chooseHint(store)?.text, 'Choose Partition.')
})
