// Checks the main views, menus and dialogs with the axe accessibility checker, in both themes.

import assert from 'node:assert/strict'
import { assertDialogAccessible, assertAccessible } from './axe.js'
import { chromiumTest } from './harness.js'

chromiumTest('a live cluster and its menus, panels and dialogs are accessible', async openPage => {
  const app = await openPage()
  await app.waitForRole(1, 'follower', 0)
  await assertAccessible(app, 'first visit')

  await app.nodeHeader(1).click()
  await assertAccessible(app, 'node menu')
  const focused = await app.menuItem('Time out').evaluate(item => {
    ;/** @type {HTMLElement} */ (item).click()
    return /** @type {HTMLElement} */ (document.activeElement).dataset.node
  })
  assert.equal(focused, '1', 'focus should return to the node as soon as its menu closes')
  await app.messageHandle('vote request from N-1 to N-2, pending').click({ button: 'right' })
  await assertAccessible(app, 'message menu')
  await app.menuItem('Duplicate').click()
  await app.messageHandle('vote request from N-1 to N-2, pending').click()
  await assertAccessible(app, 'election in progress')
  await app.button('Deliver all').click()
  await app.waitForRole(1, 'leader', 1)
  await app.sendCommand(1, 'set x 1')
  await app.button('Deliver all').click()
  await app.waitForPending()
  await app.chooseNodeAction(3, 'Crash')
  await app.chooseNodeAction(2, 'Edit state…')
  await assertAccessible(app, 'edit')
  await app.dialog.getByLabel(/^currentTerm/).fill('4')
  await app.dialog.getByRole('button', { name: 'Apply' }).click()
  await app.waitForRole(2, 'follower', 4)

  await app.chooseNodeAction(1, 'Inspect')
  await app.button(/^Why did N-1 commit entry \d+\?/).click()
  await assertAccessible(app, 'node panel with an explanation')
  await app.button('Close the explanation').click()
  await app.chooseNodeAction(1, 'Send heartbeat')
  await app.messageHandle('heartbeat from N-1 to N-2, pending').press('i')
  await app.page.getByRole('heading', { name: 'AppendEntries' }).waitFor()
  await assertAccessible(app, 'message panel')
  for (const panel of ['Table', 'Rules']) {
    await app.openPanel(panel)
    await assertAccessible(app, `${panel} panel`)
  }

  const { keyboard } = app.page
  await assertDialogAccessible(app, 'new cluster', () => app.button('New…').click())
  await assertDialogAccessible(app, 'help', () => keyboard.press('?'))
  await assertDialogAccessible(app, 'network', () => app.button(/^Network/).click())
  await assertDialogAccessible(app, 'command', () => app.chooseNodeAction(1, 'Send a command…'))
  await assertDialogAccessible(app, 'delay', () => app.messageHandle('heartbeat from N-1 to N-2, pending').press('l'))
  for (const menu of [/^branch /, 'Export', 'Theme: auto']) {
    await app.button(menu).click()
    await app.page.getByRole('menu').waitFor()
    await assertAccessible(app, `menu ${menu}`)
    await keyboard.press('Escape')
  }
})

chromiumTest('earlier states, new branches and branch comparisons are accessible', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.page.keyboard.press('Home')
  await app.page.keyboard.press('ArrowRight')
  await assertAccessible(app, 'earlier state')
  await app.chooseNodeAction(2, 'Time out')
  await app.waitForRole(2, 'candidate', 1)
  await assertAccessible(app, 'a new branch')
  await app.button(/^branch /).click()
  await app.menuItem('Compare with main').click()
  await app.page.locator('#compared-diagram').getByText('first difference').waitFor()
  await assertAccessible(app, 'side by side')

  // On a busy machine, a view can be in the DOM for a while before it is rendered, so check that state too.
  await app.button('Close').click()
  await app.page.evaluate(disableRendering)
  await app.button('Cluster').click()
  await app.button('Both').click()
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

chromiumTest('the catalog and a scenario are accessible', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/gallery`)
  await app.button('Leader election').waitFor()
  await assertAccessible(app, 'catalog')
  await app.button('Leader election').click()
  await app.button('Skip section').waitFor()
  await assertAccessible(app, 'a scenario at its start')
  await app.skipAll()
  await assertAccessible(app, 'a scenario at its end')
  await app.runCommand('Zoom out')
  await app.runCommand('Zoom out')
  await assertAccessible(app, 'zoomed out')
})

chromiumTest('the phone layout and its sheets and menus are accessible', async openPage => {
  const app = await openPage({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  await app.elect(1)
  await assertAccessible(app, 'phone')
  for (const name of ['Node', 'Message', 'Table', 'Rules']) {
    await app.page.getByRole('tab', { name }).tap()
    await app.page.getByRole('tabpanel', { name }).waitFor()
    await assertAccessible(app, `sheet ${name}`)
    await app.button('Close the panel').tap()
  }
  await app.button('More').tap()
  await assertAccessible(app, 'menu')
})
