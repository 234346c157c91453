// Tests handouts, which are standalone HTML files that play a run without a server or a network.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after } from 'node:test'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { assertAccessible } from './axe.js'
import { BINARY } from './server.js'
import { chromiumTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const folder = mkdtempSync(join(tmpdir(), 'handout-'))
after(() => rmSync(folder, { recursive: true }))

const offline = { offline: true }
const phone = { ...offline, viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true }

/**
 * Exports `run` as a handout with `raftplay export` and returns the URL of the file.
 * @param {string} run
 * @param {...string} flags
 */
function exportHandout(run, ...flags) {
  const file = join(folder, 'lesson.html')
  execFileSync(BINARY, ['export', ...flags, '-o', file, run])
  return pathToFileURL(file).href
}

/**
 * Continues through the player's steps until the question with the given heading appears.
 * @param {AppPage} app
 * @param {string|RegExp} heading
 */
async function continueToQuestion(app, heading) {
  while (!(await app.page.getByRole('heading', { name: heading }).isVisible())) {
    await app.leaveStep()
    await app.skipCaptions()
  }
}

chromiumTest('an offline lesson opens in the player, and can be answered with the keyboard', async openPage => {
  const app = await openPage({ ...offline, reducedMotion: 'reduce' }, exportHandout('first-election'))
  const { keyboard } = app.page
  await app.waitForText('Part 1 of 6')
  assert.equal(await app.page.locator('a[href^="#"]').count(), 0, 'no link should lead to a page of the server')
  await assertAccessible(app, 'a handout at its start')

  await continueToQuestion(app, 'Can N-1 also win term 1?')
  assert.equal(await app.quorumVerdicts.count(), 0, 'a verdict on the majority would reveal the answer')
  await assertAccessible(app, 'a handout with a question')
  await app.page.getByRole('radio', { name: 'Yes, N-2 can vote a second time' }).press(' ')
  await app.button('Check answer').press('Enter')
  await app.waitForText('Not quite. Then term 1 would have two leaders')
  await app.button('Show the answer and full explanation').press('Enter')
  await app.page.locator('.answer.correct').getByText('The correct answer: No, any majority').waitFor()

  await continueToQuestion(app, 'Which message will make N-1 the leader when it arrives?')
  await app.page.getByRole('button', { name: /RequestVote reply from N-2 to N-1/ }).press('Enter')
  await app.button('Check answer').press('Enter')
  await app.waitForText('Correct. This reply carries')

  await app.button('Show the whole run').click()
  await keyboard.press('End')
  await app.waitForRole(1, 'leader', 2)
  await app.button(/^Why /).click()
  await app.waitForText(/^Because .*N-2.* voted for/)
  await assertAccessible(app, 'a handout with an explanation')
  await app.nodeHeader(1).click()
  await app.waitForAlert('This is a recording')

  await app.button('Present').click()
  await app.button(/^Exit/).click()
  await keyboard.press('Home')
  await app.button('Step by step').click()
  await app.page.getByText('Part 1 of 6').waitFor()
})

chromiumTest('a handout’s player does not draw the events of later steps', async openPage => {
  const app = await openPage({ ...offline, reducedMotion: 'reduce' }, exportHandout('test_command_2_leaders_2'))
  await app.button('Start').click()
  await app.skipCaptions()
  await app.nodeHeader(1).waitFor()
  await app.page.locator('.diagram-now').waitFor()
  assert.equal(
    await app.page
      .getByText(/later events?/)
      .filter({ visible: true })
      .count(),
    0,
  )
})

chromiumTest('on a phone, a handout shows the whole run, the player and a challenge’s goal', async openPage => {
  const app = await openPage(phone, exportHandout('failover', '--at', 'end'))
  const { of } = await app.position()
  await app.waitForCursor(of)
  await app.button('Diagram').tap()
  await app.nodeHeader(1).waitFor()
  assert.equal(await app.page.evaluate(() => document.documentElement.scrollWidth), 393)
  const titleWidth = await app.page.locator('.handout-title').evaluate(title => title.clientWidth)
  assert.ok(titleWidth > 340, `the title is ${titleWidth} pixels wide`)
  await assertAccessible(app, 'a handout on a phone')
  await app.button('Steps').tap()
  await app.button('Back').tap()
  await assertAccessible(app, 'a handout’s player on a phone')

  const challenge = await openPage(phone, exportHandout('elect-n2'))
  await challenge.page.getByText('Goal:').waitFor()
})

chromiumTest('a handout’s playback controls stay in one row at every window size', async openPage => {
  const app = await openPage(offline, exportHandout('failover', '--at', 'end'))
  for (const [width, height] of [
    [1440, 900],
    [1000, 800],
    [740, 420],
    [393, 659],
  ]) {
    await app.page.setViewportSize({ width, height })
    const middles = await app.page
      .locator('.play, .playback-bar .position, [aria-label="Captions"]')
      .evaluateAll(all =>
        all.map(control => control.getBoundingClientRect()).map(({ top, bottom }) => (top + bottom) / 2),
      )
    assert.equal(middles.length, 3)
    assert.ok(Math.max(...middles) - Math.min(...middles) < 4, `${width} x ${height}: ${middles.join(', ')}`)
    assert.equal(await app.page.evaluate(() => document.documentElement.scrollWidth), width)
  }
})

chromiumTest('a handout labels a section’s text, which can describe an earlier state', async openPage => {
  const app = await openPage(offline, exportHandout('failover', '--at', 'end'))
  await app.waitForText('Introduction to this section: N-1 has reloaded its log')
})

chromiumTest('HTML in a scenario is escaped in its handout', async openPage => {
  const hostile = fileURLToPath(new URL('../diagrams/hostile.yaml', import.meta.url))
  const app = await openPage(offline, exportHandout(hostile, '--at', '50')) // within the first section
  await app.page.getByRole('heading', { name: '<b>bold</b> & `code` end' }).waitFor()
  assert.match(await app.page.title(), /^"Quotes"; <b>bold<\/b> & `code`/)
  await app.waitForText('<img src=x onerror=alert(1)>')
  const tagCounts = await app.page.evaluate(() =>
    ['script', 'style', 'img'].map(tag => document.querySelectorAll(tag).length),
  )
  assert.deepEqual(tagCounts, [2, 1, 0], 'the scenario should not add any elements')
})

chromiumTest(
  'a handout prints each section on A4 and Letter paper, and the answers only in its key',
  async openPage => {
    const app = await openPage({ ...offline, colorScheme: 'dark' }, exportHandout('first-election'))
    const { page } = app
    for (const format of ['A4', 'Letter']) {
      const pdf = (await page.pdf({ format })).toString('latin1')
      assert.equal(
        pdf.match(/\/Type \/Page\b/g)?.length,
        6 + 4,
        `${format} should have a page per section and per answer`,
      )
    }
    await page.emulateMedia({ media: 'print' })
    await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
    const text = await page.locator('body').innerText()
    for (const expected of [
      'Leader election',
      'Three nodes start without a leader.',
      '6 · Two messages in flight',
      'Yes, this is a new term',
      'leader',
    ])
      assert.ok(text.includes(expected), expected)
    assert.equal(await page.locator('.print-view > section > svg').count(), 6)
    const [worksheet, key] = text.split('Answer key')
    for (const answer of ['Answer: No, any majority', 'This reply carries', 'The diagram shows one solution.']) {
      assert.ok(key.includes(answer), answer)
      assert.ok(!worksheet.includes(answer), answer)
    }
    const findDiagram = (/** @type {string} */ sections) =>
      page.locator(sections, { hasText: 'Make N-3 the leader of term 1 anyway' }).locator('> svg').textContent()
    assert.doesNotMatch(
      (await findDiagram('.print-view > section')) ?? '',
      /Leader, term 1/,
      'the task should not be solved yet',
    )
    assert.match((await findDiagram('.answer-key section')) ?? '', /Leader, term 1/)
    assert.equal(
      await page.locator('button:visible, select:visible, input:visible').count(),
      0,
      'controls should be hidden in print',
    )
    await page.evaluate(() => dispatchEvent(new Event('afterprint')))
    assert.equal(await page.locator('section > svg').count(), 0)
  },
)

chromiumTest('a handout from the share dialog opens at the current event', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.page.keyboard.press('ArrowLeft')
  await app.page.keyboard.press('ArrowLeft')
  const expected = await app.stableSnapshot()
  await app.button('Share').click()
  await app.dialog.getByRole('tab', { name: 'Export' }).click()
  const [download] = await Promise.all([app.page.waitForEvent('download'), app.button(/^Handout/).click()])
  assert.equal(download.suggestedFilename(), 'raftplay.html')
  const file = join(folder, 'shared.html')
  await download.saveAs(file)
  const handout = await openPage(offline, pathToFileURL(file).href)
  await handout.waitForCursor(expected.position.at)
  assert.deepEqual((await handout.stableSnapshot()).nodes, expected.nodes)
  assert.deepEqual(await handout.events(), await app.events())
})
