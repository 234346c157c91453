// Tests the side-by-side comparison of two branches.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession } from './harness.js'

/** @import { Component } from '../../static/js/components/component.js' */
/** @import { AppPage } from './app-page.js' */

const LAPTOP = { viewport: { width: 1366, height: 657 } }
const REJOIN = `title: A node rejoins
nodes: 5
seed: 3
timers: {mode: running}
steps: [{wait: 700}, {isolate: N-1}, {wait: 1500}, heal, {wait: 1500}]`

/** Plays the session's scenario, and replays it with one rule changed. @param {AppPage} app @param {string} rule */
async function replayWithChange(app, rule) {
  await app.skipAll()
  await app.runCommand(rule)
  await app.dialog.getByRole('switch', { name: rule }).click()
  await app.button('Replay with 1 change').click()
  await app.page.locator('rp-comparison').waitFor()
}

/** Returns the y coordinate of a mark in each diagram. @param {AppPage} app @param {string} text */
const locateMarks = (app, text) =>
  app.page
    .locator('.compare-pane .mark', { hasText: text })
    .evaluateAll(marks => marks.map(mark => Math.round(mark.getBoundingClientRect().y)))

chromiumTest(
  'a comparison opens where the outcomes differ, and its diagrams scroll together',
  async (openPage, server) => {
    const app = await openPage(LAPTOP, await createSession(server, { source: REJOIN }))
    await replayWithChange(app, 'Hold a pre-vote before an election')
    await app.page.locator('#verdict', { hasText: 'N-3' }).waitFor()
    const logs = (await app.page.locator('.lane-logs').first().boundingBox()) ?? assert.fail()
    await app.eventually(async () => {
      const [y] = await locateMarks(app, 'Steps down')
      assert.ok(y > 0 && y < logs.y, 'the leader’s fall should be on screen')
    })
    await assertAccessible(app, 'comparison')

    for (const id of ['diagram', 'compared-diagram']) {
      const [before] = await locateMarks(app, 'Network heals')
      await app.page.locator(`#${id} .diagram-scroll`).evaluate(scroller => (scroller.scrollTop -= 50))
      await app.eventually(async () =>
        assert.deepEqual(await locateMarks(app, 'Network heals'), [before + 50, before + 50]),
      )
    }

    await app.page.locator('#compared-diagram .diagram-scroll').hover()
    await app.page.keyboard.down('Control')
    await app.page.mouse.wheel(0, 100)
    await app.page.keyboard.up('Control')
    for (const id of ['diagram', 'compared-diagram']) {
      const milestone = app.page.locator(`#${id} .milestones text`, { hasText: 'healed' })
      await app.eventually(async () =>
        assert.ok(((await milestone.boundingBox())?.y ?? 0) > 0, 'zooming should keep the place'),
      )
    }

    await app.page.keyboard.press('End')
    const { of: length } = await app.position()
    await app.button('Replay').click()
    await app.button('Pause').click()
    const { at, of } = await app.position()
    assert.deepEqual([at < length, of], [true, length], 'Replay should start again instead of extending one branch')
  },
)

chromiumTest('"Why?" explains the violation of the other branch, on a laptop and a phone', async (openPage, server) => {
  const source = `title: Two votes
rules: {votesOncePerTerm: false}
steps: [{timeout: N-1}, {timeout: N-2}, {handle: N-3}, {handle: N-3}, {drain: {nodes: [N-1, N-2]}}]`
  const app = await openPage(LAPTOP, await createSession(server, { source }))
  await replayWithChange(app, 'Vote once per term')
  await app.page.locator('#verdict', { hasText: 'Election Safety' }).waitFor()
  const card = app.page.getByRole('article', { name: /^Election Safety is violated/ })

  await app.page.setViewportSize({ width: 393, height: 659 })
  await app.waitForRole(2, 'follower', 1)
  await app.button('Rule off: Vote once per term').last().click()
  await app.waitForRole(2, 'leader', 1)
  await app.button('Standard Raft').click()
  await app.waitForRole(2, 'follower', 1)

  await app.page.setViewportSize(LAPTOP.viewport)
  await app.page.locator('#verdict').getByRole('button', { name: 'Why?' }).click()
  await card.waitFor()

  await app.page.keyboard.press('Escape')
  await card.waitFor({ state: 'detached' })
  await app.button('Standard Raft').click()
  await app.page.keyboard.press('Escape')
  await app.page.locator('rp-comparison').waitFor({ state: 'detached' })
  await app.waitForRole(2, 'leader', 1)
})

chromiumTest('Back takes back a change of rules after a reload', async (openPage, server) => {
  const app = await openPage(LAPTOP, await createSession(server, { source: REJOIN }))
  await replayWithChange(app, 'Hold a pre-vote before an election')
  await app.button('Back to my run').waitFor()
  await app.page.reload()
  await app.button('Back to my run').waitFor()
  await app.page.evaluate(() => history.back())
  await app.page.locator('rp-comparison').waitFor({ state: 'detached' })
  await app.button(/^branch main/).waitFor()
})

chromiumTest('a diagram can be replaced by that of a shorter branch while it scrolls', async (openPage, server) => {
  const app = await openPage(LAPTOP, await createSession(server, { source: REJOIN }))
  await replayWithChange(app, 'Hold a pre-vote before an election')
  await app.page.locator('#verdict').waitFor()
  const screen = app.page.locator('rp-screen')
  const shortBranch = await screen.evaluate(async element => {
    const { app, state } = /** @type {Component} */ (element)
    const { branch, comparedBranch, cursor } = state
    app.store.set({ comparedBranch: 0 })
    app.seek(0)
    const done = await app.act({ do: 'crash', node: 1 })
    app.store.set({ branch, comparedBranch })
    app.seek(cursor)
    return done?.branch
  })
  await app.page.locator('#compared-diagram .mark', { hasText: 'Network heals' }).waitFor()

  // The browser sends the scroll event in the next frame, when the diagram is no longer on the page.
  await screen.evaluate((element, comparedBranch) => {
    const { app } = /** @type {Component} */ (element)
    element.querySelector('#compared-diagram .diagram-scroll')?.scrollTo(0, 0)
    app.store.set({ comparedBranch })
  }, shortBranch)
  await app.page.locator('#compared-diagram').getByRole('button', { name: 'N-1, down' }).waitFor()
})
