// Tests the essential journeys from beginning to end. These are the only browser tests that ./check runs without -all,
// so keep them few and short.

import assert from 'node:assert/strict'
import { chromiumTest, serverTest } from './harness.js'

const TO_2 = 'RequestVote from N-1 to N-2, pending'
const TO_3 = 'RequestVote from N-1 to N-3, pending'
const DELAYED = 'RequestVote from N-1 to N-2, delayed until released'
const VOTE = 'RequestVote reply from N-2 to N-1, pending'

chromiumTest('a candidate wins after one request is dropped and the other is delayed and delivered', async openPage => {
  const app = await openPage()
  await app.chooseNodeAction(1, 'Time out')
  await app.waitForPending(TO_2, TO_3)
  await app.chooseMessageAction(TO_2, 'Delay')
  await app.waitForPending(DELAYED, TO_3)
  await app.chooseMessageAction(TO_3, 'Drop')
  await app.waitForPending(DELAYED)
  await app.chooseMessageAction(DELAYED, 'Release')
  await app.chooseMessageAction(TO_2, 'Deliver')
  await app.waitForPending(VOTE)
  await app.waitForRole(1, 'candidate', 1)
  await app.messageHandle(VOTE).click()
  await app.waitForRole(1, 'leader', 1)
  await app.waitForRole(3, 'follower', 0)
})

chromiumTest('a second user opens a shared link, sees the same run and replaces its leader', async openPage => {
  const app = await openPage()
  await app.elect(1)
  await app.sendCommand(1, 'set x 1')
  await app.button('Deliver all').click()
  await app.waitForPending()
  const events = await app.events()

  const other = await openPage({}, await app.share())
  await other.waitForRole(1, 'leader', 1)
  await other.eventually(async () => assert.deepEqual(await other.events(), events))
  await other.chooseNodeAction(1, 'Crash')
  await other.elect(2)
  assert.deepEqual(await app.exportedEvents(), events, 'the original run should be unchanged')
})

serverTest('a run survives a reload, and the user can go back to its start', async openPage => {
  const app = await openPage()
  await app.elect(2)
  await app.page.reload()
  await app.waitForRole(2, 'leader', 1)
  await app.page.keyboard.press('Home')
  await app.waitForRole(2, 'follower', 0)
})

chromiumTest('a student on a phone reaches the first question of a lesson and answers it', async (openPage, server) => {
  const app = await openPage({ viewport: { width: 393, height: 659 } }, `${server.url}/#/scenario/one-node`)
  await app.advanceToChoices()
  await app.page.getByRole('radio').first().press(' ')
  await app.button('Check answer').click()
  await app.page.locator('.answer.explained').first().waitFor()
})
