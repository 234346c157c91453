// Tests writing a lesson with the editor's forms alone, as docs/writing-lessons.md describes.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest } from './harness.js'
import { ScenarioEditor, runVerify } from './scenario-editor.js'
import { ON_SITE } from './server.js'

/** Matches braces, brackets and the keys that a lesson's file would show. */
const YAML_SYNTAX =
  /[{}[\]]|\b(timeout|deliver|drop|crash|expect|question|task|prompt|goal|steps|roles|node): |\bdrain\b/

/** Checks the text of the page and of its visible fields. @param {import('./app-page.js').AppPage} app @param {string} view */
async function assertNoYaml(app, view) {
  const text = await app.page.evaluate(() => {
    const fields = [...document.querySelectorAll('input, textarea')].filter(field => field.checkVisibility())
    return [document.body.innerText, ...fields.map(field => /** @type {HTMLInputElement} */ (field).value)].join('\n')
  })
  assert.doesNotMatch(text, YAML_SYNTAX, view)
  await assertAccessible(app, view)
}

chromiumTest('a lesson with questions, a task and a challenge is written without YAML', async (openPage, server) => {
  const app = await openPage({ viewport: { width: 1366, height: 657 } }, `${server.url}/#/class/new`)
  const editor = new ScenarioEditor(app)
  const selectStep = (/** @type {string} */ text) => editor.steps.filter({ hasText: text }).first().click()
  const fill = async (/** @type {Record<string, string>} */ fields) => {
    for (const [name, text] of Object.entries(fields))
      await app.page.getByRole('textbox', { name, exact: true }).fill(text)
  }
  // The editor's read-only preview shows the same nodes until the recorder replaces it.
  const startRecording = async (/** @type {import('playwright-core').Locator} */ button) => {
    await button.click()
    await app.button('Finish recording').waitFor()
  }
  const deliverAll = async () => {
    await app.button('Deliver all').click()
    await app.waitForPending()
  }

  await app.button('Record a new lesson').click()
  await app.chooseNodeAction(1, 'Time out')
  await app.waitForRole(1, 'candidate', 1)
  await deliverAll()
  await app.button('Finish recording').click()
  await app.eventually(async () => assert.ok(await app.isFocused(editor.field('Section 1'))))
  await fill({ 'Section 1': 'An election', 'Text of section 1': 'N-1 asks for votes.', Title: 'Who leads?' })

  await selectStep('election timer')
  await editor.addButton('Question').click()
  await fill({ Question: 'How many votes does N-1 need?', 'Choice 1': 'One', 'Choice 2': 'Two' })
  await app.button('Save').click()
  await app.waitForText('Mark the correct choice.')
  assert.equal(
    await app.page.locator('textarea[aria-invalid=true]').count(),
    2,
    'the missing feedback should be marked',
  )
  await assertNoYaml(app, 'question with errors')
  await fill({ 'Feedback for choice 1': 'It has that one already.', 'Feedback for choice 2': 'Two are a majority.' })
  await editor.field('Choice 2 is correct').check()
  await editor.saveForm()

  await app.button('Add section after “An election”').click()
  await fill({ 'Section 2': 'A crash' })
  await startRecording(editor.addButton('Record steps', 'at the end of “A crash”'))
  await app.waitForRole(1, 'leader', 1)
  await app.chooseNodeAction(1, 'Crash')
  await app.chooseNodeAction(2, 'Time out')
  await app.waitForRole(2, 'candidate', 2)
  await assertNoYaml(app, 'recording')
  await app.button('Finish recording').click()

  await editor.addButton('Question').click()
  await editor.menu('Kind of answer').selectOption('Pick a message')
  await editor.menu('Correct message').selectOption('RequestVote (N-2 → N-3)')
  await fill({
    Question: 'Which request can win a vote?',
    'Feedback for the correct answer': 'N-3 is running.',
    'Feedback for any other answer': 'N-1 is down.',
  })
  await assertNoYaml(app, 'message question')
  await editor.saveForm()

  await editor.addButton('Task').click()
  await app.button('Add a hint').click()
  await fill({ Goal: 'Get N-2 elected.', 'Hint 1': 'Deliver the messages.' })
  await editor.menu('What must hold').selectOption('… is the leader')
  await editor.menu('Node').selectOption('N-3')
  await startRecording(app.button('Record the solution'))
  await app.waitForRole(2, 'candidate', 2)
  await deliverAll()
  await app.button('Finish recording').click()
  await app.button('Save').click()
  await app.waitForText('The solution does not meet the condition “N-3 is the leader”.')
  await assertNoYaml(app, 'wrong solution')
  await editor.menu('Node').selectOption('N-2')

  await app.button('Add a mistake').click()
  const mistake = app.page.getByRole('group', { name: 'Mistake 1' })
  await mistake.getByLabel('What must hold').selectOption('… is down')
  await mistake.getByLabel('Node', { exact: true }).selectOption('A')
  await mistake.getByRole('button', { name: 'Add a sentence' }).click()
  await mistake.getByLabel('And (2)').selectOption('… is in term …')
  await mistake.getByLabel('Node', { exact: true }).last().selectOption('A')
  await mistake.getByLabel('Term', { exact: true }).fill('7')
  await fill({ Feedback: 'A crashed candidate cannot win.' })
  await startRecording(app.button('Record mistake 1'))
  await app.waitForRole(2, 'candidate', 2)
  await app.chooseNodeAction(2, 'Crash')
  await app
    .button(/^N-2, down/)
    .first()
    .waitFor()
  await app.button('Finish recording').click()
  await app.button('Save').click()
  await app.waitForText('The last recorded move of a mistake does not make its sentences true.')
  await assertNoYaml(app, 'wrong mistake')
  await mistake.getByLabel('Term', { exact: true }).fill('2')
  await editor.saveForm()

  await app.button('Add a challenge').click()
  await fill({ Goal: 'Make N-3 the leader.' })
  await editor.menu('What must hold').selectOption('… is the leader')
  await editor.menu('Node').selectOption('N-3')
  await startRecording(app.button('Record the solution'))
  await app.chooseNodeAction(3, 'Time out')
  await app.waitForRole(3, 'candidate', 3)
  await deliverAll()
  await app.button('Finish recording').click()
  await app.waitForText('The limit for three stars is 2 moves, the length of your solution.')
  await assertNoYaml(app, 'challenge')
  await editor.saveForm()

  await selectStep('How many votes')
  await app.button('Edit').click()
  await fill({ 'Choice 2': 'Two: a majority' })
  await editor.saveForm()
  await selectStep('Which request')
  await app.button('Move up').click()
  await app.button(/^A crash, step 2 The node or message marked as correct does not exist/).waitFor()
  await assertNoYaml(app, 'misplaced question')
  await app.button('Undo').click()
  await editor.waitForStatus(/^\d+ events$/)
  await assertNoYaml(app, 'outline')

  const { name, text } = await editor.download('Download')
  const { status, output } = await runVerify(name, text)
  assert.equal(status, 0, output)
  assert.doesNotMatch(output, /warning/i)

  const ringButton = (/** @type {string|RegExp} */ name) => app.page.locator('rp-cluster').getByRole('button', { name })
  await app.button('Try as a student').click()
  await app.page.getByRole('radio', { name: 'Two: a majority' }).check()
  await app.button('Check answer').click()
  await app.waitForText('Two are a majority.')
  await continueUntil(app, 'Which request can win a vote?')
  await ringButton('from N-2 to N-3').click()
  await app.button('Check answer').click()
  await app.waitForText('N-3 is running.')
  await continueUntil(app, 'Get N-2 elected.')
  await app.button('Get a hint').click()
  await app.waitForText('Deliver the messages.')
  await ringButton(/^N-2, candidate/).click()
  await app.popover.getByRole('button', { name: 'Crash' }).click()
  await app.waitForText('A crashed candidate cannot win.')
  await app.button('Undo').click()
  await app.button('Deliver all').click()
  await app.page.getByRole('region', { name: 'Task' }).getByText('Done').waitFor()
  await continueUntil(app, 'Make N-3 the leader.')
  await ringButton(/^N-3, follower/).click()
  await app.popover.getByRole('button', { name: 'Time out' }).click()
  await app.button(/^Deliver all/).click()
  await app.waitForText('Well done.')

  await app.page.goto(`${server.url}/#/class/new`)
  await app.button('Who leads?').waitFor()
  await assertNoYaml(app, 'teach page')
  await app.page.getByLabel('Run to present', { exact: true }).selectOption('Draft “Who leads?”')
  await app.button('Present').click()
  await app.page.locator('rp-presentation').waitFor()
  // The static site has no classes.
  if (!ON_SITE) {
    await app.page.goto(`${server.url}/#/class/new`)
    await app.page.getByLabel('First run to present').selectOption('Draft “Who leads?”')
    await fill({ Title: 'Week 5' })
    await app.button('Create class').click()
    await app
      .button(/^N-1, follower/)
      .first()
      .waitFor()
    assert.equal(await app.page.getByText('comes from someone else').count(), 0)
  }
  await app.page.goto(`${server.url}/#/class/new`)
  await app.button('Delete “Who leads?”').click()
  await app.button('Delete permanently “Who leads?”').click()
  await app.button('Who leads?').waitFor({ state: 'detached' })
})

chromiumTest('a new cluster stays paused while a lesson is being recorded', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/class/new`)
  await app.button('Record a new lesson').click()
  await app.button('New').click()
  await app.button('More nodes').click()
  await app.page.getByRole('button', { name: 'Start', exact: true }).click()
  await app.waitForRole(4, 'follower', 0)
  await app.chooseNodeAction(4, 'Crash')
  await app
    .button(/^N-4, down/)
    .first()
    .waitFor()
  await app.button('Finish recording').click()
  const editor = new ScenarioEditor(app)
  await editor.steps.filter({ hasText: 'N-4 crashes' }).click()
  assert.equal(await editor.steps.count(), 1)

  await editor.addButton('Question').click()
  await editor.field('Choice 1').waitFor()
  assert.ok(
    await app.page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true }))),
    'an open form should delay a reload',
  )
})

/** A challenge with running timers, whose votes are held by a partition. */
const TIMED_CHALLENGE = `title: Held votes
description: The requests are held.
steps: [{partition: {groups: [[N-1], [N-2, N-3]], mode: hold}}, timeout: N-1, timers: running]
challenge:
  difficulty: 1
  goal: Elect N-1.
  conditions: [{description: N-1 leads, expect: {roles: {N-1: leader}}}]
  allowed: {heal: any, drain: any}
  stars: [2, 3, 4]
  successMessage: Well done.
  solution: [heal: {mode: deliver}, drain]
`

chromiumTest('a student can heal, wait and deliver as the author did while timers run', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/write`)
  await app.button('YAML').click()
  await app.page.locator('textarea:visible').fill(TIMED_CHALLENGE)
  await new ScenarioEditor(app).waitForStatus(/^\d+ events$/)
  await app.button('Try as a student').click()
  await app.waitForStep()
  await app.page.locator('.player-text').getByText('The requests are held.').waitFor()
  await app.waitForText('Use the buttons below the goal.')
  await app.button('Heal and drop messages').waitFor()
  await app.page.getByRole('button', { name: 'Heal', exact: true }).click()
  await app.waitForText('1 move used')
  for (const name of ['Wait 100 ms', 'Deliver all']) {
    await app.button(name).click()
    await app.waitForText('Solved in 2 moves')
    await app.button('Undo').click()
    await app.waitForText('1 move used')
  }
})

/** Presses the player's primary button until `text` appears. @param {import('./app-page.js').AppPage} app @param {string} text */
const continueUntil = (app, text) =>
  app.eventually(async () => {
    if (await app.page.getByText(text).first().isVisible()) return
    await app.primaryButton.click({ timeout: 1000 })
    assert.fail(`“${text}” did not appear`)
  })
