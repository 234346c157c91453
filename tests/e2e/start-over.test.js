// Checks a lesson whose second part starts over, in the player and in the other screens that show a lesson.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { createSession, serverTest } from './harness.js'
import { ScenarioEditor } from './scenario-editor.js'
import { BINARY } from './server.js'

/** @import { AppPage } from './app-page.js' */

const source = `title: Two runs
sections:
  - title: Three nodes
    text: N-1 is elected, commits a command and crashes.
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - drain
      - crash: N-1
  - title: Five nodes
    text: N-5 leads.
    hide: [terms]
    startOver:
      nodes: 5
      rules: {commitNeedsMajority: false}
      steps:
        - timeout: N-5
        - drain
    steps:
      - question:
          prompt: Does N-5 commit alone?
          choices: [{correct: It does, explanation: The rule is off.}, {incorrect: It waits, explanation: The rule is off.}]
      - request: {node: N-5, command: set x 2}
    fix:
      rules: {commitNeedsMajority: true}
      text: N-5 waits for a majority.
      expect: {commit: {N-5: 1}}
`

/** @param {AppPage} app @param {number} count */
const waitForNodes = (app, count) =>
  app.eventually(async () => assert.equal(await app.page.locator('rp-logs .log-node').count(), count))

serverTest('routine moments play on one press, and the next part shows only its own run', async (openPage, server) => {
  const app = await openPage({ viewport: { width: 1366, height: 657 } }, await createSession(server, { source }))
  await app.button('Back to the lesson').click()
  await app.waitForStep()
  const strip = app.page.locator('.player-stage .story-strip')
  assert.equal(await app.primaryButton.textContent(), 'Continue')
  assert.match(String(await strip.textContent()), /N-1 wins.*commits.*N-1 crashes/)
  await app.primaryButton.click()
  await app.waitForText('Does N-5 commit alone?')
  await waitForNodes(app, 5)
  assert.doesNotMatch(String(await app.page.locator('.player-stage').textContent()), /wins|crashes|term 1/)

  await app.button('Back').click()
  await waitForNodes(app, 3)
  await app.primaryButton.click()
  await app.page.getByLabel('It does').click()
  await app.primaryButton.click()
  await app.leaveStep()
  await app.page.locator('rp-fix-comparison').waitFor()
  await app.leaveStep()
  await app.waitForText('1 of 1 first answers correct')
})

serverTest('a presentation continues with the next run', async (openPage, server) => {
  const app = await openPage({ viewport: { width: 1366, height: 657 } }, await createSession(server, { source }))
  await app.button('Back to the lesson').click()
  await app.waitForStep()
  await app.openInPlayground()
  await app.runCommand('Present')
  await app.page.locator('rp-presentation-bar').getByRole('button', { name: 'Next' }).click()
  await app.waitForText('Part 2 of 2 · Five nodes')
  await app.page.keyboard.press('ArrowRight')
  await app.waitForText('Does N-5 commit alone?')
})

serverTest('a handout steps into the next run, and prints both', async (openPage, server) => {
  const body = execFileSync(BINARY, ['export', '--format', 'html', '-'], {
    input: source,
    encoding: 'utf8',
    stdio: 'pipe',
  })
  const app = await openPage({}, `${server.url}/#/learn`)
  await app.page.route('**/handout.html', route => route.fulfill({ contentType: 'text/html', body }))
  await app.page.goto(`${server.url}/handout.html`)
  await app.leaveStep()
  await app.waitForText('Does N-5 commit alone?')
  await waitForNodes(app, 5)
  await app.page.evaluate(() => dispatchEvent(new Event('beforeprint')))
  assert.match(String(await app.page.locator('rp-print-view').textContent()), /Three nodes[^]*Five nodes[^]*Answer key/)
  await app.button('Show the whole run').click()
  await app.button('Run 1').click()
  await waitForNodes(app, 3)
})

serverTest('the editor records from a fresh position, and keeps the rest of the file', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/write`)
  const editor = new ScenarioEditor(app)
  await editor.showYaml()
  await editor.textarea.fill(source)
  await editor.showOutline()
  await app.waitForText('This section starts over from a fresh position.')
  await app.waitForText('This section ends with a fix.')
  await app.button('Actions for section 2').click()
  assert.ok(await app.menuItem('Merge with previous section').isDisabled())
  await app.page.keyboard.press('Escape')

  await editor.addButton('Record steps', 'at the end of “Five nodes”').click()
  await app.button('Finish recording').waitFor()
  await app.waitForRole(5, 'leader', 1)
  await app.chooseNodeAction(4, 'Time out')
  await app.waitForRole(4, 'candidate', 2)
  await app.button('Finish recording').click()
  await editor.steps.filter({ hasText: 'The election timer of N-4 expires' }).waitFor()
  assert.equal(await editor.text(), source.replace('    fix:', '      - timeout: N-4\n    fix:'))
})

serverTest('a session that starts in a later run opens there, and so does its lesson', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source, section: 2, step: 1 }))
  await waitForNodes(app, 5)
  await app.button('Back to the lesson').click()
  await app.waitForText('Does N-5 commit alone?')
})

serverTest('a shared copy of a changed run leads back to the lesson itself', async (openPage, server) => {
  const sender = await openPage({}, await createSession(server, { scenario: 'first-election' }))
  await sender.chooseNodeAction(3, 'Crash')
  await sender.waitForText(/^N-3 crashes/)
  const reader = await openPage({}, await sender.share())
  await reader.button('Back to the lesson').click()
  await reader.page.waitForURL(/#\/scenario\/first-election/)
  await reader.waitForStep()
})

serverTest('an embed describes the messages that only a later run has', async (openPage, server) => {
  const source = `title: Two runs
sections:
  - {title: A crash, steps: [{crash: N-3}]}
  - {title: An election, startOver: {}, steps: [{timeout: N-2}, drain]}
`
  const app = await openPage({}, await createSession(server, { source, section: 1, step: 1 }))
  const src = /src="([^"]+)"/.exec(await app.share('Embed'))?.[1] ?? ''
  const embed = await openPage({}, src)
  await embed.button('Run 2').click()
  await embed.page.keyboard.press('End')
  await embed.waitForRole(2, 'leader', 1)
})
