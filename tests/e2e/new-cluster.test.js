// Tests the New popover, returning to the last run, and the routes that wait for a session or a chunk.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, serverTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const PHONE = { viewport: { width: 393, height: 659 } }

/** @param {AppPage} app @param {string} name */
const startingPoint = (app, name) => app.dialog.getByRole('radio', { name, exact: true })

chromiumTest(
  'New pauses the run, Start plays the new cluster, and Back returns to the previous run',
  async openPage => {
    const app = await openPage()
    await app.elect(2)
    await app.button('Play').click()
    await app.button('New').click()
    await app.dialog.getByText('A majority is 2, so 1 node can fail.', { exact: true }).waitFor()
    await app.page.keyboard.press('Escape')
    await app.button('Play').waitFor()
    await app.eventually(async () => assert.ok(await app.isFocused(app.button('New'))))

    const previous = await app.session()
    await app.button('New').press('Enter')
    await app.dialog.waitFor()
    await app.page.keyboard.type('5')
    await app.dialog.getByText('A majority is 3, so 2 nodes can fail.', { exact: true }).waitFor()
    await startingPoint(app, 'Conflicting logs').check()
    const nodeCount = app.dialog.getByRole('spinbutton')
    await startingPoint(app, 'Conflicting logs').focus()
    await nodeCount.click()
    assert.ok(await app.isFocused(nodeCount), 'a click should focus the field')
    await assertAccessible(app, 'the New popover')
    await app.page.keyboard.press('Enter')
    await app.nodeHeader(5).waitFor()
    await app.button('Pause').waitFor()
    await app.waitForRole(1, 'follower', 3)
    assert.match(await app.export('scenario'), /maxEntries: 8[^]*set x 9/)

    await app.page.goBack()
    await app.waitForRole(2, 'leader', 1)
    assert.deepEqual(await app.session(), previous)

    // A pause leaves the timers on, but a cluster that is started by hand has them off.
    const findCutTitle = (/** @type {string} */ treatment) =>
      app.page.locator('.link-target', { hasText: `Cut the link from N-1 to N-2 and ${treatment} its messages` })
    await app.button('New').click()
    await app.button('Start by hand').click()
    await app.waitForRole(2, 'follower', 0)
    await app.waitForText('Timers off')
    await findCutTitle('hold').waitFor({ state: 'attached' })
    await app.button('Play').click()
    await app.waitForText('Timers on')
    await app.button('Pause').click()
    await findCutTitle('drop').waitFor({ state: 'attached' })
    await app.chooseNodeAction(1, 'Isolate and drop')
    await app.waitForText('N-1 is isolated, and its messages are dropped')

    await app.button('New').click()
    await app.button('More settings').click()
    await app.page.locator('rp-settings').getByRole('button', { name: 'Start by hand' }).click()
    await app.waitForText('Timers off')
  },
)

chromiumTest('a phone disables the choices that do not apply, and names another implementation', async openPage => {
  const app = await openPage(PHONE)
  await app.button('New').click()
  await startingPoint(app, 'Conflicting logs').check()
  await app.button('Fewer nodes').click()
  await app.dialog.getByText('A majority is 2, so no node can fail.', { exact: true }).waitFor()
  await app.dialog.getByText('This starting point needs at least 3 nodes.').waitFor()
  assert.ok(await startingPoint(app, 'Conflicting logs').isDisabled())
  assert.ok(await startingPoint(app, 'Fresh start').isChecked())
  await app.dialog.getByLabel('Implementation').selectOption('etcd')
  assert.ok(await app.button('Production').isDisabled())
  await startingPoint(app, 'Stable leader').check()
  await assertAccessible(app, 'the New popover on a phone')
  await app.button('More settings').click()
  await app.dialog.getByText('Stable leader: Every node has applied two commands.').waitFor()
  await app.button('Start').click()
  await app.waitForRole(1, 'leader', 1)
  await app.waitForText('Runs etcd')
  await app.page.setViewportSize({ width: 1366, height: 657 })
  await app.page.getByRole('banner').getByText('Runs etcd').waitFor()
})

chromiumTest('the palette finds a new cluster by its synonyms and by its size', async openPage => {
  const app = await openPage()
  await app.button(/^Search actions/).click()
  const search = (/** @type {string} */ query) => app.dialog.getByRole('combobox').fill(query)
  for (const query of ['restart', 'reset', 'start over']) {
    await search(query)
    await app.dialog.getByRole('option', { name: 'New cluster…' }).waitFor()
  }
  for (const [query, size] of Object.entries({ '1 node': '1 node', 'seven nodes': '7 nodes', '5 nodes': '5 nodes' })) {
    await search(query)
    await app.dialog.getByRole('option', { name: `New cluster with ${size}…` }).waitFor()
  }
  await search('20 nodes')
  await app.waitForText('A new cluster has 1 to 9 nodes')
  await search('5 nodes')
  await app.page.keyboard.press('Enter')
  assert.equal(await app.dialog.getByLabel('Nodes', { exact: true }).inputValue(), '5')
})

serverTest(
  'the playground resumes the last run where it was left, or starts a new one if it is gone',
  async (openPage, { url }) => {
    const app = await openPage()
    await app.elect(2)
    await app.page.keyboard.press('ArrowLeft')
    const [first, { position }] = [await app.session(), await app.stableSnapshot()]
    const goHome = () => app.page.getByRole('link', { name: 'Raftplay' }).click()
    const returnToPlayground = async () => {
      await app.page.getByRole('navigation').getByRole('link', { name: 'Playground' }).click()
      await app.page.waitForURL(/#\/s\//)
    }
    await goHome()
    await app.page.goto(`${url}/#/scenario/stale-leader`) // A lesson does not become the last run.
    await app.openInPlayground()
    await goHome()
    await returnToPlayground()
    await app.waitForCursor(position.at)
    assert.deepEqual(await app.session(), first)

    await goHome()
    await fetch(`${url}/api/sessions/${first.session}`, {
      method: 'DELETE',
      headers: { Authorization: `Bearer ${first.key}` },
    })
    await returnToPlayground()
    await app.waitForRole(2, 'follower', 0)
    assert.notDeepEqual(await app.session(), first)
  },
)

chromiumTest('a run that is left while it plays resumes with everything that was on screen', async openPage => {
  const app = await openPage()
  await app.button('Play').click()
  const leader = app.diagram.getByRole('button', { name: /, leader, term \d+$/ })
  await leader.waitFor()
  await app.page.getByRole('link', { name: 'Raftplay' }).click()
  await app.page.getByRole('navigation').getByRole('link', { name: 'Playground' }).click()
  await leader.waitFor()
  await app.button('Play').waitFor()
})

serverTest(
  'a route that waits for a session or a chunk removes the previous screen at once',
  async (openPage, { url }) => {
    const app = await openPage({}, `${url}/#/learn`, async () => {})
    /** The request that each route waits for, and the element that shows that it has opened. */
    const routes = [
      ['playground', '**/api/sessions', 'rp-playground main'],
      ['new', '**/api/sessions', 'rp-playground main'],
      ['scenario/first-election', '**/api/sessions', 'rp-player main'],
      ['puzzle/1/1/1', '**/*.js', 'rp-puzzle main'],
      ['write', '**/*.js', 'rp-editor > *'],
    ]
    for (const [route, pattern, opened] of routes) {
      await app.page.goto(`${url}/#/scenario/stale-leader`)
      await app.waitForStep()
      let release = () => {}
      const released = new Promise(resolve => (release = () => resolve(null)))
      await app.page.route(pattern, request => released.then(() => request.continue()))
      await Promise.all([app.page.waitForRequest(pattern), app.page.goto(`${url}/#/${route}`)])
      assert.equal(await app.page.locator('rp-player').count(), 0, `#/${route} should have removed the lesson`)
      release()
      await app.page.locator(opened).first().waitFor()
      await app.page.unroute(pattern)
    }
  },
)

serverTest(
  'the playground explains why it could not start a cluster',
  async (openPage, { url }) => {
    const refuse = { status: 503, json: { error: { message: 'the server is full' } } }
    const app = await openPage({}, `${url}/#/playground`, async page => {
      await page.route('**/api/sessions', request => request.fulfill(refuse), { times: 1 })
    })
    await app.waitForAlert('The server is full.')
    await app.button('Try again').click()
    await app.waitForRole(1, 'follower', 0)
  },
  { expected: /503/ },
)

chromiumTest('timing that cannot work gets a warning in the settings and in the running cluster', async openPage => {
  const app = await openPage()
  await app.button('New').click()
  await app.button('More settings').click()
  await app.dialog.getByRole('tab', { name: 'Timers and disks' }).click()
  const warning = /The heartbeat interval \(400 ms\) is too long/
  /** @param {string} ms @param {'visible'|'hidden'} state */
  const setHeartbeat = async (ms, state) => {
    await app.dialog.getByLabel('Heartbeat interval').fill(ms)
    await app.page.keyboard.press('Tab')
    await app.dialog.getByRole('status').getByText(warning).waitFor({ state })
  }
  await setHeartbeat('400', 'visible')
  await setHeartbeat('60', 'hidden')
  await setHeartbeat('400', 'visible')
  await assertAccessible(app, 'the timing warning')
  await app.dialog.getByRole('button', { name: 'Start', exact: true }).click()
  await app.page.locator('rp-hint').getByText(warning).waitFor()
})
