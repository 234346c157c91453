// Tests the inspector's pseudocode for a selected event.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession } from './harness.js'

/** The last step makes N-3 reject an AppendEntries, because its entry 2 is from another term than the leader's. */
const REJECTION = {
  source: `title: Test
steps: [timeout: N-3, drain, request: {node: N-3, command: set x 9}, drop: {from: N-3, all: true}, crash: N-3,
  timeout: N-2, drain, timeout: N-1, drain, heartbeat: N-1, restart: N-3, deliver: {from: N-1, to: N-3}]`,
}

/** @param {import('./app-page.js').AppPage} app @param {string} name */
const heading = (app, name) => app.inspector.getByRole('heading', { name })

for (const [device, viewport] of Object.entries({
  'a laptop': { width: 1366, height: 657 },
  'a phone': { width: 393, height: 659 },
})) {
  chromiumTest(`clicking an event shows its pseudocode in full, on ${device}`, async (openPage, server) => {
    const app = await openPage({ viewport }, await createSession(server, REJECTION))
    await app.skipAll()
    await app.diagram.locator('.mark.current').click()
    await heading(app, 'Why does N-3 reject entry 3?').waitFor()
    const lines = app.inspector.getByRole('list', { name: 'Pseudocode' })
    assert.match(
      await lines.ariaSnapshot(),
      /Deciding branch\. If that entry’s term 1 differs from prevLogTerm 2: yes\./,
    )
    assert.equal(await lines.locator('code:not([translate="no"])').count(), 0)
    const overflow = await app.page
      .locator('#panel')
      .evaluate(panel => [panel.scrollWidth - panel.clientWidth, panel.scrollHeight - panel.clientHeight])
    assert.deepEqual(overflow, [0, 0])
    await assertAccessible(app, 'the pseudocode')

    await app.button('All fields').click()
    await heading(app, 'Fields of AppendEntries').waitFor()
    await app.button('Pseudocode').click()
    await lines.waitFor()
  })
}

chromiumTest('the pseudocode opens by keyboard, follows the cursor and closes on Play', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, REJECTION))
  await app.skipAll()
  await app.page.keyboard.press('w')
  await heading(app, 'Why does N-3 reject entry 3?').waitFor()
  await app.page.keyboard.press('ArrowLeft')
  await heading(app, 'N-3 restarts').waitFor()
  assert.equal(await app.inspector.locator('.pseudocode').count(), 0)

  await app.page.keyboard.press('ArrowLeft')
  await heading(app, 'Why does N-1 send entries?').waitFor()
  // The grid outlines nothing for a heartbeat unless the pseudocode names the entry that nextIndex points at.
  await app.eventually(async () => assert.equal(await app.page.locator('rp-logs .log-decisive').count(), 1))

  await app.button('Play').click()
  await app.inspector.waitFor({ state: 'detached' })
  await app.page.locator('rp-cluster').waitFor()

  // The marks move while the run plays, so the click is dispatched at the position that the mark has at that moment.
  await app.diagram.evaluate(diagram => {
    const mark = [...diagram.querySelectorAll('.mark[data-seq]')].at(-1)
    const { x = 0, y = 0, width = 0, height = 0 } = mark?.getBoundingClientRect() ?? {}
    mark?.dispatchEvent(new MouseEvent('click', { bubbles: true, clientX: x + width / 2, clientY: y + height / 2 }))
  })
  await app.inspector.locator('rp-event-details h2').waitFor()
  await app.button('Play').waitFor()
})

chromiumTest('clicking the latest event of a paused run stays at the end of the run', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { config: { timers: { mode: 'running' } } }))
  await app.chooseNodeAction(1, 'Time out')
  await app.waitForRole(1, 'candidate', 1)
  const pause = { do: 'run', policy: 'timed', until: { when: 'elapsed', ms: 1 } }
  await app.page.locator('rp-screen').evaluate((screen, action) => /** @type {any} */ (screen).app.act(action), pause)
  await app.diagram.locator('.mark.current').click()
  await app.inspector.getByRole('list', { name: 'Pseudocode' }).waitFor()
  const { at, of } = await app.position()
  assert.equal(at, of)
})

chromiumTest('the reason for a confirmed read is not shown under the commit rule', async (openPage, server) => {
  const source = `title: Test
rules: {readIndex: true, followerReads: true}
steps: [timeout: N-1, drain, request: {node: N-2, command: get x}, deliver: {from: N-2, to: N-1},
  deliver: {from: N-1, to: N-3}, deliver: {from: N-3, to: N-1}]`
  const app = await openPage({}, await createSession(server, { source }))
  await app.skipAll()
  await app.button('Why did this happen?').click()
  await app.waitForText(/^Because a follower can serve a read/)
  assert.equal(await app.page.locator('.why-reason h2').textContent(), 'Why did this happen?')
})
