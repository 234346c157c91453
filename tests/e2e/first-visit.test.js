// Tests the playground's screen as a first visit shows it: the running cluster, its one-click actions, the ring and Help.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest } from './harness.js'

/** @import { Locator } from 'playwright-core' */
/** @import { AppPage } from './app-page.js' */

const LAPTOP = { viewport: { width: 1366, height: 657 } }
const PHONE = { viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true }
const MOVING = /** @type {const} */ ({ reducedMotion: 'no-preference' })

/** @param {AppPage} app @param {RegExp} name */
const ringNode = (app, name) => app.page.locator('#cluster').getByRole('button', { name })

/** @param {Locator} locator */
const measure = async locator => (await locator.boundingBox()) ?? assert.fail(`${locator} should be visible`)

/** Waits until a node has applied `set x 1`, which it does only after the command is committed. @param {AppPage} app */
const waitForCommit = app =>
  ringNode(app, /, x = 1$/)
    .first()
    .waitFor()

/** Clicks the half of a link that is nearer to `from`. @param {AppPage} app @param {number} from @param {number} to */
async function clickLink(app, from, to) {
  const { x, y, width, height } = await measure(app.page.locator(`.link-target[data-from="${from}"][data-to="${to}"]`))
  await app.page.mouse.click(x + width / 2, y + height / 2)
}

chromiumTest(
  'a first visit drops a message, crashes the leader and commits a command in six clicks',
  async (openPage, { url }) => {
    const app = await openPage({ ...LAPTOP, ...MOVING }, `${url}/#/playground`, async page => {
      await page.addInitScript(() => {
        const counts = { clicks: 0, dialogs: 0 }
        Object.assign(window, { counts })
        addEventListener('click', () => counts.clicks++, true)
        addEventListener('focusin', () => (counts.dialogs += document.querySelectorAll('dialog[open]').length))
      })
    })
    const { page } = app
    const leader = ringNode(app, /^N-\d, leader, /)
    await leader.waitFor()

    // Heartbeats never stop, so a slow machine that misses one message catches a later one.
    await app.eventually(async () => {
      const center = await page.evaluate(() => {
        const box = [...document.querySelectorAll('#diagram .diagram-handle')].at(-1)?.getBoundingClientRect()
        return box && { x: box.x + box.width / 2, y: box.y + box.height / 2 }
      })
      assert.ok(center, 'a message should be in flight')
      await page.mouse.move(center.x, center.y)
      await app.popover.waitFor({ timeout: 2000 })
    })
    await app.button('Drop').click()
    await app.eventually(async () =>
      assert.ok(/** @type {any[]} */ (await app.events()).some(event => event.kind === 'drop')),
    )

    await leader.click()
    await app.button('Crash').click()
    await ringNode(app, /^N-\d, down, /).waitFor()
    await page.mouse.move(0, 0)
    await leader.waitFor()
    await app.button('Send set x 1').click()
    await waitForCommit(app)

    const { clicks, dialogs } = await page.evaluate(() => /** @type {any} */ (window).counts)
    assert.ok(clicks > 0 && clicks <= 6, `${clicks} clicks`)
    assert.equal(dialogs, 0)
  },
)

chromiumTest(
  'with reduced motion, a first visit shows five paused nodes in the diagram and the ring',
  async (openPage, { url }) => {
    const app = await openPage(LAPTOP, `${url}/#/playground`)
    await app.waitForRole(5, 'follower', 0)
    await ringNode(app, /^N-5, follower/).waitFor()
    await app.button('Time out N-1 to start an election').waitFor()
    await app.page.locator('#cluster').getByText('Click a link to cut it.').waitFor()
    await app.stableSnapshot()
    assert.ok(await app.button('Play').isVisible())
    assert.ok((await measure(app.diagram)).height >= 500)
  },
)

chromiumTest('a phone opens on a running cluster, where one tap sends a command', async (openPage, { url }) => {
  const app = await openPage({ ...PHONE, ...MOVING }, `${url}/#/playground`)
  await app.button('Send set x 1').tap() // This waits until there is a leader.
  await app.button('Send set x 2').waitFor()
  await app.page.getByRole('tab', { name: 'Cluster' }).tap()
  await waitForCommit(app)
})

chromiumTest('a phone still shows the first election when it invites a tap on an arrow', async (openPage, { url }) => {
  const app = await openPage({ ...PHONE, ...MOVING }, `${url}/#/playground`)
  await app.page.locator('[data-suggestion="banner"]').waitFor()
  const fold = app.diagram.getByText(/heartbeat rounds/).first()
  const countRounds = async () => parseInt((await fold.textContent()) ?? '')
  // The history last moves when the fold appears. A tap picks from a moment earlier, so let a whole round pass after that.
  const rounds = await countRounds()
  await app.eventually(async () => assert.ok((await countRounds()) >= rounds + 2))
  const { x, y, width, height } = await measure(app.diagram.locator('.arrow[data-message="1"] .line'))
  await app.page.touchscreen.tap(x + width / 2, y + height / 2)
  await app.popover.getByText(/RequestVote/).waitFor()
  await app.button('Drop instead').waitFor()
})

chromiumTest('one button enlarges the diagram or the ring, and one restores both', async openPage => {
  const app = await openPage(LAPTOP)
  const restore = app.button('Show the diagram and the cluster')
  const ring = app.page.locator('#cluster')
  for (const [name, view, other] of /** @type {const} */ ([
    ['Enlarge the diagram', app.diagram, ring],
    ['Enlarge the cluster', ring, app.diagram],
  ])) {
    await other.waitFor()
    const { width } = await measure(view)
    await app.button(name).press('Enter')
    await other.waitFor({ state: 'detached' })
    assert.ok((await measure(view)).width > 1.5 * width, name)
    assert.ok(await app.isFocused(restore))
    await assertAccessible(app, name)
    await restore.click()
  }
})

chromiumTest('a node’s actions open in a popover that covers no node of the ring', async (openPage, { url }) => {
  const app = await openPage(LAPTOP, `${url}/#/playground`)
  const nodes = ringNode(app, /^N-\d, /)
  await nodes.nth(4).waitFor()
  for (const node of await nodes.all()) {
    await node.click()
    await app.popover.getByRole('button', { name: 'Crash' }).waitFor()
    const popover = await measure(app.popover)
    for (const other of await nodes.all()) {
      const { x, y, width, height } = await measure(other)
      const isBeside = x + width <= popover.x || x >= popover.x + popover.width
      const isAboveOrBelow = y + height <= popover.y || y >= popover.y + popover.height
      assert.ok(isBeside || isAboveOrBelow, `the popover of ${node} covers ${other}`)
    }
    await app.page.keyboard.press('Escape')
  }
  await nodes.first().click()
  await assertAccessible(app, 'a node’s actions')
  await app.button('Inspect').click()
  await app.inspector.getByRole('heading', { name: /^N-1 / }).waitFor()
})

chromiumTest(
  'a click or the keyboard cuts and restores one direction of a link, and Heal takes one click',
  async openPage => {
    const app = await openPage(LAPTOP)
    const { keyboard } = app.page
    const summary = app.button('Edit network')
    await app.elect(1)
    await clickLink(app, 1, 2)
    await summary.and(app.page.getByTitle('Cut from N-1 to N-2;')).waitFor()
    await clickLink(app, 1, 2)
    await summary.waitFor({ state: 'detached' })

    await app.nodeHeader(3).press('l')
    await app.menuItem('N-1').waitFor()
    await keyboard.press('Enter')
    await summary.and(app.page.getByTitle('Cut from N-3 to N-1;')).waitFor()
    await assertAccessible(app, 'a cut link')
    await app.nodeHeader(3).press('u')
    await app.menuItem('N-1').press('Enter')
    await summary.waitFor({ state: 'detached' })

    await app.chooseNodeAction(2, 'Isolate and hold')
    await app.button('Heal').click()
    await summary.waitFor({ state: 'detached' })
    assert.ok(await app.isFocused(app.button('Partition')))
  },
)

chromiumTest(
  'the ring counts a candidate’s votes, and keeps the tally beside the winner until it commits',
  async (openPage, { url }) => {
    const app = await openPage(LAPTOP, `${url}/#/playground`)
    const tally = app.page.locator('.ring-tally')
    await app.chooseNodeAction(1, 'Time out')
    await tally.getByText('1 of 5 votes').waitFor()
    await app.messageHandle('RequestVote from N-1 to N-2, pending').click()
    await app.messageHandle('RequestVote reply from N-2 to N-1, pending').click()
    await tally.getByText('2 of 5 votes').waitFor()
    await app.messageHandle('RequestVote from N-1 to N-3, pending').click()
    await app.messageHandle('RequestVote reply from N-3 to N-1, pending').click()
    await tally.getByText('Won with 3 of 5').waitFor()
    await ringNode(app, /^N-1, leader, term 1, won with 3 of 5/).waitFor()
    await app.button('Deliver all').click()
    await tally.waitFor({ state: 'detached' })
  },
)

chromiumTest('Send and “Add node” say that they need a leader, and then take one click', async openPage => {
  const app = await openPage(LAPTOP)
  await app.button('Send set x 1').press('Enter')
  await app.waitForAlert(/^Send: there is no leader/)
  await app.button('Add node').press('Enter')
  await app.waitForAlert(/^Add node: .*needs a leader/)
  await app.elect(2)
  await app.sendCommand(2, 'set x 7')
  await app.button('Send set x 8').click()
  await app.page.getByRole('gridcell', { name: /^N-2, entry 3, term 1, set x 8/ }).waitFor()
  await app.button('Add node').click()
  await ringNode(app, /^N-4, /).waitFor()
})

chromiumTest('Help opens the legend', async openPage => {
  const app = await openPage(LAPTOP)
  await app.button('Help').click()
  await app.dialog.getByText('Cut link.', { exact: true }).waitFor()
})

chromiumTest(
  'the invitation lasts until the user acts on a message, also on a later visit',
  async (openPage, { url }) => {
    const app = await openPage(LAPTOP, `${url}/#/playground`)
    await app.button('Play').click()
    await app.page.locator('[data-suggestion="banner"]').getByText('What if a message were lost?').waitFor()
    await app.button('Pause').click()
    await assertAccessible(app, 'the invitation')
    await app.chooseNodeAction(1, 'Time out')
    await app.chooseMessageAction('RequestVote from N-1 to N-2, pending', 'Drop')
    await app.waitForText('Nothing happens until you act or press Play.')
    await app.page.reload()
    await app.button('Play').click()
    await app.page.locator('[data-suggestion="banner"]').getByText('Choose Send.').waitFor()
  },
)

for (const [device, options, labels] of /** @type {const} */ ([
  ['laptop', LAPTOP, /^Vote for N-[15]( in t2)?\?$/],
  ['phone', PHONE, /^N-[15]\?$/],
]))
  chromiumTest(
    `on a ${device}, the logs have a key and pending requests name their senders`,
    async (openPage, { url }) => {
      const app = await openPage(options, `${url}/#/playground`)
      await app.elect(3)
      const key = app.page.locator('.log-legend')
      await key.getByText(/node unaware$/i).waitFor()
      assert.equal(await key.getByText('Not committed').count(), 0)
      const entry = await measure(app.page.locator('.log-box').getByText('t1').nth(2))
      if (device === 'phone') {
        const header = await measure(app.nodeHeader(3))
        assert.ok(header.x < entry.x && entry.x < header.x + header.width, 'a log should be below its lifeline')
      }
      for (const node of [1, 5]) await app.chooseNodeAction(node, 'Time out')
      await app.eventually(async () => assert.equal(await app.diagram.locator('text').getByText(labels).count(), 8))
    },
  )

chromiumTest('Settings applies a new message loss to the current run', async openPage => {
  const app = await openPage(LAPTOP)
  await app.elect(1)
  const session = await app.session()
  for (const [settings, text] of /** @type {[Record<string, number|[number, number]>, string][]} */ ([
    [{ 'Message loss': 30 }, 'loss 30%'],
    [{ Latency: [10, 40] }, 'latency 10 to 40 ms'], // The loss stays, so the caption does not mention it.
    [{ 'Message loss': 0 }, 'loss 0%'],
  ])) {
    await app.openSettings('Network')
    await app.changeSettings(settings)
    await app.button('Apply to this run').click()
    await app.page.locator('rp-caption').getByText(`The cluster now has new settings: ${text}.`).waitFor()
  }
  assert.deepEqual(await app.session(), session)
})

chromiumTest('Settings applies new timers and a new message loss as one step, which a link keeps', async openPage => {
  const app = await openPage(LAPTOP)
  /** @param {AppPage} shown */
  const readTimeout = async shown => {
    await shown.openSettings('Timers and disks')
    const value = await shown.dialog.getByLabel('Election timeout, minimum').inputValue()
    await shown.dialog.getByRole('button', { name: 'Close' }).click()
    return value
  }
  await app.elect(1)
  const { length } = await app.events()
  await app.openSettings()
  await app.changeSettings({ 'Message loss': 40, 'Election timeout': [2000, 1000] })
  await app.waitForText('Election timeout must have a minimum that is at most its maximum.')
  assert.equal(await app.button('Apply to this run').isDisabled(), true)
  await app.changeSettings({ 'Election timeout': [1000, 2000] })
  await app.button('Apply to this run').click()
  const caption = 'The cluster now has new settings: loss 40%, election timeout 1000 to 2000 ms.'
  await app.page.locator('rp-caption').getByText(caption).waitFor()
  await app.waitForCursor(length + 1)
  const link = await app.share()

  await app.page.keyboard.press('ControlOrMeta+z')
  await app.waitForCursor(length)
  assert.equal(await readTimeout(app), '150')
  assert.equal(await readTimeout(await openPage(LAPTOP, link)), '1000')
})
