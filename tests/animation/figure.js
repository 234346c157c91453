// Composes screenshots into the figures of the guides, with captions and numbered callouts.

import assert from 'node:assert/strict'
import { mkdirSync } from 'node:fs'
import { encodeWebP } from './stage.js'

/** @import { Browser, Locator, Page } from 'playwright-core' */
/** @typedef {{x: number, y: number, width: number, height: number}} Box */
/** @typedef {{url: string, width: number, height: number}} Screenshot  A data URL, and its size in CSS pixels. */

/** The options of every page that is captured. The extra pixels keep text sharp on dense screens. */
export const PAGE_OPTIONS = /** @type {const} */ ({
  deviceScaleFactor: 1.5,
  reducedMotion: 'reduce',
  colorScheme: 'light',
  locale: 'en-US',
  timezoneId: 'UTC',
})

/** The directory in which the figures can be inspected before compression. */
const PNG_DIRECTORY = 'node_modules/.cache/screenshots'

const STYLE = `
  body { margin: 0; font: 600 20px system-ui, sans-serif; color: #1c1f26 }
  main { position: relative; width: max-content; background: #fff }
  img { display: block }
  .panels { display: flex; gap: 20px; padding: 12px 20px 20px; background: #e9ebef }
  figure { margin: 0 }
  figcaption { margin-bottom: 8px }
  figure img { border-radius: 18px; outline: 1px solid #aeb4bf }
  .callout { position: absolute; translate: -50% -50%; width: 32px; line-height: 32px; text-align: center;
    border: 2px solid #fff; border-radius: 50%; background: #c2260c; color: #fff; box-shadow: 0 1px 4px #0008 }`

/** Returns the box of an element, which must be visible. @param {Locator} target @returns {Promise<Box>} */
export const measure = async target => (await target.boundingBox()) ?? assert.fail(`${target} should be visible`)

/**
 * Takes a screenshot of a page, or of a part of it, once it has stopped changing.
 * @param {Page} page @param {Box} [clip] @returns {Promise<Screenshot>}
 */
export async function capture(page, clip) {
  const take = () => page.screenshot({ clip, animations: 'disabled' })
  let png = await take()
  for (let attempt = 0; ; attempt++) {
    const next = await take()
    if (next.equals(png)) break
    assert.ok(attempt < 20, `${page.url()} should stop changing`)
    png = next
  }
  const { width, height } = clip ?? page.viewportSize() ?? assert.fail('the page should have a viewport')
  return { url: `data:image/png;base64,${png.toString('base64')}`, width, height }
}

/** Returns the HTML of a screenshot at a height in CSS pixels. @param {Screenshot} screenshot */
export const renderImage = ({ url, width, height }, shownHeight = height) =>
  `<img src="${url}" width="${Math.round((width * shownHeight) / height)}" height="${Math.round(shownHeight)}">`

/**
 * Returns the HTML of screenshots side by side.
 * @param {number} height  of each screenshot, in CSS pixels
 * @param {[caption: string, screenshot: Screenshot][]} panels
 */
export function renderPanels(height, panels) {
  const figures = panels.map(
    ([caption, screenshot]) => `<figure><figcaption>${caption}</figcaption>${renderImage(screenshot, height)}</figure>`,
  )
  return `<div class="panels">${figures.join('')}</div>`
}

/** Returns the HTML of callouts that are centered on the points, and numbered from 1. @param {{x: number, y: number}[]} points */
export const renderCallouts = points =>
  points
    .map(
      ({ x, y }, i) => `<div class="callout" style="left: ${Math.round(x)}px; top: ${Math.round(y)}px">${i + 1}</div>`,
    )
    .join('')

/**
 * Draws HTML into a PNG file.
 * @param {Browser} browser @param {string} html @param {string} path @param {number} deviceScaleFactor
 */
export async function savePNG(browser, html, path, deviceScaleFactor) {
  const page = await browser.newPage({ deviceScaleFactor })
  await page.setContent(`<!doctype html><style>${STYLE}</style><main>${html}</main>`)
  await page.locator('main').screenshot({ path })
  await page.close()
}

/** Draws HTML into docs/images/NAME.webp. @param {Browser} browser @param {string} name @param {string} html */
export async function saveFigure(browser, name, html) {
  mkdirSync(PNG_DIRECTORY, { recursive: true })
  const png = `${PNG_DIRECTORY}/${name}.png`
  await savePNG(browser, html, png, PAGE_OPTIONS.deviceScaleFactor)
  encodeWebP(['-lossy', '-q', '80', '-m', '6'], [png], `docs/images/${name}.webp`)
}
