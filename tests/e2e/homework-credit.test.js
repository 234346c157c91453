// Tests who gets the credit for work when students exchange browsers, links and files, or when runs expire.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import {
  PHONE,
  answerInClass,
  askAboutMajority,
  assignFromCatalog,
  createClass,
  download,
  electN2,
  openTab,
  readDeviceCode,
  showPage,
  waitForFinished,
  waitForStudent,
} from './class-actions.js'
import { serverTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const REWORDED_GOODBYE = JSON.stringify({ type: 'goodbye', message: 'there is no such run' })
const CLOSED_EARLY = { expected: /closed before the connection/ }

/**
 * Creates a class that has assigned the challenge elect-n2.
 * @param {(options: object, address: string) => Promise<AppPage>} openPage @param {string} url
 */
async function startCourse(openPage, url, { asksForId = true } = {}) {
  const teacher = await openPage({}, `${url}/#/class/new`)
  const code = await createClass(teacher, { asksForId })
  await assignFromCatalog(teacher, 'elect-n2', '2999-01-01')
  return {
    teacher,
    /** Joins without a page, and returns the personal link. @param {string} name @param {string} schoolId */
    async enroll(name, schoolId) {
      const data = asksForId ? { name, schoolId } : { name }
      const response = await teacher.page.request.post(`${url}/api/classes/${code}/students`, { data })
      return `${url}/#/class/${code}/${(await response.json()).key}`
    },
    /** Joins with an ID that is taken, and opens the challenge. @param {string} name @param {string} schoolId */
    async openPendingDevice(name, schoolId) {
      const device = await openPage(PHONE, `${url}/#/c/${code}`)
      await device.page.getByLabel('Your full name').fill(name)
      await device.page.getByLabel('Student ID').fill(schoolId)
      await device.button('Join').click()
      await readDeviceCode(device)
      await device.page.goto(`${url}/#/scenario/elect-n2`)
      return device
    },
    /** @param {'Approve'|'Reject'} decision */
    async decideDevice(decision) {
      await teacher.page.getByRole('tab', { name: 'Gradebook' }).click()
      await teacher.button('Review devices…').click()
      await teacher.button(new RegExp(`^${decision} \\d`)).click()
      await teacher.waitForText('No device is waiting.')
      await teacher.page.keyboard.press('Escape')
    },
  }
}

/** @param {AppPage} student */
async function solveChallenge(student) {
  await electN2(student)
  await student.button('Copy my solution').waitFor()
}

/** @param {AppPage} device @param {string} link */
async function switchTo(device, link) {
  await device.page.goto(link)
  await device.button('Switch').click()
}

/** @param {AppPage} device */
const readStars = ({ page }) =>
  page.evaluate(() => JSON.parse(localStorage['raftplay.progress'] ?? '{}')['elect-n2']?.stars)

for (const asksForId of [true, false])
  serverTest(
    `a classmate’s link signs the student out first, in a class ${asksForId ? 'with' : 'without'} IDs`,
    async (openPage, { url }) => {
      const { teacher, enroll } = await startCourse(openPage, url, { asksForId })
      const lab = await openPage(PHONE, await enroll('Ada', 'A1'))
      await lab.button('Start Elect N-2').click()
      await solveChallenge(lab)
      await lab.page.goto('about:blank')
      await switchTo(lab, await enroll('Ben', 'B2'))
      await lab.waitForText('Ada will be signed out')
      assert.equal(await lab.dialog.locator('input').count(), 0, 'the dialog must not reveal Ada’s personal link')
      await lab.button('Cancel').click()
      assert.equal(await readStars(lab), 3)
      await lab.button('Switch').click()
      await lab.button('Sign out').click()
      await waitForStudent(lab, 'Ben')
      await lab.button('Start Elect N-2').click()
      await lab.waitForText('Ben Not you?')
      assert.equal(await readStars(lab), undefined)
      // A manual submission would earn credit for the model checker's moves.
      await lab.button('Class menu').click()
      await lab.menuItem('Continue on another device…').waitFor()
      assert.equal(await lab.page.getByRole('menuitem', { name: /^Submit/ }).count(), 0)
      await waitForFinished(teacher, 'Elect N-2', '1 of 2')
    },
    CLOSED_EARLY,
  )

serverTest(
  'a student’s second link keeps their work without a question',
  async (openPage, { url }) => {
    const { enroll, openPendingDevice, decideDevice } = await startCourse(openPage, url)
    const firstLink = await enroll('Ada', 'A1')
    const lab = await openPendingDevice('Ada', 'A1')
    await solveChallenge(lab)
    await decideDevice('Approve')
    await switchTo(lab, firstLink)
    await waitForStudent(lab, 'Ada')
    await lab.page.goto(`${url}/#/`)
    await lab.waitForText('Nothing is due.')
    assert.equal(await readStars(lab), 3)
  },
  CLOSED_EARLY,
)

serverTest(
  'the unsent work of a pending device is offered only to the owner of its ID',
  async (openPage, { url }) => {
    const { teacher, enroll, openPendingDevice } = await startCourse(openPage, url)
    const ownLink = await enroll('Ada Byron', 'A1')
    const lab = await openPendingDevice('Ada', 'a 1')
    await solveChallenge(lab)
    await switchTo(lab, await enroll('Ben', 'B2'))
    await lab.button('Sign out').click()
    await lab.waitForAlert(/^The saved work could not be sent/)
    await lab.button('Cancel').click()
    await switchTo(lab, ownLink)
    await lab.button('Yes, it is mine').click()
    await waitForFinished(teacher, 'Elect N-2', '1 of 2')
  },
  CLOSED_EARLY,
)

serverTest(
  'a link that is invalid or cannot be checked signs nobody out',
  async (openPage, { url }) => {
    const { enroll } = await startCourse(openPage, url)
    let isOffline = false
    const lab = await openPage(PHONE, await enroll('Ada', 'A1'), page =>
      page.routeWebSocket(/classes/, route => void (isOffline ? route.close() : route.connectToServer())),
    )
    await waitForStudent(lab, 'Ada')
    const link = await enroll('Ben', 'B2')
    isOffline = true
    await switchTo(lab, link)
    await lab.waitForText(/^Cannot reach the class/)
    isOffline = false
    await switchTo(lab, link.slice(0, -1))
    await lab.waitForText(/^The class does not accept this link/)
    await lab.button('Stay signed in').click()
    await waitForStudent(lab, 'Ada')
  },
  CLOSED_EARLY,
)

serverTest(
  'homework says at its start that the device is not approved',
  async (openPage, { url }) => {
    const { enroll, openPendingDevice, decideDevice } = await startCourse(openPage, url)
    const warning = 'Nothing is submitted to “Week 5” until this device is approved.'
    await enroll('Ada', 'A1')
    const lab = await openPendingDevice('Ada', 'A1')
    await lab.waitForText(warning)
    await assertAccessible(lab, 'homework on a pending device')

    let isOffline = true
    await lab.page.routeWebSocket(/classes/, route => void (isOffline ? route.close() : route.connectToServer()))
    await lab.page.goto(`${url}/#/scenario/one-node`)
    await lab.page.reload()
    await lab.waitForText(warning)
    isOffline = false
    await decideDevice('Approve')
    await showPage(lab)
    await lab.page.getByText(warning).waitFor({ state: 'detached' })

    const rejected = await openPendingDevice('Ada', 'A1')
    await decideDevice('Reject')
    await rejected.page.reload()
    await rejected.waitForText('Nothing is submitted, because you have no access to “Week 5” now.')
    await rejected.page.getByRole('link', { name: 'Open the class' }).click()
    await rejected.page.getByRole('link', { name: 'Join again' }).waitFor()
  },
  CLOSED_EARLY,
)

serverTest(
  'a classmate’s solution counts only if the student makes every move',
  async (openPage, { url }) => {
    const classmate = await openPage(
      { permissions: ['clipboard-read', 'clipboard-write'] },
      `${url}/#/scenario/elect-n2`,
    )
    await solveChallenge(classmate)
    await classmate.button('Copy my solution').click()
    await classmate.dialog.getByText('Link copied.').waitFor()
    const link = await classmate.page.evaluate(() => navigator.clipboard.readText())
    const { teacher, enroll } = await startCourse(openPage, url)
    const student = await openPage({}, await enroll('Ada', 'A1'))
    await waitForStudent(student, 'Ada')
    const cluster = student.page.locator('rp-cluster')
    const leader = cluster.getByRole('button', { name: 'N-2, leader' })
    const vote = cluster.getByRole('button', { name: 'from N-1 to N-2' })
    const repeatLastMove = async () => {
      await leader.waitFor()
      await student.eventually(async () => {
        await student.waitForDrawing() // A ring that lags behind the cursor would cause one step too many.
        if (await vote.isVisible()) return
        await student.page.keyboard.press('ArrowLeft')
        assert.fail('the vote is not in flight yet')
      })
      await student.chooseMessageAction(
        (await student.pendingMessages()).find(name => name.includes('from N-1')) ?? '',
        'Deliver',
      )
      await leader.waitFor()
      assert.equal(await readStars(student), undefined)
      await student.waitForText(/^This solution does not count/)
    }
    await student.page.goto(link)
    await repeatLastMove()
    await student.page.reload()
    await repeatLastMove()

    await student.button('Back to the challenge').click()
    await student.button('Start over').click()
    await solveChallenge(student)
    await waitForFinished(teacher, 'Elect N-2', '1 of 1')
  },
  CLOSED_EARLY,
)

for (const where of ['the same tab', 'another tab'])
  serverTest(
    `imported progress is sent at once if the student signed in from ${where}`,
    async (openPage, { url }) => {
      const laptop = await openPage({}, `${url}/#/scenario/elect-n2`)
      await solveChallenge(laptop)
      await laptop.page.goto(`${url}/#/learn`)
      const buffer = Buffer.from(await download(laptop, 'Export progress'))
      const { teacher, enroll } = await startCourse(openPage, url)
      const lab = await openPage(PHONE, `${url}/#/learn`)
      await lab.button('Import progress').waitFor()
      const tab = where === 'another tab' ? await lab.page.context().newPage() : lab.page
      await tab.goto(await enroll('Ada', 'A1'))
      await tab.getByRole('button', { name: 'Start Elect N-2' }).waitFor()
      await tab.goto(`${url}/#/learn`)
      await lab.page
        .locator('rp-catalog input[type=file]')
        .setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer })
      await waitForFinished(teacher, 'Elect N-2', '1 of 1')
    },
    CLOSED_EARLY,
  )

serverTest(
  'a winning move whose reply was lost counts after a reload',
  async (openPage, { url }) => {
    const { teacher, enroll } = await startCourse(openPage, url)
    let isLosingReplies = false
    let isSolvedOnServer = false
    const student = await openPage({}, await enroll('Ada', 'A1'), page =>
      page.routeWebSocket(/sessions\/.*\/live/, socket => {
        socket.connectToServer().onMessage(message => {
          if (isLosingReplies) isSolvedOnServer ||= String(message).includes('solvedAt')
          else socket.send(message)
        })
      }),
    )
    await student.button('Start Elect N-2').click()
    await student.waitForStep()
    await student.chooseNodeAction(2, 'Time out')
    const cluster = student.page.locator('rp-cluster')
    const vote = cluster.getByRole('button', { name: 'from N-1 to N-2' })
    await cluster.getByRole('button', { name: 'from N-2 to N-1' }).click()
    await vote.waitFor()
    await student.waitForStep()

    isLosingReplies = true
    await vote.click()
    await student.eventually(async () => assert.ok(isSolvedOnServer))
    isLosingReplies = false
    await student.page.reload()
    await student.waitForStep()
    await vote.click()
    await waitForFinished(teacher, 'Elect N-2', '1 of 1')
  },
  CLOSED_EARLY,
)

/** Deletes the runs that a browser has created in its class. @param {AppPage} app @param {string} url */
async function deleteRuns({ page }, url) {
  const { origins } = await page.context().storageState()
  const classes = origins[0].localStorage.find(({ name }) => name === 'raftplay.classes')
  const [{ stage, runs = [stage] }] = Object.values(JSON.parse(classes?.value ?? ''))
  for (const { session, key } of runs) {
    const headers = { Authorization: `Bearer ${key}` }
    assert.equal((await page.request.delete(`${url}/api/sessions/${session}`, { headers })).status(), 204)
  }
}

serverTest(
  'a class that has lost all of its runs keeps its grades, and both teacher and student continue',
  async (openPage, { url }) => {
    const { teacher, enroll } = await startCourse(openPage, url)
    const exportGrades = async () => {
      await openTab(teacher, 'Gradebook')
      const grades = await download(teacher, 'Export CSV')
      await openTab(teacher, 'Live')
      return grades
    }
    const askAda = async () => {
      await askAboutMajority(teacher, 'Three')
      await answerInClass(ada, 'Three')
      await teacher.button('End question').click()
      await teacher.button('Ask a question…').waitFor()
    }
    const chooseForAda = async (/** @type {string} */ item) => {
      await teacher.page.locator('.tile-name', { hasText: 'Ada' }).click()
      await teacher.menuItem(item).click()
    }

    // Ben finishes the homework. Ada answers a question, copies the teacher's run and starts the homework.
    const ben = await openPage(PHONE, await enroll('Ben', 'B2'))
    await ben.button('Start Elect N-2').click()
    await solveChallenge(ben)
    await waitForFinished(teacher, 'Elect N-2', '1 of 1')
    const adasLink = await enroll('Ada', 'A1')
    const ada = await openPage(PHONE, adasLink)
    await openTab(teacher, 'Live')
    await askAda()
    await ada.button('Try it myself').click()
    await ada.button('Back to class').click()
    await ada.button('Start Elect N-2').click()
    await ada.waitForStep()
    await ada.chooseNodeAction(1, 'Time out')
    await ada.waitForText('1 move used')
    await ada.page.goto('about:blank')
    const grades = await exportGrades()
    assert.match(grades, /^Ben.*,3$/m)

    for (const user of [teacher, ada, ben]) await deleteRuns(user, url)
    await ben.waitForText('The run that your teacher presented is no longer available.')
    await teacher.page.reload()
    await teacher.waitForText('The presented run is no longer available')
    await assertAccessible(teacher, 'a class whose presented run is gone')
    assert.equal(await exportGrades(), grades)

    await teacher.button('Present').click()
    await ben.button('Try it myself').waitFor()
    for (const item of ['View their run', 'Show it to the class']) {
      await chooseForAda(item)
      await teacher.waitForAlert('That student’s run is no longer available.')
      await teacher.button('Play').waitFor()
      await teacher.page.reload() // This clears the toast.
    }

    await ada.page.goto(adasLink)
    await askAda()
    await ada.button('Class menu').click()
    await ada.menuItem('My runs').click()
    await ada.menuItem('Untitled run').click()
    await ada.waitForAlert(/^Your earlier run is no longer available\./)
    await ada.button('Continue Elect N-2').click()
    await ada.waitForAlert(/so a new one is starting/)
    await solveChallenge(ada)
    await openTab(teacher, 'Assignments')
    await waitForFinished(teacher, 'Elect N-2', '2 of 2')
    assert.match(await exportGrades(), /^Ada.*,2,3$/m)
  },
  { expected: /closed before the connection|status of 404/ },
)

serverTest(
  'a teacher whose run is gone is told that its open question will count, however the server words its goodbye',
  async (openPage, { url }) => {
    const { teacher, enroll } = await startCourse(openPage, url)
    await teacher.page.routeWebSocket(/sessions\/.*\/live/, socket => {
      const server = socket.connectToServer()
      server.onMessage(frame => socket.send(String(frame).includes('"goodbye"') ? REWORDED_GOODBYE : frame))
      server.onClose(code => socket.close({ code }))
    })
    await openTab(teacher, 'Live')
    await teacher.page.reload()
    const ada = await openPage(PHONE, await enroll('Ada', 'A1'))
    await teacher.chooseNodeAction(1, 'Time out') // The question is then about a message of this run.
    await teacher.waitForIdle()
    await askAboutMajority(teacher, 'Three')
    await answerInClass(ada, 'Three')

    const warning = /^A question is still open\. .* students who have not answered get 0/
    await deleteRuns(teacher, url)
    await teacher.waitForText(warning)
    await teacher.page.reload()
    await teacher.waitForText(warning)
    assert.equal(await teacher.page.getByText(/does not affect/).count(), 0)
  },
  { expected: /closed before the connection|status of 404/ },
)

serverTest(
  'a student learns that a full server has not accepted a solution, and can reopen an inactive run',
  async (openPage, { url }) => {
    const { teacher, enroll } = await startCourse(openPage, url)
    let isFull = false
    let closeRun = async () => {}
    const student = await openPage(PHONE, await enroll('Ada', 'A1'), page =>
      page.routeWebSocket(/live/, socket => {
        const server = socket.connectToServer()
        if (socket.url().includes('/sessions/')) closeRun = () => socket.close({ code: 4002, reason: 'inactive' })
        socket.onMessage(frame => {
          const { id, do: verb } = JSON.parse(String(frame))
          if (!isFull || !['submit', 'own-run'].includes(verb)) return server.send(frame)
          socket.send(JSON.stringify({ type: 'rejected', id, code: 'limit-reached', message: 'the storage is full' }))
        })
      }),
    )
    await student.button('Start Elect N-2').click()
    await student.waitForStep()
    isFull = true
    await electN2(student)
    await student.waitForText(/^Saved on this device, but the server has not accepted it yet/)
    await student.primaryButton.click() // It leads back to the class.
    await student.button('Try it myself').waitFor()
    isFull = false
    await waitForFinished(teacher, 'Elect N-2', '1 of 1')

    await closeRun()
    await student.page.locator('.toast .btn.primary', { hasText: 'Try again' }).waitFor()
  },
  CLOSED_EARLY,
)
