// Tests the ring, the logs and the quorum outlines in a browser.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession } from './harness.js'

for (const viewport of [
  { width: 1366, height: 657 },
  { width: 393, height: 659 },
])
  chromiumTest(`one partition line crosses the ring and the logs at ${viewport.width} px`, async (openPage, server) => {
    const app = await openPage({ viewport }, `${server.url}/#/scenario/stale-leader?part=4`)
    const { page } = app
    await app.advanceToChoices()
    await app.eventually(async () => {
      const [ring, logs] = await page
        .locator('.cluster-barrier, .stage-divider')
        .evaluateAll(lines =>
          lines.map(line => line.getBoundingClientRect()).map(({ top, height }) => top + height / 2),
        )
      assert.ok(Math.abs(ring - logs) < 1.5, `the lines are at ${ring} and ${logs}`)
    })
  })

chromiumTest('each message of a grouped broadcast can be delivered by keyboard', async (openPage, server) => {
  const app = await openPage({ viewport: { width: 800, height: 520 } }, `${server.url}/#/playground`)
  const { keyboard } = app.page
  await app.startCluster({ Nodes: 9 })
  await app.chooseNodeAction(1, 'Time out')
  await app.runCommand('Show the large cluster view')
  await app.button(/^8 messages from N-1 to .*: RequestVote$/).focus()
  await keyboard.press('Enter')
  await assertAccessible(app, 'a list of grouped messages')
  await keyboard.press('ArrowDown')
  await app.popover.getByRole('radio', { name: 'RequestVote N-1 → N-3', checked: true }).waitFor()
  await keyboard.press('d')
  await app.button(/^N-3, follower, term 1/).waitFor()
  await app.button(/^N-2, follower, term 0/).waitFor()
})

chromiumTest('a comparison shows the logs of both branches', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.page.keyboard.press('Home')
  await app.elect(2)
  await app.sendCommand(2, 'set x 1')
  await app.button('Deliver all').click()
  await app.waitForPending()
  await app.button(/^branch /).click()
  await app.menuItem('Compare with main').click()
  const [main, other] = [0, 1].map(i =>
    app.page.locator('.compare-pane').nth(i).getByRole('list', { name: 'Log of N-2' }),
  )
  await other.getByTitle(/^entry 2, term 1, set x 1/).waitFor()
  await main.getByTitle(/^entry 1, term 1, no-op/).waitFor()
  assert.equal(await main.getByTitle(/set x 1/).count(), 0)
})

chromiumTest('a vote is not counted until its animation reaches the candidate', async openPage => {
  const app = await openPage({ reducedMotion: 'no-preference' })
  const { page } = app
  await app.button('Enlarge the cluster').click()
  await app.chooseNodeAction(1, 'Time out')
  await app.runCommand('Present')
  await app.button('RequestVote from N-1 to N-2, pending').click()
  await page.locator('.quorum-label', { hasText: 'a majority, 1 vote not received' }).waitFor()
  await page.locator('.cluster-pill[inert]').waitFor({ state: 'detached' })
  await page.evaluate(() => {
    const seen = /** @type {string[]} */ ([])
    const record = () => {
      const motion = document.querySelector('.cluster-pill[inert]') ? 'in flight' : 'at rest'
      const counted = document.querySelector('.quorum-label')?.textContent?.endsWith('a majority')
        ? 'counted'
        : 'not counted'
      const now = `${motion}, ${counted}`
      if (now !== seen.at(-1)) seen.push(now)
    }
    const sample = () => {
      record()
      requestAnimationFrame(sample)
    }
    sample()
    // One slow frame can outlast the whole animation, so also record its start.
    new MutationObserver((_, observer) => {
      if (!document.querySelector('.cluster-pill[inert]')) return
      observer.disconnect()
      record()
    }).observe(document.body, { childList: true, subtree: true })
    Object.assign(window, { seen })
  })
  await app.button('RequestVote reply from N-2 to N-1, pending: success').click()
  await page.waitForFunction(() => /** @type {any} */ (window).seen.at(-1) === 'at rest, counted')
  assert.deepEqual(await page.evaluate(() => /** @type {any} */ (window).seen), [
    'at rest, not counted',
    'in flight, not counted',
    'at rest, counted',
  ])
})

chromiumTest('the logs stay in place below the inspector, and show what each node knows', async (openPage, server) => {
  const steps =
    'timeout: N-1, drain, request: {node: N-1, command: set x 1}, drain, request: {node: N-1, command: set x 2}'
  const source = `title: Writes\nnodes: 5\nsteps: [${steps}]\n`
  const app = await openPage({ viewport: { width: 1366, height: 657 } }, await createSession(server, { source }))
  await app.skipAll()
  const logs = app.page.getByRole('grid', { name: 'Logs' })
  for (const name of [
    'N-1, entry 2, term 1, set x 1, committed',
    'N-2, entry 2, term 1, set x 1, committed, node unaware',
    'N-1, entry 3, term 1, set x 2, not committed',
  ])
    await logs.getByRole('gridcell', { name: new RegExp(`^${name}(, new)?$`) }).waitFor()
  for (const name of [/^N-1, leader, .*x = 1$/, /^N-2, follower, (?!.*x (=|unset))/])
    await app.page.locator('rp-cluster').getByRole('button', { name }).waitFor()
  const rowTops = () => logs.getByRole('row').evaluateAll(rows => rows.map(row => row.getBoundingClientRect().top))
  const before = await rowTops()
  assert.equal(await logs.getByRole('rowheader', { name: /matchIndex/ }).count(), 0)
  await app.chooseNodeAction(2, 'Inspect')
  await logs.getByRole('rowheader', { name: /^N-2, .*matchIndex 2, nextIndex 3$/ }).waitFor()
  assert.deepEqual(await rowTops(), before)
})

chromiumTest('a lesson’s question keeps showing a commit that the reader has seen', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/scenario/who-may-win`)
  await app.waitForStep()
  while ((await app.page.locator('h1').textContent()) !== 'This time, a majority') await app.leaveStep()
  await app.skipCaptions()
  await app.button('Check answer').waitFor()
  await app.page.getByRole('gridcell', { name: /^N-3, entry 2, .*, committed, node unaware/ }).waitFor()
})

chromiumTest('a puzzle does not reveal the commits that no node knows of', async (openPage, server) => {
  const source = `title: A forgotten commit
sections:
  - title: The leader crashes
    stage: cluster
    text: N-1 crashes.
    steps:
      - timeout: N-1
      - drain
      - crash: N-1
      - question:
          prompt: Is entry 1 committed?
          puzzle: 1 1 1
          ask: safety
`
  const app = await openPage({}, await createSession(server, { source }))
  await app.button('Back to the lesson').click()
  for (await app.waitForStep(); !(await app.page.locator('.question').isVisible()); await app.waitForStep())
    await app.primaryButton.click()
  await app.page.getByRole('gridcell', { name: /^N-2, entry 1, .*, not known to be committed/ }).waitFor()
  assert.equal(await app.page.locator('.log-unaware').count(), 0)
})
