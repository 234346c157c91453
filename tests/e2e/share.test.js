// A run is shared: by link, by short link, by hand where the page may not use the clipboard.

import assert from 'node:assert/strict'
import { dialogIsAccessible, isAccessible } from './axe.js'
import { journey, main } from './site.js'

/** @typedef {import('./play.js').Play} Play */

main('a link opens the same diagram at the same cursor, and one goes on there', async visit => {
  const play = await visit()
  await play.elect(1)
  await play.ask(1, 'set x 1')
  await play.button('Deliver all').click()
  await play.waits()
  for (let back = 0; back < 4; back++) await play.page.keyboard.press('ArrowLeft')
  const there = await play.picture()
  assert.ok(there.position.at < there.position.of)
  const link = await play.share()
  assert.match(link, /\/#\/r\/[A-Za-z0-9_-]+$/)

  const other = await visit({}, link)
  await other.says('Shared with you.')
  await other.until(async () => assert.deepEqual(await other.picture(), there))
  assert.deepEqual(await other.events(), await play.events())
  assert.match(other.page.url(), /#\/s\//, 'the session’s address has taken the place of the link’s')
  await other.choose(3, 'Crash')
  await other.says('A new branch')
  await other.becomes(3, 'down', 1)
  await other.page.getByText(/^This run was shared/).waitFor({ state: 'detached' })
  assert.deepEqual(await play.picture(), there, 'the run that was shared is as it was')

  const last = await other.share()
  const third = await visit({}, last)
  await third.becomes(3, 'down', 1)
  await third.until(async () => assert.deepEqual((await third.picture()).rows, (await other.picture()).rows))
  await third.choose(3, 'Restart')
  await third.becomes(3, 'follower', 1)
  assert.deepEqual(await third.events(), await third.exported(), 'at the end one goes on without a branch')
})

journey('a link out of a scenario brings its words along, and the script goes on', async (visit, site) => {
  const play = await visit({}, `${site.url}/#/gallery`)
  await play.button('The leader crashes').click()
  await play.button('Skip to end').click()
  await play.until(async () => assert.ok((await play.position()).of > 20))
  const other = await visit({}, await play.share())
  await other.page.getByRole('banner').getByText('The leader crashes').waitFor()
  await other.until(async () => assert.deepEqual(await other.events(), await play.events()))
  for (const page of [play, other]) {
    await page.skipAll()
  }
  assert.deepEqual(await other.events(), await play.events())
})

journey('a short link is read from a wall: its code, its address, and what it opens', async visit => {
  const play = await visit()
  await play.elect(2)
  const there = await play.picture()
  await play.button('Share').click()
  await play.dialog.getByText('keeps the run under this address, until it is stopped').waitFor()
  await play.dialog.getByRole('button', { name: 'Make a short link' }).click()
  const code = play.dialog.getByRole('img', { name: /^QR code of / })
  await code.waitFor()
  await play.until(async () =>
    assert.ok(await code.evaluate(image => /** @type {HTMLImageElement} */ (image).naturalWidth > 0)),
  )
  await play.dialog.getByRole('button', { name: 'Show large' }).click()
  const { width } = (await code.boundingBox()) ?? { width: 0 }
  assert.ok(width > 400, `${width} pixels`)
  await play.dialog.getByRole('button', { name: 'Back' }).click()
  await play.page.keyboard.press('Escape')

  const short = await play.share('Short link')
  assert.match(short, /\/s\/[a-z2-7]{16}\?view=diagram$/, 'the view that is shared goes along')
  assert.equal(await code.count(), 0)
  assert.equal(await play.share('Short link'), short, 'the same run has the same short link')
  const other = await visit({}, short)
  await other.becomes(2, 'leader', 1)
  await other.until(async () => assert.deepEqual(await other.picture(), there))
})

journey('who watches can share the run, and the link is their own to act in', async visit => {
  const owner = await visit()
  await owner.elect(1)
  const viewer = await visit({}, await owner.share('Watch live'))
  await viewer.becomes(1, 'leader', 1)
  await viewer.button('Share').click()
  await viewer.dialog.getByRole('heading', { name: 'Watch live' }).waitFor()
  await viewer.dialog.getByText('This session is kept until this server is stopped').waitFor()
  assert.equal(await viewer.dialog.getByText('Act together').count(), 0)
  await viewer.page.keyboard.press('Escape')
  const own = await visit({}, await viewer.share())
  await own.choose(2, 'Crash')
  await own.becomes(2, 'down', 1)
  await viewer.becomes(2, 'follower', 1)

  const friend = await visit({}, await owner.share('Act together'))
  await friend.choose(3, 'Crash')
  await owner.becomes(3, 'down', 1)
})

journey('where the page may not use the clipboard, the link is selected to be copied by hand', async visit => {
  const play = await visit()
  await play.becomes(1, 'follower', 0)
  await play.page.evaluate(() => {
    navigator.clipboard.write = () => Promise.reject(new DOMException('no', 'NotAllowedError'))
  })
  await play.button('Share').click()
  await play.dialog.getByText(/^The browser does not let the page copy/).waitFor()
  const selected = () => play.page.evaluate(() => getSelection()?.toString() ?? '')
  await play.until(async () => assert.match(await selected(), /\/#\/r\//))
  await play.dialog.getByRole('button', { name: 'Copy Watch live' }).click()
  await play.until(async () => assert.match(await selected(), /\/#\/s\//))
})

journey(
  'without a reply the share dialog says so, and one tries again there',
  async visit => {
    const play = await visit()
    await play.becomes(1, 'follower', 0)
    await play.page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await play.page.route('**/link', route => route.abort())
    await play.button('Share').click()
    await play.dialog.getByText(/^The server does not answer/).waitFor()
    await play.page.unroute('**/link')
    await play.button('Try again').click()
    await play.dialog.getByText('The link is copied.').waitFor()
    await play.until(async () =>
      assert.ok(await play.focused(play.dialog.getByRole('button', { name: 'Copied Link' }))),
    )
  },
  { expected: /ERR_FAILED/ },
)

journey('the way back leads out of a link, not into it again', async (visit, site) => {
  const play = await visit()
  await play.becomes(1, 'follower', 0)
  const link = await play.share()
  const other = await visit({}, `${site.url}/#/gallery`)
  await other.page.getByRole('heading', { name: 'Gallery' }).waitFor()
  await other.page.evaluate(to => {
    location.href = to
  }, link)
  await other.becomes(1, 'follower', 0)
  await other.page.goBack()
  await other.page.getByRole('heading', { name: 'Gallery' }).waitFor()
  await other.page.goForward()
  await other.becomes(1, 'follower', 0)
})

journey(
  'sharing is accessible, by keyboard alone, and on a phone',
  async visit => {
    const play = await visit()
    await play.becomes(1, 'follower', 0)
    const { keyboard } = play.page
    await dialogIsAccessible(play, 'share', async () => {
      await play.button('Share').focus()
      await keyboard.press('Enter')
    })
    assert.ok(await play.focused(play.button('Share')), 'the focus returns')
    await keyboard.press('Enter')
    await play.tabTo(play.dialog.getByRole('button', { name: 'Make a short link' }))
    await keyboard.press('Enter')
    await play.dialog.getByRole('img', { name: /^QR code/ }).waitFor()
    await play.until(async () =>
      assert.ok(await play.focused(play.dialog.getByRole('button', { name: /Short link$/ }))),
    )
    await isAccessible(play, 'a short link')
    await keyboard.press('Tab')
    await keyboard.press('Enter')
    await play.dialog.getByRole('button', { name: 'Back' }).waitFor()
    await isAccessible(play, 'a short link, large')
    await keyboard.press('Enter')
    await play.tabTo(play.dialog.getByText('Height, theme, captions, preview'))
    await keyboard.press('Enter')
    await play.dialog.getByLabel('Height in pixels').fill('400')
    assert.match(await play.dialog.getByRole('textbox', { name: 'Embed' }).inputValue(), /height="400"/)
    await isAccessible(play, 'the choices of an embed')

    const phone = await visit({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
    await phone.becomes(1, 'follower', 0)
    await phone.button('Share').tap()
    await phone.button('Make a short link').tap()
    await phone.dialog.getByRole('img', { name: /^QR code/ }).waitFor()
    await isAccessible(phone, 'share on a phone')
    const wide = await phone.page.evaluate(() => document.documentElement.scrollWidth)
    assert.equal(wide, 390, 'nothing is wider than the phone')
  },
  { whole: true },
)

journey(
  'a scenario of the library has an address: the script is there to be played, and no other name opens anything',
  async (visit, site) => {
    const play = await visit({}, `${site.url}/#/scenario/commit-rule`)
    await play.button('Skip to end').waitFor()
    await play.arrives(5)
    assert.match(play.page.url(), /#\/s\//, 'the session has the address')
    assert.equal(await play.page.getByText('This run was shared with you').count(), 0)
    const other = await visit({}, `${site.url}/#/scenario/comit-rule`)
    await other.says('This link cannot be opened')
    await other.page
      .getByRole('main')
      .getByRole('alert')
      .getByText(/comit-rule.*commit-rule/)
      .waitFor()
    assert.equal(await other.diagram.count(), 0)
  },
  { expected: /404/ },
)

journey('who goes on while a short link is made keeps the focus', async visit => {
  const play = await visit()
  await play.becomes(1, 'follower', 0)
  await play.page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await play.button('Share').click()
  await play.says('The link is copied.')
  const next = play.button('Copy Watch live')
  await play.page.route('**/link', route => next.focus().then(() => route.continue()))
  await play.button('Make a short link').press('Enter')
  await play.says('The short link is copied.')
  assert.ok(await play.focused(next))
})
