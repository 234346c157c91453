// Can this happen? The server finds out, and what it finds lies beside the run.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { journey } from './site.js'

journey(
  'the shortest run in which a command is removed is found, played and explained, by keyboard',
  async visit => {
    const play = await visit()
    const { page } = play
    await play.openPanel('Search')
    await page.getByLabel('Can this happen?').selectOption('a command is removed')
    await play.button('Search').press('Enter')
    await play.says('Yes. Shortest: 9 moves')
    await page.getByText('why each move?').press('Enter')
    await play.says('N-1 is elected without a vote from N-3')
    await assertAccessible(play, 'an answer')
    await play.button('Play it').press('Enter')
    await play.button(/^branch found: 9 moves/).waitFor()
    await play.says(/^4 · N-2 overwrites conflicting entries in N-1's log/)
    const { at, of } = await play.position()
    assert.ok(at > of - 5, `event ${at} of ${of}: where it happens is on show`)
    await play.says(/N-1 .*replaces/)
    await play.button(/^Without this step, there is no vote request from N-1 to N-2/).press('Enter')
    await play.becomes(1, 'candidate', 1)

    await page.getByLabel('Can this happen?').selectOption('Log Matching') // which takes long to rule out
    await play.button('large').press('Enter')
    await play.button('Search').press('Enter')
    await play.button('Pause').press('Enter')
    await play.says(/^Paused, \d+ moves? deep/)
    await play.button('Go on').press('Enter')
    await play.button('Pause').press('Enter')
    await play.says(/^Paused, \d+ moves? deep/) // and so it does not end by itself
    const cancel = await play.button('Cancel').boundingBox()
    await play.button('Cancel').press('Enter')
    await play.says(/^Cancelled\. Everything up to/)
    await page.mouse.click((cancel?.x ?? 0) + 9, (cancel?.y ?? 0) + 9)
    await play.says(/^Cancelled/) // a click that comes too late begins nothing

    const timeouts = page.getByLabel('election timeouts')
    await page.getByText('What may happen, and how often').press('Enter')
    await timeouts.fill('99')
    await page.getByText('What may happen, and how often').press('Enter')
    await play.button('Search').press('Enter')
    await play.until(async () => assert.ok(await play.focused(timeouts), 'what is wrong is shown, behind a fold too'))
    await timeouts.fill('1')
    await timeouts.press('Tab')

    await page.getByLabel('Can this happen?').selectOption('own')
    await page.getByLabel(/^What is to be so/).fill('{leadrs: N-1}')
    await play.button('Search').press('Enter')
    await play.says(/a goal has no key "leadrs"/)
  },
  { expected: /422/ },
)

journey(
  'a deliberate bug has a button that finds it, on a phone too, and for who may only watch',
  async (visit, site) => {
    const answer = await fetch(`${site.url}/api/sessions`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify({ scenario: 'votesOncePerTerm' }),
    })
    const { session, viewKey } = await answer.json()
    const play = await visit({ viewport: { width: 390, height: 844 } }, `${site.url}/#/s/${session}/${viewKey}`)
    await play.openPanel('Scenario')
    await play.button('Find it').click()
    await play.says('Yes. Shortest: 6 moves')
    await play.button(/^Next one, 1 of \d$/).waitFor()
    await assertAccessible(play, 'an answer on a phone')
    await play.button('Play it').click()
    await play.becomes(3, 'leader', 1)
    await play.page.getByRole('tab', { name: /^Rules.*invariants broken/ }).waitFor()
  },
)
