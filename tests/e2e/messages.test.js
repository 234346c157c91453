// Tests the actions on a pending message, using the mouse, the keyboard and touch.

import assert from 'node:assert/strict'
import { chromiumTest } from './harness.js'

/** @typedef {import('./app-page.js').AppPage} AppPage */

const TO_2 = 'vote request from N-1 to N-2, pending'
const TO_3 = 'vote request from N-1 to N-3, pending'
const REPLY = 'vote reply from N-2 to N-1, pending'
const DELAYED = 'vote request from N-1 to N-2, delayed'
const DUPLICATE = 'copy of a vote request from N-1 to N-2, pending'

/** @param {AppPage} app */
async function startElection(app) {
  await app.chooseNodeAction(1, 'Time out')
  await app.waitForPending(TO_2, TO_3)
}

/**
 * The ways to apply an action to a pending message, keyed by input method.
 * @type {Record<string, (app: AppPage, handle: string, item: string, letter: string) => Promise<void>>}
 */
const INPUT_METHODS = {
  'the mouse': async (app, handle, item) => {
    await app.messageHandle(handle).click({ button: 'right' })
    await app.page.getByRole('menu', { name: handle }).waitFor()
    await app.menuItem(item).click()
  },
  'a shortcut key': async (app, handle, _, letter) => {
    await app.messageHandle(handle).focus()
    await app.page.keyboard.press(letter)
  },
  'the menu key': async (app, handle, item) => {
    await app.messageHandle(handle).focus()
    await app.page.keyboard.press('Shift+F10')
    await app.menuItem(item).waitFor()
    while (!(await app.isFocused(app.menuItem(item)))) await app.page.keyboard.press('ArrowDown')
    await app.page.keyboard.press('Enter')
  },
}

for (const [method, act] of Object.entries(INPUT_METHODS)) {
  chromiumTest(`deliver, drop and duplicate a message with ${method}`, async openPage => {
    const app = await openPage()
    await startElection(app)
    await act(app, TO_2, 'Duplicate', 'u')
    await app.waitForPending(TO_2, DUPLICATE, TO_3)
    await act(app, TO_2, 'Deliver', 'd')
    await app.waitForPending(REPLY, DUPLICATE, TO_3)
    await act(app, TO_3, 'Drop', 'x')
    await app.waitForPending(REPLY, DUPLICATE)
  })

  chromiumTest(`delay a message with ${method}, and release it`, async openPage => {
    const app = await openPage()
    await startElection(app)
    await act(app, TO_2, 'Delay…', 'l')
    await app.dialog.getByLabel('Until I release it').check()
    await app.dialog.getByRole('button', { name: 'Delay', exact: true }).click()
    await app.waitForPending(DELAYED, TO_3)
    await app.button('Deliver all').click()
    await app.eventually(async () =>
      assert.ok((await app.pendingMessages()).includes(DELAYED), 'a delayed message should not be delivered'),
    )
    await app.waitForRole(1, 'leader', 1)
    await app.messageHandle(DELAYED).click({ button: 'right' })
    await app.menuItem('Release').click()
    await app.messageHandle(TO_2).waitFor()
  })

  chromiumTest(`inspect a message with ${method}`, async openPage => {
    const app = await openPage()
    await startElection(app)
    await act(app, TO_2, 'Inspect', 'i')
    const panel = app.page.getByRole('tabpanel', { name: 'Message' })
    await panel.getByRole('heading', { name: 'RequestVote' }).waitFor()
    assert.match(await panel.innerText(), /candidateId\s+N-1\s+lastLogIndex\s+0\s+lastLogTerm\s+0/)
    await panel.getByRole('button', { name: /^created at event/ }).waitFor()
  })
}

chromiumTest('clicking a pending message delivers it', async openPage => {
  const app = await openPage()
  await startElection(app)
  await app.messageHandle(TO_2).click()
  await app.waitForPending(REPLY, TO_3)
})

/** Elects N-1 and queues two heartbeats for N-2. @param {import('./app-page.js').AppPage} app */
async function queueTwoHeartbeats(app) {
  await app.elect(1)
  const handles = app.messageHandle('heartbeat from N-1 to N-2, pending')
  for (const count of [1, 2]) {
    await app.chooseNodeAction(1, 'Send heartbeat')
    await app.eventually(async () => assert.equal(await handles.count(), count))
  }
  /** Returns the IDs of the two messages, from top to bottom. */
  const inOrder = () => Promise.all([0, 1].map(i => handles.nth(i).getAttribute('data-message')))
  return { handles, inOrder }
}

chromiumTest('dragging a message below another reorders them', async openPage => {
  const app = await openPage()
  const { handles, inOrder } = await queueTwoHeartbeats(app)
  const [first, second] = await inOrder()
  const from = await handles.nth(0).boundingBox()
  const to = await handles.nth(1).boundingBox()
  assert.ok(from && to)
  await app.page.mouse.move(from.x + from.width / 2, from.y + from.height / 2)
  await app.page.mouse.down()
  await app.page.mouse.move(to.x + to.width / 2, to.y + to.height, { steps: 6 })
  await app.page.mouse.up()
  await app.eventually(async () => assert.deepEqual(await inOrder(), [second, first]))
})

chromiumTest('dragging by touch also reorders messages', async openPage => {
  const app = await openPage({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  const { handles, inOrder } = await queueTwoHeartbeats(app)
  const [first, second] = await inOrder()
  const from = await handles.nth(0).boundingBox()
  const to = await handles.nth(1).boundingBox()
  assert.ok(from && to)
  const touch = await app.page.context().newCDPSession(app.page)
  const x = from.x + from.width / 2
  const top = from.y + from.height / 2
  await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y: top }] })
  for (const fraction of [0.25, 0.5, 0.75, 1]) {
    await touch.send('Input.dispatchTouchEvent', {
      type: 'touchMove',
      touchPoints: [{ x, y: top + (to.y + to.height - top) * fraction }],
    })
  }
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await app.eventually(async () => assert.deepEqual(await inOrder(), [second, first]))
})

chromiumTest('Alt+ArrowDown moves a message behind the next one in its queue', async openPage => {
  const app = await openPage()
  const { handles, inOrder } = await queueTwoHeartbeats(app)
  const [first, second] = await inOrder()
  await handles.nth(0).press('Alt+ArrowDown')
  await app.eventually(async () => assert.deepEqual(await inOrder(), [second, first]))
})

chromiumTest('a disabled message action shows its reason and has no effect', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.chooseNodeAction(2, 'Send a command…')
  await app.dialog.getByLabel('Response').check()
  await app.dialog.getByRole('button', { name: 'Send', exact: true }).click()
  const response = app.diagram.getByRole('button', { name: /^client response from N-2 to client/ })
  await response.waitFor()
  await response.click({ button: 'right' })
  const duplicate = app.menuItem('Duplicate')
  assert.equal(await duplicate.getAttribute('aria-disabled'), 'true')
  assert.equal(await duplicate.getAttribute('aria-description'), 'responses to clients cannot be duplicated')
  await app.page.keyboard.press('Escape')
  const { of } = await app.position()
  await response.focus()
  await app.page.keyboard.press('u')
  await app.waitForAlert(/is a response to a client, which cannot be duplicated$/)
  assert.equal((await app.position()).of, of)
})
