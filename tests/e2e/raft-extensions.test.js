// Tests features beyond elections and log replication: membership changes, snapshots, client sessions, leadership
// transfer, disk latency and the client history.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { createSession, chromiumTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

/** Waits for a node header with exactly this accessible name. @param {AppPage} app @param {string} name */
const waitForHeader = (app, name) => app.diagram.getByRole('button', { name, exact: true }).waitFor()

/**
 * Requests a membership change by choosing `items` from a node's "Change members" menu.
 * @param {AppPage} app
 * @param {...string} items
 */
async function changeMembership(app, ...items) {
  await app.chooseNodeAction(1, 'Change members', ...items)
}

chromiumTest('a node is added from the menu, catches up, becomes a voter, and is removed again', async openPage => {
  const app = await openPage()
  await app.elect(1)
  const { of: before } = await app.position()
  await changeMembership(app, 'Add N-4')
  await waitForHeader(app, 'N-4, catching up, term 0')
  await app.messageHandle('AppendEntries from N-1 to N-4, pending').click()
  await app.messageHandle('AppendEntries reply from N-4 to N-1, pending').click()
  await waitForHeader(app, 'N-4, follower, term 1')
  await app.inspectNode(1)
  const panel = app.inspector
  await panel.getByText('old voters').waitFor()
  assert.match(
    await panel.innerText(),
    /Entry 2, not committed yet\s+old voters[^]+1 of 3, needs 1 more[^]+new voters[^]+1 of 4, needs 2 more/,
  )
  await assertAccessible(app, 'joint configuration')
  await app.button('Deliver all').click()
  await app.waitForPending()
  await app.chooseNodeAction(4, 'Remove from the cluster')
  await app.button('Deliver all').click()
  await waitForHeader(app, 'N-4, removed, unaware, term 1')
  await app.waitForPending()
  await app.inspectNode(4)
  assert.doesNotMatch(await panel.innerText(), /^0$/m, 'the panel should not render a stray 0')
  await app.page.keyboard.press('Home')
  await app.nodeHeader(4).waitFor({ state: 'detached' })
  await app.page.keyboard.press('End')
  await app.nodeHeader(4).waitFor()
  assert.ok((await app.position()).of > before)
})

chromiumTest('one membership change adds and removes several nodes', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await changeMembership(app, 'Choose members…')
  await app.dialog.getByLabel('N-3', { exact: true }).uncheck()
  await app.dialog.getByLabel('N-4 (new)').check()
  await app.dialog.getByRole('button', { name: 'Send to N-1' }).click()
  await waitForHeader(app, 'N-4, catching up, term 0')
  await app.button('Deliver all').click()
  await waitForHeader(app, 'N-3, removed, unaware, term 1')
})

chromiumTest('a learner is added, promoted and demoted from the menus', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.runCommand('Members: Add a learner N-4')
  await app.button('Deliver all').click()
  await waitForHeader(app, 'N-4, learner, term 1')
  await app.waitForPending()
  await app.inspectNode(4)
  assert.match(await app.inspector.innerText(), /learners\s+N-4/)
  await app.chooseNodeAction(4, 'Promote to voter')
  await app.button('Deliver all').click()
  await waitForHeader(app, 'N-4, follower, term 1')
  await app.waitForPending()
  await app.chooseNodeAction(1, 'Demote to learner')
  await app.button('Deliver all').click()
  await waitForHeader(app, 'N-1, learner, term 1')
})

chromiumTest('a configuration is forced on the only surviving node', async openPage => {
  const app = await openPage()
  await app.elect(1)
  for (const id of [1, 2]) await app.chooseNodeAction(id, 'Crash')
  await app.waitForRole(2, 'down', 1) // The dialog selects the nodes that are running when it opens.
  await app.chooseNodeAction(3, 'Force a new configuration…')
  await app.dialog.getByLabel('N-2 (down)').waitFor()
  await assertAccessible(app, 'force dialog')
  await app.dialog.getByRole('button', { name: 'Force configuration' }).click()
  await waitForHeader(app, 'N-3, follower, term 2')
  await app.chooseNodeAction(3, 'Time out')
  await app.diagram.getByRole('button', { name: /^N-3, leader, term 3/ }).waitFor()
})

chromiumTest('a snapshot replaces log entries and has an explanation', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.sendCommand(1, 'set x 1')
  await app.button('Deliver all').click()
  await app.waitForPending()
  await app.chooseNodeAction(1, 'Inspect')
  await app.nodeHeader(1).press('k')
  await app.page.getByRole('gridcell', { name: /^N-1, snapshot 2\/t1/ }).click()
  await app.page.getByRole('heading', { name: 'Why does N-1 have a snapshot through index 2?' }).waitFor()
  await app.waitForText('N-1 is told to take a snapshot')
})

chromiumTest('a client that is registering a session shows its queued command', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { config: { profile: 'production' } }))
  await app.elect(1)
  await app.sendCommand(1, 'set x 1')
  await app.waitForText(/register the client’s session first/)
  await app.clientHeader('client').click()
  await app.waitForText('opening a session before sending set x 1')
  await app.button('Deliver all').click()
  await app.button(/client: set x 1.*x = 1/).waitFor()
})

chromiumTest('a leader transfers leadership', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.chooseNodeAction(1, 'Transfer leadership to', 'N-2')
  await waitForHeader(app, 'N-1, leader, term 1, transferring leadership to N-2')
  await app.button('Deliver all').click()
  await app.waitForRole(2, 'leader', 2)
})

chromiumTest('with disk latency, vote messages wait until the write is flushed', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { config: { disk: { mode: 'buffered' } } }))
  await app.chooseNodeAction(1, 'Time out')
  await waitForHeader(app, 'N-1, candidate, term 1, 1 unflushed write')
  await app.waitForPending()
  await app.waitForText(/choose Flush to disk/)
  await app.nodeHeader(1).press('f')
  await app.messageHandle('RequestVote from N-1 to N-2, pending').click()
  await waitForHeader(app, 'N-2, follower, term 1, 1 unflushed write')
  await app.chooseNodeAction(2, 'Crash')
  await waitForHeader(app, 'N-2, down, term 0')
  await app.chooseNodeAction(2, 'Restart')
  await app.waitForRole(2, 'follower', 0)
})

chromiumTest(
  'the client history marks non-linearizable operations and links to their events',
  async (openPage, { url }) => {
    const app = await openPage({}, `${url}/#/scenario/confirmsReads`)
    await app.skipAll()
    await app.chooseNodeAction(1, 'Reconnect')
    await app.clientHeader('client').click()
    const violation = app.button(/client: get x.*x = 1.*not linearizable/)
    await violation.waitFor()
    await app.waitForText('Linearizability is violated: no sequential order explains the operations marked ✗.')
    await assertAccessible(app, 'client history')
    const { of } = await app.position()
    await app.button(/client: set x 2/).click()
    await app.eventually(async () => assert.ok((await app.position()).at < of))
    await violation.waitFor({ state: 'detached' })
  },
)
