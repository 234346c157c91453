// Measures the page against its aims and prints a table: `npm run measure [events]`. Exits with 1 if an aim is missed.

import { chromium } from 'playwright-core'
import { BROWSER, serve } from '../e2e/server.js'
import { Wire } from '../e2e/wire.js'
import { watchFrames } from './frames.js'
import { linkOf } from './link.js'
import { measureMermaid } from './mermaid.js'
import { longRun } from './run.js'
import { longestTask } from './tasks.js'

/** @typedef {import('playwright-core').Browser} Browser */
/** @typedef {import('playwright-core').Page} Page */

const EVENTS = Number(process.argv[2] ?? 100_000)
const CLICKS = 200
/** Passes over each motion: another process that takes the core spoils one, a slow page spoils all. */
const PASSES = 3

/** Visits of a browser that has nothing of the page yet. */
const COLD = 9

/** What is done while frames are watched. */
const MOTIONS = {
  'scrolling, a screen a frame': 'tools.scroll.scrollTop -= 700',
  'scrolling, by the thumb': 'tools.scroll.scrollTop = tools.random() * tools.scroll.scrollHeight',
  seeking: 'tools.seek(Math.floor(tools.random() * tools.find(".scrub-input").max))',
  zooming: `if (i % 8 === 0) tools.find(\`#diagram [aria-label="Zoom \${i % 96 < 48 ? 'out' : 'in'}"]\`).click()`,
}

/** @param {number} length */
const atEnd = length =>
  `document.querySelector('.position')?.textContent === 'event ${length} of ${length}' && document.querySelector('#diagram .dg-svg text')`

/** @type {{what: string, value: string, aim: string, met: boolean}[]} */
const results = []
/** @param {string} what @param {number} value @param {string} unit @param {number} [most] */
function report(what, value, unit, most) {
  const met = most === undefined || value < most
  results.push({
    what,
    value: `${Math.round(value * 10) / 10} ${unit}`,
    aim: most === undefined ? '' : `< ${most} ${unit}`,
    met,
  })
  console.log(
    `${what.padEnd(58)} ${results[results.length - 1].value.padStart(12)}   ${results[results.length - 1].aim.padEnd(10)} ${met ? '' : 'MISSED'}`,
  )
}

const site = await serve('-max-events', String(2 * EVENTS), '-host', '127.0.0.1:*')
const browser = await chromium.launch({ ...BROWSER, args: [...BROWSER.args, '--enable-precise-memory-info'] })
try {
  await measureFirstVisit(browser)
  await measurePlaying(browser)
  await measureLink(browser)
  await measureClicks(browser)
  await measureLongRun(browser)
} finally {
  await browser.close()
  await site.stop()
}
process.exitCode = results.every(({ met }) => met) ? 0 : 1

/**
 * A page of a new browser, and the milliseconds from opening an address until something is drawn.
 * @param {Browser} chrome @param {string} address @param {string} drawn
 * @returns {Promise<{page: Page, ms: number}>}
 */
async function open(chrome, address, drawn) {
  const context = await chrome.newContext({ viewport: { width: 1440, height: 900 }, bypassCSP: true })
  const page = await context.newPage()
  await page.addInitScript(condition => {
    const ready = new Function(`return ${condition}`)
    const look = () => {
      if (ready())
        requestAnimationFrame(() => {
          ;/** @type {any} */ (window).drawnAt = performance.now()
        })
      else requestAnimationFrame(look)
    }
    requestAnimationFrame(look)
  }, drawn)
  await page.goto(`${site.url}${address}`)
  await page.waitForFunction('window.drawnAt', null, { timeout: 60_000 })
  return { page, ms: Number(await page.evaluate('window.drawnAt')) }
}

/**
 * Opens an address in browsers that have nothing of the page yet, in turn with an empty page, which tells what the machine does at that moment.
 * @param {Browser} chrome @param {string} address @param {string} drawn
 * @returns {Promise<{ms: number, empty: number}>} the medians
 */
async function openCold(chrome, address, drawn) {
  /** @type {number[]} */
  const times = []
  /** @type {number[]} */
  const empty = []
  for (let pass = 0; pass < COLD; pass++) {
    for (const [to, path, condition] of /** @type {[number[], string, string][]} */ ([
      [times, address, drawn],
      [empty, '/healthz', 'true'],
    ])) {
      const { page, ms } = await open(chrome, path, condition)
      to.push(ms)
      await page.context().close()
    }
  }
  return { ms: median(times), empty: median(empty) }
}

/** @param {number[]} values */
function median(values) {
  return values.toSorted((a, b) => a - b)[values.length >> 1]
}

/** @param {string} what @param {{ms: number, empty: number}} cold @param {number} most */
function reportCold(what, { ms, empty }, most) {
  report(`${what}, median of ${COLD}`, ms, 'ms', most)
  report('   an empty page in the same browsers, median', empty, 'ms')
  report('   as a multiple of it', ms / empty, '')
}

/** @param {Browser} chrome */
async function measureFirstVisit(chrome) {
  const drawn =
    'document.querySelectorAll("#diagram .dg-header").length === 3 && document.querySelectorAll("#cluster [data-node]").length > 2'
  reportCold('first visit: first diagram and cluster', await openCold(chrome, '/#/new', drawn), 500)
  const wire = new Wire(Number(new URL(site.url).port))
  const page = await chrome.newPage()
  await page.goto(`${await wire.open()}/#/new`)
  await page.waitForFunction(drawn)
  report('   requests until then', wire.requests.length, '', 16)
  report('   over the wire until then, headers and all', wire.bytes / 1000, 'KB', 200)
  await page.close()
  await wire.close()
}

/** Nine nodes whose timers run, in both views, beside a page that does nothing. @param {Browser} chrome */
async function measurePlaying(chrome) {
  const { page: still } = await open(chrome, '/healthz', 'true')
  const run = await prepare(chrome, 200, 9, false)
  const { page } = await open(chrome, run.address, atEnd(run.length))
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await page.waitForTimeout(1000)
  const [playing, empty] = [await watchFrames(page, 400, ''), await watchFrames(still, 400, '')]
  report('playing, nine nodes, both views: worst of 400 frames', playing.worst, 'ms')
  report('   frames over 50 ms', playing.over50, '')
  report('   an empty page: worst frame', empty.worst, 'ms')
  report('   an empty page: frames over 50 ms', empty.over50, '')
  report('   longest task, in processor time', await longestTask(chrome, page, 8000), 'ms', 50)
  await page.context().close()
  await still.context().close()
}

/** @param {Browser} chrome @param {number} events @param {number} nodes @param {boolean} byHand */
async function prepare(chrome, events, nodes, byHand) {
  const page = await chrome.newPage()
  await page.goto(`${site.url}/healthz`)
  const run = await longRun(page, { events, nodes, byHand })
  await page.close()
  return run
}

/**
 * A link of a run made by hand, opened in a page that is there, and in a new tab of a browser that has nothing of the
 * page.
 * @param {Browser} chrome
 */
async function measureLink(chrome) {
  const { page } = await open(chrome, '/#/new', 'document.querySelector("#diagram .dg-header")')
  for (const actions of [400, 1000]) {
    const { payload, length } = await linkOf(page, actions)
    report(
      `${actions} actions by hand, ${length} events: characters of the link`,
      `${site.url}/#/r/${payload}`.length,
      '',
      actions === 400 ? 2000 : undefined,
    )
    if (actions === 400) continue
    const here = []
    for (let pass = 0; pass < PASSES; pass++) {
      await page.goto(`${site.url}/?${pass}#/new`)
      await page.waitForFunction('document.querySelector("#diagram .dg-header")')
      here.push(
        await page.evaluate(
          ({ address, drawn }) =>
            new Promise((/** @type {(ms: number) => void} */ done) => {
              const ready = new Function(`return ${drawn}`)
              const start = performance.now()
              location.hash = address
              const look = () =>
                requestAnimationFrame(() =>
                  ready() ? requestAnimationFrame(() => done(performance.now() - start)) : look(),
                )
              look()
            }),
          { address: `#/r/${payload}`, drawn: atEnd(length) },
        ),
      )
    }
    report(`   opened in a page that is there, best of ${PASSES}`, Math.min(...here), 'ms', 500)
    reportCold('   opened in a new tab, page and all', await openCold(chrome, `/#/r/${payload}`, atEnd(length)), 450)
  }
  await page.context().close()
}

/** @param {Browser} chrome */
async function measureClicks(chrome) {
  const run = await prepare(chrome, 10_000, 3, true)
  const { page } = await open(chrome, run.address, atEnd(run.length))
  const passes = []
  for (let pass = 0; pass < PASSES; pass++) passes.push(await clickAway(page))
  const best = passes.reduce((a, b) => (b.p99 < a.p99 ? b : a))
  report(`${run.length} events: click to drawn, p50 of ${CLICKS}`, best.p50, 'ms')
  report(`${run.length} events: click to drawn, p99, best of ${PASSES}`, best.p99, 'ms', 100)
  report(
    `${run.length} events: click to drawn, p99, worst of ${PASSES}`,
    Math.max(...passes.map(({ p99 }) => p99)),
    'ms',
  )
  await page.context().close()
}

/**
 * Delivers what waits, or lets the leader send heartbeats, and takes the time of each.
 * @param {Page} page
 * @returns {Promise<{p50: number, p99: number}>}
 */
async function clickAway(page) {
  const times = await page.evaluate(async count => {
    /** @param {() => boolean} drawn */
    const until = drawn =>
      new Promise((/** @type {(done?: undefined) => void} */ done) => {
        const look = () => (drawn() ? requestAnimationFrame(() => done()) : requestAnimationFrame(look))
        look()
      })
    /** @param {string} name @returns {any} */
    const button = name => document.querySelector(`#diagram .dg-${name}`)
    /** @type {number[]} */
    const taken = []
    while (taken.length < count) {
      const handle = button('handle')
      const start = performance.now()
      if (handle) {
        const { message } = handle.dataset
        handle.click()
        await until(() => !document.querySelector(`.dg-handle[data-message="${message}"]`))
      } else {
        button('header.leader').dispatchEvent(
          new KeyboardEvent('keydown', { key: 'h', bubbles: true, cancelable: true }),
        )
        await until(() => button('handle'))
      }
      taken.push(performance.now() - start)
    }
    return taken.sort((a, b) => a - b)
  }, CLICKS)
  return { p50: times[Math.floor(CLICKS * 0.5)], p99: times[Math.floor(CLICKS * 0.99)] }
}

/** @param {Browser} chrome */
async function measureLongRun(chrome) {
  const run = await prepare(chrome, EVENTS, 5, true)
  /** @type {number[]} */
  const times = []
  /** @type {Page|undefined} */
  let page
  for (let pass = 0; pass < PASSES; pass++) {
    await page?.context().close()
    const opened = await open(chrome, run.address, atEnd(run.length))
    page = opened.page
    times.push(opened.ms)
  }
  if (!page) return
  report(`${run.length} events: open, best of ${PASSES}`, Math.min(...times), 'ms', 2000)
  const memory = await page.context().newCDPSession(page)
  const heap = async () => {
    await memory.send('HeapProfiler.collectGarbage')
    return (await memory.send('Runtime.getHeapUsage')).usedSize / 2 ** 20
  }
  report('   memory when opened', await heap(), 'MB', 200)
  for (const [name, step] of Object.entries(MOTIONS)) {
    const passes = []
    for (let pass = 0; pass < PASSES; pass++) passes.push(await watchFrames(page, 96, step))
    const best = passes.reduce((a, b) => (b.worst < a.worst ? b : a))
    report(`   ${name}: worst frame, best of ${PASSES}`, best.worst, 'ms', 50)
    report(`   ${name}: worst frame, all passes`, Math.max(...passes.map(({ worst }) => worst)), 'ms')
    report(`   ${name}: longest task, best of ${PASSES}`, best.longTask, 'ms')
  }
  report('   memory after all that', await heap(), 'MB', 200)
  const answer = await page.request.get(`${site.url}/api/sessions/${run.session}/export?format=mermaid&branch=1`, {
    headers: { Authorization: `Bearer ${run.key}` },
  })
  const mermaid = await measureMermaid(chrome, await answer.text())
  report(`Mermaid: the largest part of that run that it draws`, mermaid.messages, 'messages')
  report('   until it is drawn', mermaid.ms, 'ms')
  if (mermaid.why) console.log(`   ${mermaid.failed} messages: ${mermaid.why}`)
}
