// Checks every screen, panel, menu and dialog with the axe accessibility checker, in both themes, on a laptop and on
// a phone.

import assert from 'node:assert/strict'
import { assertAccessible, assertFitsPhone } from './axe.js'
import { chromiumTest, createSession } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const DEVICES = {
  laptop: { viewport: { width: 1366, height: 657 } },
  phone: { viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true },
}

for (const [device, options] of Object.entries(DEVICES)) {
  /** @param {AppPage} app @param {string} view */
  const check = async (app, view) => {
    await assertAccessible(app, view)
    if (device === 'phone') await assertFitsPhone(app, view)
  }

  /** Checks the open dialog on each of its tabs, and closes it. @param {AppPage} app @param {string} name */
  const checkDialog = async (app, name) => {
    await app.dialog.waitFor()
    await check(app, name)
    for (const tab of await app.dialog.getByRole('tab').all()) {
      if ((await tab.getAttribute('aria-selected')) === 'true') continue
      await tab.click()
      await check(app, `${name}, ${await tab.textContent()}`)
    }
    await app.page.keyboard.press('Escape')
    await app.dialog.waitFor({ state: 'detached' })
    await app.page.waitForFunction(() => document.activeElement !== document.body)
  }

  chromiumTest(
    `Home, Learn, a lesson, a challenge and the editor are accessible on a ${device}`,
    async (openPage, { url }) => {
      const app = await openPage(options, `${url}/#/`)
      const { page } = app
      await app.button('Play the cluster').waitFor()
      await check(app, 'Home')
      await page.goto(`${url}/#/learn`)
      await page.getByRole('link', { name: 'One node, one value' }).first().waitFor()
      await check(app, 'Learn')

      await page.goto(`${url}/#/scenario/stale-leader`)
      await app.waitForStep()
      await check(app, 'the start of a lesson')
      await app.advanceToChoices()
      await check(app, 'a question')
      await page.getByRole('radio', { name: 'Yes, N-5 will store the third copy' }).click()
      await app.primaryButton.click()
      await app.waitForText('Not quite.')
      await app.waitForStep()
      await check(app, 'feedback')

      await page.goto(`${url}/#/scenario/elect-n2`)
      await app.button('Hint 1 of 3').click()
      await app.nodeButton(2).click()
      await app.popover.waitFor()
      await check(app, 'a challenge with a hint and a node’s actions')

      await page.goto(`${url}/#/write`)
      await app.button('YAML').waitFor()
      await check(app, 'the editor’s outline')
      await app.button('YAML').click()
      await check(app, 'the editor’s YAML')
    },
  )

  chromiumTest(`the playground and its popover, menus and panels are accessible on a ${device}`, async openPage => {
    const app = await openPage(options)
    const { page } = app
    await app.waitForRole(1, 'follower', 0)
    await check(app, 'an empty playground')
    await app.chooseNodeAction(1, 'Time out')
    await app.messageHandle('RequestVote from N-1 to N-2, pending').click({ button: 'right' })
    await app.popover.waitFor()
    await check(app, 'a message’s actions')
    await app.button('More actions').click()
    await check(app, 'a message’s menu')
    await app.menuItem('Inspect').click()
    await app.inspector.waitFor()
    await check(app, 'a message in the inspector')
    await app.button('Close the panel').click()
    await app.button('Deliver all').click()
    await app.waitForRole(1, 'leader', 1)
    await app.chooseNodeAction(3, 'Crash')
    for (const tab of await page.getByRole('tab').all()) {
      await tab.click()
      await check(app, `the ${await tab.textContent()} tab`)
    }
    if (device === 'phone') await page.getByRole('tab', { name: 'Diagram' }).click()
    await app.inspectNode(1)
    await check(app, 'a node in the inspector')
    await app.button(/^Why is entry \d+ committed on N-1\?/).click()
    await check(app, 'an explanation')
    await app.openPanel('Trace table')
    await check(app, 'the trace table')
    await app.openPanel('Model checker')
    await check(app, 'the model checker')
    await app.runCommand('Present')
    await app.button('Exit').waitFor()
    await check(app, 'a presentation')
  })

  chromiumTest(`the palette, Settings, Share and the other dialogs are accessible on a ${device}`, async openPage => {
    const app = await openPage(options)
    await app.elect(1)
    await app.page.keyboard.press('Control+k')
    await checkDialog(app, 'the palette')
    await app.page.context().grantPermissions(['clipboard-write'])
    for (const command of ['Open Settings', 'Share a link…', 'Keyboard shortcuts']) {
      await app.runCommand(command)
      await checkDialog(app, command)
    }
    for (const action of ['Send a command…', 'Edit state…']) {
      await app.chooseNodeAction(1, action)
      await checkDialog(app, action)
    }
    await app.chooseNodeAction(1, 'Send heartbeat')
    await app.messageHandle('heartbeat from N-1 to N-2, pending').click({ button: 'right' })
    await app.button('More actions').click()
    await app.menuItem('Delay for a fixed time…').click()
    await checkDialog(app, 'Delay')
    if (device === 'phone') await app.page.getByRole('tab', { name: 'Cluster' }).click()
    await app.button(/^Partition/).click()
    await checkDialog(app, 'Partition')
  })

  chromiumTest(`a counterexample and its violation card are accessible on a ${device}`, async (openPage, server) => {
    const app = await openPage(options, await createSession(server, { config: { rules: { votesOncePerTerm: false } } }))
    await app.waitForRole(1, 'follower', 0)
    await app.openPanel('Model checker')
    await app.button('Run model checker').click()
    await app.button('Show the counterexample').waitFor()
    await check(app, 'a counterexample')
    await app.button('Show the counterexample').click()
    await app.page.getByRole('heading', { name: 'Root cause' }).waitFor()
    await check(app, 'the violation card')
  })
}

chromiumTest('earlier states, new branches and branch comparisons are accessible', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.page.keyboard.press('Home')
  await app.page.keyboard.press('ArrowRight')
  await assertAccessible(app, 'earlier state')
  await app.chooseNodeAction(2, 'Time out')
  await app.waitForRole(2, 'candidate', 1)
  await app.runCommand('Zoom out')
  await app.runCommand('Zoom out')
  await app.button(/^branch /).click()
  await assertAccessible(app, 'a new branch and its menu, zoomed out')
  await app.menuItem('Compare with main').click()
  await app.page.locator('#compared-diagram').getByText('first difference').waitFor()
  await assertAccessible(app, 'side by side')

  // On a busy machine, a view can be in the DOM for a while before it is rendered, so check that state too.
  await app.page.evaluate(disableRendering)
  await app.button('Close the comparison').click()
  await assertAccessible(app, 'cluster, logs and diagram before rendering')
  await app.button(/^branch /).click()
  await app.menuItem('Compare with main').click()
  await app.page.locator('#compared-diagram').waitFor()
  await assertAccessible(app, 'comparison before rendering')
  assert.equal(await app.page.locator('.diagram-header').count(), 0, 'the diagrams should not have been rendered')
})

/** Stops new views from rendering by disabling animation frames and resize notifications. */
function disableRendering() {
  window.requestAnimationFrame = () => 1
  ResizeObserver.prototype.observe = () => {}
}

chromiumTest('at 200% zoom, each new step and screen shows its first line', async (openPage, { url }) => {
  const app = await openPage({ viewport: { width: 683, height: 329 } }, `${url}/#/scenario/first-election`)
  const scrollPosition = () => app.page.locator('header').evaluate(header => header.getBoundingClientRect().top)
  for (const advance of [() => app.primaryButton.press('Enter'), () => app.page.goto(`${url}/#/scenario/elect-n2`)]) {
    await app.waitForStep()
    await app.primaryButton.scrollIntoViewIfNeeded()
    assert.ok((await scrollPosition()) < 0, 'the page should scroll')
    await advance()
    await app.eventually(async () => assert.equal(await scrollPosition(), 0))
  }
})
