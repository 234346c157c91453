// Firefox, as Debian packages it, driven over WebDriver BiDi by Puppeteer: Playwright drives only a Firefox of its own.
// It answers as a browser of Playwright does, as far as the main journeys ask: both browsers are told the same ones.

import assert from 'node:assert/strict'
import { readdirSync, statSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import puppeteer from 'puppeteer-core'
import { Found, soon } from './found.js'

/** @typedef {import('puppeteer-core').Page} Tab */
/** @typedef {{viewport: {width: number, height: number}}} Options */

/** Starts Firefox. Its preferences stand for what Chromium is told for each page. */
export async function launch() {
  const downloads = await mkdtemp(path.join(tmpdir(), 'raftplay-firefox-'))
  const browser = await puppeteer.launch({
    browser: 'firefox',
    executablePath: process.env.FIREFOX ?? '/usr/bin/firefox-esr',
    extraPrefsFirefox: {
      'ui.prefersReducedMotion': 1,
      'dom.events.testing.asyncClipboard': true, // the page uses the clipboard without being asked
      'browser.download.folderList': 2, // a folder of one's own choice:
      'browser.download.dir': downloads,
    },
  })
  return {
    newContext: async (/** @type {Options} */ options) =>
      new Context(await browser.createBrowserContext(), options, downloads),
    close: async () => {
      await browser.close()
      await rm(downloads, { recursive: true })
    },
  }
}

/** What one visitor's pages have in common. */
class Context {
  /** @type {((tab: Tab) => unknown)[]} */
  #forEach = []

  /** @param {import('puppeteer-core').BrowserContext} context @param {Options} options @param {string} downloads */
  constructor(context, { viewport }, downloads) {
    this.context = context
    this.viewport = viewport
    this.downloads = downloads
  }

  setDefaultTimeout() {} // all waiting is soon's

  async grantPermissions() {} // the preferences have

  /** @template A @param {(about: A) => void} script @param {A} about */
  async addInitScript(script, about) {
    this.#forEach.push(tab => tab.evaluateOnNewDocument(script, about))
  }

  /** @param {'request' | 'console' | 'weberror'} event @param {(about: any) => void} report */
  on(event, report) {
    this.#forEach.push(tab => {
      if (event === 'request') tab.on('request', report)
      else if (event === 'weberror') tab.on('pageerror', error => report({ error: () => error }))
      else
        tab.on('console', said =>
          report({ type: () => said.type().replace(/^warn$/, 'warning'), text: () => said.text() }),
        )
    })
  }

  async newPage() {
    const tab = await this.context.newPage()
    await tab.setViewport(this.viewport)
    for (const prepare of this.#forEach) await prepare(tab)
    return new Page(tab, this)
  }

  /** The page that is opened next. */
  async waitForEvent() {
    const before = await this.context.pages()
    const [tab] = await soon(
      async () => (await this.context.pages()).filter(one => !before.includes(one)),
      opened => opened.length > 0 && opened[0].url() !== 'about:blank',
      'another page',
    )
    return new Page(tab, this)
  }

  async close() {
    await this.context.close()
  }
}

/** A page, or a frame in one. */
class Page extends Found {
  /** @param {Tab} tab @param {Context} context @param {import('./found.js').Place} [place] */
  constructor(tab, context, place = tab) {
    super(tab, place, [])
    this.context = () => context
    this.keyboard = {
      press: (/** @type {string} */ keys) => press(tab.keyboard, keys),
      type: (/** @type {string} */ words) => tab.keyboard.type(words),
    }
  }

  /** @param {string} address */
  async goto(address) {
    await this.tab.goto(address)
  }

  url() {
    return this.place.url()
  }

  /** @param {string} event @param {(about: any) => void} report */
  on(event, report) {
    if (event === 'request') this.tab.on('request', report)
  }

  /** The file that is saved next. Until it is whole, Firefox has it as a part, and holds names for it with empty files. */
  async waitForEvent() {
    const { downloads } = this.context()
    const whole = () =>
      readdirSync(downloads).filter(
        one => !one.endsWith('.part') && statSync(path.join(downloads, one), { throwIfNoEntry: false })?.size,
      )
    const before = whole()
    const [name] = await soon(
      async () => whole().filter(one => !before.includes(one)),
      saved => saved.length === 1,
      'a download',
    )
    return { suggestedFilename: () => name, path: async () => path.join(downloads, name) }
  }

  /** @param {number} time  in milliseconds */
  waitForTimeout(time) {
    return new Promise(done => setTimeout(done, time))
  }

  /** Runs a function in the page. @override @param {any} run @param {unknown} [about] @returns {Promise<any>} */
  evaluate(run, about) {
    return this.place.evaluate(run, about)
  }

  /** @override @param {string} css */
  locator(css) {
    const found = super.locator(css)
    /** A frame is a page, too. */
    const elementHandle = async () => {
      const element = await found.handle()
      return {
        contentFrame: async () => new Page(this.tab, this.context(), (await element.contentFrame()) ?? undefined),
      }
    }
    return Object.assign(found, { elementHandle })
  }
}

/** Presses a key, or several at once. @param {import('puppeteer-core').Keyboard} keyboard @param {string} keys  "Home", "Control+A" */
async function press(keyboard, keys) {
  const held = /** @type {import('puppeteer-core').KeyInput[]} */ (keys.split('+'))
  const last = held.pop() ?? assert.fail('no key')
  for (const key of held) await keyboard.down(key)
  await keyboard.press(last)
  for (const key of held) await keyboard.up(key)
}
