// Tests a lecture, in which the teacher asks a lesson's questions and log puzzles in front of a projector and phones.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { answerInClass, assignFromCatalog, openTab } from './class-actions.js'
import { chromiumTest, serverTest } from './harness.js'
import { recordAnnouncements, waitForAnnouncement } from './screen-reader.js'

/** @import { Page } from 'playwright-core' */

const NAME = 'María de los Ángeles Fernández-Gutiérrez'
const CLOSED_SOCKETS = { expected: /closed before the connection/ }

/**
 * Creates a class that presents a lesson, with one student on a phone and a projector window.
 * @param {Parameters<Parameters<typeof chromiumTest>[1]>[0]} openPage @param {string} url @param {string} lesson
 */
async function startLecture(openPage, url, lesson) {
  const teacher = await openPage({}, `${url}/#/class/new`)
  await teacher.page.getByLabel('Title').fill('Week 5')
  await teacher.page.getByLabel('First run to present').selectOption(lesson)
  await teacher.button('Create class').click()
  await teacher.button(/^Class code /).waitFor()
  // The student opens the address that the teacher's browser shows, which does not change on joining.
  const student = await openPage({ viewport: { width: 393, height: 659 } }, teacher.page.url())
  await student.page.getByLabel('Your nickname').fill(NAME)
  await student.button('Join').click()
  await student.waitForText('Following the teacher')
  const projector = await teacher.page.context().newPage()
  await projector.goto(`${teacher.page.url()}?projector`)
  await projector.locator('rp-presentation').waitFor()
  return { teacher, student, projector }
}

/** Asserts that a page shows a whole puzzle, in type of at least `minPixels`, and no run. @param {Page} page @param {number} minPixels */
async function assertOnlyPuzzle(page, minPixels) {
  const stage = page.locator('.puzzle-stage')
  await stage.waitFor()
  assert.equal(await page.locator(':is(rp-cluster, rp-diagram, rp-logs):visible').count(), 0)
  const { overflows, pixels } = await stage.evaluate(element => ({
    overflows: [element, ...element.querySelectorAll('.puzzle-logs')].some(
      box => box.scrollWidth > box.clientWidth + 1 || box.scrollHeight > box.clientHeight + 1,
    ),
    pixels: parseFloat(getComputedStyle(element.querySelector('td') ?? element).fontSize),
  }))
  assert.ok(!overflows, 'the puzzle should fit')
  assert.ok(pixels >= minPixels, `the terms are only ${pixels} pixels high`)
}

/** Asserts that a page shows a question's prompt and all of its choices without scrolling. @param {Page} page */
async function assertQuestionFits(page) {
  const hiddenPixels = await page.locator('.class-question').evaluate(question => {
    const scroller = /** @type {Element} */ (question.closest('.player-text, .puzzle-stage')).getBoundingClientRect()
    const { top, bottom } = question.getBoundingClientRect()
    return Math.max(scroller.top - top, bottom - Math.min(scroller.bottom, innerHeight))
  })
  assert.ok(hiddenPixels < 1, `${hiddenPixels} pixels of the question are out of view`)
}

serverTest(
  'one press asks each question of a lesson once, even after a double press, a branch and a reload',
  async (openPage, server) => {
    const { teacher, student, projector } = await startLecture(openPage, server.url, 'log-repair')
    const next = teacher.page.locator('.lesson-actions > .next:not([aria-disabled])')
    /** Waits for a question on the projector and the phone, and checks that neither shows its answer. @param {number} id */
    const waitForQuestion = async id => {
      await projector.getByText(`Question ${id}`, { exact: true }).waitFor()
      const prompt = await projector.locator('.class-question > h2').innerText()
      await student.page.getByRole('region', { name: prompt }).getByRole('button').first().waitFor()
      for (const page of [projector, student.page]) assert.equal(await page.locator('.answer.correct').count(), 0)
      await assertQuestionFits(student.page)
      return prompt
    }

    await next.waitFor()
    await teacher.button('Go to the task first').click()
    await student.page.getByRole('region', { name: 'Task' }).waitFor()

    // The second press comes as soon as the question appears.
    await next.waitFor()
    await teacher.page.evaluate(() => {
      const press = () => document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'n', bubbles: true }))
      const observer = new MutationObserver(() => {
        if (!document.querySelector('.class-question')) return
        observer.disconnect()
        setTimeout(press)
      })
      observer.observe(document.body, { childList: true, subtree: true })
      press()
      press()
    })
    await next.waitFor()
    assert.match(await waitForQuestion(1), /^Which entries/)
    await teacher.waitForText(/^An entry is safe if no future leader can lack it/)
    await assertOnlyPuzzle(projector, 40)
    await assertAccessible(teacher, 'lesson puzzle')

    await next.click()
    assert.equal(await waitForQuestion(2), 'What will N-2 do?')
    const prose = student.page.locator('.player-prose')
    await prose.waitFor({ state: 'hidden' })
    await student.page.getByText('Lesson text').press('Enter')
    await prose.waitFor()
    await projector.locator('rp-cluster').waitFor()
    await teacher.button('End question').click()
    await teacher.button('Ask again').waitFor()
    await teacher.chooseNodeAction(1, 'Crash')
    await student
      .button(/^N-1, down/)
      .first()
      .waitFor()
    await teacher.page.reload()
    await next.click()
    assert.equal(await waitForQuestion(3), 'What will N-2 do with its log?')
    await prose.waitFor({ state: 'hidden' })
    await student
      .button(/^N-1, leader/)
      .first()
      .waitFor()
    await teacher.button('Skip to the end').click()
    await teacher.button('Next lesson').waitFor()
    await student.page.locator('.class-question').waitFor({ state: 'detached' })
  },
  CLOSED_SOCKETS,
)

serverTest(
  'a screen reader hears a question before its choices, and the correct answer only after the reveal',
  async (openPage, server) => {
    const { teacher, student, projector } = await startLecture(openPage, server.url, 'log-repair')
    const announcements = await recordAnnouncements(student)
    const projected = await recordAnnouncements({ page: projector })
    const hear = (/** @type {RegExp} */ pattern) => waitForAnnouncement(student, announcements, pattern)

    await teacher.page.locator('.lesson-actions > .next:not([aria-disabled])').click()
    await hear(/Question 1: Which entries in N-2.s log are safe\? The logs .* A: No entries\. B: Only entry 1\./)
    await answerInClass(student, 'No entries')
    await hear(/Answer sent: No entries\. You can change it/)
    await answerInClass(student, 'Only entry 1')
    await hear(/Answer sent: Only entry 1\.(?! You)/)
    await waitForAnnouncement(student, projected, /Question 1: Which entries/)
    assert.doesNotMatch([await announcements(), await projected()].join(), /correct|\d vote/i)

    await teacher.button(/^Reveal/).click()
    await hear(/Your answer is incorrect: Only entry 1\. The correct answer: Entries 1–2\. Every node that can win/)
    await waitForAnnouncement(student, projected, /The correct answer: Entries 1–2\. Every node/)
    assert.equal((await announcements()).filter(text => text.includes('Which entries')).length, 1)

    await teacher.page.locator('.lesson-actions > .next:not([aria-disabled])').click()
    await hear(/Question 2: What will N-2 do\? A: .* B: .* C: /)
  },
  CLOSED_SOCKETS,
)

serverTest(
  'a log puzzle replaces the run on every screen until the question ends',
  async (openPage, server) => {
    const { teacher, student, projector } = await startLecture(openPage, server.url, 'first-election')
    await student.button('Try it myself').click()
    await student.waitForText('Working on your own run')
    await teacher.button('Ask a question…').click()
    await teacher.dialog.getByLabel('Topic').selectOption('A log puzzle')
    await teacher.dialog.getByLabel(/^Puzzle/).selectOption('Figure 7 of the Raft paper')
    await teacher.dialog.getByRole('button', { name: 'Ask', exact: true }).click()
    await assertOnlyPuzzle(student.page, 15)
    await assertAccessible(student, 'puzzle over a student’s own run')
    await student.page.keyboard.press('a')
    await teacher.waitForText('1 of 1 answered')
    await teacher.button('Reveal answer').click()
    await projector.locator('.answer.correct').waitFor()
    await assertOnlyPuzzle(teacher.page, 20)
    for (const [width, height, minPixels] of [
      [1920, 1080, 48],
      [1024, 768, 24],
    ]) {
      await projector.setViewportSize({ width, height })
      await teacher.eventually(() => assertOnlyPuzzle(projector, minPixels))
    }
    await student.page.keyboard.press('p') // The covered run gets no keys, so it does not enter presentation mode.
    await student.button('Back to my run').click()
    await student.page.locator('rp-playground').waitFor()
    await teacher.button('Continue').click()
    await projector.locator('.presentation-views').waitFor()
    await teacher.page.locator('rp-playground').waitFor()
  },
  CLOSED_SOCKETS,
)

serverTest(
  'the run does not go on while students can answer a graded question',
  async (openPage, server) => {
    const { teacher, student } = await startLecture(openPage, server.url, 'first-election')
    await teacher.button(NAME).waitFor()
    await teacher.button('Next question').click()
    await student.button('No, any majority includes a used vote').click()
    await teacher.waitForText('1 of 1 answered')
    await teacher.button('Play').click()
    await teacher.waitForAlert(/^Students can still answer/)
    await teacher.page.locator('[aria-disabled]:has-text("Next change")').waitFor()
    await teacher.button('End question').click()
    await teacher.button('Ask again').waitFor()
    await teacher.button('Play').click()
    await student.button(/^N-1, follower, term 1/).waitFor()
  },
  CLOSED_SOCKETS,
)

serverTest(
  'the class link opens the lecture, and a reload stays in the homework',
  async (openPage, server) => {
    const { teacher, student, projector } = await startLecture(openPage, server.url, 'first-election')
    await projector.close()
    const dashboard = teacher.page.getByRole('complementary', { name: 'Students' })
    const following = dashboard.getByText('following you')
    await following.waitFor()
    const qrCode = dashboard.getByRole('img', { name: /^QR code/ })
    assert.ok(await qrCode.isVisible(), 'the dashboard should keep its QR code')
    const classLink = String(await qrCode.getAttribute('alt')).replace('QR code for ', '')

    await assignFromCatalog(teacher, 'elect-n2', '2999-01-01')
    await openTab(teacher, 'Live')
    await student.button('Start Elect N-2').click()
    await student.waitForStep()
    await student.chooseNodeAction(2, 'Time out')
    await student.waitForText('1 move used')
    await following.waitFor({ state: 'detached' })

    const newTab = await student.page.context().newPage()
    await newTab.goto(classLink)
    await newTab.getByText('Following the teacher').waitFor()
    await following.waitFor()
    await newTab.close()

    await student.page.reload()
    await student.waitForText('1 move used')
    await following.waitFor({ state: 'detached' })

    // A bookmark that was made during the homework is a class link too.
    const bookmark = student.page.url()
    await student.page.goto('about:blank')
    await student.page.goto(bookmark)
    await student.button('Continue Elect N-2').click()
    await student.waitForText('1 move used')
    await student.button('Back to class').click()

    // A history entry does not get around the lock.
    await student.button('Try it myself').click()
    await student.waitForText('Working on your own run')
    await student.page.goto('about:blank')
    await teacher.button('Lock controls').click()
    await dashboard.getByRole('button', { name: 'Lock controls', pressed: true }).waitFor()
    await student.page.goBack()
    await student.button('Controls are locked').waitFor()
  },
  CLOSED_SOCKETS,
)

chromiumTest('a lesson’s log puzzle fills the screen in presentation mode', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/scenario/log-repair`)
  await app.page.locator('rp-player').waitFor()
  await app.runCommand('Present')
  await app.presentUntil(app.page.locator('.puzzle-stage'))
  await assertOnlyPuzzle(app.page, 40)
  await app.page.keyboard.press('PageDown')
  await app.page.locator('.answer.correct').waitFor()
  await assertOnlyPuzzle(app.page, 40)
  await assertAccessible(app, 'presented puzzle')
  await app.page.keyboard.press('PageDown')
  await app.page.locator('.presentation-views').waitFor()
})
