// What somebody sees who has never been here, and how far three clicks take them.

import assert from 'node:assert/strict'
import { journey, main } from './site.js'

const FRESH = { fresh: true }

main(
  'a stranger’s first minute: one election to watch, one question, one command of one’s own',
  async visit => {
    const play = await visit()
    await play.button('Begin').click()
    await play.says('N-3’s timer runs out first, so it stands for election.')
    await play.button(/^Why /).click()
    await play.says('Because nothing gets done without a leader')
    await play.button('Continue').click()
    await play.says('Five servers. How many votes does N-3 need to lead?')
    await play.page.getByRole('button', { name: 'Three', exact: true }).click()
    await play.button('Answer, and see').click()
    await play.says('Right: “Three”')
    await play.button('See it happen').click()
    await play.says('N-3 has three of five votes. That is a majority: it leads term 1.')
    await play.button('Continue').click()
    await play.button('Now you').click()
    await play.becomes(3, 'leader', 1)
    await play.ask(3, 'set colour green')
    await play.until(async () => {
      await play.button('Deliver all').click()
      assert.ok((await play.diagram.getByText('colour = green').count()) > 0, 'the client has its answer')
    })
  },
  FRESH,
)

journey(
  'the opening moves by itself, stops where it matters, and begins no session before “Now you”',
  async visit => {
    /** @type {string[]} */
    const sessions = []
    const play = await visit({ reducedMotion: 'no-preference' }, undefined, async page => {
      page.on('request', request => {
        if (request.url().includes('/api/sessions')) sessions.push(request.method())
      })
    })
    await play.button('Continue').waitFor()
    assert.deepEqual(sessions, [])
    await play.button('Skip this, let me play').click()
    await play.becomes(3, 'leader', 1)
    assert.ok(sessions.length > 0)
  },
  FRESH,
)

journey('a cluster that is ready: three nodes, and one sentence says what to click', async visit => {
  const play = await visit()
  for (const node of [1, 2, 3]) await play.becomes(node, 'follower', 0)
  await play.says('Click N-1 and choose Time out, or press Play.')
  await play.waits()
})

main('three clicks lead to an election, and the page says what happened', async visit => {
  const play = await visit()
  await play.header(1).click()
  await play.item('Time out').click()
  await play.waits('vote request from N-1 to N-2, waiting', 'vote request from N-1 to N-3, waiting')
  await play.says(/^N-1’s timer runs out/)
  await play.says('Click a message to deliver it, or press Deliver all.')
  await play.button('Deliver all').click()
  await play.becomes(1, 'leader', 1)
  await play.becomes(2, 'follower', 1)
  await play.says('Ask N-1 for something')
})

journey('Play alone holds an election, and goes on until it is paused', async visit => {
  const play = await visit()
  await play.button('Play').click()
  await play.diagram.getByRole('button', { name: /, leader, term 1$/ }).waitFor()
  await play.button('Pause').click()
  await play.button('Play').waitFor()
})

journey('hints can be put away, and stay away', async visit => {
  const play = await visit()
  await play.button('No more hints').click()
  await play.page.reload()
  await play.becomes(1, 'follower', 0)
  assert.equal(await play.page.getByText('or press Play.').count(), 0)
})

journey('Tab reaches the skip link first, and it leads to the diagram', async visit => {
  const play = await visit()
  await play.becomes(1, 'follower', 0)
  await play.page.keyboard.press('Tab')
  assert.ok(await play.focused(play.page.getByRole('link', { name: 'Skip to the diagram' })))
  await play.page.keyboard.press('Enter')
  assert.ok(await play.focused(play.header(1)))
})

main('an election, a command, a dropped message and a crash with the keyboard alone', async visit => {
  const play = await visit()
  const { keyboard } = play.page
  await play.becomes(1, 'follower', 0)

  await play.tabTo(play.header(1))
  await keyboard.press('Enter')
  assert.ok(await play.focused(play.item('Time out')), 'a menu opens with its first item focused')
  await keyboard.press('Enter')
  await play.waits('vote request from N-1 to N-2, waiting', 'vote request from N-1 to N-3, waiting')
  assert.ok(await play.focused(play.header(1)), 'focus returns to the header')

  await keyboard.press('ArrowDown')
  assert.ok(await play.focused(play.handle('vote request from N-1 to N-2, waiting')))
  await keyboard.press('Enter')
  await play.handle('vote reply from N-2 to N-1, waiting').waitFor()
  await play.tabTo(
    play.handle('vote reply from N-2 to N-1, waiting').or(play.handle('vote request from N-1 to N-3, waiting')).first(),
  )
  while (!(await play.focused(play.handle('vote reply from N-2 to N-1, waiting')))) await keyboard.press('ArrowUp')
  await keyboard.press('d')
  await play.becomes(1, 'leader', 1)

  await keyboard.press('g')
  await play.waits()
  await play.tabTo(play.header(1))
  await keyboard.press('c')
  await play.dialog.waitFor()
  await keyboard.press('Control+A')
  await keyboard.type('set colour green')
  await keyboard.press('Enter')
  const request = play.handle('append request from N-1 to N-2, waiting')
  await request.waitFor()
  await play.dialog.waitFor({ state: 'detached' }) // with the answer, which comes behind the events
  assert.ok(await play.focused(play.header(1)), 'focus returns to the header')

  await keyboard.press('ArrowDown')
  assert.ok(await play.focused(request))
  await keyboard.press('x')
  await play.waits('append request from N-1 to N-3, waiting')
  await keyboard.press('g')
  await play.says('Click N-1 and choose Send heartbeat')
  await play.waits()
  assert.ok(await play.focused(play.diagram.getByRole('region')), 'without messages the diagram has the focus')

  await play.tabTo(play.header(1))
  await keyboard.press('x')
  await play.becomes(1, 'down', 1)
})

journey(
  'who goes on at once after a dialog keeps the focus, though the browser tells of its end later',
  async visit => {
    const play = await visit()
    await play.choose(1, 'Client command…')
    await play.dialog.evaluate(dialog => {
      const next = /** @type {HTMLElement} */ ([...document.querySelectorAll('.dg-header')].at(-1))
      if (dialog instanceof HTMLDialogElement) dialog.close()
      next.focus()
    })
    await play.page.locator('dialog').waitFor({ state: 'detached' })
    assert.ok(await play.focused(play.header(3)))
  },
)
