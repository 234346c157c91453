// The past: stepping, seeking, branches, and the question why. And time that flows.

import assert from 'node:assert/strict'
import { journey, main } from './site.js'

journey('stepping back and forth shows each moment as it was', async visit => {
  const play = await visit()
  const { keyboard } = play.page
  await play.elect(1)
  const { of } = await play.position()

  await keyboard.press('Home')
  await play.arrives(3)
  await play.becomes(1, 'follower', 0)
  await play.button('Step forward').click()
  await play.becomes(1, 'candidate', 1)
  await play.waits('vote request from N-1 to N-2, waiting', 'vote request from N-1 to N-3, waiting')
  await keyboard.press('ArrowLeft')
  await play.becomes(1, 'follower', 0)
  await play.waits()
  await keyboard.press('End')
  await play.arrives(of)
  await play.becomes(1, 'leader', 1)
  await play.page.getByRole('slider', { name: 'Position in the run' }).fill('3')
  await play.arrives(3)
})

journey('a click on a row of the table goes there', async visit => {
  const play = await visit()
  await play.elect(1)
  await play.openPanel('Table')
  await play.page
    .getByRole('row', { name: /NEW ROLE/ })
    .first()
    .getByRole('button')
    .click()
  await play.becomes(1, 'candidate', 1)
})

main(
  'acting in the past makes a branch, and two branches lie side by side with their first difference marked',
  async visit => {
    const play = await visit()
    await play.elect(1)
    const main = await play.events()
    await play.page.keyboard.press('Home')
    await play.page.keyboard.press('ArrowRight')
    await play.becomes(1, 'candidate', 1)
    const fork = (await play.position()).at
    await play.says('The past.')

    await play.handle('vote request from N-1 to N-2, waiting').click({ button: 'right' })
    await play.item('Drop').click()
    await play.warns(/^A new branch/)
    await play.waits('vote request from N-1 to N-3, waiting')
    assert.equal((await play.position()).of, fork + 1)

    const branches = play.button(/^branch /)
    await branches.click()
    await play.item('Rename this branch…').click()
    await play.dialog.getByLabel('Name').fill('what if N-2 hears nothing?')
    await play.dialog.getByRole('button', { name: 'Rename', exact: true }).click()
    await play.button(/^branch what if N-2 hears nothing\?/).click()
    await play.item('Compare with main').click()
    await play.says(`They differ from event ${fork + 1} on`)
    await play.page
      .locator('#other')
      .getByRole('button', { name: /^N-1, / })
      .waitFor()
    assert.equal(await play.page.locator('rp-diagram').count(), 2)
    for (const diagram of ['#diagram', '#other'])
      await play.page.locator(diagram).getByText('first difference').waitFor()
    await play.button('Close').click()
    await play.page.locator('#other').waitFor({ state: 'detached' })

    await branches.click()
    await play.page.getByRole('menuitemradio', { name: /^main/ }).click()
    await play.becomes(1, 'leader', 1)
    assert.deepEqual(await play.events(), main, 'the run that was left is kept as it was')
  },
)

/** Elects N-1, and makes two branches of the same length: in one N-2 times out first, in the last N-3. @param {import('./play.js').Play} play */
async function threeBranches(play) {
  await play.elect(1)
  for (const node of [2, 3]) {
    await play.page.keyboard.press('Home')
    await play.choose(node, 'Time out')
    await play.becomes(node, 'candidate', 1)
  }
}

journey('a screen reader is told of the branch on show, also if the one before was just as long', async visit => {
  const play = await visit()
  const told = play.diagram.getByRole('list', { name: 'Last events' }).getByRole('listitem').last()
  await threeBranches(play)
  await told.filter({ hasText: 'The election timer of N-3 runs out' }).waitFor()
  await play.button(/^branch /).click()
  await play.page.getByRole('menuitemradio').nth(1).click()
  await play.becomes(2, 'candidate', 1)
  await told.filter({ hasText: 'The election timer of N-2 runs out' }).waitFor()
})

journey('two branches that change sides go on being drawn', async visit => {
  const play = await visit()
  await threeBranches(play)
  await play.button(/^branch /).click()
  await play.item('Compare side by side…').click()
  await play.dialog.getByRole('listitem').last().getByRole('button').click()
  await play.page.locator('#other').getByRole('button', { name: 'N-2, candidate, term 1' }).waitFor()

  await play.button(/^branch /).click()
  await play.page.getByRole('menuitemradio', { name: /^main/ }).click()
  await play.becomes(1, 'leader', 1)
  await play.page.keyboard.press('Home')
  await play.becomes(1, 'follower', 0)

  await play.page.setViewportSize({ width: 390, height: 844 })
  await play.button('Gallery').waitFor({ state: 'detached' })
  assert.equal(await play.button('Cluster').count(), 0, 'there is no choice of views, on a phone either')

  await play.page.getByRole('banner').getByRole('button', { name: /main/ }).click()
  await play.page.getByRole('menuitemradio', { name: /^branch 2/ }).click()
  await play.page.locator('#other').waitFor({ state: 'detached' })
  assert.equal(await play.button('Cluster').count(), 1, 'who goes to the branch beside has ended the comparison')
})

journey(
  'why is N-1 the leader? The causes are listed, each leads to its event, and the diagram lights up',
  async visit => {
    const play = await visit()
    await play.elect(1)
    await play.openPanel('Node')
    await play.button('Why N-1 is leader of term 1?').click()
    const chain = play.page.getByRole('region', { name: 'Why N-1 is leader of term 1?' })
    await chain.waitFor()
    const steps = chain.getByRole('listitem')
    assert.ok((await steps.count()) >= 3)
    await play.diagram.locator('.lit').first().waitFor({ state: 'attached' })
    const first = Number((await steps.first().innerText()).match(/\d+/)?.[0])
    await steps.first().getByRole('button').click()
    await play.arrives(first)
    await play.button('Close the explanation').click()
    await chain.waitFor({ state: 'detached' })
  },
)

journey('time flows while one plays: timers fire, messages travel, and pause stops it', async visit => {
  const play = await visit({ reducedMotion: 'no-preference' })
  await play.page.getByLabel('Speed of time').selectOption('1000')
  await play.button('running').click()
  await play.page.locator('[aria-pressed="true"]', { hasText: 'running' }).waitFor()
  await play.button('Play').click()
  const handle = play.diagram.locator('.dg-handle').first()
  await play.page.getByLabel('Speed of time').selectOption('20')
  await handle.waitFor()
  const place = () => handle.evaluate(element => element.style.transform)
  const start = await place()
  await play.until(async () => assert.notEqual(await place(), start, 'the handle moves'))

  await play.page.getByLabel('Speed of time').selectOption('1000')
  await play.diagram.getByRole('button', { name: /, leader, term \d+$/ }).waitFor()
  await play.button('Pause').click()
  await play.button('Play').waitFor()
  const { at, of } = await play.position()
  assert.ok(at > 3 && at === of)
})

journey('with reduced motion time flows in steps: a message is halfway, then at its receiver', async (visit, site) => {
  const play = await visit({ reducedMotion: 'reduce' }, `${site.url}/#/new?view=both`)
  await play.button('running').click()
  await play.page.locator('[aria-pressed="true"]', { hasText: 'running' }).waitFor()
  await play.page.evaluate(() => {
    const { diagram } = /** @type {{diagram: import('../../static/js/diagram/diagram.js').Diagram}} */ (
      /** @type {unknown} */ (window)
    )
    const seen = {
      times: /** @type {number[]} */ ([]),
      places: /** @type {Record<string, number[]>} */ ({}),
      moving: 0,
    }
    const look = () => {
      const now = diagram.model?.virtualNow
      if (typeof now === 'number' && now !== seen.times.at(-1)) seen.times.push(now)
      for (const handle of diagram.querySelectorAll('.dg-handle')) {
        const places = (seen.places[handle.getAttribute('data-message') ?? ''] ??= [])
        const x = parseFloat(/** @type {HTMLElement} */ (handle).style.transform.slice('translate('.length))
        if (!places.includes(x)) places.push(x)
      }
      seen.moving = Math.max(seen.moving, document.getAnimations().length)
      requestAnimationFrame(look)
    }
    look()
    Object.assign(window, { seen })
  })
  await play.button('Play').click()
  await play.diagram.getByRole('button', { name: /, leader, term \d+$/ }).waitFor()
  await play.button('Pause').click()
  const { times, places, moving } = await play.page.evaluate(() => /** @type {any} */ (window).seen)
  assert.equal(moving, 0)
  assert.ok(times.length > 5 && times.length < 60, `${times.length} steps`)
  const all = /** @type {number[][]} */ (Object.values(places))
  assert.ok(all.length >= 2 && all.every(one => one.length <= 2), JSON.stringify(places))
  assert.ok(
    all.some(one => one.length === 2),
    'halfway, then there',
  )
})

journey('a vote counts when it has arrived, and not before', async (visit, site) => {
  const play = await visit({ reducedMotion: 'no-preference' }, `${site.url}/#/new?view=both`)
  await play.choose(1, 'Time out')
  await play.handle('vote request from N-1 to N-2, waiting').click()
  const vote = play.handle('vote reply from N-2 to N-1, waiting')
  await vote.waitFor()
  const tally = play.page.getByText('votes: 1 of 3, needs 2. yes: N-1; yes, on its way: N-2')
  await tally.waitFor({ state: 'attached' })
  await play.page.evaluate(() => {
    const seen = /** @type {string[]} */ ([])
    const look = () => {
      const flies = document.querySelector('.cl-pill[inert]') ? 'flies' : 'is there'
      const counts = document.querySelector('#cluster > .unseen')?.textContent?.includes('2 of 3')
        ? 'counts'
        : 'does not'
      const now = `${flies}, ${counts}`
      if (now !== seen.at(-1)) seen.push(now)
      requestAnimationFrame(look)
    }
    look()
    Object.assign(window, { seen })
  })
  await vote.click()
  await play.page.getByText('votes: 2 of 3: a majority').waitFor({ state: 'attached' })
  assert.deepEqual(await play.page.evaluate(() => /** @type {any} */ (window).seen), [
    'is there, does not',
    'flies, does not',
    'is there, counts',
  ])
})
