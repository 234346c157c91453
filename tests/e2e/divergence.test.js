// Tests shared and stored runs whose replay differs from the recording. Such a run must still open and must report
// where and why it diverges.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { PHONE, assignFromCatalog, createClass } from './class-actions.js'
import { reloadAsDiverged } from './diverged-session.js'
import { readFrameText } from './frames.js'
import { chromiumTest, serverTest } from './harness.js'
import { addChecksum, encodeField, encodePayload, LINK_FORMAT } from './payload.js'
import { EMBED_PAGE } from './server.js'

/** @import { AppPage } from './app-page.js' */

/** The offset of the first event's check byte after a payload's checksum. It follows two one-byte numbers and a hash. */
const CHECK_BYTES_OFFSET = 2 + 8

/** Returns the bytes that follow the checksum of a payload. @param {string} payload */
function decodeBody(payload) {
  assert.equal(payload[0], LINK_FORMAT)
  return Buffer.from(payload.slice(1), 'base64url').subarray(4)
}

/**
 * Returns `payload` with the check byte of `event` altered, so that the replay appears to diverge at that event.
 * @param {string} payload
 * @param {number} event
 */
function corruptEventCheck(payload, event) {
  const body = decodeBody(payload)
  body[CHECK_BYTES_OFFSET + event - 1] ^= 1
  return addChecksum(body)
}

/**
 * Returns the payload of a run whose second action is impossible.
 * @param {string} recorded  The payload of a run that also starts with a timeout of N-1. It provides the digest.
 */
function truncatedPayload(recorded) {
  const body = decodeBody(recorded)
  const timeoutOfN1 = [8, 2, 1, 0]
  const deliverM99 = [1, 6, 0xc6, 0x01, 0]
  const fields = [encodeField(1, '1.0'), encodeField(6, Buffer.from([...timeoutOfN1, ...deliverM99]))]
  return encodePayload(fields, body.subarray(0, 1 + body[0]))
}

/**
 * Plays the first step of the open scenario and continues in the playground.
 * @param {AppPage} app
 * @returns {Promise<number>} the number of events so far
 */
async function openUnfinishedScenario(app) {
  await app.waitForStep()
  await app.openInPlayground()
  return (await app.position()).of
}

/** @param {AppPage} app */
const notice = app => app.page.locator('.notice')

/**
 * Waits until the cursor is at event `at`. It reads the slider, because narrow layouts hide the position text.
 * @param {AppPage} app
 * @param {number} at
 */
async function waitForSlider(app, at) {
  const slider = app.page.getByRole('slider', { name: 'Position in the run' })
  await app.eventually(async () =>
    assert.match((await slider.getAttribute('aria-valuetext')) ?? '', new RegExp(`^event ${at} of `)),
  )
}

chromiumTest(
  'a link whose replay diverges opens with a notice that links to the first differing event',
  async (openPage, server) => {
    const app = await openPage()
    await app.elect(1)
    const [address, payload] = (await app.share()).split('#/r/')
    for (const viewport of [
      { width: 1280, height: 800 },
      { width: 393, height: 659 },
    ]) {
      const other = await openPage({ viewport }, `${address}#/r/${corruptEventCheck(payload, 7)}`)
      await other.waitForText(/^The replay differs from the recorded run, starting/)
      await other.page
        .locator('.divergence-notice')
        .filter({ hasText: 'either the recording is corrupted or Raftplay has a bug' })
        .waitFor()
      await assertAccessible(other, `divergence notice at ${viewport.width} pixels`)
      const link = notice(other).getByRole('button', { name: 'event 7' })
      await link.focus()
      await other.page.keyboard.press('Enter')
      await waitForSlider(other, 7)
      await other.button('Close this notice').click()
      await notice(other).waitFor({ state: 'detached' })
      await other.page.keyboard.press('End')
      await other.chooseNodeAction(2, 'Crash')
      await other.waitForRole(2, 'down', 1)
      assert.equal(await notice(other).count(), 0, 'a dismissed notice should not reappear')
    }

    const truncated = await openPage({}, `${server.url}/#/r/${truncatedPayload(payload)}`)
    await truncated.waitForText(
      /^Action 2 \(deliver\) cannot be replayed, so the rest of the run is omitted: there is no message m99/,
    )
    await notice(truncated).getByRole('button', { name: 'Go to the end' }).click()
    await waitForSlider(truncated, 6)
  },
)

chromiumTest('an embedded run also shows the divergence notice', async (openPage, server) => {
  const app = await openPage()
  await app.elect(1)
  const payload = (await app.share()).split('#/r/')[1]
  const embed = await openPage(
    { viewport: { width: 640, height: 420 } },
    `${server.url}/${EMBED_PAGE}#${corruptEventCheck(payload, 9)}`,
  )
  await embed.waitForText(/^The replay differs from the recorded run, starting/)
  await assertAccessible(embed, 'divergence notice in an embed')
  await notice(embed).getByRole('button', { name: 'event 9' }).click()
  await waitForSlider(embed, 9)
  await embed.button('Close this notice').click()
  await notice(embed).waitFor({ state: 'detached' })
})

serverTest('a diverged session shows a notice on every branch and continues as a copy', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/new`)
  await app.elect(1)
  await app.page.keyboard.press('Home')
  await app.chooseNodeAction(3, 'Crash')
  await app.waitForText('Created a new branch')
  await reloadAsDiverged(app)
  await app.waitForText('Another branch differs from its recording. This session is now read-only.')

  await app.button(/^branch /).click()
  await app.page.getByText('≠ differs from the original').click()
  await notice(app).getByRole('button', { name: 'event 6', exact: true }).click()
  await waitForSlider(app, 6)
  await assertAccessible(app, 'notice of a diverged session')
  await app.button('Continue with a copy').press('Enter')
  await notice(app).waitFor({ state: 'detached' })
  await app.waitForRole(1, 'leader', 1)
  await app.chooseNodeAction(1, 'Crash')
  await app.waitForRole(1, 'down', 1)
})

serverTest('a lesson whose session diverged continues in a new session', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/scenario/failover`)
  await app.waitForStep()
  const { session } = await app.session()
  await reloadAsDiverged(app)
  await app.page.waitForFunction(old => history.state?.player && history.state.player.session !== old, session)
  await app.waitForStep()
  assert.equal(await notice(app).count(), 0)
})

serverTest('a class continues after the runs of its teacher and a student diverged', async (openPage, { url }) => {
  const teacher = await openPage({}, `${url}/#/class/new`)
  const code = await createClass(teacher)
  await teacher.waitForConnection()
  await reloadAsDiverged(teacher)
  await teacher.waitForText('You are presenting a read-only run.')
  await notice(teacher).getByRole('button', { name: 'Continue with a copy' }).click()
  await notice(teacher).waitFor({ state: 'detached' })
  await teacher.chooseNodeAction(1, 'Crash')
  await teacher.waitForText(/N-1 crashe/)
  await assignFromCatalog(teacher, 'elect-n2', '2999-01-01')

  const student = await openPage(PHONE, `${url}/#/c/${code}`)
  await student.page.getByLabel('Your nickname').fill('Ada')
  await student.button('Join').press('Enter')
  await student.waitForText(/N-1 crashe/)
  await student.button('Start Elect N-2').click()
  await student.waitForStep()
  await reloadAsDiverged(student)
  await student.waitForText('This session is now read-only.')
  await student.button('Start a new run').click()
  await notice(student).waitFor({ state: 'detached' })
  await student.waitForStep()
  await student.chooseNodeAction(2, 'Time out')
  await student.waitForText('1 move used')
})

serverTest(
  'an open page reloads all events after the behavior version of the server changes',
  async (openPage, server) => {
    /** @type {import('playwright-core').WebSocketRoute[]} */
    const sockets = []
    /** @type {Record<string, number>[]} */
    const reportedCounts = []
    let behaviorVersion = '1.0'
    const app = await openPage({}, `${server.url}/#/new`, async page => {
      await page.routeWebSocket(/\/live\b/, socket => {
        const upstream = socket.connectToServer()
        sockets.push(socket)
        socket.onMessage(message => {
          const frame = JSON.parse(String(message))
          if (frame.do === 'hello') reportedCounts.push(frame.have)
          upstream.send(message)
        })
        upstream.onMessage(message => {
          const frame = JSON.parse(readFrameText(message))
          socket.send(JSON.stringify(frame.type === 'welcome' ? { ...frame, behaviorVersion } : frame))
        })
      })
    })
    await app.elect(1)
    const events = await app.events()
    await sockets[0].close({ code: 4005 })
    await app.eventually(async () => assert.equal(reportedCounts.length, 2))
    assert.deepEqual(
      reportedCounts[1],
      { 1: events.length },
      'with the same version, the page should request only new events',
    )
    await app.button('Retry now').waitFor({ state: 'detached' })
    behaviorVersion = '1.1'
    await sockets[1].close({ code: 4005 })
    await app.eventually(async () => assert.equal(reportedCounts.length, 4))
    assert.deepEqual(reportedCounts[3], { 1: 0 })
    await app.eventually(async () => assert.deepEqual(await app.events(), events))
    await app.chooseNodeAction(1, 'Crash')
    await app.waitForRole(1, 'down', 1)
  },
)

serverTest('a page whose history the server has lost says so and reloads the run', async (openPage, server) => {
  /** @type {import('playwright-core').WebSocketRoute[]} */
  const sockets = []
  const app = await openPage({}, `${server.url}/#/scenario/failover`, async page => {
    await page.routeWebSocket(/\/live\b/, socket => {
      sockets.push(socket)
      socket.connectToServer()
    })
  })
  const of = await openUnfinishedScenario(app)
  await app.chooseNodeAction(3, 'Crash') // leaving the script creates a branch
  await app.waitForText('Created a new branch')
  sockets[0].send(JSON.stringify({ type: 'goodbye', message: 'the database lost changes' }))
  await sockets[0].close({ code: 4006 })
  await app.eventually(async () => assert.equal((await app.position()).of, of)) // the page is back on the first branch
  await app.waitForText('The database lost changes.')
})
