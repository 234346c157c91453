// Tests the page's workarounds for Safari 17 and iOS. Chromium imitates each limitation.

import assert from 'node:assert/strict'
import { chromiumTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const TOUCH_PHONE = { viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true }

chromiumTest('the inspector finds the logs on screen in a browser without checkVisibility', async openPage => {
  const app = await openPage({}, undefined, async page => {
    await page.addInitScript(() => Reflect.deleteProperty(Element.prototype, 'checkVisibility'))
  })
  await app.elect(1)
  await app.inspectNode(1)
  await app.page.locator('.side-column > rp-logs').waitFor()
  assert.equal(await app.inspector.locator('rp-logs').count(), 0)
})

chromiumTest('a tap outside closes a definition in a browser without light dismiss', async openPage => {
  const app = await openPage(TOUCH_PHONE)
  await app.inspectNode(1)
  await app.page.locator('#glossary-popover').evaluate(popover => popover.setAttribute('popover', 'manual'))
  const definition = app.page.getByRole('dialog', { name: 'commitIndex' })
  await app.button('commitIndex').tap()
  await definition.tap()
  assert.ok(await definition.isVisible(), 'a tap inside should keep the definition open')
  await app.page.touchscreen.tap(200, 3)
  await definition.waitFor({ state: 'hidden' })
})

/** Asserts that the page has fields, and that iOS would zoom in on none of them. @param {AppPage} app @param {string} view */
async function assertFieldsAreLarge({ page }, view) {
  const fields = page.locator('input:not([type="checkbox"], [type="radio"], [type="range"]), select, textarea')
  await fields.first().waitFor({ state: 'attached' })
  const small = await fields.evaluateAll(all =>
    all.filter(field => parseFloat(getComputedStyle(field).fontSize) < 16).map(field => field.outerHTML),
  )
  assert.deepEqual(small, [], view)
}

chromiumTest('every field has at least 16 px of text on a touch screen', async (openPage, { url }) => {
  const app = await openPage(TOUCH_PHONE)
  await app.chooseNodeAction(1, 'Send a command…')
  await app.dialog.waitFor()
  await assertFieldsAreLarge(app, 'command dialog')
  for (const [address, screen] of [
    ['learn', 'rp-catalog'],
    ['puzzle', 'rp-puzzle'],
    ['experiment', 'rp-experiment'],
    ['write', 'rp-editor'],
  ]) {
    await app.page.goto(`${url}/#/${address}`)
    await app.page.locator(`${screen} :is(input, select, textarea)`).first().waitFor({ state: 'attached' })
    await assertFieldsAreLarge(app, address)
  }
})
