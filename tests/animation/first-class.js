// Follows "Your first class" in docs/teaching.md with a teacher and three students, and takes its screenshots.

import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import { AppPage } from '../e2e/app-page.js'
import { answerInClass, download, openTab } from '../e2e/class-actions.js'
import { BROWSER, startServerWithSecret } from '../e2e/server.js'
import { PAGE_OPTIONS, capture, measure, renderPanels, saveFigure } from './figure.js'

/** @import { Browser, Locator } from 'playwright-core' */

/** The address in the guide. The browser sends its requests to the local server instead. */
const HOST = '192.168.1.5:8080'
/** The server cannot tell that requests for HOST come from its own machine, so creating the class needs a secret. */
const SECRET = 'secret-for-the-screenshots'
/** The code that the screenshots show in place of the random one, so that they are the same each time. */
const SHOWN_CODE = 'KQM RWF'

const LAPTOP = { width: 1100, height: 640 }
/** A narrower window, whose text stays larger when a page scales it. */
const NARROW_LAPTOP = { width: 900, height: 640 }
const PHONE = { width: 375, height: 740 }
const ON_LAPTOP = 'Your laptop'
const ON_PHONE = 'A student’s phone'

const CORRECT_ANSWER = 'No, any majority includes a used vote'
const WRONG_ANSWER = 'Yes, N-2 can move its vote to N-1'
const SHORTEST_SOLUTION = ['from N-2 to N-1', 'from N-1 to N-2']
/** The students, with their answers and the messages that they deliver after N-2 times out. */
const STUDENTS = [
  { name: 'Ada', answer: CORRECT_ANSWER, deliveries: SHORTEST_SOLUTION },
  { name: 'Ben', answer: WRONG_ANSWER, deliveries: SHORTEST_SOLUTION },
  { name: 'Cleo', answer: CORRECT_ANSWER, deliveries: ['from N-2 to N-3', ...SHORTEST_SOLUTION] },
]

/**
 * Runs in the page. Replaces the class code in the text and the QR code, and removes the focus ring.
 * @param {[code: string, shown: string]} codes  both in the form "KQM RWF"
 */
async function replaceCode([code, shown]) {
  const [codeInUrl, shownInUrl] = [code, shown].map(text => text.replace(' ', ''))
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  for (let text = texts.nextNode(); text; text = texts.nextNode()) {
    if (text.nodeValue?.includes(code)) text.nodeValue = text.nodeValue.replace(code, shown)
    if (text.nodeValue?.includes(codeInUrl)) text.nodeValue = text.nodeValue.replace(codeInUrl, shownInUrl)
  }
  for (const image of document.images) {
    image.src = image.src.replace(codeInUrl, shownInUrl)
    await image.decode()
  }
  ;/** @type {HTMLElement|null} */ (document.activeElement)?.blur()
}

/** Returns the box of a dialog without its edge, where the backdrop shows. @param {Locator} dialog */
async function measureInside(dialog) {
  const { x, y, width, height } = await measure(dialog)
  return { x: x + 2, y: y + 2, width: width - 4, height: height - 4 }
}

/** FirstClass has one method for each step of the guide. */
class FirstClass {
  #browser
  #teacher
  #code = ''
  /** The students' phones, in the order of STUDENTS. @type {AppPage[]} */
  #phones = []

  /** @param {Browser} browser @param {AppPage} teacher */
  constructor(browser, teacher) {
    this.#browser = browser
    this.#teacher = teacher
  }

  async create() {
    const teacher = this.#teacher
    const { page } = teacher
    await page.goto(`http://${HOST}`)
    await page.getByRole('link', { name: /^Teach/ }).click()
    await page.getByLabel('Title').fill('Distributed systems')
    await page.getByLabel('First run to present').selectOption({ label: 'Leader election' })
    await page.getByLabel('Operator’s secret').fill(SECRET)
    await teacher.button('Create class').click()
    await teacher.button('Save teacher link').click()
    await download(teacher, 'Download')
    await teacher.button('I have saved it').click()
    await teacher.button('Save teacher link').waitFor({ state: 'detached' })
    this.#code = await teacher.page.locator('.class-code-large').innerText()
  }

  async letStudentsJoin() {
    const teacher = this.#teacher
    await teacher.button(/^Class code /).click()
    const description = await teacher.dialog.getByRole('img', { name: /^QR code/ }).getAttribute('alt')
    const invitation = await this.#capture(teacher, await measure(teacher.dialog.getByLabel('Invitation')))
    for (const { name } of STUDENTS) {
      const phone = new AppPage(await this.#browser.newPage({ ...PAGE_OPTIONS, viewport: PHONE }))
      await phone.page.goto(String(description).replace('QR code for ', ''))
      await phone.page.getByLabel('Your nickname').fill(name)
      if (this.#phones.length === 0) {
        const form = await this.#capture(phone, { x: 0, y: 0, width: PHONE.width, height: 400 })
        await this.#save('class-join', 340, [
          [ON_LAPTOP, invitation],
          [ON_PHONE, form],
        ])
      }
      await phone.button('Join').click()
      await phone.waitForText('Following')
      await phone.button('Do not save my link').click()
      this.#phones.push(phone)
    }
  }

  async askQuestion() {
    const teacher = this.#teacher
    await teacher.page.keyboard.press('Escape')
    const [projector] = await Promise.all([
      teacher.page.context().waitForEvent('page'),
      teacher.page.getByRole('link', { name: 'Projector' }).click(),
    ])
    await teacher.button('Next question').click()
    await projector.getByText('Question 1', { exact: true }).waitFor()
    await projector.close()
    for (const [i, { answer }] of STUDENTS.entries()) await answerInClass(this.#phones[i], answer)
    await teacher.waitForText('3 of 3 answered')
    const [ada] = this.#phones
    await ada.page.locator('.class-question').evaluate(question => question.scrollIntoView({ block: 'end' }))
    await this.#save('class-question', LAPTOP.height, [
      [ON_LAPTOP, await this.#capture(teacher)],
      [ON_PHONE, await this.#capture(ada)],
    ])
    await teacher.button('Reveal answer').click()
    await teacher.button('Continue').click()
    await teacher.button('Ask a question…').waitFor()
  }

  async assignHomework() {
    const teacher = this.#teacher
    await openTab(teacher, 'Assignments')
    await teacher.button('Assign…').click()
    await teacher.dialog.getByLabel('Lesson or challenge').selectOption({ label: 'Elect N-2 (challenge)' })
    const form = await this.#capture(teacher, await measureInside(teacher.dialog))
    await teacher.button('Assign').click()
    for (const [i, { deliveries }] of STUDENTS.entries()) {
      const phone = this.#phones[i]
      await phone.button('My work').click()
      const start = phone.dialog.getByRole('button', { name: 'Start Elect N-2' })
      await start.waitFor()
      if (i === 0) {
        const work = await this.#capture(phone, await measureInside(phone.dialog))
        await this.#save('class-homework', 380, [
          [ON_LAPTOP, form],
          [ON_PHONE, work],
        ])
      }
      await start.click()
      await phone.waitForStep()
      await phone.chooseNodeAction(2, 'Time out')
      for (const name of deliveries) await phone.page.locator('rp-cluster').getByRole('button', { name }).click()
      await phone.waitForText('Your best is')
    }
  }

  async seeResults() {
    const teacher = this.#teacher
    await openTab(teacher, 'Gradebook')
    await teacher.page.setViewportSize(NARROW_LAPTOP)
    await teacher.page.getByRole('row', { name: /^Class average\s+0\.7\s+2\.7/ }).waitFor()
    const table = await measure(teacher.page.getByRole('row').last())
    const height = Math.ceil(table.y + table.height) + 12
    const gradebook = await this.#capture(teacher, { x: 0, y: 0, width: NARROW_LAPTOP.width, height })
    await this.#save('class-gradebook', height, [[ON_LAPTOP, gradebook]])
    assert.match(await download(teacher, 'Export CSV'), /Cleo/)
    await teacher.page.getByRole('row', { name: /^Ben/ }).getByText('0', { exact: true }).click()
    await teacher.waitForText(WRONG_ANSWER)
  }

  /** @param {AppPage} app @param {import('./figure.js').Box} [clip] */
  async #capture({ page }, clip) {
    await page.mouse.move(0, 0)
    await page.evaluate(replaceCode, /** @type {[string, string]} */ ([this.#code, SHOWN_CODE]))
    return capture(page, clip)
  }

  /** @param {string} name @param {Parameters<typeof renderPanels>} figure */
  #save(name, ...figure) {
    return saveFigure(this.#browser, name, renderPanels(...figure))
  }
}

/** Writes docs/images/class-*.webp. */
export async function photographFirstClass() {
  const data = mkdtempSync(join(tmpdir(), 'raftplay-screenshots-'))
  const server = await startServerWithSecret(SECRET, '--host', HOST, '--data', data)
  const redirect = `--host-resolver-rules=MAP ${HOST} ${new URL(server.url).host}`
  const browser = await chromium.launch({ ...BROWSER, args: [...BROWSER.args, '--no-proxy-server', redirect] })
  try {
    const laptop = await browser.newContext({ ...PAGE_OPTIONS, viewport: LAPTOP })
    const steps = new FirstClass(browser, new AppPage(await laptop.newPage()))
    await steps.create()
    await steps.letStudentsJoin()
    await steps.askQuestion()
    await steps.assignHomework()
    await steps.seeResults()
  } finally {
    await browser.close()
    await server.stop()
    rmSync(data, { recursive: true })
  }
}
