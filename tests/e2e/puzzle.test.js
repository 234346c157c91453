// Tests the log puzzle screen: editing by keyboard and by touch, its answers, its address, and its exports.

import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { assertAccessible, assertDialogAccessible, assertFitsPhone } from './axe.js'
import { chromiumTest, crossBrowserTest, serverTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const LAPTOP = { viewport: { width: 1366, height: 657 } }
const PHONE = { viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true }

/** The largest puzzle: nine nodes with twenty entries each. */
const LARGEST = Array(9)
  .fill(Array.from({ length: 20 }, (_, i) => i + 1))
  .join('/')

/** @param {AppPage} app @param {number} node @param {number} index */
const cell = (app, node, index) => app.page.getByLabel(new RegExp(`^N-${node}, index ${index}\\b`))

/** Waits until the card with a question shows an answer. @param {AppPage} app @param {string} question @param {RegExp} answer */
const waitForAnswer = (app, question, answer) =>
  app.page.locator('.puzzle-card', { hasText: question }).locator('.puzzle-answer', { hasText: answer }).waitFor()

/** @param {AppPage} app @param {string} words */
const waitForAddress = (app, words) => app.page.waitForFunction(hash => location.hash === hash, `#/puzzle/${words}`)

/** @param {AppPage} app @param {string} text */
const paste = (app, text) =>
  app.page.evaluate(text => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', text)
    document.activeElement?.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
  }, text)

crossBrowserTest('Learn leads to Figure 7, with its votes, safe entries and repairs', async (openPage, server) => {
  const app = await openPage(LAPTOP, `${server.url}/#/learn`)
  await app.page.getByRole('link', { name: 'Log puzzles' }).click()
  await waitForAnswer(app, 'can win', /^N-1, N-2, N-4,? and N-5$/)
  await waitForAnswer(app, 'occur', /^Yes$/)
  assert.equal(await cell(app, 1, 9).getAttribute('aria-label'), 'N-1, index 9, safe')
  assert.equal(await cell(app, 1, 10).getAttribute('aria-label'), 'N-1, index 10, can be overwritten')
  const votes = app.page.locator('.puzzle-votes tr').nth(6).getByRole('img')
  assert.deepEqual(
    await votes.evaluateAll(marks => marks.flatMap((mark, i) => (mark.ariaLabel === 'vote' ? i + 1 : []))),
    [3, 6, 7],
  )

  const rounds = app.page.locator('.puzzle-repairs tr', { has: app.page.getByRole('rowheader', { name: 'N-3' }) })
  await rounds.getByText('11 rejected').waitFor()
  await app.page.getByLabel('Leader').selectOption('N-5')
  await rounds.getByText('13 rejected').waitFor()
  await rounds.getByText('5 accepted').waitFor()
  await assertAccessible(app, 'Figure 7')
  await cell(app, 5, 13).click()
  await rounds.getByText('14 rejected').waitFor()
})

chromiumTest('the keyboard edits the logs, and the answers and the address follow', async (openPage, server) => {
  const app = await openPage(LAPTOP, `${server.url}/#/puzzle/-/-/-`)
  const { keyboard } = app.page
  await cell(app, 1, 1).waitFor()
  await app.tabTo(cell(app, 1, 1))
  await keyboard.type('112\n1 12\n1')
  await waitForAddress(app, '1,1,2/1,12/1')
  await app.page
    .getByRole('status')
    .getByText(/^Can win: N-1 and N-2\./)
    .waitFor()

  for (const key of ['ArrowUp', 'Delete', 'ArrowUp', 'End', 'Backspace', 'Home', '3']) await keyboard.press(key)
  await waitForAddress(app, '3,1/1/1')
  await waitForAnswer(app, 'occur', /^No$/)
  assert.equal(await cell(app, 1, 2).getAttribute('aria-label'), 'N-1, index 2, cannot occur')
  assert.equal(await app.page.locator('.puzzle-card, .puzzle-votes').count(), 1, 'only the verdict should be shown')
  assert.equal(await cell(app, 1, 2).and(app.page.locator(':focus')).count(), 1)
  await assertAccessible(app, 'impossible logs')
  await keyboard.press('Control+z')
  await waitForAddress(app, '1,1/1/1')

  await paste(app, 'not a log')
  await app.waitForAlert('Could not paste that text.')
  await paste(app, 'S1: 1 2\nS2: 1')
  await waitForAddress(app, '1,2/1')
  await keyboard.press('Tab')
  await keyboard.press('Enter') // The grid is one tab stop, and "Add node state" follows it.
  await app.page.getByLabel('Current term of N-1').fill('12')
  await app.page.getByLabel('Status of N-2').selectOption('Crashed')
  await waitForAddress(app, '1,2/1/terms=12,_/crashed=2')
  await app.page.reload()
  assert.equal(await app.page.getByLabel('Current term of N-1').inputValue(), '12')
  await assertAccessible(app, 'node state')
  await app.button('Remove node state').click()
  await waitForAddress(app, '1,2/1')
})

chromiumTest('a log can be left out, and a selected entry gets its own reasons', async (openPage, server) => {
  const app = await openPage(LAPTOP, `${server.url}/#/puzzle/1,2/1,3/nodes=3`)
  await waitForAnswer(app, 'can win', /possibly N-1 and N-3$/)
  await cell(app, 3, 1).focus()
  await assertAccessible(app, 'a log that is not given')
  await app.page.keyboard.type('13')
  await waitForAnswer(app, 'discarded', /^N-1's entry 2$/)
  await cell(app, 1, 2).click()
  await app.waitForText('N-2 and N-3 would reject that node')
})

serverTest('the previous answers stay until the latest ones arrive', async (openPage, server) => {
  const app = await openPage(LAPTOP, `${server.url}/#/puzzle/1/1/1`)
  await waitForAnswer(app, 'occur', /^Yes$/)
  /** @type {import('playwright-core').Route[]} */
  const held = []
  await app.page.route('**/api/puzzle', route => void held.push(route))
  await cell(app, 1, 1).focus()
  await app.page.keyboard.type('321')
  await app.eventually(async () => assert.equal(held.length, 1))
  await held[0].continue()
  await app.eventually(async () => assert.equal(held.length, 2))
  assert.equal(held[1].request().postDataJSON().puzzle, '3,2,1 1 1')
  await waitForAnswer(app, 'occur', /^Yes$/)
  await held[1].continue()
  await waitForAnswer(app, 'occur', /^No$/)
})

chromiumTest('every "Show me how" opens a run, and Back returns to the puzzle', async (openPage, server) => {
  const app = await openPage(LAPTOP, `${server.url}/#/puzzle/1,2/1/-`)
  await cell(app, 3, 1).click()
  await app.page.locator('.puzzle-page:not(.solving)').waitFor()
  for (const outcome of ['N-3 wins', 'N-1 loses entry 2', 'these logs arise', 'N-1 repairs the logs']) {
    await app.button(`Show me how ${outcome}`).click()
    await app.waitForText(`Press Play to see how ${outcome}.`)
    await app.page.goBack()
    await waitForAddress(app, '1,2/1/1')
  }
})

chromiumTest('"Show me how" appears only if the server can build the run', async (openPage, server) => {
  for (const [words, expected] of Object.entries({
    '2,1/1/1': [],
    '1,3/2,3/-': [],
    '1/1/1/terms=1,2,2/leader=1': ['N-1 wins', 'these logs arise'],
  })) {
    const app = await openPage(LAPTOP, `${server.url}/#/puzzle/${words}`)
    await waitForAnswer(app, 'occur', /^(Yes|No)$/)
    const labels = await app.page.locator('.puzzle-show').allTextContents()
    assert.deepEqual(
      labels.map(label => label.replace('Show me how ', '')),
      expected,
    )
  }
})

chromiumTest('presets and random puzzles add history entries, and hidden answers stay hidden', async openPage => {
  const app = await openPage(LAPTOP)
  await app.runCommand('Log puzzles')
  await app.page.getByLabel('Preset').selectOption('Figure 8(a) of the Raft paper')
  await app.button('Hide answers').click()
  await waitForAddress(app, '1,2/1,2/1/1/1/leader=1?answers=hidden')
  await app.button('Random puzzle').click()
  await app.page.waitForFunction(() => !location.hash.startsWith('#/puzzle/1,2/1,2/1/1/1/leader'))
  await app.page.locator('.puzzle-page:not(.solving)').waitFor()
  assert.doesNotMatch(await app.page.locator('main').ariaSnapshot(), /, safe"|overwritten|Can win|Show me|vote/)
  await app.page.goBack()
  await app.page.getByLabel('Number of nodes').selectOption('2 nodes')
  await app.button('Show answers').click()
  await waitForAddress(app, '1,2/1,2/leader=1')

  await assertDialogAccessible(app, 'Share', async () => {
    await app.button('Share').click()
    await app.page.getByLabel('Open with the answers hidden').check()
    assert.match(await app.dialog.getByRole('textbox').inputValue(), /#\/puzzle\/1,2\/1,2\/leader=1\?answers=hidden$/)
  })
})

chromiumTest(
  'while the answers are hidden, the student’s own answer is checked',
  async (openPage, server) => {
    const app = await openPage(LAPTOP, `${server.url}/#/puzzle/1,1,1/1,1/1?answers=hidden`)
    await app.page.getByRole('heading', { name: /occur/ }).waitFor()
    await app.page.getByRole('radio', { name: 'Yes' }).check()
    await app.button('Check answer').click()
    await app.button('Next question').click()
    await app.page.getByRole('radio', { name: 'Only N-1' }).check()
    await app.button('Check answer').click()
    await app.waitForText('Not quite.')
    await app.page.getByRole('radio', { name: 'N-1 and N-2', exact: true }).check()
    await app.button('Check answer').click()
    await app.waitForText('Correct.')
    await assertAccessible(app, 'an answered puzzle')
    await app.button('Next question').click()
    await app.page.getByRole('heading', { name: /safe from being overwritten/ }).waitFor()

    // The solver cannot decide whether these logs can occur.
    await app.page.goto(`${server.url}/#/puzzle/2,3,3,4/2,3,3,3/2,3,3/commits=3,1,0?answers=hidden`)
    await app.waitForText('The solver reached its limit')
    await app.button('Next question').click()
    await app.page.getByRole('heading', { name: /win/ }).waitFor()

    // Logs that cannot occur get no other question.
    await app.page.goto(`${server.url}/#/puzzle/1,2/2,2/1?answers=hidden`)
    await app.page.getByRole('radio', { name: 'No' }).check()
    await app.button('Check answer').click()
    await app.button('Next puzzle').click()
    await app.page.waitForFunction(() => !location.hash.startsWith('#/puzzle/1,2/2,2/1?'))
  },
  { expected: /status of 400/ },
)

chromiumTest('a puzzle or a random set is exported with an answer key', async (openPage, server) => {
  const app = await openPage(LAPTOP, `${server.url}/#/puzzle`)
  const open = () => app.button('Export as an exam question').click()
  /** @param {'exam'|'answer key'} part */
  const save = async part => {
    const [file] = await Promise.all([app.page.waitForEvent('download'), app.button(`Download ${part}`).click()])
    const text = await readFile(await file.path(), 'utf8')
    assert.deepEqual([/Name: /.test(text), /Answer key/.test(text)], [part === 'exam', part !== 'exam'])
    return file.suggestedFilename()
  }
  await assertDialogAccessible(app, 'Export', open)
  await open()
  assert.deepEqual([await save('exam'), await save('answer key')], ['exam.html', 'exam-key.html'])
  await app.button('Random puzzles').click()
  await app.dialog.getByLabel('Seed').fill('7')
  await app.dialog.getByLabel('Format').selectOption('markdown')
  assert.deepEqual([await save('exam'), await save('answer key')], ['exam.md', 'exam-key-seed-7.md'])
})

chromiumTest(
  'a malformed link names the mistake and keeps its address',
  async (openPage, server) => {
    const app = await openPage(LAPTOP, `${server.url}/#/puzzle/1,1/1,x`)
    await app.page
      .getByRole('alert')
      .getByText(/^Entry 2 of N-2.s log is "x"/)
      .waitFor()
    await waitForAddress(app, '1,1/1,x')
    await assertAccessible(app, 'a malformed link')
    await app.page.goto(`${server.url}/#/puzzle/1/1/leader=N-2`)
    assert.equal(await app.page.getByLabel('Status of N-2').inputValue(), 'leader')
  },
  { expected: /Failed to load resource/ },
)

serverTest(
  'a lost request can be repeated',
  async (openPage, server) => {
    const app = await openPage(LAPTOP, `${server.url}/#/puzzle/1/1/leader=N-2`)
    await app.page.locator('.puzzle-page:not(.solving)').waitFor()
    await app.page.route('**/api/puzzle', route => route.abort(), { times: 1 })
    await cell(app, 2, 2).click()
    await app.button('Try again').click()
    await waitForAnswer(app, 'occur', /^Yes$/)
  },
  { expected: /Failed to load resource/ },
)

chromiumTest('a phone edits by touch, and the largest puzzle fits every screen', async (openPage, server) => {
  const app = await openPage(PHONE, `${server.url}/#/puzzle/1,2/1/1`)
  await cell(app, 1, 3).tap()
  await waitForAddress(app, '1,2,2/1/1')
  await cell(app, 2, 1).tap()
  for (const text of '13') await app.page.keyboard.insertText(text) // A virtual keyboard sends no key events.
  await waitForAddress(app, '1,2,2/1,3/1')

  const address = `${server.url}/#/puzzle/${LARGEST}/leader=9`
  await app.page.goto(address)
  const laptop = await openPage(LAPTOP, address)
  for (const { page } of [app, laptop]) {
    await page.locator('.puzzle-votes').getByRole('rowheader', { name: 'N-9' }).waitFor()
    const overflows = (/** @type {Element[]} */ boxes) => boxes.some(box => box.scrollWidth > box.clientWidth)
    assert.equal(await page.locator('main, .puzzle-board').evaluateAll(overflows), false)
  }
  await assertFitsPhone(app, 'the largest puzzle')
  await assertAccessible(app, 'the largest puzzle')
})
