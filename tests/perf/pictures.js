// Counts the pictures that the diagram shows during playback. A picture is an animation frame in which the diagram changes.

import { measureThreadTime } from './tasks.js'

/** The time for which a run plays before the measurement, so that the browser has compiled the code, and then during it. */
const WARM_UP_MS = 3000
const MEASURED_MS = 8000

/**
 * Plays a new five-node cluster, which always has the same seed, in a laptop's window.
 * @param {import('playwright-core').Browser} browser
 * @param {string} url  The server's URL.
 * @param {number} slowdown  The factor by which the browser slows its CPU down.
 * @returns {Promise<{perSecond: number, threadMs: number}>} the pictures per second, and the main thread's CPU time per
 *   picture in milliseconds. That time includes the slowdown's busy waiting.
 */
export async function measurePictures(browser, url, slowdown) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 657 } })
  const config = { nodes: 5, seed: 1, timers: { mode: 'running' } }
  const { session, key } = await (await page.request.post(`${url}/api/sessions`, { data: { config } })).json()
  await page.goto(`${url}/#/s/${session}/${key}`)
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await page.waitForTimeout(WARM_UP_MS)
  const devTools = await page.context().newCDPSession(page)
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: slowdown })
  const diagram = page.locator('#diagram')
  let pictures = 0
  const threadMs = await measureThreadTime(page, async () => {
    pictures = await diagram.evaluate(countPictures, MEASURED_MS)
  })
  await page.close()
  return { perSecond: (pictures * 1000) / MEASURED_MS, threadMs: threadMs / pictures }
}

/** Runs in the page, and requests no frames itself. @param {Element} view @param {number} ms */
async function countPictures(view, ms) {
  const frameTimes = new Set()
  const observer = new MutationObserver(() => frameTimes.add(document.timeline.currentTime))
  // Every picture moves a timer bar or a message's dot.
  observer.observe(view, { subtree: true, attributeFilter: ['style'] })
  await new Promise(resolve => setTimeout(resolve, ms))
  observer.disconnect()
  return frameTimes.size
}
