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

/** @typedef {import('./app-page.js').AppPage} AppPage */

const folder = mkdtempSync(join(tmpdir(), 'handout-'))
after(() => rmSync(folder, { recursive: true }))

const offline = { offline: true }
const phone = { ...offline, viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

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
 * Plays one section at a time until the question with the given heading appears.
 * @param {AppPage} app
 * @param {string|RegExp} heading
 */
async function playToQuestion(app, heading) {
  await app.button('Play').waitFor()
  while (!(await app.page.getByRole('heading', { name: heading }).isVisible())) {
    const { at } = await app.position()
    await app.page.keyboard.press('Space')
    await app.eventually(async () => assert.ok((await app.position()).at > at))
    await app.button('Play').waitFor()
  }
}

chromiumTest('an offline lesson can be played, rewound and answered with the keyboard', async openPage => {
  const app = await openPage(offline, exportHandout('first-election'))
  const { keyboard } = app.page
  await app.waitForCursor(3)
  await app.waitForText('Three nodes start without a leader.')
  await assertAccessible(app, 'a handout at its start')

  await playToQuestion(app, /^How many more votes/)
  await app.waitForRole(1, 'candidate', 1)
  const questionPosition = await app.position()
  await keyboard.press('ArrowLeft')
  await app.eventually(async () => assert.ok((await app.position()).at < questionPosition.at))
  await keyboard.press('ArrowRight')
  await app.waitForCursor(questionPosition.at)
  await assertAccessible(app, 'a handout with a question')
  await keyboard.press('a')
  await app.tabTo(app.button('Check answer'))
  await keyboard.press('Enter')
  await app.waitForText('Not quite. A candidate needs votes from a majority')
  await app.page.locator('.answer.correct').getByText('One').waitFor()
  assert.ok(await app.isFocused(app.button('See it happen')))
  await keyboard.press('Enter')

  await playToQuestion(app, 'Which message will make N-1 the leader when it arrives?')
  await app.messageHandle('vote reply from N-2 to N-1, pending').press('Enter')
  await app.button('Check answer').press('Enter')
  await app.waitForText('Correct. This reply carries')

  await keyboard.press('End')
  await app.waitForRole(1, 'leader', 1)
  await app.button(/^Why /).click()
  await app.waitForText(/^Because N-1, the leader of term 1, reported the entry as committed/)
  await assertAccessible(app, 'a handout with an explanation')
  await app.nodeHeader(1).click()
  await app.waitForAlert('This is a recording')
})

chromiumTest('on a phone, a handout shows the scenario text and a section selector', async openPage => {
  const app = await openPage(phone, exportHandout('leader-crash', '--at', 'end'))
  const { of } = await app.position()
  await app.waitForCursor(of)
  await app.page.getByRole('combobox', { name: 'Section' }).selectOption({ index: 1 })
  await app.eventually(async () => assert.ok((await app.position()).at < of))
  await app.button('Diagram').tap()
  await app.nodeHeader(1).waitFor()
  assert.equal(await app.page.evaluate(() => document.documentElement.scrollWidth), 390)
  await assertAccessible(app, 'a handout on a phone')

  const challenge = await openPage(phone, exportHandout('elect-n2'))
  await challenge.page.locator('.goal').getByText('Goal:').waitFor()
})

chromiumTest('a handout’s playback controls stay in one row at every window size', async openPage => {
  const app = await openPage(offline, exportHandout('leader-crash'))
  for (const [width, height] of [
    [1440, 900],
    [1000, 800],
    [740, 420],
    [390, 844],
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

chromiumTest('HTML in a scenario is escaped in its handout', async openPage => {
  const hostile = fileURLToPath(new URL('../diagrams/hostile.yaml', import.meta.url))
  const app = await openPage(offline, exportHandout(hostile, '--at', 'end'))
  await app.page.getByRole('heading', { name: '<b>bold</b> & `code` end' }).waitFor()
  assert.match(await app.page.title(), /^"Quotes"; <b>bold<\/b> & `code`/)
  await app.waitForText('<img src=x onerror=alert(1)>')
  const tagCounts = await app.page.evaluate(() =>
    ['script', 'style', 'img'].map(tag => document.querySelectorAll(tag).length),
  )
  assert.deepEqual(tagCounts, [2, 1, 0], 'the scenario should not add any elements')
})

chromiumTest('a handout prints the text and diagram of each section on A4 and Letter paper', async openPage => {
  const app = await openPage({ ...offline, colorScheme: 'dark' }, exportHandout('first-election'))
  const { page } = app
  for (const format of ['A4', 'Letter']) {
    const pdf = (await page.pdf({ format })).toString('latin1')
    assert.equal(pdf.match(/\/Type \/Page\b/g)?.length, 8, `there should be one ${format} page per section`)
  }
  await page.emulateMedia({ media: 'print' })
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
  const text = await page.locator('body').innerText()
  for (const expected of [
    'Leader election',
    'Three nodes start without a leader.',
    '8 · Heartbeats',
    'B. One',
    'leader',
  ])
    assert.ok(text.includes(expected.replace('B. ', '')), expected)
  assert.equal(await page.locator('section > svg').count(), 8)
  assert.equal(
    await page.locator('button:visible, select:visible, input:visible').count(),
    0,
    'controls should be hidden in print',
  )
  await page.evaluate(() => dispatchEvent(new Event('afterprint')))
  assert.equal(await page.locator('section > svg').count(), 0)
})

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
