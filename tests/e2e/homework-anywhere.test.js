// Tests that assigned work counts outside the pages of its class, and that a phone catches up when it is unlocked.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { PHONE, askAboutMajority, assignFromCatalog, createClass, finishLesson, openTab } from './class-actions.js'
import { serverTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

/** @param {AppPage} student @param {string} url @param {string} code */
async function join(student, url, code) {
  await student.page.goto(`${url}/#/c/${code}`)
  await student.page.getByLabel('Your nickname').fill('Ada')
  await student.button('Join').press('Enter')
  await student.waitForText('Following the teacher')
}

/** @param {AppPage} student */
async function electN2(student) {
  await student.waitForStep()
  await student.chooseNodeAction(2, 'Time out')
  for (const name of ['from N-2 to N-1', 'from N-1 to N-2'])
    await student.page.locator('rp-cluster').getByRole('button', { name }).click()
}

/** @param {AppPage} app */
const showPage = ({ page }) => page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')))

serverTest('a challenge that is assigned after it was solved counts in each class', async (openPage, { url }) => {
  const student = await openPage(PHONE, `${url}/#/learn`)
  const teachers = [await openPage({}, `${url}/#/class/new`), await openPage({}, `${url}/#/class/new`)]
  for (const teacher of teachers) {
    await join(student, url, await createClass(teacher))
    await assignFromCatalog(teacher, 'one-node', '2999-01-01')
  }
  await student.page.goto(`${url}/#/`)
  await student.page.getByRole('link', { name: 'Open One node, one value' }).nth(1).waitFor()
  await assertAccessible(student, 'the home page of a student')
  assert.ok(await student.page.locator('.home').evaluate(home => home.scrollHeight <= innerHeight))

  await student.page.goto(`${url}/#/scenario/elect-n2`)
  await electN2(student)
  await student.page.getByText('has no graded assignment').nth(1).waitFor()
  for (const teacher of teachers) await assignFromCatalog(teacher, 'elect-n2', '2999-01-01')
  await showPage(student)
  await student.page.getByText('Submitted to “Week 5”. Your best is 3 of 3 stars.').nth(1).waitFor()
})

serverTest(
  'a lesson that was finished while waiting for approval counts on the next visit',
  async (openPage, { url }) => {
    const teacher = await openPage({}, `${url}/#/class/new`)
    await teacher.page.locator('.class-form summary').click()
    await teacher.page.locator('[name=joinPolicy][value=approval]').check()
    const code = await createClass(teacher)
    await assignFromCatalog(teacher, 'one-node', '2999-01-01')
    const student = await openPage(PHONE, `${url}/#/c/${code}`)
    await student.page.getByLabel('Your nickname').fill('Ada')
    await student.page.getByLabel('Your nickname').press('Enter')
    await openTab(teacher, 'Live')
    await teacher
      .button(/^Admit/)
      .first()
      .waitFor()
    await student.page.goto(`${url}/#/`)
    await student.waitForText('Waiting for approval.')
    await student.page.getByRole('link', { name: 'Start the first lesson' }).click()
    await finishLesson(student)
    await student.waitForText(/has not approved you/)
    await student.page.goto('about:blank')
    await teacher
      .button(/^Admit/)
      .first()
      .click()
    await teacher
      .button(/^Admit/)
      .first()
      .waitFor({ state: 'detached' })
    await student.page.goto(`${url}/#/`)
    await student.waitForText('Nothing is due.')
  },
  { expected: /status of 422/ },
)

serverTest(
  'a lesson that was finished without a class counts after joining and going back',
  async (openPage, { url }) => {
    const teacher = await openPage({}, `${url}/#/class/new`)
    const code = await createClass(teacher)
    await assignFromCatalog(teacher, 'one-node', '2999-01-01')
    /** @type {string[]} */
    const requests = []
    const student = await openPage(
      PHONE,
      `${url}/`,
      async page => void page.on('request', request => requests.push(request.url())),
    )
    await student.page.getByRole('link', { name: 'Start the first lesson' }).click()
    await finishLesson(student)
    await student.waitForText(/^Not submitted to a class/)
    assert.deepEqual(
      requests.filter(address => address.includes('/api/classes')),
      [],
    )
    await join(student, url, code)
    await student.page.goBack()
    await student.waitForText('Submitted to “Week 5”.')
  },
)

serverTest(
  'a phone whose connections died while it was locked catches up when it is shown',
  async (openPage, { url }) => {
    const teacher = await openPage({}, `${url}/#/class/new`)
    const code = await createClass(teacher)
    /** @type {import('playwright-core').WebSocketRoute[]} */
    const connections = []
    const student = await openPage(PHONE, `${url}/#/learn`, page =>
      page.routeWebSocket(/live/, route => void connections.push(route.connectToServer())),
    )
    await join(student, url, code)
    await student.nodeButton(1).waitFor()
    for (const connection of connections) connection.onMessage(() => {})
    await teacher.chooseNodeAction(1, 'Time out')
    await askAboutMajority(teacher, 'Three')
    await showPage(student)
    await student.waitForText('How many of five nodes are a majority?')
    await student.page.locator('rp-cluster').getByRole('button', { name: 'N-1, candidate' }).waitFor()
  },
)

serverTest('opening a classmate’s solution does not submit it', async (openPage, { url }) => {
  const classmate = await openPage({ permissions: ['clipboard-read', 'clipboard-write'] }, `${url}/#/scenario/elect-n2`)
  await electN2(classmate)
  await classmate.button('Copy my solution').click()
  await classmate.dialog.getByText('Link copied.').waitFor()
  const link = await classmate.page.evaluate(() => navigator.clipboard.readText())
  const teacher = await openPage({}, `${url}/#/class/new`)
  const student = await openPage({}, `${url}/#/learn`)
  await join(student, url, await createClass(teacher))
  await assignFromCatalog(teacher, 'elect-n2', '2999-01-01')
  const assignment = student.page.getByRole('link', { name: 'Open Elect N-2' })
  await student.page.goto(`${url}/#/`)
  await assignment.waitFor()
  await student.page.goto(link)
  await student.page.locator('rp-cluster').getByRole('button', { name: 'N-2, leader' }).waitFor()
  await student.page.goto(`${url}/#/`)
  await assignment.waitFor()
})
