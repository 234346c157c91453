// Tests client retries, paused nodes, leader commands and per-node overrides.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

/**
 * Fills in a dialog field and blurs it, which commits the value.
 * @param {AppPage} app
 * @param {string} label
 * @param {string} value
 */
async function fillField(app, label, value) {
  await app.dialog.getByLabel(label).fill(value)
  await app.dialog.getByLabel(label).blur()
}

/**
 * Inspects the client called `name` and returns the text of its request list.
 * @param {AppPage} app
 * @param {string} name
 * @returns {Promise<string>}
 */
async function inspectRequests(app, name) {
  await app.clientHeader(name).click()
  return app.page.locator('rp-client .requests').innerText()
}

chromiumTest('one of two clients retries with the new leader after a crash', async openPage => {
  const app = await openPage()
  await app.startCluster({ Clients: 2 })
  await app.elect(1)
  await app.clientHeader('client').click()
  await app.button('Send a command…').click()
  await app.dialog.getByLabel('Command', { exact: true }).fill('set x 1')
  await app.dialog.getByRole('button', { name: 'Send', exact: true }).click()
  await app.dialog.waitFor({ state: 'detached' })
  await app.button('Deliver all').click()
  await app.waitForPending()
  assert.match(await inspectRequests(app, 'client'), /set x 1\s+x = 1/)

  await app.chooseNodeAction(1, 'Send a command…')
  await app.dialog.getByRole('combobox', { name: 'From' }).selectOption('C-2')
  await app.dialog.getByLabel('Command', { exact: true }).fill('add x 4')
  await app.dialog.getByRole('button', { name: 'Send', exact: true }).click()
  await app.dialog.waitFor({ state: 'detached' })
  // With the command in its log, N-3 could deny N-2 its vote.
  await app.chooseMessageAction('AppendEntries from N-1 to N-3, pending', 'Drop')
  await app.chooseNodeAction(1, 'Crash')
  await app.elect(2)
  assert.match(await inspectRequests(app, 'C-2'), /add x 4\s+waiting for N-1/)

  await app.clientHeader('C-2').press('r')
  await app.menuItem('to N-2').click()
  await app.button('Deliver all').click()
  await app.waitForPending()
  await app.page.locator('rp-client .requests').getByText('x = ').waitFor()
  await assertAccessible(app, 'client panel')
  await app.button('More actions').click()
  await assertAccessible(app, 'client menu')
  assert.equal(
    await app.menuItem('Abandon').getAttribute('aria-disabled'),
    'true',
    'a completed request cannot be abandoned',
  )
})

chromiumTest('a client that abandons a request ignores the late response', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.sendCommand(1, 'set x 1')
  await app.clientHeader('client').press('x')
  await inspectRequests(app, 'client')
  await app.page.locator('rp-client .requests').getByText('abandoned').waitFor()
  await app.button('Deliver all').click()
  await app.waitForPending()
  assert.match(await inspectRequests(app, 'client'), /set x 1\s+abandoned/)
})

chromiumTest('messages to a paused node stay pending until it resumes', async openPage => {
  const app = await openPage()
  await app.nodeHeader(2).press('p')
  await app.diagram.getByRole('button', { name: 'N-2, follower, term 0, paused', exact: true }).waitFor()
  await app.chooseNodeAction(1, 'Time out')
  const request = 'RequestVote from N-1 to N-2, pending'
  await app.button('Deliver all').click()
  await app.waitForRole(1, 'leader', 1)
  await app.eventually(async () => assert.ok((await app.pendingMessages()).includes(request)))
  await app.messageHandle(request).click()
  await app.popover.getByRole('button', { name: 'Deliver', disabled: true }).waitFor()
  await assertAccessible(app, 'actions of a message to a paused node')
  assert.match(await app.popover.innerText(), /N-2 is paused; resume it first/)
  await app.page.keyboard.press('Escape')
  await app.chooseNodeAction(2, 'Resume')
  await app.button('Deliver all').click()
  await app.waitForRole(2, 'follower', 1)
  await app.waitForPending()
})

chromiumTest('a leader sends a heartbeat to a single follower and steps down', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.chooseNodeAction(1, 'Send heartbeat to', 'N-3')
  await app.waitForPending('heartbeat from N-1 to N-3, pending')
  await app.nodeHeader(1).press('d')
  await app.waitForRole(1, 'follower', 1)
})

chromiumTest('the inspector shows a leader’s state and followers, and works by keyboard', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.sendCommand(1, 'set x 1')
  await app.messageHandle('AppendEntries from N-1 to N-2, pending').click()
  await app.messageHandle('AppendEntries reply from N-2 to N-1, pending').waitFor()
  await app.nodeHeader(1).press('Enter')
  await app.button('Inspect').press('Enter')
  await app.inspector.getByRole('heading', { name: 'N-1 Leader of term 1' }).waitFor()
  const text = await app.inspector.innerText()
  assert.match(text, /currentTerm\s+1\s+votedFor\s+N-1\s+commitIndex\s+1\s+lastApplied\s+1\s/)
  assert.match(text, /matchIndex\s+N-2\s+\d\s+1\s+N-3\s+\d\s+1\s+N-2 has acknowledged entry 2, but N-1 won’t know/)
  await app.page.getByRole('gridcell', { name: /^N-1, entry 2, term 1, set x 1, not committed/ }).waitFor()
  await assertAccessible(app, 'inspector')
  await app.page.locator('#panel:focus-within').waitFor()
  await app.tabTo(app.button('Send heartbeat'))
  await app.page.keyboard.press('Tab')
  await app.page.keyboard.press('Enter')
  await app.waitForRole(1, 'down', 1)
  assert.ok(await app.isFocused(app.button('Restart')))
  await app.page.keyboard.press('Escape')
  await app.inspector.waitFor({ state: 'detached' })
  assert.ok(await app.isFocused(app.nodeHeader(1)))
})

chromiumTest('an open menu follows the state, and does not cover its node', async openPage => {
  const app = await openPage({ viewport: { width: 1366, height: 500 } })
  const node = app.page.locator('rp-cluster [data-node="1"]')
  await node.press('m')
  await app.menuItem('Crash').waitFor()
  const [a, b] = [await node.boundingBox(), await app.page.getByRole('menu').boundingBox()]
  assert.ok(a && b)
  assert.ok(a.x >= b.x + b.width || b.x >= a.x + a.width || a.y >= b.y + b.height || b.y >= a.y + a.height)
  const other = await app.openSecondTab()
  await other.elect(1)
  await app.menuItem('Time out').and(app.page.locator('[aria-disabled]')).waitFor()
  await app.menuItem('Transfer leadership to').click()
  await app.menuItem('N-2').waitFor()
  await other.chooseNodeAction(1, 'Crash')
  await app.menuItem('Restart').click()
  await app.waitForRole(1, 'follower', 1)
})

chromiumTest('the command dialog selects its suggestion and addresses the current leader', async openPage => {
  const app = await openPage()
  await app.clientHeader('client').press('c')
  await app.dialog.waitFor()
  await (await app.openSecondTab()).elect(2)
  await app.dialog.getByRole('option', { name: 'N-2 (leader)', selected: true }).waitFor({ state: 'attached' })
  await app.page.keyboard.type('set y 2')
  await assertAccessible(app, 'command dialog')
  await app.page.keyboard.press('Enter')
  await app.page.getByRole('gridcell', { name: /^N-2, entry 2, term 1, set y 2, not committed/ }).waitFor()
})

chromiumTest('per-node overrides can be set, viewed and removed', async openPage => {
  const app = await openPage()
  await app.chooseNodeAction(2, 'Override settings…')
  await fillField(app, 'Clock speed (%)', '50')
  const findPreVoteRule = async () => {
    await app.dialog.getByRole('searchbox', { name: 'Search rules' }).fill('pre-vote')
    return app.dialog.getByLabel('Hold a pre-vote before an election', { exact: true })
  }
  await (await findPreVoteRule()).check()
  await assertAccessible(app, 'override dialog')
  await app.dialog.getByRole('button', { name: 'Apply' }).click()
  const header = app.diagram.getByRole('button', { name: 'N-2, follower, term 0, has overrides' })
  await header.waitFor()
  await app.chooseNodeAction(2, 'Inspect')
  await app.waitForText('Overrides: “Hold a pre-vote before an election” on, clock speed 50%.')

  await app.nodeHeader(2).press('s')
  assert.equal(await app.dialog.getByLabel('Clock speed (%)').inputValue(), '50.0')
  assert.ok(await (await findPreVoteRule()).isChecked())
  await app.dialog.getByRole('button', { name: 'Remove all overrides' }).click()
  await app.dialog.getByRole('button', { name: 'Apply' }).click()
  await app.waitForRole(2, 'follower', 0)
})

chromiumTest('a new cluster can start with per-node overrides', async openPage => {
  const app = await openPage()
  await app.openNewClusterSettings()
  await app.dialog.getByText('Per-node overrides').click()
  await app.dialog.getByRole('combobox', { name: 'Node', exact: true }).selectOption('N-3')
  await fillField(app, 'Clock speed (%)', '200')
  await app.dialog.locator('summary', { hasText: /Per-node overrides\s*N-3/ }).waitFor()
  await assertAccessible(app, 'new cluster with per-node overrides')
  await app.dialog.getByRole('button', { name: 'Start', exact: true }).click()
  // The new cluster plays, so N-3 soon leaves term 0.
  await app.button('Pause').click()
  await app.waitForIdle()
  await app.page.keyboard.press('Home')
  await app.diagram.getByRole('button', { name: 'N-3, follower, term 0, has overrides' }).waitFor()
})
