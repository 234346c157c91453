// Tests the chip that shows the safety rules that are off.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession, serverTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const ONE_RULE = { config: { rules: { voteComparesLogs: false } } }
const ONE_RULE_LABEL = 'Rule off: Vote only for an up-to-date log'

/** @param {AppPage} app */
const locateChip = app => app.page.locator('rp-disabled-rules')

for (const [device, viewport, colorScheme] of /** @type {const} */ ([
  ['a laptop', { width: 1366, height: 657 }, 'light'],
  ['a phone', { width: 393, height: 659 }, 'dark'],
]))
  chromiumTest(`the chip names a disabled rule and turns it back on, on ${device}`, async (openPage, server) => {
    const app = await openPage({ viewport, colorScheme }, await createSession(server, ONE_RULE))
    await app.button(ONE_RULE_LABEL).press('Enter')
    assert.equal(await app.dialog.getByRole('switch', { name: 'Vote only for an up-to-date log' }).isChecked(), false)
    await app.dialog.getByRole('button', { name: 'Close' }).click()
    await assertAccessible(app, `a disabled rule on ${device}`)
    await app.button('Turn the rule back on').press('Enter')
    await locateChip(app).waitFor({ state: 'detached' })
    assert.equal(JSON.parse(await app.export('json', 2)).config.rules.voteComparesLogs, true)
    await app.page.locator('rp-playground:focus-within').waitFor()
  })

chromiumTest(
  'the chip lists the rules of the cluster and of a node, and turns all of them on',
  async (openPage, server) => {
    const config = { ...ONE_RULE.config, overrides: { 'N-2': { rules: { persistsVote: false } } } }
    const app = await openPage({}, await createSession(server, { config }))
    await app.button(/^2 rules off: /).click()
    await app.page
      .getByRole('menuitem', { name: /^Persist/ })
      .filter({ hasText: 'Rule off on N-2' })
      .click()
    await app.dialog.getByRole('heading', { name: 'Overrides for N-2' }).waitFor()
    await app.button('Cancel').click()
    await app.button('Turn the 2 rules back on').click()
    await locateChip(app).waitFor({ state: 'detached' })
  },
)

serverTest('a watcher and an audience see the disabled rule but get no button', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, ONE_RULE))
  await app.button(ONE_RULE_LABEL).waitFor()
  const watcher = await openPage({}, await app.share('Watch live'))
  await app.runCommand('Present')
  await app.page.locator('rp-presentation-bar').waitFor()
  for (const viewer of [watcher, app]) {
    await viewer.waitForText(ONE_RULE_LABEL)
    assert.equal(await locateChip(viewer).getByRole('button').count(), 0)
  }
})

chromiumTest(
  'a lesson with open questions does not name its rule, and a challenge keeps its rule off',
  async (openPage, server) => {
    const lesson = await openPage({}, `${server.url}/#/scenario/commit-rule`)
    await lesson.waitForStep()
    assert.equal(await locateChip(lesson).count(), 0)
    await lesson.openInPlayground()
    await lesson.waitForText('A safety rule is off')
    assert.doesNotMatch(await locateChip(lesson).innerHTML(), /current term/)

    const challenge = await openPage({}, `${server.url}/#/scenario/two-leaders-one-term`)
    await challenge.openInPlayground()
    await challenge.waitForText(/^Rule off: Persist/)
    assert.equal(await locateChip(challenge).getByRole('button').count(), 0)
  },
)

chromiumTest('a profile is one chip that lists its rules and leaves room for the story', async (openPage, server) => {
  const app = await openPage({ viewport: { width: 1366, height: 657 } }, `${server.url}/#/scenario/test_command_1`)
  await app.skipAll()
  await app.button('Profile: raftengine').click()
  await app.page.getByRole('menuitem', { name: /^Send the term of the last entry/ }).waitFor()
  await app.page.locator('.screen-header > .story-strip').getByText('N-1 restarts').waitFor()
})
