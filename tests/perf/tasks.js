// Measures the browser's work in CPU time, which is hardly affected by other processes on the machine.

/** @import { Browser, Page } from 'playwright-core' */

/**
 * @typedef {{name: string, ph: string, pid: number, tid: number, tdur?: number}} TraceEvent  A Chrome trace event. `tdur` is its CPU time, in microseconds.
 */

/**
 * Traces a page for `ms` milliseconds.
 * @param {Browser} browser @param {Page} page @param {number} ms
 * @returns {Promise<number>} the CPU time of the page's longest task, including script, layout and paint, in
 *   milliseconds
 */
export async function measureLongestTask(browser, page, ms) {
  await browser.startTracing(page, { categories: ['devtools.timeline', 'disabled-by-default-devtools.timeline'] })
  await page.waitForTimeout(ms)
  /** @type {{traceEvents: TraceEvent[]}} */
  const { traceEvents } = JSON.parse(String(await browser.stopTracing()))
  // Identify the page's renderer as the process with the most animation frames.
  /** @type {Map<number, number>} */
  const frames = new Map()
  for (const { name, pid } of traceEvents)
    if (name === 'FireAnimationFrame') frames.set(pid, (frames.get(pid) ?? 0) + 1)
  const [rendererPid] = [...frames].sort((a, b) => b[1] - a[1])[0]
  const tasks = traceEvents.filter(({ name, pid }) => name === 'RunTask' && pid === rendererPid)
  return Math.max(...tasks.map(({ tdur = 0 }) => tdur)) / 1000
}

/**
 * @param {Page} page @param {() => Promise<unknown>} task
 * @returns {Promise<number>} the CPU time that the page's main thread uses while `task` runs, in milliseconds
 */
export async function measureThreadTime(page, task) {
  const devTools = await page.context().newCDPSession(page)
  await devTools.send('Performance.enable')
  const readSeconds = async () => {
    const { metrics } = await devTools.send('Performance.getMetrics')
    return metrics.find(({ name }) => name === 'ThreadTime')?.value ?? NaN
  }
  const start = await readSeconds()
  await task()
  const end = await readSeconds()
  await devTools.detach()
  return (end - start) * 1000
}
