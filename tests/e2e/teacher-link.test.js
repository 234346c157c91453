// Tests how a teacher saves the teacher link, and returns to a class after the address changes or the link is lost.

import assert from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { assertAccessible } from './axe.js'
import { createClass, download, findLink, issueTeacherLink } from './class-actions.js'
import { serverTest } from './harness.js'
import { startServer } from './server.js'

/** Asserts that no parts of the class bar overlap, from a phone to a laptop. @param {import('./app-page.js').AppPage} teacher */
async function assertBarFits(teacher) {
  const parts = teacher.page.locator('.class-bar :is(.brand, .tabs, .class-bar-end > *)')
  for (const width of [393, 600, 759, 760, 800, 899, 900, 1000, 1100, 1366]) {
    await teacher.page.setViewportSize({ width, height: 657 })
    await teacher.eventually(async () => {
      const boxes = await parts.evaluateAll(all => all.map(part => part.getBoundingClientRect().toJSON()))
      for (const [i, box] of boxes.entries()) {
        assert.ok(box.right <= width, `part ${i} should be in view at ${width} px`)
        const sameLine = boxes.slice(i + 1).filter(next => next.top < box.bottom && box.top < next.bottom)
        assert.ok(
          sameLine.every(next => box.right <= next.left),
          `part ${i} should not overlap another at ${width} px`,
        )
      }
    })
  }
}

serverTest(
  'a teacher saves the link, uses it at a new address, and gets a new one',
  async openPage => {
    const dataDir = await mkdtemp(join(tmpdir(), 'raftplay-'))
    const server = await startServer('--data', dataDir)
    try {
      const teacher = await openPage({}, `${server.url}/#/class/new`)
      const code = await createClass(teacher)
      const reminder = teacher.button('Save teacher link')
      for (const name of ['Assignments', 'Gradebook', 'Live']) {
        await teacher.page.getByRole('tab', { name }).click()
        await reminder.click()
        await teacher.waitForText('Download, copy or print the link first.')
        await teacher.button('I have saved it').press('Enter') // This does nothing yet.
        await teacher.button('Cancel').click()
      }
      await assertBarFits(teacher)
      await teacher.page.reload()
      await reminder.click()
      await assertAccessible(teacher, 'teacher link dialog')
      const savedText = await download(teacher, 'Download')
      await teacher.button('I have saved it').click()
      await reminder.waitFor({ state: 'detached' })

      // The browser has no key at another address, so it gets the students' form.
      const newUrl = server.url.replace('127.0.0.1', 'localhost')
      const moved = await openPage({}, `${newUrl}/#/class/${code}`)
      await moved.page.getByText('Are you the teacher?').click()
      const field = moved.page.getByLabel('Paste your teacher link')
      await field.fill(code)
      await moved.button('Open class').click()
      await moved.waitForAlert(/whole link/)
      await field.fill(findLink(savedText))
      await moved.button('Open class').click()
      await moved.button(/^Class code /).waitFor()
      assert.equal(moved.page.url(), `${newUrl}/#/class/${code}`)
      assert.equal(await moved.button('Save teacher link').count(), 0)

      const newLink = await issueTeacherLink(savedText, server.url, dataDir)
      for (const app of [teacher, moved]) await app.waitForText('This teacher link no longer works')
      for (const name of ['Class menu', 'Lock controls']) await teacher.button(name).waitFor({ state: 'hidden' })
      await teacher.page.goto(newLink)
      await reminder.waitFor()
      await moved.page.goto(`${newUrl}/#/class`)
      await moved.page.getByLabel('Class code').fill(newLink)
      await moved.button('Continue').click()
      await moved.button('Save teacher link').waitFor()
    } finally {
      await server.stop()
      await rm(dataDir, { recursive: true })
    }
  },
  { expected: /status of 403|ERR_CONNECTION|ERR_EMPTY_RESPONSE|ERR_SOCKET|WebSocket/ },
)
