// Takes the labeled screenshot of docs/getting-started.md, and the image for link previews.

import { readFileSync } from 'node:fs'
import { chromium } from 'playwright-core'
import { BROWSER, startServer } from '../e2e/server.js'
import { PAGE_OPTIONS, capture, measure, renderCallouts, renderImage, saveFigure, savePNG } from './figure.js'
import { VIEWPORT, openFirstCluster } from './stage.js'

/** @import { Browser, Locator } from 'playwright-core' */
/** @import { AppPage } from '../e2e/app-page.js' */

/** The size that Open Graph recommends for an image, in pixels. */
const PREVIEW = { width: 1200, height: 630 }
/** A moment at which the new leader's first AppendEntries messages are in flight, in milliseconds. */
const MOMENT_MS = 173

/** Locates the arrow of one of the first election's RequestVote messages. @param {AppPage} app */
const locateRequestVote = app => app.diagram.locator('.arrow[data-message="2"] .line')

/**
 * Returns a point of an element, as fractions of its size, moved by an offset in pixels.
 * @param {Locator} target @param {[number, number]} fractions @param {[number, number]} [offset]
 */
async function findPoint(target, [across, down], [dx, dy] = [0, 0]) {
  const { x, y, width, height } = await measure(target)
  return { x: x + across * width + dx, y: y + down * height + dy }
}

/** Returns the places of the callouts, in the order of the guide's list. @param {AppPage} app */
const placeCallouts = app =>
  Promise.all([
    findPoint(locateRequestVote(app), [0, 0.5], [-50, -14]),
    findPoint(app.diagram.locator('.diagram-handle').first(), [0, 0.5], [-24, 0]),
    findPoint(app.page.locator('rp-cluster button[data-node="2"]'), [1, 0.5], [28, 0]),
    findPoint(app.page.locator('rp-logs'), [0.75, 0.65]),
    findPoint(app.page.locator('rp-caption').getByText('Why?'), [1, 0.5], [26, 0]),
    findPoint(app.page.getByRole('slider'), [0.5, 0.5]),
  ])

/** Shows the first election and the replication of a command, which fill the diagram. @param {Browser} browser @param {string} serverUrl */
async function saveLinkPreview(browser, serverUrl) {
  const app = await openFirstCluster(await browser.newPage({ ...PAGE_OPTIONS, viewport: VIEWPORT }), serverUrl, 200)
  await app.button(/^Send/).click()
  await app.page.mouse.move(0, 0)
  await app.passTime(20) // The next heartbeat would double the messages in flight.
  await app.stableSnapshot()
  const screenshot = await capture(app.page, await measure(app.page.getByRole('main')))
  const height = Math.round((screenshot.height * PREVIEW.width) / screenshot.width)
  const logo = `data:image/svg+xml;base64,${readFileSync('static/favicon.svg', 'base64')}`
  const html = `
    <div style="display: flex; align-items: center; gap: 24px; height: ${PREVIEW.height - height}px; padding: 0 32px;
        background: #10213f; color: #fff">
      <img src="${logo}" width="68" height="68">
      <span style="flex: 1; font-size: 62px">Raftplay</span>
      <span style="font-size: 36px; font-weight: 400">Learn Raft consensus by breaking it</span>
    </div>
    <img src="${screenshot.url}" width="${PREVIEW.width}" height="${height}">`
  await savePNG(browser, html, 'docs/images/social-preview.png', 1)
}

/** Writes docs/images/playground.webp and docs/images/social-preview.png. */
export async function photographPlayground() {
  const server = await startServer()
  const browser = await chromium.launch(BROWSER)
  try {
    await saveLinkPreview(browser, server.url)

    const page = await browser.newPage({ ...PAGE_OPTIONS, viewport: VIEWPORT })
    const app = await openFirstCluster(page, server.url, MOMENT_MS)
    await app.diagram.locator('.diagram-handle').first().waitFor()
    await app.stableSnapshot()

    const screenshot = await capture(page)
    await saveFigure(browser, 'playground', renderImage(screenshot) + renderCallouts(await placeCallouts(app)))

    const arrow = await findPoint(locateRequestVote(app), [0.5, 0.5])
    await page.mouse.click(arrow.x, arrow.y)
    await app.button('Drop all 4').click()
    await app.waitForText(/N-2 wins term 1/)
    await app.button('Back to my run').click()
  } finally {
    await browser.close()
    await server.stop()
  }
}
