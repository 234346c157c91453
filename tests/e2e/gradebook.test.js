// Tests a week of a course, from the roster to the exported grades.

import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { assertAccessible } from './axe.js'
import {
  PHONE,
  answerInClass,
  askAboutMajority,
  assignFromCatalog,
  createClass,
  download,
  findLink,
  finishLesson,
  issueTeacherLink,
  openAssignDialog,
  openTab,
  readDeviceCode,
  waitForStudent,
} from './class-actions.js'
import { serverTest } from './harness.js'
import { startServer } from './server.js'

/** @import { AppPage } from './app-page.js' */

/** A lesson with one question of each kind: a choice, a message, a node and a log puzzle. */
const LESSON = `title: Votes
sections:
  - title: A candidate
    text: N-1 times out.
    steps:
      - timeout: N-1
      - question:
          prompt: How many votes does N-1 need?
          choices:
            - {incorrect: One, explanation: It has that one already.}
            - {correct: Two, explanation: Two of three are a majority.}
  - title: A reply
    text: N-2 votes.
    steps:
      - deliver: {from: N-1, to: N-2}
      - question:
          prompt: Which message makes N-1 the leader?
          message: {from: N-2, to: N-1}
          explanation: It carries a vote.
          incorrect: That is a request.
  - title: A leader
    text: The reply arrives.
    steps:
      - deliver: {from: N-2, to: N-1}
      - question: {prompt: Which node leads?, node: N-1, explanation: It has two votes., incorrect: It is a follower.}
  - title: Logs
    text: Compare these logs.
    steps:
      - question: {puzzle: "1,1,2 1,1,1,3 1", ask: election}
`

/** The course's gradebook as Canvas exports it. Dana never joins the class. */
const CANVAS_FILE = `Student,ID,SIS User ID,SIS Login ID,Section,Midterm (41)
    Points Possible,,,,,100.00
"Chen, Chloé",73,007,cchen,B,91.00
"Diaz, Dana",74,1004,ddiaz,B,
"Lovelace, Ada",71,1001,alovelace,A,87.50
"Okafor, Ben",72,1002,bokafor,A,64.00
`

/**
 * The file at the end of the week. The lesson is not due yet, so it is blank for those who have not finished it.
 * Ben's 1.5 points are an override. Chloé's moved row keeps its place, and has neither the impostor's answers nor his stars.
 */
const GRADES = `\ufeffStudent,ID,SIS User ID,SIS Login ID,Section,Raftplay: Lecture 1,Raftplay: Votes,Raftplay: Elect N-2,"Raftplay: One node, one value"
Points Possible,,,,,2,3,3,3
"Chen, Chloé",73,007,cchen,B,0,,2,3
"Diaz, Dana",74,1004,ddiaz,B,0,,0,
"Lovelace, Ada",71,1001,alovelace,A,2,3,3,
"Okafor, Ben",72,1002,bokafor,A,1,3,1.5,
`

/** Moves through a lesson until it asks the question `prompt`. @param {AppPage} student @param {string} prompt */
async function goToQuestion(student, prompt) {
  for (await student.skipCaptions(); !(await student.page.getByRole('heading', { name: prompt }).isVisible());)
    await student.leaveStep()
  await student.waitForStep()
}

/** Picks an answer in a lesson and checks it. @param {AppPage} student @param {import('playwright-core').Locator} answer */
async function answerInLesson(student, answer) {
  await answer.first().press(' ')
  await student.button('Check answer').press('Enter')
  await student.page.locator('.answer.explained').waitFor()
}

/** @param {AppPage} student @param {string} name */
const choice = ({ page }, name) => page.getByRole('radio', { name, exact: true })

/** @param {AppPage} student @param {string} name */
const message = ({ page }, name) => page.locator('rp-cluster').getByRole('button', { name })

/** Solves the challenge "Elect N-2" in three moves. @param {AppPage} student */
async function electN2(student) {
  await student.chooseNodeAction(2, 'Time out')
  for (const name of ['from N-2 to N-1', 'from N-1 to N-2']) await message(student, name).click()
}

/**
 * What lasts from one day of the week to the next. `url` is the server's current address, `savedLink` is the text of
 * the file with the teacher link, and each page is that person's current browser.
 * @typedef {object} Week
 * @property {Parameters<Parameters<typeof serverTest>[1]>[0]} openPage
 * @property {string} dataDir
 * @property {import('./server.js').TestServer} server
 * @property {string} url
 * @property {string} code
 * @property {string} savedLink
 * @property {AppPage} teacher
 * @property {AppPage} ada
 * @property {AppPage} ben
 * @property {AppPage} chloe
 * @property {AppPage} impostor
 */

serverTest(
  'a week of a course ends with one correct row for each student',
  async openPage => {
    const dataDir = await mkdtemp(join(tmpdir(), 'raftplay-'))
    const server = await startServer('--data', dataDir)
    const week = /** @type {Week} */ ({ openPage, dataDir, server, url: server.url })
    try {
      await setUpClassOnSunday(week)
      await lectureOnMonday(week)
      await oustImpostorOnTuesday(week)
      await workOnTwoDevicesOnWednesday(week)
      await workOfflineOnThursday(week)
      await changeHostOnFriday(week)
      await loseStorageOnFridayNight(week)
      await replaceLinkAndCorrectGradesOnSaturday(week)
      assert.equal(await download(week.teacher, 'Export CSV'), GRADES)
    } finally {
      await week.server.stop()
      await rm(dataDir, { recursive: true })
    }
  },
  { expected: /status of 403|ERR_CONNECTION|ERR_EMPTY_RESPONSE|ERR_SOCKET|WebSocket/ },
)

/** The names that students enter, by ID. @type {Record<string, string>} */
const NAMES = { 1001: 'Ada Lovelace', 1002: 'Ben Okafor', '007': 'chloe chen' }

/** Enters a student ID and its name in a new browser. @param {Week} week @param {string} id */
async function joinWithId({ openPage, url, code }, id, options = {}) {
  const device = await openPage(options, `${url}/c/${code}`)
  await submitJoinForm(device, NAMES[id], id)
  return device
}

/** @param {AppPage} device @param {string} name @param {string} id */
async function submitJoinForm(device, name, id) {
  await device.page.getByLabel('Your full name').fill(name)
  await device.page.getByLabel('Student ID').fill(id)
  await device.button('Join').press('Enter')
}

/** Ben first types Dana's ID, which gives him neither her row nor her name. @param {Week} week */
async function joinAfterMistypingId({ openPage, url, code }) {
  const ben = await openPage({}, `${url}/c/${code}`)
  await submitJoinForm(ben, 'Ben Okafor', '1004')
  await ben.waitForText('The ID and the name do not match')
  assert.doesNotMatch(await ben.page.content(), /Diaz/)
  await ben.button('Change ID or name').click()
  await submitJoinForm(ben, 'Ben Okafor', '1002')
  return ben
}

/** Locates a score in the gradebook. @param {AppPage} teacher @param {string} name @param {string} column */
const scoreCell = ({ page }, name, column) =>
  page.locator('rp-gradebook tbody tr', { hasText: name }).locator(`[data-column="${column}"]`)

/** Waits until a score in the gradebook reads `text`. @param {ReturnType<typeof scoreCell>} cell @param {RegExp} text */
const waitForScore = (cell, text) => cell.filter({ hasText: text }).waitFor()

/** The teacher creates the class, saves its link and imports the roster. @param {Week} week */
async function setUpClassOnSunday(week) {
  const teacher = (week.teacher = await week.openPage({}, `${week.url}/#/class/new`))
  week.code = await createClass(teacher, { asksForId: true })
  await teacher.button('Save teacher link').click()
  week.savedLink = await download(teacher, 'Download')
  await teacher.button('I have saved it').click()
  await teacher.button('Save teacher link').waitFor({ state: 'detached' })

  await openTab(teacher, 'Gradebook')
  await teacher.button('Roster…').click()
  const file = { name: 'grades.csv', mimeType: 'text/csv', buffer: Buffer.from(CANVAS_FILE) }
  await teacher.dialog.getByLabel('Upload the gradebook').setInputFiles(file)
  await teacher.button('Import roster').click()
  await teacher.waitForText('4 students, 4 not joined')
}

/** Ada, Ben and an impostor with Chloé's ID and name take a quiz, and the teacher assigns homework. @param {Week} week */
async function lectureOnMonday(week) {
  const { teacher } = week
  const ada = (week.ada = await joinWithId(week, '1001', PHONE))
  const ben = (week.ben = await joinAfterMistypingId(week))
  const impostor = (week.impostor = await joinWithId(week, '007'))
  await teacher.waitForText('4 students, 1 not joined')
  await openTab(teacher, 'Live')
  for (const student of [ada, ben, impostor]) await student.waitForText('Following the teacher')

  await askAboutMajority(teacher, 'Two') // The teacher notices this mistake only on Saturday.
  await answerInClass(ada, 'Three')
  await answerInClass(ben, 'Two')
  await answerInClass(ben, 'Three') // In class, the last answer counts.
  await answerInClass(impostor, 'Three')
  await ada.button('My work').click()
  await ada.waitForText('Nothing is graded yet.') // A score would give the answer away.
  await teacher.button('Reveal answer').click()
  await ada.waitForText('Total: 0 of 1 point')
  await ada.page.keyboard.press('Escape')
  await teacher.button('Continue').click()

  await teacher.button('Ask a question…').click()
  await teacher.dialog.getByLabel('Topic').selectOption('A log puzzle')
  await teacher.dialog.getByLabel('Link or logs').fill('1,1,2/1,1,1,3/1')
  await teacher.dialog.getByRole('button', { name: 'Ask', exact: true }).click()
  await answerInClass(ada, 'N-1 and N-2')
  await answerInClass(ben, 'Only N-2')
  await answerInClass(impostor, 'N-1 and N-2')
  await teacher.button('Reveal answer').click()
  await teacher.button('Continue').click()

  // Homework opens even though the teacher goes home with the controls locked.
  await teacher.button('Lock controls').click()
  await teacher.page.getByRole('button', { name: 'Lock controls', pressed: true }).waitFor()
  await teacher.page.goto(`${week.url}/#/write`)
  await openAssignDialog(teacher, LESSON)
  await teacher.dialog.getByText('The lesson is stored with the class').waitFor()
  await teacher.dialog.getByLabel('Deadline date').fill('2999-01-01')
  await teacher.button('Assign').click()
  await teacher.dialog.waitFor({ state: 'detached' })
  await teacher.page.goto(`${week.url}/#/class/${week.code}`)
  await assignFromCatalog(teacher, 'elect-n2', '2001-01-01')
  await teacher.page.goto('about:blank')
}

/** The impostor earns three stars and rejects Chloé's device, so the teacher moves the row to it. @param {Week} week */
async function oustImpostorOnTuesday(week) {
  const { teacher, impostor, url } = week
  await impostor.button('Start Elect N-2').click()
  await impostor.waitForText('Solve it to submit it automatically.')
  await impostor.waitForStep()
  await electN2(impostor)
  await impostor.waitForText('Submitted late. Your best is 3 of 3 stars.')
  const { session, key } = await impostor.session()
  const headers = { Authorization: `Bearer ${key}` }
  const requestSession = async () => (await fetch(`${url}/api/sessions/${session}`, { headers })).status
  assert.equal(await requestSession(), 200)

  const chloe = (week.chloe = await joinWithId(week, '007'))
  const deviceCode = await readDeviceCode(chloe)
  await impostor.button(`Reject ${deviceCode}`).click()
  await chloe.waitForText('The other device rejected this request')
  await teacher.page.goto(`${url}/#/class/${week.code}`)
  await openTab(teacher, 'Gradebook')
  const stars = scoreCell(teacher, 'Chen, Chloé', 'assignment:elect-n2')
  await waitForScore(stars, /^3/)
  await teacher.button('Review devices…').click()
  await teacher.button(`Move to this device… ${deviceCode}`).click()
  await teacher.page.getByLabel('Delete the work').check()
  await teacher.button('Move').click()
  await waitForStudent(chloe, 'Chen, Chloé')
  await waitForScore(stars, /^0/)

  await impostor.waitForText(/^The teacher has moved/)
  await impostor.page.locator('rp-cluster').waitFor({ state: 'hidden' })
  assert.equal(await requestSession(), 403, 'the server should reject the key of the impostor’s session')
  await impostor.page.close()
}

/** Ada starts the lesson on her phone, and finishes her homework on her laptop. @param {Week} week */
async function workOnTwoDevicesOnWednesday(week) {
  const { ada: phone } = week
  await phone.waitForText(/^Due Jan 1, 2999/)
  await phone.button('Start Votes').click()
  await phone.waitForText('Questions and tasks recorded: 0 of 4. Wrong answers count too.')
  await goToQuestion(phone, 'How many votes')
  await answerInLesson(phone, choice(phone, 'Two'))
  await phone.waitForText(/^Questions and tasks recorded: 1 of 4/)
  await goToQuestion(phone, 'Which message')
  await answerInLesson(phone, message(phone, 'from N-1 to N-3'))
  await phone.button('Try again').click()
  await answerInLesson(phone, message(phone, 'from N-2 to N-1'))
  await phone.waitForText(/^Questions and tasks recorded: 2 of 4/)

  const laptop = await joinWithId(week, '1001')
  await phone.button(`Approve ${await readDeviceCode(laptop)}`).click()
  await laptop.button('Continue Votes').click()
  await laptop.waitForText('Which node leads?')
  await laptop.waitForStep()
  await answerInLesson(laptop, laptop.nodeButton(1))
  await goToQuestion(laptop, 'Which nodes can win')
  await answerInLesson(laptop, choice(laptop, 'N-1 and N-2'))
  await laptop.leaveStep()
  await laptop.waitForText('Submitted. The lesson is complete.')
  await laptop.button('Next assignment').click()
  await laptop.waitForText('Solve it to submit it automatically.')
  await laptop.waitForStep()
  await electN2(laptop)
  await laptop.waitForText('Submitted late. Your best is 3 of 3 stars.')
  await laptop.page.close()

  await phone.button('Back to class').click()
  await phone.button('My work').click()
  await phone.waitForText('Total: 7 of 8 points')
  const challenge = phone.dialog.getByRole('listitem').filter({ hasText: 'Elect N-2' })
  await challenge.getByText('late', { exact: true }).waitFor()
  await assertAccessible(phone, 'own scores')
  await phone.page.close()
}

/** The server crashes while Ben is in the lesson, and his progress waits on his device. @param {Week} week */
async function workOfflineOnThursday(week) {
  const { ben, url } = week
  await ben.button('Start Votes').click()
  await ben.waitForText(/^Questions and tasks recorded: 0 of 4/)
  await goToQuestion(ben, 'How many votes')
  await week.server.kill()
  await answerInLesson(ben, choice(ben, 'One'))
  await ben.button('Try again').click()
  await answerInLesson(ben, choice(ben, 'Two'))
  await ben.waitForText(/^Saved on this device/)
  await ben.page.goto('about:blank')

  week.server = await startServer('--data', week.dataDir, '--addr', new URL(url).host)
  await ben.page.goto(`${url}/#/class/${week.code}`)
  await ben.button('Continue Votes').click()
  await ben.waitForText('Which message makes N-1 the leader?')
  await ben.waitForStep()
  await answerInLesson(ben, message(ben, 'from N-2 to N-1'))
  await goToQuestion(ben, 'Which node leads?')
  await answerInLesson(ben, ben.nodeButton(1))
  await ben.waitForText(/^Questions and tasks recorded: 3 of 4/)
}

/** The server moves to another host name, where no browser has a key, and everyone comes back. @param {Week} week */
async function changeHostOnFriday(week) {
  for (const { page } of [week.teacher, week.ben, week.chloe]) await page.close()
  await week.server.stop()
  week.server = await startServer('--data', week.dataDir)
  week.url = week.server.url.replace('127.0.0.1', 'localhost')

  const teacher = (week.teacher = await week.openPage({}, `${week.url}/#/class/${week.code}`))
  await teacher.page.getByText('Are you the teacher?').click()
  await teacher.page.getByLabel('Paste your teacher link').fill(findLink(week.savedLink))
  await teacher.button('Open class').click()
  await openTab(teacher, 'Gradebook')
  const ada = (week.ada = await joinWithId(week, '1001', PHONE))
  const ben = (week.ben = await joinWithId(week, '1002'))
  const chloe = (week.chloe = await joinWithId(week, '007'))
  await teacher.page.getByRole('main').getByText('3 devices waiting for approval').waitFor()
  await teacher.button('Review devices…').click()
  await teacher.button('Approve all').click()
  await teacher.waitForText('No device is waiting.')
  await teacher.page.keyboard.press('Escape')
  await waitForStudent(ada, 'Lovelace, Ada')

  // Ben has only the lesson's last question left.
  await ben.button('Continue Votes').click()
  await ben.waitForText(/^Questions and tasks recorded: 3 of 4/)
  await ben.waitForText('Which nodes can win')
  await ben.waitForStep()
  await answerInLesson(ben, choice(ben, 'N-1 and N-2'))
  await ben.waitForText('Submitted. The lesson is complete.')

  // Chloé opens the challenge from the home page, is taken to the class, and wastes a move.
  await chloe.waitForText(/^Was due Jan 1, 2001/)
  await chloe.page.goto(`${week.url}/#/`)
  await chloe.page.getByRole('link', { name: 'Open Elect N-2' }).click()
  await chloe.waitForText('Solve it to submit it automatically.')
  await chloe.waitForStep()
  await chloe.chooseNodeAction(2, 'Time out')
  for (const name of ['from N-2 to N-3', 'from N-2 to N-1', 'from N-1 to N-2']) await message(chloe, name).click()
  await chloe.waitForText('Submitted late. Your best is 2 of 3 stars.')
}

/**
 * Chloé's browser deletes its storage, and her personal link brings her back. She then does the first lesson from the
 * home page, although her browser has not heard that it is assigned.
 * @param {Week} week
 */
async function loseStorageOnFridayNight({ teacher, chloe, url }) {
  await chloe.button('Back to class').click()
  await chloe.button('Save my link…').click()
  const link = await chloe.page.getByLabel('Personal link', { exact: true }).inputValue()
  await chloe.page.goto(`${url}/#/learn`)
  await chloe.page.evaluate(() => localStorage.clear())
  await chloe.page.goto('about:blank')
  await chloe.page.goto(link)
  await waitForStudent(chloe, 'Chen, Chloé')
  await chloe.page.goto(`${url}/#/`)
  await chloe.waitForText(/^Due Jan 1, 2999.*: Votes$/)

  await assignFromCatalog(teacher, 'one-node', '2999-01-01')
  await chloe.page.getByRole('link', { name: 'Start the first lesson' }).click()
  await finishLesson(chloe)
  await chloe.waitForText('Submitted to “Week 5”.')
}

/** The teacher has lost the link, gets a new one, regrades the quiz and overrides Ben's score. @param {Week} week */
async function replaceLinkAndCorrectGradesOnSaturday(week) {
  const newLink = await issueTeacherLink(week.savedLink, week.url, week.dataDir)
  await week.teacher.waitForText('This teacher link no longer works')
  const teacher = (week.teacher = await week.openPage({}, newLink))
  await teacher.button('Save teacher link').waitFor()
  await openTab(teacher, 'Gradebook')

  const quiz = scoreCell(teacher, 'Lovelace, Ada', 'lecture:1')
  await waitForScore(quiz, /^1/)
  await quiz.click()
  await teacher.button('Regrade lecture…').press('Enter')
  // The count shows that the impostor's answer is gone.
  await teacher.dialog.getByRole('combobox', { name: 'Correct answer' }).first().selectOption('Three (2 students)')
  await teacher.button('Save and regrade').click()
  await teacher.page.locator('dialog').waitFor({ state: 'detached' })
  await waitForScore(quiz, /^2/)
  await week.ada.button('My work').click()
  await week.ada.waitForText('Total: 8 of 8 points')

  const challenge = scoreCell(teacher, 'Okafor, Ben', 'assignment:elect-n2')
  await challenge.click()
  await teacher.button('Adjust score…').press('Enter')
  await teacher.dialog.getByRole('radio', { name: /^Override/ }).check()
  await teacher.dialog.getByLabel('Points', { exact: true }).fill('1.5')
  await teacher.button('Save').click()
  await waitForScore(challenge, /^1\.5.*override/)
}

serverTest(
  'a personal link signs in another device, but does not take over a classmate’s',
  async (openPage, { url }) => {
    const code = await createClass(await openPage({}, `${url}/#/class/new`))
    /** @param {string} name */
    const joinAs = async name => {
      const student = await openPage(PHONE, `${url}/c/${code}`)
      await student.page.getByLabel('Your nickname').fill(name)
      await student.button('Join').press('Enter')
      await student.waitForText('Following the teacher')
      return student
    }
    const ada = await joinAs('Ada')
    await ada.button('Class menu').click()
    await ada.menuItem('Continue on another device…').click()
    await ada.page.getByRole('img', { name: 'QR code for the personal link' }).waitFor()
    await assertAccessible(ada, 'personal link')
    const link = await ada.page.getByLabel('Personal link', { exact: true }).inputValue()

    const laptop = await openPage({}, link)
    await waitForStudent(laptop, 'Ada')
    assert.equal(laptop.page.url(), `${url}/#/class/${code}`, 'the key should leave the address bar')
    const ben = await joinAs('Ben')
    await ben.page.goto(link)
    await ben.button('Stay signed in').click()
    await waitForStudent(ben, 'Ben')
  },
)

serverTest(
  'a lesson that ends in a challenge earns both scores, and someone else’s practice earns none',
  async openPage => {
    const dir = await mkdtemp(join(tmpdir(), 'raftplay-'))
    const challenge = `challenge:
  difficulty: 1
  goal: Make N-2 the leader.
  conditions: [{description: N-2 leads, expect: {roles: {N-2: leader}}}]
  allowed: {timeout: any, deliver: any}
  stars: [3, 5, 8]
  successMessage: Done.
  solution: [timeout: N-2, deliver: {from: N-2, to: N-1}, deliver: {from: N-1, to: N-2}]
`
    await writeFile(
      join(dir, 'votes.yaml'),
      LESSON.split('  - title: A reply')[0].replace('timeout: N-1', 'timeout: N-3') + challenge,
    )
    const server = await startServer(dir)
    try {
      const student = await openPage({ ...PHONE, colorScheme: 'dark' }, `${server.url}/#/scenario/votes`)
      await student.leaveStep()
      const teacher = await openPage({}, `${server.url}/#/class/new`)
      const code = await createClass(teacher)
      await student.page.goto(`${server.url}/#/c/${code}`)
      await student.page.getByLabel('Your nickname').fill('Wolfgang Amadeus Mozart')
      await student.button('Join').press('Enter')
      await student.button('No, it is someone else’s').click()
      await student.button('Remove').click()
      await teacher.page.getByRole('tab', { name: 'Assignments' }).click()
      await teacher.button('Class menu').click()
      await teacher.menuItem('Ask for a student ID').click()
      await student.page.getByLabel('Your teacher needs your student ID').fill('1756')
      await assertAccessible(student, 'request for a student ID')
      await student.button('Save').click()
      await teacher.button('Assign…').click()
      await teacher.dialog.getByLabel('Lesson or challenge').selectOption('votes')
      await teacher.dialog.getByRole('button', { name: 'Assign', exact: true }).click()

      await student.button('Start Votes').click()
      await student.waitForText(/^Questions and tasks recorded: 0 of 1/)
      await student.waitForStep()
      await answerInLesson(student, choice(student, 'Two'))
      await student.waitForText(/^Lesson recorded/)
      await student.page.reload()
      await student.button('Back to class').click()
      await student.button('Continue Votes').click()
      await student.waitForText('Make N-2 the leader.')
      await student.waitForStep()
      await electN2(student)
      await student.waitForText('Submitted. Your best is 3 of 3 stars.')
      await student.button('Class menu').click()
      await student.menuItem('My work…').click()
      await student.waitForText('Total: 6 of 6 points')
      await student.waitForText(/ · 1756$/)
      await student.page.keyboard.press('Escape')
      await student.button('Class menu').click()
      await student.menuItem('Leave class…').click()
      await student.waitForText(/scores will be deleted/)
      await assertAccessible(student, 'leaving the class')
    } finally {
      await server.stop()
      await rm(dir, { recursive: true })
    }
  },
  { expected: /ERR_CONNECTION|ERR_EMPTY_RESPONSE|ERR_SOCKET|WebSocket/ },
)
