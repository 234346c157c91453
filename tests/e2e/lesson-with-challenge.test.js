// Tests a teacher's lesson that ends in a challenge, in the player and in presentation mode.

import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { assertAccessible } from './axe.js'
import { chromiumTest, serverTest } from './harness.js'
import { startServer } from './server.js'

const SOURCE = `title: Week 5
takeaway: A later term wins.
sections:
  - title: An election
    text: "Count the votes.\\n\\n| node | vote |\\n|---|---|\\n| N-1 | N-1 |"
    steps:
      - timeout: N-1
      - question: {prompt: Who wins?, node: N-1, explanation: It has the votes., incorrect: It is no candidate.}
      - drain
  - title: A crash
    steps:
      - task:
          goal: Crash N-3.
          conditions: [{description: N-3 is down, expect: {roles: {N-3: down}}}]
          allowed: {crash: any}
          solution: [crash: N-3]
challenge:
  difficulty: 1
  goal: Start a new election.
  conditions: [{description: N-2 is a candidate, expect: {roles: {N-2: candidate}}}]
  allowed: {timeout: any}
  stars: [1, 2, 3]
  successMessage: Term 2 has begun.
  solution: [timeout: N-2]
`

chromiumTest('a lesson keeps its question, task and takeaway before its challenge', async openPage => {
  const directory = await mkdtemp(join(tmpdir(), 'lessons-'))
  await writeFile(join(directory, 'week-5.yaml'), SOURCE)
  const server = await startServer(directory)
  try {
    const app = await openPage({}, `${server.url}/#/scenario/week-5`)
    const { page } = app
    const heading = (/** @type {string} */ name) => page.getByRole('heading', { name, exact: true }).waitFor()
    await heading('An election')
    await app.waitForText('Who wins?')
    assert.equal(await page.getByText('Start a new election.').count(), 0)

    await page.keyboard.press('p')
    await page.locator('rp-presentation rp-logs').waitFor()
    await page.locator('rp-presentation').getByRole('columnheader', { name: 'vote' }).first().waitFor()
    await app.button('Exit').click()

    await app.leaveStep()
    await heading('A crash')
    await app.leaveStep()
    await app.waitForText('A later term wins.')
    await app.button('Start the challenge').click()
    await app.waitForText('Start a new election.')

    // The task can be taken again after the script has ended.
    await app.button('Back').click()
    await heading('The takeaway')
    await app.button('Back').click()
    await app.button('Start over').click()
    await app.chooseNodeAction(3, 'Crash')
    await page.getByRole('region', { name: 'Task' }).getByText('Done').waitFor()
    await app.leaveStep()
    await app.button('Start the challenge').click()
    await heading('Challenge')

    // A student who returns continues with the challenge.
    await page.getByRole('link', { name: 'All lessons' }).click()
    await page.getByRole('link', { name: 'Week 5', exact: true }).click()
    await heading('Challenge')
    await app.waitForStep()
    await app.nodeButton(2).press('c')
    await app.waitForAlert(/not allowed in this challenge/)
    await app.nodeButton(2).press('m')
    await page.getByRole('menuitem', { name: 'Time out' }).waitFor()
    assert.equal(await page.getByRole('menuitem', { name: 'Crash' }).count(), 0)
    await page.keyboard.press('Escape')
    await app.chooseNodeAction(2, 'Time out')
    await app.waitForText('Term 2 has begun.')
    await page.close()
  } finally {
    await server.stop()
    await rm(directory, { recursive: true })
  }
})

serverTest(
  'an assigned lesson is submitted only when its question, task and challenge are all done',
  async openPage => {
    const directory = await mkdtemp(join(tmpdir(), 'lessons-'))
    await writeFile(join(directory, 'week-5.yaml'), SOURCE)
    const server = await startServer(directory)
    try {
      const teacher = await openPage({}, `${server.url}/#/class/new`)
      await teacher.page.getByLabel('Title').fill('Raft')
      await teacher.button('Create class').press('Enter')
      const code = (await teacher.button(/^Class code /).innerText()).replace(/^Class code|\s/g, '')
      await teacher.page.getByRole('tab', { name: 'Assignments' }).click()
      await teacher.button('Assign…').click()
      await teacher.dialog.getByLabel('Lesson or challenge').selectOption('week-5')
      await teacher.dialog.getByRole('button', { name: 'Assign', exact: true }).click()

      const student = await openPage({}, `${server.url}/#/c/${code}`)
      const { page } = student
      await page.getByLabel('Your nickname').fill('Ada')
      await student.button('Join').press('Enter')
      await student.button('Start Week 5').click()
      await student.waitForText('Questions and tasks recorded: 0 of 2. Wrong answers count too.')

      // The playground is not locked, but playing past the question there earns nothing.
      await student.skipCaptions()
      await student.waitForStep()
      await student.button('Open in playground').click()
      await student.button('Play').click()
      await student
        .nodeButton(1)
        .and(page.getByRole('button', { name: /leader/ }))
        .waitFor()
      await student.button('Back to class').click()
      await student.button('Continue Week 5').click()
      await student.waitForText('Who wins?')
      await student.waitForText(/^Questions and tasks recorded: 0 of 2/)

      // A wrong answer counts, and a new run continues after it.
      await student.skipCaptions()
      await student.waitForStep()
      await student.nodeButton(2).press(' ')
      await student.button('Check answer').press('Enter')
      await student.waitForText(/^Questions and tasks recorded: 1 of 2/)
      await assertAccessible(student, 'an assigned lesson')
      await student.button('Back to class').click()
      await student.waitForText(/lesson not complete · challenge not solved$/)
      await page.goto(`${server.url}/#/learn`)
      await page.getByText('Assigned', { exact: true }).waitFor()
      await page.getByRole('link', { name: 'Week 5', exact: true }).click()
      await student.waitForText('Crash N-3.')
      await student.waitForStep()
      await student.chooseNodeAction(3, 'Crash')
      await student.waitForText('Lesson recorded. Solve the challenge to finish the assignment.')
      await student.leaveStep()
      await student.button('Start the challenge').click()
      await student.waitForText('Start a new election.')
      await student.waitForStep()
      await student.chooseNodeAction(2, 'Time out')
      await student.waitForText('Submitted. Your best is 3 of 3 stars.')

      await teacher.button(/^Unassign/).click()
      await teacher.dialog.getByText('missing work will count as 0 from now on').waitFor()
      await teacher.dialog.getByRole('button', { name: 'Unassign', exact: true }).click()
      await student.waitForText('This is no longer assigned, so new work is not recorded.')
      await Promise.all([page.close(), teacher.page.close()])
    } finally {
      await server.stop()
      await rm(directory, { recursive: true })
    }
  },
)
