// Tests that assigned work counts outside the pages of its class, and that a phone catches up when it is unlocked.

import assert from 'node:assert/strict'
import { AppPage } from './app-page.js'
import { assertAccessible } from './axe.js'
import {
  PHONE,
  askAboutMajority,
  assignFromCatalog,
  createClass,
  electN2,
  finishLesson,
  openTab,
  readDeviceCode,
  showPage,
  waitForFinished,
} from './class-actions.js'
import { serverTest } from './harness.js'

/** @param {AppPage} student @param {string} url @param {string} code */
async function join(student, url, code) {
  await student.page.goto(`${url}/#/c/${code}`)
  await student.page.getByLabel('Your nickname').fill('Ada')
  await student.button('Join').press('Enter')
  await student.waitForText('Following the teacher')
}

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
    await student.page.getByRole('heading', { name: 'Waiting for approval' }).waitFor()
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
  'work counts after its student has corrected a name, was rejected and has joined again',
  async (openPage, { url }) => {
    const teacher = await openPage({}, `${url}/#/class/new`)
    const code = await createClass(teacher, { asksForId: true })
    for (const name of ['one-node', 'elect-n2']) await assignFromCatalog(teacher, name, '2999-01-01')
    await openTab(teacher, 'Gradebook')
    await teacher.button('Roster…').click()
    await teacher.dialog.getByLabel('Paste the roster').fill('20005 Ada Byron')
    await teacher.button('Preview').click()
    await teacher.button('Import roster').click()
    await teacher.waitForText('1 student, 1 not joined')
    const student = await openPage(PHONE, `${url}/#/c/${code}`)
    const joinAs = async (/** @type {string} */ name) => {
      await student.page.getByLabel('Your full name').fill(name)
      await student.page.getByLabel('Student ID').fill('20005')
      await student.button('Join').press('Enter')
    }
    await joinAs('Aida Biron')
    await student.waitForText('The ID and the name do not match')
    await student.page.goto(`${url}/#/scenario/one-node`)
    await finishLesson(student)
    await student.waitForText(/has not approved you/)

    await student.page.goto(`${url}/#/c/${code}`)
    await student.button('Change ID or name').click()
    await joinAs('Countess')
    await student.button('Yes, it is mine').click()
    const deviceCode = await readDeviceCode(student)
    await student.page.goto(`${url}/#/scenario/elect-n2`)
    await electN2(student)
    await student.waitForText(/has not approved you/)

    await teacher.button('Review devices…').click()
    await teacher.button(`Reject ${deviceCode}`).click()
    await teacher.waitForText('No device is waiting.')
    await student.page.goto(`${url}/#/c/${code}`)
    await student.page.getByRole('link', { name: 'Join again' }).click()
    await joinAs('Ada Byron')
    await student.button('Yes, it is mine').click()
    await student.button('My work').click()
    await student.waitForText('Total: 6 of 6 points')
  },
  { expected: /status of 403|closed before the connection/ },
)

serverTest(
  'work from before joining counts once the student claims it, even if it is assigned later',
  async (openPage, { url }) => {
    const teacher = await openPage({}, `${url}/#/class/new`)
    const code = await createClass(teacher)
    await assignFromCatalog(teacher, 'elect-n2', '2999-01-01')
    /** @type {string[]} */
    const requests = []
    const student = await openPage(
      PHONE,
      `${url}/`,
      async page => void page.on('request', request => requests.push(request.url())),
    )
    await student.page.getByRole('link', { name: 'Start the first lesson' }).click()
    await finishLesson(student)
    assert.equal(await student.page.locator('rp-submission-status').textContent(), '')
    await student.page.goto(`${url}/#/scenario/elect-n2`)
    await electN2(student)
    await student.button('Copy my solution').waitFor()
    assert.deepEqual(
      requests.filter(address => address.includes('/api/classes')),
      [],
    )

    // A student who dismisses the question must answer it before adding to the saved work.
    await join(student, url, code)
    await student.waitForText('This browser has saved work on 2 lessons or challenges.')
    await assertAccessible(student, 'the question of whose work it is')
    await student.page.keyboard.press('Escape')
    await student.button('Start Elect N-2').click()
    await waitForFinished(teacher, 'Elect N-2', '0 of 1')
    await student.button('Yes, it is mine').click()
    await waitForFinished(teacher, 'Elect N-2', '1 of 1')

    await student.page.goto('about:blank')
    await assignFromCatalog(teacher, 'one-node', '2999-01-01')
    await student.page.goto(`${url}/#/`)
    await student.waitForText('Nothing is due.')
    await waitForFinished(teacher, 'One node, one value', '1 of 1')
  },
  { expected: /closed before the connection/ },
)

serverTest(
  'students who share a browser get credit only for their own work',
  async (openPage, { url }) => {
    const teacher = await openPage({}, `${url}/#/class/new`)
    const code = await createClass(teacher)
    await assignFromCatalog(teacher, 'elect-n2', '2999-01-01')

    // A visitor leaves a solution behind, which Ada does not claim.
    const lab = await openPage(PHONE, `${url}/#/scenario/elect-n2`)
    const waitForName = (/** @type {string} */ name) => lab.waitForText(`${name} Not you?`)
    await electN2(lab)
    await lab.button('Copy my solution').waitFor()
    await join(lab, url, code)
    await lab.button('No, it is someone else’s').click()
    await lab.button('Remove').click()
    await lab.dialog.waitFor({ state: 'detached' })

    // Ada leaves a finished lesson open in a second tab.
    const otherTab = new AppPage(await lab.page.context().newPage())
    await otherTab.page.goto(`${url}/#/scenario/one-node`)
    await otherTab.waitForText('Ada Not you?')
    await finishLesson(otherTab)
    await otherTab.waitForText('has no graded assignment')
    await assignFromCatalog(teacher, 'one-node', '2999-01-01')

    await lab.page.goto(`${url}/#/`)
    await waitForName('Ada')
    await lab.page.getByRole('link', { name: 'Open Elect N-2' }).click()
    await lab.waitForText('Solve it to submit it automatically.')
    await waitForName('Ada')
    await lab.button('Not you?').click()
    await lab.waitForText('Ada will be signed out')
    await assertAccessible(lab, 'signing out')
    await lab.button('Sign out').click()
    assert.equal(await lab.page.getByLabel('Your nickname').inputValue(), '')
    await lab.page.getByLabel('Your nickname').fill('Ben')
    await lab.button('Join').press('Enter')
    await lab.button('Start Elect N-2').click()
    await electN2(lab)
    await lab.waitForText('Submitted. Your best is 3 of 3 stars.')
    await waitForName('Ben')

    // The second tab has closed Ada's lesson, and Back does not restore her answers.
    await otherTab.page.waitForURL(`${url}/#/`)
    await otherTab.page.goBack()
    await otherTab.waitForStep()
    await otherTab.page.goto(`${url}/#/`)
    await otherTab.page.getByRole('link', { name: 'Open One node, one value' }).waitFor()
    for (const title of ['Elect N-2', 'One node, one value']) await waitForFinished(teacher, title, '1 of 2')
  },
  { expected: /closed before the connection/ },
)

serverTest(
  'signing out warns about work that it cannot send, and sends it once it can',
  async (openPage, { url }) => {
    const teacher = await openPage({}, `${url}/#/class/new`)
    const code = await createClass(teacher)
    let isOffline = false
    const student = await openPage(PHONE, `${url}/#/learn`, page =>
      page.routeWebSocket(/classes/, route => void (isOffline ? route.close() : route.connectToServer())),
    )
    await join(student, url, code)
    await student.page.goto(`${url}/#/scenario/elect-n2`)
    isOffline = true
    await electN2(student)
    await student.waitForText(/^Cannot reach “Week 5”/)
    await assignFromCatalog(teacher, 'elect-n2', '2999-01-01')
    await student.button('Not you?').click()
    await student.button('Sign out').click()
    await student.waitForAlert(/^The saved work could not be sent to “Week 5”/)
    isOffline = false
    await student.button('Sign out anyway').click()
    await student.page.getByLabel('Your nickname').waitFor()
    await waitForFinished(teacher, 'Elect N-2', '1 of 1')
    await student.page.goBack()
    await student.waitForStep()
    assert.equal(await student.button('Copy my solution').count(), 0)
    assert.equal(await student.page.evaluate(() => localStorage['raftplay.progress']), '{}')
  },
  { expected: /closed before the connection/ },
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
