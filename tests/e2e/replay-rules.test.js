// Tests replaying a branch's actions under different rules and comparing the two branches.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { createSession, chromiumTest } from './harness.js'

/** @typedef {import('./app-page.js').AppPage} AppPage */

const PRE_VOTE = /^pre vote diss/

/** Opens the replay dialog with the keyboard. @param {AppPage} app */
async function openDialog(app) {
  await app.button(/^branch /).focus()
  await app.page.keyboard.press('Enter')
  await app.page.getByRole('menuitem', { name: 'Replay with other rules…' }).press('Enter')
  await app.dialog.getByRole('heading', { name: 'Replay with other rules' }).waitFor()
}

/**
 * Waits until the Rules panel shows `rule` as on or off.
 * @param {AppPage} app
 * @param {string} rule
 * @param {'on'|'off'} state
 */
async function waitForRule(app, rule, state) {
  if (!(await app.page.getByRole('tabpanel', { name: 'Rules' }).isVisible())) await app.openPanel('Rules')
  await app.page
    .locator('rp-rules summary')
    .filter({ hasText: new RegExp(`^${state}${rule}(§|diss)`) })
    .waitFor()
}

for (const [device, viewport, colorScheme] of /** @type {const} */ ([
  ['on a desktop', { width: 1440, height: 900 }, 'light'],
  ['on a phone', { width: 390, height: 844 }, 'dark'],
]))
  chromiumTest(`a run is replayed with pre-vote enabled, ${device}`, async openPage => {
    const app = await openPage({ viewport, colorScheme })
    await app.chooseNodeAction(1, 'Time out')
    await app.messageHandle('vote request from N-1 to N-2, pending').click()
    await app.messageHandle('vote reply from N-2 to N-1, pending').waitFor()

    await openDialog(app)
    const replay = app.dialog.getByRole('button', { name: 'Replay', exact: true })
    await app.dialog.getByText('Change at least one rule').waitFor()
    await app.dialog.getByRole('checkbox', { name: PRE_VOTE }).press('Space')
    await app.dialog.getByRole('status').filter({ hasText: 'Changes: pre vote on' }).waitFor()
    await assertAccessible(app, `replay dialog, ${device}`)
    await replay.press('Enter')
    await app.dialog.waitFor({ state: 'detached' })

    await app.waitForText('The branches diverge at event 4')
    await app.waitForText(/^N-1: times out, becomes a candidate in term 1/)
    await app.waitForText(/^N-1: times out and requests pre-votes for term 1/)
    await app.page.locator('#compared-diagram').waitFor()
    assert.equal((await app.events()).length, 6, 'the new branch should be selected')
    await app.waitForText(
      /^The replay stopped at action 2 \(deliver: {type: RequestVote, from: N-1, to: N-2}\), which is not possible/,
    )
    await assertAccessible(app, `comparison, ${device}`)
    await waitForRule(app, 'pre vote', 'on')

    // Each branch keeps its own rules after a reload.
    await app.page.reload()
    await app.button(/^branch /).click()
    await app.page.getByRole('menuitemradio', { name: /^with preVote\b/ }).click()
    await waitForRule(app, 'pre vote', 'on')
    await app.button(/^branch /).click()
    await app.page.getByRole('menuitemradio', { name: /^main\b/ }).click()
    await waitForRule(app, 'pre vote', 'off')
  })

chromiumTest(
  'a run with a safety rule disabled is replayed with the rule enabled, and shared',
  async (openPage, server) => {
    const source = `title: Two votes
rules: {votesOncePerTerm: false}
steps:
  - timeout: N-1
  - timeout: N-2
  - handle: N-3
  - handle: N-3
  - drain: {nodes: [N-1, N-2]}
`
    const app = await openPage({}, await createSession(server, { source }))
    await app.button('Skip section').click()
    await app.waitForAlert(/^Election Safety was violated/)
    await app.openPanel('Rules')
    await app.button('Replay with other rules…').click()
    await app.dialog.getByText('votes once per term on').waitFor()
    await app.dialog.getByRole('button', { name: 'Replay', exact: true }).click()
    await app.waitForText(/^N-3: vote rejected: already voted for N-1 in term 1/)
    await app.page.keyboard.press('End')
    await app.waitForRole(2, 'follower', 1)

    const other = await openPage({}, await app.share())
    await waitForRule(other, 'votes once per term', 'on')
  },
)
