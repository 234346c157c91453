// Tests that pointing at a message or opening a menu holds time, that every hold ends, and that the user can choose
// among the messages of a merged label.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession } from './harness.js'

/** @import { AppPage } from './app-page.js' */
/** @import { Component } from '../../static/js/components/component.js' */

const TO_2 = 'RequestVote from N-1 to N-2, pending'
const TO_3 = 'RequestVote from N-1 to N-3, pending'

/**
 * A cluster whose timers do not fire while the first messages are in flight.
 * @type {import('../../static/js/net/wire.js').SessionRequest}
 */
const SLOW_CLUSTER = {
  config: {
    timers: {
      mode: 'running',
      electionTimeout: /** @type {[number, number]} */ ([50_000, 60_000]),
      heartbeatInterval: 30_000,
    },
    network: { latency: /** @type {[number, number]} */ ([20_000, 20_000]) },
  },
}

/** @param {AppPage} app @param {number} to */
const request = (app, to) => app.diagram.getByRole('button', { name: new RegExp(`from N-1 to N-${to}, pending`) })

/**
 * Plays a run in which two RequestVote messages are in flight. It plays so slowly that they take hours to arrive.
 * @param {AppPage} app
 */
async function playElection(app) {
  await app.page
    .locator('rp-screen')
    .evaluate(screen => /** @type {Component} */ (screen).app.store.set({ speed: 0.01 }))
  await app.chooseNodeAction(1, 'Time out')
  await app.waitForPending(TO_2, TO_3)
  await app.button('Deliver all').waitFor()
  await app.button('Play').click()
  await app.button('Deliver all').waitFor({ state: 'hidden' })
  await app.stableSnapshot()
}

/** Returns the times that the diagram draws in five consecutive frames. @param {AppPage} app */
const sampleTimes = app =>
  app.diagram.evaluate(async diagram => {
    const times = new Set()
    for (let frames = 0; frames < 5; frames++) {
      await new Promise(requestAnimationFrame)
      times.add(/** @type {import('../../static/js/diagram/diagram.js').Diagram} */ (diagram).model?.virtualNow)
    }
    return [...times]
  })

/** @param {AppPage} app */
async function assertHeld(app) {
  await app.page.locator('.diagram-now', { hasText: 'Time is held' }).waitFor()
  assert.equal((await sampleTimes(app)).length, 1)
}

/** @param {AppPage} app */
async function assertTimePasses(app) {
  await app.page.locator('.diagram-now', { hasText: 'in flight' }).waitFor()
  await app.eventually(async () => assert.ok((await sampleTimes(app)).length > 1, 'time should pass'))
  assert.equal(await app.popover.isVisible(), false)
}

/** Returns a point on the way of the request to N-3 that its handle has not reached. @param {AppPage} app */
async function findPointAhead(app) {
  const [handle, receiver] = [await request(app, 3).boundingBox(), await app.nodeHeader(3).boundingBox()]
  assert.ok(handle && receiver)
  return /** @type {const} */ ([receiver.x + receiver.width / 2 - 10, handle.y + handle.height / 2])
}

chromiumTest('pointing at a message holds time, and leaving or acting resumes it', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, SLOW_CLUSTER))
  const { mouse } = app.page
  await playElection(app)
  const [x, y] = await findPointAhead(app)
  await mouse.move(x, y)
  await app.popover.getByText('It asks for a vote in term 1, which N-3 would grant.').waitFor()
  await assertHeld(app)
  await mouse.move(5, 5)
  await assertTimePasses(app)

  await mouse.move(x, y)
  await assertHeld(app)
  await app.page.evaluate(() => dispatchEvent(new Event('blur')))
  await assertTimePasses(app)

  await mouse.move(5, 5)
  const row = (await request(app, 3).boundingBox())?.y
  await app.page.locator('rp-cluster').getByRole('button', { name: 'from N-1 to N-2' }).hover({ force: true })
  await assertHeld(app)
  await app.popover.getByRole('button', { name: 'Drop' }).click()
  await app.waitForPending(TO_3)
  await assertTimePasses(app)
  assert.equal((await request(app, 3).boundingBox())?.y, row, 'the remaining message should stay in its row')
})

chromiumTest('pointing at the caption’s link holds time until the pointer leaves', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, SLOW_CLUSTER))
  const link = app.button('Why did this happen?')
  await playElection(app)
  await link.hover()
  await assertHeld(app)
  await app.page.mouse.move(5, 5)
  await assertTimePasses(app)

  await link.click()
  await app.page.locator('rp-explanation').waitFor()
  await app.button('Play').press('Enter')
  await assertTimePasses(app)
})

chromiumTest('a pointer that rests on a message does not keep a run from playing', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, SLOW_CLUSTER))
  const { keyboard, mouse } = app.page
  await playElection(app)
  await app.button('Pause').click()
  const [x, y] = await findPointAhead(app)
  await mouse.move(x, y)
  await app.popover.waitFor()
  await keyboard.press('Space')
  await assertTimePasses(app)
  await mouse.move(x - 2, y + 1)
  await assertTimePasses(app)
})

chromiumTest('focusing a message holds time until the user acts or presses Escape', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, SLOW_CLUSTER))
  const { keyboard } = app.page
  await playElection(app)
  await app.nodeHeader(1).press('ArrowDown')
  await assertHeld(app)
  await keyboard.press('Escape')
  await assertTimePasses(app)
  for (const key of ['l', 'x']) {
    await app.nodeHeader(1).press('ArrowDown')
    await assertHeld(app)
    await keyboard.press(key)
    await assertTimePasses(app)
  }
  await app.waitForPending(TO_3)
  await keyboard.press('Space')
  await app.button('Play').waitFor()
})

chromiumTest('the palette, a dialog and a menu hold time while they are open', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, SLOW_CLUSTER))
  const { keyboard } = app.page
  await playElection(app)
  for (const open of [
    () => keyboard.press('Control+k'),
    () => keyboard.press('?'),
    () => app.nodeHeader(1).press('m'),
  ]) {
    await open()
    await assertHeld(app)
    await keyboard.press('Escape')
    await assertTimePasses(app)
  }
  await keyboard.press('?')
  await assertHeld(app)
  await app.dialog.evaluate(dialog => dialog.parentElement?.remove())
  await assertTimePasses(app)
})

chromiumTest('on a phone, a tap opens a sheet below the message, and closing it resumes', async (openPage, server) => {
  const phone = { viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true }
  const app = await openPage(phone, await createSession(server, SLOW_CLUSTER))
  await playElection(app)
  await app.page.touchscreen.tap(...(await findPointAhead(app)))
  await app.popover.getByText('Time is held').waitFor()
  await assertHeld(app)
  await app.eventually(async () => {
    const [sheet, main] = [await app.popover.boundingBox(), await app.page.getByRole('main').boundingBox()]
    const handle = await request(app, 3).boundingBox()
    assert.ok(
      sheet && main && Math.abs(sheet.y + sheet.height - main.y - main.height) < 1,
      'the sheet should be docked',
    )
    assert.ok(handle && handle.y + handle.height <= sheet.y, 'the message should stay visible')
  })
  await assertAccessible(app, 'the sheet of a message')
  await app.popover.getByRole('button', { name: 'Close' }).tap()
  await assertTimePasses(app)
})

chromiumTest('the newer of two merged messages can be delivered first', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/scenario/lost-entry`)
  const ring = app.page.locator('rp-cluster')
  await app.waitForStep()
  await app.sendCommand(1, 'set y 2')
  await app.chooseNodeAction(1, 'Send heartbeat')
  await ring.getByRole('button', { name: /^2 messages from N-1 to N-2/ }).click()
  await app.popover.getByRole('radio', { name: 'AppendEntries #2 N-1 → N-2, older' }).waitFor()
  await app.waitForText('2 moves used')
  await app.popover.getByRole('radio', { name: 'AppendEntries #2–3 N-1 → N-2, newer' }).check()
  await app.popover.getByText('It carries entries 2–3.').waitFor()
  await app.popover.getByRole('button', { name: 'Deliver' }).click()
  await app.page.getByRole('gridcell', { name: /^N-2, entry 3, term 1/ }).waitFor()
  /** @param {number} from @param {number} to */
  const deliver = (from, to) => ring.getByRole('button', { name: `from N-${from} to N-${to}, pending` }).click()
  await deliver(2, 1)
  await deliver(1, 2)
  await app.page.getByRole('gridcell', { name: /^N-2, entry 3, term 1/ }).waitFor({ state: 'detached' })
})
