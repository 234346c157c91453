// Tests running another Raft implementation in the playground.

import assert from 'node:assert/strict'
import { chromiumTest } from './harness.js'

chromiumTest('a run replays on etcd, with its own messages, output and limits', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.chooseNodeAction(1, 'Step down')
  await app.waitForRole(1, 'follower', 1)

  await app.openSettings()
  await app.changeSettings({ Implementation: 'etcd' })
  await app.dialog.getByText('Only Raftplay’s own implementation has rules').waitFor()
  await app.button('Replay on etcd').click()
  await app.waitForText(/^The replay stopped at action 3 .* etcd does not support forcing a node to step down/)
  const replayed = app.page.getByRole('region', { name: 'Branch on etcd' })
  await replayed.locator('text', { hasText: 'MsgAppResp' }).first().waitFor()
  assert.equal(await app.page.getByRole('region', { name: 'Branch main' }).getByText('MsgAppResp').count(), 0)
  await app.page.locator('.compare-bar').getByRole('button', { name: 'Close' }).click()

  await app.chooseNodeAction(1, 'Inspect')
  await app.inspector.getByText('INFO: 1 became leader at term 1').waitFor()
  await app.inspector.getByRole('button', { name: 'More actions' }).click()
  assert.match((await app.menuItem('Step down').getAttribute('aria-description')) ?? '', /etcd does not support/)
})
