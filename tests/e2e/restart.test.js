// Tests that the page reconnects and keeps its session when the server restarts.

import assert from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startServer } from './server.js'
import { serverTest } from './harness.js'

serverTest(
  'events, branches and short links survive both a killed and a stopped server',
  async openPage => {
    const data = await mkdtemp(join(tmpdir(), 'raftplay-'))
    let server = await startServer('--data', data)
    const { host } = new URL(server.url)
    /** @param {'kill'|'stop'} method */
    const restart = async method => {
      await server[method]()
      await app.waitForAlert(/Reconnecting…/)
      server = await startServer('--data', data, '--addr', host)
      await app.button('Retry now').waitFor({ state: 'detached' })
    }
    const app = await openPage({}, `${server.url}/#/new`)
    try {
      await app.elect(1)
      const short = await app.share('Short link')
      await app.sendCommand(1, 'set x 1')
      const before = await app.stableSnapshot()
      const events = await app.events()
      await restart('kill')
      assert.deepEqual(await app.stableSnapshot(), before)
      assert.deepEqual(await app.events(), events)

      await app.button('Deliver all').click()
      await app.waitForPending()
      await app.page.keyboard.press('ArrowLeft')
      await app.chooseNodeAction(3, 'Crash')
      await app.waitForText('Created a new branch')
      await app.waitForRole(3, 'down', 1)
      await restart('stop')
      await app.waitForRole(3, 'down', 1)
      await app.chooseNodeAction(3, 'Restart')
      await app.waitForRole(3, 'follower', 1)
      assert.deepEqual(await app.events(), await app.exportedEvents(2), 'the branch should continue after the restart')

      const other = await openPage({}, short)
      await other.waitForRole(1, 'leader', 1)
      await app.page.reload()
      await app.waitForRole(1, 'leader', 1)
    } finally {
      await server.stop()
      await rm(data, { recursive: true })
    }
  },
  { expected: /WebSocket connection|ERR_CONNECTION|ERR_EMPTY_RESPONSE|ERR_SOCKET/ },
)

serverTest(
  'a session that is lost in a restart shows an error and offers a new cluster',
  async openPage => {
    let server = await startServer()
    const { host } = new URL(server.url)
    const app = await openPage({}, `${server.url}/#/new`)
    try {
      await app.elect(1)
      await server.kill()
      await app.waitForAlert(/Reconnecting…/)
      server = await startServer('--addr', host)
      await app.waitForAlert(/^Session not found/)
      await app.page.getByRole('alert').getByRole('button', { name: 'New cluster…' }).click()
      await app.dialog.waitFor()
    } finally {
      await server.stop()
    }
  },
  { expected: /WebSocket connection|ERR_CONNECTION|ERR_EMPTY_RESPONSE|ERR_SOCKET/ },
)

serverTest(
  'a session whose last change was lost on disk opens with a warning and can be copied',
  async openPage => {
    const data = await mkdtemp(join(tmpdir(), 'raftplay-'))
    let server = await startServer('--data', data)
    const { host } = new URL(server.url)
    const app = await openPage({}, `${server.url}/#/new`)
    try {
      await app.elect(1)
      const events = await app.events()
      await server.stop()
      await app.waitForAlert(/Reconnecting…/)
      server = await startServer('--data', data, '--addr', host)
      await app.button('Retry now').waitFor({ state: 'detached' })
      await app.chooseNodeAction(3, 'Crash')
      await app.waitForRole(3, 'down', 1)

      await server.kill()
      await rm(join(data, 'raftplay.db-wal'))
      server = await startServer('--data', data, '--addr', host)
      await app.waitForText(/stored data is corrupted: the last change was lost/)
      await app.waitForRole(3, 'follower', 1)
      assert.deepEqual(await app.events(), events, 'the lost events should no longer be shown')

      const copy = await openPage({}, await app.share('Link'))
      await copy.chooseNodeAction(3, 'Crash')
      await copy.waitForRole(3, 'down', 1)
    } finally {
      await server.stop()
      await rm(data, { recursive: true })
    }
  },
  { expected: /WebSocket connection|ERR_CONNECTION|ERR_EMPTY_RESPONSE|ERR_SOCKET/ },
)
