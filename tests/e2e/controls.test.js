// Tests the playback bar, Space, Undo, the caption bar and the inspector's log.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const LAPTOP = { viewport: { width: 1366, height: 657 } }

/** Opens a paused cluster of three nodes in which N-1 leads. @type {(...args: Parameters<Parameters<typeof chromiumTest>[1]>) => Promise<AppPage>} */
async function openCluster(openPage, server) {
  const app = await openPage(LAPTOP, await createSession(server, { config: { nodes: 3 } }))
  await app.elect(1)
  return app
}

/** Presses Space twice, and expects it to play and then pause. @param {AppPage} app */
async function playAndPause(app) {
  for (const label of ['Pause', 'Play']) {
    await app.page.keyboard.press('Space')
    await app.button(label).waitFor()
  }
}

/** @param {AppPage} app @param {string} kind */
const countEvents = async (app, kind) => /** @type {any[]} */ (await app.events()).filter(e => e.kind === kind).length

chromiumTest('Space plays and pauses after a click, and activates a control reached by keyboard', async (...args) => {
  const app = await openCluster(...args)
  const { keyboard } = app.page
  await app.chooseNodeAction(3, 'Inspect')
  await app.inspector.getByRole('button', { name: 'Crash', exact: true }).click()
  await app.waitForRole(3, 'down', 1)
  await playAndPause(app)
  for (const control of [app.button('Next change'), app.button('Step back'), app.page.locator('.timeline-scrubber')]) {
    await control.click()
    await playAndPause(app)
  }
  await keyboard.press('End')
  assert.equal(await countEvents(app, 'restart'), 0)

  await keyboard.press('Control+k')
  await app.dialog.waitFor()
  await keyboard.type('crash 2')
  await keyboard.press('Control+z')
  await keyboard.press('Escape')
  assert.ok(await app.button('Play').isVisible())
  assert.equal(await app.page.getByText('Your last action is undone.').count(), 0)

  await app.tabTo(app.inspector.getByRole('button', { name: 'Restart', exact: true }))
  await keyboard.press('Space')
  await app.eventually(async () => assert.equal(await countEvents(app, 'restart'), 1))
  assert.ok(await app.button('Play').isVisible())
})

chromiumTest('Ctrl+Z undoes one action at a time, and the run then continues without them', async (...args) => {
  const app = await openCluster(...args)
  const { keyboard } = app.page
  await app.button('Play').click()
  for (const node of [3, 2]) {
    await app.nodeHeader(node).press('x')
    await app.waitForRole(node, 'down', 1)
  }
  await keyboard.press('Control+z')
  await app.waitForRole(2, 'follower', 1)
  await app.waitForRole(3, 'down', 1)
  await app.button('Step forward').click()
  await app.waitForRole(2, 'down', 1)
  await keyboard.press('Meta+z')
  await keyboard.press('Meta+z')
  await app.waitForRole(3, 'follower', 1)

  const { at } = await app.position()
  await app.button('Play').click()
  await app.waitForAlert(/^Created a new branch/)
  await app.eventually(async () => assert.ok((await app.position()).at > at + 3))
  await app.button('Pause').click()
  for (const node of [2, 3]) await app.waitForRole(node, 'follower', 1)

  for (let i = 0; i < 3; i++) await keyboard.press('Control+z')
  await app.waitForText('There is no action to undo.')
  await app.waitForRole(1, 'follower', 0)
})

chromiumTest('two undos take back two actions, even if the server has not answered yet', async openPage => {
  const app = await openPage()
  await app.waitForRole(1, 'follower', 0)
  await app.page.locator('rp-screen').evaluate(async screen => {
    const { app } = /** @type {import('../../static/js/components/component.js').Component} */ (screen)
    const crashes = [1, 2, 3].map(node => app.act({ do: 'crash', node }))
    await Promise.all([...crashes, app.undo(), app.undo()])
  })
  const { nodes } = await app.stableSnapshot()
  assert.deepEqual(nodes.slice(0, 3), ['N-1, down, term 0', 'N-2, follower, term 0', 'N-3, follower, term 0'])
})

chromiumTest('the step buttons appear only while paused, and nothing else moves', async (...args) => {
  const app = await openCluster(...args)
  const measure = () =>
    Promise.all([app.diagram, app.button('Next change'), app.page.locator('rp-timeline')].map(e => e.boundingBox()))
  await app.button('Next change').click()
  await app.page.locator('.playback-clock').waitFor()
  const paused = await measure()
  await app.button('Play').click()
  for (const name of ['Step back', 'Step forward']) await app.button(name).waitFor({ state: 'hidden' })
  assert.deepEqual(await measure(), paused)
  await app.nodeHeader(3).press('i')
  await app.page.locator('.timeline-partition').waitFor()
  await app.button('Pause').click()
  await app.button('Step back').waitFor()

  await app.page.locator('.caption-text').evaluate(text => text.append(' A very long caption.'.repeat(20)))
  assert.deepEqual(await measure(), paused)
})

chromiumTest('a long caption does not hide a hint that the user needs', async (openPage, server) => {
  const app = await openCluster(openPage, server)
  for (const node of [2, 3]) await app.nodeHeader(node).press('x')
  await app.button('Restart N-2').waitFor()
  await app.page.locator('.caption-text').evaluate(text => text.append(' A very long caption.'.repeat(20)))
  const [bar, hint] = await Promise.all(['.caption-bar', 'rp-hint'].map(name => app.page.locator(name).boundingBox()))
  assert.ok(bar && hint)
  assert.ok(hint.x + hint.width <= bar.x + bar.width)
  assert.ok(hint.y + hint.height <= bar.y + bar.height)
})

chromiumTest('the inspector shows a log only if no log table is on screen', async (...args) => {
  const app = await openCluster(...args)
  const entry = app.page.getByRole('gridcell', { name: /^N-2, entry 1, / })
  await app.chooseNodeAction(2, 'Inspect')
  await app.inspector.getByRole('heading', { name: 'State', exact: true }).waitFor()
  assert.equal(await app.inspector.getByRole('grid').count(), 0)
  assert.equal(await entry.count(), 1)

  await app.page.setViewportSize({ width: 393, height: 659 })
  await app.inspector.getByRole('grid').waitFor()
  assert.equal(await app.inspector.getByRole('gridcell', { name: /^N-[13], / }).count(), 0)
  await assertAccessible(app, 'the inspector with a log')
  await entry.click()
  await app.page.getByRole('heading', { name: 'Why does N-2 have entry 1?' }).waitFor()
})
