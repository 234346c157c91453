// Tests the controls for the latency of one link or disk, and for partial snapshots with retained entries.

import { createSession, chromiumTest } from './harness.js'

chromiumTest('one link gets its own latency and loss, and returns to the defaults', async openPage => {
  const app = await openPage()
  await app.button('Partition').click()
  await app.button('Cut or slow down individual links…').click()
  await app.dialog.getByRole('combobox', { name: 'To' }).selectOption({ label: 'N-3' })
  await app.dialog.getByLabel('Min latency (ms)').fill('100')
  await app.dialog.getByLabel('Loss (%)').fill('5')
  await app.dialog.getByRole('button', { name: 'Apply to link' }).click()
  await app.dialog.getByText('N-1 → N-3: latency 100 ms, loss 5%').waitFor()
  await app.dialog.getByRole('button', { name: 'Close' }).click()
  await app.page.getByText('The link from N-1 to N-3 now has custom settings').first().waitFor()
  const summary = app.page.getByTitle('N-1 → N-3: latency 100 ms, loss 5%.')
  await summary.click()
  await app.dialog.getByRole('button', { name: 'Restore defaults' }).click()
  await app.dialog.getByRole('button', { name: 'Close' }).click()
  await summary.waitFor({ state: 'detached' })
})

chromiumTest(
  'a node gets its own disk latency and retains entries behind a partial snapshot',
  async (openPage, server) => {
    const app = await openPage({}, await createSession(server, { config: { disk: { mode: 'buffered' } } }))
    await app.elect(1)
    await app.sendCommand(1, 'set x 1')
    await app.sendCommand(1, 'set x 2')
    await app.button('Deliver all').click()
    await app.waitForPending()
    await app.chooseNodeAction(1, 'Override settings…')
    await app.dialog.getByLabel('Min disk latency (ms)').fill('500')
    await app.dialog.getByLabel('Entries retained behind a snapshot').fill('2')
    await app.page.keyboard.press('Tab')
    await app.dialog.getByRole('button', { name: 'Apply' }).click()
    await app.dialog.waitFor({ state: 'detached' })
    await app.chooseNodeAction(1, 'Snapshot up to an index…')
    await app.dialog.getByLabel('Last index in the snapshot (1 to 3)').fill('2')
    await app.dialog.getByRole('button', { name: 'Take snapshot' }).click()
    await app.dialog.waitFor({ state: 'detached' })
    await app.inspectNode(1)
    await app.page
      .getByText('Overrides: entries retained behind a snapshot 2, disk latency 500 ms.', { exact: true })
      .waitFor()
    await app.page.getByText('entries 1 to 2 retained').waitFor()
  },
)
