// Tests the command palette and the Settings drawer.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession, crossBrowserTest } from './harness.js'

crossBrowserTest('the palette runs commands by keyboard and explains those that are unavailable', async openPage => {
  const app = await openPage()
  const { keyboard } = app.page
  await app.waitForRole(1, 'follower', 0)
  await app.button('Search actions and settings').focus()
  await keyboard.press('Enter')
  const field = app.dialog.getByRole('combobox')
  await field.fill('crash 2')
  await assertAccessible(app, 'the palette')
  await keyboard.press('Enter')
  await app.waitForRole(2, 'down', 0)
  assert.ok(await app.isFocused(app.button('Search actions and settings')), 'the focus should return')

  await keyboard.press('Enter')
  await field.fill('time out')
  await keyboard.press('ArrowDown')
  await keyboard.press('ArrowDown')
  const selected = app.dialog.locator('[aria-selected="true"]')
  assert.equal(await field.getAttribute('aria-activedescendant'), await selected.getAttribute('id'))
  assert.match(await selected.innerText(), /Time out N-2\s+N-2 is down; restart it first/)
  await keyboard.press('Enter')
  await keyboard.press('ArrowUp')
  await keyboard.press('Enter')
  await app.waitForRole(3, 'candidate', 1)
})

chromiumTest('text that is typed while the palette loads goes into its search field', async openPage => {
  const { promise: typed, resolve } = withResolver()
  const app = await openPage({}, undefined, async page => {
    await page.route('**/tools-*.js', route => typed.then(() => route.continue()))
  })
  await app.waitForRole(1, 'follower', 0)
  await app.page.keyboard.press('Meta+k')
  await app.page.keyboard.type('pau')
  resolve()
  await app.dialog.waitFor()
  await app.page.keyboard.type('se 3')
  assert.equal(await app.dialog.getByRole('combobox').inputValue(), 'pause 3')
  assert.equal(await app.page.locator('rp-presentation').count(), 0, 'P should not act as a shortcut')
})

function withResolver() {
  let resolve = () => {}
  const promise = new Promise(done => (resolve = () => done(undefined)))
  return { promise, resolve }
}

chromiumTest('the palette starts the model checker on a goal', async openPage => {
  const app = await openPage()
  await app.runCommand('Check whether a leader is elected')
  await app.page
    .locator('rp-search')
    .getByRole('button', { name: /^(Play|Replay|Show|Open)/ })
    .first()
    .waitFor()
  assert.equal(await app.page.locator('rp-search select').first().inputValue(), 'a leader is elected')
})

crossBrowserTest('one search finds rules and other settings, and a new run keeps the old one', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.button('Settings').click()
  await app.dialog.getByRole('searchbox').waitFor()
  assert.equal(await app.dialog.getByRole('switch').count(), 0, 'the groups should start collapsed')
  await app.dialog.getByRole('searchbox').fill('heartbeat')
  await app.dialog.getByRole('switch', { name: 'Serve reads under a lease' }).waitFor()
  await app.dialog.getByRole('spinbutton', { name: 'Heartbeat interval' }).waitFor()
  assert.equal(await app.dialog.getByRole('switch', { name: 'Send empty heartbeats' }).count(), 0)
  await assertAccessible(app, 'search results in Settings')

  await app.changeSettings({ Captions: 'Off', Nodes: 12 })
  await app.dialog.getByText('Nodes must be a whole number from 1 to 9.').waitFor()
  await app.changeSettings({ Nodes: 5, 'Election timeout': [200, 400], 'Vote once per term': false })
  await app.button('Start a new run').click()
  await app.waitForRole(5, 'follower', 0)
  const { config } = JSON.parse(await app.export('json'))
  assert.deepEqual([config.timers.electionTimeout, config.rules.votesOncePerTerm], [[200, 400], false])
  await app.page.goBack()
  await app.waitForRole(1, 'leader', 1)
})

chromiumTest('a phone starts a cluster with a profile and a per-node rule', async openPage => {
  const app = await openPage({ viewport: { width: 393, height: 659 } })
  await app.button('Menu').click()
  await app.menuItem('Search actions and settings').click()
  await app.dialog.getByRole('combobox').fill('new cluster')
  await app.dialog.getByRole('option', { name: 'New cluster…' }).click()
  await app.button('More settings').click()
  await app.dialog.getByText('Per-node overrides').click()
  await app.dialog.getByRole('searchbox', { name: 'Search rules' }).fill('pipel')
  await app.dialog.getByRole('switch', { name: 'Pipeline AppendEntries' }).check()
  await assertAccessible(app, 'a new cluster on a phone')
  const overflow = await app.page.locator('.settings-content').evaluate(list => list.scrollWidth - list.clientWidth)
  assert.equal(overflow, 0, 'the settings should not scroll horizontally')
  await app.dialog.getByRole('tab', { name: 'Rules' }).click()
  await app.dialog.getByLabel('Profile').selectOption('raftengine')
  await app.dialog.getByText('raftengine (July 2025)').first().waitFor()
  await app.button('Start').click()
  await app.eventually(async () => {
    const { config } = JSON.parse(await app.export('json'))
    assert.deepEqual([config.profile, config.overrides], ['raftengine', { 'N-1': { rules: { pipelining: true } } }])
  })
})

chromiumTest('the palette runs a script by step and by section', async (openPage, server) => {
  const source = `title: Script
sections:
  - {title: Election, steps: [timeout: N-1, drain, crash: N-3]}
  - {title: Failure, steps: [crash: N-1]}`
  const app = await openPage({}, await createSession(server, { source }))
  await app.runCommand('Run the script’s next step') // The first step starts the section.
  await app.runCommand('Run the script’s next step')
  await app.waitForRole(1, 'candidate', 1)
  await app.runCommand('Run the script’s next section')
  await app.waitForRole(3, 'down', 1)
  await app.waitForRole(1, 'leader', 1)
})
