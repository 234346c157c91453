// Tests sharing a run with links, short links and live links, including the fallback when the clipboard is blocked.

import assert from 'node:assert/strict'
import { assertDialogAccessible, assertAccessible } from './axe.js'
import { chromiumTest, crossBrowserTest, serverTest } from './harness.js'
import { ON_SITE } from './server.js'

crossBrowserTest('a link opens an editable copy of the run at the same event', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.sendCommand(1, 'set x 1')
  await app.button('Deliver all').click()
  await app.waitForPending()
  for (let back = 0; back < 4; back++) await app.page.keyboard.press('ArrowLeft')
  const expected = await app.stableSnapshot()
  assert.ok(expected.position.at < expected.position.of)
  const link = await app.share()
  assert.match(link, /\/#\/r\/[A-Za-z0-9_-]+$/)

  const other = await openPage({}, link)
  await other.waitForText('Shared with you.')
  await other.eventually(async () => assert.deepEqual(await other.stableSnapshot(), expected))
  assert.deepEqual(await other.events(), await app.events())
  if (!ON_SITE) assert.match(other.page.url(), /#\/s\//, 'the session URL should replace the link')
  await other.chooseNodeAction(3, 'Crash')
  await other.waitForText('Created a new branch')
  await other.waitForRole(3, 'down', 1)
  await other.page.getByText('Shared with you.').waitFor({ state: 'detached' })
  assert.deepEqual(await app.stableSnapshot(), expected, 'the original run should be unchanged')

  const last = await other.share()
  const third = await openPage({}, last)
  await third.waitForRole(3, 'down', 1)
  await third.eventually(async () =>
    assert.deepEqual((await third.stableSnapshot()).marks, (await other.stableSnapshot()).marks),
  )
  await third.chooseNodeAction(3, 'Restart')
  await third.waitForRole(3, 'follower', 1)
  assert.deepEqual(
    await third.events(),
    await third.exportedEvents(),
    'acting at the end of the run should not create a branch',
  )
})

chromiumTest('a link to a scenario includes its text and its remaining script', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/scenario/failover`)
  await app.openInPlayground()
  const title = await app.page.getByRole('heading', { level: 1 }).innerText()
  const other = await openPage({}, await app.share())
  await other.openInPlayground()
  await other.page.getByRole('banner').getByText(title).waitFor()
  const shared = (await other.events()).length
  await other.eventually(async () => assert.deepEqual(await other.events(), await app.events()))
  for (const page of [app, other]) {
    await page.skipAll()
  }
  assert.deepEqual(await other.events(), await app.events())
  assert.ok((await other.events()).length > shared + 20, 'the rest of the script should have run')
})

serverTest('a short link has a QR code and a stable URL, and opens the run', async openPage => {
  const app = await openPage()
  await app.elect(2)
  const expected = await app.stableSnapshot()
  await app.button('Share').click()
  await app.dialog.getByText('stores the run at this address until the server stops').waitFor()
  await app.dialog.getByRole('button', { name: 'Create a short link' }).click()
  const code = app.dialog.getByRole('img', { name: /^QR code for / })
  await code.waitFor()
  await app.eventually(async () =>
    assert.ok(await code.evaluate(image => /** @type {HTMLImageElement} */ (image).naturalWidth > 0)),
  )
  await app.dialog.getByRole('button', { name: 'Show full screen' }).click()
  const { width } = (await code.boundingBox()) ?? { width: 0 }
  assert.ok(width > 400, `the QR code is only ${width} pixels wide`)
  await app.dialog.getByRole('button', { name: 'Back' }).click()
  await app.page.keyboard.press('Escape')

  await app.runCommand('Show the large cluster view')
  const ring = await openPage({}, await app.share('Short link'))
  await ring.page.locator('#view > rp-cluster').waitFor()
  await app.runCommand('Show the sequence diagram')
  const short = await app.share('Short link')
  assert.match(short, /\/s\/[a-z2-7]{16}$/)
  assert.equal(await code.count(), 0)
  assert.equal(await app.share('Short link'), short, 'the same run should get the same short link')
  const other = await openPage({}, short)
  await other.waitForRole(2, 'leader', 1)
  await other.eventually(async () => assert.deepEqual(await other.stableSnapshot(), expected))
})

serverTest('a read-only viewer can share an editable copy but not the edit link', async openPage => {
  const owner = await openPage()
  await owner.elect(1)
  const viewer = await openPage({}, await owner.share('Watch live'))
  await viewer.waitForRole(1, 'leader', 1)
  await viewer.button('Share').click()
  await viewer.dialog.getByRole('tab', { name: 'Live' }).click()
  await viewer.dialog.getByRole('heading', { name: 'Watch live' }).waitFor()
  await viewer.dialog.getByText('The session is stored until this server stops').waitFor()
  assert.equal(await viewer.dialog.getByText('Collaborate (edit link)').count(), 0)
  await viewer.page.keyboard.press('Escape')
  const copy = await openPage({}, await viewer.share())
  await copy.chooseNodeAction(2, 'Crash')
  await copy.waitForRole(2, 'down', 1)
  await viewer.waitForRole(2, 'follower', 1)

  const collaborator = await openPage({}, await owner.share('Collaborate (edit link)'))
  await collaborator.chooseNodeAction(3, 'Crash')
  await owner.waitForRole(3, 'down', 1)
})

chromiumTest('if the clipboard is blocked, the link is selected for manual copying', async openPage => {
  const app = await openPage()
  await app.waitForRole(1, 'follower', 0)
  await app.page.evaluate(() => {
    navigator.clipboard.write = () => Promise.reject(new DOMException('no', 'NotAllowedError'))
  })
  await app.button('Share').click()
  await app.dialog.getByText(/^The browser blocked clipboard access/).waitFor()
  const selected = () => app.page.evaluate(() => getSelection()?.toString() ?? '')
  await app.eventually(async () => assert.match(await selected(), /\/#\/r\//))
  if (ON_SITE) return // The static site has no live links.
  await app.dialog.getByRole('tab', { name: 'Live' }).click()
  await app.dialog.getByRole('button', { name: 'Copy Watch live' }).click()
  await app.eventually(async () => assert.match(await selected(), /\/#\/s\//))
})

chromiumTest('a clipboard that is blocked late does not take the focus from the user', async openPage => {
  const app = await openPage()
  await app.waitForRole(1, 'follower', 0)
  await app.page.evaluate(() => {
    navigator.clipboard.write = () => new Promise((_, reject) => addEventListener('block', reject, { once: true }))
  })
  const link = app.dialog.locator('[data-share-method="link"]')
  const controls = [
    app.dialog.getByLabel('Title (optional)'),
    app.dialog.getByLabel('What does this run show? (optional)'),
    app.dialog.getByRole('button', { name: 'Close' }),
    app.dialog.getByRole('tab', { name: 'Export' }),
  ]
  for (const control of controls) {
    await app.button('Share').click()
    await app.eventually(async () => assert.match(await link.inputValue(), /#\/r\//))
    await control.focus()
    const keepsFocus = await control.evaluate(async element => {
      dispatchEvent(new Event('block'))
      await new Promise(requestAnimationFrame)
      return element === document.activeElement
    })
    assert.ok(keepsFocus, `${control} lost the focus`)
    assert.doesNotMatch(await app.dialog.innerText(), /The text is selected|Link copied/)
    await app.page.keyboard.press('Escape')
    await app.dialog.waitFor({ state: 'detached' })
  }
})

serverTest(
  'the share dialog reports an unreachable server and can retry',
  async openPage => {
    const app = await openPage()
    await app.waitForRole(1, 'follower', 0)
    await app.page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await app.page.route('**/link', route => route.abort())
    await app.button('Share').click()
    await app.dialog.getByText(/^Cannot reach the server/).waitFor()
    await app.page.unroute('**/link')
    await app.button('Try again').click()
    await app.dialog.getByText('Link copied.').waitFor()
    await app.eventually(async () =>
      assert.ok(await app.isFocused(app.dialog.getByRole('button', { name: 'Copied Link' }))),
    )
  },
  { expected: /ERR_FAILED/ },
)

chromiumTest(
  'the Back button returns to the page before a link instead of reopening the link',
  async (openPage, server) => {
    const app = await openPage()
    await app.waitForRole(1, 'follower', 0)
    const link = await app.share()
    const other = await openPage({}, `${server.url}/#/learn`)
    await other.page.locator('rp-catalog main').waitFor()
    await other.page.evaluate(to => {
      location.href = to
    }, link)
    await other.waitForRole(1, 'follower', 0)
    await other.page.goBack()
    await other.page.locator('rp-catalog main').waitFor()
    await other.page.goForward()
    await other.waitForRole(1, 'follower', 0)
  },
)

serverTest(
  'the share dialog is accessible, works with the keyboard, and fits on a phone',
  async openPage => {
    const app = await openPage()
    await app.waitForRole(1, 'follower', 0)
    const { keyboard } = app.page
    await assertDialogAccessible(app, 'share', async () => {
      await app.button('Share').focus()
      await keyboard.press('Enter')
    })
    assert.ok(await app.isFocused(app.button('Share')), 'focus should return to the Share button')
    await keyboard.press('Enter')
    await app.waitForText('Link copied.')
    await app.page.evaluate(() => {
      navigator.clipboard.write = () => new Promise(() => {}) // The focus must not wait for a slow clipboard.
    })
    await app.tabTo(app.dialog.getByRole('button', { name: 'Create a short link' }))
    await keyboard.press('Enter')
    await app.dialog.getByRole('img', { name: /^QR code/ }).waitFor()
    await app.eventually(async () =>
      assert.ok(await app.isFocused(app.dialog.getByRole('button', { name: /Short link$/ }))),
    )
    await assertAccessible(app, 'a short link')
    await keyboard.press('Tab')
    await keyboard.press('Enter')
    await app.dialog.getByRole('button', { name: 'Back' }).waitFor()
    await assertAccessible(app, 'full-screen short link')
    await keyboard.press('Enter')
    await app.tabTo(app.dialog.getByRole('tab', { name: 'Link' }))
    await keyboard.press('ArrowRight')
    await assertAccessible(app, 'live links')
    await keyboard.press('ArrowRight')
    await app.dialog.getByLabel('Height (pixels)').fill('400')
    assert.match(await app.dialog.getByRole('textbox', { name: 'Embed' }).inputValue(), /height="400"/)
    await assertAccessible(app, 'embed options')

    const phone = await openPage({ viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true })
    await phone.waitForRole(1, 'follower', 0)
    await phone.button('Menu').tap()
    await phone.menuItem('Share').tap()
    await phone.button('Create a short link').tap()
    await phone.dialog.getByRole('img', { name: /^QR code/ }).waitFor()
    await assertAccessible(phone, 'share on a phone')
    const pageWidth = await phone.page.evaluate(() => document.documentElement.scrollWidth)
    assert.equal(pageWidth, 393, 'the page should not scroll horizontally')
  },
  { fullBrowser: true },
)

chromiumTest(
  'a catalog scenario opens by its URL, and a misspelled name shows a suggestion',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/scenario/commit-rule`)
    await app.waitForStep()
    assert.match(app.page.url(), /#\/scenario\/commit-rule(\?part=\w+)?$/, 'the player should keep the scenario’s URL')
    assert.equal(await app.page.getByText('Shared with you.').count(), 0)
    const other = await openPage({}, `${server.url}/#/scenario/comit-rule`)
    await other.waitForText('Could not open this link')
    await other.page
      .getByRole('main')
      .getByRole('alert')
      .getByText(/comit-rule.*commit-rule/)
      .waitFor()
    assert.equal(await other.diagram.count(), 0)
  },
  { expected: /404/ },
)

serverTest('creating a short link does not take the focus from another control', async openPage => {
  const app = await openPage()
  await app.waitForRole(1, 'follower', 0)
  await app.page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await app.button('Share').click()
  await app.waitForText('Link copied.')
  const next = app.button('the end')
  await app.page.route('**/link', route => next.focus().then(() => route.continue()))
  await app.button('Create a short link').press('Enter')
  await app.waitForText('Short link copied.')
  assert.ok(await app.isFocused(next))
})
