// Tests the model checker panel: running and canceling a search, and replaying the trace that it finds.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession, crossBrowserTest, serverTest } from './harness.js'

chromiumTest(
  'the model checker finds, explains and replays a shortest trace, using only the keyboard',
  async openPage => {
    const app = await openPage()
    const { page } = app
    await app.button('Invariants hold').press('Enter')
    await page.getByLabel('Can this happen?').selectOption('a command is removed')
    await app.button('Run model checker').press('Enter')
    await app.waitForText('This can happen in 9 steps')
    await page.getByText('What happens in this trace?').press('Enter')
    await app.waitForText('N-1 is elected without a vote from N-3')
    await assertAccessible(app, 'model checker result')
    await app.button('Replay trace').press('Enter')
    await app
      .button(/Found: 9 steps/)
      .first()
      .waitFor()
    await app.waitForText(/^4 · N-2 overwrites conflicting entries in N-1's log/)
    const { at, of } = await app.position()
    assert.ok(at > of - 5, `the cursor should be near the end of the trace, but is at event ${at} of ${of}`)
    await app.waitForText(/N-1’s entry 1 conflicts with N-2’s, so it deletes that entry/)
    await page
      .locator('.search-phases')
      .getByRole('button', { name: /^N-1 is elected without/ })
      .press('Enter')
    await app.waitForRole(1, 'candidate', 1)

    await page.getByLabel('Can this happen?').selectOption('Log Matching') // this search runs long enough to be canceled
    await app.button('Large').press('Enter')
    await app.button('Run model checker').press('Enter')
    await app.waitForText(/^Not found within [1-9]\d* steps?\. Still searching/)
    const cancel = await app.button('Cancel').boundingBox()
    await app.button('Cancel').press('Enter')
    await app.waitForText(/^Canceled\. Not found within/)
    await page.mouse.click((cancel?.x ?? 0) + 9, (cancel?.y ?? 0) + 9)
    await app.waitForText(/^Canceled/) // a late second click on Cancel must not start a new search

    const timeouts = page.getByLabel('election timeouts')
    await page.getByText('Advanced options').press('Enter')
    await timeouts.fill('99')
    await page.getByText('Advanced options').press('Enter')
    await app.button('Run model checker').press('Enter')
    await app.eventually(async () =>
      assert.ok(await app.isFocused(timeouts), 'the invalid field should be revealed and focused'),
    )
    await timeouts.fill('1')
    await timeouts.press('Tab')

    await page.getByLabel('Can this happen?').selectOption('own')
    await page.getByLabel(/^Condition, in the syntax/).fill('{leadrs: N-1}')
    await app.button('Run model checker').press('Enter')
    await app.waitForText(/a goal has no key "leadrs"/)
  },
  { expected: /422/ },
)

serverTest('a read-only viewer on a phone can find the counterexample of a bug scenario', async (openPage, server) => {
  const response = await fetch(`${server.url}/api/sessions`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ scenario: 'votesOncePerTerm' }),
  })
  const { session, viewKey } = await response.json()
  const app = await openPage({ viewport: { width: 393, height: 659 } }, `${server.url}/#/s/${session}/${viewKey}`)
  await app.runCommand('Find a counterexample')
  await app.waitForText('Election Safety is violated in 6 steps')
  await app.button(/^Next trace \(1 of \d\)$/).waitFor()
  await assertAccessible(app, 'model checker result on a phone')
  await app.button('Show the counterexample').click()
  await app.page.getByRole('article', { name: /^Election Safety is violated/ }).waitFor()
})

crossBrowserTest(
  'a counterexample is red and opens the violation card, and a search without one states its bounds',
  async (openPage, server) => {
    const app = await openPage({}, await createSession(server, { config: { rules: { votesOncePerTerm: false } } }))
    const { page } = app
    await app.button('Invariants hold').click()
    await app.button('Run model checker').waitFor()
    assert.equal(await page.getByLabel('election timeouts').isVisible(), false, 'advanced options start collapsed')
    await app.button('Run model checker').click()
    const heading = page.getByRole('heading', { name: 'Election Safety is violated in 6 steps' })
    const [red, green] = await heading.evaluate(
      element => getComputedStyle(element).color.match(/\d+/g)?.map(Number) ?? [],
    )
    assert.ok(red > 2 * green, `the heading should be red, but has red ${red} and green ${green}`)
    await app.button('Show the counterexample').click()
    await app.button('Back to the result').click()
    await app.button(/^Next trace/).click()
    await app.button(/Found: 6 steps \(2 of/).waitFor()
    await app.button('Replay with the rule on').click()

    await app.button('Invariants hold').click()
    await app.button('Small').click()
    await app.button('Run model checker').click()
    await app.waitForText('No violation within these bounds')
    await app.waitForText(/^Bounds: 3 nodes, 2 election timeouts, .*starting from the beginning\.$/)
    await app.waitForText(/^Assumptions: The nodes follow the paper profile\./)

    await app.button('Auto').click()
    await page.getByLabel('Can this happen?').selectOption('the cluster gets stuck')
    await app.button('Run model checker').click()
    await app.waitForText('Liveness holds within these bounds')

    await page.getByLabel('Can this happen?').selectOption('a snapshot is installed')
    await app.button('Run model checker').click()
    await app.waitForText(/^This can happen in/)
    await app.button('Small').click()
    await app.button('Run model checker').click()
    await app.waitForText(/Raise the budget for snapshots to 1\./)

    await page.getByText('Advanced options').click()
    await page.getByLabel('Ask about node').selectOption('N-2')
    await page.getByLabel('and its log entry').fill('1')
    await app.button('entry 1 of N-2 is removed').waitFor()
  },
)

chromiumTest(
  'a search that finds no violation with a safety rule off names what it lacked',
  async (openPage, server) => {
    const app = await openPage({}, await createSession(server, { config: { rules: { acksAfterFlush: false } } }))
    await app.openPanel('Model checker')
    await app.button('Small').click()
    await app.button('Run model checker').click()
    await app.waitForText(
      /^This does not mean that the rule “Flush entries before acknowledging them” is unnecessary\..* using disk latency\.$/,
    )
  },
)

chromiumTest('a search that keeps widening its budget shows its progress and can be canceled', async openPage => {
  const app = await openPage()
  await app.button('Invariants hold').click()
  await app.button('Run model checker').click()
  await app.waitForText('Not found with the first budget. Trying larger ones…')
  await app.button('Cancel').click()
  await app.waitForText(/^Canceled\./)
  await app.page.getByText('Exhausted budgets').click()
  await app.waitForText(/^No trace exists with 2 election timeouts/)
})
