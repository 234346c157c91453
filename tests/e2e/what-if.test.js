// Tests what-ifs: changing the outcome of a past message, reading the verdict, and going back or keeping the change.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession, crossBrowserTest, serverTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */
/** @import { Event } from '../../static/js/model/journal/types.js' */

const LAPTOP = { viewport: { width: 1366, height: 657 } }
const PHONE = { viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true }
/** The cluster of a first visit, in which N-3 wins with the RequestVote messages 1 to 4. */
const FIRST_CLUSTER = { nodes: 5, seed: 3, timers: { mode: /** @type {const} */ ('running') } }

/** @param {AppPage} app @param {number} id @param {string} label */
async function chooseWhatIf(app, id, label) {
  await app.page.mouse.click(...(await app.findArrow(id)))
  await app.button(label).click()
}

/** Waits for a what-if's result, and returns it. @param {AppPage} app @param {string|RegExp} question @param {string|RegExp} verdict */
async function waitForVerdict(app, question, verdict) {
  const result = app.page.getByRole('region', { name: question })
  await result.locator('#verdict', { hasText: verdict }).waitFor()
  return result
}

/** Waits until no comparison is open, and the session has the branches with these names. @param {AppPage} app @param {string[]} names */
async function waitForBranches(app, ...names) {
  await app.page.locator('rp-comparison').waitFor({ state: 'detached' })
  /** @param {any} screen @returns {string[]|undefined} */
  const listNames = screen => screen.state.branches?.list().map((/** @type {any} */ { info }) => info.name)
  await app.eventually(async () => assert.deepEqual(await app.page.locator('rp-screen').evaluate(listNames), names))
}

const LOST_BROADCAST = 'What if all 4 RequestVote messages from N-3 are dropped?'
const OTHER_WINNER = /N-3/

crossBrowserTest(
  'two clicks show a lost broadcast, which a reload keeps and going back removes',
  async (openPage, server) => {
    const app = await openPage(LAPTOP, await createSession(server, { config: FIRST_CLUSTER }))
    await app.passTime(220)
    const events = await app.events()
    const [x, y] = await app.findArrow(1)
    await app.page.mouse.move(x, y - 8)
    await app.diagram.locator('.diagram-arrow-name', { hasText: 'RequestVote from N-3 to N-1' }).waitFor()
    const position = await app.position()
    await app.page.mouse.click(x, y - 70)
    await chooseWhatIf(app, 1, 'Drop all 4')
    await waitForVerdict(app, LOST_BROADCAST, OTHER_WINNER)
    await assertAccessible(app, 'a what-if')
    await app.button('Back to my run').click()
    await waitForBranches(app, 'main')
    assert.deepEqual(await app.position(), position, 'the click on empty space should not have moved the cursor')

    await chooseWhatIf(app, 1, 'Drop all 4')
    await waitForVerdict(app, LOST_BROADCAST, OTHER_WINNER)
    await app.page.reload()
    await waitForVerdict(app, LOST_BROADCAST, OTHER_WINNER)
    await app.button('Back to my run').click()
    await waitForBranches(app, 'main')
    assert.deepEqual(await app.events(), events)
  },
)

chromiumTest(
  'what-ifs stack, a link carries the result, and going back removes all of them',
  async (openPage, server) => {
    const app = await openPage(LAPTOP, await createSession(server, { config: FIRST_CLUSTER }))
    await app.passTime(220)
    await chooseWhatIf(app, 1, 'Drop instead')
    await waitForVerdict(app, 'What if the RequestVote from N-3 to N-1 is dropped?', /\.$/)
    await chooseWhatIf(app, 4, 'Delay instead')
    const question = /^What if the RequestVote from N-3 to N-5 (is delayed|arrives late)/
    await waitForVerdict(app, question, /N-5/)
    await app.button('With 1 message dropped').waitFor()
    const reader = await openPage(LAPTOP, await app.share())
    await reader.button('With 1 message dropped').waitFor()
    await waitForVerdict(reader, question, (await app.page.locator('#verdict').textContent()) ?? assert.fail())
    await reader.button('Keep this change').click()
    await waitForBranches(reader, 'what if', 'RequestVote from N-3 to N-5 delayed')
    await app.button('Back to my run').click()
    await waitForBranches(app, 'main')
  },
)

chromiumTest(
  'without timers, the keyboard drops a past message, keeps the change and delivers it again',
  async openPage => {
    const app = await openPage(LAPTOP)
    await app.elect(1)
    const history = app.diagram.getByRole('button', { name: 'Past events' })
    /** @param {RegExp} event */
    const openMessage = async event => {
      await app.stableSnapshot()
      await history.focus()
      const status = app.diagram.getByText(event)
      for (let i = 0; i < 30 && !(await status.count()); i++) await app.page.keyboard.press('ArrowUp')
      await app.page.keyboard.press('Enter')
      await app.popover.getByText('RequestVote from N-1 to N-2').waitFor()
    }
    await openMessage(/^Event \d+\. N-2 handles the RequestVote/)
    await app.page.keyboard.press('Escape')
    assert.ok(await app.isFocused(history), 'the focus should return to the past events')
    await app.page.keyboard.press('Enter')
    await app.page.keyboard.press('x')
    const result = await waitForVerdict(app, /N-2 is dropped\?$/, /N-1/)
    await app.eventually(async () => assert.ok(await app.isFocused(result), 'the verdict should get the focus'))
    await app.tabTo(app.button('Keep this change'))
    await app.page.keyboard.press('Enter')
    await waitForBranches(app, 'main', 'RequestVote from N-1 to N-2 dropped')

    await openMessage(/^Event \d+\. .*dropped/)
    await app.button('Deliver instead').press('Enter')
    await waitForVerdict(app, /N-2 is not dropped\?$/, /N-1/)
    await app.button('Back to my run').click()
    await waitForBranches(app, 'main', 'RequestVote from N-1 to N-2 dropped')
  },
)

chromiumTest(
  'on a phone, a tap near an arrow opens its what-ifs, and buttons lead to the change and the result',
  async (openPage, server) => {
    const app = await openPage(PHONE, await createSession(server, { config: FIRST_CLUSTER }))
    await app.passTime(200)
    const { length } = await app.events()
    const [x, y] = await app.findArrow(1)
    await app.page.touchscreen.tap(x, y - 18)
    await app.button('Delay all 4').tap()
    await waitForVerdict(app, /^What if all 4 RequestVote/, /N-\d/)
    await app.button('Back to my run').tap()
    await dropFirstVote(app)
    const dropButton = (await app.button(/^Drop .* too$/).boundingBox()) ?? assert.fail()
    for (const node of [5, 1]) await app.button(RegExp(`^Drop N-${node}.* too$`)).tap()
    await waitForVerdict(app, /from N-1 to N-3/, /term 2/)
    const backButton = (await app.button('Back to my run').boundingBox()) ?? assert.fail()
    assert.ok(backButton.x > dropButton.x + dropButton.width / 2, 'one more tap should not discard the changes')
    await assertAccessible(app, 'a what-if on a phone')
    await app.page.keyboard.press('End')
    await app.button('↑ Show the change').tap()
    await app.eventually(async () => {
      const { change, from, to } = await app.diagram.evaluate((/** @type {any} */ diagram) => ({
        change: diagram.model.comparison.divergence,
        ...diagram.visibleEvents,
      }))
      assert.ok(from <= change && change <= to, `event ${change} should be among ${from} to ${to}`)
    })
    await app.page.keyboard.press('Home')
    await app.button('↓ Show the result').tap()
    await app.button('↓ Show the result').waitFor({ state: 'detached' })
    await app.waitForRole(3, 'leader', 2)

    for (const key of ['Escape', 'Escape', 'End']) await app.page.keyboard.press(key)
    await app.button('What happened').tap()
    await app.waitForRole(3, 'leader', 1)
    const readCursor = () => app.diagram.evaluate((/** @type {any} */ diagram) => diagram.model.cursor)
    assert.ok((await readCursor()) > length, 'the tab should show how the original run would have continued')
    await app.nodeHeader(3).tap()
    assert.equal(await readCursor(), length, 'a node’s actions should show the moment at which they would happen')
  },
)

/** Waits until the browser is at the history entry of a number of changes. @param {AppPage} app @param {number} depth */
const waitForHistory = (app, depth) =>
  app.eventually(async () => assert.equal(await app.page.evaluate(() => history.state.comparisonDepth), depth))

/** Drops the vote that N-3 receives first. @param {AppPage} app */
async function dropFirstVote(app) {
  const events = /** @type {Event[]} */ (await app.events())
  const votes = events.flatMap(event => event.newMessages ?? []).filter(({ type }) => type === 'RequestVoteReply')
  const first = events.find(
    ({ kind, messageId: message }) => kind === 'handle' && votes.some(({ id }) => id === message),
  )
  await chooseWhatIf(app, first?.messageId ?? assert.fail(), 'Drop instead')
}

crossBrowserTest(
  '"Drop … too" stacks, and Esc, Ctrl+Z and Back each take back one change',
  async (openPage, server) => {
    const app = await openPage(LAPTOP, await createSession(server, { config: FIRST_CLUSTER }))
    const { page } = app
    await app.passTime(220)
    const events = await app.events()
    const goBack = () => page.evaluate(() => history.back())
    for (const takeBack of [() => page.keyboard.press('Escape'), () => page.keyboard.press('Control+z'), goBack]) {
      await dropFirstVote(app)
      const verdict = await page.locator('#verdict').innerText()
      await app.button(/^Drop .* too$/).press('Enter')
      await app.button(/^With \d messages? dropped/).waitFor()
      await takeBack()
      await app.button('What happened').waitFor()
      assert.equal(await page.locator('#verdict').innerText(), verdict)
      await waitForHistory(app, 1)
      await takeBack()
      await waitForBranches(app, 'main')
      await waitForHistory(app, 0)
    }
    assert.equal(await page.getByText(/undo/).count(), 0)

    await page.evaluate(() => history.forward())
    await app.stableSnapshot()
    await waitForHistory(app, 0)
    await waitForBranches(app, 'main')
    await dropFirstVote(app)
    await app.button('What happened').waitFor()
    await page.reload()
    await app.button('What happened').waitFor()
    await goBack()
    await waitForBranches(app, 'main')
    assert.deepEqual(await app.events(), events)
  },
)

for (const [side, pane] of ['original', 'changed'].entries())
  chromiumTest(`a crash in the ${pane} run closes the comparison and continues there`, async (openPage, server) => {
    const app = await openPage(LAPTOP, await createSession(server, { config: FIRST_CLUSTER }))
    await app.passTime(220)
    await chooseWhatIf(app, 1, 'Drop all 4')
    await waitForVerdict(app, LOST_BROADCAST, OTHER_WINNER)
    await app.page.keyboard.press('End')
    await app.page
      .locator('.compare-heading button')
      .nth(1 - side)
      .click()
    await app.page
      .locator('.compare-pane')
      .nth(side)
      .getByRole('button', { name: /^N-3, / })
      .click()
    await app.popover.getByRole('button', { name: /^Crash/ }).click()
    await app.page.locator('rp-comparison').waitFor({ state: 'detached' })
    await waitForHistory(app, 0)
    const assertContinued = async () => {
      const kinds = /** @type {Event[]} */ (await app.events()).map(({ kind }) => kind)
      assert.deepEqual([kinds.includes('crash'), kinds.includes('drop')], [true, pane === 'changed'])
    }
    await app.eventually(assertContinued)
    if (pane === 'original') await waitForBranches(app, 'main')
    else await waitForBranches(app, 'main', 'RequestVote messages from N-3 dropped')
    await app.page.reload()
    await app.button('Play').waitFor()
    await app.eventually(assertContinued)
  })

chromiumTest('"Back to my run" restores the scroll position', async (openPage, server) => {
  const app = await openPage(LAPTOP, await createSession(server, { config: FIRST_CLUSTER }))
  await app.passTime(300)
  for (const command of ['set x 1', 'set x 2']) {
    await app.sendCommand(3, command)
    await app.passTime(200)
  }
  await app.stableSnapshot()
  await app.diagram.locator('.diagram-scroll').evaluate(scroller => (scroller.scrollTop = 10))
  const before = await app.findArrow(1)
  await chooseWhatIf(app, 1, 'Drop all 4')
  await app.button('Back to my run').click()
  await waitForBranches(app, 'main')
  await app.eventually(async () => assert.deepEqual(await app.findArrow(1), before))
})

chromiumTest('Play continues past the end of the original run', async (openPage, server) => {
  const app = await openPage(LAPTOP, await createSession(server, { config: FIRST_CLUSTER }))
  await app.passTime(220)
  const { of: length } = await app.position()
  await chooseWhatIf(app, 1, 'Drop all 4')
  await app.button('What happened').click()
  await app.page.keyboard.press('End')
  await app.waitForCursor(length)
  await app.button('Play').click()
  const original = app.page.locator('.compare-pane rp-diagram').first()
  const readCursor = () => original.evaluate((/** @type {any} */ diagram) => diagram.model.cursor)
  await app.eventually(async () => assert.ok((await readCursor()) > length))
})

chromiumTest('Ctrl+Z undoes a kept change, and not the action before it', async (openPage, server) => {
  const app = await openPage(LAPTOP, await createSession(server, { config: FIRST_CLUSTER }))
  await app.passTime(220)
  await dropFirstVote(app)
  await app.button('Keep this change').click()
  await app.page.locator('rp-comparison').waitFor({ state: 'detached' })
  const events = /** @type {Event[]} */ (await app.events())
  await app.page.keyboard.press('Control+z')
  await app.waitForCursor(events.findIndex(({ kind }) => kind === 'drop'))
})

chromiumTest('"Back to my run" returns to a what-if whose comparison was closed', async (openPage, server) => {
  const app = await openPage(LAPTOP, await createSession(server, { config: FIRST_CLUSTER }))
  await app.passTime(220)
  await chooseWhatIf(app, 1, 'Drop instead')
  await app.button('What happened').waitFor()
  await app.runCommand('Close the comparison')
  await waitForHistory(app, 0)
  await app.stableSnapshot()
  await app.diagram.locator('.diagram-scroll').evaluate(scroller => (scroller.scrollTop = 0))
  await chooseWhatIf(app, 4, 'Drop instead')
  await app.button('Back to my run').click()
  await waitForBranches(app, 'main', 'what if')
  await app.button(/^branch what if/).waitFor()
})

chromiumTest('a what-if works on etcd', async (openPage, server) => {
  const app = await openPage(LAPTOP, await createSession(server, { config: { implementation: 'etcd' } }))
  await app.elect(1)
  await chooseWhatIf(app, 1, 'Drop both')
  await waitForVerdict(app, /^What if both .* from N-1 are dropped\?$/, /N-1/)
})

serverTest('a viewer can only inspect an arrow, and loses a what-if when it is discarded', async openPage => {
  const app = await openPage(LAPTOP)
  await app.elect(1)
  const viewKey = await app.page.locator('rp-screen').evaluate((/** @type {any} */ screen) => screen.state.viewKey)
  const { key } = await app.session()
  await chooseWhatIf(app, 1, 'Drop both')
  await waitForVerdict(app, /^What if both/, /N-1/)
  const viewer = await openPage(LAPTOP, app.page.url().replace(key, viewKey))
  await waitForVerdict(viewer, /^What if both/, /N-1/)
  assert.equal(await viewer.button('Keep this change').count(), 0)
  const leaver = await openPage(LAPTOP, viewer.page.url())
  await leaver.button('Close the comparison').press('Escape')
  await waitForBranches(leaver, 'main', 'what if')
  await app.button('Back to my run').click()
  await waitForBranches(viewer, 'main')
  await viewer.page.mouse.click(...(await viewer.findArrow(1)))
  await viewer.inspector.getByRole('heading', { name: 'RequestVote from N-1 to N-2' }).waitFor()
  assert.equal(await viewer.button('Drop instead').count(), 0)
})
