// Tests the log comparison in the player and in the playground.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const PHONE = { viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true }

/** N-3 has missed entry 2, and N-2 has just asked for its vote. */
const SETUP = `title: A new leader
rules: {leaderNoOp: false}
steps: [{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}, drain, {request: {node: N-1, command: add x 2}},
  {drop: {to: N-3}}, drain, {timeout: N-2}]
`

const LESSON = `${SETUP}show: [logComparison]
sections:
  - title: Ask
    steps:
      - question:
          prompt: Will N-3 vote for N-2?
          choices: [{correct: It will, explanation: Its log is shorter.}, {incorrect: It will not, explanation: Compare the logs.}]
      - deliver: {from: N-2, to: N-3}
  - title: Repair
    steps:
      - task:
          goal: Repair the log of N-3.
          conditions: [{description: N-3 has both entries, expect: {log: {N-3: [1, 1]}, pending: 0}}]
          allowed: {drain: any}
          solution: [drain]
`

/** @param {AppPage} app @param {RegExp} name */
const lane = (app, name) => app.page.getByRole('grid', { name: 'Logs' }).getByRole('rowheader', { name })

/** @param {AppPage} app */
const measureRows = app =>
  app.page.locator('rp-logs .log-node').evaluateAll(rows => rows.map(row => row.getBoundingClientRect().y))

/** Opens the lesson at its question. @param {AppPage} app */
async function goToQuestion(app) {
  await app.button('Back to the lesson').click()
  await app.advanceToChoices()
  await lane(app, /^RequestVote from N-2, last entry 2 of term 1, to N-3\. Not delivered yet/).waitFor()
}

chromiumTest(
  'a lesson gives no verdict before delivery, and keeps the rejection of a drain',
  async (openPage, server) => {
    const app = await openPage({}, await createSession(server, { source: LESSON }))
    await goToQuestion(app)
    assert.deepEqual(await app.page.locator('.comparison-badge').allTextContents(), ['?', '?'])
    assert.equal(await app.page.locator('.comparison-verdict').count(), 0)
    const rows = await measureRows(app)
    await app.finishStep()
    await lane(app, /to N-3\. Comparison: same term, index 2 > index 1\. Votes\./).waitFor()
    await assertAccessible(app, 'a log comparison')
    await app.leaveStep()
    await app.button('Deliver all').click()
    await lane(app, /to N-3\. Comparison: before: no entry 2\. Rejected\./).waitFor()
    assert.deepEqual(await measureRows(app), rows)
  },
)

chromiumTest('a phone hides the ring beside a comparison, except in a task', async (openPage, server) => {
  const app = await openPage(PHONE, await createSession(server, { source: LESSON }))
  await app.page.locator('rp-playground').waitFor()
  await app.page.evaluate(() =>
    /** @type {import('../../static/js/components/component.js').Component} */ (
      document.querySelector('rp-screen')
    ).app.showSessionScreen('player'),
  )
  await app.advanceToChoices()
  await lane(app, /Not delivered yet/)
    .first()
    .waitFor()
  assert.equal(await app.nodeButton(1).isVisible(), false)
  await app.leaveStep()
  await app.nodeButton(1).waitFor()
  for (const node of [1, 2, 3]) await app.page.locator(`.log-node[title^="N-${node},"]`).first().waitFor()
})

chromiumTest('the playground compares the held message and the selected event', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source: SETUP }))
  await app.skipAll()
  const ring = await app.page.locator('rp-cluster').boundingBox()
  const request = app.diagram.getByRole('button', { name: /from N-2 to N-3, pending/ })
  await request.hover()
  await lane(app, /to N-3\. Not delivered yet/).waitFor()
  assert.deepEqual(await app.page.locator('rp-logs .log-node b').allTextContents(), ['N-2', 'N-3'])
  assert.deepEqual(await app.page.locator('rp-cluster').boundingBox(), ring)
  await app.popover.getByRole('button', { name: 'Deliver' }).click()
  await app.page.locator('.log-lane').waitFor({ state: 'detached' })
  await app.diagram.press('w')
  await lane(app, /to N-3\. Comparison: same term, index 2 > index 1\. Votes\./).waitFor()
  await app.page.locator('rp-logs .comparison-verdict').first().waitFor()
})

chromiumTest('a presentation compares the held message', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source: SETUP }))
  await app.skipAll()
  await app.page.evaluate(() =>
    /** @type {import('../../static/js/components/component.js').Component} */ (
      document.querySelector('rp-screen')
    ).app.store.set({ presenting: true, presentedView: 'cluster' }),
  )
  await app.page
    .locator('rp-stage')
    .getByRole('button', { name: /from N-2 to N-3/ })
    .hover()
  await lane(app, /to N-3\. Not delivered yet/).waitFor()
  await app.page.locator('rp-logs .comparison-badge').first().waitFor()
})
