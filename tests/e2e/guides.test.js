// Tests the guides in a browser, and the links between them and the front end. Package guides checks every address.

import assert from 'node:assert/strict'
import { assertAccessible, assertFitsPhone } from './axe.js'
import { chromiumTest } from './harness.js'

/** @import { Locator } from 'playwright-core' */

const LAPTOP = { viewport: { width: 1366, height: 657 } }
const PHONE = { viewport: { width: 393, height: 659 } }

/** Clicks a link that opens a new tab, and asserts that the tab shows the given heading. @param {Locator} link @param {string} heading */
async function assertOpensGuide(link, heading) {
  const [tab] = await Promise.all([link.page().context().waitForEvent('page'), link.click()])
  await tab.getByRole('heading', { name: heading, exact: true }).waitFor()
  await tab.close()
}

chromiumTest('Help, Teach and Debug link to the guides', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/`)
  const link = (/** @type {string} */ name) => app.page.getByRole('link', { name, exact: true })
  await app.button('Help').click()
  await assertOpensGuide(link('Getting started'), 'Getting started')
  await app.page.keyboard.press('Escape')
  await app.page.goto(`${url}/#/class/new`)
  await assertOpensGuide(link('Writing lessons'), 'Writing lessons')
  await app.page.goto(`${url}/#/debug`)
  await assertOpensGuide(link('Raftplay’s JSON protocol'), 'The node protocol, version 1')
})

chromiumTest(
  'a reader goes from the index to a section, and from a guide to this copy of Raftplay',
  async (openPage, { url }) => {
    const app = await openPage(LAPTOP, `${url}/docs/`)
    const { page } = app
    await assertAccessible(app, 'the index of the guides')
    await page.getByRole('link', { name: 'Log puzzles' }).click()
    await page.getByRole('navigation', { name: 'On this page' }).getByRole('link').nth(1).press('Enter')
    const heading = await page.locator('h2:target, h3:target').boundingBox()
    const header = await page.getByRole('banner').boundingBox()
    assert.ok(heading && header && heading.y >= header.height, 'the header should not cover the section')
    await assertAccessible(app, 'a guide')
    await page.locator('main a[href$="#/puzzle"]').first().click()
    await page.waitForURL(`${url}/#/puzzle`)
  },
)

chromiumTest('a guide with pictures and tables fits a phone', async (openPage, { url }) => {
  const app = await openPage(PHONE, `${url}/docs/teaching.html`)
  await app.page.getByText('On this page').click()
  await app.page
    .locator('img')
    .evaluateAll(images => Promise.all(images.map(image => /** @type {HTMLImageElement} */ (image).decode())))
  await assertFitsPhone(app, 'a guide')
  await assertAccessible(app, 'a guide on a phone')
})

chromiumTest('the guides use the theme that the reader has chosen in Raftplay', async (openPage, { url }) => {
  const app = await openPage({ colorScheme: 'light' })
  const { page } = app
  await app.waitForRole(1, 'follower', 0)
  await app.runCommand('Theme: Dark')
  await page.goto(`${url}/docs/readme.html`)
  assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).colorScheme), 'dark')
  assert.equal(await page.locator('source[srcset*="dark"]').first().getAttribute('media'), 'all')
})
