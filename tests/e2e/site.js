// A server of its own and a browser for the journeys of one file, and pages that are watched while they are used.

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { chromium } from 'playwright-core'
import { Play } from './play.js'
import { BROWSER, serve, WHOLE_BROWSER } from './server.js'

/** How long a journey waits for what must come, on a busy machine. */
export const PATIENCE = 20_000

/** @typedef {import('playwright-core').BrowserContextOptions} Options */
/** @typedef {import('./server.js').Site} Site */

/** @type {Promise<Site>|undefined} */
let site
/** @type {Map<typeof BROWSER, Promise<import('playwright-core').Browser>>} */
const browsers = new Map()

/** Starts another browser than Chromium. @type {(() => Promise<any>)|undefined} */
let other

/** Has another browser walk the main journeys, and no others. @param {() => Promise<any>} start  it answers as Playwright's do */
export function everywhere(start) {
  other = start
}

/** What saves Chromium a tenth of its work and more: fewer processes, and neither optimising nor tidying up for a page that is gone in a second. */
const THRIFTY = [
  '--in-process-gpu',
  '--enable-features=NetworkServiceInProcess2,CDPScreenshotNewSurface', // the second is Playwright's, whose list this replaces
  '--js-flags=--no-maglev --no-turbofan --min-semi-space-size=16 --initial-old-space-size=256 --single-threaded-gc --no-flush-bytecode --no-memory-reducer',
]

/** Each program is started once. @param {typeof BROWSER} program */
function launch(program) {
  const browser =
    browsers.get(program) ?? (other ? other() : chromium.launch({ ...program, args: [...program.args, ...THRIFTY] }))
  browsers.set(program, browser)
  return browser
}

/**
 * What one visitor's pages have in common. still: a page that stays between journeys.
 * @typedef {{context: import('playwright-core').BrowserContext, host: string, report: (what: string) => void, still?: import('playwright-core').Page}} Visitor
 */

/**
 * Those without wishes of their own whose journey is over. The next such visitor takes the place of one: to start a process
 * for the page, and to compile all its scripts, takes a third of the time of a short journey.
 * @type {Visitor[]}
 */
const gone = []

after(async () => {
  for (const browser of browsers.values()) await (await browser).close()
  await (await site)?.stop()
})

/** A room as most journeys need it: the diagram alone, with its panels. What somebody sees who chose nothing is another journey. */
const CHOSEN = { 'raftplay.shows': 'diagram', 'raftplay.panel': 'open' }

/**
 * A main journey, for every browser: a test that opens pages, and fails if any of them asks another host for
 * anything, breaks the Content-Security-Policy, or reports an error.
 * @param {string} name
 * @param {(visit: (options?: Options, address?: string, prepare?: (page: import('playwright-core').Page) => Promise<void>) => Promise<Play>, site: Site) => Promise<void>} walk  prepare: what is done before the page is opened
 * @param {{expected?: RegExp, whole?: boolean, fresh?: boolean}} [about] expected: errors that belong to the journey; whole: it needs the whole of Chromium;
 *   fresh: the browser has never been here
 */
export function main(name, walk, { expected, whole, fresh = false } = {}) {
  test(name, { timeout: 180_000 }, async () => {
    site ??= serve()
    const launched = launch(whole && !other ? WHOLE_BROWSER : BROWSER)
    const { url } = await site
    const browser = await launched
    /** @type {string[]} */
    const trouble = []
    /** @type {Visitor[]} */
    const visitors = []
    let done = false
    try {
      await walk(
        async (options = {}, address = fresh ? url : `${url}/#/new`, prepare) => {
          const { viewport, colorScheme, ...wishes } = options // these two a page can have for itself
          const usual = !other && !whole && !fresh && !prepare && address.startsWith(url) && !Object.keys(wishes).length
          const visitor = usual
            ? (gone.pop() ?? (await arrive(browser, {}, fresh, url)))
            : await arrive(browser, options, fresh)
          visitors.push(visitor)
          visitor.host = new URL(address).host
          visitor.report = what => expected?.test(what) || trouble.push(what)
          const play = new Play(await visitor.context.newPage())
          if (usual && viewport) await play.page.setViewportSize(viewport)
          if (usual && colorScheme) await play.page.emulateMedia({ colorScheme })
          await prepare?.(play.page)
          await play.page.goto(address)
          return play
        },
        await site,
      )
      done = true
    } finally {
      for (const visitor of visitors) await (done && visitor.still ? leave(visitor) : visitor.context.close())
    }
    assert.deepEqual(trouble, [], 'the page stayed with its own host and reported no error')
  })
}

/** Has the page remember what was chosen, unless something else has been since. @param {Record<string, string>} chosen */
function choose(chosen) {
  if (origin === 'null') return // an empty page before the first one, which can keep nothing
  for (const [name, value] of Object.entries(chosen)) localStorage.getItem(name) ?? localStorage.setItem(name, value)
}

/** A journey that Chromium alone makes. @type {typeof main} */
export const journey = (...about) => {
  if (!other) main(...about)
}

/** The address of a new session. @param {Site} site @param {import('../../static/js/net/wire.js').SessionRequest} from */
export async function begun({ url }, from) {
  const made = await fetch(`${url}/api/sessions`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(from),
  })
  const { session, key } = await made.json()
  return `${url}/#/s/${session}/${key}`
}

/**
 * A new visitor. Between journeys a page that does nothing keeps alive the process of one who stays.
 * @param {import('playwright-core').Browser} browser @param {Options} options @param {boolean} fresh
 * @param {string} [home]  where the visitor stays
 */
async function arrive(browser, options, fresh, home) {
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    reducedMotion: 'reduce',
    ...options,
  })
  context.setDefaultTimeout(PATIENCE)
  if (!fresh) await context.addInitScript(choose, CHOSEN)
  /** @type {Visitor} */
  const visitor = { context, host: '', report: () => {} }
  watch(visitor)
  if (home) {
    visitor.still = await context.newPage()
    await visitor.still.goto(`${home}/healthz`)
  }
  return visitor
}

/** Has a visitor's browser forget the journey, for the next one. @param {Visitor} visitor */
async function leave(visitor) {
  const { context, still } = visitor
  for (const page of context.pages()) if (page !== still) await page.close()
  await context.clearPermissions()
  await still?.evaluate(() => localStorage.clear())
  gone.push(visitor)
}

/** @param {Visitor} visitor */
function watch(visitor) {
  const { context } = visitor
  context.on('request', request => {
    const { protocol, host } = new URL(request.url())
    if (host !== visitor.host && protocol !== 'blob:' && protocol !== 'data:')
      visitor.report(`a request to ${request.url()}`)
  })
  context.on('console', message => {
    if (message.type() === 'error' || message.type() === 'warning')
      visitor.report(`${message.type()}: ${message.text()}`)
  })
  context.on('weberror', error => visitor.report(`error: ${error.error().stack}`))
}
