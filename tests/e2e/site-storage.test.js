// Tests how a static site stores runs in the browser, and what happens when the browser takes that storage away.

import assert from 'node:assert/strict'
import { after } from 'node:test'
import { pauseAfterUpdate } from '../../static/js/app/navigation/address-bar.js'
import { AppPage } from './app-page.js'
import { reloadAsDiverged } from './diverged-session.js'
import { chromiumTest, crossBrowserTest } from './harness.js'
import { startSite } from './site.js'

const site = await startSite()
after(() => site.stop())
const PLAYGROUND = `${site.url}/#/playground`

/** Without a service worker, a test can intercept requests, and only runs count toward the quota. */
const NO_SERVICE_WORKER = /** @type {const} */ ({ serviceWorkers: 'block' })
const OPTIONS = { expected: /Service Worker registration blocked/ }

/** Starts an election, and waits only until the page shows it. @param {AppPage} app @param {number} node */
async function timeOut(app, node) {
  await app.chooseNodeAction(node, 'Time out')
  await app.waitForRole(node, 'candidate', 1)
}

/**
 * Opens the playground in a page whose address lags for as long as possible, because the pause after the first update
 * never ends. The page defines `isAddressPaused` when that pause begins.
 * @param {Parameters<Parameters<typeof chromiumTest>[1]>[0]} openPage
 * @param {(page: import('playwright-core').Page) => Promise<unknown>} [prepare]
 */
function openWithLaggingAddress(openPage, prepare) {
  return openPage(NO_SERVICE_WORKER, PLAYGROUND, async page => {
    await page.addInitScript(
      pause => {
        const global = /** @type {any} */ (window)
        const { setTimeout } = window
        global.setTimeout = (/** @type {() => void} */ callback, /** @type {number} */ ms) => {
          if (ms !== pause) return setTimeout(callback, ms)
          global.isAddressPaused = true
          return 0
        }
      },
      pauseAfterUpdate(0, 0),
    )
    await prepare?.(page)
  })
}

/** @param {AppPage} app */
const waitForFirstAddress = app => app.page.waitForFunction(() => 'isAddressPaused' in window)

/**
 * Withholds the worker's response to each document's first request for a link, until the page calls `releaseLink`.
 * That function is defined once the whole response has arrived.
 * @param {import('playwright-core').Page} page
 */
const holdFirstLink = page =>
  page.addInitScript(() => {
    const { postMessage } = Worker.prototype
    let isFirst = true
    Worker.prototype.postMessage = function (request) {
      postMessage.call(this, request)
      if (!isFirst || !request.path?.endsWith('/link')) return
      isFirst = false
      const receive = /** @type {(event: MessageEvent) => void} */ (this.onmessage)
      /** @type {MessageEvent[]} */
      const held = []
      this.onmessage = event => {
        if (event.data.id !== request.id) return receive(event)
        held.push(event)
        if (event.data.type === 'end') Object.assign(window, { releaseLink: () => held.forEach(receive) })
      }
    }
  })

/** Starts an election in a new branch that begins at the start of the run. @param {AppPage} app @param {number} node */
async function timeOutInNewBranch(app, node) {
  await app.page.keyboard.press('Home')
  await timeOut(app, node)
  await app.button(/, 2 total$/).waitFor()
}

/** Returns the address of the page's session, which the address bar does not show. @param {AppPage} app */
async function sessionAddress(app) {
  const { session, key } = await app.session()
  return `${site.url}/#/s/${session}/${key}`
}

/** @param {AppPage} app @param {...number} nodes */
async function waitForCandidates(app, ...nodes) {
  for (const node of nodes) await app.waitForRole(node, 'candidate', 1)
}

/** Checks that a run continues after `damage`, that the page says why it is not saved, and that a reload keeps it. */
const testStorageFailure = (
  /** @type {string} */ name,
  /** @type {string} */ reason,
  /** @type {(app: AppPage) => Promise<unknown>} */ damage,
  declareTest = chromiumTest,
) =>
  declareTest(
    `${name} shows a message and loses nothing`,
    async openPage => {
      const app = await openWithLaggingAddress(openPage)
      await waitForFirstAddress(app)
      await timeOut(app, 1)
      await damage(app)
      await timeOut(app, 2)
      await app.waitForText(`Raftplay cannot save your runs, because ${reason}.`)
      await app.page.reload()
      await waitForCandidates(app, 1, 2)
      await timeOut(app, 3)
    },
    OPTIONS,
  )

crossBrowserTest(
  'two tabs share a session, which survives a reload',
  async openPage => {
    const first = await openPage(NO_SERVICE_WORKER, PLAYGROUND)
    await timeOut(first, 1)
    const address = await sessionAddress(first)
    const second = new AppPage(await first.page.context().newPage())
    await second.page.goto(address)
    await waitForCandidates(second, 1)
    await timeOut(second, 2)
    await waitForCandidates(first, 2)
    await first.chooseNodeAction(3, 'Time out')
    await waitForCandidates(second, 3)
    await first.page.close()
    await second.page.reload()
    await waitForCandidates(second, 1, 2, 3)
    assert.equal(await sessionAddress(second), address)
    assert.equal(await second.page.getByText('cannot save your runs').count(), 0)
  },
  OPTIONS,
)

/** Responds with a worker script that cannot use IndexedDB. @param {import('playwright-core').Route} route */
async function blockStorage(route) {
  const block = `Object.defineProperty(self, 'indexedDB', { get() { throw new DOMException('', 'SecurityError') } });`
  const response = await route.fetch()
  await route.fulfill({ contentType: 'text/javascript', body: block + (await response.text()) })
}

chromiumTest(
  'blocked storage shows a message and loses nothing',
  async openPage => {
    const app = await openWithLaggingAddress(openPage, page => page.route('**/assets/worker-*.js', blockStorage))
    await app.waitForText('because the browser does not allow this page to store data.')
    await app.button('Dismiss').click()
    await timeOut(app, 1)
    await app.page.reload()
    await waitForCandidates(app, 1)
  },
  OPTIONS,
)

crossBrowserTest(
  'a database with an unsupported version shows a message and is not modified',
  async openPage => {
    const name = `raftplay:${new URL(site.url).pathname}/`
    // The browser handles requests to open a database in order, so this one precedes the worker's.
    const app = await openPage(NO_SERVICE_WORKER, PLAYGROUND, async page => {
      await page.addInitScript(name => {
        const request = indexedDB.open(name, 1)
        request.onupgradeneeded = () => request.result.createObjectStore('items').put('old run', 'key')
        request.onsuccess = () => request.result.close()
      }, name)
    })
    await app.waitForText(`because the browser’s database “${name}” has an unsupported version`)
    await app.button('Dismiss').click()
    await timeOut(app, 1)
    const stored = await app.page.evaluate(async name => {
      const request = indexedDB.open(name)
      await new Promise(resolve => (request.onsuccess = resolve))
      const items = request.result.transaction('items').objectStore('items').getAll()
      await new Promise(resolve => (items.onsuccess = resolve))
      return { version: request.result.version, items: items.result }
    }, name)
    assert.deepEqual(stored, { version: 1, items: ['old run'] })
  },
  OPTIONS,
)

testStorageFailure(
  'a deleted database',
  'the browser’s data for this site was deleted',
  app =>
    app.page.evaluate(async () => {
      const [{ name = '' }] = await indexedDB.databases()
      await new Promise(resolve => (indexedDB.deleteDatabase(name).onsuccess = resolve))
    }),
  crossBrowserTest,
)

testStorageFailure('clearing the site’s data', 'the browser’s data for this site was deleted', async app => {
  const devTools = await app.page.context().newCDPSession(app.page)
  await devTools.send('Storage.clearDataForOrigin', { origin: new URL(site.url).origin, storageTypes: 'indexeddb' })
})

testStorageFailure(
  'an upgraded database',
  'a newer version of this site has taken over the browser’s storage',
  app =>
    app.page.evaluate(async () => {
      const [{ name = '', version = 0 }] = await indexedDB.databases()
      await new Promise(resolve => (indexedDB.open(name, version + 1).onsuccess = resolve))
    }),
  crossBrowserTest,
)

/**
 * Makes all later writes fail. Chromium caches the free space for half a minute, so an overridden quota would not take
 * effect in time.
 * @param {AppPage} app
 */
const fillQuota = app =>
  app.page.workers()[0].evaluate(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('', 'QuotaExceededError')
    }
  })

testStorageFailure('a full quota', 'the browser’s storage is full', fillQuota)

chromiumTest(
  'a full quota deletes no stored run',
  async openPage => {
    const app = await openPage(NO_SERVICE_WORKER, PLAYGROUND)
    await timeOut(app, 1)
    const oldRun = await sessionAddress(app)
    await app.page.goto(`${site.url}/?again#/new`)
    await timeOut(app, 2)
    await fillQuota(app)
    await timeOut(app, 3)
    await app.waitForText('because the browser’s storage is full.')
    await app.page.goto(oldRun)
    await waitForCandidates(app, 1)
  },
  OPTIONS,
)

chromiumTest(
  'without storage, a late link does not replace the link of a later action',
  async openPage => {
    const app = await openWithLaggingAddress(openPage, holdFirstLink)
    await app.page.waitForFunction(() => 'releaseLink' in window)
    await fillQuota(app)
    await timeOut(app, 1)
    await app.page.evaluate(() => /** @type {any} */ (window).releaseLink())
    await waitForFirstAddress(app)
    await app.page.reload()
    await waitForCandidates(app, 1)
  },
  OPTIONS,
)

chromiumTest(
  'without storage, a reload keeps a run that has just been opened from its link',
  async openPage => {
    const app = await openPage(NO_SERVICE_WORKER, PLAYGROUND)
    await timeOut(app, 1)
    await app.page.waitForURL(await app.share())
    await holdFirstLink(app.page)
    await app.page.route('**/assets/worker-*.js', blockStorage)
    for (let reloads = 0; reloads < 2; reloads++) {
      await app.page.reload()
      await waitForCandidates(app, 1)
    }
  },
  OPTIONS,
)

for (const hasStorage of [true, false]) {
  chromiumTest(
    `${hasStorage ? 'with' : 'without'} storage, a reload keeps an action that has just started a branch`,
    async openPage => {
      const app = await openWithLaggingAddress(openPage)
      await waitForFirstAddress(app)
      await timeOut(app, 1)
      if (!hasStorage) await fillQuota(app)
      await timeOutInNewBranch(app, 2)
      await app.page.reload()
      await waitForCandidates(app, 2)
    },
    OPTIONS,
  )
}

chromiumTest(
  'Back returns to an action that has just started a branch',
  async openPage => {
    const app = await openWithLaggingAddress(openPage)
    await waitForFirstAddress(app)
    await timeOut(app, 1)
    await timeOutInNewBranch(app, 2)
    await app.page.getByRole('link', { name: 'Raftplay' }).click()
    await app.waitForText('See how Raft works,')
    await app.page.goBack()
    await waitForCandidates(app, 2)
  },
  OPTIONS,
)

chromiumTest(
  'a quota that is already full shows a message and loses nothing',
  async openPage => {
    const app = await openPage(NO_SERVICE_WORKER, PLAYGROUND, async page => {
      const devTools = await page.context().newCDPSession(page)
      await devTools.send('Storage.overrideQuotaForOrigin', { origin: new URL(site.url).origin, quotaSize: 1 })
    })
    await timeOut(app, 1)
    await app.waitForText('because the browser’s storage is full.')
    await app.page.reload()
    await waitForCandidates(app, 1)
  },
  OPTIONS,
)

chromiumTest(
  'a session whose replay has become shorter keeps its branches and continues as a copy',
  async openPage => {
    const app = await openWithLaggingAddress(openPage)
    await waitForFirstAddress(app)
    await timeOut(app, 1)
    await timeOutInNewBranch(app, 2)
    await app.page.evaluate(() => history.replaceState({ run: { ...history.state.run, length: 1000 } }, ''))
    await reloadAsDiverged(app)
    await app.button(/, 2 total$/).waitFor()
    await app.button('Continue with a copy').click()
    await app.button('Continue with a copy').waitFor({ state: 'detached' })
    await timeOut(app, 3)
    await waitForCandidates(app, 2, 3)
  },
  OPTIONS,
)
