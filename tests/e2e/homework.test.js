// Tests homework without a class: a student copies a solution, and "raftplay grade" gives the score that the page showed.

import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { assertAccessible } from './axe.js'
import { chromiumTest, serverTest } from './harness.js'
import { BINARY, startServer } from './server.js'

/** @import { AppPage } from './app-page.js' */

/** @param {...string} args */
const raftplay = async (...args) => (await promisify(execFile)(BINARY, args)).stdout

/** @param {AppPage} app @param {number} from @param {number} to */
const deliver = (app, from, to) =>
  app.page
    .locator('rp-cluster')
    .getByRole('button', { name: `from N-${from} to N-${to}` })
    .click()

chromiumTest(
  'a solution that is copied by keyboard after an undo grades as the page said',
  async (openPage, { url }) => {
    const app = await openPage({ permissions: ['clipboard-read', 'clipboard-write'] }, `${url}/#/scenario/elect-n2`)
    await app.waitForStep()
    await app.chooseNodeAction(1, 'Time out')
    await app.waitForText('1 move used')
    await app.button('Undo').click()
    await app.waitForText('0 moves used')
    await app.chooseNodeAction(2, 'Time out')
    await deliver(app, 2, 1)
    await deliver(app, 2, 3)
    await deliver(app, 1, 2)
    await app.page.getByRole('heading', { name: 'Solved in 4 moves 2 of 3 stars' }).waitFor()
    await app.tabTo(app.button('Copy my solution'))
    await app.page.keyboard.press('Enter')
    await app.dialog.getByText('Link copied.').waitFor()
    await assertAccessible(app, 'the dialog with a solution')
    const link = await app.page.evaluate(() => navigator.clipboard.readText())
    assert.match(await raftplay('grade', 'elect-n2', link), /\nlink 1 +2 +4 *\n$/)
  },
)

serverTest('a solution to a private challenge can be copied without the clipboard', async openPage => {
  const directory = await mkdtemp(join(tmpdir(), 'homework-'))
  const file = join(directory, 'lessons', 'homework-1.yaml')
  await raftplay('new', '--challenge', file)
  const server = await startServer(join(directory, 'lessons'))
  try {
    const app = await openPage({}, `${server.url}/#/scenario/homework-1`, async page => {
      await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard')) // as on plain HTTP
    })
    await app.waitForStep()
    await app.chooseNodeAction(3, 'Time out')
    await deliver(app, 3, 2)
    await deliver(app, 2, 3)
    await app.page.getByRole('heading', { name: 'Solved in 3 moves 3 of 3 stars' }).waitFor()
    await app.button('Copy my solution').click()
    await app.dialog.getByText('The text is selected').waitFor()
    const link = await app.page.evaluate(() => String(getSelection()))
    assert.match(await raftplay('grade', file, link), /\nlink 1 +3 +3 *\n$/)
    await app.page.close()
  } finally {
    await server.stop()
    await rm(directory, { recursive: true })
  }
})
