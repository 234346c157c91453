// Benchmarks the page against its performance budgets and prints a table. Run it with `npm run measure`, followed by
// the names of BENCHMARKS to run only those. It exits with status 1 if a budget is exceeded.
//
// Every budget is a size, a CPU time or a ratio within the run. Wall times are only printed, because they depend on what
// else the machine is doing.

import { chromium } from 'playwright-core'
import { BROWSER, startServer, waitForBrotli } from '../e2e/server.js'
import { CountingProxy } from '../e2e/counting-proxy.js'
import { sharedSite } from '../e2e/site.js'
import { measureAim } from './aiming.js'
import { measureFrames } from './frames.js'
import { createRunLink } from './link.js'
import { measureMermaid } from './mermaid.js'
import { STALL_MS, measurePictures } from './pictures.js'
import { createLongRun } from './run.js'
import { measureSlowVisit } from './slow-network.js'
import { measureLongestTask, measureThreadTime } from './tasks.js'

/** @import { Browser, Page } from 'playwright-core' */

const BENCHMARKS = {
  'first-visit': measureFirstVisit,
  'static-site': measureStaticSite,
  playback: measurePlayback,
  'nine-nodes': measureNineNodes,
  link: measureLink,
  clicks: measureClicks,
  aiming: measureAiming,
  'aiming-paused': (/** @type {Browser} */ browser) => measureAiming(browser, true),
  seeking: measureSeeking,
  'long-run': measureLongRun,
}

const EVENTS = 100_000
const SEEKS = 96
const CLICKS = 200
/**
 * The number of passes per measurement. The best pass counts, because another process can slow down one pass but a
 * slow page affects them all.
 */
const PASSES = 3

/** The number of page loads measured with an empty browser cache. */
const COLD_LOADS = 9

/** The interactions whose frame times are measured, as code that runs once per frame. */
const INTERACTIONS = {
  // At the top it starts again from the bottom, or else the later passes would measure a page at rest.
  'scrolling one screen per frame':
    'tools.scroll.scrollTop = (tools.scroll.scrollTop || tools.scroll.scrollHeight) - 700',
  'scrolling to random positions': 'tools.scroll.scrollTop = tools.random() * tools.scroll.scrollHeight',
  zooming: 'if (i % 8 === 0) tools.find("#diagram").zoom += i % 96 < 48 ? 1 : -1',
}

/** @param {number} length */
const renderedAtEnd = length =>
  `document.querySelector('.position')?.textContent === 'Event ${length} of ${length}' && document.querySelector('#diagram .diagram-svg text')`

/** @type {{name: string, value: string, budget: string, met: boolean}[]} */
const results = []
/** @param {string} name @param {number} value @param {string} unit @param {number} [limit] */
function report(name, value, unit, limit) {
  const met = limit === undefined || value < limit
  results.push({
    name,
    value: `${Math.round(value * 10) / 10} ${unit}`,
    budget: limit === undefined ? '' : `< ${limit} ${unit}`,
    met,
  })
  console.log(
    `${name.padEnd(58)} ${results[results.length - 1].value.padStart(12)}   ${results[results.length - 1].budget.padEnd(10)} ${met ? '' : 'MISSED'}`,
  )
}

const names = process.argv.slice(2)
const unknownName = names.find(name => !Object.hasOwn(BENCHMARKS, name))
if (unknownName) {
  console.error(`There is no benchmark named "${unknownName}". Choose from ${Object.keys(BENCHMARKS).join(', ')}.`)
  process.exit(2)
}

const server = await startServer('-max-events', String(2 * EVENTS), '-host', '127.0.0.1:*')
const browser = await chromium.launch({ ...BROWSER, args: [...BROWSER.args, '--enable-precise-memory-info'] })
try {
  await waitForBrotli(server) // The compression would also take CPU time from the browser.
  for (const [name, measure] of Object.entries(BENCHMARKS))
    if (names.length === 0 || names.includes(name)) await measure(browser)
} finally {
  await browser.close()
  await server.stop()
}
process.exitCode = results.every(({ met }) => met) ? 0 : 1

/**
 * Opens `address` in a new browser context and measures the milliseconds until the expression `readyCondition` is
 * true.
 * @param {Browser} browser @param {string} address @param {string} readyCondition
 * @returns {Promise<{page: Page, ms: number}>}
 */
async function openPage(browser, address, readyCondition) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, bypassCSP: true })
  const page = await context.newPage()
  await page.addInitScript(condition => {
    const ready = new Function(`return ${condition}`)
    const poll = () => {
      if (ready())
        requestAnimationFrame(() => {
          ;/** @type {any} */ (window).drawnAt = performance.now()
        })
      else requestAnimationFrame(poll)
    }
    requestAnimationFrame(poll)
  }, readyCondition)
  await page.goto(`${server.url}${address}`)
  await page.waitForFunction('window.drawnAt', null, { timeout: 60_000 })
  return { page, ms: Number(await page.evaluate('window.drawnAt')) }
}

/**
 * Measures cold page loads of `address`, alternating with an empty page as a baseline for the machine's current
 * load.
 * @param {Browser} browser @param {string} address @param {string} readyCondition
 * @returns {Promise<{ms: number, baseline: number}>} the median load times of the page and the baseline, in
 *   milliseconds
 */
async function openCold(browser, address, readyCondition) {
  /** @type {number[]} */
  const times = []
  /** @type {number[]} */
  const baseline = []
  for (let pass = 0; pass < COLD_LOADS; pass++) {
    for (const [to, path, condition] of /** @type {[number[], string, string][]} */ ([
      [times, address, readyCondition],
      [baseline, '/healthz', 'true'],
    ])) {
      const { page, ms } = await openPage(browser, path, condition)
      to.push(ms)
      await page.context().close()
    }
  }
  return { ms: median(times), baseline: median(baseline) }
}

/** @param {number[]} values */
function median(values) {
  return values.toSorted((a, b) => a - b)[values.length >> 1]
}

/** @param {string} name @param {{ms: number, baseline: number}} cold @param {number} [limit]  For the ratio. */
function reportCold(name, { ms, baseline }, limit) {
  report(`${name}, median of ${COLD_LOADS}`, ms, 'ms')
  report('   baseline (empty page), median', baseline, 'ms')
  report('   ratio to the baseline', ms / baseline, '', limit)
}

/** @param {Browser} browser */
async function measureFirstVisit(browser) {
  const readyCondition =
    'document.querySelectorAll("#diagram .diagram-header").length === 5 && document.querySelectorAll("#cluster [data-node]").length > 2'
  reportCold('first visit: time to first render', await openCold(browser, '/#/new', readyCondition), 15)
  const wire = new CountingProxy(Number(new URL(server.url).port))
  const page = await browser.newPage({ bypassCSP: true })
  await page.goto(`${await wire.open()}/#/new`)
  await page.waitForFunction(readyCondition)
  report('   requests before first render', wire.requests.length, '', 20)
  report('   bytes transferred, including headers', wire.bytes / 1000, 'KB', 280)
  await page.close()
  await wire.close()
}

/** @param {Browser} browser */
async function measureStaticSite(browser) {
  for (const isCompressed of [true, false]) {
    const { movingMs, bytesUntilMoving, readyMs } = await measureSlowVisit(browser, await sharedSite(), isCompressed)
    const host = isCompressed ? 'with' : 'without'
    report(`static site, 1.6 Mbit/s, ${host} gzip: cluster moves`, movingMs, 'ms')
    report('   bytes received until then', bytesUntilMoving / 1000, 'KB')
    report('   simulator ready', readyMs, 'ms')
    report('   share of that time before the cluster moves', (100 * movingMs) / readyMs, '%', 20)
  }
}

/**
 * Measures how smoothly five nodes play on a laptop's screen. Every pass plays the same run.
 * @param {Browser} browser
 */
async function measurePlayback(browser) {
  const variants = [{}, { slowdown: 6 }, { enlargesRing: true }]
  /** @type {Awaited<ReturnType<typeof measurePictures>>[][]} */
  const passes = variants.map(() => [])
  for (let pass = 0; pass < PASSES; pass++)
    for (const [i, variant] of variants.entries()) passes[i].push(await measurePictures(browser, server.url, variant))
  const [normal, slowed, enlarged] = passes.map(list => ({
    perSecond: median(list.map(pass => pass.perSecond)),
    stalls: median(list.map(pass => pass.stalls)),
    threadMs: median(list.map(pass => pass.threadMs)),
  }))
  report(`playback, five nodes: pictures per second, median of ${PASSES}`, normal.perSecond, '')
  report(`   stalls over ${STALL_MS} ms`, normal.stalls, '')
  report('   main thread per second, CPU time', normal.threadMs, 'ms')
  report('   CPU slowed six times: pictures per second', slowed.perSecond, '')
  report(`   CPU slowed six times: stalls over ${STALL_MS} ms`, slowed.stalls, '')
  report('   CPU slowed six times: pictures lost', 100 * (1 - slowed.perSecond / normal.perSecond), '%', 40)
  report('   enlarged ring: pictures per second', enlarged.perSecond, '')
  report('   enlarged ring: main thread per second, CPU time', enlarged.threadMs, 'ms')
  // The enlarged ring does not glide. Without gliding, the two default views would cost more than it does.
  report(
    '   main thread, default views relative to the enlarged ring',
    (100 * normal.threadMs) / enlarged.threadMs,
    '%',
    100,
  )
}

/**
 * Measures frame times during playback of a nine-node cluster in both views, with an empty page as a baseline.
 * @param {Browser} browser
 */
async function measureNineNodes(browser) {
  const { page: baselinePage } = await openPage(browser, '/healthz', 'true')
  const run = await createRun(browser, 200, 9, false)
  const { page } = await openPage(browser, run.address, renderedAtEnd(run.length))
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await page.waitForTimeout(1000)
  const [playing, baseline] = [await measureFrames(page, 400, ''), await measureFrames(baselinePage, 400, '')]
  report('playback, nine nodes, both views: worst of 400 frames', playing.worst, 'ms')
  report('   frames over 50 ms', playing.over50, '')
  report('   baseline: worst frame', baseline.worst, 'ms')
  report('   baseline: frames over 50 ms', baseline.over50, '')
  const longestTasks = []
  for (let pass = 0; pass < PASSES; pass++)
    longestTasks.push(await measureLongestTask(browser, page, () => page.waitForTimeout(8000)))
  report(`   longest task, CPU time, best of ${PASSES}`, Math.min(...longestTasks), 'ms', 100)
  report('   longest task, CPU time, all passes', Math.max(...longestTasks), 'ms')
  await page.context().close()
  await baselinePage.context().close()
}

/** @param {Browser} browser @param {number} events @param {number} nodes @param {boolean} stopTimers */
async function createRun(browser, events, nodes, stopTimers) {
  const page = await browser.newPage()
  await page.goto(`${server.url}/healthz`)
  const run = await createLongRun(page, { events, nodes, stopTimers })
  await page.close()
  return run
}

/**
 * Measures the length of a share link for a manual run, and the time to open it in an already loaded page and in a
 * new browser.
 * @param {Browser} browser
 */
async function measureLink(browser) {
  const { page } = await openPage(browser, '/#/new', 'document.querySelector("#diagram .diagram-header")')
  for (const actions of [400, 1000]) {
    const { payload, length } = await createRunLink(page, actions)
    report(
      `${actions} manual actions, ${length} events: link length`,
      `${server.url}/#/r/${payload}`.length,
      '',
      actions === 400 ? 2000 : undefined,
    )
    if (actions === 400) continue
    await reportOpening(page, '   opened in a loaded page', `#/r/${payload}`, length, 500)
    reportCold('   opened with a cold cache', await openCold(browser, `/#/r/${payload}`, renderedAtEnd(length)))
  }
  await page.context().close()
}

/**
 * Reports the wall time and the main thread's CPU time for opening a run in a page that has already loaded.
 * @param {Page} page @param {string} name @param {string} hash @param {number} length  The run's number of events.
 * @param {number} limit  For the CPU time, in milliseconds.
 */
async function reportOpening(page, name, hash, length, limit) {
  /** @type {number[]} */
  const wallTimes = []
  const cpuTimes = []
  const open = async () =>
    wallTimes.push(await page.evaluate(navigate, { hash, readyCondition: renderedAtEnd(length) }))
  for (let pass = 0; pass < PASSES; pass++) {
    await page.goto(`${server.url}/?${pass}#/new`)
    await page.waitForFunction('document.querySelector("#diagram .diagram-header")')
    cpuTimes.push(await measureThreadTime(page, open))
  }
  report(`${name}, best of ${PASSES}`, Math.min(...wallTimes), 'ms')
  report(`${name}, CPU time, best of ${PASSES}`, Math.min(...cpuTimes), 'ms', limit)
}

/** Runs in the page, and returns the milliseconds until it has drawn another address. @param {{hash: string, readyCondition: string}} target */
async function navigate({ hash, readyCondition }) {
  const isReady = new Function(`return ${readyCondition}`)
  const start = performance.now()
  location.hash = hash
  while (!isReady()) await new Promise(requestAnimationFrame)
  await new Promise(requestAnimationFrame)
  return performance.now() - start
}

/** @param {Browser} browser */
async function measureClicks(browser) {
  const run = await createRun(browser, 10_000, 3, true)
  const { page } = await openPage(browser, run.address, renderedAtEnd(run.length))
  /** @type {{p50: number, p99: number}[]} */
  const passes = []
  const cpuTimes = []
  for (let pass = 0; pass < PASSES; pass++)
    cpuTimes.push(await measureThreadTime(page, async () => passes.push(await measureClickLatency(page))))
  report(`${run.length} events: CPU time per click, best of ${PASSES}`, Math.min(...cpuTimes) / CLICKS, 'ms', 50)
  const best = passes.reduce((a, b) => (b.p99 < a.p99 ? b : a))
  report(`${run.length} events: click to render, p50 of ${CLICKS}`, best.p50, 'ms')
  report(`${run.length} events: click to render, p99, best of ${PASSES}`, best.p99, 'ms')
  report(
    `${run.length} events: click to render, p99, worst of ${PASSES}`,
    Math.max(...passes.map(({ p99 }) => p99)),
    'ms',
  )
  await page.context().close()
}

/**
 * Repeatedly delivers a pending message, or triggers a heartbeat if there is none, and returns the latency
 * percentiles in milliseconds.
 * @param {Page} page
 * @returns {Promise<{p50: number, p99: number}>}
 */
async function measureClickLatency(page) {
  const times = await page.evaluate(async count => {
    /** @param {() => boolean} readyCondition */
    const until = readyCondition =>
      new Promise((/** @type {(done?: undefined) => void} */ done) => {
        const poll = () => (readyCondition() ? requestAnimationFrame(() => done()) : requestAnimationFrame(poll))
        poll()
      })
    /** @param {string} name @returns {any} */
    const button = name => document.querySelector(`#diagram .diagram-${name}`)
    /** @type {number[]} */
    const latencies = []
    while (latencies.length < count) {
      const handle = button('handle')
      const start = performance.now()
      if (handle) {
        const { message } = handle.dataset
        handle.click()
        await until(() => !document.querySelector(`.diagram-handle[data-message="${message}"]`))
      } else {
        button('header.leader').dispatchEvent(
          new KeyboardEvent('keydown', { key: 'h', bubbles: true, cancelable: true }),
        )
        await until(() => button('handle'))
      }
      latencies.push(performance.now() - start)
    }
    return latencies.sort((a, b) => a - b)
  }, CLICKS)
  return { p50: times[Math.floor(CLICKS * 0.5)], p99: times[Math.floor(CLICKS * 0.99)] }
}

/** Measures how many clicks and taps open the past arrow that they aim at. @param {Browser} browser */
async function measureAiming(browser, isPaused = false) {
  for (const device of /** @type {const} */ (['mouse', 'finger'])) {
    const { percentages, reactionMs } = await measureAim(browser, server.url, device, isPaused)
    report(`aiming, ${device}, ${isPaused ? 'paused' : 'busy playback'}: mean reaction`, reactionMs, 'ms')
    for (const [outcome, percentage] of Object.entries(percentages)) report(`   ${outcome}`, percentage, '%')
  }
}

/** Measures the cost of a seek to a random event of a long run. @param {Browser} browser */
async function measureSeeking(browser) {
  const run = await createRun(browser, EVENTS, 5, true)
  const { page } = await openPage(browser, run.address, renderedAtEnd(run.length))
  const seek = 'tools.seek(Math.floor(tools.random() * tools.find(".timeline-input").max))'
  const passes = []
  for (let pass = 0; pass < PASSES; pass++)
    passes.push(await measureThreadTime(page, () => measureFrames(page, SEEKS, seek)))
  report(`${run.length} events: CPU time per seek, median of ${PASSES}`, median(passes) / SEEKS, 'ms')
  await page.context().close()
}

/** @param {Browser} browser */
async function measureLongRun(browser) {
  const run = await createRun(browser, EVENTS, 5, true)
  /** @type {number[]} */
  const times = []
  /** @type {Page|undefined} */
  let page
  for (let pass = 0; pass < PASSES; pass++) {
    await page?.context().close()
    const opened = await openPage(browser, run.address, renderedAtEnd(run.length))
    page = opened.page
    times.push(opened.ms)
  }
  if (!page) return
  report(`${run.length} events: open, best of ${PASSES}`, Math.min(...times), 'ms')
  await reportOpening(page, '   opened in a loaded page', new URL(run.address, server.url).hash, run.length, 2000)
  const memory = await page.context().newCDPSession(page)
  const heap = async () => {
    await memory.send('HeapProfiler.collectGarbage')
    return (await memory.send('Runtime.getHeapUsage')).usedSize / 2 ** 20
  }
  report('   heap after opening', await heap(), 'MB', 200)
  for (const [name, step] of Object.entries(INTERACTIONS)) await reportFrames(browser, page, name, step)
  report('   heap after all interactions', await heap(), 'MB', 200)
  const response = await page.request.get(`${server.url}/api/sessions/${run.session}/export?format=mermaid&branch=1`, {
    headers: { Authorization: `Bearer ${run.key}` },
  })
  const mermaid = await measureMermaid(browser, await response.text())
  report(`Mermaid: largest prefix of the run that renders`, mermaid.messages, 'messages')
  report('   render time', mermaid.ms, 'ms')
  if (mermaid.error) console.log(`   ${mermaid.failed} messages: ${mermaid.error}`)
}

/** @param {Browser} browser @param {Page} page @param {string} name @param {string} step  The code that runs once per frame. */
async function reportFrames(browser, page, name, step) {
  const passes = []
  const longestTasks = []
  for (let pass = 0; pass < PASSES; pass++) {
    // Tracing slows the frames down, so the wall times come from a separate pass.
    passes.push(await measureFrames(page, 96, step))
    longestTasks.push(await measureLongestTask(browser, page, () => measureFrames(page, 96, step)))
  }
  report(`   ${name}: worst frame, best of ${PASSES}`, Math.min(...passes.map(({ worst }) => worst)), 'ms')
  report(`   ${name}: worst frame, all passes`, Math.max(...passes.map(({ worst }) => worst)), 'ms')
  report(`   ${name}: longest task, CPU time, best of ${PASSES}`, Math.min(...longestTasks), 'ms', 50)
}
