// Tests the home page and a new user's first steps, with the mouse and with the keyboard.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, crossBrowserTest } from './harness.js'
import { ON_SITE } from './server.js'

const FRESH = { fresh: true }

/** @param {import('./app-page.js').AppPage} app @param {string} name */
const link = (app, name) => app.page.getByRole('link', { name })

chromiumTest(
  'the home cluster elects a leader, commits, fails over and repeats without a click or a session',
  async openPage => {
    /** @type {string[]} */
    const requests = []
    const app = await openPage({ reducedMotion: 'no-preference' }, undefined, async page => {
      page.on('request', request => requests.push(`${request.method()} ${new URL(request.url()).pathname}`))
      await page.clock.install()
      await page.clock.pauseAt(Date.now() + 60_000)
    })
    const narration = app.page.locator('.home-narration')
    /** Advances the clock until the narration contains `text`, and returns the milliseconds that passed. @param {string} text */
    const playUntil = async text => {
      for (let ms = 0; ms < 20_000; ms += 400) {
        if ((await narration.innerText()).includes(text)) return ms
        await app.page.clock.fastForward(400)
      }
      assert.fail(`the narration never said "${text}"`)
    }
    assert.ok((await playUntil('N-3 is the leader.')) < 5000)
    await app.button('Pause the cluster').press('Enter')
    for (let i = 0; i < 12; i++) await app.page.clock.fastForward(500)
    assert.match(await narration.innerText(), /N-3 is the leader/)
    await app.button('Play the cluster').press('Enter')
    for (const text of ['Every node has x = 1', 'N-3 crashed', 'is the new leader', 'node has x = 2', 'no leader yet'])
      await playUntil(text)
    assert.deepEqual(
      requests.filter(request => !request.startsWith('GET ') || request.includes('/api/sessions')),
      [],
    )
  },
  FRESH,
)

chromiumTest(
  'the home cluster stops while it is out of view, and then continues',
  async openPage => {
    const options = /** @type {const} */ ({ reducedMotion: 'no-preference', viewport: { width: 393, height: 120 } })
    const app = await openPage(options)
    const ring = app.page.locator('.home-ring rp-cluster')
    const movesWithinFiveFrames = () =>
      ring.evaluate(async (/** @type {import('../../static/js/cluster/cluster.js').ClusterView} */ view) => {
        const { model } = view
        for (let i = 0; i < 5; i++) await new Promise(requestAnimationFrame)
        return view.model !== model
      })
    for (const isInView of [true, false, true]) {
      const target = isInView ? ring : app.page.locator('rp-home a').last()
      await target.evaluate(element => element.scrollIntoView())
      await app.eventually(async () => assert.equal(await movesWithinFiveFrames(), isInView))
    }
  },
  FRESH,
)

for (const viewport of [
  { width: 1366, height: 657 },
  { width: 393, height: 659 },
])
  chromiumTest(
    `with reduced motion, the home page is paused and fits in ${viewport.width} by ${viewport.height}`,
    async openPage => {
      const app = await openPage({ viewport })
      await app.button('Play the cluster').waitFor()
      await app.waitForText('Every node has x = 1.')
      await app.eventually(async () =>
        assert.equal(
          await app.page
            .locator('.home-ring svg')
            .getByText(/^x ?= ?1$/)
            .count(),
          5,
        ),
      )
      const controls = app.page.locator('rp-home :is(a, button, input, select, summary):not([inert] *)')
      assert.ok((await controls.count()) <= 12)
      const overflow = await app.page
        .locator('rp-home')
        .evaluate(home => [home.scrollWidth - home.clientWidth, home.scrollHeight - home.clientHeight])
      assert.deepEqual(overflow, [0, 0])
      await assertAccessible(app, 'home page')
    },
    FRESH,
  )

crossBrowserTest(
  'the home page starts the first lesson, and continues it for a returning student',
  async openPage => {
    const app = await openPage()
    await link(app, 'Start the first lesson').click()
    await app.page.locator('rp-player').getByText('One node, one value').first().waitFor()
    await app.page.evaluate(() => {
      localStorage.setItem('raftplay.progress', JSON.stringify({ 'one-node': { done: true } }))
      location.hash = '#/'
    })
    assert.equal(await link(app, 'Continue with lesson 2').getAttribute('href'), '#/scenario/why-a-leader')
  },
  FRESH,
)

chromiumTest(
  'the home page leads to the help, Learn, the playground and classes',
  async openPage => {
    const app = await openPage()
    await app.button('Help').click()
    await app.dialog.getByText('Glossary').waitFor()
    await app.page.keyboard.press('Escape')
    const screens = {
      Learn: 'rp-catalog main',
      Playground: 'rp-playground main',
      ...(!ON_SITE && { Teach: 'rp-new-class', 'Join a class': 'rp-class-code-form' }),
    }
    for (const [name, screen] of Object.entries(screens)) {
      await app.page.locator('rp-home').getByRole('link', { name }).click()
      await app.page.locator(screen).waitFor()
      await app.page.goBack()
    }
    await app.button('Play the cluster').waitFor()
  },
  FRESH,
)

chromiumTest('a new cluster has three followers and offers the first action', async openPage => {
  const app = await openPage()
  for (const node of [1, 2, 3]) await app.waitForRole(node, 'follower', 0)
  await app.button('Time out N-1 to start an election').waitFor()
  await app.waitForPending()
})

crossBrowserTest('two clicks elect a leader, with captions and hints along the way', async openPage => {
  const app = await openPage()
  await app.button('Time out N-1 to start an election').click()
  await app.waitForPending('RequestVote from N-1 to N-2, pending', 'RequestVote from N-1 to N-3, pending')
  await app.waitForText(/^N-1’s election timer expires/)
  await app.waitForText('Click a message to deliver it, or press Deliver all.')
  await app.button('Deliver all').click()
  await app.waitForRole(1, 'leader', 1)
  await app.waitForRole(2, 'follower', 1)
  await app.waitForText('Send a command to N-1.')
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
  await app.button('Time out N-1 to start an election').click()
  const hint = app.page.getByText('Click a message to deliver it, or press Deliver all.')
  await hint.waitFor()
  await app.openSettings()
  await app.changeSettings({ Hints: false })
  await app.page.reload()
  await app.waitForRole(1, 'candidate', 1)
  assert.equal(await hint.count(), 0)
})

chromiumTest('the skip link is the first tab stop and moves the focus past the header', async openPage => {
  const app = await openPage()
  await app.waitForRole(1, 'follower', 0)
  await app.page.keyboard.press('Tab')
  assert.ok(await app.isFocused(app.page.getByRole('link', { name: 'Skip to the main content' })))
  await app.page.keyboard.press('Enter')
  assert.ok(await app.isFocused(app.page.getByRole('main')))
})

crossBrowserTest('an election, a command, a dropped message and a crash need only the keyboard', async openPage => {
  const app = await openPage()
  const { keyboard } = app.page
  await app.waitForRole(1, 'follower', 0)

  await app.tabTo(app.nodeHeader(1))
  await keyboard.press('Enter')
  await app.eventually(async () =>
    assert.ok(await app.isFocused(app.button('Time out')), 'the first action should have the focus'),
  )
  await keyboard.press('Enter')
  await app.waitForPending('RequestVote from N-1 to N-2, pending', 'RequestVote from N-1 to N-3, pending')
  assert.ok(await app.isFocused(app.nodeHeader(1)), 'focus should return to the header')

  await keyboard.press('ArrowDown')
  assert.ok(await app.isFocused(app.messageHandle('RequestVote from N-1 to N-2, pending')))
  await keyboard.press('Enter')
  await app.messageHandle('RequestVote reply from N-2 to N-1, pending').waitFor()
  await app.tabTo(
    app
      .messageHandle('RequestVote reply from N-2 to N-1, pending')
      .or(app.messageHandle('RequestVote from N-1 to N-3, pending'))
      .first(),
  )
  while (!(await app.isFocused(app.messageHandle('RequestVote reply from N-2 to N-1, pending'))))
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
  const request = app.messageHandle('AppendEntries from N-1 to N-2, pending')
  await request.waitFor()
  await app.dialog.waitFor({ state: 'detached' }) // the dialog closes on the server's response, which follows the events
  assert.ok(await app.isFocused(app.nodeHeader(1)), 'focus should return to the header')

  await keyboard.press('ArrowDown')
  assert.ok(await app.isFocused(request))
  await keyboard.press('x')
  await app.waitForPending('AppendEntries from N-1 to N-3, pending')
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
