// Tests the layout on phones, at high zoom levels and on large screens, and the choice of theme.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { createSession, chromiumTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const PHONE = { viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true, deviceScaleFactor: 2 }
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

/** Asserts that no control of the top bar or the playback bar is clipped or overlaps another. @param {AppPage} app */
async function assertBarsAreTidy(app) {
  const problems = await app.page
    .locator('header, footer, [role="tablist"]')
    .locator('a, button, input, select')
    .evaluateAll(controls =>
      controls.flatMap((control, i) => {
        const name = control.ariaLabel ?? control.textContent
        const a = control.getBoundingClientRect()
        const overlapped = controls.slice(i + 1).filter(other => {
          const b = other.getBoundingClientRect()
          return a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1
        })
        return [
          ...(control.scrollWidth > control.clientWidth + 1 ? [`${name} is clipped`] : []),
          ...overlapped.map(other => `${name} overlaps ${other.ariaLabel ?? other.textContent}`),
        ]
      }),
    )
  assert.deepEqual(problems, [], `${app.page.viewportSize()?.width} pixels wide`)
}

chromiumTest('on a phone, taps elect a leader and drop a message', async openPage => {
  const app = await openPage(PHONE)
  await app.waitForRole(1, 'follower', 0)
  await assertFitsWindow(app)
  await app.nodeHeader(1).tap()
  await assertFitsWindow(app)
  await app.button('Time out').tap()
  const request = app.messageHandle('RequestVote from N-1 to N-2, pending')
  await request.waitFor()
  const size = await request.boundingBox()
  assert.ok(size && size.width >= 24 && size.height >= 24, 'the handle should be at least 24 pixels in each direction')
  await request.tap()
  await app.button('Drop').tap()
  await app.waitForPending('RequestVote from N-1 to N-3, pending')
  for (const message of ['RequestVote from N-1 to N-3, pending', 'RequestVote reply from N-3 to N-1, pending']) {
    await app.messageHandle(message).tap()
    await app.button('Deliver').tap()
  }
  await app.waitForRole(1, 'leader', 1)
  await assertFitsWindow(app)
})

chromiumTest(
  'at 320 pixels (400% zoom), the controls of the top bar and the playback bar do not overlap',
  async openPage => {
    const app = await openPage({ ...PHONE, viewport: { width: 320, height: 640 } })
    await app.waitForRole(1, 'follower', 0)
    await assertFitsWindow(app)
    await assertBarsAreTidy(app)
  },
)

chromiumTest('a question can be answered at 400% zoom and in forced colors', async (openPage, { url }) => {
  const viewport = { width: 320, height: 256 }
  const app = await openPage({ viewport, forcedColors: 'active' }, `${url}/#/scenario/first-election`)
  await app.advanceToChoices()
  await app.page.getByRole('radio').first().press(' ')
  const focusedOutline = await app.page
    .locator('.answer.picked')
    .evaluate(answer => getComputedStyle(answer).outlineStyle)
  assert.equal(focusedOutline, 'dashed')
  await app.primaryButton.focus()

  const isLabelClipped = await app.primaryButton.evaluate(button => button.scrollWidth > button.clientWidth)
  const outlines = await app.page
    .locator('.answer')
    .evaluateAll(answers => answers.slice(0, 2).map(answer => getComputedStyle(answer).outlineStyle))
  assert.deepEqual({ isLabelClipped, outlines }, { isLabelClipped: false, outlines: ['solid', 'none'] })
})

chromiumTest('on a phone, every tab, panel, dialog and menu opens and fits on the screen', async openPage => {
  const app = await openPage(PHONE)
  await app.elect(1)
  for (const [name, view] of [
    ['Cluster', '#logs'],
    ['Cluster', '#cluster'],
    ['Diagram', '#diagram'],
  ]) {
    await app.page.getByRole('tab', { name }).tap()
    await app.page.getByRole('tabpanel', { name }).locator(view).waitFor()
    await assertFitsWindow(app)
  }
  await assertAccessible(app, 'the playground on a phone')
  for (const open of [
    () => app.inspectNode(1),
    () => app.openPanel('Trace table'),
    () => app.openPanel('Model checker'),
  ]) {
    await open()
    await assertFitsWindow(app)
    await app.button('Close the panel').tap()
    await app.panel.waitFor({ state: 'detached' })
  }
  for (const item of ['Search actions and settings', 'Settings', 'Help', 'Share']) {
    await app.button('Menu').tap()
    await assertFitsWindow(app)
    await app.menuItem(item).tap()
    await app.dialog.waitFor()
    await assertFitsWindow(app)
    await app.page.keyboard.press('Escape')
    await app.dialog.waitFor({ state: 'detached' })
  }
})

chromiumTest('on a phone, the site navigation leads from the playground to a lesson', async openPage => {
  const app = await openPage(PHONE)
  await app.waitForRole(1, 'follower', 0)
  await app.page.getByRole('link', { name: 'Raftplay' }).tap()
  await app.page
    .getByRole('link', { name: /^Learn/ })
    .first()
    .tap()
  await assertFitsWindow(app)
  await app.page.locator('a[href="#/scenario/one-node"]').first().tap()
  await app.waitForStep()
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
  await app.inspectNode(1)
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
    await app.runCommand('Theme: Light')
    assert.ok(brightness(await background()) > 200, 'the chosen theme should apply')
    await app.page.reload()
    await app.waitForRole(1, 'follower', 0)
    assert.ok(brightness(await background()) > 200, 'the chosen theme should survive a reload')
  },
)

chromiumTest('long titles do not clip or displace the top bar’s controls', async (openPage, server) => {
  const long = 'A_name_without_any_place_to_break_it_'.repeat(3)
  const source = `title: ${long}\nsections:\n  - title: ${long}\n    text: ${long}\n    steps:\n      - timeout: N-1\n`
  const app = await openPage({}, await createSession(server, { source }))
  await app.skipAll()
  for (const width of [1440, 1100, 1099, 760, 393]) {
    await app.page.setViewportSize({ width, height: 900 })
    await app.eventually(async () => {
      await assertFitsWindow(app)
      await assertBarsAreTidy(app)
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
