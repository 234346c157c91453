// Tests challenges, lessons on a phone, and writing lesson questions.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, crossBrowserTest } from './harness.js'
import { ScenarioEditor } from './scenario-editor.js'

crossBrowserTest('a student on a phone solves a challenge, and the catalog records it', async (openPage, server) => {
  const phone = { viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true }
  const app = await openPage(phone, `${server.url}/#/scenario/two-leaders?view=cluster`)
  const ring = app.page.locator('rp-cluster')
  /** @param {string|RegExp} name */
  const ringButton = name => ring.getByRole('button', { name })
  await app.waitForText('Make two nodes leaders at the same time, in different terms.')
  await app.waitForStep() // A static site accepts no move until the simulator has loaded.
  await ringButton(/^N-3, follower, term 1/).tap()
  await app.popover.getByRole('button', { name: 'Time out' }).tap()
  for (const message of ['from N-3 to N-2', 'from N-2 to N-3']) {
    await ringButton(message).tap()
    await app.popover.getByRole('button', { name: 'Deliver' }).tap()
  }
  await app.page.getByRole('heading', { name: 'Solved in 3 moves' }).waitFor()
  await assertAccessible(app, 'solved challenge')
  await app.button('Next challenge').tap()
  await app.waitForText('Elect a node with a shorter log')
  await app.page.goto(`${server.url}/#/learn/challenges`)
  await app.waitForText(/1 of \d+ solved/)
})

chromiumTest(
  'a student on a phone reads each section’s text and moves on to the next lesson',
  async (openPage, server) => {
    const phone = { viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true }
    const app = await openPage({ ...phone, reducedMotion: 'reduce' }, `${server.url}/#/scenario/first-election`)
    await app.waitForText('A new cluster has no leader')
    for (await app.waitForStep(); (await app.primaryButton.textContent()) !== 'Next lesson'; await app.waitForStep()) {
      if ((await app.primaryButton.textContent()) === 'Check answer') {
        const title = await app.page.locator('h1').textContent()
        if (title === 'Two messages in flight') await app.page.locator('[data-pending-message]').first().tap()
        else await app.page.getByRole('radio').first().tap()
      }
      const reveal = app.button('Show the answer and full explanation')
      const help = reveal.or(app.taskHelpButton)
      await ((await help.isVisible()) ? help : app.primaryButton).tap()
    }
    await assertAccessible(app, 'completed lesson on a phone')
    await app.primaryButton.tap()
    await app.waitForText('An election without a winner')
  },
)

chromiumTest(
  'a question without a correct choice is an error, and can be answered once it is fixed',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/write`)
    const editor = new ScenarioEditor(app)
    await editor.showYaml()
    /** @param {string} secondChoiceKey */
    const lesson = secondChoiceKey => `title: Who leads?
steps:
  - timeout: N-1
  - question:
      prompt: How many votes does N-1 need?
      choices:
        - {incorrect: One, explanation: It has that one already.}
        - {${secondChoiceKey}: Two, explanation: Two of three are a majority.}
  - drain
`
    await editor.textarea.fill(lesson('incorrect'))
    await app.button(/^7:9 no choice is correct/).waitFor()
    await editor.textarea.fill(lesson('correct'))
    await editor.waitForStatus(/^\d+ events/)
    await app.button('Try as a student').click()
    await app.waitForText('How many votes does N-1 need?')
    await app.page.getByRole('radio', { name: 'One' }).check()
    await app.button('Check answer').click()
    await app.waitForText('It has that one already.')
    await assertAccessible(app, 'answered question')
    await app.button('Show the answer and full explanation').click()
    await app.skipCaptions()
    await app
      .button(/^N-1, leader, term 1/)
      .first()
      .waitFor()
  },
)

chromiumTest(
  'the navigation marks Teach only on the Teach page, which opens from the join page',
  async (openPage, server) => {
    const { page } = await openPage({}, `${server.url}/#/class`)
    const teach = page.getByRole('link', { name: 'Teach', exact: true })
    assert.equal(await teach.getAttribute('aria-current'), null)
    await teach.click()
    await teach.and(page.locator('[aria-current]')).waitFor()
    await page.getByRole('heading', { name: 'Teach Raft live' }).waitFor()
    await page.goBack()
    await teach.and(page.locator(':not([aria-current])')).waitFor()
  },
)
