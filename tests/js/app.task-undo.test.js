// Tests Undo in a lesson's task, on a connection whose replies arrive only when the test releases them.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getTaskStatus } from '../../static/js/app/teaching/goal-status.js'
import { setUpSlowPages } from './slow-page.js'

/** The attempt is lost once N-1 has two entries, but the task says so only when N-1 crashes. */
const SOURCE = `title: A late warning
steps:
  - timeout: N-1
  - drain
  - task:
      goal: Crash N-2, and give N-1 no command.
      conditions:
        - {description: N-2 is down, expect: {roles: {N-2: down}, log: {N-1: [1]}}}
        - {description: N-1 keeps running, expect: {roles: {N-1: down}}, when: never}
      allowed: {heartbeat: any, request: any, crash: any}
      solution: [crash: N-2]
`

test('in a dead end, Undo only goes back, to the last move after which the goal can be reached', async t => {
  const openPage = await setUpSlowPages(t)
  const page = await openPage({ source: SOURCE })
  const { app, store } = page
  const listMoves = () => getTaskStatus(store)?.actions.map(action => action.do)
  void app.enqueue('start', () => app.request({ do: 'script', branch: 1, to: 'end', stopAtQuestions: true }))
  await page.receive()
  store.set({ presenting: true, cursor: store.length })

  for (let i = 0; i < 2; i++) void app.act({ do: 'heartbeat', node: 1 })
  void app.act({ do: 'request', node: 1, command: 'set x 1' })
  void app.act({ do: 'heartbeat', node: 1 })
  void app.act({ do: 'crash', node: 1 })
  void app.undo() // The page does not know yet that this is a dead end.
  await page.receive()
  assert.deepEqual(listMoves(), ['heartbeat', 'heartbeat'])
  assert.equal(getTaskStatus(store)?.isDeadEnd, false)

  void app.undo()
  assert.deepEqual(listMoves(), ['heartbeat'])
  assert.ok(!store.view.undoneEvent, 'a task has no redo')
  assert.equal(page.requests.at(-1)?.action?.do, 'crash', 'Undo must send no request')
})
