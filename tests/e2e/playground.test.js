// Tests the playground's first action, caption, hints and notifications, and the number of controls on each screen.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, crossBrowserTest } from './harness.js'

/** @import { Locator } from 'playwright-core' */
/** @import { AppPage } from './app-page.js' */

const LAPTOP = { viewport: { width: 1366, height: 657 } }
const PHONE = { viewport: { width: 393, height: 659 } }

/** Asserts that at most `limit` controls are visible, not counting nodes, messages and log cells. @param {AppPage} app @param {number} limit */
async function assertControlCount(app, limit) {
  const names = await app.page
    .locator('a[href], button, input, select, textarea, summary, [role="button"]')
    .evaluateAll(controls =>
      controls
        .filter(control => {
          const { width, top, bottom } = control.getBoundingClientRect()
          const isVisible =
            control.checkVisibility({ opacityProperty: true }) && width > 0 && bottom > 0 && top < innerHeight
          return isVisible && !control.closest('[data-node], [data-message], .diagram-history, [role="grid"]')
        })
        .map(control => control.ariaLabel ?? control.textContent),
    )
  assert.ok(names.length > 3 && names.length <= limit, `${names.length} controls: ${names.join(', ')}`)
}

/** Asserts that `upper` ends where `lower` begins, or above it. @param {Locator} upper @param {Locator} lower */
async function assertAbove(upper, lower) {
  const [a, b] = [await upper.boundingBox(), await lower.boundingBox()]
  assert.ok(a && b && a.y + a.height <= b.y + 1, `${upper} should not cover ${lower}`)
}

chromiumTest('the home page has at most 12 controls, a lesson 10 and the playground 20', async (openPage, { url }) => {
  const app = await openPage(LAPTOP, `${url}/#/`)
  await app.button('Play the cluster').waitFor()
  await assertControlCount(app, 12)

  await app.page.goto(`${url}/#/scenario/stale-leader`)
  await app.waitForStep()
  while (!(await app.page.getByRole('radio').first().isVisible())) {
    await assertControlCount(app, 10)
    await app.leaveStep()
    await app.skipCaptions()
  }
  await assertControlCount(app, 10)

  await app.page.goto(`${url}/#/playground`)
  await app.elect(1)
  await app.sendCommand(1, 'set x 1')
  await app.messageHandle('AppendEntries from N-1 to N-2, pending').waitFor()
  await assertControlCount(app, 20)
  await app.messageHandle('AppendEntries from N-1 to N-2, pending').hover()
  await app.button('Drop').waitFor()
  await assertControlCount(app, 24) // A message's popover adds four controls while the user points at it.
})

crossBrowserTest(
  'an empty playground offers to start an election, and then suggests the next action',
  async openPage => {
    const app = await openPage(LAPTOP)
    const firstAction = app.button('Time out N-1 to start an election')
    await firstAction.waitFor()
    await assertAccessible(app, 'an empty playground')
    assert.match(await app.page.locator('rp-caption').innerText(), /^All 3 nodes start as followers\./)
    await firstAction.press('Enter')
    await app.waitForText('Click a message to deliver it')
    assert.equal(await firstAction.count(), 0)
    await app.eventually(async () => assert.ok(await app.isFocused(app.button('Deliver all'))))
    await app.page.keyboard.press('Enter')
    await app.waitForRole(1, 'leader', 1)
  },
)

chromiumTest('Play elects a leader in an empty playground', async openPage => {
  const app = await openPage()
  await app.page.getByLabel('Playback speed').selectOption({ label: '20×' })
  await app.button('Play').click()
  await app.diagram.getByRole('button', { name: /, leader, term \d+$/ }).waitFor()
})

chromiumTest('neither a notification nor the explanation of a stall covers the run', async openPage => {
  for (const size of [LAPTOP, PHONE]) {
    const app = await openPage(size)
    await app.elect(1)
    for (const node of [2, 3]) await app.chooseNodeAction(node, 'Crash')
    await app.button('Restart N-2').waitFor()
    await assertAbove(app.diagram, app.page.locator('rp-hint'))
    for (const key of ['t', 'h']) await app.nodeHeader(2).press(key)
    await app.waitForAlert(/^Send heartbeat: /)
    await assertAbove(app.page.locator('.toast'), app.diagram)
  }
})

/**
 * Shows a toast, and returns the controls that it covers and whether the page moved down for it. It measures in the same
 * task, because the toast disappears after a few seconds.
 * @param {AppPage} app
 * @param {string} text
 */
const showToast = (app, text) =>
  app.page.locator('rp-screen').evaluate((screen, text) => {
    const { app } = /** @type {import('../../static/js/components/component.js').Component} */ (screen)
    app.showToast(text)
    app.store.flush()
    const toast = /** @type {Element} */ (document.querySelector('.toast.transient')).getBoundingClientRect()
    const controls = (document.querySelector('dialog:modal') ?? screen).querySelectorAll(
      'header :is(a, button, .story-chip[aria-current]), .dialog-header button',
    )
    const covered = [...controls].filter(control => {
      const { left, top, right } = control.getBoundingClientRect()
      return top < toast.bottom && Math.max(left, toast.left) < Math.min(right, toast.right)
    })
    const hasMoved = screen.getBoundingClientRect().top > 0
    app.store.set({ toasts: [] })
    app.store.flush()
    return { covered: covered.map(control => control.outerHTML), hasMoved }
  }, text)

chromiumTest('a toast covers no control, and moves the page only if it must', async openPage => {
  const long = 'This notification is long enough to need more than one line on any screen. '.repeat(2)
  const laptop = await openPage(LAPTOP)
  await laptop.elect(1)
  for (const node of [2, 3]) await laptop.chooseNodeAction(node, 'Crash')
  await laptop.button('Restart N-2').waitFor()
  assert.deepEqual(await showToast(laptop, 'Done'), { covered: [], hasMoved: false })
  assert.deepEqual((await showToast(laptop, long)).covered, [])

  const phone = await openPage(PHONE)
  await phone.waitForRole(1, 'follower', 0)
  assert.deepEqual(await showToast(phone, 'Done'), { covered: [], hasMoved: true })
  assert.equal((await phone.page.locator('rp-screen').boundingBox())?.y, 0, 'the page should move back')
  await phone.openSettings('Rules')
  assert.deepEqual(await showToast(phone, long), { covered: [], hasMoved: true })
})

/**
 * Counts how often the page measures the toast during ten frames in which only the drawing of the run changes.
 * @param {AppPage} app
 */
const countToastMeasurements = app =>
  app.page.locator('.toast.transient').evaluate(async toast => {
    const nextFrame = () => new Promise(requestAnimationFrame)
    await Promise.all(document.getAnimations().map(animation => animation.finished))
    for (let frame = 0; frame < 3; frame++) await nextFrame()

    let count = 0
    const { offsetWidth } = /** @type {HTMLElement} */ (toast)
    Object.defineProperty(toast, 'offsetWidth', { configurable: true, get: () => (count++, offsetWidth) })
    for (let frame = 0; frame < 10; frame++) {
      for (const part of document.querySelectorAll('.diagram-svg, rp-cluster, .position'))
        part.toggleAttribute('data-test')
      await nextFrame()
    }
    Reflect.deleteProperty(toast, 'offsetWidth')
    return count
  })

chromiumTest('a toast is placed again only when the top of the page changes', async openPage => {
  const app = await openPage(LAPTOP)
  await app.elect(1)
  // Unlike `showToast`, the store starts no timer that removes the toast.
  await app.page.locator('rp-screen').evaluate(screen => {
    const { store } = /** @type {import('../../static/js/components/component.js').Component} */ (screen).app
    store.set({ toasts: [{ id: 0, text: 'Done', tone: 'plain' }] })
  })
  const toast = app.page.locator('.toast.transient')
  assert.equal(await countToastMeasurements(app), 0)

  await toast.evaluate(element => {
    const button = Object.assign(document.createElement('button'), { id: 'late' })
    button.style.cssText = `position: fixed; top: 8px; left: ${element.getBoundingClientRect().left}px; height: 20px`
    document.querySelector('.header-start')?.append(button)
  })
  await app.eventually(async () => {
    const [box, button] = [await toast.boundingBox(), await app.page.locator('#late').boundingBox()]
    assert.ok(box && button && (box.x >= button.x + button.width || box.x + box.width <= button.x))
  })

  // Both widths leave no gap in the top bar, so the toast is centered in its own row.
  for (const width of [393, 340]) {
    await app.page.setViewportSize({ width, height: 659 })
    await app.eventually(async () => {
      const box = await toast.boundingBox()
      assert.ok(box && Math.abs(box.x + box.width / 2 - width / 2) <= 1, `the toast should be centered in ${width} px`)
    })
  }
})

chromiumTest('the focus moves into a panel that replaces the overview, and returns when it closes', async openPage => {
  const app = await openPage()
  await app.button('Add node').focus()
  await app.runCommand('Open the model checker')
  await app.page.locator('#panel:focus-within').waitFor()
  await app.button('Close the panel').press('Enter')
  await app.eventually(async () => assert.ok(await app.isFocused(app.button('Add node'))))
})

chromiumTest('links with a view parameter open that view', async (openPage, { url }) => {
  const wide = await openPage(LAPTOP, `${url}/#/new?view=cluster`)
  await wide.page.locator('#cluster:not([compact])').waitFor()
  await wide.button('Show the diagram and the cluster').click()
  await wide.waitForRole(1, 'follower', 0)

  const phone = await openPage(PHONE, `${url}/#/new?view=cluster`)
  await phone.page.getByRole('tab', { name: 'Cluster', selected: true }).press('ArrowLeft')
  await phone.waitForRole(1, 'follower', 0)
})

chromiumTest('the logs of nine partitioned nodes fit on a laptop', async openPage => {
  const app = await openPage(LAPTOP)
  await app.button(/^New/).click()
  await app.button('More nodes').click({ clickCount: 6 })
  await app.page.getByRole('radio', { name: 'Isolated leader' }).click()
  await app.page.getByRole('button', { name: 'Start', exact: true }).click()
  await app.button('Edit network').waitFor()
  const lastRow = app.page.locator('.side-column rp-logs tr', { hasText: 'N-9' })
  await lastRow.waitFor()
  await assertAbove(lastRow, app.page.locator('.playback-bar'))
})
