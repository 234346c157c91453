// Tests long runs with timers on: prefetching during playback, and continuing after a limit.

import assert from 'node:assert/strict'
import { startServer } from './server.js'
import { chromiumTest, createSession } from './harness.js'

const TIMERS_ON = { config: { nodes: 4, timers: { running: true } } }

chromiumTest(
  'quiet playback prefetches events, and pausing returns to the end of the run',
  async (openPage, server) => {
    const app = await openPage({}, await createSession(server, TIMERS_ON))
    await app.waitForRole(1, 'follower', 0)
    await app.page.evaluate(() => {
      const now = performance.now.bind(performance)
      performance.now = () => 4 * now()
    })
    await app.button('Play').click()
    await app.eventually(async () => {
      const { at, of } = await app.position()
      assert.ok(of - at > 20, 'the run should be ahead of the cursor')
    })
    await app.button('Pause').click()
    await app.eventually(async () => {
      const { at, of } = await app.position()
      assert.equal(at, of)
    })
  },
)

chromiumTest('a run that reaches a limit pauses and offers a new run with the same settings', async openPage => {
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
