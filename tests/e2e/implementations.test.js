// Tests running another Raft implementation in the playground.

import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { chromiumTest, createSession } from './harness.js'
import { startServer } from './server.js'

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
  await replayed.locator('text', { hasText: 'MsgApp' }).first().waitFor()
  assert.equal(await app.page.getByRole('region', { name: 'Branch main' }).getByText('MsgApp').count(), 0)
  await app.button('Keep this change').click()

  await app.chooseNodeAction(1, 'Inspect')
  await app.inspector.getByText('INFO: 1 became leader at term 1').waitFor()
  await app.inspector.getByRole('button', { name: 'More actions' }).click()
  assert.match((await app.menuItem('Step down').getAttribute('aria-description')) ?? '', /etcd does not support/)
})

chromiumTest('etcd panics after it loses its disk, and a link shows the panic', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { config: { implementation: 'etcd' } }))
  await app.elect(1)
  await app.button('No violation found').waitFor() // Not every invariant can be checked for another implementation.
  await app.chooseNodeAction(3, 'Crash')
  await app.waitForRole(3, 'down', 1)
  await app.chooseNodeAction(3, 'Wipe disk')
  await app.waitForRole(3, 'down', 0)
  await app.chooseNodeAction(3, 'Restart')
  await app.waitForRole(3, 'follower', 0)
  await app.chooseNodeAction(1, 'Send heartbeat')
  await app.button('Deliver all').click()
  await app.diagram.locator('text', { hasText: 'Panic: tocommit(1) is out of range' }).waitFor()

  const recipient = await openPage({}, await app.share())
  await recipient.page.getByRole('button', { name: 'N-3 failed (panic)' }).click()
  await recipient.waitForText(/panics with “tocommit\(1\) is out of range .* Its disk was wiped earlier/)
})

chromiumTest('disk latency and per-node rules are unavailable for another implementation', async openPage => {
  const app = await openPage()
  await app.openSettings()
  await app.changeSettings({ 'Simulate disk latency': true, Implementation: 'etcd' })
  await app.dialog.getByRole('searchbox').fill('disk latency')
  await app.dialog.getByText('Only Raftplay’s own implementation has disks with latency.').waitFor()
  const toggle = app.dialog.getByRole('switch', { name: 'Simulate disk latency' })
  assert.deepEqual([await toggle.isChecked(), await toggle.isDisabled()], [false, true])

  await app.dialog.getByRole('searchbox').fill('overrides')
  await app.dialog.getByText('has rules and parameters to override').waitFor({ state: 'attached' })
})

chromiumTest(
  'a recording disables every action, but can be replayed on another implementation',
  async (openPage, server) => {
    const example = fileURLToPath(new URL('../../docs/examples/node.py', import.meta.url))
    const withProgram = await startServer('--exec', `python3 '${example}'`)
    let link
    try {
      const author = await openPage({}, withProgram.printedURL)
      await author.elect(1)
      await author.page.reload()
      await author.waitForRole(1, 'leader', 1)
      link = await author.share()
      assert.doesNotMatch(link + author.page.url(), /token/)
      await author.page.goto('about:blank') // Otherwise the page would try to reconnect.
    } finally {
      await withProgram.stop()
    }
    const app = await openPage({}, `${server.url}/${new URL(link).hash}`)
    await app.waitForRole(1, 'leader', 1)
    await app.inspectNode(1)
    const crash = app.inspector.getByRole('button', { name: 'Crash' })
    assert.equal(await crash.getAttribute('aria-disabled'), 'true')
    assert.match((await crash.getAttribute('title')) ?? '', /^This is a recording/)

    await app.openSettings()
    await app.changeSettings({ Implementation: 'etcd' })
    await app.button('Replay on etcd').click()
    await app.page.getByRole('region', { name: 'Branch on etcd' }).waitFor()
  },
)
