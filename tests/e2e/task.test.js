// Tests a lesson's task in the player and in a presentation.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession } from './harness.js'
import { performByPointer } from './task-pointer.js'

/** @import { AppPage } from './app-page.js' */

const SOURCE = `title: Lost messages
steps: [{timeout: N-1}, drain, {heartbeat: N-1}, drain]
sections:
  - {title: Before, text: N-1 leads., steps: [{expect: {leaders: N-1}}]}
  - title: Lose a message
    text: N-1 has appended \`set x 2\` to its log and sent it to both followers.
    steps:
      - request: {node: N-1, command: set x 2}
      - task:
          goal: Commit the entry without N-3.
          conditions:
            - description: Only N-1 and N-2 store the entry
              expect: {log: {N-2: [1 no-op, 1 set x 2], N-3: [1 no-op]}}
              successMessage: Two of three nodes store it.
            - description: N-1 commits the entry
              expect: {commit: {N-1: 2}}
          hints:
            - Who else could store it?
            - N-1 counts only what it has heard.
          mistakes:
            - expect: {log: {N-3: [1, 1]}}
              text: N-3 has the entry too.
              steps: [deliver: {to: N-3}]
          allowed: {drop: 1, deliver: any}
          solution: [{drop: {to: N-3}}, {deliver: {to: N-2}}, {deliver: {to: N-1}}]
  - title: Afterward
    steps: [{expect: {pending: 0}}]
`

/** @param {AppPage} app */
const card = app => app.page.getByRole('region', { name: 'Task' })
/** Waits until the card's feedback is exactly `text`. @param {AppPage} app @param {string} text */
const waitForFeedback = (app, text) =>
  app.eventually(async () => assert.equal((await card(app).locator('.task-feedback').textContent())?.trim(), text))
/** @param {AppPage} app @param {string} name */
const message = (app, name) => app.page.locator('rp-cluster').getByRole('button', { name })
/** @param {AppPage} app @param {string} name @param {string} action */
async function act(app, name, action) {
  await message(app, name).click()
  await app.popover.getByRole('button', { name: action }).click()
}

/** Opens a scenario in the player, at its first task. @param {AppPage} app */
async function goToTask(app) {
  await app.button('Back to the lesson').click()
  await app.waitForStep()
  for (await app.skipCaptions(); !(await card(app).isVisible()); await app.skipCaptions()) await app.leaveStep()
}

chromiumTest(
  'a task offers only its actions, checks them, and survives Undo, a reload and Back',
  async (openPage, server) => {
    const app = await openPage({}, await createSession(server, { source: SOURCE }))
    await goToTask(app)
    await app.waitForText('Select a message, then deliver it or drop it (only once).')
    assert.doesNotMatch(await card(app).innerText(), /Who else|store the entry/)
    assert.equal(await app.primaryButton.isDisabled(), true)
    await app.nodeButton(2).press('c')
    await app.waitForAlert(/not allowed in this task/)
    const keyboardHelp = card(app).getByText('Shift with an arrow key reaches the messages')
    assert.equal(await keyboardHelp.evaluate(help => getComputedStyle(help).opacity), '1')
    await message(app, 'from N-1 to N-2').press('Enter')
    assert.deepEqual(await app.popover.getByRole('button').allTextContents(), ['Deliver', 'Drop'])
    await assertAccessible(app, 'a task')
    await app.popover.getByRole('button', { name: 'Drop' }).press('Enter')
    await waitForFeedback(app, 'The goal can no longer be reached. Undo to try again.')
    await act(app, 'from N-1 to N-3', 'Deliver')
    await waitForFeedback(app, 'Not yet. N-3 has the entry too. Undo to try again.')
    await app.button('Undo').dblclick({ delay: 50 }) // The first click undoes both moves, and turns the button into Back.
    await app.waitForText('2 moves were undone')
    await waitForFeedback(app, '')

    await app.button('Get a hint').click()
    await waitForFeedback(app, 'Hint 1 of 2. Who else could store it?')
    await act(app, 'from N-1 to N-3', 'Deliver')
    await waitForFeedback(app, 'Not yet. N-3 has the entry too. Undo to try again.')
    await app.page.reload()
    await waitForFeedback(app, 'Not yet. N-3 has the entry too. Undo to try again.')
    await app.button('Undo').click()
    await act(app, 'from N-1 to N-2', 'Deliver')
    await waitForFeedback(app, 'Two of three nodes store it.')
    assert.equal(await card(app).locator('.icon-check').count(), 0)
    await app.button('Get a hint').click()
    await waitForFeedback(app, 'Hint 2 of 2. N-1 counts only what it has heard.')
    await app.button('Show me').waitFor()
    await message(app, 'from N-2 to N-1').press('Enter')
    await app.popover.getByRole('button', { name: 'Deliver' }).press('Enter')
    await card(app).getByText('Done').waitFor()
    await app.page.locator('.player-actions .primary:focus').waitFor()
    assert.equal(await app.popover.isVisible(), false)
    await app.page.keyboard.press('Enter') // The solution differs from the lesson's only in a message that is still in flight.
    await app.page.getByRole('heading', { name: 'Afterward' }).waitFor()
    await message(app, 'to N-3').waitFor({ state: 'detached' })

    await app.button('Back').click()
    await app.button('Start over').click()
    await act(app, 'from N-1 to N-2', 'Drop')
    await app.waitForText('The goal can no longer be reached.')
    await app.leaveStep() // "Show me" leads out of the dead end.
    await app.page.getByRole('heading', { name: 'Afterward' }).waitFor()
  },
)

chromiumTest('a presenter can act in a task or play its solution', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source: SOURCE }))
  await goToTask(app)
  await app.page.keyboard.press('p')
  await app.page.locator('rp-presentation').getByText('and sent it to both followers.').waitFor()
  await act(app, 'from N-1 to N-3', 'Deliver')
  await waitForFeedback(app, 'Not yet. N-3 has the entry too. Undo to try again.')
  await app.button('Undo').click()
  await app.button('Get a hint').click()
  await waitForFeedback(app, 'Hint 1 of 2. Who else could store it?')
  await act(app, 'from N-1 to N-2', 'Deliver')
  await card(app).getByText('Two of three nodes store it.').waitFor()
  await assertAccessible(app, 'a presented task')
  await app.button('Next').click()
  await card(app).waitFor({ state: 'detached' })
  await message(app, 'from N-1 to N-3').waitFor({ state: 'detached' })
})

chromiumTest('a task has a control for actions that otherwise only scripts use', async (openPage, server) => {
  const source = `title: Campaign
steps:
  - task:
      goal: Elect N-2.
      conditions: [{description: N-2 leads, expect: {leaders: N-2}}]
      allowed: {campaign: 1, drain: 1}
      solution: [{campaign: N-2}, drain]
`
  const app = await openPage({}, await createSession(server, { source }))
  await goToTask(app)
  await app.chooseNodeAction(2, 'Start an election')
  await message(app, 'from N-2 to N-1').waitFor()
  await card(app).getByRole('button', { name: 'Deliver all' }).click()
  await card(app).getByText('Done').waitFor()
})

/** A task that needs both dialogs. Its goal does not hold while any message is held. */
const STALE_READ = `title: A stale read
rules: {readIndex: true, confirmsReads: false}
clients: 2
steps: [{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}, drain]
sections:
  - title: Read it
    steps:
      - task:
          goal: Make a client read an outdated value.
          conditions: [{description: The read is stale, expect: {responses: {C-2: result x = 1}, leaders: at least 2, pending: 0}}]
          allowed: {partition: any, timeout: any, request: any, drain: any}
          solution:
            - partition: [[N-1], [N-2, N-3]]
            - timeout: N-2
            - drain
            - request: {node: N-2, command: set x 2}
            - drain
            - request: {node: N-1, client: C-2, command: get x}
          mistakes:
            - expect: {responses: {C-2: result x = 1}, leaders: one}
              text: That read was correct.
              steps: [request: {node: N-1, client: C-2, command: get x}]
      - expect: {violations: Linearizability}
`

chromiumTest('the dialogs of a task follow its solution without giving it away', async (openPage, server) => {
  const app = await openPage({ hasTouch: true }, await createSession(server, { source: STALE_READ }))
  const { dialog } = app
  /** @param {Parameters<typeof performByPointer>[1]} action */
  const perform = async action => {
    await performByPointer(app, action, { touch: true, clickDelivers: false })
    await app.waitForStep()
  }
  await goToTask(app)
  await app.page.setViewportSize({ width: 393, height: 659 })
  await app.waitForText('Tap a node, then time it out or send it a command.')
  assert.equal(await app.button('Deliver all').isDisabled(), true)

  await app.nodeButton(1).tap()
  await app.popover.getByRole('button', { name: 'Send a command…' }).tap()
  await dialog.getByRole('heading', { name: 'Send a command to N-1' }).waitFor()
  assert.deepEqual(await dialog.getByRole('group').getByRole('button').allTextContents(), ['get x', 'set x 2'])
  assert.equal(await dialog.getByRole('combobox').count(), 0)
  await dialog.getByRole('button', { name: 'get x' }).press('Enter')
  await app.page.keyboard.press('Enter')
  await waitForFeedback(app, 'Not yet. That read was correct.')
  await app.button('Start over').tap()
  await waitForFeedback(app, '')

  await app.button('Partition').tap()
  await dialog.waitFor()
  assert.equal(await dialog.getByRole('radio', { name: 'in group A', checked: true }).count(), 3)
  assert.equal(await dialog.locator('.muted', { hasText: 'Move a node to another group' }).count(), 1)
  await dialog.getByRole('radio', { name: 'N-1 in group B' }).tap()
  await dialog.getByRole('radio', { name: 'N-1 in group A' }).tap()
  await dialog.locator('.warn', { hasText: 'Move a node to another group' }).waitFor()
  await assertAccessible(app, 'the partition dialog of a task')
  await app.page.keyboard.press('Escape')
  await perform({ do: 'partition', groups: [[1], [2, 3]] })
  await perform({ do: 'timeout', node: 2 })
  await perform({ do: 'run' })
  await perform({ do: 'request', node: 2, command: 'set x 2' })
  await perform({ do: 'run' })
  await perform({ do: 'request', node: 1, command: 'get x' })
  await waitForFeedback(app, 'The read is stale.')
})

chromiumTest(
  'a task says why “Deliver all” skips a message, and names its move by the outcome',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/scenario/client-asks-again`)
    await app.waitForText('“Deliver all” skips held messages')
    await app.waitForStep()
    await act(app, 'to N-1', 'Deliver')
    await app.page.getByText('“Deliver all” skips held messages').waitFor({ state: 'detached' })
    await app.button('Deliver all').click()
    await app.page.getByRole('list', { name: 'Your moves' }).getByText('Entry 2 commits').waitFor()
  },
)

chromiumTest('a node’s actions do not cover the text of a challenge', async (openPage, server) => {
  const app = await openPage({ viewport: { width: 1366, height: 657 } }, `${server.url}/#/scenario/elect-n2`)
  await app.waitForText('Your turn.')
  await app.nodeButton(1).click()
  await app.popover.getByRole('button', { name: 'Time out' }).hover()
  const [popover, text] = [await app.popover.boundingBox(), await app.page.locator('.player-text').boundingBox()]
  assert.ok(popover && text && popover.x >= text.x + text.width, JSON.stringify({ popover, text }))
})

chromiumTest('a phone shows every command in the log of the first lesson', async (openPage, server) => {
  const app = await openPage({ viewport: { width: 393, height: 659 } }, `${server.url}/#/scenario/one-node`)
  const heading = app.page.getByRole('heading', { name: 'The node restarts' })
  for (await app.waitForStep(); !(await heading.isVisible());) await app.leaveStep()
  for (const command of ['set x 1', 'add x 2', 'set x 5', 'add x 10'])
    await app.page.locator('rp-logs').getByText(command, { exact: true }).waitFor()
})
