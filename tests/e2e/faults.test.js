// Tests fault injection: crashes, restarts, disk wipes, partitions and manual state edits.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest } from './harness.js'

chromiumTest('a crashed leader is replaced, and restarts as a follower with its log intact', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.sendCommand(1, 'set x 1')
  await app.button('Deliver all').click()
  await app.waitForPending()

  await app.chooseNodeAction(1, 'Crash')
  await app.waitForRole(1, 'down', 1)
  await app.nodeHeader(1).click()
  await app.button('More actions').click()
  assert.equal(await app.menuItem('Time out').getAttribute('aria-description'), 'N-1 is down; restart it first')
  await app.page.keyboard.press('Escape')

  await app.chooseNodeAction(2, 'Time out')
  await app.button('Deliver all').click()
  await app.waitForRole(2, 'leader', 2)

  await app.chooseNodeAction(1, 'Restart')
  await app.waitForRole(1, 'follower', 1)
  await app.page.getByRole('gridcell', { name: /^N-1, entry 2, term 1, set / }).waitFor()
})

chromiumTest('every example in the command dialog is a valid command', async openPage => {
  const app = await openPage()
  await app.elect(1)
  for (const example of ['set x 1', 'add x 1', 'get x', 'delete x']) {
    await app.chooseNodeAction(1, 'Send a command…')
    const proposal = await app.dialog.getByLabel('Command', { exact: true }).inputValue()
    assert.equal(proposal, example === 'set x 1' ? 'set x 1' : 'set x 2', 'the proposal differs from earlier commands')
    await app.dialog.getByRole('button', { name: example, exact: true }).click()
    await app.dialog.getByRole('button', { name: 'Send', exact: true }).click()
    await app.dialog.waitFor({ state: 'detached' })
    await app.button('Deliver all').click()
    await app.waitForPending()
  }
  await app.page.getByRole('gridcell', { name: /^N-1, entry 5, term 1, delete x, committed/ }).waitFor()
})

chromiumTest('wiping a disk erases the node’s persistent state', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.chooseNodeAction(3, 'Crash')
  await app.waitForRole(3, 'down', 1)
  await app.chooseNodeAction(3, 'Wipe disk')
  await app.waitForRole(3, 'down', 0)
  await app.chooseNodeAction(3, 'Restart')
  await app.waitForRole(3, 'follower', 0)
})

chromiumTest('a partition holds blocked messages, and healing it releases them', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.button('Partition').click()
  await app.dialog.getByLabel('N-2 in group B').check()
  await assertAccessible(app, 'partition dialog')
  await app.dialog.getByRole('button', { name: 'Partition', exact: true }).click()
  await app.dialog.waitFor({ state: 'detached' })

  await app.sendCommand(1, 'set x 1')
  await app.waitForPending(
    'AppendEntries from N-1 to N-2, held on a cut link',
    'AppendEntries from N-1 to N-3, held on a cut link',
  )

  await app.button('Edit network').click()
  await app.dialog.getByText('Partitioned into {N-1} and {N-2, N-3}; messages on cut links are held.').waitFor()
  await assertAccessible(app, 'partition dialog with faults')
  await app.dialog.getByRole('button', { name: 'Heal', exact: true }).click()
  await app.dialog.waitFor({ state: 'detached' })
  await app.waitForPending('AppendEntries from N-1 to N-2, pending', 'AppendEntries from N-1 to N-3, pending')
  await app.button('Deliver all').click()
  await app.waitForPending()
  await app.inspectNode(1)
  assert.match(await app.inspector.innerText(), /State machine\s+x\s+1\s/)
})

chromiumTest('reconnecting an isolated node can drop its held messages', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.chooseNodeAction(3, 'Isolate and hold')
  await app.diagram.getByRole('button', { name: 'N-3, follower, term 1, partitioned' }).waitFor()
  await app.chooseNodeAction(1, 'Send heartbeat')
  await app.waitForPending('heartbeat from N-1 to N-2, pending', 'heartbeat from N-1 to N-3, held on a cut link')
  await app.chooseNodeAction(3, 'Reconnect and drop messages')
  await app.waitForPending('heartbeat from N-1 to N-2, pending')
})

chromiumTest('a link can be cut in one direction', async openPage => {
  const app = await openPage()
  await app.button('Partition').click()
  await app.button('Cut or slow down individual links…').click()
  await app.page.getByRole('dialog', { name: 'Individual links' }).getByLabel('Drop blocked messages').check()
  await app.dialog.getByRole('button', { name: 'Link from N-1 to N-2: up' }).click()
  await app.dialog.getByRole('button', { name: 'Link from N-1 to N-2: cut' }).waitFor()
  await app.dialog.getByRole('button', { name: 'Link from N-2 to N-1: up' }).waitFor()
})

chromiumTest('a manual state edit is applied and marked in the diagram', async openPage => {
  const app = await openPage()
  await app.chooseNodeAction(2, 'Edit state…')
  await app.dialog.getByLabel('currentTerm (now 0)').fill('7')
  await app.dialog.getByRole('button', { name: 'Apply' }).click()
  await app.waitForRole(2, 'follower', 7)
  await app.diagram
    .getByRole('listitem')
    .getByText(/edited manually/)
    .first()
    .waitFor()
})

chromiumTest('a follower redirects a client command, and an invalid command shows an error', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.sendCommand(2, 'set x 1')
  await app.diagram.locator('text', { hasText: 'redirect to N-1' }).first().waitFor()

  await app.chooseNodeAction(1, 'Send a command…')
  await app.dialog.getByLabel('Command', { exact: true }).fill('make coffee')
  await app.dialog.getByRole('button', { name: 'Send', exact: true }).click()
  await app.waitForAlert(/make coffee/)
})
