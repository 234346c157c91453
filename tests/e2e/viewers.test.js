// Tests sessions with several viewers: read-only access and recovery from lost connections.

import assert from 'node:assert/strict'
import { connect, createServer } from 'node:net'
import { once } from 'node:events'
import { PROTOCOL_VERSION } from '../../static/js/model/schema/schema.js'
import { ON_SITE, startServer } from './server.js'
import { chromiumTest, serverTest } from './harness.js'

serverTest('a read-only viewer sees live changes and can step back but cannot act', async openPage => {
  const owner = await openPage()
  await owner.waitForRole(1, 'follower', 0)
  const viewer = await openPage({}, await owner.share('Watch live'))
  await viewer.waitForText('read-only')
  await owner.waitForText('2 viewers')
  await owner.chooseNodeAction(1, 'Time out')
  await viewer.waitForRole(1, 'candidate', 1)
  for (const app of [owner, viewer])
    await app.waitForPending('RequestVote from N-1 to N-2, pending', 'RequestVote from N-1 to N-3, pending')

  await viewer.nodeHeader(1).click()
  const crash = viewer.popover.getByRole('button', { name: 'Crash' })
  assert.equal(await crash.getAttribute('aria-disabled'), 'true')
  assert.match((await crash.getAttribute('title')) ?? '', /view-only/)
  await viewer.nodeHeader(1).press('x')
  await viewer.waitForAlert(/view-only/)
  await viewer.page.keyboard.press('g')
  await viewer.messageHandle('RequestVote from N-1 to N-2, pending').focus()
  await viewer.page.keyboard.press('Enter')
  await viewer.page.keyboard.press('Home')
  await viewer.waitForCursor(3)
  await viewer.page.keyboard.press('End')
  assert.deepEqual(await viewer.events(), await owner.exportedEvents(), 'the viewer should not have changed the run')
})

serverTest('the server rejects an action that is sent with a view-only key', async openPage => {
  const owner = await openPage()
  await owner.waitForRole(1, 'follower', 0)
  const link = await owner.share('Watch live')
  const [, , session, key] = new URL(link).hash.split('/')
  const reply = await owner.page.evaluate(
    ([id, secret, version]) =>
      new Promise(done => {
        const socket = new WebSocket(`ws://${location.host}/api/sessions/${id}/live`)
        socket.onopen = () => {
          socket.send(JSON.stringify({ do: 'hello', version, key: secret, have: {} }))
          socket.send(JSON.stringify({ do: 'act', id: 7, branch: 1, at: 3, action: { do: 'crash', node: 1 } }))
        }
        socket.onmessage = ({ data }) => JSON.parse(data).type === 'rejected' && done(JSON.parse(data))
      }),
    [session, key, PROTOCOL_VERSION],
  )
  assert.equal(/** @type {any} */ (reply).code, 'forbidden')
  assert.equal((await owner.position()).of, 3)
})

chromiumTest('an unknown session URL shows an error and a link to a new cluster', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/s/nosuchsession/nosuchkey`)
  await app.waitForText(ON_SITE ? 'This run is not in this browser' : 'This session is not available')
  await app.page.getByRole('link', { name: 'Start a cluster' }).click()
  await app.waitForRole(1, 'follower', 0)
})

/** Starts a TCP proxy whose connections can be cut and restored. */
async function startFlakyProxy() {
  /** @type {Set<import('node:net').Socket>} */
  const sockets = new Set()
  let connected = true
  let targetPort = 0
  const proxy = createServer(client => {
    if (!connected) {
      client.destroy()
      return
    }
    const upstream = connect(targetPort, '127.0.0.1')
    for (const end of [client, upstream]) {
      sockets.add(end)
      end.on('error', () => {})
      end.on('close', () => {
        sockets.delete(end)
        client.destroy()
        upstream.destroy()
      })
    }
    client.pipe(upstream).pipe(client)
  })
  proxy.listen(0, '127.0.0.1')
  await once(proxy, 'listening')
  const { port } = /** @type {import('node:net').AddressInfo} */ (proxy.address())
  return {
    host: `127.0.0.1:${port}`,
    /** @param {string} url */
    setTarget(url) {
      targetPort = Number(new URL(url).port)
    },
    cut() {
      connected = false
      for (const end of sockets) end.destroy()
    },
    restore() {
      connected = true
    },
    close() {
      this.cut()
      proxy.close()
    },
  }
}

serverTest(
  'a lost connection is reported, and no events are missing or duplicated after reconnecting',
  async openPage => {
    const proxy = await startFlakyProxy()
    const server = await startServer('--host', proxy.host)
    proxy.setTarget(server.url)
    try {
      const proxied = await openPage({}, `http://${proxy.host}/#/new`)
      await proxied.elect(1)
      const { hash } = new URL(proxied.page.url())
      const direct = await openPage({}, `${server.url}/${hash}`)
      await direct.waitForRole(1, 'leader', 1)

      for (const value of [1, 2, 3]) {
        proxy.cut()
        await proxied.waitForAlert(/^The connection was lost\..*Reconnecting…/)
        await proxied.nodeHeader(2).press('x')
        await proxied.waitForAlert(/^Crash: The connection was lost\. Reconnecting…$/)
        await direct.sendCommand(1, `set x ${value}`)
        await direct.button('Deliver all').click()
        await direct.waitForPending()
        proxy.restore()
        const retryButton = proxied.button('Retry now')
        // The page may reconnect automatically, so a click that waits for the button could land in the next round.
        await retryButton.evaluateAll(buttons => /** @type {HTMLElement|undefined} */ (buttons[0])?.click())
        await retryButton.waitFor({ state: 'detached' })
        await proxied.eventually(async () => assert.deepEqual(await proxied.events(), await direct.exportedEvents()))
        assert.deepEqual(await direct.events(), await direct.exportedEvents())
      }

      await proxied.chooseNodeAction(2, 'Crash')
      await direct.diagram.getByRole('button', { name: /^N-2, down/ }).waitFor()
    } finally {
      proxy.close()
      await server.stop()
    }
  },
  { expected: /WebSocket connection|ERR_CONNECTION|ERR_EMPTY_RESPONSE|ERR_SOCKET/ },
)

chromiumTest('a reloaded page resumes its session', async openPage => {
  const app = await openPage()
  await app.elect(2)
  const before = await app.events()
  await app.page.reload()
  await app.waitForRole(2, 'leader', 1)
  assert.deepEqual(await app.events(), before)
})
