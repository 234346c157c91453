// Tests the layout on phones, at high zoom levels and on large screens, and the choice of theme.

import assert from 'node:assert/strict'
import { createSession, chromiumTest } from './harness.js'

/** @typedef {import('./app-page.js').AppPage} AppPage */

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, deviceScaleFactor: 2 }
/** A 1280 by 800 window at 200% zoom, which halves its size in CSS pixels and doubles the pixel density. */
const ZOOMED = { viewport: { width: 640, height: 400 }, deviceScaleFactor: 2 }

/**
 * Asserts that the page does not scroll horizontally and that no control extends past the sides of the window.
 * @param {AppPage} app
 */
async function assertFitsWindow(app) {
  const { wider: overflow, outside } = await app.page.evaluate(() => ({
    wider: document.documentElement.scrollWidth - innerWidth,
    outside: [...document.querySelectorAll('button, a, input, select, summary')]
      .filter(control => {
        const { left, right, width } = control.getBoundingClientRect()
        const scrolls = control.closest('.tabs, .table-scroll, .cells, .skip-link')
        return width > 0 && !scrolls && (left < -1 || right > innerWidth + 1)
      })
      .map(control => control.getAttribute('aria-label') || control.textContent),
  }))
  assert.ok(overflow <= 0, `the page is ${overflow} pixels too wide`)
  assert.deepEqual(outside, [])
}

/** Touches and holds `target` until a menu opens. @param {AppPage} app @param {import('./app-page.js').Locator} target */
async function longPress(app, target) {
  const box = await target.boundingBox()
  assert.ok(box)
  const touch = await app.page.context().newCDPSession(app.page)
  const point = { x: box.x + box.width / 2, y: box.y + box.height / 2 }
  await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [point] })
  await app.page.getByRole('menu').waitFor()
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
}

chromiumTest('on a phone, taps elect a leader and a long press drops a message', async openPage => {
  const app = await openPage(PHONE)
  await app.waitForRole(1, 'follower', 0)
  await assertFitsWindow(app)
  await app.nodeHeader(1).tap()
  await assertFitsWindow(app)
  await app.menuItem('Time out').tap()
  const request = app.messageHandle('vote request from N-1 to N-2, pending')
  await request.waitFor()
  const size = await request.boundingBox()
  assert.ok(size && size.width >= 24 && size.height >= 24, 'the handle should be at least 24 pixels in each direction')
  await longPress(app, request)
  assert.equal(await app.menuItem('Drop').isVisible(), true)
  await app.menuItem('Drop').tap()
  await app.waitForPending('vote request from N-1 to N-3, pending')
  await app.messageHandle('vote request from N-1 to N-3, pending').tap()
  await app.messageHandle('vote reply from N-3 to N-1, pending').tap()
  await app.waitForRole(1, 'leader', 1)
  await assertFitsWindow(app)
})

chromiumTest('at 320 pixels (400% zoom), the playback labels fit in their buttons', async openPage => {
  const app = await openPage({ ...PHONE, viewport: { width: 320, height: 640 } })
  await app.waitForRole(1, 'follower', 0)
  await assertFitsWindow(app)
  for (const name of ['Play', 'Deliver all']) {
    const { has: available, needs: needed } = await app
      .button(name)
      .evaluate(button => ({ has: button.clientWidth, needs: button.scrollWidth }))
    assert.ok(needed <= available, `${name} needs ${needed} pixels but has ${available}`)
  }
})

chromiumTest('on a phone, every panel, dialog and menu opens and fits on the screen', async openPage => {
  const app = await openPage(PHONE)
  await app.elect(1)
  for (const name of ['Node', 'Message', 'Table', 'Rules']) {
    await app.page.getByRole('tab', { name }).tap()
    await app.page.getByRole('tabpanel', { name }).waitFor()
    await assertFitsWindow(app)
    await app.button('Close the panel').tap()
    await app.page.getByRole('tabpanel').waitFor({ state: 'detached' })
  }
  for (const item of ['New…', 'Network…', 'Help and shortcuts']) {
    await app.button('More').tap()
    await assertFitsWindow(app)
    await app.menuItem(item).tap()
    await app.dialog.waitFor()
    await assertFitsWindow(app)
    await app.dialog.getByRole('button', { name: 'Close', exact: true }).tap()
    await app.dialog.waitFor({ state: 'detached' })
  }
  await app.page.getByLabel('Playback settings').tap()
  await app.page.getByLabel('Delivery order').selectOption('drain')
  await assertFitsWindow(app)
})

chromiumTest('on a phone, the catalog opens a scenario whose text is in a sheet', async openPage => {
  const app = await openPage(PHONE)
  await app.waitForRole(1, 'follower', 0)
  await app.button('More').tap()
  await app.menuItem('Catalog').tap()
  await app.button('Leader election').tap()
  await app.page.getByRole('tab', { name: 'Scenario' }).waitFor()
  await app.page.getByRole('tab', { name: 'Scenario' }).tap()
  await app.button('Skip section').tap()
  await assertFitsWindow(app)
})

chromiumTest('at 200% zoom, no control is cut off', async openPage => {
  const app = await openPage(ZOOMED)
  await app.waitForRole(1, 'follower', 0)
  const box = await app.button('Play').boundingBox()
  assert.ok(box && box.y + box.height <= ZOOMED.viewport.height, 'Play should be visible without scrolling')
  await assertFitsWindow(app)
  await app.elect(1)
  await assertFitsWindow(app)
  await app.page.getByRole('tab', { name: 'Node' }).click()
  await app.page.getByRole('tabpanel', { name: 'Node' }).waitFor()
  await assertFitsWindow(app)
})

chromiumTest(
  'the theme follows the system setting until the user chooses one, and the choice persists',
  async openPage => {
    const app = await openPage({ colorScheme: 'dark' })
    const background = () => app.page.evaluate(() => getComputedStyle(document.body).backgroundColor)
    /** @param {string} color */
    const brightness = color => Math.max(...(color.match(/\d+/g) ?? []).map(Number))
    await app.waitForRole(1, 'follower', 0)
    assert.ok(brightness(await background()) < 100, 'the theme should follow the system')
    await app.button('Theme: auto').click()
    await app.menuItem('Light').click()
    await app.button('Theme: light').waitFor()
    assert.ok(brightness(await background()) > 200, 'the chosen theme should apply')
    await app.page.reload()
    await app.button('Theme: light').waitFor()
    assert.ok(brightness(await background()) > 200, 'the chosen theme should survive a reload')
  },
)

chromiumTest('long titles do not clip buttons or overflow their panels', async (openPage, server) => {
  const long = 'A_name_without_any_place_to_break_it_'.repeat(3)
  const source = `title: ${long}\nsections:\n  - title: ${long}\n    text: ${long}\n    steps:\n      - timeout: N-1\n`
  const app = await openPage({}, await createSession(server, { source }))
  await app.skipAll()
  for (const width of [1440, 1180, 760, 390]) {
    await app.page.setViewportSize({ width, height: 900 })
    await app.eventually(async () => {
      await assertFitsWindow(app)
      const clipped = await app.page.evaluate(() =>
        [...document.querySelectorAll('.topbar .btn, .left-pane-body')]
          .filter(element => element.scrollWidth > element.clientWidth + 1)
          .map(element => element.textContent),
      )
      assert.deepEqual(clipped, [], `${width} pixels wide`)
    })
  }
})

chromiumTest('the now line stays visible when the window gets shorter', async openPage => {
  const app = await openPage()
  await app.elect(1)
  for (const height of [500, 900, 420]) {
    await app.page.setViewportSize({ width: 1440, height })
    await app.eventually(async () => {
      const [now, scroll] = [
        await app.diagram.locator('.diagram-now').boundingBox(),
        await app.diagram.locator('.diagram-scroll').boundingBox(),
      ]
      assert.ok(now && scroll && now.y + now.height < scroll.y + scroll.height, `${height} pixels high`)
    })
  }
})

chromiumTest('the skip link stays off screen in presentation mode on a large display', async openPage => {
  const app = await openPage({ viewport: { width: 2560, height: 1440 } })
  await app.elect(1)
  await app.page.keyboard.press('p')
  await app.page.locator('.presentation-bar').waitFor()
  await app.eventually(async () => {
    const { y, height } =
      (await app.page.locator('.skip-link').boundingBox()) ?? assert.fail('the skip link is missing')
    assert.ok(height > 60 && y + height <= 0, `${y + height} pixels of the skip link are visible`)
  })
})
