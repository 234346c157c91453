// Tests client retries, paused nodes, leader commands and per-node overrides.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest } from './harness.js'

/** @typedef {import('./app-page.js').AppPage} AppPage */

/**
 * Starts a new cluster from the New cluster dialog.
 * @param {AppPage} app
 * @param {Record<string, string>} fields  field values, keyed by label
 */
async function startCluster(app, fields) {
  await app.button('New…').click()
  await app.dialog.getByText('Timers, network, clients and disks').click()
  for (const [label, value] of Object.entries(fields)) await app.dialog.getByLabel(label, { exact: true }).fill(value)
  await app.dialog.getByRole('button', { name: 'Start' }).click()
  await app.dialog.waitFor({ state: 'detached' })
  await app.waitForRole(1, 'follower', 0)
}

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
  await app.menuItem('Inspect').click()
  return app.page.locator('rp-client .requests').innerText()
}

chromiumTest('one of two clients retries with the new leader after a crash', async openPage => {
  const app = await openPage()
  await startCluster(app, { Clients: '2' })
  await app.elect(1)
  await app.clientHeader('client').click()
  await app.menuItem('Send command…').click()
  await app.dialog.getByLabel('Command').fill('set x 1')
  await app.dialog.getByRole('button', { name: 'Send', exact: true }).click()
  await app.dialog.waitFor({ state: 'detached' })
  await app.button('Deliver all').click()
  await app.waitForPending()
  assert.match(await inspectRequests(app, 'client'), /set x 1\s+x = 1/)

  await app.chooseNodeAction(1, 'Send a command…')
  await app.dialog.getByRole('combobox', { name: 'Client' }).selectOption('C-2')
  await app.dialog.getByLabel('Command').fill('add x 4')
  await app.dialog.getByRole('button', { name: 'Send', exact: true }).click()
  await app.dialog.waitFor({ state: 'detached' })
  await app.chooseNodeAction(1, 'Crash')
  await app.elect(2)
  assert.match(await inspectRequests(app, 'C-2'), /add x 4\s+waiting for N-1/)

  await app.clientHeader('C-2').press('r')
  await app.menuItem('to N-2').click()
  await app.button('Deliver all').click()
  await app.waitForPending()
  await app.page.locator('rp-client .requests').getByText('x = ').waitFor()
  await assertAccessible(app, 'client panel')
  await app.clientHeader('C-2').click()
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
  const request = 'vote request from N-1 to N-2, pending'
  await app.button('Deliver all').click()
  await app.waitForRole(1, 'leader', 1)
  await app.eventually(async () => assert.ok((await app.pendingMessages()).includes(request)))
  await app.messageHandle(request).click()
  await app.page.getByRole('menu', { name: request }).waitFor()
  await assertAccessible(app, 'menu of a message to a paused node')
  assert.match((await app.menuItem('Deliver').innerText()) ?? '', /N-2 is paused; resume it first/)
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

chromiumTest('per-node overrides can be set, viewed and removed', async openPage => {
  const app = await openPage()
  await app.chooseNodeAction(2, 'Override settings…')
  await fillField(app, 'Clock speed (%)', '50')
  await app.dialog.getByLabel('Override a rule for this node').selectOption('preVote')
  await assertAccessible(app, 'override dialog')
  await app.dialog.getByRole('button', { name: 'Apply' }).click()
  const header = app.diagram.getByRole('button', { name: 'N-2, follower, term 0, custom settings' })
  await header.waitFor()
  await app.waitForText('Custom settings: preVote on, clock speed 50%.')

  await app.nodeHeader(2).press('s')
  assert.equal(await app.dialog.getByLabel('Clock speed (%)').inputValue(), '50.0')
  await app.dialog.getByRole('list', { name: 'Rule overrides' }).getByText('pre vote', { exact: true }).waitFor()
  await app.dialog.getByRole('button', { name: 'Remove all overrides' }).click()
  await app.dialog.getByRole('button', { name: 'Apply' }).click()
  await app.waitForRole(2, 'follower', 0)
})

chromiumTest('a new cluster can start with per-node overrides', async openPage => {
  const app = await openPage()
  await app.button('New…').click()
  await app.dialog.getByText('Per-node overrides').click()
  await app.dialog.getByRole('combobox', { name: 'Node', exact: true }).selectOption('N-3')
  await fillField(app, 'Clock speed (%)', '200')
  await app.dialog.getByText('Per-node overrides: N-3').waitFor()
  await assertAccessible(app, 'new cluster with per-node overrides')
  await app.dialog.getByRole('button', { name: 'Start' }).click()
  await app.diagram.getByRole('button', { name: 'N-3, follower, term 0, custom settings' }).waitFor()
})
