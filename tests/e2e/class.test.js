// Tests classes, in which a teacher presents a run and students follow it, answer questions, work on their own copies
// and submit challenges.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { readFrameText } from './frames.js'
import { chromiumTest, crossBrowserServerTest, serverTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const PHONE = { viewport: { width: 393, height: 659 } }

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

/** Chooses an item of the Class menu, or of one of its submenus. @param {AppPage} app @param {...string} items */
async function chooseFromMenu(app, ...items) {
  await app.button('Class menu').click()
  for (const item of items) await app.menuItem(item).last().click()
}

/** Assigns a lesson or a challenge on the Assignments tab. @param {AppPage} teacher @param {string} name */
async function assign(teacher, name) {
  await teacher.page.getByRole('tab', { name: 'Assignments' }).click()
  await teacher.button('Assign…').click()
  await teacher.dialog.getByLabel('Lesson or challenge').selectOption(name)
  await teacher.waitForText(/solution is public|3 points for completion/)
  await teacher.button('Assign').click()
  await teacher.dialog.waitFor({ state: 'detached' })
}

/** Elects `node` with the vote of `voter`. @param {AppPage} app @param {number} node @param {number} voter */
async function electWithOneVote(app, node, voter) {
  await app.chooseNodeAction(node, 'Time out')
  for (const name of [`from N-${node} to N-${voter}`, `from N-${voter} to N-${node}`])
    await app.page.locator('#diagram, main:not(:has(#diagram)) rp-cluster').getByRole('button', { name }).click()
}

/**
 * Presses a button while the page's HTTP requests are held back, and waits until the button shows that it waits.
 * @param {AppPage} app
 * @param {import('playwright-core').Locator} button
 */
async function pressOnSlowNetwork({ page }, button) {
  let release = () => {}
  const released = new Promise(resolve => (release = () => resolve(null)))
  await page.route('**/api/**', route => released.then(() => route.fallback()))
  await button.click()
  await button.and(page.locator('[data-waiting]')).waitFor()
  release()
}

/** Returns an element's rectangle. @param {import('playwright-core').Locator} locator @returns {Promise<DOMRect>} */
const boxOf = locator => locator.evaluate(element => element.getBoundingClientRect().toJSON())

/** Asserts that the pending messages are in view and that the question overlaps none of them. @param {AppPage} app */
async function assertMessagesUncovered(app) {
  await app.eventually(async () => {
    const uncovered = await app.page.locator('[data-pending-message]').evaluateAll(buttons => {
      const question = document.querySelector('.class-question')?.getBoundingClientRect()
      return buttons.map(button => {
        const { left, right, top, bottom } = button.getBoundingClientRect()
        const onTop = document.elementFromPoint((left + right) / 2, (top + bottom) / 2)
        return question && right <= question.left && button.contains(onTop)
      })
    })
    assert.ok(uncovered.length > 0 && uncovered.every(Boolean), `uncovered messages: ${uncovered}`)
  })
}

serverTest('students see the goal of a task, and the feedback on the teacher’s moves', async (openPage, server) => {
  const { teacher, code } = await createClass(openPage, server.url, async ({ page }) => {
    await page.getByLabel('First run to present').selectOption('log-replication')
  })
  const lynx = await openPage(PHONE, `${server.url}/c/${code}`)
  await joinClass(lynx, 'Lynx')
  await lynx.waitForText('Following the teacher')
  await teacher.runCommand('Present')
  const [presented, followed] = [teacher, lynx].map(({ page }) => page.getByRole('region', { name: 'Task' }))
  await teacher.presentUntil(presented)
  await followed.waitFor()
  assert.equal(await followed.locator('.task-feedback > p').count(), 0)
  await lynx.page.locator('[data-pending-message]:visible').first().dispatchEvent('click')
  await lynx.waitForText('To change a copy, choose “Try it myself”.')
  await lynx.button('Try it myself').click()
  await lynx.waitForText(/^Goal: ./)
  await lynx.button('Back to class').click()
  await followed.waitFor()
  await presented.getByRole('button', { name: 'Deliver all' }).click()
  await followed.getByText('Not yet.').waitFor()
  await teacher.page.keyboard.press('PageDown')
  await followed.waitFor({ state: 'detached' })
})

serverTest(
  'students follow the teacher, answer a lesson question, and continue in their own copy',
  async (openPage, server) => {
    const { teacher, code } = await createClass(openPage, server.url, async ({ page }) => {
      await page.getByLabel('First run to present').selectOption('first-election')
    })
    assert.ok(!teacher.page.url().includes('/class/new'), 'the page should have navigated to the new class')
    await teacher.waitForText('Phones cannot reach 127.0.0.1.')
    await teacher.waitForText(/^--addr :\d+ --host IP:\d+ --data ~\/raftplay$/)
    await teacher.waitForText(/^This server holds classes only in memory/)
    await assertAccessible(teacher, 'empty class')
    let received = ''
    const lynx = await openPage(PHONE, `${server.url}/c/${code.toLowerCase()}`, async page => {
      page.on('websocket', socket => socket.on('framereceived', ({ payload }) => (received += readFrameText(payload))))
    })
    await lynx.waitForText('The data is stored until this server stops')
    await assertAccessible(lynx, 'join form')
    await joinClass(lynx, 'Lynx')
    await lynx.waitForText('Following the teacher')
    await lynx.eventually(async () => {
      const ring = await boxOf(lynx.page.locator('rp-cluster'))
      const caption = await boxOf(lynx.page.locator('.player-caption'))
      const actions = await boxOf(lynx.page.locator('.player-actions'))
      assert.ok(ring.height >= 240 && ring.bottom <= caption.top + 1, 'the caption should leave room for the ring')
      assert.ok(actions.bottom > PHONE.viewport.height - 30, 'the buttons should be at the bottom of the screen')
    })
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
    await question.getByRole('button', { name: 'Yes, N-2 can vote a second time' }).click()
    await lynx.waitForText('Answer sent.')
    await other.page.keyboard.press('p') // A student can also answer in presentation mode.
    await other.page.locator('rp-presentation').waitFor()
    await other.page.getByRole('region', { name: /\?$/ }).getByRole('button').last().click()
    await other.button('Exit').click()
    await teacher.waitForText('2 of 2 answered')
    assert.equal(await teacher.page.locator('.answer.correct').count(), 0, 'the teacher’s window may be projected')
    assert.equal(await teacher.page.locator('.answer > strong').count(), 3, 'the teacher sees the votes')
    await assertAccessible(teacher, 'teacher dashboard')
    const explanation = /A node votes once per term, and any two majorities share a node/
    assert.match(received, /Can N-1 also win term 1/)
    assert.doesNotMatch(received, explanation, 'the student should not receive the answer yet')
    const projector = await teacher.page.context().newPage()
    // The projector's run loads after the class does. The question waits for the run, as the remote does.
    let loadRun = () => {}
    const mayLoadRun = new Promise(resolve => (loadRun = () => resolve(null)))
    await projector.routeWebSocket(/\/api\/sessions\//, socket => mayLoadRun.then(() => socket.connectToServer()))
    await projector.goto(`${teacher.page.url()}?projector`)
    await projector.locator('html[data-presentation]').waitFor()
    assert.equal(await projector.getByText('2 of 2 answered').count(), 0)
    loadRun()
    await projector.getByText('2 of 2 answered').waitFor()
    assert.equal(await projector.locator('.answer.correct, .answer > strong').count(), 0)
    await projector.keyboard.press('PageDown')
    await projector.locator('.answer.correct').waitFor()
    await projector.close()
    await lynx.waitForText(explanation)
    assert.equal(await lynx.page.locator('.answer.incorrect .chip').innerText(), 'Yours')
    await assertAccessible(lynx, 'revealed answer on a phone')

    await lynx.button('Try it myself').click()
    await lynx.waitForText('Working on your own run')
    const crashed = lynx.button(/^N-3, down/).first()
    await lynx.chooseNodeAction(3, 'Crash')
    await crashed.waitFor()
    await lynx.page.goBack()
    await lynx.waitForText('Following the teacher')
    await lynx.button('Try it myself').click()
    await lynx.waitForText('Working on your own run')
    await lynx.button('Back to class').click()
    await lynx.waitForText('Following the teacher')
    await chooseFromMenu(lynx, 'My runs', 'Leader election') // the older of the two copies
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
    await other.button('Class menu').click()
    await teacher.button('Lock controls').press('Enter')
    await other.menuItem('My runs').getByText('Your teacher has locked').waitFor() // The open menu follows the class.
    await lynx.waitForText('Your teacher has locked student controls.')
    await lynx.waitForText('Following the teacher')
    await teacher.skipAll()
    await lynx.diagram.waitFor() // The last section's text describes the sequence diagram.
  },
  { expected: /closed before the connection/ },
)

serverTest(
  'a scenario that is opened from the command palette stays in the class',
  async (openPage, server) => {
    const { teacher, code } = await createClass(openPage, server.url)
    const otter = await openPage({}, `${server.url}/#/c/${code}`)
    await joinClass(otter, 'Otter')
    await otter.waitForText('Following the teacher')
    await teacher.runCommand('Split votes and timeouts')
    await teacher.page
      .locator('rp-class-activity')
      .getByRole('heading', { name: /^Split votes/ })
      .waitFor()
    await otter.waitForText('Split votes')
    await otter.runCommand('Log repair')
    await otter.page.locator('rp-player').getByText('Log repair').first().waitFor()
    await otter.button('Back to class').first().click()
    await otter.waitForText('Following the teacher')
  },
  { expected: /closed before the connection/ },
)

serverTest(
  'a new cluster stays in the class and starts playing',
  async (openPage, server) => {
    const { teacher, code } = await createClass(openPage, server.url)
    const otter = await openPage({}, `${server.url}/#/c/${code}`)
    await joinClass(otter, 'Otter')
    await otter.waitForText('Following the teacher')
    for (const app of [teacher, otter]) {
      await app.runCommand('New cluster…')
      await app.dialog.getByRole('radio', { name: 'Stable leader' }).check()
      await app.button('Start').click()
      await app.button('Pause').click()
      await app.page
        .getByRole('button', { name: /^N-1, leader/ })
        .first()
        .waitFor()
    }
    await otter.button('Back to class').click()
    await otter.waitForText('Following the teacher')
  },
  { expected: /closed before the connection/ },
)

serverTest(
  'a teacher asks a log puzzle, whose answer students see only when it is revealed',
  async (openPage, server) => {
    const { teacher, code } = await createClass(openPage, server.url)
    const otter = await openPage(PHONE, `${server.url}/c/${code}`)
    await joinClass(otter, 'Otter')
    await otter.waitForText('Following the teacher')

    await teacher.button('Ask a question…').click()
    await teacher.dialog.getByLabel('Topic').selectOption('A log puzzle')
    await teacher.dialog.getByLabel('Link or logs').fill(`${server.url}/#/puzzle/1,1,2/1,1,1,3/1?answers=hidden`)
    await assertAccessible(teacher, 'puzzle question dialog')
    await pressOnSlowNetwork(teacher, teacher.dialog.getByRole('button', { name: 'Ask', exact: true }))

    const question = otter.page.getByRole('region', { name: 'Which nodes can win the next election?' })
    await question.getByRole('row', { name: 'N-2 term 1 term 1 term 1 term 3' }).waitFor()
    await question.getByRole('button', { name: 'N-1 and N-2' }).click()
    await teacher.waitForText('1 of 1 answered')
    await teacher.page.setViewportSize(PHONE.viewport)
    await teacher.eventually(async () => {
      const results = await boxOf(teacher.page.locator('.class-result'))
      const dashboard = await boxOf(teacher.page.locator('.class-dashboard'))
      assert.ok(results.bottom <= dashboard.top + 1, 'on a phone, the results should not overlap the students')
    })
    assert.equal(await question.locator('.correct').count(), 0)
    await teacher.button('Reveal answer').click()
    await question.locator('.correct', { hasText: 'N-1 and N-2' }).waitFor()
    await assertAccessible(otter, 'puzzle question')
  },
)

serverTest('the teacher edits the choices of a question with the keyboard', async (openPage, server) => {
  const { teacher, code } = await createClass(openPage, server.url)
  const otter = await openPage(PHONE, `${server.url}/c/${code}`)
  await joinClass(otter, 'Otter')
  await otter.waitForText('Following the teacher')
  const field = (/** @type {string} */ label) => teacher.dialog.getByLabel(label, { exact: true })
  const poll = field('No choice is correct (a poll)')

  await teacher.button('Ask a question…').click()
  await teacher.dialog.getByLabel('Topic').selectOption('Something else')
  await field('Question').fill('How many of five nodes are a majority?')
  assert.ok(await poll.isChecked(), 'a new question should be a poll')
  await teacher.button('Add a choice').press('Enter')
  await teacher.button('Add a choice').press('Enter')
  await field('Choice 1').fill('One')
  await field('Choice 2').fill('Two')
  await field('Choice 3 is correct').press('Space')
  await teacher.waitForText('Enter the text of the correct choice.')
  await field('Choice 3').fill('Three')
  await poll.press('Space')
  assert.equal(await field('Choice 3 is correct').isChecked(), false)
  await field('Choice 3 is correct').press('Space')
  await teacher.button('Move up: choice 3').press('Enter')
  await teacher.button('Remove choice 1').press('Enter')
  await assertAccessible(teacher, 'question dialog')
  await field('Choice 1').press('Enter')

  const question = otter.page.getByRole('region', { name: 'How many of five nodes are a majority?' })
  await question.waitFor()
  const choices = await question.getByRole('button', { name: /One|Two|Three/ }).allInnerTexts()
  assert.deepEqual(
    choices.map(text => text.match(/One|Two|Three/)?.[0]),
    ['Three', 'Two'],
  )
  await question.getByRole('button', { name: 'Two' }).click()
  await teacher.waitForText('1 of 1 answered')
  await teacher.button('Reveal answer').click()
  await question.locator('.correct', { hasText: 'Three' }).waitFor()
})

crossBrowserServerTest(
  'a student joins with the code, follows the teacher, answers a question, and submits a challenge',
  async (openPage, server) => {
    const { teacher, code } = await createClass(openPage, server.url)
    await assign(teacher, 'elect-n2')
    await teacher.page.getByRole('tab', { name: 'Live' }).click()
    const otter = await openPage({}, `${server.url}/c`)
    await otter.page.getByLabel('Class code').fill(code.toLowerCase())
    await otter.button('Continue').press('Enter')
    await joinClass(otter, 'Otter')
    await otter.waitForText('Following the teacher')

    await teacher.page.getByRole('tab', { name: 'Diagram' }).click()
    await teacher.chooseNodeAction(3, 'Time out')
    await otter.waitForRole(3, 'candidate', 1)
    await teacher.button('Ask a question…').click()
    await teacher.dialog.getByRole('button', { name: 'Ask', exact: true }).click()
    await otter.page.getByRole('region', { name: /\?$/ }).getByRole('button').first().click()
    await otter.waitForText('Answer sent.')
    await teacher.waitForText('1 of 1 answered')
    await teacher.button('Reveal answer').click()
    await teacher.button('Hide answer').waitFor()
    await assertMessagesUncovered(teacher)
    await chooseFromMenu(teacher, 'Presentation mode')
    await teacher.page.locator('rp-presentation').waitFor()
    await assertMessagesUncovered(teacher)
    await teacher.button('Exit').click()

    await chooseFromMenu(otter, 'My work…')
    await otter.dialog.getByRole('button', { name: 'Start Elect N-2' }).click()
    await otter.waitForText('Solve it to submit it automatically.')
    await electWithOneVote(otter, 2, 1)
    await otter.waitForText('Submitted. Your best is 3 of 3 stars.')
    await teacher.page.getByRole('tab', { name: 'Gradebook' }).click()
    await teacher.page.getByRole('gridcell', { name: '3', exact: true }).first().click()
    await teacher.waitForText('Solved in 3 moves, which earns 3 stars.')
    await assertAccessible(teacher, 'details of a score')
    const [table] = await Promise.all([teacher.page.waitForEvent('download'), teacher.button('Export CSV').click()])
    assert.equal(table.suggestedFilename(), 'Week 5.csv')
  },
)

serverTest(
  'assigned challenges are announced, stay in the class, and are submitted after a lost connection',
  async (openPage, server) => {
    const { teacher, code } = await createClass(openPage, server.url)
    const otter = await openPage({ ...PHONE, colorScheme: 'dark' }, `${server.url}/c/${code}`)
    await joinClass(otter, 'Otter')
    await otter.waitForText('Following the teacher')
    await assign(teacher, 'elect-n2')
    await assign(teacher, 'two-leaders')
    await otter.waitForAlert(/^Your teacher assigned .*“Have two leaders at once”/)
    /** @param {string} title @param {number} count */
    const waitForFinished = (title, count) =>
      teacher.page.getByRole('listitem').filter({ hasText: title }).getByText(`${count} of 1 finished`).waitFor()
    await assertAccessible(otter, 'assignment')

    await otter.button('Start Elect N-2').click()
    await otter.waitForStep() // The teacher's nodes stay on screen until the student's run opens.
    await otter.page.route('**/api/sessions/*/*', route => route.abort())
    await electWithOneVote(otter, 2, 1)
    await otter.waitForText('Submitting…')
    await assertAccessible(otter, 'solved challenge in a class')
    await pressOnSlowNetwork(otter, otter.button('Next assignment'))
    await otter.waitForText('Make two nodes leaders at the same time')
    await waitForFinished('Elect N-2', 0)
    await otter.page.reload()
    await otter.waitForText('Make two nodes leaders at the same time')
    await otter.page.unrouteAll()
    await otter.page.evaluate(() => dispatchEvent(new Event('online')))
    await waitForFinished('Elect N-2', 1)

    await otter.button('Back to class').click()
    await otter.button('Continue Have two leaders at once').click()
    await otter.button('Open in playground').click()
    await otter.page.getByRole('tab', { name: 'Diagram' }).click()
    await electWithOneVote(otter, 3, 2)
    await waitForFinished('Have two leaders', 1)
    await otter.button('Back to class').click()
    await otter.button('Try again Elect N-2').waitFor()
    assert.ok(otter.page.url().endsWith(`#/class/${code}`))
  },
  { expected: /ERR_FAILED|closed before the connection/ },
)

serverTest(
  'the next lesson stays in the class, and the model checker’s solution is not submitted',
  async (openPage, server) => {
    const { teacher, code } = await createClass(openPage, server.url, async ({ page }) => {
      await page.getByLabel('First run to present').selectOption('first-election')
    })
    await assign(teacher, 'two-leaders')
    await teacher.page.getByRole('tab', { name: 'Live' }).click()
    const otter = await openPage({}, `${server.url}/c/${code}`)
    await joinClass(otter, 'Otter')
    await otter.waitForAlert('Your teacher assigned “Have two leaders at once”.')
    await teacher.skipAll()
    await teacher.button('Next lesson').click()
    await otter.waitForText('Split votes')

    await otter.button(/^Start Have two leaders/).click()
    await otter.waitForStep()
    await otter.chooseNodeAction(1, 'Isolate and hold')
    await otter.waitForText('1 move used')
    await electWithOneVote(otter, 3, 2)
    await otter.waitForText(/^ ?Submitted\. Your best is 2 of 3 stars/)
    await otter.replayModelCheckerSolution()
    await otter.waitForText('The model checker’s solution has 3 moves')
    await otter.waitForText(/^ ?Submitted\. Your best is 2 of 3 stars/)
  },
  { expected: /closed before the connection/ },
)

serverTest(
  'a teacher searches, sorts and edits a large gradebook with the keyboard',
  async (openPage, server) => {
    const { teacher, code } = await createClass(openPage, server.url, async ({ page }) => {
      await page.getByText('This server holds classes only in memory.').waitFor()
      await page.getByText(/^--addr :\d+ --host IP:\d+ --data ~\/raftplay$/).waitFor()
      await page.getByLabel('Ask for a student ID').check()
    })
    const { page } = teacher
    await teacher.button('Play').waitFor()
    await assign(teacher, 'first-election')
    await teacher.button('Change deadline of Leader election').click()
    await teacher.dialog.getByLabel('Deadline date').fill('2020-03-04')
    await teacher.waitForText('This time has passed.')
    await assertAccessible(teacher, 'deadline dialog')
    await teacher.button('Save').click()
    await teacher.waitForText(/^Was due Mar 4, 2020 at 11:59.PM \S+$/)
    await assertAccessible(teacher, 'assignments')
    await page.getByRole('tab', { name: 'Gradebook' }).click()
    await teacher.waitForText('Students appear here when they join.')
    for (let i = 1; i <= 70; i++) {
      const data = { name: `Student ${i}`, schoolId: `${1000 - i}` }
      assert.ok((await page.request.post(`${server.url}/api/classes/${code}/students`, { data })).ok())
    }
    await teacher.waitForText(/^70 students · /)
    await page.reload()
    await teacher.waitForText(/^70 students · /)
    await assertAccessible(teacher, 'gradebook')

    const press = async (/** @type {string[]} */ ...keys) => {
      for (const key of keys) await page.keyboard.press(key)
    }
    await teacher.button('Export CSV').focus()
    await press('p', 'Tab', 'ArrowRight', 'Enter') // P must not start presenting the hidden run.
    await page.locator('[aria-sort="ascending"]', { hasText: 'Student ID' }).waitFor()
    assert.equal(await page.locator('html[data-presentation]').count(), 0)
    await press(...Array(7).fill('PageDown'), 'ArrowRight', 'Enter')
    await page.getByRole('dialog', { name: /^Student 1: 0 of \d+ points$/ }).waitFor()
    await press('Escape', 'Home', 'Enter')
    await teacher.menuItem('Edit name and ID…').press('Enter')
    await teacher.dialog.getByLabel('Student ID').fill('９３ 0') // The server ignores spaces and the width of digits.
    await teacher.button('Save').click()
    await teacher.button('Merge').click() // Student 70 has that ID.
    await teacher.dialog.waitFor({ state: 'detached' })
    await teacher.waitForText(/^69 students · /)
    assert.equal(await page.locator('table [tabindex]').count(), 1)
    await page.getByLabel('Search by name or ID').fill('930')
    const names = page.locator('tbody').getByRole('rowheader')
    await teacher.eventually(async () => assert.deepEqual(await names.allInnerTexts(), ['Student 70']))

    await names.last().click()
    await teacher.menuItem('Personal link…').click()
    const student = await openPage(PHONE, await teacher.dialog.getByRole('textbox').inputValue())
    await student.page.getByRole('heading', { name: /^Student 70/ }).waitFor()
  },
  { expected: /closed before the connection/ },
)

chromiumTest('the Teach page presents a lesson without a class', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/`)
  await app.page.getByRole('link', { name: /^Teach/ }).click()
  await app.page.getByLabel('Run to present', { exact: true }).selectOption('first-election')
  await assertAccessible(app, 'Teach page')
  await app.button('Present').click()
  await app.page.locator('rp-presentation').getByRole('heading', { name: 'Leader election' }).waitFor()
})

serverTest(
  'a teacher admits a student, removes the student, and deletes the class',
  async (openPage, server) => {
    const { teacher, code } = await createClass(openPage, server.url, async ({ page }) => {
      await page.getByText('Who can join').click()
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
    await teacher.waitForText('Their grades, answers and submissions will be deleted.')
    await teacher.dialog.getByRole('button', { name: 'Remove', exact: true }).press('Enter')
    await otter.waitForText('You are no longer in this class')
    await teacher.button('Class menu').press('Enter')
    await teacher.menuItem('Delete class…').press('Enter')
    await teacher.button('Delete class').press('Enter')
    await teacher.page.locator('rp-catalog main').waitFor()
    await otter.page.getByRole('link', { name: 'Join again' }).click()
    await otter.waitForText('No class has this code')
  },
  { expected: /404/ },
)

serverTest('after an upgrade, a tab asks for a reload and keeps its session or class', async (openPage, server) => {
  const { teacher } = await createClass(openPage, server.url)
  const player = await openPage()
  await player.waitForRole(1, 'follower', 0)

  for (const { page } of [teacher, player]) {
    let versionsBehind = 1
    await page.routeWebSocket(/\/live\b/, socket => {
      const upstream = socket.connectToServer()
      socket.onMessage(message => {
        const frame = JSON.parse(String(message))
        if (frame.do === 'hello') frame.version -= versionsBehind
        upstream.send(JSON.stringify(frame))
      })
    })
    await page.reload()
    const reload = page.getByRole('alert').getByRole('button', { name: 'Reload' })
    await reload.waitFor()
    assert.doesNotMatch(await page.locator('body').innerText(), /no longer|Reconnecting|Joining/)
    versionsBehind = 0
    await reload.click()
  }

  await teacher.button(/^Class code /).waitFor()
  await player.waitForRole(1, 'follower', 0)
})
