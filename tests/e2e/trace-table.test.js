// Tests that the trace table is a grid where the columns of all nodes fit, and a list elsewhere.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const LAPTOP = { width: 1366, height: 657 }

/** Waits until `count` column headers are in view, and checks that no cell is cut off. @param {AppPage} app @param {number} count */
const waitForColumns = (app, count) =>
  app.eventually(async () => {
    const layout = await app.panel.locator('table').evaluate(table => {
      const headers = [...table.querySelectorAll('thead tr:last-child th')].filter(header => {
        const { right, top, height } = header.getBoundingClientRect()
        return document.elementFromPoint(right - 3, top + height / 2) === header
      })
      const boxes = document.querySelectorAll('#panel, #panel td')
      return { count: headers.length, overflows: [...boxes].some(box => box.scrollWidth > box.clientWidth) }
    })
    assert.deepEqual(layout, { count, overflows: false })
  })

for (const name of ['test_command_1', 'test_command_2_leaders_2'])
  chromiumTest(`the trace table of ${name} is a grid on a laptop and a list on a phone`, async (openPage, { url }) => {
    const app = await openPage({ viewport: LAPTOP }, `${url}/#/scenario/${name}`)
    await app.button('Start').click()
    await app.skipCaptions()
    await app.button('Trace table').click()
    await waitForColumns(app, 9)
    await app.openInPlayground()
    await app.openPanel('Trace table')
    await app.panel.getByRole('row').last().scrollIntoViewIfNeeded()
    await waitForColumns(app, 9)
    await assertAccessible(app, 'the grid')
    await app.page.setViewportSize({ width: 393, height: 659 })
    await waitForColumns(app, 0)
    await app.page.setViewportSize(LAPTOP)
    await waitForColumns(app, 9)
  })

chromiumTest(
  'a reference run starts without a hint about branches, and its table can be closed',
  async (openPage, { url }) => {
    const app = await openPage({ viewport: LAPTOP }, `${url}/#/scenario/test_command_1`)
    await app.button('Start').click()
    await app.diagram.locator('.diagram-past-hint:not(:empty)').waitFor({ state: 'attached' })
    assert.ok(!(await app.diagram.locator('.diagram-past-hint').isVisible()))
    await app.skipCaptions()
    await app.button('Trace table').click()
    await app.panel.getByRole('row').last().scrollIntoViewIfNeeded()
    const isInView = await app.button('Close the panel').evaluate(button => {
      const { x, y, width, height } = button.getBoundingClientRect()
      return button.contains(document.elementFromPoint(x + width / 2, y + height / 2))
    })
    assert.ok(isInView)
    await app.button('Hide table').click()
    await app.panel.waitFor({ state: 'detached' })
  },
)

chromiumTest(
  'the trace table of five nodes is a narrow list until the window has room for the grid',
  async (openPage, server) => {
    const app = await openPage({ viewport: LAPTOP }, await createSession(server, { config: { nodes: 5 } }))
    await app.elect(1)
    await app.openPanel('Trace table')
    await waitForColumns(app, 0)
    assert.ok((await app.panel.evaluate(panel => panel.clientWidth)) < LAPTOP.width / 2)
    await app.page.setViewportSize({ width: 3440, height: 1300 })
    await waitForColumns(app, 15)
  },
)

chromiumTest('Copy copies the trace table, or says that it cannot', async openPage => {
  const app = await openPage({ viewport: LAPTOP })
  await app.page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await app.elect(1)
  await app.openPanel('Trace table')
  await app.button('Copy').click()
  await app.waitForAlert('Copied the table')
  assert.match(await app.page.evaluate(() => navigator.clipboard.readText()), /N-1.*\t/)

  // A page that is served without HTTPS has no clipboard.
  await app.page.evaluate(() => void Object.defineProperty(navigator, 'clipboard', { value: undefined }))
  await app.button('Copy').click()
  await app.waitForAlert('The browser blocked clipboard access')
})
