// Tests long runs: continuing after a limit, and zooming the diagram.

import assert from 'node:assert/strict'
import { startServer } from './server.js'
import { chromiumTest, createSession, serverTest } from './harness.js'

/** @type {import('../../static/js/net/wire.js').SessionRequest} */
const TIMERS_ON = { config: { nodes: 4, timers: { mode: 'running' } } }

serverTest('a run that reaches a limit pauses and offers a new run with the same settings', async openPage => {
  const server = await startServer('--max-events', '12')
  try {
    const url = await createSession(server, TIMERS_ON)
    const app = await openPage({}, url)
    await app.waitForRole(1, 'follower', 0)
    await app.button('Play').click()
    await app.waitForAlert(/reached its limit.*stays saved/)
    const { of: length } = await app.position()
    await app.button('Continue in a new run').click()
    await app.waitForCursor(4)
    assert.notEqual(app.page.url(), url)
    await app.page.goBack()
    await app.waitForCursor(length)
  } finally {
    await server.stop()
  }
})

chromiumTest('the palette zooms the diagram', async openPage => {
  const app = await openPage()
  await app.elect(1)
  const overview = app.diagram.locator('.overview').first()
  await app.runCommand('Zoom out')
  await app.runCommand('Zoom out')
  await overview.waitFor()
  await app.runCommand('Reset the zoom')
  await overview.waitFor({ state: 'hidden' })
})
