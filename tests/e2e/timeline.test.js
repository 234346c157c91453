// Tests stepping, seeking, branching, "Why?" explanations and real-time playback.

import assert from 'node:assert/strict'
import { WAIT_TIMEOUT_MS } from './app-page.js'
import { chromiumTest, crossBrowserTest } from './harness.js'

chromiumTest('stepping backward and forward shows the state at each event', async openPage => {
  const app = await openPage()
  const { keyboard } = app.page
  await app.elect(1)
  const { of } = await app.position()

  await keyboard.press('Home')
  await app.waitForCursor(3)
  await app.waitForRole(1, 'follower', 0)
  await app.button('Step forward').click()
  await app.waitForRole(1, 'candidate', 1)
  await app.waitForPending('RequestVote from N-1 to N-2, pending', 'RequestVote from N-1 to N-3, pending')
  await keyboard.press('ArrowLeft')
  await app.waitForRole(1, 'follower', 0)
  await app.waitForPending()
  await keyboard.press('End')
  await app.waitForCursor(of)
  await app.waitForRole(1, 'leader', 1)
  await app.page.getByRole('slider', { name: 'Position in the run' }).fill('3')
  await app.waitForCursor(3)
})

chromiumTest('clicking a row of the trace table moves the cursor to its event', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.openPanel('Trace table')
  await app.page
    .getByRole('row', { name: /NEW ROLE/ })
    .first()
    .getByRole('button')
    .click()
  await app.waitForRole(1, 'candidate', 1)
})

crossBrowserTest('acting in the past creates a branch, and a comparison marks the first difference', async openPage => {
  const app = await openPage()
  await app.elect(1)
  const mainEvents = await app.events()
  await app.page.keyboard.press('Home')
  await app.page.keyboard.press('ArrowRight')
  await app.waitForRole(1, 'candidate', 1)
  const fork = (await app.position()).at
  await app.waitForText('Viewing history.')

  await app.chooseMessageAction('RequestVote from N-1 to N-2, pending', 'Drop')
  await app.waitForAlert(/^Created a new branch/)
  await app.waitForPending('RequestVote from N-1 to N-3, pending')
  assert.equal((await app.position()).of, fork + 1)

  const branches = app.button(/^branch /)
  await branches.click()
  await app.menuItem('Rename this branch…').click()
  await app.dialog.getByLabel('Name').fill('what if N-2 hears nothing?')
  await app.dialog.getByRole('button', { name: 'Rename', exact: true }).click()
  await app.button(/^branch what if N-2 hears nothing\?/).click()
  await app.menuItem('Compare with main').click()
  await app.waitForText(/^First difference on the right: .*RequestVote.* dropped/)
  await app.page
    .locator('#compared-diagram')
    .getByRole('button', { name: /^N-1, / })
    .waitFor()
  assert.equal(await app.page.locator('rp-diagram').count(), 2)
  for (const diagram of ['#diagram', '#compared-diagram'])
    await app.page.locator(diagram).getByText('first difference').waitFor()
  await app.button('Close the comparison').click()
  await app.page.locator('#compared-diagram').waitFor({ state: 'detached' })

  await branches.click()
  await app.page.getByRole('menuitemradio', { name: /^main/ }).click()
  await app.waitForRole(1, 'leader', 1)
  assert.deepEqual(await app.events(), mainEvents, 'the original branch should be unchanged')
})

/**
 * Elects N-1, then creates two branches of equal length. N-2 times out in the first and N-3 in the second.
 * @param {import('./app-page.js').AppPage} app
 */
async function createThreeBranches(app) {
  await app.elect(1)
  for (const node of [2, 3]) {
    await app.page.keyboard.press('Home')
    await app.chooseNodeAction(node, 'Time out')
    await app.waitForRole(node, 'candidate', 1)
  }
}

chromiumTest('screen readers are updated when switching between branches of equal length', async openPage => {
  const app = await openPage()
  const announcement = app.diagram.getByRole('list', { name: 'Recent events' }).getByRole('listitem').last()
  await createThreeBranches(app)
  await announcement.filter({ hasText: 'N-3’s election timer expires' }).waitFor()
  await app.button(/^branch /).click()
  await app.page.getByRole('menuitemradio').nth(1).click()
  await app.waitForRole(2, 'candidate', 1)
  await announcement.filter({ hasText: 'N-2’s election timer expires' }).waitFor()
})

chromiumTest('both diagrams keep rendering when the selected branch changes during a comparison', async openPage => {
  const app = await openPage()
  await createThreeBranches(app)
  await app.button(/^branch /).click()
  await app.menuItem('Compare side by side…').click()
  await app.dialog.getByRole('listitem').last().getByRole('button').click()
  await app.page.locator('#compared-diagram').getByRole('button', { name: 'N-2, candidate, term 1' }).waitFor()

  await app.button(/^branch .* total$/).click()
  await app.page.getByRole('menuitemradio', { name: /^main/ }).click()
  await app.waitForRole(1, 'leader', 1)
  await app.page.keyboard.press('Home')
  await app.waitForRole(1, 'follower', 0)

  await app.page.setViewportSize({ width: 393, height: 659 })
  await app.button('Menu').click()
  const tabs = app.page.getByRole('tablist', { name: 'Views' })
  assert.equal(await tabs.count(), 0, 'the tabs should be hidden during a comparison')

  await app.menuItem('Branches').click()
  await app.page.getByRole('menuitemradio', { name: /^branch 2/ }).click()
  await app.page.locator('#compared-diagram').waitFor({ state: 'detached' })
  assert.equal(await tabs.count(), 1, 'switching to the compared branch should end the comparison')
})

crossBrowserTest(
  'the explanation of a leader’s election lists its causes, links to them, and highlights them',
  async openPage => {
    const app = await openPage()
    await app.elect(1)
    await app.inspectNode(1)
    await app.button('Why is N-1 the leader of term 1?').click()
    const chain = app.page.getByRole('article', { name: 'Why is N-1 the leader of term 1?' })
    await chain.waitFor()
    const steps = chain.getByRole('listitem')
    assert.ok((await steps.count()) >= 3)
    await app.diagram.locator('.highlighted').first().waitFor({ state: 'attached' })
    const { at } = await app.position()
    await steps.first().getByRole('button').click()
    await steps.first().locator('[aria-current]').waitFor()
    assert.ok((await app.position()).at < at)
    await steps.nth(1).getByRole('button').click()
    await app.button('Close the explanation').click()
    await app.waitForCursor(at)
    await chain.waitFor({ state: 'detached' })
  },
)

chromiumTest('during playback, timers fire and messages move until it is paused', async openPage => {
  const app = await openPage({ reducedMotion: 'no-preference' })
  await app.page.getByLabel('Playback speed').selectOption('1000')
  await app.waitForCursor(3)
  await app.button('Play').click()
  const handle = app.diagram.locator('.diagram-handle').first()
  await app.page.getByLabel('Playback speed').selectOption('25')
  await handle.waitFor()
  const transform = () => handle.evaluate(element => element.style.transform)
  const start = await transform()
  await app.eventually(async () => assert.notEqual(await transform(), start, 'the message should move'))

  await app.page.getByLabel('Playback speed').selectOption('1000')
  await app.diagram.getByRole('button', { name: /, leader, term \d+$/ }).waitFor()
  await app.button('Pause').click()
  await app.button('Play').waitFor()
  const { at, of } = await app.position()
  assert.ok(at > 3 && at === of)
})

chromiumTest('with reduced motion, a message jumps to the midpoint and then to its receiver', async openPage => {
  const app = await openPage({ reducedMotion: 'reduce' }, undefined, page => page.clock.install())
  await app.waitForCursor(3)
  // A busy machine skips frames, so the test advances the page's clock itself.
  await app.page.clock.pauseAt((await app.page.evaluate(() => Date.now())) + WAIT_TIMEOUT_MS)
  await app.page.evaluate(() => {
    const { diagram } = /** @type {{diagram: import('../../static/js/diagram/diagram.js').Diagram}} */ (
      /** @type {unknown} */ (window)
    )
    const seen = {
      times: /** @type {number[]} */ ([]),
      places: /** @type {Record<string, number[]>} */ ({}),
      moving: 0,
    }
    const sample = () => {
      const now = diagram.model?.virtualNow
      if (typeof now === 'number' && now !== seen.times.at(-1)) seen.times.push(now)
      for (const handle of diagram.querySelectorAll('.diagram-handle')) {
        const places = (seen.places[handle.getAttribute('data-message') ?? ''] ??= [])
        const x = parseFloat(/** @type {HTMLElement} */ (handle).style.transform.slice('translate('.length))
        if (!places.includes(x)) places.push(x)
      }
      seen.moving = Math.max(seen.moving, document.getAnimations().length)
      requestAnimationFrame(sample)
    }
    sample()
    Object.assign(window, { seen })
  })
  await app.button('Play').dispatchEvent('click')
  const leader = app.diagram.getByRole('button', { name: /, leader, term \d+$/ })
  while (!(await leader.isVisible())) await app.page.clock.runFor(100)
  for (let i = 0; i < 30; i++) await app.page.clock.runFor(100) // The leader's first messages travel.
  const { times, places, moving } = await app.page.evaluate(() => /** @type {any} */ (window).seen)
  assert.equal(moving, 0)
  assert.ok(times.length > 5 && times.length < 60, `${times.length} steps`)
  const all = /** @type {number[][]} */ (Object.values(places))
  assert.ok(all.length >= 2 && all.every(positions => positions.length <= 2), JSON.stringify(places))
  assert.ok(
    all.some(positions => positions.length === 2),
    'some message should appear in two positions',
  )
})

chromiumTest(
  'Play continues a run that was stepped by hand, and keeps playing after the leader is crashed',
  async openPage => {
    const app = await openPage()
    await app.elect(1)
    const speed = app.page.getByLabel('Playback speed')
    await speed.selectOption({ label: '0.2×' })
    await app.button('Play').click()
    await app.nodeHeader(1).press('x')
    await speed.selectOption({ label: '20×' })
    await app.waitForRole(1, 'down', 1)
    await app.diagram.getByRole('button', { name: /^N-[23], leader, / }).waitFor()
  },
)

chromiumTest('the timeline shows terms and periods without a leader, and follows the pointer', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.chooseNodeAction(1, 'Crash')
  await app.waitForRole(1, 'down', 1)
  const periods = app.page.locator('.timeline-term')
  assert.deepEqual(await periods.locator('.long').allTextContents(), ['No leader', 'Term 1', 'No leader'])
  const box = (await periods.nth(1).boundingBox()) ?? assert.fail()
  await app.page.mouse.move(box.x + box.width / 2, box.y + box.height / 2)
  await app.page.mouse.down()
  await app.waitForRole(1, 'leader', 1)
  await app.page.mouse.move(0, box.y)
  await app.page.mouse.up()
  await app.waitForCursor(3)
  await app.page.keyboard.press('ArrowRight')
  await app.waitForCursor(4)
})

chromiumTest('the timeline marks crashes', async openPage => {
  const app = await openPage()
  await app.chooseNodeAction(2, 'Crash')
  await app.page.locator('rp-timeline .crash').waitFor()
  await app.page.locator('rp-timeline [aria-valuetext$="N-2 crashes"]').waitFor()
})
