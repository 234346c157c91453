// Tests the offer of the settings that a disabled rule's bug needs, and follows Figure 8 of the paper by hand.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const PLAYGROUND = { config: { nodes: 5 }, startingPoint: 'fresh' }

/** Presses a key on a pending message, and waits until the message is gone. @param {import('playwright-core').Locator} handle @param {string} key */
async function consume(handle, key) {
  const id = await handle.getAttribute('data-message')
  const fixed = handle.page().locator(`#diagram .diagram-handle[data-message="${id}"]`)
  await fixed.press(key)
  await fixed.waitFor({ state: 'detached' })
}

/** Delivers the message from one node to another, and then its reply. @param {AppPage} app @param {number} from @param {number} to */
async function exchange(app, from, to) {
  for (const link of [`from N-${from} to N-${to}`, `from N-${to} to N-${from}`])
    await consume(app.diagram.locator(`.diagram-handle[aria-label*="${link}"]`), 'd')
}

/** Drops the pending messages whose names contain `text`. @param {AppPage} app */
async function dropAll(app, text = ' from ') {
  const handles = app.diagram.locator(`.diagram-handle[aria-label*="${text}"]`)
  while ((await handles.count()) > 0) await consume(handles.first(), 'x')
}

/** @param {AppPage} app @param {number} node */
async function crash(app, node) {
  await dropAll(app)
  await app.chooseNodeAction(node, 'Crash')
  await app.diagram.getByRole('button', { name: new RegExp(`^N-${node}, down`) }).waitFor()
}

/** Times out a node once for each term, and drops all earlier messages. @param {AppPage} app @param {number} node @param {number[]} terms */
async function campaign(app, node, ...terms) {
  for (const term of terms) {
    await dropAll(app)
    await app.chooseNodeAction(node, 'Time out')
    await app.waitForRole(node, 'candidate', term)
  }
}

/** Collects two votes, and drops the candidate's other requests. @param {AppPage} app @param {number} node @param {number[]} voters */
async function win(app, node, voters) {
  for (const other of [1, 2, 3, 4, 5].filter(id => !voters.includes(id))) await dropAll(app, `to N-${other}`)
  for (const voter of voters) await exchange(app, node, voter)
}

chromiumTest(
  'Figure 8 loses a committed entry once the user accepts the offered batch size',
  async (openPage, server) => {
    const app = await openPage({}, await createSession(server, PLAYGROUND))
    await app.openSettings()
    await app.changeSettings({ 'Commit only entries from the current term': false })
    await app.dialog.getByRole('searchbox').fill('Commit only entries')
    await app.waitForText(/^The scenario of this bug also needs a batch size of 1\./)
    const link = app.dialog.getByRole('link', { name: 'Open the scenario' })
    assert.equal(await link.getAttribute('href'), '#/scenario/commitsOwnTermOnly')
    await assertAccessible(app, 'the offer')
    await app.button('Change this setting too').press('Enter')
    await app.waitForText(/^These settings include /)
    assert.ok(await app.isFocused(app.dialog.getByRole('switch', { name: /^Commit only entries from/ })))
    await app.button('Start a new run').click()
    await app.button(/^Rule off: Commit only entries/).waitFor()

    // (a) N-1 replicates entry 2 to N-2 only.
    await app.elect(1)
    await app.sendCommand(1, 'set x 1')
    await exchange(app, 1, 2)
    // (b) N-1 crashes. N-5 is elected, and appends another entry 2.
    await crash(app, 1)
    await campaign(app, 5, 2)
    await win(app, 5, [3, 4])
    // (c) N-5 crashes. N-1 is elected, and replicates its old entry to N-3, which first rejects the no-op.
    await crash(app, 5)
    await app.chooseNodeAction(1, 'Restart')
    await app.waitForRole(1, 'follower', 1)
    await campaign(app, 1, 2, 3)
    await win(app, 1, [2, 3])
    for (const follower of [2, 3, 3]) await exchange(app, 1, follower)
    // (d) N-1 crashes, and N-5 is elected without the committed entry.
    await crash(app, 1)
    await app.chooseNodeAction(5, 'Restart')
    await app.waitForRole(5, 'follower', 2)
    await campaign(app, 5, 3, 4)
    await win(app, 5, [3, 4])
    await app.page.getByRole('article', { name: /^Leader Completeness is violated/ }).waitFor()
  },
)

chromiumTest(
  'the offer in a node’s overrides leads to a new run with the needed settings',
  async (openPage, server) => {
    const config = { overrides: { 'N-2': { rules: { acksAfterFlush: false } } } }
    const app = await openPage({}, await createSession(server, { config }))
    await app.button(/^Rule off on N-2: /).click()
    await app.waitForText(/also needs disk latency\..* off on every node\.$/)
    await app.button('Change these settings too').click()
    await app.button('Start a new run').click()
    await app.button(/^Rule off: /).waitFor()
    assert.equal(JSON.parse(await app.export('json')).config.disk.mode, 'buffered')
  },
)
