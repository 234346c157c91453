// Tests the Learn screen: its path, library and search, the course's ending, and the student's progress.

import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { assertAccessible } from './axe.js'
import { PHONE, assignFromCatalog, createClass } from './class-actions.js'
import { chromiumTest, crossBrowserTest, fetchFromServer, serverTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

/** @param {AppPage} app @param {string} title */
const card = (app, title) => app.page.locator('.card', { hasText: title })

/** @param {AppPage} app @param {string} text */
async function importFile(app, text) {
  const [chooser] = await Promise.all([app.page.waitForEvent('filechooser'), app.button('Import progress').click()])
  await chooser.setFiles({ name: 'mine.json', mimeType: 'application/json', buffer: Buffer.from(text) })
}

/** @param {AppPage} app @param {string} name */
const link = (app, name) => app.page.getByRole('link', { name, exact: true })

chromiumTest('tabs and search narrow the catalog, and Back returns to the results', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/learn`)
  await card(app, 'One node, one value').getByText('Start').waitFor()
  await link(app, 'Library').click()
  await app.page.getByRole('link', { name: 'Challenges 22' }).click()
  await app.page.getByRole('heading', { name: 'Expert' }).waitFor()
  assert.equal(await app.page.locator('.card .thumbnail').count(), 22)

  const search = app.page.getByLabel('Search scenarios')
  await search.fill('no such thing')
  await app.waitForText(/^No scenario matches “no such thing”/)
  await search.fill('figure 8')
  await card(app, 'Reproduce Figure 8').waitFor()
  assert.equal(await card(app, 'Leader election').count(), 0)
  await card(app, 'Figure 8: a majority is not enough').click()
  await app.waitForStep()
  await app.page.goBack()
  await card(app, 'Reproduce Figure 8').waitFor()
  assert.equal(await search.inputValue(), 'figure 8')
  await link(app, 'Raft and Paxos').click()
  await link(app, 'Paxos Made Simple').waitFor()
  await app.page.goto(`${server.url}/#/learn/lessons`) // an unknown tab
  await card(app, 'One node, one value').waitFor()
})

chromiumTest('more practice is collapsed, and does not count toward progress', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/learn`)
  await app.page.evaluate(() => localStorage.setItem('raftplay.progress', '{"pre-vote": {"done": true}}'))
  await app.page.reload()
  await app.button('Elections').click()
  const completed = app.page.locator('.more-practice .card-done')
  await completed.waitFor({ state: 'attached' })
  assert.equal(await completed.isVisible(), false)
  await app.page.getByText('More practice (2)').click()
  await completed.waitFor()
  await app.waitForText('0 of 21 completed')
})

chromiumTest('the summary prints on one page, and counts as progress', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/learn`)
  await app.button('The whole protocol').click()
  await card(app, 'Raft on one page').click()
  await link(app, 'Lesson 12').waitFor()
  for (const format of ['A4', 'Letter']) {
    const pdf = await app.page.pdf({ format, margin: { top: '1cm', right: '1cm', bottom: '1cm', left: '1cm' } })
    assert.equal(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)?.length, 1, format)
  }
  await app.page.goBack()
  await app.waitForText('1 of 21 completed')
})

chromiumTest(
  'the final test survives interruptions, has a pass mark, and links each wrong answer to its part',
  async (openPage, server) => {
    const app = await openPage({ reducedMotion: 'reduce' }, `${server.url}/#/learn/summary`)
    const { sections } = await fetchFromServer('api/scenarios/final-test')
    const isDone = () => app.page.evaluate(() => JSON.parse(localStorage['raftplay.progress'])['final-test'].done)
    const reopen = async () => {
      await app.page.goto('about:blank')
      await app.page.goto(`${server.url}/#/learn`)
      await link(app, 'Continue').click()
    }
    /** @param {number} wrongCount */
    const takeTest = async wrongCount => {
      await app.button('Start').press('Enter')
      for (const [i, { title, steps }] of sections.slice(0, -1).entries()) {
        await app.page.getByRole('heading', { name: title }).waitFor()
        await app.skipCaptions()
        const isMissed = i < wrongCount
        const { question } = steps.find((/** @type {any} */ step) => step.question)
        const choice = question.choices.findIndex((/** @type {any} */ { correct }) => correct !== isMissed)
        await app.page.getByRole('radio').nth(choice).check()
        await app.button('Check answer').press('Enter')
        if (isMissed) await app.button('Show the answer and full explanation').click()
        await app.skipCaptions()
        await app.button('Continue').press('Enter')
        if (isMissed && i === 4) await reopen()
      }
      await reopen()
      await app.page.getByRole('heading', { name: 'One rule is missing' }).waitFor()
      await app.leaveStep()
    }
    await app.button('Final test').click()
    await takeTest(5)
    await reopen()
    await app.page.getByRole('heading', { name: 'Test not passed' }).waitFor()
    await app.waitForText('11 of 16 first answers correct')
    assert.ok(!(await isDone()))
    assert.equal(await app.page.locator('.player-text a[href*="?part="]').count(), 5)
    await app.button('Take the test again').click()
    await takeTest(4)
    await app.page.getByRole('heading', { name: 'Test passed' }).waitFor()
    await app.waitForText('12 of 16 first answers correct')
    assert.equal(await isDone(), true)
    await app.page.reload()
    await app.page.getByRole('heading', { name: 'Test passed' }).waitFor()
    await app.waitForText('12 of 16 first answers correct')
    await app.button('Take the test again').waitFor()
    await app.button('Open playground').click()
    await app.page.locator('rp-playground').waitFor()
  },
)

serverTest('an assigned final test continues in its class', async (openPage, { url }) => {
  const teacher = await openPage({}, `${url}/#/class/new`)
  const code = await createClass(teacher)
  await assignFromCatalog(teacher, 'final-test', '2999-01-01')
  const student = await openPage(PHONE, `${url}/#/c/${code}`)
  await student.page.getByLabel('Your nickname').fill('Ada')
  await student.button('Join').press('Enter')
  await student.waitForText('Following the teacher')
  const openAssignment = async () => {
    await student.page.goto('about:blank')
    await student.page.goto(`${url}/#/`)
    await link(student, 'Open Final test').click()
  }
  await openAssignment()
  await student.button('Start').press('Enter')
  await student.waitForStep()
  await student.page.getByRole('radio').first().check()
  await student.button('Check answer').press('Enter')
  await openAssignment()
  await student.page.getByRole('heading', { name: 'Long or recent' }).waitFor()
})

crossBrowserTest('no line breaks between a glossary term and its punctuation', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/scenario/stale-leader`)
  await app.finishStep()
  await app.page.locator('.glossary-term').first().waitFor()
  const broken = await app.page.evaluate(() => {
    const term = /** @type {Element} */ (document.querySelector('.glossary-term')).cloneNode(true)
    const [paragraph, open, emphasis, close] = ['p', 'span', 'em', 'span'].map(tag => document.createElement(tag))
    open.append('(')
    emphasis.append(term)
    close.append('),')
    paragraph.append('Some words ', open, emphasis, close, ' and more')
    document.body.append(paragraph)
    const widths = Array.from({ length: 250 }, (_, i) => 50 + i)
    return widths.filter(width => {
      paragraph.style.width = `${width}px`
      return open.offsetTop !== close.offsetTop
    })
  })
  assert.deepEqual(broken, [])
})

crossBrowserTest('an unfinished lesson continues where the student left it', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/learn`)
  await app.button('Elections').click()
  await card(app, 'Leader election').click()
  await app.waitForStep()
  await app.primaryButton.click()
  await app.waitForText('N-1 becomes a candidate')
  await app.waitForStep()
  await app.page.getByRole('link', { name: 'All lessons' }).click()
  await card(app, 'Leader election').getByText('Continue').waitFor()
  await link(app, 'Continue').click()
  await app.page.getByRole('heading', { name: 'N-1 becomes a candidate' }).waitFor()
})

chromiumTest('progress is exported and merged into another browser', async (openPage, server) => {
  const first = await openPage({}, `${server.url}/#/learn`)
  await first.page.evaluate(() =>
    localStorage.setItem('raftplay.progress', '{"split-vote": {"answers": {"1": true}, "done": true}}'),
  )
  await first.page.reload()
  await first.waitForText('1 of 21 completed')
  const [file] = await Promise.all([first.page.waitForEvent('download'), first.button('Export progress').click()])
  assert.equal(file.suggestedFilename(), 'raftplay-progress.json')

  const second = await openPage({}, `${server.url}/#/learn`)
  await importFile(second, 'title: A scenario')
  await second.waitForAlert('Could not import mine.json. The file is not valid JSON.')
  await second.waitForText('0 of 21 completed')
  await importFile(second, await readFile(await file.path(), 'utf8'))
  await second.waitForText('1 of 21 completed')
  await second.button('Elections').click()
  await card(second, 'Split votes')
    .getByRole('img', { name: /^Completed, 1 of \d correct/ })
    .waitFor()
})

for (const [width, colorScheme] of /** @type {const} */ ([
  [1366, 'light'],
  [393, 'dark'],
]))
  chromiumTest(`the catalog is accessible and fits a width of ${width}, ${colorScheme}`, async (openPage, server) => {
    const app = await openPage({ viewport: { width, height: 659 }, colorScheme }, `${server.url}/#/learn`)
    for (const [address, text] of [
      ['learn', 'One node, one value'],
      ['learn/bugs', 'Mistakes with votes and terms.'],
      ['learn/paxos', 'Who can lead?'],
      ['learn/summary', 'Break it: Voting twice in one term'],
    ]) {
      await app.page.goto(`${server.url}/#/${address}`)
      await app.waitForText(text)
      await assertAccessible(app, address)
      assert.ok(await app.page.locator('main').evaluate(main => main.scrollWidth <= main.clientWidth), address)
    }
  })
