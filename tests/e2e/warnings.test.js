// Tests the warning that appears before an invariant is violated when a rule is disabled, and the explanation of the
// violation.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest } from './harness.js'

chromiumTest(
  'a double vote gets an accessible warning before Election Safety is violated',
  async (openPage, { url }) => {
    const app = await openPage({}, `${url}/#/scenario/votesOncePerTerm`)
    await app.skipAll()
    assert.equal(await app.page.locator('.timeline-mark.warning').count(), 1)
    assert.equal(await app.page.locator('.timeline-mark.violation').count(), 1)

    await app.page.getByRole('tab', { name: /^Rules/ }).click()
    const vote = app.page.getByRole('listitem').filter({ hasText: 'One Vote Per Term' })
    assert.match(await vote.innerText(), /warning[^]*N-3 votes for N-2 in term 1, but it already voted for N-1/)
    await vote.getByRole('button', { name: /^At event/ }).click()
    const position = app.page.getByRole('slider', { name: 'Position in the run' })
    await app.eventually(async () =>
      assert.match(
        (await position.getAttribute('aria-valuetext')) ?? '',
        /^event \d+ of \d+, warning: One Vote Per Term$/,
      ),
    )
    await app.diagram.locator('title', { hasText: 'warning: One Vote Per Term' }).waitFor({ state: 'attached' })
    const safety = app.page.locator('.invariants li', { hasText: 'Election Safety' })
    assert.match(await safety.innerText(), /holds/)
    await position.press('End')
    await app.eventually(async () => assert.match(await safety.innerText(), /violated/))
  },
)

chromiumTest('"why?" at a stale read explains the violation and its root cause', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/scenario/confirmsReads`)
  await app.skipAll()
  const card = app.page.getByRole('region', { name: 'Linearizable (§8) is violated at event 64' })
  await app.button('Why did event 64 happen?').click()
  assert.match(
    await card.innerText(),
    /Root cause: [^]*confirmsReads[^]*Invariant: [^]*Evidence: [^]*"x = 1"[^]*Key events/,
  )
  await assertAccessible(app, 'the explanation of a violation')
  await app.button('Close the explanation').click()

  await app.page.getByRole('tab', { name: /^Rules/ }).click()
  await app.button('Why is Linearizable violated?').click()
  await card.getByRole('button', { name: /without confirming with a majority/ }).click()
  await card.locator('[aria-current]', { hasText: /^62/ }).waitFor()

  await app.button('Replay with confirmsReads on').click()
  await card.waitFor({ state: 'detached' })
  await app.button('Why is Linearizable violated?').waitFor({ state: 'detached' })
})
