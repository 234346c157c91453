// Tests the addresses of a lesson's parts, the progress bar, the search in the lessons' text, and the end of a lesson.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assertAccessible } from './axe.js'
import { PHONE, assignFromCatalog, createClass } from './class-actions.js'
import { chromiumTest, fetchFromServer, serverTest } from './harness.js'
import { TEST_REVIEWS } from '../../static/js/catalog/test-reviews.js'
import { FINAL_TEST } from '../../static/js/model/teaching/course.js'
import { COURSE } from '../../static/js/model/schema/schema-course.js'
import { searchParts } from '../../static/js/catalog/part-search.js'

/** @import { AppPage } from './app-page.js' */

const LESSON = 'stale-leader'

/** @type {import('../../static/js/net/wire.js').PartText[]} */
const texts = await fetchFromServer('api/lesson-texts')

/** Waits until the player shows a part of LESSON, and the address names it. @param {AppPage} app @param {string} part */
async function waitForPart(app, part) {
  const { title } = texts.find(text => text.scenario === LESSON && text.part === part) ?? assert.fail(part)
  await app.page.getByRole('heading', { name: title, exact: true, level: 1 }).waitFor()
  await app.waitForStep()
  assert.ok(app.page.url().endsWith(`#/scenario/${LESSON}?part=${part}`), app.page.url())
}

/** @param {AppPage} app @param {string} label */
const choosePart = (app, label) => app.page.getByRole('combobox', { name: 'Go to part' }).selectOption({ label })

chromiumTest('the address follows the part, and skipping ahead completes nothing', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/scenario/${LESSON}?part=3`)
  await waitForPart(app, '3')
  const countEntries = () => app.page.evaluate(() => history.length)
  const entries = await countEntries()
  await app.page.locator('.player-progress > span').nth(1).click()
  await waitForPart(app, '2')
  await app.page.reload()
  await waitForPart(app, '2')
  await app.page.getByRole('combobox', { name: 'Go to part' }).press('ArrowDown')
  await app.eventually(async () => assert.doesNotMatch(app.page.url(), /part=2$/))
  await choosePart(app, 'The end')
  await waitForPart(app, 'end')
  await app.waitForText('Lesson not complete yet')
  await assertAccessible(app, 'the end of a skipped lesson')
  assert.equal(await countEntries(), entries)
  const progress = await app.page.evaluate(() => JSON.parse(localStorage['raftplay.progress']))
  assert.ok(!progress[LESSON].done)

  for (const link = app.button(/^Go to part/); await link.isVisible(); await waitForPart(app, 'end')) {
    await link.click()
    await app.finishStep()
    await choosePart(app, 'The end')
  }
  await app.waitForText('Lesson complete')

  await app.page.goto(`${url}/#/scenario/${LESSON}?part=99`)
  await app.waitForText('There is no part “99” here.')
  await app.page.goBack()
  await waitForPart(app, 'end')
})

chromiumTest(
  'on a phone, the progress bar is one large target, and the end leads to the playground',
  async (openPage, { url }) => {
    const app = await openPage({ ...PHONE, hasTouch: true }, `${url}/#/scenario/${LESSON}?part=1`)
    await waitForPart(app, '1')
    while (!(await app.page.locator('.end-step').isVisible())) await app.leaveStep()
    const list = app.page.getByRole('combobox', { name: 'Go to part' })
    await list.tap({ trial: true })
    const { width, height } = (await list.boundingBox()) ?? assert.fail()
    assert.ok(width >= 44 && height >= 44, `${width} by ${height}`)
    await app.button('Open in playground').tap()
    await app.page.getByRole('tab', { name: 'Diagram' }).waitFor()
    await app.page.goBack()
    await waitForPart(app, 'end')
  },
)

serverTest('skipping ahead earns no credit in a class', async (openPage, { url }) => {
  const teacher = await openPage({}, `${url}/#/class/new`)
  const code = await createClass(teacher)
  await assignFromCatalog(teacher, LESSON, '2999-01-01')
  const student = await openPage({}, `${url}/#/c/${code}`)
  await student.page.getByLabel('Your nickname').fill('Ada')
  await student.button('Join').press('Enter')
  await student.waitForText('Following the teacher')
  await student.page.goto(`${url}/#/scenario/${LESSON}?part=end`)
  await student.waitForText('Your assignment in “Week 5” is not finished.')
  await student.page.getByRole('link', { name: 'Finish it in the class' }).click()
  await student.waitForText(/Questions and tasks recorded: 0 of/)
  await choosePart(student, 'The end')
  await student.waitForText(/You still need to do the question or task in parts/)
  await student.waitForText(/Questions and tasks recorded: 0 of/)
})

chromiumTest('a search links to a part, and its field leaves other addresses alone', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/learn`)
  const field = app.page.getByRole('searchbox')
  await field.fill('lastApplied')
  await app.waitForText('Glossary: lastApplied')
  await field.fill('')
  const { title } = texts.find(text => text.scenario === LESSON && text.part === '2') ?? assert.fail()
  await field.pressSequentially(title)
  await app.page.getByRole('link', { name: `part 2: ${title}` }).click()
  await waitForPart(app, '2')
  await app.page.goBack()
  assert.equal(await field.inputValue(), title)

  await field.pressSequentially('x')
  await app.page.evaluate(lesson => (location.hash = `#/scenario/${lesson}?part=3`), LESSON)
  await waitForPart(app, '3')
})

test('each question of the final test links to a part that exists, and the links cover every unit', async () => {
  /** @type {import('../../static/js/net/wire.js').Scenario} */
  const { sections } = await fetchFromServer(`api/scenarios/${FINAL_TEST}`)
  const asking = sections.filter(({ steps }) => steps.some(step => step.question)).map(({ title }) => title)
  assert.deepEqual(Object.keys(TEST_REVIEWS).sort(), asking.sort())
  const reviews = Object.values(TEST_REVIEWS)
  for (const [lesson, part] of reviews)
    assert.equal(
      texts.filter(({ scenario, title }) => scenario === lesson && title === part).length,
      1,
      `${lesson}: ${part}`,
    )
  for (const { title, items } of COURSE.slice(0, -1))
    assert.ok(
      items.some(({ name }) => reviews.some(([lesson]) => lesson === name)),
      title,
    )
})

test('the lessons use the words that a reader of the paper searches for', () => {
  for (const query of ['currentTerm', 'votedFor', 'commitIndex', 'lastApplied', 'safety', 'liveness'])
    assert.ok(searchParts(texts, query).length > 0, query)
  assert.ok(searchParts(texts, 'previous term').some(({ scenario }) => scenario === 'old-entries'))
})
