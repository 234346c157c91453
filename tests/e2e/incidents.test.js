// Tests the step in which the player shows a failure beside its replay with the fix.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

/** @param {AppPage} app */
async function advanceToFix(app) {
  await app.waitForStep()
  while ((await app.page.locator('.fix-step').count()) === 0) await app.leaveStep()
}

/** @param {AppPage} app @param {string} name */
const findSide = (app, name) => app.page.getByRole('region', { name, exact: true })

chromiumTest(
  'the fix of an incident opens at the violation, and one strip moves both runs',
  async (openPage, { url }) => {
    const app = await openPage({ viewport: { width: 1366, height: 657 } }, `${url}/#/scenario/membership-2015`)
    const { page } = app
    const [without, withFix] = ['Without the fix', 'With the fix'].map(name => findSide(app, name))
    const countBranches = () =>
      page.locator('rp-screen').evaluate(screen => {
        const { store } = /** @type {import('../../static/js/components/component.js').Component} */ (screen).app
        return store.view.branches?.list().length
      })
    await advanceToFix(app)
    await without.getByRole('heading', { name: 'Leader Completeness is violated' }).waitFor()
    await withFix.getByRole('heading', { name: 'No violation', exact: true }).waitFor()
    await without.getByTitle('N-1, no entry 4, part of a violation').getByText('missing').waitFor()
    await without.getByText('Confirmed: x = 1').waitFor()
    await withFix.getByText('No response yet').waitFor()
    await withFix.getByText(/N-2 cannot change the membership/).waitFor()
    assert.equal(await withFix.locator('.log-violated').count(), 0)
    await assertAccessible(app, 'a fix')
    const branches = await countBranches()

    await page.locator('.story-chip', { hasText: 'The runs differ' }).click()
    await without.getByRole('heading', { name: 'No violation yet' }).waitFor()
    await without.getByTitle(/^N-2, entry 3, term 2, members/).waitFor()
    await withFix.getByTitle('N-2, no entry 3').waitFor()
    await app.button('Next').waitFor()
    await app.skipCaptions()
    await without.getByRole('heading', { name: 'Leader Completeness is violated' }).waitFor()

    await app.button('Back').click()
    await page.locator('rp-stage').waitFor()
    await app.leaveStep()
    await without.waitFor()
    assert.equal(await countBranches(), branches, 'the replay should be reused')

    await app.button('Open in playground').click()
    await page.locator('#verdict', { hasText: 'Leader Completeness' }).waitFor()
    await page.locator('#compared-diagram').waitFor()
  },
)

chromiumTest(
  'a phone shows the runs of a fix as two tabs, opens the fixed one, and outlines a wrong response',
  async (openPage, { url }) => {
    const app = await openPage({ viewport: { width: 393, height: 659 } }, `${url}/#/scenario/redis-empty-read-2020`)
    await advanceToFix(app)
    await findSide(app, 'With the fix').getByText('Confirmed: x = 1').waitFor()
    await app.button('Without the fix').click()
    await findSide(app, 'Without the fix').locator('.violated', { hasText: 'Confirmed: x is not set' }).waitFor()
    assert.equal(await app.page.locator('.compare-pane').count(), 1)
    await assertAccessible(app, 'a fix on a phone')
  },
)

chromiumTest('a lesson continues after its fix, without the marks of that failure', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/scenario/new-node`)
  await advanceToFix(app)
  await app.page.locator('.compare-pane .log-violated').first().waitFor()
  await app.leaveStep()
  await app.page.locator('.section-step').waitFor()
  await app.page.locator('rp-stage rp-logs td').first().waitFor()
  // The stage shows the failed run while the new one loads, and redraws in a later frame.
  await app.eventually(async () => assert.equal(await app.page.locator('.log-violated, .violation-halo').count(), 0))
  await app.button('Back').click()
  await findSide(app, 'With the fix').getByRole('heading', { name: 'No violation', exact: true }).waitFor()
})

chromiumTest('a replay that was made before the failure is not taken for the fix', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/scenario/membership-2015`)
  await app.waitForStep()
  await app.leaveStep()
  await app.page.locator('.section-step').waitFor()
  await app.page.locator('rp-screen').evaluate(async screen => {
    const { app } = /** @type {import('../../static/js/components/component.js').Component} */ (screen)
    await app.request({ do: 'replay', branch: 1, rules: { commitsBeforeConfigChange: true } })
  })
  await advanceToFix(app)
  await findSide(app, 'With the fix').getByTitle('N-1, leader, term 3', { exact: true }).waitFor()
})
