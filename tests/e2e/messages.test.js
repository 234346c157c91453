// Tests the actions on a pending message, using the mouse, the keyboard and touch.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession, serverTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const TO_2 = 'RequestVote from N-1 to N-2, pending'
const TO_3 = 'RequestVote from N-1 to N-3, pending'
const REPLY = 'RequestVote reply from N-2 to N-1, pending'
const DELAYED = 'RequestVote from N-1 to N-2, delayed until released'
const DUPLICATE = 'copy of a RequestVote from N-1 to N-2, pending'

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
  'the mouse': (app, handle, item) => app.chooseMessageAction(handle, item),
  'a shortcut key': async (app, handle, _, letter) => {
    await app.messageHandle(handle).focus()
    await app.page.keyboard.press(letter)
  },
  'the Tab key': async (app, handle, item) => {
    await app.page.keyboard.press('Shift') // Only focus that follows a key press shows the actions.
    await app.messageHandle(handle).blur()
    await app.messageHandle(handle).focus()
    await app.popover.waitFor()
    const button = app.popover.getByRole('button', { name: item, exact: true })
    const isButton = await button.isVisible()
    await app.tabTo(isButton ? button : app.popover.getByRole('button', { name: 'More actions' }))
    await app.page.keyboard.press('Enter')
    if (isButton) return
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
    await act(app, TO_2, 'Delay', 'l')
    await app.waitForPending(DELAYED, TO_3)
    await app.button('Deliver all').click()
    await app.eventually(async () =>
      assert.ok((await app.pendingMessages()).includes(DELAYED), 'a delayed message should not be delivered'),
    )
    await app.waitForRole(1, 'leader', 1)
    await app.page.mouse.move(0, 0)
    await app.messageHandle(DELAYED).hover()
    await app.popover.getByText('This message is held until you act on it.').waitFor()
    await app.page.keyboard.press('Escape')
    await act(app, DELAYED, 'Release', 'l')
    await app.messageHandle(TO_2).waitFor()
  })

  chromiumTest(`inspect a message with ${method}`, async openPage => {
    const app = await openPage()
    await startElection(app)
    await act(app, TO_2, 'Inspect', 'i')
    const panel = app.inspector
    await panel.getByRole('heading', { name: 'Fields of RequestVote' }).waitFor()
    assert.match(await panel.innerText(), /candidateId\s+N-1\s+lastLogIndex\s+0\s+lastLogTerm\s+0/)
    await panel.getByRole('button', { name: /^Created/ }).waitFor()
  })
}

chromiumTest('clicking a pending message delivers it', async openPage => {
  const app = await openPage()
  await startElection(app)
  await app.messageHandle(TO_2).click()
  await app.waitForPending(REPLY, TO_3)
})

chromiumTest('a message can be delayed for a fixed time, and typing replaces the suggested time', async openPage => {
  const app = await openPage()
  await startElection(app)
  await app.chooseMessageAction(TO_2, 'Delay for a fixed time…')
  await app.dialog.waitFor()
  await app.page.keyboard.type('700')
  assert.equal(await app.dialog.getByLabel('Delay (simulated ms)').inputValue(), '700')
  await app.page.keyboard.press('Enter')
  await app.eventually(async () => assert.match(JSON.stringify((await app.events()).at(-1)), /"delay".*"due",7\d\d/))
})

/** Asserts that the popover is inside the window and covers no pending message. @param {AppPage} app */
async function assertCoversNoMessage(app) {
  const covered = await app.popover.evaluate(popover => {
    const box = popover.getBoundingClientRect()
    if (box.left < 0 || box.top < 0 || box.right > innerWidth || box.bottom > innerHeight) return ['the window’s edge']
    return [...document.querySelectorAll('[data-pending-message]')]
      .filter(button => {
        const { left, top, right, bottom } = button.getBoundingClientRect()
        return left < box.right && right > box.left && top < box.bottom && bottom > box.top
      })
      .map(button => button.ariaLabel ?? button.textContent)
  })
  assert.deepEqual(covered, [])
}

chromiumTest('the actions cover no message, in the diagram or in the ring', async (openPage, server) => {
  const address = await createSession(server, { config: { nodes: 5 } })
  const app = await openPage({ viewport: { width: 1366, height: 657 } }, address)
  await app.chooseNodeAction(2, 'Time out')
  await app.chooseNodeAction(4, 'Time out')
  await app.eventually(async () => assert.equal((await app.pendingMessages()).length, 8))
  await app.page.locator('rp-cluster [data-pending-message]').first().waitFor()
  for (const button of await app.page.locator('[data-pending-message]').all()) {
    await button.hover()
    await button.and(app.page.locator('[aria-describedby]')).waitFor()
    await assertCoversNoMessage(app)
    await app.page.keyboard.press('Escape')
    await app.popover.waitFor({ state: 'hidden' })
  }
})

chromiumTest('the actions stay while the pointer moves to them, and close when it leaves', async openPage => {
  const app = await openPage({}, undefined, page => page.clock.install())
  await startElection(app)
  const { clock, mouse } = app.page
  const from = await app.messageHandle(TO_3).boundingBox()
  assert.ok(from)
  await clock.pauseAt(Date.now() + 60_000)
  await mouse.move(from.x + from.width / 2, from.y + from.height / 2)
  await clock.runFor(90)
  assert.equal(await app.popover.isVisible(), false)
  await clock.runFor(20)
  await app.popover.getByText('It asks for a vote in term 1, which N-3 would grant.').waitFor()
  const to = await app.popover.boundingBox()
  assert.ok(to)
  const [x, y] = [from.x + from.width / 2, from.y + from.height / 2]
  const [dx, dy] = [to.x + to.width / 2 - x, to.y + to.height / 2 - y]
  for (let moved = 4; moved < 60; moved += 4) {
    await mouse.move(x + (dx * moved) / Math.hypot(dx, dy), y + (dy * moved) / Math.hypot(dx, dy))
    await clock.runFor(200)
    assert.ok(await app.popover.isVisible(), `the actions should stay open after ${moved} pixels`)
  }
  await mouse.move(5, 5)
  await clock.runFor(400)
  assert.equal(await app.popover.isVisible(), false)
})

chromiumTest('the actions follow their message in the tab order, and close when it is gone', async openPage => {
  const app = await openPage()
  await startElection(app)
  const handle = app.messageHandle(TO_2)
  await app.nodeHeader(1).press('ArrowDown')
  await app.popover.getByText('RequestVote from N-1 to N-2').waitFor()
  await assertAccessible(app, 'message actions')
  await app.page.keyboard.press('Tab')
  assert.ok(await app.isFocused(app.popover.getByRole('button', { name: 'Deliver' })))
  await app.page.keyboard.press('Shift+Tab')
  assert.ok(await app.isFocused(handle))
  for (let presses = 0; presses < 5; presses++) await app.page.keyboard.press('Tab')
  assert.equal(await app.isFocused(handle), false, 'Tab should leave the actions')
  await handle.press('Shift+F10')
  await app.popover.getByRole('button', { name: 'More actions' }).click()
  await app.menuItem('Duplicate').waitFor()
  const other = await app.openSecondTab()
  await other.messageHandle(TO_2).click()
  await app.menuItem('Duplicate').waitFor({ state: 'hidden' })
  await app.popover.getByText('RequestVote from N-1 to N-2').waitFor({ state: 'hidden' })
})

chromiumTest('a tap shows the actions instead of delivering', async openPage => {
  const app = await openPage({ viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true })
  await startElection(app)
  await app.messageHandle(TO_2).tap()
  await app.popover.getByText('RequestVote from N-1 to N-2').waitFor()
  await assertCoversNoMessage(app)
  await app.popover.getByRole('button', { name: 'Drop' }).tap()
  await app.waitForPending(TO_3)
})

serverTest('a viewer of a read-only session cannot act on a message or a node', async openPage => {
  const owner = await openPage()
  await startElection(owner)
  const app = await openPage({}, await owner.share('Watch live'))
  await app.messageHandle(TO_2).click({ button: 'right', force: true })
  for (const name of ['Deliver', 'Delay', 'Drop'])
    await app.popover.getByRole('button', { name, disabled: true }).waitFor()
  await app.nodeHeader(1).click()
  await app.popover.getByRole('button', { name: 'Crash', disabled: true }).waitFor()
})

chromiumTest('a challenge offers only the actions that it allows', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/scenario/elect-n2`)
  await app.waitForText(/^Your turn/)
  await app.nodeButton(2).click()
  assert.deepEqual(await app.popover.getByRole('button').allInnerTexts(), ['Time out', ''])
  await app.popover.getByRole('button', { name: 'Time out' }).click()
  await app.page.locator('[data-pending-message]').first().hover()
  await app.popover.getByText(/^RequestVote from N-2/).waitFor()
  assert.deepEqual(await app.popover.getByRole('button').allInnerTexts(), ['Deliver', ''])
  await app.popover.getByRole('button', { name: 'More actions' }).click()
  await app.menuItem('Inspect').waitFor()
  assert.equal(await app.menuItem('Drop').count(), 0)
  await app.menuItem('Inspect').click()
  await app.popover.getByText('lastLogTerm').waitFor()
  await assertAccessible(app, 'inspector in the popover')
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
  const app = await openPage({ viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true })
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
  await app.dialog.getByLabel('Wait for me to deliver').selectOption('The response')
  await app.dialog.getByRole('button', { name: 'Send', exact: true }).click()
  const response = app.diagram.getByRole('button', { name: /^client response from N-2 to client/ })
  await response.waitFor()
  await response.click({ button: 'right' })
  await app.popover.getByRole('button', { name: 'More actions' }).click()
  const duplicate = app.menuItem('Duplicate')
  assert.equal(await duplicate.getAttribute('aria-disabled'), 'true')
  assert.equal(await duplicate.getAttribute('aria-description'), 'responses to clients cannot be duplicated')
  await app.page.keyboard.press('Escape')
  await app.page.keyboard.press('Escape')
  const { of } = await app.position()
  await response.focus()
  await app.page.keyboard.press('u')
  await app.waitForAlert(/is a response to a client, which cannot be duplicated\.$/)
  assert.equal((await app.position()).of, of)
})

chromiumTest('the actions repeat the label of the arrow, and leave the past events visible', async openPage => {
  const app = await openPage({ viewport: { width: 1366, height: 657 } })
  await startElection(app)
  await app.messageHandle(TO_2).click()
  await app.messageHandle(TO_3).click()
  await app.messageHandle(REPLY).click({ button: 'right' })
  await app.popover.getByText('Vote granted from N-2 to N-1').waitFor()
  await app.eventually(async () => {
    const [popover, now] = [await app.popover.boundingBox(), await app.page.locator('.diagram-now').boundingBox()]
    assert.ok(popover && now && popover.y >= now.y + now.height)
  })
})
