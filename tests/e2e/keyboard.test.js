// Tests the main flows with the keyboard alone, including where the focus goes and what a screen reader announces.

import assert from 'node:assert/strict'
import { chromiumTest, crossBrowserTest } from './harness.js'
import { recordAnnouncements, waitForAnnouncement } from './screen-reader.js'

/** @import { Locator } from 'playwright-core' */
/** @import { AppPage } from './app-page.js' */

/** @param {AppPage} app @param {Locator} target */
const waitForFocus = (app, target) =>
  app.eventually(async () => assert.ok(await app.isFocused(target), `${target} should have the focus`))

/** Tabs to a control and presses Enter. @param {AppPage} app @param {Locator} target */
async function activate(app, target) {
  await app.tabTo(target)
  await app.page.keyboard.press('Enter')
}

/** Presses a key until `target` has the focus. @param {AppPage} app @param {string} key @param {Locator} target */
async function pressUntilFocused(app, key, target) {
  await target.waitFor()
  for (let presses = 0; !(await app.isFocused(target)); presses++) {
    assert.ok(presses < 20, `${key} should reach ${target}`)
    await app.page.keyboard.press(key)
  }
}

/**
 * Starts recording every caption of the player. On a slow network, even a brief one would be announced.
 * @param {AppPage} app
 * @returns {Promise<() => Promise<string[]>>} A function that returns the captions so far.
 */
async function recordCaptions({ page }) {
  await page.evaluate(() => {
    const captions = new Set()
    Object.assign(window, { captions })
    const record = () => captions.add(document.querySelector('.player-caption')?.textContent)
    new MutationObserver(record).observe(document.body, { subtree: true, childList: true, characterData: true })
  })
  return () => page.evaluate(() => [.../** @type {any} */ (window).captions])
}

/**
 * Asserts that the controls with keys of their own are in widgets, because a screen reader keeps the keys elsewhere.
 * @param {AppPage} app
 */
async function assertScreenReaderPassesKeys({ page }) {
  const selectors = [
    '.diagram-headers',
    '.diagram-handle',
    '.diagram-folds',
    '.diagram-history',
    '.cluster-node',
    '.cluster-pill',
    '.step-buttons',
    '.action-bar',
  ]
  for (const selector of selectors) {
    const control = page.locator(selector).first()
    await control.waitFor({ state: 'attached' })
    assert.ok(await control.evaluate(element => element.closest('[role="toolbar"]') !== null), selector)
  }
}

crossBrowserTest('each new screen has its own title and takes the focus at its heading', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/`)
  const { page } = app
  /** @param {string} title */
  const assertScreen = async title => {
    await app.eventually(async () => assert.equal(await page.title(), `${title} · Raftplay`))
    await page.waitForFunction(() => document.activeElement?.matches('main, main h1'))
  }
  await activate(app, page.getByRole('link', { name: /^Learn/ }))
  await assertScreen('Learn')
  await activate(app, app.button('Elections'))
  await activate(app, page.getByRole('link', { name: 'Leader election' }).first())
  await assertScreen('Leader election')
  await app.waitForStep()
  await pressUntilFocused(app, 'Shift+Tab', app.button('Open in playground'))
  await page.keyboard.press('Enter')
  await page.locator('rp-playground').waitFor()
  await assertScreen('Leader election')
  await page.keyboard.press('p')
  await app.button('Exit').waitFor()
  await assertScreen('Leader election')
})

crossBrowserTest('a lesson is read aloud and can be completed by keyboard', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/scenario/first-election`)
  const { page } = app
  await app.waitForStep()
  const announcements = await recordAnnouncements(app)
  const captions = await recordCaptions(app)
  await app.tabTo(app.primaryButton)
  for (let label; (label = await app.primaryButton.textContent()) !== 'Next lesson'; await app.waitForStep()) {
    const feedback = page.locator('.answer.explained > p')
    if (await feedback.isVisible()) {
      const verdict = (await feedback.textContent()) ?? ''
      await app.eventually(async () => assert.ok((await announcements()).join().includes(verdict), verdict))
    }

    const hasChoices = await page.getByRole('radio').first().isVisible()
    // Tabbing the wrong way leaves the page, after which Firefox no longer activates buttons by keyboard.
    const isAtHeading = await app.isFocused(page.locator('.player-text > h1'))
    const towardText = isAtHeading ? 'Tab' : 'Shift+Tab'
    if (label === 'Try again')
      await pressUntilFocused(app, hasChoices ? 'Tab' : 'Shift+Tab', app.button('Show the answer and full explanation'))
    else if (await app.taskHelpButton.isVisible()) await pressUntilFocused(app, towardText, app.taskHelpButton)
    else if (label !== 'Check answer') await page.locator(':is(.player-text > h1, .primary):focus').waitFor()
    else if (hasChoices) {
      await pressUntilFocused(
        app,
        towardText,
        page.locator('.question:focus-within :focus, .question:not(:focus-within)'),
      )
      await page.keyboard.press('Space')
    } else {
      const asksForMessage = await page.getByText('Select a message').isVisible()
      await activate(app, page.locator(asksForMessage ? '[data-pending-message]' : 'button[data-node="1"]').first())
      await app.waitForText('Your answer:')
      await pressUntilFocused(app, 'Shift+Tab', app.primaryButton)
    }
    await page.keyboard.press('Enter')
    await page.keyboard.press('End')
  }
  const heard = await announcements()
  assert.match(
    heard.join('\n'),
    /Heading: Two messages in flight.{40,}\?/,
    'a step’s title, text and question should be read',
  )
  for (const text of ['But N-1 is still a candidate', 'The horizontal blue line'])
    assert.equal(heard.filter(announcement => announcement.includes(text)).length, 1, `“${text}” should be read once`)
  assert.ok(
    !(await captions()).join().includes('has stored entry 1 as well'),
    'a loading step should not caption the previous one',
  )
  assert.equal(heard.filter(text => /Correct\.|Not quite\./.test(text)).length, 3, 'each verdict should be read once')
  assert.deepEqual(
    heard.filter(text => /^Event \d+\./.test(text)),
    [],
    'the diagram should not repeat the caption',
  )
})

crossBrowserTest('a challenge can be solved by keyboard', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/scenario/elect-n2`)
  const { keyboard } = app.page
  const announcements = await recordAnnouncements(app)
  await app.waitForStep()
  // The heading may have taken the focus before the recording began.
  await app.page
    .locator('.player-text > h1')
    .evaluate(heading => heading.dispatchEvent(new Event('focusin', { bubbles: true })))
  await waitForAnnouncement(app, announcements, /^Heading: .*Goal: .*the arrow keys reach the nodes/m)
  await app.tabTo(app.nodeButton(1))
  await keyboard.press('ArrowRight')
  await keyboard.press('Enter')
  await waitForFocus(app, app.button('Time out'))
  await keyboard.press('Enter')
  await waitForFocus(app, app.nodeButton(2))
  for (const name of ['from N-2 to N-1', 'from N-1 to N-2']) {
    await pressUntilFocused(app, 'Shift+ArrowRight', app.page.locator('rp-cluster').getByRole('button', { name }))
    await keyboard.press('Enter')
  }
  await waitForAnnouncement(app, announcements, /Solved in 3 moves 3 of 3 stars\. \w/)
  await app.page.locator('rp-cluster:focus-within').waitFor()
  await pressUntilFocused(app, 'Shift+Tab', app.button('Next challenge'))
})

crossBrowserTest('a message is delayed, released, duplicated and dropped by keyboard', async openPage => {
  const app = await openPage()
  const { keyboard } = app.page
  await app.tabTo(app.nodeHeader(1))
  const announcements = await recordAnnouncements(app)
  await keyboard.press('t')
  await waitForAnnouncement(app, announcements, /^Event \d+\. N-1/m)
  await keyboard.press('ArrowDown')
  await assertScreenReaderPassesKeys(app)
  await activate(app, app.button('Delay'))
  const held = app.diagram.getByRole('button', { name: /^RequestVote from N-1 to N-2, (?!pending)/ })
  await waitForFocus(app, held)
  await keyboard.press('l')
  const request = 'RequestVote from N-1 to N-2, pending'
  await waitForFocus(app, app.messageHandle(request))
  await keyboard.press('u')
  await app.eventually(async () => assert.equal((await app.pendingMessages()).length, 3))
  for (const left of [2, 1, 0]) {
    await keyboard.press('x')
    await app.eventually(async () => assert.equal((await app.pendingMessages()).length, left))
  }
  await app.page.locator('#diagram:focus-within').waitFor()

  await pressUntilFocused(app, 'Tab', app.nodeHeader(1))
  await keyboard.press('Enter')
  await activate(app, app.button('Crash'))
  await app.waitForRole(1, 'down', 1)
  await waitForFocus(app, app.nodeHeader(1))
})

crossBrowserTest('a rule is turned off and the resulting violation is read by keyboard', async openPage => {
  const app = await openPage()
  const { page } = app
  await activate(app, app.button('Settings'))
  await waitForFocus(app, app.dialog.getByRole('searchbox'))
  await page.keyboard.type('majority to win')
  await app.tabTo(app.dialog.getByRole('switch', { name: 'Require a majority to win an election' }))
  await page.keyboard.press('Space')
  const before = await app.session()
  await activate(app, app.button(/^(Start a new run|New run)$/))
  await app.eventually(async () => assert.notDeepEqual(await app.session(), before))
  await app.dialog.waitFor({ state: 'detached' })
  await page.locator('rp-playground:focus-within').waitFor()

  await app.tabTo(app.nodeHeader(1))
  const announcements = await recordAnnouncements(app)
  for (const key of ['t', 'ArrowRight', 't']) await page.keyboard.press(key)
  await waitForAnnouncement(app, announcements, /Invariant violated\. Election Safety\. At most one leader/)
  await waitForFocus(app, app.nodeHeader(2))
  await app.tabTo(page.getByRole('group', { name: 'Explanation' }))
  await activate(app, app.button('Replay with the rule on'))
  await app.button('Invariants hold').waitFor()
  await page.locator('rp-playground:focus-within').waitFor()
})

chromiumTest('the focus stays nearby when a button removes itself', async openPage => {
  const app = await openPage()
  await app.elect(1)
  for (const node of [2, 3]) await app.chooseNodeAction(node, 'Crash')
  await app.button('Restart N-2').press('Enter')
  await app.button('Restart N-2').waitFor({ state: 'detached' })
  await app.page.locator('.caption-bar:focus-within').waitFor()

  await app.nodeHeader(2).press('h')
  await app.button('Dismiss').press('Enter')
  await waitForFocus(app, app.nodeHeader(2))
})

chromiumTest('the cluster view announces events when the diagram is hidden', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/playground?view=cluster`)
  await app.tabTo(app.nodeButton(1))
  const announcements = await recordAnnouncements(app)
  await app.page.keyboard.press('t')
  await waitForAnnouncement(app, announcements, /^N-1.* term 1/m)
})

chromiumTest('playback speaks captions, and then the event at which it pauses', async openPage => {
  const app = await openPage()
  await app.waitForRole(1, 'follower', 0)
  const announcements = await recordAnnouncements(app)
  const events = async () => (await announcements()).filter(text => /^Event \d+\./.test(text))
  await app.button('Play').press('Enter')
  await app.diagram.getByRole('button', { name: /, leader, term \d+$/ }).waitFor()
  await waitForAnnouncement(app, announcements, /^N-\d.* leader of term \d/m)
  assert.deepEqual(await events(), [])

  const slider = app.page.getByRole('slider', { name: 'Position in the run' })
  await slider.focus()
  const spokenPosition = await slider.getAttribute('aria-valuetext')
  const { at } = await app.position()
  await app.eventually(async () => assert.ok((await app.position()).at > at))
  assert.equal(await slider.getAttribute('aria-valuetext'), spokenPosition, 'the slider should not speak every event')

  await app.button('Pause').press('Enter')
  await app.eventually(async () => assert.notDeepEqual(await events(), []))
})
