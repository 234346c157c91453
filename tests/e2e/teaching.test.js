// Tests challenges, lessons on a phone, and writing lesson questions.

import { assertAccessible } from './axe.js'
import { chromiumTest, crossBrowserTest } from './harness.js'
import { ScenarioEditor } from './scenario-editor.js'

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
    await app.waitForText(/^1 of 20 solved, 3\sstars$/)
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
