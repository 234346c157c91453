// Tests the ways to ask "Why?": from the caption, a log cell and a node.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { createSession, chromiumTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

/** @param {string} steps  the steps of a scenario, separated by commas @param {string} [settings] */
const scenario = (steps, settings = '') => ({ source: `title: Test\n${settings}\nsteps: [${steps}]\n` })

/** N-3 misses entry 2, because the message that carries it is dropped. */
const DROPPED = 'timeout: N-1, drain, request: {node: N-1, command: set x 1}, drop: {from: N-1, to: N-3}, drain'

/** @param {AppPage} app */
const answer = app => app.page.getByRole('region', { name: 'Why?' })

/** @param {AppPage} app @param {string|RegExp} name */
const heading = (app, name) => answer(app).getByRole('heading', { name })

/** Waits until the cursor is at the end of the run and the diagram shows its now line. @param {AppPage} app */
const assertShowsPresent = app =>
  app.eventually(async () => {
    await app.page.evaluate(() => new Promise(next => requestAnimationFrame(() => requestAnimationFrame(next))))
    const { at, of } = await app.position()
    assert.equal(at, of)
    const [diagram, now] = await Promise.all(
      [app.diagram, app.diagram.locator('.diagram-now')].map(l => l.boundingBox()),
    )
    assert.ok(diagram && now)
    assert.ok(now.y > diagram.y && now.y < diagram.y + diagram.height, 'the now line should be in view')
  })

for (const [device, options] of Object.entries({
  'a laptop': { viewport: { width: 1366, height: 657 } },
  'a phone': { viewport: { width: 393, height: 659 }, hasTouch: true },
})) {
  chromiumTest(
    `the caption opens its event’s pseudocode and stays in the present, on ${device}`,
    async (openPage, server) => {
      const steps = 'timeout: N-1, wait: 100, request: {node: N-1, command: set x 1}, wait: 2000'
      const app = await openPage(options, await createSession(server, scenario(steps, 'timers: {mode: running}')))
      await app.skipAll()
      await app.button('Why did this happen?').click()
      await answer(app).getByRole('list', { name: 'Pseudocode' }).waitFor()
      await assertShowsPresent(app)
      await answer(app)
        .getByText(/^Chain of causes/)
        .click()
      assert.doesNotMatch(await answer(app).innerText(), /event \d/i)
      await assertAccessible(app, 'the answer about an event')
      await answer(app).locator('.explanation-step').first().click()
      await answer(app).locator('[aria-current]').waitFor()
      await app.button('Close the explanation').click()
      await assertShowsPresent(app)
    },
  )

  chromiumTest(`an empty log cell and a node can be asked about, on ${device}`, async (openPage, server) => {
    const app = await openPage(options, await createSession(server, scenario(DROPPED)))
    const press = 'hasTouch' in options ? 'tap' : 'click'
    await app.skipAll()
    if (press === 'tap') await app.page.getByRole('tab', { name: 'Cluster' }).tap()
    await app.page.getByRole('gridcell', { name: 'N-3, no entry 2' })[press]()
    await heading(app, 'Why doesn’t N-3 have entry 2?').waitFor()
    await answer(app)
      .locator('.obstacle')
      .getByText(/dropped/)
      .first()
      .waitFor()
    await app.button('Close the explanation')[press]()

    await app.nodeButton(3)[press]()
    await app.popover.getByRole('button', { name: 'Why?' })[press]()
    await heading(app, 'Why isn’t N-3 the leader?').waitFor()
    await assertAccessible(app, 'the answer about a node')
    await app.button('Why doesn’t N-3 have entry 2?')[press]()
    await heading(app, 'Why doesn’t N-3 have entry 2?').waitFor()
  })
}

chromiumTest(
  'an event without pseudocode, a crashed follower and an empty cell are explained by keyboard',
  async (openPage, server) => {
    const app = await openPage({}, await createSession(server, scenario(`${DROPPED}, crash: N-3`)))
    await app.skipAll()
    await app.button('Why did this happen?').press('Enter')
    await answer(app)
      .getByText(/^Because /)
      .waitFor()
    await app.button('Close the explanation').press('Enter')

    await app.nodeButton(3).press('Enter')
    await app.tabTo(app.popover.getByRole('button', { name: 'Why?' }))
    await app.page.keyboard.press('Enter')
    await heading(app, 'Why is N-3 down?').waitFor()
    await answer(app).getByText('Because it crashed.').waitFor()

    await app.page.getByRole('gridcell', { name: /^N-3, entry 1/ }).press('ArrowRight')
    await app.page.keyboard.press('Enter')
    await heading(app, 'Why doesn’t N-3 have entry 2?').waitFor()
  },
)

chromiumTest(
  'a reason, a checklist and a violation warn of a manual edit that precedes them',
  async (openPage, server) => {
    const steps = 'timeout: N-1, drain, edit: {node: N-2, term: 0}, edit: {node: N-3, term: 0}'
    const app = await openPage(
      {},
      await createSession(server, scenario(steps, 'rules: {electionNeedsMajority: false}')),
    )
    const warning = app.page.getByText('This explanation may not hold, because a node was edited manually.')
    await app.skipAll()
    await app.button('Why did this happen?').click()
    await warning.waitFor()
    await assertAccessible(app, 'an answer after an edit')
    await app.button('Close the explanation').click()

    await app.page.getByRole('gridcell', { name: 'N-3, no entry 2' }).click()
    await heading(app, 'Why doesn’t N-3 have entry 2?').waitFor()
    await warning.waitFor()
    await app.button('Close the explanation').click()

    await app.button('Step back').click()
    await app.button('Step back').click()
    await app.button('Why did this happen?').click()
    await answer(app).getByRole('heading').first().waitFor()
    assert.equal(await warning.count(), 0)
    await app.button('Close the explanation').click()

    await app.skipAll()
    await app.chooseNodeAction(2, 'Time out')
    await app.page
      .getByRole('article', { name: 'Election Safety is violated' })
      .getByRole('heading', { name: 'Root cause' })
      .waitFor()
    await warning.waitFor()
  },
)

chromiumTest('an open answer stays with its entry and its moment while the cursor moves', async (openPage, server) => {
  const steps = `timeout: N-1, drain, isolate: N-1, request: {node: N-1, command: set x 2}, timeout: N-2, drain, heal,
    heartbeat: N-2, drain`
  const app = await openPage({}, await createSession(server, scenario(steps)))
  const cell = app.page.getByRole('gridcell', { name: /^N-1, entry 2/ })
  const checklist = answer(app).locator('rp-why-not')
  const missingEntry = answer(app).getByText('(“set x 2”) from term 1, which is not in N-1’s log')
  const moment = (/** @type {string} */ when) => answer(app).getByText(`This answer is about ${when} moment`)
  /** @param {number} seq */
  const seek = seq =>
    app.page.locator('rp-screen').evaluate((screen, to) => /** @type {any} */ (screen).app.seek(to), seq)
  const beforeOverwrite = 40

  await app.skipAll()
  await seek(beforeOverwrite)
  await cell.click()
  await heading(app, 'Why isn’t entry 2 committed?').waitFor()
  await app.skipAll()
  await missingEntry.waitFor()
  await moment('an earlier').waitFor()
  assert.equal(await checklist.count(), 0)
  await assertAccessible(app, 'an answer about an earlier moment')
  await seek(beforeOverwrite)
  await heading(app, 'Why isn’t entry 2 committed?').waitFor()
  assert.equal(await moment('an earlier').count(), 0)

  // A checklist without a reason also stays with its entry.
  await app.nodeButton(1).click()
  await app.popover.getByRole('button', { name: 'Why?' }).click()
  await app.button('Why hasn’t N-1 applied entry 2?').click()
  await checklist.locator('.obstacle').waitFor()
  await app.skipAll()
  await missingEntry.waitFor()

  await cell.click()
  await heading(app, 'Why does N-1 have entry 2?').waitFor()
  await seek(beforeOverwrite)
  await moment('a later').waitFor()

  // The checklist of a role follows the cursor. It leaves the old reason behind, except on a visit to a cause.
  await app.skipAll()
  await app.nodeButton(1).click()
  await app.popover.getByRole('button', { name: 'Why?' }).click()
  const oldReason = heading(app, 'Why is N-1 a follower?')
  const firstCause = answer(app).locator('.explanation-step').first()
  await firstCause.press('Enter')
  await moment('a later').waitFor()
  assert.ok(await firstCause.evaluate(button => button === document.activeElement))
  assert.deepEqual([await oldReason.count(), await checklist.count()], [1, 0])
  await seek(beforeOverwrite)
  await checklist.getByRole('heading').waitFor()
  assert.equal(await oldReason.count(), 0)
})

chromiumTest('an answer does not advise pressing Play if that would continue the script', async (openPage, server) => {
  const source = `title: Test
timers: {mode: running}
sections:
  - {title: A command, steps: [timeout: N-1, wait: 100, request: {node: N-1, command: set x 1}, wait: 10]}
  - {title: A fault, steps: [isolate: N-1, wait: 1]}
`
  const app = await openPage({}, await createSession(server, { source }))
  await app.openInPlayground()
  await app.runCommand('Run the script’s next section')
  await app.page.getByRole('gridcell', { name: /^N-1, entry 2/ }).click()
  await answer(app).locator('.obstacle').waitFor()
  assert.doesNotMatch(await answer(app).innerText(), /press Play/i)
})

chromiumTest('in a stuck cluster, the only "Why?" opens the checklist', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, scenario('timeout: N-1, drain, crash: N-1, crash: N-2')))
  await app.skipAll()
  await app.page.locator('.hint-body.stall').waitFor()
  await app.page.locator('.caption-bar').getByText('Why?', { exact: true }).click()
  await answer(app).locator('.obstacle').waitFor()
  await assertShowsPresent(app)
  await answer(app)
    .getByRole('button', { name: /^Restart N-\d/ })
    .click()
  await answer(app).getByText('No majority is running').waitFor({ state: 'detached' })
})

chromiumTest('a retry that would repeat a command gets a warning and the safe form', async (openPage, server) => {
  const steps =
    'timeout: N-1, drain, request: {node: N-1, command: add x 5}, deliver: {to: N-2}, crash: N-1, timeout: N-2, drain'
  const app = await openPage({}, await createSession(server, scenario(steps)))
  await app.skipAll()
  await app.clientHeader('client').click()
  await app.page.getByText('a retry repeats “add x 5” only if').waitFor()
  await app.page.getByText('Why no result?').click()
  await answer(app).getByText('“add x 5” has already been applied').waitFor()
  await answer(app).getByRole('button', { name: 'Replay with the rule on' }).waitFor()
  assert.equal(
    await answer(app)
      .getByRole('button', { name: /^Retry/ })
      .count(),
    0,
  )
})

chromiumTest('the checklist of a livelock shows one round and offers the missing rule', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/scenario/termInPreVoteReply`)
  await app.skipAll()
  await app.button('Why is there no progress?').click()
  await answer(app).getByText('What repeats').click()
  assert.ok((await answer(app).locator('.repeated-round > li').count()) > 1)
  await answer(app)
    .getByText(/^Turn on “Include the term in pre-vote rejections”/)
    .waitFor()
  await answer(app).getByRole('button', { name: 'Replay with the rule on' }).waitFor()
  await assertAccessible(app, 'the checklist of a livelock')
})

chromiumTest(
  'an answer from the playground does not follow the reader back into a lesson',
  async (openPage, { url }) => {
    const app = await openPage({}, `${url}/#/scenario/log-repair`)
    await app.openInPlayground()
    await app.page.getByRole('gridcell', { name: /^N-1, entry 2/ }).click()
    await heading(app, 'Why isn’t entry 2 committed?').waitFor()
    await app.button('Back to the lesson').click()
    await app.button('Open in playground').waitFor()
    assert.equal(await app.button('Close the explanation').count(), 0)
  },
)
