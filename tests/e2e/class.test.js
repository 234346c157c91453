// Tests classes, in which a teacher presents a run and students follow it, answer questions, work on their own copies
// and submit challenges.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, crossBrowserTest } from './harness.js'

const PHONE = { viewport: { width: 390, height: 844 } }

/** @typedef {import('./app-page.js').AppPage} AppPage */
/** @typedef {Parameters<Parameters<typeof chromiumTest>[1]>[0]} OpenPage */

/**
 * Creates a class and returns the teacher's page and the class code. `configure` fills in optional fields of the
 * form.
 * @param {OpenPage} openPage
 * @param {string} url
 * @param {(teacher: AppPage) => Promise<void>} [configure]
 */
async function createClass(openPage, url, configure = async () => {}) {
  const teacher = await openPage({}, `${url}/#/class/new`)
  await teacher.page.getByLabel('Title').fill('Week 5')
  await configure(teacher)
  await teacher.button('Create class').press('Enter')
  const code = (await teacher.button(/^Class code /).innerText()).replace(/^Class code|\s/g, '')
  return { teacher, code }
}

/**
 * Joins the class with the nickname `name` by pressing the button labeled `buttonLabel`.
 * @param {AppPage} student
 * @param {string} name
 * @param {string} [buttonLabel]
 */
async function joinClass(student, name, buttonLabel = 'Join') {
  await student.page.getByLabel('Your nickname').fill(name)
  await student.button(buttonLabel).press('Enter')
}

chromiumTest(
  'students follow the teacher, answer a lesson question, and continue in their own copy',
  async (openPage, server) => {
    const { teacher, code } = await createClass(openPage, server.url, async ({ page }) => {
      await page.getByLabel('First run to present').selectOption('first-election')
    })
    assert.ok(!teacher.page.url().includes('/class/new'), 'the page should have navigated to the new class')
    const lynx = await openPage(PHONE, `${server.url}/c/${code.toLowerCase()}`)
    await lynx.waitForText('The data is stored until this server stops')
    await assertAccessible(lynx, 'join form')
    await joinClass(lynx, 'Lynx')
    await lynx.waitForText('Following the teacher')
    const other = await openPage({}, `${server.url}/#/c/${code}`)
    await joinClass(other, 'Lynx')
    await other.page.getByRole('heading', { name: /^Lynx 2/ }).waitFor()

    // Playback pauses after each section, so keep pressing Play until the lesson reaches a question.
    while (!(await teacher.button('Ask the class').isVisible())) {
      await teacher.button('Play').click()
      await teacher.button('Play').waitFor()
    }
    await teacher.button('Ask the class').press('Enter')
    const question = lynx.page.getByRole('region', { name: /\?$/ })
    await question.getByRole('button').first().click()
    await lynx.waitForText('✓ Answer sent.')
    await other.page.getByRole('region', { name: /\?$/ }).getByRole('button').last().click()
    await teacher.waitForText('2 of 2 answered')
    await assertAccessible(teacher, 'teacher dashboard')
    await teacher.button('Reveal answer').press('Enter')
    await lynx.waitForText('· correct')
    await assertAccessible(lynx, 'revealed answer on a phone')

    await lynx.button('Try it myself from here').click()
    await lynx.waitForText('Working on your own run')
    const crashed = lynx.button(/^N-3, down/).first()
    await lynx.chooseNodeAction(3, 'Crash')
    await crashed.waitFor()
    await lynx.page.goBack()
    await lynx.waitForText('Following the teacher')
    await lynx.button('Try it myself from here').click()
    await lynx.waitForText('Working on your own run')
    await lynx.button('Back to the teacher’s view').click()
    await lynx.button('My runs').click()
    await lynx.page.getByRole('menuitem', { name: 'Leader election' }).last().click() // the older of the two copies
    await crashed.waitFor()
    await lynx.page.reload()
    await crashed.waitFor()
    await other.button('Raise my hand').press('Enter')
    await teacher.waitForText('1 hand raised')
    await teacher.button(/^Lynx$/).press('Enter')
    await teacher.menuItem('Show it to the class').press('Enter')
    await other.waitForText('Watching Lynx’s run')
    await teacher.button('Back to my run').press('Enter')
    await other.waitForText('Following the teacher')
    await teacher.button('Lock student controls').press('Enter')
    await lynx.waitForText('Your teacher has locked student controls.')
    await lynx.waitForText('Following the teacher')
  },
  { expected: /closed before the connection/ },
)

crossBrowserTest(
  'a student joins with the code, follows the teacher, answers a question, and submits a challenge',
  async (openPage, server) => {
    const { teacher, code } = await createClass(openPage, server.url, async ({ page }) => {
      await page.getByText('Assign challenges').click()
      await page.getByRole('checkbox', { name: /^Elect N-2/ }).press(' ')
    })
    const otter = await openPage({}, `${server.url}/c`)
    await otter.page.getByLabel('Class code').fill(code.toLowerCase())
    await otter.button('Continue').press('Enter')
    await joinClass(otter, 'Otter')
    await otter.waitForText('Following the teacher')

    await teacher.page.getByRole('tab', { name: 'Diagram' }).click()
    await teacher.chooseNodeAction(3, 'Time out')
    await otter.waitForRole(3, 'candidate', 1)
    await teacher.button('Ask about a message…').click()
    await teacher.dialog.getByRole('button', { name: 'Ask', exact: true }).click()
    await otter.page.getByRole('region', { name: /\?$/ }).getByRole('button').first().click()
    await otter.waitForText('✓ Answer sent.')
    await teacher.waitForText('1 of 1 answered')

    await otter.button('More').press('Enter')
    await otter.menuItem('Challenges…').press('Enter')
    await otter.button('Start').press('Enter')
    await otter.waitForText('Working on your own run')
    await otter.chooseNodeAction(2, 'Time out')
    await otter.messageHandle('vote request from N-2 to N-1, pending').click()
    await otter.messageHandle('vote reply from N-1 to N-2, pending').click()
    await otter.button('Submit…').press('Enter')
    await otter.button('Submit this run').press('Enter')
    await otter.waitForText(/^Submitted\. You solved it in \d+ actions/)
    await teacher.button('Submissions: 1 (1 identical to another solution)').click()
    await teacher.waitForText('same steps as the published solution')
    await teacher.waitForText(/^The built-in challenges have public solutions/)
    const [table] = await Promise.all([
      teacher.page.waitForEvent('download'),
      teacher.button('Download all submissions (CSV)').click(),
    ])
    assert.equal(table.suggestedFilename(), 'Week 5.csv')
    await assertAccessible(teacher, 'submissions')
  },
)

chromiumTest(
  'a teacher admits a student, removes the student, and deletes the class',
  async (openPage, server) => {
    const { teacher, code } = await createClass(openPage, server.url, async ({ page }) => {
      await page.getByRole('radio', { name: /^By approval/ }).press(' ')
    })
    const otter = await openPage({}, `${server.url}/c`)
    await otter.page.getByLabel('Class code').fill('no code')
    await otter.button('Continue').press('Enter')
    await otter.waitForAlert(/six letters/)
    await otter.page.getByLabel('Class code').fill(code)
    await otter.button('Continue').press('Enter')
    await joinClass(otter, 'Otter', 'Ask to join')
    await otter.waitForText('Waiting for approval')
    await teacher.button('Admit Otter').press('Enter')
    await otter.waitForText('Following the teacher')
    await teacher.button('Admit Otter').waitFor({ state: 'detached' })

    await teacher.button(/^Otter$/).press('Enter')
    await teacher.menuItem('Remove from class…').press('Enter')
    await teacher.dialog.getByRole('button', { name: 'Remove', exact: true }).press('Enter')
    await otter.waitForText('You are no longer in this class')
    await teacher.button('More').press('Enter')
    await teacher.menuItem('Delete class…').press('Enter')
    await teacher.button('Delete class').press('Enter')
    await teacher.page.getByRole('heading', { name: 'Lessons' }).waitFor()
    await otter.page.getByRole('link', { name: 'Join again' }).click()
    await otter.waitForText('No class has this code')
  },
  { expected: /404/ },
)
