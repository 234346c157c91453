// Tests the explanations that the page gives for stalled clusters, network partitions, glossary terms and "Why?"
// questions.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { createSession, chromiumTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

/**
 * Locates the network dialog's button for the link from node `from` to node `to` in the given state.
 * @param {AppPage} app
 * @param {number} from
 * @param {number} to
 * @param {string} state
 */
const linkButton = (app, from, to, state) =>
  app.dialog.getByRole('button', { name: `Link from N-${from} to N-${to}: ${state}`, exact: true })

for (const [device, viewport] of Object.entries({
  'a wide screen': { width: 1440, height: 900 },
  'a phone': { width: 393, height: 659 },
})) {
  chromiumTest(
    `after the leader crashes, the page explains that time must pass before an election, on ${device}`,
    async (openPage, server) => {
      const app = await openPage({ viewport }, await createSession(server, { config: { profile: 'production' } }))
      await app.elect(1)
      await app.chooseNodeAction(1, 'Crash')
      await app.chooseNodeAction(2, 'Time out')
      await app.button('Deliver all').click()
      await app.waitForText(/^N-3 recently heard from a leader and will not vote for another node for up to \d+ ms\./)
      const pass = app.button(/^Advance \d+ ms$/)
      await app.tabTo(pass)
      await app.page.keyboard.press('Enter')
      await pass.waitFor({ state: 'detached' })
      await app.elect(2)
    },
  )
}

chromiumTest(
  'after the leader is paused, the page offers to advance time as the hint requires',
  async (openPage, server) => {
    const app = await openPage({}, await createSession(server, { config: { profile: 'production' } }))
    await app.elect(1)
    await app.chooseNodeAction(1, 'Pause')
    await app.button(/^Advance \d+ ms$/).click()
    await app.waitForText('Click N-2 and choose Time out to hold an election without N-1.')
    await app.chooseNodeAction(2, 'Time out')
    await app.button('Deliver all').click()
    await app.waitForRole(2, 'leader', 2)
  },
)

/** @param {string} steps  the steps of a scenario, separated by commas */
const playedScenario = steps => ({ source: `title: Test\nsteps: [${steps}]\n` })

chromiumTest('a checklist marks the failing condition, and follows the cursor', async (openPage, server) => {
  const steps = 'timeout: N-1, drain, isolate: N-1, request: {node: N-1, command: set x 1}, crash: N-2'
  const app = await openPage({}, await createSession(server, playedScenario(steps)))
  await app.skipAll()
  await app.waitForText(/^No node can reach a majority\./)
  await app.button('Why is there no progress?').press('Enter')
  const failing = app.page.locator('.obstacle')
  await failing.getByText('No node can reach a majority').waitFor()
  await app.page.getByText('1 condition met').click()
  await app.page.locator('.checklist').getByText('A majority is running').waitFor()
  await app.page.getByRole('gridcell', { name: /^N-1, entry 2/ }).click()
  await app.page.getByRole('heading', { name: 'Why isn’t entry 2 committed?' }).waitFor()
  await failing.getByText('N-2 is down.').waitFor()
  await assertAccessible(app, 'the checklist')
  const remedy = app.page.locator('rp-why-not .remedy')
  await remedy.waitFor()
  await app.button('Step back').click()
  await failing.getByText('The links from N-1 to N-2 and N-3 are cut.').waitFor()
  assert.equal(await remedy.count(), 0, 'in history, Play replays the recording and not the remedy')
})

chromiumTest('after the leader crashes, the hint names the node whose log can win', async (openPage, server) => {
  const steps = 'isolate: N-2, timeout: N-1, drain, request: {node: N-1, command: set x 1}, drain, heal, crash: N-1'
  const app = await openPage({}, await createSession(server, playedScenario(steps)))
  await app.skipAll()
  await app.waitForText('Click N-3 and choose Time out to hold an election without N-1.')
  await app.elect(3)
})

chromiumTest(
  'the page explains a disruptive removed node and offers the rule that stops it',
  async (openPage, server) => {
    const steps =
      'timeout: N-1, drain, isolate: N-3, request: {node: N-1, command: leave N-3}, drain, heal, timeout: N-3, drain'
    const app = await openPage({}, await createSession(server, playedScenario(steps)))
    await app.skipAll()
    await app.waitForRole(1, 'follower', 2)
    await app.waitForText(/N-3 has been removed but does not know it\./)
    const replay = app.button('Replay with the rule on')
    await replay.click()
    await app.waitForRole(1, 'leader', 1)
    await replay.waitFor({ state: 'detached' })
  },
)

chromiumTest(
  'the network description includes partitions, cut links and the handling of blocked messages',
  async (openPage, server) => {
    const app = await openPage({}, await createSession(server, { config: { nodes: 5 } }))
    await app.button('Partition').click()
    await app.dialog.getByRole('button', { name: 'Partition', exact: true }).click()
    await app.dialog.waitFor({ state: 'detached' })
    await app.button('Edit network').click()
    await app.button('Cut or slow down individual links…').click()
    await app.page.getByRole('dialog', { name: 'Individual links' }).waitFor()
    const partition = 'Partitioned into {N-1, N-2, N-3} and {N-4, N-5}'
    await app.dialog.getByText(`${partition}; messages on cut links are held.`, { exact: true }).waitFor()
    await linkButton(app, 1, 2, 'up').click()
    await linkButton(app, 1, 2, 'held').waitFor()
    await app.dialog
      .getByText(`${partition}; cut from N-1 to N-2; messages on cut links are held.`, { exact: true })
      .waitFor()
    await linkButton(app, 1, 2, 'held').click()
    await linkButton(app, 1, 2, 'up').waitFor()
    await app.page.keyboard.press('Escape')
    assert.equal(
      await app.button('Edit network').getAttribute('title'),
      `${partition}; messages on cut links are held.`,
      'the tooltip should have the full description',
    )
    await assertAccessible(app, 'partitioned network')
  },
)

chromiumTest('a glossary term opens its definition in place and keeps the focus', async openPage => {
  const app = await openPage({ viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true })
  await app.waitForRole(1, 'follower', 0)
  await app.inspectNode(1)
  const term = app.button('commitIndex')
  await term.press('Enter')
  const entry = app.page.getByRole('dialog', { name: 'commitIndex' })
  await entry.getByText('The index of the highest entry that a node knows to be committed.').waitFor()
  const [top, bottom] = [await term.boundingBox(), await entry.boundingBox()]
  assert.ok(
    top && bottom && (bottom.y >= top.y + top.height || bottom.y + bottom.height <= top.y),
    'the definition should not cover the term',
  )
  await assertAccessible(app, 'glossary definition')
  await app.page.keyboard.press('Escape')
  await entry.waitFor({ state: 'hidden' })
  assert.equal(await term.evaluate(element => element === document.activeElement), true)
})

chromiumTest('on a phone, an explanation leaves the highlighted causes visible', async openPage => {
  const app = await openPage({ viewport: { width: 393, height: 659 } })
  await app.elect(1)
  await app.inspectNode(1)
  const whyButton = app.button('Why is entry 1 committed on N-1?')
  await whyButton.click()
  await app.page
    .getByText('Because N-1 and N-2 (2 of 3) had stored the entry, and it was from N-1’s current term (§5.4.2).')
    .waitFor()
  const card = await app.page.locator('rp-explanation').boundingBox()
  const cause = app.diagram.locator('.highlighted').last()
  await app.eventually(async () => {
    const row = await cause.boundingBox()
    assert.ok(card && row && row.y >= 0 && row.y < card.y, 'the last cause should be above the explanation')
  })
  await assertAccessible(app, 'explanation on a phone')
  await app.button('Close the explanation').click()
  await cause.waitFor({ state: 'detached' })
})
