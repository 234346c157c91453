// Tests presentation mode, challenges, lessons on a phone, and writing lesson questions.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, crossBrowserTest } from './harness.js'
import { ScenarioEditor } from './scenario-editor.js'

crossBrowserTest(
  'presentation mode uses large type, and a clicker steps through key events',
  async (openPage, server) => {
    const app = await openPage(
      { viewport: { width: 1920, height: 1080 } },
      `${server.url}/#/scenario/log-replication?view=both`,
    )
    const { keyboard } = app.page
    await app.waitForRole(1, 'follower', 0)
    await app.button('Next step').waitFor()
    await keyboard.press('p')
    await app.page.getByRole('heading', { name: 'Log replication' }).waitFor()
    const done = app.page.locator('.presentation-progress > .done')
    const sections = await app.page.locator('.presentation-progress > *').count()
    await app.eventually(async () => {
      await keyboard.press('PageDown')
      assert.equal(await done.count(), sections)
    })
    const minFontSize = await app.page.evaluate(() =>
      Math.min(
        ...[...document.querySelectorAll('.caption-text, .presentation-bar p, #diagram text, #logs .cell')].map(
          element => parseFloat(getComputedStyle(element).fontSize),
        ),
      ),
    )
    assert.ok(minFontSize >= 23, `the smallest font size is ${minFontSize} pixels`)
    await assertAccessible(app, 'presentation mode')
    await keyboard.press('PageUp')
    await app.eventually(async () => assert.ok((await done.count()) < sections))
    await keyboard.press('p')
    await app.button('Share').waitFor()
  },
)

chromiumTest('a clicker reveals a question’s answer and then continues', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/scenario/first-election`)
  const { keyboard } = app.page
  const answer = app.page.getByRole('heading', { name: 'Correct: ' })
  await app.button('Next step').waitFor()
  await keyboard.press('p')
  await app.eventually(async () => {
    await keyboard.press('PageDown')
    await answer.waitFor({ timeout: 300 })
  })
  await keyboard.press('PageDown')
  await answer.waitFor({ state: 'detached' })
})

chromiumTest('presentation mode shows all five logs and stops at the end of the scenario', async (openPage, server) => {
  const app = await openPage(
    { viewport: { width: 1920, height: 1080 } },
    `${server.url}/#/scenario/stale-leader?view=both`,
  )
  await app.button('Skip all').click()
  await app.waitForRole(1, 'follower', 2)
  const { of } = await app.position()
  await app.page.keyboard.press('p')
  await app.waitForText(/^End$/)
  const hidden = await app.page.locator('#logs').evaluate(logs => logs.scrollHeight - logs.clientHeight)
  assert.ok(hidden <= 1, `${hidden} pixels of the logs are hidden`)
  await app.page.keyboard.press('PageDown')
  await app.page.keyboard.press('p')
  assert.equal((await app.position()).of, of)
})

crossBrowserTest(
  'a student on a phone beats the model checker in a challenge, and the catalog records it',
  async (openPage, server) => {
    const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }
    const app = await openPage(phone, `${server.url}/#/scenario/two-leaders?view=cluster`)
    const ring = app.page.locator('#cluster')
    /** @param {string|RegExp} name */
    const ringButton = name => ring.getByRole('button', { name })
    await app.waitForText('Make two nodes leaders at the same time, in different terms.')
    await app.openPanel('Scenario')
    await app.button('Start the race').tap()
    await ringButton(/^N-3, follower, term 1/).tap()
    await app.menuItem('Time out').tap()
    await ringButton(/^vote request from N-3 to N-2/).tap()
    await ringButton(/^vote reply from N-2 to N-3/).tap()
    await app.page.getByRole('heading', { name: 'Solved in 3 actions' }).waitFor()
    await app.waitForText(/^You won with 3 actions in 0:/)
    await assertAccessible(app, 'solved challenge')
    await app.page.getByRole('link', { name: 'Next challenge' }).tap()
    await app.waitForText(/in N-1's log with a different entry/)
    await app.page.goto(`${server.url}/#/gallery`)
    await app.waitForText(/ 1 of 20 completed, 3 stars\.$/)
  },
)

chromiumTest(
  'a student on a phone reads each section’s text and moves on to the next lesson',
  async (openPage, server) => {
    const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }
    const app = await openPage(phone, `${server.url}/#/scenario/first-election`)
    const caption = app.page.locator('rp-caption')
    await app.button('Play').tap()
    await caption.getByText('Followers are passive').waitFor()
    await app.openPanel('Scenario')
    await app.button('Skip all').tap()
    await app.page.keyboard.press('Escape')
    await assertAccessible(app, 'completed lesson on a phone')
    await caption.getByRole('link', { name: 'Next lesson' }).tap()
    await app.waitForText('Press Play to watch “Two candidates”.')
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
    await app.button('Play').click()
    await app.button('Play').click()
    await app.page.getByRole('button', { name: 'One', exact: true }).click()
    await app.button('Check answer').click()
    await app.waitForText('It has that one already.')
    await assertAccessible(app, 'answered question')
    await app.button('See it happen').click()
    await app.waitForRole(1, 'leader', 1)
  },
)
