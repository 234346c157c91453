// The harness for end-to-end tests. It shares one server and one browser among the tests in a process, and fails a
// test if one of its pages logs an error or contacts another host.
//
// With E2E_TARGET=site, the same tests run against the static site (see site.js), except for those that are declared
// with serverTest or crossBrowserServerTest.

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { chromium } from 'playwright-core'
import { AppPage, WAIT_TIMEOUT_MS } from './app-page.js'
import { installWorkerProbe } from './worker-probe.js'
import { discardAnnouncements } from './screen-reader.js'
import { BROWSER, FULL_BROWSER, ON_SITE, startServer } from './server.js'
import { startSite } from './site.js'

/** @import { BrowserContextOptions as Options } from 'playwright-core' */

/** The default limit on a whole test, in milliseconds. Each wait has its own limit, so this one only ends endless loops. */
const TEST_TIMEOUT_MS = 600_000

/** The session that a test opens by default. Unlike a first visit, it has three nodes and never plays by itself. */
const EMPTY_CLUSTER = { startingPoint: 'fresh' }

/** @typedef {{url: string, stop: () => Promise<void>}} TestServer  The server or the static site under test. */

/** @type {Promise<TestServer>|undefined} */
let sharedServer
/** @type {Promise<TestServer>|undefined} */
let sharedSite
/** @type {Map<typeof BROWSER, Promise<import('playwright-core').Browser>>} */
const browsers = new Map()

/** Whether this process runs only the cross-browser tests. */
let crossBrowserOnly = false

/** Launches the browser that replaces Chromium, if useBrowser has set one. @type {(() => Promise<any>)|undefined} */
let launchOtherBrowser

/** Omits the tests that are declared with chromiumTest or serverTest after this call. */
export function omitChromiumTests() {
  crossBrowserOnly = true
}

/**
 * Replaces Chromium with another browser in this process.
 * @param {() => Promise<any>} start  launches a browser that implements Playwright's interface
 */
export function useBrowser(start) {
  launchOtherBrowser = start
}

/**
 * Flags that reduce Chromium's CPU use by at least 10%. They merge processes and disable JIT optimization and most
 * garbage collection, which do not pay off for short-lived pages.
 */
const LOW_CPU_FLAGS = [
  '--in-process-gpu',
  '--enable-features=NetworkServiceInProcess2,CDPScreenshotNewSurface', // this overrides Playwright's list, so repeat its feature
  '--js-flags=--no-maglev --no-turbofan --min-semi-space-size=16 --initial-old-space-size=256 --single-threaded-gc --no-flush-bytecode --no-memory-reducer',
]

/** Returns the browser for the given launch options, and launches it on first use. @param {typeof BROWSER} launchOptions */
function launch(launchOptions) {
  const browser =
    browsers.get(launchOptions) ??
    (launchOtherBrowser
      ? launchOtherBrowser()
      : chromium.launch({ ...launchOptions, args: [...launchOptions.args, ...LOW_CPU_FLAGS] }))
  browsers.set(launchOptions, browser)
  return browser
}

/**
 * A browser context that simulates one user. `host` is the only host that its pages may contact, and `report`
 * records an error. `idlePage` is set only for reusable contexts.
 * @typedef {{context: import('playwright-core').BrowserContext, host: string, report: (error: string) => void, idlePage?: import('playwright-core').Page}}
 *   UserContext
 */

/**
 * Contexts with default options that are free for the next test. Reusing them avoids starting a renderer process and
 * compiling the scripts, which takes a third of a short test's time.
 * @type {UserContext[]}
 */
const idleContexts = []

after(async () => {
  for (const browser of browsers.values()) await (await browser).close()
  await (await sharedServer)?.stop()
  await (await sharedSite)?.stop()
})

/**
 * Declares an end-to-end test that runs in every browser. The test fails if one of its pages contacts another host,
 * violates the Content Security Policy, or logs an error or a warning.
 * @param {string} name
 * @param {(openPage: (options?: Options, address?: string, prepare?: (page: import('playwright-core').Page) => Promise<void>) => Promise<AppPage>,
 *   server: TestServer) => Promise<void>} body
 *   the test body. It opens each page with `openPage`, which calls `prepare` before navigating. The default address is
 *   the playground with a paused cluster of three nodes in which nothing has happened.
 * @param {{expected?: RegExp, fullBrowser?: boolean, fresh?: boolean, timeout?: number}} [testOptions] `expected` matches errors to ignore,
 *   `fullBrowser` selects full Chromium, `fresh` opens the home page in a context with an empty cache, and `timeout`
 *   limits the whole test, in milliseconds
 */
export function crossBrowserTest(name, body, { expected, fullBrowser, fresh = false, timeout = TEST_TIMEOUT_MS } = {}) {
  test(name, { timeout }, async () => {
    const target = ON_SITE ? (sharedSite ??= startSite()) : (sharedServer ??= startServer())
    const launched = launch(fullBrowser && !launchOtherBrowser ? FULL_BROWSER : BROWSER)
    const { url } = await target
    const browser = await launched
    /** @type {string[]} */
    const errors = []
    /** @type {UserContext[]} */
    const users = []
    let done = false
    try {
      await body(
        async (options = {}, address, prepare) => {
          address ??= fresh ? `${url}/` : await createSession(await target, EMPTY_CLUSTER)
          const { viewport, colorScheme, ...contextOptions } = options // these two can be set per page in a reused context
          const reusable =
            !ON_SITE && // A site keeps its runs and its cache in the context.
            !launchOtherBrowser &&
            !fullBrowser &&
            !fresh &&
            !prepare &&
            address.startsWith(url) &&
            !Object.keys(contextOptions).length
          const user = reusable
            ? (idleContexts.pop() ?? (await createContext(browser, {}, url)))
            : await createContext(browser, options)
          users.push(user)
          user.host = new URL(address).host
          user.report = error => expected?.test(error) || errors.push(error)
          const app = new AppPage(await user.context.newPage())
          if (reusable && viewport) await app.page.setViewportSize(viewport)
          if (reusable && colorScheme) await app.page.emulateMedia({ colorScheme })
          await prepare?.(app.page)
          const request = deferredSessions.get(address)
          if (request) await app.page.goto(`${url}/#/learn`)
          await app.page.goto(request ? await app.createSession(request) : address)
          // A site's playground starts from a recording. static-site-playground.test.js covers that time.
          const opensSitePlayground = ON_SITE && address.startsWith(url) && /#\/(playground|new)/.test(address)
          if (opensSitePlayground && !prepare) await app.waitForConnection()
          return app
        },
        await target,
      )
      done = true
    } finally {
      for (const user of users) await (done && user.idlePage ? recycleContext(user) : user.context.close())
    }
    assert.deepEqual(errors, [], 'pages should not log errors or contact other hosts')
  })
}

/** Declares an end-to-end test that runs only in Chromium. @type {typeof crossBrowserTest} */
export const chromiumTest = (...args) => {
  if (!crossBrowserOnly) crossBrowserTest(...args)
}

/**
 * Declares a test of a feature that the static site does not have, such as classes, short links, other users in the
 * same session or a network connection to the simulator. It runs only in Chromium.
 * @type {typeof crossBrowserTest}
 */
export const serverTest = (...args) => {
  if (!ON_SITE) chromiumTest(...args)
}

/** Declares a test like serverTest that runs in every browser. @type {typeof crossBrowserTest} */
export const crossBrowserServerTest = (...args) => {
  if (!ON_SITE) crossBrowserTest(...args)
}

/**
 * Fetches test data, such as a share link, from a real server, even if the test runs against the static site.
 * @param {string} path  such as "api/scenarios"
 * @returns {Promise<any>}
 */
export async function fetchFromServer(path) {
  const { url } = await (sharedServer ??= startServer())
  return (await fetch(`${url}/${path}`)).json()
}

/**
 * The sessions that `openPage` creates when it is given their placeholder URL. A static site stores a session in the
 * browser, so the session cannot be created before its page exists.
 * @type {Map<string, import('../../static/js/net/wire.js').SessionRequest>}
 */
const deferredSessions = new Map()

/**
 * Creates a session through the API and returns a URL for `openPage`. A page that is already open uses
 * AppPage.createSession instead.
 * @param {TestServer} server
 * @param {import('../../static/js/net/wire.js').SessionRequest} request
 */
export async function createSession({ url }, request) {
  if (ON_SITE) {
    const placeholder = `${url}/#/deferred/${deferredSessions.size}`
    deferredSessions.set(placeholder, request)
    return placeholder
  }
  const response = await fetch(`${url}/api/sessions`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(request),
  })
  const { session, key } = await response.json()
  return `${url}/#/s/${session}/${key}`
}

/**
 * Creates a browser context. A reusable context gets an idle page, which keeps its renderer process alive between
 * tests.
 * @param {import('playwright-core').Browser} browser @param {Options} options
 * @param {string} [serverUrl]  the server's URL, if the context will be reused
 */
async function createContext(browser, options, serverUrl) {
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    reducedMotion: 'reduce',
    ...options,
  })
  context.setDefaultTimeout(WAIT_TIMEOUT_MS)
  /** @type {UserContext} */
  const user = { context, host: '', report: () => {} }
  reportErrors(user)
  await context.addInitScript(discardAnnouncements)
  if (ON_SITE) await context.addInitScript(installWorkerProbe)
  if (serverUrl) {
    user.idlePage = await context.newPage()
    await user.idlePage.goto(`${serverUrl}/healthz`)
  }
  return user
}

/** Closes a context's pages, clears its state, and makes it available to the next test. @param {UserContext} user */
async function recycleContext(user) {
  const { context, idlePage } = user
  for (const page of context.pages()) if (page !== idlePage) await page.close()
  await context.clearPermissions()
  await idlePage?.evaluate(() => localStorage.clear())
  idleContexts.push(user)
}

/** Reports cross-origin requests, console errors and warnings, and uncaught exceptions. @param {UserContext} user */
function reportErrors(user) {
  const { context } = user
  context.on('request', request => {
    const { protocol, host } = new URL(request.url())
    if (host !== user.host && protocol !== 'blob:' && protocol !== 'data:') user.report(`a request to ${request.url()}`)
  })
  context.on('console', message => {
    // The idle page is plain text, for which a full browser requests a default icon that does not exist.
    if (user.idlePage && message.page() === user.idlePage) return
    if (message.type() === 'error' || message.type() === 'warning') user.report(`${message.type()}: ${message.text()}`)
  })
  context.on('weberror', error => user.report(`error: ${error.error().stack}`))
}
