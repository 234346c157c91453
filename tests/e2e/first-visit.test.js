// Tests the intro and a new user's first steps, with the mouse and with the keyboard.

import assert from 'node:assert/strict'
import { chromiumTest, crossBrowserTest } from './harness.js'

const FRESH = { fresh: true }

crossBrowserTest(
  'a first-time user watches an election, answers a question, and sends a command',
  async openPage => {
    const app = await openPage()
    await app.button('Start').click()
    await app.waitForText('N-3 times out first, so it starts an election.')
    await app.button(/^Why /).click()
    await app.waitForText('Because its election timer expired before a message from a leader reset it')
    await app.button('Continue').click()
    await app.waitForText('There are five nodes. How many votes does N-3 need to win?')
    await app.page.getByRole('button', { name: 'Three', exact: true }).click()
    await app.button('Check answer').click()
    await app.waitForText('Correct: “Three”')
    await app.button('See it happen').click()
    await app.waitForText('N-3 has three of five votes, a majority, so it leads term 1.')
    await app.button('Continue').click()
    await app.button('Try it yourself').click()
    await app.waitForRole(3, 'leader', 1)
    await app.sendCommand(3, 'set color green')
    await app.eventually(async () => {
      await app.button('Deliver all').click()
      assert.ok((await app.diagram.getByText('color = green').count()) > 0, 'the client should receive its response')
    })
  },
  FRESH,
)

chromiumTest(
  'the intro plays automatically, pauses at key events, and creates no session until the user takes over',
  async openPage => {
    /** @type {string[]} */
    const sessions = []
    const app = await openPage({ reducedMotion: 'no-preference' }, undefined, async page => {
      page.on('request', request => {
        if (request.url().includes('/api/sessions')) sessions.push(request.method())
      })
    })
    await app.button('Continue').waitFor()
    assert.deepEqual(sessions, [])
    await app.button('Skip the intro').click()
    await app.waitForRole(3, 'leader', 1)
    assert.ok(sessions.length > 0)
  },
  FRESH,
)

chromiumTest('a new cluster has three followers and a hint for the first action', async openPage => {
  const app = await openPage()
  for (const node of [1, 2, 3]) await app.waitForRole(node, 'follower', 0)
  await app.waitForText('Click N-1 and choose Time out, or press Play.')
  await app.waitForPending()
})

crossBrowserTest('three clicks elect a leader, with captions and hints along the way', async openPage => {
  const app = await openPage()
  await app.nodeHeader(1).click()
  await app.menuItem('Time out').click()
  await app.waitForPending('vote request from N-1 to N-2, pending', 'vote request from N-1 to N-3, pending')
  await app.waitForText(/^N-1’s election timer expires/)
  await app.waitForText('Click a message to deliver it, or press Deliver all.')
  await app.button('Deliver all').click()
  await app.waitForRole(1, 'leader', 1)
  await app.waitForRole(2, 'follower', 1)
  await app.waitForText('Click N-1 and choose Client command.')
})

chromiumTest('Play elects a leader and runs until it is paused', async openPage => {
  const app = await openPage()
  await app.button('Play').click()
  await app.diagram.getByRole('button', { name: /, leader, term 1$/ }).waitFor()
  await app.button('Pause').click()
  await app.button('Play').waitFor()
})

chromiumTest('hidden hints stay hidden after a reload', async openPage => {
  const app = await openPage()
  await app.button('Hide hints').click()
  await app.page.reload()
  await app.waitForRole(1, 'follower', 0)
  assert.equal(await app.page.getByText('or press Play.').count(), 0)
})

chromiumTest('the skip link is the first tab stop and moves the focus to the diagram', async openPage => {
  const app = await openPage()
  await app.waitForRole(1, 'follower', 0)
  await app.page.keyboard.press('Tab')
  assert.ok(await app.isFocused(app.page.getByRole('link', { name: 'Skip to the diagram' })))
  await app.page.keyboard.press('Enter')
  assert.ok(await app.isFocused(app.nodeHeader(1)))
})

crossBrowserTest('an election, a command, a dropped message and a crash need only the keyboard', async openPage => {
  const app = await openPage()
  const { keyboard } = app.page
  await app.waitForRole(1, 'follower', 0)

  await app.tabTo(app.nodeHeader(1))
  await keyboard.press('Enter')
  assert.ok(await app.isFocused(app.menuItem('Time out')), 'a menu should open with its first item focused')
  await keyboard.press('Enter')
  await app.waitForPending('vote request from N-1 to N-2, pending', 'vote request from N-1 to N-3, pending')
  assert.ok(await app.isFocused(app.nodeHeader(1)), 'focus should return to the header')

  await keyboard.press('ArrowDown')
  assert.ok(await app.isFocused(app.messageHandle('vote request from N-1 to N-2, pending')))
  await keyboard.press('Enter')
  await app.messageHandle('vote reply from N-2 to N-1, pending').waitFor()
  await app.tabTo(
    app
      .messageHandle('vote reply from N-2 to N-1, pending')
      .or(app.messageHandle('vote request from N-1 to N-3, pending'))
      .first(),
  )
  while (!(await app.isFocused(app.messageHandle('vote reply from N-2 to N-1, pending'))))
    await keyboard.press('ArrowUp')
  await keyboard.press('d')
  await app.waitForRole(1, 'leader', 1)

  await keyboard.press('g')
  await app.waitForPending()
  await app.tabTo(app.nodeHeader(1))
  await keyboard.press('c')
  await app.dialog.waitFor()
  await keyboard.press('Control+A')
  await keyboard.type('set color green')
  await keyboard.press('Enter')
  const request = app.messageHandle('append request from N-1 to N-2, pending')
  await request.waitFor()
  await app.dialog.waitFor({ state: 'detached' }) // the dialog closes on the server's response, which follows the events
  assert.ok(await app.isFocused(app.nodeHeader(1)), 'focus should return to the header')

  await keyboard.press('ArrowDown')
  assert.ok(await app.isFocused(request))
  await keyboard.press('x')
  await app.waitForPending('append request from N-1 to N-3, pending')
  await keyboard.press('g')
  await app.waitForText('Click N-1 and choose Send heartbeat')
  await app.waitForPending()
  assert.ok(
    await app.isFocused(app.diagram.getByRole('region')),
    'the diagram should have the focus when no messages are pending',
  )

  await app.tabTo(app.nodeHeader(1))
  await keyboard.press('x')
  await app.waitForRole(1, 'down', 1)
})

chromiumTest('a dialog’s delayed close event does not take the focus from another element', async openPage => {
  const app = await openPage()
  await app.chooseNodeAction(1, 'Send a command…')
  await app.dialog.evaluate(dialog => {
    const next = /** @type {HTMLElement} */ ([...document.querySelectorAll('.diagram-header')].at(-1))
    if (dialog instanceof HTMLDialogElement) dialog.close()
    next.focus()
  })
  await app.page.locator('dialog').waitFor({ state: 'detached' })
  assert.ok(await app.isFocused(app.nodeHeader(3)))
})
