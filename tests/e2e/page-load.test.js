// Tests the number of requests and bytes that the page needs to load, and the lazy loading of panels.

import assert from 'node:assert/strict'
import { after } from 'node:test'
import { createSession, serverTest } from './harness.js'
import { startServer, waitForBrotli } from './server.js'
import { CountingProxy } from './counting-proxy.js'

/** @import { Page } from 'playwright-core' */

/** A server that accepts requests through a proxy on any local port. */
const server = await startServer('--host', '127.0.0.1:*')
after(() => server.stop())

/** @param {(address: string, proxy: CountingProxy) => Promise<void>} body */
async function withCountingProxy(body) {
  await waitForBrotli(server)
  const proxy = new CountingProxy(Number(new URL(server.url).port))
  try {
    await body(await proxy.open(), proxy)
  } finally {
    await proxy.close()
  }
}

/**
 * @param {{requests: string[], bytes: number}} wire
 * @param {{requests: number, bytes: number}} budget
 * @param {string} when
 */
function assertWithinBudget({ requests, bytes }, budget, when) {
  const summary = `${when}: ${bytes} bytes, ${requests.length} requests:\n${requests.join('\n')}`
  assert.ok(requests.length > 3 && bytes > 10_000, `${summary}\nThe page does not seem to have used the proxy.`)
  assert.ok(requests.length <= budget.requests && bytes <= budget.bytes, summary)
}

/** Installs a fake clock in the page. @param {Page} page */
const installClock = page => page.clock.install()

/** Advances the page's clock by ten seconds and waits for any resulting requests to finish. @param {Page} page */
async function idleTenSeconds(page) {
  await page.clock.fastForward(10_000)
  await page.waitForLoadState('networkidle')
}

/** The limit for the first load of the main page, including headers and the session's first events. */
const FIRST_LOAD = { requests: 20, bytes: 280_000 }

serverTest('the home page takes at most 20 requests and 280 KB, even after ten seconds', openPage =>
  withCountingProxy(async (address, proxy) => {
    const app = await openPage({}, `${address}/`, installClock)
    await app.button('Play the cluster').click()
    await idleTenSeconds(app.page)
    assertWithinBudget(proxy, FIRST_LOAD, 'the home page')
  }),
)

serverTest('the first load of the playground takes at most 20 requests and 280 KB, even after ten seconds', openPage =>
  withCountingProxy(async (address, proxy) => {
    const app = await openPage({}, `${address}/#/new?view=both`, installClock)
    await app.waitForRole(1, 'follower', 0)
    await idleTenSeconds(app.page)
    assert.ok(
      proxy.requests.some(path => path.includes('/live')),
      'the page should have connected to its session',
    )
    assertWithinBudget(proxy, FIRST_LOAD, 'after ten seconds')
  }),
)

serverTest('the first click works as soon as the diagram appears and loads no more files', openPage =>
  withCountingProxy(async (address, proxy) => {
    const app = await openPage({}, `${address}/#/new`)
    await app.waitForRole(1, 'follower', 0)
    const assets = () => proxy.requests.filter(path => path.startsWith('/v/'))
    const loaded = assets()
    await app.button('Time out N-1 to start an election').click()
    await app.messageHandle('RequestVote from N-1 to N-2, pending').waitFor()
    assert.deepEqual(assets(), loaded)
    assertWithinBudget(proxy, FIRST_LOAD, 'after the first click')
  }),
)

serverTest('a second visit loads all assets from the cache', openPage =>
  withCountingProxy(async (address, proxy) => {
    const app = await openPage({}, `${address}/#/new`)
    await app.waitForRole(1, 'follower', 0)
    await app.page.waitForLoadState('networkidle')
    const { bytes, requests } = { bytes: proxy.bytes, requests: proxy.requests.length }
    await app.page.goto(`${address}/?again#/new`)
    await app.waitForRole(1, 'follower', 0)
    assert.deepEqual(
      proxy.requests.slice(requests).filter(path => path.startsWith('/v/')),
      [],
    )
    assert.ok(proxy.bytes - bytes < 15_000, `${proxy.bytes - bytes} bytes`)
  }),
)

serverTest('an embed loads with at most 10 requests and 110 KB, and makes no requests afterward', openPage =>
  withCountingProxy(async (address, proxy) => {
    const outer = await openPage({}, `${server.url}/#/new`)
    await outer.elect(1)
    const src = /src="([^"]+)"/.exec(await outer.share('Embed'))?.[1] ?? ''
    const app = await openPage({}, src.replace(server.url, address), installClock)
    await app.waitForRole(1, 'leader', 1)
    await app.page.waitForLoadState('networkidle')
    assertWithinBudget(proxy, { requests: 10, bytes: 110_000 }, 'after the run appears')
    const { bytes } = proxy
    await idleTenSeconds(app.page)
    assert.equal(proxy.bytes, bytes, 'an embed should make no further requests')
  }),
)

serverTest(
  'a panel that is opened before its code has loaded renders the same as one opened afterward',
  async (openPage, sharedServer) => {
    const address = await createSession(sharedServer, {})
    for (const name of /** @type {const} */ (['table', 'search'])) {
      let release = () => {}
      const held = new Promise(resolve => (release = () => resolve(null)))
      const app = await openPage({ viewport: { width: 393, height: 659 } }, address, async page => {
        await page.route(/\/v\/tools-.*\.js/, route => held.then(() => route.continue()))
      })
      const panel = app.page.locator('#panel')
      const openPanel = () =>
        app.page.locator('rp-screen').evaluate((screen, name) => /** @type {any} */ (screen).app.showPanel(name), name)
      const shown = async () => {
        await app.button('Close the panel').waitFor()
        return panel.ariaSnapshot()
      }
      await app.waitForRole(1, 'follower', 0)
      await openPanel()
      await panel.locator(':not(:defined)').waitFor({ state: 'attached' })
      release()
      const early = await shown()
      await app.button('Close the panel').click()
      await openPanel()
      assert.equal(early, await shown())
    }
  },
)
