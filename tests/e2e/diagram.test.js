// Tests selecting past messages and events in the sequence diagram, and how much of a run the diagram shows.

import assert from 'node:assert/strict'
import { chromiumTest, createSession } from './harness.js'

const LAPTOP = { viewport: { width: 1366, height: 657 } }

chromiumTest('a past message is selected by clicking its arrow, or by keyboard', async openPage => {
  const app = await openPage(LAPTOP)
  await app.elect(1)
  await app.stableSnapshot()
  const box = (await app.diagram.locator('.arrow[data-message="2"] .line').boundingBox()) ?? assert.fail()
  await app.page.mouse.click(box.x + 0.8 * box.width, box.y + 0.8 * box.height)
  await app.button('Inspect').click()
  await app.inspector.getByRole('heading', { name: 'RequestVote from N-1 to N-3' }).waitFor()

  await app.button('Past events').focus()
  await app.page.keyboard.press('ArrowUp')
  await app.diagram.getByText(/^Event \d+\. N-1 handles the AppendEntries reply/).waitFor({ state: 'attached' })
  await app.page.keyboard.press('Enter')
  await app.button('Inspect').press('Enter')
  await app.inspector.getByRole('heading', { name: /^AppendEntries ?reply from N-\d to N-1/i }).waitFor()
})

chromiumTest('a five-node election and one command fit on a laptop', async (openPage, server) => {
  const config = { nodes: 5, seed: 3, timers: { mode: /** @type {const} */ ('running') } }
  const app = await openPage(LAPTOP, await createSession(server, { config }))
  await app.waitForRole(3, 'follower', 0)
  await app.passTime(191) // The response then arrives before the first heartbeat, which would need more room.
  await app.button('Send set x 1').click()
  await app.diagram.locator('.label', { hasText: 'set x 1' }).waitFor()
  await app.passTime(30)
  await app.diagram.locator('.label', { hasText: 'x = 1' }).waitFor()
  await app.stableSnapshot()
  /** @param {import('playwright-core').Locator} locator */
  const measure = async locator => (await locator.boundingBox()) ?? assert.fail()
  const header = await measure(app.nodeHeader(3))
  const first = await measure(app.diagram.locator('.mark > text', { hasText: 'Candidate, term 1' }))
  const last = await measure(app.diagram.locator('.label', { hasText: 'x = 1' }))
  const pane = await measure(app.diagram)
  assert.ok(first.y >= header.y + header.height, 'the election should start below the headers')
  assert.ok(last.y + last.height <= pane.y + pane.height, 'the response should be in view')
})
